#include "engine/protocols/saga/saga.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <utility>

// The requests of clients and operators.
namespace lightcone::protocols::saga {
namespace {

constexpr std::size_t maxOperators = 128; ///< clients whose newest request is remembered

/// Returns the name under which a saga's values store the sequence number of the client's newest
/// Settle request. This receipt identifies a retry of that request. The name contains spaces, so it
/// cannot clash with a name in a script.
std::string receiptName(RequestId id)
{
    return fmt::format("settled by {}", id.client.value);
}

bool hasReceipt(const Saga& node, SagaId saga, RequestId id)
{
    const auto holdsIt = [&](const auto& each) {
        const auto found =
            each.saga == saga ? each.values.find(receiptName(id)) : each.values.end();
        if (found == each.values.end()) {
            return false;
        }
        std::uint64_t sequence = 0;
        std::from_chars(found->second.data(), found->second.data() + found->second.size(),
                        sequence);
        return sequence >= id.sequence;
    };
    return std::ranges::any_of(node.runs(), holdsIt)
        || std::ranges::any_of(node.entries(), holdsIt);
}

/// Returns true if the compensation of a step before `step` can fail, so that the saga can be
/// parked again. Only then is a retried Settle dangerous: it would settle that earlier step too.
bool canParkBefore(const SagaPlan& plan, std::uint32_t step)
{
    const auto canDecline = [](const Operation& each) {
        return each.verb == OperationKind::Take || each.verb == OperationKind::Need;
    };
    return std::any_of(plan.steps.begin(), plan.steps.begin() + step, [&](const StepPlan& each) {
        return each.undo
            && (!each.undo->fails.none() || std::ranges::any_of(each.undo->operations, canDecline));
    });
}

} // namespace

void Saga::replyToClient(const Run& run, Out& out)
{
    if (run.request) {
        const auto reason = run.reason.empty() ? std::nullopt : std::optional(run.reason);
        out.reply(run.request, Ended{run.state, run.saga, reason});
    }
}

/// Adds the script's default arguments. Returns a one-sentence error if the arguments do not fit,
/// otherwise nullopt.
std::optional<std::string> Saga::applyDefaults(const SagaPlan& plan, Values& values) const
{
    for (const auto& argument : values) {
        const auto& name = argument.first;
        const bool known = std::any_of(plan.parameters.begin(), plan.parameters.end(),
                                       [&](const auto& each) { return each.name == name; });
        if (!known) {
            std::string all;
            for (const auto& each : plan.parameters) {
                all += (all.empty() ? ": expected " : ", ") + each.name;
            }
            return fmt::format("'{}' is no parameter of {}{}", name, plan.name,
                               all.empty() ? ": it has none" : all);
        }
    }
    for (const auto& parameter : plan.parameters) {
        if (!values.contains(parameter.name)) {
            if (!parameter.defaultValue) {
                return fmt::format("expected '{}', as in: start {} {{{}=1}}", parameter.name,
                                   plan.name, parameter.name);
            }
            values[parameter.name] = *parameter.defaultValue;
        }
        const auto& value = values[parameter.name];
        if (parameter.valueType == ParameterPlan::ValueType::Number && !amountOf(value)) {
            return fmt::format("{}: expected a number within {}, found '{}'", parameter.name,
                               maxAmount, value);
        }
        if (parameter.valueType == ParameterPlan::ValueType::Key && !isScriptName(value)) {
            return fmt::format("{}: expected the name of a number, found '{}'", parameter.name,
                               value);
        }
    }
    return std::nullopt;
}

void Saga::handleRequest(const Moment& moment, RequestId id, const Start& start, Out& out)
{
    const auto* plan = m_plan->script.find(start.saga);
    if (plan == nullptr) {
        std::string all;
        for (const auto& each : m_plan->script.sagas) {
            all += (all.empty() ? "" : ", ") + each.name;
        }
        out.applies("refusesUnknown");
        out.refuse(id, fmt::format("there is no saga '{}': expected {}", start.saga, all));
        return;
    }
    if (m_plan->originOf(*plan) != self()) {
        out.applies("redirects", m_plan->originOf(*plan));
        out.redirect(id, m_plan->originOf(*plan));
        return;
    }
    for (const auto& run : m_runs) {
        if (run.request.client != id.client || run.request.sequence < id.sequence) {
            continue;
        }
        if (run.request == id && (!run.isOpen() || run.state == SagaState::Parked)) {
            out.applies("repeatsAnswer", run.saga);
            replyToClient(run, out);
        } else if (run.request == id) {
            out.ignoresBecause("saga {} is still under way", run.saga);
        } else {
            out.ignoresBecause("the client has sent a newer request");
        }
        return; // The client's request has a saga already, or a newer request has replaced it.
    }
    auto values = start.arguments;
    if (auto wrong = applyDefaults(*plan, values)) {
        out.applies("refusesUnknown");
        out.refuse(id, *wrong);
        return;
    }
    if (!waitsForAbandoned(id, *plan, out)) {
        beginSaga(moment, id, *plan, std::move(values), out);
    }
}

void Saga::handleRequest(const Moment&, RequestId id, const Get& get, Out& out)
{
    const auto found = m_data.find(get.key);
    if (found == m_data.end()) {
        const auto owner = m_plan->ownerOf(get.key);
        if (owner && owner != self()) {
            out.applies("redirects", owner);
            out.redirect(id, owner);
        } else {
            out.applies("refusesUnknown");
            out.refuse(id, fmt::format("no service has a number '{}'", get.key));
        }
        return;
    }
    const auto record = m_records.find(get.key);
    const bool pending = record != m_records.end() && !record->second.pending.empty();
    if (pending) {
        out.note("a client reads {}={}, which saga {} may still undo", get.key, found->second,
                 *record->second.pending.begin());
    }
    out.applies("readsNumber", found->second);
    out.reply(id, Number{found->second, pending});
}

/// Returns true if this request, or a newer request of the same client, was already accepted. A
/// retry gets its reply again.
bool Saga::acceptedBefore(RequestId id, Out& out) const
{
    const auto known = std::find_if(m_accepted.begin(), m_accepted.end(), [&](const auto& each) {
        return each.request.client == id.client;
    });
    if (known == m_accepted.end() || known->request.sequence < id.sequence) {
        return false;
    }
    if (known->request == id) {
        out.applies("repeatsAnswer", known->saga);
        out.reply(id, Accepted{known->saga});
    } else {
        out.ignoresBecause("the client has sent a newer request");
    }
    return true;
}

void Saga::acceptRequest(RequestId id, SagaId saga, Out& out)
{
    std::erase_if(m_accepted, [&](const auto& each) { return each.request.client == id.client; });
    m_accepted.push_back({id, saga});
    if (m_accepted.size() > maxOperators) {
        m_accepted.pop_front();
    }
    out.reply(id, Accepted{saga});
}

void Saga::handleRequest(const Moment& moment, RequestId id, const Cancel& cancel, Out& out)
{
    if (cancel.saga == nextSaga && !isOrchestrator()) {
        if (!acceptedBefore(id, out)) {
            out.applies("plansFailure");
            markReportedFailure(out, nextSaga, "told");
            acceptRequest(id, nextSaga, out);
        }
        return;
    }
    if (!m_plan->isOrchestrated()) {
        out.applies("refusesCancel");
        out.refuse(id, "a choreographed saga has nobody who could cancel it");
        return;
    }
    if (!isOrchestrator()) {
        out.applies("redirects", Plan::orchestrator);
        out.redirect(id, Plan::orchestrator);
        return;
    }
    if (acceptedBefore(id, out)) {
        return;
    }
    auto* run = findRun(m_runs, cancel.saga);
    if (run == nullptr || run->state != SagaState::Running) {
        out.applies("refusesCancel");
        out.refuse(id, fmt::format("saga {} does not go forward", cancel.saga));
        return;
    }
    if (run->at >= planOf(*run).pointOfNoReturn) {
        out.applies("refusesCancel");
        out.refuse(id, fmt::format("saga {} is past its point of no return", cancel.saga));
        return;
    }
    acceptRequest(id, run->saga, out); // Rule: cancels
    const std::string reason = "a client cancels it";
    markReportedFailure(out, run->saga, "cancelled");
    // The pivot has no compensation, and only its service knows whether it has run.
    const bool isAtPivot = stepOf(*run).kind == StepKind::Pivot;
    out.applies("cancels", run->saga, isAtPivot);
    if (isAtPivot) {
        out.disarm(Timer::BackOff, run->saga);
        withdrawPivot(moment, *run, reason, out);
    } else {
        beginCompensation(moment, *run, run->at + 1, true, reason, out);
    }
}

void Saga::handleRequest(const Moment& moment, RequestId id, const Resume& resume, Out& out)
{
    resolveParked(moment, id, resume.saga, false, out);
}

void Saga::handleRequest(const Moment& moment, RequestId id, const Settle& settle, Out& out)
{
    resolveParked(moment, id, settle.saga, true, out);
}

void Saga::resolveParked(const Moment& moment, RequestId id, SagaId saga, bool byHand, Out& out)
{
    if (m_plan->isOrchestrated() && !isOrchestrator()) {
        out.applies("redirects", Plan::orchestrator);
        out.redirect(id, Plan::orchestrator);
        return;
    }
    if (acceptedBefore(id, out)) {
        return;
    }
    if (byHand && hasReceipt(*this, saga, id)) {
        out.applies("repeatsAnswer", saga);
        out.reply(id, Accepted{saga});
        return;
    }
    auto* run = findRun(m_runs, saga);
    const auto* parked = parkedEntry(saga);
    const bool orchestrated = isOrchestrator() && run != nullptr && run->state == SagaState::Parked;
    if (!orchestrated && parked == nullptr) {
        out.applies("refusesUnparked", saga);
        out.refuse(id, fmt::format("saga {} is not parked here", saga));
        return;
    }
    out.applies("unparks", saga);
    acceptRequest(id, saga, out);
    if (byHand) {
        out.note("a person has undone what saga {} could not", saga);
    } else {
        out.note("saga {} is taken up again", saga);
    }
    if (orchestrated) {
        if (byHand && canParkBefore(planOf(*run), run->at)) {
            const Values receipt{{receiptName(id), std::to_string(id.sequence)}};
            appendToSagaLog(*run, StepLogged{saga, run->at, StepState::Parked, receipt},
                            node::Sync::Forced, out);
        }
        appendToSagaLog(*run, SagaResumes{saga, byHand}, node::Sync::Forced, out);
        out.waits(subjectOf(saga), "undo", m_plan->nodeOf(stepOf(*run)));
        sendCompensate(moment, *run, out);
        return;
    }
    Attempt requested;
    requested.saga = saga;
    requested.step = parked->step;
    requested.undo = true;
    requested.type = parked->type;
    requested.values = parked->values;
    requested.tries = parked->tries;
    if (byHand && canParkBefore(*callOf(requested).plan, requested.step)) {
        requested.values[receiptName(id)] = std::to_string(id.sequence);
    }
    if (auto* known = findAttempt(saga, parked->step)) {
        *known = requested;
    } else {
        m_attempts.push_back(requested);
    }
    m_focus = saga;
    tryCompensate(moment, requested, byHand, out);
}

void Saga::handleRequest(const Moment&, RequestId id, const Status& status, Out& out)
{
    Known known;
    known.saga = status.saga;
    if (const auto* run = findRun(m_runs, status.saga)) {
        known.state = run->state;
    }
    known.steps = stepStatesOf(status.saga);
    out.applies("reportsStatus");
    out.reply(id, std::move(known));
}

} // namespace lightcone::protocols::saga

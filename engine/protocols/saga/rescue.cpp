#include "engine/protocols/saga/rescue.h"

#include "engine/node/reconciling.h"
#include "engine/protocols/saga/saga.h"

#include <algorithm>
#include <array>
#include <set>

// The saga log and each service's numbers have only one copy, so a lost disk cannot be rebuilt from
// other nodes.
namespace lightcone::protocols::saga {
namespace {

constexpr const char* stepsPart = "the steps of ";
constexpr const char* actionsPart = "the actions of ";
constexpr const char* ownerPart = "the service of ";
constexpr const char* originsPart = "the nodes where sagas begin";

std::string fixedText(const Sum& sum)
{
    std::string text;
    for (const auto& term : sum) {
        text += term.minus ? " -" : text.empty() ? " " : " +";
        text += term.kind == SumTerm::Kind::Number ? std::to_string(term.number) : term.name;
    }
    return text;
}

/// Returns the operations as text, without the injected failures, which may change between two
/// starts.
std::string fixedText(const LocalTransaction& action)
{
    constexpr std::array verbs{"add ", "take ", "set ", "read ", "need"};
    constexpr std::array comparisons{" <", " <=", " >", " >=", " ==", " !="};
    std::string text;
    for (const auto& each : action.operations) {
        text += text.empty() ? "" : ", ";
        text += verbs.at(static_cast<std::size_t>(each.verb)) + each.key + fixedText(each.sum);
        if (each.verb == OperationKind::Need) {
            text +=
                comparisons.at(static_cast<std::size_t>(each.comparison)) + fixedText(each.right);
        } else if (each.verb == OperationKind::Read) {
            text += " as " + each.into;
        }
    }
    return text;
}

void addFixedParts(const Plan& plan, const SagaPlan& saga, std::vector<node::FixedParameter>& fixed)
{
    constexpr std::array kinds{"", " pivot", " retriable"};
    std::string steps;
    std::string actions;
    for (const auto& step : saga.steps) {
        const auto* gap = steps.empty() ? "" : "; ";
        steps += gap + step.name + " on " + plan.nameOf(plan.nodeOf(step))
            + kinds.at(static_cast<std::size_t>(step.kind));
        actions +=
            gap + fixedText(step.action) + (step.undo ? " undo " + fixedText(*step.undo) : "");
    }
    fixed.push_back({"script", steps, stepsPart + saga.name});
    fixed.push_back({"script", actions, actionsPart + saga.name});
}

/// Returns the sagas that are unfinished according to this disk, each with its name in the script.
std::map<SagaId, std::string> unfinishedSagas(const Durable& disk)
{
    std::map<SagaId, std::string> open;
    for (const auto& run : disk.runs) {
        if (run.isOpen() || !run.settled) {
            open[run.saga] = run.type;
        }
    }
    std::set<SagaId> pending;
    for (const auto& [key, record] : disk.records) {
        pending.insert(record.pending.begin(), record.pending.end());
    }
    for (const auto& post : disk.outbox) {
        pending.insert(std::visit([](const auto& event) { return event.saga; }, post.event));
    }
    for (const auto& entry : disk.entries) {
        if (pending.contains(entry.saga) || entry.state == EntryState::Parked) {
            open[entry.saga] = entry.type;
        }
    }
    return open;
}

/// Returns true if the operations can have changed the number `key`, given the step's values.
bool canChange(const LocalTransaction& action, const std::string& key, const Values& values)
{
    return std::ranges::any_of(action.operations, [&](const Operation& each) {
        if (each.verb == OperationKind::Read || each.verb == OperationKind::Need) {
            return false;
        }
        const auto named = values.find(each.key);
        return each.keyIsParameter ? named == values.end() || named->second == key
                                   : each.key == key;
    });
}

std::string contradictionOf(const Run& run, const SagaPlan& plan)
{
    if (run.steps.empty() // A choreographed saga lists no steps.
        || std::ranges::equal(run.steps, plan.steps, {}, &StepMark::step, &StepPlan::name)) {
        return {};
    }
    std::string steps;
    for (const auto& each : run.steps) {
        steps += (steps.empty() ? "" : ", ") + each.step;
    }
    return fmt::format("saga {} is still open with the steps {}, and the script gives {} others",
                       run.saga, steps, plan.name);
}

std::string contradictionOf(const Entry& entry, const SagaPlan& plan)
{
    if (entry.step >= plan.steps.size()) {
        return fmt::format("saga {} is still open at step {}, which {} lacks in the script",
                           entry.saga, entry.step + 1, plan.name);
    }
    const auto& step = plan.steps[entry.step];
    for (const auto& touch : entry.touches) {
        if (touch.changed && !canChange(step.action, touch.key, entry.values)
            && !(step.undo && canChange(*step.undo, touch.key, entry.values))) {
            return fmt::format("saga {} is still open and has changed {} in step {}, which that "
                               "step of {} does not do in the script",
                               entry.saga, touch.key, entry.step + 1, plan.name);
        }
    }
    return {};
}

/// Returns an error text if the outbox event is a Done whose receiver does not run the next step
/// according to the script. Otherwise returns an empty string.
std::string contradictionOf(const Post& post, const Plan& plan)
{
    const auto* done = std::get_if<Done>(&post.event);
    const auto* saga = done != nullptr ? plan.script.find(done->type) : nullptr;
    if (saga == nullptr) {
        return {};
    }
    const auto next = saga->indexOf(done->step).value_or(saga->steps.size()) + 1;
    if (next < saga->steps.size() && plan.nodeOf(saga->steps[next]) == post.to) {
        return {};
    }
    return fmt::format("saga {} is still open after its step {}, and {} goes on otherwise in the "
                       "script",
                       done->saga, done->step, saga->name);
}

/// The saga numbers of one origin (a node that starts sagas) that a node has seen.
struct KnownNumbers
{
    SagaId max = 0;
    SagaId below = 0; ///< sagas with lower numbers have ended everywhere
    std::vector<Entry> entries{}; ///< the node's steps of choreographed sagas
};
BOOST_DESCRIBE_STRUCT(KnownNumbers, (), (max, below, entries))
using NumbersByOrigin = std::map<NodeId, KnownNumbers>;

NumbersByOrigin numbersKnownTo(const Saga& machine)
{
    const auto& plan = machine.plan();
    NumbersByOrigin known;
    for (const auto origin : plan.origins) {
        const auto below = machine.finishedBelow(plan.numberAfter(0, origin));
        known[origin] = {below, below};
    }
    const auto add = [&](const auto& records) {
        for (const auto& each : records) {
            auto& max = known[plan.originOf(each.saga)].max;
            max = std::max(max, each.saga);
        }
    };
    add(machine.entries());
    add(machine.attempts());
    add(machine.runs());
    for (const auto& entry : machine.entries()) {
        if (!plan.isOrchestrated()) {
            known[plan.originOf(entry.saga)].entries.push_back(entry);
        }
    }
    return known;
}

/// Rebuilds the events that a node has forgotten because it was restored from a backup. Its peers
/// do not resend events that were acknowledged. So the restored node derives the events from its
/// peers' records of steps, and posts them to itself. It will ignore the events that it has already
/// handled.
Posts forgottenEvents(const Saga& machine, const std::vector<Entry>& ofPeers)
{
    Posts posts;
    auto number = machine.posts();
    const auto post = [&](auto event) {
        event.post = ++number;
        posts.added.push_back({number, machine.self(), std::move(event), 0});
    };
    const auto& plan = machine.plan();
    for (const auto& entry : ofPeers) {
        const auto* saga = plan.script.find(entry.type);
        if (saga == nullptr || entry.step >= saga->steps.size()
            || entry.state == EntryState::Parked) {
            continue;
        }
        if (entry.state != EntryState::Done) {
            if (entry.step > 0 && plan.nodeOf(saga->steps[entry.step - 1]) == machine.self()) {
                post(Undone{entry.saga, saga->steps[entry.step].name, entry.type, false, 0, 0});
            }
            continue;
        }
        if (entry.step + 1 == saga->pointOfNoReturn) {
            post(Confirm{entry.saga, 0, 0});
        }
        if (entry.step + 1 == saga->steps.size()) {
            post(Over{entry.saga, 0});
        }
    }
    return posts;
}

/// Reconciles a restored node with its peers. The node skips the saga numbers that its peers know,
/// because for a reused number a service would respond from its records without executing the step.
/// The node also ends the sagas that have ended since the backup, because no service would respond
/// to them any more.
node::Opening skipUsedNumbers(const node::Node& stored, const node::Positions& peers)
{
    const auto& machine = node::machineOf<Saga>(stored);
    const auto& plan = machine.plan();
    const auto self = machine.self();
    const bool isOrigin = std::ranges::contains(plan.origins, self);
    if (!isOrigin && plan.isOrchestrated()) {
        return {};
    }
    node::Opening opening{.why = "the numbers of the sagas that it has forgotten"};
    auto all = numbersKnownTo(machine)[self];
    std::vector<Entry> steps;
    for (std::size_t service = 0; service < plan.script.services.size(); ++service) {
        const auto peer = plan.nodeOf(service);
        if (auto known = node::detailOf<NumbersByOrigin>(peers, peer)) {
            all = {std::max(all.max, (*known)[self].max),
                   std::max(all.below, (*known)[self].below)};
            for (const auto& [origin, each] : *known) {
                steps.insert(steps.end(), each.entries.begin(), each.entries.end());
            }
        } else if (peer != self) {
            opening.waitsFor.push_back(peer);
        }
    }
    const auto write = [&](Write record) {
        opening.writes.push_back(node::makePayload(std::move(record)));
    };
    write(forgottenEvents(machine, steps));
    if (!isOrigin) {
        return opening;
    }
    // The saga log has no record that only reserves a number, so write an ended saga as a
    // placeholder. A placeholder for a client also replaces that client's earlier saga, whose
    // result is unknown.
    const auto writePlaceholder = [&](NodeId client) {
        all.max = plan.numberAfter(all.max, self);
        write(SagaBegins{{.saga = all.max,
                          .type = plan.script.sagas.front().name,
                          .state = SagaState::Compensated,
                          .request = {client, 0},
                          .reason = "its number was skipped",
                          .settled = true}});
    };
    writePlaceholder({});
    for (const auto& run : machine.runs()) {
        if (run.isOpen() && run.saga < all.below) {
            write(SagaEnds{run.saga});
            write(SagaSettled{run.saga});
            write(Settles{run.saga});
            writePlaceholder(run.request.client);
        }
    }
    return opening;
}

class SagaRescue final : public node::Rescue
{
public:
    [[nodiscard]] node::Replacement replacement(const node::Setup& setup,
                                                NodeId self) const override
    {
        using Kind = node::Replacement::Kind;
        return {Kind::Breaks,
                setup.member(self)->role == "orchestrator"
                    ? "had the only log of the sagas, so open ones would be neither finished nor "
                      "compensated"
                    : "had the only copy of its numbers, and of the steps that it must be able to "
                      "compensate"};
    }

    [[nodiscard]] node::Position positionOf(const node::Node& node, bool withDetail) const override
    {
        return {.detail = withDetail
                    ? describe::toBytes(numbersKnownTo(node::machineOf<Saga>(node)))
                    : Bytes()};
    }

    [[nodiscard]] std::unique_ptr<node::Rejoin> rejoin(const node::Arrival& arrival) const override
    {
        return node::Reconciling::ifRestored(arrival, skipUsedNumbers);
    }

    [[nodiscard]] std::vector<node::FixedParameter>
    fixedParameters(const node::Setup& setup) const override
    {
        const auto& parameters = *static_cast<const Parameters*>(setup.typed.get());
        const Plan plan(parameters);
        std::string origins;
        for (const auto origin : plan.origins) {
            origins += (origins.empty() ? "" : " ") + plan.nameOf(origin);
        }
        std::vector<node::FixedParameter> fixed{
            {"mode", describe::nameOf(parameters.mode)},
            {"script", origins, originsPart},
            {"commutative", fmt::to_string(parameters.commutative), {}, false},
            {"versionFile", fmt::to_string(parameters.versionFile), {}, false}};
        for (const auto& saga : plan.script.sagas) {
            addFixedParts(plan, saga, fixed);
        }
        for (const auto& service : plan.script.services) {
            for (const auto& [key, value] : service.data) {
                if (plan.nameOf(plan.ownerOf(key)) == service.name) {
                    fixed.push_back({"script", service.name, ownerPart + key});
                }
            }
        }
        return fixed;
    }

    [[nodiscard]] node::Reconfiguration reconfiguration(const node::FixedParameter& before,
                                                        const node::FixedParameter* now,
                                                        const node::Disk& stored) const override
    {
        using Kind = node::Reconfiguration::Kind;
        const auto& disk = node::durableOf<Saga>(stored);
        if (disk.newest == 0 && disk.transactions == 0) {
            return {};
        }
        if (before.name == "mode" || before.part == originsPart) {
            return {Kind::Breaks, "new sagas would get the numbers of earlier ones"};
        }
        if (before.part.starts_with(ownerPart) && now != nullptr) {
            return {Kind::Loses, "that number begins again with its initial value"};
        }
        const auto isStored = [&](const auto& each) {
            return before.part == ownerPart + each.first;
        };
        if (std::ranges::any_of(disk.data, isStored)) {
            return {Kind::Loses, "the stored value of that number is hidden"};
        }
        for (const auto& [saga, type] : unfinishedSagas(disk)) {
            if (before.part == stepsPart + type || before.part.empty()) {
                return {Kind::Breaks,
                        fmt::format("saga {} is still open, and must first end with the old value",
                                    saga)};
            }
            if (before.part == actionsPart + type) {
                return {Kind::Loses,
                        fmt::format("saga {} is still open, and can undo other changes than it "
                                    "has made",
                                    saga)};
            }
        }
        return {};
    }

    [[nodiscard]] std::string contradiction(const node::Setup& setup,
                                            const node::Disk& stored) const override
    {
        const Plan plan(*static_cast<const Parameters*>(setup.typed.get()));
        const auto& disk = node::durableOf<Saga>(stored);
        for (const auto& [saga, type] : unfinishedSagas(disk)) {
            const auto* own = plan.script.find(type);
            if (own == nullptr) {
                return fmt::format("saga {} is still open, and the script lacks {}", saga, type);
            }
            const auto* run = findRun(disk.runs, saga);
            auto text = run != nullptr ? contradictionOf(*run, *own) : std::string();
            for (const auto& entry : disk.entries) {
                text = text.empty() && entry.saga == saga ? contradictionOf(entry, *own) : text;
            }
            if (!text.empty()) {
                return text;
            }
        }
        for (const auto& post : disk.outbox) {
            if (auto text = contradictionOf(post, plan); !text.empty()) {
                return text;
            }
        }
        return {};
    }

    /// Returns false if this member must not record the script's steps as fixed yet, because it has
    /// an open saga whose steps it cannot verify. Only an orchestrator stores the names of all
    /// steps. If another member refuses the new script, this member must still be able to go back
    /// to the old script.
    [[nodiscard]] bool mayLearn(const node::FixedParameter& fixed,
                                const node::Disk& stored) const override
    {
        const auto& disk = node::durableOf<Saga>(stored);
        return std::ranges::none_of(unfinishedSagas(disk), [&](const auto& open) {
            const auto* run = findRun(disk.runs, open.first);
            return (run == nullptr || run->steps.empty())
                && (fixed.part == stepsPart + open.second
                    || fixed.part == actionsPart + open.second);
        });
    }
};

} // namespace

const node::Rescue& rescue()
{
    static const SagaRescue rules;
    return rules;
}

} // namespace lightcone::protocols::saga

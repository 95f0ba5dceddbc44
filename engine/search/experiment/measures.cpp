#include "engine/search/experiment/measures.h"

#include "engine/analysis/history/trace_history.h"
#include "engine/analysis/metrics/waits.h"
#include "engine/faults/actions/stored_act.h"
#include "engine/faults/actions/verbs.h"
#include "engine/scenario/interpreter/late_line.h"
#include "engine/scenario/parser/named_nodes.h"
#include "engine/search/experiment/design.h"
#include "engine/session/replay/past_acts.h"
#include "engine/session/runner/lost_writes.h"
#include "engine/session/runner/runner.h"
#include "engine/session/saving/session_metadata.h"

#include <cmath>
#include <fmt/format.h>

namespace lightcone::search::experiment {

struct MeasuredRun
{
    const session::ScenarioRunner& runner;
    trace::TracePtr trace;
    Instant from;
    std::uint64_t matches = 0; ///< how many events matched the query, or how often it became true
    std::optional<Duration> heldAfter{};
};

namespace {

bool isDisturbingAct(const trace::Trace& trace, EventId id)
{
    return trace[id].kind == trace::Kind::Act
        && session::disturbsCluster(faults::actions::actOf(trace.about(), trace[id]));
}

using Figure = std::optional<double>;
using analysis::metrics::Measure;
using analysis::metrics::Unit;

double nanosecondsOf(Duration time)
{
    return static_cast<double>(time.count());
}

/// Returns the last event before the measurement begins.
EventId eventBefore(const MeasuredRun& run)
{
    return trace::eventAt(*run.trace, run.from - Duration(1));
}

/// Returns the request totals of the measured interval, without the start-up requests. Returns
/// nullopt if no request has an outcome.
std::optional<analysis::metrics::RunTotals> requestsOf(const MeasuredRun& run)
{
    const analysis::requests::RequestModel model(*run.trace);
    const auto startedUp = model.endOfStartUpRequests();
    const bool hasLaterRequests = !model.ended().empty() && model.ended().back().ended > startedUp;
    const auto from = hasLaterRequests ? std::max(run.from, startedUp + Duration(1)) : run.from;
    auto totals = analysis::metrics::requestTotalsOf(
        model, trace::eventAt(*run.trace, from - Duration(1)), from, run.runner.now());
    return totals.decided() > 0 && totals.time > Duration::zero() ? std::optional(std::move(totals))
                                                                  : std::nullopt;
}

template <Measure Row>
Figure ofRequests(const MeasuredRun& run)
{
    const auto totals = requestsOf(run);
    return totals ? analysis::metrics::definitionOf(Row).read(*totals) : std::nullopt;
}

Figure waitAtP95(const MeasuredRun& run)
{
    const auto totals = requestsOf(run);
    return totals ? analysis::metrics::waitAtPercentile(*totals, 95) : std::nullopt;
}

template <Measure Row>
Figure perRequest(const MeasuredRun& run)
{
    const auto totals =
        analysis::metrics::totalsBetween(run.trace, eventBefore(run), run.from, run.runner.now());
    return totals.submitted > 0
        ? Figure(analysis::metrics::definitionOf(Row).read(totals).value_or(never))
        : std::nullopt;
}

/// Returns the card for a measure from the table in analysis::metrics, which supplies the label and
/// the unit.
template <Measure Row, Figure (*Read)(const MeasuredRun&) = ofRequests<Row>>
MeasureCard cardOfRow(std::string_view name, MeasureCard::Needs needs,
                      std::string_view incidence = {})
{
    const auto& row = analysis::metrics::definitionOf(Row);
    return {name,
            row.label,
            row.unit,
            needs,
            Read,
            incidence,
            row.better == analysis::metrics::BetterDirection::More};
}

Figure lostWriteCount(const MeasuredRun& run)
{
    const auto lost = session::lostWritesOf(run.runner.monitor(), run.runner.simulation());
    std::size_t count = 0;
    for (const auto& loss : lost.losses) {
        count +=
            (*run.trace)[loss.at].at >= run.from ? std::max<std::size_t>(loss.writes.size(), 1) : 0;
    }
    return lost.verdict.status() == analysis::checkers::VerdictStatus::NotChecked
        ? std::nullopt
        : Figure(static_cast<double>(count));
}

Figure staleReadCount(const MeasuredRun& run)
{
    const analysis::requests::RequestModel model(*run.trace);
    const auto count =
        analysis::metrics::countStaleReads(*run.trace, eventBefore(run), model.size());
    const auto isRead = [&](const analysis::requests::Request& request) {
        return request.isDone() && run.trace->about().card.requests.at(request.kind).readOnly;
    };
    return count > 0 || std::ranges::any_of(model.endedAfter(eventBefore(run)), isRead)
        ? Figure(static_cast<double>(count))
        : std::nullopt;
}

Figure timeUntilMatch(const MeasuredRun& run)
{
    return run.heldAfter ? nanosecondsOf(*run.heldAfter) : never;
}

Figure matchCount(const MeasuredRun& run)
{
    return static_cast<double>(run.matches);
}

Figure anyMatch(const MeasuredRun& run)
{
    return run.matches > 0 ? 1 : 0;
}

/// Evaluates the measure's query after each step of a run. A query that uses `let` names cannot
/// hold until those `let` lines have run. After that, the names keep their nodes.
class QueryWatch
{
public:
    QueryWatch(const analysis::query::Query& query, MeasuredRun& run)
        : m_query(query)
        , m_run(run)
    {
        if (run.runner.plan().provisionalNames.empty()) {
            m_events.emplace(query, run.trace);
        } else {
            bind();
        }
    }

    Result<void> update()
    {
        const auto now = m_run.runner.now();
        const auto* nodes = m_query.usesStates() ? &m_run.runner.cluster() : nullptr;
        std::uint64_t matches = 0;
        while (m_seen < m_run.runner.last()) {
            ++m_seen.value;
            if (now >= m_run.from && m_faultAt.value_or(now) == now
                && isDisturbingAct(*m_run.trace, m_seen)) {
                m_faultAt = now;
                m_run.heldAfter.reset();
            }
            matches += m_events && m_query.usesEvents() && m_events->matchNext(nodes) ? 1 : 0;
        }
        followNames();
        if (now < m_run.from || !m_events) {
            return {};
        }
        const auto holds = m_query.usesEvents() ? Result<bool>(matches > 0)
                                                : m_query.evaluateOn(m_run.runner.cluster());
        if (const auto& problem = m_events->problem(); problem || !holds) {
            return problem ? *problem : holds.error();
        }
        m_run.matches += std::max<std::uint64_t>(matches, *holds && !m_held ? 1 : 0);
        m_held = *holds;
        if (m_held && !m_run.heldAfter) {
            m_run.heldAfter = now - m_faultAt.value_or(m_run.from);
        }
        return {};
    }

private:
    /// Resolves the `let` lines that have run since the last call. A `let` line is a separate step
    /// that changes no node, so resolving it afterwards selects the same node as the run did.
    void followNames()
    {
        const auto& runner = m_run.runner;
        const auto& states = runner.lines();
        for (; !m_events && m_line < states.size()
             && states[m_line].status != scenario::interpreter::LineState::Status::NotReached;
             ++m_line) {
            const auto* let = scenario::interpreter::statementOf<scenario::parser::Let>(
                runner.plan().lines[m_line]);
            if (let == nullptr) {
                continue;
            }
            if (const auto node = resolveLet(*let, m_named, {&runner.plan(), &runner.cluster()})) {
                m_named[let->name.text] = runner.plan().about.nameOf(*node);
                bind();
            }
        }
    }

    void bind()
    {
        if (const auto read = scenario::parser::queryWithNames(
                m_query.text(), m_named, m_run.runner.plan().about, analysis::query::Scope::Both)) {
            m_query = *read;
            m_events.emplace(m_query, m_run.trace).skipTo(m_seen);
        }
    }

    analysis::query::Query m_query;
    MeasuredRun& m_run;
    std::optional<analysis::query::EventFilter> m_events; ///< unset while a name is unresolved
    scenario::parser::NamedNodes m_named;
    std::size_t m_line = 0; ///< the first line that followNames() has not seen
    EventId m_seen;
    std::optional<Instant> m_faultAt; ///< the time of the first fault in the measured interval
    bool m_held = false;
};

/// Follows the lines of a run to check whether its faults happen at their scheduled times.
class FaultWatch
{
public:
    explicit FaultWatch(const MeasuredRun& run)
        : m_run(run)
    {
        update({});
    }

    /// Call this after each advance of the run. `before` is the last event before that advance.
    void update(EventId before)
    {
        using Is = scenario::interpreter::LineState::Status;
        const auto& runner = m_run.runner;
        const auto& states = runner.lines();
        for (; m_next < states.size() && states[m_next].status != Is::NotReached; ++m_next) {
            const auto& line = runner.plan().lines[m_next];
            if (const auto& when = line.line.when;
                when && when->kind == scenario::parser::LineTiming::Kind::At) {
                const Instant requested(when->time);
                m_delay = runner.now() > requested
                    ? scenario::interpreter::lateLineText(line, requested, runner.now())
                    : "";
            }
            const auto* act = scenario::interpreter::statementOf<faults::actions::Act>(line);
            // Ignore the faults before a fork, because they only repeat the original run.
            const bool isPast = runner.interventionsDone() < runner.interventions()->size();
            if (act != nullptr && !isPast && states[m_next].status == Is::Done
                && before < runner.last()
                && isDisturbingAct(*m_run.trace, EventId(before.value + 1))) {
                m_lateFault = m_lateFault.empty() ? m_delay : m_lateFault;
                if (roleOf(verbOf(*act)) != faults::actions::VerbRole::EndsFault) {
                    m_newest = &line;
                    m_newestAt = runner.now();
                }
            }
        }
    }

    /// Returns the warning about the first late line that has delayed a fault; empty if there is
    /// none.
    [[nodiscard]] const std::string& lateFault() const { return m_lateFault; }

    /// Returns the last fault if no time has passed since it was injected, or else nullptr.
    [[nodiscard]] const scenario::parser::PlannedLine* faultAtEnd() const
    {
        return m_newestAt == m_run.runner.now() ? m_newest : nullptr;
    }

private:
    const MeasuredRun& m_run;
    std::size_t m_next = 0;
    std::string m_delay; ///< the warning about the last `at` line, if that line ran late
    std::string m_lateFault;
    const scenario::parser::PlannedLine* m_newest = nullptr;
    Instant m_newestAt{};
};

std::shared_ptr<const Sample::Problems> troubleOf(const session::ScenarioRunner& runner,
                                                  const std::string& lateFault)
{
    const auto failures = runner.failures();
    Sample::Problems trouble{.notApplied = lateFault};
    for (const auto& failure : failures) {
        const auto line = scenario::parser::parseLine(failure.rule);
        if (line && std::holds_alternative<scenario::parser::Ask>(line->statement)) {
            continue;
        }
        const bool isCheck = failure.line == 0
            || (line && std::holds_alternative<scenario::parser::Expect>(line->statement));
        if (auto& text = isCheck ? trouble.failedCheck : trouble.notApplied; text.empty()) {
            text = isCheck ? failure.rule : failure.text;
        }
    }
    return failures.empty() && lateFault.empty()
        ? nullptr
        : std::make_shared<const Sample::Problems>(trouble);
}

bool majorityWaitedForClients(const MeasuredRun& run)
{
    const analysis::requests::RequestModel model(*run.trace);
    const auto prompt = std::ranges::count_if(model.submitted(), [&](EventId first) {
        return (*run.trace)[first].kind == trace::Kind::Request;
    });
    return 2 * prompt < std::ssize(model.submitted());
}

/// Returns the run's own warnings, and warnings about conditions that make its measured value
/// misleading. Returns nullptr if there are none.
std::shared_ptr<const std::vector<scenario::interpreter::RunWarning>>
remarksOf(const MeasuredRun& run, const MeasureCard& card, const FaultWatch& faults)
{
    auto all = run.runner.warnings();
    if (const auto* last = faults.faultAtEnd(); last != nullptr && faults.lateFault().empty()) {
        all.push_back(
            {last->line.position.line,
             {},
             fmt::format("the run ends with '{}', so its effects are not measured", last->text)});
    }
    if (card.needs == MeasureCard::Needs::OpenLoad && majorityWaitedForClients(run)) {
        all.push_back(
            {run.runner.plan().scenario.cluster.firstLine,
             {},
             "most requests waited for a free client, and their latencies include that wait"});
    }
    std::vector<scenario::interpreter::RunWarning> kept;
    for (auto& each : all) {
        const bool isMeasured = each.line == 0 && card.needs == MeasureCard::Needs::LossWitness;
        if (!isMeasured && each.text != faults.lateFault()
            && !std::ranges::contains(kept, each.line, &scenario::interpreter::RunWarning::line)) {
            kept.push_back({each.line, {}, std::move(each.text)});
        }
    }
    return kept.empty()
        ? nullptr
        : std::make_shared<const std::vector<scenario::interpreter::RunWarning>>(std::move(kept));
}

} // namespace

std::span<const MeasureCard> measureCards()
{
    using Needs = MeasureCard::Needs;
    static const MeasureCard cards[]{
        cardOfRow<Measure::Unavailable>("unavailable", Needs::Requests),
        cardOfRow<Measure::WaitP50>("p50", Needs::OpenLoad),
        cardOfRow<Measure::WaitP90>("p90", Needs::OpenLoad),
        {"p95", "p95 latency", Unit::Time, Needs::OpenLoad, waitAtP95},
        cardOfRow<Measure::WaitP99>("p99", Needs::OpenLoad),
        cardOfRow<Measure::MeanWait>("latency", Needs::OpenLoad),
        cardOfRow<Measure::SuccessRate>("throughput", Needs::Requests),
        cardOfRow<Measure::FailedShare>("failed", Needs::Requests,
                                        "{a} of {b} runs have a failed request"),
        {"lostWrites", "lost writes", Unit::Count, Needs::LossWitness, lostWriteCount,
         "{a} of {b} runs lose a write"},
        cardOfRow<Measure::StaleReads, staleReadCount>("staleReads", Needs::Keys,
                                                       "{a} of {b} runs have a stale read"),
        cardOfRow<Measure::MessagesPerOperation, perRequest<Measure::MessagesPerOperation>>(
            "messages", Needs::Requests),
        cardOfRow<Measure::ForcedPerOperation, perRequest<Measure::ForcedPerOperation>>(
            "forcedWrites", Needs::Requests),
        {"until", "time until a query holds", Unit::Time, Needs::Query, timeUntilMatch},
        {"count", "how often a query holds", Unit::Count, Needs::Query, matchCount},
        {"ever", "whether a query ever holds", Unit::Share, Needs::Query, anyMatch,
         "the query holds in {a} of {b} runs"},
    };
    return cards;
}

Result<void> checkMeasure(const MeasureCard& card, const scenario::parser::Plan& cluster)
{
    if (card.needs == MeasureCard::Needs::Keys && !analysis::history::hasHistory(cluster.about)) {
        return fail(cluster.about.card.id
                    + " has no reads of single keys: expected another measure");
    }
    return card.needs == MeasureCard::Needs::LossWitness
        ? scenario::parser::checkWatchesWrites(cluster)
        : Result<void>();
}

double rounded(double figure, Unit unit)
{
    return unit == Unit::Time ? std::round(figure) : std::round(figure * 1e6) / 1e6;
}

Result<Sample> runAndMeasure(const scenario::parser::PlanPtr& plan, const MeasureCard& card,
                             const std::optional<analysis::query::Query>& query, Instant from,
                             const Progress& progress)
{
    const auto events = std::make_shared<trace::Trace>(plan->about);
    EventsOnlySink sink(*events);
    const session::RunOutput output{&sink, events};
    session::ScenarioRunner runner(plan);
    MeasuredRun run{runner, events, from};
    const auto watch = query ? std::make_unique<QueryWatch>(*query, run) : nullptr;
    FaultWatch faults(run);
    EventId before;
    for (std::uint64_t steps = 1; !runner.isOver() && runner.advance(output); ++steps) {
        faults.update(std::exchange(before, runner.last()));
        if (const auto seen = watch ? watch->update() : Result<void>(); !seen) {
            return seen.error();
        }
        if (runner.last() > session::lastMarkedEvent) {
            return fail(
                fmt::format("a run has more than {} events: expected a shorter one, or less load",
                            session::lastMarkedEvent.value));
        }
        if (steps % 1024 == 0 && progress.cancelled()) {
            return Sample{};
        }
    }
    Sample sample{Sample::State::NoValue,
                  static_cast<std::uint32_t>(runner.last().value),
                  0,
                  0,
                  troubleOf(runner, faults.lateFault()),
                  remarksOf(run, card, faults)};
    if (sample.trouble && !sample.trouble->notApplied.empty()) {
        sample.state = Sample::State::NotApplied;
    } else if (const auto figure = runner.now() >= from ? card.read(run) : std::nullopt) {
        sample.state = Sample::State::Measured;
        sample.value = rounded(*figure, card.unit);
        if (card.needs == MeasureCard::Needs::OpenLoad
            && !plan->about.card.pictures.failures.empty()) {
            const auto share = ofRequests<Measure::FailedShare>(run).value_or(0);
            sample.failedPercent = static_cast<std::uint8_t>(std::lround(100 * share));
        }
    }
    return sample;
}

} // namespace lightcone::search::experiment

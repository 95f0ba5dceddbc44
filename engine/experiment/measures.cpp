#include "engine/experiment/measures.h"

#include "engine/acts/stored_act.h"
#include "engine/history/trace_history.h"
#include "engine/session/runner/lost_writes.h"
#include "engine/session/runner/runner.h"
#include "engine/session/saving/saved_marks.h"

#include <cmath>
#include <fmt/format.h>

namespace lightcone::experiment {

struct MeasuredRun
{
    const session::Runner& runner;
    trace::TracePtr trace;
    Instant from;
    std::uint64_t matches = 0; ///< events that fit the query, or times that it became true
    std::optional<Duration> heldAfter{};
};

namespace {

using Figure = std::optional<double>;
using measure::Measure;
using measure::Unit;

double nanosecondsOf(Duration time)
{
    return static_cast<double>(time.count());
}

/// The last event before measuring begins.
EventId eventBefore(const MeasuredRun& run)
{
    return trace::eventAt(*run.trace, run.from - Duration(1));
}

template <Measure Row>
Figure ofRequests(const MeasuredRun& run)
{
    const auto totals = measure::requestTotalsOf(analysis::Model(*run.trace), eventBefore(run),
                                                 run.from, run.runner.now());
    return totals.decided() > 0 && totals.time > Duration::zero()
        ? measure::definitionOf(Row).read(totals)
        : std::nullopt;
}

template <Measure Row>
Figure perRequest(const MeasuredRun& run)
{
    const auto totals =
        measure::totalsBetween(run.trace, eventBefore(run), run.from, run.runner.now());
    return totals.wanted > 0 ? Figure(measure::definitionOf(Row).read(totals).value_or(never))
                             : std::nullopt;
}

/// A measure of the table, which gives its label and its unit.
template <Measure Row, Figure (*Read)(const MeasuredRun&) = ofRequests<Row>>
MeasureCard cardOfRow(std::string_view name, MeasureCard::Needs needs,
                      std::string_view incidence = {})
{
    const auto& row = measure::definitionOf(Row);
    return {name, row.label, row.unit, needs, Read, incidence, row.better == measure::Better::More};
}

Figure lostWriteCount(const MeasuredRun& run)
{
    const auto lost = session::lostWritesOf(run.runner.monitor(), run.runner.world());
    std::size_t count = 0;
    for (const auto& loss : lost.losses) {
        count +=
            (*run.trace)[loss.at].at >= run.from ? std::max<std::size_t>(loss.writes.size(), 1) : 0;
    }
    return lost.verdict.standing() == judge::Standing::NotJudged
        ? std::nullopt
        : Figure(static_cast<double>(count));
}

Figure staleReadCount(const MeasuredRun& run)
{
    const analysis::Model model(*run.trace);
    const auto count = measure::countStaleReads(*run.trace, eventBefore(run), model.size());
    const auto isRead = [&](const analysis::Request& request) {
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

/// Puts the measure's query to a run after each of its steps.
class QueryWatch
{
public:
    QueryWatch(const query::Query& query, MeasuredRun& run)
        : m_query(query)
        , m_run(run)
        , m_events(query, run.trace)
    {
    }

    Result<void> look()
    {
        const auto now = m_run.runner.now();
        const auto* nodes = m_query.asksCluster() ? &m_run.runner.cluster() : nullptr;
        std::uint64_t matches = 0;
        while (m_seen < m_run.runner.last()) {
            ++m_seen.value;
            if (now >= m_run.from && m_faultAt.value_or(now) == now
                && isFault(m_run.trace->about(), (*m_run.trace)[m_seen])) {
                m_faultAt = now;
                m_run.heldAfter.reset();
            }
            matches += m_query.asksEvents() && m_events.next(nodes) ? 1 : 0;
        }
        if (now < m_run.from) {
            return {};
        }
        const auto holds = m_query.asksEvents() ? Result<bool>(matches > 0)
                                                : m_query.answer(m_run.runner.cluster());
        if (const auto& problem = m_events.problem(); problem || !holds) {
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
    const query::Query& m_query;
    MeasuredRun& m_run;
    query::EventFilter m_events;
    EventId m_seen;
    std::optional<Instant> m_faultAt; ///< the first
    bool m_held = false;
};

/// No measure reads marks or reasons, so the protocol is spared them.
class EventsOnly final : public trace::Sink
{
public:
    explicit EventsOnly(trace::Trace& trace)
        : m_trace(trace)
    {
    }
    void record(EventId id, trace::Event event) override { m_trace.record(id, std::move(event)); }

private:
    trace::Trace& m_trace;
};

std::shared_ptr<const Sample::Trouble> troubleOf(const session::Runner& runner)
{
    const auto failures = runner.failures();
    Sample::Trouble trouble;
    for (const auto& failure : failures) {
        const auto line = scenario::parseLine(failure.rule);
        if (line && std::holds_alternative<scenario::Ask>(line->statement)) {
            continue;
        }
        const bool isCheck = failure.line == 0
            || (line && std::holds_alternative<scenario::Expect>(line->statement));
        if (auto& text = isCheck ? trouble.broken : trouble.notApplied; text.empty()) {
            text = isCheck ? failure.rule : failure.text;
        }
    }
    return failures.empty() ? nullptr : std::make_shared<const Sample::Trouble>(trouble);
}

} // namespace

std::span<const MeasureCard> measureCards()
{
    using Needs = MeasureCard::Needs;
    static const MeasureCard cards[]{
        cardOfRow<Measure::Unavailable>("unavailable", Needs::Requests),
        cardOfRow<Measure::WaitP50>("p50", Needs::OpenLoad),
        cardOfRow<Measure::WaitP90>("p90", Needs::OpenLoad),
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
         "it holds in {a} of {b} runs"},
    };
    return cards;
}

Result<void> checkMeasure(const MeasureCard& card, const scenario::Plan& cluster)
{
    if (card.needs == MeasureCard::Needs::Keys && !history::hasHistory(cluster.about)) {
        return fail(cluster.about.card.id
                    + " has no reads of single keys: expected another measure");
    }
    return card.needs == MeasureCard::Needs::LossWitness ? scenario::checkWatchesWrites(cluster)
                                                         : Result<void>();
}

bool isFault(const trace::About& about, const trace::Event& event)
{
    if (event.kind != trace::Kind::Act) {
        return false;
    }
    const auto act = acts::actOf(about, event);
    return act.verb == acts::Verb::Request
        ? act.isOfOperator
        : act.verb != acts::Verb::Load && act.verb != acts::Verb::Reseed;
}

double rounded(double figure, Unit unit)
{
    return unit == Unit::Time ? std::round(figure) : std::round(figure * 1e6) / 1e6;
}

Result<Sample> sampleOf(const scenario::PlanPtr& plan, const MeasureCard& card,
                        const std::optional<query::Query>& query, Instant from,
                        const Progress& progress)
{
    const auto events = std::make_shared<trace::Trace>(plan->about);
    EventsOnly sink(*events);
    const session::RunOutput output{&sink, events};
    session::Runner runner(plan);
    MeasuredRun run{runner, events, from};
    const auto watch = query ? std::make_unique<QueryWatch>(*query, run) : nullptr;
    for (std::uint64_t steps = 1; !runner.over() && runner.advance(output); ++steps) {
        if (const auto seen = watch ? watch->look() : Result<void>(); !seen) {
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
    Sample sample{Sample::State::NoFigure, static_cast<std::uint32_t>(runner.last().value), 0, 0,
                  troubleOf(runner)};
    if (sample.trouble && !sample.trouble->notApplied.empty()) {
        sample.state = Sample::State::NotApplied;
    } else if (const auto figure = runner.now() >= from ? card.read(run) : std::nullopt) {
        sample.state = Sample::State::Measured;
        sample.figure = rounded(*figure, card.unit);
        if (card.needs == MeasureCard::Needs::OpenLoad
            && !plan->about.card.pictures.failures.empty()) {
            const auto share = ofRequests<Measure::FailedShare>(run).value_or(0);
            sample.failedPercent = static_cast<std::uint8_t>(std::lround(100 * share));
        }
    }
    return sample;
}

} // namespace lightcone::experiment

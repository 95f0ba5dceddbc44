#include "engine/search/experiment/timed_run.h"

#include "engine/scenario/parser/named_nodes.h"
#include "engine/search/experiment/experiment.h"
#include "engine/search/experiment/measures.h"
#include "engine/session/replay/replayer.h"
#include "engine/session/replay/resumable_run.h"
#include "engine/session/runner/lost_writes.h"
#include "engine/session/saving/session_metadata.h"
#include "engine/trace/index.h"

namespace lightcone::search::experiment {
namespace {

constexpr auto rerunPositions = session::PositionPolicy::WithActs;

/// Returns the nodes among which the keys are partitioned, if an act hits one of them. The result
/// is empty if the run has individual requests, because they may refer to a specific node or its
/// keys.
std::vector<std::string> keyOwnersHitIn(const TimedRun& timed)
{
    const auto& about = timed.cluster->about;
    if (!about.card.state || !about.card.state->fieldWith(describe::Facet::KeySpace)) {
        return {};
    }
    const auto lastTier = std::ranges::max(about.members, {}, &node::Member::tier).tier;
    std::vector<std::string> owners;
    for (const auto& member : about.members) {
        if (member.tier == lastTier && !member.spare) {
            owners.push_back(member.name);
        }
    }
    bool isHit = false;
    for (const auto& past : timed.acts) {
        auto act = past.pinned;
        if (std::holds_alternative<faults::actions::Request>(act)) {
            return {};
        }
        for (const auto* who : scenario::parser::referencesIn(act)) {
            isHit = isHit || std::ranges::contains(owners, who->source.text);
        }
    }
    return isHit ? owners : std::vector<std::string>();
}

/// A replay that keeps only its events, and writes a scenario that reproduces it.
class RerunRecorder final : public session::ReplayedRun
{
public:
    RerunRecorder(const scenario::parser::PlanPtr& plan, std::uint64_t maxEvents)
        : m_trace(std::make_shared<trace::Trace>(plan->about))
        , m_sink(*m_trace)
        , m_output{&m_sink, m_trace}
        , m_run(plan)
        , m_maxEvents(maxEvents)
        , m_text(toText(plan->scenario.cluster) + "\n")
    {
    }

    [[nodiscard]] const session::ScenarioRunner& run() const override { return m_run; }
    [[nodiscard]] session::RunOutput output() const override { return m_output; }
    void waitUntil(Instant at) override { m_run.waitUntil(at); }

    Result<void> advance() override
    {
        if (m_run.last().value > m_maxEvents) {
            return fail("this run is too long to be repeated many times");
        }
        m_run.advance(m_output);
        m_steppedAt = m_run.now();
        return {};
    }

    Result<void> intervene(scenario::parser::PlannedLine line) override
    {
        const auto text = lineOf(line.line.statement);
        auto done = m_run.intervene(std::move(line), m_output);
        m_text += done ? text : "";
        return done;
    }

    Rerun finish()
    {
        m_trace->losses().assign(session::lostWritesOf(m_run.monitor(), m_run.simulation()).losses);
        return {m_trace, m_text + lineOf(scenario::parser::Stop{}), m_run.failures().size()};
    }

private:
    /// Returns the line that executes the statement at the current position. A line with a time
    /// runs before all steps of that instant. So if a step has already run at this instant, the
    /// line uses `at #N` instead.
    [[nodiscard]] std::string lineOf(scenario::parser::Statement statement) const
    {
        using scenario::parser::LineTiming;
        const auto when = m_steppedAt == m_run.now() && m_run.last()
            ? LineTiming{LineTiming::Kind::Event, m_run.now() - (*m_trace)[m_run.last()].at,
                         m_run.last()}
            : LineTiming{LineTiming::Kind::At, m_run.now() - Instant()};
        return toText(scenario::parser::Line{.when = when, .statement = std::move(statement)})
            + "\n";
    }

    std::shared_ptr<trace::Trace> m_trace;
    EventsOnlySink m_sink;
    session::RunOutput m_output;
    session::ScenarioRunner m_run;
    std::uint64_t m_maxEvents;
    std::string m_text;
    Instant m_steppedAt = Instant::max();
};

} // namespace

Result<TimedRun> timedRunOf(const session::RunPrefix& run, Instant end, const Progress& progress)
{
    const auto& events = run.trace();
    const auto last = trace::eventAt(events, end);
    if (last > session::lastMarkedEvent) {
        return fail("this run is too long to be repeated many times");
    }
    const auto source = session::ResumableRun::fromRun(run, progress);
    if (!source || source->view.inherited) {
        return source ? fail("this run began on real nodes: expected a simulation")
                      : source.error();
    }
    const auto cluster = clusterOf({.cluster = source->view.plan->scenario.cluster});
    if (!cluster) {
        return cluster.error();
    }
    auto acts = session::readPastActs(source->view, {}, last, rerunPositions, progress);
    if (!acts) {
        return acts.error();
    }
    TimedRun timed{.cluster = *cluster,
                   .end = end,
                   .endPosition = session::positionInInstant(events, last, end, rerunPositions),
                   .events = last.value};
    for (auto& past : *acts) {
        if (std::holds_alternative<faults::actions::MessageAction>(past.written)) {
            timed.leftOut.push_back(faults::actions::toText(past.written));
        } else {
            timed.acts.push_back(std::move(past));
        }
    }
    timed.keyOwners = keyOwnersHitIn(timed);
    return timed;
}

Result<Rerun> rerun(const TimedRun& timed, const scenario::parser::Plan& cluster,
                    std::uint64_t seedOffset, FaultMode faults, const Progress& progress)
{
    const auto plan = std::make_shared<scenario::parser::Plan>(cluster);
    plan->about.seed = plan->settings.seed += seedOffset;
    assignSetting(plan->scenario.cluster.settings, "seed", std::to_string(plan->settings.seed));
    session::ReplayOptions options{.positions = rerunPositions,
                                   .targets = session::TargetPolicy::SameRoles,
                                   .impossibleActs = session::ImpossibleActPolicy::Fail,
                                   .seeds = session::SeedPolicy::AddToEachSeed,
                                   .seed = seedOffset,
                                   .rotatedNodes = timed.keyOwners,
                                   .end = timed.end,
                                   .endPosition = timed.endPosition};
    for (const auto& past : timed.acts) {
        if (past.disturbs && faults == FaultMode::LeftOut) {
            options.omitted.insert(past.event);
        }
    }
    // Limit the events, so that a setting that floods the network does not delay the other reruns.
    RerunRecorder recorder(plan, 10 * timed.events + 10'000);
    const auto done = session::replayActs(timed.acts, timed.cluster->about, recorder, options,
                                          {.cancelled = progress.cancelled});
    return done ? Result<Rerun>(recorder.finish()) : done.error();
}

} // namespace lightcone::search::experiment

#include "engine/explain/episodes/episode_finder.h"

#include "engine/analysis/checkers/checks.h"
#include "engine/analysis/stalls/stall_tracker.h"
#include "engine/explain/episodes/card_episode_tracker.h"
#include "engine/explain/episodes/composition.h"
#include "engine/explain/episodes/decision_tracker.h"
#include "engine/explain/episodes/elections.h"
#include "engine/explain/episodes/faults.h"
#include "engine/explain/episodes/lost_writes.h"
#include "engine/explain/episodes/replicas.h"
#include "engine/explain/episodes/request/explanation_builder.h"
#include "engine/explain/episodes/state_sampler.h"
#include "engine/explain/episodes/stored/stored_episode.h"
#include "engine/explain/episodes/symptoms.h"
#include "engine/faults/actions/stored_act.h"
#include "engine/trace/event_text.h"
#include "engine/trace/late_record.h"
#include "engine/trace/time_of_day.h"

#include <algorithm>

namespace lightcone::explain::episodes {
namespace {

using namespace std::chrono_literals;

constexpr Duration tickInterval = 10ms;

void forAll(std::vector<Episode>& episodes, const std::function<void(Episode&)>& change)
{
    for (auto& each : episodes) {
        change(each);
        forAll(each.consequences, change);
        forAll(each.shared, change);
        forAll(each.first, change);
    }
}

/// Returns the nodes' state episodes that a stall's row names, as parts of that stall.
std::vector<analysis::stalls::Stall> stallsShownBy(const std::vector<Episode>& nodeStates,
                                                   std::span<const analysis::stalls::StallRow> rows)
{
    std::vector<analysis::stalls::Stall> parts;
    for (const auto& state : nodeStates) {
        const auto row = std::ranges::find(rows, state.label, &analysis::stalls::StallRow::episode);
        if (row == rows.end() || state.label.empty()) {
            continue;
        }
        auto& part = parts.emplace_back(analysis::stalls::Stall{.row = row->row,
                                                                .from = state.from,
                                                                .to = state.to,
                                                                .open = state.open,
                                                                .nodes = state.nodes,
                                                                .keys = state.keys,
                                                                .isShownByStates = true});
        for (const auto& reason : state.reasons) {
            analysis::stalls::addRootCauses(part.cause, reason.cause);
        }
    }
    return parts;
}

} // namespace

/// Passes each event, lane change and state sample to all trackers, in the order of the trace.
class EpisodeFinder::Trackers
{
public:
    Trackers(trace::TracePtr trace, std::shared_ptr<const trace::StateSource> source)
        : states(std::move(source))
        , m_trace(std::move(trace))
        , m_isSummarised(trace::importReportOf(*m_trace).value_or(trace::ImportReport{}).summarised)
        , m_analysis(*m_trace)
        , m_cluster(m_analysis)
        , m_stalls(m_analysis, m_cluster.stalls())
        , m_faults(m_cluster, m_analysis.conditions(), m_findings,
                   [this](const Episode& change) { handleFaultOrRecovery(change); })
        , m_elections(m_cluster, m_isSummarised ? m_electionsOfLanes : m_findings)
        , m_service(m_cluster, m_findings)
        , m_symptoms(m_cluster, m_findings)
        , m_replicas(m_cluster, m_findings)
        , m_rows(m_cluster, m_findings,
                 [this](Episode change) { m_faults.addProtocolEpisode(std::move(change)); })
        , m_decisions(m_analysis)
    {
    }

    void grow(EventId last)
    {
        last = std::min(last, EventId(m_trace->size()));
        std::vector<EventId> samples;
        if (states && (m_replicas.needsStates() || m_rows.needsStates())) {
            trace::forEach(*m_trace, EventId(size.value + 1), last,
                           [&](EventId id, const trace::Event& event) {
                               if (m_sampling.shouldSample(event)) {
                                   samples.push_back(id);
                               }
                           });
        }
        if (!samples.empty()) {
            states->visitFields(samples, [&](EventId id, const trace::MemberFields& fields) {
                read(id);
                m_replicas.sample(id, m_now, fields);
                m_replicas.readQuorum(m_now, fields);
                m_rows.sample(id, m_now, fields);
                return true;
            });
        }
        read(last);
        m_decisions.collectUpTo(size);
    }

    [[nodiscard]] DecisiveSteps decisiveStepsBetween(Instant from, Instant to) const
    {
        return m_decisions.stepsBetween(from, to, states.get());
    }

    [[nodiscard]] EpisodeLog episodeLog(Instant now) const
    {
        now = std::max(now, m_now);
        auto findings = m_findings.all();
        m_faults.appendOpenEpisodes(now, findings);
        reportElections(now, findings);
        m_service.appendOpenEpisodes(now, findings);
        auto spells = reportStates(now, findings);
        for (const auto& loss : m_analysis.hasMarks() ? m_trace->losses().upTo(size)
                                                      : std::vector<trace::WriteLoss>()) {
            findings.push_back(episodeOfLoss(m_cluster, loss));
        }
        m_symptoms.appendOpenEpisodes(now, findings);
        if (m_cluster.detectsSilenceLate()) {
            explainByLateFaults(findings, now);
        }
        auto stuck = stuckEpisodesIn(findings, m_trace->about());
        completeFindings(findings, m_analysis);
        forAll(findings, [this, grain = grain()](Episode& each) {
            nameActor(each);
            each.timeResolution = each.logged && each.count == 1 ? each.timeResolution : grain;
        });
        EpisodeLog log{size, now, nestFindings(findings, m_cluster),
                       m_analysis.requests().outages(now)};
        log.findings = std::move(findings);
        for (auto& each : log.episodes) {
            each.timeResolution = each.logged && each.count == 1 ? each.timeResolution : grain();
        }
        if (!m_inherited.empty()) {
            // The first events of this trace only restate the faults and conditions that the
            // inherited episodes already have.
            const auto repeatsPast = [&](const Episode& each) {
                return each.kind == EpisodeKind::Start
                    || ((isFaultOrRecovery(each) || each.is(EpisodeType::Condition))
                        && each.from == m_begin);
            };
            std::erase_if(log.episodes, repeatsPast);
            std::erase_if(log.findings, repeatsPast);
            log.episodes.insert(log.episodes.begin(), m_inherited.begin(), m_inherited.end());
        }
        digestOldEpisodes(log.episodes);
        log.status.stuck = std::move(stuck);
        m_faults.updateStatus(log.status);
        m_elections.updateStatus(log.status);
        if (m_cluster.capabilities().readsLines && !m_cluster.hasShards) {
            dropReplacedLeaders(log);
        }
        m_service.updateEpisodeLog(now, log);
        log.stalls = m_stalls.stallsAt(now, stallsShownBy(spells, m_cluster.stalls().rows()));
        log.nodeStates = std::move(spells);
        log.decisions = decisiveStepsBetween(Instant::min(), Instant::max());
        m_symptoms.updateStatus(log.status);
        return log;
    }

    [[nodiscard]] std::shared_ptr<const RequestExplanation>
    explainRequest(const RequestSelector& pick, Instant now) const
    {
        now = std::max(now, m_now);
        const auto* request = selectRequest(m_analysis, pick, now);
        if (request == nullptr) {
            return nullptr;
        }
        auto findings = m_findings.all();
        m_faults.appendOpenEpisodes(now, findings);
        joinKilledProcesses(findings, m_analysis);
        auto reported = buildExplanation(m_analysis, m_service, *request, findings, now);
        for (auto& [id, fault] : reported.faults) {
            nameActor(fault);
        }
        return std::make_shared<const RequestExplanation>(std::move(reported));
    }

    void inherit(const Trackers& earlier)
    {
        const auto then = trace::startTimeOf(*earlier.m_trace);
        const auto now = trace::startTimeOf(*m_trace);
        if (!then || !now || *now < *then) {
            return;
        }
        const auto shift = *now - *then;
        m_inherited = earlier.episodeLog({}).episodes;
        if (shift == Duration::zero()) {
            // Both traces have the same events, and differ only in their description.
            std::erase_if(m_inherited, [](const Episode& each) { return !each.dropped; });
            return;
        }
        std::erase_if(m_inherited, [&](const Episode& each) { return each.from > Instant(shift); });
        forAll(m_inherited, [&](Episode& each) {
            each.from -= shift;
            each.to -= shift;
            each.trigger.from -= shift;
            each.trigger.to -= shift;
            each.open = false;
            each.dropped = true;
            each.act = each.trigger.evidence = {};
            each.evidence.clear();
            each.faults.clear();
            each.parts.clear();
        });
    }

    [[nodiscard]] const analysis::requests::RequestAnalysis& requestAnalysis() const
    {
        return m_analysis;
    }

    std::shared_ptr<const trace::StateSource> states;
    EventId size{};

private:
    /// Returns true if a lesson performed the act, rather than the user. Events do not record who
    /// acted. An act counts as the lesson's if the scenario contains it and narration follows it.
    [[nodiscard]] bool isOfLesson(EventId act) const
    {
        if (!act || act > m_newestText) {
            return false;
        }
        const auto written = faults::actions::parseActEvent((*m_trace)[act]);
        return written && std::ranges::contains(m_scripted, *written);
    }

    void nameActor(Episode& episode) const
    {
        // An episode that merges several acts has no `act`, and lists them only in `parts`.
        const auto act = episode.act || !isFaultOrRecovery(episode) || episode.parts.empty()
            ? episode.act
            : episode.parts.front();
        if (!act || (*m_trace)[act].kind != trace::Kind::Act) {
            return;
        }
        if ((*m_trace)[act].detail == trace::actOfOperator) {
            episode.values.emplace_back("actor", "operator");
        } else if (isOfLesson(act)) {
            episode.values.emplace_back("actor", "lesson");
        }
    }

    /// Adds the open elections, unless a log import has stored its own, more detailed episodes. In
    /// that case, removes the crashes and stops that a node logged, because the import has those
    /// too.
    void reportElections(Instant now, std::vector<Episode>& findings) const
    {
        if (!m_isSummarised) {
            m_elections.appendOpenEpisodes(now, findings);
            return;
        }
        std::erase_if(findings, [](const Episode& each) {
            return !each.logged && !each.text.empty()
                && (each.type == EpisodeType::Crash || each.type == EpisodeType::Stop);
        });
    }

    /// Removes the replaced leaders from the status. A leader's log may end while the node still
    /// leads, and only the lines of other nodes then show that its term is over.
    void dropReplacedLeaders(EpisodeLog& log) const
    {
        const Episode* lastWin = nullptr;
        for (const auto& each : log.findings) {
            if (each.logged && each.is(EpisodeType::Elected, EpisodeType::Leads)
                && (lastWin == nullptr || each.evidence.back() > lastWin->evidence.back())) {
                lastWin = &each;
            }
        }
        std::uint64_t highest = 0;
        for (const auto& member : m_cluster.members()) {
            highest = std::max(highest, member.lane.epoch);
        }
        std::erase_if(log.status.leaders, [&](NodeId leader) {
            const auto epoch = m_cluster.find(leader)->lane.epoch;
            const auto wonTerm = lastWin != nullptr ? lastWin->epoch : 0;
            if (lastWin != nullptr && lastWin->nodes.front() != leader
                && (wonTerm == 0 || wonTerm >= epoch)) {
                return true;
            }
            // If no line states the term of the win, the lane may still have the term before it.
            return wonTerm != 0 ? highest > std::max(epoch, wonTerm)
                                : epoch != 0 && highest - epoch > 1;
        });
    }

    /// Adds the episodes that depend on state samples to `findings`, and returns the state episodes
    /// of single nodes. The latest sample can be old, so this takes another. It samples with copies
    /// of the trackers, so that a call does not change later results.
    std::vector<Episode> reportStates(Instant now, std::vector<Episode>& findings) const
    {
        EpisodeCollector ended;
        auto replicas = m_replicas.copyFor(ended);
        auto rows = m_rows.copyFor(ended);
        if (states && size && (replicas.mayLagOrDiverge() || rows.needsStates())) {
            states->visitFields(std::span(&size, 1),
                                [&](EventId id, const trace::MemberFields& fields) {
                                    replicas.sample(id, m_now, fields);
                                    rows.sample(id, m_now, fields);
                                    return true;
                                });
        }
        findings.insert(findings.end(), ended.all().begin(), ended.all().end());
        std::vector<Episode> spells;
        replicas.appendOpenEpisodes(now, spells);
        rows.appendOpenEpisodes(now, spells);
        findings.insert(findings.end(), spells.begin(), spells.end());
        for (const auto* each : {&m_findings.nodeStates(), &ended.nodeStates()}) {
            spells.insert(spells.end(), each->begin(), each->end());
        }
        return spells;
    }

    void read(EventId last)
    {
        trace::forEach(*m_trace, EventId(size.value + 1), last,
                       [this](EventId id, const trace::Event& event) { handleEvent(id, event); });
        size = std::max(size, last);
    }

    void handleEvent(EventId id, const trace::Event& event)
    {
        if (id.value == 1) {
            m_begin = m_now = event.at;
            m_elections.handleFirstEvent(id, event.at);
        }
        measureGrain(event);
        m_now = event.at;
        if (m_now >= m_nextTick) {
            m_nextTick = m_now + tickInterval;
            m_elections.tick(m_now);
            m_rows.tick(
                m_now,
                std::max(m_analysis.requests().outageDetector().outageThreshold(),
                         m_cluster.detectsSilenceLate() ? maxRoutineStall : Duration::zero()));
        }
        if (event.kind == trace::Kind::Say || event.kind == trace::Kind::Ask) {
            if (!std::exchange(m_newestText, id)) {
                m_scripted = faults::actions::scriptedActsOf(m_trace->about().scenario);
            }
        }
        m_faults.handleEvent(id, event);
        const auto* request = m_analysis.observe(id, event);
        m_decisions.handleEvent(id, event);
        m_cluster.handleEvent(id, event);
        if (request != nullptr && request->end == id) {
            m_stalls.observeEnd(*request);
        }
        m_service.handleEvent(id, event, request, m_rows.handleEvent(id, event, states.get()));
        if (event.kind == trace::Kind::Timer) {
            m_elections.handleTimer(id, event);
        } else if (!m_cluster.capabilities().seesStart && trace::isOfUnrecordedNode(event)) {
            m_elections.handleUnrecordedSend(event);
        } else if (event.kind == trace::Kind::Violation
                   || (trace::isNotChecked(event) && m_cluster.capabilities().readsLines)) {
            handleVerdict(id, event);
        } else if (event.kind == trace::Kind::Note || event.kind == trace::Kind::Deliver
                   || event.kind == trace::Kind::Drop) {
            m_symptoms.handleEvent(id, event);
        } else if (event.kind == trace::Kind::Say && m_isSummarised) {
            if (auto episode = storedEpisodeOf(*m_trace, id)) {
                m_findings.add(std::move(*episode));
            }
        }
        const auto& lanes = m_trace->lanes();
        for (; m_lane < lanes.size() && lanes[m_lane].event <= id; ++m_lane) {
            // A restart records two lane changes for one event: first with the old role, then with
            // the new role. Only the last change counts.
            const auto& lane = lanes[m_lane];
            const bool isReplaced = m_lane + 1 < lanes.size()
                && lanes[m_lane + 1].event == lane.event && lanes[m_lane + 1].node == lane.node;
            if (!isReplaced && lane.event) {
                handleLaneChange(lane);
            }
        }
    }

    void handleLaneChange(const trace::LaneChange& lane)
    {
        auto* member = m_cluster.find(lane.node);
        if (member == nullptr) {
            return;
        }
        const auto before = std::exchange(member->lane, lane);
        if (!m_cluster.capabilities().seesCrashes) {
            m_faults.handlePollChange(before, lane);
        }
        m_rows.handleLaneChange(before, lane);
        if (m_cluster.hasLeaders()) {
            const auto former = m_cluster.leader;
            if (m_elections.handleLaneChange(before, lane) && states) {
                m_replicas.handleFailover(lane.event, former, *states);
            }
        }
        if (m_cluster.hasLeaders() || before.life != lane.life) {
            m_cluster.updateStalls(m_now);
        }
    }

    void handleFaultOrRecovery(const Episode& change)
    {
        m_elections.handleFaultOrRecovery(change);
        m_service.handleFaultOrRecovery(change);
        m_replicas.handleFaultOrRecovery(change);
    }

    void handleVerdict(EventId id, const trace::Event& event)
    {
        const auto verdict = analysis::checkers::recordedVerdictOf(event);
        if (!verdict || verdict->status() <= analysis::checkers::VerdictStatus::Holds) {
            return;
        }
        const auto& checks = m_trace->about().card.invariants;
        // Some checkers report a violation only at the end of the run. Date the episode by the
        // earlier event that caused the violation.
        const auto step = event.cause && event.cause < id ? event.cause : id;
        const auto at = (*m_trace)[step].at;
        auto broken = episodeAt(EpisodeKind::BrokenCheck, EpisodeType::Labelled, id, at, at);
        broken.label = event.tag < checks.size() ? checks[event.tag].name : "";
        broken.evidence = step != id ? std::vector{step, id} : std::vector{id};
        broken.text = verdict->text;
        broken.isSuspect = !verdict->isViolated();
        const auto node = broken.isSuspect ? (*m_trace)[step].node : event.node;
        addNode(broken.nodes, m_cluster.find(node) != nullptr ? node : NodeId{});
        m_findings.addRepeat(std::move(broken));
    }

    /// Collects the counts from which grain() estimates the time resolution. Log timestamps have
    /// whole seconds or milliseconds, and a polled source has its polling interval.
    void measureGrain(const trace::Event& event)
    {
        if (m_cluster.capabilities().readsLines && event.at != m_now) {
            ++m_steps;
            m_wholeSeconds += (event.at - m_now) % 1s == 0s ? 1 : 0;
        } else if (!m_cluster.capabilities().seesRequests && event.kind == trace::Kind::Timer) {
            ++m_steps;
        }
    }

    [[nodiscard]] Duration grain() const
    {
        const auto& source = m_cluster.capabilities();
        if (source.readsLines) {
            return 2 * m_wholeSeconds >= m_steps ? 1s : 1ms;
        }
        const auto rounds = m_steps / std::max<std::int64_t>(std::ssize(m_cluster.members()), 1);
        return rounds > 0 ? (m_now - m_begin) / rounds : Duration::zero();
    }

    trace::TracePtr m_trace;
    bool m_isSummarised;
    analysis::requests::RequestAnalysis m_analysis;
    ClusterTracker m_cluster;
    analysis::stalls::StallTracker m_stalls;
    EpisodeCollector m_findings;
    /// Collects and discards the elections found from lane changes, if a log import has stored its
    /// own.
    EpisodeCollector m_electionsOfLanes;
    FaultTracker m_faults;
    ElectionTracker m_elections;
    RequestTracker m_service;
    SymptomTracker m_symptoms;
    ReplicaTracker m_replicas;
    CardEpisodeTracker m_rows;
    DecisionTracker m_decisions;
    StateSampler m_sampling;
    std::vector<Episode> m_inherited;
    std::uint64_t m_lane = 0; ///< the index of the next lane change to read
    Instant m_begin{};
    Instant m_now{};
    EventId m_newestText{};
    /// The scenario's acts; parsed at the first Say or Ask event.
    std::vector<faults::actions::Act> m_scripted;
    Instant m_nextTick{};
    std::int64_t m_steps = 0;
    std::int64_t m_wholeSeconds = 0;
};

EpisodeFinder::EpisodeFinder(trace::TracePtr trace,
                             std::shared_ptr<const trace::StateSource> states)
    : m_trackers(std::make_unique<Trackers>(std::move(trace), std::move(states)))
{
}

EpisodeFinder::EpisodeFinder(EpisodeFinder&&) noexcept = default;
EpisodeFinder& EpisodeFinder::operator=(EpisodeFinder&&) noexcept = default;
EpisodeFinder::~EpisodeFinder() = default;

void EpisodeFinder::setStates(std::shared_ptr<const trace::StateSource> states)
{
    m_trackers->states = std::move(states);
}

const trace::StateSource* EpisodeFinder::states() const
{
    return m_trackers->states.get();
}

void EpisodeFinder::inheritEpisodes(const EpisodeFinder& earlier)
{
    m_trackers->inherit(*earlier.m_trackers);
}

void EpisodeFinder::grow(EventId last)
{
    m_trackers->grow(last);
}

EventId EpisodeFinder::size() const
{
    return m_trackers->size;
}

const analysis::requests::RequestAnalysis& EpisodeFinder::requestAnalysis() const
{
    return m_trackers->requestAnalysis();
}

EpisodeLog EpisodeFinder::episodeLog(Instant now) const
{
    return m_trackers->episodeLog(now);
}

DecisiveSteps EpisodeFinder::decisiveStepsBetween(Instant from, Instant to) const
{
    return m_trackers->decisiveStepsBetween(from, to);
}

std::shared_ptr<const RequestExplanation> EpisodeFinder::explainRequest(const RequestSelector& pick,
                                                                        Instant now) const
{
    return m_trackers->explainRequest(pick, now);
}

EpisodeLog episodeLogOf(const trace::TracePtr& trace,
                        std::shared_ptr<const trace::StateSource> states, EventId last, Instant now)
{
    EpisodeFinder finder(trace, std::move(states));
    finder.grow(last);
    return finder.episodeLog(now);
}

} // namespace lightcone::explain::episodes

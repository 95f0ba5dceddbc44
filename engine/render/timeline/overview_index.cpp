#include "engine/render/timeline/overview_index.h"

#include "engine/render/drawing/meaning.h"
#include "engine/render/drawing/names.h"
#include "engine/render/timeline/overview_meters.h"
#include "engine/render/timeline/timeline_frame.h"
#include "engine/trace/node_conditions.h"
#include "engine/trace/silence.h"
#include "engine/trace/symptom_log.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace lightcone::render {

using trace::Kind;
using trace::Life;

namespace {

const TimeSpans noSpans;

void endSpan(TimeSpans& spans, Instant at)
{
    if (!spans.empty() && spans.back().isOpen()) {
        spans.back().to = at;
    }
}

/// Ends the open span, and begins a new span if `isThere` is true.
void renewSpan(TimeSpans& spans, EventId id, Instant at, bool isThere)
{
    endSpan(spans, at);
    if (isThere) {
        spans.push_back({.from = at, .event = id});
    }
}

/// Returns the newest span that began at or before `to`, or nullptr if it ended by `from`.
const TimeSpan* newestSpanIn(const TimeSpans& spans, Instant from, Instant to)
{
    const auto after = std::ranges::upper_bound(spans, to, {}, &TimeSpan::from);
    return after != spans.begin() && std::prev(after)->to > from ? &*std::prev(after) : nullptr;
}

} // namespace

std::size_t CutLinks::sideOf(NodeId node) const
{
    const auto side = std::ranges::find_if(
        sides, [node](const auto& each) { return std::ranges::contains(each, node); });
    return static_cast<std::size_t>(side - sides.begin());
}

OverviewIndex::OverviewIndex(trace::TracePtr trace)
    : m_trace(std::move(trace))
    , m_shortened(withShortNames(m_trace->about()))
    , m_meters(std::make_shared<OverviewMeters>(*m_trace))
{
}

void OverviewIndex::grow(EventId last)
{
    last = std::max(m_size, std::min(last, EventId(m_trace->size())));
    m_model.readEvents(last);
    for (const auto& request : m_model.endedAfter(m_size)) {
        indexRequest(request);
    }
    m_meters->setRequestCount(m_model.begun().size());
    const auto takeLanes = [this](EventId upTo) {
        const auto& changes = m_trace->lanes();
        for (const auto end = changes.firstIndexAfter(upTo); m_laneChanges < end; ++m_laneChanges) {
            indexLaneChange(changes[m_laneChanges]);
        }
    };
    forEach(*m_trace, EventId(m_size.value + 1), last, [&](EventId id, const trace::Event& event) {
        indexEvent(id, event);
        m_meters->handleEvent(id, event);
        if (const auto lane =
                event.kind == Kind::Note ? trace::laneAtContact(*m_trace, id) : std::nullopt) {
            takeLanes(id);
            indexLifecycleEvent(id, lane->node,
                                lane->life); // even if the node has no other events
            indexLaneChange(*lane);
        }
    });
    flushPendingCuts();
    m_size = last;
    takeLanes(last);
    if (auto known = m_model.faults(); known != m_series.list()) {
        m_series = FaultSeriesIndex(trace(), std::move(known));
    }
}

void OverviewIndex::indexEvent(EventId id, const trace::Event& event)
{
    // Skip Heal events, because a new partition first heals the links of the previous partition.
    if (trace::isFaultOrRepair(event.kind) && event.kind != Kind::Heal && event.cause
        && trace()[event.cause].kind == Kind::Act) {
        m_effects.try_emplace(event.cause, id);
    }
    // A trace without states has no lane changes.
    const auto lives = [&](Life life) {
        if (m_trace->lanes().size() == 0) {
            indexLifecycleEvent(id, event.node, life);
        }
    };
    switch (event.kind) {
    case Kind::Start:
        m_started.insert(event.node);
        return;
    case Kind::Restart:
    case Kind::Resume:
        return lives(Life::Up);
    case Kind::Crash:
        return lives(Life::Crashed);
    case Kind::Pause:
        return lives(Life::Paused);
    case Kind::Cut:
    case Kind::Heal:
        return indexCut(id, event);
    case Kind::Note:
        if (const auto note = trace::symptomNoteOf(about(), event);
            note && note->symptom.name == trace::disconnectedSymptom) {
            const auto from = trace::memberNamed(about(), note->symptom.node);
            const auto to = trace::memberNamed(about(), note->symptom.peer);
            const auto kind =
                note->status == trace::SymptomNote::Status::Active ? Kind::Cut : Kind::Heal;
            if (from && to) {
                indexCut(id,
                         {{},
                          event.at,
                          from,
                          to,
                          kind,
                          static_cast<std::uint8_t>(trace::Direction::OneWay)});
            }
        }
        return;
    case Kind::Violation:
        m_violations.push_back({event.at, event.at, id});
        return;
    case Kind::Gap:
        if (trace::capabilitiesOf(m_trace->about()).seesCrashes) {
            m_gaps.push_back({event.at, event.at, id});
        }
        return;
    default:
        return;
    }
}

void OverviewIndex::indexRequest(const analysis::requests::Request& request)
{
    auto& ends = request.outcome == analysis::requests::Outcome::Failed
        ? m_failures[about().card.pictures.failures[request.failure].words]
        : request.isDone()      ? m_successes
        : request.hasResponse() ? m_refusals
                                : m_timeouts;
    ends.push_back(request.ended);
}

void OverviewIndex::indexCut(EventId id, const trace::Event& event)
{
    if (m_unsettledCut && trace()[m_unsettledCut].at != event.at) {
        flushPendingCuts();
    }
    m_unsettledCut = m_unsettledCut ? m_unsettledCut : id;
    const auto set = [&](NodeId from, NodeId to) {
        if (event.kind == Kind::Cut) {
            m_cutLinks.emplace(from, to);
        } else {
            m_cutLinks.erase({from, to});
        }
    };
    set(event.node, event.peer);
    if (event.detail != static_cast<std::uint8_t>(trace::Direction::OneWay)) {
        set(event.peer, event.node);
    }
}

void OverviewIndex::flushPendingCuts()
{
    auto id = std::exchange(m_unsettledCut, {});
    if (!id) {
        return;
    }
    const auto at = trace()[id].at;
    auto& spans = m_cutStates;
    // The previous call may have seen only some of a partition's cuts, because a trace can be
    // published at any event. Replace the span that it created.
    if (!spans.empty() && spans.back().from == at) {
        id = spans.back().event;
        spans.pop_back();
        m_cuts.pop_back();
    }
    renewSpan(spans, id, at, !m_cutLinks.empty());
    if (m_cutLinks.empty()) {
        return;
    }
    const auto isOneWay = [this](const auto& link) {
        return !m_cutLinks.contains({link.second, link.first});
    };
    const auto count = std::ranges::count_if(
        m_cutLinks, [&](const auto& link) { return link.first < link.second || isOneWay(link); });
    const auto& first = *m_cutLinks.begin();
    m_cuts.push_back({partitionSides(), static_cast<std::size_t>(count), first.first, first.second,
                      isOneWay(first)});
}

std::vector<std::vector<NodeId>> OverviewIndex::partitionSides() const
{
    std::vector<std::vector<NodeId>> sides;
    for (auto left = members(); !left.empty();) {
        auto& side = sides.emplace_back(1, left.front());
        left.erase(left.begin());
        for (std::size_t i = 0; i < side.size() && !left.empty(); ++i) {
            const auto reached = std::stable_partition(left.begin(), left.end(), [&](NodeId node) {
                return m_cutLinks.contains({side[i], node}) && m_cutLinks.contains({node, side[i]});
            });
            side.insert(side.end(), reached, left.end());
            left.erase(reached, left.end());
        }
        std::ranges::sort(side);
    }
    sides.resize(sides.size() > 1 ? sides.size() : 0);
    return sides;
}

void OverviewIndex::indexLifecycleEvent(EventId id, NodeId node, Life life)
{
    for (const auto absence : {Life::Crashed, Life::Paused}) {
        const bool isThere = life == absence;
        auto& spans = m_absences[{node, absence}];
        if (isThere != (!spans.empty() && spans.back().isOpen())) {
            renewSpan(spans, id, trace()[id].at, isThere);
        } else if (isThere && trace()[id].kind == Kind::Crash
                   && trace()[spans.back().event].kind == Kind::Note) {
            // If the node became unresponsive only just before the crash, the crash takes over that
            // span. Otherwise the crash starts a new span.
            if (trace()[id].at - spans.back().from < trace::silentAfter) {
                spans.back().event = id;
            } else {
                renewSpan(spans, id, trace()[id].at, true);
            }
        }
    }
}

void OverviewIndex::indexLaneChange(const trace::LaneChange& change)
{
    if (!change.event) {
        return;
    }
    // NotStarted means that the node was removed, which ends its roles and absences below.
    if (change.life != Life::NotStarted) {
        m_started.insert(change.node);
    }
    indexLifecycleEvent(change.event, change.node, change.life);
    auto& spans = m_roles[change.node];
    const auto at = trace()[change.event].at;
    const bool shows = change.life == Life::Up && isNotableRole(change);
    const bool lasts = !spans.empty() && spans.back().isOpen();
    if (lasts && shows && spans.back().role == change.role) {
        spans.back().lastEpoch = change.epoch;
        return;
    }
    // A restarted node reports its old role until its first step ends. Drop that zero-length span.
    if (lasts && spans.back().from == at) {
        spans.pop_back();
    }
    endSpan(spans, at);
    if (shows) {
        spans.push_back({at, Instant::max(), change.event, change.role, change.tone, change.epoch,
                         change.epoch});
    }
}

std::vector<NodeId> OverviewIndex::members() const
{
    std::vector<NodeId> members;
    for (const auto& member : m_trace->about().members) {
        if (!member.spare || m_started.contains(member.id)) {
            members.push_back(member.id);
        }
    }
    return members;
}

const TimeSpans& OverviewIndex::rolesOf(NodeId node) const
{
    const auto found = m_roles.find(node);
    return found != m_roles.end() ? found->second : noSpans;
}

const TimeSpans& OverviewIndex::absencesOf(NodeId node, Life absence) const
{
    const auto found = m_absences.find({node, absence});
    return found != m_absences.end() ? found->second : noSpans;
}

std::vector<const TimeSpans*> OverviewIndex::impairmentsOf(NodeId node) const
{
    std::vector all{&absencesOf(node, Life::Crashed), &absencesOf(node, Life::Paused)};
    for (const auto series : m_series.conditionsOf(node)) {
        all.push_back(&m_series.all()[series].spans);
    }
    return all;
}

EventId OverviewIndex::effectOf(EventId act) const
{
    const auto found = m_effects.find(act);
    return found != m_effects.end() ? found->second : act;
}

std::vector<std::vector<NodeId>> groupSimilarMembers(const OverviewIndex& index, Instant since,
                                                     Instant now, const std::vector<NodeId>& apart,
                                                     std::size_t maximum)
{
    const auto members = index.members();
    if (members.size() <= maximum) {
        return {};
    }
    const auto& partitions = index.cutStates();
    const auto* cut = newestSpanIn(partitions, now, now);
    const auto* cuts =
        cut != nullptr ? &index.cutsOf(static_cast<std::size_t>(cut - partitions.data())) : nullptr;
    std::vector<std::vector<NodeId>> groups;
    // If there are still too many lanes, a second pass also groups the nodes that only had a busy
    // role or a role that has ended.
    for (const bool foldsBusy : {false, true}) {
        std::map<std::tuple<std::uint32_t, std::string, std::size_t>, std::vector<NodeId>> equal;
        for (const auto& member : index.trace().about().members) {
            const auto* role = newestSpanIn(index.rolesOf(member.id), since, now);
            const auto isRecent = [&](const TimeSpans* spans) {
                return newestSpanIn(*spans, since, now) != nullptr;
            };
            const bool differs = std::ranges::contains(apart, member.id)
                || std::ranges::any_of(index.impairmentsOf(member.id), isRecent)
                || (role != nullptr
                    && (!foldsBusy || (role->isOpen() && role->tone != describe::Tone::Busy)));
            if (!differs && std::ranges::contains(members, member.id)) {
                equal[{member.tier, member.role, cuts != nullptr ? cuts->sideOf(member.id) : 0}]
                    .push_back(member.id);
            }
        }
        groups.clear();
        auto lanes = members.size();
        for (auto& [alike, group] : equal) {
            if (group.size() > 2) {
                lanes -= group.size() - 1;
                groups.push_back(std::move(group));
            }
        }
        if (lanes <= maximum) {
            break;
        }
    }
    return groups;
}

} // namespace lightcone::render

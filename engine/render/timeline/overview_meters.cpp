#include "engine/render/timeline/overview_meters.h"

#include "engine/analysis/requests/mark_index.h"
#include "engine/describe/text.h"
#include "engine/render/drawing/meaning.h"

#include <algorithm>

namespace lightcone::render {

const node::MeterCard* meterOf(const trace::RunInfo& about, NodeId node)
{
    const auto& pictures = about.card.pictures;
    const auto found = std::ranges::find_if(pictures.meters, [&](const node::MeterCard& card) {
        return (card.kind == "received" || !pictures.waits.empty())
            && ValueFormatter(about, nullptr, node).holds(card.nodes);
    });
    return found != pictures.meters.end() ? &*found : nullptr;
}

void MeterTrack::addDelta(Instant at, int by)
{
    m_changes.push_back(at);
    if (!m_isRate) {
        m_peaks.resize(m_levels.size() / block + 1);
        m_levels.push_back(m_levels.back() + by);
        m_peaks.back() = std::max(m_peaks.back(), m_levels.back());
    }
}

int MeterTrack::valueBetween(Instant from, Instant to) const
{
    const auto before = [this](Instant at) {
        return static_cast<std::size_t>(std::ranges::lower_bound(m_changes, at)
                                        - m_changes.begin());
    };
    const auto last = before(to);
    if (m_isRate) {
        return static_cast<int>(last - before(from));
    }
    int peak = 0;
    for (auto i = before(from); i <= last;) {
        const bool isWhole = i % block == 0 && i + block <= last;
        peak = std::max(peak, isWhole ? m_peaks[i / block] : m_levels[i]);
        i += isWhole ? block : 1;
    }
    return peak;
}

OverviewMeters::OverviewMeters(const trace::Trace& trace)
    : m_trace(&trace)
{
    for (const auto& member : trace.about().members) {
        if (const auto* card = meterOf(trace.about(), member.id)) {
            const auto& track = m_tracks.try_emplace(member.id, *card).first->second;
            m_countsWaits = m_countsWaits || !track.isRate();
        }
    }
}

const MeterTrack* OverviewMeters::trackOf(NodeId node) const
{
    const auto found = m_tracks.find(node);
    return found != m_tracks.end() && m_requests >= 20 ? &found->second : nullptr;
}

std::uint64_t OverviewMeters::keyCountOf(NodeId node) const
{
    const auto keys =
        std::ranges::count(m_keys, node, [](const auto& each) { return each.second; });
    return m_keys.size() > maxKeys ? 0 : static_cast<std::uint64_t>(keys);
}

void OverviewMeters::handleEvent(EventId id, const trace::Event& event)
{
    // The marks of a step are complete only when a later event is there.
    const auto& marks = m_trace->marks();
    for (; m_countsWaits && m_marks < marks.size() && marks[m_marks].step < id.value; ++m_marks) {
        handleMark(marks[m_marks]);
    }
    if (m_unreadReport) {
        handleUtilisation(std::exchange(m_unreadReport, {}));
    }
    if (const auto period = trace::startOfPeriod(event.at); period > m_period) {
        m_period = period;
        m_unreadReport = id;
    }
    if (event.kind == trace::Kind::Deliver && !m_tracks.empty()) {
        handleMessage(event);
    } else if (event.kind == trace::Kind::Crash || event.kind == trace::Kind::Gap) {
        for (auto wait = m_waits.begin(); wait != m_waits.end();) {
            const bool isOver = !event.node || std::get<NodeId>(wait->first) == event.node;
            wait = isOver ? endWait(wait, event.at) : std::next(wait);
        }
    }
}

void OverviewMeters::handleUtilisation(EventId report)
{
    for (const auto& busy : trace::utilisationAt(*m_trace, report)) {
        auto& [spans, peaks] = m_busy[busy.node];
        if (spans.empty() || spans.back().to < busy.from) {
            spans.push_back({busy.from, m_period, report});
            peaks.push_back(busy);
        }
        spans.back().to = m_period;
        if (busy.percent > peaks.back().percent) {
            spans.back().event = report;
            peaks.back() = busy;
        }
    }
}

const BusyTrack& OverviewMeters::busyOf(NodeId node) const
{
    static const BusyTrack idle;
    const auto found = m_busy.find(node);
    return found != m_busy.end() ? found->second : idle;
}

bool OverviewMeters::incrementIfMetered(NodeId node, std::string_view kind, std::string_view name,
                                        Instant at)
{
    const auto track = m_tracks.find(node);
    const bool counts = track != m_tracks.end() && track->second.card().kind == kind
        && std::ranges::contains(track->second.card().names, name);
    if (counts) {
        track->second.addDelta(at, 1);
    }
    return counts;
}

void OverviewMeters::handleMessage(const trace::Event& event)
{
    if (event.payload && incrementIfMetered(event.node, "received", event.payload->name(), event.at)
        && m_keys.size() <= maxKeys) {
        const auto message = event.payload->describe();
        if (const auto* key = findDeep(message, describe::Facet::Key)) {
            m_keys[describe::toText(*key)] = event.node;
        }
    }
}

void OverviewMeters::handleMark(const trace::MarkLog::Entry& mark)
{
    if (mark.step == 0 || isAboutRound(mark.kind)
        || (analysis::requests::isReason(mark.kind) && mark.kind != node::MarkKind::GivesUp)) {
        return;
    }
    const auto& step = (*m_trace)[EventId(mark.step)];
    const auto& peers = m_trace->marks().peersOf(mark);
    const WaitKey topic{step.node, mark.subjectName, mark.subject};
    if (const auto known = m_waits.find(topic); known != m_waits.end()) {
        if (mark.kind != node::MarkKind::Hears) {
            endWait(known, step.at);
        } else if (!peers.empty() && std::erase(known->second, peers.front()) > 0) {
            m_tracks.at(peers.front()).addDelta(step.at, -1);
        }
    }
    if (!analysis::requests::beginsWait(mark.kind)) {
        return;
    }
    const auto& what = m_trace->marks().nameAt(mark.what);
    if (incrementIfMetered(step.node, "waiting", what, step.at)) {
        m_waits[topic].push_back(step.node);
    }
    for (const auto peer : peers) {
        if (incrementIfMetered(peer, "awaited", what, step.at)) {
            m_waits[topic].push_back(peer);
        }
    }
}

OverviewMeters::Waits::iterator OverviewMeters::endWait(Waits::iterator wait, Instant at)
{
    for (const auto node : wait->second) {
        m_tracks.at(node).addDelta(at, -1);
    }
    return m_waits.erase(wait);
}

} // namespace lightcone::render

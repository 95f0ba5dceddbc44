#include "engine/real/logs/run/draft.h"

#include <algorithm>

namespace lightcone::real::logs {
namespace {

/// Derives messages from vector clocks. If an event's clock has a higher entry for another node
/// than before, that entry identifies an event of the other node. Each such event is a direct
/// sender, unless it happened before another of these events.
class VectorClockAnalyser
{
public:
    explicit VectorClockAnalyser(RunDraft& runDraft)
        : m_draft(runDraft)
        , m_lanes(runDraft.laneCount())
        , m_known(runDraft.laneCount())
    {
        for (const auto& clock : runDraft.clocks) {
            const auto lane = runDraft[clock.event].lane;
            ClockedEvent stamped{&clock};
            for (const auto& tick : ticksOf(clock)) {
                stamped.own = tick.node == lane ? tick.count : stamped.own;
                stamped.sum += static_cast<double>(tick.count);
            }
            m_lanes[runDraft.laneNumber(lane)].push_back(stamped);
        }
    }

    void follow()
    {
        const auto content = m_draft.content("message", {});
        for (std::size_t lane = 0; lane < m_lanes.size(); ++lane) {
            sortLane(lane);
        }
        for (const auto& lane : m_lanes) {
            std::ranges::fill(m_known, 0);
            for (const auto& stamped : lane) {
                findSenders(stamped);
            }
        }
        // Add receipts first, so that a line that both receives and sends becomes a receipt
        // followed by a send.
        for (auto& arrow : m_arrows) {
            arrow.receipt = endAt(arrow.receipt, trace::Kind::Deliver, arrow.from, content);
        }
        for (const auto& arrow : m_arrows) {
            const auto send = arrow.send && arrow.receipt
                ? endAt(arrow.send, trace::Kind::Send, m_draft[arrow.receipt].node, content)
                : EventRef();
            if (send) {
                m_draft[arrow.receipt].cause = send;
                m_draft[send].received = true;
            }
        }
    }

private:
    struct ClockedEvent
    {
        const VectorClock* clock = nullptr;
        std::uint64_t own = 0;
        double sum = 0;
    };

    struct Arrow
    {
        NodeId from;
        EventRef send; ///< none if the sending event is not in the log
        EventRef receipt;
    };

    [[nodiscard]] std::span<const ClockEntry> ticksOf(const VectorClock& clock) const
    {
        return std::span(m_draft.ticks).subspan(clock.begin, clock.end - clock.begin);
    }

    /// Sorts a lane by the node's own counter. If a counter value occurs twice, the node has
    /// restarted, and the lane keeps its line order.
    void sortLane(std::size_t number)
    {
        auto& stamped = m_lanes[number];
        if (std::ranges::is_sorted(stamped, {}, &ClockedEvent::own)) {
            return;
        }
        auto sorted = stamped;
        std::ranges::sort(sorted, {}, &ClockedEvent::own);
        if (std::ranges::adjacent_find(sorted, {}, &ClockedEvent::own) != sorted.end()) {
            m_restarted.emplace(number, std::move(sorted));
            return;
        }
        std::vector<EventRef> marks;
        auto& lane = m_draft.lane(number);
        std::size_t place = 0;
        for (auto mark = lane.first; mark; mark = m_draft[mark].next) {
            const bool counted = place < stamped.size() && stamped[place].clock->event == mark;
            marks.push_back(counted ? sorted[place++].clock->event : mark);
        }
        lane.first = lane.last = {};
        for (const auto mark : marks) {
            m_draft.link(mark, lane.last);
        }
        stamped = std::move(sorted);
    }

    /// Returns the event of the entry's node that has the entry's counter value, or null.
    [[nodiscard]] const ClockedEvent* eventOf(const ClockEntry& tick) const
    {
        const auto number = m_draft.laneNumber(tick.node);
        const auto restarted = m_restarted.find(number);
        const auto& lane = restarted != m_restarted.end() ? restarted->second : m_lanes[number];
        const auto found = std::ranges::lower_bound(lane, tick.count, {}, &ClockedEvent::own);
        return found != lane.end() && found->own == tick.count ? &*found : nullptr;
    }

    void learn(const ClockEntry& tick)
    {
        auto& known = m_known[m_draft.laneNumber(tick.node)];
        known = std::max(known, tick.count);
    }

    void findSenders(const ClockedEvent& receiver)
    {
        const auto mark = receiver.clock->event;
        const auto isNews = [&](const ClockEntry& tick) {
            return tick.node != m_draft[mark].lane
                && tick.count > m_known[m_draft.laneNumber(tick.node)];
        };
        m_risen.clear();
        for (const auto& tick : ticksOf(*receiver.clock)) {
            if (isNews(tick)) {
                m_risen.emplace_back(tick, eventOf(tick));
            }
        }
        // Visit causally later events first. An event's clock has a greater sum than the clock of
        // every event that happened before it.
        std::ranges::stable_sort(m_risen, std::ranges::greater{}, [](const auto& each) {
            return each.second ? each.second->sum : 0;
        });
        for (const auto& [tick, sender] : m_risen) {
            if (!isNews(tick)) {
                continue;
            }
            m_arrows.push_back({tick.node, sender ? sender->clock->event : EventRef(), mark});
            learn(tick);
            for (const auto& each :
                 sender ? ticksOf(*sender->clock) : std::span<const ClockEntry>()) {
                learn(each);
            }
        }
    }

    /// Turns the line's note into a send or a receipt. If the line already is a send or receipt,
    /// adds another event next to it.
    EventRef endAt(EventRef line, trace::Kind kind, NodeId peer, ContentId content)
    {
        auto mark = line;
        if (m_draft[line].kind != trace::Kind::Note) {
            mark = m_draft.add(m_draft[line]);
            if (!mark) {
                return {};
            }
            m_draft.link(mark, kind == trace::Kind::Send ? line : m_draft[line].previous);
        }
        auto& entry = m_draft[mark];
        entry.cause = kind == trace::Kind::Deliver ? EventRef() : mark != line ? line : entry.cause;
        entry.kind = kind;
        entry.detail = 0;
        entry.peer = peer;
        entry.content = content;
        return mark;
    }

    RunDraft& m_draft;
    std::vector<std::vector<ClockedEvent>> m_lanes;
    /// The events of each restarted lane, sorted by counter.
    std::map<std::size_t, std::vector<ClockedEvent>> m_restarted;
    std::vector<std::uint64_t> m_known; ///< the current lane's latest known counter of each lane
    std::vector<std::pair<ClockEntry, const ClockedEvent*>> m_risen;
    std::vector<Arrow> m_arrows;
};

} // namespace

void applyVectorClocks(RunDraft& runDraft)
{
    if (!runDraft.clocks.empty()) {
        VectorClockAnalyser(runDraft).follow();
    }
}

} // namespace lightcone::real::logs

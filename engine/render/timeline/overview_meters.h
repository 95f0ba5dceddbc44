#pragma once

#include "engine/render/timeline/overview_index.h"
#include "engine/trace/marks.h"
#include "engine/trace/queues.h"
#include "engine/trace/trace.h"

#include <map>
#include <string>
#include <tuple>
#include <vector>

namespace lightcone::render {

/// The card's meter for a member; nullptr if it has none.
const node::MeterCard* meterOf(const trace::RunInfo&, NodeId);

/// What one node's meter has counted.
class MeterTrack
{
public:
    explicit MeterTrack(const node::MeterCard& card)
        : m_card(&card)
        , m_isRate(card.kind == "received")
    {
    }

    [[nodiscard]] const node::MeterCard& card() const { return *m_card; }
    [[nodiscard]] bool isRate() const { return m_isRate; }

    void addDelta(Instant, int by);

    /// The number of messages in that time, or the highest level.
    [[nodiscard]] int valueBetween(Instant from, Instant to) const;

private:
    static constexpr std::size_t block = 256;

    const node::MeterCard* m_card;
    bool m_isRate;
    std::vector<Instant> m_changes;
    std::vector<int> m_levels{0}; ///< before the first change, and after each
    std::vector<int> m_peaks{0}; ///< for each block of levels
};

/// The times in which a node's processor or one of its links was busy.
struct BusyTrack
{
    TimeSpans spans{};
    std::vector<trace::Utilisation> peaks{}; ///< for each span
};

/// Counts what the card's meters ask for, from messages and marks.
class OverviewMeters
{
public:
    /// The trace must outlive it.
    explicit OverviewMeters(const trace::Trace&);

    void handleEvent(EventId, const trace::Event&);
    void setRequestCount(std::uint64_t count) { m_requests = count; }

    /// nullptr if the node has no meter, and before the twentieth request: until then, roles say
    /// more.
    [[nodiscard]] const MeterTrack* trackOf(NodeId) const;

    /// How many keys were last asked of that node; 0 if the keys are too many to count.
    [[nodiscard]] std::uint64_t keyCountOf(NodeId) const;

    [[nodiscard]] const BusyTrack& busyOf(NodeId) const;

    static constexpr std::size_t maxKeys = 999;

private:
    /// The node that waits, and the name and number of its subject.
    using WaitKey = std::tuple<NodeId, std::uint8_t, std::uint64_t>;
    /// The nodes whose meters count each wait.
    using Waits = std::map<WaitKey, std::vector<NodeId>>;

    void handleUtilisation(EventId);
    void handleMessage(const trace::Event&);
    void handleMark(const trace::MarkLog::Entry&);
    bool incrementIfMetered(NodeId, std::string_view kind, std::string_view name, Instant);
    Waits::iterator endWait(Waits::iterator, Instant);

    const trace::Trace* m_trace;
    std::map<NodeId, MeterTrack> m_tracks;
    bool m_countsWaits = false;
    std::uint64_t m_marks = 0; ///< that were read
    std::uint64_t m_requests = 0;
    Waits m_waits;
    std::map<std::string, NodeId> m_keys;
    std::map<NodeId, BusyTrack> m_busy;
    Instant m_period{}; ///< the start of the newest period of utilisation
    EventId m_unreadReport{};
};

} // namespace lightcone::render

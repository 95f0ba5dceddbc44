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

/// Returns the meter that the protocol's card defines for a member, or nullptr.
const node::MeterCard* meterOf(const trace::RunInfo&, NodeId);

/// The values of one node's meter over time.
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

    /// Returns the number of messages in the interval if the meter is a rate, and otherwise the
    /// highest level.
    [[nodiscard]] int valueBetween(Instant from, Instant to) const;

private:
    static constexpr std::size_t block = 256;

    const node::MeterCard* m_card;
    bool m_isRate;
    std::vector<Instant> m_changes;
    std::vector<int> m_levels{0}; ///< the level before the first change, and after each change
    std::vector<int> m_peaks{0}; ///< the max of each block of levels
};

/// The intervals in which a node's CPU or one of its links was busy.
struct BusyTrack
{
    TimeSpans spans{};
    std::vector<trace::Utilisation> peaks{}; ///< for each span
};

/// Computes the meters that the protocol's card defines, from messages and marks.
class OverviewMeters
{
public:
    /// The trace must outlive this object.
    explicit OverviewMeters(const trace::Trace&);

    void handleEvent(EventId, const trace::Event&);
    void setRequestCount(std::uint64_t count) { m_requests = count; }

    /// Returns the node's track, or nullptr if the node has no meter. Also returns nullptr before
    /// the twentieth request, because until then the roles are more informative.
    [[nodiscard]] const MeterTrack* trackOf(NodeId) const;

    /// Returns the number of keys whose last request went to this node, or 0 if the run has more
    /// than maxKeys keys.
    [[nodiscard]] std::uint64_t keyCountOf(NodeId) const;

    [[nodiscard]] const BusyTrack& busyOf(NodeId) const;

    static constexpr std::size_t maxKeys = 999;

private:
    /// The waiting node, and the name and number of the wait's subject.
    using WaitKey = std::tuple<NodeId, std::uint8_t, std::uint64_t>;
    /// For each wait, the nodes whose meters count it.
    using Waits = std::map<WaitKey, std::vector<NodeId>>;

    void handleUtilisation(EventId);
    void handleMessage(const trace::Event&);
    void handleMark(const trace::MarkLog::Entry&);
    bool incrementIfMetered(NodeId, std::string_view kind, std::string_view name, Instant);
    Waits::iterator endWait(Waits::iterator, Instant);

    const trace::Trace* m_trace;
    std::map<NodeId, MeterTrack> m_tracks;
    bool m_countsWaits = false;
    std::uint64_t m_marks = 0; ///< how many marks have been read
    std::uint64_t m_requests = 0;
    Waits m_waits;
    std::map<std::string, NodeId> m_keys;
    std::map<NodeId, BusyTrack> m_busy;
    Instant m_period{}; ///< the start of the newest period of utilisation
    EventId m_unreadReport{};
};

} // namespace lightcone::render

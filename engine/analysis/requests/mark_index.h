#pragma once

#include "engine/analysis/requests/disruptions.h"
#include "engine/trace/marks.h"

#include <boost/container/small_vector.hpp>
#include <boost/unordered/unordered_flat_map.hpp>

namespace lightcone::analysis::requests {

/// A subject of marks on one node, such as a particular request on n1. Also called a topic.
struct NodeSubject
{
    NodeId node{};
    std::uint8_t name = 0; ///< see trace::MarkLog::nameAt()
    std::uint64_t number = 0;

    [[nodiscard]] NodeSubject onNode(NodeId other) const { return {other, name, number}; }
    friend bool operator==(const NodeSubject&, const NodeSubject&) = default;
};

constexpr bool beginsWait(node::MarkKind kind)
{
    return kind < node::MarkKind::Ends && kind != node::MarkKind::Hears;
}

constexpr bool isReason(node::MarkKind kind)
{
    return kind >= node::MarkKind::GivesUp && !isAboutRound(kind);
}

/// Maps the id by which nodes know a request to its id in the trace. The two can differ, because a
/// client uses a new id for each session.
RequestId traceRequestId(RequestId atNodes, const trace::RunInfo&);

/// An index of a trace's marks by node and subject.
class MarkIndex
{
public:
    /// A mark, and the subject's open wait and reason after that mark. `wait` and `reason` are
    /// positions in the subject's list of entries, from 1; 0 means none.
    struct Entry
    {
        std::uint32_t mark = 0; ///< the index into trace::MarkLog
        std::uint32_t step = 0;
        std::uint32_t wait = 0;
        std::uint32_t reason = 0; ///< the latest reason since the subject last ended
    };

    explicit MarkIndex(const trace::Trace&);

    void readEvents(EventId last);

    /// Returns the subject's entries whose step precedes the given event.
    [[nodiscard]] std::span<const Entry> before(const NodeSubject&, EventId) const;
    [[nodiscard]] std::span<const Entry> before(const NodeSubject&, Instant) const;

    /// Returns nullopt if no mark has a subject of that name.
    [[nodiscard]] std::optional<NodeSubject> find(NodeId, node::Subject) const;

    /// Returns the mark's other subject, or the given subject if the mark has no other subject.
    [[nodiscard]] NodeSubject otherOf(const NodeSubject&, const trace::MarkLog::Entry&) const;

    /// The card's description of a mark's `what`.
    struct WaitInfo
    {
        std::uint32_t row = 0; ///< as in Wait::row
        bool isLock = false;
        bool namesPeers = false; ///< true if the card's text contains "{peers}"
        MessageTypes messages{};
    };
    [[nodiscard]] const WaitInfo& waitInfoOf(const trace::MarkLog::Entry& mark) const
    {
        return m_waitInfos[mark.what];
    }

private:
    struct Hash
    {
        std::size_t operator()(const NodeSubject& topic) const noexcept
        {
            return static_cast<std::size_t>((topic.number + (topic.number >> 32) * 1'000'003) * 31
                                            + topic.node.value + std::uint64_t{topic.name} * 7919);
        }
    };

    [[nodiscard]] NodeSubject topicOf(NodeId, std::uint8_t name, std::uint64_t number) const;
    void readWord();

    const trace::Trace* m_trace;
    std::uint32_t m_size = 0;
    std::vector<WaitInfo> m_waitInfos; ///< indexed by a mark's `what`
    /// Used only for look-ups, so the hash order does not matter.
    boost::unordered_flat_map<NodeSubject, boost::container::small_vector<Entry, 2>, Hash> m_topics;
};

} // namespace lightcone::analysis::requests

#pragma once

#include "engine/analysis/requests/disruptions.h"
#include "engine/trace/marks.h"

#include <boost/container/small_vector.hpp>
#include <boost/unordered/unordered_flat_map.hpp>

namespace lightcone::analysis::requests {

/// A subject on one node.
struct NodeSubject
{
    NodeId node{};
    std::uint8_t name = 0; ///< see trace::Marks::word()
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
    return kind >= node::MarkKind::GivesUp;
}

/// The id that a request has in the trace. Nodes know a client by a new one after each session.
RequestId traceRequestId(RequestId atNodes, const trace::RunInfo&);

/// The marks of a trace, by their topics.
class MarkIndex
{
public:
    /// A mark, and what holds after it. Places in the topic's list count from 1; 0 is none.
    struct Entry
    {
        std::uint32_t mark = 0; ///< in trace::Marks
        std::uint32_t step = 0;
        std::uint32_t wait = 0;
        std::uint32_t reason = 0; ///< the newest since the topic last ended
    };

    explicit MarkIndex(const trace::Trace&);

    void readEvents(EventId last);

    /// Those whose step is before that event.
    [[nodiscard]] std::span<const Entry> before(const NodeSubject&, EventId) const;
    [[nodiscard]] std::span<const Entry> before(const NodeSubject&, Instant) const;

    /// Nothing if no mark has a subject of that name.
    [[nodiscard]] std::optional<NodeSubject> find(NodeId, node::Subject) const;

    /// The mark's other subject; without one, its own.
    [[nodiscard]] NodeSubject otherOf(const NodeSubject&, const trace::MarkLog::Entry&) const;

    /// What the card says of a mark's `what`.
    struct WaitInfo
    {
        std::uint32_t row = 0; ///< as in Wait
        bool isLock = false;
        bool namesPeers = false; ///< its words have a place for them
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
    std::vector<WaitInfo> m_waitInfos; ///< by word
    /// Only for look-ups.
    boost::unordered_flat_map<NodeSubject, boost::container::small_vector<Entry, 2>, Hash> m_topics;
};

} // namespace lightcone::analysis::requests

#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"

#include <boost/container/flat_map.hpp>
#include <boost/describe/class.hpp>

#include <cstdint>

namespace lightcone::kv {

/// The positions of a question's first and last copy among the messages to its peer.
struct SentCopies
{
    std::uint64_t first = 0; ///< 0: before the counting began
    std::uint64_t last = 0;
};
BOOST_DESCRIBE_STRUCT(SentCopies, (), (first, last))

/// The unanswered questions to one peer.
struct OpenQuestions
{
    boost::container::flat_map<std::uint64_t, SentCopies> open{};
    std::uint64_t sent = 0;
    std::uint64_t answered = 0; ///< the last position that the peer is known to have reached
    Instant heardAt{};
    Instant quietSince{}; ///< the last answer or probe, or the first open question
    std::uint32_t doublings = 0; ///< of the interval between probes
};
BOOST_DESCRIBE_STRUCT(OpenQuestions, (), (open, sent, answered, heardAt, quietSince, doublings))

/// Tells lost questions from queued ones, for a node with many at once, each with its own timer.
///
/// A link keeps its order. So a question is lost if the peer has answered a later one, and queued
/// while it answers earlier ones. A silent peer gets one repeat at a time, at growing intervals.
/// Nothing is tracked, and all is repeated, while the open questions have Feed::little bytes.
struct Repeats
{
    using Key = std::uint64_t; ///< of a question; it may go to several peers

    /// The number of the node's open operations, and the size of this question's keys and values.
    struct Load
    {
        std::uint64_t operations = 0;
        std::uint64_t bytes = 0;
    };

    boost::container::flat_map<NodeId, OpenQuestions> to{};

    void send(Key, NodeId peer, Instant now, Load, bool isRepeat);

    /// Any answer of the peer, also one that nobody waits for.
    void hear(NodeId peer, Instant now);

    /// The peer has answered twice. Small questions can have large answers.
    void hearDuplicate(NodeId peer, std::uint64_t bytes);

    void answer(Key, NodeId peer);
    void forget(Key);

    /// Whether the question, whose timer has this interval, is to be repeated now.
    bool admit(Key, Instant now, Duration interval);

    /// Whether each peer that owes the answer has answered an earlier question within the time-out.
    [[nodiscard]] bool isQueued(Key, Instant now, Duration timeout) const;
};
BOOST_DESCRIBE_STRUCT(Repeats, (), (to))

} // namespace lightcone::kv

#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"

#include <boost/container/flat_map.hpp>
#include <boost/describe/class.hpp>

#include <cstdint>

namespace lightcone::kv {

/// The sequence numbers of the first and last transmission of a question, among the questions sent
/// to one peer.
struct SentCopies
{
    std::uint64_t first = 0; ///< 0 if the first transmission was not tracked
    std::uint64_t last = 0;
};
BOOST_DESCRIBE_STRUCT(SentCopies, (), (first, last))

/// The questions to one peer that still await a response.
struct OpenQuestions
{
    boost::container::flat_map<std::uint64_t, SentCopies> open{};
    std::uint64_t sent = 0;
    std::uint64_t answered = 0; ///< the last sequence number that the peer is known to have reached
    Instant heardAt{};
    Instant quietSince{}; ///< the time of the last response or probe, or of the first open question
    std::uint32_t doublings = 0; ///< how often the interval between probes has doubled
};
BOOST_DESCRIBE_STRUCT(OpenQuestions, (), (open, sent, answered, heardAt, quietSince, doublings))

/// Decides when to retransmit a *question*: a message to a peer that expects a response. For a node
/// with many open questions, each with its own timer, Repeats distinguishes lost questions from
/// questions that are only queued.
///
/// A link delivers in order. So a question is lost if the peer has responded to a later question,
/// and is queued while the peer responds to earlier ones. A silent peer gets one retransmission (a
/// probe) at a time, at growing intervals. While the open questions total at most Feed::little
/// bytes, nothing is tracked and every retransmission is allowed.
struct Repeats
{
    using Key = std::uint64_t; ///< identifies a question, which may go to several peers

    /// The number of the node's open operations, and the size of this question's keys and values.
    struct Load
    {
        std::uint64_t operations = 0;
        std::uint64_t bytes = 0;
    };

    boost::container::flat_map<NodeId, OpenQuestions> to{};

    void send(Key, NodeId peer, Instant now, Load, bool isRepeat);

    /// Records any response from the peer, including one that no operation waits for.
    void hear(NodeId peer, Instant now);

    /// Records a duplicate response of `bytes` bytes, and slows down the probes if the response is
    /// large. Small questions can have large responses.
    void hearDuplicate(NodeId peer, std::uint64_t bytes);

    void answer(Key, NodeId peer);
    void forget(Key);

    /// Returns true if the question should be retransmitted now. `interval` is the interval of the
    /// question's timer.
    bool admit(Key, Instant now, Duration interval);

    /// Returns true if the question is only queued: every peer that still owes a response has
    /// responded to an earlier question within the timeout.
    [[nodiscard]] bool isQueued(Key, Instant now, Duration timeout) const;
};
BOOST_DESCRIBE_STRUCT(Repeats, (), (to))

} // namespace lightcone::kv

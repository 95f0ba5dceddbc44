#pragma once

#include "engine/real/systems/redis/messages.h"
#include "engine/real/systems/system.h"

#include <bitset>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::real::systems::redis {

/// Tracks which servers may have each client's write, and explains how a write was lost.
///
/// A server counts as having a write from the moment when it may have received the write, until it
/// confirms a snapshot without the write. So the tracker may miss a loss, but never invents one.
class WriteTracker final : public Checker
{
public:
    explicit WriteTracker(const ClusterLayout&);

    void onEvent(EventId, const trace::Event&) override;
    [[nodiscard]] std::vector<analysis::checkers::Verdict> verdicts() const override;

private:
    using Servers = std::bitset<32>;

    struct Promotion
    {
        NodeId server{};
        NodeId sentinel{};
        EventId event{};
        Instant at{};
    };

    struct Write
    {
        Entry entry;
        NodeId client{};
        EventId asked{};
        Servers holders{};
        NodeId acknowledgedBy{};
        EventId acknowledged{};
        Instant acknowledgedAt{};
        /// The index of the promotion of a server that lacked the write.
        std::optional<std::size_t> passedOverIn{};
        bool isOver = false; ///< true if the write was refused, or its loss has been reported
    };

    /// A snapshot in flight to a replica.
    struct SnapshotTransfer
    {
        NodeId source{};
        EventId taken{};
        bool arrived = false;
    };

    void onRequest(EventId, const trace::Event&);
    void onReply(EventId, const trace::Event&);
    void acknowledge(EventId, const trace::Event&, Write&);
    void checkRead(EventId, const trace::Event&, const std::string& key, const kv::Result&);
    void onSend(EventId, const trace::Event&, const Message&);
    void onDeliver(const trace::Event&, const Message&);
    void addHolder(const Entry&, NodeId sender, NodeId receiver);
    void promote(const Promotion&);

    /// Records that the server has discarded all writes that `source` does not have, or all writes
    /// if `source` is none.
    void discard(EventId, NodeId server, NodeId source);
    void reportLoss(EventId, std::size_t writes, std::string how);
    [[nodiscard]] std::string describeLoss(const Write&) const;
    [[nodiscard]] std::string nameOf(NodeId) const;

    const ClusterLayout& m_layout;
    bool m_keepsData;
    std::vector<Write> m_writes;
    std::map<std::string, std::vector<std::size_t>> m_byKey;
    std::map<std::pair<std::string, std::optional<std::string>>, std::vector<std::size_t>> m_equal;
    /// The pending requests, each with the index of its write.
    std::map<EventId, std::pair<node::PayloadPtr, std::size_t>> m_open;
    std::map<EventId, node::PayloadPtr> m_inFlight; ///< messages that carry writes
    std::map<NodeId, SnapshotTransfer> m_copies; ///< by replica
    std::vector<Promotion> m_promotions;
    std::map<std::size_t, EventId> m_doubts; ///< acknowledged writes that a promoted server lacked
    analysis::checkers::Verdict m_loss; ///< the newest loss
    bool m_othersWrite = false;
    std::size_t m_lost = 0; ///< the number of lost writes
    std::uint64_t m_acknowledged = 0; ///< the number of acknowledged writes
};

} // namespace lightcone::real::systems::redis

#include "engine/real/systems/postgres/checker.h"

#include "engine/describe/words.h"
#include "engine/real/systems/postgres/client.h"
#include "engine/real/systems/postgres/launch.h"
#include "engine/real/systems/postgres/messages.h"
#include "engine/real/systems/postgres/probe.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::real::systems::postgres {

namespace {

using analysis::checkers::Verdict;

std::string nameIn(const ClusterLayout& layout, NodeId id)
{
    return isClient(id) ? fmt::format("c{}", id.value - firstClient)
                        : layout.siteOf(id).member.name;
}

/// Detects lost writes. An acknowledged write is lost if a primary of the same or a later timeline
/// does not have it.
class DurabilityChecker
{
public:
    explicit DurabilityChecker(const ClusterLayout& layout)
        : m_layout(layout)
    {
    }

    void acknowledge(EventId id, const trace::Event& reply, node::PayloadPtr request,
                     const WriteReceipt& receipt)
    {
        auto& session = m_sessions[receipt.session];
        session.client = reply.node;
        session.server = reply.peer;
        session.writes.push_back(
            {receipt.number, receipt.timeline, id, reply.at, std::move(request)});
    }

    void checkPoll(NodeId primary, const PrimaryEvidence& evidence, EventId asked, EventId answered)
    {
        std::size_t lost = 0;
        EventId first;
        std::string story;
        for (auto& [id, session] : m_sessions) {
            const auto found = evidence.writes.find(id);
            const auto kept = found != evidence.writes.end() ? found->second : 0;
            auto& writes = session.writes;
            const auto from = std::ranges::upper_bound(writes, kept, {}, &Write::number);
            const auto to = std::find_if(from, writes.end(), [&](const Write& write) {
                return write.reply > asked || write.timeline > evidence.timeline;
            });
            session.confirmed =
                std::max(session.confirmed, static_cast<std::size_t>(from - writes.begin()));
            if (from != to && (!first || from->reply < first)) {
                first = from->reply;
                story = describeLoss(session, *from);
            }
            lost += static_cast<std::size_t>(to - from);
            writes.erase(from, to);
        }
        if (lost > 0) {
            m_lost += lost;
            m_loss = Verdict::violated(
                fmt::format("{}; {}, the primary of timeline {}, does not have it{}", story,
                            nameIn(m_layout, primary), evidence.timeline,
                            m_lost > 1 ? fmt::format("; lost in this run: {}", m_lost) : ""),
                answered);
            m_loss.earlier = first;
        }
    }

    [[nodiscard]] Verdict verdict() const
    {
        std::uint64_t confirmed = 0;
        for (const auto& each : m_sessions) {
            confirmed += each.second.confirmed;
        }
        return m_lost > 0 ? m_loss
                          : Verdict::holds(confirmed, "no primary has acknowledged a write");
    }

private:
    struct Write
    {
        std::int64_t number;
        std::uint64_t timeline;
        EventId reply;
        Instant at;
        node::PayloadPtr request;
    };

    struct Session
    {
        NodeId client{};
        NodeId server{};
        std::vector<Write> writes{};
        std::size_t confirmed = 0; ///< how many of `writes` a poll has found on a primary
    };

    [[nodiscard]] std::string describeLoss(const Session& session, const Write& write) const
    {
        using describe::asWord;
        const auto& request = node::payloadAs<Request>(*write.request);
        const auto* put = std::get_if<kv::Put>(&request);
        const auto* cas = std::get_if<kv::Cas>(&request);
        const auto what = put != nullptr ? asWord(put->key) + "=" + asWord(put->value)
            : cas != nullptr             ? asWord(cas->key) + "=" + asWord(cas->desired)
                                         : "delete " + asWord(std::get<kv::Delete>(request).key);
        return fmt::format("{} acknowledged {} to {} at {}", nameIn(m_layout, session.server), what,
                           nameIn(m_layout, session.client), toText(write.at));
    }

    const ClusterLayout& m_layout;
    std::map<std::int64_t, Session> m_sessions;
    std::uint64_t m_lost = 0;
    Verdict m_loss;
};

/// Checks that transfers are atomic. Each shard records a transfer in its ledger as part of the
/// transaction. Once a transfer is committed anywhere, every later poll of its other shards must
/// find it prepared or committed.
class AtomicityChecker
{
public:
    explicit AtomicityChecker(const ClusterLayout& layout)
        : m_layout(layout)
        , m_set(parametersOf(layout))
    {
    }

    void involve(TransactionId number, NodeId shard) { m_transfers[number].shards.insert(shard); }

    void recordCommitReply(TransactionId number, NodeId client, EventId reply)
    {
        witness(number, client, reply);
    }

    void recordAbortReply(TransactionId number, NodeId client, EventId reply)
    {
        m_transfers[number].abortReportedTo = client;
        checkAbort(number, reply);
    }

    void checkPoll(NodeId shard, const ShardEvidence& evidence, EventId asked, EventId answered)
    {
        for (const auto number : evidence.committed) {
            if (m_transfers[number].committedAt.insert(shard).second) {
                witness(number, shard, answered);
                checkAbort(number, answered);
            }
        }
        std::erase_if(m_unfinished, [&](TransactionId number) {
            auto& transfer = m_transfers[number];
            if (transfer.witnessed <= asked && transfer.shards.contains(shard)
                && !transfer.committedAt.contains(shard) && !evidence.prepared.contains(number)
                && transfer.abortedAt.insert(shard).second) {
                reportViolation(fmt::format("{} T{}, but {} has aborted it",
                                            claimOf(transfer.witness), number,
                                            nameIn(m_layout, shard)),
                                answered);
            }
            const bool isFinished = std::ranges::all_of(transfer.shards, [&](NodeId each) {
                return transfer.committedAt.contains(each) || transfer.abortedAt.contains(each);
            });
            m_finished += isFinished ? 1 : 0;
            return isFinished;
        });
        m_polls[shard] = {evidence.money, evidence.accounts, !evidence.prepared.empty()};
        checkSum(answered);
    }

    [[nodiscard]] Verdict atomicity() const
    {
        return m_atomicity.isViolated() ? m_atomicity
                                        : Verdict::holds(m_finished, "no transfer was committed");
    }
    [[nodiscard]] const Verdict& sum() const { return m_sum; }

private:
    struct KnownTransfer
    {
        std::set<NodeId> shards{};
        std::set<NodeId> committedAt{};
        std::set<NodeId> abortedAt{};
        /// The first evidence of the commit: a shard that committed, or a client that got the
        /// reply.
        NodeId witness{};
        EventId witnessed{};
        NodeId abortReportedTo{};
    };

    struct Sums
    {
        std::int64_t money;
        std::int64_t accounts;
        bool isInDoubt;
    };

    [[nodiscard]] std::string claimOf(NodeId witness) const
    {
        return nameIn(m_layout, witness)
            + (isClient(witness) ? " was told of the commit of" : " has committed");
    }

    void witness(TransactionId number, NodeId who, EventId event)
    {
        auto& transfer = m_transfers[number];
        if (!transfer.witness) {
            transfer.witness = who;
            transfer.witnessed = event;
            m_unfinished.insert(number);
        }
    }

    void checkAbort(TransactionId number, EventId event)
    {
        const auto& transfer = m_transfers[number];
        if (transfer.abortReportedTo && !transfer.committedAt.empty()) {
            reportViolation(fmt::format("{} T{}, but {} was told that it is aborted",
                                        claimOf(*transfer.committedAt.begin()), number,
                                        nameIn(m_layout, transfer.abortReportedTo)),
                            event);
        }
    }

    void reportViolation(std::string how, EventId event)
    {
        if (!m_atomicity.isViolated()) {
            m_atomicity = Verdict::violated(std::move(how), event);
        }
    }

    /// Checks that the total of all balances is unchanged. The shards are polled at different
    /// times, so the check is skipped while a transfer may be included in one shard's latest poll
    /// but not in another's.
    void checkSum(EventId event)
    {
        if (m_sum.isViolated() || m_polls.size() < m_set.shards || !m_unfinished.empty()) {
            return;
        }
        std::int64_t money = 0;
        std::int64_t expected = 0;
        for (const auto& each : m_polls) {
            if (each.second.isInDoubt) {
                return;
            }
            money += each.second.money;
            expected += each.second.accounts * m_set.balance;
        }
        m_sum = money == expected
            ? Verdict::holds(m_finished, "no transfer was committed")
            : Verdict::violated(
                  fmt::format("the accounts have {} in all, and began with {}", money, expected),
                  event);
    }

    const ClusterLayout& m_layout;
    Parameters m_set;
    std::map<TransactionId, KnownTransfer> m_transfers;
    /// The transfers that have committed somewhere, but are not known to have ended on all shards.
    std::set<TransactionId> m_unfinished;
    std::uint64_t m_finished = 0;
    std::map<NodeId, Sums> m_polls;
    Verdict m_atomicity;
    Verdict m_sum = Verdict::holds(0, "no transfer was committed");
};

class TableChecker final : public Checker
{
public:
    explicit TableChecker(const ClusterLayout& layout)
        : m_durability(layout)
        , m_atomicity(layout)
    {
    }

    void onEvent(EventId id, const trace::Event& event) override
    {
        using trace::Kind;
        if (event.kind == Kind::Request) {
            m_requests[event.node] = event.payload;
        } else if (event.kind == Kind::Reply) {
            m_reply = event;
            const auto* reply = node::payloadIf<Reply>(event.payload.get());
            if (const auto* committed = std::get_if<Committed>(reply)) {
                m_atomicity.recordCommitReply(committed->transaction, event.node, id);
            } else if (const auto* aborted = std::get_if<Aborted>(reply)) {
                m_atomicity.recordAbortReply(aborted->transaction, event.node, id);
            }
        } else if (event.kind == Kind::Send) {
            if (const auto* work =
                    std::get_if<Work>(node::payloadIf<Message>(event.payload.get()))) {
                m_atomicity.involve(work->transaction, event.peer);
            }
        }
    }

    void onResponse(EventId reply, const std::any& receipt) override
    {
        if (const auto* write = std::any_cast<WriteReceipt>(&receipt)) {
            m_durability.acknowledge(reply, m_reply, m_requests.at(m_reply.node), *write);
        }
    }

    void onPoll(NodeId id, const MemberStatus& status, EventId asked, EventId answered) override
    {
        if (const auto* primary = std::any_cast<PrimaryEvidence>(&status.evidence)) {
            m_durability.checkPoll(id, *primary, asked, answered);
        } else if (const auto* shard = std::any_cast<ShardEvidence>(&status.evidence)) {
            m_atomicity.checkPoll(id, *shard, asked, answered);
        }
    }

    [[nodiscard]] std::vector<Verdict> verdicts() const override
    {
        return {m_durability.verdict(), m_atomicity.atomicity(), m_atomicity.sum()};
    }

private:
    DurabilityChecker m_durability;
    AtomicityChecker m_atomicity;
    std::map<NodeId, node::PayloadPtr> m_requests; ///< each client's latest request
    trace::Event m_reply;
};

} // namespace

std::unique_ptr<Checker> tableChecker(const ClusterLayout& layout)
{
    return std::make_unique<TableChecker>(layout);
}

} // namespace lightcone::real::systems::postgres

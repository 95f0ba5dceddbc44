#include "engine/analysis/checkers/raft/raft_rule_checker.h"
#include "engine/real/systems/etcd/parts.h"
#include "engine/real/systems/etcd/wire_message.h"

#include <algorithm>
#include <map>

namespace lightcone::real::systems::etcd {
namespace {

using analysis::checkers::raft::Action;
using analysis::checkers::raft::NodeFact;

/// The checker is not told when a stream ends, so it keeps only each member's newest streams.
constexpr std::size_t maxStreams = 256;

/// Fills a NodeFact with what a single message reveals about its sender.
struct SenderFacts
{
    NodeFact& fact;
    NodeId receiver;

    void leads(Term term) const
    {
        fact.term = term;
        fact.role = analysis::checkers::raft::Role::Leader;
    }

    /// A pre-vote request carries the next term, which the sender has not started yet.
    void operator()(const RequestPreVote& request) const
    {
        fact.term = request.term == 0 ? std::nullopt : std::optional(request.term - 1);
    }
    /// A granted pre-vote echoes the requested term, so it does not reveal the voter's own term.
    void operator()(const PreVote& vote) const
    {
        fact.term = vote.granted ? std::nullopt : std::optional(vote.term);
    }
    void operator()(const RequestVote& request) const
    {
        fact.term = fact.ballot = request.term;
        fact.role = analysis::checkers::raft::Role::Candidate;
        fact.vote = fact.node;
        fact.action = Action::RequestVote;
        fact.peer = receiver;
        fact.log = {request.lastLogTerm, request.lastLogIndex};
    }
    void operator()(const Vote& vote) const
    {
        fact.term = fact.ballot = vote.term;
        fact.action = vote.granted ? Action::Grant : Action::Refuse;
        fact.peer = receiver;
    }
    void operator()(const AppendEntries& append) const
    {
        leads(append.term);
        fact.commit = append.leaderCommit;
    }
    /// Ignores the heartbeat's commit index, because the leader caps that index for each follower.
    void operator()(const Heartbeat& beat) const { leads(beat.term); }
    void operator()(const InstallSnapshot& snapshot) const { leads(snapshot.term); }
    void operator()(const TimeoutNow& order) const { leads(order.term); }
    void operator()(const ReadIndexReply& reply) const { leads(reply.term); }
    void operator()(const Appended& answer) const { fact.term = answer.term; }
    void operator()(const HeartbeatReply& answer) const { fact.term = answer.term; }
    void operator()(const Propose&) const { }
    void operator()(const ReadIndex&) const { }
    void operator()(const OtherMessage&) const { }
};

/// Checks Raft's rules on etcd's messages. A member writes to several streams at once, and the
/// proxy may read them in any order. So a message is compared only with the previous message on the
/// same stream, and with the member's term before its last restart.
class RaftChecker final : public Checker
{
public:
    explicit RaftChecker(const ClusterLayout& layout)
        : m_checker({}, [&layout](NodeId id) { return layout.siteOf(id).member.name; })
    {
    }

    void onEvent(EventId id, const trace::Event& event) override
    {
        const auto* wire = wireMessageIn(event.payload.get());
        if (event.kind == trace::Kind::Restart) {
            auto& member = m_members[event.node];
            member.lastLife = member.highest;
        } else if (wire != nullptr && event.kind == trace::Kind::Send) {
            checkMessage(id, event, *wire);
        } else if (wire != nullptr && event.kind == trace::Kind::Deliver) {
            doubtLog(m_members[event.node], wire->message());
        }
    }

    [[nodiscard]] std::vector<analysis::checkers::Verdict> verdicts() const override
    {
        const auto all = m_checker.verdicts();
        return {all.begin(), all.end()};
    }

private:
    /// A lower bound on a member's log: during `term`, the member acknowledged entries up to `end`.
    struct KnownLog
    {
        Term term = 0;
        analysis::checkers::raft::LogEnd end{};
    };

    struct Sender
    {
        /// The newest term and commit index seen on each stream.
        std::map<std::uint64_t, NodeFact> streams{};
        NodeFact highest{}; ///< the fact with the member's highest term
        NodeFact lastLife{}; ///< `highest` at the member's last restart
        KnownLog log{};
        Term changedIn = 0; ///< the highest term of a leader that may have changed its log
    };

    void checkMessage(EventId id, const trace::Event& event, const WireMessage& wire)
    {
        NodeFact fact{.node = event.node, .position = id.value, .sent = true};
        std::visit(SenderFacts{fact, event.peer}, wire.message());
        if (!fact.term) {
            return;
        }
        auto& member = m_members[event.node];
        addLogs(fact, member, wire.message());
        m_checker.add({.node = event.node, .action = Action::Overlap});
        const NodeFact stated{
            .node = fact.node, .position = fact.position, .term = fact.term, .sent = true};
        if (wire.stream() != 0) {
            auto& before = member.streams.try_emplace(wire.stream(), member.lastLife).first->second;
            if (before.node) {
                m_checker.add(before);
            }
            const auto commit = fact.commit ? fact.commit : before.commit;
            before = stated;
            before.commit = commit;
            if (member.streams.size() > maxStreams) {
                member.streams.erase(member.streams.begin());
            }
        }
        m_checker.add(fact);
        if (fact.term > member.highest.term) {
            member.highest = stated;
        }
    }

    /// Records what the message reveals about the members' logs. If the message is a vote, adds the
    /// known log ends of the voter and the candidate to the fact.
    void addLogs(NodeFact& fact, Sender& member, const Message& message)
    {
        const auto term = *fact.term;
        if (const auto* append = std::get_if<AppendEntries>(&message)) {
            const auto own = std::ranges::find(append->entries, term, &Entry::term);
            if (own != append->entries.end()) {
                const auto before = static_cast<Index>(own - append->entries.begin());
                m_firstOfTerm.try_emplace(term, append->prevLogIndex + before + 1);
            }
        } else if (const auto* answer = std::get_if<Appended>(&message)) {
            const auto first = m_firstOfTerm.find(term);
            if (answer->success && first != m_firstOfTerm.end() && answer->index >= first->second
                && term >= member.log.term) {
                member.log = {term, {term, answer->index}};
            }
        } else if (fact.action == Action::RequestVote) {
            m_candidates.try_emplace({fact.node, term}, fact.log);
        } else if (fact.action == Action::Grant) {
            const auto candidate = m_candidates.find({fact.peer, term});
            if (candidate != m_candidates.end() && member.log.term < term
                && member.changedIn <= member.log.term) {
                fact.log = member.log.end;
                fact.peerLog = candidate->second;
            }
        }
    }

    /// Records the term of a leader that sent entries or a snapshot to the member. A later leader
    /// may overwrite the log, so the log end that is known from an earlier term no longer holds.
    static void doubtLog(Sender& member, const Message& message)
    {
        if (const auto* append = std::get_if<AppendEntries>(&message)) {
            member.changedIn = std::max(member.changedIn, append->term);
        } else if (const auto* snapshot = std::get_if<InstallSnapshot>(&message)) {
            member.changedIn = std::max(member.changedIn, snapshot->term);
        }
    }

    analysis::checkers::raft::RaftRuleChecker m_checker;
    std::map<NodeId, Sender> m_members;
    /// For each term, the first index at which its leader was seen to send an entry of that term.
    std::map<Term, Index> m_firstOfTerm;
    std::map<std::pair<NodeId, Term>, analysis::checkers::raft::LogEnd> m_candidates;
};

} // namespace

std::unique_ptr<Checker> makeChecker(const ClusterLayout& layout)
{
    return std::make_unique<RaftChecker>(layout);
}

} // namespace lightcone::real::systems::etcd

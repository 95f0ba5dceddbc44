#include "engine/describe/text.h"
#include "engine/node/step.h"
#include "engine/protocols/raft/invariants.h"
#include "engine/protocols/raft/quorum.h"
#include "engine/protocols/raft/raft.h"

#include <algorithm>
#include <limits>
#include <map>

// This file checks two properties that clients rely on and that figure 3.2 does not list. First, a
// command is executed only once. Second, a leader whose heartbeats prevent elections can make
// progress.
namespace lightcone::protocols::raft {
namespace {

class OnceOnly
{
public:
    node::Verdict observe(const node::Observation& observation)
    {
        const node::Step<Raft> step(observation);
        if (!step.there()) {
            return std::nullopt;
        }
        const auto& machine = step.machine();
        auto& applied = m_applied[step.place()];
        if (step.restarted()) {
            applied = machine.snapshot() ? machine.snapshot()->lastIndex : 0;
        }
        node::Verdict verdict;
        for (auto index = std::max(applied + 1, machine.logStart());
             index <= machine.lastApplied() && !verdict; ++index) {
            const auto* entry = machine.entryAt(index);
            if (entry != nullptr && entry->request) {
                verdict = checkExecution(step, index, *entry);
            }
        }
        applied = machine.lastApplied();
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_applied, m_newest); }

private:
    /// A client's newest command, and the index at which it was first executed.
    struct NewestCommand
    {
        std::uint32_t sequence = 0;
        Index index = 0;
    };

    node::Verdict checkExecution(const node::Step<Raft>& step, Index index, const Entry& entry)
    {
        const auto& request = entry.request;
        auto& newest = m_newest[request.client];
        if (request.sequence > newest.sequence) {
            newest = {request.sequence, index};
            return std::nullopt;
        }
        // There is no violation if this node only repeats an entry that another node executed
        // first, or if the client's session makes the store skip the command.
        if (index <= newest.index || step.machine().store().isPast(request)) {
            return std::nullopt;
        }
        const auto what = describe::brief(describe::toValue(entry));
        return request.sequence == newest.sequence
            ? fmt::format("n{} executes {} at index {}, which was executed at index {} already",
                          step.node().value, what, index, newest.index)
            : fmt::format("n{} executes {} at index {}, but c{} had a later request at index {}",
                          step.node().value, what, index, request.client.value - firstClient,
                          newest.index);
    }

    node::PerPlace<Index> m_applied;
    std::map<NodeId, NewestCommand> m_newest;
};

/// Checks that a leader which keeps sending heartbeats also gets its entries onto a disk. Otherwise
/// the cluster is stuck, because the heartbeats prevent the election of another leader.
class WorkingLeader
{
public:
    node::Verdict observe(const node::Observation& observation)
    {
        const node::Step<Raft> step(observation);
        if (!step.there()) {
            return std::nullopt;
        }
        const auto& machine = step.machine();
        auto& waiting = m_waiting[step.place()];
        const auto index = machine.commitIndex() + 1;
        if (machine.role() != Role::Leader || index > machine.lastIndex()
            || isStored(step, index)) {
            waiting = UncommittedEntry{};
            return std::nullopt;
        }
        const auto round = answeredRound(machine);
        if (round == everyRound) { // No other server votes, so heartbeats prevent no election.
            waiting = UncommittedEntry{};
            return std::nullopt;
        }
        if (waiting.term != machine.term() || waiting.index != index) {
            waiting = {machine.term(), index, newestRound(step)};
        }
        // Count each advance as one round, even if the followers have skipped several rounds.
        if (round > waiting.round) {
            waiting.round = round;
            ++waiting.answered;
        }
        if (waiting.answered <= maxRounds) {
            return std::nullopt;
        }
        return fmt::format("a majority has answered {} rounds of heartbeats of n{}, but its entry "
                           "{} at index {} is on no disk",
                           waiting.answered, step.node().value,
                           describe::brief(describe::toValue(*machine.entryAt(index))), index);
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_waiting); }

private:
    /// Lost messages can delay an entry, but not for this many acknowledged heartbeat rounds.
    static constexpr std::uint64_t maxRounds = 10;

    /// The round that answeredRound() uses for the leader itself, which implicitly acknowledges all
    /// of its own rounds.
    static constexpr auto everyRound = std::numeric_limits<std::uint64_t>::max();

    /// The first uncommitted entry, and how many heartbeat rounds were acknowledged while it
    /// waited.
    struct UncommittedEntry
    {
        Term term = 0;
        Index index = 0;
        std::uint64_t round = 0; ///< acknowledgements of rounds up to this one are not counted
        std::uint64_t answered = 0;
    };

    static bool isStored(const node::Step<Raft>& step, Index index)
    {
        const auto term = step.machine().termAt(index);
        return step.diskOf(step.node()) == nullptr
            || std::any_of(step.nodes().begin(), step.nodes().end(), [&](const node::Sight& sight) {
                   return sight.disk != nullptr
                       && node::durableOf<Raft>(*sight.disk).hasEntry(index, term);
               });
    }

    static std::uint64_t answeredRound(const Raft& machine)
    {
        return quorumValue(machine.configuration(), [&](NodeId node) {
            const auto found = machine.progress().find(node);
            return node == machine.self()           ? everyRound
                : found == machine.progress().end() ? 0
                                                    : found->second.round;
        });
    }

    /// Returns the newest heartbeat round that the leader has begun. Only later rounds count for a
    /// new entry, because a voter that was unreachable acknowledges the older rounds in a burst.
    static std::uint64_t newestRound(const node::Step<Raft>& step)
    {
        const auto nodes = step.nodes();
        const auto leader = std::ranges::find(nodes, step.node(), &node::Sight::id);
        return leader->node->field("round").asUInt();
    }

    node::PerPlace<UncommittedEntry> m_waiting;
};

} // namespace

void addServiceInvariants(std::vector<std::unique_ptr<node::Invariant>>& list)
{
    addInvariant<OnceOnly>(list, "once only",
                           "A command is executed once, however often its client sends it.",
                           "Ongaro 2014, §6.3");
    addInvariant<WorkingLeader>(
        list, "working leader",
        "A leader whose heartbeats are acknowledged can write: its entries reach a disk.",
        "hashicorp/raft, issue 503 (2022)");
}

} // namespace lightcone::protocols::raft

#include "engine/protocols/raft/invariants.h"

#include "engine/describe/text.h"
#include "engine/node/step.h"
#include "engine/protocols/raft/quorum.h"
#include "engine/protocols/raft/raft.h"

#include <algorithm>
#include <deque>
#include <map>
#include <utility>

// This file checks the five properties of figure 3.2, and the properties that clients rely on. Each
// invariant examines only the changes on the node that has just made a step, so that the cost of a
// step does not grow with the log.
namespace lightcone::protocols::raft {
namespace {

using node::Observation;
using node::PerPlace;
using node::Sight;
using node::Verdict;
using Step = node::Step<Raft>;

/// Returns true if one of the node's configurations has a single voter. That voter is a majority by
/// itself, so it can win an election or commit before its disk write completes. The invariants
/// count such a decision only once it is durable, because no message reveals it before then.
inline bool isAlone(const Raft& machine)
{
    bool alone = false;
    for (const auto& placed : machine.configurations()) {
        alone = alone || placed.configuration.voters.size() == 1
            || placed.configuration.oldVoters.size() == 1;
    }
    return alone;
}

Index settled(const Step& step, Index index)
{
    return isAlone(step.machine()) ? std::min(index, step.disk().lastIndex()) : index;
}

/// The committed entries, each copied from the first node that committed it. Entries that no node
/// holds any more are removed.
class CommittedLog
{
public:
    [[nodiscard]] Index first() const { return m_start; }
    [[nodiscard]] Index last() const { return m_start - 1 + m_entries.size(); }
    [[nodiscard]] const Entry* at(Index index) const
    {
        return index >= m_start && index <= last() ? &m_entries[index - m_start] : nullptr;
    }

    /// Copies the entries up to `upTo` from the node's log, which must reach that index.
    void extend(const Raft& machine, Index upTo)
    {
        if (upTo <= last()) {
            return;
        }
        if (machine.logStart() > last() + 1) {
            m_entries.clear(); // The entries in between were discarded before any step showed them.
            m_start = machine.logStart();
        }
        const auto from = last() + 1;
        if (upTo >= from) {
            m_entries.append(machine.log().slice(from - machine.logStart(), upTo + 1 - from));
        }
    }

    /// Removes the entries that all nodes have discarded.
    void trim(std::span<const Sight> nodes)
    {
        if (m_entries.size() < m_trimAt) {
            return;
        }
        auto oldest = last() + 1;
        for (const auto& sight : nodes) {
            if (sight.node != nullptr) {
                oldest = std::min(oldest, node::machineOf<Raft>(*sight.node).logStart());
            }
        }
        if (oldest > m_start) {
            m_entries.dropFront(oldest - m_start);
            m_start = oldest;
        }
        m_trimAt = 2 * m_entries.size() + 1024;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_entries, m_start, m_trimAt); }

private:
    Entries m_entries;
    Index m_start = 1;
    std::size_t m_trimAt = 1024;
};

bool same(const Entry& a, const Entry& b)
{
    return &a == &b || a == b;
}

std::string textOf(const Entry& entry)
{
    return describe::brief(describe::toValue(entry));
}

class ElectionSafety
{
public:
    Verdict observe(const Observation& observation)
    {
        const Step step(observation);
        if (!step.there() || step.machine().role() != Role::Leader) {
            return std::nullopt;
        }
        const auto& machine = step.machine();
        if (m_led[step.place()] == machine.term()) {
            return std::nullopt;
        }
        if (isAlone(machine) && step.disk().term < machine.term()) {
            return std::nullopt; // The sole voter's vote for itself is not durable yet.
        }
        m_led[step.place()] = machine.term();
        const auto [found, fresh] = m_leaders.emplace(machine.term(), step.node());
        if (fresh || found->second == step.node()) {
            return std::nullopt;
        }
        return fmt::format("n{} leads term {}, and so did n{}", step.node().value, machine.term(),
                           found->second.value);
    }

    void afterGap() { m_led = {}; }
    [[nodiscard]] auto remembered() const { return std::tie(m_led, m_leaders); }

private:
    PerPlace<Term> m_led;
    std::map<Term, NodeId> m_leaders;
};

class LeaderAppendOnly
{
public:
    Verdict observe(const Observation& observation)
    {
        const Step step(observation);
        if (!step.there()) {
            return std::nullopt;
        }
        const auto& machine = step.machine();
        auto& before = m_seen[step.place()];
        if (machine.role() != Role::Leader) {
            if (before.term != 0) {
                before = LeaderLogEnd{};
            }
            return std::nullopt;
        }
        Verdict verdict;
        if (before.term == machine.term()) {
            verdict = compare(step, before);
        }
        if (verdict || before.term != machine.term() || before.lastIndex != machine.lastIndex()
            || machine.log().empty() != before.last.empty()) {
            before = LeaderLogEnd{machine.term(), machine.lastIndex(), last(machine)};
        }
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_seen); }

private:
    struct LeaderLogEnd
    {
        Term term = 0;
        Index lastIndex = 0;
        Entries last{};
    };

    static Entries last(const Raft& machine)
    {
        const auto& log = machine.log();
        return log.empty() ? Entries() : log.slice(log.size() - 1, 1);
    }

    static Verdict compare(const Step& step, const LeaderLogEnd& before)
    {
        const auto& machine = step.machine();
        const auto who = step.node().value;
        Verdict verdict;
        step.forEachWritten<Truncate>([&](const Truncate& write) {
            verdict = fmt::format("n{}, leader of term {}, deletes its entries from {} on", who,
                                  machine.term(), write.from);
        });
        if (!verdict && machine.lastIndex() < before.lastIndex) {
            verdict = fmt::format("the log of n{}, leader of term {}, ended at {} and ends at {}",
                                  who, machine.term(), before.lastIndex, machine.lastIndex());
        }
        const auto* now = machine.entryAt(before.lastIndex);
        if (!verdict && now != nullptr && !before.last.empty() && !same(*now, before.last[0])) {
            verdict =
                fmt::format("n{}, leader of term {}, overwrites its entry {}: {} becomes {}", who,
                            machine.term(), before.lastIndex, textOf(before.last[0]), textOf(*now));
        }
        return verdict;
    }

    PerPlace<LeaderLogEnd> m_seen;
};

/// Checks the Log Matching Property by induction: if two logs have the same term at an index, they
/// have the same entry there and the same term before it, so they are equal up to that index.
class LogMatching
{
public:
    Verdict observe(const Observation& observation)
    {
        const Step step(observation);
        if (!step.there()) {
            return std::nullopt;
        }
        const auto& machine = step.machine();
        Verdict verdict;
        const auto look = [&](Index index, const Entries& entries, Term before) {
            if (isAlone(machine)) {
                return;
            }
            for (std::size_t i = 0; i < entries.size() && !verdict; ++i) {
                verdict = compare(step.node(), index + i, entries, i, before);
                before = entries[i].term;
            }
        };
        if (step.restarted()) {
            look(machine.logStart(), machine.log(), machine.termAt(machine.logStart() - 1));
        } else {
            step.forEachWritten<Append>([&](const Append& write) {
                look(write.index, write.entries, machine.termAt(write.index - 1));
            });
        }
        trim(step.nodes());
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_known, m_start, m_trimAt); }

private:
    struct FirstSeenEntry
    {
        Term termBefore = 0; ///< the previous entry's term; 0 if unknown
        Entries entry{};
        NodeId seenAt{};
    };
    using ByTerm = boost::container::small_vector<FirstSeenEntry, 1>;

    Verdict compare(NodeId who, Index index, const Entries& entries, std::size_t at, Term before)
    {
        const auto& entry = entries[at];
        if (m_known.empty()) {
            m_start = index;
        }
        if (index < m_start) {
            return std::nullopt; // All nodes have discarded this index.
        }
        if (index >= m_start + m_known.size()) {
            m_known.resize(index - m_start + 1);
        }
        auto& known = m_known[index - m_start];
        const auto found =
            std::find_if(known.begin(), known.end(), [&](const FirstSeenEntry& each) {
                return each.entry[0].term == entry.term;
            });
        if (found == known.end()) {
            known.push_back({before, entries.slice(at, 1), who});
            return std::nullopt;
        }
        if (!same(found->entry[0], entry)) {
            return fmt::format("at index {} n{} has {} and n{} has {}", index, found->seenAt.value,
                               textOf(found->entry[0]), who.value, textOf(entry));
        }
        const bool comparable = index > 1 && before != 0 && found->termBefore != 0;
        if (comparable && found->termBefore != before) {
            return fmt::format("n{} and n{} have the same entry of term {} at index {}, but before "
                               "it n{} has term {} and n{} term {}",
                               found->seenAt.value, who.value, entry.term, index,
                               found->seenAt.value, found->termBefore, who.value, before);
        }
        return std::nullopt;
    }

    void trim(std::span<const Sight> nodes)
    {
        if (m_known.size() < m_trimAt) {
            return;
        }
        auto oldest = m_start + m_known.size();
        for (const auto& sight : nodes) {
            if (sight.node != nullptr) {
                oldest = std::min(oldest, node::machineOf<Raft>(*sight.node).logStart());
            }
        }
        while (m_start < oldest) {
            m_known.pop_front();
            ++m_start;
        }
        m_trimAt = 2 * m_known.size() + 1024;
    }

    std::deque<ByTerm> m_known;
    Index m_start = 1;
    std::size_t m_trimAt = 1024;
};

class LeaderCompleteness
{
public:
    Verdict observe(const Observation& observation)
    {
        const Step step(observation);
        if (!step.there()) {
            return std::nullopt;
        }
        const auto& machine = step.machine();
        auto verdict = noteCommitted(step);
        const bool leads = machine.role() == Role::Leader;
        if (!verdict && leads && m_led[step.place()] != machine.term()) {
            m_led[step.place()] = machine.term();
            m_newest = std::max(m_newest, machine.term());
            verdict = findMissingEntry(step.node(), machine, m_committedLog.first(),
                                       m_committedLog.last());
        }
        m_committedLog.trim(step.nodes());
        while (m_inTerm.size() > m_committedLog.last() + 1 - m_committedLog.first()) {
            m_inTerm.pop_front();
        }
        return verdict;
    }

    void afterGap() { m_led = {}; }
    [[nodiscard]] auto remembered() const
    {
        return std::tie(m_committedLog, m_inTerm, m_led, m_newest);
    }

private:
    Verdict noteCommitted(const Step& step)
    {
        const auto& machine = step.machine();
        const auto known = m_committedLog.last();
        if (machine.commitIndex() <= known) {
            return std::nullopt;
        }
        const auto committed = std::min(settled(step, machine.commitIndex()), machine.lastIndex());
        if (committed <= known) {
            return std::nullopt;
        }
        m_committedLog.extend(machine, committed);
        if (m_committedLog.first() > known) {
            m_inTerm.clear(); // m_committedLog has skipped a gap and dropped its older entries.
        }
        m_inTerm.resize(m_committedLog.last() + 1 - m_committedLog.first(), machine.term());
        if (machine.term() >= m_newest) {
            return std::nullopt;
        }
        // If another node already leads a later term, its log must contain the new entries too.
        for (const auto& other : step.nodes()) {
            if (other.node == nullptr) {
                continue;
            }
            const auto& leader = node::machineOf<Raft>(*other.node);
            if (other.up && leader.role() == Role::Leader && leader.term() > machine.term()) {
                if (auto verdict =
                        findMissingEntry(other.id, leader, known + 1, m_committedLog.last())) {
                    return verdict;
                }
            }
        }
        return std::nullopt;
    }

    [[nodiscard]] Verdict findMissingEntry(NodeId who, const Raft& leader, Index from,
                                           Index to) const
    {
        for (auto index = std::max({from, leader.logStart(), m_committedLog.first()}); index <= to;
             ++index) {
            const auto inTerm = m_inTerm[index - m_committedLog.first()];
            const auto* entry = leader.entryAt(index);
            const auto& committed = *m_committedLog.at(index);
            if (inTerm < leader.term() && (entry == nullptr || !same(*entry, committed))) {
                return fmt::format("n{} leads term {}, and its log has {} at index {}, where term "
                                   "{} committed {}",
                                   who.value, leader.term(),
                                   entry == nullptr ? std::string("nothing") : textOf(*entry),
                                   index, inTerm, textOf(committed));
            }
        }
        return std::nullopt;
    }

    CommittedLog m_committedLog;
    std::deque<Term> m_inTerm; ///< the term in which each entry of m_committedLog was committed
    PerPlace<Term> m_led;
    Term m_newest = 0; ///< the latest term that had a leader
};

class StateMachineSafety
{
public:
    Verdict observe(const Observation& observation)
    {
        const Step step(observation);
        if (!step.there()) {
            return std::nullopt;
        }
        const auto& machine = step.machine();
        auto& applied = m_applied[step.place()];
        if (step.restarted()) {
            applied = machine.snapshot() ? machine.snapshot()->lastIndex : 0;
        }
        const auto now =
            machine.lastApplied() <= applied ? applied : settled(step, machine.lastApplied());
        Verdict verdict;
        if (now <= applied) {
            return verdict;
        }
        for (auto index = std::max(applied + 1, machine.logStart()); index <= now && !verdict;
             ++index) {
            const auto* mine = machine.entryAt(index);
            const auto* first = m_committedLog.at(index);
            if (mine != nullptr && first != nullptr && !same(*mine, *first)) {
                verdict = fmt::format("n{} executes {} at index {}, where {} was executed before",
                                      step.node().value, textOf(*mine), index, textOf(*first));
            }
        }
        applied = now;
        m_committedLog.extend(machine, std::min(now, machine.lastIndex()));
        m_committedLog.trim(step.nodes());
        return verdict;
    }

    void afterGap() { m_applied = {}; }
    [[nodiscard]] auto remembered() const { return std::tie(m_applied, m_committedLog); }

private:
    PerPlace<Index> m_applied;
    CommittedLog m_committedLog;
};

/// Divides the replies of a step into replies to commands that were executed from the log, and
/// replies to reads that were served from the state machine.
class StepReplies
{
public:
    template <class OnCommand, class OnRead>
    void forEach(const Step& step, Index appliedBefore, OnCommand onCommand, OnRead onRead)
    {
        const auto& machine = step.machine();
        auto index = std::max(appliedBefore + 1, machine.logStart());
        step.forEachReply<kv::Result>([&](RequestId request, const kv::Result& result) {
            // Commands are answered in log order.
            auto at = index;
            while (at <= machine.lastApplied() && !answers(machine.entryAt(at), request)) {
                ++at;
            }
            if (at <= machine.lastApplied()) {
                onCommand(at);
                index = at + 1;
            } else if (!isCommand(machine, request, result)) {
                onRead(request, result);
            }
        });
    }

private:
    /// Returns true if the reply belongs to a command whose entry a snapshot replaced in the same
    /// step. Returns false for a read, because reads are not recorded in the client's session.
    static bool isCommand(const Raft& machine, RequestId request, const kv::Result& result)
    {
        return machine.store().isPast(request) || result.outcome == kv::Outcome::Stale
            || result.outcome == kv::Outcome::Expired;
    }

    static bool answers(const Entry* entry, RequestId request)
    {
        return entry != nullptr && entry->request == request;
    }
};

class FreshReads
{
public:
    Verdict observe(const Observation& observation)
    {
        const Step step(observation);
        if (!step.there()) {
            return std::nullopt;
        }
        const auto& machine = step.machine();
        auto& seen = m_seen[step.place()];
        if (step.restarted()) {
            seen = NodeReads{};
        }
        // If a read was already waiting at the first observation, the commit index at its arrival
        // is unknown.
        const bool isNew = !std::exchange(seen.looked, true);
        Verdict verdict;
        StepReplies().forEach(
            step, seen.applied, [](Index) { },
            [&](RequestId request, const kv::Result& result) {
                const auto read = takeRead(seen, machine, request);
                const bool isOld = !isNew && machine.lastApplied() < read.committed;
                if (isOld && !verdict && !isStillRight(step, read, result)) {
                    verdict = fmt::format("n{} answers a read of c{} from the state after {}, but "
                                          "{} was committed before the read came",
                                          step.node().value, request.client.value - firstClient,
                                          machine.lastApplied(), read.committed);
                }
            });
        if (!std::ranges::equal(seen.reads, machine.reads(), {}, &WaitingRead::read,
                                &PendingRead::request)) {
            remember(seen, machine.reads(), isNew ? 0 : m_committed);
        }
        seen.applied = machine.lastApplied();
        if (machine.commitIndex() > m_committed) {
            m_committed = std::max(m_committed, settled(step, machine.commitIndex()));
        }
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_seen, m_committed); }

private:
    struct WaitingRead
    {
        RequestId read{};
        std::optional<std::string> key{}; ///< nullopt if unknown
        Index committed = 0; ///< the highest commit index of any node when the read arrived
    };
    struct NodeReads
    {
        bool looked = false;
        Index applied = 0;
        std::vector<WaitingRead> reads{};
    };

    /// Removes and returns the record of the read that gets its reply now. The read either was
    /// waiting or has arrived in this step.
    [[nodiscard]] WaitingRead takeRead(NodeReads& reads, const Raft& machine, RequestId read) const
    {
        const auto found = std::find_if(reads.reads.begin(), reads.reads.end(),
                                        [&](const WaitingRead& each) { return each.read == read; });
        if (found != reads.reads.end()) {
            auto waited = std::move(*found);
            reads.reads.erase(found);
            return waited;
        }
        WaitingRead now{read, {}, m_committed};
        if (const auto& newest = machine.newestRead(); newest && newest->request == read) {
            now.key = newest->key;
        }
        return now;
    }

    /// Returns true if a node that has applied every entry which was committed when the read
    /// arrived would return the same result. The responding node then lags only in changes to other
    /// keys.
    static bool isStillRight(const Step& step, const WaitingRead& read, const kv::Result& result)
    {
        return read.key
            && std::any_of(step.nodes().begin(), step.nodes().end(), [&](const Sight& sight) {
                   if (sight.node == nullptr) {
                       return false;
                   }
                   const auto& other = node::machineOf<Raft>(*sight.node);
                   return other.lastApplied() >= read.committed
                       && other.store().get(*read.key) == result;
               });
    }

    static void remember(NodeReads& nodeReads, const std::vector<PendingRead>& reads,
                         Index committed)
    {
        std::vector<WaitingRead> waiting;
        auto known = nodeReads.reads.begin();
        for (const auto& read : reads) {
            while (known != nodeReads.reads.end() && known->read != read.request) {
                ++known;
            }
            waiting.push_back({read.request, read.key,
                               known != nodeReads.reads.end() ? (known++)->committed : committed});
        }
        nodeReads.reads = std::move(waiting);
    }

    PerPlace<NodeReads> m_seen;
    Index m_committed = 0;
};

class DurableAcknowledgements
{
public:
    Verdict observe(const Observation& observation)
    {
        const Step step(observation);
        if (!step.there()) {
            return std::nullopt;
        }
        const auto& machine = step.machine();
        auto& applied = m_applied[step.place()];
        if (step.restarted()) {
            applied = 0;
        }
        Verdict verdict;
        if (machine.lastApplied() > applied && !isAlone(machine)) {
            StepReplies().forEach(
                step, applied,
                [&](Index index) {
                    if (!verdict) {
                        verdict = checkDurable(step, index);
                    }
                },
                [](RequestId, const kv::Result&) { });
        }
        applied = machine.lastApplied();
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_applied); }

private:
    static Verdict checkDurable(const Step& step, Index index)
    {
        const auto& machine = step.machine();
        NodeSet holders;
        for (const auto& sight : step.nodes()) {
            const bool holds = sight.disk != nullptr
                && node::durableOf<Raft>(*sight.disk).hasEntry(index, machine.termAt(index));
            if (holds || step.isReplaced(sight.id)) { // A replaced disk may have had the entry.
                holders.insert(sight.id);
            }
        }
        const auto& configurations = machine.configurations();
        const bool enough =
            std::any_of(configurations.begin(), configurations.end(), [&](const auto& placed) {
                return isMajority(placed.configuration, holders);
            });
        if (enough) {
            return std::nullopt;
        }
        return fmt::format("n{} acknowledges {} at index {}, which is on the disks of {} only",
                           step.node().value, textOf(*machine.entryAt(index)), index,
                           describe::toText(describe::toValue(holders)));
    }

    PerPlace<Index> m_applied;
};

} // namespace

std::vector<std::unique_ptr<node::Invariant>> Raft::invariants(const node::SetupPtr&)
{
    std::vector<std::unique_ptr<node::Invariant>> list;
    addInvariant<ElectionSafety>(list, "election safety", "No term has two leaders.",
                                 "Ongaro 2014, figure 3.2 and §3.4");
    addInvariant<LeaderAppendOnly>(
        list, "leader append-only",
        "A leader only appends to its log: it never overwrites or deletes an entry.",
        "Ongaro 2014, figure 3.2 and §3.5");
    addInvariant<LogMatching>(list, "log matching",
                              "If two logs have an entry with the same index and term, they are "
                              "identical up to that index.",
                              "Ongaro 2014, figure 3.2 and §3.5");
    addInvariant<LeaderCompleteness>(
        list, "leader completeness",
        "A leader has every entry that was committed in an earlier term.",
        "Ongaro 2014, figure 3.2 and §3.6");
    addInvariant<StateMachineSafety>(list, "state machine safety",
                                     "No two servers apply different entries at the same index.",
                                     "Ongaro 2014, figure 3.2 and §3.6.3");
    addInvariant<FreshReads>(list, "fresh reads",
                             "A read sees every write to its key that was committed before the "
                             "read reached the leader. Checked with readMode=readIndex, and with "
                             "lease, which needs clock drift within leaseDriftBound.",
                             "Ongaro 2014, §6.4");
    addInvariant<DurableAcknowledgements>(
        list, "durable acknowledgements",
        "A command is acknowledged only when it is on the disks of a majority.",
        "Ongaro 2014, §3.6.2 and §3.8");
    addServiceInvariants(list);
    return list;
}

} // namespace lightcone::protocols::raft

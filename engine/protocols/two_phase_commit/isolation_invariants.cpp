#include "engine/protocols/two_phase_commit/ledger.h"

#include <algorithm>
#include <map>
#include <set>

// These invariants check isolation: transactions see only values that a serial execution would show
// them.
namespace lightcone::protocols::two_phase_commit {
namespace {

class NoLockLeaks
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        if (!step.there()) {
            return std::nullopt;
        }
        const auto& machine = step.machine();
        const auto& locks = machine.locks();
        for (auto lock = locks.begin(); lock != locks.end(); ++lock) {
            const auto branch = machine.branches().find(lock->transaction);
            if (branch == machine.branches().end() || branch->second.heuristic) {
                return fmt::format("{} still keeps {} locked for transaction {}, which is over",
                                   step.name(), lock->key, lock->transaction);
            }
            if (lock->waits && branch->second.phase != Phase::Blocked) {
                return fmt::format("{} has transaction {} wait for {}, which it does not need",
                                   step.name(), lock->transaction, lock->key);
            }
            const auto rival = std::find_if(locks.begin(), lock, [&](const Lock& other) {
                return other.key == lock->key && other.transaction != lock->transaction
                    && !other.waits && !lock->waits && (other.exclusive || lock->exclusive);
            });
            if (rival != lock) {
                return fmt::format("transactions {} and {} hold locks on {} of {} that exclude "
                                   "each other",
                                   rival->transaction, lock->transaction, lock->key, step.name());
            }
        }
        return std::nullopt;
    }
};

/// The reason why one transaction precedes another: both have used this key.
struct Conflict
{
    NodeId node{};
    std::string key{};
    bool firstWrites = false;
    bool secondWrites = false;

    [[nodiscard]] std::string text(const Step& step, TransactionId first,
                                   TransactionId second) const
    {
        return fmt::format("{} {} {} of {} before {} {} it", first,
                           firstWrites ? "writes" : "reads", key, step.nameOf(node), second,
                           secondWrites ? "writes" : "reads");
    }
};

/// The serialization graph of the committed transactions (Bernstein et al., §2.3). An edge starts
/// at the transaction that must come first. Adding an edge triggers a search for a cycle. The
/// search is cheap under two-phase locking, because the edge's target normally has no outgoing
/// edges yet.
class SerializationGraph
{
public:
    /// Transaction 0 stands for the initial values, which come before everything and need no edges.
    static bool isEdge(TransactionId first, TransactionId second)
    {
        return first != second && first != 0 && second != 0;
    }

    /// Adds an edge. Returns the cycle that it closes, if any: "2 → 3 → 2 (2 reads a of p1 before 3
    /// writes it, …)".
    Verdict add(const Step& step, TransactionId first, TransactionId second, Conflict why)
    {
        if (!isEdge(first, second) || !m_edges[first].emplace(second, std::move(why)).second) {
            return std::nullopt;
        }
        if (m_edges.find(second) == nullptr) {
            return std::nullopt;
        }
        std::vector<TransactionId> path{second};
        std::set<TransactionId> seen;
        if (!reaches(second, first, path, seen)) {
            return std::nullopt;
        }
        std::string circle = std::to_string(first);
        std::string whys;
        auto at = first;
        for (const auto next : path) {
            circle += " → " + std::to_string(next);
            whys += (whys.empty() ? "" : ", ") + (*m_edges.find(at)).at(next).text(step, at, next);
            at = next;
        }
        return circle + " (" + whys + ")";
    }

    void forgetOld(const Step& step) { m_edges.forgetOld(step); }

    [[nodiscard]] auto remembered() const { return std::tie(m_edges); }

private:
    bool reaches(TransactionId from, TransactionId to, std::vector<TransactionId>& path,
                 std::set<TransactionId>& seen)
    {
        if (from == to) {
            return true;
        }
        const auto* edges = m_edges.find(from);
        if (edges == nullptr || !seen.insert(from).second) {
            return false;
        }
        for (const auto& [next, why] : *edges) {
            path.push_back(next);
            if (reaches(next, to, path, seen)) {
                return true;
            }
            path.pop_back();
        }
        return false;
    }

    RecentTransactions<PerTransaction<Conflict>> m_edges;
};

class ConflictSerializability
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        m_verdict.reset();
        if (!step.there()) {
            return m_verdict;
        }
        m_all.forgetOld(step);
        m_graph.forgetOld(step);
        if (step.restarted()) {
            forgetUnfinished(step);
        }
        // Process the step's writes and messages in their original order. A commit can release a
        // lock to another transaction, which then reads the committed value in the same step.
        step.forEachOutput([&](const auto& text) {
            std::visit([&](const auto& held) { observeOutput(step, held); }, text);
        });
        return m_verdict;
    }

    [[nodiscard]] auto remembered() const
    {
        return std::tie(m_versions, m_newest, m_trimAt, m_all, m_graph, m_verdict);
    }

private:
    /// The max number of readers that are remembered for each version. Readers beyond this limit
    /// are dropped, oldest first, because they ended long ago.
    static constexpr std::size_t maxReaders = 64;

    struct KeyAtNode
    {
        NodeId node{};
        std::string key{};
        friend auto operator<=>(const KeyAtNode&, const KeyAtNode&) = default;
    };
    struct Version
    {
        TransactionId writer = 0; ///< 0 for the initial value
        std::vector<TransactionId> readers{}; ///< committed readers
    };
    struct Access
    {
        KeyAtNode location{};
        TransactionId version = 0;
    };
    struct ReadWriteSet
    {
        std::vector<Access> reads{};
        PerNode<std::vector<std::string>> writes{};
        NodeSet installedAt{};
        NodeSet votedAt{};
        bool counted = false;
    };

    /// Forgets the restarted participant's reads for transactions without a vote. The participant
    /// has lost that work, and may read other values if it repeats the work.
    void forgetUnfinished(const Step& step)
    {
        for (auto& [id, known] : m_all) {
            if (!known.votedAt.contains(step.node())) {
                std::erase_if(known.reads, [&](const Access& each) {
                    return each.location.node == step.node();
                });
            }
        }
    }

    template <class Other>
    void observeOutput(const Step&, const Other&)
    {
    }
    void observeOutput(const Step& step, const PrepareRecord& record)
    {
        auto& keys = m_all[record.transaction].writes[step.node()];
        keys.clear();
        for (const auto& [key, value] : record.writes) {
            keys.push_back(key);
        }
    }
    void observeOutput(const Step& step, const VoteYes& vote)
    {
        m_all[vote.transaction].votedAt.insert(step.node());
    }
    void observeOutput(const Step& step, const VoteReadOnly& vote)
    {
        m_all[vote.transaction].votedAt.insert(step.node());
    }
    void observeOutput(const Step& step, const CommitRecord& record)
    {
        if (!step.disk().heuristics.contains(record.transaction)) {
            commit(step, record.transaction);
        }
    }
    void observeOutput(const Step& step, const HeuristicRecord& record)
    {
        if (record.outcome == Outcome::Committed) {
            commit(step, record.transaction);
        }
    }
    void observeOutput(const Step& step, const DecisionRecord& record)
    {
        if (record.outcome == Outcome::Committed) {
            commitReads(step, record.transaction);
        }
    }
    void observeOutput(const Step& step, const Committed& reply)
    {
        commitReads(step, reply.transaction);
    }

    /// Records the version of each key that the transaction reads for the first time.
    void observeOutput(const Step& step, const Worked& worked)
    {
        const auto id = worked.transaction;
        const auto branch = step.machine().branches().find(id);
        if (branch == step.machine().branches().end()) {
            return;
        }
        auto& known = m_all[id];
        for (const auto& key : branch->second.reads) {
            const KeyAtNode place{step.node(), key};
            const bool before =
                std::any_of(known.reads.begin(), known.reads.end(),
                            [&](const Access& each) { return each.location == place; });
            if (!before) {
                known.reads.push_back({place, versionsOf(place).back().writer});
            }
        }
    }

    void commit(const Step& step, TransactionId id)
    {
        auto& known = m_all[id];
        if (known.installedAt.insert(step.node()).second) {
            for (const auto& key : known.writes[step.node()]) {
                install(step, id, {step.node(), key});
            }
        }
        commitReads(step, id);
    }

    void install(const Step& step, TransactionId id, const KeyAtNode& place)
    {
        m_newest = std::max(m_newest, id);
        constexpr std::size_t maxVersions = 16;
        auto& versions = versionsOf(place);
        const auto& newest = versions.back();
        add(step, newest.writer, id, {place.node, place.key, true, true});
        for (const auto reader : newest.readers) {
            add(step, reader, id, {place.node, place.key, false, true});
        }
        versions.push_back({id, {}});
        if (versions.size() > maxVersions) {
            versions.erase(versions.begin());
        }
    }

    void commitReads(const Step& step, TransactionId id)
    {
        auto& known = m_all[id];
        if (std::exchange(known.counted, true)) {
            return;
        }
        for (const auto& [place, writer] : known.reads) {
            auto& versions = versionsOf(place);
            const auto seen = std::find_if(
                versions.begin(), versions.end(),
                [&, writer = writer](const Version& each) { return each.writer == writer; });
            if (seen == versions.end()) {
                continue; // The version is too old to be remembered.
            }
            add(step, writer, id, {place.node, place.key, true, false});
            if (seen->readers.size() == maxReaders) {
                seen->readers.erase(seen->readers.begin());
            }
            seen->readers.push_back(id);
            if (seen + 1 != versions.end()) {
                add(step, id, (seen + 1)->writer, {place.node, place.key, false, true});
            }
        }
    }

    void add(const Step& step, TransactionId first, TransactionId second, Conflict why)
    {
        if (auto circle = m_graph.add(step, first, second, std::move(why)); circle && !m_verdict) {
            m_verdict = "no serial order has transactions " + *circle;
        }
    }

    std::vector<Version>& versionsOf(const KeyAtNode& place)
    {
        auto& versions = m_versions[place];
        if (versions.empty()) {
            versions.push_back({});
            forgetOldKeys(place);
        }
        return versions;
    }

    /// If there are too many keys, removes those that were written longest ago.
    void forgetOldKeys(const KeyAtNode& but)
    {
        if (m_versions.size() < m_trimAt) {
            return;
        }
        std::erase_if(m_versions, [&](const auto& each) {
            return each.first != but && each.second.back().writer + maxKeys < m_newest;
        });
        m_trimAt = 2 * m_versions.size() + maxKeys;
    }

    static constexpr std::size_t maxKeys = 1024;

    std::map<KeyAtNode, std::vector<Version>> m_versions;
    TransactionId m_newest = 0;
    std::size_t m_trimAt = maxKeys;
    RecentTransactions<ReadWriteSet> m_all;
    SerializationGraph m_graph;
    Verdict m_verdict;
};

} // namespace

void addIsolationInvariants(std::vector<std::unique_ptr<node::Invariant>>& list)
{
    addInvariant<NoLockLeaks>(list, "no lock leaks",
                              "Only undecided transactions hold locks or wait for them. Two "
                              "transactions never hold conflicting locks.",
                              "Gray 1978; Bernstein, Hadzilacos, Goodman 1987, §3.2");
    addInvariant<ConflictSerializability>(
        list, "conflict serializability",
        "The committed transactions are equivalent to some serial execution.",
        "Bernstein, Hadzilacos, Goodman 1987, §2.3");
}

} // namespace lightcone::protocols::two_phase_commit

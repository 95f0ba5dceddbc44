#include "engine/protocols/replication/ledger.h"

#include <algorithm>
#include <deque>
#include <utility>

// Invariants of reads.
namespace lightcone::protocols::replication {
namespace {

/// Checks that each read sees all writes that were acknowledged before the read began. All writes
/// go through one log, so this makes the store linearizable. It is enough to check each key
/// separately (Herlihy and Wing 1990, theorem 1). For example, a chain node may serve an up-to-date
/// key while it lacks writes of other keys. A read does not have to see a write that left the key
/// unchanged.
class FreshReads
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        const bool chain = step.hasStrategy(Strategy::Chain);
        const bool sync = step.hasStrategy(Strategy::PrimaryBackup)
            && step.parameters().acknowledge == Acknowledge::Sync
            && step.parameters().reads == Reads::Single;
        if ((!chain && !sync) || step.machine().isMonitor()) {
            return std::nullopt;
        }
        const auto news = m_acknowledgements.observe(step);
        // If a read was already waiting at the first observation, it is unknown which writes were
        // acknowledged when the read arrived.
        const bool isNew = !std::exchange(m_looked[step.place()], true);
        const auto& answered = step.machine().answeredRead();
        Verdict verdict;
        for (const auto& read : news.reads) {
            if (verdict || !answered || answered->request != read) {
                continue;
            }
            const auto began = m_began.find(read.client);
            if (began == m_began.end() || began->second.sequence < read.sequence) {
                verdict =
                    checkRead(step, *answered, isNew ? NewestWrite{} : newestOf(answered->key));
            } else if (began->second.sequence == read.sequence) {
                began->second.answered = true;
                verdict = checkRead(step, *answered, began->second.newest);
            }
        }
        for (const auto& write : news.settled) {
            auto& newest = m_newest[write.key];
            if (write.changed && write.position > newest.position) {
                newest = {write.position, write.value};
            }
        }
        for (const auto& [client, read] : step.machine().pendingReads()) {
            noteWaiting(read, isNew);
        }
        return verdict;
    }

    [[nodiscard]] auto remembered() const
    {
        return std::tie(m_acknowledgements, m_looked, m_newest, m_began);
    }

private:
    /// The newest acknowledged write of a key, and the key's value since then.
    struct NewestWrite
    {
        Token position{};
        std::optional<std::string> value{};
    };

    /// A client's newest read that had to wait. The record stays after a response, because a retry
    /// of the read can wait at another node. The client ignores responses to its older reads.
    struct WaitingRead
    {
        std::uint32_t sequence = 0;
        NewestWrite newest{}; ///< the key's newest write when the read began to wait
        bool answered = false;
    };

    void noteWaiting(const PendingRead& read, bool isNew)
    {
        const auto known = m_began.find(read.request.client);
        if (known != m_began.end() && known->second.sequence >= read.request.sequence) {
            return;
        }
        if (known == m_began.end() && m_began.size() >= maxPending) {
            std::erase_if(m_began, [](const auto& each) { return each.second.answered; });
            if (m_began.size() >= maxPending) {
                return;
            }
        }
        m_began[read.request.client] = {read.request.sequence,
                                        isNew ? NewestWrite{} : newestOf(read.key), false};
    }

    static Verdict checkRead(const Step& step, const PendingRead& read, const NewestWrite& newest)
    {
        const auto& machine = step.machine();
        const auto& needed = newest.position;
        if ((machine.appliedIndex() >= needed.index && machine.containsToken(needed))
            || machine.store().get(read.key).value == newest.value) {
            return std::nullopt;
        }
        return fmt::format("{} answers c{}'s read of {} from the state after write {}, but write "
                           "{} of view {}, of the same key, was acknowledged before it was asked",
                           nameOf(step.node()), read.request.client.value - firstClient, read.key,
                           machine.appliedIndex(), needed.index, needed.epoch);
    }

    [[nodiscard]] NewestWrite newestOf(const std::string& key) const
    {
        const auto found = m_newest.find(key);
        return found == m_newest.end() ? NewestWrite{} : found->second;
    }

    static constexpr std::size_t maxPending = 4096;

    Acknowledgements m_acknowledgements;
    std::map<std::size_t, bool> m_looked; ///< by node index: true once the node has been observed
    std::map<std::string, NewestWrite> m_newest; ///< by key
    std::map<NodeId, WaitingRead> m_began; ///< by client
};

/// Checks that a backup serves a session only if it has the writes that the session relies on.
class SessionGuarantees
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        if (!step.hasStrategy(Strategy::PrimaryBackup) || step.machine().pastReads().empty()
            || step.machine().view().front() == step.node()) {
            return std::nullopt; // The primary has all writes.
        }
        const auto& machine = step.machine();
        Verdict verdict;
        step.forEachSuccess([&](RequestId request, const Reply& reply) {
            const auto* sight = std::get_if<Sight>(&reply);
            const auto& read = machine.pastReads().back();
            if (sight == nullptr || sight->sessionLost || verdict
                || read.client != request.client) {
                return;
            }
            for (const auto& [token, what] :
                 {std::pair(read.written, "written"), std::pair(read.seen, "read")}) {
                if (token.index > read.applied || !machine.containsToken(token)) {
                    verdict = fmt::format("{} answers c{} from the state after write {}, although "
                                          "the session has {} number {} of view {}",
                                          nameOf(step.node()), request.client.value - firstClient,
                                          read.applied, what, token.index, token.epoch);
                }
            }
        });
        return verdict;
    }
};

/// Checks that a backup's reads are no staler than maxStaleness. The backup measures the bound on
/// its own clock, so the check allows for drift.
class BoundedStaleness
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        if (!step.hasStrategy(Strategy::PrimaryBackup) || step.machine().isMonitor()
            || step.parameters().maxStaleness == Duration{}) {
            return std::nullopt;
        }
        const auto& machine = step.machine();
        const auto news = m_acknowledgements.observe(step);
        const auto view = machine.view();
        if (view.front() == step.node() && view.epoch > m_epoch) {
            // Writes that the new primary does not have are lost, so they make no read stale.
            m_epoch = view.epoch;
            std::erase_if(m_writes,
                          [&](const auto& each) { return !machine.containsToken(each.position); });
        }
        Verdict verdict;
        if (view.front() != step.node() && !news.reads.empty()) {
            const auto bound = static_cast<double>(step.parameters().maxStaleness.count())
                * step.parameters().leaseDriftBound;
            const auto* primary = step.machineOf(view.front());
            for (const auto& write : m_writes) {
                const auto age = static_cast<double>(Duration(step.at() - write.at).count());
                // Skip a write that a failover has lost. A deposed primary can acknowledge a write
                // after the new primary has taken over, so the removal above may have missed it.
                const bool lost = write.position.epoch < view.epoch && primary != nullptr
                    && !primary->containsToken(write.position);
                if (write.position.index > machine.appliedIndex() && age > bound && !lost
                    && !verdict) {
                    verdict = fmt::format("{} answers a read without write {}, which was "
                                          "acknowledged {} before",
                                          nameOf(step.node()), write.position.index,
                                          toText(Duration(step.at() - write.at)));
                }
            }
        }
        m_writes.insert(m_writes.end(), news.settled.begin(), news.settled.end());
        while (m_writes.size() > maxWrites) {
            m_writes.pop_front();
        }
        return verdict;
    }

    [[nodiscard]] auto remembered() const
    {
        return std::tie(m_acknowledgements, m_writes, m_epoch);
    }

private:
    static constexpr std::size_t maxWrites = 1024;

    Acknowledgements m_acknowledgements;
    std::deque<Acknowledgements::Write> m_writes;
    Epoch m_epoch = 0;
};

} // namespace

void addReadInvariants(std::vector<std::unique_ptr<node::Invariant>>& list)
{
    addInvariant<FreshReads>(
        list, "reads are fresh",
        "In a chain, and with acknowledge=sync and reads=single, a read sees every write "
        "acknowledged before the read began. With these settings the store is linearizable.",
        "van Renesse and Schneider 2004, section 2; Terrace and Freedman 2009, section 2.4");
    addInvariant<SessionGuarantees>(
        list, "session guarantees",
        "With reads=any, a backup serves a client only if it has the writes that the client has "
        "made or seen, to the extent that the parameter guarantees requires.",
        "Terry et al. 1994, section 3");
    addInvariant<BoundedStaleness>(
        list, "bounded staleness",
        "With maxStaleness above 0, a backup's response includes every acknowledged write older "
        "than that bound, unless a failover has lost the write.",
        "Alonso, Barbara and Garcia-Molina 1990");
}

} // namespace lightcone::protocols::replication

#include "engine/node/loss.h"
#include "engine/protocols/replication/failover_losses.h"
#include "engine/protocols/replication/ledger.h"

#include <algorithm>

// Invariants of serving: only one node has authority at a time.
namespace lightcone::protocols::replication {
namespace {

/// Checks that a deposed primary, head or tail no longer responds. Once any node has responded in a
/// newer view, another node may respond only if its role in that view allows it. The check uses the
/// nodes' responses, not the roles that they believe they have.
class OneUnfencedPrimary
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        Verdict verdict;
        const bool chain = step.hasStrategy(Strategy::Chain);
        if ((!chain && !step.hasStrategy(Strategy::PrimaryBackup)) || step.machine().isMonitor()) {
            return verdict;
        }
        const auto news = m_acknowledgements.observe(step);
        if (news.acknowledged.empty() && news.reads.empty()) {
            return verdict;
        }
        const auto& machine = step.machine();
        const auto view = machine.view();
        const bool asFront = view.front() == step.node();
        const bool reads = !news.reads.empty() && (chain || asFront);
        if (news.acknowledged.empty() && !reads) {
            return verdict;
        }
        if (m_newest.epoch < view.epoch) {
            m_newest = view;
        }
        if (reads && m_newestRead.epoch < view.epoch) {
            m_newestRead = view;
        }
        const auto tooLate = [&](std::string_view what, const View& newer, NodeId successor) {
            return fmt::format("{} answers a {} as if view {} were not over: in view {} that "
                               "is for {}, which has answered already",
                               nameOf(step.node()), what, view.epoch, newer.epoch,
                               nameOf(successor));
        };
        if ((!news.acknowledged.empty() || !chain) && m_newest.front() != step.node()) {
            return tooLate(news.acknowledged.empty() ? "read" : "write", m_newest,
                           m_newest.front());
        }
        if (!chain || !reads) {
            return verdict;
        }
        if (!m_newest.contains(step.node())) {
            return fmt::format("{} answers a read in view {}, but a node has answered in view {}, "
                               "which has removed it",
                               nameOf(step.node()), view.epoch, m_newest.epoch);
        }
        // After a node has joined as the new tail, the head can respond in the new view before the
        // old tail learns of it. All new writes still pass through the old tail, so its reads are
        // fresh until the new tail takes over. So compare with the newest view that has served a
        // read.
        if (machine.parameters().reads != Reads::Any && m_newestRead.back() != step.node()) {
            return tooLate("read", m_newestRead, m_newestRead.back());
        }
        return verdict;
    }

    [[nodiscard]] auto remembered() const
    {
        return std::tie(m_acknowledgements, m_newest, m_newestRead);
    }

private:
    Acknowledgements m_acknowledgements;
    View m_newest; ///< the newest view in which a node has responded
    View m_newestRead; ///< the newest view in which a node has served a read
};

/// With synchronous backups, and in a chain, no failover loses an acknowledged write.
class NothingAcknowledgedIsLost
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        m_isQuorum = step.hasStrategy(Strategy::Quorum);
        const bool chain = step.hasStrategy(Strategy::Chain);
        if ((!chain && !step.hasStrategy(Strategy::PrimaryBackup)) || step.machine().isMonitor()) {
            return std::nullopt;
        }
        const auto& parameters = step.parameters();
        const bool all = chain || parameters.acknowledge == Acknowledge::Sync;
        const auto& machine = step.machine();
        auto& epoch = m_epochs[step.place()];
        const auto view = machine.view();
        const bool takesOver = epoch != view.epoch && view.front() == step.node();
        epoch = view.epoch;
        if (all && takesOver && view.epoch > m_view && !machine.containsToken(m_newest)) {
            return fmt::format("{} takes over in view {} with writes up to number {}, and not the "
                               "one of view {} with number {}, which was acknowledged",
                               nameOf(step.node()), view.epoch, machine.lastIndex(), m_newest.epoch,
                               m_newest.index);
        }
        // Skip this check if the observation covers only one node, because that node's step may
        // have happened before the acknowledgement.
        auto verdict =
            all && !node::seesOnlyOneNode(observation) ? checkDiscards(step) : std::nullopt;
        const auto news = m_acknowledgements.observe(step);
        if (!all) {
            m_losses.observe(step, observation.event, news.acknowledged);
        }
        for (const auto& write : news.acknowledged) {
            verdict = verdict ? verdict : isSafe(step, write);
            m_view = std::max(m_view, view.epoch);
        }
        for (const auto& write : news.settled) {
            m_newest = std::max(m_newest, write.position);
        }
        return verdict;
    }

    void afterGap() { m_acknowledgements = {}; }
    [[nodiscard]] auto remembered() const
    {
        return std::tie(m_acknowledgements, m_epochs, m_newest, m_view, m_losses, m_isQuorum);
    }
    [[nodiscard]] const std::vector<node::Loss>& losses() const { return m_losses.list(); }
    [[nodiscard]] std::string whyBlind() const
    {
        return m_isQuorum ? "lost writes are noticed at failovers, and a quorum store has none"
                          : "";
    }

private:
    /// Checks that no member discards an acknowledged write, in the acknowledging view or a later
    /// one.
    [[nodiscard]] Verdict checkDiscards(const Step& step) const
    {
        Verdict verdict;
        step.forEachWritten<Discard>([&](const Discard& write) {
            const auto view = step.machine().view();
            if (view.epoch >= m_view && view.contains(step.node())
                && write.first <= m_newest.index) {
                verdict =
                    fmt::format("{}, a member of view {}, discards write {} of view {}, "
                                "which was acknowledged",
                                nameOf(step.node()), view.epoch, m_newest.index, m_newest.epoch);
            }
        });
        return verdict;
    }

    static bool isOnDisk(const Step& step, NodeId node, const Token& write)
    {
        const auto* disk = step.diskOf(node);
        const auto* entry = disk != nullptr ? disk->at(write.index) : nullptr;
        return disk != nullptr
            && (write.index < disk->logStart || (entry != nullptr && entry->epoch == write.epoch));
    }

    /// Checks that the write has `minCopies` copies. Nodes outside the view count too, because the
    /// head of a chain may respond in a smaller view than the one that has committed the write.
    static Verdict hasMinCopies(const Step& step, const Acknowledgements::Write& write)
    {
        const auto needed = minCopiesOf(step.parameters());
        std::uint32_t copies = 1;
        for (NodeId node(1); copies < needed && node.value <= step.parameters().nodes;
             ++node.value) {
            if (node != step.node()
                && (isOnDisk(step, node, write.position) || step.isReplaced(node))) {
                ++copies;
            }
        }
        if (copies >= needed) {
            return std::nullopt;
        }
        return fmt::format("{} acknowledges write {} of view {} when it is on {} other disks, and "
                           "{} were promised: {}",
                           nameOf(step.node()), write.position.index, write.position.epoch,
                           copies - 1, needed - 1, "its view has too few backups");
    }

    /// Checks that enough other members have the write on disk. The node's own disk needs no check,
    /// because the reply leaves only after the write is on it.
    static Verdict isSafe(const Step& step, const Acknowledgements::Write& write)
    {
        const auto& parameters = step.parameters();
        std::size_t have = 0;
        std::size_t others = 0;
        NodeId lacking{};
        for (const auto node : step.machine().view().members) {
            if (node == step.node()) {
                continue;
            }
            ++others;
            const bool has = isOnDisk(step, node, write.position);
            // A member whose disk was replaced counts too, because its old disk may have had the
            // write.
            have += has || step.isReplaced(node) ? 1 : 0;
            lacking = has ? lacking : node;
        }
        auto needed = others;
        if (isSemiSync(parameters)) {
            needed =
                parameters.fallBack ? std::min<std::size_t>(others, parameters.k) : parameters.k;
        } else if (parameters.strategy == Strategy::PrimaryBackup
                   && parameters.acknowledge == Acknowledge::Async) {
            needed = 0;
        }
        if (have >= needed) {
            return isSynchronous(parameters) ? hasMinCopies(step, write) : std::nullopt;
        }
        return fmt::format("{} acknowledges write {} of view {} when it is on {} other disks, and "
                           "{} were promised: {}",
                           nameOf(step.node()), write.position.index, write.position.epoch, have,
                           needed,
                           lacking ? nameOf(lacking) + " has not written it down"
                                   : "its view has too few backups");
    }

    Acknowledgements m_acknowledgements;
    PerPlace<Epoch> m_epochs;
    Token m_newest; ///< the newest acknowledged write
    Epoch m_view = 0; ///< the newest view in which a write was acknowledged
    FailoverLosses m_losses; ///< only for async and semiSync, which may lose writes
    bool m_isQuorum = false;
};

/// Checks that the monitor promotes the most up-to-date backup among those that responded.
class FreshestBackupIsPromoted
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        if (!step.hasStrategy(Strategy::PrimaryBackup) || !step.machine().isMonitor()) {
            return std::nullopt;
        }
        const auto& watch = *step.machine().monitorState();
        const auto front = step.machine().view().front();
        const bool changed = m_front && m_front != front;
        m_front = front;
        const auto chosen = watch.candidates.find(front);
        if (!changed || step.restarted() || chosen == watch.candidates.end()) {
            return std::nullopt;
        }
        for (const auto& [node, last] : watch.candidates) {
            if (last > chosen->second) {
                return fmt::format("{} becomes the primary with writes up to number {}, although "
                                   "{} has them up to {}",
                                   nameOf(front), chosen->second.index, nameOf(node), last.index);
            }
        }
        return std::nullopt;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_front); }

private:
    NodeId m_front;
};

} // namespace

void addServingInvariants(std::vector<std::unique_ptr<node::Invariant>>& list)
{
    addInvariant<OneUnfencedPrimary>(
        list, "one unfenced primary",
        "Once a node has responded in a new view, no primary or chain node responds in a role that "
        "it has lost. When a chain grows, its old tail may serve reads until the new tail does.",
        "Gray and Cheriton, Leases, SOSP 1989; van Renesse and Schneider 2004, section 2");
    using Witness = node::HostedLossWitness<NothingAcknowledgedIsLost>;
    list.push_back(std::make_unique<Witness>(
        node::InvariantCard{"no acknowledged write is lost",
                            "A write is acknowledged only when the required number of disks have "
                            "it. With sync and in a chain, the next primary has it too, and no "
                            "member discards it. With async and semiSync, a failover can lose it.",
                            "Alsberg and Day 1976; van Renesse and Schneider 2004, section 3"}));
    addInvariant<FreshestBackupIsPromoted>(
        list, "the least lag is promoted",
        "The most up-to-date backup that responded becomes the primary.",
        "MySQL and PostgreSQL manuals, on failover");
}

} // namespace lightcone::protocols::replication

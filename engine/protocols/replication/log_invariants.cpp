#include "engine/protocols/replication/ledger.h"

#include <algorithm>

// Invariants of the log: one history in each view, prefixes along the chain, and reported losses.
namespace lightcone::protocols::replication {
namespace {

/// Checks that a view and an index identify the same write, with the same predecessor, on all
/// disks.
class OneHistory
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        Verdict verdict;
        if (step.hasStrategy(Strategy::Quorum)
            || !(step.hasStrategy(Strategy::Chain) || step.hasStrategy(Strategy::PrimaryBackup))) {
            return verdict;
        }
        if (step.restarted()) {
            forgetUnwritten(step);
        }
        step.forEachWritten<Append>([&](const Append& write) {
            for (std::size_t i = 0; i < write.entries.size() && !verdict; ++i) {
                verdict = checkEntry(step, write.first + i, write.entries[i]);
            }
        });
        while (m_known.size() > maxKnown) {
            m_known.erase(m_known.begin());
        }
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_known); }

private:
    struct FirstSeenEntry
    {
        Entry entry{};
        Epoch before = 0;
        NodeId by{}; ///< the first node that had the entry
    };

    /// Forgets the entries that the restarted node had created, but had not written to disk before
    /// its crash. No other node has seen these entries, and new writes reuse their indices.
    void forgetUnwritten(const Step& step)
    {
        const auto* disk = step.diskOf(step.node());
        std::erase_if(m_known, [&](const auto& each) {
            const auto& [place, known] = each;
            const auto* entry = disk->at(place.first);
            const bool written =
                place.first < disk->logStart || (entry != nullptr && entry->epoch == place.second);
            return known.by == step.node() && !written;
        });
    }

    Verdict checkEntry(const Step& step, Index index, const Entry& entry)
    {
        const auto before = step.machine().epochAt(index - 1);
        const auto [place, isNew] = m_known.emplace(std::pair(index, entry.epoch),
                                                    FirstSeenEntry{entry, before, step.node()});
        if (isNew) {
            return std::nullopt;
        }
        const auto& known = place->second;
        if (known.entry == entry && known.before == before) {
            return std::nullopt;
        }
        return fmt::format("{} has {} as write {} of view {}, where {} stood before",
                           nameOf(step.node()), textOf(entry), index, entry.epoch,
                           textOf(known.entry));
    }

    static constexpr std::size_t maxKnown = 8192;

    std::map<std::pair<Index, Epoch>, FirstSeenEntry> m_known;
};

/// The Update Propagation Invariant: the history of a server is a prefix of the history of every
/// server before it in the chain.
class PrefixesDownTheChain
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        if (!step.hasStrategy(Strategy::Chain) || step.machine().isMonitor()) {
            return std::nullopt;
        }
        const auto members = step.machine().view().members;
        const auto place = std::find(members.begin(), members.end(), step.node());
        if (place == members.end()) {
            return std::nullopt;
        }
        Verdict verdict;
        if (place + 1 != members.end()) {
            verdict = checkPrefix(step, step.node(), *(place + 1));
        }
        if (!verdict && place != members.begin()) {
            verdict = checkPrefix(step, *(place - 1), step.node());
        }
        return verdict;
    }

private:
    static Verdict checkPrefix(const Step& step, NodeId before, NodeId after)
    {
        const auto* first = step.machineOf(before);
        const auto* second = step.machineOf(after);
        if (first == nullptr || second == nullptr || first->epoch() != second->epoch()) {
            return std::nullopt;
        }
        const Token end{second->epochAt(second->lastIndex()), second->lastIndex()};
        if (first->containsToken(end)) {
            return std::nullopt;
        }
        return fmt::format("{}, which comes after {} in view {}, has write {} of view {}, which "
                           "the one before it has not",
                           nameOf(after), nameOf(before), second->epoch(), end.index, end.epoch);
    }
};

/// Checks the losses of async and semiSync. A write may be lost only if the new primary did not
/// have it, and the node that discards the write must report it.
class LossesAreReported
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        if (!step.hasStrategy(Strategy::PrimaryBackup) || step.machine().isMonitor()
            || step.parameters().acknowledge == Acknowledge::Sync) {
            return std::nullopt;
        }
        auto verdict = checkTakeover(step);
        step.forEachWritten<Discard>([&](const Discard& write) {
            verdict = verdict ? verdict : checkLoss(step, write.first, write.lost);
        });
        step.forEachWritten<Rebuild>([&](const Rebuild& write) {
            verdict = verdict ? verdict : checkLoss(step, 1, write.lost);
        });
        for (const auto& write : m_acknowledgements.observe(step).settled) {
            m_acknowledged.insert(write.position);
        }
        return verdict;
    }

    [[nodiscard]] auto remembered() const
    {
        return std::tie(m_acknowledgements, m_acknowledged, m_newest);
    }

private:
    /// Checks that a new primary has every write that it had acknowledged to the old primary.
    Verdict checkTakeover(const Step& step)
    {
        const auto& machine = step.machine();
        const auto view = machine.view();
        if (view.front() != step.node() || view.epoch <= m_newest.epoch) {
            return std::nullopt;
        }
        const auto before = std::exchange(m_newest, view);
        const auto* old = step.machineOf(before.front());
        if (old == nullptr || before.front() == step.node() || old->epoch() != before.epoch) {
            return std::nullopt;
        }
        const auto follower = old->followers().find(step.node());
        const auto match = follower == old->followers().end() ? 0 : follower->second.match;
        if (match == 0 || machine.containsToken({old->epochAt(match), match})) {
            return std::nullopt;
        }
        return fmt::format("{} takes over without write {}, which it had told {} that it has",
                           nameOf(step.node()), match, nameOf(before.front()));
    }

    Verdict checkLoss(const Step& step, Index first, const LostRanges& lost) const
    {
        const auto* primary = step.machineOf(m_newest.front());
        const auto* disk = step.diskOf(step.node());
        if (primary == nullptr || disk == nullptr) {
            return std::nullopt;
        }
        // Check against all losses that the node has reported, because its disk may still hold
        // entries that an earlier step has discarded.
        const auto& reported = step.machine().lost();
        const auto isReported = [&](const Token& place) {
            const auto range = reported.find(place.epoch);
            return range != reported.end() && range->second.first <= place.index
                && place.index <= range->second.last;
        };
        for (auto index = std::max(first, disk->logStart); index <= disk->last(); ++index) {
            const Token place{disk->at(index)->epoch, index};
            const bool gone =
                !step.machine().containsToken(place) && !primary->containsToken(place);
            if (gone && m_acknowledged.contains(place) && !isReported(place)) {
                return fmt::format("{} throws away write {} of view {}, which was acknowledged, "
                                   "and does not report it",
                                   nameOf(step.node()), index, place.epoch);
            }
        }
        for (const auto& [epoch, range] : lost) {
            for (auto index = range.first; index <= range.last; ++index) {
                if (primary->view().epoch == m_newest.epoch
                    && primary->containsToken({epoch, index})) {
                    return fmt::format("{} reports write {} of view {} as lost, which {} has",
                                       nameOf(step.node()), index, epoch, nameOf(m_newest.front()));
                }
            }
        }
        return std::nullopt;
    }

    Acknowledgements m_acknowledgements;
    boost::container::flat_set<Token> m_acknowledged;
    View m_newest; ///< the newest view that its primary has installed
};

} // namespace

void addLogInvariants(std::vector<std::unique_ptr<node::Invariant>>& list)
{
    addInvariant<OneHistory>(list, "one history",
                             "If two logs have a write with the same view and number, they are "
                             "identical up to that write.",
                             "Alsberg and Day 1976; Ongaro and Ousterhout 2014, log matching");
    addInvariant<PrefixesDownTheChain>(
        list, "prefixes down the chain",
        "The log of each node in the chain is a prefix of its predecessor's log.",
        "van Renesse and Schneider 2004, section 3, Update Propagation Invariant");
    addInvariant<LossesAreReported>(
        list, "losses are reported",
        "With async and semiSync, a new primary has every write that it acknowledged to the old "
        "one. A node that discards an acknowledged write reports it.",
        "Gray, Helland, O'Neil and Shasha 1996");
}

} // namespace lightcone::protocols::replication

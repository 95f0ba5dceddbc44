#include "engine/protocols/paxos/ledger.h"

#include <algorithm>
#include <memory>

// These invariants check that each learned value was really chosen, never changes, and is the same
// on all nodes, and that all nodes execute the values in the same order.
namespace lightcone::protocols::paxos {
namespace {

/// Checks that a node learns only values that a quorum has accepted. The check runs as soon as a
/// node learns a value, and stops for that slot once the value is on a learner's own disk.
class LearnedMeansChosen
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        Verdict verdict;
        if (!step.there()) {
            return verdict;
        }
        m_learned[step.place()].observe(
            step,
            [&](const LearnedSlots::Item& item) {
                const auto* known = m_known.at(item.slot);
                if (!verdict && (known == nullptr || !*known)) {
                    verdict = checkLearned(step, item);
                }
            },
            [&](const LearnedSlots::Item& item) {
                if (auto* known = m_known.findOrCreate(item.slot)) {
                    *known = true;
                }
            });
        m_known.trim(step);
        return verdict;
    }

    /// Adds the checker's state to a fingerprint. The topology is left out, because it never
    /// changes.
    void addTo(Hasher& hasher) const { node::addFingerprint(hasher, m_learned, m_known); }

private:
    Verdict checkLearned(const Step& step, const LearnedSlots::Item& item)
    {
        if (!m_topology) {
            auto parameters = step.machine().parameters();
            parameters.mistake = Mistake::None;
            m_topology = std::make_shared<const Topology>(parameters);
        }
        NodeSet holders;
        for (const auto acceptor : m_topology->acceptors) {
            const bool own = acceptor == step.node();
            const auto* disk = step.diskOf(acceptor);
            const auto* entry = own ? step.machine().entryAt(item.slot)
                : disk != nullptr   ? disk->at(item.slot)
                                    : nullptr;
            const bool discarded = disk != nullptr && item.slot < disk->logStart;
            if (discarded || step.isReplaced(acceptor)
                || (entry != nullptr && sameValue(*entry, item.entry))) {
                holders.insert(acceptor);
            }
        }
        if (m_topology->quorums.isPhase2Quorum(holders)) {
            return std::nullopt;
        }
        std::string who;
        for (const auto holder : holders) {
            who += (who.empty() ? "" : ", ") + nameOf(holder);
        }
        return fmt::format("{} takes {} for chosen in slot {}, which is accepted on the disks of "
                           "{} only",
                           nameOf(step.node()), textOf(item.entry), item.slot,
                           who.empty() ? "nobody" : who);
    }

    std::shared_ptr<const Topology> m_topology;
    PerPlace<LearnedSlots> m_learned;
    BySlot<bool> m_known;
};

/// Checks P2b, which implies P2: once a value is chosen, every higher-numbered proposal has that
/// value.
class ChosenStaysChosen
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        Verdict verdict;
        if (!step.there()) {
            return verdict;
        }
        if (step.restarted()) {
            forgetUnsent(step);
        }
        m_learned[step.place()].observe(
            step, [](const LearnedSlots::Item&) { },
            [&](const LearnedSlots::Item& item) {
                auto* slot = m_slots.findOrCreate(item.slot);
                if (slot == nullptr || slot->chosen.ballot != 0) {
                    return;
                }
                slot->chosen = item.entry;
                for (const auto& [who, entry] : slot->issued) {
                    if (!verdict && hasLeft(step, who, item.slot, entry)) {
                        verdict = compare(item.slot, *slot, who, entry);
                    }
                }
                slot->issued.clear();
            });
        step.forEachSent<Accept>([&](NodeId, const Accept& message) {
            for (std::size_t i = 0; i < message.entries.size() && !verdict; ++i) {
                verdict = onIssued(step.node(), message.first + i, message.entries[i]);
            }
        });
        m_slots.trim(step);
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_learned, m_slots); }

private:
    struct SlotState
    {
        Entry chosen{};
        /// The newest proposal of each ballot, while the slot is open.
        std::vector<std::pair<NodeId, Entry>> issued{};
    };

    Verdict onIssued(NodeId who, Slot slot, const Entry& entry)
    {
        auto* state = m_slots.findOrCreate(slot);
        if (state == nullptr) {
            return std::nullopt;
        }
        if (state->chosen.ballot != 0) {
            return compare(slot, *state, who, entry);
        }
        auto& issued = state->issued;
        const auto known = std::find_if(issued.begin(), issued.end(), [&](const auto& each) {
            return each.second.ballot == entry.ballot && each.first == who;
        });
        if (known == issued.end()) {
            issued.emplace_back(who, entry);
        } else {
            known->second = entry; // A crash lost the earlier proposal together with its ballot.
        }
        return std::nullopt;
    }

    /// Forgets the proposals that the restarted node issued but never sent before its crash.
    /// Otherwise hasLeft() would report them as sent once the node writes a later vote for the same
    /// slot.
    void forgetUnsent(const Step& step)
    {
        m_slots.forEach([&](Slot slot, SlotState& state) {
            std::erase_if(state.issued, [&](const auto& each) {
                return each.first == step.node() && !hasLeft(step, each.first, slot, each.second);
            });
        });
    }

    /// Returns true if the proposal has been sent. A proposer that is also an acceptor sends only
    /// after its own vote is on disk, so a crash can discard the proposal.
    static bool hasLeft(const Step& step, NodeId who, Slot slot, const Entry& entry)
    {
        const auto* machine = step.machineOf(who);
        const auto* disk = step.diskOf(who);
        if (machine == nullptr || disk == nullptr || !machine->topology().acceptors.contains(who)) {
            return true;
        }
        const auto* kept = disk->at(slot);
        return slot < disk->logStart || (kept != nullptr && kept->ballot >= entry.ballot);
    }

    static Verdict compare(Slot slot, const SlotState& state, NodeId who, const Entry& entry)
    {
        if (entry.ballot <= state.chosen.ballot || sameValue(entry, state.chosen)) {
            return std::nullopt;
        }
        return fmt::format("{} proposes {} in slot {} with ballot {}, where {} was chosen with "
                           "ballot {}",
                           nameOf(who), textOf(entry), slot, entry.ballot, textOf(state.chosen),
                           state.chosen.ballot);
    }

    PerPlace<LearnedSlots> m_learned;
    BySlot<SlotState> m_slots;
};

class Agreement
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        Verdict verdict;
        if (!step.there()) {
            return verdict;
        }
        m_learned[step.place()].observe(
            step, [](const LearnedSlots::Item&) { },
            [&](const LearnedSlots::Item& item) {
                auto* known = m_slots.findOrCreate(item.slot);
                if (known == nullptr) {
                    return;
                }
                if (!known->by) {
                    *known = {step.node(), item.entry};
                } else if (!sameValue(known->entry, item.entry) && !verdict) {
                    verdict = fmt::format("in slot {} {} has learned {} and {} has learned {}",
                                          item.slot, nameOf(known->by), textOf(known->entry),
                                          nameOf(step.node()), textOf(item.entry));
                }
            });
        m_slots.trim(step);
        return verdict;
    }

    void afterGap() { m_learned = {}; }
    [[nodiscard]] auto remembered() const { return std::tie(m_learned, m_slots); }

private:
    struct LearnedValue
    {
        NodeId by{};
        Entry entry{};
    };

    PerPlace<LearnedSlots> m_learned;
    BySlot<LearnedValue> m_slots;
};

class StateMachineSafety
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        Verdict verdict;
        if (!step.there()) {
            return verdict;
        }
        const auto& machine = step.machine();
        if (machine.lastApplied() > machine.chosenIndex()) {
            return fmt::format("{} has executed up to slot {}, and knows what was chosen up to {}",
                               nameOf(step.node()), machine.lastApplied(), machine.chosenIndex());
        }
        auto& applied = m_applied[step.place()];
        if (step.restarted()) {
            applied = machine.snapshot() ? machine.snapshot()->last : 0;
        }
        for (auto slot = std::max(applied + 1, machine.logStart());
             slot <= machine.lastApplied() && !verdict; ++slot) {
            verdict = execute(step, slot);
        }
        applied = machine.lastApplied();
        m_slots.trim(step);
        return verdict;
    }

    void afterGap() { m_applied = {}; }
    [[nodiscard]] auto remembered() const { return std::tie(m_applied, m_slots); }

private:
    /// Compares the executed entry with the first execution of that slot. An entry that a crash of
    /// this node could still undo does not count as the first execution.
    Verdict execute(const Step& step, Slot slot)
    {
        const auto* entry = step.machine().entryAt(slot);
        const auto* kept = step.disk().at(slot);
        auto* first = m_slots.findOrCreate(slot);
        if (entry == nullptr || first == nullptr) {
            return std::nullopt;
        }
        if (first->ballot != 0 && !sameValue(*first, *entry)) {
            return fmt::format("{} executes {} in slot {}, where {} was executed before",
                               nameOf(step.node()), textOf(*entry), slot, textOf(*first));
        }
        if (first->ballot == 0 && kept != nullptr && sameValue(*kept, *entry)) {
            *first = *entry;
        }
        return std::nullopt;
    }

    PerPlace<Slot> m_applied;
    BySlot<Entry> m_slots;
};

} // namespace

void addChoiceInvariants(std::vector<std::unique_ptr<node::Invariant>>& list)
{
    addInvariant<LearnedMeansChosen>(
        list, "learned means chosen",
        "A node learns a value only if it is on the disks of a quorum.",
        "Paxos Made Simple, §2.1 and §2.3");
    addInvariant<ChosenStaysChosen>(
        list, "a chosen value stays chosen",
        "Once a value is chosen, every higher ballot proposes that value.",
        "Paxos Made Simple, §2.2, P2b");
    addInvariant<Agreement>(list, "agreement",
                            "No two nodes ever learn different values for the same slot.",
                            "Paxos Made Simple, §2.1 and §3");
    addInvariant<StateMachineSafety>(
        list, "state machine safety",
        "All nodes execute the same commands in the same order, without skipping a slot.",
        "Paxos Made Simple, §3");
}

} // namespace lightcone::protocols::paxos

#pragma once

#include "engine/node/gap_tolerant.h"
#include "engine/node/step.h"
#include "engine/protocols/paxos/paxos.h"

#include <deque>
#include <string>
#include <utility>
#include <vector>

/// Helpers that the invariants share, to read a step and to remember earlier steps.
namespace lightcone::protocols::paxos {

using node::PerPlace;
using node::Verdict;
using Step = node::Step<Paxos>;

/// Stores one item for each slot. trim() removes the slots that all nodes have discarded.
template <class T>
class BySlot
{
public:
    /// Returns nullptr if the slot was removed or has no item yet.
    [[nodiscard]] const T* at(Slot slot) const
    {
        return slot >= m_start && slot < m_start + m_each.size() ? &m_each[slot - m_start]
                                                                 : nullptr;
    }

    /// Returns nullptr if the slot was already removed.
    T* findOrCreate(Slot slot)
    {
        if (slot < m_start) {
            return nullptr;
        }
        if (slot >= m_start + m_each.size()) {
            m_each.resize(slot + 1 - m_start);
        }
        return &m_each[slot - m_start];
    }

    /// Calls function(slot, item) for each stored slot.
    template <class Function>
    void forEach(Function function)
    {
        for (std::size_t i = 0; i < m_each.size(); ++i) {
            function(m_start + i, m_each[i]);
        }
    }

    void trim(const Step& step)
    {
        if (m_each.size() < m_trimAt) {
            return;
        }
        auto oldest = m_start + m_each.size();
        for (const auto& sight : step.nodes()) {
            const auto* machine = step.machineOf(sight.id);
            oldest = machine != nullptr ? std::min<Slot>(oldest, machine->logStart()) : oldest;
        }
        while (m_start < oldest) {
            m_each.pop_front();
            ++m_start;
        }
        m_trimAt = 2 * m_each.size() + 1024;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_each, m_start, m_trimAt); }

private:
    std::deque<T> m_each;
    Slot m_start = 1;
    std::size_t m_trimAt = 1024;
};

/// Tracks the slots that a node learns, and when they become settled: on its disk as well as in its
/// memory. A node may count its own vote before its disk has the vote, because no message leaves
/// the node earlier. A crash then undoes what the node has learned.
class LearnedSlots
{
public:
    struct Item
    {
        Slot slot = 0;
        Entry entry{};
    };

    /// Calls learned(item) for each new slot, then settled(item) for each slot that is settled now.
    template <class Learned, class Settled>
    void observe(const Step& step, Learned learned, Settled settled)
    {
        if (step.restarted()) {
            m_waiting.clear();
            m_ahead.clear();
            m_seen = 0;
        }
        const auto& machine = step.machine();
        for (auto slot = std::max(m_seen + 1, machine.logStart()); slot <= machine.chosenIndex();
             ++slot) {
            if (!m_ahead.contains(slot)) {
                addLearned(machine, slot, learned);
            }
        }
        m_seen = machine.chosenIndex();
        for (const auto slot : machine.chosenAhead()) {
            if (!m_ahead.contains(slot)) {
                addLearned(machine, slot, learned);
            }
        }
        if (m_ahead != machine.chosenAhead()) {
            m_ahead = machine.chosenAhead();
        }
        std::erase_if(m_waiting, [&](const Item& item) {
            const bool isSettled = isOnDisk(step, item);
            if (isSettled) {
                settled(item);
            }
            return isSettled;
        });
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_seen, m_ahead, m_waiting); }

private:
    template <class Learned>
    void addLearned(const Paxos& machine, Slot slot, Learned learned)
    {
        if (const auto* entry = machine.entryAt(slot)) {
            m_waiting.push_back({slot, *entry});
            learned(m_waiting.back());
        }
    }

    static bool isOnDisk(const Step& step, const Item& item);

    Slot m_seen = 0;
    boost::container::flat_set<Slot> m_ahead;
    std::vector<Item> m_waiting;
};

/// Returns a name such as "n1", for violation messages.
std::string nameOf(NodeId node);

/// Returns a text such as "put x=1", for violation messages.
std::string textOf(const Entry& entry);

// These functions add the invariants of proposals, of chosen values, and of replies to clients.
void addProposalInvariants(std::vector<std::unique_ptr<node::Invariant>>& list);
void addChoiceInvariants(std::vector<std::unique_ptr<node::Invariant>>& list);
void addReadInvariants(std::vector<std::unique_ptr<node::Invariant>>& list);

template <class Checker>
void addInvariant(std::vector<std::unique_ptr<node::Invariant>>& list, std::string name,
                  std::string text, std::string source)
{
    list.push_back(
        node::makeInvariant<Checker>({std::move(name), std::move(text), std::move(source)}));
}

} // namespace lightcone::protocols::paxos

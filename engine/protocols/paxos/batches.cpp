#include "engine/kv/batch.h"
#include "engine/protocols/paxos/paxos.h"

#include <algorithm>
#include <utility>

// One Accept carries the proposals of several consecutive slots. Such a batch is equivalent to one
// Accept for each slot, but needs fewer messages and disk writes.
namespace lightcone::protocols::paxos {

/// Assigns slots to waiting commands, and returns the proposals for these slots. The window (α in
/// §3) limits how far proposals run ahead of the chosen slots. All open slots together may hold
/// only as many bytes as one batch, because a promise must report them in one message.
Slots Paxos::takeNextBatch()
{
    auto next = std::ranges::find(m_wants, Slot{0}, &Want::slot);
    if (next == m_wants.end() || m_nextSlot - m_chosenIndex > parameters().window) {
        return {};
    }
    kv::Batch open(parameters().window);
    for (auto slot = m_chosenIndex + 1; slot < m_nextSlot; ++slot) {
        const auto* entry = entryAt(slot);
        if (!open.add(entry == nullptr ? 0 : kv::bytesOf(entry->command))) {
            return {};
        }
    }
    Slots batch;
    while (next != m_wants.end() && batch.size() < parameters().maxBatch
           && open.add(kv::bytesOf(next->command))) {
        next->slot = m_nextSlot++;
        batch.push_back(Entry{m_ballot, next->request, next->command});
        ++next;
    }
    return batch;
}

/// Resends the proposals below the slot `end` that the acceptor has not accepted.
void Paxos::resendInBatches(NodeId acceptor, Slot end, Out& out) const
{
    Slots batch;
    kv::Batch room(parameters().maxBatch);
    Slot begin = 0;
    const auto flush = [&] {
        if (!batch.empty()) {
            out.applies("repeatsProposal", acceptor, begin);
            sendAccept({acceptor}, {}, begin, std::exchange(batch, {}), out);
        }
    };
    for (const auto& [slot, tally] : m_tallies) {
        if (slot >= end || !isAwaitingAccepted(acceptor, slot, tally)) {
            continue;
        }
        const auto* entry = entryAt(slot);
        const auto bytes = kv::bytesOf(entry->command);
        if (batch.empty() || slot != begin + batch.size() || !room.add(bytes)) {
            flush();
            begin = slot;
            room = kv::Batch(parameters().maxBatch);
            room.add(bytes);
        }
        batch.push_back(*entry);
    }
    flush();
}

} // namespace lightcone::protocols::paxos

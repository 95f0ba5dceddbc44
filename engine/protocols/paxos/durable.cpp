#include "engine/protocols/paxos/durable.h"

#include "engine/kv/image.h"

#include <algorithm>
#include <utility>

namespace lightcone::protocols::paxos {
namespace {

void perform(Durable& disk, const Pledge& write)
{
    disk.ballot = std::max(disk.ballot, write.ballot);
}

void perform(Durable& disk, const Vote& write)
{
    const LogRef place{disk.log, disk.logStart};
    for (std::size_t i = 0; i < write.entries.size(); ++i) {
        disk.ballot = std::max(disk.ballot, write.entries[i].ballot);
        place.put(write.first + i, write.entries[i]);
    }
    disk.chosen = std::max(disk.chosen, write.chosen);
}

void perform(Durable& disk, const Lesson& write)
{
    const LogRef place{disk.log, disk.logStart};
    for (std::size_t i = 0; i < write.entries.size(); ++i) {
        place.putChosen(write.first + i, write.entries[i]);
    }
    disk.chosen = std::max(disk.chosen, write.chosen);
}

void perform(Durable& disk, const SaveSnapshot& write)
{
    disk.snapshot = write.snapshot;
    LogRef{disk.log, disk.logStart}.discardUpTo(write.keepAfter);
    disk.chosen = std::max(disk.chosen, write.snapshot->last);
}

} // namespace

void Durable::apply(const Write& write)
{
    std::visit([this](const auto& held) { perform(*this, held); }, write);
}

bool Durable::isLargeCompaction(const Write& write)
{
    const auto* save = std::get_if<SaveSnapshot>(&write);
    // Only a node's own snapshot is a mere compaction. A snapshot from another node must always be
    // written, because it covers slots that this log does not have. Such a snapshot is recognised
    // by keepAfter being its last slot.
    return save != nullptr && save->snapshot && save->keepAfter < save->snapshot->last
        && kv::isLarge(save->snapshot->store);
}

void LogRef::put(Slot slot, const Entry& entry) const
{
    if (slot < logStart) {
        return;
    }
    while (last() + 1 < slot) {
        log.push_back(Entry{});
    }
    if (slot == last() + 1) {
        log.push_back(entry);
    } else {
        log.set(slot - logStart, entry);
    }
}

void LogRef::putChosen(Slot slot, const Entry& entry) const
{
    const auto* mine = at(slot);
    const bool same = mine != nullptr && sameValue(*mine, entry);
    if (!same || mine->ballot < entry.ballot) {
        put(slot, entry);
    }
}

void LogRef::discardUpTo(Slot slot) const
{
    if (slot < logStart) {
        return;
    }
    log.dropFront(std::min<std::size_t>(log.size(), slot + 1 - logStart));
    logStart = slot + 1;
}

} // namespace lightcone::protocols::paxos

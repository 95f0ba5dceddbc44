#include "engine/analysis/checkers/linearizability/visited_set.h"

#include <utility>

namespace lightcone::analysis::checkers {

/// The position of the fingerprint, or the empty slot for it.
std::size_t VisitedSet::slotOf(const Shard& part, const Fingerprint& fingerprint)
{
    const auto mask = part.slots.size() - 1;
    auto place = static_cast<std::size_t>(fingerprint.low) & mask;
    while (part.slots[place] != Fingerprint{} && part.slots[place] != fingerprint) {
        place = (place + 1) & mask;
    }
    return place;
}

/// Returns false if that would take too much memory.
bool VisitedSet::grow(Shard& part)
{
    constexpr std::size_t fewest = 8;
    Shard larger;
    const auto size = part.slots.empty() ? fewest : 2 * part.slots.size();
    const auto bytes = size * sizeof(Fingerprint);
    if (m_bytes + bytes > m_maxBytes) {
        return false;
    }
    larger.slots.resize(size);
    larger.used = part.used;
    for (const auto& known : part.slots) {
        if (known != Fingerprint{}) {
            larger.slots[slotOf(larger, known)] = known;
        }
    }
    m_bytes += bytes - part.slots.size() * sizeof(Fingerprint);
    part = std::move(larger);
    return true;
}

VisitedSet::AddResult VisitedSet::add(Fingerprint fingerprint)
{
    fingerprint.low |= fingerprint == Fingerprint{} ? 1U : 0U;
    auto& part = m_shards[static_cast<std::size_t>(fingerprint.high >> 60U)];
    if (part.slots.empty() && !grow(part)) {
        return AddResult::Full;
    }
    auto place = slotOf(part, fingerprint);
    if (part.slots[place] == fingerprint) {
        return AddResult::Known;
    }
    // The set is fast up to three quarters full, and slow above fifteen sixteenths.
    if (4 * (part.used + 1) > 3 * part.slots.size()) {
        if (grow(part)) {
            place = slotOf(part, fingerprint);
        } else if (16 * (part.used + 1) > 15 * part.slots.size()) {
            return AddResult::Full;
        }
    }
    part.slots[place] = fingerprint;
    ++part.used;
    return AddResult::New;
}

} // namespace lightcone::analysis::checkers

#include "engine/analysis/checkers/linearizability/visited_set.h"

#include <utility>

namespace lightcone::analysis::checkers {

/// Returns the slot that holds the fingerprint, or else the empty slot where it belongs.
std::size_t VisitedSet::slotOf(const Shard& part, const Fingerprint& fingerprint)
{
    const auto mask = part.slots.size() - 1;
    auto place = static_cast<std::size_t>(fingerprint.low) & mask;
    while (part.slots[place] != Fingerprint{} && part.slots[place] != fingerprint) {
        place = (place + 1) & mask;
    }
    return place;
}

/// Doubles the shard's capacity. Returns false if that would exceed the memory limit.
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
    // Grow when the shard is 3/4 full. If there is no memory for that, fill it up to 15/16, beyond
    // which lookups become slow.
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

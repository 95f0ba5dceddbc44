#include "engine/kv/entries.h"

#include <algorithm>

namespace lightcone::kv {

namespace {

constexpr std::size_t maxInLeaf = 64;

/// Returns the key's first 8 bytes as a big-endian integer. A shorter key is padded with zeros, so
/// different keys can have the same prefix.
std::uint64_t prefixOf(std::string_view key)
{
    constexpr std::size_t length = sizeof(std::uint64_t);
    std::uint64_t prefix = 0;
    for (std::size_t i = 0; i < std::min(length, key.size()); ++i) {
        prefix |= std::uint64_t{static_cast<unsigned char>(key[i])} << (8 * (length - 1 - i));
    }
    return prefix;
}

/// Returns how many of the sorted keys are less than or equal to `key`. Calls keyAt(i) only if the
/// prefixes are equal.
template <class Prefixes, class KeyAt>
std::size_t countUpTo(std::string_view key, std::uint64_t prefix, const Prefixes& prefixes,
                      KeyAt keyAt)
{
    const auto isUpTo = [&](std::size_t i) {
        return prefixes[i] == prefix ? std::string_view(keyAt(i)) <= key : prefixes[i] < prefix;
    };
    std::size_t count = 0;
    for (auto left = prefixes.size(); left > 0; left /= 2) {
        // This binary search is branchless, because the CPU could not predict the comparisons.
        count += static_cast<std::size_t>(isUpTo(count + left / 2)) * (left - left / 2);
    }
    return count;
}

template <class Sequence>
auto iteratorAt(Sequence& sequence, std::size_t index)
{
    return sequence.begin() + static_cast<std::ptrdiff_t>(index);
}

} // namespace

Entries::Position Entries::positionOf(std::string_view key) const
{
    if (empty()) {
        return {};
    }
    const auto prefix = prefixOf(key);
    const auto& leaves = m_shared->leaves;
    // This is a fast path for appending, because decoding a store inserts its keys in order.
    if (const auto& last = *leaves.back();
        last.prefixes.back() <= prefix && last.entries.back().first < key) {
        return {leaves.size() - 1, last.entries.size(), false};
    }
    const auto leavesUpTo = countUpTo(key, prefix, m_shared->prefixes, [&](std::size_t i) {
        return std::string_view(leaves[i]->entries.front().first);
    });
    if (leavesUpTo == 0) {
        return {};
    }
    const auto& leaf = *leaves[leavesUpTo - 1];
    const auto keyAt = [&](std::size_t i) { return std::string_view(leaf.entries[i].first); };
    const auto upTo = countUpTo(key, prefix, leaf.prefixes, keyAt);
    const bool found = leaf.prefixes[upTo - 1] == prefix && keyAt(upTo - 1) == key;
    return {leavesUpTo - 1, found ? upTo - 1 : upTo, found};
}

/// Returns the storage for writing, and copies it first if it is shared. The reference count is
/// read with acquire ordering, so a thread that has just released its reference has finished
/// reading.
Entries::Shared& Entries::own()
{
    if (!m_shared || m_shared->use_count() != 1) {
        m_shared = m_shared ? new Shared(*m_shared) : new Shared;
    }
    return *m_shared;
}

Entries::Leaf& Entries::own(std::size_t leaf)
{
    auto& held = own().leaves[leaf];
    if (held->use_count() != 1) {
        held = new Leaf(*held);
    }
    return *held;
}

const std::string* Entries::find(std::string_view key) const
{
    const auto place = positionOf(key);
    return place.found ? &m_shared->leaves[place.leaf]->entries[place.at].second : nullptr;
}

Entries::const_iterator Entries::from(std::string_view key) const
{
    const auto place = positionOf(key);
    if (empty() || place.at == m_shared->leaves[place.leaf]->entries.size()) {
        return {m_shared.get(), empty() ? 0 : place.leaf + 1};
    }
    const_iterator found(m_shared.get(), place.leaf);
    found.m_at = place.at;
    return found;
}

void Entries::insert_or_assign(const std::string& key, const std::string& value)
{
    auto place = positionOf(key);
    if (place.found) {
        auto& held = own(place.leaf).entries[place.at].second;
        m_shared->bytes += value.size() - held.size();
        held = value;
        return;
    }
    auto& shared = own();
    shared.bytes += key.size() + value.size();
    if (shared.leaves.empty()) {
        shared.leaves.emplace_back(new Leaf);
        shared.prefixes.emplace_back();
    }
    if (shared.leaves[place.leaf]->entries.size() == maxInLeaf) {
        place = split(place);
    }
    auto& leaf = own(place.leaf);
    leaf.entries.emplace(iteratorAt(leaf.entries, place.at), key, value);
    leaf.prefixes.insert(iteratorAt(leaf.prefixes, place.at), prefixOf(key));
    shared.prefixes[place.leaf] = leaf.prefixes.front();
    ++shared.size;
}

/// Makes room in a full leaf, and returns the new position.
Entries::Position Entries::split(Position place)
{
    auto& leaf = own(place.leaf);
    auto& shared = *m_shared;
    // When a key is appended at the very end, start a new leaf instead of halving the full leaf. So
    // keys that arrive in order fill each leaf completely.
    const bool last = place.at == maxInLeaf && place.leaf + 1 == shared.leaves.size();
    const auto half = last ? maxInLeaf : maxInLeaf / 2;
    boost::intrusive_ptr<Leaf> rest(new Leaf);
    rest->entries.assign(std::move_iterator(iteratorAt(leaf.entries, half)),
                         std::move_iterator(leaf.entries.end()));
    rest->prefixes.assign(iteratorAt(leaf.prefixes, half), leaf.prefixes.end());
    leaf.entries.resize(half);
    leaf.prefixes.resize(half);
    shared.prefixes.insert(iteratorAt(shared.prefixes, place.leaf + 1),
                           last ? 0 : rest->prefixes.front());
    shared.leaves.insert(iteratorAt(shared.leaves, place.leaf + 1), std::move(rest));
    return place.at > half || last ? Position{place.leaf + 1, place.at - half} : place;
}

bool Entries::erase(std::string_view key)
{
    const auto place = positionOf(key);
    if (!place.found) {
        return false;
    }
    auto& leaf = own(place.leaf);
    auto& shared = *m_shared;
    shared.bytes -= key.size() + leaf.entries[place.at].second.size();
    leaf.entries.erase(iteratorAt(leaf.entries, place.at));
    leaf.prefixes.erase(iteratorAt(leaf.prefixes, place.at));
    if (leaf.entries.empty()) {
        shared.leaves.erase(iteratorAt(shared.leaves, place.leaf));
        shared.prefixes.erase(iteratorAt(shared.prefixes, place.leaf));
    } else {
        shared.prefixes[place.leaf] = leaf.prefixes.front();
    }
    --shared.size;
    return true;
}

void Entries::listRuns(std::vector<describe::SharedRun>& runs) const
{
    runs.resize(m_shared ? m_shared->leaves.size() : 0);
    for (std::size_t i = 0; i < runs.size(); ++i) {
        const auto& entries = m_shared->leaves[i]->entries;
        runs[i] = {entries.data(), entries.size()};
    }
}

std::shared_ptr<const void> Entries::keepRun(std::size_t run) const
{
    return std::make_shared<boost::intrusive_ptr<Leaf>>(m_shared->leaves[run]);
}

bool operator==(const Entries& a, const Entries& b)
{
    return a.m_shared == b.m_shared
        || (a.size() == b.size() && std::equal(a.begin(), a.end(), b.begin()));
}

} // namespace lightcone::kv

#include "engine/kv/entries.h"

#include <algorithm>

namespace lightcone::kv {

namespace {

constexpr std::size_t mostInLeaf = 64;

/// The order of std::string. Most keys differ in their first bytes, where a loop is quicker than
/// the call of memcmp.
constexpr auto isBefore = [](std::string_view a, std::string_view b) {
    constexpr std::size_t few = 8;
    const auto common = std::min({a.size(), b.size(), few});
    for (std::size_t i = 0; i < common; ++i) {
        if (a[i] != b[i]) {
            return static_cast<unsigned char>(a[i]) < static_cast<unsigned char>(b[i]);
        }
    }
    return common < few ? a.size() < b.size() : a < b;
};

} // namespace

Entries::Position Entries::positionOf(std::string_view key) const
{
    if (empty()) {
        return {};
    }
    const auto& leaves = m_shared->leaves;
    // A store that is decoded gets its keys in order.
    if (const auto& last = leaves.back()->entries; isBefore(last.back().first, key)) {
        return {leaves.size() - 1, last.size(), false};
    }
    auto leaf = std::upper_bound(leaves.begin(), leaves.end(), key,
                                 [](std::string_view wanted, const auto& each) {
                                     return isBefore(wanted, each->entries.front().first);
                                 });
    leaf -= leaf == leaves.begin() ? 0 : 1;
    const auto& entries = (*leaf)->entries;
    const auto at = std::ranges::lower_bound(entries, key, isBefore, [](const value_type& each) {
        return std::string_view(each.first);
    });
    return {static_cast<std::size_t>(leaf - leaves.begin()),
            static_cast<std::size_t>(at - entries.begin()),
            at != entries.end() && at->first == key};
}

/// Returns the storage for writing, and copies it first if it is shared. The reference count is
/// read with acquire, so that other threads which have just released it have finished reading.
Entries::Shared& Entries::own()
{
    if (!m_shared || m_shared->use_count() != 1) {
        boost::intrusive_ptr<Shared> copy(new Shared);
        if (m_shared) {
            copy->leaves = m_shared->leaves;
            copy->size = m_shared->size;
            copy->bytes = m_shared->bytes;
        }
        m_shared = std::move(copy);
    }
    return *m_shared;
}

Entries::Leaf& Entries::own(std::size_t leaf)
{
    auto& held = own().leaves[leaf];
    if (held->use_count() != 1) {
        boost::intrusive_ptr<Leaf> copy(new Leaf);
        copy->entries = held->entries;
        held = std::move(copy);
    }
    return *held;
}

const std::string* Entries::find(std::string_view key) const
{
    const auto place = positionOf(key);
    return place.found ? &m_shared->leaves[place.leaf]->entries[place.at].second : nullptr;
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
    }
    auto* leaf = &own(place.leaf);
    if (leaf->entries.size() == mostInLeaf) {
        // Keys that arrive in order fill one leaf after the other.
        const bool last = place.at == mostInLeaf && place.leaf + 1 == shared.leaves.size();
        const auto half = last ? mostInLeaf : mostInLeaf / 2;
        boost::intrusive_ptr<Leaf> rest(new Leaf);
        const auto from = leaf->entries.begin() + static_cast<std::ptrdiff_t>(half);
        rest->entries.assign(std::move_iterator(from), std::move_iterator(leaf->entries.end()));
        leaf->entries.erase(from, leaf->entries.end());
        if (place.at > half || last) {
            place.at -= half;
            leaf = rest.get();
        }
        const auto behind = shared.leaves.begin() + static_cast<std::ptrdiff_t>(place.leaf) + 1;
        shared.leaves.insert(behind, std::move(rest));
    }
    leaf->entries.emplace(leaf->entries.begin() + static_cast<std::ptrdiff_t>(place.at), key,
                          value);
    ++shared.size;
}

bool Entries::erase(std::string_view key)
{
    const auto place = positionOf(key);
    if (!place.found) {
        return false;
    }
    auto& entries = own(place.leaf).entries;
    m_shared->bytes -= key.size() + entries[place.at].second.size();
    entries.erase(entries.begin() + static_cast<std::ptrdiff_t>(place.at));
    if (entries.empty()) {
        auto& leaves = m_shared->leaves;
        leaves.erase(leaves.begin() + static_cast<std::ptrdiff_t>(place.leaf));
    }
    --m_shared->size;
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

#pragma once

#include "engine/core/check.h"
#include "engine/describe/shared_run.h"

#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <memory>
#include <utility>
#include <vector>

namespace lightcone::kv {

/// An ordered copy-on-write map, like Entries but for any types. Use it for state that grows with
/// the number of keys: a recording encodes a whole std::map at each step, but only the changed
/// leaves of a SharedMap. A change invalidates all iterators and references.
template <class Key, class Mapped>
class SharedMap
{
public:
    using key_type = Key;
    using mapped_type = Mapped;
    using value_type = std::pair<Key, Mapped>;

private:
    static constexpr std::size_t maxInLeaf = 32;

    struct Leaf : boost::intrusive_ref_counter<Leaf>
    {
        std::vector<value_type> entries; ///< never empty
    };

    struct Root : boost::intrusive_ref_counter<Root>
    {
        std::vector<boost::intrusive_ptr<Leaf>> leaves;
        std::size_t size = 0;
    };

public:
    class const_iterator
    {
    public:
        using iterator_category = std::forward_iterator_tag;
        using value_type = SharedMap::value_type;
        using difference_type = std::ptrdiff_t;
        using pointer = const value_type*;
        using reference = const value_type&;

        const_iterator() = default;
        reference operator*() const { return m_root->leaves[m_leaf]->entries[m_index]; }
        pointer operator->() const { return &**this; }
        const_iterator& operator++()
        {
            if (++m_index == m_root->leaves[m_leaf]->entries.size()) {
                ++m_leaf;
                m_index = 0;
            }
            return *this;
        }
        const_iterator operator++(int)
        {
            auto before = *this;
            ++*this;
            return before;
        }
        friend bool operator==(const const_iterator&, const const_iterator&) = default;

    private:
        friend class SharedMap;
        const_iterator(const Root* root, std::size_t leaf, std::size_t index)
            : m_root(root)
            , m_leaf(leaf)
            , m_index(index)
        {
        }

        const Root* m_root = nullptr;
        std::size_t m_leaf = 0;
        std::size_t m_index = 0;
    };

    [[nodiscard]] const_iterator begin() const { return {m_root.get(), 0, 0}; }
    [[nodiscard]] const_iterator end() const { return {m_root.get(), leafCount(), 0}; }
    [[nodiscard]] std::size_t size() const { return m_root ? m_root->size : 0; }
    [[nodiscard]] bool empty() const { return size() == 0; }

    /// Returns the first entry whose key is not less than `key`, like lower_bound().
    [[nodiscard]] const_iterator from(const Key& key) const
    {
        if (empty() || m_root->leaves.back()->entries.back().first < key) {
            return end();
        }
        const auto& leaves = m_root->leaves;
        const auto leaf = std::partition_point(leaves.begin(), leaves.end(), [&](const auto& each) {
            return each->entries.back().first < key;
        });
        const auto& entries = (*leaf)->entries;
        const auto entry = std::partition_point(entries.begin(), entries.end(),
                                                [&](const auto& each) { return each.first < key; });
        return {m_root.get(), static_cast<std::size_t>(leaf - leaves.begin()),
                static_cast<std::size_t>(entry - entries.begin())};
    }

    [[nodiscard]] const_iterator find(const Key& key) const
    {
        const auto found = from(key);
        return found != end() && found->first == key ? found : end();
    }

    [[nodiscard]] bool contains(const Key& key) const { return find(key) != end(); }

    [[nodiscard]] const Mapped& at(const Key& key) const
    {
        const auto found = find(key);
        check(found != end(), "a key of the map");
        return found->second;
    }

    /// Returns the key's value, and inserts the key if it is missing. Always counts as a change. Do
    /// not keep the reference across a copy of the map.
    Mapped& operator[](const Key& key)
    {
        const auto found = from(key);
        if (found == end()) {
            return append(key);
        }
        return found->first == key ? ownLeaf(found.m_leaf)[found.m_index].second
                                   : insert(found.m_leaf, found.m_index, key);
    }

    // Named as in std::map, because engine/describe fills maps through this function.
    void insert_or_assign(const Key& key, Mapped mapped) { (*this)[key] = std::move(mapped); }

    void erase(const Key& key)
    {
        const auto found = find(key);
        if (found == end()) {
            return;
        }
        auto& entries = ownLeaf(found.m_leaf);
        entries.erase(nth(entries, found.m_index));
        if (entries.empty()) {
            m_root->leaves.erase(nth(m_root->leaves, found.m_leaf));
        }
        --m_root->size;
    }

    void clear() { m_root.reset(); }

    /// See describe::HasSharedRuns.
    void listRuns(std::vector<describe::SharedRun>& runs) const
    {
        runs.resize(leafCount());
        for (std::size_t i = 0; i < runs.size(); ++i) {
            const auto& entries = m_root->leaves[i]->entries;
            runs[i] = {entries.data(), entries.size()};
        }
    }
    [[nodiscard]] std::shared_ptr<const void> keepRun(std::size_t run) const
    {
        return std::make_shared<boost::intrusive_ptr<Leaf>>(m_root->leaves[run]);
    }

private:
    template <class T>
    static auto nth(std::vector<T>& list, std::size_t index)
    {
        return list.begin() + static_cast<std::ptrdiff_t>(index);
    }

    /// Returns the object for writing, and copies it first if it is shared.
    template <class T>
    static T& own(boost::intrusive_ptr<T>& held)
    {
        if (!held || held->use_count() != 1) {
            held = held ? new T(*held) : new T;
        }
        return *held;
    }

    std::vector<value_type>& ownLeaf(std::size_t leaf)
    {
        return own(own(m_root).leaves[leaf]).entries;
    }
    [[nodiscard]] std::size_t leafCount() const { return m_root ? m_root->leaves.size() : 0; }

    /// Adds a key that is greater than all others. Keys that arrive in order fill each leaf
    /// completely.
    Mapped& append(const Key& key)
    {
        auto& root = own(m_root);
        if (root.leaves.empty() || root.leaves.back()->entries.size() == maxInLeaf) {
            root.leaves.emplace_back();
        }
        ++root.size;
        return own(root.leaves.back()).entries.emplace_back(key, Mapped{}).second;
    }

    Mapped& insert(std::size_t leaf, std::size_t index, const Key& key)
    {
        auto* entries = &ownLeaf(leaf);
        if (entries->size() == maxInLeaf) {
            constexpr auto half = maxInLeaf / 2;
            auto& rest = own(*m_root->leaves.emplace(nth(m_root->leaves, leaf + 1))).entries;
            rest.assign(std::move_iterator(nth(*entries, half)),
                        std::move_iterator(entries->end()));
            entries->resize(half);
            if (index > half) {
                entries = &rest;
                index -= half;
            }
        }
        ++m_root->size;
        return entries->emplace(nth(*entries, index), key, Mapped{})->second;
    }

    boost::intrusive_ptr<Root> m_root;
};

} // namespace lightcone::kv

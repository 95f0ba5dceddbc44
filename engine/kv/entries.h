#pragma once

#include "engine/describe/shared_run.h"

#include <boost/container/small_vector.hpp>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>

#include <cstddef>
#include <cstdint>
#include <iterator>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace lightcone::kv {

/// An ordered copy-on-write map from string keys to string values. A copy costs one pointer, and a
/// change copies only the few entries near the changed entry. Copies must be cheap: a simulation is
/// copied for each snapshot and branch, and a real node keeps running while a copy of its data is
/// written to disk.
class Entries
{
public:
    using key_type = std::string;
    using mapped_type = std::string;
    using value_type = std::pair<std::string, std::string>;

private:
    /// The first eight bytes of a key as a number. Prefixes sort like their keys. A search compares
    /// prefixes first, because they are contiguous in memory.
    using Prefix = std::uint64_t;

    /// A group of consecutive entries. A leaf is never empty, and is small enough to copy quickly.
    struct Leaf : boost::intrusive_ref_counter<Leaf>
    {
        std::vector<value_type> entries;
        boost::container::small_vector<Prefix, 4> prefixes; ///< one for each entry
    };

    struct Shared : boost::intrusive_ref_counter<Shared>
    {
        std::vector<boost::intrusive_ptr<Leaf>> leaves;
        boost::container::small_vector<Prefix, 1> prefixes; ///< of each leaf's first entry
        std::size_t size = 0;
        std::size_t bytes = 0;
    };

public:
    class const_iterator
    {
    public:
        using iterator_category = std::forward_iterator_tag;
        using value_type = Entries::value_type;
        using difference_type = std::ptrdiff_t;
        using pointer = const value_type*;
        using reference = const value_type&;

        const_iterator() = default;
        reference operator*() const { return m_shared->leaves[m_leaf]->entries[m_at]; }
        pointer operator->() const { return &**this; }
        const_iterator& operator++()
        {
            if (++m_at == m_shared->leaves[m_leaf]->entries.size()) {
                ++m_leaf;
                m_at = 0;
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
        friend class Entries;
        const_iterator(const Shared* shared, std::size_t leaf)
            : m_shared(shared)
            , m_leaf(leaf)
        {
        }

        const Shared* m_shared = nullptr;
        std::size_t m_leaf = 0;
        std::size_t m_at = 0;
    };

    [[nodiscard]] const_iterator begin() const { return {m_shared.get(), 0}; }
    [[nodiscard]] const_iterator end() const
    {
        return {m_shared.get(), m_shared ? m_shared->leaves.size() : 0};
    }
    [[nodiscard]] std::size_t size() const { return m_shared ? m_shared->size : 0; }
    [[nodiscard]] bool empty() const { return size() == 0; }

    /// Returns the total length of all keys and values.
    [[nodiscard]] std::size_t bytes() const { return m_shared ? m_shared->bytes : 0; }

    /// Returns the key's value, or nullptr if the key is missing.
    [[nodiscard]] const std::string* find(std::string_view key) const;

    /// Returns the first entry whose key is not less than `key`, like lower_bound().
    [[nodiscard]] const_iterator from(std::string_view key) const;

    // Named as in std::map, because engine/describe fills maps through this function.
    void insert_or_assign(const std::string& key, const std::string& value);
    bool erase(std::string_view key);

    /// See describe::HasSharedRuns.
    void listRuns(std::vector<describe::SharedRun>& runs) const;
    [[nodiscard]] std::shared_ptr<const void> keepRun(std::size_t run) const;

    friend bool operator==(const Entries&, const Entries&);

private:
    /// The position of a key, or where it would be inserted.
    struct Position
    {
        std::size_t leaf = 0;
        std::size_t at = 0;
        bool found = false;
    };

    [[nodiscard]] Position positionOf(std::string_view key) const;
    Position split(Position);
    Shared& own();
    Leaf& own(std::size_t leaf);

    boost::intrusive_ptr<Shared> m_shared;
};

} // namespace lightcone::kv

#pragma once

#include "engine/analysis/checkers/transactions/anomaly.h"

#include <cstdint>
#include <limits>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::analysis::checkers {

enum class ObjectKind : std::uint8_t {
    Lists, ///< a write appends an element, and a read returns the whole list
    Registers, ///< a write replaces the value
};

/// A history of transactions. Keys and values are canonical texts, so equal values have equal
/// texts. No value is written to a key twice, so a value identifies its write.
class TransactionHistory
{
public:
    static constexpr std::uint32_t nobody = std::numeric_limits<std::uint32_t>::max();

    /// A value of a key. A version of a list is identified by its last element.
    struct Version
    {
        std::uint32_t key = 0;
        std::uint32_t writer = nobody;
        bool intermediate = false; ///< true if the same transaction wrote the key again
        std::string text{}; ///< empty before the first write
    };

    struct Key
    {
        std::string text;
        std::uint32_t initial = 0; ///< the version before the first write
        std::map<std::string, std::uint32_t, std::less<>> versions{};
    };

    struct Access
    {
        bool writes = false;
        std::uint32_t key = 0;
        std::uint32_t version = 0;
        std::uint32_t count = 0; ///< the number of values read
        std::size_t first = 0;
    };

    explicit TransactionHistory(ObjectKind objects)
        : m_objects(objects)
    {
    }

    /// Begins the next transaction. Subsequent calls of read() and write() add to it.
    void begin(const OperationInterval&);

    /// Adds a read. Empty `values` mean that the key had no value. Only the reads of successful
    /// transactions count.
    void read(std::string_view key, std::span<const std::string> values);

    /// Adds a write. Returns the transaction that wrote the same value to the key before, or
    /// `nobody`.
    std::uint32_t write(std::string_view key, std::string_view value);

    [[nodiscard]] ObjectKind objects() const { return m_objects; }
    [[nodiscard]] std::uint32_t size() const { return static_cast<std::uint32_t>(m_starts.size()); }
    [[nodiscard]] const std::vector<OperationInterval>& intervals() const { return m_intervals; }
    [[nodiscard]] const std::vector<Key>& keys() const { return m_keys; }
    [[nodiscard]] const std::vector<Version>& versions() const { return m_versions; }
    [[nodiscard]] std::span<const Access> accessesOf(std::uint32_t transaction) const;
    [[nodiscard]] std::span<const std::uint32_t> valuesOf(const Access& read) const
    {
        return std::span(m_values).subspan(read.first, read.count);
    }

    /// Formats the result of a read: "nil", "3" or "[1 2]". The middle of a long list is omitted.
    [[nodiscard]] std::string textOf(std::span<const std::uint32_t> values) const;

    /// Returns a text such as "r 3 [1 2], append 4 7".
    [[nodiscard]] std::string describe(std::uint32_t transaction) const;

private:
    std::uint32_t keyOf(std::string_view);
    std::uint32_t versionOf(std::uint32_t key, std::string_view value);

    ObjectKind m_objects;
    std::vector<OperationInterval> m_intervals;
    std::vector<std::size_t> m_starts; ///< each transaction's first index in m_accesses
    std::vector<Access> m_accesses;
    std::vector<std::uint32_t> m_values;
    std::vector<Key> m_keys;
    std::vector<std::uint32_t> m_newest; ///< by key: the version that was added last
    std::map<std::string, std::uint32_t, std::less<>> m_keyIndices;
    std::vector<Version> m_versions;
};

/// Returns the anomalies that the models forbid, as far as the history proves them (Kingsbury and
/// Alvaro 2020), simplest first. Runs in nearly linear time.
AnomalyReport checkIsolation(const TransactionHistory&, Isolation);

} // namespace lightcone::analysis::checkers

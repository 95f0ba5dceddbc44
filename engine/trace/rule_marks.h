#pragma once

#include "engine/core/bytes.h"
#include "engine/node/marks.h"
#include "engine/trace/append_only_array.h"

#include <array>
#include <functional>
#include <map>
#include <string>
#include <vector>

namespace lightcone::trace {

/// A rule that a step followed.
struct AppliedRule
{
    std::string_view name; ///< valid as long as the trace exists
    std::vector<node::RuleValue> values{};
};

/// Records which rules of the algorithm each step followed; see node::Marker::applies(). A mark
/// takes about 16 bytes. One thread adds; any thread may read at the same time.
class RuleMarks
{
public:
    /// Steps must not decrease.
    void add(EventId step, std::string_view rule, std::span<const node::RuleValue>);

    [[nodiscard]] std::uint64_t size() const { return m_entries.size(); }

    /// Returns the rules that the step followed, in the order in which it marked them. A rule can
    /// repeat.
    [[nodiscard]] std::vector<AppliedRule> appliedAt(EventId step) const;

    /// Returns the names of all rules that were marked.
    [[nodiscard]] std::vector<std::string_view> names() const;

    /// Returns how many steps up to and including `last` followed the rule.
    [[nodiscard]] std::uint64_t count(std::string_view rule, EventId last) const;

    /// Returns the step at `index`, from 0, among the steps that followed the rule; EventId {} if
    /// the index is out of range.
    [[nodiscard]] EventId nthStepOf(std::string_view rule, std::uint64_t index) const;

    /// Copies the marks of `from` up to and including `last` to this empty list.
    void copy(const RuleMarks& from, EventId last);

    /// Passes the marks up to and including `last` to the callback, in blocks that can be decoded
    /// independently.
    void encode(EventId last, const std::function<void(BytesView)>& block) const;

    /// Adds a block that encode() wrote. Returns false if the block is damaged.
    bool decode(BytesView);

    // Marks beyond maxCount, and marks of rules beyond maxRules, are dropped.
    static constexpr std::uint64_t maxCount = 33'000'000;
    static constexpr std::size_t maxRules = 255;

private:
    struct Entry
    {
        std::uint32_t step = 0;
        std::uint32_t end = 0; ///< the end of the mark in m_bytes
    };

    struct Rule
    {
        std::string name;
        AppendOnlyArray<std::uint32_t> steps;
    };

    /// Returns the rule's number, adding the rule if it is new. Returns maxRules if the table is
    /// full.
    std::uint8_t numberOf(std::string_view rule);
    void push(std::uint32_t step, std::uint8_t rule, std::span<const node::RuleValue>);
    void finish(std::uint32_t step, std::uint8_t rule);
    [[nodiscard]] const Rule* find(std::string_view rule) const;
    [[nodiscard]] std::uint64_t entriesUpTo(std::uint64_t step) const;
    [[nodiscard]] Bytes bytesOf(std::uint64_t entry) const;

    AppendOnlyArray<Entry> m_entries;
    /// The encoded marks. Each mark consists of the rule's number; the count of values in two bits,
    /// and above them one bit per value that is set for a node id; and the values as zigzag
    /// varints.
    AppendOnlyArray<std::uint8_t> m_bytes;
    AppendOnlyArray<Rule> m_rules;

    // Used only by the adding thread. The array caches recent look-ups in the map, by hash.
    std::map<std::string_view, std::uint8_t> m_numbers;
    std::array<std::pair<std::string_view, std::uint8_t>, 256> m_recent{};
};

} // namespace lightcone::trace

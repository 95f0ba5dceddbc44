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
    std::string_view name; ///< lives as long as the trace
    std::vector<node::RuleValue> values{};
};

/// The rules of the algorithm that steps followed: see node::Marker::applies(). A mark takes about
/// 16 bytes. One thread adds; any thread may read at the same time.
class RuleMarks
{
public:
    /// Steps must not decrease.
    void add(EventId step, std::string_view rule, std::span<const node::RuleValue>);

    [[nodiscard]] std::uint64_t size() const { return m_entries.size(); }

    /// In the order in which the step marked them. A rule can repeat.
    [[nodiscard]] std::vector<AppliedRule> appliedAt(EventId step) const;

    /// The names of all rules that were marked.
    [[nodiscard]] std::vector<std::string_view> names() const;

    /// How many steps up to and including `last` followed the rule.
    [[nodiscard]] std::uint64_t count(std::string_view rule, EventId last) const;

    /// The step with that index, from 0, among those that followed the rule; none past the last.
    [[nodiscard]] EventId nthStepOf(std::string_view rule, std::uint64_t index) const;

    /// Copies the marks of `from` up to and including `last` to this empty list.
    void copy(const RuleMarks& from, EventId last);

    /// Gives the marks up to and including `last` in blocks, each of which can be decoded alone.
    void encode(EventId last, const std::function<void(BytesView)>& block) const;

    /// Adds a block. False if it is damaged.
    bool decode(BytesView);

    // Further marks, and those of further rules, are dropped.
    static constexpr std::uint64_t maxCount = 33'000'000;
    static constexpr std::size_t maxRules = 255;

private:
    struct Entry
    {
        std::uint32_t step = 0;
        std::uint32_t end = 0; ///< of its bytes
    };

    struct Rule
    {
        std::string name;
        AppendOnlyArray<std::uint32_t> steps;
    };

    /// maxRules if there is no room for it.
    std::uint8_t numberOf(std::string_view rule);
    void push(std::uint32_t step, std::uint8_t rule, std::span<const node::RuleValue>);
    void finish(std::uint32_t step, std::uint8_t rule);
    [[nodiscard]] const Rule* find(std::string_view rule) const;
    [[nodiscard]] std::uint64_t entriesUpTo(std::uint64_t step) const;
    [[nodiscard]] Bytes bytesOf(std::uint64_t entry) const;

    AppendOnlyArray<Entry> m_entries;
    /// For each mark: its rule; the number of values in two bits, and above them a bit for each
    /// that is a node; the values as zigzag varints.
    AppendOnlyArray<std::uint8_t> m_bytes;
    AppendOnlyArray<Rule> m_rules;

    // For the adding thread. The array remembers recent answers of the map, by a hash.
    std::map<std::string_view, std::uint8_t> m_numbers;
    std::array<std::pair<std::string_view, std::uint8_t>, 256> m_recent{};
};

} // namespace lightcone::trace

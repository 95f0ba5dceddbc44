#pragma once

#include "engine/core/bytes.h"
#include "engine/node/marks.h"
#include "engine/trace/append_only_array.h"
#include "engine/trace/rule_marks.h"

#include <array>
#include <functional>
#include <map>
#include <string>
#include <vector>

namespace lightcone::trace {

/// The marks of a run, which record what each step waited for and believed; see node::Marker. Marks
/// are stored separately from the events, and are not part of the trace's hash. One thread adds;
/// any thread may read at the same time.
class MarkLog final : public node::MarkSink
{
public:
    /// A node::Mark whose names and peer list are replaced by table indices. Index 0 is the empty
    /// name or list.
    struct Entry
    {
        std::uint64_t subject = 0;
        std::uint64_t other = 0; ///< for MarkKind::Misses, the duration in nanoseconds
        std::uint32_t step = 0;
        std::uint32_t peers = 0;
        std::uint16_t needed = 0;
        std::uint8_t subjectName = 0;
        std::uint8_t otherName = 0;
        std::uint8_t what = 0;
        node::MarkKind kind = node::MarkKind::Ends;
    };

    MarkLog();

    /// Sets the step to which the following marks belong. Steps must not decrease.
    MarkLog& forStep(EventId step)
    {
        m_step = step;
        return *this;
    }
    void add(const node::Mark&) override;
    void addRule(std::string_view name, std::span<const node::RuleValue> values) override
    {
        m_rules.add(m_step, name, values);
    }

    /// Returns the rule marks, which are kept in a separate list. Of the functions below, only
    /// copy() includes them.
    [[nodiscard]] const RuleMarks& rules() const { return m_rules; }
    [[nodiscard]] RuleMarks& rules() { return m_rules; }

    /// Returns the number of entries. The entries are ordered by step.
    [[nodiscard]] std::uint64_t size() const { return m_entries.size(); }
    [[nodiscard]] const Entry& operator[](std::uint64_t index) const { return m_entries[index]; }
    [[nodiscard]] const std::string& nameAt(std::uint8_t number) const { return m_names[number]; }
    [[nodiscard]] const std::vector<NodeId>& peersOf(const Entry& entry) const
    {
        return m_groups[entry.peers];
    }

    /// Copies the marks of `from` up to and including `last` to this empty list.
    void copy(const MarkLog& from, EventId last);

    /// Passes the marks up to and including `last` to the callback, in blocks that can be decoded
    /// independently.
    void encode(EventId last, const std::function<void(BytesView)>& block) const;

    /// Adds a block that encode() wrote. Returns false if the block is damaged.
    bool decode(BytesView);

    // Marks beyond the limit are dropped. Names and peer groups beyond their limits are stored as
    // empty.
    static constexpr std::uint64_t maxCount = 33'000'000;
    static constexpr std::uint64_t maxNames = 256;
    static constexpr std::uint64_t maxGroups = 1 << 15;

private:
    void push(const Entry&);
    std::uint8_t numberOf(std::string_view word);
    std::uint32_t numberOf(std::span<const NodeId> peers);
    [[nodiscard]] Bytes encoded(std::uint64_t first, std::uint64_t end) const;

    AppendOnlyArray<Entry> m_entries;
    AppendOnlyArray<std::string> m_names;
    AppendOnlyArray<std::vector<NodeId>> m_groups;
    RuleMarks m_rules;

    // Used only by the adding thread. The arrays cache recent look-ups in the maps, by hash.
    EventId m_step{};
    std::map<std::string_view, std::uint8_t> m_nameNumbers;
    std::map<std::vector<NodeId>, std::uint32_t> m_groupNumbers;
    std::array<std::pair<std::string_view, std::uint8_t>, 128> m_recentNames{};
    std::array<std::uint32_t, 128> m_recentGroups{};
};

} // namespace lightcone::trace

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

/// What steps waited for and believed: see node::Marker. Marks stand beside the events, and the
/// trace's hash leaves them out. One thread adds; any thread may read at the same time.
class MarkLog final : public node::MarkSink
{
public:
    /// A node::Mark with numbers for its words and peers. The number 0 is the empty one.
    struct Entry
    {
        std::uint64_t subject = 0;
        std::uint64_t other = 0; ///< or the nanoseconds of a silence
        std::uint32_t step = 0;
        std::uint32_t peers = 0;
        std::uint16_t needed = 0;
        std::uint8_t subjectName = 0;
        std::uint8_t otherName = 0;
        std::uint8_t what = 0;
        node::MarkKind kind = node::MarkKind::Ends;
    };

    MarkLog();

    /// The marks that follow are of this step. Steps must not decrease.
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

    /// The marks of rules are a list of their own. Of the functions below, only copy() covers it.
    [[nodiscard]] const RuleMarks& rules() const { return m_rules; }
    [[nodiscard]] RuleMarks& rules() { return m_rules; }

    /// In the order of their steps.
    [[nodiscard]] std::uint64_t size() const { return m_entries.size(); }
    [[nodiscard]] const Entry& operator[](std::uint64_t index) const { return m_entries[index]; }
    [[nodiscard]] const std::string& nameAt(std::uint8_t number) const { return m_names[number]; }
    [[nodiscard]] const std::vector<NodeId>& peersOf(const Entry& entry) const
    {
        return m_groups[entry.peers];
    }

    /// Copies the marks of `from` up to and including `last` to this empty list.
    void copy(const MarkLog& from, EventId last);

    /// Gives the marks up to and including `last` in blocks, each of which can be decoded alone.
    void encode(EventId last, const std::function<void(BytesView)>& block) const;

    /// Adds a block. False if it is damaged.
    bool decode(BytesView);

    // Further marks are dropped, and further words and groups of peers are empty.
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

    // For the adding thread. The arrays remember recent answers of the maps, by a hash.
    EventId m_step{};
    std::map<std::string_view, std::uint8_t> m_nameNumbers;
    std::map<std::vector<NodeId>, std::uint32_t> m_groupNumbers;
    std::array<std::pair<std::string_view, std::uint8_t>, 128> m_recentNames{};
    std::array<std::uint32_t, 128> m_recentGroups{};
};

} // namespace lightcone::trace

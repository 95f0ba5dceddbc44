#include "engine/trace/rule_marks.h"

#include <algorithm>
#include <limits>

namespace lightcone::trace {
namespace {

constexpr unsigned maxRuleValues = 3;

/// Returns the first index below `end` for which `isWithin` is false, or `end`. All indices for
/// which it is true must come first.
template <class IsWithin>
std::uint64_t firstIndexBeyond(std::uint64_t end, IsWithin isWithin)
{
    std::uint64_t first = 0;
    while (first < end) {
        const auto middle = first + (end - first) / 2;
        if (isWithin(middle)) {
            first = middle + 1;
        } else {
            end = middle;
        }
    }
    return first;
}

void readRuleValues(ByteReader& reader, std::vector<node::RuleValue>& values)
{
    values.clear();
    const unsigned form = reader.byte();
    for (unsigned i = 0; i < (form & maxRuleValues); ++i) {
        values.emplace_back(reader.zigzag()).isNode = (form & (4U << i)) != 0;
    }
}

} // namespace

std::uint8_t RuleMarks::numberOf(std::string_view rule)
{
    constexpr std::size_t longestName = 200;
    if (rule.empty() || rule.size() > longestName) {
        return maxRules;
    }
    const auto hash = rule.size() * 29 + static_cast<std::size_t>(rule.front()) * 7
        + static_cast<std::size_t>(rule.back());
    auto& recent = m_recent[hash % m_recent.size()];
    if (recent.first == rule) {
        return recent.second;
    }
    auto known = m_numbers.find(rule);
    if (known == m_numbers.end()) {
        const auto number = static_cast<std::uint8_t>(m_rules.size());
        if (number == maxRules) {
            return number;
        }
        m_rules.next().name = rule;
        m_rules.publish();
        known = m_numbers.emplace(m_rules[number].name, number).first;
    }
    recent = *known;
    return recent.second;
}

void RuleMarks::add(EventId step, std::string_view rule, std::span<const node::RuleValue> values)
{
    push(static_cast<std::uint32_t>(step.value), numberOf(rule),
         values.first(std::min<std::size_t>(values.size(), maxRuleValues)));
}

void RuleMarks::push(std::uint32_t step, std::uint8_t rule, std::span<const node::RuleValue> values)
{
    const auto marks = size();
    if (rule == maxRules || marks == maxCount
        || step < (marks > 0 ? m_entries[marks - 1].step : 1U)) {
        return;
    }
    auto form = values.size();
    for (std::size_t i = 0; i < values.size(); ++i) {
        form |= values[i].isNode ? 4U << i : 0U;
    }
    m_bytes.push(rule);
    m_bytes.push(static_cast<std::uint8_t>(form));
    for (const auto& value : values) {
        auto bits = ByteWriter::folded(value.number);
        for (; bits >= 0x80; bits >>= 7) {
            m_bytes.push(static_cast<std::uint8_t>(bits | 0x80));
        }
        m_bytes.push(static_cast<std::uint8_t>(bits));
    }
    finish(step, rule);
}

void RuleMarks::finish(std::uint32_t step, std::uint8_t rule)
{
    m_entries.push({step, static_cast<std::uint32_t>(m_bytes.size())});
    auto& steps = m_rules[rule].steps;
    if (steps.size() == 0 || steps[steps.size() - 1] != step) {
        steps.push(step);
    }
}

std::uint64_t RuleMarks::entriesUpTo(std::uint64_t step) const
{
    return firstIndexBeyond(size(), [&](std::uint64_t i) { return m_entries[i].step <= step; });
}

Bytes RuleMarks::bytesOf(std::uint64_t entry) const
{
    Bytes bytes;
    for (auto i = entry > 0 ? m_entries[entry - 1].end : 0U; i < m_entries[entry].end; ++i) {
        bytes.push_back(static_cast<char>(m_bytes[i]));
    }
    return bytes;
}

std::vector<AppliedRule> RuleMarks::appliedAt(EventId step) const
{
    std::vector<AppliedRule> applied;
    for (auto i = entriesUpTo(step.value - 1); i < size() && m_entries[i].step == step.value; ++i) {
        const auto bytes = bytesOf(i);
        ByteReader reader(bytes);
        applied.push_back({m_rules[reader.byte()].name});
        readRuleValues(reader, applied.back().values);
    }
    return applied;
}

std::vector<std::string_view> RuleMarks::names() const
{
    std::vector<std::string_view> all;
    for (std::uint64_t i = 0; i < m_rules.size(); ++i) {
        all.emplace_back(m_rules[i].name);
    }
    return all;
}

const RuleMarks::Rule* RuleMarks::find(std::string_view rule) const
{
    for (std::uint64_t i = 0; i < m_rules.size(); ++i) {
        if (m_rules[i].name == rule) {
            return &m_rules[i];
        }
    }
    return nullptr;
}

std::uint64_t RuleMarks::count(std::string_view rule, EventId last) const
{
    const auto* found = find(rule);
    if (found == nullptr) {
        return 0;
    }
    return firstIndexBeyond(found->steps.size(),
                            [&](std::uint64_t i) { return found->steps[i] <= last.value; });
}

EventId RuleMarks::nthStepOf(std::string_view rule, std::uint64_t index) const
{
    const auto* found = find(rule);
    return found != nullptr && index < found->steps.size() ? EventId(found->steps[index])
                                                           : EventId();
}

void RuleMarks::copy(const RuleMarks& from, EventId last)
{
    const auto marks = from.entriesUpTo(last.value);
    for (const auto name : from.names()) {
        numberOf(name);
    }
    std::uint64_t next = 0;
    for (std::uint64_t i = 0; i < marks; ++i) {
        const auto entry = from.m_entries[i];
        const auto rule = from.m_bytes[next];
        for (; next < entry.end; ++next) {
            m_bytes.push(from.m_bytes[next]);
        }
        finish(entry.step, rule);
    }
}

void RuleMarks::encode(EventId last, const std::function<void(BytesView)>& block) const
{
    constexpr std::uint64_t inBlock = 1 << 16;
    const auto marks = entriesUpTo(last.value);
    for (std::uint64_t first = 0; first < marks; first += inBlock) {
        Bytes body;
        std::uint32_t step = 0;
        std::uint8_t highest = 0;
        for (auto i = first; i < std::min(first + inBlock, marks); ++i) {
            const auto bytes = bytesOf(i);
            highest = std::max(highest, static_cast<std::uint8_t>(bytes.front()));
            ByteWriter(body).varint(m_entries[i].step - step);
            step = m_entries[i].step;
            body += bytes;
        }
        Bytes head;
        ByteWriter writer(head);
        writer.byte(highest);
        for (std::uint64_t i = 0; i <= highest; ++i) {
            writer.text(m_rules[i].name);
        }
        block(head + body);
    }
}

bool RuleMarks::decode(BytesView bytes)
{
    ByteReader reader(bytes);
    std::vector<std::uint8_t> numbers(std::size_t{reader.byte()} + 1);
    for (auto& number : numbers) {
        number = numberOf(reader.text());
    }
    std::uint32_t step = 0;
    std::vector<node::RuleValue> values;
    while (reader.ok() && !reader.atEnd()) {
        const auto after = reader.varint();
        const std::size_t rule = reader.byte();
        readRuleValues(reader, values);
        if (!reader.ok() || rule >= numbers.size()
            || after > std::numeric_limits<std::uint32_t>::max() - step) {
            return false;
        }
        step += static_cast<std::uint32_t>(after);
        push(step, numbers[rule], values);
    }
    return reader.ok();
}

} // namespace lightcone::trace

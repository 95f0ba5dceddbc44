#include "engine/analysis/checkers/transactions/transactions.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace lightcone::analysis::checkers {

void TransactionHistory::begin(const OperationInterval& interval)
{
    m_intervals.push_back(interval);
    m_starts.push_back(m_accesses.size());
}

std::uint32_t TransactionHistory::keyOf(std::string_view text)
{
    if (const auto known = m_keyIndices.find(text); known != m_keyIndices.end()) {
        return known->second;
    }
    const auto key = static_cast<std::uint32_t>(m_keys.size());
    const auto initial = static_cast<std::uint32_t>(m_versions.size());
    m_keyIndices.emplace(text, key);
    m_keys.push_back({std::string(text), initial});
    m_newest.push_back(initial);
    m_versions.push_back({key});
    return key;
}

std::uint32_t TransactionHistory::versionOf(std::uint32_t key, std::string_view value)
{
    auto& versions = m_keys[key].versions;
    if (const auto known = versions.find(value); known != versions.end()) {
        return known->second;
    }
    const auto version = static_cast<std::uint32_t>(m_versions.size());
    versions.emplace(value, version);
    m_versions.push_back({key, nobody, false, std::string(value)});
    return version;
}

void TransactionHistory::read(std::string_view key, std::span<const std::string> values)
{
    if (m_intervals.back().ending != history::OperationStatus::Ok) {
        return;
    }
    Access access{false, keyOf(key), 0, static_cast<std::uint32_t>(values.size()), m_values.size()};
    access.version = m_keys[access.key].initial;
    for (const auto& value : values) {
        access.version = versionOf(access.key, value);
        m_values.push_back(access.version);
    }
    m_accesses.push_back(access);
}

std::uint32_t TransactionHistory::write(std::string_view key, std::string_view value)
{
    Access access{true, keyOf(key)};
    access.version = versionOf(access.key, value);
    auto& version = m_versions[access.version];
    if (version.writer != nobody) {
        return version.writer;
    }
    version.writer = size() - 1;
    auto& before = m_versions[m_newest[access.key]];
    before.intermediate = before.intermediate || before.writer == version.writer;
    m_newest[access.key] = access.version;
    m_accesses.push_back(access);
    return nobody;
}

std::span<const TransactionHistory::Access>
TransactionHistory::accessesOf(std::uint32_t transaction) const
{
    const auto end = transaction + 1 < size() ? m_starts[transaction + 1] : m_accesses.size();
    return std::span(m_accesses).subspan(m_starts[transaction], end - m_starts[transaction]);
}

std::string TransactionHistory::textOf(std::span<const std::uint32_t> values) const
{
    if (m_objects == ObjectKind::Registers) {
        return values.empty() ? "nil" : truncatedText(m_versions[values.front()].text);
    }
    constexpr std::size_t head = 4;
    constexpr std::size_t tail = 12;
    std::string text;
    for (std::size_t i = 0; i < values.size(); ++i) {
        if (i == head && values.size() > head + tail) {
            text += " …";
            i = values.size() - tail;
        }
        text += (i == 0 ? "" : " ") + truncatedText(m_versions[values[i]].text);
    }
    return "[" + text + "]";
}

std::string TransactionHistory::describe(std::uint32_t transaction) const
{
    constexpr std::size_t maximum = 12;
    std::vector<std::string> parts;
    for (const auto& access : accessesOf(transaction)) {
        if (parts.size() == maximum) {
            parts.emplace_back("…");
            break;
        }
        const auto* const verb = !access.writes ? "r"
            : m_objects == ObjectKind::Lists    ? "append"
                                                : "w";
        parts.push_back(fmt::format("{} {} {}", verb, truncatedText(m_keys[access.key].text),
                                    access.writes ? truncatedText(m_versions[access.version].text)
                                                  : textOf(valuesOf(access))));
    }
    return fmt::format("{}", fmt::join(parts, ", "));
}

} // namespace lightcone::analysis::checkers

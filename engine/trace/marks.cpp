#include "engine/trace/marks.h"

#include <algorithm>
#include <limits>

namespace lightcone::trace {

MarkLog::MarkLog()
{
    m_names.push({});
    m_groups.push({});
}

std::uint8_t MarkLog::numberOf(std::string_view word)
{
    if (word.empty()) {
        return 0;
    }
    const auto hash = word.size() * 29 + static_cast<std::size_t>(word.front()) * 7
        + static_cast<std::size_t>(word.back());
    auto& recent = m_recentNames[hash % m_recentNames.size()];
    if (recent.first == word) {
        return recent.second;
    }
    auto known = m_nameNumbers.find(word);
    if (known == m_nameNumbers.end()) {
        const auto number = m_names.size();
        if (number == maxNames) {
            return 0;
        }
        m_names.push(std::string(word));
        known = m_nameNumbers.emplace(m_names[number], static_cast<std::uint8_t>(number)).first;
    }
    recent = *known;
    return recent.second;
}

std::uint32_t MarkLog::numberOf(std::span<const NodeId> peers)
{
    if (peers.empty()) {
        return 0;
    }
    std::size_t hash = 0;
    for (const auto peer : peers) {
        hash = hash * 11 + peer.value;
    }
    auto& recent = m_recentGroups[hash % m_recentGroups.size()];
    if (std::ranges::equal(m_groups[recent], peers)) {
        return recent;
    }
    std::vector group(peers.begin(), peers.end());
    auto known = m_groupNumbers.find(group);
    if (known == m_groupNumbers.end()) {
        if (m_groups.size() == maxGroups) {
            return 0;
        }
        known = m_groupNumbers.emplace(group, static_cast<std::uint32_t>(m_groups.size())).first;
        m_groups.push(std::move(group));
    }
    recent = known->second;
    return recent;
}

void MarkLog::push(const Entry& entry)
{
    const auto count = size();
    if (count < maxCount && entry.step > 0
        && (count == 0 || m_entries[count - 1].step <= entry.step)) {
        m_entries.push(entry);
    }
}

void MarkLog::add(const node::Mark& mark)
{
    const bool isSilence = mark.kind == node::MarkKind::Misses;
    push({mark.subject.number,
          isSilence ? static_cast<std::uint64_t>(mark.silence.count()) : mark.other.number,
          static_cast<std::uint32_t>(m_step.value), numberOf(mark.peers),
          static_cast<std::uint16_t>(mark.needed), numberOf(mark.subject.name),
          numberOf(mark.other.name), numberOf(mark.what), mark.kind});
}

void MarkLog::copy(const MarkLog& from, EventId last)
{
    m_rules.copy(from.m_rules, last);
    const auto count = from.size();
    for (std::uint64_t i = 1; i < from.m_names.size(); ++i) {
        numberOf(from.m_names[i]);
    }
    for (std::uint64_t i = 1; i < from.m_groups.size(); ++i) {
        numberOf(from.m_groups[i]);
    }
    for (std::uint64_t i = 0; i < count && from[i].step <= last.value; ++i) {
        m_entries.push(from[i]);
    }
}

Bytes MarkLog::encoded(std::uint64_t first, std::uint64_t end) const
{
    std::uint8_t words = 0;
    for (auto i = first; i < end; ++i) {
        const auto& entry = m_entries[i];
        words = std::max({words, entry.subjectName, entry.otherName, entry.what});
    }
    Bytes bytes;
    ByteWriter writer(bytes);
    writer.byte(words);
    for (std::uint64_t i = 1; i <= words; ++i) {
        writer.text(m_names[i]);
    }
    std::uint32_t step = 0;
    for (auto i = first; i < end; ++i) {
        const auto& entry = m_entries[i];
        writer.varint(entry.step - step);
        step = entry.step;
        writer.byte(static_cast<std::uint8_t>(entry.kind));
        writer.byte(entry.what);
        writer.byte(entry.subjectName);
        writer.varint(entry.subject);
        writer.byte(entry.otherName);
        writer.varint(entry.other);
        writer.varint(entry.needed);
        writer.varint(peersOf(entry).size());
        for (const auto peer : peersOf(entry)) {
            writer.varint(peer.value);
        }
    }
    return bytes;
}

void MarkLog::encode(EventId last, const std::function<void(BytesView)>& block) const
{
    constexpr std::uint64_t inBlock = 1 << 16;
    auto count = size();
    while (count > 0 && m_entries[count - 1].step > last.value) {
        --count;
    }
    for (std::uint64_t first = 0; first < count; first += inBlock) {
        block(encoded(first, std::min(first + inBlock, count)));
    }
}

bool MarkLog::decode(BytesView bytes)
{
    constexpr std::size_t maxPeers = 1024;
    ByteReader reader(bytes);
    std::array<std::uint8_t, maxNames> words{};
    const std::size_t count = reader.byte();
    for (std::size_t i = 1; i <= count; ++i) {
        words[i] = numberOf(reader.text());
    }
    Entry entry;
    std::vector<NodeId> peers;
    while (reader.ok() && !reader.atEnd()) {
        const auto after = reader.varint();
        const auto kind = reader.byte();
        entry.what = words[reader.byte()];
        entry.subjectName = words[reader.byte()];
        entry.subject = reader.varint();
        entry.otherName = words[reader.byte()];
        entry.other = reader.varint();
        entry.needed = static_cast<std::uint16_t>(reader.varint());
        peers.resize(std::min(reader.count(), maxPeers + 1));
        for (auto& peer : peers) {
            peer = NodeId(static_cast<std::uint32_t>(reader.varint()));
        }
        if (!reader.ok() || peers.size() > maxPeers
            || after > std::numeric_limits<std::uint32_t>::max() - entry.step) {
            return false;
        }
        entry.step += static_cast<std::uint32_t>(after);
        // Skip a mark of a kind that a newer build has added.
        if (kind <= static_cast<std::uint8_t>(node::MarkKind::DiscountsReply)) {
            entry.kind = static_cast<node::MarkKind>(kind);
            entry.peers = numberOf(peers);
            push(entry);
        }
    }
    return reader.ok();
}

} // namespace lightcone::trace

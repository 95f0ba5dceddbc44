#include "engine/trace/reasons.h"

#include <limits>

namespace lightcone::trace {

void RefusalReasons::add(EventId step, const node::Reason& reason)
{
    const auto count = m_entries.size();
    if (count == maxCount || (count > 0 && m_entries[count - 1].step >= step)) {
        return;
    }
    auto known = m_numbers.find(reason.text);
    if (known == m_numbers.end()) {
        const auto number = m_texts.size();
        if (number == maxTexts) {
            return;
        }
        m_texts.push(reason.text);
        known = m_numbers.emplace(m_texts[number], static_cast<std::uint32_t>(number)).first;
    }
    m_entries.push({step, known->second, reason.kind});
}

std::uint64_t RefusalReasons::countBefore(EventId step) const
{
    std::uint64_t low = 0;
    std::uint64_t high = m_entries.size();
    while (low < high) {
        const auto middle = low + (high - low) / 2;
        if (m_entries[middle].step < step) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

std::optional<node::Reason> RefusalReasons::find(EventId step) const
{
    const auto place = countBefore(step);
    if (place == m_entries.size() || m_entries[place].step != step) {
        return std::nullopt;
    }
    return node::Reason{m_entries[place].kind, m_texts[m_entries[place].text]};
}

void RefusalReasons::copy(const RefusalReasons& from, EventId last)
{
    const auto count = from.countBefore(EventId(last.value + 1));
    for (std::uint64_t i = 0; i < count; ++i) {
        const auto& entry = from.m_entries[i];
        add(entry.step, {entry.kind, from.m_texts[entry.text]});
    }
}

Bytes RefusalReasons::encode(EventId last) const
{
    Bytes bytes;
    ByteWriter writer(bytes);
    const auto count = countBefore(EventId(last.value + 1));
    EventId previous;
    for (std::uint64_t i = 0; i < count; ++i) {
        const auto& entry = m_entries[i];
        writer.varint(entry.step.value - previous.value);
        writer.byte(static_cast<std::uint8_t>(entry.kind));
        writer.text(m_texts[entry.text]);
        previous = entry.step;
    }
    return bytes;
}

bool RefusalReasons::decode(BytesView bytes)
{
    ByteReader reader(bytes);
    std::uint64_t step = 0;
    while (!reader.atEnd()) {
        const auto after = reader.varint();
        const bool ignores = reader.byte() != 0;
        const auto text = reader.text();
        if (!reader.ok() || after > std::numeric_limits<std::uint32_t>::max()) {
            return false;
        }
        step += after;
        add(EventId(step),
            {ignores ? node::Reason::Kind::Ignores : node::Reason::Kind::Refuses,
             std::string(text)});
    }
    return true;
}

} // namespace lightcone::trace

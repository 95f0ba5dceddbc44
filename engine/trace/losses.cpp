#include "engine/trace/losses.h"

#include <algorithm>
#include <iterator>

namespace lightcone::trace {

void Losses::assign(std::vector<Loss> losses)
{
    const std::lock_guard lock(m_mutex);
    m_all = std::move(losses);
}

std::vector<Loss> Losses::upTo(EventId last) const
{
    const std::lock_guard lock(m_mutex);
    std::vector<Loss> found;
    std::ranges::copy_if(m_all, std::back_inserter(found),
                         [&](const Loss& each) { return each.at && each.at <= last; });
    return found;
}

Bytes Losses::encode(EventId last) const
{
    Bytes bytes;
    ByteWriter writer(bytes);
    for (const auto& loss : upTo(last)) {
        writer.varint(loss.at.value);
        writer.text(loss.text);
        writer.varint(loss.writes.size());
        for (const auto write : loss.writes) {
            writer.varint(write.client.value);
            writer.varint(write.sequence);
        }
    }
    return bytes;
}

bool Losses::decode(BytesView bytes)
{
    constexpr std::size_t maximum = 1 << 16;
    ByteReader reader(bytes);
    std::vector<Loss> losses;
    while (reader.ok() && !reader.atEnd() && losses.size() < maximum) {
        Loss loss{EventId(reader.varint()), std::string(reader.text())};
        loss.writes.resize(reader.count(2));
        for (auto& write : loss.writes) {
            write = {NodeId(static_cast<std::uint32_t>(reader.varint())),
                     static_cast<std::uint32_t>(reader.varint())};
        }
        losses.push_back(std::move(loss));
    }
    if (reader.ok()) {
        assign(std::move(losses));
    }
    return reader.ok();
}

} // namespace lightcone::trace

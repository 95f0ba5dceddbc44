#include "engine/trace/losses.h"

#include <algorithm>
#include <iterator>

namespace lightcone::trace {

void WriteLosses::assign(std::vector<WriteLoss> losses)
{
    const std::lock_guard lock(m_mutex);
    m_all = std::move(losses);
}

std::vector<WriteLoss> WriteLosses::upTo(EventId last) const
{
    const std::lock_guard lock(m_mutex);
    std::vector<WriteLoss> found;
    std::ranges::copy_if(m_all, std::back_inserter(found),
                         [&](const WriteLoss& each) { return each.at && each.at <= last; });
    return found;
}

Bytes WriteLosses::encode(EventId last) const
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

bool WriteLosses::decode(BytesView bytes)
{
    constexpr std::size_t maximum = 1 << 16;
    ByteReader reader(bytes);
    std::vector<WriteLoss> losses;
    while (reader.ok() && !reader.atEnd() && losses.size() < maximum) {
        WriteLoss loss{EventId(reader.varint()), std::string(reader.text())};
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

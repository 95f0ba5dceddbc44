#include "engine/trace/annotations.h"

#include "engine/describe/utf8.h"

#include <algorithm>
#include <utility>

namespace lightcone::trace {

std::vector<Annotation> Annotations::upTo(EventId last) const
{
    const std::lock_guard lock(m_mutex);
    auto some = m_all;
    std::erase_if(some,
                  [last](const Annotation& each) { return std::max(each.event, each.to) > last; });
    return some;
}

bool Annotations::put(Annotation annotation)
{
    if (!annotation.event || annotation.text.size() > maxTextSize) {
        return false;
    }
    annotation.text = describe::asUtf8(annotation.text);
    std::ranges::replace_if(
        annotation.text, [](char c) { return static_cast<unsigned char>(c) < ' ' || c == '\x7F'; },
        ' ');
    const auto ends = [](const Annotation& each) { return std::pair(each.event, each.to); };
    const std::lock_guard lock(m_mutex);
    const auto place = std::ranges::lower_bound(m_all, ends(annotation), {}, ends);
    if (place != m_all.end() && ends(*place) == ends(annotation)) {
        *place = std::move(annotation);
        return true;
    }
    if (m_all.size() == maxCount) {
        return false;
    }
    m_all.insert(place, std::move(annotation));
    return true;
}

void Annotations::put(const std::vector<Annotation>& annotations)
{
    for (const auto& each : annotations) {
        put(each);
    }
}

void Annotations::remove(EventId event, EventId to)
{
    const std::lock_guard lock(m_mutex);
    std::erase_if(m_all,
                  [&](const Annotation& each) { return each.event == event && each.to == to; });
}

Bytes Annotations::encode(EventId last) const
{
    Bytes bytes;
    ByteWriter writer(bytes);
    for (const auto& each : upTo(last)) {
        writer.varint(each.event.value);
        writer.varint(each.to.value);
        writer.text(each.text);
    }
    return bytes;
}

bool Annotations::decode(BytesView bytes)
{
    ByteReader reader(bytes);
    while (!reader.atEnd()) {
        const EventId from(reader.varint());
        const EventId to(reader.varint());
        const auto text = reader.text();
        if (!reader.ok() || !put(Annotation{from, to, std::string(text)})) {
            return false;
        }
    }
    return true;
}

} // namespace lightcone::trace

#include "engine/real/logs/run/draft.h"

#include "engine/describe/described.h"
#include "engine/real/logs/run/scalar.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::real::logs {

std::uint32_t NameTable::add(std::string_view name)
{
    if (const auto known = m_numbers.find(name); known != m_numbers.end()) {
        return known->second;
    }
    const auto number = static_cast<std::uint32_t>(m_names.size());
    m_numbers.emplace(m_names.emplace_back(name), number);
    return number;
}

std::string_view TextStore::keep(std::string_view text)
{
    return join({}, text);
}

std::string_view TextStore::join(std::string_view kept, std::string_view more)
{
    const auto size = kept.size() + more.size();
    const auto room = m_blocks.empty() ? 0 : m_blocks.back().capacity() - m_blocks.back().size();
    if (size == 0) {
        return {};
    }
    const bool grows = room > 0 && room >= more.size()
        && kept.data() + kept.size() == m_blocks.back().data() + m_blocks.back().size();
    if (!grows && room < size) {
        const auto usual = std::size_t{4096} << std::min<std::size_t>(m_blocks.size(), 8);
        m_blocks.emplace_back().reserve(std::max(usual, size + kept.size()));
    }
    auto& block = m_blocks.back();
    block += grows ? std::string_view() : kept;
    block += more;
    return std::string_view(block).substr(block.size() - size);
}

describe::ShapePtr withLogged(const describe::Shape& record, bool inferred)
{
    static const auto guessed = [] {
        auto shape = *describe::shapeOf<trace::Logged>();
        shape.tone = trace::inferredTone;
        return std::make_shared<const describe::Shape>(std::move(shape));
    }();
    auto shape = record;
    shape.fields.push_back({std::string(trace::loggedField),
                            inferred ? guessed : describe::shapeOf<trace::Logged>(),
                            describe::Facet::Detail});
    return std::make_shared<const describe::Shape>(std::move(shape));
}

void RunDraft::failOnLimit(std::size_t limit, std::string_view what)
{
    if (error) {
        return;
    }
    auto number = std::to_string(limit);
    for (auto at = number.size(); at > 3; at -= 3) {
        number.insert(at - 3, 1, ',');
    }
    error = fail(fmt::format("expected at most {} {} in one run", number, what));
    if (size() > 0 && archive->entries.back().location.input < archive->files.size()) {
        error->file = archive->files[archive->entries.back().location.input];
        error->line = archive->entries.back().location.line;
    }
}

EventRef RunDraft::add(const DraftEvent& entry)
{
    if (size() >= limits::events) {
        failOnLimit(limits::events, "events");
    }
    if (error) {
        return {};
    }
    archive->entries.push_back(entry);
    return EventRef(size());
}

void RunDraft::link(EventRef eventRef, EventRef after)
{
    auto& entry = (*this)[eventRef];
    auto& own = lane(entry.lane);
    auto& forward = after ? (*this)[after].next : own.first;
    entry.previous = after;
    entry.next = forward;
    forward = eventRef;
    (entry.next ? (*this)[entry.next].previous : own.last) = eventRef;
}

ContentId RunDraft::content(std::string_view name, std::span<const Field> fields)
{
    if (fields.size() > limits::stateFields) {
        failOnLimit(limits::stateFields, "message fields");
    }
    std::string key(name);
    Bytes bytes;
    for (const auto& field : fields) {
        key.append(1, '\0').append(field.name).append(1, static_cast<char>(field.value.index()));
        encodeScalar(field.value, kindOf(field.value), bytes);
    }
    const auto kind = error ? 0 : kindKeys.add(key);
    if (kind >= limits::kinds) {
        failOnLimit(limits::kinds, "message types");
    }
    if (error) {
        return {};
    }
    if (kind == archive->kinds.size()) {
        describe::Shape shape{describe::ShapeKind::Record,
                              name.empty() ? "message" : std::string(name)};
        for (const auto& field : fields) {
            const auto type = kindOf(field.value);
            const bool isEpoch = field.name == "term" && type == describe::ShapeKind::UInt;
            shape.fields.push_back({std::string(field.name), describe::shapeOfKind(type),
                                    isEpoch ? describe::Facet::Epoch : describe::Facet::None});
        }
        archive->kinds.push_back({std::make_shared<const describe::Shape>(shape),
                                  withLogged(shape, false), withLogged(shape, true)});
    }
    archive->bodies.push_back({kind, archive->texts.keep(bytes)});
    return ContentId(static_cast<std::uint32_t>(archive->bodies.size()));
}

void RunDraft::setField(EventRef eventRef, std::string_view name, Scalar value,
                        describe::Facet facet)
{
    if (error || !eventRef || !(*this)[eventRef].node || isClient((*this)[eventRef].node)) {
        return;
    }
    const auto field = fieldNames.add(name);
    if (field >= limits::stateFields) {
        failOnLimit(limits::stateFields, "state fields");
        return;
    }
    facets.resize(fieldNames.size());
    facets[field] = facet != describe::Facet::None ? facet : facets[field];
    if (auto* text = std::get_if<std::string_view>(&value)) {
        *text = archive->texts.keep(*text);
    }
    settings.push_back({eventRef, field, value});
}

} // namespace lightcone::real::logs

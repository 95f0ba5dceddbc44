#include "engine/real/cluster/recorder/old_layouts.h"

#include "engine/describe/value.h"

#include <algorithm>
#include <array>
#include <map>
#include <ranges>
#include <string>
#include <utility>

namespace lightcone::real::cluster {

namespace {

using ShapesByName = std::map<std::string_view, describe::ShapePtr>;

/// Returns the text before the first separator, and removes both from `text`.
std::string_view takeLayoutWord(std::string_view& text, std::string_view separators)
{
    const auto word = text.substr(0, text.find_first_of(separators));
    text.remove_prefix(std::min(text.find_first_not_of(separators, word.size()), text.size()));
    return word;
}

describe::ShapeKind shapeKindNamed(std::string_view word)
{
    constexpr auto kinds = std::to_array<std::string_view>(
        {"bool", "int", "uint", "real", "text", "duration", "instant", "node", "request", "enum",
         "optional", "list", "set", "map", "record", "variant"});
    return static_cast<describe::ShapeKind>(std::ranges::find(kinds, word) - kinds.begin());
}

std::string withoutLayoutNumber(std::string_view name)
{
    return std::string(name.substr(0, name.find('#')));
}

describe::ShapePtr takeLayoutType(std::string_view& text, const ShapesByName& known)
{
    const auto word = takeLayoutWord(text, ".");
    if (const auto found = known.find(word); found != known.end()) {
        return found->second;
    }
    describe::Shape shape{shapeKindNamed(word)};
    if (text.empty() || shape.kind < describe::ShapeKind::Optional) {
        return describe::shapeOfKind(shape.kind);
    }
    if (shape.kind == describe::ShapeKind::Map) {
        shape.key = takeLayoutType(text, known);
    }
    shape.of = takeLayoutType(text, known);
    return std::make_shared<const describe::Shape>(std::move(shape));
}

ShapesByName parseLayouts(std::string_view text)
{
    ShapesByName known;
    std::shared_ptr<describe::Shape> shape;
    for (const auto each : text | std::views::split('\n')) {
        std::string_view line(each);
        const auto kind = takeLayoutWord(line, " ");
        if (!kind.empty()) {
            const auto name = takeLayoutWord(line, " ");
            known[name] = shape = std::make_shared<describe::Shape>(shapeKindNamed(kind));
            shape->name = kind == "variant" ? "" : withoutLayoutNumber(name);
        }
        while (shape && !line.empty()) {
            auto member = takeLayoutWord(line, " ");
            auto name =
                withoutLayoutNumber(member.contains(':') ? takeLayoutWord(member, ":") : member);
            if (shape->kind == describe::ShapeKind::Enum) {
                shape->enumerators.push_back({std::move(name)});
            } else {
                shape->fields.push_back({std::move(name), takeLayoutType(member, known)});
            }
        }
    }
    return known;
}

} // namespace

describe::ShapePtr oldLayoutOf(std::string_view name)
{
    static const auto layouts = parseLayouts(oldLayoutsText);
    const auto found = layouts.find(name);
    return found != layouts.end() ? found->second : nullptr;
}

} // namespace lightcone::real::cluster

#include "engine/describe/from_value.h"

#include "engine/describe/scalars.h"

#include <memory>
#include <string>
#include <string_view>
#include <utility>

namespace lightcone::describe {

using namespace detail;

namespace {

/// Why a value does not fit its type. Each enclosing level adds its step to the path.
class TypeMismatch
{
public:
    explicit TypeMismatch(std::string expected)
        : m_expected(std::move(expected))
    {
    }

    void in(std::string_view step)
    {
        m_path = m_path.empty() ? std::string(step) : std::string(step) + "." + m_path;
    }

    [[nodiscard]] Error error() const
    {
        return fail((m_path.empty() ? std::string{} : m_path + ": ") + "expected " + m_expected);
    }

private:
    std::string m_path;
    std::string m_expected;
};

using TypeMismatchPtr = std::unique_ptr<TypeMismatch>; ///< nullptr if the value fits its type

TypeMismatchPtr assignAny(const Value& value, const Layout&, void* object);

TypeMismatchPtr misfit(std::string expected)
{
    return std::make_unique<TypeMismatch>(std::move(expected));
}

TypeMismatchPtr misfitUnless(bool fits, const char* expected)
{
    return fits ? nullptr : misfit(expected);
}

bool isWhole(const Value& value)
{
    return value.kind() == ShapeKind::Int || value.kind() == ShapeKind::UInt;
}

TypeMismatchPtr assignReal(const Value& value, const Layout& layout, void* out)
{
    if (!isWhole(value) && value.kind() != ShapeKind::Real) {
        return misfit("a number");
    }
    storeReal(layout, value.asReal(), out);
    return nullptr;
}

TypeMismatchPtr assignUnsigned(const Value& value, const Layout& layout, void* out)
{
    const bool negative = value.kind() == ShapeKind::Int && value.asInt() < 0;
    if (!isWhole(value) || negative || value.asUInt() > mostUnsigned(layout)) {
        return misfit("a whole number from 0 to " + std::to_string(mostUnsigned(layout)));
    }
    store(layout, value.asUInt(), out);
    return nullptr;
}

TypeMismatchPtr assignSigned(const Value& value, const Layout& layout, void* out)
{
    const auto maximum = mostSigned(layout);
    const bool fits = value.kind() == ShapeKind::Int
        ? value.asInt() <= maximum && value.asInt() >= -maximum - 1
        : value.asUInt() <= static_cast<std::uint64_t>(maximum);
    if (!isWhole(value) || !fits) {
        return misfit("a whole number from " + std::to_string(-maximum - 1) + " to "
                      + std::to_string(maximum));
    }
    store(layout, value.asUInt(), out);
    return nullptr;
}

TypeMismatchPtr assignEnumerator(const Value& value, const Layout& layout, void* out)
{
    for (const auto& row : layout.enumerators) {
        if (value.kind() == ShapeKind::Enum && enumeratorName(row.name) == value.name()) {
            store(layout, static_cast<std::uint64_t>(row.value), out);
            return nullptr;
        }
    }
    return misfit("a " + typeName(*layout.text));
}

TypeMismatchPtr assignPair(const Value& value, const Layout& layout, void* out)
{
    if (value.kind() != ShapeKind::Record || value.children().size() != 2) {
        return misfit("a pair");
    }
    const Places places(layout, out);
    auto wrong = assignAny(value.children()[0], *layout.parts[0].layout, places.in(out, 0));
    return wrong ? std::move(wrong)
                 : assignAny(value.children()[1], *layout.parts[1].layout, places.in(out, 1));
}

TypeMismatchPtr assignRecord(const Value& value, const Layout& layout, void* out)
{
    if (value.kind() != ShapeKind::Record) {
        return misfit("a " + typeName(*layout.text));
    }
    const Places places(layout, out);
    const bool sameShape =
        value.shape() == shapeOf(layout) && value.children().size() == layout.parts.size();
    for (std::size_t i = 0; i < layout.parts.size(); ++i) {
        const auto name = withoutPrefix(layout.parts[i].name);
        const auto* field = sameShape ? &value.children()[i] : value.find(name);
        if (field == nullptr) {
            continue;
        }
        if (auto wrong = assignAny(*field, *layout.parts[i].layout, places.in(out, i))) {
            wrong->in(name);
            return wrong;
        }
    }
    return nullptr;
}

TypeMismatchPtr assignVariant(const Value& value, const Layout& layout, void* out)
{
    if (value.kind() != ShapeKind::Variant || value.children().empty()) {
        return misfit("a variant");
    }
    const auto name = value.name();
    if (const auto index = shapeOf(layout)->fieldIndex(name)) {
        return assignAny(value.children().front(), *layout.parts[*index].layout,
                         layout.emplace(out, *index));
    }
    return misfit("a known variant, found '" + std::string(name) + "'");
}

/// Assigns a value's children, in order, to the new elements of a container.
class ChildrenToParts final : public PartWriter
{
public:
    explicit ChildrenToParts(const Value::List& children)
        : m_children(children)
    {
    }

    bool write(const Layout& layout, void* part) override
    {
        m_wrong = assignAny(m_children[m_next++], layout, part);
        return !m_wrong;
    }

    [[nodiscard]] std::size_t left() const { return m_children.size() - m_next; }
    TypeMismatchPtr takeWrong() { return std::move(m_wrong); }

private:
    const Value::List& m_children;
    std::size_t m_next = 0;
    TypeMismatchPtr m_wrong;
};

TypeMismatchPtr assignContainer(const Value& value, const Layout& layout, void* out)
{
    const bool listed = value.kind() == ShapeKind::List || value.kind() == ShapeKind::Set;
    if (layout.kind == ShapeKind::Optional && value.kind() != ShapeKind::Optional) {
        return misfit("a value or none");
    }
    if (layout.kind == ShapeKind::Map && value.kind() != ShapeKind::Map) {
        return misfit("a map");
    }
    if ((layout.kind == ShapeKind::List || layout.kind == ShapeKind::Set) && !listed) {
        return misfit("a list");
    }
    layout.clear(out); // the given elements replace the default ones
    ChildrenToParts children(value.children());
    for (std::size_t i = 0; children.left() >= layout.parts.size(); ++i) {
        if (!layout.add(out, children)) {
            auto wrong = children.takeWrong();
            if (listed) {
                wrong->in(std::to_string(i));
            }
            return wrong;
        }
    }
    return nullptr;
}

TypeMismatchPtr assignAny(const Value& value, const Layout& layout, void* out)
{
    if (!value.exists()) {
        return misfit("a value");
    }
    switch (layout.kind) {
    case ShapeKind::Bool:
        *static_cast<bool*>(out) = value.asBool();
        return misfitUnless(value.kind() == ShapeKind::Bool, "true or false");
    case ShapeKind::Int:
        return assignSigned(value, layout, out);
    case ShapeKind::UInt:
        return assignUnsigned(value, layout, out);
    case ShapeKind::Real:
        return assignReal(value, layout, out);
    case ShapeKind::Text:
        *static_cast<std::string*>(out) = value.asText();
        return misfitUnless(value.kind() == ShapeKind::Text, "a string");
    case ShapeKind::Duration:
        store(layout, value.asUInt(), out);
        return misfitUnless(value.kind() == ShapeKind::Duration, "a duration");
    case ShapeKind::Instant:
        store(layout, value.asUInt(), out);
        return misfitUnless(value.kind() == ShapeKind::Instant, "a time");
    case ShapeKind::Node:
        store(layout, value.asUInt(), out);
        return misfitUnless(value.kind() == ShapeKind::Node, "a node");
    case ShapeKind::Request:
        *static_cast<RequestId*>(out) = value.asRequest();
        return misfitUnless(value.kind() == ShapeKind::Request, "a request ID");
    case ShapeKind::Enum:
        return assignEnumerator(value, layout, out);
    case ShapeKind::Record:
        return layout.isPair ? assignPair(value, layout, out) : assignRecord(value, layout, out);
    case ShapeKind::Variant:
        return assignVariant(value, layout, out);
    default:
        return assignContainer(value, layout, out);
    }
}

} // namespace

std::optional<Error> assign(const Value& value, const Layout& layout, void* object)
{
    const auto wrong = assignAny(value, layout, object);
    return wrong ? std::optional(wrong->error()) : std::nullopt;
}

} // namespace lightcone::describe

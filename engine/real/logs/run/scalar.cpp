#include "engine/real/logs/run/scalar.h"

#include <array>
#include <bit>
#include <charconv>
#include <fmt/format.h>

namespace lightcone::real::logs {
namespace {

template <class Number>
std::optional<Number> wholeTextAs(std::string_view text)
{
    Number number{};
    const auto read = std::from_chars(text.data(), text.data() + text.size(), number);
    return read.ec == std::errc{} && read.ptr == text.data() + text.size() ? std::optional(number)
                                                                           : std::nullopt;
}

template <class Number>
Number scalarAs(const Scalar& value)
{
    return std::visit(
        [](auto held) {
            if constexpr (std::is_arithmetic_v<decltype(held)>) {
                return static_cast<Number>(held);
            } else if constexpr (std::is_same_v<decltype(held), NodeId>) {
                return static_cast<Number>(held.value);
            } else {
                return Number{};
            }
        },
        value);
}

} // namespace

describe::ShapeKind kindOf(const Scalar& value)
{
    using enum describe::ShapeKind;
    constexpr std::array kinds{Bool, Int, UInt, Real, Text, Node};
    return kinds[value.index()];
}

describe::ShapeKind commonKind(describe::ShapeKind one, describe::ShapeKind other)
{
    using enum describe::ShapeKind;
    const auto isNumber = [](auto kind) { return kind == Int || kind == UInt || kind == Real; };
    if (one == other || !isNumber(one) || !isNumber(other)) {
        return one == other ? one : Text;
    }
    return one == Real || other == Real ? Real : Int;
}

void encodeScalar(const Scalar& value, describe::ShapeKind kind, Bytes& bytes)
{
    using enum describe::ShapeKind;
    ByteWriter writer(bytes);
    if (kind == Int) {
        writer.zigzag(scalarAs<std::int64_t>(value));
    } else if (kind == Real) {
        writer.fixed64(std::bit_cast<std::uint64_t>(scalarAs<double>(value)));
    } else if (kind != Text) {
        writer.varint(scalarAs<std::uint64_t>(value));
    } else {
        std::visit(
            [&](auto held) {
                if constexpr (std::is_same_v<decltype(held), NodeId>) {
                    writer.text(fmt::to_string(held.value));
                } else {
                    writer.text(fmt::format("{}", held));
                }
            },
            value);
    }
}

Scalar scalarOfText(std::string_view text)
{
    if (text == "true" || text == "false") {
        return text == "true";
    }
    // An id such as 007 or 1e5 stays a string.
    const auto digits = text.substr(text.starts_with('-') ? 1 : 0);
    if (digits.empty() || digits.find_first_not_of("0123456789.") != std::string_view::npos
        || (digits.size() > 1 && digits[0] == '0' && digits[1] != '.')) {
        return text;
    }
    if (const auto whole = wholeTextAs<std::int64_t>(text)) {
        return *whole >= 0 ? Scalar(static_cast<std::uint64_t>(*whole)) : Scalar(*whole);
    }
    const auto real = digits.contains('.') ? wholeTextAs<double>(text) : std::nullopt;
    return real ? Scalar(*real) : Scalar(text);
}

} // namespace lightcone::real::logs

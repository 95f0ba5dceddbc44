#pragma once

#include "engine/describe/facet.h"

#include <boost/describe/class.hpp>
#include <boost/describe/enum.hpp>

#include <array>
#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>

/// The key-value state machine that the protocols replicate: its operations and results.
namespace lightcone::kv {

struct Put
{
    std::string key;
    std::string value;
    friend bool operator==(const Put&, const Put&) = default;
};
BOOST_DESCRIBE_STRUCT(Put, (), (key, value))

struct Get
{
    std::string key;
    friend bool operator==(const Get&, const Get&) = default;
};
BOOST_DESCRIBE_STRUCT(Get, (), (key))

struct Delete
{
    std::string key;
    friend bool operator==(const Delete&, const Delete&) = default;
};
BOOST_DESCRIBE_STRUCT(Delete, (), (key))

/// Compare and swap: writes `desired` only if the key holds `expected`. If `expected` is nullopt,
/// the key must not exist.
struct Cas
{
    std::string key;
    std::optional<std::string> expected;
    std::string desired;
    friend bool operator==(const Cas&, const Cas&) = default;
};
BOOST_DESCRIBE_STRUCT(Cas, (), (key, expected, desired))

using Operation = std::variant<Put, Get, Delete, Cas>;

enum class Outcome : std::uint8_t {
    Done,
    Found,
    NotFound,
    Mismatch, ///< a Cas found another value, which is in the result
    Stale, ///< the client has already received the result of a newer operation; nothing was
           ///< executed
    Expired, ///< the client's session was dropped, so a repeated operation cannot be recognised;
             ///< nothing was executed
};
BOOST_DESCRIBE_ENUM(Outcome, Done, Found, NotFound, Mismatch, Stale, Expired)

struct Result
{
    Outcome outcome = Outcome::Done;
    std::optional<std::string> value{};
    friend bool operator==(const Result&, const Result&) = default;
};
BOOST_DESCRIBE_STRUCT(Result, (), (outcome, value))

constexpr bool isRead(const Operation& operation)
{
    return std::holds_alternative<Get>(operation);
}

const std::string& keyOf(const Operation&);

constexpr auto facets(describe::Tag<Put>)
{
    using describe::Facet;
    return std::array{describe::FieldFacet{"key", Facet::Key},
                      describe::FieldFacet{"value", Facet::Content}};
}

constexpr auto facets(describe::Tag<Get>)
{
    return std::array{describe::FieldFacet{"key", describe::Facet::Key}};
}

constexpr auto facets(describe::Tag<Delete>)
{
    return std::array{describe::FieldFacet{"key", describe::Facet::Key}};
}

constexpr auto facets(describe::Tag<Cas>)
{
    using describe::Facet;
    return std::array{describe::FieldFacet{"key", Facet::Key},
                      describe::FieldFacet{"expected", Facet::Content},
                      describe::FieldFacet{"desired", Facet::Content}};
}

constexpr auto help(describe::Tag<Put>)
{
    return describe::CommandHelp{"Sets a key to a value.", "put x 1"};
}

constexpr auto help(describe::Tag<Get>)
{
    return describe::CommandHelp{"Reads the value of a key.", "get x", true};
}

constexpr auto help(describe::Tag<Delete>)
{
    return describe::CommandHelp{"Removes a key.", "delete x"};
}

constexpr auto help(describe::Tag<Cas>)
{
    return describe::CommandHelp{"Sets a key to the desired value if it holds the expected value. "
                                 "'none' stands for an absent key.",
                                 "cas x 1 2"};
}

constexpr auto tones(describe::Tag<Outcome>)
{
    using describe::EnumeratorTone;
    using describe::Tone;
    return std::array{EnumeratorTone{"Done", Tone::Good}, EnumeratorTone{"Found", Tone::Good},
                      EnumeratorTone{"Mismatch", Tone::Bad}, EnumeratorTone{"Expired", Tone::Bad}};
}

} // namespace lightcone::kv

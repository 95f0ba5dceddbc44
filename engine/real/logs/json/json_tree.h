#pragma once

#include "engine/core/error.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::real::logs {

class JsonTree;

/// A value in a JsonTree, or Kind::None for a missing value. Any look-up in a missing value returns
/// a missing value, so chained look-ups need no checks.
class Json
{
public:
    enum class Kind : std::uint8_t { None, Null, Boolean, Number, Text, Array, Object };

    Json() = default;

    [[nodiscard]] Kind kind() const;
    [[nodiscard]] bool isObject() const { return kind() == Kind::Object; }
    [[nodiscard]] bool isArray() const { return kind() == Kind::Array; }
    explicit operator bool() const { return kind() > Kind::Null; }

    /// Returns false for an array or object that is cut off by the end of the text.
    [[nodiscard]] bool isComplete() const;

    /// Returns the first member with that name.
    Json operator[](std::string_view name) const;

    [[nodiscard]] std::string_view name() const; ///< the key of an object's member, as written
    [[nodiscard]] std::string_view raw() const; ///< the source text; a string without its quotes
    [[nodiscard]] std::string text() const; ///< like raw(), but with a string's escapes resolved
    [[nodiscard]] bool isTrue() const { return raw() == "true"; }

    /// Returns the value as a non-negative integer, even if it is written as a string.
    [[nodiscard]] std::optional<std::uint64_t> number() const;

    [[nodiscard]] std::uint32_t line() const; ///< the line in which the value begins
    [[nodiscard]] std::uint32_t lastLine() const;

    // A Json is also the iterator over its parent's elements or members.
    [[nodiscard]] Json begin() const;
    [[nodiscard]] Json end() const;
    Json operator*() const { return *this; }
    Json& operator++();
    friend bool operator==(const Json&, const Json&) = default;

private:
    friend class JsonTree;
    Json(const JsonTree* tree, std::uint32_t index)
        : m_tree(tree)
        , m_index(index)
    {
    }

    const JsonTree* m_tree = nullptr;
    std::uint32_t m_index = 0;
};

/// Parses JSON without copying the text. Unlike Boost.JSON, it records the line of each value,
/// keeps all digits of numbers, and returns the readable part of a truncated text.
class JsonTree
{
public:
    static constexpr std::size_t maxValues = 50'000'000;

    /// Parses the value at the start of the text. The text must outlive the value. Invalidates the
    /// earlier values of this tree. `line` is the number of the text's first line.
    Result<Json> read(std::string_view text, std::uint32_t line = 1);

    /// rest() returns the text after the parsed value, without leading whitespace. line() returns
    /// the number of the line in which that text starts.
    [[nodiscard]] std::string_view rest() const { return m_text.substr(m_at); }
    [[nodiscard]] std::uint32_t line() const { return m_line; }

private:
    friend class Json;

    struct Token
    {
        std::uint32_t begin = 0;
        std::uint32_t end = 0;
        std::uint32_t nameBegin = 0;
        std::uint32_t nameEnd = 0;
        std::uint32_t next = 0; ///< the index of the token after this token's children
        std::uint32_t line = 0;
        std::uint32_t lastLine = 0;
        Json::Kind kind = Json::Kind::None;
        bool whole = false;
    };

    // These functions return false at the end of the text, and on a syntax error, which m_expected
    // then describes.
    bool readValue(Token, std::size_t depth);
    bool readChildren(char close, std::size_t depth);
    bool readText(std::uint32_t& begin, std::uint32_t& end);
    bool readWord(Token&);
    bool skipBlanks();
    bool expect(std::string_view what);

    std::vector<Token> m_tokens;
    std::string_view m_text;
    std::uint32_t m_at = 0;
    std::uint32_t m_line = 1;
    std::string_view m_expected;
};

} // namespace lightcone::real::logs

#pragma once

#include "engine/core/error.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::real::logs {

class JsonTree;

/// A value in a JsonTree, or none. Asking none for anything gives none, so paths need no checks.
class Json
{
public:
    enum class Kind : std::uint8_t { None, Null, Boolean, Number, Text, Array, Object };

    Json() = default;

    [[nodiscard]] Kind kind() const;
    [[nodiscard]] bool isObject() const { return kind() == Kind::Object; }
    [[nodiscard]] bool isArray() const { return kind() == Kind::Array; }
    explicit operator bool() const { return kind() > Kind::Null; }

    /// False for an array or object in which the text ends.
    [[nodiscard]] bool isComplete() const;

    /// The first member with that name.
    Json operator[](std::string_view name) const;

    [[nodiscard]] std::string_view name() const; ///< of a member, as written
    [[nodiscard]] std::string_view raw() const; ///< as written; a text without its quotes
    [[nodiscard]] std::string text() const; ///< the same, with a text's escapes resolved
    [[nodiscard]] bool isTrue() const { return raw() == "true"; }

    /// A whole number from 0, also one that is written as a text.
    [[nodiscard]] std::optional<std::uint64_t> number() const;

    [[nodiscard]] std::uint32_t line() const; ///< where it begins
    [[nodiscard]] std::uint32_t lastLine() const;

    // A value is its own iterator over the elements or members of its parent.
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

/// Reads JSON without copying it. Unlike Boost.JSON it knows the line of each value, keeps the
/// digits of numbers, and gives what there is of a text that is cut.
class JsonTree
{
public:
    static constexpr std::size_t maxValues = 50'000'000;

    /// Reads the value at the start of the text, which must outlive it. Earlier values of this tree
    /// become invalid. `line` is the number of the text's first line.
    Result<Json> read(std::string_view text, std::uint32_t line = 1);

    /// What follows the value, without blanks at its start, and the number of its first line.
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
        std::uint32_t next = 0; ///< the token after its children
        std::uint32_t line = 0;
        std::uint32_t lastLine = 0;
        Json::Kind kind = Json::Kind::None;
        bool whole = false;
    };

    // Each returns false at a mistake, which m_expected names, and at the text's end.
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

#pragma once

#include "engine/core/error.h"
#include "engine/describe/text_source.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// EDN, the extensible data notation of Clojure (github.com/edn-format/edn), in which Jepsen and
/// similar tools write histories.
namespace lightcone::analysis::history::edn {

enum class Kind : std::uint8_t {
    Nil,
    Boolean,
    Integer,
    Real, ///< also ratios, ##NaN and numbers in another base
    Text,
    Character,
    Keyword,
    Symbol,
    List,
    Vector,
    Set,
    Map,
    Tagged, ///< #tag value
};

/// An EDN value and its position.
struct Value
{
    Kind kind = Kind::Nil;
    std::string text{}; ///< Text: its content; Keyword: its name without the colon; numbers,
                        ///< symbols, booleans: as written; Tagged: the tag
    std::vector<Value> children{}; ///< Map: key, value, key, value, …; Tagged: one value
    std::size_t line = 0;
    std::size_t column = 0;

    [[nodiscard]] bool isKeyword(std::string_view name) const
    {
        return kind == Kind::Keyword && text == name;
    }

    /// For a Map, returns the value whose key is the keyword, or a string with that name as in
    /// JSON. Returns nullptr if there is no such key.
    [[nodiscard]] const Value* find(std::string_view keyword) const;
};

/// Formats the value on one line. Equal values have equal texts, because the elements of sets and
/// the entries of maps are sorted by text.
std::string toText(const Value&);

/// Formats a text as an EDN string literal.
std::string quoted(std::string_view text);

/// Reads a sequence of EDN values. Any input yields either values or an error with line and column.
/// Columns count characters.
class Reader
{
public:
    /// The text must outlive the reader.
    explicit Reader(std::string_view text);

    /// Reads from a stream, keeping only one value and one block of text in memory.
    explicit Reader(describe::TextSource source);

    Reader(const Reader&) = delete;
    Reader& operator=(const Reader&) = delete;
    ~Reader() = default;

    /// Enters a list or vector if the text begins with one: next() then returns its elements, and
    /// nothing may follow its end. If the first element is a JSON object, the rest is read as JSON.
    Result<void> enterSequence();

    /// Returns the next value, or nullopt at the end.
    Result<std::optional<Value>> next();

    static constexpr int maxDepth = 64;

private:
    using Read = Result<Value>;

    /// The position up to which the text has been read.
    struct TextPosition
    {
        std::size_t at = 0;
        std::size_t line = 1;
        std::size_t column = 1;
        char close = 0; ///< the closing character of the entered sequence
        bool ended = false;
    };

    template <class Step>
    auto runWithRefill(Step step) -> decltype(step());
    [[nodiscard]] Result<void> refillBuffer();
    Result<void> openSequence();
    [[nodiscard]] bool startsWithJson() const;
    Result<std::optional<Value>> readNext();
    Read read(int depth);
    Read readDispatch(int depth);
    Read readTagged(int depth);
    Read readNamespaced(int depth);
    Read readSequence(Kind, char close, int depth);
    Read readText();
    Read readCharacter();
    Read readWord();
    [[nodiscard]] Result<void> readEscape(std::string& out);
    [[nodiscard]] std::optional<std::uint32_t> readHex();
    [[nodiscard]] std::string_view word();
    Result<bool> skip(int depth);
    [[nodiscard]] bool isSpace(char) const;
    [[nodiscard]] bool isDelimiter(char) const;
    [[nodiscard]] bool atEnd() const { return m_position.at >= m_text.size(); }
    [[nodiscard]] char peek(std::size_t ahead = 0) const;
    char takeChar();
    [[nodiscard]] Value startValue(Kind) const;
    [[nodiscard]] Error errorHere(std::string message) const;
    [[nodiscard]] std::string describeNext() const;

    std::optional<describe::TextSource> m_source; ///< nullopt if m_text is the whole text
    std::string m_buffer; ///< the part of the source that m_text refers to
    std::string_view m_text;
    TextPosition m_position;
    bool m_json = false;
};

} // namespace lightcone::analysis::history::edn

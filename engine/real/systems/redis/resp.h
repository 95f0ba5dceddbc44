#pragma once

#include "engine/core/bytes.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// RESP2, in which Redis' clients, replicas and Sentinels all speak.
namespace lightcone::real::systems::redis {

struct RespValue
{
    enum class Kind : std::uint8_t { Null, Status, Error, Integer, Text, List };

    Kind kind = Kind::Null;
    std::string text{}; ///< of a Status, an Error or a Text
    std::int64_t number = 0; ///< an Integer; the true size of a Text or a List
    std::vector<RespValue> elements{};

    /// Null if there is no such element.
    [[nodiscard]] const RespValue& operator[](std::size_t) const;

    /// Whether its text is this word, in either case.
    [[nodiscard]] bool is(std::string_view word) const;

    /// In a list of names and values in turn: the text after the name; empty if there is none.
    [[nodiscard]] std::string_view valueOf(std::string_view name) const;
};

/// How much of one value is kept. The rest is read and left out, so a value of any size takes
/// little memory and the next one is still found.
struct RespLimits
{
    std::size_t text = std::size_t{1} << 20; ///< bytes of each text
    std::size_t texts = std::size_t{4} << 20; ///< bytes of all texts
    std::size_t elements = 16'384; ///< of all lists
};

/// Reads values from bytes that arrive in pieces, and looks at each byte once.
class RespReader
{
public:
    explicit RespReader(RespLimits limits = {})
        : m_limits(limits)
    {
    }

    /// Takes bytes from the front, up to the end of the next value. None: all bytes were taken and
    /// it needs more, or it is broken.
    std::optional<RespValue> read(BytesView& bytes);

    /// The bytes were no RESP. It takes nothing more.
    [[nodiscard]] bool hasFailed() const { return m_failed; }

    /// Whether it has taken a part of a value.
    [[nodiscard]] bool hasPartialValue() const
    {
        return !m_line.empty() || m_text || !m_lists.empty();
    }

private:
    struct OpenValue
    {
        RespValue value;
        std::int64_t left = 0; ///< elements; or bytes, with those that end the line
    };

    std::optional<RespValue> readLine(BytesView&);
    std::optional<RespValue> readText(BytesView&);
    std::optional<RespValue> begin(char type, std::string_view rest);
    std::optional<RespValue> addToOpenList(RespValue);

    RespLimits m_limits;
    std::string m_line;
    std::optional<OpenValue> m_text;
    std::vector<OpenValue> m_lists;
    std::size_t m_keptBytes = 0;
    std::size_t m_keptElements = 0;
    bool m_failed = false;
};

/// A command as a client sends it.
Bytes commandOf(const std::vector<std::string_view>& words);

/// The first word of an error, such as "LOADING". The rest may quote a password.
std::string errorCodeOf(std::string_view error);

/// An offset, an epoch or a count: 0 unless the text is a number that is not negative.
std::uint64_t countIn(std::string_view);

/// Removes and returns what stands before the first separator, or all if there is none.
std::string_view takeUntil(std::string_view& text, char separator);

/// The value of the line `name:value` in an answer to INFO; empty if there is none.
std::string_view infoValue(std::string_view info, std::string_view name);

/// The value of `name=value` in a value of INFO that has several, between commas.
std::string_view infoPart(std::string_view value, std::string_view name);

} // namespace lightcone::real::systems::redis

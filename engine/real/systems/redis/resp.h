#pragma once

#include "engine/core/bytes.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// RESP2, the protocol of Redis' clients, replicas and Sentinels.
namespace lightcone::real::systems::redis {

struct RespValue
{
    enum class Kind : std::uint8_t { Null, Status, Error, Integer, Text, List };

    Kind kind = Kind::Null;
    std::string text{}; ///< for a Status, an Error or a Text
    /// The value of an Integer, or the untruncated size of a Text or a List.
    std::int64_t number = 0;
    std::vector<RespValue> elements{};

    /// Returns a Null value if there is no such element.
    [[nodiscard]] const RespValue& operator[](std::size_t) const;

    /// Returns true if the value's text equals the word, ignoring case.
    [[nodiscard]] bool is(std::string_view word) const;

    /// In a list of alternating names and values, returns the text after `name`. The result is
    /// empty if the name is missing.
    [[nodiscard]] std::string_view valueOf(std::string_view name) const;
};

/// How much of one value is kept. The rest is read and discarded, so a value of any size takes
/// little memory and the next value is still found.
struct RespLimits
{
    std::size_t text = std::size_t{1} << 20; ///< bytes of each text
    std::size_t texts = std::size_t{4} << 20; ///< bytes of all texts
    std::size_t elements = 16'384; ///< elements of all lists
};

/// Parses RESP values incrementally, from bytes that arrive in pieces. Each byte is read once.
class RespReader
{
public:
    explicit RespReader(RespLimits limits = {})
        : m_limits(limits)
    {
    }

    /// Consumes bytes from the front, up to the end of the next value. Returns nullopt if all bytes
    /// were consumed and the value is incomplete, or if hasFailed().
    std::optional<RespValue> read(BytesView& bytes);

    /// Returns true if the bytes were not valid RESP. The reader then consumes nothing more.
    [[nodiscard]] bool hasFailed() const { return m_failed; }

    /// Returns true if the reader has consumed part of a value.
    [[nodiscard]] bool hasPartialValue() const
    {
        return !m_line.empty() || m_text || !m_lists.empty();
    }

private:
    struct OpenValue
    {
        RespValue value;
        /// The remaining elements, or the remaining bytes including the line end.
        std::int64_t left = 0;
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

/// Encodes a command as a client sends it.
Bytes commandOf(const std::vector<std::string_view>& words);

/// Returns the first word of an error, such as "LOADING". The rest of the error may quote a
/// password.
std::string errorCodeOf(std::string_view error);

/// Parses an offset, an epoch or a count. Returns 0 unless the text is a non-negative number.
std::uint64_t countIn(std::string_view);

/// Removes and returns the text before the first separator, or the whole text if there is no
/// separator.
std::string_view takeUntil(std::string_view& text, char separator);

/// Returns the value of the line `name:value` in a response to INFO, or an empty view if the line
/// is missing.
std::string_view infoValue(std::string_view info, std::string_view name);

/// Returns the value of `name=value` within an INFO value that is a comma-separated list of such
/// pairs.
std::string_view infoPart(std::string_view value, std::string_view name);

} // namespace lightcone::real::systems::redis

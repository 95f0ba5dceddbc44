#pragma once

#include "engine/core/error.h"

#include <boost/json/object.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace lightcone::hosting {

/// A message of Maelstrom's protocol: {"src": "c1", "dest": "n2", "body": {"type": "read", …}}.
struct Message
{
    std::string from;
    std::string to;
    boost::json::object body;
    std::string line; ///< as it was written, with its end

    [[nodiscard]] std::string_view type() const; ///< empty if the body has none

    /// A whole number in the body: msg_id, in_reply_to.
    [[nodiscard]] std::optional<std::int64_t> number(std::string_view name) const;
};

/// Reads a line. The error says what is wrong with it: "it is not JSON (syntax error)".
Result<Message> readMessage(const std::string& line);

Message makeMessage(std::string from, std::string to, boost::json::object body);

/// A line as it is quoted in reports: on one line, not too long.
std::string quoteLine(std::string_view line);

/// A JSON value as a text, numbers and texts without exponents and blanks: `5`, `"a"`, `[1,2]`.
std::string jsonText(const boost::json::value&);

} // namespace lightcone::hosting

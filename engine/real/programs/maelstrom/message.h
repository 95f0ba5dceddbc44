#pragma once

#include "engine/core/error.h"
#include "engine/real/programs/vocabulary.h"

#include <boost/json/object.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace lightcone::real::programs {

/// A message of Maelstrom's protocol: {"src": "c1", "dest": "n2", "body": {"type": "read", …}}.
struct Message
{
    std::string from;
    std::string to;
    boost::json::object body;
    std::string line{}; ///< the line as delivered, with its newline; see serialiseMessage()
    /// A field beside the body that Maelstrom does not allow.
    std::optional<std::string> refusedField{};

    [[nodiscard]] std::string_view type() const; ///< empty if the body has no type

    /// Returns an integer field of the body, such as msg_id or in_reply_to.
    [[nodiscard]] std::optional<std::int64_t> number(std::string_view name) const;
};

/// Returns true if the value is an integer of any length.
bool isWholeNumber(const boost::json::value&);

/// Returns the beginning of the value's JSON text, for a report.
std::string shortText(const boost::json::value&);

/// Parses a line as a message. The error says what is wrong with the line: "it is not JSON (syntax
/// error)".
Result<Message> readMessage(const std::string& line);

/// Sets Message::line, with the id that the network has given the message.
void serialiseMessage(Message&, std::uint64_t id);

/// Returns why the message does not count as the response to the request whose msg_id is `request`.
std::string whyNotResponse(const Message&, std::int64_t request);

} // namespace lightcone::real::programs

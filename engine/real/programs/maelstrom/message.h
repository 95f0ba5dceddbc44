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
    std::string line{}; ///< as it is delivered, with its end; see seal()
    std::optional<std::string> refusedField{}; ///< beside the body, where Maelstrom allows none

    [[nodiscard]] std::string_view type() const; ///< empty if the body has none

    /// A whole number in the body: msg_id, in_reply_to.
    [[nodiscard]] std::optional<std::int64_t> number(std::string_view name) const;
};

/// Whether it is a whole number of any length.
bool isWholeNumber(const boost::json::value&);

/// The beginning of a value's JSON, for a report.
std::string shortText(const boost::json::value&);

/// Reads a line. The error says what is wrong with it: "it is not JSON (syntax error)".
Result<Message> readMessage(const std::string& line);

/// Writes the message's line, with the id that the network gives it.
void serialiseMessage(Message&, std::uint64_t id);

/// Why a message does not count as the answer to the request with that msg_id.
std::string whyNotResponse(const Message&, std::int64_t request);

} // namespace lightcone::real::programs

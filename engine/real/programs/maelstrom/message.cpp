#include "engine/real/programs/maelstrom/message.h"

#include "engine/describe/utf8.h"
#include "engine/describe/words.h"

#include <fmt/format.h>
#include <utility>

namespace lightcone::real::programs {

namespace json = boost::json;

namespace {

const json::string* textIn(const json::object& object, std::string_view name)
{
    const auto* found = object.if_contains(name);
    return found != nullptr && !isWideNumber(*found) ? found->if_string() : nullptr;
}

} // namespace

std::string_view Message::type() const
{
    const auto* type = textIn(body, "type");
    return type != nullptr ? std::string_view(type->data(), type->size()) : std::string_view();
}

std::optional<std::int64_t> Message::number(std::string_view name) const
{
    const auto* number = memberOf(body, name).if_int64();
    return number != nullptr ? std::optional(*number) : std::nullopt;
}

bool isWholeNumber(const json::value& value)
{
    return value.is_int64() || value.is_uint64()
        || (isWideNumber(value) && jsonText(value).find_first_of(".eE") == std::string::npos);
}

std::string shortText(const json::value& value)
{
    return truncatedText(jsonText(value), 100);
}

Result<Message> readMessage(const std::string& line)
{
    boost::system::error_code error;
    auto value = parseExactly(line, error);
    if (error) {
        return fail("it is not JSON (" + error.message() + ")");
    }
    auto* object = value.if_object();
    if (object == nullptr) {
        return fail("it is JSON, but no object");
    }
    const auto* from = textIn(*object, "src");
    const auto* to = textIn(*object, "dest");
    if (from == nullptr || to == nullptr) {
        return fail(std::string("its \"") + (from == nullptr ? "src" : "dest")
                    + "\" is missing or no text");
    }
    auto* body = object->if_contains("body");
    if (body == nullptr || !body->is_object()) {
        return fail("its \"body\" is missing or not an object");
    }
    Message message;
    message.from.assign(from->data(), from->size());
    message.to.assign(to->data(), to->size());
    message.body = std::move(body->get_object());
    for (const auto& member : *object) {
        const std::string_view name = member.key();
        if (name != "src" && name != "dest" && name != "body"
            && !(name == "id" && isWholeNumber(member.value()))) {
            message.refusedField = name;
        }
    }
    return Result<Message>(std::move(message));
}

void serialiseMessage(Message& message, std::uint64_t id)
{
    // The names are those of known nodes, which need no escapes.
    message.line = fmt::format("{{\"id\":{},\"src\":\"{}\",\"dest\":\"{}\",\"body\":{}}}\n", id,
                               message.from, message.to, jsonText(message.body));
}

std::string whyNotResponse(const Message& message, std::int64_t request)
{
    const auto* given = message.body.if_contains("in_reply_to");
    return fmt::format("{} sent {} {}: expected \"in_reply_to\": {}, the msg_id of the request",
                       message.from, message.type(),
                       given == nullptr ? "without in_reply_to"
                                        : "with in_reply_to " + shortText(*given),
                       request);
}

} // namespace lightcone::real::programs

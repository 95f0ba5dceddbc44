#include "engine/hosting/maelstrom/message.h"

#include "engine/describe/utf8.h"
#include "engine/describe/words.h"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include <utility>

namespace lightcone::hosting {

namespace json = boost::json;

namespace {

const json::string* textIn(const json::object& object, std::string_view name)
{
    const auto* found = object.if_contains(name);
    return found != nullptr ? found->if_string() : nullptr;
}

} // namespace

std::string_view Message::type() const
{
    const auto* type = textIn(body, "type");
    return type != nullptr ? std::string_view(type->data(), type->size()) : std::string_view();
}

std::optional<std::int64_t> Message::number(std::string_view name) const
{
    const auto* found = body.if_contains(name);
    const auto* number = found != nullptr ? found->if_int64() : nullptr;
    return number != nullptr ? std::optional(*number) : std::nullopt;
}

Result<Message> readMessage(const std::string& line)
{
    json::parse_options options;
    options.max_depth = 64;
    boost::system::error_code error;
    auto value = json::parse(line, error, {}, options);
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
    message.line = line + "\n";
    return Result<Message>(std::move(message));
}

Message makeMessage(std::string from, std::string to, json::object body)
{
    auto line = json::serialize(json::object{{"src", from}, {"dest", to}, {"body", body}}) + "\n";
    return {std::move(from), std::move(to), std::move(body), std::move(line)};
}

std::string quoteLine(std::string_view line)
{
    constexpr std::size_t most = 300;
    if (line.ends_with('\n')) {
        line.remove_suffix(1);
    }
    const auto shown = describe::quoted(describe::utf8Prefix(line, most));
    return line.size() > most ? shown + "…" : shown;
}

std::string jsonText(const json::value& value)
{
    const auto* number = value.if_int64();
    return number != nullptr ? std::to_string(*number) : json::serialize(value);
}

} // namespace lightcone::hosting

#include "engine/real/programs/maelstrom/schemas.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <utility>

namespace lightcone::real::programs {

namespace json = boost::json;

namespace {

/// Returns the only field that a response of this type may have besides type, msg_id and
/// in_reply_to. Returns "" if the type has no such field.
std::string_view resultFieldOf(std::string_view type, std::string_view readField)
{
    using Field = std::pair<std::string_view, std::string_view>;
    const std::array<Field, 7> fields{{{"echo_ok", "echo"},
                                       {"generate_ok", "id"},
                                       {"read_ok", readField},
                                       {"send_ok", "offset"},
                                       {"poll_ok", "msgs"},
                                       {"list_committed_offsets_ok", "offsets"},
                                       {"txn_ok", "txn"}}};
    const auto* const found = std::ranges::find(fields, type, &Field::first);
    return found != fields.end() ? found->second : std::string_view();
}

/// Returns a description of the expected value, or nullptr if the field is valid. Maelstrom's
/// schemas accept null in place of a list, but not in place of a map.
const char* expectedInstead(std::string_view name, const json::value& value)
{
    if (name == "msg_id" && !isWholeNumber(value)) {
        return "a whole number";
    }
    if (name == "msgs" && value.is_null()) {
        return "an object";
    }
    const auto isOffset = [](const auto& each) { return isWholeNumber(each.value()); };
    if (name == "offsets"
        && !(value.is_object() && std::ranges::all_of(value.get_object(), isOffset))) {
        return "an object of whole numbers";
    }
    return nullptr;
}

std::optional<std::string> whyAnswerIsRefused(const Message& answer, std::string_view readField)
{
    const auto sentence = [&](const std::string& diagnostic) {
        return fmt::format("{} answered {} {}, which Maelstrom itself would refuse", answer.from,
                           answer.type(), diagnostic);
    };
    const auto result = resultFieldOf(answer.type(), readField);
    for (const auto& member : answer.body) {
        const std::string_view name = member.key();
        if (name != "type" && name != "in_reply_to" && name != "msg_id"
            && (result.empty() || name != result)) {
            return sentence("with the field " + quoteLine(name));
        }
        if (const auto* expected = expectedInstead(name, member.value())) {
            return fmt::format(
                "{}: expected {}",
                sentence(fmt::format("with {} as {}", shortText(member.value()), name)), expected);
        }
    }
    // Only a missing "offsets" is reported here. The workload checkers report other missing
    // results.
    if (result == "offsets" && !answer.body.contains("offsets")) {
        return sentence("without offsets");
    }
    return std::nullopt;
}

} // namespace

void SchemaChecker::checkEnvelope(std::string_view node, const Message& message, EventId event)
{
    if (message.refusedField && !std::exchange(m_envelopeRefused, true)) {
        m_refusals.push_back(
            {fmt::format("{} sent a message with the field {} beside its body, which Maelstrom "
                         "itself would refuse: expected only src, dest and a whole number id",
                         node, quoteLine(*message.refusedField)),
             event});
    }
}

void SchemaChecker::checkResponse(const Message& answer, std::string_view readField, EventId event)
{
    if (m_refusedTypes.contains(answer.type())) {
        return;
    }
    if (auto why = whyAnswerIsRefused(answer, readField)) {
        m_refusedTypes.emplace(answer.type());
        m_refusals.push_back({std::move(*why), event});
    }
}

} // namespace lightcone::real::programs

#include "engine/analysis/checkers/workloads/history_file.h"

#include "engine/analysis/checkers/workloads/exact_json.h"
#include "engine/analysis/checkers/workloads/histories.h"
#include "engine/analysis/history/jepsen/action_names.h"
#include "engine/analysis/history/jepsen/jepsen_pairing.h"
#include "engine/trace/parsed_number.h"

#include <algorithm>
#include <fmt/format.h>
#include <set>
#include <tuple>
#include <utility>

namespace lightcone::analysis::checkers {

namespace json = boost::json;
namespace edn = history::edn;
using history::JepsenEntry;

namespace {

const edn::Value& withoutTags(const edn::Value& value)
{
    return value.kind == edn::Kind::Tagged ? withoutTags(value.children.front()) : value;
}

bool isEdnSequence(const edn::Value* value)
{
    return value != nullptr && value->kind >= edn::Kind::List && value->kind <= edn::Kind::Set;
}

json::value jsonOfEdn(const edn::Value* given)
{
    if (given == nullptr) {
        return nullptr;
    }
    const auto& value = withoutTags(*given);
    if (isEdnSequence(&value)) {
        json::array elements;
        elements.reserve(value.children.size());
        for (const auto& each : value.children) {
            elements.push_back(jsonOfEdn(&each));
        }
        return elements;
    }
    switch (value.kind) {
    case edn::Kind::Nil:
        return nullptr;
    case edn::Kind::Boolean:
        return value.text == "true";
    case edn::Kind::Integer:
    case edn::Kind::Real: {
        const auto digits = std::string_view(value.text).substr(0, value.text.find_first_of("NM"));
        if (const auto whole = trace::parsedNumber<std::int64_t>(digits)) {
            return *whole;
        }
        boost::system::error_code error;
        auto number = parseExactly(digits, error);
        return error ? json::value(value.text) : number;
    }
    case edn::Kind::Map: {
        json::object members;
        for (std::size_t i = 0; i + 1 < value.children.size(); i += 2) {
            const auto& key = value.children[i];
            members[key.children.empty() ? key.text : edn::toText(key)] =
                jsonOfEdn(&value.children[i + 1]);
        }
        return members;
    }
    default:
        return json::value(value.text);
    }
}

/// Returns the name of a Kafka key, which is given as a string or a number.
std::string logKeyOf(const json::value& key)
{
    return key.is_string() && !isWideNumber(key) ? std::string(key.get_string()) : jsonText(key);
}

/// Converts each step to a triple whose function is "r" or the value of `write`. Returns false if
/// that is not possible.
bool normaliseSteps(json::value& value, std::string_view write)
{
    auto* steps = value.if_array();
    return steps != nullptr && std::ranges::all_of(*steps, [&](json::value& each) {
               auto* step = each.if_array();
               if (step == nullptr || step->size() < 2 || step->size() > 3) {
                   return false;
               }
               auto& verb = step->front();
               verb = verb == "read" ? "r" : verb == "write" ? "w" : verb;
               const bool known = verb == "r" || (verb == json::value(write) && step->size() == 3);
               step->resize(3);
               return known;
           });
}

/// Returns the single step of a send or poll, or nullptr unless it has at least `parts` elements.
const json::array* onlyStepOf(const json::value& value, std::size_t parts)
{
    const auto* steps = value.if_array();
    const auto* step = steps != nullptr && steps->size() == 1 ? steps->front().if_array() : nullptr;
    return step != nullptr && step->size() >= parts ? step : nullptr;
}

std::optional<json::object> kafkaRequestOf(std::string_view f, const json::value& value)
{
    if (const auto* step = onlyStepOf(value, 3); f == "send" && step != nullptr) {
        return json::object{{"type", f}, {"key", logKeyOf((*step)[1])}, {"msg", (*step)[2]}};
    }
    if (f == "assign" && value.is_array()) {
        json::array keys;
        for (const auto& key : value.get_array()) {
            keys.emplace_back(logKeyOf(key));
        }
        return json::object{{"type", "list_committed_offsets"}, {"keys", std::move(keys)}};
    }
    return f == "poll" || f == "crash" ? std::optional(json::object{{"type", f}}) : std::nullopt;
}

/// Converts an invocation to a request body. Returns nullopt if the workload has no such operation.
std::optional<json::object> requestOf(std::string_view workload, std::string_view f,
                                      json::value value)
{
    constexpr std::int64_t largestDelta = 1'000'000'000;
    const auto with = [&](std::string_view type, std::string_view field) {
        json::object body{{"type", type}};
        body[field] = std::move(value);
        return std::optional(std::move(body));
    };
    if (workload.starts_with("txn-")) {
        return normaliseSteps(value, workload == "txn-list-append" ? "append" : "w")
            ? with("txn", "txn")
            : std::nullopt;
    }
    if (workload == "kafka") {
        return kafkaRequestOf(f, value);
    }
    if (workload == "echo") {
        return f == "echo" ? with(f, "echo") : std::nullopt;
    }
    if (f == (workload == "unique-ids" ? "generate" : "read")) {
        return json::object{{"type", f}};
    }
    if (workload == "broadcast") {
        return f == "broadcast" ? with(f, "message") : std::nullopt;
    }
    if (workload == "g-set") {
        return f == "add" ? with(f, "element") : std::nullopt;
    }
    const auto* delta = value.if_int64();
    return workload.ends_with("-counter") && f == "add" && delta != nullptr
            && *delta >= -largestDelta && *delta <= largestDelta
        ? with(f, "delta")
        : std::nullopt;
}

/// Converts a completion's value to a response body. A malformed value is passed on, and the
/// checker reports it.
json::object answerOf(std::string_view workload, const json::value& type, json::value value)
{
    json::object answer;
    if (type == "echo" && value.is_object()) {
        answer = std::move(value.get_object());
    } else if (type == "send") {
        const auto* step = onlyStepOf(value, 3);
        const auto* pair = step != nullptr ? (*step)[2].if_array() : nullptr;
        answer["offset"] = pair != nullptr && !pair->empty() ? pair->front() : value;
    } else if (type == "poll") {
        const auto* step = onlyStepOf(value, 2);
        answer["msgs"] = step != nullptr ? (*step)[1] : value;
    } else if (type == "txn") {
        normaliseSteps(value, workload == "txn-list-append" ? "append" : "w");
        answer["txn"] = std::move(value);
    } else {
        answer[type == "echo"                ? "echo"
                   : type == "generate"      ? "id"
                   : workload == "broadcast" ? "messages"
                                             : "value"] = std::move(value);
    }
    return answer;
}

/// Converts the entries of a history file to the operations of a workload.
class WorkloadFileBuilder
{
public:
    explicit WorkloadFileBuilder(std::string_view workload)
        : m_workload(workload)
    {
    }

    Result<bool> take(JepsenEntry& entry)
    {
        const auto paired =
            entry.isOfNemesis() ? history::JepsenPairing::Paired() : m_pairing.addEntry(entry);
        if (!paired || *paired == nullptr) {
            return paired ? Result<bool>(true) : paired.error();
        }
        return entry.type == JepsenEntry::Type::Invoke ? begin(**paired) : end(**paired, entry);
    }

    HistoryFile file;

private:
    static Instant instantOf(const JepsenEntry& entry)
    {
        const auto time = jsonOfEdn(entry.map.find("time"));
        return Instant(Duration(time.is_int64() ? std::max<std::int64_t>(time.get_int64(), 0) : 0));
    }

    Result<bool> begin(const history::JepsenOperation& paired)
    {
        const auto& entry = paired.invocation;
        const auto* value = entry.map.find("value");
        auto asked = requestOf(m_workload, entry.fieldText("f"), jsonOfEdn(value));
        if (!asked) {
            return entry.errorHere(
                fmt::format("expected an operation of the workload {}, found :{} {}", m_workload,
                            truncatedText(entry.fieldText("f")),
                            value != nullptr ? truncatedText(edn::toText(*value)) : "nil"));
        }
        if (paired.process == file.names.custom.size()) {
            file.names.custom.push_back("process "
                                        + truncatedText(history::plainTextOf(entry.process)));
        }
        auto& operation = file.operations.emplace_back();
        operation.process = paired.process + 1;
        operation.node = NodeId(static_cast<std::uint32_t>(operation.process));
        operation.requestBody = std::move(*asked);
        operation.isFinalRead = entry.fieldText("final?") == "true";
        operation.request = EventId(m_pairing.position());
        operation.at = instantOf(entry);
        operation.line = entry.map.line;
        operation.excused = false;
        return true;
    }

    Result<bool> end(const history::JepsenOperation& paired, const JepsenEntry& entry)
    {
        auto& operation = file.operations[paired.index];
        operation.reply = EventId(m_pairing.position());
        operation.until = instantOf(entry);
        operation.lineEnded = entry.map.line;
        operation.ending = entry.ending();
        if (entry.type != JepsenEntry::Type::Ok) {
            return true;
        }
        const auto& type = operation.requestBody.at("type");
        operation.responseBody = answerOf(m_workload, type, jsonOfEdn(entry.map.find("value")));
        // Maelstrom records a transaction's steps as the node returned them, so they are left to
        // the checker to validate.
        const auto fits = type == "txn" ? Result<void>() : paired.checkCompletion(entry);
        return fits ? Result<bool>(true) : fits.error();
    }

    std::string_view m_workload;
    history::JepsenPairing m_pairing;
};

/// Infers the workload from a history's operations.
struct WorkloadDetector
{
    std::string_view detected{}; ///< the workload, once it is certain
    bool adds = false;
    bool repeats = false; ///< a number was added twice
    std::set<std::string> added{};
    bool steps = false; ///< there are transactions, so far without an append
    bool unnamed = false; ///< a transaction has no :f
    std::size_t accounts = 0; ///< the first line that suggests the bank workload, or 0
    std::size_t seen = 0;

    void observe(const JepsenEntry& entry)
    {
        const auto f = entry.fieldText("f");
        const auto* value = entry.map.find("value");
        const bool read = f == "read" && entry.type == JepsenEntry::Type::Ok && value != nullptr;
        if (value != nullptr && isEdnSequence(value) && !value->children.empty()
            && std::ranges::all_of(value->children, isStep)) {
            steps = true;
            unnamed = unnamed || f.empty();
            const auto appends = [](const auto& each) { return each.children[0].text == "append"; };
            detected = std::ranges::any_of(value->children, appends) ? "txn-list-append" : "";
        } else if (f == "echo" || f == "broadcast" || f == "generate") {
            detected = f == "echo" ? "echo" : f == "generate" ? "unique-ids" : "broadcast";
        } else if (f == "send" || f == "poll" || f == "assign") {
            detected = "kafka";
        } else if (f == "transfer" || (read && value->kind == edn::Kind::Map)) {
            accounts = accounts != 0 ? accounts : entry.map.line;
        } else if (read && adds && value->kind != edn::Kind::Nil) {
            detected = value->kind == edn::Kind::Integer ? "pn-counter" : "g-set";
        } else if (f == "add") {
            // A set workload never adds an element twice, so a repeated number suggests a counter.
            const bool again = entry.type == JepsenEntry::Type::Invoke && value != nullptr
                && value->kind == edn::Kind::Integer && !added.insert(value->text).second;
            adds = true;
            repeats = repeats || again;
        } else if (const auto action = history::actionOf(f); action != history::Action::Other
                   && action != history::Action::Read && action != history::Action::Transaction) {
            detected = linearizableWorkload;
        }
        ++seen;
    }

    static bool isStep(const edn::Value& step)
    {
        const auto verb = step.children.size() >= 2 ? step.children[0].text : "";
        return verb == "r" || verb == "w" || verb == "append" || verb == "read" || verb == "write";
    }
};

} // namespace

Result<std::string_view> workloadOf(describe::TextSource source, const HistoryOptions& options)
{
    if (!options.workload.empty()) {
        return std::string_view(options.workload);
    }
    constexpr std::size_t enough = 10'000;
    WorkloadDetector signs;
    // Syntax errors are ignored here. They are reported when the history is read afterwards.
    std::ignore = history::readEntries(std::move(source), [&](const JepsenEntry& entry) {
        if (!entry.isOfNemesis()) {
            signs.observe(entry);
        }
        return signs.detected.empty() && (signs.adds || signs.seen < enough);
    });
    if (!signs.detected.empty()) {
        return signs.detected;
    }
    if (signs.accounts != 0) {
        return fail(findWorkloadDefinition("bank").error().message, signs.accounts);
    }
    if (signs.adds) {
        return std::string_view(signs.repeats ? "pn-counter" : "g-set");
    }
    return signs.steps && (signs.unnamed || options.isolation) ? std::string_view("txn-rw-register")
                                                               : linearizableWorkload;
}

Result<HistoryFile> readHistoryFile(std::string_view text, std::string_view workload)
{
    WorkloadFileBuilder builder(workload);
    const auto taken = history::readEntries(
        describe::TextSource::of(text), [&](JepsenEntry& entry) { return builder.take(entry); });
    if (!taken) {
        return taken.error();
    }
    return std::move(builder.file);
}

} // namespace lightcone::analysis::checkers

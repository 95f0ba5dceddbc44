#include "engine/real/programs/maelstrom/services.h"

#include "engine/real/programs/maelstrom/message.h"

#include <algorithm>
#include <optional>

namespace lightcone::real::programs {

namespace json = boost::json;

namespace {

constexpr std::uint64_t maxPastStates = 32; ///< how many recent states a seq-kv read can see

json::object errorBody(int code, std::string text)
{
    return {{"type", "error"}, {"code", code}, {"text", std::move(text)}};
}

/// Formats a value as Clojure prints it, because Maelstrom's errors quote values that way.
std::string clojureText(const json::value& value)
{
    std::string text;
    if (const auto* elements = value.if_array()) {
        for (const auto& each : *elements) {
            text += (text.empty() ? "" : " ") + clojureText(each);
        }
        return "[" + text + "]";
    }
    if (const auto* members = value.if_object()) {
        for (const auto& each : *members) {
            text += (text.empty() ? "" : ", ") + jsonText(json::value(each.key())) + " "
                + clojureText(each.value());
        }
        return "{" + text + "}";
    }
    return value.is_null() ? "nil" : jsonText(value);
}

struct ServiceResult
{
    json::object reply;
    std::optional<json::value> written{};
};

/// Executes a key-value request on the key's `current` value, which is nullptr for a missing key.
ServiceResult serve(const json::object& request, const json::value* current)
{
    const auto type = memberOf(request, "type");
    if (type == "write") {
        return {{{"type", "write_ok"}}, memberOf(request, "value")};
    }
    if (type == "read") {
        return current != nullptr ? ServiceResult{{{"type", "read_ok"}, {"value", *current}}}
                                  : ServiceResult{errorBody(20, "key does not exist")};
    }
    const auto from = memberOf(request, "from");
    const auto creates = memberOf(request, "create_if_not_exists");
    if (current == nullptr && (creates.is_null() || creates == false)) {
        return {errorBody(20, "key does not exist")};
    }
    if (current != nullptr && *current != from) {
        return {errorBody(
            22, "current value " + clojureText(*current) + " is not " + clojureText(from))};
    }
    return {{{"type", "cas_ok"}}, memberOf(request, "to")};
}

} // namespace

json::object MaelstromServices::handleRequest(std::size_t service, const std::string& from,
                                              const json::object& request)
{
    const auto type = memberOf(request, "type");
    const bool isOracle = names[service] == "lin-tso";
    const bool known = isOracle ? type == "ts" : type == "read" || type == "write" || type == "cas";
    if (!known && m_asMaelstrom) {
        return {};
    }
    auto reply = known
        ? resultOf(service, from, request)
        : errorBody(10,
                    isOracle ? "this service knows ts" : "this service knows read, write and cas");
    if (m_asMaelstrom || request.contains("msg_id")) {
        reply["in_reply_to"] = memberOf(request, "msg_id");
    }
    return reply;
}

json::object MaelstromServices::resultOf(std::size_t service, const std::string& from,
                                         const json::object& request)
{
    const auto key = canonicalJsonText(memberOf(request, "key"));
    switch (service) {
    case 0:
        return linearizable(key, request);
    case 1:
        return sequential(key, from, request);
    case 2:
        return eventual(key, request);
    default:
        return {{"type", "ts_ok"}, {"ts", m_timestamp++}};
    }
}

json::object MaelstromServices::linearizable(const std::string& key, const json::object& request)
{
    const auto known = m_linearizable.find(key);
    auto served = serve(request, known != m_linearizable.end() ? &known->second : nullptr);
    if (served.written) {
        m_linearizable[key] = std::move(*served.written);
    }
    return std::move(served.reply);
}

/// Serves a seq-kv request. A request that changes nothing may see any state since the last state
/// that this client saw. A change applies to the newest state.
json::object MaelstromServices::sequential(const std::string& key, const std::string& from,
                                           const json::object& request)
{
    auto& versions = m_versions[key];
    const auto valueAt = [&](std::uint64_t write) -> const json::value* {
        const auto after = std::ranges::upper_bound(
            versions, write, {}, [](const auto& version) { return version.first; });
        return after != versions.begin() ? &(after - 1)->second : nullptr;
    };
    const auto oldest = m_writes >= maxPastStates ? m_writes - maxPastStates + 1 : 0;
    auto& seen = m_seen[from];
    seen = std::max(seen, oldest);
    const auto then = seen + m_dice.below(m_writes - seen + 1);
    const auto* past = valueAt(then);
    auto served = serve(request, past);
    if (!served.written || (past != nullptr && *past == *served.written)) {
        seen = then;
        return std::move(served.reply);
    }
    served = serve(request, valueAt(m_writes));
    if (served.written) {
        ++m_writes;
        versions.emplace_back(m_writes, std::move(*served.written));
        while (versions.size() > 1 && versions[1].first <= oldest) {
            versions.erase(versions.begin());
        }
    }
    seen = m_writes;
    return std::move(served.reply);
}

/// Merges the state of one random replica into another random replica.
void MaelstromServices::mergeReplicas()
{
    const auto& source = m_replicas[m_dice.below(m_replicas.size())];
    auto& learner = m_replicas[m_dice.below(m_replicas.size())];
    if (&source != &learner) {
        learner.clock = std::max(learner.clock, source.clock);
        for (const auto& [name, theirs] : source.values) {
            const auto [own, isNew] = learner.values.try_emplace(name, theirs);
            if (!isNew && own->second.time < theirs.time) {
                own->second = theirs;
            }
        }
    }
}

/// Serves an lww-kv request from a random replica. With `asMaelstrom` the replicas never merge,
/// because Maelstrom computes a merge but then discards it.
json::object MaelstromServices::eventual(const std::string& key, json::object request)
{
    if (m_asMaelstrom) {
        request.erase("create_if_not_exists");
    } else {
        mergeReplicas();
    }
    auto& replica = m_replicas[m_dice.below(m_replicas.size())];
    const auto known = replica.values.find(key);
    auto served = serve(request, known != replica.values.end() ? &known->second.value : nullptr);
    if (served.written) {
        replica.values[key] = {replica.clock++, std::move(*served.written)};
    }
    return std::move(served.reply);
}

} // namespace lightcone::real::programs

#include "engine/real/systems/redis/client.h"

#include "engine/real/systems/redis/command_connection.h"
#include "engine/real/systems/redis/messages.h"

#include <utility>

namespace lightcone::real::systems::redis {

namespace {

// The compare-and-swap script. It returns 1 on success, and otherwise the key's current value. Only
// its SET is replicated.
constexpr std::string_view swapScript = "local held = redis.call('GET', KEYS[1]) "
                                        "if held ~= (ARGV[2] or false) then return held end "
                                        "redis.call('SET', KEYS[1], ARGV[1]) "
                                        "return 1";

Bytes commandFor(const Request& request)
{
    if (const auto* put = std::get_if<kv::Put>(&request)) {
        return commandOf({"SET", put->key, put->value});
    }
    if (const auto* cas = std::get_if<kv::Cas>(&request)) {
        std::vector<std::string_view> words{"EVAL", swapScript, "1", cas->key, cas->desired};
        if (cas->expected) {
            words.emplace_back(*cas->expected);
        }
        return commandOf(words);
    }
    return commandOf({kv::isRead(request) ? "GET" : "DEL", kv::keyOf(request)});
}

/// Converts a response to a result. Returns nullopt if the response does not fit the request.
std::optional<kv::Result> resultFor(const Request& request, RespValue answer)
{
    using kv::Outcome;
    const bool reads = kv::isRead(request);
    const bool swaps = std::holds_alternative<kv::Cas>(request);
    if (answer.kind == RespValue::Kind::Null && (reads || swaps)) {
        return kv::Result{Outcome::NotFound};
    }
    if (answer.kind == RespValue::Kind::Text && (reads || swaps)
        && std::cmp_equal(answer.number, answer.text.size())) {
        return kv::Result{reads ? Outcome::Found : Outcome::Mismatch, std::move(answer.text)};
    }
    if (std::holds_alternative<kv::Put>(request)) {
        return answer.is("OK") ? std::optional(kv::Result{}) : std::nullopt;
    }
    if (answer.kind == RespValue::Kind::Integer && !reads) {
        return kv::Result{answer.number == 1 ? Outcome::Done : Outcome::NotFound};
    }
    return std::nullopt;
}

std::string refusalFor(const std::string& code)
{
    return code == "READONLY"  ? "a replica takes no writes"
        : code == "NOREPLICAS" ? "too few replicas are in touch"
        : code == "LOADING"    ? "it still loads its data"
                               : "Redis answers " + code;
}

class KeyValueClient final : public Client
{
public:
    KeyValueClient(IoLoop& loop, const ConnectionConfig& contact)
        : m_connection(loop, contact)
    {
    }

    void sendRequest(const node::Payload& payload, Duration timeout, Done done) override
    {
        const auto& request = node::payloadAs<Request>(payload);
        m_connection.call(
            commandFor(request), 1, timeout,
            [this, &request, done = std::move(done)](Result<CommandConnection::Responses> answers) {
                conclude(request, std::move(answers), done);
            });
    }

private:
    void conclude(const Request& request, Result<CommandConnection::Responses> answers,
                  const Done& done) const
    {
        using node::Answer;
        const auto without = [&](Answer answer, std::string reason) {
            done(answer, node::makePayload(node::Refusal{std::move(reason)}));
        };
        if (!answers) {
            without(m_connection.mayHaveArrived() ? Answer::Unknown : Answer::Refused,
                    answers.error().message);
        } else if (answers->front().kind == RespValue::Kind::Error) {
            without(Answer::Refused, refusalFor(errorCodeOf(answers->front().text)));
        } else if (auto result = resultFor(request, std::move(answers->front()))) {
            done(Answer::Done, node::makePayloadOf<Reply>(std::move(*result)));
        } else {
            without(Answer::Unknown, "the answer does not fit the request, or is above 1 MB");
        }
    }

    CommandConnection m_connection;
};

} // namespace

std::unique_ptr<Client> makeClient(IoLoop& loop, const ConnectionConfig& contact)
{
    return std::make_unique<KeyValueClient>(loop, contact);
}

} // namespace lightcone::real::systems::redis

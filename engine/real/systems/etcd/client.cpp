#include "engine/real/systems/etcd/gateway.h"
#include "engine/real/systems/etcd/messages.h"
#include "engine/real/systems/etcd/parts.h"
#include "engine/real/systems/http/http_client.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::real::systems::etcd {
namespace {

/// Builds the HTTP call to etcd's gateway for a request. Base64 needs no JSON escaping.
struct GatewayCall
{
    HttpClient::Request operator()(const kv::Put& put) const
    {
        return {
            "/v3/kv/put",
            fmt::format(R"({{"key":"{}","value":"{}"}})", toBase64(put.key), toBase64(put.value))};
    }
    HttpClient::Request operator()(const kv::Get& get) const
    {
        return {"/v3/kv/range", fmt::format(R"({{"key":"{}"}})", toBase64(get.key))};
    }
    HttpClient::Request operator()(const GetSerializable& get) const
    {
        return {"/v3/kv/range",
                fmt::format(R"({{"key":"{}","serializable":true}})", toBase64(get.key))};
    }
    HttpClient::Request operator()(const kv::Delete& removal) const
    {
        return {"/v3/kv/deleterange", fmt::format(R"({{"key":"{}"}})", toBase64(removal.key))};
    }
    HttpClient::Request operator()(const kv::Cas& cas) const
    {
        const auto key = toBase64(cas.key);
        const auto test = cas.expected
            ? fmt::format(R"("target":"VALUE","value":"{}")", toBase64(*cas.expected))
            : std::string(R"("target":"VERSION","version":"0")");
        return {"/v3/kv/txn",
                fmt::format(
                    R"({{"compare":[{{"key":"{}","result":"EQUAL",{}}}],"success":[{}],)"
                    R"("failure":[{{"request_range":{{"key":"{}"}}}}]}})",
                    key, test,
                    R"({"request_put":)" + (*this)(kv::Put{cas.key, cas.desired}).body + "}", key)};
    }
};

/// Converts a RangeResponse to a result. Returns nullopt if the value is not valid Base64.
std::optional<kv::Result> valueFound(const boost::json::value& range, kv::Outcome ifThere)
{
    const auto& pairs = jsonList(jsonAt(range, "kvs"));
    if (pairs.empty()) {
        return kv::Result{kv::Outcome::NotFound};
    }
    auto value = fromBase64(jsonString(jsonAt(pairs.front(), "value")));
    return value ? std::optional(kv::Result{ifThere, std::move(value)}) : std::nullopt;
}

bool onlyReads(const Request& request)
{
    return std::holds_alternative<kv::Get>(request)
        || std::holds_alternative<GetSerializable>(request);
}

std::optional<kv::Result> resultOf(const Request& request, const boost::json::value& answer)
{
    if (!jsonAt(answer, "header").is_object()) {
        return std::nullopt;
    }
    if (onlyReads(request)) {
        return valueFound(answer, kv::Outcome::Found);
    }
    if (std::holds_alternative<kv::Delete>(request) && jsonNumber(jsonAt(answer, "deleted")) == 0) {
        return kv::Result{kv::Outcome::NotFound};
    }
    if (!std::holds_alternative<kv::Cas>(request) || jsonFlag(jsonAt(answer, "succeeded"))) {
        return kv::Result{};
    }
    const auto& parts = jsonList(jsonAt(answer, "responses"));
    return parts.empty()
        ? std::nullopt
        : valueFound(jsonAt(parts.front(), "response_range"), kv::Outcome::Mismatch);
}

/// Returns true if etcd gives this error only for a write that has not entered any log.
bool isCertainRefusal(std::string_view complaint)
{
    constexpr std::array<std::string_view, 4> certain{
        "etcdserver: key is not provided", "etcdserver: request is too large",
        "etcdserver: too many requests", "raft proposal dropped"};
    return std::ranges::contains(certain, complaint);
}

void answerWith(const Client::Done& done, const Request& request,
                const HttpClient::Response& answer)
{
    const auto failWith = [&done](bool certain, std::string why) {
        done(certain ? node::Answer::Refused : node::Answer::Unknown,
             node::makePayload(node::Refusal{std::move(why)}));
    };
    if (answer.status == 0) {
        failWith(!answer.wasSent, answer.failure.message);
    } else if (answer.status != 200) {
        auto complaint = gatewayErrorText(answer.status, answer.body);
        const bool certain = onlyReads(request) || isCertainRefusal(complaint);
        failWith(certain, std::move(complaint));
    } else if (auto result = resultOf(request, parseJsonOrNull(answer.body))) {
        done(node::Answer::Done, node::makePayloadOf<Reply>(std::move(*result)));
    } else {
        failWith(false, "the answer of etcd cannot be read");
    }
}

class GatewayClient final : public Client
{
public:
    GatewayClient(IoLoop& loop, const ConnectionConfig& contact)
        : m_http(loop, contact, "a client address of etcd")
    {
    }

    void sendRequest(const node::Payload& payload, Duration timeout, Done done) override
    {
        const auto& request = node::payloadAs<Request>(payload);
        m_http.send(std::visit(GatewayCall{}, request), timeout,
                    [&request, done = std::move(done)](const HttpClient::Response& answer) {
                        answerWith(done, request, answer);
                    });
    }

private:
    HttpClient m_http;
};

} // namespace

std::unique_ptr<Client> makeClient(IoLoop& loop, const ConnectionConfig& contact)
{
    return std::make_unique<GatewayClient>(loop, contact);
}

} // namespace lightcone::real::systems::etcd

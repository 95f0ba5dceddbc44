#include "engine/core/output_file.h"
#include "engine/real/systems/haproxy/parts.h"
#include "engine/real/systems/haproxy/stats_socket.h"
#include "engine/real/systems/haproxy/wire.h"
#include "engine/real/systems/http/http_client.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace lightcone::real::systems::haproxy {

namespace {

using node::Answer;

node::PayloadPtr refusal(std::string why)
{
    return node::makePayload(node::Refusal{std::move(why)});
}

std::string failureText(unsigned status, const Routing& routing, bool byBackend)
{
    if (byBackend) {
        return fmt::format("{} answers {}", routing.server, status);
    }
    return fmt::format("HAProxy answers {}{}", status,
                       status == 502       ? ": the backend has broken off"
                           : status == 503 ? ": no backend has taken it"
                           : status == 504 ? ": the backend is too late"
                                           : "");
}

/// Requests go to the frontend, and an operator's commands to the stats socket.
class BalancerClient final : public Client
{
public:
    BalancerClient(IoLoop& loop, const ConnectionConfig& contact, const ClusterLayout* layout)
        : m_http(loop, contact)
        , m_socket(loop, layout != nullptr ? socketOf(*layout) : ConnectionConfig())
        , m_master(loop,
                   layout != nullptr ? socketOf(*layout, masterSocketName) : ConnectionConfig())
        , m_loop(&loop)
        , m_layout(layout)
        , m_later(loop)
        , m_sites(layout != nullptr ? std::span(layout->sites).subspan(1)
                                    : std::span<const MemberSite>())
    {
        if (layout != nullptr) {
            const auto parameters = parametersOf(*layout);
            m_repeatsWrites = parameters.retryOn == RetryOn::AnyError && parameters.retriesWrites;
        }
    }

    void setNextRequestId(RequestId request) override { m_request = request; }

    void sendRequest(const node::Payload& payload, Duration timeout, Done done) override
    {
        m_timeout = timeout;
        m_done = std::move(done);
        std::visit([this](const auto& request) { begin(request); },
                   node::payloadAs<Request>(payload));
    }

private:
    void begin(const Fetch& fetch) { request(fetch.key, false); }
    void begin(const Increment& increment) { request(increment.key, true); }
    void begin(const Drain& drain) { setState(drain.backend, "drain"); }
    void begin(const Undrain& undrain) { setState(undrain.backend, "ready"); }

    void begin(const Weigh& weigh)
    {
        if (weigh.weights.size() != m_sites.size() || m_sites.empty()
            || std::ranges::max(weigh.weights) > maxWeight) {
            refuse(fmt::format("expected {} weights from 0 to {}", m_sites.size(), maxWeight));
            return;
        }
        std::vector<std::string> commands;
        for (std::size_t i = 0; i < m_sites.size(); ++i) {
            commands.push_back(fmt::format("set server {}/{} weight {}", proxyName,
                                           m_sites[i].member.name, weigh.weights[i]));
        }
        m_change = fmt::format("weight {}", fmt::join(weigh.weights, " "));
        operate(commands);
    }

    /// Changes the balancing algorithm. A running HAProxy cannot do that, so this function acts
    /// like an operator: it edits the configuration, reloads, and waits until a new process
    /// responds.
    void begin(const Balance& balance)
    {
        m_change = fmt::format("balance {}", balanceKeyword(balance.algorithm));
        m_end = m_loop->now() + m_timeout;
        askProcess([this, balance](std::uint64_t before) {
            if (before == 0 || !configure(balance.algorithm)) {
                finish(Answer::Refused, refusal("HAProxy cannot be reloaded"));
                return;
            }
            m_master.send(
                "reload", m_end - m_loop->now(),
                [this, before](const StatsSocket::CommandResponse&) { awaitSuccessor(before); });
        });
    }

    [[nodiscard]] bool configure(Algorithm algorithm) const
    {
        auto parameters = parametersOf(*m_layout);
        parameters.algorithm = algorithm;
        return writeFile(m_layout->siteOf(balancerId).folder / configurationName,
                         configurationOf(*m_layout, parameters))
            .has_value();
    }

    /// Calls `done` with the pid of the serving HAProxy process, or with 0 if no process responds.
    void askProcess(std::function<void(std::uint64_t)> done)
    {
        m_socket.send("show info", m_end - m_loop->now(),
                      [done = std::move(done)](const StatsSocket::CommandResponse& answer) {
                          constexpr std::string_view label = "\nPid: ";
                          const auto at = answer.text.find(label);
                          done(at == std::string::npos
                                   ? 0
                                   : leadingNumber(answer.text.substr(at + label.size())));
                      });
    }

    void awaitSuccessor(std::uint64_t before)
    {
        constexpr std::chrono::milliseconds pause(10);
        askProcess([this, before, pause](std::uint64_t now) {
            if (now != 0 && now != before) {
                finish(Answer::Done, node::makePayloadOf<Reply>(Configured{m_change}));
            } else if (m_loop->now() + pause >= m_end) {
                finish(Answer::Unknown, refusal("HAProxy has not confirmed it"));
            } else {
                m_later.set(pause, [this, before] { awaitSuccessor(before); });
            }
        });
    }

    template <class OfBackend>
    void begin(const OfBackend&)
    {
        refuse("only a backend takes slow and fail: expected one after 'to'");
    }

    void setState(NodeId backend, std::string_view state)
    {
        const auto site = std::ranges::find(m_sites, backend,
                                            [](const MemberSite& each) { return each.member.id; });
        if (site == m_sites.end()) {
            refuse("expected a backend");
            return;
        }
        m_change = fmt::format("{} {}", site->member.name, state);
        operate({fmt::format("set server {}/{} state {}", proxyName, site->member.name, state)});
    }

    /// Sends commands to the stats socket. HAProxy responds to each successful command with an
    /// empty line. A failed command does not stop the remaining commands.
    void operate(const std::vector<std::string>& commands)
    {
        const auto ended = [this,
                            count = commands.size()](const StatsSocket::CommandResponse& answer) {
            const auto& text = answer.text;
            const auto begin = text.find_first_not_of('\n');
            if (text == std::string(count, '\n')) {
                finish(Answer::Done, node::makePayloadOf<Reply>(Configured{m_change}));
            } else if (begin == std::string::npos) {
                finish(answer.wasSent ? Answer::Unknown : Answer::Refused,
                       refusal(answer.wasSent ? "HAProxy has not confirmed it"
                                              : "HAProxy's stats socket cannot be reached"));
            } else {
                finish(count == 1 ? Answer::Refused : Answer::Unknown,
                       refusal(text.substr(begin, text.find('\n', begin) - begin)));
            }
        };
        m_socket.send(fmt::format("{}", fmt::join(commands, ";")), m_timeout, ended);
    }

    void request(const std::string& key, bool writes)
    {
        auto target = targetOf(key);
        if (target.size() > longestKey + 1) {
            refuse(fmt::format("expected a key of at most {} letters", longestKey));
            return;
        }
        m_http.send({.target = std::move(target),
                     .method = writes ? "POST" : "GET",
                     .headers = requestHeader(m_request)},
                    m_timeout,
                    [this, writes](const HttpClient::Response& answer) { take(answer, writes); });
    }

    void take(const HttpClient::Response& answer, bool writes)
    {
        if (answer.status == 0) {
            finish(answer.wasSent ? Answer::Unknown : Answer::Refused,
                   refusal(answer.failure.message));
            return;
        }
        const auto routing = routingIn(answer.head).value_or(Routing{});
        const bool byBackend = isFromBackend(answer.head);
        if (answer.status != 200) {
            // A 503 from HAProxy itself means that the last attempt got no connection. However the
            // last attempt ended, an earlier attempt may have been executed.
            const bool hasNoEffect = !writes
                || ((byBackend || answer.status == 503)
                    && (routing.retries == 0 || !m_repeatsWrites));
            finish(hasNoEffect ? Answer::Refused : Answer::Unknown,
                   refusal(failureText(answer.status, routing, byBackend)));
            return;
        }
        const auto response = responseIn(answer.head);
        const auto site = std::ranges::find(
            m_sites, routing.server, [](const MemberSite& each) { return each.member.name; });
        finish(Answer::Done,
               node::makePayloadOf<Reply>(Served{site != m_sites.end() ? site->member.id : NodeId(),
                                                 response.value, routing.waited + response.waited,
                                                 routing.retries}));
    }

    void refuse(const std::string& why)
    {
        m_later.set({}, [this, why] { finish(Answer::Refused, refusal(why)); });
    }

    void finish(Answer answer, node::PayloadPtr reply)
    {
        std::exchange(m_done, {})(answer, std::move(reply));
    }

    HttpClient m_http;
    StatsSocket m_socket;
    StatsSocket m_master;
    IoLoop* m_loop;
    const ClusterLayout* m_layout;
    OneShotTimer m_later;
    std::span<const MemberSite> m_sites; ///< the backends' sites
    /// True if HAProxy may retry a write that has already reached a backend.
    bool m_repeatsWrites = true;
    RequestId m_request{};
    std::string m_change; ///< describes the change that the current operator request makes
    Duration m_timeout{};
    Instant m_end{}; ///< the deadline of a request that has several steps
    Done m_done;
};

} // namespace

std::unique_ptr<Client> makeClient(IoLoop& loop, const ConnectionConfig& contact,
                                   const ClusterLayout* layout)
{
    return std::make_unique<BalancerClient>(loop, contact, layout);
}

} // namespace lightcone::real::systems::haproxy

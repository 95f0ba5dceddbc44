#include "engine/real/systems/haproxy/parts.h"
#include "engine/real/systems/haproxy/statistics.h"
#include "engine/real/systems/haproxy/stats_socket.h"
#include "engine/real/systems/http/http_client.h"

#include <algorithm>
#include <fmt/format.h>
#include <openssl/evp.h>
#include <utility>

namespace lightcone::real::systems::haproxy {

namespace {

/// Returns the value of the Authorization header, or "" if no user is set.
std::string basicAuthorization(const ConnectionConfig& contact)
{
    if (contact.user.empty()) {
        return {};
    }
    const auto plain = contact.user + ":" + contact.password;
    const std::vector<unsigned char> bytes(plain.begin(), plain.end());
    std::vector<unsigned char> letters((bytes.size() + 2) / 3 * 4 + 1);
    const auto size = EVP_EncodeBlock(letters.data(), bytes.data(), static_cast<int>(bytes.size()));
    return "Basic " + std::string(letters.begin(), letters.begin() + size);
}

/// Sends `show stat` to a stats socket, or a GET to a stats page, and nothing else.
class StatisticsProbe final : public Probe
{
public:
    StatisticsProbe(IoLoop& loop, const ConnectionConfig& contact, MemberResolver resolve)
        : m_loop(loop)
        , m_page(loop, contact, "a stats page, or tcp:// before a stats socket")
        , m_socket(loop, contact)
        , m_resolve(std::move(resolve))
    {
    }

    void poll(Duration timeout, std::function<void(Result<MemberStatus>)> done) override
    {
        if (contact().address.isPath() || contact().scheme == "tcp") {
            m_socket.send(
                "show stat", timeout,
                [this, done](const StatsSocket::CommandResponse& answer) { done(read(answer)); });
            return;
        }
        const auto& page = contact().resource;
        m_page.send({.target = "/" + page + (!page.contains(";csv") ? ";csv" : ""),
                     .authorization = basicAuthorization(contact())},
                    timeout,
                    [this, done](const HttpClient::Response& answer) { done(read(answer)); });
    }

private:
    [[nodiscard]] const ConnectionConfig& contact() const { return m_page.contact(); }

    [[nodiscard]] Error wrong(const std::string& what) const
    {
        return fail(contact().address.text() + " " + what);
    }

    /// Parses a response of the stats socket. A truncated response is an error, because the missing
    /// rows would look like servers that have been removed.
    Result<MemberStatus> read(const StatsSocket::CommandResponse& answer)
    {
        const bool isCutOff =
            answer.text.empty() || (answer.text.starts_with('#') && !answer.text.ends_with("\n\n"));
        return isCutOff ? answer.end : readingOf(answer.text);
    }

    Result<MemberStatus> read(const HttpClient::Response& answer)
    {
        switch (answer.status) {
        case 0:
            return answer.failure;
        case 200:
            return readingOf(answer.body);
        case 401:
            return wrong(contact().user.empty() ? "needs a user and a password"
                                                : "does not accept the user and the password");
        default:
            return wrong(fmt::format("answers {}: expected the address of a stats page, with the "
                                     "path of its 'stats uri'",
                                     answer.status));
        }
    }

    Result<MemberStatus> readingOf(std::string_view csv)
    {
        auto statistics = readStatistics(csv, contact().group);
        if (!statistics) {
            return wrong(statistics.error().message);
        }
        auto& state = statistics->balancer;
        auto& servers = statistics->servers;
        // Put the servers that are down first, so that they get a lane if there are too few lanes.
        std::stable_partition(servers.begin(), servers.end(), [](const ServerStatistics& each) {
            return each.metrics.standing == Standing::Down;
        });
        m_shares.updateShares(servers);
        MemberStatus status{.state = {},
                            .ready = !servers.empty(),
                            .self = {contact().address.text() + "/" + contact().resource, "",
                                     std::string(balancerRole), contact().address}};
        for (const auto& server : servers) {
            if (const auto id = m_resolve(server.identity())) {
                state.backends[id] = server.metrics;
                if (server.metrics.standing == Standing::Drained) {
                    state.drained.push_back(id);
                }
            }
            if (!contact().isOurs) {
                const bool isUnique =
                    std::ranges::count(servers, server.name, &ServerStatistics::name) == 1;
                status.others.push_back(memberOf(server, isUnique));
            }
        }
        status.symptoms = std::move(statistics->symptoms);
        std::ranges::move(m_failures.find(statistics->responses, m_loop.now()),
                          std::back_inserter(status.symptoms));
        // A server gets its lane only after the first poll that lists it. So count the servers
        // without a lane only when the number of servers is unchanged.
        if (const auto count = statistics->serverCount;
            std::exchange(m_serverCount, count) == count) {
            m_laneless = count - state.backends.size();
        }
        if (m_laneless > 0) {
            status.symptoms.push_back(
                {"laneless", "", "",
                 fmt::format("{} of {} servers have no lane, and only their alarms are told",
                             m_laneless, m_serverCount),
                 trace::Symptom::Level::Unwatched});
        }
        status.state = describe::toValue(state);
        return status;
    }

    static ReportedMember memberOf(const ServerStatistics& server, bool hasUniqueName)
    {
        const auto address = readAddress(server.address);
        return {.identity = server.identity(),
                .name = hasUniqueName ? server.name : server.identity(),
                .role = std::string(backendRole),
                .address = address ? *address : Address(),
                .state = describe::toValue(serverState(server.identity(), {&server.metrics, 1}))};
    }

    IoLoop& m_loop;
    HttpClient m_page;
    StatsSocket m_socket;
    MemberResolver m_resolve;
    RecentShares m_shares;
    RecentFailures m_failures;
    std::size_t m_serverCount = 0;
    std::size_t m_laneless = 0;
};

} // namespace

std::unique_ptr<Probe> makeProbe(IoLoop& loop, const ConnectionConfig& contact,
                                 MemberResolver resolve)
{
    return std::make_unique<StatisticsProbe>(loop, contact, std::move(resolve));
}

} // namespace lightcone::real::systems::haproxy

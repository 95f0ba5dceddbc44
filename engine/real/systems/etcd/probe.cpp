#include "engine/describe/utf8.h"
#include "engine/real/systems/etcd/gateway.h"
#include "engine/real/systems/etcd/parts.h"
#include "engine/real/systems/etcd/state.h"
#include "engine/real/systems/etcd/store_reader.h"
#include "engine/real/systems/http/http_client.h"

#include <boost/json/serialize.hpp>

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace lightcone::real::systems::etcd {
namespace {

namespace json = boost::json;

/// Members, alarms and the database size are polled less often than Raft's status.
constexpr Duration slowPollInterval = std::chrono::seconds(1);
constexpr std::size_t maxEtcdMembers = 64;

/// The pause before the next login. A login that etcd cannot commit uses up the poll's timeout.
constexpr Duration afterFailedLogin = std::chrono::seconds(10);

std::string shortString(const json::value& value)
{
    constexpr std::size_t longest = 100;
    return std::string(describe::utf8Prefix(jsonString(value), longest));
}

std::string hexId(const json::value& value)
{
    return fmt::format("{:x}", jsonNumber(value));
}

ReportedMember knownMemberOf(const json::value& member)
{
    ReportedMember known{hexId(jsonAt(member, "ID")), shortString(jsonAt(member, "name"))};
    for (const auto& each : jsonList(jsonAt(member, "clientURLs"))) {
        const auto url = jsonString(each);
        const bool tls = url.starts_with("https://");
        const auto address = tls || url.starts_with("http://")
            ? readAddress(url.substr(url.find("//") + 2))
            : fail("no address of TCP");
        if (address && known.address.port == 0) {
            known.address = *address;
            known.tls = tls;
        }
    }
    return known;
}

/// Extracts the alarms from the errors in the status, such as "memberID:7 alarm:NOSPACE ". etcd's
/// own alarm call is avoided, because it writes an entry to the log.
std::vector<std::string> alarmsIn(const json::value& status)
{
    std::vector<std::string> alarms;
    for (const std::string_view kind : {"NOSPACE", "CORRUPT"}) {
        if (std::ranges::any_of(jsonList(jsonAt(status, "errors")),
                                [kind](const json::value& each) {
                                    return jsonString(each).find(kind) != std::string_view::npos;
                                })) {
            alarms.emplace_back(kind);
        }
    }
    return alarms;
}

bool errorContainsAny(const HttpClient::Response& answer,
                      std::initializer_list<std::string_view> words)
{
    const auto complaint = gatewayErrorText(answer.status, answer.body);
    return std::ranges::any_of(words, [&complaint](auto each) { return complaint.contains(each); });
}

/// Polls two sources: /debug/vars, which has Raft's own status, and the gateway, which has a status
/// and the member list. One source is enough, because either can be disabled. The gateway may also
/// require the user root, or a login, which needs a quorum. If a source is unavailable, the state
/// lists what is unknown.
class StatusProbe final : public Probe
{
public:
    StatusProbe(IoLoop& loop, const ConnectionConfig& contact, MemberResolver resolve)
        : m_loop(&loop)
        , m_http(loop, contact, "a client address of etcd")
        , m_resolve(std::move(resolve))
    {
    }

    void poll(Duration timeout, std::function<void(Result<MemberStatus>)> done) override
    {
        m_done = std::move(done);
        m_deadline = m_loop->now() + timeout;
        m_triedPassword = false;
        m_http.send({"/debug/vars"}, timeout, [this](const HttpClient::Response& answer) {
            if (answer.status == 0) {
                finish(answer.failure);
                return;
            }
            m_raft = jsonAt(parseJsonOrNull(answer.body), "raft.status");
            if (knowsRaft() && m_slowPollAt && m_loop->now() < *m_slowPollAt + slowPollInterval) {
                conclude();
            } else {
                call(Call::Status);
            }
        });
    }

private:
    enum class Call : std::uint8_t { Status, Members };

    [[nodiscard]] bool knowsRaft() const { return jsonAt(m_raft, "raftState").is_string(); }

    [[nodiscard]] Duration timeLeft() const
    {
        using std::chrono::milliseconds;
        return std::max(std::chrono::floor<milliseconds>(m_deadline - m_loop->now()),
                        milliseconds(1));
    }

    /// Builds the error for a refused call. A server could echo our password, so if a password is
    /// set, the server's text is included only if it is one of etcd's known messages.
    [[nodiscard]] Error refusal(std::string_view what, const HttpClient::Response& answer) const
    {
        constexpr std::array<std::string_view, 5> harmless{
            "etcdserver: authentication failed, invalid user ID or password",
            "etcdserver: permission denied", "etcdserver: request timed out",
            "etcdserver: no leader", "etcdserver: invalid auth token"};
        const auto words = gatewayErrorText(answer.status, answer.body);
        const bool tells =
            m_http.contact().password.empty() || std::ranges::contains(harmless, words);
        return fail(fmt::format("{} {}: {}", m_http.contact().address.text(), what,
                                tells ? words : gatewayErrorText(answer.status, "")));
    }

    void call(Call which)
    {
        const auto* target =
            which == Call::Status ? "/v3/maintenance/status" : "/v3/cluster/member/list";
        m_http.send({target, "{}", m_token}, timeLeft(),
                    [this, which](const HttpClient::Response& answer) { take(which, answer); });
    }

    void take(Call which, const HttpClient::Response& answer)
    {
        if (answer.status == 0) {
            finish(answer.failure);
            return;
        }
        auto body = parseJsonOrNull(answer.body);
        if (answer.status == 200 && jsonAt(body, "header").is_object()) {
            keep(which, std::move(body));
        } else if (errorContainsAny(
                       answer,
                       {"user name is empty", "invalid auth token", "revision of auth store"})
                   || (m_token.empty() && errorContainsAny(answer, {"permission denied"}))) {
            logIn(which, answer);
        } else {
            doWithout(which,
                      refusal(errorContainsAny(answer, {"permission denied"})
                                  ? "does not let this user read its status"
                                  : "does not tell the status of an etcd",
                              answer));
        }
    }

    /// Stores the response to a call and continues the poll. `text` is null if the call was
    /// refused; the previous alarms or member list are then kept.
    void keep(Call which, json::value text)
    {
        if (which == Call::Status) {
            m_status = std::move(text);
            m_alarms = m_status.is_null() ? m_alarms : alarmsIn(m_status);
            call(Call::Members);
            return;
        }
        m_knowsMembers = !text.is_null();
        m_members = m_knowsMembers ? jsonAt(text, "members") : m_members;
        m_slowPollAt = m_loop->now();
        conclude();
    }

    void doWithout(Call which, const Error& why)
    {
        if (which == Call::Status && !knowsRaft()) {
            finish(why);
        } else {
            keep(which, {});
        }
    }

    /// Logs in after etcd has demanded it. The probe never logs in unasked, because a login needs a
    /// leader and adds an entry to etcd's log.
    void logIn(Call which, const HttpClient::Response& demand)
    {
        const auto& contact = m_http.contact();
        m_token.clear();
        if (contact.user.empty() && !contact.isOurs) {
            finish(refusal("needs a user and a password", demand));
            return;
        }
        const bool isFutile = knowsRaft()
            && (jsonString(jsonAt(m_raft, "lead")) == "0" || m_loop->now() < m_logsInFrom);
        if (contact.user.empty() || isFutile || std::exchange(m_triedPassword, true)) {
            doWithout(which, refusal("does not let this user read its status", demand));
            return;
        }
        const json::object login{{"name", contact.user}, {"password", contact.password}};
        m_http.send(
            {"/v3/auth/authenticate", json::serialize(login)}, timeLeft(),
            [this, which](const HttpClient::Response& answer) { takeToken(which, answer); });
    }

    void takeToken(Call which, const HttpClient::Response& answer)
    {
        const auto body = parseJsonOrNull(answer.body);
        const auto token = jsonString(jsonAt(body, "token"));
        const bool fitsAHeader = !token.empty()
            && std::ranges::all_of(token, [](char c) { return c > ' ' && c <= '~'; });
        const bool isUndecided = answer.status == 0 || answer.status >= 500;
        if (answer.status == 200 && fitsAHeader) {
            m_token = token;
            call(which);
        } else if (isUndecided && knowsRaft()) {
            m_logsInFrom = m_loop->now() + afterFailedLogin;
            m_status = which == Call::Status ? json::value() : m_status;
            keep(Call::Members, {}); // no time may be left for another call
        } else if (answer.status == 0) {
            finish(answer.failure);
        } else {
            finish(refusal(isUndecided ? "cannot log the user in"
                                       : "does not accept the user and the password",
                           answer));
        }
    }

    /// Finishes the poll. If Lightcone started the member, reads its stored keys first.
    void conclude()
    {
        if (!m_http.contact().isOurs) {
            finish(reading());
            return;
        }
        m_http.send({"/v3/kv/txn", m_store.requestBody()}, timeLeft(),
                    [this](const HttpClient::Response& answer) {
                        // Only a timeout fails the poll. Another failure, such as an oversized
                        // response, just leaves the store unknown.
                        if (answer.status == 0 && timeLeft() <= std::chrono::milliseconds(1)) {
                            finish(answer.failure);
                            return;
                        }
                        m_store.handleResponse(parseJsonOrNull(answer.body));
                        finish(reading());
                    });
    }

    [[nodiscard]] NodeId nodeOf(std::string_view id) const
    {
        return id.empty() || id == "0" ? NodeId() : m_resolve(id);
    }

    /// Fills the state from Raft's status, and returns etcd's id of the member's leader.
    std::string readRaft(State& state) const
    {
        const auto role = jsonString(jsonAt(m_raft, "raftState"));
        state.role = role == "StateLeader" ? Role::Leader
            : role == "StateCandidate"     ? Role::Candidate
            : role == "StatePreCandidate"  ? Role::PreCandidate
                                           : Role::Follower;
        state.term = jsonNumber(jsonAt(m_raft, "term"));
        state.votedFor = nodeOf(jsonString(jsonAt(m_raft, "vote")));
        state.commitIndex = jsonNumber(jsonAt(m_raft, "commit"));
        state.lastApplied = jsonNumber(jsonAt(m_raft, "applied"));
        if (const auto* all = jsonAt(m_raft, "progress").if_object()) {
            for (const auto& each : *all) {
                const auto node = nodeOf(each.key());
                if (node && each.key() != jsonString(jsonAt(m_raft, "id"))) {
                    state.nextIndex[node] = jsonNumber(jsonAt(each.value(), "next"));
                    state.matchIndex[node] = jsonNumber(jsonAt(each.value(), "match"));
                }
            }
        }
        return shortString(jsonAt(m_raft, "lead"));
    }

    std::string readStatus(State& state, const std::string& self) const
    {
        auto leader = hexId(jsonAt(m_status, "leader"));
        state.role = leader == self ? Role::Leader : Role::Follower;
        state.term = jsonNumber(jsonAt(m_status, "raftTerm"));
        state.commitIndex = jsonNumber(jsonAt(m_status, "raftIndex"));
        state.lastApplied = jsonNumber(jsonAt(m_status, "raftAppliedIndex"));
        return leader;
    }

    [[nodiscard]] MemberStatus reading() const
    {
        MemberStatus read;
        State state;
        read.self.identity = knowsRaft() ? shortString(jsonAt(m_raft, "id"))
                                         : hexId(jsonAt(jsonAt(m_status, "header"), "member_id"));
        const auto leader = knowsRaft() ? readRaft(state) : readStatus(state, read.self.identity);
        state.leader = nodeOf(leader);
        state.logStart = state.commitIndex + 1;
        if (!m_status.is_null()) {
            state.alarms = fmt::format("{}", fmt::join(m_alarms, " "));
            state.dbSize = jsonNumber(jsonAt(m_status, "dbSize"));
        }
        state.withheld = m_status.is_null() ? (m_knowsMembers ? "alarms" : "alarms and members")
                                            : (m_knowsMembers ? "" : "members");
        state.store = m_store.store();
        state.version = shortString(jsonAt(m_status, "version"));
        if (state.role == Role::Follower && jsonFlag(jsonAt(m_status, "isLearner"))) {
            state.role = Role::Learner;
        }
        std::uint32_t voters = 0;
        for (const auto& member : jsonList(m_members)) {
            if (state.members.size() == maxEtcdMembers) {
                break;
            }
            auto known = knownMemberOf(member);
            voters += jsonFlag(jsonAt(member, "isLearner")) ? 0U : 1U;
            state.members.push_back(known.name.empty() ? known.identity : known.name);
            if (known.identity == read.self.identity) {
                read.self = std::move(known);
            } else {
                read.others.push_back(std::move(known));
            }
        }
        std::ranges::sort(state.members);
        state.quorum = voters == 0 ? 0 : voters / 2 + 1;
        read.listsMembers = m_knowsMembers;
        read.ready = !leader.empty() && leader != "0";
        for (const auto& alarm : m_alarms) {
            read.symptoms.push_back({"alarm", "", alarm, alarm});
        }
        if (!read.ready) {
            read.symptoms.push_back({"noLeader", "", "", "it knows no leader"});
        }
        if (state.members.size() == 1 && m_store.revision() > 0) {
            // A single member sends no messages that would reveal writes, so use the revision.
            read.changes = {m_store.revision()};
        }
        read.state = describe::toValue(state);
        return read;
    }

    void finish(Result<MemberStatus> result)
    {
        if (!result) {
            m_slowPollAt.reset();
        }
        std::exchange(m_done, {})(std::move(result));
    }

    IoLoop* m_loop;
    HttpClient m_http;
    MemberResolver m_resolve;
    std::function<void(Result<MemberStatus>)> m_done;
    Instant m_deadline{};
    bool m_triedPassword = false; ///< true once this poll has tried to log in
    std::string m_token;
    json::value m_raft;
    json::value m_status;
    std::vector<std::string> m_alarms; ///< kept unchanged while the status call is refused
    json::value m_members; ///< the last member list received
    bool m_knowsMembers = false; ///< true if the last call for the member list succeeded
    Instant m_logsInFrom{};
    StoreReader m_store;
    std::optional<Instant> m_slowPollAt;
};

} // namespace

std::unique_ptr<Probe> makeProbe(IoLoop& loop, const ConnectionConfig& contact,
                                 MemberResolver resolve)
{
    return std::make_unique<StatusProbe>(loop, contact, std::move(resolve));
}

} // namespace lightcone::real::systems::etcd

#include "engine/real/systems/redis/probe.h"

#include "engine/describe/described.h"
#include "engine/real/systems/redis/command_connection.h"
#include "engine/real/systems/redis/launch.h"
#include "engine/real/systems/redis/messages.h"
#include "engine/real/systems/redis/status.h"

#include <utility>

namespace lightcone::real::systems::redis {

namespace {

// Returns all keys with the start of their values, or nil if there are more than 256 keys.
constexpr std::string_view storeScript =
    "if redis.call('DBSIZE') > 256 then return false end "
    "local all = {} "
    "for _, key in ipairs(redis.call('KEYS', '*')) do "
    "local kind = redis.call('TYPE', key).ok "
    "all[#all + 1] = key "
    "all[#all + 1] = kind == 'string' and redis.call('GETRANGE', key, 0, 256) or '(' .. kind .. "
    "')' "
    "end "
    "return all";

std::optional<Store> storeIn(const RespValue& answer)
{
    if (answer.kind != RespValue::Kind::List) {
        return std::nullopt;
    }
    Store store;
    for (std::size_t i = 0; i < answer.elements.size(); i += 2) {
        store[clipped(answer[i].text)] = clipped(answer[i + 1].text);
    }
    return store;
}

class StatusProbe final : public Probe
{
public:
    StatusProbe(IoLoop& loop, const ConnectionConfig& contact, MemberResolver resolve)
        : m_loop(loop)
        , m_connection(loop, contact)
        , m_resolve(std::move(resolve))
        , m_readsData(contact.isOurs)
        , m_requestedGroup(contact.group)
    {
    }

    void poll(Duration timeout, std::function<void(Result<MemberStatus>)> done) override
    {
        m_done = std::move(done);
        m_deadline = m_loop.now() + timeout;
        // A Sentinel rejects the script with an error reply, which does not fail the poll.
        const auto data = m_readsData ? commandOf({"EVAL", storeScript, "0"}) : Bytes();
        m_connection.call(commandOf({"INFO"}) + data, data.empty() ? 1 : 2, timeout,
                          [this](const Result<CommandConnection::Responses>& answers) {
                              if (answers) {
                                  informed(*answers);
                              } else {
                                  finish(answers.error());
                              }
                          });
    }

private:
    void informed(const CommandConnection::Responses& answers)
    {
        const auto& info = answers.front().text;
        m_instance = clipped(infoValue(info, "run_id"));
        if (answers.front().kind == RespValue::Kind::Error) {
            refused("INFO", info);
        } else if (!infoValue(info, "sentinel_masters").empty()) {
            m_readsData = false;
            askSentinel(info);
        } else if (infoValue(info, "role").empty()) {
            finish(fail(m_connection.address().text()
                        + " tells no role: expected Redis or a Sentinel"));
        } else {
            auto status = serverStatus(info, m_resolve(m_connection.address().text()), m_resolve);
            status.state.store = storeIn(answers.back());
            if (isClusterNode(info)) {
                askClusterNode(std::move(status));
            } else {
                report(std::move(status));
            }
        }
    }

    /// Requests the node's view of Redis Cluster. After a refusal the probe waits a minute before
    /// it asks again, because each refusal adds an entry to the server's ACL log.
    void askClusterNode(ParsedStatus status)
    {
        constexpr Duration afterRefusal = std::chrono::minutes(1);
        if (m_loop.now() < m_asksClusterFrom) {
            addCluster(status, {}, {}, m_resolve);
            report(std::move(status));
            return;
        }
        m_connection.call(commandOf({"CLUSTER", "INFO"}) + commandOf({"CLUSTER", "NODES"}), 2,
                          m_deadline - m_loop.now(),
                          [this, afterRefusal, status = std::move(status)](
                              const Result<CommandConnection::Responses>& answers) mutable {
                              if (!answers) {
                                  finish(answers.error());
                                  return;
                              }
                              if (errorCodeOf(answers->front().text) == "NOPERM"
                                  && errorCodeOf(answers->back().text) == "NOPERM") {
                                  m_asksClusterFrom = m_loop.now() + afterRefusal;
                              }
                              addCluster(status, answers->front(), answers->back(), m_resolve);
                              report(std::move(status));
                          });
    }

    void askSentinel(const std::string& info)
    {
        // Keep the chosen group while the Sentinel monitors it, even if the group fails over to a
        // primary that is not a known member yet.
        if (m_group.empty() || !info.contains(":name=" + m_group + ",")) {
            if (!m_requestedGroup.empty()) {
                finish(
                    fail(m_connection.address().text() + " watches no group " + m_requestedGroup));
                return;
            }
            m_group = groupIn(info, m_resolve);
        }
        if (m_group.empty()) {
            report(sentinelStatus(info, {}, m_resolve));
            return;
        }
        m_connection.call(sentinelQueries(m_group), 4, m_deadline - m_loop.now(),
                          [this, info](const Result<CommandConnection::Responses>& answers) {
                              if (!answers) {
                                  finish(answers.error());
                              } else if (answers->front().kind == RespValue::Kind::Error) {
                                  refused("SENTINEL MASTER", answers->front().text);
                              } else {
                                  report(sentinelStatus(info, *answers, m_resolve));
                              }
                          });
    }

    void refused(const std::string& command, std::string_view error)
    {
        const auto code = errorCodeOf(error);
        finish(fail(m_connection.address().text() + " refuses " + command + " with " + code
                    + (code == "NOPERM" ? ": expected a user who may run it" : "")));
    }

    void report(ParsedStatus status)
    {
        const auto& address = m_connection.address();
        const auto role = status.state.role == Role::Monitor ? sentinelRole : "";
        MemberStatus memberStatus{describe::toValue(status.state),
                                  status.ready,
                                  ReportedMember{address.text(), "", std::string(role), address},
                                  std::move(status.others),
                                  m_instance,
                                  std::move(status.changes)};
        memberStatus.alias = m_connection.peer();
        for (const auto& alarm : status.state.alarms) {
            memberStatus.symptoms.push_back({"alarm", "", alarm, alarm});
        }
        if (status.state.role == Role::Joining) {
            memberStatus.symptoms.push_back({"joining", "", "",
                                             "it is copying the data of its primary",
                                             trace::Symptom::Level::Warning});
        } else if (status.state.role == Role::Backup && status.state.link == Link::Down) {
            memberStatus.symptoms.push_back(
                {"noStream", "", "", "its link to its primary is down"});
        }
        finish(std::move(memberStatus));
    }

    void finish(Result<MemberStatus> result) { std::exchange(m_done, {})(std::move(result)); }

    IoLoop& m_loop;
    CommandConnection m_connection;
    MemberResolver m_resolve;
    bool m_readsData;
    std::string m_requestedGroup; ///< the group that the user has named
    std::string m_group = m_requestedGroup;
    std::string m_instance;
    Instant m_deadline{};
    Instant m_asksClusterFrom{};
    std::function<void(Result<MemberStatus>)> m_done;
};

} // namespace

std::unique_ptr<Probe> makeProbe(IoLoop& loop, const ConnectionConfig& contact,
                                 MemberResolver resolve)
{
    return std::make_unique<StatusProbe>(loop, contact, std::move(resolve));
}

} // namespace lightcone::real::systems::redis

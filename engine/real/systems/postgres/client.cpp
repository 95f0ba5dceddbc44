#include "engine/real/systems/postgres/client.h"

#include "engine/real/systems/postgres/launch.h"
#include "engine/real/systems/postgres/sql_connection.h"
#include "engine/real/systems/postgres/statements.h"

#include <cstdlib>
#include <fmt/format.h>
#include <random>
#include <utility>

namespace lightcone::real::systems::postgres {

namespace {

using node::Answer;

void answerWithout(const Client::Done& done, Answer answer, std::string reason)
{
    done(answer, node::makePayload(node::Refusal{std::move(reason)}));
}

void answerFailure(const Client::Done& done, const SqlResult& answer)
{
    const auto reason = knownReasonOf(answer.code);
    answerWithout(done, answer.isUncertain ? Answer::Unknown : Answer::Refused,
                  reason.empty() ? answer.error : reason);
}

class DataClient : public Client
{
public:
    DataClient(IoLoop& loop, const ConnectionConfig& contact)
        : m_connection(loop, contact)
        , m_alarm(loop)
    {
    }

    void sendRequest(const node::Payload& payload, Duration timeout, Done done) override
    {
        m_isAcknowledged = false;
        if (!m_connection.isOpen()) {
            std::random_device device;
            m_write.session = std::uniform_int_distribution<std::int64_t>(1)(device);
        }
        auto sql = std::visit([this](const auto& each) { return this->sqlFor(each); },
                              node::payloadAs<Request>(payload));
        if (sql.empty() || sql.contains('\0')) {
            refuse(std::move(done),
                   sql.empty() ? "only the coordinator of shards takes a transfer"
                               : "PostgreSQL takes no text with a zero byte");
            return;
        }
        m_connection.execute(
            std::move(sql), timeout,
            [this, done = std::move(done)](const SqlResult& answer) { conclude(answer, done); });
    }

    [[nodiscard]] std::any receipt() const override
    {
        return m_isAcknowledged ? std::any(m_write) : std::any();
    }

protected:
    void forgetReceipt() { m_isAcknowledged = false; }

    void refuse(Done done, std::string reason)
    {
        m_alarm.set({}, [done = std::move(done), reason = std::move(reason)] {
            answerWithout(done, Answer::Refused, reason);
        });
    }

private:
    std::string write(std::string_view verb, const std::string& key, const std::string& value,
                      const std::optional<std::string>& expected = {})
    {
        return fmt::format("SELECT * FROM write('{}', {}, {}, {}, {}, {})", verb, literalOf(key),
                           literalOf(value), expected ? literalOf(*expected) : "NULL",
                           m_write.session, ++m_write.number);
    }

    std::string sqlFor(const kv::Put& put) { return write("put", put.key, put.value); }
    std::string sqlFor(const kv::Delete& remove) { return write("delete", remove.key, {}); }
    std::string sqlFor(const kv::Cas& cas)
    {
        return write("cas", cas.key, cas.desired, cas.expected);
    }
    static std::string sqlFor(const kv::Get& get)
    {
        return "SELECT 'found', value FROM kv WHERE key = " + literalOf(get.key);
    }
    template <class Other>
    static std::string sqlFor(const Other&)
    {
        return {};
    }

    void conclude(const SqlResult& answer, const Done& done)
    {
        if (!answer.error.empty()) {
            answerFailure(done, answer);
            return;
        }
        if (!answer.warning.empty()) {
            done(Answer::Unknown, node::makePayloadOf<Reply>(Unconfirmed{answer.warning}));
            return;
        }
        const auto word = answer.cell();
        kv::Result result{word == "done" ? kv::Outcome::Done : kv::Outcome::NotFound};
        if (word == "found" || word == "mismatch") {
            result = {word == "found" ? kv::Outcome::Found : kv::Outcome::Mismatch, answer.cell(1)};
        }
        m_isAcknowledged = word == "done";
        m_write.timeline = std::strtoull(answer.cell(2).substr(0, 8).c_str(), nullptr, 16);
        done(Answer::Done, node::makePayloadOf<Reply>(std::move(result)));
    }

    SqlConnection m_connection;
    OneShotTimer m_alarm;
    WriteReceipt m_write;
    bool m_isAcknowledged = false;
};

/// A client that also performs operator requests, such as a promotion. Each of these first runs a
/// query that tests its precondition, and then the statements that do the work.
class MemberClient final : public DataClient
{
public:
    MemberClient(IoLoop& loop, const ClusterLayout& layout, NodeId id)
        : DataClient(loop, contactAt(layout, layout.siteOf(id).clientPort, dataUser))
        , m_loop(loop)
        , m_layout(layout)
        , m_id(id)
        , m_operator(loop, contactAt(layout, layout.siteOf(id).clientPort, superuser))
    {
    }

    void sendRequest(const node::Payload& payload, Duration timeout, Done done) override
    {
        const auto& request = node::payloadAs<Request>(payload);
        const std::string isStandby = "SELECT 1 WHERE pg_is_in_recovery()";
        forgetReceipt();
        m_end = m_loop.now() + timeout;
        if (std::holds_alternative<Promote>(request)) {
            operate(isStandby, "it is no standby", std::move(done), [](const std::string&) {
                return std::vector<std::string>{"SELECT pg_promote(true, 86400)"};
            });
        } else if (const auto* follow = std::get_if<Follow>(&request)) {
            const auto primary = follow->primary;
            if (!primary || primary == m_id || primary.value > m_layout.sites.size()) {
                refuse(std::move(done), "expected another member to follow");
                return;
            }
            operate(isStandby, "it is no standby", std::move(done), [this, primary](const auto&) {
                return std::vector<std::string>{
                    "ALTER SYSTEM SET primary_conninfo = "
                        + literalOf(conninfoOf(m_layout, m_id, primary)),
                    "SELECT pg_reload_conf()"};
            });
        } else if (std::holds_alternative<Cancel>(request)) {
            operate("SELECT pg_cancel_backend(pid) FROM pg_stat_activity "
                    "WHERE wait_event = 'SyncRep'",
                    "no commit waits", std::move(done),
                    [](const std::string&) { return std::vector<std::string>(); });
        } else if (const auto* hand = std::get_if<Heuristic>(&request)) {
            const auto* verb = hand->outcome == Outcome::Committed ? "COMMIT" : "ROLLBACK";
            operate(fmt::format("SELECT gid FROM pg_prepared_xacts WHERE {0} = 0 OR gid = 'T{0}' "
                                "ORDER BY prepared",
                                hand->transaction),
                    "no such transaction is prepared", std::move(done), [verb](const auto& gid) {
                        return std::vector{fmt::format("{} PREPARED {}", verb, literalOf(gid))};
                    });
        } else {
            DataClient::sendRequest(payload, timeout, std::move(done));
        }
    }

private:
    /// Builds the statements to run from the first cell of the precondition query's result.
    using Statements = std::function<std::vector<std::string>(const std::string&)>;

    void operate(std::string test, const char* refusal, Done done, Statements statements)
    {
        (void)m_operator.isOpen();
        m_operator.execute(std::move(test), m_end - m_loop.now(),
                           [this, refusal, done = std::move(done),
                            statements = std::move(statements)](const SqlResult& answer) {
                               if (!answer.error.empty()) {
                                   answerFailure(done, answer);
                               } else if (answer.cell().empty()) {
                                   answerWithout(done, Answer::Refused, refusal);
                               } else {
                                   run(statements(answer.cell()), done);
                               }
                           });
    }

    void run(std::vector<std::string> statements, const Done& done)
    {
        if (statements.empty()) {
            done(Answer::Done, node::makePayloadOf<Reply>(kv::Result{}));
            return;
        }
        auto first = std::move(statements.front());
        statements.erase(statements.begin());
        m_operator.execute(std::move(first), m_end - m_loop.now(),
                           [this, rest = std::move(statements), done](const SqlResult& answer) {
                               answer.error.empty() ? run(rest, done) : answerFailure(done, answer);
                           });
    }

    IoLoop& m_loop;
    const ClusterLayout& m_layout;
    NodeId m_id;
    SqlConnection m_operator;
    Instant m_end{};
};

} // namespace

std::unique_ptr<Client> dataClient(IoLoop& loop, const ConnectionConfig& contact)
{
    return std::make_unique<DataClient>(loop, contact);
}

std::unique_ptr<Client> memberClient(IoLoop& loop, const ClusterLayout& layout, NodeId id)
{
    return std::make_unique<MemberClient>(loop, layout, id);
}

} // namespace lightcone::real::systems::postgres

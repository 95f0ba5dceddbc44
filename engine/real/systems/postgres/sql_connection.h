#pragma once

#include "engine/real/systems/connection.h"

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace lightcone::real::systems::postgres {

/// The result of a statement. NULL is an empty text.
using SqlRow = std::vector<std::string>;
using SqlRows = std::vector<SqlRow>;

struct SqlResult
{
    std::vector<SqlRows> results{}; ///< of the statements that return rows
    std::string tag{}; ///< of the last statement: "COMMIT PREPARED"
    std::string warning{};
    std::string error{}; ///< empty if all statements have run
    std::string code{}; ///< the SQLSTATE, if the server has refused a statement

    /// There is an error, but the statements may have run or may still run.
    bool isUncertain = false;

    /// Of the first result; empty if it has no such cell.
    [[nodiscard]] std::string cell(std::size_t column = 0) const;
};

/// A session of libpq on the loop. It connects when it is needed, and again after a failure.
class SqlConnection
{
public:
    using Done = std::function<void(SqlResult)>;

    SqlConnection(IoLoop&, ConnectionConfig);
    SqlConnection(const SqlConnection&) = delete;
    SqlConnection& operator=(const SqlConnection&) = delete;
    ~SqlConnection();

    /// Sends statements as one simple query, at most once. Calls `done` in a later turn and within
    /// `patience`; `done` may begin the next call, or destroy this object.
    void execute(std::string sql, Duration timeout, Done done);

    /// Whether the next call goes to the session of the last one, as far as is known now.
    [[nodiscard]] bool isOpen();

    /// Whether its session has an open transaction, also a failed one.
    [[nodiscard]] bool isInTransaction() const;

    void close();

    [[nodiscard]] const ConnectionConfig& contact() const { return m_contact; }

private:
    void connect();
    void continueConnecting();
    void send();
    void flush();
    void receive();
    void addResult(void* result);
    void fail(const std::string& why);
    void finish();
    [[nodiscard]] std::string lastError() const;

    ConnectionConfig m_contact;
    DescriptorWatcher m_readiness;
    OneShotTimer m_alarm;
    void* m_session = nullptr; ///< a PGconn
    std::string m_passwordFromFile; ///< no caller knows it, so it is taken out of errors here
    std::string m_sql;
    SqlResult m_result;
    Done m_done;
    bool m_sent = false;
};

/// A string constant of SQL. The text must have no zero byte.
std::string literalOf(std::string_view);

/// 0 if the text is no whole number.
std::int64_t integerIn(std::string_view);

} // namespace lightcone::real::systems::postgres

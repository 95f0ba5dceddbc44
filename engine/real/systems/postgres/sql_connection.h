#pragma once

#include "engine/real/systems/connection.h"

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace lightcone::real::systems::postgres {

/// A row of a statement's result. NULL is an empty string.
using SqlRow = std::vector<std::string>;
using SqlRows = std::vector<SqlRow>;

struct SqlResult
{
    std::vector<SqlRows> results{}; ///< one for each statement that returns rows
    std::string tag{}; ///< the command tag of the last statement: "COMMIT PREPARED"
    std::string warning{};
    std::string error{}; ///< empty if all statements have run
    std::string code{}; ///< the SQLSTATE, if the server has refused a statement

    /// True if there is an error, but the statements may have run or may still run.
    bool isUncertain = false;

    /// Returns a cell of the first result, or an empty string if there is no such cell.
    [[nodiscard]] std::string cell(std::size_t column = 0) const;
};

/// A libpq session on the IoLoop. It connects on demand, and reconnects after a failure.
class SqlConnection
{
public:
    using Done = std::function<void(SqlResult)>;

    SqlConnection(IoLoop&, ConnectionConfig);
    SqlConnection(const SqlConnection&) = delete;
    SqlConnection& operator=(const SqlConnection&) = delete;
    ~SqlConnection();

    /// Sends the statements as one simple query, at most once. Calls `done` in a later turn of the
    /// loop and within `timeout`. `done` may begin the next call, or destroy this object.
    void execute(std::string sql, Duration timeout, Done done);

    /// Returns true if, as far as is known now, the next call will use the same session as the last
    /// call.
    [[nodiscard]] bool isOpen();

    /// Returns true if the session has an open transaction, even a failed one.
    [[nodiscard]] bool isInTransaction() const;

    void close();

    [[nodiscard]] const ConnectionConfig& contact() const { return m_contact; }
    [[nodiscard]] std::string peer() const; ///< see peerOfSocket()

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
    /// No caller knows this password, so this class removes it from errors.
    std::string m_passwordFromFile;
    std::string m_sql;
    SqlResult m_result;
    Done m_done;
    bool m_sent = false;
};

/// Returns the text as an SQL string literal. The text must not contain a zero byte.
std::string literalOf(std::string_view);

/// Parses an integer. Returns 0 if the text is not an integer.
std::int64_t integerIn(std::string_view);

} // namespace lightcone::real::systems::postgres

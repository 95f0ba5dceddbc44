#include "engine/real/systems/postgres/sql_connection.h"

#include "engine/real/systems/postgres/keywords.h"
#include "engine/real/systems/watch/poller.h"

#include <algorithm>
#include <charconv>
#include <utility>

namespace lightcone::real::systems::postgres {

namespace {

std::string fieldOf(const void* result, char field)
{
    return firstLineOf(pq().errorField.call(result, field));
}

} // namespace

std::string SqlResult::cell(std::size_t column) const
{
    const bool has = !results.empty() && !results[0].empty() && column < results[0][0].size();
    return has ? results[0][0][column] : std::string();
}

SqlConnection::SqlConnection(IoLoop& loop, ConnectionConfig contact)
    : m_contact(std::move(contact))
    , m_readiness(loop)
    , m_alarm(loop)
{
}

SqlConnection::~SqlConnection()
{
    close();
}

void SqlConnection::close()
{
    m_readiness.cancel();
    if (m_session != nullptr) {
        pq().finish.call(std::exchange(m_session, nullptr));
    }
}

bool SqlConnection::isOpen()
{
    // Read twice: the first read may return the server's final message, and only the second the
    // EOF.
    if (m_session != nullptr
        && (pq().consumeInput.call(m_session) == 0 || pq().consumeInput.call(m_session) == 0)) {
        close();
    }
    return m_session != nullptr;
}

std::string SqlConnection::peer() const
{
    return m_session != nullptr ? peerOfSocket(pq().socket.call(m_session)) : "";
}

bool SqlConnection::isInTransaction() const
{
    const auto status = m_session != nullptr ? pq().transactionStatus.call(m_session) : 0;
    return status == Libpq::inTransaction || status == Libpq::inFailedTransaction;
}

void SqlConnection::execute(std::string sql, Duration timeout, Done done)
{
    m_sql = std::move(sql);
    m_done = std::move(done);
    m_result = {};
    m_sent = false;
    m_alarm.set(timeout, [this, timeout] {
        fail((m_sent ? "has not answered within " : "cannot be reached within ") + toText(timeout));
    });
    m_session != nullptr ? send() : connect();
}

void SqlConnection::connect()
{
    if (!hasLibpq()) {
        fail("cannot be reached without libpq: install the package libpq5");
        return;
    }
    m_session = startSession(keywordsOf(m_contact));
    if (m_session == nullptr || pq().status.call(m_session) == Libpq::connectionBad) {
        fail("cannot be reached: " + lastError());
        return;
    }
    if (const auto* password = pq().password.call(m_session);
        password != nullptr && m_contact.password.empty()) {
        m_passwordFromFile = password;
    }
    const auto noticed = [](void* self, const void* notice) {
        if (fieldOf(notice, 'V') == "WARNING") {
            static_cast<SqlConnection*>(self)->m_result.warning = fieldOf(notice, 'M');
        }
    };
    pq().setNoticeReceiver.call(m_session, noticed, this);
    m_readiness.await(pq().socket.call(m_session), DescriptorWatcher::Operation::Writing,
                      [this] { continueConnecting(); });
}

void SqlConnection::continueConnecting()
{
    const auto status = pq().connectPoll.call(m_session);
    if (status == Libpq::pollingFailed) {
        fail("cannot be reached: " + lastError());
    } else if (status == Libpq::pollingOk) {
        pq().setNonblocking.call(m_session, 1);
        m_result = {};
        send();
    } else {
        m_readiness.await(pq().socket.call(m_session),
                          status == Libpq::pollingReading ? DescriptorWatcher::Operation::Reading
                                                          : DescriptorWatcher::Operation::Writing,
                          [this] { continueConnecting(); });
    }
}

void SqlConnection::send()
{
    m_sent = true;
    if (pq().sendQuery.call(m_session, m_sql.c_str()) == 0) {
        fail("has ended the connection: " + lastError());
    } else {
        flush();
    }
}

void SqlConnection::flush()
{
    const auto left = pq().flush.call(m_session);
    const auto socket = pq().socket.call(m_session);
    if (left < 0) {
        fail("has ended the connection: " + lastError());
    } else if (left > 0) {
        m_readiness.await(socket, DescriptorWatcher::Operation::Writing, [this] { flush(); });
    } else {
        m_readiness.await(socket, DescriptorWatcher::Operation::Reading, [this] { receive(); });
    }
}

void SqlConnection::receive()
{
    if (pq().consumeInput.call(m_session) == 0) {
        fail("has ended the connection: " + lastError());
        return;
    }
    while (pq().isBusy.call(m_session) == 0) {
        void* result = pq().getResult.call(m_session);
        if (result == nullptr) {
            finish();
            return;
        }
        addResult(result);
        pq().clear.call(result);
        if (!m_result.error.empty() && m_result.code.empty()) {
            fail("has ended the connection: " + m_result.error);
            return;
        }
    }
    m_readiness.await(pq().socket.call(m_session), DescriptorWatcher::Operation::Reading,
                      [this] { receive(); });
}

void SqlConnection::addResult(void* result)
{
    const auto status = pq().resultStatus.call(result);
    if (status != Libpq::commandOk && status != Libpq::tuplesOk) {
        // Keep the SQLSTATE only for severity ERROR, which guarantees that the transaction rolled
        // back.
        const auto text = fieldOf(result, 'M');
        m_result.code = fieldOf(result, 'V') == "ERROR" ? fieldOf(result, 'C') : "";
        m_result.error = text.empty() ? "its answer is not understood" : text;
        return;
    }
    m_result.tag = firstLineOf(pq().commandStatus.call(result));
    if (status == Libpq::tuplesOk) {
        auto& rows = m_result.results.emplace_back();
        for (int i = 0; i < pq().rows.call(result); ++i) {
            auto& row = rows.emplace_back();
            for (int column = 0; column < pq().columns.call(result); ++column) {
                row.emplace_back(pq().value.call(result, i, column));
            }
        }
    }
}

/// Returns the reasons of all connection attempts, without the address. libpq may try with TLS and
/// then without, and only the first attempt's reason says that the password is wrong.
std::string SqlConnection::lastError() const
{
    constexpr std::string_view attempt = "connection to server ";
    constexpr std::string_view mark = " failed: ";
    constexpr std::string_view fatal = "FATAL:  ";
    const std::string text =
        m_session != nullptr ? pq().errorMessage.call(m_session) : "out of memory";
    std::string reasons;
    for (auto place = text.find(mark, text.find(attempt)); place != std::string::npos;
         place = text.find(mark, text.find(attempt, place))) {
        place += mark.size();
        place += std::string_view(text).substr(place).starts_with(fatal) ? fatal.size() : 0;
        if (const auto reason = firstLineOf(text.c_str() + place);
            reasons.find(reason) == std::string::npos) {
            reasons += (reasons.empty() ? "" : "; ") + reason;
        }
    }
    return firstLineOf(reasons.empty() ? text.c_str() + (text.starts_with(fatal) ? fatal.size() : 0)
                                       : reasons.c_str());
}

void SqlConnection::fail(const std::string& why)
{
    m_result = {.error = m_contact.address.text() + " " + why, .isUncertain = m_sent};
    close();
    m_alarm.set({}, [this] { finish(); });
}

void SqlConnection::finish()
{
    m_alarm.cancel();
    if (!m_passwordFromFile.empty()) {
        m_result.error = withoutSecrets(m_result.error, {{.password = m_passwordFromFile}});
    }
    std::exchange(m_done, {})(std::exchange(m_result, {}));
}

std::string literalOf(std::string_view text)
{
    std::string literal = "E'";
    for (const char c : text) {
        literal.append(c == '\'' || c == '\\' ? 2 : 1, c);
    }
    return literal + "'";
}

std::int64_t integerIn(std::string_view text)
{
    std::int64_t number = 0;
    std::from_chars(text.data(), text.data() + text.size(), number);
    return number;
}

} // namespace lightcone::real::systems::postgres

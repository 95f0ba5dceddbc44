#include "engine/real/systems/redis/command_connection.h"

#include <utility>

namespace lightcone::real::systems::redis {

CommandConnection::CommandConnection(IoLoop& loop, ConnectionConfig contact)
    : m_loop(loop)
    , m_contact(std::move(contact))
{
}

void CommandConnection::call(BytesView commands, std::size_t count, Duration timeout, Done done)
{
    if (!m_connection) {
        connect();
    }
    m_count = count;
    m_done = std::move(done);
    m_connection->setDeadline(timeout);
    m_connection->send(commands);
}

void CommandConnection::connect()
{
    m_reader = RespReader();
    m_connection = std::make_unique<Connection>(
        m_loop, m_contact,
        Connection::Handlers{[this](BytesView bytes) { receive(bytes); },
                             [this](const Error& error) { end(error); }});
    m_logsIn = !m_contact.user.empty() || !m_contact.password.empty();
    if (m_logsIn) {
        m_connection->send(m_contact.user.empty()
                               ? commandOf({"AUTH", m_contact.password})
                               : commandOf({"AUTH", m_contact.user, m_contact.password}));
    }
}

void CommandConnection::receive(BytesView bytes)
{
    const auto wrong = [this](const std::string& what) {
        end(fail(address().text() + " " + what));
    };
    while (auto answer = m_reader.read(bytes)) {
        // Like redis-cli, continue after a failed login, because Sentinels often need no password.
        if (std::exchange(m_logsIn, false)) {
            continue;
        }
        if (answer->kind == RespValue::Kind::Error && answer->text.starts_with("NOAUTH")) {
            wrong(m_contact.password.empty() ? "wants a password"
                                             : "does not accept the user or the password");
            return;
        }
        m_responses.push_back(std::move(*answer));
        if (!m_done || (m_responses.size() == m_count && !bytes.empty())) {
            wrong("says more than it was asked: expected Redis");
            return;
        }
        if (m_responses.size() == m_count) {
            m_connection->clearDeadline();
            finish(std::exchange(m_responses, {}));
            return;
        }
    }
    if (m_reader.hasFailed()) {
        wrong("answers in another protocol: expected Redis");
    }
}

void CommandConnection::end(const Error& error)
{
    // Copy the error first, because the connection that is destroyed below may own it.
    Result<Responses> result = error;
    m_mayHaveArrived = m_connection->wasOpen();
    m_connection.reset();
    m_responses.clear();
    finish(std::move(result));
}

void CommandConnection::finish(Result<Responses> result)
{
    if (const auto done = std::exchange(m_done, {})) {
        done(std::move(result));
    }
}

} // namespace lightcone::real::systems::redis

#include "engine/real/systems/haproxy/stats_socket.h"

#include "engine/real/systems/http/http_client.h"

#include <utility>

namespace lightcone::real::systems::haproxy {

StatsSocket::StatsSocket(IoLoop& loop, ConnectionConfig contact)
    : m_loop(&loop)
    , m_contact(std::move(contact))
{
}

void StatsSocket::send(const std::string& line, Duration timeout, Done done)
{
    const auto receive = [this](BytesView bytes) {
        m_text += bytes;
        if (m_text.size() > HttpClient::longestBody) {
            m_text.clear();
            finish(fail(m_contact.address.text() + " has sent an answer of more than 8 MiB"));
        }
    };
    m_done = std::move(done);
    m_connection = std::make_unique<Connection>(
        *m_loop, m_contact,
        Connection::Handlers{receive, [this](const Error& why) { finish(why); }});
    m_connection->send(line + "\n");
    m_connection->setDeadline(timeout);
}

void StatsSocket::finish(const Error& why)
{
    const CommandResponse answer{std::exchange(m_text, {}), why, m_connection->wasOpen()};
    m_connection.reset();
    std::exchange(m_done, {})(answer);
}

} // namespace lightcone::real::systems::haproxy

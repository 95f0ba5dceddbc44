#pragma once

#include "engine/real/systems/connection.h"
#include "engine/real/systems/redis/resp.h"

#include <functional>
#include <memory>
#include <vector>

namespace lightcone::real::systems::redis {

/// Sends commands to one server, and collects the responses. Keeps its connection open, logs in on
/// each new connection, and never repeats a command.
class CommandConnection
{
public:
    using Responses = std::vector<RespValue>;

    /// The callback may destroy the CommandConnection, or begin the next call.
    using Done = std::function<void(Result<Responses>)>;

    CommandConnection(IoLoop&, ConnectionConfig);

    /// Sends `commands`, which holds `count` commands in RESP. Only one call may be in progress.
    void call(BytesView commands, std::size_t count, Duration timeout, Done);

    /// After an error, returns true if the server may have received the commands.
    [[nodiscard]] bool mayHaveArrived() const { return m_mayHaveArrived; }

    [[nodiscard]] const Address& address() const { return m_contact.address; }

    /// See peerOfSocket().
    [[nodiscard]] std::string peer() const { return m_connection ? m_connection->peer() : ""; }

private:
    void connect();
    void receive(BytesView);
    void end(const Error&);
    void finish(Result<Responses>);

    IoLoop& m_loop;
    ConnectionConfig m_contact;
    std::unique_ptr<Connection> m_connection;
    RespReader m_reader;
    bool m_logsIn = false; ///< true if the next response belongs to AUTH
    bool m_mayHaveArrived = false;
    std::size_t m_count = 0;
    Responses m_responses;
    Done m_done;
};

} // namespace lightcone::real::systems::redis

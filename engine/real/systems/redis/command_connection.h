#pragma once

#include "engine/real/systems/connection.h"
#include "engine/real/systems/redis/resp.h"

#include <functional>
#include <memory>
#include <vector>

namespace lightcone::real::systems::redis {

/// Sends commands to one server and collects their answers. It keeps its connection, logs in on
/// each new one, and never repeats a command.
class CommandConnection
{
public:
    using Responses = std::vector<RespValue>;

    /// It may destroy the caller, or call again.
    using Done = std::function<void(Result<Responses>)>;

    CommandConnection(IoLoop&, ConnectionConfig);

    /// `commands` are `count` commands in RESP. One call at a time.
    void call(BytesView commands, std::size_t count, Duration timeout, Done);

    /// After an error: whether the server may have got the commands.
    [[nodiscard]] bool mayHaveArrived() const { return m_mayHaveArrived; }

    [[nodiscard]] const Address& address() const { return m_contact.address; }

private:
    void connect();
    void receive(BytesView);
    void end(const Error&);
    void finish(Result<Responses>);

    IoLoop& m_loop;
    ConnectionConfig m_contact;
    std::unique_ptr<Connection> m_connection;
    RespReader m_reader;
    bool m_logsIn = false; ///< the next answer is that to AUTH
    bool m_mayHaveArrived = false;
    std::size_t m_count = 0;
    Responses m_responses;
    Done m_done;
};

} // namespace lightcone::real::systems::redis

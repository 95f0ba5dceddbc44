#pragma once

#include "engine/real/systems/connection.h"

namespace lightcone::real::systems::haproxy {

/// HAProxy's stats socket. It takes one line of commands on each connection, and then closes it.
class StatsSocket
{
public:
    struct CommandResponse
    {
        std::string text{}; ///< each command's answer ends with an empty line
        Error end{}; ///< how the connection has ended, which matters if the text is incomplete
        bool wasSent = true;
    };
    using Done = std::function<void(const CommandResponse&)>;

    StatsSocket(IoLoop&, ConnectionConfig);

    /// Calls `done` once, in a later turn of the loop and within `patience`, unless this object is
    /// gone. `done` may send the next line, or destroy this object.
    void send(const std::string& line, Duration timeout, Done done);

private:
    void finish(const Error& why);

    IoLoop* m_loop;
    ConnectionConfig m_contact;
    std::unique_ptr<Connection> m_connection;
    std::string m_text;
    Done m_done;
};

} // namespace lightcone::real::systems::haproxy

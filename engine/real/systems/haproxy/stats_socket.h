#pragma once

#include "engine/real/systems/connection.h"

namespace lightcone::real::systems::haproxy {

/// A client of HAProxy's stats socket. HAProxy accepts one line of commands per connection, and
/// then closes the connection.
class StatsSocket
{
public:
    struct CommandResponse
    {
        std::string text{}; ///< the response to each command ends with an empty line
        Error end{}; ///< how the connection ended, which matters if the text is incomplete
        bool wasSent = true;
    };
    using Done = std::function<void(const CommandResponse&)>;

    StatsSocket(IoLoop&, ConnectionConfig);

    /// Sends one line of commands. Calls `done` once, in a later turn of the loop and within
    /// `timeout`, unless this object is destroyed first. `done` may send the next line, or destroy
    /// this object.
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

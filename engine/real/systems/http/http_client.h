#pragma once

#include "engine/real/systems/connection.h"

#include <functional>
#include <memory>
#include <string>

namespace lightcone::real::systems {

/// An HTTP/1.1 client for one server, with one request at a time. The client keeps its connection
/// open, and reconnects after a failure. Only http_client.cpp includes Boost.Beast.
class HttpClient
{
public:
    struct Request
    {
        std::string target; ///< "/debug/vars"
        std::string body{}; ///< JSON for a POST; empty for a GET
        std::string authorization{};
        std::string method{}; ///< if empty, POST with a body and GET without
        std::string headers{}; ///< further headers, each with its line end
    };

    struct Response
    {
        unsigned status = 0; ///< 0 if no response arrived
        std::string body{};
        Error failure{}; ///< why no response arrived
        bool wasSent = true; ///< true if the server may have received the request
        std::string head{}; ///< the headers, for headerIn()
    };

    using Done = std::function<void(const Response&)>;

    static constexpr std::size_t longestBody = std::size_t{8} << 20U;

    /// `expected` names the kind of server that should be at the address. The error uses it if the
    /// server does not speak HTTP.
    HttpClient(IoLoop&, ConnectionConfig, std::string expected = "a web server");
    HttpClient(const HttpClient&) = delete;
    HttpClient& operator=(const HttpClient&) = delete;
    ~HttpClient();

    /// Sends a request. Calls `done` once, in a later turn of the loop and within `timeout`, unless
    /// this object is destroyed first. `done` may send the next request, or destroy this object.
    void send(const Request&, Duration timeout, Done);

    [[nodiscard]] const ConnectionConfig& contact() const { return m_contact; }

private:
    struct Exchange;

    void receive(BytesView);
    void end(const Error&);
    void finish(const Response&, bool keepsConnection);

    IoLoop* m_loop;
    ConnectionConfig m_contact;
    std::string m_expected;
    std::unique_ptr<Connection> m_connection;
    std::unique_ptr<Exchange> m_exchange; ///< nullptr between two requests
};

} // namespace lightcone::real::systems

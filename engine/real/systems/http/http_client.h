#pragma once

#include "engine/real/systems/connection.h"

#include <functional>
#include <memory>
#include <string>

namespace lightcone::real::systems {

/// HTTP/1.1 to one server, one request at a time. It keeps its connection, and opens a new one
/// after a failure. Only http_client.cpp includes Boost.Beast.
class HttpClient
{
public:
    struct Request
    {
        std::string target; ///< "/debug/vars"
        std::string body{}; ///< JSON, for a POST; empty: a GET
        std::string authorization{};
        std::string method{}; ///< empty: as the body says
        std::string headers{}; ///< more of them, each with its line end
    };

    struct Response
    {
        unsigned status = 0; ///< 0: none came
        std::string body{};
        Error failure{}; ///< why none came
        bool wasSent = true; ///< the server may have got the request
        std::string head{}; ///< the headers, for headerIn()
    };

    using Done = std::function<void(const Response&)>;

    static constexpr std::size_t longestBody = std::size_t{8} << 20U;

    /// expected: what should be at the address, for the error if that does not speak HTTP.
    HttpClient(IoLoop&, ConnectionConfig, std::string expected = "a web server");
    HttpClient(const HttpClient&) = delete;
    HttpClient& operator=(const HttpClient&) = delete;
    ~HttpClient();

    /// Calls `done` once, in a later turn of the loop and within `patience`, unless this object is
    /// gone. `done` may send the next request, or destroy this object.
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

#include "engine/real/systems/http/http_client.h"

#include "engine/core/check.h"

#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>

#include <fmt/format.h>
#include <utility>

namespace lightcone::real::systems {

namespace http = boost::beast::http;

struct HttpClient::Exchange
{
    Done done;
    http::response_parser<http::string_body> parser{};
    Bytes unread{};

    Response answer()
    {
        Response made{parser.get().result_int(), std::move(parser.get().body())};
        for (const auto& field : parser.get()) {
            made.head.append("\r\n").append(field.name_string()).append(": ").append(field.value());
        }
        return made;
    }
};

HttpClient::HttpClient(IoLoop& loop, ConnectionConfig contact, std::string expected)
    : m_loop(&loop)
    , m_contact(std::move(contact))
    , m_expected(std::move(expected))
{
}

HttpClient::~HttpClient() = default;

void HttpClient::send(const Request& request, Duration timeout, Done done)
{
    check(!m_exchange, "one request at a time");
    m_exchange = std::make_unique<Exchange>();
    m_exchange->done = std::move(done);
    m_exchange->parser.body_limit(longestBody);
    if (!m_connection) {
        m_connection = std::make_unique<Connection>(
            *m_loop, m_contact,
            Connection::Handlers{[this](BytesView bytes) { receive(bytes); },
                                 [this](const Error& why) { end(why); }});
    }
    const auto* usual = request.body.empty() ? "GET" : "POST";
    auto text = fmt::format("{} {} HTTP/1.1\r\nHost: {}\r\n{}",
                            request.method.empty() ? usual : request.method, request.target,
                            m_contact.address.text(), request.headers);
    if (!request.authorization.empty()) {
        text += fmt::format("Authorization: {}\r\n", request.authorization);
    }
    if (!request.body.empty()) {
        text += fmt::format("Content-Type: application/json\r\nContent-Length: {}\r\n",
                            request.body.size());
    }
    m_connection->send(text + "\r\n" + request.body);
    m_connection->setDeadline(timeout);
}

void HttpClient::receive(BytesView bytes)
{
    if (!m_exchange) {
        m_connection.reset(); // the server sent bytes although no request is open
        return;
    }
    auto& parser = m_exchange->parser;
    auto& unread = m_exchange->unread;
    unread += bytes;
    boost::beast::error_code error;
    std::size_t taken = 0;
    while (!error && !parser.is_done() && taken < unread.size()) {
        taken += parser.put(boost::asio::buffer(unread) + taken, error);
    }
    unread.erase(0, taken);
    if (parser.is_done()) {
        finish(m_exchange->answer(), parser.get().keep_alive() && unread.empty());
    } else if ((error && error != http::error::need_more) || unread.size() > longestBody) {
        const bool isLong = error == http::error::body_limit || error == http::error::need_more;
        finish({.failure = fail(m_contact.address.text()
                                + (isLong ? " has sent an answer of more than 8 MiB"
                                          : " does not answer in HTTP: expected " + m_expected))},
               false);
    }
}

void HttpClient::end(const Error& why)
{
    if (!m_exchange) {
        m_connection.reset();
        return;
    }
    auto& parser = m_exchange->parser;
    if (parser.is_header_done() && parser.need_eof()) {
        finish(m_exchange->answer(), false);
    } else {
        finish({.failure = why, .wasSent = m_connection->wasOpen()}, false);
    }
}

void HttpClient::finish(const Response& answer, bool keepsConnection)
{
    if (keepsConnection) {
        m_connection->clearDeadline();
    } else {
        m_connection.reset();
    }
    const auto exchange = std::move(m_exchange);
    exchange->done(answer);
}

} // namespace lightcone::real::systems

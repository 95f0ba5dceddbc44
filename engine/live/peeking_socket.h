#pragma once

#include <boost/asio/buffer.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>

#include <cstddef>
#include <utility>

namespace lightcone::live {

/// An Asio stream that can read a non-blocking socket with MSG_PEEK. The next read removes the
/// peeked bytes from the socket.
///
/// On a one-way connection, Linux sends the TCP acknowledgement during the call that empties the
/// socket. With peeking, the caller handles the message first and pays for that call later.
class PeekingSocket
{
public:
    using Socket = boost::asio::ip::tcp::socket;
    using executor_type = Socket::executor_type;
    using lowest_layer_type = Socket::lowest_layer_type;

    explicit PeekingSocket(Socket& socket)
        : m_socket(&socket)
    {
    }

    /// Later reads peek.
    void beginPeeking() { m_peeks = true; }

    // NOLINTBEGIN(readability-identifier-naming): Asio requires these names.
    executor_type get_executor() { return m_socket->get_executor(); }
    lowest_layer_type& lowest_layer() { return m_socket->lowest_layer(); }

    template <class Buffers, class Handler>
    void async_write_some(const Buffers& buffers, Handler handler)
    {
        m_socket->async_write_some(buffers, std::move(handler));
    }

    /// The handler must keep this stream alive.
    template <class Handler>
    void async_read_some(const boost::asio::mutable_buffer& buffer, Handler handler)
    {
        using boost::system::error_code;
        error_code failure;
        while (m_peeked > 0 && buffer.size() > 0 && !failure) {
            m_peeked -= m_socket->read_some(boost::asio::buffer(buffer, m_peeked), failure);
        }
        auto onRead = [this, peeks = m_peeks, handler = std::move(handler)](
                          const error_code& error, std::size_t count) mutable {
            m_peeked += peeks ? count : 0;
            handler(error, count);
        };
        if (failure) {
            boost::asio::post(get_executor(), [failure, onRead = std::move(onRead)]() mutable {
                onRead(failure, 0);
            });
        } else {
            m_socket->async_receive(buffer, m_peeks ? Socket::message_peek : 0, std::move(onRead));
        }
    }
    // NOLINTEND(readability-identifier-naming)

private:
    Socket* m_socket;
    std::size_t m_peeked = 0; ///< bytes that a handler has got and that are still in the socket
    bool m_peeks = false;
};

} // namespace lightcone::live

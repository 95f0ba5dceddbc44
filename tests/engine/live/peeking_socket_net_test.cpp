#include "engine/core/dice.h"
#include "engine/live/peeking_socket.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/write.hpp>
#include <gtest/gtest.h>

#include <string>

namespace lightcone::live {
namespace {

class PeekingSocketTest : public ::testing::Test
{
protected:
    PeekingSocketTest()
    {
        boost::asio::ip::tcp::acceptor acceptor(io, {boost::asio::ip::address_v4::loopback(), 0});
        sender.connect(acceptor.local_endpoint());
        acceptor.accept(socket);
        socket.non_blocking(true);
    }

    void send(const std::string& text) { boost::asio::write(sender, boost::asio::buffer(text)); }

    std::string read(std::size_t most)
    {
        std::string text(most, '\0');
        stream.async_read_some(boost::asio::buffer(text),
                               [&](const boost::system::error_code& failure, std::size_t count) {
                                   error = failure;
                                   text.resize(count);
                               });
        io.restart();
        io.run();
        return text;
    }

    boost::asio::io_context io;
    PeekingSocket::Socket sender{io};
    PeekingSocket::Socket socket{io};
    PeekingSocket stream{socket};
    boost::system::error_code error;
};

TEST_F(PeekingSocketTest, BytesStayInTheSocketUntilTheNextRead)
{
    send("hello");
    EXPECT_EQ(read(100), "hello");
    EXPECT_EQ(socket.available(), 0U);
    stream.beginPeeking();
    send("first");
    EXPECT_EQ(read(100), "first");
    EXPECT_EQ(socket.available(), 5U);
    send("second");
    EXPECT_EQ(read(100), "second");
    EXPECT_EQ(socket.available(), 6U);
}

TEST_F(PeekingSocketTest, EachByteComesOnceWhateverTheBuffersAre)
{
    stream.beginPeeking();
    std::string sent;
    for (int i = 0; i < 2000; ++i) {
        sent += std::to_string(i) + " ";
    }
    send(sent);
    sender.close();
    Dice dice(1);
    std::string received;
    while (!error && received.size() <= sent.size()) {
        received += read(1 + dice.below(200));
    }
    EXPECT_EQ(received, sent);
    EXPECT_EQ(error, boost::asio::error::eof);
}

TEST_F(PeekingSocketTest, ReportsAnErrorWhileItEmptiesTheSocket)
{
    stream.beginPeeking();
    send("first");
    EXPECT_EQ(read(100), "first");
    socket.close();
    EXPECT_EQ(read(100), "");
    EXPECT_EQ(error, boost::asio::error::bad_descriptor);
}

} // namespace
} // namespace lightcone::live

#include "tests/engine/real/cluster/loopback.h"

#include <boost/asio/ip/tcp.hpp>
#include <gmock/gmock.h>

#include <atomic>
#include <sstream>

namespace lightcone::real::cluster {
namespace {

using ::testing::HasSubstr;

class HostNames : public ::testing::Test, public Gatekeeper
{
public:
    HostNames()
    {
        resolverHangs = true;
        hangingCalls = 0;
        settings.resolver = standInResolver;
        settings.connect = std::chrono::hours(1);
    }
    ~HostNames() override { releaseResolver(); }

    /// A rejection proves that the dial has reached the listener.
    std::variant<Admission, Rejected> onHello(const Hello&, const ConnectionPtr&) override
    {
        return Rejected{Rejection::Busy, "reached"};
    }

protected:
    using Tcp = boost::asio::ip::tcp;
    static inline std::atomic<bool> resolverHangs;
    static inline std::atomic<int> hangingCalls;

    /// A name is a word, followed by its addresses. Names that begin with "slow" hang.
    static support::asio::HostAddresses standInResolver(const std::string& host)
    {
        if (host.starts_with("slow")) {
            ++hangingCalls;
            resolverHangs.wait(true);
        }
        support::asio::HostAddresses found;
        std::istringstream words(host);
        std::string word;
        for (words >> word; words >> word;) {
            found.addresses.push_back(boost::asio::ip::make_address(word));
        }
        if (found.addresses.empty()) {
            found.error = boost::asio::error::host_not_found;
        }
        return found;
    }

    static void releaseResolver()
    {
        resolverHangs = false;
        resolverHangs.notify_all();
    }

    Result<std::unique_ptr<Listener>> open(const std::string& host, std::uint16_t at = 0)
    {
        return Listener::open(io.get_executor(),
                              {.address = {host, at}, .name = "port", .settings = settings}, *this,
                              {});
    }

    /// The chosen port may be taken on the second address.
    void listen(const std::string& host)
    {
        ASSERT_TRUE(testing::eventually([&] {
            auto opened = open(host);
            listener = opened ? std::move(*opened) : nullptr;
            return listener != nullptr;
        }));
        port = listener->address().port;
    }

    std::unique_ptr<Dial> dial(boost::asio::io_context& context, const std::string& host,
                               std::string& outcome) const
    {
        return Dial::start(
            context.get_executor(), {.address = {host, port}, .settings = settings},
            [](const ConnectionPtr&, const Welcome&) { return nullptr; },
            [&outcome](const std::string& why, std::optional<Rejection>) { outcome = why; });
    }

    std::string outcomeOf(const std::string& host)
    {
        std::string outcome;
        const auto attempt = dial(io, host, outcome);
        testing::runUntil(io, [&] { return !outcome.empty(); });
        return outcome;
    }

    [[nodiscard]] Tcp::endpoint secondAddress() const
    {
        return {boost::asio::ip::make_address("127.0.0.2"), port};
    }

    boost::asio::io_context io;
    TransportSettings settings;
    std::unique_ptr<Listener> listener;
    std::uint16_t port = 0;
};

TEST_F(HostNames, OneThatHangsDelaysNoOther)
{
    listen("own 127.0.0.1");
    std::string first;
    std::string second;
    const std::array dials{dial(io, "slow1", first), dial(io, "slow1", second)};
    EXPECT_THAT(outcomeOf("quick 127.0.0.1"), HasSubstr("reached"));
    EXPECT_EQ(first, "");
    releaseResolver();
    ASSERT_TRUE(testing::runUntil(io, [&] { return !first.empty() && !second.empty(); }));
    EXPECT_THAT(second, HasSubstr("cannot find the address of 'slow1'"));
    EXPECT_EQ(hangingCalls, 1);
    EXPECT_EQ(outcomeOf("slow1"), first);
    EXPECT_EQ(hangingCalls, 2) << "no result is cached";
}

TEST_F(HostNames, ALookupOutlivesItsDialAndServesTheRetry)
{
    listen("own 127.0.0.1");
    const auto patient = std::exchange(settings.connect, std::chrono::milliseconds(1));
    {
        boost::asio::io_context brief;
        std::string outcome;
        const auto attempt = dial(brief, "slow2 127.0.0.1", outcome);
        brief.run();
        EXPECT_THAT(outcome, HasSubstr("cannot find the address"));
    }
    settings.connect = patient;
    releaseResolver();
    EXPECT_THAT(outcomeOf("slow2 127.0.0.1"), HasSubstr("reached"));
    EXPECT_EQ(hangingCalls, 1);
}

TEST_F(HostNames, ADialPassesAddressesThatRefuseOrAreSilent)
{
    listen("own 127.0.0.1");
    // A full queue leaves further connections without a response.
    Tcp::acceptor silent(io, secondAddress());
    silent.listen(0);
    Tcp::socket queued(io);
    queued.connect(secondAddress());
    EXPECT_THAT(outcomeOf("all 127.0.0.3 127.0.0.2 127.0.0.1"), HasSubstr("reached"));
    EXPECT_EQ(outcomeOf("none 127.0.0.3 127.0.0.4"), "no process listens there");
}

TEST_F(HostNames, ADialPassesAnAddressThatClosesTheConnection)
{
    listen("own 127.0.0.1");
    Tcp::acceptor other(io, secondAddress());
    other.async_accept([](const boost::system::error_code&, Tcp::socket) { });
    EXPECT_THAT(outcomeOf("both 127.0.0.2 127.0.0.1"), HasSubstr("reached"));
}

TEST_F(HostNames, APortListensOnAllAddresses)
{
    listen("own ::1 127.0.0.2 127.0.0.1"); // a machine without IPv6 skips the first
    EXPECT_THAT(outcomeOf("127.0.0.1"), HasSubstr("reached"));
    EXPECT_THAT(outcomeOf("127.0.0.2"), HasSubstr("reached"));
    EXPECT_FALSE(open("taken 127.0.0.3 127.0.0.1", port));
    EXPECT_THAT(open("unknown").error().message, HasSubstr("cannot find the address"));
}

} // namespace
} // namespace lightcone::real::cluster

#include "engine/real/cluster/transport/port_range.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <optional>
#include <set>
#include <vector>

namespace lightcone::real::cluster {
namespace {

using boost::asio::ip::tcp;

TEST(PortRange, NoTwoOverlap)
{
    std::vector<PortRange> ranges;
    std::set<std::uint16_t> bases;
    for (int i = 0; i < 8; ++i) {
        auto range = PortRange::reserve(99);
        ASSERT_TRUE(range);
        for (const auto base : bases) {
            EXPECT_GE(std::abs(range->base() - base), 200);
        }
        bases.insert(range->base());
        ranges.push_back(std::move(*range));
    }
}

TEST(PortRange, LeavesItsPortsToNodes)
{
    const auto range = PortRange::reserve(3).value();
    boost::asio::io_context io;
    for (const int above : {1, 2, 3, 101, 102, 103}) {
        const tcp::endpoint here(boost::asio::ip::address_v4::loopback(),
                                 static_cast<std::uint16_t>(range.base() + above));
        EXPECT_NO_THROW(tcp::acceptor(io, here)) << above;
    }
}

TEST(PortRange, AvoidsPortsThatAnotherProgramUses)
{
    boost::asio::io_context io;
    std::optional<PortRange> range = PortRange::reserve(3).value();
    const auto taken = range->base();
    const tcp::acceptor other(
        io, {boost::asio::ip::address_v4::loopback(), static_cast<std::uint16_t>(taken + 102)});
    range.reset();
    for (int i = 0; i < 200; ++i) {
        EXPECT_NE(PortRange::reserve(3).value().base(), taken);
    }
}

TEST(PortRange, RefusesSizesThatDoNotFit)
{
    for (const int count : {-1, 0, 100}) {
        const auto range = PortRange::reserve(count);
        ASSERT_FALSE(range);
        EXPECT_THAT(range.error().message, ::testing::HasSubstr("expected 1 to 99 nodes"));
    }
}

} // namespace
} // namespace lightcone::real::cluster

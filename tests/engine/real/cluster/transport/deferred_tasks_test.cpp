#include "engine/real/cluster/transport/deferred_tasks.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <gtest/gtest.h>

#include <functional>
#include <memory>
#include <string>

namespace lightcone::real::cluster {
namespace {

TEST(DeferredTasks, RunAfterTheHandlersThatAreReady)
{
    boost::asio::io_context io(1);
    const auto turn = DeferredTasks::forExecutor(io.get_executor());
    EXPECT_EQ(turn, DeferredTasks::forExecutor(io.get_executor()));
    std::string order;
    boost::asio::post(io, [&] {
        turn->defer([&] {
            turn->defer([&] { order += "commit "; });
            order += "send ";
        });
        order += "read ";
    });
    boost::asio::post(io, [&] { order += "read "; });
    io.run();
    EXPECT_EQ(order, "read read send commit ");
}

TEST(DeferredTasks, CanBeFinishedAtOnceAndKeepTheirOrder)
{
    boost::asio::io_context io(1);
    const auto turn = DeferredTasks::forExecutor(io.get_executor());
    std::string order;
    turn->defer([&] { order += "older "; });
    turn->finishAfter([&] {
        turn->defer([&] {
            turn->defer([&] { order += "commit "; });
            order += "send ";
        });
        order += "read ";
    });
    EXPECT_EQ(order, "read older send commit ");
    io.run();
    EXPECT_EQ(order, "read older send commit ") << "each task runs once";
}

TEST(DeferredTasks, AnEndlessChainOfTasksLetsOtherHandlersRun)
{
    boost::asio::io_context io(1);
    const auto turn = DeferredTasks::forExecutor(io.get_executor());
    int left = 100;
    std::function<void()> again = [&] {
        if (--left > 0) {
            turn->defer(again);
        }
    };
    turn->finishAfter([&] { turn->defer(again); });
    EXPECT_GT(left, 0);
    io.run();
    EXPECT_EQ(left, 0);
}

TEST(DeferredTasks, AreReleasedWithTheContext)
{
    const auto held = std::make_shared<int>();
    std::shared_ptr<DeferredTasks> turn;
    {
        boost::asio::io_context io(1);
        turn = DeferredTasks::forExecutor(io.get_executor());
        turn->defer([held] { });
    }
    turn->defer([held] { });
    EXPECT_EQ(held.use_count(), 1);
}

} // namespace
} // namespace lightcone::real::cluster

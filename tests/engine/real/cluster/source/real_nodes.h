#pragma once

#include "engine/real/cluster/source/connect.h"
#include "tests/engine/real/cluster/loopback.h"

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>

#include <future>
#include <thread>
#include <utility>

namespace lightcone::session {

/// Real nodes on loopback, on their own thread.
class Nodes
{
public:
    explicit Nodes(real::cluster::testing::Loopback::Plan plan)
        : cluster(m_io, std::move(plan))
        , m_thread([this] { m_io.run(); })
    {
    }

    /// Runs `work` on the nodes' thread, and returns its result.
    template <class Work>
    auto run(Work work)
    {
        std::packaged_task<decltype(work())()> task(std::move(work));
        auto result = task.get_future();
        boost::asio::post(m_io, [&] { task(); });
        return result.get();
    }

    ~Nodes()
    {
        run([&] {
            cluster.daemons.clear();
            return 0;
        });
        m_guard.reset();
        m_io.stop();
        m_thread.join();
    }

    [[nodiscard]] real::cluster::ConnectPlan plan()
    {
        real::cluster::ConnectPlan plan;
        plan.addresses = {cluster.members.front().control};
        return plan;
    }

private:
    boost::asio::io_context m_io{1};
    boost::asio::executor_work_guard<boost::asio::io_context::executor_type> m_guard{
        m_io.get_executor()};

public:
    real::cluster::testing::Loopback cluster;

private:
    std::thread m_thread;
};

} // namespace lightcone::session

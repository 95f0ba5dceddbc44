#pragma once

#include "engine/real/cluster/admin/control_client.h"
#include "tests/app/node/real_cluster.h"

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>

#include <atomic>
#include <cstdint>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <utility>
#include <vector>

namespace lightcone::bench {

/// An explorer that receives and decodes everything from the nodes, and discards it. A benchmark
/// thus measures what being watched costs the nodes, without the explorer's own cost.
class Listeners
{
public:
    Listeners(const std::vector<real::cluster::Address>& controls, const std::string& token)
    {
        for (std::size_t i = 0; i < controls.size(); ++i) {
            m_ears.push_back(std::make_unique<Counter>(*this));
            real::cluster::ControlClient::Plan plan;
            plan.address = controls[i];
            plan.hello = real::cluster::explorersHello("bench", "", token);
            plan.hello.to = NodeId(static_cast<std::uint32_t>(i + 1));
            m_explorers.push_back(std::make_unique<real::cluster::ControlClient>(
                m_io.get_executor(), plan, *m_ears.back()));
            m_explorers.back()->start();
        }
        m_thread = std::thread([this] { m_io.run(); });
    }
    Listeners(const Listeners&) = delete;
    Listeners& operator=(const Listeners&) = delete;
    ~Listeners()
    {
        boost::asio::post(m_io, [this] { m_explorers.clear(); });
        m_guard.reset();
        m_thread.join();
    }

    [[nodiscard]] std::uint64_t entries() const { return m_entries; }
    [[nodiscard]] std::string whyClosed() const
    {
        const std::lock_guard lock(m_mutex);
        return m_whyClosed;
    }
    [[nodiscard]] bool areOpen() const { return m_opened == m_ears.size(); }

private:
    class Counter final : public real::cluster::NodeObserver
    {
    public:
        explicit Counter(Listeners& listeners)
            : m_listeners(&listeners)
        {
        }
        Result<real::cluster::ExplorerMessage> onOpened(const real::cluster::Welcome&) override
        {
            ++m_listeners->m_opened;
            return real::cluster::ExplorerMessage(real::cluster::Watch{});
        }
        Result<void> onNodeMessage(real::cluster::NodeMessage& message) override
        {
            if (const auto* reported = std::get_if<real::cluster::InputBatch>(&message)) {
                m_listeners->m_entries += reported->stretch.count;
            }
            return {};
        }
        void onClosed(const std::string& why) override
        {
            const std::lock_guard lock(m_listeners->m_mutex);
            m_listeners->m_whyClosed += (m_listeners->m_whyClosed.empty() ? "" : "; ") + why;
        }
        void onFailed(const std::string&, bool, bool) override { }

    private:
        Listeners* m_listeners;
    };

    boost::asio::io_context m_io{1};
    boost::asio::executor_work_guard<boost::asio::io_context::executor_type> m_guard{
        m_io.get_executor()};
    std::atomic<std::uint64_t> m_entries{0};
    std::atomic<std::uint64_t> m_opened{0};
    mutable std::mutex m_mutex;
    std::string m_whyClosed; ///< empty if no connection has closed
    std::vector<std::unique_ptr<Counter>> m_ears;
    std::vector<std::unique_ptr<real::cluster::ControlClient>> m_explorers;
    std::thread m_thread;
};

} // namespace lightcone::bench

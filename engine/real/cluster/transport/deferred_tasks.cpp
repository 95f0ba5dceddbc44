#include "engine/real/cluster/transport/deferred_tasks.h"

#include <boost/asio/defer.hpp>
#include <boost/asio/execution_context.hpp>

#include <utility>

namespace lightcone::real::cluster {

/// Destroys the pending tasks when the io_context shuts down, because tasks keep sockets alive.
class DeferredTasks::Service final : public boost::asio::execution_context::service
{
public:
    using key_type = Service;

    static inline boost::asio::execution_context::id id;

    explicit Service(boost::asio::execution_context& context)
        : boost::asio::execution_context::service(context)
    {
    }

    std::shared_ptr<DeferredTasks> turn;

private:
    void shutdown() override
    {
        if (turn) {
            turn->m_executor = nullptr;
            const auto dropped = std::exchange(turn->m_tasks, {});
        }
    }
};

std::shared_ptr<DeferredTasks>
DeferredTasks::forExecutor(const boost::asio::any_io_executor& executor)
{
    namespace asio = boost::asio;
    auto& turn = asio::use_service<Service>(asio::query(executor, asio::execution::context)).turn;
    if (!turn) {
        turn.reset(new DeferredTasks(executor));
    }
    return turn;
}

DeferredTasks::DeferredTasks(boost::asio::any_io_executor executor)
    : m_executor(std::move(executor))
{
}

void DeferredTasks::defer(std::function<void()> task)
{
    if (m_executor) {
        m_tasks.push_back(std::move(task));
        schedule();
    }
}

void DeferredTasks::schedule()
{
    if (m_finishing != 0 || m_tasks.empty() || std::exchange(m_scheduled, true)) {
        return;
    }
    boost::asio::defer(m_executor, [self = shared_from_this()] {
        self->m_scheduled = false;
        self->runTasks();
    });
}

void DeferredTasks::finish()
{
    // Tasks can defer further tasks: one request takes five rounds in a Raft leader. The limit
    // keeps an endless chain of tasks from starving the sockets.
    constexpr int maxRounds = 8;
    for (int round = 0; round < maxRounds && !m_tasks.empty(); ++round) {
        runTasks();
    }
}

void DeferredTasks::runTasks()
{
    auto tasks = std::exchange(m_tasks, std::exchange(m_spare, {}));
    for (const auto& task : tasks) {
        task();
    }
    tasks.clear();
    m_spare = std::move(tasks);
}

DeferredTasks::FinishScope::FinishScope(DeferredTasks& turn)
    : m_turn(turn)
{
    ++m_turn.m_finishing;
}

DeferredTasks::FinishScope::~FinishScope()
{
    --m_turn.m_finishing;
    m_turn.schedule();
}

} // namespace lightcone::real::cluster

#pragma once

#include <boost/asio/any_io_executor.hpp>

#include <functional>
#include <memory>
#include <vector>

namespace lightcone::real::cluster {

/// Runs tasks after all handlers that are currently ready: socket writes, commits, and a node's
/// messages to itself. As a result, all input that arrives together shares one write and one sync.
///
/// All users of an io_context share one instance. Only the executor's thread may use it.
class DeferredTasks : public std::enable_shared_from_this<DeferredTasks>
{
public:
    static std::shared_ptr<DeferredTasks> forExecutor(const boost::asio::any_io_executor&);

    /// Queues a task. Tasks run in the order in which they were queued. If a task queues another
    /// task, the executor reads its sockets before the new task runs, except within finishAfter().
    void defer(std::function<void()> task);

    /// Calls the handler and then runs the queued tasks, without reading sockets in between. This
    /// saves system calls when no other input is likely.
    template <class Handler>
    void finishAfter(Handler handler)
    {
        const FinishScope finishing(*this);
        handler();
        finish();
    }

private:
    class Service;

    /// While a FinishScope exists, defer() does not need to post a handler to the executor.
    class FinishScope
    {
    public:
        explicit FinishScope(DeferredTasks&);
        FinishScope(const FinishScope&) = delete;
        FinishScope& operator=(const FinishScope&) = delete;
        ~FinishScope();

    private:
        DeferredTasks& m_turn;
    };

    explicit DeferredTasks(boost::asio::any_io_executor);
    void schedule();
    void finish();
    void runTasks();

    boost::asio::any_io_executor m_executor; ///< empty once the io_context has shut down
    std::vector<std::function<void()>> m_tasks;
    std::vector<std::function<void()>> m_spare; ///< always empty; kept to reuse its memory
    int m_finishing = 0;
    bool m_scheduled = false;
};

} // namespace lightcone::real::cluster

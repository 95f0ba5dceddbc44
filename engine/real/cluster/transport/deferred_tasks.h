#pragma once

#include <boost/asio/any_io_executor.hpp>

#include <functional>
#include <memory>
#include <vector>

namespace lightcone::real::cluster {

/// Work that follows the handlers which are ready now: writing to sockets, committing, and a node's
/// messages to itself. So everything that has arrived together shares one write and one sync.
///
/// All users of an io_context share one Turn. Only the executor's thread may use it.
class DeferredTasks : public std::enable_shared_from_this<DeferredTasks>
{
public:
    static std::shared_ptr<DeferredTasks> forExecutor(const boost::asio::any_io_executor&);

    /// Tasks run in the order in which they were added. If a task adds another, the executor reads
    /// its sockets before that one runs, except within finishAfter().
    void defer(std::function<void()> task);

    /// Calls the handler, then runs the tasks without reading sockets in between. That saves system
    /// calls when no other input is likely.
    template <class Handler>
    void finishAfter(Handler handler)
    {
        const FinishScope finishing(*this);
        handler();
        finish();
    }

private:
    class Service;

    /// While it exists, new tasks need no handler of the executor.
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

    boost::asio::any_io_executor m_executor; ///< empty once its io_context has shut down
    std::vector<std::function<void()>> m_tasks;
    std::vector<std::function<void()>> m_spare; ///< empty; keeps its memory
    int m_finishing = 0;
    bool m_scheduled = false;
};

} // namespace lightcone::real::cluster

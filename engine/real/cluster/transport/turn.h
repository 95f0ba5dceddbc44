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
class Turn : public std::enable_shared_from_this<Turn>
{
public:
    static std::shared_ptr<Turn> of(const boost::asio::any_io_executor&);

    /// Tasks run in the order in which they were added. If a task adds another, the executor reads
    /// its sockets before that one runs, except within finishAfter().
    void later(std::function<void()> task);

    /// Calls the handler, then runs the tasks without reading sockets in between. That saves system
    /// calls when no other input is likely.
    template <class Handler>
    void finishAfter(Handler handler)
    {
        const Finishing finishing(*this);
        handler();
        finish();
    }

private:
    class Service;

    /// While it exists, new tasks need no handler of the executor.
    class Finishing
    {
    public:
        explicit Finishing(Turn&);
        Finishing(const Finishing&) = delete;
        Finishing& operator=(const Finishing&) = delete;
        ~Finishing();

    private:
        Turn& m_turn;
    };

    explicit Turn(boost::asio::any_io_executor);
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

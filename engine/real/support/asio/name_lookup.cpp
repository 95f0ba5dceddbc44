#include "engine/real/support/asio/name_lookup.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/post.hpp>

#include <algorithm>
#include <atomic>
#include <fcntl.h>
#include <map>
#include <mutex>
#include <sys/eventfd.h>
#include <system_error>
#include <thread>
#include <unistd.h>

namespace lightcone::real::support::asio {
namespace {

int checkedDescriptor(int descriptor)
{
    if (descriptor < 0) {
        throw std::system_error(errno, std::generic_category());
    }
    return descriptor;
}

/// One call of a resolver, on its own thread. The thread signals completion through an eventfd,
/// because a waiter's io_context may have been destroyed by then.
struct ResolverCall
{
    ResolverCall() = default;
    ResolverCall(const ResolverCall&) = delete;
    ResolverCall& operator=(const ResolverCall&) = delete;
    ~ResolverCall() { ::close(doneSignal); }

    int doneSignal = checkedDescriptor(::eventfd(0, EFD_CLOEXEC | EFD_SEMAPHORE));
    HostAddresses result; ///< may be read once `isDone` is set
    std::atomic<bool> isDone = false;
    std::atomic<bool> isDelivered = false;
};

/// Returns the pending lookup of this host, or starts a new one. Throws std::system_error if the
/// system has no thread or descriptor left.
std::shared_ptr<ResolverCall> joinOrStartCall(const std::string& host, Resolver resolver)
{
    static std::mutex mutex;
    static std::map<std::string, std::shared_ptr<ResolverCall>> calls;
    const std::lock_guard lock(mutex);
    std::erase_if(calls, [](const auto& each) {
        return each.second->isDone && (each.second->isDelivered || each.second->result.error);
    });
    if (const auto found = calls.find(host); found != calls.end()) {
        return found->second;
    }
    const auto call = std::make_shared<ResolverCall>();
    std::thread([call, host, resolver] {
        call->result = resolver(host);
        call->isDone = true;
        // Wake all waiters. The eventfd is a semaphore, from which each waiter takes 1.
        ::eventfd_write(call->doneSignal, UINT32_MAX);
    }).detach();
    return calls[host] = call;
}

} // namespace

HostAddresses systemResolver(const std::string& host)
{
    boost::asio::io_context context;
    HostAddresses found;
    for (const auto& each :
         boost::asio::ip::tcp::resolver(context).resolve(host, "0", found.error)) {
        if (!std::ranges::contains(found.addresses, each.endpoint().address())) {
            found.addresses.push_back(each.endpoint().address());
        }
    }
    if (found.addresses.empty() && !found.error) {
        found.error = boost::asio::error::host_not_found;
    }
    return found;
}

struct NameLookup::Waiter
{
    boost::asio::posix::stream_descriptor doneSignal;
    OnDone onDone;
    eventfd_t count = 0;
};

NameLookup::NameLookup(const boost::asio::any_io_executor& executor, const std::string& host,
                       Resolver resolver, OnDone onDone)
    : m_waiter(new Waiter{boost::asio::posix::stream_descriptor(executor), std::move(onDone)})
{
    const std::weak_ptr weak(m_waiter);
    try {
        const auto call = joinOrStartCall(host, resolver);
        m_waiter->doneSignal.assign(
            checkedDescriptor(::fcntl(call->doneSignal, F_DUPFD_CLOEXEC, 0)));
        const auto deliver = [weak, call](const boost::system::error_code& error, std::size_t) {
            if (const auto waiter = weak.lock()) {
                call->isDelivered = true;
                waiter->onDone(call->isDone ? call->result : HostAddresses{{}, error});
            }
        };
        m_waiter->doneSignal.async_read_some(
            boost::asio::buffer(&m_waiter->count, sizeof(eventfd_t)), deliver);
    } catch (const std::system_error& error) {
        boost::asio::post(executor, [weak, code = error.code().value()] {
            if (const auto waiter = weak.lock()) {
                waiter->onDone({{}, {code, boost::system::system_category()}});
            }
        });
    }
}

} // namespace lightcone::real::support::asio

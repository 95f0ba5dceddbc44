#pragma once

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/ip/address.hpp>

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace lightcone::real::support::asio {

/// The addresses of a host, in the system's order of preference. `error` is set if there are none.
struct HostAddresses
{
    std::vector<boost::asio::ip::address> addresses{};
    boost::system::error_code error{};
};

/// Finds the addresses of a host. May block for any time, and runs on any thread.
using Resolver = HostAddresses (*)(const std::string& host);

/// Calls getaddrinfo(3), and removes duplicates.
HostAddresses systemResolver(const std::string& host);

/// Waits for the addresses of a name. Destroying the lookup ends the wait; no callback follows.
///
/// getaddrinfo(3) cannot be cancelled, and Asio's resolver has one thread for all names, which the
/// io_context joins. Here each name has a detached thread, so a name that hangs delays neither
/// other names nor the end of the program. Lookups of the same name share that thread. Addresses
/// that arrive while nobody waits go to the next lookup, so retries succeed even if the resolver is
/// slower than their timeout.
class NameLookup
{
public:
    using OnDone = std::function<void(const HostAddresses&)>;

    NameLookup(const boost::asio::any_io_executor&, const std::string& host, Resolver, OnDone);
    NameLookup(const NameLookup&) = delete;
    NameLookup& operator=(const NameLookup&) = delete;
    ~NameLookup() = default;

private:
    struct Waiter;
    std::shared_ptr<Waiter> m_waiter;
};

} // namespace lightcone::real::support::asio

#include "engine/real/cluster/transport/acceptors.h"

namespace lightcone::real::cluster {

Result<std::vector<Acceptor>> openAcceptors(const boost::asio::any_io_executor& executor,
                                            const Address& address,
                                            const support::asio::HostAddresses& found,
                                            const std::string& name, const Log& log)
{
    if (found.error) {
        return fail("cannot find the address of '" + address.host + "': " + found.error.message());
    }
    std::vector<Acceptor> acceptors;
    std::string skipped;
    boost::system::error_code error;
    auto port = address.port;
    for (const auto& each : found.addresses) {
        try {
            boost::asio::ip::tcp::acceptor socket(executor,
                                                  boost::asio::ip::tcp::endpoint(each, port));
            port = socket.local_endpoint().port();
            acceptors.push_back({std::move(socket), boost::asio::steady_timer(executor)});
        } catch (const boost::system::system_error& failure) {
            error = failure.code();
            // EINVAL is the error for a link-local address without an interface.
            if (error.value() != EADDRNOTAVAIL && error.value() != EAFNOSUPPORT
                && error.value() != EINVAL) {
                acceptors.clear();
                break;
            }
            skipped += (skipped.empty() ? "" : " ") + each.to_string();
        }
    }
    if (acceptors.empty()) {
        return fail("cannot listen on " + address.text() + " (" + name + "): " + error.message());
    }
    if (!skipped.empty()) {
        log(LogLevel::Warning, "not listening on some addresses",
            {{"port", name}, {"addresses", skipped}, {"why", error.message()}});
    }
    return acceptors;
}

} // namespace lightcone::real::cluster

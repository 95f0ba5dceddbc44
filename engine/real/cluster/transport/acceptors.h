#pragma once

#include "engine/core/error.h"
#include "engine/real/cluster/log.h"
#include "engine/real/cluster/wire/address.h"
#include "engine/real/support/asio/name_lookup.h"

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>

#include <string>
#include <vector>

namespace lightcone::real::cluster {

/// Listens on one address of a port.
struct Acceptor
{
    boost::asio::ip::tcp::acceptor socket;
    boost::asio::steady_timer pause; ///< delays the next accept after an error
};

/// Listens on all of `found`, the addresses of `address.host`, with the same port number. Skips an
/// address that this machine does not have, unless no other is left. `name` is for errors and the
/// log: "peer port".
Result<std::vector<Acceptor>> openAcceptors(const boost::asio::any_io_executor&,
                                            const Address& address,
                                            const support::asio::HostAddresses& found,
                                            const std::string& name, const Log& = {});

} // namespace lightcone::real::cluster

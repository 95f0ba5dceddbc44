#pragma once

#include "engine/core/error.h"
#include "engine/real/cluster/wire/address.h"

#include <boost/asio/any_io_executor.hpp>

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace lightcone::real::cluster {

/// Serves `GET /metrics` over plain HTTP, with one request per connection.
class MetricsPort
{
public:
    /// Opens the port. `page` produces the response body, and is not called after the port is
    /// destroyed.
    static Result<std::unique_ptr<MetricsPort>>
    open(const boost::asio::any_io_executor&, const Address&, std::function<std::string()> page);

    MetricsPort(const MetricsPort&) = delete;
    MetricsPort& operator=(const MetricsPort&) = delete;
    ~MetricsPort();

private:
    class Server;
    MetricsPort() = default;

    std::vector<std::shared_ptr<Server>> m_servers; ///< one for each address
};

} // namespace lightcone::real::cluster

#pragma once

#include "engine/real/cluster/transport/transport.h"

#include <boost/asio/steady_timer.hpp>

#include <functional>
#include <memory>
#include <vector>

namespace lightcone::real::cluster {

/// Finds out who answers at the addresses that a person gave and no member names, as those of a
/// tunnel. Destroying it cancels all attempts.
class SeedAddresses
{
public:
    SeedAddresses(const boost::asio::any_io_executor&, const std::vector<Dial::Plan>& given,
                  const std::vector<MemberAddress>&);

    /// Greets the addresses whose member is not known yet.
    void probe();

    /// Also calls `done` from the executor, when all have answered or after `patience`, and even
    /// if this object is gone.
    void probe(Duration timeout, std::function<void()> done);

    /// Where that member has answered; otherwise the address that it names.
    [[nodiscard]] Address addressOf(NodeId, const Address& named) const;

    /// An attempt at of() has failed. A given address may lead to several members, so it takes
    /// turns with the named one. Returns whether the named one is next.
    bool switchAddress(NodeId);

private:
    struct SeedAddress
    {
        Dial::Plan plan;
        std::unique_ptr<Dial> dial{};
        bool isAsked = false;
        NodeId member{};
        bool hasFailed = false;
    };

    void finishProbe(SeedAddress&, NodeId member);

    boost::asio::steady_timer m_timer;
    std::vector<SeedAddress> m_seeds;
};

} // namespace lightcone::real::cluster

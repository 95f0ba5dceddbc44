#pragma once

#include "engine/real/cluster/transport/transport.h"

#include <boost/asio/steady_timer.hpp>

#include <functional>
#include <memory>
#include <vector>

namespace lightcone::real::cluster {

/// Finds out which member responds at each address that the user supplied but no member advertises,
/// such as the end of a tunnel. The destructor cancels all attempts.
class SeedAddresses
{
public:
    SeedAddresses(const boost::asio::any_io_executor&, const std::vector<Dial::Plan>& given,
                  const std::vector<MemberAddress>&);

    /// Sends a Hello to each address whose member is not known yet.
    void probe();

    /// Like probe(), and calls `done` from the executor when all addresses have responded or
    /// `timeout` has elapsed. `done` is called even if this object has been destroyed.
    void probe(Duration timeout, std::function<void()> done);

    /// Returns the address at which the member has responded, or otherwise `named`, the address
    /// that the member advertises.
    [[nodiscard]] Address addressOf(NodeId, const Address& named) const;

    /// Call this when connecting to addressOf() has failed. A user-supplied address may lead to
    /// several members, so attempts alternate between that address and the advertised one. Returns
    /// true if the advertised address is next.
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

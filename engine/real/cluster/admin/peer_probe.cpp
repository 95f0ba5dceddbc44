#include "engine/real/cluster/admin/peer_probe.h"

#include "engine/real/cluster/random_seed.h"
#include "engine/real/cluster/transport/transport.h"

#include <boost/asio/io_context.hpp>

#include <algorithm>
#include <functional>
#include <set>

namespace lightcone::real::cluster {

namespace {

/// Returns true if the rejection shows that the member itself is running. Other rejections come
/// from a different node at the member's address, or from a node that is stopping.
bool isOfTheMember(Rejection code)
{
    return code != Rejection::Cluster && code != Rejection::Protocol && code != Rejection::Node
        && code != Rejection::Purpose && code != Rejection::Stopping;
}

} // namespace

std::vector<RunningPeer> probePeers(Hello hello, const TlsPtr& tls,
                                    const std::vector<MemberAddress>& members)
{
    constexpr std::size_t maxAsked = 1024;
    // The Hello names no data directory and has a random boot id. So the peers accept the probe,
    // but never take it for the member and never process its frames.
    hello.purpose = Purpose::Peer;
    hello.belongs.boot = randomSeed();
    hello.origin = Origin{0, true};
    boost::asio::io_context io(1);
    std::vector<std::unique_ptr<Dial>> dials;
    std::set<std::pair<NodeId, std::string>> asked;
    std::vector<RunningPeer> running;
    std::size_t open = 0;
    const auto note = [&](RunningPeer peer) {
        const auto isKnown = [&](const auto& each) { return each.member.id == peer.member.id; };
        if (std::ranges::none_of(running, isKnown)) {
            running.push_back(std::move(peer));
        }
    };
    const std::function<void(const MemberAddress&)> ask = [&](const MemberAddress& member) {
        const auto address = parseAddress(member.peer);
        if (!address || member.id == hello.from || asked.size() == maxAsked
            || !asked.emplace(member.id, member.peer).second) {
            return;
        }
        hello.to = member.id;
        ++open;
        dials.push_back(Dial::start(
            io.get_executor(), {*address, tls, member.name, hello, {}},
            [&, member](const ConnectionPtr&, const Welcome& welcome) -> ReceiverPtr {
                --open;
                note({member, welcome.presence});
                std::ranges::for_each(welcome.members, ask);
                return nullptr;
            },
            [&, member](const std::string&, std::optional<Rejection> rejected) {
                --open;
                if (rejected && isOfTheMember(*rejected)) {
                    note({member, {}, rejected == Rejection::Removed});
                }
            }));
    };
    std::ranges::for_each(members, ask);
    while (open > 0 && io.run_one() != 0) { }
    io.poll();
    std::ranges::sort(running, {}, [](const RunningPeer& each) { return each.member.id; });
    return running;
}

} // namespace lightcone::real::cluster

#include "engine/real/cluster/client/seed_addresses.h"

#include <algorithm>
#include <utility>

namespace lightcone::real::cluster {

SeedAddresses::SeedAddresses(const boost::asio::any_io_executor& executor,
                             const std::vector<Dial::Plan>& given,
                             const std::vector<MemberAddress>& members)
    : m_timer(executor)
{
    for (const auto& plan : given) {
        if (!std::ranges::contains(members, plan.address.text(), &MemberAddress::peer)) {
            m_seeds.push_back({plan});
        }
    }
}

void SeedAddresses::probe()
{
    for (auto& each : m_seeds) {
        if (each.member || std::exchange(each.isAsked, true)) {
            continue;
        }
        each.dial = Dial::start(
            m_timer.get_executor(), each.plan,
            [this, &each](const ConnectionPtr&, const Welcome& welcome) -> ReceiverPtr {
                finishProbe(each, welcome.node);
                return nullptr;
            },
            [this, &each](const std::string&, std::optional<Rejection>) { finishProbe(each, {}); });
    }
}

void SeedAddresses::probe(Duration timeout, std::function<void()> done)
{
    m_timer.expires_after(m_seeds.empty() ? Duration::zero() : timeout);
    m_timer.async_wait([done = std::move(done)](const boost::system::error_code&) { done(); });
    probe();
}

void SeedAddresses::finishProbe(SeedAddress& stranger, NodeId member)
{
    stranger.isAsked = false;
    stranger.member = member;
    if (std::ranges::none_of(m_seeds, &SeedAddress::isAsked)) {
        m_timer.cancel();
    }
}

Address SeedAddresses::addressOf(NodeId member, const Address& named) const
{
    const auto found = std::ranges::find(m_seeds, member, &SeedAddress::member);
    return found != m_seeds.end() && !found->hasFailed ? found->plan.address : named;
}

bool SeedAddresses::switchAddress(NodeId member)
{
    const auto found = std::ranges::find(m_seeds, member, &SeedAddress::member);
    if (found == m_seeds.end()) {
        return false;
    }
    found->hasFailed = !found->hasFailed;
    return found->hasFailed;
}

} // namespace lightcone::real::cluster

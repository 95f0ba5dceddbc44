#include "engine/real/cluster/client/given_addresses.h"

#include <algorithm>
#include <utility>

namespace lightcone::real::cluster {

SeedAddresses::SeedAddresses(const boost::asio::any_io_executor& executor,
                               const std::vector<Dial::Plan>& given,
                               const std::vector<MemberAddress>& members)
    : m_timer(executor)
{
    for (const auto& plan : given) {
        if (std::ranges::count(members, plan.address.text(), &MemberAddress::peer) == 0) {
            m_strangers.push_back({plan});
        }
    }
}

void SeedAddresses::ask()
{
    for (auto& each : m_strangers) {
        if (each.member || std::exchange(each.isAsked, true)) {
            continue;
        }
        each.dial = Dial::start(
            m_timer.get_executor(), each.plan,
            [this, &each](const ConnectionPtr&, const Welcome& welcome) -> ReceiverPtr {
                settle(each, welcome.node);
                return nullptr;
            },
            [this, &each](const std::string&, std::optional<Rejection>) { settle(each, {}); });
    }
}

void SeedAddresses::ask(Duration timeout, std::function<void()> done)
{
    m_timer.expires_after(m_strangers.empty() ? Duration::zero() : timeout);
    m_timer.async_wait([done = std::move(done)](const boost::system::error_code&) { done(); });
    ask();
}

void SeedAddresses::settle(Stranger& stranger, NodeId member)
{
    stranger.isAsked = false;
    stranger.member = member;
    if (std::ranges::none_of(m_strangers, &Stranger::isAsked)) {
        m_timer.cancel();
    }
}

Address SeedAddresses::of(NodeId member, const Address& named) const
{
    const auto found = std::ranges::find(m_strangers, member, &Stranger::member);
    return found != m_strangers.end() && !found->hasFailed ? found->plan.address : named;
}

bool SeedAddresses::tryOther(NodeId member)
{
    const auto found = std::ranges::find(m_strangers, member, &Stranger::member);
    if (found == m_strangers.end()) {
        return false;
    }
    found->hasFailed = !found->hasFailed;
    return found->hasFailed;
}

} // namespace lightcone::real::cluster

#include "engine/sim/rejoining_member.h"

#include "engine/node/rescue.h"

#include <utility>

namespace lightcone::sim {

RejoiningMember::RejoiningMember(Duration declared)
    : m_declared(declared)
    , m_peers(std::make_unique<node::Positions>())
{
}

RejoiningMember::~RejoiningMember() = default;

bool RejoiningMember::supportsRules(const node::Rescue& rescue)
{
    const node::Positions none;
    const node::Arrival arrival{false, {}, &none};
    const auto rules = rescue.rejoin(arrival);
    return !rules || rules->clone(arrival);
}

std::unique_ptr<RejoiningMember> RejoiningMember::clone() const
{
    auto copy = std::make_unique<RejoiningMember>(m_declared);
    copy->stage = stage;
    copy->isBlank = isBlank;
    copy->stored = stored;
    copy->waitsFor = waitsFor;
    copy->cause = cause;
    copy->order = order;
    copy->caughtUpAt = caughtUpAt;
    *copy->m_peers = *m_peers;
    if (m_rules) {
        copy->m_rules = m_rules->clone({false, m_declared, copy->m_peers.get()});
    }
    return copy;
}

void RejoiningMember::start(const node::Rescue& rescue, std::unique_ptr<node::Node> onDisk)
{
    stage = Stage::Waiting;
    stored = CopyOnWrite<node::Node>(std::move(onDisk));
    waitsFor.clear();
    caughtUpAt.reset();
    m_peers->byNode.clear();
    m_rules = rescue.rejoin({false, m_declared, m_peers.get()});
}

} // namespace lightcone::sim

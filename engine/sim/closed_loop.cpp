#include "engine/sim/closed_loop.h"

#include <algorithm>
#include <utility>

namespace lightcone::sim {

ClosedLoop::ClosedLoop(const Load& load, LoadPlan plan, std::size_t position, const Dice& dice,
                       Instant now)
    : m_plan(std::move(plan))
    , m_nextRequest(position)
    , m_stride(load.clients.size())
    , m_nextStart(now)
    , m_think(load.think)
    , m_dice(dice.fork(position))
{
    m_nextStart += m_think.draw(m_dice);
}

bool ClosedLoop::hasExpired(Instant now) const
{
    return std::max(now, m_nextStart) >= m_plan.until;
}

LoadOperation ClosedLoop::takeOperation(Instant now)
{
    auto body = m_plan.bodyAt(m_nextRequest);
    m_nextRequest += m_stride;
    m_nextStart = now + m_plan.interval;
    return {std::move(body), m_plan.act};
}

void ClosedLoop::onFinished(Instant now)
{
    m_nextStart = std::max(m_nextStart, now + m_think.draw(m_dice));
}

} // namespace lightcone::sim

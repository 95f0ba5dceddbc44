#include "engine/protocols/replication/failover_losses.h"

#include <algorithm>

namespace lightcone::protocols::replication {

void FailoverLosses::observe(const Step& step, EventId event,
                             const std::vector<Acknowledgements::Write>& answered)
{
    const auto& machine = step.machine();
    if (machine.epoch() > m_view.epoch && machine.view().front() == step.node()) {
        m_view = machine.view();
        reviveWrites(machine);
        loseWrites(machine, event);
    }
    for (const auto& write : answered) {
        if (!write.changed) {
            continue;
        }
        if (write.isRetry) {
            forgetLoss(write.request);
            std::erase_if(m_kept, [&](const Write& each) { return each.request == write.request; });
        }
        m_kept.push_back({write.request, write.executed, write.key});
    }
    // A deposed primary can still acknowledge writes, so check whether the new primary has them.
    const auto* primary = step.machineOf(m_view.front());
    if (!answered.empty() && m_view.front() != step.node() && primary != nullptr) {
        loseWrites(*primary, event);
    }
    // Track only the newest writes, because a failover loses the end of the log. Tracking older
    // writes would only add keys to the report of a loss.
    constexpr std::size_t maxKept = 1024;
    while (m_kept.size() > maxKept) {
        m_kept.pop_front();
    }
}

/// Removes from the lost writes those that the new primary has. For example, a failover passes over
/// a backup that has a write. A second failover then promotes that backup before it has discarded
/// the write.
void FailoverLosses::reviveWrites(const Replication& primary)
{
    for (auto each = m_lost.begin(); each != m_lost.end();) {
        const auto write = (each++)->second;
        if (primary.containsToken(write.position)) {
            forgetLoss(write.request);
            m_kept.push_back(write);
        }
    }
}

void FailoverLosses::loseWrites(const Replication& primary, EventId event)
{
    std::vector<node::Loss::Write> lost;
    std::erase_if(m_kept, [&](const Write& write) {
        const bool isLost = !primary.containsToken(write.position);
        if (isLost) {
            lost.push_back({write.request, write.key});
            m_lost[write.request] = write;
        }
        return isLost;
    });
    if (lost.empty()) {
        return;
    }
    std::ranges::stable_sort(lost, {}, &node::Loss::Write::key);
    m_losses.list.push_back({event,
                             fmt::format("acknowledged writes were lost in a failover: {} takes "
                                         "over in view {} without the writes of",
                                         nameOf(primary.self()), m_view.epoch),
                             std::move(lost)});
}

void FailoverLosses::forgetLoss(RequestId request)
{
    if (m_lost.erase(request) != 0) {
        m_losses.forget(request);
    }
}

} // namespace lightcone::protocols::replication

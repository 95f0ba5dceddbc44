#include "engine/real/cluster/clocks.h"
#include "engine/real/cluster/host/host.h"

#include <utility>

/// This file applies the faults that an operator injects into a node.
namespace lightcone::real::cluster {

Result<void> Host::checkIsSelf(NodeId node) const
{
    if (node != m_plan.self) {
        return fail("this is node " + std::to_string(m_plan.self.value) + ", not "
                    + std::to_string(node.value));
    }
    return {};
}

Result<void> Host::injectFault(const Fault& fault, const std::string& by, const std::string& line)
{
    if (m_over) {
        return fail("the node is about to stop");
    }
    if (m_stored) {
        return fail("the node replaces a lost one, and waits for its peers before it boots");
    }
    // apply() calls `tell` after it has validated the fault and before the fault takes effect. So
    // the input log has only valid faults, each before its consequences.
    FaultInForce reported{.line = line, .by = by};
    const OnApplied tell = [&] {
        reported.entry = static_cast<std::int64_t>(append(FaultInjected{by, line}, tick()));
        m_log(LogLevel::Warning, "fault injected", {{"by", by}, {"line", line}});
    };
    const auto* removal = std::get_if<faults::network::RemoveRule>(&fault);
    if (removal != nullptr && line.empty()) {
        const auto heals = m_ledger.healsOf(removal->rule, *m_plan.setup);
        for (const auto& [heal, itsLine] : heals) {
            if (auto healed = injectFault(heal, by, itsLine); !healed) {
                return healed;
            }
        }
        if (!heals.empty()) {
            return {};
        }
    }
    const auto meant =
        removal != nullptr ? m_ledger.undoFaultFor(removal->rule).value_or(fault) : fault;
    auto done = std::visit([&](const auto& each) { return apply(each, tell); }, meant);
    if (done && !std::holds_alternative<faults::network::Crash>(meant)) {
        m_ledger.recordFault(meant, std::move(reported), m_faults.network(), *m_plan.setup);
    }
    return done;
}

void Host::addTo(NodeStatus& status) const
{
    status.stateBytes = static_cast<std::int64_t>(estimatedBytes(node().object()));
    status.copiedBytes =
        static_cast<std::int64_t>(estimatedBytes(node().object(), SizeMeasure::Copy));
    status.inputs = static_cast<std::int64_t>(m_inputLog.last());
    m_ledger.addTo(status, m_faults.network(), *m_plan.setup);
}

Result<void> Host::apply(const faults::network::Crash& crash, const OnApplied& tell)
{
    if (auto mine = checkIsSelf(crash.node); !mine) {
        return mine;
    }
    if (!onCrash) {
        return fail("this host cannot crash");
    }
    tell();
    m_over = true;
    m_timer.cancel();
    onCrash();
    return {};
}

Result<void> Host::apply(const faults::network::Pause& pause, const OnApplied& tell)
{
    if (auto mine = checkIsSelf(pause.node); !mine) {
        return mine;
    }
    if (m_paused) {
        return fail("the node is paused already");
    }
    tell();
    m_paused = true;
    append(LifeChanged{LifeChange::Paused, {}}, tick());
    m_interruption.from = m_now;
    return {};
}

Result<void> Host::apply(const faults::network::Resume& resumed, const OnApplied& tell)
{
    if (auto mine = checkIsSelf(resumed.node); !mine) {
        return mine;
    }
    if (!m_paused) {
        return fail("the node is not paused");
    }
    tell();
    resume();
    return {};
}

/// Ends a pause and handles the events that were held back: first completed syncs, then requests,
/// then timers. Messages from peers have waited in their sockets.
void Host::resume()
{
    append(LifeChanged{LifeChange::Resumed, {}}, tick());
    m_paused = false;
    m_interruption.to = m_now;
    if (const auto upTo = std::exchange(m_syncedWhilePaused, 0); upTo != 0) {
        onSynced(upTo);
    }
    for (auto& each : std::exchange(m_parked, {})) {
        offerRequest(std::move(each));
    }
    for (const auto& each : std::exchange(m_toSelf, {})) {
        deliverToSelf(each.header, each.body);
    }
    scheduleWake();
    if (onResumed) {
        onResumed();
    }
}

Result<void> Host::apply(const faults::network::SetClock& set, const OnApplied& tell)
{
    constexpr double slowest = 0.01;
    constexpr double fastest = 100;
    if (auto mine = checkIsSelf(set.node); !mine) {
        return mine;
    }
    if (set.rate && !(*set.rate >= slowest && *set.rate <= fastest)) {
        return fail("expected a rate from 0.01 to 100");
    }
    tell();
    const auto now = steadyNow();
    const auto before = m_local.rate();
    m_local.set(now, set.offset, set.rate);
    m_timers.rescale(now, before / m_local.rate());
    // A timer of the node may now be due before the host's next wake-up.
    m_timerAt.reset();
    scheduleWake();
    return {};
}

Result<void> Host::apply(const faults::network::SetDisk& set, const OnApplied& tell)
{
    constexpr double slowest = 1e6;
    if (auto mine = checkIsSelf(set.node); !mine) {
        return mine;
    }
    const auto& disk = set.condition;
    DiskFault fault;
    switch (disk.kind) {
    case faults::network::DiskKind::Healthy:
        break;
    case faults::network::DiskKind::Slow:
        if (!(disk.factor >= 1 && disk.factor <= slowest) || disk.latency < Duration::zero()) {
            return fail("expected a factor from 1 to 1000000 and a latency that is not negative");
        }
        if (disk.latency > Duration::zero()) {
            fault.latency = disk.latency;
        } else {
            fault.factor = disk.factor;
        }
        break;
    case faults::network::DiskKind::Full:
        fault.full = true;
        break;
    case faults::network::DiskKind::Forgetful:
        return fail("a real disk cannot forget writes that it has acknowledged");
    }
    tell();
    m_committer->setFault(fault);
    return {};
}

} // namespace lightcone::real::cluster

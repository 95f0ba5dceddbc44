#include "engine/real/cluster/host/host.h"

#include "engine/describe/naming.h"
#include "engine/real/cluster/clocks.h"
#include "engine/real/cluster/round_trip.h"

#include <algorithm>
#include <utility>

/// This file boots a node, runs its steps and stops it. host_effects.cpp performs the effects of
/// steps, requests/ admits requests, host_faults.cpp injects faults, and host_rejoin.cpp guards a
/// node that has lost data.
namespace lightcone::real::cluster {

namespace {

constexpr std::uint64_t faultsPurpose = 1;

// The last free bytes of the log are reserved for elections.
constexpr std::uint64_t electionReserve = std::uint64_t{128} << 10;

// A timer that a rejoining node must not handle yet is postponed by this time.
constexpr auto heldTimerPause = std::chrono::milliseconds(100);

} // namespace

Host::Host(const boost::asio::any_io_executor& executor, HostPlan plan,
           std::unique_ptr<Storage> storage, MessageSender& outlet, Log log)
    : m_plan(std::move(plan))
    , m_turn(DeferredTasks::forExecutor(executor))
    , m_sender(&outlet)
    , m_log(std::move(log))
    , m_dice(m_plan.seed)
    , m_faults(m_plan.self, m_plan.setup->ids(), m_dice.fork(faultsPurpose).next())
    , m_roles(m_plan.protocol->card(), m_log)
    , m_inputLog(
          storage->incarnation(), [this] { return snapshot(); }, m_plan.inputLogLimits,
          [this] { return m_committer->checkpointBytes(); })
    , m_admission(m_plan.protocol->card())
    , m_clientTimeout(
          clientSettingsFor(roundTripOf(m_plan.protocol->card(), m_plan.setup->parameters), {})
              .timeout)
    , m_timer(executor)
    , m_clockTimer(executor)
    , m_self(std::make_shared<Host*>(this))
{
    m_committer = std::make_unique<Committer>(
        std::move(storage), executor, [this](std::uint64_t upTo) { onSynced(upTo); },
        [this](const Error& error) { onDiskFailed(error); }, m_plan.quickCommit);
    m_committer->watchDiskSpace([this](const std::string& whyNone) {
        if (!checkFiles()) {
            return; // The write failed because files are gone, not because the disk is full.
        }
        m_alarm = whyNone;
        if (whyNone.empty()) {
            m_log(LogLevel::Info, "the disk has free space again");
        } else {
            m_log(LogLevel::Error,
                  "the disk is full: the cluster refuses writes until space is freed",
                  {{"why", whyNone}});
        }
        if (onAlarm) {
            onAlarm();
        }
    });
}

Host::~Host() = default;

PeerReport Host::report() const
{
    const bool full = !m_alarm.empty();
    return {m_committer->durable(), full, full && m_committer->reservedBytes() < electionReserve};
}

void Host::setPeerReport(NodeId peer, const PeerReport& report)
{
    if (report.diskFull) {
        m_fullPeers[peer] = report;
    } else {
        m_fullPeers.erase(peer);
    }
}

Result<void> Host::addMembers(node::SetupPtr setup)
{
    if (m_node) {
        auto grown = m_plan.protocol->reseat(m_plan.self, setup, *m_node);
        if (!grown) {
            return grown.error();
        }
        m_node = std::move(*grown);
    }
    m_faults.setMembers(setup->ids());
    m_plan.setup = std::move(setup);
    return {};
}

NodeSnapshot Host::snapshot() const
{
    NodeSnapshot now;
    now.node = m_node ? m_node->clone() : nullptr;
    now.disk = m_committer->disk().clone();
    now.dice = m_dice;
    now.timers = m_timers.remaining(steadyNow());
    for (auto& alarm : now.timers) {
        alarm.left = m_local.toLocalDuration(alarm.left);
    }
    now.synced = m_node ? m_committer->synced() - m_writtenBeforeBoot : 0;
    now.unsynced.assign(m_unsynced.begin(), m_unsynced.end());
    now.paused = m_paused;
    return now;
}

Instant Host::readClock()
{
    // Read the wall clock first. If the process is paused between the two readings, `gap` then
    // includes the pause.
    auto wall = wallNow();
    const auto now = steadyNow();
    const auto gap = now - m_now;
    const bool isLate = m_plan.minStandstill > Duration::zero() && gap >= m_plan.minStandstill;
    const bool stoodStill = isLate && m_node && !m_paused && !m_over;
    if (stoodStill) {
        wall = wallNow();
        append(LifeChanged{LifeChange::StoodStill, {}}, m_clock.tick(m_wall));
        m_interruption = {m_now, now};
    }
    m_now = now;
    m_wall = wall;
    if (stoodStill) {
        m_paused = true; // a checkpoint between the two entries must show the node as paused
        append(LifeChanged{LifeChange::Resumed, {}}, m_clock.tick(m_wall));
        m_paused = false;
        m_log(LogLevel::Info, "process pause", {{"for", toText(gap)}});
    }
    return now;
}

/// Reads the clock periodically, so that readClock() does not mistake an idle node for a process
/// pause.
void Host::readClockRegularly()
{
    if (m_plan.minStandstill == Duration::zero() || m_over) {
        return;
    }
    m_clockTimer.expires_after(m_plan.minStandstill / 5);
    m_clockTimer.async_wait([weak = std::weak_ptr(m_self)](const boost::system::error_code& error) {
        if (const auto self = weak.lock(); self && !error) {
            (*self)->readClock();
            (*self)->readClockRegularly();
        }
    });
}

HybridTime Host::tick()
{
    readClock();
    return m_clock.tick(m_wall);
}

std::uint64_t Host::append(Input what, HybridTime time)
{
    return m_inputLog.append(std::move(what), time, m_local.local(m_now));
}

/// Appends the input to the input log, calls the protocol's handler, and performs the effects.
template <class Handler>
void Host::step(Input what, HybridTime time, Handler handler)
{
    const auto now = m_local.local(m_now);
    const auto cause = RoleChangeLogger::causeOf(what);
    const auto deadline = node::Deadline::after(now, timeLeftOf(what));
    const auto entry = m_inputLog.append(std::move(what), time, now);
    m_effects.clear();
    handler(*m_node, node::Moment{.now = now, .dice = m_dice, .deadline = deadline}, m_effects);
    m_roles.afterStep(*m_node, *m_plan.setup, cause, m_effects);
    performEffects(entry);
    if (onStep) {
        onStep(*m_node);
    }
    if (m_rejoin != nullptr) {
        watchCatchUp();
    }
}

void Host::start()
{
    Booted booted{incarnation() > 1, {}};
    m_committer->disk().encode(booted.disk);
    auto fresh = m_plan.protocol->makeNode(m_plan.self, m_plan.setup);
    const auto disk = m_committer->disk().clone();
    const auto now = m_local.local(steadyNow());
    const auto entry = m_inputLog.append(std::move(booted), tick(), now);
    m_node = std::move(fresh);
    m_stored.reset();
    m_effects.clear();
    m_node->onStart(node::Moment{now, m_dice}, *disk, m_effects);
    m_roles.begin(*m_node);
    // Refresh the clock readings, so that a long boot is not mistaken for a process pause.
    m_wall = wallNow();
    m_now = steadyNow();
    readClockRegularly();
    performEffects(entry);
    for (const auto& [peer, up] : std::exchange(m_contactsBeforeBoot, {})) {
        if (up) {
            onContactChanged(peer, up, {});
        }
    }
    watchCatchUp();
}

void Host::stop(const std::string& why)
{
    if (!m_over) {
        if (!m_stored) {
            append(LifeChanged{LifeChange::Stopping, why}, tick());
        }
        m_over = true;
        m_timer.cancel();
    }
}

Result<void> Host::deliver(NodeId from, std::uint64_t incarnation, const MessageHeader& header,
                           BytesView body)
{
    if (m_over || m_stored) {
        return {};
    }
    auto message = m_plan.protocol->payload(node::PayloadRole::Message, body);
    if (!message) {
        return fail("expected a message of " + m_plan.protocol->card().id + ": "
                    + message.error().message);
    }
    deliver({from, incarnation, header.step, header.index}, header, **message, Bytes(body));
    return {};
}

void Host::deliver(const MessageName& name, const MessageHeader& header,
                   const node::Payload& message, Bytes encoded)
{
    ++m_counters.messages;
    if (!m_replacedPeers.empty() && !m_isWithdrawn) {
        forgetVotes();
    }
    readClock();
    const auto time = m_clock.merge(m_wall, header.time);
    if (m_faults.dropsMessagesFrom(name.from)) {
        append(MessageDropped{name, m_plan.self, trace::DropReason::Cut}, time);
        return;
    }
    if (!acceptsMessage(name.from, message)) {
        append(MessageDropped{name, m_plan.self, trace::DropReason::Down}, time);
        return;
    }
    step(withTimeLeft(MessageDelivered{name, std::move(encoded)}, header.timeLeft), time,
         [&](node::Node& node, const node::Moment& moment, node::Effects& effects) {
             node.onMessage(moment, name.from, message, effects);
             if (m_rejoin != nullptr) {
                 m_rejoin->afterMessage(node, name.from, message, effects);
             }
         });
}

void Host::stepOnRequest(IncomingRequest request)
{
    const auto id = request.id;
    const auto body = std::move(request.body);
    auto timed = inputOf(std::move(request));
    step(withTimeLeft(std::move(timed.input), timed.timeLeft, timed.age), m_clock.tick(m_wall),
         [&](node::Node& node, const node::Moment& moment, node::Effects& effects) {
             node.onRequest(moment, id, *body, effects);
         });
}

void Host::onContactChanged(NodeId peer, bool up, const std::string& why)
{
    if (m_over) {
        return;
    }
    if (m_stored) {
        m_contactsBeforeBoot[peer] = up;
        return;
    }
    append(ContactChanged{peer, up, why}, tick());
    if (!up) {
        notifyIfLeaderLost(peer);
    }
}

/// Arms the protocol's timer "leaderLost", if it has one, when the closed connection is the one to
/// the node's leader.
void Host::notifyIfLeaderLost(NodeId lost)
{
    const auto& timers = m_plan.protocol->card().timers;
    const auto timer = std::ranges::find(timers, "leaderLost");
    if (timer == timers.end() || !m_node || m_paused) {
        return;
    }
    const auto leader = m_node->field("leader");
    if (leader.exists() && leader.kind() == describe::ShapeKind::Node && leader.asNode() == lost) {
        // Wait briefly. The leader's last messages arrive on another connection, and would make the
        // leader look alive again.
        constexpr auto lastMessages = std::chrono::milliseconds(3);
        m_timers.arm({static_cast<std::uint16_t>(timer - timers.begin()), 0},
                     steadyNow() + lastMessages);
        scheduleWake();
    }
}

void Host::onSynced(std::uint64_t upTo)
{
    if (m_over) {
        return;
    }
    if (m_stored) {
        if (upTo >= m_writtenBeforeBoot) {
            start();
        }
        return;
    }
    if (m_paused) {
        // A paused process must not see the completed sync, so resume() handles it.
        m_syncedWhilePaused = upTo;
        return;
    }
    // Read the clock first: a slow commit on this thread may have to be logged as a process pause.
    const auto time = tick();
    const auto before = m_committer->written() - m_unsynced.size();
    const auto count = std::min<std::uint64_t>(upTo - before, m_unsynced.size());
    m_unsynced.erase(m_unsynced.begin(), m_unsynced.begin() + static_cast<std::ptrdiff_t>(count));
    ++m_counters.commits;
    append(WritesSynced{upTo - m_writtenBeforeBoot}, time);
    flushOutbox();
    watchCatchUp();
}

void Host::onDiskFailed(const Error& error)
{
    if (m_over) {
        return;
    }
    // Messages that were waiting for the failed writes must never be sent.
    m_outbox.clear();
    if (!checkFiles()) {
        // The files are gone, so keep running. The node's memory may hold the last copy of the
        // data, and a restart would lose it.
        return;
    }
    stop(error.text());
    if (onFailed) {
        onFailed(error);
    }
}

void Host::scheduleWake()
{
    auto due = m_timers.nextDue();
    if (!m_delayed.empty() && (!due || m_delayed.begin()->first < *due)) {
        due = m_delayed.begin()->first;
    }
    // If the timer is already armed for an earlier time, leave it. onWake() then schedules the next
    // wake-up.
    if (!due || m_over || m_paused || (m_timerAt && *m_timerAt <= *due)) {
        return;
    }
    m_timerAt = due;
    m_timer.expires_after(*due - steadyNow());
    m_timer.async_wait([weak = std::weak_ptr(m_self)](const boost::system::error_code& cancelled) {
        const auto self = weak.lock();
        if (!cancelled && self) {
            (*self)->m_timerAt.reset();
            (*self)->onWake();
        }
    });
}

void Host::onWake()
{
    const auto now = steadyNow();
    // `now` is read only once. So timers that this loop arms wait for the next turn of the event
    // loop, and cannot starve other work.
    while (!m_over && !m_paused) {
        const auto due = m_timers.nextDue();
        const bool delayedFirst = !m_delayed.empty() && m_delayed.begin()->first <= now
            && (!due || m_delayed.begin()->first <= *due);
        if (delayedFirst) {
            const auto outgoing = std::move(m_delayed.begin()->second);
            m_delayed.erase(m_delayed.begin());
            transmit(outgoing);
            continue;
        }
        const auto timer = m_timers.popDue(now);
        if (!timer) {
            break;
        }
        if (m_isWithdrawn) {
            continue;
        }
        if (m_rejoin != nullptr && !m_rejoin->fires(*timer)) {
            m_timers.arm(*timer, now + heldTimerPause);
            continue;
        }
        fireTimer(*timer);
    }
    scheduleWake();
}

void Host::fireTimer(node::TimerId timer)
{
    step(TimerFired{timer.kind, timer.about}, tick(),
         [&](node::Node& node, const node::Moment& moment, node::Effects& effects) {
             node.onTimer(moment, timer, effects);
         });
}

} // namespace lightcone::real::cluster

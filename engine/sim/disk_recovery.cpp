#include "engine/sim/disk_recovery.h"

#include "engine/core/check.h"
#include "engine/node/rescue.h"
#include "engine/sim/disk_backups.h"
#include "engine/sim/recovery_port.h"
#include "engine/trace/rejoining.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::sim {

using trace::Life;

namespace {

/// A timer that the rejoin rules hold back fires again after this delay, as on a real node.
constexpr Duration heldTimerPause = std::chrono::milliseconds(100);

/// Returns the simulated wall-clock time, since the Unix epoch, at which an operator replaces a
/// disk. The time grows by one second per boot. The rejoin rules may assume that a node boots less
/// than once a second, but a simulated node can boot more often.
Duration declaredAfter(std::uint32_t boots)
{
    return std::chrono::seconds(1'000'000 + std::int64_t{boots});
}

} // namespace

const DiskBackups* DiskRecovery::backups() const
{
    return m_backups.get();
}

bool DiskRecovery::waitsToBoot(Slot member) const
{
    if (!isRejoining(member)) {
        return false;
    }
    const auto stage = m_members[member].rejoin->stage;
    return stage == RejoiningMember::Stage::Waiting || stage == RejoiningMember::Stage::Booting;
}

std::optional<std::uint64_t> DiskRecovery::scheduledBoot(Slot member) const
{
    return isRejoining(member) && m_members[member].rejoin->stage == RejoiningMember::Stage::Booting
        ? std::optional(m_members[member].rejoin->order)
        : std::nullopt;
}

void DiskRecovery::replaceDisk(const RecoveryPort& port, Slot member, EventId act)
{
    const bool ran = stopForSwap(port, member, act);
    const auto before = port.lastEvent();
    port.recordNote(member, act, "loses its disk, and gets an empty one");
    if (m_backups) {
        m_backups.detach().replace(port, member, act);
    }
    port.installDisk(member, port.protocol().makeDisk());
    const auto id = port.idOf(member);
    const auto boots = port.bootCountOf(member);
    m_members.resize(port.memberCount());
    m_members[member].rejoin =
        CopyOnWrite<RejoiningMember>(std::make_unique<RejoiningMember>(declaredAfter(boots)));
    m_members[member].notices = {{id, boots, act, before, true}};
    addReplaced(id);
    if (ran) {
        startRejoin(port, member, act);
    }
}

void DiskRecovery::saveDisk(const RecoveryPort& port, Slot member, EventId act)
{
    if (!m_backups) {
        m_backups = CopyOnWrite<DiskBackups>(std::make_unique<DiskBackups>(port));
    }
    m_backups.detach().save(port, member, act, stateOf(member));
}

bool DiskRecovery::restoreDisk(const RecoveryPort& port, Slot member, EventId act)
{
    const bool ran = stopForSwap(port, member, act);
    restoreState(member, m_backups.detach().restore(port, member, act));
    onStopped(member); // The backup may have been taken while the member was running.
    addReplaced(port.idOf(member));
    return ran;
}

/// Crashes the member before its disk is swapped. Returns true if the member's process was running.
bool DiskRecovery::stopForSwap(const RecoveryPort& port, Slot member, EventId act) const
{
    if (port.lifeOf(member) == Life::Crashed) {
        return waitsToBoot(member);
    }
    port.crash(member, act);
    return true;
}

void DiskRecovery::addReplaced(NodeId id)
{
    if (!std::ranges::contains(m_replaced, id)) {
        m_replaced.push_back(id);
    }
}

/// Starts the rejoin of a member. Drops old messages to and from the member, because the rejoin
/// rules assume that a new process has new connections.
void DiskRecovery::startRejoin(const RecoveryPort& port, Slot member, EventId cause)
{
    if (m_backups && !m_backups.detach().admitStart(port, member)) {
        return;
    }
    const auto& rescue = node::rescueOf(port.protocol());
    port.dropMessagesIf(
        [&](const Packet& packet) { return packet.from == member || packet.to == member; });
    port.discardUnsentIf([&](const Packet& packet) {
        return packet.to == member && rescue.isVote(*packet.payload);
    });
    auto& rejoin = m_members[member].rejoin.detach();
    rejoin.cause = cause;
    rejoin.start(rescue,
                 node::nodeOnDisk(port.protocol(), port.idOf(member), port.setup(),
                                  port.storageOf(member).disk()));
    pollPeers(port, member);
    if (prepareDiskForBoot(port, member)) {
        port.boot(member, rejoin.cause);
    }
}

void DiskRecovery::cancelBoot(const RecoveryPort& port, Slot member, EventId act)
{
    onStopped(member);
    port.recordNote(member, act, "is stopped before it has booted");
}

void DiskRecovery::beforeStepOrAct(const MemberView& view)
{
    if (m_backups) {
        m_backups.detach().sendDueReports(view);
    }
}

void DiskRecovery::afterStep(const RecoveryPort& port)
{
    if (m_backups) {
        m_backups.detach().exchangeUpdates(port, false);
    }
    advanceRejoins(port);
}

void DiskRecovery::afterAct(const RecoveryPort& port)
{
    if (m_backups) {
        m_backups.detach().exchangeUpdates(port, true);
    }
    advanceRejoins(port);
}

bool DiskRecovery::admitBoot(const RecoveryPort& port, Slot member)
{
    // A rejoining member's process is already running, and startRejoin() has checked it with its
    // peers.
    return !m_backups || isRejoining(member) || m_backups.detach().admitStart(port, member);
}

void DiskRecovery::onBooted(Slot member)
{
    if (isRejoining(member)) {
        m_members[member].rejoin.detach().stage = RejoiningMember::Stage::CatchingUp;
    }
}

void DiskRecovery::onStopped(Slot member)
{
    if (isRejoining(member)) {
        m_members[member].rejoin.detach().stage = RejoiningMember::Stage::Stopped;
    }
}

void DiskRecovery::beforeNodeStep(Slot member, NodeId id)
{
    if (!isRejoining(member)) {
        std::erase(m_replaced, id);
    }
}

void DiskRecovery::beforeSync(const MemberView& view, Slot member)
{
    if (m_backups) {
        m_backups.detach().recordDiscardedWrites(view, member);
    }
}

bool DiskRecovery::admitMessage(const RecoveryPort& port, const Packet& packet)
{
    if (isRejoining(packet.to)) {
        const auto* rules = m_members[packet.to].rejoin->rules();
        if (!rules->receives(port.nodeOf(packet.to), port.idOf(packet.from), *packet.payload)) {
            return false;
        }
    }
    return !m_backups || packet.from == packet.to || m_backups.detach().admitMessage(port, packet);
}

bool DiskRecovery::deliverNotices(const RecoveryPort& port, const Packet& packet,
                                  std::uint32_t packetIndex)
{
    if (m_members.empty()) {
        return false;
    }
    const auto member = packet.to;
    passNotices(packet.from, member, packet.id, port.lastEvent());
    for (auto& notice : m_members[member].notices) {
        const auto timer = std::exchange(notice.isHandled, true)
            ? std::nullopt
            : node::rescueOf(port.protocol()).forgetting(port.nodeOf(member), notice.node);
        if (!timer) {
            continue;
        }
        port.deferDelivery(packetIndex);
        const auto text = fmt::format("learns that {} has a new disk", port.nameOf(notice.node));
        port.fireTimer(member, *timer, port.recordNote(member, notice.cause, text));
        return true;
    }
    return false;
}

bool DiskRecovery::maySend(const Packet& packet) const
{
    const auto* rules = m_members[packet.from].rejoin->rules();
    return packet.channel != trace::Channel::Message || rules == nullptr
        || rules->sends(*packet.payload);
}

void DiskRecovery::afterMessage(Slot member, const node::Node& node, NodeId from,
                                const node::Payload& message, const node::Effects& effects)
{
    m_members[member].rejoin.detach().rules()->afterMessage(node, from, message, effects);
}

bool DiskRecovery::holdTimer(const RecoveryPort& port, Slot member, node::TimerId timer,
                             EventId cause) const
{
    if (m_members[member].rejoin->rules()->fires(timer)) {
        return false;
    }
    const auto text = fmt::format("holds back its timer {} until it has caught up",
                                  port.protocol().card().timers.at(timer.kind));
    port.armTimer(member, timer, heldTimerPause, port.recordNote(member, cause, text));
    return true;
}

RecoveryState DiskRecovery::stateOf(Slot member) const
{
    return m_members.empty() ? RecoveryState{} : m_members[member];
}

void DiskRecovery::restoreState(Slot member, const RecoveryState& state)
{
    if (m_members.empty()) {
        check(!state.rejoin && state.notices.empty(), "no recovery state before a replaced disk");
    } else {
        m_members[member] = state;
    }
}

/// Lets the rejoining member read the position of each reachable peer, and exchange replacement
/// notices with that peer.
void DiskRecovery::pollPeers(const MemberView& view, Slot member)
{
    const auto& rescue = node::rescueOf(view.protocol());
    auto& heard = m_members[member].rejoin.detach().peerPositions().byNode;
    const auto last = view.lastEvent();
    const EventId now(last.value + 1);
    for (Slot peer = 0; peer < m_members.size(); ++peer) {
        if (peer == member || !view.processRuns(peer) || view.isCut(peer, member)
            || (m_backups && m_backups->ignores(member, peer))) {
            continue;
        }
        const auto& peerRejoin = m_members[peer].rejoin;
        auto position =
            rescue.positionOf(waitsToBoot(peer) ? *peerRejoin->stored : view.nodeOf(peer), true);
        if (peerRejoin) {
            position.footing =
                peerRejoin->isBlank ? node::Footing::Blank : node::Footing::CatchingUp;
        }
        heard[view.idOf(peer)] = std::move(position);
        passNotices(member, peer, now, last);
        passNotices(peer, member, now, last);
    }
}

/// Copies to `to` the replacement notices that `from` knew before the event `sent`.
void DiskRecovery::passNotices(Slot from, Slot to, EventId sent, EventId lastEvent)
{
    auto& known = m_members[to].notices;
    for (const auto& notice : m_members[from].notices) {
        const auto covers = [&](const ReplacementNotice& own) {
            return own.node == notice.node && own.boots >= notice.boots;
        };
        if (notice.knownAfter < sent && std::ranges::none_of(known, covers)) {
            known.push_back({notice.node, notice.boots, notice.cause, lastEvent});
        }
    }
}

/// Returns true if the rejoining member may boot. In that case, first applies the writes that the
/// rejoin rules require to the member's disk.
bool DiskRecovery::prepareDiskForBoot(const RecoveryPort& port, Slot member)
{
    auto& rejoin = m_members[member].rejoin.detach();
    auto* rules = rejoin.rules();
    const auto opening = rules != nullptr ? rules->open(*rejoin.stored) : node::Opening{};
    if (!opening.waitsFor.empty()) {
        if (std::exchange(rejoin.waitsFor, opening.waitsFor) != opening.waitsFor) {
            std::string peers;
            for (const auto peer : opening.waitsFor) {
                peers += (peers.empty() ? "" : ", ") + port.nameOf(peer);
            }
            const auto what = opening.why.empty() ? "the data of " : opening.why + ": ";
            rejoin.cause = port.recordNote(member, rejoin.cause,
                                           "does not boot yet, and waits for " + what + peers);
        }
        return false;
    }
    const auto& storage = port.storageOf(member);
    if (!opening.writes.empty() && storage.condition().kind == DiskKind::Full) {
        return false;
    }
    auto disk = storage.disk().clone();
    for (const auto& write : opening.writes) {
        disk->apply(*write);
    }
    port.installDisk(member, std::move(disk));
    rejoin.isBlank = false;
    return true;
}

/// Advances all rejoins after each step and action. A boot is only scheduled here, because it is a
/// step of its own.
void DiskRecovery::advanceRejoins(const RecoveryPort& port)
{
    for (const auto id : m_replaced) {
        const auto member = port.slotOf(id);
        if (!isRejoining(member) || !port.processRuns(member)) {
            continue;
        }
        pollPeers(port, member);
        auto& rejoin = m_members[member].rejoin.detach();
        if (rejoin.stage == RejoiningMember::Stage::CatchingUp) {
            watchCatchUp(port, member);
        } else if (rejoin.stage == RejoiningMember::Stage::Waiting
                   && prepareDiskForBoot(port, member)) {
            rejoin.stage = RejoiningMember::Stage::Booting;
            rejoin.order = port.scheduleBoot(member);
        }
    }
}

/// Ends the rejoin once the member has caught up, and the writes that it needed are durable.
void DiskRecovery::watchCatchUp(const RecoveryPort& port, Slot member)
{
    auto& state = m_members[member];
    auto& rejoin = state.rejoin.detach();
    if (rejoin.rules() == nullptr) {
        state.rejoin = {};
        return;
    }
    const auto& storage = port.storageOf(member);
    if (!rejoin.caughtUpAt && rejoin.rules()->hasCaughtUp(port.nodeOf(member))) {
        rejoin.caughtUpAt = storage.written();
    }
    if (rejoin.caughtUpAt && storage.durable() >= *rejoin.caughtUpAt) {
        state.rejoin = {};
        port.recordNote(member, port.lastStepOf(member), std::string(trace::caughtUpNote));
    }
}

} // namespace lightcone::sim

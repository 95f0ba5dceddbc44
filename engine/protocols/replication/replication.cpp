#include "engine/protocols/replication/replication.h"

#include "engine/protocols/replication/anti_entropy.h"
#include "engine/protocols/replication/backup.h"
#include "engine/protocols/replication/hinted_handoff.h"
#include "engine/protocols/replication/membership.h"
#include "engine/protocols/replication/monitor.h"
#include "engine/protocols/replication/pacer.h"
#include "engine/protocols/replication/primary.h"
#include "engine/protocols/replication/quorum_coordinator.h"
#include "engine/protocols/replication/quorum_replica.h"
#include "engine/protocols/replication/reader.h"
#include "engine/protocols/replication/shipper.h"

#include <algorithm>
#include <concepts>
#include <utility>

namespace lightcone::protocols::replication {
namespace {

template <class Handler, class Held>
concept HandlesMessage =
    requires(Handler role, node::Moment moment, Held held, Replication::Out out) {
        role.onMessage(moment, NodeId{}, held, out);
    };

/// Calls the first of the roles that has a handler for the message.
template <class First, class... Others, class Held>
void deliverToFirstOf(Replication& machine, const node::Moment& moment, NodeId from,
                      const Held& message, Replication::Out& out)
{
    if constexpr (HandlesMessage<First, Held>) {
        First(machine).onMessage(moment, from, message, out);
    } else {
        deliverToFirstOf<Others...>(machine, moment, from, message, out);
    }
}

template <class Held>
void deliverToRole(Replication& machine, const node::Moment& moment, NodeId from,
                   const Held& message, Replication::Out& out)
{
    if constexpr (std::same_as<Held, Lease>) {
        if (machine.isMonitor()) {
            Monitor(machine).onProposal(moment, from, message.view, out);
            return;
        }
    }
    deliverToFirstOf<Monitor, Membership, Shipper, Backup, Reader, QuorumCoordinator, QuorumReplica,
                     HintedHandoff, AntiEntropy>(machine, moment, from, message, out);
}

template <class Held>
void askLogRole(Replication& machine, [[maybe_unused]] const node::Moment& moment, RequestId id,
                const Held& request, Replication::Out& out)
{
    if constexpr (std::same_as<Held, kv::Get>) {
        Reader(machine).handleRead(moment, id, request.key, nullptr, out);
    } else if constexpr (std::same_as<Held, GetAfter>) {
        Reader(machine).handleRead(moment, id, request.key, &request, out);
    } else if constexpr (std::same_as<Held, PutOver> || std::same_as<Held, DeleteOver>) {
        out.applies("refusesOtherStrategy");
        out.refuse(id, "only strategy=quorum keeps versions: expected put, get, delete or cas");
    } else {
        Primary(machine).handleWrite(moment, id, request, out);
    }
}

} // namespace

Replication::Replication(node::Seat<Replication> seat)
    : m_seat(std::move(seat))
    , m_ring(m_seat.parameters().nodes, std::min(m_seat.parameters().n, m_seat.parameters().nodes))
    , m_trees(m_ring, m_seat.parameters().merkleDepth)
{
}

void Replication::onStart(const Moment& moment, const Durable& disk, Out& out)
{
    if (parameters().strategy == Strategy::Quorum) {
        QuorumReplica(*this).start(disk, out);
        return;
    }
    m_epoch = disk.view.epoch == 0 ? 1 : disk.view.epoch;
    m_members = disk.view.epoch == 0 ? replicasOf(parameters()) : disk.view.members;
    m_promised = std::max(disk.promised, m_epoch);
    if (self() == monitorOf(parameters())) {
        Monitor(*this).start(moment, out);
    } else {
        Membership(*this).start(moment, disk, out);
    }
}

void Replication::onMessage(const Moment& moment, NodeId from, const Message& message, Out& out)
{
    if (m_suspects.erase(from) != 0) {
        out.applies("trustsAgain");
    }
    const bool madeRoom =
        (!m_overdue.empty() || !m_paced.empty()) && Pacer(*this).hear(moment, from, message, out);
    std::visit([&](const auto& held) { deliverToRole(*this, moment, from, held, out); }, message);
    if (madeRoom) {
        Pacer(*this).flush(moment, from, out);
    }
}

void Replication::onTimer(const Moment& moment, Timer timer, std::uint64_t about, Out& out)
{
    switch (timer) {
    case Timer::Heartbeat:
        Membership(*this).heartbeat(moment, out);
        break;
    case Timer::Lease:
        Membership(*this).updateRole(moment, out);
        break;
    case Timer::Watch:
        Monitor(*this).checkMembers(moment, out);
        break;
    case Timer::Hint:
        QuorumCoordinator(*this).askFallbackNodes(moment, about, out);
        break;
    case Timer::GiveUp:
        QuorumCoordinator(*this).onOperationTimeout(moment, about, out);
        break;
    case Timer::Handoff:
        HintedHandoff(*this).deliverHints(moment, out);
        break;
    case Timer::AntiEntropy:
        AntiEntropy(*this).startNextComparison(out);
        break;
    case Timer::PeerReplaced:
        QuorumCoordinator(*this).forgetCopies(NodeId(static_cast<std::uint32_t>(about)), out);
        break;
    }
}

void Replication::onRequest(const Moment& moment, RequestId id, const Request& request, Out& out)
{
    if (parameters().strategy == Strategy::Quorum) {
        QuorumCoordinator(*this).onRequest(moment, id, request, out);
        return;
    }
    std::visit([&](const auto& held) { askLogRole(*this, moment, id, held, out); }, request);
}

const Entry* Replication::entryAt(Index index) const
{
    const bool here = index >= m_logStart && index <= lastIndex();
    return here ? &m_log[index - m_logStart] : nullptr;
}

Epoch Replication::epochAt(Index index) const
{
    if (const auto* entry = entryAt(index)) {
        return entry->epoch;
    }
    return index > lastIndex() ? 0 : viewOf(m_starts, index);
}

bool Replication::containsToken(const Token& token) const
{
    return token.index == 0 || (token.index <= lastIndex() && epochAt(token.index) == token.epoch);
}

bool Replication::mustForget(NodeId peer) const
{
    return std::ranges::any_of(m_operations, [&](const auto& each) {
        return !each.second.answered && each.second.acks.contains(peer);
    });
}

Siblings Replication::versionsOf(const std::string& key) const
{
    Siblings versions;
    if (const auto own = m_versions.find(key); own != m_versions.end()) {
        versions = own->second;
    }
    for (std::uint32_t owner = 1; !m_hints.empty() && owner <= parameters().nodes; ++owner) {
        if (const auto held = m_hints.find({NodeId(owner), key}); held != m_hints.end()) {
            mergeInto(versions, held->second, parameters().versions);
        }
    }
    return versions;
}

} // namespace lightcone::protocols::replication

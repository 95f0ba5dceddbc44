#include "engine/real/cluster/host/rejoin_coordinator.h"

#include "engine/describe/described.h"
#include "engine/describe/text.h"
#include "engine/real/cluster/host/fixed/parameters.h"
#include "engine/trace/symptom_log.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::real::cluster {

const node::Rescue* rescueUnlessBugInjected(const node::Protocol& protocol,
                                            const node::Setup& setup)
{
    const auto* mistake = setup.parameters.find("mistake");
    const bool errs = mistake != nullptr && describe::toText(*mistake) != "none";
    return errs ? nullptr : &node::rescueOf(protocol);
}

RejoinCoordinator::RejoinCoordinator(Filesystem& files, const Storage& storage, PeerGossip news,
                                     Log log)
    : m_files(&files)
    , m_directory(storage.directory())
    , m_rescue(&node::rescueOf(storage.protocol()))
    , m_declared(storage.folder().replaced)
    , m_log(std::move(log))
    , m_gossip(std::move(news))
{
}

Result<std::unique_ptr<RejoinCoordinator>>
RejoinCoordinator::open(Filesystem& files, const Storage& storage, const node::Setup& setup,
                        NodeId self, std::uint64_t boot, Log log)
{
    const auto disks = storedDiskUpdates(files, storage.directory());
    const auto stored = disks ? storedFooting(files, storage.directory()) : disks.error();
    if (!stored) {
        return stored.error();
    }
    PeerGossip news(self, storage.folder().replaced, *disks,
                    fixedParametersOf(storage.protocol(), setup));
    std::unique_ptr<RejoinCoordinator> coordinator(
        new RejoinCoordinator(files, storage, std::move(news), std::move(log)));
    coordinator->m_abilities = repairAbilitiesOf(storage.protocol(), setup, self);
    coordinator->m_footing = stored->value_or(FolderFooting{});
    const bool isReplaced = coordinator->m_declared != 0;
    const bool mayBeAdded =
        supportsMembershipChanges(storage.protocol().card()) && setup.member(self)->spare;
    // Two kinds of empty directory have no stored footing at their first boot: that of a new spare,
    // and a replacement whose directory has only an identity.
    if (!*stored && (isReplaced || mayBeAdded) && storage.incarnation() == 1
        && !coordinator->storeFooting(node::Footing::Blank)) {
        return fail(coordinator->m_storeError);
    }
    coordinator->m_isNewSpare = mayBeAdded && !isReplaced && coordinator->origin().blank;
    auto guard = DiskGuard::open(files, storage, setup, coordinator->m_footing, self, boot,
                                 coordinator->m_log);
    if (!guard) {
        return guard.error();
    }
    coordinator->m_guard = std::move(*guard);
    return coordinator;
}

void RejoinCoordinator::begin(Host& host, const Membership& membership)
{
    m_host = &host;
    m_membership = &membership;
    host.onCommitConflict = [this](NodeId leader, std::uint64_t index) {
        withdraw(fmt::format("it is ahead of its leader {}, which lacks the committed entry {}",
                             nameOf(leader), index));
    };
    host.onCaughtUp = [this] {
        if (!std::exchange(m_hasCaughtUp, true)) {
            advance();
        }
    };
    if (!node::Position{m_footing.footing}.isWhole() && !m_isNewSpare) {
        const bool restored = m_footing.footing == node::Footing::Restored;
        m_rejoin = m_rescue->rejoin({restored, Duration(m_declared), &m_peers});
        m_hasCaughtUp = !m_rejoin;
    }
    if (m_rejoin) {
        m_log(LogLevel::Warning, "not participating until caught up");
        host.beginRejoin(*m_rejoin);
    } else if (m_isNewSpare) {
        host.deferBoot();
    } else {
        m_mayBoot = true;
        host.start();
    }
    advance();
}

Origin RejoinCoordinator::origin() const
{
    return {m_footing.lineage, m_footing.footing == node::Footing::Blank};
}

Bytes RejoinCoordinator::dataReport(Bytes digests) const
{
    const bool withDetail = std::ranges::any_of(
        m_peers.byNode, [](const auto& each) { return !each.second.isWhole(); });
    DataReport dataReport{m_footing.lineage, m_rescue->positionOf(m_host->node(), withDetail)};
    dataReport.position.footing =
        m_host->isWithdrawn() ? node::Footing::CatchingUp : m_footing.footing;
    return describe::toBytes(dataReport) + m_gossip.appendTo(std::move(digests));
}

PeerStatus RejoinCoordinator::peerStatus() const
{
    const bool hasData = node::Position{m_footing.footing}.isWhole() && !m_host->isWithdrawn();
    return {hasData, hasData && m_host->roles().leads(m_host->node())};
}

std::optional<Rejected> RejoinCoordinator::checkPeerData(const std::string& name,
                                                         const Hello& hello)
{
    if (auto why = m_guard->checkPeer(name, hello); !why.empty()) {
        return Rejected{Rejection::Data, std::move(why)};
    }
    const auto& theirs = hello.origin;
    if (theirs.blank || origin().blank || theirs.lineage == m_footing.lineage) {
        return std::nullopt;
    }
    if (theirs.lineage > m_footing.lineage) {
        return Rejected{Rejection::Busy,
                        "this member has data from before the cluster was started again; "
                            + adviceFor(Diagnosis::Refused)};
    }
    return Rejected{Rejection::Data,
                    fmt::format("{} has data from before the cluster was started again from one "
                                "survivor, so {}",
                                name, twoHistories)};
}

void RejoinCoordinator::onPeerConnected(const Hello& hello)
{
    // The peer's earlier position may describe a disk that it no longer has.
    m_peers.byNode.erase(hello.from);
    // Both nodes have now accepted each other and will exchange their boots, so this node counts as
    // having worked with a peer.
    if (choosesReplica()) {
        recordAbsentPeers();
    }
    m_guard->onPeerConnected(nameOf(hello.from), hello);
    applyReplacements(m_gossip.onPeerConnected(hello));
}

void RejoinCoordinator::setPeerDurable(NodeId peer, std::uint64_t durable)
{
    if (m_guard->setPeerDurable(peer, durable)) {
        applyReplacements({});
    }
    // When a peer's connection ends, send the peer's last record count to the other peers.
    // Otherwise a node that knows a lower count would accept an older copy of the peer's disk, and
    // the better informed nodes would then ignore that node.
    if (durable != 0) {
        m_heardPeers.insert(peer);
    } else if (m_heardPeers.erase(peer) != 0) {
        onReportChanged();
    }
}

bool RejoinCoordinator::choosesReplica() const
{
    return m_abilities.forkResolution == ForkResolution::ChooseReplica;
}

void RejoinCoordinator::acceptedBy(NodeId peer)
{
    m_acceptingPeers.insert(peer);
    if (std::erase_if(m_footing.without, [&](auto& each) { return each.peer == peer; }) != 0) {
        // Ignore errors: a full disk has its own alarm, and the list stays in memory for this boot.
        static_cast<void>(store(m_footing));
    }
    if (!choosesReplica()) {
        recordAbsentPeers();
    }
}

/// Records which members have not yet accepted this node's data when the node first works with a
/// peer. Nodes that were restored from older copies accept each other, and keep writing until one
/// of the recorded members refuses them.
void RejoinCoordinator::recordAbsentPeers()
{
    if (std::exchange(m_hasWorkedWithPeer, true) || m_footing.footing != node::Footing::Whole) {
        return;
    }
    auto& without = m_footing.without;
    const auto before = without.size();
    const auto [lastEpoch, last] = m_rescue->positionOf(m_host->node(), false).end();
    for (const auto& member : m_membership->members) {
        if ((last != 0 || choosesReplica()) && member.id != m_host->self()
            && !m_acceptingPeers.contains(member.id)
            && !std::ranges::contains(without, member.id, &WithoutPeer::peer)) {
            without.push_back({member.id, lastEpoch, last});
        }
    }
    if (without.size() != before) {
        static_cast<void>(store(m_footing));
    }
}

std::string RejoinCoordinator::progressWithoutPeer(NodeId peer) const
{
    const auto then = std::ranges::find(m_footing.without, peer, &WithoutPeer::peer);
    if (then == m_footing.without.end()) {
        return {};
    }
    if (choosesReplica()) {
        return fmt::format("; without {} it has worked with other members, so {}", nameOf(peer),
                           twoHistories);
    }
    const auto now = m_rescue->positionOf(m_host->node(), false);
    if (now.end() == std::pair(then->lastEpoch, then->last)) {
        return {};
    }
    return fmt::format("; without {} its log has gone on from entry {} to {}, so {}", nameOf(peer),
                       then->last, now.last, twoHistories);
}

Result<BytesView> RejoinCoordinator::handleDataReport(NodeId peer, BytesView dataReport)
{
    ByteReader reader(dataReport);
    auto [lineage, position] = describe::decode<DataReport>(reader);
    if (!reader.ok()) {
        return fail("expected a data report after the report, found bytes that are invalid from "
                    "position "
                    + std::to_string(reader.position()));
    }
    if (position.footing != node::Footing::Blank && lineage != m_footing.lineage) {
        if (!origin().blank || lineage < m_footing.lineage) {
            return fail("the cluster was started again from one survivor, and only one of the two "
                        "nodes has data from that");
        }
        m_footing.lineage = lineage;
        m_guard->joinLineage(lineage);
        std::erase_if(m_peers.byNode,
                      [](const auto& each) { return each.second.footing != node::Footing::Blank; });
    }
    const auto rest = dataReport.substr(reader.position());
    // Ignore the disks that a blank peer of another lineage reports. The peer discards that
    // knowledge when it joins this lineage.
    const auto disks = lineage == m_footing.lineage ? PeerGossip::remainderOf(rest) : BytesView();
    if (const auto heard = handleKnownDisks(peer, disks, position); !heard) {
        return heard.error();
    }
    if (m_guard->forkOf(peer)) {
        m_peers.byNode.erase(peer);
        applyReplacements({});
        return BytesView();
    }
    const auto replaced = m_gossip.handleUpdate(peer, rest);
    if (!replaced) {
        return replaced.error();
    }
    applyReplacements(*replaced);
    const bool beginsToWait = m_peers.of(peer) == nullptr && !position.isWhole();
    m_peers.byNode[peer] = std::move(position);
    advance();
    if (beginsToWait) {
        onReportChanged();
    }
    return rest;
}

Result<void> RejoinCoordinator::handleKnownDisks(NodeId peer, BytesView disks,
                                                 const node::Position& position)
{
    const auto hasNewBoots =
        m_guard->mergeKnownDisks(nameOf(peer), peer, disks, position.last != 0 || choosesReplica());
    if (!hasNewBoots) {
        return hasNewBoots.error();
    }
    if (*hasNewBoots) {
        storeBoots();
        onReportChanged();
    }
    return {};
}

/// Stores the known boots. Errors are ignored: a full disk has its own alarm, and retry() tries
/// again.
void RejoinCoordinator::storeBoots()
{
    if (!m_guard->isStored() && m_host->checkFiles()) {
        static_cast<void>(m_guard->store());
    }
}

void RejoinCoordinator::applyReplacements(const std::vector<NodeId>& replaced)
{
    auto distrusted = m_gossip.distrusted();
    for (const auto& member : m_membership->members) {
        if (m_guard->forkOf(member.id)) {
            distrusted[member.id] = Host::Distrust::Messages;
        }
    }
    m_host->setDistrustedPeers(std::move(distrusted));
    for (const auto peer : replaced) {
        m_host->peerReplaced(peer);
    }
    storeDiskUpdates();
    if (!replaced.empty()) {
        onReportChanged();
    }
}

/// Stores the news of replaced disks, and returns true if all of it is stored. Until then, this
/// node does not count as a witness of a replacement. A full disk has its own alarm.
bool RejoinCoordinator::storeDiskUpdates()
{
    const auto* disks = m_gossip.unstored();
    if (disks != nullptr && m_host->checkFiles()
        && saveDiskUpdates(*m_files, m_directory, *disks)) {
        m_gossip.markStored();
    }
    return m_gossip.unstored() == nullptr;
}

void RejoinCoordinator::retry()
{
    storeDiskUpdates();
    storeBoots();
    advance();
}

void RejoinCoordinator::advance()
{
    if (m_isNewSpare) {
        tryToBootNewSpare();
    } else if (!m_mayBoot) {
        tryToBoot();
    }
    const auto footing = m_footing.footing;
    const bool isOver = footing == node::Footing::Founder
        ? m_rescue->isFounded(m_host->node(), m_peers)
        : footing != node::Footing::Whole && m_hasCaughtUp;
    // Store the news of replaced disks before the rejoin ends. This node's old disk may have been a
    // witness of another member's replacement, and the new disk must take over that role.
    if (isOver && storeDiskUpdates() && storeFooting(node::Footing::Whole)) {
        m_host->endRejoin();
        m_log(LogLevel::Info,
              footing == node::Footing::Founder ? "the cluster has recovered its data"
                                                : "has caught up, and takes part");
        onReportChanged();
    }
}

void RejoinCoordinator::tryToBoot()
{
    m_peers.uninformed.clear();
    for (const auto& member : m_membership->members) {
        if (m_gossip.isUninformed(member.id)) {
            m_peers.uninformed.insert(member.id);
        }
    }
    m_opening = m_rejoin->open(m_host->node());
    const bool wasBlank = origin().blank;
    // A blank node stores its lineage, which is part of the footing, before it writes any data of
    // that lineage.
    if (!m_opening.waitsFor.empty() || (wasBlank && !storeFooting(node::Footing::CatchingUp))) {
        return;
    }
    if (wasBlank && m_footing.lineage != 0) {
        onLineage();
    }
    m_mayBoot = true;
    m_host->startAfter(m_opening.writes);
}

void RejoinCoordinator::tryToBootNewSpare()
{
    const bool knowsLineage = std::ranges::any_of(m_peers.byNode, [](const auto& each) {
        return each.second.footing != node::Footing::Blank;
    });
    if (!knowsLineage || !storeFooting(node::Footing::Whole)) {
        return;
    }
    if (m_footing.lineage != 0) {
        onLineage();
    }
    m_isNewSpare = false;
    m_mayBoot = true;
    m_host->startAfter({});
    onReportChanged();
}

/// Writes the footing, unless the node's files are gone. In that case the directory's path may
/// belong to another node by now.
Result<void> RejoinCoordinator::store(const FolderFooting& footing)
{
    return m_host == nullptr || m_host->checkFiles() ? saveFooting(*m_files, m_directory, footing)
                                                     : fail(m_host->whyFilesAreLost());
}

bool RejoinCoordinator::storeFooting(node::Footing footing)
{
    const auto kept = store({footing, m_footing.lineage, m_footing.without});
    m_storeError = kept ? "" : kept.error().text();
    if (kept) {
        m_footing.footing = footing;
    }
    return kept.has_value();
}

/// Also marks the directory as outdated. The mark is needed because a restarted node would no
/// longer know what it had committed.
void RejoinCoordinator::withdraw(const std::string& why)
{
    if (!m_whyWithdrawn.empty() || !m_host->checkFiles()) {
        return;
    }
    m_host->withdraw();
    m_withdrawalCause = why;
    m_whyWithdrawn =
        fmt::format("{}, so {}, and acknowledged writes may exist only here", why, twoHistories);
    m_log(LogLevel::Error, "stopped participating", {{"why", m_whyWithdrawn}});
    if (const auto marked = markOutdated(*m_files, m_directory, m_whyWithdrawn); !marked) {
        m_storeError = marked.error().text();
    }
}

std::string RejoinCoordinator::nameOf(NodeId node) const
{
    const auto& members = m_membership->members;
    const auto found = std::ranges::find(members, node, &MemberAddress::id);
    return found == members.end() ? fmt::format("node {}", node.value) : found->name;
}

std::string RejoinCoordinator::whyWaiting() const
{
    std::string peers;
    for (const auto peer : m_opening.waitsFor) {
        const auto* position = m_peers.of(peer);
        const bool isSelf = peer == m_host->self();
        const auto* state = isSelf ? "its data is lost"
            : position == nullptr  ? "not heard"
            : !position->hasData() ? "has lost its data too"
            : !position->isWhole() ? "has an older copy"
                                   : "runs";
        peers += fmt::format("{}{} ({})", peers.empty() ? "" : ", ", nameOf(peer), state);
    }
    const bool areSilent =
        !m_opening.why.empty() && std::ranges::none_of(m_opening.waitsFor, [&](NodeId peer) {
            return peer == m_host->self() || m_peers.of(peer) != nullptr;
        });
    return fmt::format(
        "waits for {}{}; {}", m_opening.why.empty() ? "the data of " : m_opening.why + ": ", peers,
        adviceFor(areSilent ? Diagnosis::PeersAreSilent : Diagnosis::PeersLackData, m_abilities));
}

void RejoinCoordinator::addPeerAlarms(NodeStatus& status) const
{
    for (const auto& member : m_membership->members) {
        if (std::ranges::contains(m_membership->roster.removed, member.id)) {
            continue;
        }
        const auto add = [&](const char* verb, const std::string& rest) {
            addCondition(status,
                         {.name = verb,
                          .peer = member.name,
                          .text = fmt::format("it {} {}{}", verb, member.name, rest)});
        };
        if (const auto refusal = m_guard->refusalOf(member.id); !refusal.empty()) {
            add("refuses", ": " + refusal);
        } else if (const auto fork = m_guard->forkOf(member.id)) {
            add("ignores",
                fmt::format(", which has worked with another copy of the data of {}, so {}: {}",
                            nameOf(fork), twoHistories,
                            adviceFor(Diagnosis::TwoHistories, m_abilities)));
        } else if (const auto why = m_gossip.whyIgnored(member.id); !why.empty()) {
            add("ignores", ", which " + why);
        }
    }
}

void RejoinCoordinator::addTo(NodeStatus& status) const
{
    const auto footing = m_footing.footing;
    if (m_host->isWithdrawn()) {
        status.role = "aside";
        status.leads = false;
    }
    if (const auto& why = m_host->whyFilesAreLost(); !why.empty()) {
        const bool hasKeys = status.comparison == comparesByHash && m_host->hasBooted();
        addCondition(
            status,
            {.name = trace::asideSymptom,
             .text = why + ", so it takes no more part"
                 + (hasKeys
                        ? "; if no other member has the data, do not stop it before 'lightcone-cli "
                          "snapshot CLUSTER FILE --from "
                            + nameOf(m_host->self()) + "' has saved the keys in its memory"
                        : "")});
        return;
    }
    if (!m_whyWithdrawn.empty()) {
        std::erase(status.alarms, m_withdrawalCause);
        std::erase_if(status.conditions,
                      [&](const auto& each) { return each.text == m_withdrawalCause; });
        addCondition(
            status,
            {.name = trace::asideSymptom,
             .text = m_whyWithdrawn
                 + ": it takes no more part; stop it, and run 'lightcone-node inspect' on it"});
    } else if (footing == node::Footing::Founder) {
        addCondition(status,
                     {.name = "founder",
                      .text = "the cluster starts again from its data: move the other members' "
                              "data directories away and keep them, run 'lightcone-node replace' "
                              "for those members, and start them"});
    } else if (footing != node::Footing::Whole && !m_isNewSpare) {
        addCondition(status,
                     {.name = "rejoining",
                      .text = fmt::format(
                          "it {}, and takes no part until it has caught up{}",
                          footing == node::Footing::Restored ? "has an older copy of its data"
                                                             : "was replaced",
                          m_opening.waitsFor.empty() ? "" : ": it " + whyWaiting())});
    }
    addPeerAlarms(status);
    if (!m_host->hasBooted()) {
        status.role = "waiting";
    }
    if (!m_storeError.empty()) {
        addCondition(status, {.name = "notKept", .text = m_storeError});
    }
}

} // namespace lightcone::real::cluster

#include "engine/real/cluster/host/disk_guard.h"

#include "engine/describe/described.h"
#include "engine/real/cluster/host/advice/advice.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::real::cluster {

namespace {

/// A greeting has at most 1,024 bytes, so it carries only the newest boots. The first report
/// carries all boots, and is sent before any message.
constexpr std::size_t bootsInGreeting = 16;

} // namespace

DiskGuard::DiskGuard(Filesystem& files, std::string directory, NodeId self, FolderAncestry stored,
                     Log log)
    : m_files(&files)
    , m_directory(std::move(directory))
    , m_self(self)
    , m_lineage(stored.lineage)
    , m_guard(self, std::move(stored.known))
    , m_log(std::move(log))
{
}

Result<std::unique_ptr<DiskGuard>> DiskGuard::open(Filesystem& files, const Storage& storage,
                                                   const node::Setup& setup,
                                                   const FolderFooting& footing, NodeId self,
                                                   std::uint64_t boot, Log log)
{
    auto stored = storedAncestry(files, storage.directory());
    if (!stored) {
        return stored.error();
    }
    auto records = PeerRecords::open(files, storage.directory());
    if (!records) {
        return records.error();
    }
    std::unique_ptr<DiskGuard> opened(
        new DiskGuard(files, storage.directory(), self, std::move(*stored), std::move(log)));
    opened->m_records = std::move(*records);
    opened->boot(storage, setup, footing.footing, boot);
    opened->joinLineage(footing.lineage);
    for (const auto peer : opened->peers()) {
        const auto& data = opened->m_records->recordOf(peer).data;
        opened->m_guard.updateRecordCount(peer, data.boot, data.durable);
    }
    if (const auto kept = opened->store(); !kept) {
        return kept.error();
    }
    return opened;
}

/// Records this boot in the guard. Booting a disk as readmitted makes all peers forget the disk's
/// other histories, so a restored disk is readmitted only if the protocol merges histories.
/// Otherwise, peers that have worked with different copies must keep ignoring each other until the
/// operator chooses a side.
void DiskGuard::boot(const Storage& storage, const node::Setup& setup, node::Footing footing,
                     std::uint64_t id)
{
    const auto disk = storage.folder().replaced;
    auto known = m_guard.knowledge();
    const bool isNewDisk = !known.contains(m_self) || known.at(m_self).back().disk != disk;
    const auto settlement = isNewDisk && footing == node::Footing::Restored
        ? repairAbilitiesOf(storage.protocol(), setup, m_self).forkResolution
        : ForkResolution::Merge;
    if (settlement != ForkResolution::Merge) {
        known.erase(m_self);
        // With ChooseLog, `unmark` accepts only a copy whose log has not advanced. Such a copy has
        // taken no data from the peers that it has met, so it forgets their ancestries too.
        m_guard = faults::disk_guard::AncestryGuard(m_self,
                                                    settlement == ForkResolution::ChooseLog
                                                        ? faults::disk_guard::KnownAncestries()
                                                        : std::move(known));
    }
    m_guard.boot(
        disk, {id, storage.durable()},
        footing == node::Footing::Founder
            || (footing == node::Footing::Restored && settlement == ForkResolution::Merge));
}

Bytes DiskGuard::newestBoots() const
{
    auto own = m_guard.ownAncestry();
    own.keepNewest(bootsInGreeting);
    return describe::toBytes(own);
}

Bytes DiskGuard::knownDisks(std::uint64_t durable)
{
    m_guard.updateRecordCount(m_self, m_guard.ownAncestry().boots.back().id, durable);
    return describe::toBytes(m_guard.knowledge());
}

std::string DiskGuard::checkPeer(const std::string& name, const Hello& hello)
{
    auto& peer = m_peers[hello.from];
    if (!peer.refusal.empty() && peer.refusedBoot == hello.belongs.boot) {
        return peer.refusal;
    }
    auto why = m_records->findConflict(name, hello);
    ByteReader reader(hello.ancestry);
    const auto theirs = describe::decode<faults::disk_guard::Ancestry>(reader);
    if (why.empty() && reader.ok() && theirs.isValid()) {
        why = m_guard.whyRefused(name, hello.from, theirs);
        why = why.empty() ? whyBehindItsCounts(name, hello, theirs) : why;
    }
    if (!why.empty()) {
        why = refusalFacts(why);
        refuse(name, peer, hello.belongs.boot, why);
    }
    return why;
}

/// Returns why the peer's disk is older than its stored counters, or an empty string if it is not.
/// This applies if the data directory has a peer's counters but not its ancestry.
/// The peer's next boot after that connection must have started with at least the counted
/// records, however often the peer has restarted since.
std::string DiskGuard::whyBehindItsCounts(const std::string& name, const Hello& hello,
                                          const faults::disk_guard::Ancestry& theirs) const
{
    if (m_guard.knowledge().contains(hello.from) || !std::ranges::contains(peers(), hello.from)) {
        return {};
    }
    const auto& known = m_records->recordOf(hello.from).data;
    const auto met = std::ranges::find(theirs.boots, known.boot, &faults::disk_guard::Boot::id);
    const auto next = met != theirs.boots.end() ? std::next(met)
        : theirs.dropped == 0                   ? theirs.boots.begin()
                                                : theirs.boots.end();
    if (next == theirs.boots.end()) {
        return {};
    }
    return faults::disk_guard::whyOutdated(
        name, faults::disk_guard::DiskCounters{{}, known.replaced, 0, known.boot, known.durable},
        faults::disk_guard::DiskCounters{{}, theirs.disk, 1, next->id, next->records});
}

void DiskGuard::refuse(const std::string& name, Peer& peer, std::uint64_t boot,
                       const std::string& why)
{
    peer.refusedBoot = boot;
    if (std::exchange(peer.refusal, why) != why) {
        m_log(LogLevel::Error, "refusing a peer",
              {{"peer", name}, {"why", why}, {"advice", adviceFor(Diagnosis::Refused)}});
    }
}

void DiskGuard::onPeerConnected(const std::string& name, const Hello& hello)
{
    m_peers[hello.from] = {hello.belongs.boot};
    if (const auto kept = m_records->recordPeer(hello); !kept) {
        m_log(LogLevel::Warning, "cannot store a peer's data report",
              {{"peer", name}, {"why", kept.error().text()}});
    }
}

bool DiskGuard::setPeerDurable(NodeId id, std::uint64_t durable)
{
    // Ignore errors: a full disk has its own alarm, and the peer's next report retries the write.
    static_cast<void>(m_records->setDurable(id, durable));
    auto& peer = m_peers[id];
    if (m_guard.updateRecordCount(id, peer.boot, durable) || peer.fork) {
        return false;
    }
    peer.fork = id;
    return true;
}

Result<bool> DiskGuard::mergeKnownDisks(const std::string& name, NodeId id, BytesView bytes,
                                        bool canDiverge)
{
    if (bytes.empty()) {
        return false;
    }
    ByteReader reader(bytes);
    const auto theirs = describe::decode<faults::disk_guard::KnownAncestries>(reader);
    if (!reader.ok() || !faults::disk_guard::isValid(theirs) || !theirs.contains(id)) {
        return fail("expected the boots of each known disk after the news, found invalid bytes");
    }
    auto& peer = m_peers[id];
    const auto heard = m_guard.merge(theirs);
    const auto before = std::exchange(peer.fork, heard.forked);
    if (!heard.forked) {
        m_isStored = m_isStored && !heard.hasNewBoots;
        return heard.hasNewBoots;
    }
    auto sender = theirs.at(id).back();
    if (auto why = refusalFacts(m_guard.whyRefused(name, id, sender)); !why.empty()) {
        // The boots in the peer's greeting may have shown no conflict. The peer then took the
        // Welcome as acceptance of its data, and no longer knows what it wrote without this node.
        sender.keepNewest(bootsInGreeting);
        if (canDiverge && m_guard.whyRefused(name, id, sender).empty()) {
            why += fmt::format("; it has been started many times since, so {}", twoHistories);
        }
        refuse(name, peer, peer.boot, why);
        return fail(why);
    }
    if (before != heard.forked) {
        m_log(LogLevel::Error,
              "ignoring a peer that has worked with another copy of a data directory",
              {{"peer", name}});
    }
    return false;
}

void DiskGuard::joinLineage(std::int64_t lineage)
{
    if (std::exchange(m_lineage, lineage) != lineage) {
        m_guard.forgetOthers();
        m_isStored = false;
    }
}

NodeId DiskGuard::forkOf(NodeId peer) const
{
    const auto found = m_peers.find(peer);
    return found == m_peers.end() ? NodeId{} : found->second.fork;
}

std::string DiskGuard::refusalOf(NodeId peer) const
{
    const auto found = m_peers.find(peer);
    return found == m_peers.end() ? std::string() : found->second.refusal;
}

Result<void> DiskGuard::store()
{
    auto kept = saveAncestry(*m_files, m_directory, {m_lineage, m_guard.knowledge()});
    m_isStored = kept.has_value();
    return kept;
}

} // namespace lightcone::real::cluster

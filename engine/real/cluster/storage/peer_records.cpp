#include "engine/real/cluster/storage/peer_records.h"

#include "engine/faults/disk_guard/ancestry.h"
#include "engine/real/cluster/clocks.h"
#include "engine/real/cluster/storage/log_format.h"

#include <algorithm>

namespace lightcone::real::cluster {

namespace {

constexpr const char* recordsName = "peers";

// A record fills a sector, which a disk writes completely or not at all.
constexpr std::size_t recordBytes = 512;

faults::disk_guard::DiskCounters countsOf(std::uint64_t incarnation, const SenderIdentity& data)
{
    return {data.folder, data.replaced, incarnation, data.boot, data.durable};
}

} // namespace

Result<std::unique_ptr<PeerRecords>> PeerRecords::open(Filesystem& files,
                                                       const std::string& directory)
{
    const auto path = directory + "/" + recordsName;
    const auto names = files.list(directory);
    if (!names) {
        return names.error();
    }
    const bool exists = std::ranges::find(*names, recordsName) != names->end();
    auto file = exists ? files.open(path) : files.create(path);
    if (!file) {
        return file.error();
    }
    std::unique_ptr<PeerRecords> records(new PeerRecords(std::move(*file)));
    if (!exists) {
        if (const auto synced = files.syncDirectory(directory); !synced) {
            return synced.error();
        }
        return records;
    }
    const auto bytes = files.read(path);
    if (!bytes) {
        return bytes.error();
    }
    for (std::size_t at = 0; at < bytes->size(); at += recordBytes) {
        if (auto record = decodePeerRecord(BytesView(*bytes).substr(at, recordBytes))) {
            records->m_records[record->peer] = std::move(*record);
        }
    }
    return records;
}

std::string PeerRecords::findConflict(const std::string& name, const Hello& hello) const
{
    const auto found = m_records.find(hello.from);
    const auto& now = hello.belongs;
    if (now.folder.size() > recordBytes / 2) {
        return "the id of its data directory is too long";
    }
    if (now.folder.empty() || found == m_records.end()) {
        return {};
    }
    return faults::disk_guard::whyOutdated(name,
                                           countsOf(found->second.incarnation, found->second.data),
                                           countsOf(hello.incarnation, now));
}

std::vector<NodeId> PeerRecords::peers() const
{
    std::vector<NodeId> all;
    for (const auto& [peer, record] : m_records) {
        all.push_back(peer);
    }
    return all;
}

Result<void> PeerRecords::recordPeer(const Hello& hello)
{
    if (hello.belongs.folder.empty()) {
        return {};
    }
    auto& record = m_records[hello.from];
    if (record.data.boot == hello.belongs.boot && record.data.folder == hello.belongs.folder) {
        return {};
    }
    record = {hello.from, hello.incarnation, hello.belongs};
    // The cluster id has no length limit, and the record must fit into its sector.
    record.data.clusterId.clear();
    const auto written = write(record);
    return written ? m_file->sync() : written;
}

Result<void> PeerRecords::setDurable(NodeId peer, std::uint64_t durable)
{
    const auto found = m_records.find(peer);
    if (found == m_records.end()) {
        return {};
    }
    auto& sector = m_sectors[peer];
    const auto now = steadyNow();
    if (durable > found->second.data.durable) {
        found->second.data.durable = durable;
        sector.isBehind = true;
        if (now - sector.written < betweenDurableUpdates) {
            return {};
        }
    }
    if (!sector.isBehind) {
        return {};
    }
    auto written = write(found->second);
    sector = {now, !written};
    return written;
}

Result<void> PeerRecords::write(const PeerRecord& record)
{
    auto bytes = encodePeerRecord(record);
    bytes.resize(recordBytes, '\0');
    return m_file->writeAt(record.peer.value * recordBytes, bytes);
}

} // namespace lightcone::real::cluster

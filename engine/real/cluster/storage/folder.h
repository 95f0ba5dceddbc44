#pragma once

#include "engine/core/error.h"
#include "engine/faults/disk_guard/guard.h"
#include "engine/node/rescue.h"
#include "engine/real/cluster/storage/filesystem.h"
#include "engine/real/cluster/wire/messages.h"

#include <boost/describe.hpp>

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

/// The identity of a data directory. The identity has a separate file, because earlier builds
/// compare the whole Owner record in their checkpoints, so that record cannot be extended.
namespace lightcone::real::cluster {

struct FolderIdentity
{
    /// The cluster id that `init` generated, and the key fingerprints of the cluster's certificate
    /// authorities (several while an authority is being replaced). A directory belongs to a cluster
    /// if the two have at least one entry in common.
    std::vector<std::string> clusters{};
    std::string folder{}; ///< a random id, generated when the directory was created
    /// When an operator declared this directory the replacement of a lost one, in nanoseconds since
    /// the Unix epoch; 0 if never.
    std::int64_t replaced = 0;
    std::string outdated{}; ///< why a peer has rejected this data; empty if no peer has
    friend bool operator==(const FolderIdentity&, const FolderIdentity&) = default;
};
BOOST_DESCRIBE_STRUCT(FolderIdentity, (), (clusters, folder, replaced, outdated))

/// FolderIdentity::outdated contains this phrase if the directory has log entries that its peers
/// never had. Such a log only appears to match the peers' logs, so the directory cannot be
/// readmitted.
constexpr std::string_view twoHistories = "there are two histories";

/// The position at which the node's log ended when the node began to run without this peer.
struct WithoutPeer
{
    NodeId peer{};
    std::uint64_t lastEpoch = 0;
    std::uint64_t last = 0;
};
BOOST_DESCRIBE_STRUCT(WithoutPeer, (), (peer, lastEpoch, last))

/// Records how far the data in a directory can be trusted. Earlier builds ignore this file.
struct FolderFooting
{
    node::Footing footing = node::Footing::Whole;

    /// When the cluster was last recovered from a single surviving node, in nanoseconds since the
    /// Unix epoch; 0 if never. Data from different lineages must never be mixed.
    std::int64_t lineage = 0;

    /// The peers that have not accepted this data since a boot in which other peers accepted it.
    std::vector<WithoutPeer> without{};
};
BOOST_DESCRIBE_STRUCT(FolderFooting, (), (footing, lineage, without))

/// Reads the directory's footing. Returns nullopt if the directory has none.
Result<std::optional<FolderFooting>> storedFooting(Filesystem&, const std::string& directory);
Result<void> saveFooting(Filesystem&, const std::string& directory, const FolderFooting&);

/// The configured members of the cluster that the data belongs to. Earlier builds ignore this file.
struct FolderMembers
{
    std::vector<MemberAddress> members{}; ///< with their addresses at the last boot
    std::vector<NodeId> voters{}; ///< the members that form the initial quorums, if any
    friend bool operator==(const FolderMembers&, const FolderMembers&) = default;
};
BOOST_DESCRIBE_STRUCT(FolderMembers, (), (members, voters))

/// Reads the directory's fixed members. Returns nullopt if the directory has none.
Result<std::optional<FolderMembers>> storedMembers(Filesystem&, const std::string& directory);

/// Stores the members durably, unless the same members are already stored.
Result<void> saveMembers(Filesystem&, const std::string& directory, const FolderMembers&);

/// The protocol parameters that the data was written with. Earlier builds ignore this file.
struct FolderParameters
{
    std::vector<node::FixedParameter> fixed{};
};
BOOST_DESCRIBE_STRUCT(FolderParameters, (), (fixed))

/// Reads the directory's fixed parameters. The result is empty if the directory has none.
Result<FolderParameters> storedParameters(Filesystem&, const std::string& directory);
Result<void> saveParameters(Filesystem&, const std::string& directory, const FolderParameters&);

/// What a node knows about replaced and restored disks in its cluster. Earlier builds ignore this
/// file.
struct FolderNews
{
    /// Each member's latest FolderIdentity::replaced, for the members where that is not 0.
    std::map<NodeId, std::int64_t> replaced{};
    /// The peers that understood reports of replaced disks when the node last heard from them.
    std::set<NodeId> listeners{};
    friend bool operator==(const FolderNews&, const FolderNews&) = default;
};
BOOST_DESCRIBE_STRUCT(FolderNews, (), (replaced, listeners))

/// Reads the stored list of replaced disks. The result is empty if the directory has none.
Result<FolderNews> storedDiskUpdates(Filesystem&, const std::string& directory);
Result<void> saveDiskUpdates(Filesystem&, const std::string& directory, const FolderNews&);

/// The boots that a node knows of, for all disks including its own. Earlier builds ignore this
/// file.
struct FolderAncestry
{
    std::int64_t lineage = 0; ///< FolderFooting::lineage when the node learned of these boots
    faults::disk_guard::KnownAncestries known{};
};
BOOST_DESCRIBE_STRUCT(FolderAncestry, (), (lineage, known))

/// Reads the stored boots. The result is empty if the directory has none.
Result<FolderAncestry> storedAncestry(Filesystem&, const std::string& directory);
Result<void> saveAncestry(Filesystem&, const std::string& directory, const FolderAncestry&);

/// Returns true if the directory is missing, or if neither a node nor an operator has initialised
/// it.
bool isUnused(Filesystem&, const std::string& directory);

/// Reads the directory's identity, even if the directory is marked as outdated. Generates a new
/// identity if the directory has none.
Result<FolderIdentity> storedIdentity(Filesystem&, const std::string& directory);

/// Returns a random 128-bit id in hexadecimal.
std::string randomHexId();

/// Reads the directory's identity, or generates a new one if the directory has none. Writes
/// nothing. Fails if the directory belongs to another cluster. A cluster without any id matches
/// every directory.
Result<FolderIdentity> identityOf(Filesystem&, const std::string& directory,
                                  const std::vector<std::string>& clusters);

/// Stores the identity durably, unless the same identity is already stored.
Result<void> saveIdentity(Filesystem&, const std::string& directory, const FolderIdentity&);

/// Marks the directory as outdated, which prevents further boots from it. The mark is needed
/// because the peer that detected the problem may be down at the next boot.
Result<void> markOutdated(Filesystem&, const std::string& directory, const std::string& why);

/// Prepares an empty directory for a node that replaces a member which has lost its data. `now`
/// becomes FolderIdentity::replaced.
Result<void> beginReplacement(Filesystem&, const std::string& directory, std::int64_t now);

/// Prepares an empty directory for a node that starts a new cluster together with its peers.
Result<void> prepareForNewCluster(Filesystem&, const std::string& directory);

/// Clears the directory's outdated mark, so that the peers accept the directory again. The
/// directory must be locked.
Result<void> readmit(Filesystem&, const std::string& directory, const FolderFooting&,
                     std::int64_t now);

} // namespace lightcone::real::cluster

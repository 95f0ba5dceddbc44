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

/// The identity of a data directory. It has its own file, because earlier builds compare the owner
/// in their checkpoints as a whole.
namespace lightcone::real::cluster {

struct FolderIdentity
{
    /// The id that `init` drew for the cluster, and the fingerprints of its authorities' keys. A
    /// cluster can have several while its authority is being replaced; one in common is enough.
    std::vector<std::string> clusters{};
    std::string folder{}; ///< drawn at random when the directory was new
    std::int64_t replaced = 0; ///< when an operator let it replace a lost one, in nanoseconds since
                               ///< the Unix epoch; 0: never
    std::string outdated{}; ///< why a peer has refused this data; empty: none has
    friend bool operator==(const FolderIdentity&, const FolderIdentity&) = default;
};
BOOST_DESCRIBE_STRUCT(FolderIdentity, (), (clusters, folder, replaced, outdated))

/// Stands in the mark of a directory that has entries which its peers never had. Its log only
/// seems to match theirs, so the mark cannot be lifted.
constexpr std::string_view twoHistories = "there are two histories";

/// Where the log ended when the node began to work without a peer.
struct WithoutPeer
{
    NodeId peer{};
    std::uint64_t lastEpoch = 0;
    std::uint64_t last = 0;
};
BOOST_DESCRIBE_STRUCT(WithoutPeer, (), (peer, lastEpoch, last))

/// How far the data can be trusted. Earlier builds ignore its file.
struct FolderFooting
{
    node::Footing footing = node::Footing::Whole;

    /// When the cluster was last started again from one survivor, in nanoseconds since the Unix
    /// epoch; 0: never. Data of different lineages must never meet.
    std::int64_t lineage = 0;

    /// The peers that have not accepted this data since a boot in which others did.
    std::vector<WithoutPeer> without{};
};
BOOST_DESCRIBE_STRUCT(FolderFooting, (), (footing, lineage, without))

/// Nothing if the directory has none.
Result<std::optional<FolderFooting>> storedFooting(Filesystem&, const std::string& directory);
Result<void> saveFooting(Filesystem&, const std::string& directory, const FolderFooting&);

/// The members of the configuration that the data belongs to. Earlier builds ignore its file.
struct FolderMembers
{
    std::vector<MemberAddress> members{}; ///< with their addresses at the last boot
    std::vector<NodeId> voters{}; ///< those that form the first quorums, if the protocol has any
    friend bool operator==(const FolderMembers&, const FolderMembers&) = default;
};
BOOST_DESCRIBE_STRUCT(FolderMembers, (), (members, voters))

/// Nothing if the directory has none.
Result<std::optional<FolderMembers>> storedMembers(Filesystem&, const std::string& directory);

/// Makes them durable, unless they are there already.
Result<void> saveMembers(Filesystem&, const std::string& directory, const FolderMembers&);

/// The parameters that the data was written with. Earlier builds ignore its file.
struct FolderParameters
{
    std::vector<node::FixedParameter> fixed{};
};
BOOST_DESCRIBE_STRUCT(FolderParameters, (), (fixed))

/// Empty if the directory has none.
Result<FolderParameters> storedParameters(Filesystem&, const std::string& directory);
Result<void> saveParameters(Filesystem&, const std::string& directory, const FolderParameters&);

/// What a node knows of replaced and restored disks in its cluster. Earlier builds ignore its file.
struct FolderNews
{
    std::map<NodeId, std::int64_t> replaced{}; ///< the latest FolderIdentity::replaced, if not 0
    std::set<NodeId> listeners{}; ///< the peers that understood such news when they were last heard
    friend bool operator==(const FolderNews&, const FolderNews&) = default;
};
BOOST_DESCRIBE_STRUCT(FolderNews, (), (replaced, listeners))

/// Empty if the directory has none.
Result<FolderNews> storedDiskUpdates(Filesystem&, const std::string& directory);
Result<void> saveDiskUpdates(Filesystem&, const std::string& directory, const FolderNews&);

/// What a node knows of the boots of all disks, its own included. Earlier builds ignore its file.
struct FolderAncestry
{
    std::int64_t lineage = 0; ///< FolderFooting::lineage, when it learned that
    faults::disk_guard::KnownAncestries known{};
};
BOOST_DESCRIBE_STRUCT(FolderAncestry, (), (lineage, known))

/// Empty if the directory has none.
Result<FolderAncestry> storedAncestry(Filesystem&, const std::string& directory);
Result<void> saveAncestry(Filesystem&, const std::string& directory, const FolderAncestry&);

/// Whether the directory is missing, or neither a node nor an operator has prepared it.
bool isUnused(Filesystem&, const std::string& directory);

/// Also that of a marked directory. Generates a new one if the directory has none.
Result<FolderIdentity> storedIdentity(Filesystem&, const std::string& directory);

/// A random id of 128 bits, in hexadecimal digits.
std::string randomHexId();

/// Reads the identity and writes nothing. Generates a new one if the directory has none. Fails if
/// the directory belongs to another cluster. A cluster without any id matches every directory.
Result<FolderIdentity> identityOf(Filesystem&, const std::string& directory,
                                  const std::vector<std::string>& clusters);

/// Makes the identity durable, unless it is there already.
Result<void> saveIdentity(Filesystem&, const std::string& directory, const FolderIdentity&);

/// Prevents further boots on this directory. The peer that knows better may be down at the next
/// one.
Result<void> markOutdated(Filesystem&, const std::string& directory, const std::string& why);

/// Prepares an empty directory whose node replaces a member that has lost its data. `now` is
/// FolderIdentity::replaced.
Result<void> beginReplacement(Filesystem&, const std::string& directory, std::int64_t now);

/// Prepares an empty directory whose node founds a new cluster with its peers.
Result<void> prepareForNewCluster(Filesystem&, const std::string& directory);

/// Lifts the mark, and lets the peers accept the directory once more. It must be locked.
Result<void> readmit(Filesystem&, const std::string& directory, const FolderFooting&,
                     std::int64_t now);

} // namespace lightcone::real::cluster

#pragma once

#include "engine/real/cluster/transport/certificates.h"
#include "engine/real/cluster/wire/messages.h"

#include <cstdint>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::real::cluster {

/// The usual distance between a node's peer port and its control port.
constexpr std::uint16_t controlOffset = 100;

/// The directory that `lightcone-node init` writes: a folder for each node and each kind of user.
/// Existing files are never overwritten.
struct ClusterFolders
{
    std::filesystem::path root{};
    std::string cluster{};
    std::string clusterId{};
    std::string protocol{};
    std::vector<std::pair<std::string, std::string>> parameters{};
    bool allowFaults = false;
    std::vector<MemberAddress> members{};
    Credentials authority{}; ///< empty: no TLS
    std::string token{};

    [[nodiscard]] Result<void> writeAuthority() const;
    [[nodiscard]] Result<void> writeNode(const MemberAddress&) const;
    [[nodiscard]] Result<void> writeUser(Role, std::string_view rights) const;
};

/// Creates a folder that only its owner may open.
Result<void> makePrivateFolder(const std::filesystem::path&);

Result<Credentials> readAuthority(const std::filesystem::path& root);

/// Adds a member to each user's cluster.toml that does not name it yet.
Result<void> addMemberToUserFiles(const std::filesystem::path& root, const MemberAddress&);

/// Renews the authority's certificate and that of each folder. Returns the files that it replaced.
/// It changes nothing unless all of them can be renewed.
Result<std::vector<std::string>> renewCertificates(const std::filesystem::path& root,
                                                   const Validity&);

} // namespace lightcone::real::cluster

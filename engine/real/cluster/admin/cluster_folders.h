#pragma once

#include "engine/real/cluster/transport/certificates.h"
#include "engine/real/cluster/wire/messages.h"

#include <cstdint>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::real::cluster {

/// The usual offset from a node's peer port to its control port.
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
    Credentials authority{}; ///< empty if the cluster does not use TLS
    std::string token{};

    [[nodiscard]] Result<void> writeAuthority() const;
    [[nodiscard]] Result<void> writeNode(const MemberAddress&) const;
    [[nodiscard]] Result<void> writeUser(Role, std::string_view rights) const;
};

/// Creates a folder that only its owner may open.
Result<void> makePrivateFolder(const std::filesystem::path&);

Result<Credentials> readAuthority(const std::filesystem::path& root);

/// Adds the member to each user's cluster.toml that does not list it yet.
Result<void> addMemberToUserFiles(const std::filesystem::path& root, const MemberAddress&);

/// Renews the CA certificate and the certificate in each folder, and returns the replaced files.
/// Changes nothing unless all certificates can be renewed.
Result<std::vector<std::string>> renewCertificates(const std::filesystem::path& root,
                                                   const Validity&);

} // namespace lightcone::real::cluster

#pragma once

#include "engine/core/error.h"
#include "engine/real/cluster/admin/toml_reader.h"
#include "engine/real/cluster/transport/operator_token.h"
#include "engine/real/cluster/transport/tls.h"
#include "engine/real/cluster/wire/messages.h"

#include <string>
#include <vector>

/// A cluster file, as `lightcone-node init` writes it for clients and explorers: the nodes'
/// addresses and the credentials to use. The manual lists the keys.
namespace lightcone::real::cluster {

struct ClusterFile
{
    std::string cluster{};
    std::string clusterId{}; ///< empty if the cluster has no id
    std::string protocol{};
    std::vector<MemberAddress> members{}; ///< members without an id are numbered from 1
    TlsFiles tls{}; ///< relative paths are resolved against the file's folder
    std::string token{}; ///< the content of the token file
};

Result<ClusterFile> readClusterFile(const std::string& path);

// These read the sections that node files and cluster files have in common.
Result<std::vector<MemberAddress>> readMembers(TomlTable& root);
Result<TlsFiles> readTlsFiles(TomlTable& root, const TomlFile& file);

} // namespace lightcone::real::cluster

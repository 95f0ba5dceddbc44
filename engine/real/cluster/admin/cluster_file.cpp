#include "engine/real/cluster/admin/cluster_file.h"

#include "engine/real/cluster/wire/address.h"

#include <algorithm>
#include <utility>

namespace lightcone::real::cluster {

namespace {

/// Wraps a string in a successful Result. An implicit conversion would be ambiguous, because a
/// string also converts to Error.
Result<std::string> found(std::string text)
{
    return {boost::system::in_place_value, std::move(text)};
}

Result<std::string> addressIn(TomlTable& table, std::string_view key)
{
    auto text = table.text(key);
    if (!text) {
        return text.error();
    }
    if (!*text) {
        return found({});
    }
    if (auto address = parseAddress((*text)->value); !address) {
        return table.error(**text, std::string(key) + ": " + address.error().message);
    }
    return found((*text)->value);
}

} // namespace

Result<std::vector<MemberAddress>> readMembers(TomlTable& root)
{
    auto tables = root.tables("member");
    if (!tables) {
        return tables.error();
    }
    std::vector<MemberAddress> members;
    for (auto& table : *tables) {
        MemberAddress member;
        member.id = NodeId(static_cast<std::uint32_t>(members.size() + 1));
        auto name = table.text("name");
        if (!name) {
            return name.error();
        }
        if (!*name || (*name)->value.empty()) {
            return table.error("a member needs a name: name = \"n1\"");
        }
        member.name = (*name)->value;
        if (std::ranges::find(members, member.name, &MemberAddress::name) != members.end()) {
            return table.error(**name, "duplicate member name '" + member.name + "'");
        }
        auto peer = addressIn(table, "peer");
        auto control = addressIn(table, "control");
        if (!peer || !control) {
            return peer ? control.error() : peer.error();
        }
        member.peer = *peer;
        member.control = *control;
        if (member.peer.empty() && member.control.empty()) {
            return table.error("member '" + member.name
                               + "' needs an address: peer = \"127.0.0.1:7101\"");
        }
        if (auto finished = table.rejectUnknownKeys(); !finished) {
            return finished.error();
        }
        members.push_back(std::move(member));
    }
    return members;
}

Result<TlsFiles> readTlsFiles(TomlTable& root, const TomlFile& file)
{
    auto table = root.table("tls");
    if (!table) {
        return table.error();
    }
    TlsFiles files;
    for (const auto& [key, into] :
         {std::pair("authority", &files.authority), std::pair("certificate", &files.certificate),
          std::pair("key", &files.key)}) {
        auto text = table->text(key);
        if (!text) {
            return text.error();
        }
        if (*text) {
            *into = file.pathOf((*text)->value);
        }
    }
    const bool any = !files.authority.empty() || !files.certificate.empty() || !files.key.empty();
    if (any && (files.authority.empty() || files.certificate.empty() || files.key.empty())) {
        return table->error("[tls] needs authority, certificate and key together");
    }
    if (auto finished = table->rejectUnknownKeys(); !finished) {
        return finished.error();
    }
    return files;
}

Result<ClusterFile> readClusterFile(const std::string& path)
{
    auto file = TomlFile::read(path);
    if (!file) {
        return file.error();
    }
    auto root = file->root();
    ClusterFile out;
    for (const auto& [key, into] :
         {std::pair("cluster", &out.cluster), std::pair("cluster_id", &out.clusterId),
          std::pair("protocol", &out.protocol)}) {
        auto text = root.text(key);
        if (!text) {
            return text.error();
        }
        if (*text) {
            *into = (*text)->value;
        }
    }
    auto token = root.text("token_file");
    if (!token) {
        return token.error();
    }
    if (*token) {
        auto read = readTokenFile(file->pathOf((*token)->value));
        if (!read) {
            return read.error();
        }
        out.token = std::move(*read);
    }
    auto members = readMembers(root);
    if (!members) {
        return members.error();
    }
    out.members = std::move(*members);
    if (out.members.empty()) {
        return root.error("expected the cluster's nodes, each as a [[member]]");
    }
    auto tls = readTlsFiles(root, *file);
    if (!tls) {
        return tls.error();
    }
    out.tls = std::move(*tls);
    if (auto finished = root.rejectUnknownKeys(); !finished) {
        return finished.error();
    }
    return out;
}

} // namespace lightcone::real::cluster

#include "engine/real/cluster/admin/cluster_folders.h"

#include "engine/core/output_file.h"
#include "engine/describe/described.h"
#include "engine/describe/text.h"
#include "engine/real/cluster/admin/cluster_file.h"
#include "engine/real/cluster/storage/filesystem.h"
#include "engine/real/cluster/wire/address.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <fmt/format.h>
#include <tuple>
#include <unistd.h>

namespace lightcone::real::cluster {

namespace {

namespace fs = std::filesystem;

/// Returns the text as a quoted and escaped TOML string.
std::string tomlText(std::string_view text)
{
    std::string out = "\"";
    for (const char c : text) {
        if (c == '"' || c == '\\') {
            out += '\\';
            out += c;
        } else if (static_cast<unsigned char>(c) < 0x20) {
            out += fmt::format("\\u{:04x}", static_cast<unsigned>(c));
        } else {
            out += c;
        }
    }
    return out + '"';
}

enum class Secrecy : unsigned char { Open, Secret };

Result<void> writeNew(const fs::path& path, const std::string& text, Secrecy secrecy)
{
    const auto failed = [&](const char* what) {
        return Error{std::string(what) + ": " + std::strerror(errno), path.string()};
    };
    // Create the file with restricted access before writing to it.
    const int file = ::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC,
                            secrecy == Secrecy::Secret ? 0600 : 0644);
    if (file < 0) {
        return failed("cannot create the file");
    }
    std::string_view rest = text;
    while (!rest.empty()) {
        const auto written = ::write(file, rest.data(), rest.size());
        if (written < 0) {
            const auto error = failed("cannot write the file");
            ::close(file);
            return error;
        }
        rest.remove_prefix(static_cast<std::size_t>(written));
    }
    const bool synced = ::fsync(file) == 0;
    if (::close(file) != 0 || !synced) {
        return failed("cannot write the file");
    }
    return {};
}

/// Writes the subject's credentials into its folder: a new certificate, or a copy of the token if
/// the cluster has no CA.
Result<void> writeProof(const ClusterFolders& all, const CertificateSubject& certificateSubject)
{
    const auto folder = all.root / certificateSubject.name;
    if (auto made = makePrivateFolder(folder); !made) {
        return made;
    }
    if (all.authority.key.empty()) {
        return all.token.empty() ? Result<void>()
                                 : writeNew(folder / "token", all.token + "\n", Secrecy::Secret);
    }
    const auto credentials = issueCertificate(all.authority, certificateSubject);
    if (!credentials) {
        return credentials.error();
    }
    for (const auto& [name, text, secrecy] :
         {std::tuple("authority.pem", &all.authority.certificate, Secrecy::Open),
          std::tuple("certificate.pem", &credentials->certificate, Secrecy::Open),
          std::tuple("key.pem", &credentials->key, Secrecy::Secret)}) {
        if (auto written = writeNew(folder / name, *text, secrecy); !written) {
            return written;
        }
    }
    return {};
}

std::string clusterLines(const ClusterFolders& all)
{
    const auto id = all.clusterId.empty() ? "" : "cluster_id = " + tomlText(all.clusterId) + "\n";
    return fmt::format("cluster = {}\n{}protocol = {}\n", tomlText(all.cluster), id,
                       tomlText(all.protocol));
}

std::string proofLines(const ClusterFolders& all)
{
    if (all.authority.key.empty()) {
        return all.token.empty() ? "" : "token_file = \"token\"\n";
    }
    return "\n[tls]\nauthority = \"authority.pem\"\ncertificate = \"certificate.pem\"\n"
           "key = \"key.pem\"\n";
}

std::string memberLines(const std::vector<MemberAddress>& members)
{
    std::string text;
    for (const auto& member : members) {
        text += fmt::format("\n[[member]]\nname = {}\npeer = {}\n", tomlText(member.name),
                            tomlText(member.peer));
        text += member.control.empty() ? "" : "control = " + tomlText(member.control) + "\n";
    }
    return text;
}

/// Returns the sorted paths of all files with this name in the direct subfolders of `root`.
std::vector<fs::path> filesNamed(const fs::path& root, const char* name)
{
    std::vector<fs::path> found;
    std::error_code ignored;
    for (const auto& folder : fs::directory_iterator(root, ignored)) {
        if (fs::exists(folder.path() / name, ignored)) {
            found.push_back(folder.path() / name);
        }
    }
    std::ranges::sort(found);
    return found;
}

} // namespace

Result<void> makePrivateFolder(const fs::path& path)
{
    std::error_code error;
    fs::create_directories(path, error);
    if (!error) {
        fs::permissions(path, fs::perms::owner_all, error);
    }
    if (error) {
        return Error{"cannot create the directory: " + error.message(), path.string()};
    }
    return {};
}

Result<void> ClusterFolders::writeAuthority() const
{
    const auto folder = root / "authority";
    if (auto made = makePrivateFolder(folder); !made) {
        return made;
    }
    const auto written = writeNew(folder / "authority.pem", authority.certificate, Secrecy::Open);
    return written ? writeNew(folder / "authority.key", authority.key, Secrecy::Secret) : written;
}

Result<void> ClusterFolders::writeNode(const MemberAddress& member) const
{
    const auto address = parseAddress(member.peer);
    if (!address) {
        return address.error();
    }
    if (auto done =
            writeProof(*this, {member.name, Role::Peer, cluster, {address->host}, clusterId});
        !done) {
        return done;
    }
    const auto file = root / member.name / "node.toml";
    auto text = fmt::format("# Node {} of cluster {}. Start it with: lightcone-node --config {}\n",
                            member.name, cluster, file.string());
    text += clusterLines(*this);
    text += fmt::format("id = {}\ndata = \"data\"\nallow_faults = {}\n", tomlText(member.name),
                        allowFaults);
    text += proofLines(*this) + "\n[parameters]\n";
    for (const auto& [name, value] : parameters) {
        text += fmt::format("{} = {}\n", name, tomlText(value));
    }
    return writeNew(file, text + memberLines(members), Secrecy::Open);
}

Result<void> ClusterFolders::writeUser(Role role, std::string_view rights) const
{
    const auto name = describe::nameOf(role);
    if (auto done = writeProof(*this, {name, role, cluster, {}, clusterId}); !done) {
        return done;
    }
    const auto text =
        fmt::format("# Connection settings of cluster {}, for a user who {}.\n", cluster, rights)
        + clusterLines(*this) + proofLines(*this) + memberLines(members);
    return writeNew(root / name / "cluster.toml", text, Secrecy::Open);
}

Result<Credentials> readAuthority(const fs::path& root)
{
    const auto certificate = posixFilesystem().read(root / "authority" / "authority.pem");
    const auto key = posixFilesystem().read(root / "authority" / "authority.key");
    if (!certificate || !key) {
        return fail("expected the directory that 'lightcone-node init' wrote, with its authority: "
                    + (key ? certificate : key).error().message);
    }
    return Credentials{*certificate, *key};
}

Result<void> addMemberToUserFiles(const fs::path& root, const MemberAddress& member)
{
    for (const auto& path : filesNamed(root, "cluster.toml")) {
        const auto file = readClusterFile(path);
        const auto text = posixFilesystem().read(path);
        if (!file || !text) {
            return file ? text.error() : file.error();
        }
        if (std::ranges::contains(file->members, member.name, &MemberAddress::name)) {
            continue;
        }
        if (auto written = writeFile(path, *text + memberLines({member})); !written) {
            return written;
        }
    }
    return {};
}

Result<std::vector<std::string>> renewCertificates(const fs::path& root, const Validity& validity)
{
    const auto authority = readAuthority(root);
    if (!authority) {
        return authority.error();
    }
    std::vector<std::string> paths;
    std::vector<std::string> texts;
    for (const auto* name : {"authority.pem", "certificate.pem"}) {
        for (const auto& path : filesNamed(root, name)) {
            const auto old = posixFilesystem().read(path);
            if (!old) {
                return old.error();
            }
            if (old->find("-----BEGIN") != old->rfind("-----BEGIN")) {
                return Error{"expected one certificate, found several", path};
            }
            const auto renewed = renewCertificate(*authority, {*old, {}}, validity);
            if (!renewed) {
                return Error{renewed.error().message, path};
            }
            paths.push_back(path);
            texts.push_back(renewed->certificate);
        }
    }
    for (std::size_t i = 0; i < paths.size(); ++i) {
        if (const auto written = writeFile(paths[i], texts[i]); !written) {
            return written.error();
        }
    }
    return paths;
}

} // namespace lightcone::real::cluster

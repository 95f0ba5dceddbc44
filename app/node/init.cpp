#include "app/node/init.h"

#include "app/node/settings.h"
#include "engine/cluster/admin/cluster_folders.h"
#include "engine/cluster/storage/folder.h"
#include "engine/cluster/transport/certificates.h"
#include "engine/describe/described.h"
#include "engine/node/parameters.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <fmt/format.h>
#include <openssl/rand.h>

namespace lightcone::node_program {

namespace {

namespace fs = std::filesystem;

using cluster::controlOffset;

std::string newToken()
{
    std::array<unsigned char, 24> bytes{};
    RAND_bytes(bytes.data(), static_cast<int>(bytes.size()));
    std::string out;
    for (const auto byte : bytes) {
        out += fmt::format("{:02x}", byte);
    }
    return out;
}

/// Writes the files of one cluster.
class Maker
{
public:
    Maker(const NewCluster& wanted, const node::Card& card, const node::Setup& setup)
        : m_wanted(wanted)
        , m_setup(setup)
        , m_root(wanted.directory)
        , m_folders{m_root, wanted.name, wanted.id, card.id, wanted.parameters, wanted.allowFaults}
    {
    }

    Result<std::vector<std::string>> make()
    {
        if (auto free = checkFree(); !free) {
            return free.error();
        }
        if (auto placed = placeMembers(); !placed) {
            return placed.error();
        }
        if (auto begun = m_wanted.tls ? makeAuthority() : makeToken(); !begun) {
            return begun.error();
        }
        for (const auto& member : m_folders.members) {
            if (auto made = makeNode(member); !made) {
                return made.error();
            }
        }
        for (const auto role :
             {cluster::Role::Client, cluster::Role::Observer, cluster::Role::Operator}) {
            if (!m_wanted.tls && role != cluster::Role::Operator) {
                continue; // without certificates all of them would be identical
            }
            if (auto made = makeVisitor(role); !made) {
                return made.error();
            }
        }
        return m_said;
    }

private:
    Result<void> checkFree()
    {
        std::error_code error;
        if (fs::exists(m_root, error) && !fs::is_empty(m_root, error)) {
            auto found = fail("expected a new or an empty directory");
            found.file = m_root.string();
            return found;
        }
        return cluster::makePrivateFolder(m_root);
    }

    Result<void> placeMembers()
    {
        const auto count = m_setup.members.size();
        constexpr std::size_t highestPort = 65535;
        if (m_wanted.basePort + controlOffset + count > highestPort
            || (m_wanted.basePort == 0 || count > controlOffset)) {
            return fail("expected a base port from 1 on that leaves room for "
                        + std::to_string(count) + " nodes below 65536, found "
                        + std::to_string(m_wanted.basePort));
        }
        for (std::size_t i = 0; i < count; ++i) {
            const auto& member = m_setup.members[i];
            const auto host = m_wanted.hosts.empty()
                ? std::string("127.0.0.1")
                : m_wanted.hosts[std::min(i, m_wanted.hosts.size() - 1)];
            const auto port = static_cast<std::uint16_t>(m_wanted.basePort + i + 1);
            const cluster::Address peer{host, port};
            const cluster::Address control{host, static_cast<std::uint16_t>(port + controlOffset)};
            for (const auto& address : {peer, control}) {
                if (auto read = cluster::parseAddress(address.text()); !read) {
                    return read.error();
                }
            }
            if (!m_wanted.tls && !cluster::isLoopback(peer)) {
                return fail("without TLS a cluster must stay on this machine: '" + host
                            + "' is not a loopback address");
            }
            m_folders.members.push_back(
                {member.id, member.name, peer.text(), control.text(), member.takesRequests});
        }
        return {};
    }

    Result<void> makeAuthority()
    {
        auto authority = cluster::makeAuthority(m_wanted.name);
        if (!authority) {
            return authority.error();
        }
        m_folders.authority = std::move(*authority);
        say("authority", "the key that signs certificates: keep it offline");
        return m_folders.writeAuthority();
    }

    Result<void> makeToken()
    {
        m_folders.token = newToken();
        return {};
    }

    Result<void> makeNode(const cluster::MemberAddress& member)
    {
        say(member.name, fmt::format("peer port {}, control port {}", member.peer, member.control));
        return m_folders.writeNode(member);
    }

    Result<void> makeVisitor(cluster::Role role)
    {
        const auto* what = role == cluster::Role::Client ? "may ask"
            : role == cluster::Role::Observer
            ? "may watch"
            : "may watch, send requests and, where nodes allow it, inject faults";
        say(describe::nameOf(role), what);
        return m_folders.writeUser(role, what);
    }

    void say(const std::string& folder, std::string_view what)
    {
        m_said.push_back(fmt::format("{}  {}", (m_root / folder).string(), what));
    }

    const NewCluster& m_wanted;
    const node::Setup& m_setup;
    fs::path m_root;
    cluster::ClusterFolders m_folders;
    std::vector<std::string> m_said;
};

} // namespace

Result<std::vector<std::string>> makeCluster(const NewCluster& asked)
{
    auto wanted = asked;
    auto protocol = protocolOf({wanted.protocol});
    if (!protocol) {
        return protocol.error();
    }
    const auto& card = (*protocol)->card();
    if (wanted.name.empty()) {
        wanted.name = card.id;
    }
    if (wanted.id.empty()) {
        wanted.id = cluster::drawId();
    }
    if (wanted.nodes != 0) {
        wanted.parameters.emplace_back("nodes", std::to_string(wanted.nodes));
    }
    for (const auto& parameter : card.parameters) {
        const bool isGiven = std::ranges::find(wanted.parameters, parameter.name,
                                               [](const auto& each) { return each.first; })
            != wanted.parameters.end();
        if (!parameter.live.empty() && !isGiven) {
            wanted.parameters.emplace_back(parameter.name, parameter.live);
        }
    }
    node::Parameters parameters(card);
    for (const auto& [name, value] : wanted.parameters) {
        if (auto set = parameters.set(name, value); !set) {
            return set.error();
        }
    }
    auto setup = (*protocol)->setup(parameters.value());
    if (!setup) {
        return setup.error();
    }
    return Maker(wanted, card, **setup).make();
}

} // namespace lightcone::node_program

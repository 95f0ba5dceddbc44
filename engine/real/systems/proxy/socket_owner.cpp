#include "engine/real/systems/proxy/socket_owner.h"

#include "engine/real/support/process/process.h"
#include "engine/real/support/process/process_tree.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <fmt/format.h>
#include <fstream>
#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>
#include <sstream>
#include <sys/socket.h>
#include <unistd.h>

namespace lightcone::real::systems {

namespace {

/// Looks up the socket's inode through netlink. Returns nullopt if the kernel does not report it.
std::optional<std::uint64_t> inodeByNetlink(std::uint16_t from, std::uint16_t to)
{
    const support::process::Descriptor link(
        ::socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG));
    struct
    {
        nlmsghdr head;
        inet_diag_req_v2 body;
    } request{};
    request.head.nlmsg_len = sizeof request;
    request.head.nlmsg_type = SOCK_DIAG_BY_FAMILY;
    request.head.nlmsg_flags = NLM_F_REQUEST;
    request.body.sdiag_family = AF_INET;
    request.body.sdiag_protocol = IPPROTO_TCP;
    auto& id = request.body.id;
    id.idiag_sport = htons(from);
    id.idiag_dport = htons(to);
    id.idiag_src[0] = id.idiag_dst[0] = htonl(INADDR_LOOPBACK);
    id.idiag_cookie[0] = id.idiag_cookie[1] = INET_DIAG_NOCOOKIE;
    struct
    {
        nlmsghdr head;
        inet_diag_msg body;
    } answer{};
    const bool isSent = link.isOpen() && ::send(link.number(), &request, sizeof request, 0) > 0
        && ::recv(link.number(), &answer, sizeof answer, MSG_DONTWAIT) == sizeof answer
        && answer.head.nlmsg_type == SOCK_DIAG_BY_FAMILY;
    return isSent ? std::optional<std::uint64_t>(answer.body.idiag_inode) : std::nullopt;
}

/// Looks up the socket's inode in /proc/net/tcp, which takes milliseconds. Returns 0 if not found.
std::uint64_t inodeByTable(std::uint16_t from, std::uint16_t to)
{
    const auto ends =
        fmt::format("{0:08X}:{1:04X} {0:08X}:{2:04X} ", htonl(INADDR_LOOPBACK), from, to);
    std::ifstream table("/proc/net/tcp");
    for (std::string line; std::getline(table, line);) {
        if (const auto place = line.find(ends); place != std::string::npos) {
            std::istringstream fields(line.substr(place + ends.size()));
            std::string skipped; // state, queues, timer, retransmits, uid, timeout
            for (int i = 0; i < 6; ++i) {
                fields >> skipped;
            }
            std::uint64_t inode = 0;
            fields >> inode;
            return inode;
        }
    }
    return 0;
}

/// Returns true if any entry of the folder passes the test. Tolerates a folder that disappears.
template <class Test>
bool anyEntryOf(const std::string& folder, Test test)
{
    std::error_code error;
    for (std::filesystem::directory_iterator each(folder, error), end; !error && each != end;
         each.increment(error)) {
        if (test(each->path())) {
            return true;
        }
    }
    return false;
}

bool processHasSocket(int id, const std::string& target)
{
    return anyEntryOf(fmt::format("/proc/{}/fd", id), [&](const std::filesystem::path& file) {
        std::array<char, 64> bytes{};
        const auto size = ::readlink(file.c_str(), bytes.data(), bytes.size());
        return size > 0 && std::string_view(bytes.data(), static_cast<std::size_t>(size)) == target;
    });
}

} // namespace

std::optional<std::uint64_t> inodeOfSocket(std::uint16_t from, std::uint16_t to)
{
    const auto reported = inodeByNetlink(from, to);
    const auto inode = reported ? *reported : inodeByTable(from, to);
    return inode != 0 ? std::optional(inode) : std::nullopt;
}

int ownerOfSocket(std::uint64_t inode, std::span<const int> leaders)
{
    const auto target = fmt::format("socket:[{}]", inode);
    for (const auto leader : leaders) {
        if (processHasSocket(leader, target)) {
            return leader;
        }
    }
    const auto found = std::ranges::find_if(leaders, [&](int leader) {
        return std::ranges::any_of(support::process::processTreeOf(leader),
                                   [&](int id) { return processHasSocket(id, target); });
    });
    return found != leaders.end() ? *found : 0;
}

} // namespace lightcone::real::systems

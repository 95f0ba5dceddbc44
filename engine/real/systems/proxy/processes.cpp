#include "engine/real/systems/proxy/processes.h"

#include "engine/real/systems/proxy/socket_owner.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <ctime>
#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <fstream>
#include <netinet/in.h>
#include <pwd.h>
#include <random>
#include <sys/file.h>
#include <sys/fsuid.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <system_error>
#include <unistd.h>
#include <utility>

namespace lightcone::real::systems {

namespace {

constexpr std::string_view clusterFolderPrefix = "lightcone-system-";

std::string errnoText()
{
    return std::generic_category().message(errno);
}

/// Locks the folder. The returned descriptor is closed if another run holds the lock.
support::process::Descriptor lockClusterFolder(const std::filesystem::path& folder)
{
    support::process::Descriptor lock(
        ::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC));
    if (lock.isOpen() && ::flock(lock.number(), LOCK_EX | LOCK_NB) != 0) {
        lock.close();
    }
    return lock;
}

/// Removes the folders of earlier runs. A folder is left behind if the watchdog was killed together
/// with Lightcone, or if the machine went down.
void removeAbandonedFolders(const std::filesystem::path& parent)
{
    constexpr std::time_t youngest = 60; // in seconds; a newer folder may not be locked yet
    std::error_code error;
    for (std::filesystem::directory_iterator each(parent, error), end; !error && each != end;
         each.increment(error)) {
        const auto name = each->path().filename().string();
        if (!name.starts_with(clusterFolderPrefix)
            || name.size() != clusterFolderPrefix.size() + 6) {
            continue;
        }
        const auto lock = lockClusterFolder(each->path());
        struct stat status{};
        if (lock.isOpen() && ::fstat(lock.number(), &status) == 0 && status.st_uid == ::geteuid()
            && std::time(nullptr) - status.st_mtime > youngest) {
            std::error_code ignored;
            std::filesystem::remove_all(each->path(), ignored);
        }
    }
}

std::string randomSecret()
{
    std::random_device device;
    return fmt::format("{:08x}{:08x}{:08x}{:08x}", device(), device(), device(), device());
}

/// Makes this thread access files as another user for the object's lifetime. This is needed in a
/// container, where root may not inspect the descriptors of another user's processes.
class ScopedFileUser
{
public:
    explicit ScopedFileUser(const std::optional<support::process::User>& user)
        : m_changed(user.has_value())
    {
        if (user) {
            ::setfsgid(user->group);
            ::setfsuid(user->id);
        }
    }
    ScopedFileUser(const ScopedFileUser&) = delete;
    ScopedFileUser& operator=(const ScopedFileUser&) = delete;
    ~ScopedFileUser()
    {
        if (m_changed) {
            ::setfsuid(::geteuid());
            ::setfsgid(::getegid());
        }
    }

private:
    bool m_changed;
};

} // namespace

Processes::Processes(const RunPlan& plan, std::string folder)
    : m_plan(&plan)
    , m_folder(std::move(folder))
    , m_watchdog(m_folder)
    , m_lock(lockClusterFolder(m_folder))
{
}

Processes::~Processes()
{
    m_members.clear();
    std::error_code ignored;
    std::filesystem::remove_all(m_folder, ignored);
}

Result<std::unique_ptr<Processes>> Processes::prepare(const RunPlan& plan,
                                                      const std::vector<std::uint16_t>& proxyPorts)
{
    std::error_code error;
    auto parent = std::filesystem::temp_directory_path(error);
    parent = error ? parent : std::filesystem::absolute(parent, error);
    if (error) {
        return fail("there is no folder for temporary files: " + error.message());
    }
    removeAbandonedFolders(parent);
    auto folder = (parent / clusterFolderPrefix).string() + "XXXXXX";
    if (::mkdtemp(folder.data()) == nullptr) {
        return fail(
            fmt::format("cannot create a folder in '{}': {}", parent.string(), errnoText()));
    }
    std::unique_ptr<Processes> made(new Processes(plan, std::move(folder)));
    const auto& setup = *plan.bound->setup;
    made->m_layout.parameters = setup.parameters;
    made->m_layout.secret = randomSecret();
    if (const auto done = made->chooseUser(); !done) {
        return done.error();
    }
    for (const auto& member : setup.members) {
        if (const auto done = made->addSite(member, proxyPorts[member.id.value - 1]); !done) {
            return done.error();
        }
    }
    for (const auto& site : made->m_layout.sites) {
        made->m_members.push_back({plan.system->launchSpec(made->m_layout, site.member.id)});
        for (const auto& [name, content] : made->m_members.back().launch.files) {
            if (!(std::ofstream(site.folder / name) << content << std::flush)) {
                return fail("'" + (site.folder / name).string() + "' cannot be written");
            }
            if (const auto done = made->changeOwner(site.folder / name); !done) {
                return done.error();
            }
        }
    }
    // Change the folders' owner last, so that Lightcone never writes into a folder that another
    // user can modify.
    for (const auto& site : made->m_layout.sites) {
        const auto done =
            made->isService(site.member.id) ? Result<void>() : made->changeOwner(site.folder);
        if (!done) {
            return done.error();
        }
    }
    return {std::move(made)};
}

/// Chooses `nobody` as the user if Lightcone runs as root and the system refuses root. The system's
/// own user, such as `postgres`, would have access to the machine's real cluster.
Result<void> Processes::chooseUser()
{
    if (!m_plan->system->traits().refusesRoot || ::geteuid() != 0) {
        return {};
    }
    passwd entry{};
    passwd* found = nullptr;
    std::array<char, 4096> room{};
    if (::getpwnam_r("nobody", &entry, room.data(), room.size(), &found) != 0 || found == nullptr) {
        return fail(m_plan->system->card().title
                    + " does not run as root, and there is no user 'nobody'");
    }
    m_user = {entry.pw_uid, entry.pw_gid};
    ::chmod(m_folder.c_str(), S_IRWXU | S_IXGRP | S_IXOTH);
    const ScopedFileUser other(m_user);
    if (!support::process::Descriptor(::open((m_folder + "/.").c_str(), O_PATH | O_CLOEXEC))
             .isOpen()) {
        return fail("the user 'nobody' cannot reach '" + m_folder
                    + "': expected a TMPDIR that all users may enter");
    }
    return {};
}

Result<void> Processes::changeOwner(const std::filesystem::path& path) const
{
    if (m_user && ::chown(path.c_str(), m_user->id, m_user->group) != 0) {
        return fail("'" + path.string() + "' cannot be given to 'nobody': " + errnoText());
    }
    return {};
}

Result<void> Processes::addSite(const node::Member& member, std::uint16_t proxyPort)
{
    const auto peerPort = reservePort();
    const auto clientPort = m_plan->system->traits().onePort ? peerPort : reservePort();
    if (!peerPort || !clientPort) {
        return peerPort ? clientPort.error() : peerPort.error();
    }
    const auto folder = std::filesystem::path(m_folder) / member.name;
    if (::mkdir(folder.c_str(), S_IRWXU) != 0) {
        return fail("'" + folder.string() + "' cannot be created: " + errnoText());
    }
    m_layout.sites.push_back({member, *peerPort, *clientPort, proxyPort, folder});
    for (std::uint32_t i = 0; i < m_plan->system->traits().sparePorts; ++i) {
        const auto port = reservePort();
        if (!port) {
            return port.error();
        }
        m_layout.sites.back().sparePorts.push_back(*port);
    }
    return {};
}

/// Reserves a port with a socket that is bound but does not listen. The kernel then gives the port
/// to no other process, even while the member is down. A server that also sets SO_REUSEADDR can
/// still listen on the port.
Result<std::uint16_t> Processes::reservePort()
{
    support::process::Descriptor socket(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    auto* plain = reinterpret_cast<sockaddr*>(&address);
    socklen_t size = sizeof address;
    const int yes = 1;
    if (!socket.isOpen() || ::bind(socket.number(), plain, size) != 0
        || ::setsockopt(socket.number(), SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes) != 0
        || ::getsockname(socket.number(), plain, &size) != 0) {
        return fail("no port on 127.0.0.1 is free: " + errnoText());
    }
    m_ports.push_back(std::move(socket));
    return ntohs(address.sin_port);
}

NodeId Processes::resolve(std::string_view identity) const
{
    for (std::uint32_t i = 0; i < m_members.size(); ++i) {
        if (std::ranges::contains(m_members[i].launch.identities, identity)) {
            return NodeId(i + 1);
        }
    }
    return {};
}

/// Starts the member's program without Lightcone's environment. Variables such as
/// ETCD_LISTEN_METRICS_URLS would make it listen on additional addresses.
Result<void> Processes::start(NodeId id)
{
    auto& member = m_members[id.value - 1];
    const auto& words = member.launch.command;
    const auto file = m_plan->files.at(words.front()).string();
    if (file.contains('=')) {
        return fail("'" + file + "' cannot be started: expected a path without '='");
    }
    support::process::Program program{"/usr/bin/env", {"-i"}, m_layout.siteOf(id).folder, m_user};
    std::string path = "PATH=";
    const auto& before = member.launch.setupScript;
    for (const auto& [name, each] : before.empty() ? decltype(RunPlan::files)() : m_plan->files) {
        path += each.parent_path().string() + ":";
    }
    program.arguments.push_back(path + "/usr/local/bin:/usr/bin:/bin");
    if (!before.empty()) {
        program.arguments.insert(program.arguments.end(),
                                 {"/bin/sh", "-ec", before + "\nexec \"$0\" \"$@\""});
    }
    program.arguments.push_back(file);
    program.arguments.insert(program.arguments.end(), words.begin() + 1, words.end());
    auto started = support::process::Process::start(program, &m_watchdog);
    if (!started) {
        return started.error();
    }
    member.process = std::move(*started);
    member.stderrTail = {};
    return {};
}

std::optional<NodeId> Processes::diallerOf(std::uint16_t from, std::uint16_t to) const
{
    const auto inode = inodeOfSocket(from, to);
    if (!inode) {
        return std::nullopt;
    }
    std::vector<int> leaders;
    for (const auto& member : m_members) {
        if (member.process) {
            leaders.push_back(member.process->id());
        }
    }
    const ScopedFileUser other(m_user);
    const auto owner = ownerOfSocket(*inode, leaders);
    for (std::uint32_t i = 0; i < m_members.size(); ++i) {
        if (m_members[i].process && m_members[i].process->id() == owner) {
            return NodeId(i + 1);
        }
    }
    // No member owns the socket. Check that it still exists, so that a member that has just closed
    // it is not mistaken for an outside process.
    return inodeOfSocket(from, to) ? std::optional(NodeId{}) : std::nullopt;
}

void Processes::readOutput(NodeId id, Instant now, session::ProgramOutput& output)
{
    auto& member = m_members[id.value - 1];
    auto* process = member.process.get();
    if (process == nullptr) {
        return;
    }
    support::process::Process::wait({&process, 1}, {});
    for (const auto next :
         {&support::process::Process::nextLine, &support::process::Process::nextStderrLine}) {
        while (const auto line = (process->*next)()) {
            member.stderrTail.add(*line, now);
            output.add(id, now, *line);
        }
    }
}

std::vector<Processes::Exit> Processes::collectExits(Instant now, session::ProgramOutput& output)
{
    std::vector<Exit> exits;
    for (std::uint32_t i = 0; i < m_members.size(); ++i) {
        auto& member = m_members[i];
        if (!member.process) {
            continue;
        }
        readOutput(NodeId(i + 1), now, output);
        if (const auto& ending = member.process->exitStatus()) {
            const auto lines = member.stderrTail.lines(now);
            exits.push_back(
                {NodeId(i + 1),
                 fmt::format("{} {}{}{}", ending->signal != 0 ? "by signal" : "with exit status",
                             ending->signal != 0 ? ending->signal : ending->status,
                             lines.empty() ? "" : ":\n    ", fmt::join(lines, "\n    "))});
            member.process.reset();
        }
    }
    return exits;
}

} // namespace lightcone::real::systems

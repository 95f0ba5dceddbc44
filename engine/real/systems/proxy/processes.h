#pragma once

#include "engine/real/support/hosting/stderr_tail.h"
#include "engine/real/support/process/process.h"
#include "engine/real/systems/proxy/plan.h"
#include "engine/session/program_output.h"

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::real::systems {

/// The processes of a cluster, with their ports and folders. They are all cleaned up when this
/// object is destroyed, when the thread that started them ends, or when Lightcone's process is
/// killed.
class Processes
{
public:
    /// Creates the folders and reserves the ports. `proxyPorts` has one port for each member.
    static Result<std::unique_ptr<Processes>> prepare(const RunPlan&,
                                                      const std::vector<std::uint16_t>& proxyPorts);

    Processes(const Processes&) = delete;
    Processes& operator=(const Processes&) = delete;
    ~Processes();

    [[nodiscard]] const ClusterLayout& layout() const { return m_layout; }

    /// Returns the member whose LaunchSpec::identities contain `identity`, or no member.
    [[nodiscard]] NodeId resolve(std::string_view identity) const;

    [[nodiscard]] bool isService(NodeId id) const
    {
        return m_members[id.value - 1].launch.command.empty();
    }

    /// Replaces the member's LaunchSpec for its next starts.
    void setLaunchSpec(NodeId id, LaunchSpec launch)
    {
        m_members[id.value - 1].launch = std::move(launch);
    }

    Result<void> start(NodeId);
    void kill(NodeId id) { m_members[id.value - 1].process.reset(); }
    void pause(NodeId id) const { m_members[id.value - 1].process->pause(); }
    void resume(NodeId id) const { m_members[id.value - 1].process->resume(); }

    /// Returns the member whose process has connected from port `from` to port `to`. Returns NodeId
    /// {} if the process is not a member, and nullopt if the socket is already closed.
    [[nodiscard]] std::optional<NodeId> diallerOf(std::uint16_t from, std::uint16_t to) const;

    struct Exit
    {
        NodeId node;
        std::string how; ///< "with exit status 1: " and the program's last lines
    };

    /// Reads the programs' output into `output`, and returns the programs that have exited by
    /// themselves.
    std::vector<Exit> collectExits(Instant now, session::ProgramOutput& output);

    /// Reads the output of one program, without checking whether it has exited.
    void readOutput(NodeId, Instant now, session::ProgramOutput&);

private:
    struct Member
    {
        LaunchSpec launch;
        std::unique_ptr<support::process::Process> process{};
        support::hosting::StderrTail stderrTail{};
    };

    Processes(const RunPlan&, std::string folder);
    Result<void> chooseUser();
    Result<void> changeOwner(const std::filesystem::path&) const;
    Result<std::uint16_t> reservePort();
    Result<void> addSite(const node::Member&, std::uint16_t proxyPort);

    const RunPlan* m_plan;
    std::string m_folder;
    /// Declared before the processes, so that it is destroyed after them.
    support::process::Watchdog m_watchdog;
    support::process::Descriptor m_lock; ///< a lock on the folder, which marks it as in use
    std::vector<support::process::Descriptor> m_ports;
    /// The user that runs the programs, if that is not Lightcone's user.
    std::optional<support::process::User> m_user;
    ClusterLayout m_layout;
    std::vector<Member> m_members;
};

} // namespace lightcone::real::systems

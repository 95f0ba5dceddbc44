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

/// The processes of a cluster, their ports and their folders. All go with this object, with the
/// thread that has started them, and when our process is killed.
class Processes
{
public:
    /// Makes the folders and reserves the ports. proxyPorts: one for each member.
    static Result<std::unique_ptr<Processes>> prepare(const RunPlan&,
                                                      const std::vector<std::uint16_t>& proxyPorts);

    Processes(const Processes&) = delete;
    Processes& operator=(const Processes&) = delete;
    ~Processes();

    [[nodiscard]] const ClusterLayout& layout() const { return m_layout; }

    /// The member of which this is one of LaunchSpec::identities; none if there is no such member.
    [[nodiscard]] NodeId resolve(std::string_view identity) const;

    [[nodiscard]] bool isService(NodeId id) const
    {
        return m_members[id.value - 1].launch.command.empty();
    }

    /// Replaces the member's launch for its next starts.
    void setLaunchSpec(NodeId id, LaunchSpec launch)
    {
        m_members[id.value - 1].launch = std::move(launch);
    }

    Result<void> start(NodeId);
    void kill(NodeId id) { m_members[id.value - 1].process.reset(); }
    void pause(NodeId id) const { m_members[id.value - 1].process->pause(); }
    void resume(NodeId id) const { m_members[id.value - 1].process->resume(); }

    /// The member that has dialled from one port to another. None for any other process; nothing
    /// if the socket is closed already.
    [[nodiscard]] std::optional<NodeId> diallerOf(std::uint16_t from, std::uint16_t to) const;

    struct Exit
    {
        NodeId node;
        std::string how; ///< "with exit status 1: " and its last lines
    };

    /// Reads what the programs have written into `output`, and returns those that have ended by
    /// themselves.
    std::vector<Exit> collectExits(Instant now, session::ProgramOutput& output);

    /// Only reads what one program has written.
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
    support::process::Watchdog m_watchdog; ///< before the processes, so that it ends after them
    support::process::Descriptor m_lock; ///< on the folder: it is in use
    std::vector<support::process::Descriptor> m_ports;
    std::optional<support::process::User> m_user; ///< of the programs, if that is not ours
    ClusterLayout m_layout;
    std::vector<Member> m_members;
};

} // namespace lightcone::real::systems

#pragma once

#include "engine/real/systems/proxy/processes.h"

namespace lightcone::real::systems {

/// Runs the programs of a plan without proxies, so that the members connect to each other directly.
class DirectCluster
{
public:
    explicit DirectCluster(PlanPtr plan)
        : m_plan(std::move(plan))
    {
        const std::vector<std::uint16_t> none(m_plan->bound->setup->members.size());
        processes = Processes::prepare(*m_plan, none).value();
        layout = processes->layout();
        for (auto& site : layout.sites) {
            site.proxyPort = site.peerPort;
        }
        for (const auto& site : layout.sites) {
            processes->setLaunchSpec(site.member.id,
                                     m_plan->system->launchSpec(layout, site.member.id));
            processes->start(site.member.id).value();
        }
    }

    void turn()
    {
        loop.runOnce(std::chrono::milliseconds(10));
        if (loop.now() > m_tended + std::chrono::milliseconds(100)) {
            m_tended = loop.now();
            for (const auto& exit : processes->collectExits(m_tended, m_output)) {
                throw fail("a member has ended " + exit.how);
            }
        }
    }

    /// Waits until all members are ready, and returns those that serve clients.
    std::vector<NodeId> awaitServers()
    {
        std::vector<NodeId> servers;
        for (const auto& site : layout.sites) {
            const auto resolve = [this](auto name) { return processes->resolve(name); };
            const auto probe = m_plan->system->probeAt(loop, layout, site.member.id, resolve);
            auto reading = poll(*probe);
            for (const auto end = loop.now() + std::chrono::minutes(1); !reading || !reading->ready;
                 reading = poll(*probe)) {
                check(loop.now() < end, "a member that gets ready");
                turn();
            }
            if (m_plan->system->acceptsRequests(reading->state)) {
                servers.push_back(site.member.id);
            }
        }
        return servers;
    }

    Result<MemberStatus> poll(Probe& probe)
    {
        std::optional<Result<MemberStatus>> status;
        probe.poll(std::chrono::seconds(30), [&](auto answer) { status = std::move(answer); });
        while (!status) {
            turn();
        }
        return std::move(*status);
    }

    IoLoop loop;
    ClusterLayout layout;
    std::unique_ptr<Processes> processes;

private:
    PlanPtr m_plan;
    session::ProgramOutput m_output;
    Instant m_tended{};
};

} // namespace lightcone::real::systems

#pragma once

#include "engine/real/systems/proxy/proxies.h"
#include "engine/session/program_output.h"

#include <map>
#include <memory>
#include <set>

namespace lightcone::real::systems {

/// Runs one member that is a Service, through all its crashes and restarts.
class ServiceRunner final : public ServiceHost
{
public:
    /// All referenced objects must outlive the runner.
    struct Dependencies
    {
        IoLoop& loop;
        const System& system;
        const ClusterLayout& layout;
        Proxies& proxies;
        Recorder& recorder;
        session::ProgramOutput& output;
        std::any& shared;
    };

    ServiceRunner(const Dependencies&, NodeId);
    ~ServiceRunner() override;

    Result<void> start();
    void crash();

    /// Returns when the next step is due, or Instant::max() while the member is paused or down.
    [[nodiscard]] Instant due() const;

    /// Runs one step, if one is due.
    bool step();

    /// Returns a client of the service. The client must not outlive this object.
    [[nodiscard]] std::unique_ptr<Client> client();

    [[nodiscard]] IoLoop& loop() override { return m_dependencies.loop; }
    [[nodiscard]] const ClusterLayout& layout() const override { return m_dependencies.layout; }
    [[nodiscard]] const MemberSite& site() const override { return layout().siteOf(m_id); }
    [[nodiscard]] std::any& shared() override { return m_dependencies.shared; }
    [[nodiscard]] std::uint16_t portTo(NodeId) override;
    void scheduleStep(Duration, std::function<void()>) override;
    void recordState() override;
    void recordWrite(node::PayloadPtr, node::Sync) override;
    [[nodiscard]] RequestId request() const override { return m_request; }
    void recordNoResponse(RequestId, NodeId) override;
    void log(std::string_view) override;

private:
    class Caller;

    Dependencies m_dependencies;
    NodeId m_id;
    RequestId m_request{};
    std::multimap<Instant, std::function<void()>> m_steps;
    std::set<Caller*> m_callers;
    std::unique_ptr<Service> m_service;
};

} // namespace lightcone::real::systems

#pragma once

#include "engine/describe/value.h"
#include "engine/node/effects.h"
#include "engine/real/systems/connection.h"

#include <any>
#include <functional>
#include <string_view>

namespace lightcone::real::systems {

struct ClusterLayout;
struct MemberSite;

/// What the run gives to a Service. It outlives the service.
class ServiceHost
{
public:
    ServiceHost() = default;
    ServiceHost(const ServiceHost&) = delete;
    ServiceHost& operator=(const ServiceHost&) = delete;
    virtual ~ServiceHost() = default;

    [[nodiscard]] virtual IoLoop& loop() = 0;
    [[nodiscard]] virtual const ClusterLayout& layout() const = 0;
    [[nodiscard]] virtual const MemberSite& site() const = 0;

    /// One for all services of the run. It survives their crashes.
    [[nodiscard]] virtual std::any& shared() = 0;

    /// The port on 127.0.0.1 by which this member reaches another one, through a proxy.
    [[nodiscard]] virtual std::uint16_t portTo(NodeId) = 0;

    /// Runs a step later: never after a crash, not during a pause, and only when the scenario's
    /// lines have seen all events so far. So `until` and `crash` meet it between two steps.
    virtual void scheduleStep(Duration, std::function<void()> step) = 0;

    /// Records Service::state() now, and not only at the next poll.
    virtual void recordState() = 0;

    /// Records that it has appended a record to its durable log. Of the card's write shape.
    virtual void recordWrite(node::PayloadPtr record, node::Sync) = 0;

    /// The request of the present Service::ask().
    [[nodiscard]] virtual RequestId request() const = 0;

    /// Records that a request fails because that member has not answered. No message shows a
    /// connection that is refused.
    virtual void recordNoResponse(RequestId, NodeId) = 0;

    /// A line of its own log.
    virtual void log(std::string_view line) = 0;
};

/// A member that is ours, such as a coordinator or a backend. It lives on the run's loop. A crash
/// destroys it, and a restart makes a new one, which has only its folder.
class Service
{
public:
    /// As Client::Done.
    using Done = std::function<void(node::Answer, node::PayloadPtr)>;

    Service() = default;
    Service(const Service&) = delete;
    Service& operator=(const Service&) = delete;
    virtual ~Service() = default;

    /// Of the shape of the system's State.
    [[nodiscard]] virtual describe::Value state() const = 0;

    /// A client's request, in a step of its own. The payload lives until the run ends. `done` may
    /// be called at any time, or never: the run answers for a member that is late or has crashed.
    virtual void handleRequest(const node::Payload& request, Done done) = 0;
};

} // namespace lightcone::real::systems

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

/// The run's interface for a Service. The host outlives the service.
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

    /// Returns the storage that all services of the run share. It survives their crashes.
    [[nodiscard]] virtual std::any& shared() = 0;

    /// Returns the port on 127.0.0.1 through which this member reaches another member by a proxy.
    [[nodiscard]] virtual std::uint16_t portTo(NodeId) = 0;

    /// Schedules a step. The step never runs after a crash or during a pause, and only once the
    /// scenario's lines have seen all events so far. So `until` and `crash` take effect exactly
    /// between two steps.
    virtual void scheduleStep(Duration, std::function<void()> step) = 0;

    /// Records Service::state() now, instead of waiting for the next poll.
    virtual void recordState() = 0;

    /// Records that the service has appended a record to its durable log. The record has the card's
    /// write shape.
    virtual void recordWrite(node::PayloadPtr record, node::Sync) = 0;

    /// Returns the request of the current call of Service::handleRequest().
    [[nodiscard]] virtual RequestId request() const = 0;

    /// Records that a request fails because that member has not responded. This is needed because
    /// no message shows a refused connection.
    virtual void recordNoResponse(RequestId, NodeId) = 0;

    /// Appends a line to the service's own log output.
    virtual void log(std::string_view line) = 0;
};

/// A member that Lightcone implements itself, such as a coordinator or a backend. A service lives
/// on the run's loop. A crash destroys the object, and a restart creates a new object, which has
/// only the member's folder.
class Service
{
public:
    /// See Client::Done.
    using Done = std::function<void(node::Answer, node::PayloadPtr)>;

    Service() = default;
    Service(const Service&) = delete;
    Service& operator=(const Service&) = delete;
    virtual ~Service() = default;

    /// Returns the state, in the shape of the system's State.
    [[nodiscard]] virtual describe::Value state() const = 0;

    /// Handles a client's request, in a step of its own. The payload lives until the run ends.
    /// `done` may be called at any time, or never: the run ends the request itself if the member is
    /// late or has crashed.
    virtual void handleRequest(const node::Payload& request, Done done) = 0;
};

} // namespace lightcone::real::systems

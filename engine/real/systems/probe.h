#pragma once

#include "engine/core/error.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/describe/value.h"
#include "engine/real/systems/connection.h"
#include "engine/trace/symptom.h"

#include <any>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::real::systems {

/// Returns the member for one of the system's own identifiers, such as etcd's id in hex or Redis'
/// "host:port". Returns no member if the identifier is unknown.
using MemberResolver = std::function<NodeId(std::string_view identity)>;

/// A member that a polled member knows about. A watch discovers a cluster's members from these
/// reports.
struct ReportedMember
{
    std::string identity; ///< as the probe passes it to the MemberResolver
    std::string name{}; ///< empty if the system has no names
    std::string role{}; ///< as node::Member::role
    Address address{}; ///< the address for clients; has no port if it is unknown
    bool tls = false; ///< true if the system says that the address needs TLS

    /// The member's state, if the member cannot be polled itself and the polled member reports on
    /// its behalf.
    describe::Value state{};
};

/// How often clients have changed a member's data. Each successful write of Lightcone's clients
/// counts once.
struct ChangeCount
{
    std::uint64_t count = 0;
    std::string series{}; ///< only counts of one series can be compared
    bool onlyOfOthers = false; ///< true if the count excludes the writes of Lightcone's clients
};

/// What a member has reported in one poll.
struct MemberStatus
{
    describe::Value state; ///< in the shape of the system's State
    /// True if the member has found its cluster; a scenario starts when all members are ready.
    bool ready = false;
    ReportedMember self{};
    std::vector<ReportedMember> others{};
    std::string instance{}; ///< identifies the process, if a process can have several identities
    /// Set for a member that Lightcone started, if no other member passes writes to it.
    std::optional<ChangeCount> changes{};
    /// If false, a member that is missing from `others` may still be in the cluster.
    bool listsMembers = true;
    std::any evidence{}; ///< for the system's checker; not recorded

    /// The symptoms for a watch. Their node is not set, and a peer may be the identity of one of
    /// `others`.
    std::vector<trace::Symptom> symptoms{};

    /// A further identity of the member: the numeric address to which its host name has led.
    std::string alias{};
};

/// Polls one member for its status, in a cluster that Lightcone started or in a watched cluster. A
/// probe only reads, and detects by itself what kind of member it polls. It keeps its connection
/// open, and reconnects after a failure.
class Probe
{
public:
    Probe() = default;
    Probe(const Probe&) = delete;
    Probe& operator=(const Probe&) = delete;
    virtual ~Probe() = default;

    /// Polls the member. Calls `done` once, in a later turn of the loop and within `timeout`,
    /// unless the probe is destroyed first. Only one poll runs at a time; `done` may begin the
    /// next.
    virtual void poll(Duration timeout, std::function<void(Result<MemberStatus>)> done) = 0;
};

} // namespace lightcone::real::systems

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

/// The member that a system's own name stands for: etcd's id in hex, Redis' "host:port". None if it
/// is unknown.
using MemberResolver = std::function<NodeId(std::string_view identity)>;

/// A member that a polled one knows of. Watching finds a cluster's members by it.
struct ReportedMember
{
    std::string identity; ///< as the probe passes it to Resolve
    std::string name{}; ///< empty if the system has no names
    std::string role{}; ///< as node::Member::role
    Address address{}; ///< for clients; without a port if it is unknown
    bool tls = false; ///< the system says that the address needs it

    /// Its state, if it cannot be asked itself and the polled member speaks for it.
    describe::Value state{};
};

/// How often clients have changed a member's data. A write of ours counts once if it is done.
struct ChangeCount
{
    std::uint64_t count = 0;
    std::string series{}; ///< only counts of one series can be compared
    bool onlyOfOthers = false; ///< it counts no write of ours
};

/// What a member has said of itself.
struct MemberStatus
{
    describe::Value state; ///< of the shape of the system's State
    bool ready = false; ///< it has found its cluster; a scenario's lines begin when all have
    ReportedMember self{};
    std::vector<ReportedMember> others{};
    std::string instance{}; ///< of its process, if that can have several identities
    std::optional<ChangeCount> changes{}; ///< of our own member, if no other one passes it writes
    bool listsMembers = true; ///< otherwise one that is missing in `others` need not have left
    std::any evidence{}; ///< for the system's checker; it is not recorded

    /// For a watch. They have no node, and a peer may be the identity of one of `others`.
    std::vector<trace::Symptom> symptoms{};
};

/// Asks one member for its status, of our own cluster or a foreign one. It only reads. It keeps its
/// connection, and opens a new one after a failure. It finds out itself what kind of member it has.
class Probe
{
public:
    Probe() = default;
    Probe(const Probe&) = delete;
    Probe& operator=(const Probe&) = delete;
    virtual ~Probe() = default;

    /// Calls `done` once, in a later turn of the loop and within `patience`, unless the probe is
    /// destroyed. One poll at a time; `done` may begin the next.
    virtual void poll(Duration timeout, std::function<void(Result<MemberStatus>)> done) = 0;
};

} // namespace lightcone::real::systems

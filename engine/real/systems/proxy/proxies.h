#pragma once

#include "engine/faults/network/network.h"
#include "engine/real/systems/proxy/recorder.h"

#include <functional>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace lightcone::real::systems {

struct TrafficCounts
{
    std::uint64_t messages = 0;
    std::uint64_t lost = 0;
    std::uint64_t bytes = 0;
    std::uint64_t unknownBytes = 0; ///< that no decoder has understood; they have passed unchanged
};

/// A proxy before each member. Each connection's bytes are decoded, recorded, and passed on when
/// the network lets them.
class Proxies
{
public:
    /// See Processes::diallerOf().
    using DiallerOf = std::function<std::optional<NodeId>(std::uint16_t from, std::uint16_t to)>;

    /// All must outlive it.
    Proxies(IoLoop&, const System&, faults::network::Network&, Recorder&);
    Proxies(const Proxies&) = delete;
    Proxies& operator=(const Proxies&) = delete;
    ~Proxies();

    /// Returns the ports for that many members. The loop must not turn before serve().
    Result<std::vector<std::uint16_t>> listen(std::size_t members);
    void serve(const ClusterLayout&, DiallerOf);

    /// A proxy before `listener` that only `dialler` uses; 0 if there is no port for it.
    std::uint16_t portBetween(NodeId dialler, NodeId listener);

    /// Call it when the network or the life of a member has changed. released: the id of a rule
    /// that holds no more.
    void reapplyFaults(std::uint32_t released = 0);

    /// Resets the connections between two members; without `other`, all of the first.
    void reset(NodeId one, NodeId other);

    [[nodiscard]] const TrafficCounts& traffic() const { return m_traffic; }

    /// What one direction of a connection buffers before its sender has to wait.
    static constexpr std::size_t maxQueued = std::size_t{4} << 20;

private:
    class Tunnel;

    void accept(NodeId listener, std::unique_ptr<Connection>);
    void countUnknown(NodeId from, NodeId to, std::size_t bytes);
    void sweepSoon();

    IoLoop* m_loop;
    const System* m_system;
    faults::network::Network* m_network;
    Recorder* m_recorder;
    const ClusterLayout* m_layout = nullptr;
    DiallerOf m_diallerOf;
    std::vector<std::unique_ptr<Acceptor>> m_acceptors;
    std::map<std::pair<NodeId, NodeId>, std::unique_ptr<Acceptor>> m_privateAcceptors;
    std::list<Tunnel> m_tunnels;
    OneShotTimer m_sweep;
    TrafficCounts m_traffic;
    std::set<std::pair<NodeId, NodeId>> m_noted; ///< the links with unknown bytes
};

} // namespace lightcone::real::systems

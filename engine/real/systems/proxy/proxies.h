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
    /// Bytes that no decoder understood; they were forwarded unchanged.
    std::uint64_t unknownBytes = 0;
};

/// One proxy in front of each member. The bytes of each connection are decoded, recorded, and
/// forwarded when the simulated network allows it.
class Proxies
{
public:
    /// See Processes::diallerOf().
    using DiallerOf = std::function<std::optional<NodeId>(std::uint16_t from, std::uint16_t to)>;

    /// All arguments must outlive this object.
    Proxies(IoLoop&, const System&, faults::network::Network&, Recorder&);
    Proxies(const Proxies&) = delete;
    Proxies& operator=(const Proxies&) = delete;
    ~Proxies();

    /// Opens a proxy for each member, and returns their ports. The loop must not run before serve()
    /// is called.
    Result<std::vector<std::uint16_t>> listen(std::size_t members);
    void serve(const ClusterLayout&, DiallerOf);

    /// Returns the port of a proxy in front of `listener` that only `dialler` uses, or 0 if no port
    /// is available.
    std::uint16_t portBetween(NodeId dialler, NodeId listener);

    /// Call this function when the network or a member's trace::Life has changed. `released` is the
    /// id of a rule that no longer holds messages back.
    void reapplyFaults(std::uint32_t released = 0);

    /// Resets the connections between two members. If `other` is none, resets all connections of
    /// `one`.
    void reset(NodeId one, NodeId other);

    [[nodiscard]] const TrafficCounts& traffic() const { return m_traffic; }

    /// The number of bytes that one direction of a connection buffers before its sender has to
    /// wait.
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

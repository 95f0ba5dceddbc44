#pragma once

#include "engine/real/systems/proxy/recorder.h"
#include "engine/sim/actions.h"
#include "engine/sim/settings.h"

#include <deque>
#include <functional>
#include <list>
#include <map>
#include <memory>

namespace lightcone::real::systems {

struct RequestCounts
{
    std::uint64_t sent = 0;
    std::uint64_t succeeded = 0;
    std::uint64_t refused = 0;
    std::uint64_t unknown = 0;
};

/// The clients of a run. Each has one request at a time, and sends it once. It stays with a member
/// as long as that serves it.
class ClientPool
{
public:
    using MakeClient = std::function<std::unique_ptr<Client>(NodeId)>;

    /// All must outlive it.
    ClientPool(IoLoop&, const System&, const ClusterLayout&, const sim::Settings&, Recorder&,
               MakeClient);

    void request(const sim::Request&, EventId act);

    /// Replaces the load that runs.
    void load(const sim::Load&, EventId act);
    void stopLoad();

    /// Call it when the life of a member has changed.
    void onLifeChanged();

    /// How many requests are open or wait.
    [[nodiscard]] std::size_t pendingCount() const;
    [[nodiscard]] const RequestCounts& counts() const { return m_counts; }

private:
    struct QueuedRequest
    {
        node::PayloadPtr body;
        EventId cause{};
        NodeId to{};
    };

    struct PooledClient
    {
        PooledClient(IoLoop& loop, NodeId self)
            : id(self)
            , alarm(loop)
        {
        }

        NodeId id;
        OneShotTimer alarm;
        NodeId member{}; ///< whom it asks when it may choose
        bool moves = false; ///< that one has failed it
        std::uint32_t sequence = 0;
        std::deque<QueuedRequest> queue{};
        Instant next{}; ///< of the load's requests, the earliest time
        bool loaded = false;
        EventId request{}; ///< the open one
        EventId delivered{};
        std::map<NodeId, std::unique_ptr<Client>> clients{};
    };

    void sendNext(PooledClient&);
    [[nodiscard]] bool isLoadActive() const;
    QueuedRequest nextOfLoad();
    void handleArrival();
    NodeId chooseMember(PooledClient&);
    void begin(PooledClient&, const QueuedRequest&);
    void end(PooledClient&, node::Answer, node::PayloadPtr);

    const System* m_system;
    const ClusterLayout* m_layout;
    const sim::Settings* m_settings;
    Recorder* m_recorder;
    MakeClient m_makeClient;
    std::deque<PooledClient> m_clients;
    std::list<EventId> m_unread; ///< the Sends of requests to paused members
    RequestCounts m_counts;

    sim::Load m_load;
    EventId m_loadAct{};
    Instant m_loadEnd{};
    std::uint64_t m_number = 0; ///< of the next request; loads go on counting, so values are new
    std::deque<QueuedRequest> m_openLoopQueue; ///< of an open loop
    Instant m_arrival{};
    OneShotTimer m_arrivals;
};

} // namespace lightcone::real::systems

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

/// The clients of a run. Each client has one request at a time, and never retries it. A client
/// keeps using the same member as long as that member serves it.
class ClientPool
{
public:
    using MakeClient = std::function<std::unique_ptr<Client>(NodeId)>;

    /// All referenced objects must outlive the pool.
    ClientPool(IoLoop&, const System&, const ClusterLayout&, const sim::Settings&, Recorder&,
               MakeClient);

    void request(const sim::Request&, EventId act);

    /// Starts a load, which replaces the current load.
    void load(const sim::Load&, EventId act);
    void stopLoad();

    /// Call this function when a member's trace::Life has changed.
    void onLifeChanged();

    /// Returns the number of requests that are in progress or queued.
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
        NodeId member{}; ///< the member to use for requests that name no receiver
        /// True if the last request did not succeed, so the client tries another member.
        bool moves = false;
        std::uint32_t sequence = 0;
        std::deque<QueuedRequest> queue{};
        Instant next{}; ///< the earliest time for the load's next request
        bool loaded = false;
        EventId request{}; ///< the pending request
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
    std::list<EventId> m_unread; ///< the Send events of requests to paused members
    RequestCounts m_counts;

    sim::Load m_load;
    EventId m_loadAct{};
    Instant m_loadEnd{};
    /// The number of the next request; it keeps counting across loads, so values are new.
    std::uint64_t m_number = 0;
    std::deque<QueuedRequest> m_openLoopQueue;
    Instant m_arrival{};
    OneShotTimer m_arrivals;
};

} // namespace lightcone::real::systems

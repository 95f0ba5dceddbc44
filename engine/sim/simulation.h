#pragma once

#include "engine/core/dice.h"
#include "engine/core/error.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/faults/network/network.h"
#include "engine/node/invariant.h"
#include "engine/node/protocol.h"
#include "engine/sim/actions.h"
#include "engine/sim/clients.h"
#include "engine/sim/copy_on_write.h"
#include "engine/sim/disk_recovery.h"
#include "engine/sim/event_queue.h"
#include "engine/sim/faults.h"
#include "engine/sim/limits.h"
#include "engine/sim/load_generator.h"
#include "engine/sim/packet.h"
#include "engine/sim/settings.h"
#include "engine/sim/simulated_disk.h"
#include "engine/trace/sink.h"
#include "engine/trace/state.h"
#include "engine/trace/trace.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace lightcone::sim {

/// A possible next event, for running a world by hand.
struct PendingEvent
{
    enum class Kind : std::uint8_t { Boot, Message, Timer, Sync, Client, Arrival };
    Kind kind = Kind::Message;
    Instant due{};
    EventId message{}; ///< for a Message: its id
    NodeId node{}; ///< the node where it happens
    NodeId from{}; ///< for a Message
    node::TimerId timer{};
    bool held = false; ///< held by a rule; does not happen by itself
    bool waits = false; ///< waits until a paused node resumes
};

/// The state of a member that ran elsewhere, for a simulation that continues its run.
struct ResumedMember
{
    NodeId id;
    trace::Life life = trace::Life::NotStarted;
    std::unique_ptr<node::Node> node{}; ///< nullptr: it never started
    std::unique_ptr<node::Disk> disk{}; ///< the durable content; nullptr: none
    std::vector<std::pair<node::TimerId, Duration>> timers{}; ///< the remaining times, on its own
                                                              ///< clock
    ClockCondition clock{};
    DiskCondition diskCondition{};
    EventId lastStep{};
};

/// A simulated cluster with its network, disks, clocks and clients. A copy is a snapshot; a copy
/// that runs on is a branch. The same plan, seed and actions give exactly the same events, whether
/// they are recorded or not. Copies may be used on different threads, one world on one thread at a
/// time. The protocol must outlive the world.
class Simulation
{
public:
    Simulation(const node::Protocol&, node::SetupPtr, const Settings&);

    /// Continues another run after event `last`, on its network. Members that are not listed never
    /// started. Messages under way and writes that were not durable are lost.
    Simulation(const node::Protocol&, node::SetupPtr, const Settings&, std::vector<ResumedMember>,
               const faults::network::Network&, EventId last, Instant now);

    Simulation(const Simulation&);
    Simulation(Simulation&&) noexcept;
    Simulation& operator=(const Simulation&);
    Simulation& operator=(Simulation&&) noexcept;
    ~Simulation();

    [[nodiscard]] const node::Protocol& protocol() const { return *m_config->protocol; }
    [[nodiscard]] const node::SetupPtr& setup() const { return m_config->setup; }
    [[nodiscard]] const Settings& settings() const { return m_config->settings; }
    [[nodiscard]] const Clients& clients() const { return m_clients; }
    [[nodiscard]] const DiskRecovery& recovery() const { return m_recovery; }

    /// The description for a trace of this world. The caller adds scenario and origin.
    [[nodiscard]] trace::RunInfo about() const;
    [[nodiscard]] std::string nameOf(NodeId) const;

    /// The current instant.
    [[nodiscard]] Instant instant() const { return m_instant; }

    /// The newest event; none before the first.
    [[nodiscard]] EventId last() const { return m_last; }

    /// When the next event happens; nothing if there will be none. Overdue events (after running by
    /// hand) happen now.
    [[nodiscard]] std::optional<Instant> nextDue() const
    {
        return m_eventQueue.empty() ? std::nullopt
                                    : std::optional(std::max(m_instant, m_eventQueue.top().at));
    }

    /// Executes the next event with its immediate consequences, which makes at least one trace
    /// event. False if nothing is left.
    bool step(trace::EventSink*);

    /// Executes everything that is due up to that instant, and advances to it.
    void advanceTo(Instant, trace::EventSink*);

    /// Advances to that instant without executing anything. Events that were due earlier then come
    /// late.
    void waitUntil(Instant);

    /// Why the action is impossible now, in one sentence; nothing if it is possible.
    [[nodiscard]] std::optional<std::string> whyNot(const Action&) const;

    /// Records an Act with that text (a scenario line) and applies the action; an Annotation gets
    /// no Act. The error is that of whyNot(); then nothing has changed.
    Result<void> apply(const Action&, std::string_view text, trace::EventSink*);

    /// Whether members of a restarted region have yet to boot, at this instant.
    [[nodiscard]] bool isRestartingRegion() const;

    /// The single actions that it stands for now.
    [[nodiscard]] std::vector<Action> expandRegionAction(const RegionAction&) const;

    /// All possible next events, in their expected order, then those that are held or wait.
    [[nodiscard]] std::vector<PendingEvent> pendingEvents() const;

    /// The messages under way, oldest first.
    [[nodiscard]] std::vector<Packet> packets() const;
    [[nodiscard]] const faults::network::Network& network() const { return m_network; }

    /// Whether a load may still begin operations.
    [[nodiscard]] bool hasLoad() const;

    [[nodiscard]] trace::ClusterState state() const;

    /// The same without `nodes`: messages under way, links and rules.
    [[nodiscard]] trace::ClusterState networkState() const;

    /// The members, then the clients.
    [[nodiscard]] std::vector<NodeId> membersAndClients() const;

    /// The part of state() about one member or client, without its protocol's state.
    [[nodiscard]] trace::NodeState conditionOf(NodeId) const;
    [[nodiscard]] trace::Life lifeOf(NodeId member) const
    {
        return m_machines[slotOf(member)].life;
    }

    [[nodiscard]] const DiskCondition& diskOf(NodeId member) const
    {
        return m_machines[slotOf(member)].storage.condition();
    }

    [[nodiscard]] faults::network::CpuCondition cpuOf(NodeId member) const;

    /// Whether the member's disk was replaced, and the member has not caught up yet.
    [[nodiscard]] bool isRejoining(NodeId member) const
    {
        return m_recovery.isRejoining(slotOf(member));
    }

    /// Encodes the state of a member or client and returns its shape; nullptr if it never started.
    describe::ShapePtr encodeState(NodeId, Bytes& out) const;

    /// All members in the plan's order. Valid until the next change.
    [[nodiscard]] std::span<const node::Sight> sights() const { return m_sights; }

    /// The step that the last step() or apply() made, if any. Valid until the next change.
    [[nodiscard]] std::optional<node::Observation> observation() const;

    /// The number of operations that have begun or are queued, and have not ended.
    [[nodiscard]] std::size_t openRequests() const;

    /// The memory that a copy needs for clients, links and messages under way.
    [[nodiscard]] std::size_t bytesBesideMembers() const;

private:
    friend class ClientPort;
    friend class MemberView;
    friend class RecoveryPort;
    friend class DetachedNode;
    friend class DetachedNodeRunner;

    struct Config
    {
        const node::Protocol* protocol;
        node::SetupPtr setup;
        Settings settings;
        std::vector<Slot> memberSlots; ///< of members, by node number
        std::vector<CopyOnWrite<node::Node>> unstarted; ///< copied at each boot, which is quicker
        std::vector<trace::Region> regions;
    };

    struct Timer
    {
        Alarm alarm;
        Slot owner = 0;
        node::TimerId id{};
        Instant armed{};
        EventId cause{};
    };

    /// What a message or reply waits for.
    struct WriteBarrier
    {
        std::uint64_t write = 0; ///< this write must be durable
        node::Leaves leaves = node::Leaves::Durable;
    };

    /// A message or reply that waits for the disk.
    struct OutboxEntry
    {
        std::uint64_t barrier = 0;
        Packet packet{};
        EventId cause{};
    };

    struct Machine
    {
        NodeId id;
        trace::Life life = trace::Life::NotStarted;
        CopyOnWrite<node::Node> node{};
        SimulatedDisk storage;
        Dice dice;
        DriftingClock clock{};
        EventId lastStep{};
        std::vector<OutboxEntry> outbox{};
        std::vector<std::pair<node::TimerId, std::uint32_t>>
            timers{}; ///< sorted; indices into m_timers
        std::vector<QueueEntry> parked{}; ///< events that wait for Resume
        std::uint32_t boots = 0;
        EventId bootCause{}; ///< it boots next, because this act restarted its region
    };

    template <class Make>
    EventId record(trace::EventSink* sink, Make make)
    {
        ++m_last.value;
        if (sink != nullptr) {
            sink->record(m_last, make());
        }
        if (m_instant >= m_nextReport) [[unlikely]] {
            reportUtilisation(sink);
        }
        return m_last;
    }

    // Agenda: world.cpp
    void perform(const QueueEntry&, trace::EventSink*);
    void skipStaleEntries();
    void reseed(std::uint64_t seed);
    bool validateTop();
    std::uint64_t nextOrder() { return ++m_order; }

    // Members: simulation_members.cpp
    template <class Handler>
    void makeStep(Slot, EventId event, bool boots, trace::EventSink*, Handler);
    void stepOnMessage(const Packet&, EventId, trace::EventSink*);
    void stepOnRequest(const Packet&, EventId, trace::EventSink*);
    void boot(Slot, EventId cause, trace::EventSink*);
    void crash(Slot, trace::CrashReason, EventId cause, trace::EventSink*);
    void pause(Slot, EventId cause, trace::EventSink*);
    void resume(Slot, EventId cause, trace::EventSink*);
    void performEffects(Slot, EventId step, trace::EventSink*);
    [[nodiscard]] std::uint64_t barrierOf(const Machine&) const;
    void performSend(Slot, Packet, EventId step, WriteBarrier, trace::EventSink*);
    bool performWrite(Slot, const node::Write&, EventId step, trace::EventSink*);
    void planSync(Slot);
    void finishSync(Slot, trace::EventSink*);
    void armTimer(Slot, node::TimerId, Duration after, EventId cause);
    void disarmTimer(Slot, node::TimerId);
    void fireTimer(std::uint32_t timer, trace::EventSink*);
    void setClock(const SetClock&, EventId cause, trace::EventSink*);
    [[nodiscard]] std::uint32_t takeTimerSlot();
    [[nodiscard]] std::optional<std::uint32_t> findTimer(NodeId, node::TimerId) const;

    // Messages: simulation_messages.cpp
    EventId sendPacket(Packet, EventId cause, trace::EventSink*);
    void addInFlight(Packet);
    void schedule(std::uint32_t slot, Instant due);
    void deliver(std::uint32_t slot, trace::EventSink*);
    void drop(std::uint32_t slot, trace::DropReason, trace::EventSink*);
    void duplicate(const Packet&, trace::EventSink*);
    Packet takePacket(std::uint32_t slot);
    void releaseHeldPackets(std::uint32_t rule);
    [[nodiscard]] std::optional<std::uint32_t> findPacket(EventId name) const;

    // Queues and connections: simulation_links.cpp
    faults::network::DeliveryOutcome transmit(Packet&);
    void markLinkBusy(Slot from, Slot to, Instant until);
    void dropUnsent(Slot, trace::EventSink*);
    [[nodiscard]] std::vector<std::uint32_t> packetsOn(Slot from, Slot to) const;
    void requeue();
    void closeConnection(Slot from, Slot to, EventId cause, trace::EventSink*);
    void notifyLeaderLost(Slot, NodeId lost, EventId cause);

    // Processors, and the marks of all queues: simulation_limits.cpp
    void addProcessors();
    void setCpu(const SetCpu&);
    [[nodiscard]] bool needsCpu(Slot, const QueueEntry&) const;
    [[nodiscard]] bool shouldShed(const QueueEntry& message) const;
    bool dropOverflow(const QueueEntry& message, trace::EventSink*);
    [[nodiscard]] bool isStillDue(const QueueEntry&) const;
    bool enqueue(Slot);
    void returnFutureArrivals();
    void planCpu(Slot);
    void restartCpu(Slot, trace::EventSink*);
    bool validateCpuEntry();
    void finishCpu(Slot, trace::EventSink*);
    void markWaits(const Packet&, EventId, trace::EventSink&) const;
    void startReports();
    void reportUtilisation(trace::EventSink*);

    // Actions: simulation_acts.h
    struct ActionValidator;
    struct ActionHandler;

    [[nodiscard]] trace::NodeState conditionOf(const Machine&) const;
    [[nodiscard]] std::optional<Slot> findSlot(NodeId) const;
    [[nodiscard]] Slot slotOf(NodeId) const;
    [[nodiscard]] NodeId idOf(Slot) const;
    [[nodiscard]] bool isMember(Slot place) const { return place < m_machines.size(); }
    [[nodiscard]] Slot slotCount() const;

    std::shared_ptr<const Config> m_config;
    Instant m_instant{};
    EventId m_last{};
    std::uint64_t m_order = 0;
    EventQueue m_eventQueue;
    std::vector<Machine> m_machines;
    Clients m_clients;
    LoadGenerator m_loads;
    faults::network::Network m_network;
    std::vector<Packet> m_packets;
    std::vector<std::uint32_t> m_freePackets;
    std::vector<Timer> m_timers;
    std::vector<std::uint32_t> m_freeTimers;
    std::vector<node::Sight> m_sights;
    DiskRecovery m_recovery;
    std::vector<Processor> m_processors; ///< by member; empty if they have never had limits
    std::map<std::pair<Slot, Slot>, BusyTime> m_busyLinks; ///< equal ends: that member's uplink
    Instant m_nextReport = Instant::max(); ///< of utilisation

    // The last step, and buffers that are reused.
    struct LastStep
    {
        EventId event{};
        Slot slot = 0;
        bool boots = false;
        Instant at{};
        std::optional<node::TimerId> timer{};
    };
    std::optional<LastStep> m_step;
    std::optional<trace::QueueWait> m_cpuWait; ///< only during a step that a processor has served
    node::Effects m_effects;
};

} // namespace lightcone::sim

#pragma once

#include "engine/analysis/checkers/invariants/monitor.h"
#include "engine/core/dice.h"
#include "engine/core/error.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/faults/network/conditions.h"
#include "engine/faults/network/network.h"
#include "engine/node/loss.h"
#include "engine/node/node.h"
#include "engine/node/protocol.h"
#include "engine/real/cluster/mirror/hints.h"
#include "engine/real/cluster/mirror/input.h"
#include "engine/real/cluster/wire/inputs.h"
#include "engine/scenario/parser/plan.h"
#include "engine/sim/actions.h"
#include "engine/sim/copy_on_write.h"
#include "engine/sim/packet.h"
#include "engine/trace/sink.h"
#include "engine/trace/state.h"
#include "engine/trace/symptom.h"

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace lightcone::real::cluster::mirror {

/// A live cluster, repeated in the explorer: every node's state machine makes the steps of its
/// input log again, and the effects become the run's events. A copy serves as a keyframe. The same
/// inputs give the same events, whether they are recorded or not.
class ClusterMirror
{
public:
    explicit ClusterMirror(scenario::parser::PlanPtr);

    /// Applies the next input, which is not before inputTime(). What cannot be repeated becomes a
    /// Gap event.
    void applyInput(const Input&, trace::EventSink*);

    /// The input with placeholders for the states and disks that it brings, which this world has at
    /// present. Nothing if the world has not been able to take them.
    [[nodiscard]] std::optional<Input> withoutStates(const Input&) const;

    /// Applies a result of the lender's withoutStates(). Both worlds then share those states.
    void applyInput(const Input&, trace::EventSink*, const ClusterMirror* lender);

    [[nodiscard]] const scenario::parser::Plan& plan() const { return *m_plan; }
    [[nodiscard]] const scenario::parser::PlanPtr& sharedPlan() const { return m_plan; }
    [[nodiscard]] EventId last() const { return m_last; }
    [[nodiscard]] Instant now() const { return m_now; }

    /// All members in the plan's order. Valid until the next change.
    [[nodiscard]] std::span<const node::Sight> sights() const { return m_sights; }
    [[nodiscard]] const analysis::checkers::InvariantMonitor& monitor() const { return m_monitor; }

    /// The lost writes that the invariants have seen, also before a gap.
    [[nodiscard]] std::vector<node::Loss> losses() const;

    /// The request as events name it: the explorer stays one client when it renews its session.
    [[nodiscard]] RequestId displayedRequestId(RequestId) const;

    /// What the newest step did.
    [[nodiscard]] const node::Effects& effects() const { return m_effects; }

    /// Whether the known states of all nodes existed at one moment. If a node's input log is behind
    /// its messages, only gap-tolerant invariants are judged.
    [[nodiscard]] bool isConsistentCut() const;

    /// Whether an operator has removed the member. Its later inputs are ignored.
    [[nodiscard]] bool isRemoved(NodeId) const;

    /// Whether the node's input log can be followed from the last entry on.
    [[nodiscard]] bool isFollowing(NodeId) const;
    [[nodiscard]] std::uint64_t incarnation(NodeId) const;
    [[nodiscard]] std::uint64_t entry(NodeId) const; ///< the last applied entry
    [[nodiscard]] trace::Life life(NodeId) const;
    [[nodiscard]] bool isReachable(NodeId) const; ///< it is neither silent nor down

    /// Whether this message can be delivered now: its Send is already in the run, or will never
    /// appear.
    [[nodiscard]] bool isDeliverable(const cluster::MessageName&) const;

    /// How much of a node's state is described.
    enum class Detail : std::uint8_t { Whole, AbridgedIfLarge, None };
    [[nodiscard]] trace::ClusterState state(Detail = Detail::Whole) const;

    /// About the encoded size of the largest state.
    [[nodiscard]] std::size_t largestState() const;

    /// Whether this act on links, clocks or disks is none that the world has seen.
    [[nodiscard]] bool isNewFault(const std::string& line) const;

    [[nodiscard]] trace::NodeState conditionOf(NodeId) const;

    /// A node's state and durable disk, to continue as a simulation; nullptr if unknown.
    [[nodiscard]] const node::Node* nodeOf(NodeId) const;
    [[nodiscard]] const node::Disk* diskOf(NodeId) const;

    /// Writes that were handed to the disk and are not yet durable, in order.
    [[nodiscard]] std::vector<node::PayloadPtr> unsyncedWrites(NodeId) const;

    /// Its timers and their remaining times on its own clock.
    [[nodiscard]] std::vector<std::pair<node::TimerId, Duration>> timersOf(NodeId) const;

    /// A fingerprint of a node's state, to compare it with the real one.
    [[nodiscard]] std::uint64_t fingerprint(NodeId) const;

    [[nodiscard]] const faults::network::Network& network() const { return m_network; }
    [[nodiscard]] sim::DiskCondition diskConditionOf(NodeId) const; ///< injected disk faults

    /// The time of the newest input. Unlike now(), it goes on from one part to the next.
    [[nodiscard]] Instant inputTime() const { return m_now + m_origin; }

    /// A copy without events, for a part that begins now. Its first input must be partStartInput().
    /// The invariants keep their memory.
    [[nodiscard]] ClusterMirror withoutPast() const;
    [[nodiscard]] Input partStartInput() const;

    /// The same input with the nodes' states, for a new world.
    [[nodiscard]] Input partStartWithStates() const;

    /// The inputs that follow either of them, for silent nodes and lasting symptoms.
    [[nodiscard]] std::vector<Input> carriedOverInputs() const;

private:
    struct TimerState
    {
        node::TimerId id{};
        EventId cause{};
        Instant armed{};
        Instant due{};
    };

    struct UnsyncedWrite
    {
        node::PayloadPtr record{};
        EventId event{};
    };

    /// A message or reply that waits for the disk.
    struct OutgoingMessage
    {
        std::uint64_t barrier = 0;
        cluster::MessageName name{}; ///< for a reply, `from` is none
        NodeId to{};
        node::PayloadPtr payload{};
        node::Answer answer = node::Answer::Done;
        RequestId request{};
        EventId cause{};
    };

    struct Member
    {
        NodeId id{};
        trace::Life life = trace::Life::NotStarted;
        bool known = false; ///< its input log is being followed
        bool isRemoved = false;
        sim::CopyOnWrite<node::Node> node{};
        sim::CopyOnWrite<node::Disk> disk{};
        Dice dice{};
        std::uint64_t incarnation = 0;
        std::uint64_t entry = 0;
        // Messages prove that the node is further than its input log: its incarnation and entry.
        std::pair<std::uint64_t, std::uint64_t> ahead{}; ///< its incarnation and entry at that time
        std::uint64_t aheadSynced = 0;
        cluster::HybridTime doubted{}; ///< its state is uncertain until it reports a later time
        bool reveals = false; ///< its next entry boots from a disk whose content is unknown here
        EventId anchor{}; ///< the cause of effects from before its input log began
        EventId lastStep{};
        EventId act{}; ///< the last act on this node
        std::vector<TimerState> timers{}; ///< sorted
        std::deque<UnsyncedWrite> writing{}; ///< not yet durable
        std::uint64_t written = 0;
        std::uint64_t forced = 0; ///< the newest forced write, which messages wait for
        std::uint64_t synced = 0;
        std::deque<OutgoingMessage> outbox{};
        bool stopping = false;
        bool stopped = false; ///< it stopped cleanly: its input log is complete
        Duration offset{}; ///< of its machine's clock
        Duration reportedOffset{}; ///< the offset in the newest note about it
        sim::ClockCondition clock{}; ///< injected clock faults
        sim::DiskCondition diskCondition{};
        std::optional<std::string> whyUnreachable{};
        node::SetupPtr setup{};
        std::string settings{}; ///< in which that differs from the plan
        bool isNewProcess = false; ///< until it boots or joins
        std::vector<std::string> ownActs{}; ///< sent by the explorer, and not reported yet
    };

    struct InFlightMessage
    {
        EventId send{};
        NodeId to{};
        node::PayloadPtr payload{};
        Instant sent{};
    };

    struct AwaitedReply
    {
        EventId request{}; ///< none: only the act is known
        EventId act{};
        NodeId at{};
        node::PayloadPtr body{};
        NodeId knownAs{}; ///< the explorer's newest id, if it has renewed its session
        std::optional<Instant> heard{}; ///< when a node last received it, in this part
        Instant begun{}; ///< as far as the events tell
    };

    struct RecentAct
    {
        std::string line;
        EventId act{};
        Instant at{};
        std::vector<NodeId> reporters{}; ///< none stands for the explorer
    };

    template <class Make>
    EventId record(trace::EventSink* sink, Make make)
    {
        ++m_last.value;
        if (sink != nullptr) {
            sink->record(m_last, make());
        }
        return m_last;
    }

    // Inputs: world.cpp
    void applyInput(Member&, const NodeJoined&, trace::EventSink*);
    void applyInput(Member&, const InputRecorded&, trace::EventSink*);
    void applyInput(Member&, const InputsLost&, trace::EventSink*);
    void applyInput(Member&, const ProcessEnded&, trace::EventSink*);
    void applyInput(Member&, const ReachabilityChanged&, trace::EventSink*);
    Result<void> restore(Member&, const cluster::Checkpoint&);
    void recordGap(Member&, const std::string& why, trace::EventSink*);
    void crash(Member&, trace::EventSink*);
    EventId recordNote(NodeId, EventId cause, std::string text, trace::EventSink*);

    void recordClockOffset(Member&, trace::EventSink*);

    // What the explorer knows besides: hints.cpp
    void applyInput(Member&, const NodeHint&, trace::EventSink*);
    Result<void> applySettings(Member&, const std::string& settings);

    // Members that are not seen or removed: membership.cpp
    enum class Visibility : std::uint8_t {
        Seen,
        NotSeen, ///< it may have taken steps that are not known
        Absent, ///< removed, or a spare without a sign of life; its disk is not known
    };
    [[nodiscard]] Visibility visibilityOf(const Member&) const;
    void remove(Member&, trace::EventSink*);
    std::vector<std::size_t> observe(node::Observation);

    // Parts of a long run: parts.cpp
    void applyInput(const PartBegan&, trace::EventSink*);
    void restore(const MemberImage&, trace::EventSink*);
    void recordInitialState(Member&, trace::EventSink*);
    void repeatVerdicts(EventId cause, trace::EventSink*);
    [[nodiscard]] cluster::Checkpoint checkpointOf(const Member&) const;

    // Input log entries and effects of steps: steps.cpp
    Result<void> applyEntry(Member&, const cluster::Booted&, trace::EventSink*);
    Result<void> applyEntry(Member&, const cluster::MessageDelivered&, trace::EventSink*);
    Result<void> applyEntry(Member&, const cluster::TimerFired&, trace::EventSink*);
    Result<void> applyEntry(Member&, const cluster::RequestReceived&, trace::EventSink*,
                            Duration age = {});
    Result<void> applyEntry(Member&, const cluster::WritesSynced&, trace::EventSink*);
    Result<void> applyEntry(Member&, const cluster::MessageDropped&, trace::EventSink*);
    Result<void> applyEntry(Member&, const cluster::ContactChanged&, trace::EventSink*);
    Result<void> applyEntry(Member&, const cluster::FaultInjected&, trace::EventSink*);
    Result<void> applyEntry(Member&, const cluster::LifeChanged&, trace::EventSink*);
    template <class Handler>
    void makeStep(Member&, EventId event, bool boots, trace::EventSink*, Handler);
    void performEffects(Member&, EventId step, trace::EventSink*);
    void sendWhenDurable(Member&, OutgoingMessage, node::Leaves, trace::EventSink*);
    void recordSend(Member&, const OutgoingMessage&, trace::EventSink*);
    void flushOutbox(Member&, trace::EventSink*);

    /// Lets a message leave although its node has not reported that it may.
    void forceSend(const cluster::MessageName&, trace::EventSink*);
    void armTimer(Member&, node::TimerId, Duration after, EventId cause);
    void checkInvariants(Member&, EventId event, bool boots, trace::EventSink*);
    EventId findOrRecordSend(NodeId from, const cluster::MessageName&, NodeId to,
                             const node::PayloadPtr&, trace::EventSink*);
    void forgetFlights(NodeId to, Instant sentUntil, std::uint8_t detail, trace::EventSink*);
    void endUnseenFlights(NodeId to, trace::EventSink*);
    static bool isBehind(const Member&);
    void markAheadOfLog(Member&, const cluster::MessageName&);
    void markStatesUncertain(const cluster::HybridTime& at);
    void handleCatchUp(const Member&, bool wasBehind, trace::EventSink*);
    [[nodiscard]] bool isUsed(const node::Disk&) const;
    void restartInvariants();
    void suspendInvariants(const Member&, std::string_view why, trace::EventSink*);

    // Clients: steps.cpp
    EventId findOrRecordRequest(NodeId at, RequestId, const node::PayloadPtr&, Duration age,
                                trace::EventSink*);
    void finishOperation(const OutgoingMessage&, NodeId by, trace::EventSink*);

    // Acts of users: acts.cpp
    void applyInput(const UserActed&, trace::EventSink*);
    void applyInput(const RequestTimedOut&, trace::EventSink*);
    EventId findOrRecordAct(const std::string& line, NodeId reporter, trace::EventSink*);
    EventId recordAct(const std::string& line, bool isOwn, trace::EventSink*);
    void recordActConsequences(const std::string& line, EventId act, trace::EventSink*);
    struct ActConsequences;

    [[nodiscard]] Member* find(NodeId);
    [[nodiscard]] const Member* find(NodeId) const;
    [[nodiscard]] sim::Slot slotOf(NodeId) const;

    scenario::parser::PlanPtr m_plan;
    EventId m_last{};
    Instant m_now{};
    Duration m_origin{}; ///< the inputs' time at which this part begins
    std::optional<std::int64_t> m_began; ///< see Input::began
    std::vector<std::string> m_faults; ///< see PartBegan::faults
    std::vector<trace::Symptom> m_symptoms; ///< that last
    std::vector<Member> m_members;
    std::vector<node::Sight> m_sights;
    analysis::checkers::InvariantMonitor m_monitor;
    std::vector<node::Loss> m_lossesBeforeGap;
    faults::network::Network m_network;
    std::map<cluster::MessageName, InFlightMessage> m_flights;
    std::map<cluster::MessageName, EventId>
        m_copied; ///< delivered while a rule duplicates messages
    std::set<cluster::MessageName> m_early; ///< arrived before their Send was known
    std::map<RequestId, AwaitedReply> m_operations; ///< begun and not yet ended
    std::map<NodeId, std::uint32_t> m_finished; ///< by client: the newest operation that has ended
    std::map<NodeId, NodeId> m_firstIds; ///< of the explorer, by its later ones
    std::vector<RecentAct> m_acts; ///< acts of the last seconds
    Instant m_entryNow{}; ///< from the current entry
    node::Deadline m_entryDeadline{};
    bool m_past = false; ///< from the current input
    std::vector<NodeId> m_incompleteNodes; ///< from the current input
    const ClusterMirror* m_lender = nullptr; ///< of the current input
    cluster::HybridTime m_latest{}; ///< over all entries
    node::Effects m_effects;
    std::optional<node::TimerId> m_timer; ///< that began the newest step
};

} // namespace lightcone::real::cluster::mirror

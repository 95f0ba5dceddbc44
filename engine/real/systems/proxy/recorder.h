#pragma once

#include "engine/real/support/hosting/journal.h"
#include "engine/real/systems/proxy/outside_write_detector.h"
#include "engine/trace/state_log.h"

#include <deque>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace lightcone::real::systems {

/// How often each member is polled.
constexpr Duration pollInterval = std::chrono::milliseconds(100);

/// Returns the age to show for a state: 0 while the member responds to polls, and otherwise the age
/// rounded down to a step.
Duration shownAge(Duration);

/// Records a run: the events with their causes, and the members' states. Passes the events to the
/// system's checker and observer.
class Recorder
{
public:
    Recorder(const System&, trace::RunInfo, std::function<Instant()> clock);

    /// The layout must live as long as events are added.
    void startChecking(const ClusterLayout&);
    void stopChecking();

    /// Records the event at the current time.
    EventId add(trace::Event);
    EventId addText(trace::Kind, NodeId, EventId cause, std::string text, std::uint16_t tag = 0,
                    std::uint8_t detail = 0);

    /// Records a message between members, with the cause that the system guesses.
    EventId send(NodeId from, NodeId to, const node::PayloadPtr&);

    // These functions record the delivery or loss of the message whose Send event is `sent`.
    EventId deliver(EventId sent);
    void drop(EventId sent, trace::DropReason);

    /// Records that a service has appended a record to its log.
    void recordWrite(NodeId, node::PayloadPtr record, node::Sync);

    /// Returns the cause that the observer knows for a Send or a Write, or no event.
    [[nodiscard]] EventId knownCauseOf(const trace::Event& send) const
    {
        return m_observer ? m_observer->causeOf(send) : EventId{};
    }

    /// Returns nullptr if the system has no checker.
    [[nodiscard]] Checker* checker() const { return m_checker.get(); }

    void onPollStarted(NodeId id) { m_outside.onPollStarted(id, last()); }

    /// Records the response to a poll that began at `asked`.
    void onPoll(NodeId, describe::Value state, Instant asked,
                const std::optional<ChangeCount>& changes = {});

    /// Returns true if only a poll of this member would reveal a write by an outside client.
    [[nodiscard]] bool mayHideWrites(NodeId id) const
    {
        return lifeOf(id) == trace::Life::Up && m_outside.dependsOnPollsOf(id);
    }

    /// Returns the newest note about a write by an outside client, or no event.
    [[nodiscard]] EventId lastOutsideWrite() const { return m_lastOutsideWrite; }

    /// Updates the ages of the states. Call it once for each round of polls.
    void tick();

    [[nodiscard]] trace::Life lifeOf(NodeId id) const { return m_members[id.value - 1].life; }

    /// Returns the member's state without its age. Before the first poll, the value does not
    /// exist().
    [[nodiscard]] const describe::Value& stateOf(NodeId id) const
    {
        return m_members[id.value - 1].state;
    }
    [[nodiscard]] bool isFresh(NodeId) const;

    /// Returns the members' states, indexed by id - 1. For a member that does not respond, the
    /// value does not exist().
    [[nodiscard]] std::vector<describe::Value> freshStates() const;

    /// Returns one verdict for each invariant of the card.
    [[nodiscard]] std::vector<analysis::checkers::Verdict> verdicts() const;

    /// Returns the journal, with its clock set to the current time.
    support::hosting::Journal& journal();
    [[nodiscard]] EventId last() const { return m_journal.last(); }
    [[nodiscard]] Instant now() const { return m_clock(); }
    [[nodiscard]] const std::shared_ptr<trace::Trace>& trace() const { return m_journal.trace(); }
    [[nodiscard]] const std::shared_ptr<trace::StateLog>& log() const { return m_log; }

private:
    struct Member
    {
        trace::Life life = trace::Life::NotStarted;
        describe::Value state{};
        Instant answered{}; ///< the time of the newest poll with a response
        Duration age{}; ///< the age as recorded
        std::deque<EventId> received{}; ///< the newest first
        EventId waitsFor{}; ///< the event that will show a change of the member's state
        std::string change{}; ///< the description of that change
    };

    EventId addWithCause(trace::Event);
    void updateLife(const trace::Event&);
    void recordOutsideWrite(const OutsideWriteDetector::OutsideWrite&);
    void recordState(NodeId);
    void updateLane(NodeId);

    const System* m_system;
    std::function<Instant()> m_clock;
    support::hosting::Journal m_journal;
    std::shared_ptr<trace::StateLog> m_log = std::make_shared<trace::StateLog>();
    std::vector<Member> m_members;
    std::unique_ptr<Checker> m_checker;
    std::unique_ptr<MessageObserver> m_observer;
    OutsideWriteDetector m_outside;
    EventId m_lastOutsideWrite{};
};

} // namespace lightcone::real::systems

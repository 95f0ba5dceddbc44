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

/// The age of a state as it is shown: 0 while the polls are answered, and then in steps.
Duration shownAge(Duration);

/// Writes a run: its events with their causes, and the members' states. It shows the events to the
/// system's checker and observer.
class Recorder
{
public:
    Recorder(const System&, trace::RunInfo, std::function<Instant()> clock);

    /// The layout must live as long as events are added.
    void startChecking(const ClusterLayout&);
    void stopChecking();

    /// Records the event now.
    EventId add(trace::Event);
    EventId addText(trace::Kind, NodeId, EventId cause, std::string text, std::uint16_t tag = 0,
                    std::uint8_t detail = 0);

    /// Records a message between members, with the cause that the system guesses.
    EventId send(NodeId from, NodeId to, const node::PayloadPtr&);

    // The end of the message with that Send.
    EventId deliver(EventId sent);
    void drop(EventId sent, trace::DropReason);

    /// A service has appended a record to its log.
    void recordWrite(NodeId, node::PayloadPtr record, node::Sync);

    /// The cause that the observer knows for a Send or a Write; none if it knows none.
    [[nodiscard]] EventId knownCauseOf(const trace::Event& send) const
    {
        return m_observer ? m_observer->causeOf(send) : EventId{};
    }

    /// nullptr if the system has none.
    [[nodiscard]] Checker* checker() const { return m_checker.get(); }

    /// A poll begins.
    void onPollStarted(NodeId id) { m_outside.onPollStarted(id, last()); }

    /// Takes the answer to a poll that began at `asked`.
    void onPoll(NodeId, describe::Value state, Instant asked,
                const std::optional<ChangeCount>& changes = {});

    /// Whether only a poll of this member would show a write of another client.
    [[nodiscard]] bool mayHideWrites(NodeId id) const
    {
        return lifeOf(id) == trace::Life::Up && m_outside.dependsOnPollsOf(id);
    }

    /// The newest note about such a write; none if there is none.
    [[nodiscard]] EventId lastOutsideWrite() const { return m_lastOutsideWrite; }

    /// Call it once for each round of polls. It updates the ages.
    void tick();

    [[nodiscard]] trace::Life lifeOf(NodeId id) const { return m_members[id.value - 1].life; }

    /// Without its age; it does not exist() before the first poll.
    [[nodiscard]] const describe::Value& stateOf(NodeId id) const
    {
        return m_members[id.value - 1].state;
    }
    [[nodiscard]] bool isFresh(NodeId) const;

    /// At id - 1. Those of members that do not answer do not exist.
    [[nodiscard]] std::vector<describe::Value> freshStates() const;

    /// One for each invariant of the card.
    [[nodiscard]] std::vector<analysis::checkers::Verdict> verdicts() const;

    /// With the present time.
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
        Instant answered{}; ///< its newest poll
        Duration age{}; ///< as it is recorded
        std::deque<EventId> received{}; ///< the newest first
        EventId waitsFor{}; ///< the event that will show a change of its state
        std::string change{}; ///< that one, in words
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

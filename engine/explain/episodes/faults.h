#pragma once

#include "engine/explain/episodes/cluster.h"
#include "engine/explain/episodes/findings.h"

#include <functional>

namespace lightcone::explain::episodes {

/// Faults that are mended one by one, and disturb for as long as they last.
bool isDisturbance(const Episode&);

/// Turns the events of each act into one fault or recovery. It sees each event before the
/// analysis does, and adds the silences of members to its conditions.
class FaultTracker
{
public:
    /// `changed` hears of each fault and recovery when all its events are known.
    FaultTracker(Cluster&, analysis::requests::FaultConditions&, Findings&,
                 std::function<void(const Episode&)> changed);

    void see(EventId, const trace::Event&);

    /// A polled member has stopped or begun to answer.
    void seePoll(const trace::LaneChange& before, const trace::LaneChange& after);

    /// A fault or recovery that a card's row has found. A recovery mends those of its node.
    void addOfProtocol(Episode);

    void report(Instant now, std::vector<Episode>&) const;
    void describe(Present&) const;

private:
    [[nodiscard]] bool joinsCuts(const trace::Event&) const;
    void seeAct(EventId, const trace::Event&);
    void seeStopping(const trace::Event&);
    void seeLife(EventId, const trace::Event&);
    void seeRemoval(EventId, const trace::Event&);
    void seeCut(EventId, const trace::Event&);
    void seeCondition(EventId, const trace::Event&);
    void seeContact(EventId, const trace::Event&);
    void tellSilences(EventId, const trace::Event&);
    void seeAddress(EventId, const trace::Event&);
    void seeUnseen(Type, EventId, const std::string& what, bool lasts);

    /// The episode to which the event belongs; a new one unless it continues the current one.
    Episode& current(Kind, Type, EventId, const trace::Event&);
    [[nodiscard]] Episode completed(Episode) const;
    void finish();
    void closeRepairedFaults(Episode& change);
    void setSilent(NodeId, EventId, bool);
    [[nodiscard]] bool lasts(const Episode& fault) const;

    Cluster* m_cluster;
    analysis::requests::FaultConditions* m_conditions;
    Findings* m_findings;
    std::function<void(const Episode&)> m_changed;
    std::optional<Episode> m_current; ///< more of its events may follow
    std::vector<Episode> m_open;
    std::map<std::string, Episode> m_unseen; ///< of a watch: by address, or by member's name
    std::map<NodeId, std::string> m_whyStopping;
};

} // namespace lightcone::explain::episodes

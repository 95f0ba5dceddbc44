#pragma once

#include "engine/node/protocol.h"
#include "engine/real/cluster/host/status.h"
#include "engine/trace/trace.h"

#include <map>

namespace lightcone::real::cluster {

/// Finds the conditions that a protocol's card states about a node, such as a parked saga.
class CardAlarms
{
public:
    CardAlarms(const node::Card&, const node::Setup&);

    /// Reads the state twice a second, or less often if that would take over 1 % of the time.
    void tick(const node::Node&, Instant now);
    void addTo(NodeStatus&) const;

private:
    struct AlarmRule
    {
        node::EpisodeCard card;
        Duration after{};
        std::map<std::string, Instant> since{}; ///< by what tells its cases apart
    };

    void evaluateRule(AlarmRule&, const node::Node&, Instant now);

    trace::RunInfo m_about;
    std::vector<AlarmRule> m_rules;
    std::vector<trace::Symptom> m_found;
    Instant m_next{};
};

} // namespace lightcone::real::cluster

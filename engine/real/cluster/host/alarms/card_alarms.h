#pragma once

#include "engine/node/protocol.h"
#include "engine/real/cluster/host/status.h"
#include "engine/trace/trace.h"

#include <map>

namespace lightcone::real::cluster {

/// Checks a node's state for the alarm conditions that the protocol's card defines, such as a
/// parked saga.
class CardAlarms
{
public:
    CardAlarms(const node::Card&, const node::Setup&, NodeId self);

    /// Evaluates the conditions twice a second, or less often if the evaluation would take more
    /// than 1 % of the time.
    void tick(const node::Node&, Instant now);
    void addTo(NodeStatus&) const;

private:
    struct AlarmRule
    {
        node::EpisodeCard card;
        Duration after{};
        /// When each case of the condition was first seen, by the key that distinguishes the cases.
        std::map<std::string, Instant> since{};
    };

    void evaluateRule(AlarmRule&, const node::Node&, Instant now);

    trace::RunInfo m_about;
    std::vector<AlarmRule> m_rules;
    std::vector<trace::Symptom> m_found;
    Instant m_next{};
};

} // namespace lightcone::real::cluster

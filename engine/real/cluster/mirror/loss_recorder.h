#pragma once

#include "engine/real/cluster/mirror/cluster_mirror.h"
#include "engine/real/cluster/mirror/rollback_losses.h"
#include "engine/trace/trace.h"

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::real::cluster::mirror {

/// Stores the lost writes of a live run in the trace, beside the events. The explorer does not
/// observe clients, so a write counts as acknowledged if the trace contains its response.
class LossRecorder
{
public:
    /// `first` is the mirror before the trace's first event.
    explicit LossRecorder(const ClusterMirror& first);

    /// Continues `whole` from an earlier state of its mirror.
    LossRecorder(const LossRecorder& whole, const ClusterMirror& earlier);

    /// Call this after each input.
    void observe(const ClusterMirror& world, const trace::Trace& trace, const Input& input)
    {
        m_rollbacks.observe(world, trace, input.node);
    }

    void update(const ClusterMirror&, trace::Trace&);

private:
    void findAnswers(const std::vector<node::Loss>&, const ClusterMirror&, const trace::Trace&);

    RollbackLosses m_rollbacks;
    std::set<std::pair<EventId, std::string>> m_ofEarlierParts;
    /// Whether each lost write was acknowledged, by the request id that events show.
    std::map<RequestId, bool> m_wasDone;
    EventId m_searched{};
};

} // namespace lightcone::real::cluster::mirror

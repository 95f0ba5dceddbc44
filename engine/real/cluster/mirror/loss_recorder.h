#pragma once

#include "engine/real/cluster/mirror/cluster_mirror.h"
#include "engine/trace/trace.h"

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::real::cluster::mirror {

/// Keeps the lost writes of a live run beside its events. Clients are not observed, so a write
/// counts as acknowledged if the trace has its answer.
class LossRecorder
{
public:
    /// The world before the trace's first event.
    explicit LossRecorder(const ClusterMirror& first);

    void update(const ClusterMirror&, trace::Trace&);

private:
    void findAnswers(const std::vector<node::Loss>&, const ClusterMirror&, const trace::Trace&);

    std::set<std::pair<EventId, std::string>> m_ofEarlierParts;
    std::map<RequestId, bool> m_wasDone; ///< for the lost writes, as events name them
    EventId m_searched{};
};

} // namespace lightcone::real::cluster::mirror

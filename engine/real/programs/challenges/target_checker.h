#pragma once

#include "engine/analysis/checkers/verdict.h"
#include "engine/real/programs/challenges/challenges.h"
#include "engine/real/programs/vocabulary.h"

#include <boost/json/object.hpp>

#include <map>
#include <memory>
#include <vector>

namespace lightcone::real::programs {

using TargetVerdicts = std::map<ChallengeTarget::Kind, analysis::checkers::Verdict>;

/// Checks the requirements in a challenge's text that Maelstrom does not check. Where the
/// workload's operations reveal too little, the checker sends probes. A probe is a request at the
/// end of the run, after all faults, which neither the WorkloadChecker nor the metrics count.
class TargetChecker
{
public:
    /// At most one request for each node.
    using Probes = std::map<NodeId, boost::json::object>;

    TargetChecker(std::vector<NodeId> nodes, ProgramNames names)
        : m_nodes(std::move(nodes))
        , m_names(names)
    {
    }
    TargetChecker(const TargetChecker&) = delete;
    TargetChecker& operator=(const TargetChecker&) = delete;
    virtual ~TargetChecker() = default;

    /// Is called when any request ends.
    virtual void onRequestEnded(const WorkloadOperation&, bool isProbe) = 0;

    /// Returns the next probes, or an empty map if the checker knows enough. Is called while no
    /// request is pending, and once more after the last probes.
    virtual Probes nextProbes() = 0;

    /// Returns true if the probes are sent before the final reads, while the nodes are isolated
    /// from each other.
    [[nodiscard]] virtual bool isolatesNodes() const { return false; }

    [[nodiscard]] virtual TargetVerdicts verdicts() const = 0;

protected:
    [[nodiscard]] const std::vector<NodeId>& nodes() const { return m_nodes; }
    [[nodiscard]] std::string nameOf(NodeId node) const { return m_names.nameOf(node); }

private:
    std::vector<NodeId> m_nodes;
    ProgramNames m_names;
};

/// Returns the challenge's checker. Returns nullptr if the challenge has no extra targets, or if a
/// setting has replaced its workload.
std::unique_ptr<TargetChecker> checkerOf(const Challenge&, std::string_view workload,
                                         const std::vector<NodeId>&, const ProgramNames&);

// The checkers of the workloads.
std::unique_ptr<TargetChecker> broadcastChecker(const std::vector<NodeId>&, const ProgramNames&);
std::unique_ptr<TargetChecker> logChecker(const std::vector<NodeId>&, const ProgramNames&);
std::unique_ptr<TargetChecker> registerChecker(const std::vector<NodeId>&, const ProgramNames&);

} // namespace lightcone::real::programs

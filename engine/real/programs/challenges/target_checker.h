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

/// Judges what the text of a challenge asks for, and Maelstrom does not check. Where the workload's
/// operations do not show enough, it sends probes: requests at the end of the run, after all
/// faults, which neither the workload's judge nor the figures count.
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

    /// Sees the end of every request.
    virtual void onRequestEnded(const WorkloadOperation&, bool isProbe) = 0;

    /// What to ask next; nothing if all is known. It is called while no request is open, and once
    /// more after the last probes.
    virtual Probes nextProbes() = 0;

    /// Whether the probes come before the last reads, while no node hears another.
    [[nodiscard]] virtual bool isolatesNodes() const { return false; }

    [[nodiscard]] virtual TargetVerdicts verdicts() const = 0;

protected:
    [[nodiscard]] const std::vector<NodeId>& nodes() const { return m_nodes; }
    [[nodiscard]] std::string nameOf(NodeId node) const { return m_names.nameOf(node); }

private:
    std::vector<NodeId> m_nodes;
    ProgramNames m_names;
};

/// nullptr if the challenge has no further targets, or a setting has replaced its workload.
std::unique_ptr<TargetChecker> checkerOf(const Challenge&, std::string_view workload,
                                         const std::vector<NodeId>&, const ProgramNames&);

// The checkers of the workloads.
std::unique_ptr<TargetChecker> broadcastChecker(const std::vector<NodeId>&, const ProgramNames&);
std::unique_ptr<TargetChecker> logChecker(const std::vector<NodeId>&, const ProgramNames&);
std::unique_ptr<TargetChecker> registerChecker(const std::vector<NodeId>&, const ProgramNames&);

} // namespace lightcone::real::programs

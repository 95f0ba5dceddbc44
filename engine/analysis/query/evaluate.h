#pragma once

#include "engine/analysis/query/datum.h"
#include "engine/analysis/query/expression.h"
#include "engine/analysis/query/query.h"

#include <boost/container/flat_map.hpp>

#include <cstddef>
#include <optional>
#include <vector>

namespace lightcone::analysis::query {

/// Caches the values of aggregates that are nested in another aggregate.
using InnerAggregates = boost::container::flat_map<const Expression*, Datum>;

/// The cluster, node or event that a query is evaluated on.
struct EvaluationTarget
{
    const describe::NodeNames* names = nullptr;
    EvaluationProblem* problem = nullptr;
    const ClusterView* cluster = nullptr;
    std::optional<std::size_t> node{};
    const trace::Trace* trace = nullptr;
    EventId event{};
    /// For each "preceded by": whether its right side held strictly before the event.
    const std::vector<bool>* pasts = nullptr;
    trace::RequestMatchCache* recent = nullptr;
    InnerAggregates* inner = nullptr; ///< set inside an aggregate
};

Datum evaluate(const Expression&, const EvaluationTarget&);
bool isTrue(const Expression&, const EvaluationTarget&);

const describe::NodeNames& namesOf(const std::shared_ptr<const OwnedNodeNames>&);

} // namespace lightcone::analysis::query

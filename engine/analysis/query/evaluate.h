#pragma once

#include "engine/analysis/query/datum.h"
#include "engine/analysis/query/expression.h"
#include "engine/analysis/query/query.h"

#include <boost/container/flat_map.hpp>

#include <cstddef>
#include <optional>
#include <vector>

namespace lightcone::analysis::query {

/// The values of aggregates that stand inside another one.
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
    const std::vector<bool>* pasts = nullptr; ///< strictly before the event, for "preceded by"
    trace::RequestMatchCache* recent = nullptr;
    InnerAggregates* inner = nullptr; ///< set inside an aggregate
};

Datum evaluate(const Expression&, const EvaluationTarget&);
bool isTrue(const Expression&, const EvaluationTarget&);

const describe::NodeNames& namesOf(const std::shared_ptr<const OwnedNodeNames>&);

} // namespace lightcone::analysis::query

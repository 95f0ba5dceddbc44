#pragma once

#include "engine/real/programs/follow/carriers.h"
#include "engine/real/programs/follow/value_tree.h"

namespace lightcone::real::programs {

/// A value tree, and the cause of its failure as a clause that ends a verdict's sentence: "it
/// stopped between n1 and n2".
struct ExplainedTree
{
    ValueTree tree;
    std::string clause{}; ///< empty if nothing went wrong
};

/// Returns the tree of how the value spread: from whom each node first got it, and where it
/// stopped. The ValueCarriers must have been built for this value.
ExplainedTree spreadOf(const trace::Trace&, const SetContents&, const ValueCarriers&,
                       std::int64_t value);

/// What went wrong between the nodes of a counter and their key-value service.
struct CounterFindings
{
    /// Writes that overwrote an addition, the clearest case first.
    std::vector<ExplainedTree> collisions;
    /// The stale read behind each node's last response to a read.
    std::map<NodeId, ExplainedTree> staleReads;
};

CounterFindings counterFindingsOf(const trace::Trace&, EventId last);

} // namespace lightcone::real::programs

#pragma once

#include "engine/real/programs/follow/carriers.h"
#include "engine/real/programs/follow/value_tree.h"

namespace lightcone::real::programs {

/// A story, and its cause as the end of a verdict's sentence: "it stopped between n1 and n2".
struct ExplainedTree
{
    ValueTree tree;
    std::string clause{}; ///< empty if nothing went wrong
};

/// Who first got the value from whom, and where it stopped. The carriers must know the value.
ExplainedTree spreadOf(const trace::Trace&, const SetContents&, const ValueCarriers&,
                       std::int64_t value);

/// What went wrong between the nodes of a counter and their key-value service.
struct CounterFindings
{
    std::vector<ExplainedTree> collisions; ///< writes that replaced an addition, the plainest first
    std::map<NodeId, ExplainedTree> staleReads; ///< behind a node's last answer to a read
};

CounterFindings counterFindingsOf(const trace::Trace&, EventId last);

} // namespace lightcone::real::programs

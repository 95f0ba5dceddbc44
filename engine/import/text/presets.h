#pragma once

#include "engine/import/text/mapping.h"

namespace lightcone::importing {

/// Finds the node in a sentence: "raft 3", "[node-3]", "S3".
MappingRule nodeInSentence();

/// Splits the output of the tests of 6.824 into runs.
void addGoTests(Mapping&);

/// "node-" for node-1 and node-2; empty unless all are such.
std::string prefixOfNodes(const std::vector<std::string>&);

} // namespace lightcone::importing

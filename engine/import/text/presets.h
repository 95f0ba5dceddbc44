#pragma once

#include "engine/import/input/input.h"
#include "engine/import/text/mapping.h"

namespace lightcone::importing {

/// Finds the node in a sentence: "raft 3", "[node-3]", "S3".
MappingRule nodeInSentence();

/// Splits the output of the tests of 6.824 into runs.
void addGoTests(Mapping&);

/// Completes the guess for such an output: its runs, its counter's unit and, if the guess has found
/// the node, Raft's phrases.
void fitToGoTests(Mapping&, const Input&);

/// "node-" for node-1 and node-2; empty unless all are such.
std::string prefixOfNodes(const std::vector<std::string>&);

} // namespace lightcone::importing

#pragma once

#include "engine/real/logs/input/input.h"
#include "engine/real/logs/text/mapping.h"

#include <span>

namespace lightcone::real::logs {

/// Finds the node in a sentence: "raft 3", "[node-3]", "S3".
MappingRule nodeNameRule();

/// What students write about their roles in Raft.
std::vector<MappingRule> rolePhrases();

/// More ways to say that a node changes its role than the presets dare to take. node: a pattern for
/// the writer's name; may be empty.
std::vector<MappingRule> speculativePhrases(const std::string& node);

/// Adds guesses for what the mapping leaves unread in a log of Raft: the node, the group, the term
/// and the role.
void inferColumns(Mapping&, std::span<const InputFile>);

/// Splits the output of the tests of 6.824 into runs.
void addGoTests(Mapping&);

/// Completes the guess for such an output: its runs, its counter's unit and, if the guess has found
/// the node, Raft's phrases.
void fitToGoTests(Mapping&, const InputFile&);

/// "node-" for node-1 and node-2; empty unless all are such.
std::string prefixOfNodes(const std::vector<std::string>&);

} // namespace lightcone::real::logs

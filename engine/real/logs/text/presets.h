#pragma once

#include "engine/real/logs/input/input.h"
#include "engine/real/logs/text/mapping.h"

#include <span>

namespace lightcone::real::logs {

/// Returns the rule that finds a node's name in a log message: "raft 3", "[node-3]", "S3".
MappingRule nodeNameRule();

/// Returns rules for the phrases in which students' Raft implementations log their roles.
std::vector<MappingRule> rolePhrases();

/// Returns rules for further phrases about role changes, which are too uncertain for the presets.
/// `node` is a pattern for the writer's name, and may be empty.
std::vector<MappingRule> speculativePhrases(const std::string& node);

/// Returns rules for the phrases in which a node takes or leaves the role "primary" or "master".
/// They set the roles leader and follower.
std::vector<MappingRule> primaryPhrases();

/// Returns the rule for the phrases in which a node becomes a secondary, replica or standby.
MappingRule replicaPhrase();

/// Adds guesses for what the mapping leaves unparsed in a Raft log: the node, the group, the term
/// and the role.
void inferColumns(Mapping&, std::span<const InputFile>);

/// Extends the mapping so that it splits the output of MIT 6.824's tests into runs.
void addGoTests(Mapping&);

/// Completes a guessed mapping for the output of 6.824's tests. Adds the run boundaries, the unit
/// of the time counter and, if the mapping finds the node, Raft's phrases.
void fitToGoTests(Mapping&, const InputFile&);

/// Returns the prefix of numbered node names: "node-" for node-1 and node-2. The result is empty
/// unless all names consist of that prefix and a number.
std::string prefixOfNodes(const std::vector<std::string>&);

} // namespace lightcone::real::logs

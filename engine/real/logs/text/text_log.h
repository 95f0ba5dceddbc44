#pragma once

#include "engine/real/logs/importer.h"

#include <optional>

namespace lightcone::real::logs {

/// Returns FormatMatch::Likely if a preset can read the input, and otherwise FormatMatch::Possible.
FormatMatch recogniseTextLog(const InputFile&);

/// Imports the inputs with the job's mapping, or with proposeMapping() if the job has no mapping.
Result<std::vector<ImportedRun>> readTextLog(const ImportJob&);

/// Returns the preset that parses the most lines at the start of the inputs. Returns nullopt unless
/// the preset parses enough of one input.
std::optional<Mapping> presetFor(std::span<const InputFile>);

/// Returns the preset for a value of `--format`: "6.824", "go", "zookeeper", "patroni" or "shiviz".
/// For "shiviz", picks the layout that fits the inputs.
std::optional<Mapping> presetNamed(std::string_view name, std::span<const InputFile>);

/// Returns the mapping's title, which completes "this is …".
std::string titleOf(const Mapping&);

/// Returns a node name for each file: "n1" for logs/n1.log.2.gz, or for n1/raft.log beside
/// n2/raft.log.
std::vector<std::string> nodesOfFiles(std::span<const InputFile>);

/// Returns the nodes that the files or their line prefixes distinguish. The result is empty unless
/// there are several.
std::vector<std::string> originsOf(std::span<const InputFile>);

} // namespace lightcone::real::logs

#pragma once

#include "engine/real/logs/importer.h"

#include <optional>

namespace lightcone::real::logs {

/// Likely if a preset reads the input, else Possible.
FormatMatch recogniseTextLog(const InputFile&);

/// By the job's mapping; without one, by proposeMapping().
Result<std::vector<ImportedRun>> readTextLog(const ImportJob&);

/// The preset that reads most lines at the beginning of the inputs, if it reads enough of one.
std::optional<Mapping> presetFor(std::span<const InputFile>);

/// The preset for `--format`: "6.824", "go", "zookeeper", "patroni", or "shiviz" in the layout that
/// fits.
std::optional<Mapping> presetNamed(std::string_view name, std::span<const InputFile>);

/// After "this is".
std::string titleOf(const Mapping&);

/// A name for the node of each file: "n1" for logs/n1.log.2.gz, or for n1/raft.log beside
/// n2/raft.log.
std::vector<std::string> nodesOfFiles(std::span<const InputFile>);

/// The nodes that the files or the prefixes of their lines tell apart; none unless several.
std::vector<std::string> originsOf(std::span<const InputFile>);

} // namespace lightcone::real::logs

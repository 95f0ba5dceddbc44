#pragma once

#include "engine/real/logs/importer.h"
#include "engine/real/logs/input/node_names.h"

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

} // namespace lightcone::real::logs

#pragma once

#include "engine/real/logs/run/builder.h"
#include "engine/real/logs/text/mapping.h"

#include <span>
#include <string_view>
#include <vector>

namespace lightcone::real::logs {

/// How well an input fits a format.
enum class FormatMatch : std::uint8_t {
    No,
    Companion, ///< the input is read together with files that fit better: `results.edn`
    Possible, ///< any text, which the pattern importer can try
    Likely, ///< one of the preset mappings can read the input
    Sure,
};

struct ImportJob
{
    std::span<const InputFile> inputs; ///< the inputs that fit the format; at least one
    const Progress& progress; ///< from 0 to 1 for this job
    const Mapping* mapping = nullptr; ///< only for the pattern importer

    /// Reports the progress of reading, which is the first half of the job. Call it every few
    /// thousand lines. Returns false if the job was cancelled; the importer must then return
    /// cancelled().
    [[nodiscard]] bool reportProgress(std::size_t input, std::size_t offset) const;

    /// Returns the Progress to pass to RunBuilder::finish(), which is the second half of the job.
    [[nodiscard]] Progress finishProgress() const;
};

inline Error cancelled()
{
    return fail("cancelled");
}

/// The importer of one format. importers.cpp has a row for each format.
struct Importer
{
    std::string_view id; ///< for `--format`: "etcd"
    std::string_view title; ///< completes "this is …": "a log of etcd"

    /// Rates an input by its content, mostly by InputFile::head(). Is not called for binary inputs.
    FormatMatch (*recognise)(const InputFile&);

    /// Imports the job's inputs. Returns at least one run.
    Result<std::vector<ImportedRun>> (*read)(const ImportJob&);
};

/// Returns all importers. If several fit an input equally well, the first in this list is used.
std::span<const Importer> importers();

} // namespace lightcone::real::logs

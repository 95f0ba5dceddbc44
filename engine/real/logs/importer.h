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
    Companion, ///< it is read together with files that fit better: `results.edn`
    Possible, ///< any text, for patterns
    Likely, ///< a preset of patterns reads it
    Sure,
};

struct ImportJob
{
    std::span<const InputFile> inputs; ///< those that fit the format, at least one
    const Progress& progress; ///< from 0 to 1 for this job
    const Mapping* mapping = nullptr; ///< only for the importer of patterns

    /// Call this every few thousand lines. Reports the first half of the progress, and returns
    /// false if the work was cancelled: then return cancelled().
    [[nodiscard]] bool reportProgress(std::size_t input, std::size_t offset) const;

    /// For RunBuilder::finish(): the second half.
    [[nodiscard]] Progress finishProgress() const;
};

inline Error cancelled()
{
    return fail("cancelled");
}

/// A format. importers.cpp has a row for each.
struct Importer
{
    std::string_view id; ///< for `--format`: "etcd"
    std::string_view title; ///< after "this is": "a log of etcd"

    /// Looks at the content, mostly at Input::head(). It is not asked about binary inputs.
    FormatMatch (*recognise)(const InputFile&);

    /// At least one run.
    Result<std::vector<ImportedRun>> (*read)(const ImportJob&);
};

/// Of those that fit equally well, the first is taken.
std::span<const Importer> importers();

} // namespace lightcone::real::logs

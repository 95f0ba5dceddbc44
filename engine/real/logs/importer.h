#pragma once

#include "engine/real/logs/run/builder.h"
#include "engine/real/logs/text/mapping.h"

#include <span>
#include <string_view>
#include <vector>

namespace lightcone::real::logs {

/// How well an input fits a format.
enum class Fit : std::uint8_t {
    No,
    Beside, ///< it is read together with files that fit better: `results.edn`
    Possible, ///< any text, for patterns
    Likely, ///< a preset of patterns reads it
    Sure,
};

struct Job
{
    std::span<const Input> inputs; ///< those that fit the format, at least one
    const Progress& progress; ///< from 0 to 1 for this job
    const Mapping* mapping = nullptr; ///< only for the importer of patterns

    /// Call this every few thousand lines. Reports the first half of the progress, and returns
    /// false if the work was cancelled: then return cancelled().
    [[nodiscard]] bool goesOn(std::size_t input, std::size_t offset) const;

    /// For Builder::finish(): the second half.
    [[nodiscard]] Progress finishing() const;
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
    Fit (*recognise)(const Input&);

    /// At least one run.
    Result<std::vector<Run>> (*read)(const Job&);
};

/// Of those that fit equally well, the first is taken.
std::span<const Importer> importers();

} // namespace lightcone::real::logs

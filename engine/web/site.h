#pragma once

#include "engine/core/error.h"
#include "engine/core/progress.h"

#include <filesystem>
#include <functional>
#include <string>

namespace lightcone::web {

struct SiteOptions
{
    /// Has a folder for each learning path, and perhaps courses.txt.
    std::filesystem::path scenarios;
    std::filesystem::path resources;
    std::string language = "en";
    bool solutions = true; ///< `solutions`, `warn` and `play` are as in ExportSource
    std::function<void(const Error&)> warn{};
    bool play = false;
};

/// Writes index.html, and PATH/LESSON.html for each scenario, into the folder. Creates the folder
/// if it is missing, and keeps other files in it. A playable site also has engines/PROTOCOL.js and
/// playground-PROTOCOL.html, and with the shipped lessons it has the puzzles. Returns the number
/// of pages with lessons.
Result<std::size_t> writeSite(const SiteOptions&, const std::filesystem::path& folder,
                              const Progress&);

struct PageOfRun
{
    std::string path; ///< from the site's folder
    std::filesystem::path lesson{}; ///< empty for a playground
};

/// Returns the page of the shipped site that opens a session: that of the lesson or puzzle with the
/// same title, or else the protocol's playground.
PageOfRun pageOfRun(const std::filesystem::path& resources, std::string_view session,
                    const std::string& protocol);

} // namespace lightcone::web

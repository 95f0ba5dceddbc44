#pragma once

#include "engine/web/source.h"

#include <string>

namespace lightcone::web {

/// A lesson or a stretch of a run as one HTML file that needs no network.
Result<std::string> page(const ExportSource&, const Progress&);

/// Where a page stands in a site. The addresses are relative paths.
struct SiteNavigation
{
    std::string index{};
    std::string positionLabel{}; ///< "Raft · 2 of 12"
    std::string next{};
    std::string nextTitle{};
    std::string root{}; ///< the way to the site's folder: "../"
    std::string pagePath{}; ///< the way from there to this page
};

/// The same with links to other pages.
Result<std::string> linkedPage(const ExportSource&, const SiteNavigation&, const Progress&);

} // namespace lightcone::web

#pragma once

#include "engine/web/link.h"
#include "engine/web/page.h"
#include "engine/web/report.h"
#include "engine/web/slides.h"

namespace lightcone::web {

/// The functions that write pages, slides and links, for a program that loads them with
/// modules::load().
struct Module
{
    static constexpr const char* name = "web";

    Result<std::string> (*page)(const ExportSource&, const Progress&);
    decltype(&web::slides) slides;
    decltype(&web::still) still;
    decltype(&web::report) report;
    decltype(&web::siteAddressOf) siteAddressOf;
    decltype(&web::linkTo) linkTo;
};

} // namespace lightcone::web

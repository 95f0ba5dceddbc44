#pragma once

#include "engine/render/drawing/palette.h"
#include "engine/search/experiment/chart.h"

namespace lightcone::search::experiment {

constexpr std::array<std::string_view, 5> fileFormats{"html", "svg", "csv", "json", "scenario"};

struct ExportStyle
{
    render::Palette palette{};
    ChartKind chart = ChartKind::Curve;
    TextTranslator translate{};
};

/// Returns the results as the content of a file. `format` is one of fileFormats.
std::string exportResults(const ExperimentResults&, std::string_view format, const ExportStyle&);

/// Merges the runs from a shard's JSON into the results. The first shard also supplies the
/// experiment. Any input is safe.
Result<void> mergeShard(std::optional<ExperimentResults>&, std::string_view json);

} // namespace lightcone::search::experiment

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

/// The content of a file in one of the fileFormats.
std::string exportResults(const ExperimentResults&, std::string_view format, const ExportStyle&);

/// Adds the runs in the JSON of a shard. The first one also brings the experiment. Any input is
/// safe.
Result<void> mergeShard(std::optional<ExperimentResults>&, std::string_view json);

} // namespace lightcone::search::experiment

#pragma once

#include "engine/render/timeline/overview.h"
#include "engine/render/timeline/overview_faults.h"
#include "engine/render/timeline/timeline_frame.h"

namespace lightcone::render {

/// A bar for one span, or for several spans that are too short to be told apart.
struct SpanBar
{
    double from = 0;
    double to = 0;
    std::size_t first = 0; ///< the index of the bar's first span
    std::size_t count = 1;
    bool isShort = false; ///< true if the bar is drawn wider than its true length
};

/// A time interval that the strip of responses and the meters draw as one bar.
struct TimeColumn
{
    Instant from{};
    Instant to{};
    double left = 0;
    double right = 0;
};

/// Shared data of the functions that draw one overview.
struct OverviewFrame
{
    const OverviewIndex& index;
    const trace::RunInfo& about;
    const TimeScale& scale;
    const OverviewOptions& options;
    const Vocabulary& vocabulary;
    const TextMeasure& measure;
    Instant end{}; ///< the end of the run
    Drawing drawing{};
    LabelSpace labels{};
    std::vector<std::string> tips{};
    bool hasRowTitles = true;

    static constexpr double fontSize = 11;
    static constexpr double shortestBar = 3;

    /// Returns the x coordinate of an instant, clamped to the plot and to the run's end.
    [[nodiscard]] double x(Instant) const;

    /// Returns the visible columns. They are aligned to the run's clock, so that bars keep their
    /// heights while the picture moves.
    [[nodiscard]] std::vector<TimeColumn> columns() const;

    /// Returns the newest indexed event at or before the instant.
    [[nodiscard]] EventId eventAt(Instant) const;

    /// Returns the bars of the visible spans. The cost depends on the plot's width.
    [[nodiscard]] std::vector<SpanBar> barsOf(const TimeSpans&) const;

    /// Formats a bar's time range: "12 s to 31 s", or "since 12 s".
    [[nodiscard]] std::string timeRangeText(const TimeSpans&, const SpanBar&) const;

    HitTarget hitTargetOf(HitTarget::Kind, EventId, NodeId, std::string tip);

    /// Draws the first of the texts that fits into the bar. Returns false if none fits.
    bool labelInside(const Rect& bar, const std::vector<std::string>& texts, ColorRole,
                     const HitTarget&);

    /// Draws the first of the texts for which there is free space beside the bar.
    bool labelBeside(const Rect& bar, const std::vector<std::string>& texts, ColorRole,
                     const HitTarget&);

    /// Draws the text at `at`, if that space is free and within the plot.
    bool tryDrawLabel(Point at, const std::string& text, ColorRole, const HitTarget&);

    /// Draws the name of a row in the gutter.
    void drawRowTitle(double y, const std::string& text, ColorRole, Typeface,
                      const HitTarget& = {});
};

/// Draws the row of stalls if the run has any, and returns the y at which the next row begins.
double drawStallRow(OverviewFrame&, double top);

void drawOverviewLanes(OverviewFrame&, double top, double bottom);

/// Returns the visible intervals with an outage, errors, or slow or stale responses.
TimeSpans drawResponseStrip(OverviewFrame&, const Rect& strip);

/// Returns the text that follows a node's name in the gutter: " · 21 keys". Returns an empty text
/// if the label needs a count and `keys` is below 2.
std::string meterLabel(const node::MeterCard&, std::uint64_t keys, const Vocabulary&);

/// Joins the nodes' names: "n1 n2 n3".
std::string namesInRow(const trace::RunInfo&, const std::vector<NodeId>&);

} // namespace lightcone::render

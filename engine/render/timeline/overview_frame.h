#pragma once

#include "engine/render/timeline/run_strip.h"
#include "engine/render/timeline/timeline_frame.h"

namespace lightcone::render {

/// One span in the picture, or several that are too short to be told apart.
struct SpanBar
{
    double from = 0;
    double to = 0;
    std::size_t first = 0; ///< the index of its first span
    std::size_t count = 1;
    bool isShort = false; ///< drawn wider than it is
};

/// A stretch of time that the strip of answers and the meters draw as one bar.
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
    Instant end{}; ///< of the run
    Drawing drawing{};
    LabelSpace labels{};
    std::vector<std::string> tips{};
    const RunStripIndex* stripIndex = nullptr; ///< if set, each act gets a bar of its own
    std::vector<FaultActBar> actBars{};

    static constexpr double fontSize = 11;
    static constexpr double shortestBar = 3;

    /// Within the plot, and not after the run's end.
    [[nodiscard]] double x(Instant) const;

    /// They are bound to the clock, so that bars keep their heights while the picture moves.
    [[nodiscard]] std::vector<TimeColumn> columns() const;

    /// The newest event that was read up to that instant.
    [[nodiscard]] EventId eventAt(Instant) const;

    /// The visible spans. The cost depends on the plot's width.
    [[nodiscard]] std::vector<SpanBar> barsOf(const TimeSpans&) const;

    /// "12 s to 31 s", or "since 12 s".
    [[nodiscard]] std::string timeRangeText(const TimeSpans&, const SpanBar&) const;

    HitTarget hitTargetOf(HitTarget::Kind, EventId, NodeId, std::string tip);

    /// Writes the first of the texts that fits into the bar. Returns whether one did.
    bool labelInside(const Rect& bar, const std::vector<std::string>& texts, ColorRole,
                     const HitTarget&);

    /// Writes the first of the texts that has a free place beside the bar.
    bool labelBeside(const Rect& bar, const std::vector<std::string>& texts, ColorRole,
                     const HitTarget&);

    /// Writes the text from `at` on, if that place is free and within the plot.
    bool tryDrawLabel(Point at, const std::string& text, ColorRole, const HitTarget&);

    /// The name of a row, in the gutter.
    void drawRowTitle(double y, const std::string& text, ColorRole, Typeface,
                      const HitTarget& = {});
};

/// Draws the faults in at most that many rows. Returns where they end.
double drawFaultRows(OverviewFrame&, double top, std::size_t maxRows);

void drawOverviewLanes(OverviewFrame&, double top, double bottom);

void drawResponseStrip(OverviewFrame&, const Rect& strip);

/// What follows a node's name in the gutter: " · 21 keys". Empty if it needs a number, and has
/// none.
std::string meterLabel(const node::MeterCard&, std::uint64_t keys, const Vocabulary&);

/// "n1 n2 n3"
std::string namesInRow(const trace::RunInfo&, const std::vector<NodeId>&);

} // namespace lightcone::render

#pragma once

#include "engine/analysis/metrics/plot.h"
#include "engine/describe/facet.h"
#include "engine/describe/shape.h"
#include "engine/describe/value.h"
#include "engine/trace/state_source.h"

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace lightcone::analysis::metrics {

/// A number in a protocol's state, found by its facet: a level, an epoch, the progress of a log.
struct Gauge
{
    enum class Kind : std::uint8_t {
        Value,
        Size, ///< the number of elements in the field
        Lag, ///< how far the value is behind the highest value among members that are up
        Share, ///< a member's share, according to the others' states (trace::sharesOf)
    };
    std::string path; ///< "commitIndex", "queue.depth"
    describe::Facet facet = describe::Facet::None;
    Kind kind = Kind::Value;
    bool isDuration = false; ///< true if the value is a duration in nanoseconds
    friend bool operator==(const Gauge&, const Gauge&) = default;
};

/// Returns all gauges of a state, in field order. A Lag gauge follows the gauge that it is derived
/// from.
std::vector<Gauge> gaugesOf(const describe::ShapePtr& state);

/// Returns the value of a gauge in one member's state, or NaN if the state has no such value.
double valueOf(const Gauge&, const describe::Value& state);

/// Samples each member's gauges at selected events. Each state is computed only once.
class GaugeSampler
{
public:
    /// The card of the trace defines the gauges.
    GaugeSampler(trace::TracePtr, std::shared_ptr<const trace::StateSource>);

    [[nodiscard]] const std::vector<Gauge>& gauges() const { return m_gauges; }

    /// Samples the values at the end of each bucket, up to event `last`. Starts with a coarse
    /// subset of the buckets, so that partial results can already be drawn. Returns false if stop()
    /// ended it early.
    bool read(const TimeBuckets&, EventId last, const std::function<bool()>& stop);

    /// Replaces the state source with one that covers more of the same run.
    void setStates(std::shared_ptr<const trace::StateSource> states)
    {
        m_states = std::move(states);
    }

    /// Returns one series per member. A bucket has no value if it was not sampled yet, or if the
    /// member was not up. A Lag gauge also has no values for members whose role (in the plan) never
    /// makes progress.
    [[nodiscard]] std::vector<PlotSeries> linesOf(std::size_t gauge, const TimeBuckets&,
                                                  EventId last) const;

private:
    using SampleRow = std::vector<double>; ///< by gauge, then by member

    [[nodiscard]] std::optional<EventId> eventOf(const TimeBuckets&, std::size_t bucket,
                                                 EventId last) const;
    void storeSample(EventId, const trace::ClusterState&);
    [[nodiscard]] std::set<std::string> rolesWithProgress(std::size_t gauge) const;

    trace::TracePtr m_trace;
    std::shared_ptr<const trace::StateSource> m_states;
    std::vector<Gauge> m_gauges;
    std::map<EventId, SampleRow> m_rows;
};

} // namespace lightcone::analysis::metrics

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
        Size, ///< the number of its elements
        Lag, ///< how far it is behind the highest of the members that are up
        Share, ///< a member's share, according to the others' states (trace::sharesOf)
    };
    std::string path; ///< "commitIndex", "queue.depth"
    describe::Facet facet = describe::Facet::None;
    Kind kind = Kind::Value;
    bool isDuration = false; ///< a duration, in nanoseconds
    friend bool operator==(const Gauge&, const Gauge&) = default;
};

/// All gauges of a state, in its order. A lag follows the gauge that it belongs to.
std::vector<Gauge> gaugesOf(const describe::ShapePtr& state);

/// The value of a gauge in one member's state; NaN if it has none.
double valueOf(const Gauge&, const describe::Value& state);

/// The gauges' values of each member at some events. States are computed once and kept.
class GaugeSampler
{
public:
    /// The card of the trace defines the gauges.
    GaugeSampler(trace::TracePtr, std::shared_ptr<const trace::StateSource>);

    [[nodiscard]] const std::vector<Gauge>& gauges() const { return m_gauges; }

    /// Reads the values at the end of each bucket of the cut, as far as the run has progressed. It
    /// starts with a coarse selection, so that partial results make a picture. Returns false if
    /// stop() ended it early.
    bool read(const TimeBuckets&, EventId last, const std::function<bool()>& stop);

    /// Sets a source that knows more of the same run.
    void setStates(std::shared_ptr<const trace::StateSource> states)
    {
        m_states = std::move(states);
    }

    /// One line for each member. Buckets that were not read yet, and members that were not up, have
    /// no value. A lag has none either for members whose role (in the plan) never makes progress.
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

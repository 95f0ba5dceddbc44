#pragma once

#include "engine/render/timeline/overview_index.h"
#include "engine/render/timeline/timeline.h"

#include <optional>
#include <string>
#include <vector>

/// A run without its messages: a bar for each fault, bands for the nodes' roles and states, and a
/// strip of answers with its gaps.
namespace lightcone::render {

/// A time in which clients asked and got no answer. The caller takes it from the run's story, so
/// that the picture and the list of episodes agree.
struct OutageSpan
{
    Instant from{};
    Instant to{};
    std::string length{}; ///< as the story words it: "212 ms"
};

/// A fault or a node's state that only the story knows.
struct LabelledSpan
{
    NodeId node{};
    TimeSpan span{};
    std::string text{};
};

struct OverviewOptions
{
    std::vector<OutageSpan> outages{};
    std::optional<Instant> fork{}; ///< two branches are the same up to here
    const OverviewIndex* peer = nullptr; ///< a compared run; both strips of answers have one scale
    Instant now{}; ///< where the run ends, if that is after its last event
    NodeId selected{}; ///< has a lane of its own among many nodes
    /// The events that match the filter, in order; nullptr without a filter.
    const std::vector<std::uint32_t>* matches = nullptr;
    Vocabulary vocabulary{};

    // From the story, like the gaps.
    std::vector<LabelledSpan> faults{};
    std::vector<LabelledSpan> states{};
    std::vector<Instant> slow{}; ///< among the answers
    std::vector<Instant> stale{};
};

/// The time that a picture shows, and its size.
struct OverviewViewport
{
    Instant from{};
    Instant to{};
    double width = 900;
    double height = 300;
};

/// The room for the lanes' names. It is the same for all branches of a run.
double overviewGutterWidth(const trace::RunInfo&, const Vocabulary&, const TextMeasure&);

TimeScale overviewScale(const trace::RunInfo&, const OverviewViewport&, const Vocabulary&,
                        const TextMeasure&);

/// The cost depends on the picture's size, not on the trace's. Lanes that do not fit fold, so the
/// picture never scrolls. The subjects are Lane, Event (a role), Fault and Operation (a gap, or
/// failures); their count is the index of their plain description in `tips`.
Drawing drawOverview(const OverviewIndex&, const TimeScale&, const OverviewOptions&,
                     const TextMeasure&, std::vector<std::string>* tips = nullptr);

/// The same for a single picture. It reads the trace once, up to the end of the room.
Drawing drawOverview(const trace::TracePtr&, const OverviewViewport&, const OverviewOptions&,
                     const TextMeasure&);

/// Only its lanes, for a place where runStrip() shows the faults and answers.
Drawing drawLanesOnly(const OverviewIndex&, const TimeScale&, const OverviewOptions&,
                      const TextMeasure&, std::vector<std::string>* tips);

} // namespace lightcone::render

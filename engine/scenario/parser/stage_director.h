#pragma once

#include "engine/core/error.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/render/drawing/gauge.h"
#include "engine/render/drawing/staging.h"
#include "engine/trace/state.h"
#include "engine/trace/trace.h"

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace lightcone::scenario::parser {

struct Scenario;

/// Applies the stage lines of a run's scenario: what the pictures show at each event. It reads each
/// event once, so keep it as long as the trace is shown. One thread uses it.
class StageDirector
{
public:
    using Translate = std::function<std::string(const std::string&)>;

    /// The lines are those of the trace's own scenario. `translate` gets the texts of stageTexts().
    explicit StageDirector(trace::TracePtr, Translate translate = {});
    StageDirector(StageDirector&&) noexcept;
    StageDirector& operator=(StageDirector&&) noexcept;
    ~StageDirector();

    /// Whether the scenario has no stage lines, or wrong ones.
    [[nodiscard]] bool empty() const;

    /// From now on, the last text counts as read, even if no event follows it.
    void setFinished(bool finished);

    /// For Words::staged(); nullptr if empty(). The pointer changes only with the staging.
    [[nodiscard]] render::StagingPtr stagingAt(EventId);

    /// For TopologyOptions::gauges. `now` is at or after the state's event.
    [[nodiscard]] std::vector<render::Gauge> gaugesAt(const trace::ClusterState&, Instant now);

private:
    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

/// Checks the names and queries of the stage lines against a run.
Result<void> checkStageLines(const Scenario&, const trace::RunInfo&);

/// The texts of the stage lines as a translation lists them: with {} for each value.
std::vector<std::string> stageTexts(const Scenario&);

} // namespace lightcone::scenario::parser

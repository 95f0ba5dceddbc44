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

/// Applies the stage lines of a run's scenario, which control what the pictures show at each event.
/// The director reads each event once, so keep it for as long as the trace is shown. Use it on one
/// thread.
class StageDirector
{
public:
    using Translate = std::function<std::string(const std::string&)>;

    /// Reads the stage lines from the trace's own scenario. `translate` is called with the texts of
    /// stageTexts().
    explicit StageDirector(trace::TracePtr, Translate translate = {});
    StageDirector(StageDirector&&) noexcept;
    StageDirector& operator=(StageDirector&&) noexcept;
    ~StageDirector();

    /// Returns true if the scenario has no stage lines, or invalid stage lines.
    [[nodiscard]] bool empty() const;

    /// While `finished` is true, the last text counts as read even if no event follows it.
    void setFinished(bool finished);

    /// Returns the staging for Vocabulary::withStaging(); nullptr if empty(). The pointer changes
    /// only when the staging does.
    [[nodiscard]] render::StagingPtr stagingAt(EventId);

    /// Returns the gauges to draw for a state. `now` must not be before the state's event.
    [[nodiscard]] std::vector<render::Gauge> gaugesAt(const trace::ClusterState&, Instant now);

private:
    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

/// Checks the names and queries of the stage lines against a run.
Result<void> checkStageLines(const Scenario&, const trace::RunInfo&);

/// Returns the texts of the stage lines as a translation file lists them, with {} for each value.
std::vector<std::string> stageTexts(const Scenario&);

} // namespace lightcone::scenario::parser

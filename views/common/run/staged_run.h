#pragma once

#include "engine/scenario/parser/stage_director.h"

#include <functional>
#include <optional>
#include <vector>

namespace lightcone::common::run {

class RunView;

/// Keeps RunView::staging() in step with the cursor while a lesson is narrated.
class StagedRun
{
public:
    explicit StagedRun(RunView& run);

    void setTranslate(scenario::parser::StageDirector::Translate translate);

    /// Sets whether a lesson is being narrated; its `stage` lines apply only then. `finished` is
    /// true once the lesson's last text has been read.
    void setNarrating(bool telling, bool finished);

    /// Whether a lesson with `stage` lines is being narrated, even if showsEverything() is true.
    [[nodiscard]] bool hasStage() const { return m_hasStage; }

    /// Whether the user has chosen to see everything that the lesson hides. The choice lasts until
    /// another run opens.
    [[nodiscard]] bool showsEverything() const { return m_showsEverything; }
    void showEverything(bool everything);

    /// Returns the gauges that the lesson shows at the cursor.
    [[nodiscard]] std::vector<render::Gauge> gauges();

    /// Called before a lesson changes its stage, while the views still show the old one.
    std::function<void()> beforeChange;

private:
    friend class RunView;

    /// Updates the staging. Returns true if the views must be notified.
    bool update();
    void notifyViews();

    RunView& m_run;
    scenario::parser::StageDirector::Translate m_translate;
    trace::TracePtr m_trace; ///< the trace that m_director reads
    std::optional<scenario::parser::StageDirector> m_director;
    bool m_narrating = false;
    bool m_finished = false;
    bool m_hasStage = false;
    bool m_showsEverything = false;
};

} // namespace lightcone::common::run

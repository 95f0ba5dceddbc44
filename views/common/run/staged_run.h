#pragma once

#include "engine/scenario/parser/stage_director.h"

#include <functional>
#include <optional>
#include <vector>

namespace lightcone::common::run {

class RunView;

/// Keeps RunView::staging() at the cursor while a lesson is told.
class StagedRun
{
public:
    explicit StagedRun(RunView& run);

    void setTranslate(scenario::parser::StageDirector::Translate translate);

    /// Stage lines apply only while their lesson is told. `finished`: its last text has been read.
    void setNarrating(bool telling, bool finished);

    /// Whether a lesson with stage lines is told, even if everything is shown.
    [[nodiscard]] bool hasStage() const { return m_hasStage; }

    /// The reader's choice. It lasts until another run opens.
    [[nodiscard]] bool showsEverything() const { return m_showsEverything; }
    void showEverything(bool everything);

    /// What the lesson draws at the cursor.
    [[nodiscard]] std::vector<render::Gauge> gauges();

    /// Called before a lesson changes its stage, while the views still show the old one.
    std::function<void()> beforeChange;

private:
    friend class RunView;

    /// Returns whether the views must hear of it.
    bool update();
    void notifyViews();

    RunView& m_run;
    scenario::parser::StageDirector::Translate m_translate;
    trace::TracePtr m_trace; ///< of m_director
    std::optional<scenario::parser::StageDirector> m_director;
    bool m_narrating = false;
    bool m_finished = false;
    bool m_hasStage = false;
    bool m_showsEverything = false;
};

} // namespace lightcone::common::run

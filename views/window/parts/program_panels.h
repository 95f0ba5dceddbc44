#pragma once

#include "views/common/run/trace_scoped.h"
#include "views/pages/programs/follow_value_panel.h"
#include "views/pages/programs/result_strip.h"
#include "views/window/commands/opening/program_commands.h"
#include "views/window/stage/stage.h"

#include <QTimer>

#include <optional>

namespace lightcone::window {

/// What the window adds for a run of programs: the targets of a challenge, a new run when its
/// program changes, following a value, and finding and shrinking.
class ProgramPanels final : public QObject
{
    Q_OBJECT

public:
    ProgramPanels(const WindowContext& shared, ActionRegistry& actions, ProgramCommands& commands,
                  QWidget& window, Stage& stage);

    void findSeeds() { openSeedSearch(nullptr); }
    void shrink() { openSeedSearch(m_shared.run.trace()); }

    /// Whether the open run is one of programs, is over, and has broken a rule.
    [[nodiscard]] bool hasFailed() const;

    /// Lets the story that is shown change to the value of a breach.
    void followFinding(EventId violation);

    /// The messages of the story, while it is in front.
    [[nodiscard]] render::Highlight highlight() const
    {
        return m_treeInFront ? *m_highlight : render::Highlight{};
    }

signals:
    void highlightChanged(const render::Highlight& highlight);

private:
    void resetForRun();
    void refresh();
    void handleVerdict();
    void followSelected();
    void showValueTree();
    void watchProgram();
    void openSeedSearch(trace::TracePtr failed);
    [[nodiscard]] bool canFollow() const;
    [[nodiscard]] bool hasViolation() const;
    [[nodiscard]] real::programs::RecordedResult result() const;
    [[nodiscard]] QString challengeStatusText(const pages::programs::ResultStrip::Content& content,
                                              bool otherSettings) const;
    [[nodiscard]] QString shrunkRunTitle() const;
    [[nodiscard]] pages::programs::ResultStrip::Content content() const;

    WindowContext m_shared;
    ActionRegistry& m_actions;
    ProgramCommands& m_commands;
    QWidget& m_window;
    Stage& m_stage;
    pages::programs::FollowValuePanel* m_follow;
    pages::programs::ResultStrip* m_strip;
    std::optional<scenario::parser::Scenario>
        m_scenario; ///< of the open run, if it is one of programs
    const real::programs::Challenge* m_challenge = nullptr;
    QAction m_back; ///< from a small run to its challenge
    const real::programs::Challenge* m_shrunkFrom = nullptr;
    common::run::TraceScoped<render::Highlight> m_highlight{m_shared.run}; ///< of the story
    bool m_treeInFront = false;
    QTimer m_watchTimer;
};

} // namespace lightcone::window

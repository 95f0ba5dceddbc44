#pragma once

#include "views/common/run/trace_scoped.h"
#include "views/pages/programs/follow_value_panel.h"
#include "views/pages/programs/result_strip.h"
#include "views/window/commands/opening/program_commands.h"
#include "views/window/stage/stage.h"

#include <QTimer>

#include <optional>

namespace lightcone::window {

/// The window's features for a run of the user's programs: the targets of a challenge, restarting
/// when the program changes, following a value, searching seeds, and shrinking.
class ProgramPanels final : public QObject
{
    Q_OBJECT

public:
    ProgramPanels(const WindowContext& shared, ActionRegistry& actions, ProgramCommands& commands,
                  QWidget& window, Stage& stage);

    void findSeeds() { openSeedSearch(nullptr); }
    void shrink() { openSeedSearch(m_shared.run.trace()); }

    /// Whether the open run is a run of programs that has ended with a violation.
    [[nodiscard]] bool hasFailed() const;

    /// Follows the value that the violation is about, if the value tree is in front.
    void followFinding(EventId violation);

    /// Returns the value tree's messages to highlight. Empty unless the tree is in front.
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
        m_scenario; ///< the open run's scenario, if it runs programs
    const real::programs::Challenge* m_challenge = nullptr;
    QAction m_back; ///< returns from a shrunk run to its challenge
    const real::programs::Challenge* m_shrunkFrom = nullptr;
    common::run::TraceScoped<render::Highlight> m_highlight{m_shared.run}; ///< of the value tree
    bool m_treeInFront = false;
    QTimer m_watchTimer;
};

} // namespace lightcone::window

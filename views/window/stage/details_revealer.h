#pragma once

#include "views/common/run/run_view.h"
#include "views/window/stage/stage.h"

namespace lightcone::window {

/// Brings the Details panel to the front when the user selects a node or a message in a picture.
/// The covered panel returns when the selection is cleared, or when the user acts on the run.
class DetailsRevealer final : public QObject
{
public:
    DetailsRevealer(Stage& stage, common::run::RunView& run);

    /// Reacts to selections that are made in this widget. Selections made elsewhere, for example by
    /// an episode, are ignored.
    void watch(QWidget& view) { view.installEventFilter(this); }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void revealIfChanged(NodeId node, EventId event);
    /// Whether the details can come to the front. The list of manual stepping must stay in view.
    [[nodiscard]] bool mayCover() const;
    void restoreCoveredPanel();

    Stage& m_stage;
    const common::run::RunView& m_run;
    const common::theme::Cursor& m_cursor;
    bool m_covers = false; ///< true if Details is in front because of a selection
};

} // namespace lightcone::window

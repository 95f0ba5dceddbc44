#pragma once

#include "views/common/run/run_view.h"
#include "views/window/stage/stage.h"

namespace lightcone::window {

/// Brings the details forward when the user selects a node or a message in a picture. What they
/// covered comes back when the selection is cleared, or when the user acts on the run.
class DetailsRevealer final : public QObject
{
public:
    DetailsRevealer(Stage& stage, common::run::RunView& run);

    /// Selections in this widget count. Others, such as those of an episode, do not.
    void watch(QWidget& view) { view.installEventFilter(this); }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void revealIfChanged(NodeId node, EventId event);
    void restoreCoveredPanel();

    Stage& m_stage;
    const common::theme::Cursor& m_cursor;
    bool m_covers = false; ///< the details are in front because of a selection
};

} // namespace lightcone::window

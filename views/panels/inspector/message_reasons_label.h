#pragma once

#include "views/common/run/run_view.h"
#include "views/common/theme/theme.h"

#include <QLabel>

namespace lightcone::panels::inspector {

/// Lists messages with their labels, and the reasons why they were refused or ignored. A click
/// moves the cursor to the step that made the decision.
class MessageReasonsLabel final : public QLabel
{
    Q_OBJECT

public:
    MessageReasonsLabel(const common::theme::Theme& theme, common::run::RunView& run,
                        QWidget* parent);

    /// Shows the message at the cursor, and what is known about it. This function and showEarlier()
    /// hide the label if there is nothing to show.
    void showCurrent(NodeId node);
    /// Shows the node's newest messages that were refused or ignored, by the node or by its peers.
    /// Such refusals are routine, so they are not red.
    void showEarlier(NodeId node);

private:
    void showLines(const QStringList& lines);
    [[nodiscard]] QString line(EventId event, render::ColorRole color) const;

    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
};

} // namespace lightcone::panels::inspector

#pragma once

#include "views/common/run/run_view.h"
#include "views/common/theme/theme.h"

#include <QLabel>

namespace lightcone::panels::inspector {

/// Messages with their words and reasons. A click goes to the step that decided.
class MessageReasonsLabel final : public QLabel
{
    Q_OBJECT

public:
    MessageReasonsLabel(const common::theme::Theme& theme, common::run::RunView& run,
                        QWidget* parent);

    /// The message at the cursor, and what is known about it. Both functions hide the label if
    /// there is nothing to say.
    void showCurrent(NodeId node);
    /// The newest messages of a node that were refused or ignored, by it or by others. That is
    /// routine, so they are not red.
    void showEarlier(NodeId node);

private:
    void showLines(const QStringList& lines);
    [[nodiscard]] QString line(EventId event, render::ColorRole color) const;

    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
};

} // namespace lightcone::panels::inspector

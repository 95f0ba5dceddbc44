#pragma once

#include "views/common/run/selection.h"
#include "views/common/theme/theme.h"

#include <QWidget>

class QLabel;

namespace lightcone::window {

/// The selection as a breadcrumb: "Run › incident at 3.0 s › c2#4 › step 812". It always takes
/// one line, and shortens the outer levels first.
class SelectionBreadcrumb final : public QWidget
{
    Q_OBJECT

public:
    /// `back` is the action that leaves the innermost level.
    SelectionBreadcrumb(const common::theme::Theme& theme, common::run::RunView& run, QAction& back,
                        QWidget* parent);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void refresh();
    [[nodiscard]] QString labelOf(common::run::Selection::Level level) const;

    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
    QLabel* m_path;
    QWidget* m_back = nullptr;
};

} // namespace lightcone::window

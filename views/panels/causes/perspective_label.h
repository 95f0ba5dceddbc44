#pragma once

#include "views/common/run/run_view.h"
#include "views/common/theme/theme.h"

#include <QLabel>

namespace lightcone::render {
struct Perspective;
}

namespace lightcone::panels::causes {

/// Says in words what *As seen by* shows: how old the news of each node is, and what has changed
/// since. Hidden unless the user has chosen an observer.
class PerspectiveLabel final : public QLabel
{
    Q_OBJECT

public:
    PerspectiveLabel(const common::theme::Theme& theme, common::run::RunView& run, QWidget* parent);

private:
    void refresh();
    [[nodiscard]] QString headlineOf(const render::Perspective& seen) const;
    [[nodiscard]] QString rowsOf(const render::Perspective& seen) const;
    [[nodiscard]] QString conditionOf(const trace::NodeState& node) const;
    [[nodiscard]] QString nameOf(NodeId node) const;

    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
};

} // namespace lightcone::panels::causes

#pragma once

#include "views/common/run/run_view.h"
#include "views/common/theme/theme.h"
#include "views/dialogs/connect/node_model.h"

#include <QLabel>
#include <QTreeView>
#include <QWidget>

namespace lightcone::dialogs::connect {

class ProgramLog;

/// The panel that shows which real nodes are connected, and why the others are not. It also shows
/// the logs of programs that Lightcone has started.
class LiveNodesView final : public QWidget
{
    Q_OBJECT

public:
    LiveNodesView(const common::theme::Theme& theme, common::run::RunView& run,
                  QWidget* parent = nullptr);

    [[nodiscard]] const NodeModel& model() const { return m_model; }

private:
    void refresh();
    [[nodiscard]] QStringList notes() const;

    common::run::RunView& m_run;
    NodeModel m_model;
    QTreeView* m_list;
    QLabel* m_none;
    QLabel* m_notes;
    ProgramLog* m_log;
};

} // namespace lightcone::dialogs::connect

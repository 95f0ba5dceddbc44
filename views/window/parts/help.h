#pragma once

#include "views/common/run/run_view.h"
#include "views/common/theme/theme.h"
#include "views/window/commands/action_registry.h"

#include <QDialog>

#include <utility>
#include <vector>

namespace lightcone::window {

/// All shortcuts, by group.
class ShortcutsDialog final : public QDialog
{
    Q_OBJECT

public:
    ShortcutsDialog(const common::theme::Theme& theme, const ActionRegistry& interventions,
                    QWidget* parent);

private:
    /// Keys that work only while a certain widget has the focus, each with its description.
    struct ShortcutGroup
    {
        QString title;
        std::vector<std::pair<QString, QString>> rows;
    };
    static std::vector<ShortcutGroup> focusShortcuts();
};

/// Help for the query language, with the names of the open run.
class QueryHelpDialog final : public QDialog
{
    Q_OBJECT

public:
    QueryHelpDialog(const common::theme::Theme& theme, const common::run::RunView& run,
                    QWidget* parent);
};

} // namespace lightcone::window

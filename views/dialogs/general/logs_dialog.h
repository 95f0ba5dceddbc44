#pragma once

#include "engine/real/logs/module.h"

#include <QDialog>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>

namespace lightcone::dialogs::general {

/// Asks for files, folders and commands, and whether to read them once or to follow them.
class LogsDialog final : public QDialog
{
    Q_OBJECT

public:
    /// Results of exec(), besides Rejected.
    enum OpenMode { ReadOnce = Accepted, Follow };

    /// `list` has the syntax of a .follow file that is stored in `folder`.
    LogsDialog(const QString& list, QString folder, QWidget* parent);

    void addPaths(const QStringList& paths);
    [[nodiscard]] QString sourceList() const { return m_list->toPlainText(); }
    [[nodiscard]] const real::logs::FollowPlan& plan() const { return m_plan; }

    /// Shows the commands that a file wants to start. Returns whether the user allows them.
    static bool confirmCommands(const QString& file, const real::logs::FollowPlan& plan,
                                QWidget* parent);

private:
    void validate();
    void save();

    QString m_folder;
    real::logs::FollowPlan m_plan;
    QPlainTextEdit* m_list;
    QLabel* m_problem;
    QPushButton* m_save = nullptr;
    QPushButton* m_read = nullptr;
    QPushButton* m_follow = nullptr;
};

} // namespace lightcone::dialogs::general

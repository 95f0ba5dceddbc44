#pragma once

#include "views/common/run/run_view.h"
#include "views/common/theme/theme.h"
#include "views/panels/library/library_view.h"

#include <QDialog>
#include <QDialogButtonBox>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>

#include <vector>

namespace lightcone::pages::compare {

/// Asks for a run to compare with: another branch, the same scenario with other settings, a
/// scenario of the library, or a file.
class CompareDialog final : public QDialog
{
    Q_OBJECT

public:
    struct CompareTarget
    {
        session::BranchId branch{}; ///< if not set, `path` is used
        QString path{};
        QString title{};
        QString settings{}; ///< for a scenario: "preVote=false seed=7"
    };

    /// `path` is the file of the open run, or empty if the run has no file.
    CompareDialog(const common::theme::Theme& theme, const common::run::RunView& run,
                  const QString& path, const std::vector<panels::library::LessonGroup>& shelves,
                  QWidget* parent);

    [[nodiscard]] CompareTarget selectedTarget() const;

    /// Shows only entries that contain these words.
    void setFilterText(const QString& words);
    [[nodiscard]] QListWidget& list() { return *m_list; }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void addTarget(const QString& text, const QString& hint, const CompareTarget& choice);
    void askFile();
    void refresh();
    void acceptSelection();
    [[nodiscard]] bool isOpenRunSelected() const;

    std::vector<CompareTarget> m_targets;
    QString m_openScenario; ///< the scenario of the open run
    QLineEdit* m_search;
    QListWidget* m_list;
    QLabel* m_settingsLabel;
    QLineEdit* m_settings;
    QDialogButtonBox* m_buttons;
};

} // namespace lightcone::pages::compare

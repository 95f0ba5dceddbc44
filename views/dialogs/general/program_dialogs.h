#pragma once

#include "engine/real/programs/module.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialog>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSpinBox>

#include <optional>

namespace lightcone::dialogs::general {

/// Returns the text in quotes, with escape codes for invisible characters and for characters that
/// change the text direction.
QString quotedWithEscapes(const std::string& text);

/// Asks whether a file may start its program. The answer is not remembered.
class ConsentDialog final : public QDialog
{
    Q_OBJECT

public:
    ConsentDialog(const QString& request, const QString& programs, QWidget* parent);
    ConsentDialog(const QString& file, const real::programs::ProgramPlan& plan, QWidget* parent);

    /// Returns the program, each argument and the folder on separate lines, with invisible
    /// characters escaped.
    static QString describe(const real::programs::ProgramPlan& plan);
};

/// Asks for the user's own program and its workload.
class ProgramDialog final : public QDialog
{
    Q_OBJECT

public:
    /// `last` is the initial cluster line; if it is empty, the dialog starts with a sample from the
    /// folder `samples`. A challenge provides all settings except the program.
    ProgramDialog(const QString& last, const QString& samples, QWidget* parent,
                  const real::programs::Challenge* challenge = nullptr);

    /// Whether the run should restart when the program changes.
    [[nodiscard]] bool restartsOnChange() const
    {
        return m_challenge != nullptr && m_watch->isChecked();
    }

    /// Returns the dialog's settings as the first line of a scenario.
    [[nodiscard]] QString clusterLine() const;

    /// Returns the plan for the current settings, or nullopt if they cannot run.
    [[nodiscard]] const std::optional<real::programs::ProgramPlan>& plan() const { return m_plan; }

signals:
    void helpRequested();

private:
    QLayout* makeForm();
    QLayout* makeTask();
    [[nodiscard]] bool hasModel() const;
    void loadClusterLine(const QString& line);
    void chooseFile();
    void refresh();

    const real::programs::Challenge* m_challenge;
    QCheckBox* m_watch;
    QLineEdit* m_command;
    QLineEdit* m_folder;
    QComboBox* m_workload;
    QComboBox* m_model; ///< the consistency model of transactions
    QSpinBox* m_nodes;
    QSpinBox* m_rate;
    QLineEdit* m_time;
    QLineEdit* m_latency;
    QSpinBox* m_seed;
    QPlainTextEdit* m_found;
    QPushButton* m_start = nullptr;
    std::optional<real::programs::ProgramPlan> m_plan;
};

} // namespace lightcone::dialogs::general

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

/// In quotes, with codes for characters that show nothing or turn the text around.
QString quotedWithEscapes(const std::string& text);

/// Asks whether a file may start its program. The answer is not remembered.
class ConsentDialog final : public QDialog
{
    Q_OBJECT

public:
    ConsentDialog(const QString& request, const QString& programs, QWidget* parent);
    ConsentDialog(const QString& file, const real::programs::ProgramPlan& plan, QWidget* parent);

    /// The program, each argument and the folder on a line of its own, with nothing invisible.
    static QString describe(const real::programs::ProgramPlan& plan);
};

/// Asks for a person's own program and its workload.
class ProgramDialog final : public QDialog
{
    Q_OBJECT

public:
    /// last: the cluster line to begin with; if it is empty, a sample in that folder.
    /// A challenge brings all other settings.
    ProgramDialog(const QString& last, const QString& samples, QWidget* parent,
                  const real::programs::Challenge* challenge = nullptr);

    /// Whether the run is to start again when the program changes.
    [[nodiscard]] bool restartsOnChange() const
    {
        return m_challenge != nullptr && m_watch->isChecked();
    }

    /// The choices as the first line of a scenario.
    [[nodiscard]] QString clusterLine() const;

    /// What the dialog shows; nothing while that cannot run.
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
    QComboBox* m_model; ///< of transactions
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

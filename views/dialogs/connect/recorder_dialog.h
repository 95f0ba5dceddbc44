#pragma once

#include "engine/session/watching/flight_recordings.h"
#include "views/common/run/run_view.h"

#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSpinBox>
#include <QTreeWidget>

namespace lightcone::dialogs::connect {

/// Returns the open run's LiveWatch, or nullptr unless the run comes from real nodes.
session::LiveWatch* watchOf(const common::run::RunView& run);

/// Returns when the file was last written, in local time.
QString writtenAt(const session::FlightRecordingFile& entry);

/// Shows the flight recorder's files, and the trigger of the open run. The dialog deletes itself
/// when it is closed.
class RecorderDialog final : public QDialog
{
    Q_OBJECT

public:
    RecorderDialog(common::run::RunView& run, std::filesystem::path folder,
                   QWidget* parent = nullptr);

signals:
    void openRequested(const QString& path);

private:
    QWidget* makeTrigger();
    void setTrigger();
    void refresh();
    void showFiles();
    void openChosen();
    void removeChosen();
    [[nodiscard]] const session::FlightRecordingFile* selectedEntry() const;

    common::run::RunView& m_run;
    std::filesystem::path m_folder;
    std::vector<session::FlightRecordingFile> m_entries;
    QString m_error;
    QLineEdit* m_query = new QLineEdit(this);
    QSpinBox* m_before = new QSpinBox(this);
    QSpinBox* m_after = new QSpinBox(this);
    QWidget* m_trigger = makeTrigger();
    QLabel* m_status = new QLabel(this);
    QTreeWidget* m_files = new QTreeWidget(this);
    QPushButton* m_open = new QPushButton(tr("&Open"), this);
    QPushButton* m_remove = new QPushButton(tr("&Delete"), this);
};

} // namespace lightcone::dialogs::connect

#pragma once

#include "views/dialogs/exports/export_job.h"

#include <QStackedWidget>
#include <QTimer>

class QLabel;
class QPlainTextEdit;
class QScrollArea;

namespace lightcone::dialogs::exports {

/// Shows what a job makes: its picture, its text, or why it fails. One job runs at a time.
class ExportPreview final : public QStackedWidget
{
    Q_OBJECT

public:
    /// `keeper` is the parent of its errands. `prepare`: see Offer.
    ExportPreview(const common::theme::Theme& theme, QObject& keeper,
                  std::function<ExportJob()> prepare, QWidget* parent);

    /// Forgets what it shows, and asks for a new job when the choice has come to rest.
    void invalidate();
    [[nodiscard]] bool isUpToDate() const
    {
        return m_runningJob == nullptr && !m_debounceTimer.isActive();
    }

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void startJob();
    void showOutput(const Result<ExportOutput>& product);
    [[nodiscard]] int widthInPixels() const;

    const common::theme::Theme& m_theme;
    QObject& m_jobParent;
    std::function<ExportJob()> m_prepare;
    QScrollArea* m_scroll;
    QLabel* m_picture;
    QPlainTextEdit* m_text;
    QTimer m_debounceTimer;
    BackgroundJob* m_runningJob = nullptr;
};

} // namespace lightcone::dialogs::exports

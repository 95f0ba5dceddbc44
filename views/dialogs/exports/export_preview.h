#pragma once

#include "views/dialogs/exports/export_job.h"

#include <QStackedWidget>
#include <QTimer>

class QLabel;
class QPlainTextEdit;
class QScrollArea;

namespace lightcone::dialogs::exports {

/// Shows the output of an export job: its picture, its text, or its error. One job runs at a time.
class ExportPreview final : public QStackedWidget
{
    Q_OBJECT

public:
    /// `keeper` becomes the parent of the background jobs. For `prepare`, see ExportOffer::prepare.
    ExportPreview(const common::theme::Theme& theme, QObject& keeper,
                  std::function<ExportJob()> prepare, QWidget* parent);

    /// Discards the preview, and starts a new job once the options have stopped changing.
    void invalidate();
    [[nodiscard]] bool isUpToDate() const
    {
        return m_runningJob == nullptr && !m_debounceTimer.isActive();
    }

signals:
    /// The preview shows a figure that has this title unless the user names it.
    void defaultTitleFound(const QString& title);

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

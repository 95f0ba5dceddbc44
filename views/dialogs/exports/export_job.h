#pragma once

#include "engine/core/error.h"
#include "engine/core/output_file.h"
#include "engine/core/progress.h"
#include "engine/render/drawing/drawing.h"
#include "views/common/theme/theme.h"

#include <QImage>
#include <QObject>

#include <atomic>
#include <functional>
#include <thread>

namespace lightcone::dialogs::exports {

/// The output of an export job. It is empty if the job has written the file itself.
struct ExportOutput
{
    std::vector<render::Drawing> pages{};
    std::string text{};
    QString warning{};
    QImage image{}; ///< set by withPreviewImage()
    std::string defaultTitle{}; ///< what a figure is called unless the user names it
    bool isForPaper = false; ///< true if the pages are white, whatever the window's theme
};

/// A job runs on another thread, so it must own all data that it reads.
using ExportJob = std::function<Result<ExportOutput>(const Progress&)>;

constexpr double maxImageWidth = 8'000;

/// Wraps the job so that it also paints its first pages, one below the other, into an image that is
/// at most `width` pixels wide.
ExportJob withPreviewImage(ExportJob job, const common::theme::Theme& theme,
                           double width = maxImageWidth);

/// Puts the image on the clipboard, or else the text as a Mermaid block of Markdown.
void copyToClipboard(const ExportOutput& product);

/// Writes the text, or the pages in the format that the path's extension names.
Result<void> writeExportOutput(const ExportOutput& product, const common::theme::Theme& theme,
                               const QString& path, FileAccess);

/// Runs a job on its own thread, and deletes itself when the job is done. Only the parent ever
/// waits for the thread, so a dialog closes at once, even during a long job.
class BackgroundJob final : public QObject
{
public:
    /// Destroying `receiver` cancels the job. `done` is not called in that case.
    BackgroundJob(ExportJob job, QObject& parent, QObject& receiver,
                  std::function<void(const Result<ExportOutput>&)> done);
    ~BackgroundJob() override;

    void cancel() { m_cancelled = true; }
    [[nodiscard]] bool isCancelled() const { return m_cancelled; }
    [[nodiscard]] double progressFraction() const { return m_share; }

private:
    std::atomic<bool> m_cancelled = false;
    std::atomic<double> m_share = 0;
    Result<ExportOutput> m_result;
    std::function<void(const Result<ExportOutput>&)> m_done;
    std::thread m_thread;
};

} // namespace lightcone::dialogs::exports

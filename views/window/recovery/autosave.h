#pragma once

#include "engine/session/saving/saved_selection.h"
#include "views/common/run/run_view.h"
#include "views/window/commands/opening/file_commands.h"
#include "views/window/recovery/unsaved_copy.h"

#include <QDeadlineTimer>
#include <QObject>
#include <QPointer>
#include <QThreadPool>
#include <QTimer>

#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::window {

/// Keeps a copy of the open run's unsaved work on disk. Another thread makes the text and writes
/// it. The copy is removed when the work is saved or the user leaves the run; otherwise it outlives
/// this object.
class Autosave final : public QObject
{
    Q_OBJECT

public:
    /// folder: of all copies; empty: none is written. The run must outlive this object, and only
    /// FileCommands may replace its session.
    Autosave(QString folder, const common::run::RunView& run, QObject* parent = nullptr);
    ~Autosave() override;

    /// Follows the commands of the present window.
    void watch(FileCommands& files);

    /// Continues in the copy from which the open run was just recovered.
    void adoptCopy(std::shared_ptr<UnsavedCopy> copy);

    /// Returns when the disk has the present state, or writing it has failed.
    void flush();

    [[nodiscard]] const QString& folder() const { return m_folder; }

signals:
    /// Emitted once, and again only after a write has succeeded.
    void failed(const QString& sentence);

private:
    /// All that a copy depends on. The window's thread gets it without reading a trace.
    struct SaveJob
    {
        std::uint64_t revision = 0;
        bool mayHaveWork = false;
        bool running = false;
        EventId shown{};
        session::SavedSelection selection{};
        std::vector<std::vector<trace::Annotation>> notes{};
        std::string savedWork{};
        trace::TracePtr trace{}; ///< these two only if the content is `recorded`
        std::shared_ptr<const trace::StateSource> states{};
        UnsavedCopy::Content content{}; ///< without the session
        friend bool operator==(const SaveJob&, const SaveJob&) = default;
    };

    [[nodiscard]] SaveJob currentJob() const;
    void saveIfChanged();
    void startJob(SaveJob);
    void handleResult(const Result<void>&);
    void discard();

    // On the other thread:
    Result<void> update(const SaveJob&);
    Result<void> updateRecording(const SaveJob&);
    Result<void> makeCopy();
    Result<void> removeCopy();

    const QString m_folder;
    const common::run::RunView& m_run;
    QPointer<FileCommands> m_files;
    QTimer m_timer; ///< runs while the open run is watched
    std::optional<SaveJob> m_lastJob;
    int m_pending = 0; ///< orders that have not been reported
    std::optional<Error> m_failure; ///< of the last write

    std::mutex m_mutex; ///< held while the other thread reads the session, but not the disk
    const session::Session* m_session = nullptr;

    // Used by the other thread only:
    std::shared_ptr<UnsavedCopy> m_copy;
    std::string m_writtenWork;
    QDeadlineTimer m_progressDue;

    QThreadPool m_writer; ///< one thread, so jobs keep their order; last, because they use the rest
};

} // namespace lightcone::window

#pragma once

#include "views/panels/logs/log_digest.h"
#include "views/window/commands/action_registry.h"
#include "views/window/commands/opening/file_commands.h"
#include "views/window/window_context.h"

#include <QMimeData>
#include <QObject>
#include <QStringList>

#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace lightcone::window {

/// Imports the files of other programs: logs, histories and traces. The files stay in memory while
/// their run is open, so that the user can see their lines, change the mapping or choose another
/// run in them.
class LogCommands final : public QObject
{
    Q_OBJECT

public:
    LogCommands(const WindowContext& shared, ActionRegistry& actions, FileCommands& files,
                panels::logs::LogDigester& digester, QWidget& window);

    /// Whether a path, or a set of them, is neither a scenario nor a recorded run.
    static bool needsImport(const QString& set);
    static bool isScenario(const QString& text);

    /// Imports a set of files. A .mapping file among them defines how the others are parsed. The
    /// logs that a .follow file lists are followed.
    void open(const QString& set);
    void openText(const QString& text);

    /// Like open(), but without dialogs: uses the proposed mapping, and opens the first run.
    Result<void> openWithoutDialogs(const QString& set);

    void restoreFrom(const LogCommands& old);
    void refresh();

    /// hasMapping() and runCount() describe the import of the open run.
    [[nodiscard]] bool hasMapping() const { return m_open && !m_open->mapping.isEmpty(); }
    [[nodiscard]] std::size_t runCount() const { return m_open ? m_open->runs.size() : 0; }

signals:
    void followingStarted(const QString& title);

private:
    struct LogImport
    {
        QString set{}; ///< empty for pasted text
        panels::logs::InputsPtr inputs{};
        QString mapping{}; ///< the mapping's text; empty if the format needs none
        bool unknown = false; ///< true if the mapping is only a proposal
        bool byMapping = false; ///< if false, the format is recognised from the content
        std::vector<real::logs::ImportedRun> runs{};
        std::size_t shown = 0;
    };

    [[nodiscard]] static Result<void> readFiles(LogImport& logs, const Progress& progress);
    [[nodiscard]] static Result<void> detectFormat(LogImport& logs);
    [[nodiscard]] static Result<void> importRuns(LogImport& logs, const Progress& progress);
    void beginImport(LogImport logs,
                     const std::function<Result<void>(LogImport&, const Progress&)>& read);
    void finishImport(LogImport logs, const std::string& wantedRun);
    enum class TaskOutcome : std::uint8_t { Done, Aborted, NeedsMapping };
    TaskOutcome runTask(const LogImport& logs,
                        const std::function<Result<void>(const Progress&)>& task);
    bool askMapping(LogImport& logs);
    bool askRun(LogImport& logs);
    void openImportedRun(LogImport logs);
    void askLogs();
    void openList(const QString& file);
    void followLogs(const real::logs::FollowPlan& plan, const QString& file);
    void askFolder();
    void changeMapping();
    void changeRun();
    [[nodiscard]] QString nameOf(const LogImport& logs) const;

    WindowContext m_shared;
    ActionRegistry& m_actions;
    FileCommands& m_files;
    panels::logs::LogDigester& m_digester;
    QWidget& m_window;
    std::optional<LogImport> m_open;
    QString m_list; ///< what was last typed into the LogsDialog
    bool m_busy = false;
};

} // namespace lightcone::window

#include "views/common/run/files/file_watch.h"

#include "engine/session/runner/recording.h"

#include <QApplication>
#include <QFileInfo>

#include <filesystem>
#include <utility>

namespace lightcone::common::run {
namespace {

/// Adds every folder in which a rename can change the file that `path` resolves to. These are the
/// file's own folder and the folder of each symbolic link in the path. `linksLeft` stops the
/// recursion if the links form a cycle.
void addFoldersLeadingTo(const std::filesystem::path& path, QStringList& folders, int& linksLeft)
{
    std::error_code error;
    const auto addFolderOf = [&](const std::filesystem::path& entry) {
        if (const auto folder = std::filesystem::canonical(entry.parent_path(), error); !error) {
            folders << QString::fromStdString(folder.string());
        }
    };
    addFolderOf(path);
    for (auto entry = path; entry.has_relative_path(); entry = entry.parent_path()) {
        if (const auto target = std::filesystem::read_symlink(entry, error);
            !error && linksLeft-- > 0) {
            addFolderOf(entry);
            addFoldersLeadingTo(entry.parent_path() / target, folders, linksLeft);
        }
    }
}

/// Replaces all watches with watches for the file that `path` currently resolves to. Many editors
/// save by replacing the file, which ends the watch on the old file. The folders that lead to the
/// file are therefore watched too.
void renewWatches(QFileSystemWatcher& watcher, const QString& path)
{
    if (const auto old = watcher.files() + watcher.directories(); !old.isEmpty()) {
        watcher.removePaths(old);
    }
    if (path.isEmpty()) {
        return;
    }
    const QFileInfo file(path);
    QStringList paths;
    int linksLeft = 40; // the limit that Linux uses for symbolic links
    addFoldersLeadingTo(file.absoluteFilePath().toStdString(), paths, linksLeft);
    paths.removeDuplicates();
    if (file.isFile()) {
        paths << path;
    }
    if (!paths.isEmpty()) {
        watcher.addPaths(paths);
    }
}

} // namespace

FileWatch::FileWatch(QObject* parent)
    : QObject(parent)
{
    m_debounceTimer.setSingleShot(true);
    m_debounceTimer.setInterval(std::chrono::milliseconds(200));
    connect(&m_debounceTimer, &QTimer::timeout, this, &FileWatch::reloadFile);
    connect(&m_watcher, &QFileSystemWatcher::fileChanged, &m_debounceTimer,
            qOverload<>(&QTimer::start));
    // Changes of other files in a busy folder must not postpone the reload.
    connect(&m_watcher, &QFileSystemWatcher::directoryChanged, this, [this] {
        if (!m_debounceTimer.isActive()) {
            m_debounceTimer.start();
        }
    });
}

void FileWatch::watch(const QString& path)
{
    m_path = path;
    m_debounceTimer.stop();
    const bool isFile = QFileInfo(path).isFile();
    renewWatches(m_watcher, isFile ? path : QString());
    if (isFile) {
        const auto text = session::scenarioTextOf(path.toStdString());
        m_text = text ? *text : std::string();
    }
}

void FileWatch::retry()
{
    m_text.clear();
    m_debounceTimer.start();
}

void FileWatch::reloadFile()
{
    if (QApplication::activeModalWidget() != nullptr) {
        m_debounceTimer.start();
        return;
    }
    renewWatches(m_watcher, m_path);
    const auto text = session::scenarioTextOf(m_path.toStdString());
    if (text && std::exchange(m_text, *text) != *text) {
        emit fileChanged(QString::fromStdString(*text));
    }
}

} // namespace lightcone::common::run

#include "views/common/run/files/file_watch.h"

#include "engine/session/runner/recording.h"

#include <QApplication>
#include <QFileInfo>

#include <utility>

namespace lightcone::common::run {

FileWatch::FileWatch(QObject* parent)
    : QObject(parent)
{
    m_debounceTimer.setSingleShot(true);
    m_debounceTimer.setInterval(std::chrono::milliseconds(200));
    connect(&m_debounceTimer, &QTimer::timeout, this, &FileWatch::reloadFile);
    connect(&m_watcher, &QFileSystemWatcher::fileChanged, &m_debounceTimer,
            qOverload<>(&QTimer::start));
    // Many editors replace the file, which ends the watch of the old one.
    connect(&m_watcher, &QFileSystemWatcher::directoryChanged, this, [this] {
        if (!m_watcher.files().contains(m_path) && QFileInfo::exists(m_path)) {
            m_watcher.addPath(m_path);
            m_debounceTimer.start();
        }
    });
}

void FileWatch::watch(const QString& path)
{
    m_path = path;
    m_debounceTimer.stop();
    if (const auto old = m_watcher.files() + m_watcher.directories(); !old.isEmpty()) {
        m_watcher.removePaths(old);
    }
    if (QFileInfo(path).isFile()) {
        m_watcher.addPaths({path, QFileInfo(path).absolutePath()});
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
    const auto text = session::scenarioTextOf(m_path.toStdString());
    if (text && std::exchange(m_text, *text) != *text) {
        emit fileChanged(QString::fromStdString(*text));
    }
}

} // namespace lightcone::common::run

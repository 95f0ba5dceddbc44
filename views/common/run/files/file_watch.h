#pragma once

#include <QFileSystemWatcher>
#include <QTimer>

#include <string>

namespace lightcone::common::run {

/// Reports when another program has saved a scenario's file.
class FileWatch final : public QObject
{
    Q_OBJECT

public:
    explicit FileWatch(QObject* parent = nullptr);

    /// Takes the file's present text as known. An empty path ends the watch.
    void watch(const QString& path);
    [[nodiscard]] const QString& path() const { return m_path; }

    /// Reports the file once more, a little later.
    void retry();

signals:
    /// Not while a dialog is open.
    void fileChanged(const QString& text);

private:
    void reloadFile();

    QString m_path;
    std::string m_text;
    QFileSystemWatcher m_watcher;
    QTimer m_debounceTimer; ///< editors write a file in several steps
};

} // namespace lightcone::common::run

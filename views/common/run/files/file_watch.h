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

    /// Starts to watch the file; its current text does not count as a change. An empty path stops
    /// watching.
    void watch(const QString& path);
    [[nodiscard]] const QString& path() const { return m_path; }

    /// Emits fileChanged() for the file once more, after a short delay.
    void retry();

signals:
    /// The file's text has changed. The signal is delayed while a modal dialog is open.
    void fileChanged(const QString& text);

private:
    void reloadFile();

    QString m_path;
    std::string m_text;
    QFileSystemWatcher m_watcher;
    QTimer m_debounceTimer; ///< editors write a file in several steps
};

} // namespace lightcone::common::run

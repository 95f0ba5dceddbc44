#pragma once

#include <QObject>
#include <QString>
#include <QTimer>

#include <string>
#include <vector>

namespace lightcone::window {

/// Polls for plug-in modules that are still being built while the window is open. Polling stops
/// when all modules are available.
class ModuleWatch final : public QObject
{
    Q_OBJECT

public:
    explicit ModuleWatch(QObject* parent = nullptr);

    /// Returns one sentence about the modules that are not built yet, or an empty string if all are
    /// built.
    static QString missingText();

    /// Returns why the module cannot be used, or an empty string if it has been loaded.
    static QString whyUnavailable(const char* module);

signals:
    void changed();

private:
    std::vector<std::string> m_missing;
    bool m_failed = false;
    QTimer m_timer;
};

} // namespace lightcone::window

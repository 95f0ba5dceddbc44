#pragma once

#include <QObject>
#include <QString>
#include <QTimer>

#include <string>
#include <vector>

namespace lightcone::window {

/// Looks for the modules that are being built while the window is open. It rests when all are
/// there.
class ModuleWatch final : public QObject
{
    Q_OBJECT

public:
    explicit ModuleWatch(QObject* parent = nullptr);

    /// One sentence about what is not built yet; empty if all is there.
    static QString missingText();

    /// Why the module cannot be used; empty if it has been loaded.
    static QString whyUnavailable(const char* module);

signals:
    void changed();

private:
    std::vector<std::string> m_missing;
    bool m_failed = false;
    QTimer m_timer;
};

} // namespace lightcone::window

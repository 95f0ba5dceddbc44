#pragma once

#include "views/common/theme/palette.h"

#include <QDBusVariant>
#include <QMap>
#include <QObject>
#include <QString>
#include <QVariant>

#include <optional>

namespace lightcone::window {

/// The desktop's dark mode and font size, from the settings portal on the session bus. Qt 6.4 does
/// not read them itself.
class PortalSettings final : public QObject
{
    Q_OBJECT

public:
    using QObject::QObject;

    /// Reads the settings, and follows them from now on. Without a portal, nothing changes.
    void connectToBus();

    /// Returns nullopt if the desktop has not reported a colour scheme.
    [[nodiscard]] std::optional<common::theme::ColorScheme> colorScheme() const;

    /// Returns the ratio of the desktop's text size to the window's, which is at least 1.
    [[nodiscard]] double textScale() const;

public slots:
    void set(const QString& group, const QString& key, const QDBusVariant& value);

signals:
    void changed();

private:
    QMap<QString, QVariantMap> m_groups;
    bool m_wasDark = false;
};

} // namespace lightcone::window

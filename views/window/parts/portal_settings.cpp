#include "views/window/parts/portal_settings.h"

#include <QDBusArgument>
#include <QDBusConnection>
#include <QDBusMessage>
#include <QDBusPendingCallWatcher>
#include <QGuiApplication>

#include <algorithm>

namespace lightcone::window {
namespace {

constexpr const char* appearanceGroup = "org.freedesktop.appearance";
constexpr const char* gnomeGroup = "org.gnome.desktop.interface";
constexpr const char* kdeGroup = "org.kde.kdeglobals.General";

/// The window's default text size suits desktop fonts up to this size. Larger fonts scale it up.
constexpr double usualFontPoints = 11;

} // namespace

void PortalSettings::connectToBus()
{
    auto bus = QDBusConnection::sessionBus();
    auto call = QDBusMessage::createMethodCall("org.freedesktop.portal.Desktop",
                                               "/org/freedesktop/portal/desktop",
                                               "org.freedesktop.portal.Settings", "ReadAll");
    call << QStringList{appearanceGroup, gnomeGroup, kdeGroup};
    bus.connect(call.service(), call.path(), call.interface(), "SettingChanged", this,
                SLOT(set(QString, QString, QDBusVariant)));
    // A portal can take many seconds to start, and the window must not wait for that.
    connect(new QDBusPendingCallWatcher(bus.asyncCall(call), this),
            &QDBusPendingCallWatcher::finished, this, [this](QDBusPendingCallWatcher* watcher) {
                if (const auto reply = watcher->reply(); reply.signature() == u"a{sa{sv}}") {
                    m_groups = qdbus_cast<QMap<QString, QVariantMap>>(reply.arguments().value(0));
                    emit changed();
                }
            });
}

void PortalSettings::set(const QString& group, const QString& key, const QDBusVariant& value)
{
    m_wasDark = m_wasDark || colorScheme() == common::theme::ColorScheme::Dark;
    m_groups[group][key] = value.variant();
    emit changed();
}

std::optional<common::theme::ColorScheme> PortalSettings::colorScheme() const
{
    constexpr unsigned prefersDark = 1;
    constexpr unsigned prefersLight = 2;
    const auto scheme = m_groups.value(appearanceGroup).value("color-scheme").toUInt();
    if (scheme == prefersDark) {
        return common::theme::ColorScheme::Dark;
    }
    // When dark mode is turned off, GNOME reports "no preference" instead of "light".
    return scheme == prefersLight || m_wasDark ? std::optional(common::theme::ColorScheme::Light)
                                               : std::nullopt;
}

double PortalSettings::textScale() const
{
    const auto gnome = m_groups.value(gnomeGroup);
    // KDE describes its font as "Noto Sans,10,-1,5,50", and GNOME as "Cantarell 11".
    auto points = m_groups.value(kdeGroup).value("font").toString().section(u',', 1, 1).toDouble();
    if (points <= 0) {
        points = gnome.value("font-name").toString().section(u' ', -1).toDouble();
        points = points > 0 ? points : usualFontPoints;
        // Under X11, this factor is already part of the screen resolution that Qt sees.
        if (QGuiApplication::platformName() != u"xcb") {
            points *= gnome.value("text-scaling-factor", 1.0).toDouble();
        }
    }
    return std::max(1.0, points / usualFontPoints);
}

} // namespace lightcone::window

#include "app/desktop/application.h"

#include <QDBusConnection>
#include <QDBusError>
#include <QDBusMessage>

#include <cstdio>
#include <cstdlib>

namespace lightcone::desktop {
namespace {

constexpr int noDisplay = 3;

QtMessageHandler usualHandler = nullptr;

bool wantsWayland()
{
    const auto platform = qEnvironmentVariable("QT_QPA_PLATFORM");
    return platform.isEmpty() ? !qEnvironmentVariableIsEmpty("WAYLAND_DISPLAY")
                              : platform.contains(QStringLiteral("wayland"));
}

/// Returns true if the desktop portal does not reply. Qt's portal theme reads the colour scheme in
/// its constructor, and waits up to 25 s for the reply. This function sends the same request with a
/// short timeout. A missing bus or portal fails at once, and does not count as hanging.
bool portalHangs()
{
    constexpr int timeoutMilliseconds = 300;
    auto call = QDBusMessage::createMethodCall("org.freedesktop.portal.Desktop",
                                               "/org/freedesktop/portal/desktop",
                                               "org.freedesktop.portal.Settings", "Read");
    call << QStringLiteral("org.freedesktop.appearance") << QStringLiteral("color-scheme");
    // The shared connection to the session bus must not be opened before the application exists.
    const auto name = QStringLiteral("portal probe");
    const QDBusError error(QDBusConnection::connectToBus(QDBusConnection::SessionBus, name)
                               .call(call, QDBus::Block, timeoutMilliseconds));
    QDBusConnection::disconnectFromBus(name);
    return error.type() == QDBusError::NoReply;
}

/// The message handler while the application object is constructed. Qt would abort if there is no
/// display; this handler prints an explanation and exits instead.
void sayNoDisplay(QtMsgType type, const QMessageLogContext& context, const QString& text)
{
    if (type == QtFatalMsg) {
        // Qt's message lists the available platform plug-ins.
        const bool lacksPlugin = wantsWayland() && !text.contains(QStringLiteral("wayland"));
        std::fprintf(stderr, "lightcone: %s; --picture OUT works without a display\n",
                     lacksPlugin
                         ? "Qt's Wayland plug-in is missing (install the package qt6-wayland)"
                         : "there is no display to open a window on");
        std::_Exit(noDisplay);
    }
    if (type == QtCriticalMsg) {
        usualHandler(type, context, text);
    }
}

/// Suppresses the warning that Qt prints for each window that is drawn without a display.
void sayWithoutDisplay(QtMsgType type, const QMessageLogContext& context, const QString& text)
{
    if (!text.startsWith(QStringLiteral("This plugin does not support"))) {
        usualHandler(type, context, text);
    }
}

} // namespace

std::unique_ptr<QApplication> makeApplication(int& argc, char** argv, bool opensWindow)
{
    if (!opensWindow) {
        qputenv("QT_QPA_PLATFORM", "offscreen");
    }
    usualHandler = qInstallMessageHandler(sayNoDisplay);
    // The portal theme wraps the default theme, and uses the portal's file dialogs if a portal
    // exists.
    const bool choosesTheme = opensWindow && !qEnvironmentVariableIsSet("QT_QPA_PLATFORMTHEME")
        && !portalHangs() && qputenv("QT_QPA_PLATFORMTHEME", "xdgdesktopportal");
    auto application = std::make_unique<QApplication>(argc, argv);
    if (choosesTheme) {
        qunsetenv("QT_QPA_PLATFORMTHEME"); // Child processes must not inherit the variable.
    }
    qInstallMessageHandler(opensWindow ? usualHandler : sayWithoutDisplay);
    QCoreApplication::setApplicationName(QStringLiteral("lightcone"));
    QGuiApplication::setDesktopFileName(QStringLiteral("lightcone"));
    return application;
}

} // namespace lightcone::desktop

// The start of the desktop program beside a portal, on a session bus of the test's own.

#include "tests/support/waiting.h"

#include <QCoreApplication>
#include <QDBusConnection>
#include <QDBusMessage>
#include <QDBusVirtualObject>
#include <QFile>
#include <QProcess>
#include <QTemporaryDir>

#include <gtest/gtest.h>

#include <atomic>

namespace lightcone::desktop {
namespace {

/// Notes who calls, and never replies.
class HangingPortal final : public QDBusVirtualObject
{
public:
    QString introspect(const QString& /*path*/) const override { return {}; }

    bool handleMessage(const QDBusMessage& call, const QDBusConnection& /*bus*/) override
    {
        const auto subjects = call.arguments().value(0).toStringList();
        isAskedByQtTheme =
            isAskedByQtTheme || subjects.contains("org.freedesktop.portal.FileChooser");
        isAskedByWindow = isAskedByWindow || subjects.contains("org.kde.kdeglobals.General");
        return true;
    }

    std::atomic<bool> isAskedByQtTheme = false;
    std::atomic<bool> isAskedByWindow = false;
};

// Qt's portal theme would wait for the portal before the window exists.
TEST(DesktopPortal, OneThatHangsIsNotGivenToQt)
{
    const QTemporaryDir home;
    const auto address = "unix:path=" + home.filePath("bus");
    QFile configuration(home.filePath("bus.conf"));
    ASSERT_TRUE(configuration.open(QIODevice::WriteOnly));
    configuration.write(("<busconfig><listen>" + address
                         + "</listen><policy context='default'><allow send_destination='*'/>"
                           "<allow receive_sender='*'/><allow own='*'/></policy></busconfig>")
                            .toUtf8());
    configuration.close();
    QProcess daemon;
    daemon.start("dbus-daemon", {"--print-address", "--config-file", configuration.fileName()});
    ASSERT_TRUE(daemon.waitForReadyRead(120'000));

    HangingPortal portal;
    auto bus = QDBusConnection::connectToBus(address, "mock portal");
    ASSERT_TRUE(bus.registerVirtualObject("/org/freedesktop/portal/desktop", &portal));
    ASSERT_TRUE(bus.registerService("org.freedesktop.portal.Desktop"));

    auto environment = QProcessEnvironment::systemEnvironment();
    environment.remove("QT_QPA_PLATFORMTHEME");
    environment.insert("QT_QPA_PLATFORM", "offscreen");
    environment.insert("DBUS_SESSION_BUS_ADDRESS", address);
    for (const auto* name : {"HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME"}) {
        environment.insert(name, home.path());
    }
    QProcess program;
    program.setProcessEnvironment(environment);
    program.start(LIGHTCONE_DESKTOP_PATH, QStringList());
    EXPECT_TRUE(test::comesTrue([&] {
        QCoreApplication::processEvents();
        return portal.isAskedByWindow.load();
    }));
    EXPECT_FALSE(portal.isAskedByQtTheme);

    QDBusConnection::disconnectFromBus(bus.name());
    for (auto* process : {&program, &daemon}) {
        process->kill();
        process->waitForFinished();
    }
}

} // namespace
} // namespace lightcone::desktop

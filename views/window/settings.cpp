#include "views/window/settings.h"

#include "views/common/run/files/file_set.h"

#include <QDir>
#include <QFileInfo>
#include <QStandardPaths>

#include <algorithm>

namespace lightcone::window {
namespace {

constexpr int maxRecentFiles = 10;
constexpr int maxRecentQueries = 20;

/// Makes a path absolute, because the next start may have another working directory. An empty path
/// stays empty.
QString absolutePathOf(const QString& path)
{
    return path.isEmpty() ? path : QFileInfo(path).absoluteFilePath();
}

/// Returns a key such as "lesson/finished/raft/an_election", which does not depend on where the
/// program is installed.
QString finishedKey(const QString& lesson)
{
    const QFileInfo file(lesson);
    return QStringLiteral("lesson/finished/%1/%2")
        .arg(file.dir().dirName(), file.completeBaseName());
}

} // namespace

Settings::Settings(const QString& file)
    : m_settings(file.isEmpty()
                     ? QSettings(QSettings::IniFormat, QSettings::UserScope,
                                 QStringLiteral("lightcone"), QStringLiteral("lightcone"))
                           .fileName()
                     : file,
                 QSettings::IniFormat)
{
}

QByteArray Settings::geometry() const
{
    return m_settings.value(QStringLiteral("window/geometry")).toByteArray();
}

QByteArray Settings::layout() const
{
    return m_settings.value(QStringLiteral("window/stage")).toByteArray();
}

void Settings::setLayout(const QByteArray& geometry, const QByteArray& layout)
{
    m_settings.setValue(QStringLiteral("window/geometry"), geometry);
    m_settings.setValue(QStringLiteral("window/stage"), layout);
}

void Settings::forgetLayout()
{
    m_settings.remove(QStringLiteral("window/stage"));
}

common::theme::ThemeMode Settings::mode() const
{
    const auto name = m_settings.value(QStringLiteral("look/theme")).toString();
    return name == QStringLiteral("light") ? common::theme::ThemeMode::Light
        : name == QStringLiteral("dark")   ? common::theme::ThemeMode::Dark
                                           : common::theme::ThemeMode::System;
}

void Settings::setMode(common::theme::ThemeMode mode)
{
    m_settings.setValue(QStringLiteral("look/theme"),
                        mode == common::theme::ThemeMode::Light      ? QStringLiteral("light")
                            : mode == common::theme::ThemeMode::Dark ? QStringLiteral("dark")
                                                                     : QStringLiteral("system"));
}

pages::start::NewRunSettings Settings::newRun() const
{
    return {m_settings.value(QStringLiteral("newRun/clusters")).toStringList(),
            m_settings.value(QStringLiteral("newRun/rate")).toInt(),
            m_settings.value(QStringLiteral("newRun/sendsRequest"), true).toBool(),
            m_settings.value(QStringLiteral("newRun/manual")).toBool()};
}

void Settings::setNewRun(const pages::start::NewRunSettings& remembered)
{
    m_settings.setValue(QStringLiteral("newRun/clusters"), remembered.clusters);
    m_settings.setValue(QStringLiteral("newRun/rate"), remembered.rate);
    m_settings.setValue(QStringLiteral("newRun/sendsRequest"), remembered.sendsRequest);
    m_settings.setValue(QStringLiteral("newRun/manual"), remembered.startsManually);
}

double Settings::textScale() const
{
    return m_settings.value(QStringLiteral("look/textScale"), 1.0).toDouble();
}

void Settings::setTextScale(double scale)
{
    m_settings.setValue(QStringLiteral("look/textScale"), scale);
}

bool Settings::reducedMotion() const
{
    return m_settings.value(QStringLiteral("look/reducedMotion"), false).toBool();
}

void Settings::setReducedMotion(bool reduced)
{
    m_settings.setValue(QStringLiteral("look/reducedMotion"), reduced);
}

QString Settings::language() const
{
    return m_settings.value(QStringLiteral("look/language")).toString();
}

void Settings::setLanguage(const QString& language)
{
    m_settings.setValue(QStringLiteral("look/language"), language);
}

QString Settings::site() const
{
    return m_settings.value(QStringLiteral("links/site"), qEnvironmentVariable("LIGHTCONE_SITE"))
        .toString();
}

void Settings::setSite(const QString& address)
{
    m_settings.setValue(QStringLiteral("links/site"), address);
}

QString Settings::placement(const QString& protocol) const
{
    return m_settings.value(QStringLiteral("placement/") + protocol).toString();
}

void Settings::setPlacement(const QString& protocol, const QString& placement)
{
    m_settings.setValue(QStringLiteral("placement/") + protocol, placement);
}

void Settings::prependToList(const QString& key, const QString& entry, int maximum)
{
    auto list = m_settings.value(key).toStringList();
    list.removeAll(entry);
    list.prepend(entry);
    m_settings.setValue(key, QStringList(list.mid(0, maximum)));
}

QStringList Settings::recent() const
{
    QStringList there;
    for (const auto& path : m_settings.value(QStringLiteral("files/recent")).toStringList()) {
        if (std::ranges::all_of(common::run::pathsIn(path),
                                qOverload<const QString&>(&QFileInfo::exists))) {
            there << path;
        }
    }
    return there;
}

void Settings::addRecent(const QString& path)
{
    prependToList(QStringLiteral("files/recent"), QFileInfo(path).absoluteFilePath(),
                  maxRecentFiles);
}

void Settings::forgetRecent()
{
    m_settings.remove(QStringLiteral("files/recent"));
    m_settings.remove(QStringLiteral("files/mappings"));
}

QString Settings::mappingOf(const QString& path) const
{
    return m_settings.value(QStringLiteral("files/mappings")).toMap().value(path).toString();
}

void Settings::setMappingOf(const QString& path, const QString& mapping)
{
    QVariantMap kept{{path, mapping}};
    for (const auto& other : recent()) {
        if (const auto its = mappingOf(other); other != path && !its.isEmpty()) {
            kept.insert(other, its);
        }
    }
    m_settings.setValue(QStringLiteral("files/mappings"), kept);
}

bool Settings::allFields() const
{
    return m_settings.value(QStringLiteral("inspector/allFields"), false).toBool();
}

void Settings::setAllFields(bool all)
{
    m_settings.setValue(QStringLiteral("inspector/allFields"), all);
}

QStringList Settings::charts() const
{
    return m_settings.value(QStringLiteral("charts")).toStringList();
}

void Settings::setCharts(const QStringList& keys)
{
    m_settings.setValue(QStringLiteral("charts"), keys);
}

Settings::LastExport Settings::lastExport() const
{
    return {m_settings.value(QStringLiteral("export/kind")).toString(),
            m_settings.value(QStringLiteral("export/format")).toString(),
            m_settings.value(QStringLiteral("export/folder")).toString()};
}

void Settings::setLastExport(const LastExport& last)
{
    m_settings.setValue(QStringLiteral("export/kind"), last.kind);
    m_settings.setValue(QStringLiteral("export/format"), last.format);
    m_settings.setValue(QStringLiteral("export/folder"), last.folder);
}

QStringList Settings::recentQueries() const
{
    return m_settings.value(QStringLiteral("run/until")).toStringList();
}

void Settings::addRecentQuery(const QString& question)
{
    prependToList(QStringLiteral("run/until"), question, maxRecentQueries);
}

dialogs::connect::ConnectionSettings Settings::connection() const
{
    const auto text = [this](const char* key) {
        return m_settings.value(QStringLiteral("connect/") + QLatin1String(key)).toString();
    };
    dialogs::connect::ConnectionSettings last{
        text("file"),      text("addresses"),
        text("authority"), text("certificate"),
        text("key"),       m_settings.value(QStringLiteral("connect/fromOldest"), true).toBool(),
        text("system")};
    m_settings.beginGroup(QStringLiteral("watch"));
    for (const auto& system : m_settings.childGroups()) {
        const auto of = [&](const char* key) {
            return m_settings.value(system + u'/' + QLatin1String(key)).toString();
        };
        last.watches[system] = {of("addresses"), of("user"),
                                of("authority"), of("certificate"),
                                of("key"),       of("serverName"),
                                of("group"),     of("findsMembers") != QStringLiteral("false")};
    }
    m_settings.endGroup();
    return last;
}

void Settings::setConnection(const dialogs::connect::ConnectionSettings& connection)
{
    const auto put = [this](const char* key, const QVariant& value) {
        m_settings.setValue(QStringLiteral("connect/") + QLatin1String(key), value);
    };
    put("system", connection.system);
    for (const auto& [system, watch] : connection.watches) {
        m_settings.beginGroup(QStringLiteral("watch/") + system);
        m_settings.setValue(QStringLiteral("addresses"), watch.addresses);
        m_settings.setValue(QStringLiteral("user"), watch.user);
        m_settings.setValue(QStringLiteral("authority"), absolutePathOf(watch.caCertificate));
        m_settings.setValue(QStringLiteral("certificate"), absolutePathOf(watch.certificate));
        m_settings.setValue(QStringLiteral("key"), absolutePathOf(watch.key));
        m_settings.setValue(QStringLiteral("serverName"), watch.serverName);
        m_settings.setValue(QStringLiteral("group"), watch.group);
        m_settings.setValue(QStringLiteral("findsMembers"), watch.findsMembers);
        m_settings.endGroup();
    }
    if (!connection.system.isEmpty()) {
        return;
    }
    put("file", absolutePathOf(connection.file));
    put("addresses", connection.addresses);
    put("authority", absolutePathOf(connection.caCertificate));
    put("certificate", absolutePathOf(connection.certificate));
    put("key", absolutePathOf(connection.key));
    put("fromOldest", connection.fromOldest);
}

dialogs::connect::StartPlan Settings::cluster() const
{
    const auto home = QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation);
    return {
        m_settings.value(QStringLiteral("cluster/protocol"), QStringLiteral("raft")).toString(),
        m_settings.value(QStringLiteral("cluster/nodes"), 3).toInt(),
        m_settings
            .value(QStringLiteral("cluster/directory"), home + QStringLiteral("/lightcone/cluster"))
            .toString(),
        m_settings.value(QStringLiteral("cluster/system")).toString()};
}

void Settings::setCluster(const dialogs::connect::StartPlan& plan)
{
    m_settings.setValue(QStringLiteral("cluster/system"), plan.system);
    if (!plan.system.isEmpty()) {
        return;
    }
    m_settings.setValue(QStringLiteral("cluster/protocol"), plan.protocol);
    if (plan.nodes != 0) {
        m_settings.setValue(QStringLiteral("cluster/nodes"), plan.nodes);
    }
    m_settings.setValue(QStringLiteral("cluster/directory"), plan.directory);
}

int Settings::pace(int byDefault) const
{
    // Migrate run/pace from earlier versions. They stored it even if it was the default. Their list
    // also lacked the speed that is now at index 4, so later indexes shift by one.
    constexpr int oldDefault = 5;
    const int old = m_settings.value(QStringLiteral("run/pace"), oldDefault).toInt();
    const int chosen = old == oldDefault ? byDefault : old < 4 ? old : std::min(old, 13) + 1;
    return m_settings.value(QStringLiteral("run/speed"), chosen).toInt();
}

void Settings::setPace(int pace)
{
    // Write only on a change. This runs for each frame, and Qt would write and sync the file even
    // for an equal value.
    if (m_settings.value(QStringLiteral("run/speed"), -1).toInt() != pace) {
        m_settings.setValue(QStringLiteral("run/speed"), pace);
    }
}

bool Settings::autoplay() const
{
    return m_settings.value(QStringLiteral("lesson/goesOnByItself"), false).toBool();
}

void Settings::setAutoplay(bool goes)
{
    m_settings.setValue(QStringLiteral("lesson/goesOnByItself"), goes);
}

bool Settings::hasFinished(const QString& lesson) const
{
    return m_settings.value(finishedKey(lesson), false).toBool();
}

void Settings::markFinished(const QString& lesson)
{
    m_settings.setValue(finishedKey(lesson), true);
}

QString Settings::program() const
{
    return m_settings.value(QStringLiteral("program/last")).toString();
}

QString Settings::programFor(const QString& challenge) const
{
    return m_settings
        .value(QStringLiteral("challenges/program_") + challenge,
               m_settings.value(QStringLiteral("challenges/program")))
        .toString();
}

void Settings::setProgramFor(const QString& challenge, const QString& line)
{
    m_settings.setValue(QStringLiteral("challenges/program_") + challenge, line);
    m_settings.setValue(QStringLiteral("challenges/program"), line);
}

bool Settings::hasSolved(const QString& challenge) const
{
    return m_settings.value(QStringLiteral("challenges/solved_") + challenge, false).toBool();
}

void Settings::markSolved(const QString& challenge)
{
    m_settings.setValue(QStringLiteral("challenges/solved_") + challenge, true);
}

void Settings::setProgram(const QString& line)
{
    m_settings.setValue(QStringLiteral("program/last"), line);
}

} // namespace lightcone::window

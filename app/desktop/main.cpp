// The entry point of `lightcone`, the desktop application.

#include "app/common/printable_output.h"
#include "app/common/version.h"
#include "app/desktop/application.h"
#include "app/desktop/library_groups.h"
#include "engine/modules/modules.h"
#include "engine/node/catalog.h"
#include "engine/node/parameters.h"
#include "engine/real/cluster/module.h"
#include "engine/scenario/parser/picture_diagnostics.h"
#include "engine/session/library/library.h"
#include "engine/session/native/open.h"
#include "engine/session/runner/recording.h"
#include "engine/session/saving/session_metadata.h"
#include "views/common/run/files/file_set.h"
#include "views/common/run/protocol_translations.h"
#include "views/window/desktop_app.h"

#include <QApplication>
#include <QCommandLineParser>
#include <QCoreApplication>
#include <QFileInfo>
#include <QStandardPaths>

#include <algorithm>
#include <iostream>

namespace {

using namespace lightcone;
using desktop::resources;

// Opens a file for --picture. Appends `stop` to a scenario, so that the run ends with the
// scenario's last line although the cluster could keep running.
Result<std::unique_ptr<session::Session>> openToEnd(const std::string& path)
{
    if (path.ends_with(".scenario")) {
        const auto text = session::scenarioTextOf(path);
        if (text && session::readMetadata(*text).fingerprints.empty()) {
            return session::openScenario(*text + "\nstop\n", path);
        }
    }
    return session::openFile(path);
}

void listProtocols(window::Services& services)
{
    services.clusterProtocols.clear();
    services.protocols.clear();
    for (const auto* protocol : node::catalog()) {
        const auto& card = protocol->card();
        const bool counts = std::ranges::any_of(
            card.parameters, [](const auto& each) { return each.name == "nodes"; });
        services.clusterProtocols.push_back(
            {QString::fromStdString(card.id), QString::fromStdString(card.title), counts});
    }
    const auto folder = resources() + QStringLiteral("/scenarios");
    for (const auto* protocol :
         desktop::inCourseOrder(session::loadLibraryWithModules(folder.toStdString()))) {
        services.protocols.push_back(
            pages::start::protocolOfCard(protocol->card(), node::valuesText, folder));
    }
}

window::Services makeServices()
{
    window::Services services;
    services.open = [](const std::string& path, const Progress& progress) {
        return session::openFile(path, {}, progress);
    };
    services.openToEnd = openToEnd;
    services.openText = [](const std::string& text) { return session::openScenario(text); };
    services.connect = [](const real::cluster::ConnectPlan& plan, const Progress& progress) {
        return modules::loaded<real::cluster::Module>().connect(plan, progress);
    };
    services.listProtocols = listProtocols;
    services.lessonGroups = desktop::libraryGroups;
    const auto data = QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation);
    services.recorderFolder = data + QStringLiteral("/lightcone/flights");
    services.unsavedFolder = data + QStringLiteral("/lightcone/unsaved");
    services.manual = resources() + QStringLiteral("/manual");
    services.resources = resources();
    services.samples = resources() + QStringLiteral("/nodes");
    services.version = QStringLiteral(LIGHTCONE_VERSION);
    const auto lessons =
        session::loadLibrary((resources() + QStringLiteral("/scenarios")).toStdString());
    if (!lessons.empty()) {
        services.defaultFile = QString::fromStdString(lessons.front().file.string());
    }
    return services;
}

int wrongUse(const QString& sentence)
{
    std::cerr << "lightcone: " << sentence.toStdString() << '\n';
    return 2;
}

struct Options
{
    const QCommandLineOption picture{
        QStringLiteral("picture"),
        QStringLiteral("Run FILE to its end, save a screenshot of the window to OUT (.png, .pdf or "
                       ".svg), and quit. Needs no display."),
        QStringLiteral("OUT")};
    const QCommandLineOption theme{QStringLiteral("theme"),
                                   QStringLiteral("Colour theme: light or dark."),
                                   QStringLiteral("NAME")};
    const QCommandLineOption size{
        QStringLiteral("size"), QStringLiteral("Size of the picture in pixels, such as 1680x1050."),
        QStringLiteral("WxH")};
    const QCommandLineOption at{QStringLiteral("at"),
                                QStringLiteral("Place the cursor at this event number."),
                                QStringLiteral("EVENT")};
    const QCommandLineOption request{
        QStringLiteral("request"),
        QStringLiteral("With --picture, draw only this request, such as c2#4."),
        QStringLiteral("NAME")};
    const QCommandLineOption episode{
        QStringLiteral("episode"),
        QStringLiteral("With --picture, draw only this episode: a number, a time, or all."),
        QStringLiteral("WHICH")};
    const QCommandLineOption language{QStringLiteral("language"),
                                      QStringLiteral("Interface language: en or zh_CN."),
                                      QStringLiteral("NAME")};
    const QCommandLineOption module{QStringLiteral("protocol-module"),
                                    QStringLiteral("Load the plug-in of your own protocol."),
                                    QStringLiteral("MODULE")};
};

/// Reads the parsed arguments into `commandLine`. Returns an error message, or an empty string if
/// the arguments are valid.
QString understand(const QCommandLineParser& parser, const Options& options,
                   window::CommandLine& commandLine)
{
    auto files = parser.positionalArguments();
    for (auto& file : files) {
        if (!QFileInfo::exists(file)) {
            // An error dialog will show this name, so remove any password from it.
            file = QString::fromStdString(withoutPassword(file.toStdString()));
        }
    }
    const auto isOwn = [](const QString& file) {
        return file.endsWith(QStringLiteral(".scenario"))
            || file.endsWith(QStringLiteral(".lightcone"));
    };
    if (files.size() > 1 && std::ranges::any_of(files, isOwn)) {
        return QStringLiteral(
                   "expected one file, but %1 were given; only logs can be opened together.")
            .arg(files.size());
    }
    commandLine.file = common::run::fileSetOf(files);
    commandLine.picture = parser.value(options.picture);
    commandLine.request = parser.value(options.request);
    commandLine.episode = parser.value(options.episode);
    if ((parser.isSet(options.request) || parser.isSet(options.episode))
        && (commandLine.picture.isEmpty()
            || commandLine.request.isEmpty() == commandLine.episode.isEmpty()
            || parser.isSet(options.size) || parser.isSet(options.at))) {
        return QStringLiteral("--request and --episode need --picture, and cannot be combined with "
                              "each other, --size or --at.");
    }
    commandLine.language = parser.value(options.language);
    if (!commandLine.language.isEmpty() && commandLine.language != QStringLiteral("en")
        && commandLine.language != QStringLiteral("zh_CN")) {
        return QStringLiteral("--language must be en or zh_CN, not %1.").arg(commandLine.language);
    }
    if (parser.isSet(options.theme)) {
        const auto name = parser.value(options.theme);
        if (name != QStringLiteral("light") && name != QStringLiteral("dark")) {
            return QStringLiteral("--theme must be light or dark, not %1.").arg(name);
        }
        commandLine.mode = name == QStringLiteral("light") ? common::theme::ThemeMode::Light
                                                           : common::theme::ThemeMode::Dark;
    }
    if (parser.isSet(options.size)) {
        const auto parts = parser.value(options.size).split(QLatin1Char('x'));
        commandLine.size = QSize(parts.value(0).toInt(), parts.value(1).toInt());
        if (parts.size() != 2 || commandLine.size.width() < 320 || commandLine.size.height() < 240
            || commandLine.size.width() > 16384 || commandLine.size.height() > 16384) {
            return QStringLiteral("--size must be a width and a height from 320x240 to "
                                  "16384x16384, such as 1680x1050.");
        }
    }
    if (parser.isSet(options.at)) {
        bool number = false;
        commandLine.at = parser.value(options.at).toULongLong(&number);
        if (!number) {
            return QStringLiteral("--at must be an event number.");
        }
    }
    return {};
}

/// The program's command line.
class CommandLine
{
public:
    CommandLine()
    {
        parser.setApplicationDescription(
            QStringLiteral("An explorer for distributed protocols: watch a run, crash nodes, cut "
                           "links, step back, branch, compare."));
        parser.addHelpOption();
        parser.addVersionOption();
        parser.addPositionalArgument(
            QStringLiteral("FILE"),
            QStringLiteral("A .scenario or .lightcone file to open, a cluster.toml to connect to, "
                           "or log files or folders with an optional .mapping file."),
            QStringLiteral("[FILE...]"));
        parser.addOptions({options.picture, options.theme, options.size, options.at,
                           options.request, options.episode, options.language, options.module});
    }

    /// Only a window needs a display. Pictures, help texts and error messages do not.
    bool opensWindow(const QStringList& words)
    {
        window::CommandLine commandLine;
        return parser.parse(words) && !parser.isSet(QStringLiteral("help"))
            && !parser.isSet(QStringLiteral("help-all")) && !parser.isSet(QStringLiteral("version"))
            && understand(parser, options, commandLine).isEmpty() && commandLine.picture.isEmpty();
    }

    const Options options;
    QCommandLineParser parser;
};

/// Returns the arguments without Qt's own options. QApplication would remove those options, but we
/// must know whether a display is needed before we construct QApplication.
QStringList withoutQtOptions(int argc, char** argv)
{
    static const QStringList alone{QStringLiteral("reverse"), QStringLiteral("widgetcount"),
                                   QStringLiteral("nograb"), QStringLiteral("dograb")};
    static const QStringList withValue{QStringLiteral("platform"),
                                       QStringLiteral("platformpluginpath"),
                                       QStringLiteral("platformtheme"),
                                       QStringLiteral("plugin"),
                                       QStringLiteral("session"),
                                       QStringLiteral("style"),
                                       QStringLiteral("stylesheet"),
                                       QStringLiteral("display"),
                                       QStringLiteral("name"),
                                       QStringLiteral("geometry"),
                                       QStringLiteral("title"),
                                       QStringLiteral("icon"),
                                       QStringLiteral("qwindowgeometry"),
                                       QStringLiteral("qwindowtitle"),
                                       QStringLiteral("qwindowicon")};
    QStringList words;
    for (int i = 0; i < argc; ++i) {
        const auto word = QString::fromLocal8Bit(argv[i]);
        const auto dashes = word.startsWith(QStringLiteral("--")) ? 2 : 1;
        const auto name = word.startsWith(QLatin1Char('-')) ? word.mid(dashes) : QString();
        if (withValue.contains(name)) {
            ++i;
        } else if (!alone.contains(name) && !name.startsWith(QStringLiteral("style="))
                   && !name.startsWith(QStringLiteral("stylesheet="))) {
            words += word;
        }
    }
    return words;
}

} // namespace

int main(int argc, char** argv)
{
    const PasswordRedactor passwords(std::vector<std::string>(argv + 1, argv + argc));
    const PrintableOutput errors(std::cerr, passwords);
    CommandLine line;
    const bool opensWindow = line.opensWindow(withoutQtOptions(argc, argv));
    const auto application = desktop::makeApplication(argc, argv, opensWindow);
    QCoreApplication::setApplicationVersion(QString::fromLatin1(versionWithCommit()));

    auto& parser = line.parser;
    if (!parser.parse(QCoreApplication::arguments())) {
        return wrongUse(parser.errorText());
    }
    parser.process(*application);
    window::CommandLine commandLine;
    if (const auto wrong = understand(parser, line.options, commandLine); !wrong.isEmpty()) {
        return wrongUse(wrong);
    }
    std::vector<std::string> flags;
    for (const auto& file : parser.values(line.options.module)) {
        flags.insert(flags.end(), {"--protocol-module", file.toStdString()});
    }
    if (const auto started = modules::loadAtStartup(flags); !started) {
        return wrongUse(QString::fromStdString(started.error().text()));
    }
    for (const auto& refusal : modules::loadErrors()) {
        std::cerr << "lightcone: " << refusal.text() << '\n';
    }
    if (!commandLine.picture.isEmpty()) {
        for (const auto& diagnostic : scenario::parser::pictureDiagnostics()) {
            std::cerr << "lightcone: " << diagnostic << '\n';
        }
        // Ignores the user's settings, so that a picture looks the same for everybody.
        commandLine.settings = QStringLiteral("/nonexistent/lightcone.ini");
        commandLine.mode = commandLine.mode.value_or(common::theme::ThemeMode::Dark);
        commandLine.language =
            commandLine.language.isEmpty() ? QStringLiteral("en") : commandLine.language;
    }
    common::run::ProtocolTranslations::setFolder(resources() + QStringLiteral("/scenarios"));
    window::DesktopApp desktop(makeServices(), commandLine);
    return desktop.run();
}

// lightcone-lessons: the window that installer/run opens while it builds the full one.

#include "app/shell/application.h"
#include "app/shell/shelves.h"
#include "engine/modules/modules.h"
#include "engine/session/open.h"
#include "views/run/glossary.h"
#include "views/window/lesson/lesson_window.h"
#include "views/window/parts/magnifier.h"
#include "views/window/parts/portal_settings.h"
#include "views/window/parts/translators.h"

#include <QFile>
#include <QLocale>

#include <cstdio>
#include <iostream>
#include <optional>
#include <unistd.h>

namespace {

using namespace lightcone;

window::Services servicesOfLessons()
{
    window::Services services;
    services.open = [](const std::string& path, const Progress& progress) {
        return session::openFile(path, {}, progress);
    };
    services.shelves = [](const QString& language) {
        auto shelves = shell::shelves(language);
        std::erase_if(shelves, [](const auto& shelf) {
            return node::findProtocol(shelf.id.toStdString()) == nullptr;
        });
        return shelves;
    };
    return services;
}

/// Returns what the full program is to open; nothing if the person has closed the window.
std::optional<QString> showLessons(const QString& fullProgram)
{
    const auto services = servicesOfLessons();
    window::Settings settings{QString()};
    window::PortalSettings portal;
    window::Magnifier magnifier;
    window::Translators translators;
    theme::Theme theme;
    run::RunView run;
    window::Transport transport(run.cursor(), run);
    translators.speak(settings.language().isEmpty() ? QLocale::system().name()
                                                    : settings.language());
    theme.setMode(settings.mode());
    theme.setReducedMotion(settings.reducedMotion());
    theme.applyTo(*qApp);

    std::optional<QString> wanted;
    std::unique_ptr<window::LessonWindow> shown;
    const auto followDesktop = [&] {
        if (const auto shade = portal.shade()) {
            theme.setSystemShade(*shade);
        }
        const auto scale = magnifier.nearest(portal.textScale() * settings.textScale());
        if (shown && (scale == magnifier.factor() || run.isOpen())) {
            return;
        }
        magnifier.set(scale);
        const auto old = std::move(shown);
        shown = std::make_unique<window::LessonWindow>(
            window::WindowContext{theme, run.cursor(), run, transport, settings, services},
            fullProgram);
        QObject::connect(shown.get(), &window::LessonWindow::fullWindowWanted, &portal,
                         [&](const QString& lesson) {
                             wanted = lesson;
                             QCoreApplication::exit();
                         });
        shown->show();
    };
    QObject::connect(&portal, &window::PortalSettings::changed, &portal, followDesktop);
    portal.connectToBus();
    followDesktop();
    QApplication::exec();
    return wanted;
}

} // namespace

int main(int argc, char** argv)
{
    auto application = shell::makeApplication(argc, argv, true);
    if (const auto started = modules::start({}); !started) {
        std::cerr << "lightcone: " << started.error().text() << '\n';
        return 2;
    }
    run::Glossary::setFolder(shell::resources() + QStringLiteral("/scenarios"));
    const auto full = QCoreApplication::applicationDirPath() + QStringLiteral("/lightcone");
    const auto lesson = showLessons(full);
    if (!lesson) {
        return 0;
    }
    application.reset();
    const auto program = QFile::encodeName(full);
    const auto file = QFile::encodeName(*lesson);
    execl(program.data(), program.data(), file.isEmpty() ? nullptr : file.data(), nullptr);
    std::perror("lightcone: the full window cannot start");
    return 2;
}

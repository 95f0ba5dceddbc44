// How many messages of real programs the whole window shows each second, and how far it is behind.
// bench_programs COMMAND [REQUESTS_PER_SECOND [SECONDS]]; the command is a node of the workload
// echo.

#include "engine/real/programs/source/programs.h"
#include "views/common/run/event_formatter.h"
#include "views/window/main_window.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QTemporaryDir>
#include <QTimer>

#include <algorithm>
#include <fmt/format.h>

int main(int argc, char** argv)
{
    using namespace lightcone;
    QApplication application(argc, argv);
    const auto words = QApplication::arguments();
    scenario::parser::Scenario expected;
    expected.cluster.settings = {{"command", words.value(1).toStdString()},
                                 {"rate", words.value(2, "5500").toStdString()},
                                 {"time", words.value(3, "20").toStdString() + "s"},
                                 {"workload", "echo"},
                                 {"nodes", "5"},
                                 {"clients", "20"}};
    const auto plan = real::programs::planPrograms(expected);
    if (!plan) {
        fmt::print(stderr, "{}\n", plan.error().message);
        return 2;
    }

    const QTemporaryDir folder;
    common::theme::Theme theme;
    theme.applyTo(application);
    common::run::RunView run;
    common::theme::Cursor& cursor = run.cursor();
    common::run::PlaybackController transport(cursor, run);
    window::Settings settings(folder.filePath("settings.ini"));
    window::Services services;
    services.lessonGroups = [](const QString&) {
        return std::vector<panels::library::LessonGroup>();
    };
    window::MainWindow window({theme, cursor, run, transport, settings, services});
    window.show();
    QApplication::processEvents();

    auto session = real::programs::startPrograms(*plan);
    session->play({});
    QElapsedTimer clock;
    clock.start();
    run.open(std::move(session));
    std::vector<Duration> ages; // of the state that the views show
    QTimer look;
    QObject::connect(&look, &QTimer::timeout, [&] {
        if (run.state()) {
            ages.push_back(Duration(clock.nsecsElapsed()) - run.state()->now.time_since_epoch());
        }
        if (run.snapshot().finished && run.state()) {
            QApplication::exit();
        }
    });
    look.start(20);
    QApplication::exec();

    std::uint64_t messages = 0;
    trace::forEach(*run.trace(), EventId(1), EventId(run.eventCount()),
                   [&](EventId, const trace::Event& event) {
                       messages += event.kind == trace::Kind::Deliver ? 1 : 0;
                   });
    const std::chrono::duration<double> seconds = run.now().time_since_epoch();
    const auto last = ages.back();
    std::ranges::sort(ages);
    fmt::print("{}: {:.0f} messages/s; behind by {} (median), {} (most), {} (in the end)\n",
               common::run::EventFormatter::statusText(run.snapshot()).toStdString(),
               static_cast<double>(messages) / seconds.count(), toText(ages[ages.size() / 2]),
               toText(ages.back()), toText(last));
    return 0;
}

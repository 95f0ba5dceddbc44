#include "engine/session/native/open.h"
#include "views/dialogs/general/run_until_dialog.h"
#include "views/pages/compare/compare_page.h"
#include "views/panels/events/events_view.h"
#include "views/panels/operations/operations_view.h"
#include "views/panels/timeline/timeline.h"
#include "views/panels/timeline/watch_row.h"
#include "views/window/main_window.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QPushButton>
#include <QTemporaryDir>
#include <QThread>

#include <fmt/format.h>

namespace lightcone::window {

namespace {

const std::string longRun =
    "cluster raft nodes=5 seed=1 clients=8 clientPatience=200ms\nuntil count(role == leader) == "
    "1\nload rate=max keys=100\nrun 49s\ncrash leader\nrun 2s\nstop\n";

void await(const std::function<bool()>& done)
{
    while (!done()) {
        QCoreApplication::processEvents();
        QThread::msleep(1);
    }
}

void timed(
    const std::string& name, const std::function<void()>& ask,
    const std::function<bool()>& answered = [] { return true; })
{
    QElapsedTimer clock;
    clock.start();
    ask();
    await(answered);
    fmt::print("| {} | {} ms |\n", name, clock.elapsed());
}

void askForEvents(MainWindow& window)
{
    auto* table = window.findChild<panels::operations::OperationsView*>();
    const auto listed = [&] {
        return table->model().isUpToDate() && table->model().totalCount() > 0;
    };
    timed("the slowest requests", [&] { window.actions()["operations"]->trigger(); }, listed);
    timed("those behind p99", [&] { table->showSlowest(99); }, listed);
    timed(
        "those never answered",
        [&] { table->findChild<QComboBox*>()->setCurrentText("No response"); }, listed);
    auto* timeline = window.findChild<panels::timeline::Timeline*>();
    const auto& events = window.findChild<panels::events::EventsView*>()->model();
    for (const auto* filter : {"operation == c4#300", "underway > 4900us", "anyKey == k7"}) {
        timed(
            filter, [&] { timeline->filterBy(filter); },
            [&] { return timeline->canvas().isUpToDate() && !events.progress(); });
    }
    timeline->filterBy({});
}

/// The condition first holds near the end, so First and Previous read nearly everything.
void askForMoments(MainWindow& window)
{
    window.actions()["until"]->trigger();
    auto* dialog = window.findChild<dialogs::general::RunUntilDialog*>();
    dialog->findChild<QComboBox*>()->setEditText("max(term) > 1");
    for (const std::string button : {"first", "next", "previous"}) {
        timed(button + " moment",
              [&] { dialog->findChild<QPushButton*>(button.c_str())->click(); });
    }
    timed(
        "a watched row", [&] { dialog->findChild<QPushButton*>("watch")->click(); },
        [&] { return window.findChild<panels::timeline::WatchRow*>()->isUpToDate(); });
}

/// Measures the time from a question in the window to its complete answer.
void askEverything()
{
    const QTemporaryDir folder;
    common::theme::Theme theme;
    common::run::RunView run;
    common::theme::Cursor& cursor = run.cursor();
    common::run::PlaybackController transport{cursor, run};
    Settings settings{folder.filePath(QStringLiteral("settings.ini"))};
    Services services{
        {}, [](const QString&) { return std::vector<panels::library::LessonGroup>(); }, {}, {}};
    MainWindow window{WindowContext{theme, cursor, run, transport, settings, services}};
    window.resize(1400, 900);
    window.show();
    run.open(session::openScenario(longRun).value());
    run.session().play({session::Pace::Kind::Unbounded, 1});
    await([&] { return run.eventCount() > 0 && !run.snapshot().running && window.isUpToDate(); });
    fmt::print("| question, of {} events | answered after |\n|---|---|\n", run.eventCount());
    askForEvents(window);
    askForMoments(window);
    const auto plan =
        preparePlan(scenario::parser::parseScenario(longRun).value(), {{"preVote", "false"}});
    const auto other = session::RunPrefix::from(session::recordScenario(plan.value()).value());
    pages::compare::ComparedRuns both;
    timed(
        "the comparison of two runs",
        [&] { both.analyse(session::RunPrefix::from(run.snapshot().branch()), other).value(); },
        [] { return true; });
}

} // namespace

} // namespace lightcone::window

int main(int argc, char** argv)
{
    qputenv("QT_QPA_PLATFORM", "offscreen");
    const QApplication application(argc, argv);
    lightcone::window::askEverything();
}

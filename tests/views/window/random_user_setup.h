#pragma once

#include "engine/core/dice.h"
#include "engine/core/time.h"
#include "tests/support/sanitized.h"
#include "tests/views/window/real_window.h"
#include "views/dialogs/exports/export_dialog.h"
#include "views/pages/lesson/lesson_column.h"
#include "views/panels/episodes/episode_list.h"
#include "views/panels/timeline/timeline.h"
#include "views/panels/topology/topology.h"

#include <QDir>
#include <QFileDialog>
#include <QTest>
#include <QToolButton>
#include <QWidget>
#include <Qt>

#include <array>
#include <cstdint>
#include <ctime>
#include <string>

/// The limits, the clock and the lesson of the random user.
namespace lightcone::window {

constexpr std::uint64_t longRun = 10'000;
constexpr std::uint64_t hugeRun = 1'000'000;
constexpr std::chrono::milliseconds longestStep(100);
/// The limit for a change of language, which rebuilds the whole window, however long the run is.
constexpr std::chrono::milliseconds longestNewWindow(500);

constexpr std::array stripKeys{Qt::Key_N,      Qt::Key_Down,   Qt::Key_Left,  Qt::Key_Right,
                               Qt::Key_Return, Qt::Key_Delete, Qt::Key_Escape};

/// Presses Esc to leave a comparison or an experiment, which hides the run and disables most
/// commands.
inline void leavePage(QWidget& window)
{
    if (auto* focused = window.focusWidget()) {
        QTest::keyClick(focused, Qt::Key_Escape);
    }
}

/// Chooses a path in a file dialog. The dialog stays open if the path does not exist, so the random
/// user sometimes cancels.
inline void answerChooser(QFileDialog& chooser, Dice& dice, const QDir& folder)
{
    if (dice.chance(0.2)) {
        chooser.reject();
    } else if (chooser.fileMode() == QFileDialog::Directory) {
        chooseFile(chooser, folder.path());
    } else {
        chooseFile(chooser, folder.filePath(QStringLiteral("saved")));
    }
}

/// The processor time of the calling thread. Other programs and threads do not add to it.
inline Duration threadTime()
{
    timespec time{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
}

inline const std::string hugeCluster =
    "cluster raft nodes=5 clients=8\nregions threeZones\nload loop=open rate=400/s\n"
    "at 5s crash leader\nat 9s partition {n1 n2} {n3 n4 n5}\nat 12s heal\n";

inline const std::string busyCluster = R"(# <h1>Title</h1>
# try: <h1>Crash one.</h1>
#   do: crash n1; run 200ms
#   then: <h1>Gone.</h1>
# task: Crash two.
#   goal: count(up) == 1
#   hint: <h1>Any two.</h1>
#   solution: crash n1; crash n2
# control: Servers
#   set: nodes
#   switch: 3 | 5
# control: Rate
#   do: load loop=open rate={}/s
#   slider: 50 | 20 | 100
cluster raft nodes=3 seed=5 clients=4
say "<h1>Three servers</h1>"
load loop=open rate=50/s
run 200ms
ask "<h1>Who leads?</h1>" choices "<h1>one</h1>" | "two" answer "two"
run 100ms
say "The end."
)";

} // namespace lightcone::window

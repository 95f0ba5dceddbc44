// The window with real simulations and real files.

#include "tests/views/window/real_window.h"
#include "views/common/theme/text.h"
#include "views/pages/lesson/lesson_heading.h"
#include "views/panels/inspector/check_model.h"
#include "views/panels/inspector/checks_view.h"
#include "views/panels/inspector/inspector.h"
#include "views/panels/timeline/canvas.h"
#include "views/window/parts/notice_bar.h"

#include <QHelpEvent>
#include <QInputDialog>
#include <QMessageBox>
#include <QProgressDialog>
#include <QTextDocumentFragment>
#include <QToolTip>

namespace lightcone::window {
namespace {

using namespace std::chrono_literals;
using testing_support::waitUntil;

/// Calls `visit` once with the next modal dialog of that type.
template <class Dialog, class Visit>
std::unique_ptr<QTimer> onDialog(Visit visit)
{
    auto timer = std::make_unique<QTimer>();
    QObject::connect(timer.get(), &QTimer::timeout, timer.get(), [visit, self = timer.get()] {
        if (auto* dialog = qobject_cast<Dialog*>(QApplication::activeModalWidget())) {
            self->stop();
            visit(*dialog);
        }
    });
    timer->start(5);
    return timer;
}

void passTime(std::chrono::milliseconds time)
{
    QEventLoop loop;
    QTimer::singleShot(time, &loop, &QEventLoop::quit);
    loop.exec();
}

TEST_F(RealWindow, UndoShowsTheShorterRunWithItsOwnState)
{
    window().open(write("raft.scenario", "cluster raft nodes=5\n"));
    runFor(300ms);
    const auto before = run().eventCount();
    run().act("request put x 1");
    runFor(30s);
    ASSERT_GT(run().eventCount(), 10'000U);
    ASSERT_TRUE(waitUntil([&] { return run().state() && run().state()->event.value > 10'000; }));
    run().trace()->annotations().put({EventId(9'000), {}, "late"});
    window().actions()["undo"]->trigger();
    ASSERT_TRUE(waitUntil([&] { return run().eventCount() == before; }));
    const auto* notice = window().findChild<NoticeBar*>();
    ASSERT_TRUE(waitUntil([&] { return notice->isVisible(); }));
    const auto reported = notice->findChild<QLabel*>()->text();
    EXPECT_TRUE(reported.contains("and 1 of your notes")) << reported.toStdString();
    EXPECT_EQ(run().cursor().event().value, before);
    ASSERT_TRUE(waitUntil([&] { return run().state() != nullptr; }));
    EXPECT_EQ(run().state()->event.value, before);
    window().actions()["redo"]->trigger();
    ASSERT_TRUE(waitUntil([&] { return run().eventCount() > before; }));
    EXPECT_FALSE(notice->isVisible());
}

TEST_F(RealWindow, ALanguageWaitsUntilADialogIsClosed)
{
    window().open(write("raft.scenario", "cluster raft nodes=3\n"));
    run().act("request put x 1");
    ASSERT_TRUE(waitUntil([&] { return files().hasUnsavedWork(); }));
    const QPointer english = &window();
    const auto closes = onDialog<QInputDialog>([&](QDialog& dialog) {
        passTime(300ms);
        EXPECT_EQ(&window(), english);
        dialog.reject();
    });
    window().actions()["chinese"]->trigger();
    window().actions()["runFor"]->trigger();
    ASSERT_TRUE(waitUntil([&] { return !english; }));
    EXPECT_EQ(QLocale().language(), QLocale::Chinese);
    EXPECT_TRUE(window().isVisible());
    EXPECT_EQ(window().windowTitle(), "raft.scenario — Lightcone");
    EXPECT_TRUE(files().hasUnsavedWork());
}

TEST_F(RealWindow, SaveAsksOnceKeepsAllBranchesAndOpensWhereItWasLeft)
{
    const auto own = write("own.scenario", "cluster raft nodes=3\n");
    window().open(own);
    runFor(1s);
    run().session().fork(EventId(100), "side");
    ASSERT_TRUE(waitUntil([&] { return run().snapshot().branches.size() == 2; }));
    run().trace()->annotations().put({EventId(90), {}, "only here"});
    run().session().switchTo(session::BranchId(1));
    ASSERT_TRUE(waitUntil([&] { return run().snapshot().current == session::BranchId(1); }));
    EXPECT_TRUE(files().hasUnsavedWork()) << "on the other branch";
    const auto path = folder.filePath("kept.scenario");
    const auto names = onDialog<QFileDialog>([&](auto& dialog) { chooseFile(dialog, path); });
    window().actions()["saveScenario"]->trigger();
    EXPECT_FALSE(files().hasUnsavedWork());
    EXPECT_EQ(window().windowTitle(), "kept.scenario — Lightcone");

    runFor(1s);
    const auto events = run().eventCount();
    run().cursor().setEvent(EventId(150), (*run().trace())[EventId(150)].at);
    const auto asks = onDialog<QDialog>([](QDialog& dialog) {
        ADD_FAILURE() << "asks: " << dialog.windowTitle().toStdString();
        dialog.reject();
    });
    window().actions()["saveScenario"]->trigger();
    window().open(own);
    window().open(path);
    EXPECT_EQ(run().eventCount(), events);
    EXPECT_EQ(run().cursor().event(), EventId(150));
    ASSERT_EQ(run().snapshot().branches.size(), 2U);
    const auto side = run().snapshot().branches[1];
    EXPECT_EQ(side.name, "side");
    EXPECT_EQ(UnsavedWork::notesOf(side).at(0).text, "only here");
    EXPECT_FALSE(files().hasUnsavedWork());
    window().actions()["saveScenario"]->trigger();
}

TEST_F(RealWindow, TheErrorOfABadFileStandsAlone)
{
    QString text;
    const auto reads = onDialog<QMessageBox>([&](QMessageBox& box) {
        passTime(600ms);
        EXPECT_EQ(window().findChild<QProgressDialog*>(), nullptr);
        text = box.text();
        box.reject();
    });
    window().open(write("typo.scenario", "cluster raft\nuntill up\n"));
    EXPECT_TRUE(text.contains("typo.scenario:2")) << text.toStdString();
}

TEST_F(RealWindow, AHugeFileThatIsNoTraceIsRefusedByItsHeader)
{
    for (const auto& [name, error] :
         {std::pair("disk.lightcone", "is not a Lightcone file"),
          std::pair("disk.flight", "expected a flight recording header")}) {
        const auto path = write(name, "");
        ASSERT_TRUE(QFile::resize(path, qint64{1} << 40)); // sparse
        QString text;
        const auto reads = onDialog<QMessageBox>([&](QMessageBox& box) {
            text = box.text();
            box.reject();
        });
        window().open(path);
        EXPECT_TRUE(text.contains(error)) << text.toStdString();
    }
}

/// What people read in a label or a tooltip.
QString rendered(const QString& text, Qt::TextFormat format = Qt::AutoText)
{
    const bool rich =
        format == Qt::RichText || (format == Qt::AutoText && Qt::mightBeRichText(text));
    return rich ? QTextDocumentFragment::fromHtml(text).toPlainText() : text;
}

TEST_F(RealWindow, PeoplesTextIsNeverTakenForHtml)
{
    window().open(write("tags.scenario",
                        "# <h1>MINE</h1>\n# <h1>MINE</h1>\ncluster raft nodes=3\n"
                        "say \"<h1>MINE</h1>\"\nrun 10ms\nsay \"end\"\n"));
    ASSERT_TRUE(waitUntil([&] { return window().lesson().currentLine() != nullptr; }));
    run().session().rename(run().snapshot().current, "<h1>MINE</h1>");
    ASSERT_TRUE(waitUntil([&] { return run().snapshot().branch().name != "main"; }));
    int seen = 0;
    const auto look = [&seen](const QString& shown) {
        EXPECT_EQ(shown.count("MINE"), shown.count("<h1>MINE</h1>")) << shown.toStdString();
        seen += shown.contains("MINE") ? 1 : 0;
    };
    for (auto* widget : window().findChildren<QWidget*>()) {
        look(rendered(widget->toolTip()));
        if (const auto* label = qobject_cast<QLabel*>(widget); label && label->isVisible()) {
            look(rendered(label->text(), label->textFormat()));
        }
    }
    EXPECT_GE(seen, 3);
    seen = 0;
    for (auto* part :
         window().findChild<pages::lesson::LessonHeading*>()->findChildren<QWidget*>()) {
        for (QPoint at(0, part->height() / 2); at.x() < part->width(); at.rx() += 3) {
            QHelpEvent help(QEvent::ToolTip, at, part->mapToGlobal(at));
            QApplication::sendEvent(part, &help);
            look(part->toolTip().isEmpty() ? rendered(QToolTip::text()) : QString());
        }
    }
    EXPECT_GE(seen, 1) << "the dot of the first text";
    QMessageBox box(QMessageBox::Warning, {}, "<h1>MINE</h1>", QMessageBox::Ok, &window());
    box.show();
    EXPECT_EQ(box.textFormat(), Qt::PlainText);
}

TEST_F(RealWindow, ACrashedNodeNamesTheCrashNotItsLastStep)
{
    window().open(write("raft.scenario", "cluster raft nodes=3\n"));
    runFor(1s);
    run().act("crash n3");
    runFor(100ms);
    run().cursor().setNode(NodeId(3));
    const auto* inspector = window().findChild<panels::inspector::Inspector*>();
    EXPECT_TRUE(waitUntil([&] {
        return std::ranges::any_of(inspector->findChildren<QLabel*>(), [](const QLabel* label) {
            return rendered(label->text()) == "because the action “crash n3” ran";
        });
    }));
}

TEST_F(RealWindow, ChecksShowRemarksAndWhyALineFailed)
{
    window().open(write("idle.scenario",
                        "cluster raft nodes=3\nrule drop Vote from n2 to n2\nrun 1s\n"
                        "expect n1.term == 77\n"));
    runFor(2s);
    const auto& model = window().findChild<panels::inspector::ChecksView*>()->model();
    QString all;
    for (int row = 0; row < model.rowCount(); ++row) {
        all += model.index(row, 0).data(panels::inspector::CheckModel::TextRole).toString() + u'\n';
    }
    EXPECT_TRUE(all.contains("Line 2: ")) << all.toStdString();
    EXPECT_TRUE(all.contains("n1.term is 1")) << all.toStdString();
}

TEST_F(RealWindow, TheTimelineGoesBackToTheLastEventOfAQuietRun)
{
    window().open(write("quiet.scenario", "cluster two_phase_commit\nrequest transfer a b 1\n"));
    auto& canvas = *window().findChild<panels::timeline::Canvas*>();
    canvas.chooseSteps(false);
    runFor(5s);
    const auto at = (*run().trace())[EventId(run().eventCount())].at;
    ASSERT_GT(canvas.scale().first, at);
    run().cursor().setEvent(EventId(run().eventCount()), at);
    EXPECT_LE(canvas.scale().first, at);
}

} // namespace
} // namespace lightcone::window

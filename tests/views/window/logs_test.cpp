// Other people's logs in the whole window, read by the real module.

#include "engine/trace/formats/lightcone_file.h"
#include "engine/trace/logged.h"
#include "tests/support/partial_build.h"
#include "tests/views/window/real_window.h"
#include "views/common/run/files/file_set.h"
#include "views/common/run/protocol_translations.h"
#include "views/common/run/silent_nodes.h"
#include "views/dialogs/general/logs_dialog.h"
#include "views/dialogs/general/mapping_dialog.h"
#include "views/pages/lesson/lesson_column.h"
#include "views/panels/episodes/episode_list.h"
#include "views/panels/episodes/episode_row.h"
#include "views/panels/inspector/check_model.h"
#include "views/panels/inspector/checks_view.h"
#include "views/panels/logs/log_findings_view.h"
#include "views/panels/logs/log_lines_view.h"

#include <QClipboard>
#include <QMessageBox>
#include <QProgressDialog>
#include <QTabBar>
#include <QTest>
#include <QTextBlock>
#include <QTreeWidget>

#include <gmock/gmock.h>

#include <fmt/format.h>

namespace lightcone::window {
namespace {

using testing::HasSubstr;
using testing::Not;
using testing_support::waitUntil;

/// In line 8 a second node becomes the leader of term 1.
const std::string logOfTwoLeaders = R"(000010 INFO S0 started
000011 INFO S1 started
000012 INFO S2 started
001500 TIMR S0 starts election at T1
001510 VOTE S2 votes for S0 at T1
001520 LEAD S0 becomes leader at T1
001600 TIMR S1 starts election at T1
001620 LEAD S1 becomes leader at T1
a line of <b>another</b> program
001700 LOG1 S1 appends an entry
)";

const std::string logOfOneLeader = logOfTwoLeaders.substr(0, logOfTwoLeaders.find("001600"));

const std::string logOfAShop = R"(2026-03-01 12:00:00.100 web1 opens round 4
2026-03-01 12:00:00.200 web1 passes order 17 on to db1
2026-03-01 12:00:00.300 db1 opens round 5
2026-03-01 12:00:00.400 db1 passes order 17 on to web2
2026-03-01 12:00:00.500 web2 opens round 6
)";

class LogsInTheWindow : public RealWindow
{
protected:
    LogsInTheWindow() { window().resize(1280, 800); }

    /// Does `act`, and `answer` in the first dialog of that type that it shows.
    template <class Dialog>
    void answering(const std::function<void()>& act, const std::function<void(Dialog&)>& answer)
    {
        QTimer poll;
        bool answered = false;
        QObject::connect(&poll, &QTimer::timeout, [&] {
            auto* modal = QApplication::activeModalWidget();
            auto* dialog = qobject_cast<Dialog*>(modal);
            if (dialog != nullptr && !modal->inherits("QProgressDialog")) {
                poll.stop();
                answered = true;
                answer(*dialog);
            }
        });
        poll.start(1);
        act();
        EXPECT_TRUE(answered);
    }

    void settle() const
    {
        ASSERT_TRUE(waitUntil([&] { return run().trace() && window().isUpToDate(); }));
    }

    void open(const QString& set) const
    {
        files().open(set);
        settle();
    }

    void trigger(const char* action) const { window().actions()[action]->trigger(); }

    [[nodiscard]] panels::logs::LogFindingsView& findings() const
    {
        return *window().findChild<panels::logs::LogFindingsView*>();
    }
    [[nodiscard]] panels::logs::LogLinesView& lines() const
    {
        return *window().findChild<panels::logs::LogLinesView*>();
    }
    [[nodiscard]] std::string found() const { return findings().toPlainText().toStdString(); }
    [[nodiscard]] std::size_t nodes() const { return run().trace()->about().members.size(); }

    /// Follows the link of the findings that has this text.
    void follow(const QString& text) const
    {
        const auto target = findings().document()->find(text).charFormat().anchorHref();
        ASSERT_FALSE(target.isEmpty()) << text.toStdString() << " in\n" << found();
        emit findings().anchorClicked(QUrl(target));
    }

    [[nodiscard]] std::string markedLine() const
    {
        const auto marks = lines().findChild<QPlainTextEdit*>()->extraSelections();
        return marks.isEmpty() ? "" : marks.front().cursor.selectedText().toStdString();
    }

    static void clickOn(QPlainTextEdit& text, const QString& word)
    {
        auto at = text.document()->find(word);
        ASSERT_FALSE(at.isNull()) << word.toStdString();
        at.setPosition(at.selectionEnd() - 1);
        text.setTextCursor(at);
        QTest::mouseClick(text.viewport(), Qt::LeftButton, {}, text.cursorRect(at).center());
    }

    /// Clicks the last word of `words` in a sample line, and chooses its meaning.
    static void mark(dialogs::general::MappingDialog& dialog, const QString& words,
                     const char* meaning)
    {
        clickOn(*dialog.findChild<QPlainTextEdit*>("samples"), words);
        auto* menu = dialog.findChild<QMenu*>("meanings");
        EXPECT_TRUE(menu->isVisible());
        menu->hide();
        menu->findChild<QAction*>(meaning)->trigger();
    }

    static int arrowsIn(const trace::Trace& trace)
    {
        int arrows = 0;
        forEach(trace, EventId(1), EventId(trace.size()), [&](EventId, const trace::Event& event) {
            arrows += event.kind == trace::Kind::Send ? 1 : 0;
        });
        return arrows;
    }
};

TEST_F(LogsInTheWindow, OpenLogsReadsOnceOrFollows)
{
    const auto path = write("out.txt", logOfOneLeader);
    const auto choose = [&](const QStringList& paths, const char* button) {
        answering<dialogs::general::LogsDialog>([&] { trigger("openLogs"); },
                                                [&](dialogs::general::LogsDialog& dialog) {
                                                    dialog.addPaths(paths);
                                                    EXPECT_EQ(dialog.sourceList(), path);
                                                    dialog.findChild<QPushButton*>(button)->click();
                                                });
    };
    const auto finds = [&](const char* text) {
        return waitUntil([&] { return found().find(text) != std::string::npos; });
    };
    choose({path, "/a name\nn1=true"}, "read");
    settle();
    EXPECT_EQ(run().session().liveWatch(), nullptr);
    choose({}, "follow");
    ASSERT_NE(run().session().liveWatch(), nullptr);
    EXPECT_THAT(window().windowTitle().toStdString(), HasSubstr("out.txt, live"));
    ASSERT_TRUE(finds("6 lines")) << found();
    QFile::rename(path, path + ".1");
    write("out.txt", logOfTwoLeaders.substr(logOfOneLeader.size()));
    ASSERT_TRUE(finds("10 lines")) << found();
    EXPECT_THAT(found(), HasSubstr("One leader a term: violated"));
    EXPECT_THAT(found(), HasSubstr("rotated after line 6"));
    EXPECT_TRUE(run().cursor().followsEnd());
}

TEST_F(LogsInTheWindow, FollowsACommandOfAFileOnlyAfterConsent)
{
    write("out.txt", logOfOneLeader);
    const auto list = write("a.follow", "n1 = sh -c 'touch ran; cat out.txt'\n");
    answering<QDialog>([&] { files().open(list); },
                       [](QDialog& dialog) {
                           EXPECT_THAT(
                               dialog.findChild<QPlainTextEdit*>()->toPlainText().toStdString(),
                               HasSubstr(R"("-c" "touch ran; cat out.txt")"));
                           QTest::keyClick(&dialog, Qt::Key_Return);
                       });
    EXPECT_FALSE(run().isOpen());
    EXPECT_FALSE(QFile::exists(folder.filePath("ran")));
    answering<QDialog>([&] { files().open(list); }, [](QDialog& dialog) { dialog.accept(); });
    ASSERT_TRUE(waitUntil([&] { return run().snapshot().finished; }));
    EXPECT_EQ(nodes(), 3U);
    answering<QDialog>([&] { trigger("reload"); }, [](QDialog& dialog) { dialog.reject(); });
}

TEST_F(LogsInTheWindow, OpenAtTheFirstLineThatBreaksARule)
{
    open(write("raft.log", logOfTwoLeaders));
    EXPECT_TRUE(findings().isVisible());
    EXPECT_THAT(found(), HasSubstr(": violated · raft.log, line 8"));
    EXPECT_THAT(found(), HasSubstr("§5.2"));
    EXPECT_THAT(found(), HasSubstr("not checked:"));
    EXPECT_THAT(markedLine(), HasSubstr("S1 becomes leader"));
    EXPECT_TRUE(window().findChild<panels::timeline::Canvas*>()->showsSteps());
    EXPECT_FALSE(window().actions()["crash"]->isEnabled());
    EXPECT_THAT(window().actions()["crash"]->toolTip().toStdString(),
                HasSubstr("imported from logs"));
}

TEST_F(LogsInTheWindow, CallAFallingTermAcrossARestartSuspect)
{
    open(write("raft.log",
               logOfOneLeader + "002000 INFO S2 restarted\n002100 VOTE S2 votes for S1 at T1\n"));
    EXPECT_THAT(found(), HasSubstr(": suspect · raft.log, line 8"));
    EXPECT_THAT(found(), Not(HasSubstr("violated")));
    EXPECT_THAT(found(), Not(HasSubstr("suspect: ")));
    QStringList outcomes;
    const auto& checks = window().findChild<panels::inspector::ChecksView*>()->model();
    for (int row = 0; row < checks.rowCount(); ++row) {
        outcomes << checks.index(row, panels::inspector::CheckModel::Outcome).data().toString();
    }
    EXPECT_EQ(outcomes.filter("suspect at event").size(), 1);
}

TEST_F(LogsInTheWindow, AnElectionLeadsToItsLineAndALineToItsEvent)
{
    open(write("raft.log", logOfOneLeader));
    EXPECT_THAT(found(), Not(HasSubstr("won term")));
    const auto& rows = window().findChild<panels::episodes::EpisodeList*>()->rows();
    EXPECT_TRUE(waitUntil(
        [&] { return window().findChild<panels::episodes::EpisodeList*>()->isVisible(); }));
    ASSERT_TRUE(waitUntil([&] { return rows.size() == 1; }));
    EXPECT_THAT(rows.front()->text().toStdString(), HasSubstr("S0 won term 1\n"));
    clickOn(*lines().findChild<QPlainTextEdit*>(), "S2 votes");
    const auto& event = (*run().trace())[run().cursor().event()];
    EXPECT_EQ(trace::logSourceOf(event).value().line, 5U);
    EXPECT_EQ(lines().findChild<QLabel*>("place")->text(), "raft.log, line 5");
    emit rows.front()->chosen();
    EXPECT_THAT(markedLine(), HasSubstr("S0 becomes leader"));
}

TEST_F(LogsInTheWindow, ALeaderThatIsReplacedAfterItsLastLineLooksOld)
{
    open(
        write("raft.log",
              logOfOneLeader
                  + "009000 TIMR S1 starts election at T2\n009020 LEAD S1 becomes leader at T2\n"));
    EXPECT_TRUE(
        waitUntil([&] { return common::run::silentNodes(run()) == std::vector{NodeId(1)}; }));
    clickOn(*lines().findChild<QPlainTextEdit*>(), "S2 votes");
    EXPECT_TRUE(common::run::silentNodes(run()).empty());
}

TEST_F(LogsInTheWindow, ShowTheLinesThatWereNotUnderstood)
{
    open(write("raft.log", logOfTwoLeaders));
    EXPECT_THAT(found(), HasSubstr("10 lines, 8 with protocol fields, 9 with a time and a node"));
    follow("1 not parsed");
    const auto* list = lines().findChild<QListWidget*>();
    ASSERT_EQ(list->count(), 1);
    EXPECT_TRUE(list->isVisible());
    EXPECT_EQ(list->item(0)->text(), "raft.log:9  a line of <b>another</b> program");
    EXPECT_THAT(markedLine(), HasSubstr("<b>another</b>"));
}

TEST_F(LogsInTheWindow, ATopicCountsALineWhoseMessageHasNoOtherLine)
{
    open(write("raft.log",
               "000100 TERM S0|T1 starts an election\n"
               "000120 VOTE S1|T1 thinks\n"
               "000130 VOTE S2|T1 <- S0 votes for S0\n"
               "000160 LEAD S0|T1 becomes leader\n"));
    EXPECT_TRUE(waitUntil([&] { return found().find("VOTE 2") != std::string::npos; })) << found();
}

TEST_F(LogsInTheWindow, TopicsAreFilters)
{
    open(write("raft.log", logOfTwoLeaders));
    const auto& canvas = *window().findChild<panels::timeline::Canvas*>();
    const auto matches = [&](std::uint64_t count) {
        return waitUntil([&] {
            const auto& shown = canvas.renderedTimeline();
            return canvas.isUpToDate() && shown->found && shown->found->size() == count;
        });
    };
    follow("TIMR");
    EXPECT_TRUE(matches(2));
    follow("LOG1");
    EXPECT_TRUE(matches(3));
    follow("TIMR");
    EXPECT_TRUE(matches(1));
}

TEST_F(LogsInTheWindow, ASavedRunKeepsItsFindingsAndLines)
{
    open(write("raft.log", logOfTwoLeaders));
    const auto saved = folder.filePath("run.lightcone");
    answering<QFileDialog>([&] { trigger("saveRun"); },
                           [&](QFileDialog& dialog) { chooseFile(dialog, saved); });
    ASSERT_TRUE(waitUntil([&] { return QFile::exists(saved); }));
    EXPECT_EQ(trace::formats::readSummary(saved.toStdString()).value().creator, "window");
    QFile::remove(folder.filePath("raft.log"));
    open(saved);
    EXPECT_THAT(found(), HasSubstr(": violated · raft.log, line 8"));
    EXPECT_THAT(markedLine(), HasSubstr("becomes leader"));
    EXPECT_FALSE(window().actions()["mapping"]->isEnabled());

    open(write("other.scenario", "cluster raft nodes=3\n"));
    EXPECT_FALSE(findings().isVisible() || lines().isVisible());
    EXPECT_THAT(window().actions()["crash"]->toolTip().toStdString(), Not(HasSubstr("files")));
}

TEST_F(LogsInTheWindow, TakeDroppedFilesAFolderAndPastedText)
{
    ASSERT_TRUE(QDir(folder.path()).mkdir("logs"));
    QMimeData dropped;
    dropped.setUrls({QUrl::fromLocalFile(write("logs/a.log", "000010 INFO S0 started\n")),
                     QUrl::fromLocalFile(write("logs/b.log", "000011 INFO S1 started\n"))});
    window().startPage().show();
    QDragEnterEvent enter({9, 9}, Qt::CopyAction, &dropped, Qt::LeftButton, {});
    QDropEvent drop({9, 9}, Qt::CopyAction, &dropped, Qt::LeftButton, {});
    QCoreApplication::sendEvent(&window(), &enter);
    QCoreApplication::sendEvent(&window(), &drop);
    settle();
    EXPECT_EQ(nodes(), 2U);
    EXPECT_FALSE(window().startPage().isShown());
    EXPECT_TRUE(window().windowTitle().startsWith("a.log +1"));

    write("logs/c.log", "000012 INFO S2 started\n");
    open(folder.filePath("logs"));
    EXPECT_EQ(nodes(), 3U);

    QGuiApplication::clipboard()->setText("Why?\n```\n000010 INFO S0 started\n```\nand\n```\n"
                                          "000011 INFO S7 started\n```\n");
    trigger("pasteText");
    settle();
    EXPECT_EQ(nodes(), 2U);
    EXPECT_THAT(found(), HasSubstr("2 lines, 2 with protocol fields"));
}

TEST_F(LogsInTheWindow, OfferTheWorstRunOfAFileFirst)
{
    const auto path = write("tests.log",
                            "Test (2A): calm ...\n" + logOfOneLeader + "  ... Passed\n"
                                + "Test (2A): storm ...\n" + logOfTwoLeaders);
    answering<QDialog>([&] { open(path); },
                       [](QDialog& dialog) {
                           const auto* list = dialog.findChild<QTreeWidget*>();
                           EXPECT_EQ(list->topLevelItemCount(), 2);
                           EXPECT_EQ(list->currentItem()->text(3), "violated");
                           dialog.accept();
                       });
    EXPECT_THAT(run().trace()->about().card.title, HasSubstr("storm"));
    answering<QDialog>([&] { trigger("chooseRun"); },
                       [](QDialog& dialog) {
                           auto* list = dialog.findChild<QTreeWidget*>();
                           list->setCurrentItem(list->topLevelItem(0));
                           dialog.accept();
                       });
    settle();
    EXPECT_THAT(found(), Not(HasSubstr("violated")));
    trigger("reload"); // asks nothing
    settle();
    EXPECT_THAT(run().trace()->about().card.title, HasSubstr("calm"));
}

TEST_F(LogsInTheWindow, AMarkedWordChangesTheTimelineAtOnceAndIsRemembered)
{
    const auto path = write("shop.log", logOfAShop);
    answering<dialogs::general::MappingDialog>([&] { open(path); },
                                               [](dialogs::general::MappingDialog& dialog) {
                                                   const auto& preview = dialog.preview();
                                                   EXPECT_EQ(
                                                       preview.trace()->about().members.size(), 3U);
                                                   EXPECT_EQ(arrowsIn(*preview.trace()), 0);
                                                   mark(dialog, "on to db1", "to");
                                                   EXPECT_EQ(arrowsIn(*preview.trace()), 2);
                                                   dialog.findChild<QPushButton*>("undo")->click();
                                                   EXPECT_EQ(arrowsIn(*preview.trace()), 0);
                                                   mark(dialog, "on to db1", "to");
                                                   mark(dialog, "round 4", "term");
                                                   dialog.accept();
                                               });
    EXPECT_EQ(arrowsIn(*run().trace()), 2);
    EXPECT_TRUE(run().trace()->about().card.state->fieldIndex("term"));
    open(write("raft.log", logOfOneLeader));
    open(path); // asks nothing
    EXPECT_EQ(arrowsIn(*run().trace()), 2);
}

TEST_F(LogsInTheWindow, AClickTakesAWholeName)
{
    const auto path = write("hosts.log",
                            "12:00:01.5 db-1 calls out to db-2\n"
                            "12:00:02.5 db-2 waits\n");
    answering<dialogs::general::MappingDialog>([&] { open(path); },
                                               [](dialogs::general::MappingDialog& dialog) {
                                                   mark(dialog, "out to db", "to");
                                                   dialog.accept();
                                               });
    EXPECT_EQ(arrowsIn(*run().trace()), 1);
    EXPECT_EQ(nodes(), 2U);
}

TEST_F(LogsInTheWindow, ARememberedLayoutGivesEachPanelOneTab)
{
    const auto path = write("raft.log", logOfOneLeader);
    open(path);
    ASSERT_TRUE(window().close());
    desktop.reset();
    Services services;
    services.lessonGroups = [](const QString&) {
        return std::vector<panels::library::LessonGroup>();
    };
    CommandLine line;
    line.settings = folder.filePath(QStringLiteral("settings.ini"));
    line.language = QStringLiteral("en");
    desktop = std::make_unique<DesktopApp>(std::move(services), line);
    window().show();
    open(path);
    QStringList tabs;
    for (const auto* bar : window().findChildren<QTabBar*>()) {
        for (int i = 0; bar->isVisible() && i < bar->count(); ++i) {
            tabs << bar->tabText(i);
        }
    }
    EXPECT_EQ(tabs.count(QStringLiteral("Findings")), 1);
    EXPECT_EQ(tabs.count(QStringLiteral("Lines")), 1);
}

TEST_F(LogsInTheWindow, AMappingIsSavedLoadedAndOpenedWithItsLogs)
{
    const auto saved = folder.filePath("shop.mapping");
    const auto withFile = [&](dialogs::general::MappingDialog& dialog, const char* button) {
        answering<QFileDialog>([&] { dialog.findChild<QPushButton*>(button)->click(); },
                               [&](QFileDialog& files) { chooseFile(files, saved); });
    };
    answering<dialogs::general::MappingDialog>(
        [&] { files().open(write("shop.log", logOfAShop)); },
        [&](dialogs::general::MappingDialog& dialog) {
            mark(dialog, "on to db1", "to");
            withFile(dialog, "save");
            dialog.findChild<QPlainTextEdit*>("mapping")->setPlainText("\nline (?<node>");
            dialog.accept();
            EXPECT_TRUE(dialog.isVisible()) << "a wrong mapping opens nothing";
            const auto* source = dialog.findChild<QPlainTextEdit*>("mapping");
            EXPECT_THAT(source->accessibleDescription().toStdString(), HasSubstr("line 2"));
            EXPECT_NE(source->parentWidget()->findChild<QLabel*>("fieldError"), nullptr);
            withFile(dialog, "load");
            EXPECT_EQ(dialog.findChild<QLabel*>("fieldError"), nullptr);
            EXPECT_EQ(arrowsIn(*dialog.preview().trace()), 2);
            dialog.reject();
        });
    EXPECT_FALSE(run().trace());
    open(common::run::fileSetOf({write("next day.log", logOfAShop), saved}));
    EXPECT_EQ(arrowsIn(*run().trace()), 2);
}

TEST_F(LogsInTheWindow, SayHowClocksWereCorrected)
{
    open(common::run::fileSetOf(
        {write("a.log", "2026-03-01 12:00:05.000 sends 1 to b\n"),
         write("b.log", "2026-03-01 12:00:03.000 got 1 from a\n"),
         write("my.mapping",
               "line ^(?<time>\\S+ \\S+) (?<text>.*)\nmatch sends (?<id>\\d+) to (?<to>\\w+)\n"
               "match got (?<id>\\d+) from (?<from>\\w+)\n")}));
    EXPECT_THAT(found(), HasSubstr("CLOCKS\nb: all timestamps are shifted 2 s later"));
    run().cursor().setEvent(EventId(run().eventCount()), run().now());
    EXPECT_THAT(lines().findChild<QLabel*>("place")->text().toStdString(),
                HasSubstr("later than its timestamp"));
}

TEST_F(LogsInTheWindow, ALogWithoutTimesHasTheAxisOfSteps)
{
    open(write("clocks.log",
               "a {\"a\":1}\nasks\nb {\"a\":1, \"b\":1}\nis asked\nb {\"a\":1, \"b\":2}\nends\n"));
    EXPECT_TRUE(window().findChild<panels::timeline::Canvas*>()->showsSteps());
    EXPECT_EQ(window().findChild<QAction*>("time")->text(), "Axis: compact");
    EXPECT_THAT(found(), HasSubstr("The log has no times"));
}

TEST_F(LogsInTheWindow, OfferTheMappingAfterARefusal)
{
    const auto path = write("list.json", "[\n 12:00:01 a\n 12:00:02 b\n]\n");
    answering<dialogs::general::MappingDialog>(
        [&] {
            answering<QMessageBox>([&] { open(path); },
                                   [](QMessageBox& box) {
                                       for (auto* button : box.buttons()) {
                                           if (box.buttonRole(button) == QMessageBox::ActionRole) {
                                               button->click();
                                           }
                                       }
                                   });
        },
        [](dialogs::general::MappingDialog& dialog) { dialog.accept(); });
    EXPECT_EQ(nodes(), 1U);
}

TEST_F(LogsInTheWindow, ALaterLessonDoesNotWidenTheWindow)
{
    open(write("raft.log", logOfOneLeader));
    window().resize(1100, 800);
    trigger("startPage");
    QCoreApplication::processEvents();
    open(LIGHTCONE_SOURCE_DIR "/resources/scenarios/saga/asked_twice.scenario");
    ASSERT_TRUE(
        waitUntil([&] { return window().findChild<pages::lesson::LessonColumn*>()->isVisible(); }));
    EXPECT_EQ(window().width(), 1100);
}

TEST_F(LogsInTheWindow, NameAFormatThatCannotBeRead)
{
    answering<QMessageBox>(
        [&] { files().open(write("picture", std::string("\x89PNG\r\n\x1a\n\0\0\0\0", 12))); },
        [](QMessageBox& box) {
            EXPECT_THAT(box.text().toStdString(), HasSubstr("expected a log"));
            box.accept();
        });
    EXPECT_FALSE(run().trace());
}

TEST_F(LogsInTheWindow, SayThatTheModuleIsNotBuiltYet)
{
    if (!testing_support::PartialBuild::begin()) {
        return;
    }
    const auto path = write("raft.log", logOfOneLeader);
    answering<QMessageBox>([&] { files().open(path); },
                           [](QMessageBox& box) {
                               EXPECT_TRUE(box.text().contains("not built yet: log import"));
                               box.accept();
                           });
    testing_support::PartialBuild::finish("logs");
    open(path);
    EXPECT_EQ(nodes(), 3U);
}

} // namespace
} // namespace lightcone::window

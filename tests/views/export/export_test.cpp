#include "engine/session/open.h"
#include "tests/views/real_run.h"
#include "views/export/event_formats.h"
#include "views/export/export_dialog.h"

#include <QApplication>
#include <QFile>
#include <QImage>
#include <QMessageBox>
#include <QTemporaryDir>
#include <QTest>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::exporting {
namespace {

using testing::HasSubstr;

/// A real run, and the dialog over it.
class ExportTest : public testing::Test
{
protected:
    void SetUp() override
    {
        ASSERT_TRUE(folder.isValid());
        auto opened = session::openScenario("cluster raft nodes=3 seed=7\n"
                                            "until count(role == leader) == 1\n"
                                            "request put x 1\n"
                                            "until replied\n"
                                            "stop\n",
                                            "short.scenario");
        ASSERT_TRUE(opened) << opened.error().text();
        run.open(std::move(*opened));
        run.session().play({session::Pace::Kind::Unbounded, 1});
        ASSERT_TRUE(testing_support::waitUntil(
            [this] { return !run.snapshot().running && run.events() > 20; }));
        cursor.setEvent(EventId(10), (*run.trace())[EventId(10)].at);
        View view{QStringLiteral("Timeline"), [] {
                      picture::Drawing drawing;
                      drawing.width = 40;
                      drawing.height = 30;
                      drawing.add(picture::RectItem{{0, 0, 40, 30}, 0, {picture::Ink::Bad}});
                      return drawing;
                  }};
        dialog = std::make_unique<ExportDialog>(
            theme, cursor, run,
            std::vector{view, View{QStringLiteral("Lanes"), {}, picture::SvgOptions{}}},
            eventFormats(), std::pair(Instant{}, cursor.instant()), nullptr);
        dialog->setAttribute(Qt::WA_DeleteOnClose, false);
        dialog->show();
    }

    /// Sets the combo box that has this entry.
    void choose(const QString& text) const
    {
        for (auto* box : dialog->findChildren<QComboBox*>()) {
            const auto place = box->findText(text, Qt::MatchStartsWith);
            if (place >= 0) {
                box->setCurrentIndex(place);
                return;
            }
        }
        FAIL() << "nobody offers " << text.toStdString();
    }

    void filter(const QString& text) const
    {
        for (auto* line : dialog->findChildren<QLineEdit*>()) {
            if (line->placeholderText().contains(QStringLiteral("kind"))) {
                line->setText(text);
            }
        }
    }

    /// Presses Export and returns the content of the file.
    QByteArray written(const QString& name)
    {
        const auto path = folder.filePath(name);
        const auto edits = dialog->findChildren<QLineEdit*>();
        edits.back()->setText(path);
        EXPECT_TRUE(testing_support::waitUntil([this] { return writeButton()->isEnabled(); }));
        writeButton()->click();
        EXPECT_TRUE(testing_support::waitUntil([this] { return writeButton()->isEnabled(); }));
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    [[nodiscard]] QPushButton* writeButton() const
    {
        for (auto* button : dialog->findChildren<QPushButton*>()) {
            if (button->isDefault()) {
                return button;
            }
        }
        return nullptr;
    }

    [[nodiscard]] std::string complaint() const
    {
        for (const auto* label : dialog->findChildren<QLabel*>()) {
            if (label->property("kind") == QStringLiteral("bad")) {
                return label->text().toStdString();
            }
        }
        return {};
    }

    QTemporaryDir folder;
    theme::Theme theme;
    run::RunView run;
    theme::Cursor& cursor = run.cursor();
    std::unique_ptr<ExportDialog> dialog;
};

TEST_F(ExportTest, WritesEveryEventOfTheRun)
{
    choose(QStringLiteral("Events: csv"));
    const auto lines = written(QStringLiteral("run.csv")).count('\n');
    EXPECT_EQ(static_cast<std::uint64_t>(lines), run.events() + 1);
}

TEST_F(ExportTest, WritesOnlyWhatTheFilterAsksFor)
{
    choose(QStringLiteral("Events: csv"));
    filter(QStringLiteral("kind == send"));
    std::uint64_t sends = 0;
    for (std::uint64_t number = 1; number <= run.events(); ++number) {
        sends += (*run.trace())[EventId(number)].kind == trace::Kind::Send ? 1 : 0;
    }
    ASSERT_GT(sends, 0);
    EXPECT_EQ(static_cast<std::uint64_t>(written(QStringLiteral("some.csv")).count('\n')),
              sends + 1);
}

TEST_F(ExportTest, ChromesTraceHasTheCurvesOfTheStates)
{
    choose(QStringLiteral("Events: chrome"));
    EXPECT_THAT(written(QStringLiteral("run.json")).toStdString(), HasSubstr("\"ph\":\"C\""));
}

TEST_F(ExportTest, SaysWhereAFilterIsWrong)
{
    choose(QStringLiteral("Events: json"));
    filter(QStringLiteral("(kind == send"));
    EXPECT_EQ(written(QStringLiteral("none.json")), QByteArray());
    EXPECT_THAT(complaint(), HasSubstr("column 14"));
}

TEST_F(ExportTest, SaysWhatAFilterCannotJudge)
{
    choose(QStringLiteral("Events: json"));
    filter(QStringLiteral("msg.key > 3"));
    EXPECT_EQ(written(QStringLiteral("none.json")), QByteArray());
    EXPECT_THAT(complaint(), HasSubstr("expected a number for '>', found \"x\" in msg.key"));
}

TEST_F(ExportTest, SaysWhichFileCannotBeWritten)
{
    choose(QStringLiteral("Events: json"));
    written(QStringLiteral("no/such/folder.json"));
    EXPECT_TRUE(testing_support::waitUntil([this] { return !complaint().empty(); }));
    EXPECT_THAT(complaint(), HasSubstr("no/such/folder.json"));
}

TEST_F(ExportTest, WritesAPictureOfAView)
{
    choose(QStringLiteral("Timeline as SVG"));
    EXPECT_THAT(written(QStringLiteral("view.svg")).toStdString(), HasSubstr("<svg"));
    choose(QStringLiteral("Timeline as PNG"));
    const auto image = QImage::fromData(written(QStringLiteral("view.png")));
    ASSERT_FALSE(image.isNull());
    EXPECT_EQ(image.width() * 30, image.height() * 40);
    EXPECT_EQ(image.pixelColor(image.width() / 2, image.height() / 2),
              theme.colour(picture::Ink::Bad));
}

TEST_F(ExportTest, ATimelineHasTheChosenRangeWithItsNotes)
{
    run.trace()->annotations().put({EventId(run.events()), {}, "finally"});
    choose(QStringLiteral("Lanes as SVG"));
    EXPECT_TRUE(written(QStringLiteral("whole.svg")).contains("finally"));
    choose(QStringLiteral("What the timeline shows"));
    const auto part = written(QStringLiteral("part.svg"));
    EXPECT_TRUE(part.contains("n3"));
    EXPECT_FALSE(part.contains("finally"));
}

TEST_F(ExportTest, WritesAWebPageAndAPdfWithAPageForEachOfItsSteps)
{
    dialog->offerPages(QStringLiteral(LIGHTCONE_SOURCE_DIR "/resources"), {});
    choose(QStringLiteral("Web page"));
    const auto page = written(QStringLiteral("run.html"));
    EXPECT_TRUE(page.startsWith("<!DOCTYPE html>")) << complaint();
    EXPECT_GE(page.count("<section"), 2);
    choose(QStringLiteral("Slides"));
    EXPECT_EQ(written(QStringLiteral("run.pdf")).count("/Type /Page\n"), page.count("<section"));
    choose(QStringLiteral("Web page"));
    choose(QStringLiteral("What the timeline shows"));
    EXPECT_LT(written(QStringLiteral("part.html")).size(), page.size());
}

TEST_F(ExportTest, OffersAPlayablePageFirstWithWhatWasDoneByHand)
{
    QFile engine(folder.filePath(QStringLiteral("raft.wasm")));
    ASSERT_TRUE(engine.open(QIODevice::WriteOnly) && engine.write("an engine") > 0);
    engine.close();
    const auto events = run.events();
    ASSERT_TRUE(run.session().act("crash n2", EventId(events)));
    ASSERT_TRUE(testing_support::waitUntil([&] { return run.events() > events; }));
    qputenv("LIGHTCONE_WEB_ENGINES", folder.path().toUtf8());
    dialog->offerPages(QStringLiteral(LIGHTCONE_SOURCE_DIR "/resources"), {});
    const auto page = written(QStringLiteral("run.html"));
    qunsetenv("LIGHTCONE_WEB_ENGINES");
    EXPECT_EQ(dialog->findChild<QComboBox*>()->currentIndex(), 0);
    EXPECT_TRUE(page.contains("var lightconeEngine") && page.contains(" crash n2")) << complaint();
}

TEST_F(ExportTest, DrawsTheNodesWithTheirBoardAtTheCursor)
{
    dialog->offerPages(QStringLiteral(LIGHTCONE_SOURCE_DIR "/resources"), {});
    choose(QStringLiteral("Nodes and board as SVG"));
    const auto early = written(QStringLiteral("early.svg"));
    EXPECT_TRUE(early.contains("Logs") && !early.contains("x=1"));
    cursor.setEvent(EventId(run.events()), run.now());
    EXPECT_TRUE(written(QStringLiteral("late.svg")).contains("x=1"));
    choose(QStringLiteral("One slide as PNG"));
    EXPECT_EQ(QImage::fromData(written(QStringLiteral("slide.png"))).size(), QSize(2560, 1440));
}

TEST_F(ExportTest, AsksBeforeItReplacesAFile)
{
    choose(QStringLiteral("Events: csv"));
    const auto first = written(QStringLiteral("mine"));
    choose(QStringLiteral("Events: json"));
    for (const auto answer : {QMessageBox::No, QMessageBox::Yes}) {
        QTimer::singleShot(0, dialog.get(),
                           [&] { dialog->findChild<QMessageBox*>()->button(answer)->click(); });
        EXPECT_EQ(written(QStringLiteral("mine")) == first, answer == QMessageBox::No);
    }
}

} // namespace
} // namespace lightcone::exporting

#include "engine/session/native/open.h"
#include "tests/views/real_run.h"
#include "views/dialogs/exports/export_dialog.h"
#include "views/dialogs/exports/export_preview.h"

#include <QApplication>
#include <QClipboard>
#include <QFile>
#include <QImage>
#include <QListWidget>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::dialogs::exports {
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
            [this] { return !run.snapshot().running && run.eventCount() > 20; }));
        cursor.setEvent(EventId(10), (*run.trace())[EventId(10)].at);
        ExportableView view{QStringLiteral("Timeline"), [] {
                                render::Drawing drawing;
                                drawing.width = 40;
                                drawing.height = 30;
                                drawing.add(
                                    render::RectItem{{0, 0, 40, 30}, 0, {render::ColorRole::Bad}});
                                return drawing;
                            }};
        dialog = std::make_unique<ExportDialog>(
            theme, run,
            std::vector{make.viewOffer(view),
                        make.handoutOffer([] { return render::SvgOptions(); }), make.eventsOffer()},
            std::pair(Instant{}, cursor.instant()), nullptr);
        dialog->setAttribute(Qt::WA_DeleteOnClose, false);
        dialog->selectOffer("Timeline");
        dialog->show();
    }

    [[nodiscard]] QListWidget& list() const { return *dialog->findChild<QListWidget*>(); }

    void chooseOffer(const QString& title, const QString& format) const
    {
        dialog->selectOffer(title);
        ASSERT_EQ(list().currentItem()->text(), title);
        choose(format);
    }

    template <class Widget>
    [[nodiscard]] const Widget& previewed() const
    {
        const auto* preview = dialog->findChild<ExportPreview*>();
        EXPECT_TRUE(testing_support::waitUntil([&] { return preview->isUpToDate(); }));
        EXPECT_TRUE(preview->findChild<Widget*>()->isVisible());
        return *preview->findChild<Widget*>();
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
    common::theme::Theme theme;
    common::run::RunView run;
    common::theme::Cursor& cursor = run.cursor();
    ExportOfferFactory make{theme, run};
    std::unique_ptr<ExportDialog> dialog;
};

TEST_F(ExportTest, ASimulationsFileGetsTheOrdinaryPermissions)
{
    QFile ordinary(folder.filePath(QStringLiteral("ordinary")));
    ASSERT_TRUE(ordinary.open(QIODevice::WriteOnly));
    ASSERT_FALSE(written(QStringLiteral("view.png")).isEmpty());
    EXPECT_EQ(QFile::permissions(folder.filePath(QStringLiteral("view.png"))),
              ordinary.permissions());
}

TEST_F(ExportTest, WritesEveryEventOfTheRun)
{
    chooseOffer("Events", "csv");
    const auto lines = written(QStringLiteral("run.csv")).count('\n');
    EXPECT_EQ(static_cast<std::uint64_t>(lines), run.eventCount() + 1);
}

TEST_F(ExportTest, WritesOnlyWhatTheFilterAsksFor)
{
    chooseOffer("Events", "csv");
    filter(QStringLiteral("kind == send"));
    std::uint64_t sends = 0;
    for (std::uint64_t number = 1; number <= run.eventCount(); ++number) {
        sends += (*run.trace())[EventId(number)].kind == trace::Kind::Send ? 1 : 0;
    }
    ASSERT_GT(sends, 0);
    EXPECT_EQ(static_cast<std::uint64_t>(written(QStringLiteral("some.csv")).count('\n')),
              sends + 1);
}

TEST_F(ExportTest, ChromesTraceHasTheCurvesOfTheStates)
{
    chooseOffer("Events", "chrome");
    EXPECT_THAT(written(QStringLiteral("run.json")).toStdString(), HasSubstr("\"ph\":\"C\""));
}

TEST_F(ExportTest, SaysWhereAFilterIsWrong)
{
    chooseOffer("Events", "json");
    filter(QStringLiteral("(kind == send"));
    EXPECT_EQ(written(QStringLiteral("none.json")), QByteArray());
    EXPECT_THAT(complaint(), HasSubstr("column 14"));
}

TEST_F(ExportTest, SaysWhatAFilterCannotJudge)
{
    chooseOffer("Events", "json");
    filter(QStringLiteral("msg.key > 3"));
    EXPECT_EQ(written(QStringLiteral("none.json")), QByteArray());
    EXPECT_THAT(complaint(), HasSubstr("expected a number for '>', found \"x\" in msg.key"));
}

TEST_F(ExportTest, SaysWhichFileCannotBeWritten)
{
    chooseOffer("Events", "json");
    written(QStringLiteral("no/such/folder.json"));
    EXPECT_TRUE(testing_support::waitUntil([this] { return !complaint().empty(); }));
    EXPECT_THAT(complaint(), HasSubstr("no/such/folder.json"));
}

TEST_F(ExportTest, WritesAPictureOfAView)
{
    chooseOffer("Timeline", "SVG");
    EXPECT_THAT(written(QStringLiteral("view.svg")).toStdString(), HasSubstr("<svg"));
    chooseOffer("Timeline", "PNG");
    const auto image = QImage::fromData(written(QStringLiteral("view.png")));
    ASSERT_FALSE(image.isNull());
    EXPECT_EQ(image.width() * 30, image.height() * 40);
    EXPECT_EQ(image.pixelColor(image.width() / 2, image.height() / 2),
              theme.colorOf(render::ColorRole::Bad));
}

TEST_F(ExportTest, ATimelineHasTheChosenRangeWithItsNotes)
{
    run.trace()->annotations().put({EventId(run.eventCount()), {}, "finally"});
    chooseOffer("Handout", "SVG");
    EXPECT_TRUE(written(QStringLiteral("whole.svg")).contains("finally"));
    choose(QStringLiteral("The timeline's visible range"));
    const auto part = written(QStringLiteral("part.svg"));
    EXPECT_TRUE(part.contains("n3"));
    EXPECT_FALSE(part.contains("finally"));
}

TEST_F(ExportTest, AHandoutIsWhiteAndHasOnePhysicalSizeInEveryFormat)
{
    theme.setMode(common::theme::ThemeMode::Dark);
    chooseOffer("Handout", "SVG");
    const auto inchesIn = [](const QByteArray& file, const char* pattern, double perInch) {
        const auto match = QRegularExpression(pattern).match(QString::fromLatin1(file));
        return QSizeF(match.captured(1).toDouble(), match.captured(2).toDouble()) / perInch;
    };
    const auto svg = written("figure.svg");
    const auto inches = inchesIn(svg, R"re(<svg [^>]*width="([\d.]+)" height="([\d.]+)")re", 96);
    ASSERT_GT(inches.width(), 4);
    EXPECT_LT(inches.width(), 11.7) << "A4";
    EXPECT_TRUE(svg.contains("fill=\"#FFFFFF\"") && svg.contains("sans-serif\""));
    EXPECT_EQ(inchesIn(written("figure.pdf"), R"(/MediaBox \[0 0 ([\d.]+) ([\d.]+)\])", 72),
              inches);

    const auto png = QImage::fromData(written("figure.png"));
    EXPECT_NEAR(png.width() / (0.0254 * png.dotsPerMeterX()), inches.width(), 0.01);
    EXPECT_NEAR(png.height() / (0.0254 * png.dotsPerMeterY()), inches.height(), 0.01);
    EXPECT_EQ(png.pixelColor(0, 0), QColor(Qt::white));

    auto& clipboard = *QGuiApplication::clipboard();
    clipboard.clear();
    dialog->findChild<QPushButton*>("copy")->click();
    ASSERT_TRUE(testing_support::waitUntil([&] { return !clipboard.image().isNull(); }));
    EXPECT_EQ(clipboard.image().dotsPerMeterX(), png.dotsPerMeterX());
    EXPECT_EQ(clipboard.image().convertToFormat(QImage::Format_RGB32),
              png.convertToFormat(QImage::Format_RGB32));
}

TEST_F(ExportTest, AHandoutsTitleFollowsItsRangeUntilTheUserEditsIt)
{
    chooseOffer("Handout", "SVG");
    auto& title = *dialog->findChild<QLineEdit*>("title");
    auto& first = *dialog->findChild<QComboBox*>("firstPart");
    choose("Rounds");
    ASSERT_GE(first.count(), 3);
    EXPECT_FALSE(previewed<QLabel>().pixmap().isNull());
    const auto ofWholeRun = title.text();
    first.setCurrentIndex(first.count() - 1);
    EXPECT_FALSE(previewed<QLabel>().pixmap().isNull());
    EXPECT_NE(title.text(), ofWholeRun);
    EXPECT_TRUE(title.text().contains("x=1"));

    title.selectAll();
    QTest::keyClicks(&title, "Exercise <3>");
    choose("Messages and board");
    EXPECT_FALSE(previewed<QLabel>().pixmap().isNull());
    const auto svg = written("round.svg");
    EXPECT_TRUE(svg.contains(">Exercise &lt;3&gt;<"));
    EXPECT_TRUE(svg.contains(">AppendEntries x=1<") && svg.contains(">Logs<"));
    EXPECT_FALSE(svg.contains("RequestVote"));
}

TEST_F(ExportTest, WritesAWebPageAndAPdfOfTheEpisodes)
{
    dialog->addOffers(make.webPageOffers(QStringLiteral(LIGHTCONE_SOURCE_DIR "/resources"), {}));
    chooseOffer("Web page", "HTML");
    const auto page = written(QStringLiteral("run.html"));
    EXPECT_TRUE(page.startsWith("<!DOCTYPE html>")) << complaint();
    EXPECT_GE(page.count("<section"), 2);
    chooseOffer("Slides", "PDF");
    EXPECT_EQ(written(QStringLiteral("run.pdf")).count("/Type /Page\n"), 3)
        << "the overview, the election and the end";
    chooseOffer("Web page", "HTML");
    choose(QStringLiteral("The timeline's visible range"));
    EXPECT_LT(written(QStringLiteral("part.html")).size(), page.size());
}

TEST_F(ExportTest, OffersAPlayablePageFirstWithWhatWasDoneByHand)
{
    QFile engine(folder.filePath(QStringLiteral("raft.wasm")));
    ASSERT_TRUE(engine.open(QIODevice::WriteOnly) && engine.write("an engine") > 0);
    engine.close();
    const auto events = run.eventCount();
    ASSERT_TRUE(run.session().act("crash n2", EventId(events)));
    ASSERT_TRUE(testing_support::waitUntil([&] { return run.eventCount() > events; }));
    qputenv("LIGHTCONE_WEB_ENGINES", folder.path().toUtf8());
    dialog->addOffers(make.webPageOffers(QStringLiteral(LIGHTCONE_SOURCE_DIR "/resources"), {}));
    const auto page = written(QStringLiteral("run.html"));
    qunsetenv("LIGHTCONE_WEB_ENGINES");
    EXPECT_EQ(list().currentItem()->text(), "Playable page");
    EXPECT_TRUE(page.contains("var lightconeEngine")) << complaint();

    const auto element = page.indexOf("<script id=\"opening\"");
    ASSERT_GE(element, 0);
    const auto begin = page.indexOf('>', element) + 1;
    const auto packed = QByteArray::fromBase64(page.mid(begin, page.indexOf('<', begin) - begin));
    // qUncompress() expects four bytes with an estimate of the size before the zlib stream.
    EXPECT_TRUE(qUncompress(QByteArray(4, '\0') + packed).contains(" crash n2"));
}

TEST_F(ExportTest, DrawsTheNodesWithTheirBoardAtTheCursor)
{
    dialog->addOffers(make.webPageOffers(QStringLiteral(LIGHTCONE_SOURCE_DIR "/resources"), {}));
    chooseOffer("Nodes and board", "SVG");
    const auto early = written(QStringLiteral("early.svg"));
    EXPECT_TRUE(early.contains("Logs") && !early.contains("x=1"));
    cursor.setEvent(EventId(run.eventCount()), run.now());
    EXPECT_TRUE(written(QStringLiteral("late.svg")).contains("x=1"));
    chooseOffer("One slide", "PNG");
    EXPECT_EQ(QImage::fromData(written(QStringLiteral("slide.png"))).size(), QSize(2560, 1440));
}

TEST_F(ExportTest, GroupsItsOffersAndTheKeysSkipTheHeadings)
{
    dialog->addOffers(make.webPageOffers(QStringLiteral(LIGHTCONE_SOURCE_DIR "/resources"), {}));
    QStringList rows;
    for (int row = 0; row < list().count(); ++row) {
        rows << list().item(row)->text();
    }
    EXPECT_EQ(rows.join(", ").toStdString(),
              "FOR A TICKET, Report, PICTURES, Timeline, Handout, Nodes and board, One slide, FOR "
              "TEACHING, Playable page, Web page, Slides, FOR OTHER PROGRAMS, Events");
    dialog->selectOffer("Report");
    while (list().currentItem()->text() != "Events") {
        const auto* before = list().currentItem();
        EXPECT_FALSE(previewed<QLabel>().pixmap().isNull()) << before->text().toStdString();
        QTest::keyClick(&list(), Qt::Key_Down);
        ASSERT_TRUE(list().currentItem() != before && list().currentItem()->isSelected());
    }
    QTest::mouseClick(list().viewport(), Qt::LeftButton, {}, {20, list().height() - 10});
    EXPECT_TRUE(testing_support::waitUntil([&] { return list().selectedItems().size() == 1; }));
}

TEST_F(ExportTest, ThePreviewFollowsTheChoice)
{
    EXPECT_EQ(previewed<QLabel>().pixmap().toImage().pixelColor(20, 20),
              theme.colorOf(render::ColorRole::Bad));
    chooseOffer("Events", "csv");
    filter("(kind");
    EXPECT_TRUE(previewed<QLabel>().text().contains("column 6"));
    filter("kind == reply");
    const auto shown = previewed<QPlainTextEdit>().toPlainText();
    EXPECT_EQ(shown.toUtf8(), written("replies.csv").replace("\r", ""));
}

TEST_F(ExportTest, ItClosesWithoutWaitingForAJob)
{
    const auto phase = std::make_shared<std::atomic<int>>(0);
    const ExportJob endless = [phase](const Progress& progress) {
        for (*phase = 1; *phase != 2 || !progress.cancelled();) {
            std::this_thread::yield();
        }
        *phase = 3;
        return ExportOutput{};
    };
    dialog->addOffers({{.title = "Endless",
                        .formats = ExportOfferFactory::pictureFormats(),
                        .isSuggested = true,
                        .prepare = [&](const ExportOptions&) { return ExportJob(endless); }}});
    ASSERT_TRUE(testing_support::waitUntil([&] { return *phase == 1; }));
    dialog.reset();
    *phase = 2;
    EXPECT_TRUE(testing_support::waitUntil([&] { return *phase == 3; }));
}

TEST_F(ExportTest, TheScenarioOfAReportHasWhatWasDoneByHand)
{
    const auto events = run.eventCount();
    ASSERT_TRUE(run.session().act("crash n2", EventId(events)));
    ASSERT_TRUE(testing_support::waitUntil([&] { return run.eventCount() > events; }));
    dialog->addOffers(make.webPageOffers(QStringLiteral(LIGHTCONE_SOURCE_DIR "/resources"), {}));
    chooseOffer("Report", "HTML");
    EXPECT_THAT(QString(written("report.html")).section("<pre>", 1).toStdString(),
                HasSubstr("crash n2"));
}

TEST_F(ExportTest, AsksBeforeItReplacesAFile)
{
    chooseOffer("Events", "csv");
    const auto first = written(QStringLiteral("mine"));
    chooseOffer("Events", "json");
    for (const auto answer : {QMessageBox::No, QMessageBox::Yes}) {
        QTimer::singleShot(0, dialog.get(),
                           [&] { dialog->findChild<QMessageBox*>()->button(answer)->click(); });
        EXPECT_EQ(written(QStringLiteral("mine")) == first, answer == QMessageBox::No);
    }
}

} // namespace
} // namespace lightcone::dialogs::exports

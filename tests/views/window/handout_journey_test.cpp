// The journey "Build a duel, export it as a handout, and export its trace".

#include "engine/language/phrases.h"
#include "engine/session/runner/recording.h"
#include "tests/views/window/journey_window.h"

#include <QClipboard>
#include <QDir>
#include <QPointer>

#include <gmock/gmock.h>

namespace lightcone::window {
namespace {

class HandoutJourney : public JourneyWindow
{
protected:
    using Dialog = dialogs::exports::ExportDialog;

    /// n3 accepts blue, and then reports that to n2, which wants green.
    void buildAdoption()
    {
        startNewRun("paxos", Start::Manually, "Single-value Paxos");
        take("^propose blue, c1", "n1");
        deliver("c1", "n1");
        exchange("n1", "n3");
        exchange("n1", "n4");
        exchange("n1", "n3");
        take("^propose green, c2", "n2");
        deliver("c2", "n2");
        exchange("n2", "n3");
        exchange("n2", "n5");
    }

    /// Presses Export, and returns the content of the file.
    static std::string contentOfExport(Dialog& dialog)
    {
        const auto path = dialog.findChildren<QLineEdit*>().last()->text();
        const QPointer open(&dialog);
        accept(dialog);
        EXPECT_TRUE(testing_support::waitUntil([&] { return !open || !open->isVisible(); }));
        return language::readText(path.toStdString());
    }
};

TEST_F(HandoutJourney, ADuelBecomesAHandoutAndATrace)
{
    using testing::HasSubstr;
    buildAdoption();
    auto& dialog = openDialog<Dialog>("export");
    const auto& title = *dialog.findChild<QLineEdit*>("title");
    ASSERT_TRUE(testing_support::waitUntil([&] { return !title.text().isEmpty(); }));
    EXPECT_THAT(title.text().toStdString(),
                testing::AllOf(HasSubstr("n2"), HasSubstr("blue"), HasSubstr("green")));
    ASSERT_TRUE(QDir(folder.path()).mkdir("week 2"));
    dialog.findChildren<QLineEdit*>().last()->setText(folder.filePath("week 2/duel.svg"));
    const auto whole = contentOfExport(dialog);
    for (const auto* text : {">propose blue<", ">propose green<", "Prepare 1", ">n5<", ">c2<"}) {
        EXPECT_THAT(whole, HasSubstr(text));
    }
    for (const auto* text : {">c3<", ">pending<", " · from "}) {
        EXPECT_THAT(whole, testing::Not(HasSubstr(text)));
    }

    // The dialog opens again with the same kind, format and folder.
    const auto events = run().eventCount();
    auto& again = openDialog<Dialog>("export");
    EXPECT_EQ(again.formatTitle(), "SVG");
    EXPECT_TRUE(
        again.findChildren<QLineEdit*>().last()->text().startsWith(folder.filePath("week 2/")));
    QTest::keyClicks(again.findChild<QComboBox*>("range"), "Choices");
    auto* first = again.findChild<QComboBox*>("firstPart");
    ASSERT_EQ(first->count(), 14);
    first->setCurrentIndex(8);
    const auto secondHalf = contentOfExport(again);
    EXPECT_THAT(secondHalf,
                testing::AllOf(HasSubstr(">propose green<"), HasSubstr(">n1<"),
                               testing::Not(HasSubstr(">c1<"))));

    EXPECT_EQ(session::openRecording(exportTrace().toStdString()).value().trace->size(), events);
    EXPECT_EQ(openDialog<Dialog>("export").offerTitle(), "Trace (.lightcone)");
}

TEST_F(HandoutJourney, TheClipboardGetsTheSameHandoutAsAFile)
{
    buildAdoption();
    auto& clipboard = *QGuiApplication::clipboard();
    clipboard.clear();
    window().actions()["copyFigure"]->trigger();
    ASSERT_TRUE(testing_support::waitUntil([&] { return !clipboard.image().isNull(); }));
    auto& dialog = openDialog<Dialog>("export");
    dialog.findChildren<QLineEdit*>().last()->setText(folder.filePath("duel.png"));
    const auto file = QImage::fromData(QByteArray::fromStdString(contentOfExport(dialog)));
    EXPECT_EQ(clipboard.image().convertToFormat(QImage::Format_RGB32),
              file.convertToFormat(QImage::Format_RGB32));
}

} // namespace
} // namespace lightcone::window

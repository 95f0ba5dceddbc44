// Help shows the manual, and its links lead somewhere.

#include "tests/views/window/opened.h"
#include "views/dialogs/general/manual_viewer.h"

#include <QDir>
#include <QDirIterator>
#include <QPushButton>
#include <QScrollBar>
#include <QTest>
#include <QTextBlock>
#include <QTextBrowser>

#include <gmock/gmock.h>

#include <map>

namespace lightcone::window {
namespace {

const QString manualFolder = QStringLiteral(LIGHTCONE_SOURCE_DIR "/resources/manual");

/// The targets of a page's links, each with a position in the text of its first link.
std::map<QString, int> linksShownIn(const QTextBrowser& text)
{
    std::map<QString, int> links;
    for (auto block = text.document()->begin(); block.isValid(); block = block.next()) {
        for (auto at = block.begin(); !at.atEnd(); ++at) {
            if (const auto target = at.fragment().charFormat().anchorHref(); !target.isEmpty()) {
                links.emplace(target, at.fragment().position() + 1);
            }
        }
    }
    return links;
}

class ManualInHelp : public Opened
{
protected:
    ManualInHelp()
    {
        services.manual = manualFolder;
        window = std::make_unique<MainWindow>(
            WindowContext{theme, cursor, run, transport, settings, services});
    }

    void choose(const char* action)
    {
        window->actions()[action]->trigger();
        viewer = window->findChild<dialogs::general::ManualViewer*>();
        ASSERT_NE(viewer, nullptr);
        text = viewer->findChild<QTextBrowser*>();
        back = viewer->findChild<QPushButton*>("back");
        settle();
    }

    /// Scrolls to the link and returns its place in the viewport.
    QPoint reveal(const QString& target)
    {
        QTextCursor at(text->document());
        at.setPosition(linksShownIn(*text).at(target));
        text->setTextCursor(at);
        text->ensureCursorVisible();
        settle();
        return text->cursorRect(at).center();
    }

    void click(QPoint place)
    {
        QTest::mouseClick(text->viewport(), Qt::LeftButton, {}, place);
        settle();
    }

    [[nodiscard]] std::string firstLine() const
    {
        return text->document()->firstBlock().text().toStdString();
    }

    void expectHeadingAtTheTop(const QString& heading) const
    {
        auto block = text->document()->begin();
        while (block.isValid()
               && (block.blockFormat().headingLevel() == 0 || block.text() != heading)) {
            block = block.next();
        }
        ASSERT_TRUE(block.isValid()) << heading.toStdString();
        EXPECT_NEAR(text->cursorRect(QTextCursor(block)).top(), 0, 20) << heading.toStdString();
    }

    std::unique_ptr<MainWindow> window;
    dialogs::general::ManualViewer* viewer = nullptr;
    QTextBrowser* text = nullptr;
    QPushButton* back = nullptr;
};

TEST_F(ManualInHelp, AClickLeadsToAHeadingOfAnotherPageAndBackReturns)
{
    ASSERT_NO_FATAL_FAILURE(choose("firstNode"));
    EXPECT_EQ(firstLine(), "Your first node");
    EXPECT_FALSE(back->isEnabled());
    const auto link = reveal("../reference/cli.md#host");
    const int scrolled = text->verticalScrollBar()->value();
    EXPECT_GT(scrolled, 100);
    click(link);
    EXPECT_EQ(firstLine(), "lightcone-cli");
    EXPECT_GT(text->verticalScrollBar()->value(), text->verticalScrollBar()->maximum() / 2);

    back->click();
    settle();
    EXPECT_EQ(firstLine(), "Your first node");
    EXPECT_NEAR(text->verticalScrollBar()->value(), scrolled, 30);
    EXPECT_FALSE(back->isEnabled());
}

TEST_F(ManualInHelp, AClickLeadsToAHeadingOfTheSamePage)
{
    ASSERT_NO_FATAL_FAILURE(choose("manual"));
    click(reveal("#a-lesson"));
    EXPECT_EQ(firstLine(), "The scenario language");
    expectHeadingAtTheTop("A lesson");
    EXPECT_TRUE(viewer->showPage("reference/cli.md#show-and-state"));
    settle();
    expectHeadingAtTheTop("show and state");
}

TEST_F(ManualInHelp, ShowsASampleAsItIsWritten)
{
    ASSERT_NO_FATAL_FAILURE(choose("firstNode"));
    click(reveal("../../nodes/echo.py"));
    QFile sample(LIGHTCONE_SOURCE_DIR "/resources/nodes/echo.py");
    ASSERT_TRUE(sample.open(QIODevice::ReadOnly));
    EXPECT_EQ(text->toPlainText().toStdString(), sample.readAll().toStdString());
    viewer->findChild<QPushButton*>("contents")->click();
    EXPECT_EQ(firstLine(), "The Lightcone manual");
}

TEST_F(ManualInHelp, SaysWhatIsMissing)
{
    ASSERT_NO_FATAL_FAILURE(choose("contents"));
    EXPECT_FALSE(viewer->showPage("nowhere.md"));
    EXPECT_THAT(firstLine(), testing::EndsWith("nowhere.md cannot be read."));
    back->click();
    EXPECT_EQ(firstLine(), "The Lightcone manual");
    EXPECT_FALSE(viewer->showPage("start.md#nowhere"));
}

// Qt reads Markdown by its own rules. It must find each heading that a link names.
TEST_F(ManualInHelp, FindsTheTargetOfEveryLink)
{
    ASSERT_NO_FATAL_FAILURE(choose("contents"));
    QStringList targets;
    for (QDirIterator files(manualFolder, {"*.md"}, QDir::Files, QDirIterator::Subdirectories);
         files.hasNext();) {
        const auto page = QUrl::fromLocalFile(files.next());
        ASSERT_TRUE(viewer->showPage(page.toString()));
        for (const auto& [link, position] : linksShownIn(*text)) {
            if (QUrl(link).isRelative()) {
                targets << page.resolved(QUrl(link)).toString();
            }
        }
    }
    targets.removeDuplicates();
    EXPECT_GT(targets.size(), 50);
    for (const auto& target : targets) {
        EXPECT_TRUE(viewer->showPage(target)) << target.toStdString();
    }
}

} // namespace
} // namespace lightcone::window

// The shipped paths in the whole window, with the mouse alone. With LIGHTCONE_FILM=FOLDER the
// window is photographed at each stop, in both languages and themes.

#include "engine/node/catalog.h"
#include "tests/support/sample.h"
#include "tests/views/real_run.h"
#include "views/common/run/protocol_translations.h"
#include "views/pages/compare/compare_page.h"
#include "views/pages/lesson/lesson_column.h"
#include "views/pages/start/lesson_path_card.h"
#include "views/window/desktop_app.h"
#include "views/window/library_item.h"

#include <QApplication>
#include <QFileInfo>
#include <QMessageBox>
#include <QScrollArea>
#include <QScrollBar>
#include <QSlider>
#include <QTemporaryDir>
#include <QTest>
#include <QTimer>

#include <gtest/gtest.h>

namespace lightcone::window {
namespace {

using testing_support::waitUntil;
using WalkPhase = pages::lesson::LessonPlayer::Phase;

/// A path's folder, and a language.
using Walk = std::tuple<std::string, std::string>;

/// Each path in each language. The languages come one after the other, so a sample can have both.
std::vector<Walk> walksOf(const std::vector<std::string>& paths)
{
    std::vector<Walk> walks;
    for (const auto* language : {"en", "zh_CN"}) {
        for (const auto& path : paths) {
            walks.emplace_back(path, language);
        }
    }
    return walks;
}

class PathWalk : public testing::TestWithParam<Walk>
{
public:
    PathWalk(const PathWalk&) = delete;
    PathWalk& operator=(const PathWalk&) = delete;

protected:
    PathWalk()
    {
        common::run::ProtocolTranslations::setFolder(QString::fromStdString(shipped));
        std::ranges::copy_if(session::loadLibrary(shipped), std::back_inserter(entries),
                             [&](const auto& entry) { return entry.folder == protocol; });
        Services services;
        services.open = [](const std::string& path, const Progress& progress) {
            return session::openFile(path, {}, progress);
        };
        services.lessonGroups = [this](const QString& language) {
            for (const auto& path : session::learningPaths(shipped)) {
                if (path.id == protocol && !path.title.empty()) {
                    return std::vector{
                        lessonGroupOf(path, QString::fromStdString(shipped), language)};
                }
            }
            if (node::findProtocol(protocol) == nullptr) {
                return std::vector{realSystemsGroup(entries, language)};
            }
            const auto title = node::findProtocol(protocol)->card().title;
            panels::library::LessonGroup shelf{
                {}, common::run::ProtocolTranslations::text(protocol, title), {}, {}};
            for (const auto& entry : entries) {
                shelf.items.push_back(itemOf(entry, language));
            }
            return std::vector{shelf};
        };
        CommandLine line;
        line.language = QString::fromStdString(std::get<1>(GetParam()));
        line.mode = line.language == u"en" ? common::theme::ThemeMode::Light
                                           : common::theme::ThemeMode::Dark;
        line.settings = folder.filePath(QStringLiteral("settings.ini"));
        desktop = std::make_unique<DesktopApp>(std::move(services), line);
        window().setWindowState(Qt::WindowNoState);
        window().resize(1280, 800);
        window().show();
    }

    ~PathWalk() override
    {
        desktop.reset();
        common::run::ProtocolTranslations::setFolder({});
        QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));
    }

    [[nodiscard]] MainWindow& window() const { return desktop->window(); }
    [[nodiscard]] const pages::lesson::LessonPlayer& player() const { return window().lesson(); }
    [[nodiscard]] pages::lesson::LessonColumn& panel() const
    {
        return *window().findChild<pages::lesson::LessonColumn*>();
    }

    /// The visible buttons of the column that have this name, or this property.
    [[nodiscard]] std::vector<QPushButton*> buttons(const char* name) const
    {
        std::vector<QPushButton*> found;
        for (auto* each : panel().findChildren<QPushButton*>()) {
            if (each->isVisible() && each->isEnabled()
                && (each->objectName() == QLatin1String(name) || each->property(name).toBool())) {
                found.push_back(each);
            }
        }
        return found;
    }

    void click(const char* name, std::size_t which = 0) const
    {
        ASSERT_TRUE(waitUntil([&] { return buttons(name).size() > which; })) << name;
        QTest::mouseClick(buttons(name)[which], Qt::LeftButton);
    }

    [[nodiscard]] QLabel* label(const QString& text) const
    {
        for (auto* each : panel().findChildren<QLabel*>()) {
            if (each->isVisible() && each->text().contains(text)) {
                return each;
            }
        }
        return nullptr;
    }

    void photograph(const std::string& lesson, const QString& moment) const
    {
        if (const auto film = qEnvironmentVariable("LIGHTCONE_FILM"); !film.isEmpty()) {
            QTest::qWait(900); // cells and the timeline glide to their places
            EXPECT_TRUE(
                window().grab().save(QStringLiteral("%1/%2-%3-%4-%5.png")
                                         .arg(film, QString::fromStdString(std::get<1>(GetParam())),
                                              QString::fromStdString(protocol),
                                              QString::fromStdString(lesson), moment)));
        }
    }

    /// Clicks Continue until the picture has arrived.
    void hurry() const
    {
        ASSERT_TRUE(waitUntil([&] {
            const bool moves = player().phase() == WalkPhase::Moving || player().isInTransition();
            if (moves) {
                click("continue");
            }
            return !moves && !player().isReturning();
        }));
    }

    /// Goes from the lesson's first text to its end, and gives the first answer to each question.
    void take(const session::LibraryEntry& entry) const
    {
        const auto text = session::scenarioTextOf(entry.file.string()).value();
        ASSERT_TRUE(waitUntil([&] {
            return player().isOnLessonPath() && player().currentLine() != nullptr
                && player().scenario().starts_with(text.substr(0, text.find('\n') + 1));
        }));
        EXPECT_EQ(player().stopIndex(), 0U) << "it opens on its first text";
        for (int stop = 1; player().phase() != WalkPhase::Over; ++stop) {
            ASSERT_LT(stop, 40);
            photograph(entry.file.stem().string(),
                       QStringLiteral("%1").arg(stop, 2, 10, QLatin1Char('0')));
            const auto place = player().stopIndex();
            ASSERT_NO_FATAL_FAILURE(click(player().isAwaitingAnswer() ? "choice" : "continue"));
            ASSERT_TRUE(waitUntil([&] {
                hurry();
                return player().stopIndex() != place || player().phase() == WalkPhase::Over;
            }));
        }
        EXPECT_FALSE(player().outline().hasMore()) << "the story fits its run";
        photograph(entry.file.stem().string(), QStringLiteral("end"));
    }

    /// Whether no offer is cut off while the column has room for it.
    [[nodiscard]] bool showsAllOffers() const
    {
        for (int round = 0; round < 5; ++round) {
            QCoreApplication::processEvents();
        }
        const auto* area = panel().findChildren<QScrollArea*>().back();
        return area->verticalScrollBar()->maximum() == 0 || area->height() >= panel().height() / 2;
    }

    void tryOne(const std::string& lesson, const scenario::parser::Exercises& offers,
                std::size_t which) const
    {
        ASSERT_NO_FATAL_FAILURE(click("try", which));
        EXPECT_TRUE(waitUntil([&] {
            hurry();
            return panel().accessibleDescription()
                == player().translated(offers.tries[which].outcomeText);
        })) << offers.tries[which].text;
        photograph(lesson, QStringLiteral("try-%1").arg(which + 1));
    }

    void showSolution(const std::string& lesson) const
    {
        ASSERT_NO_FATAL_FAILURE(click("task"));
        for (const auto* link : {"hint", "solution", "task"}) {
            const auto target = QStringLiteral("href=\"%1\"").arg(QLatin1String(link));
            ASSERT_TRUE(waitUntil([&] { return label(target) != nullptr; })) << link;
            hurry();
            photograph(lesson, QStringLiteral("task-before-") + QLatin1String(link));
            emit label(target)->linkActivated(QLatin1String(link));
        }
    }

    void turnControl(const std::string& lesson,
                     const scenario::parser::LessonControl& control) const
    {
        const std::size_t other = control.initial == 0 ? control.choices.size() - 1 : 0;
        if (control.isSlider) {
            auto* slider = panel().findChild<QSlider*>();
            QTest::mouseClick(slider, Qt::LeftButton, {},
                              {other == 0 ? 1 : slider->width() - 1, 5});
        } else {
            ASSERT_NO_FATAL_FAILURE(click("choice", other));
        }
        const auto& run = desktop->runView();
        EXPECT_TRUE(waitUntil([&] {
            const auto* table = label(QStringLiteral("<table"));
            return table != nullptr && !table->text().contains(u'…');
        }));
        auto last = run.cursor().instant();
        int moves = 0;
        EXPECT_TRUE(waitUntil([&] {
            const auto now = run.cursor().instant();
            moves += std::exchange(last, now) < now ? 1 : 0;
            return moves >= 3;
        })) << "the picture moves";
        photograph(lesson, QStringLiteral("control"));
    }

    /// Returns to the lesson's end.
    void comeBack() const
    {
        ASSERT_NO_FATAL_FAILURE(click("back"));
        ASSERT_TRUE(waitUntil([&] { return player().phase() == WalkPhase::Over; }));
    }

    const std::string shipped = LIGHTCONE_SOURCE_DIR "/resources/scenarios";
    const std::string protocol = std::get<0>(GetParam());
    std::vector<session::LibraryEntry> entries;
    QTemporaryDir folder;
    std::unique_ptr<DesktopApp> desktop;
};

TEST_P(PathWalk, LeadsThroughItsCoreLessonsAndWhatTheyOffer)
{
    window().startPage().show();
    auto& page = window().startPage().page();
    QTest::mouseClick(page.findChild<pages::start::LessonPathCard*>(), Qt::LeftButton);
    const auto row = page.lessons().visualItemRect(page.lessons().topLevelItem(0));
    QTest::mouseClick(page.lessons().viewport(), Qt::LeftButton, {}, row.center());
    for (const auto& entry : entries) {
        const auto name = entry.file.stem().string();
        if (!entry.core) {
            break;
        }
        SCOPED_TRACE(name);
        ASSERT_NO_FATAL_FAILURE(take(entry));
        EXPECT_TRUE(waitUntil([&] { return showsAllOffers(); }));
        const auto offers = session::loadPlan(entry.file.string()).value()->scenario.exercises;
        for (std::size_t which = 0; which < offers.tries.size(); ++which) {
            ASSERT_NO_FATAL_FAILURE(tryOne(name, offers, which));
            ASSERT_NO_FATAL_FAILURE(comeBack());
        }
        if (!offers.tasks.empty()) {
            ASSERT_NO_FATAL_FAILURE(showSolution(name));
            ASSERT_NO_FATAL_FAILURE(comeBack());
        }
        if (!offers.controls.empty()) {
            ASSERT_NO_FATAL_FAILURE(turnControl(name, offers.controls.front()));
            ASSERT_NO_FATAL_FAILURE(comeBack());
        }
        ASSERT_NO_FATAL_FAILURE(click("continue"));
    }
}

TEST_P(PathWalk, TellsItsDeeperLessonsToTheirEnds)
{
    for (const auto& entry : entries) {
        const auto name = entry.file.stem().string();
        if (!entry.core && (name.starts_with("figure") || &entry == &entries.back())) {
            SCOPED_TRACE(name);
            window().open(QString::fromStdString(entry.file.string()));
            ASSERT_NO_FATAL_FAILURE(take(entry));
        }
    }
}

INSTANTIATE_TEST_SUITE_P(Shipped, PathWalk,
                         testing::ValuesIn(test::sampleOf(
                             walksOf({"raft", "paxos", "two_phase_commit", "saga", "replication",
                                      "partitioning", "load_balancer", "time", "incidents"}))),
                         [](const auto& each) {
                             return std::get<0>(each.param) + "_" + std::get<1>(each.param);
                         });

class RealPathWalk : public PathWalk
{
protected:
    /// Opens the lesson, and presses the first or the last button that goes on. Returns the text of
    /// that dialog.
    [[nodiscard]] QString open(const session::LibraryEntry& entry, bool first) const
    {
        QString text;
        QTimer answer;
        QObject::connect(&answer, &QTimer::timeout, [&] {
            if (auto* box = qobject_cast<QMessageBox*>(QApplication::activeModalWidget())) {
                auto all = box->buttons();
                all.removeIf([box](auto* it) { return box->buttonRole(it) != box->AcceptRole; });
                text = box->text();
                (all.isEmpty() ? box->buttons().front()
                     : first   ? all.front()
                               : all.back())
                    ->click();
            }
        });
        answer.start(0);
        window().open(QString::fromStdString(entry.file.string()));
        return text;
    }
};

TEST_P(RealPathWalk, TellsEachRecordingAndShowsItsTwin)
{
    for (const auto& entry : entries) {
        SCOPED_TRACE(entry.file);
        ASSERT_FALSE(open(entry, false).isEmpty());
        ASSERT_NO_FATAL_FAILURE(take(entry));
        EXPECT_EQ(player().scenario(), session::scenarioTextOf(entry.file.string()).value())
            << "with the stage lines of the lesson's file";
        EXPECT_GE(player().score().decided, 1);
        auto* link = label(QStringLiteral("href=\"twin\""));
        ASSERT_NE(link, nullptr);
        emit link->linkActivated(QStringLiteral("twin"));
        const std::unique_ptr<pages::compare::ComparePage> both(
            window().findChild<pages::compare::ComparePage*>());
        ASSERT_NE(both, nullptr);
        EXPECT_TRUE(both->isVisible());
        photograph(entry.file.stem().string(), QStringLiteral("twin"));
    }
}

/// For the systems whose programs are found only in PATH.
class RealPathRun : public RealPathWalk
{
};

TEST_P(RealPathRun, RunsALessonHereOrNamesThePackage)
{
    const auto path = qgetenv("PATH");
    qputenv("PATH", folder.path().toUtf8());
    const auto missing = open(entries.front(), true);
    qputenv("PATH", path);
    EXPECT_TRUE(missing.contains(QString::fromStdString(protocol + "-server")))
        << missing.toStdString();
    ASSERT_TRUE(waitUntil([&] { return player().isOnLessonPath(); }));
    const auto kept = player().lessonBranch()->trace;
    EXPECT_TRUE(open(entries.front(), true).contains(QStringLiteral("bin/")));
    ASSERT_NO_FATAL_FAILURE(take(entries.front()));
    EXPECT_NE((*player().lessonBranch()->trace)[EventId(20)].at, (*kept)[EventId(20)].at);
}

INSTANTIATE_TEST_SUITE_P(
    Shipped, RealPathWalk,
    testing::ValuesIn(test::sampleOf(std::vector{
        Walk("etcd", "en"), Walk("etcd", "zh_CN"), Walk("redis", "en"), Walk("redis", "zh_CN"),
        Walk("postgres", "en"), Walk("haproxy", "zh_CN")})),
    [](const auto& each) { return std::get<0>(each.param) + "_" + std::get<1>(each.param); });

INSTANTIATE_TEST_SUITE_P(Shipped, RealPathRun,
                         testing::ValuesIn(test::sampleOf(walksOf({"etcd", "redis"}))),
                         [](const auto& each) {
                             return std::get<0>(each.param) + "_" + std::get<1>(each.param);
                         });

} // namespace
} // namespace lightcone::window

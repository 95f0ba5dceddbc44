// The shipped lessons are found by the words of textbooks, and the window speaks Chinese.

#include "engine/modules/modules.h"
#include "engine/node/catalog.h"
#include "engine/node/parameters.h"
#include "engine/search/find/module.h"
#include "engine/session/runner/recording.h"
#include "tests/views/window/opened.h"
#include "views/common/run/event_formatter.h"
#include "views/common/run/lesson_search.h"
#include "views/common/run/protocol_translations.h"
#include "views/window/lesson/lesson_shelf.h"
#include "views/window/library_item.h"

#include <QRegularExpression>

namespace lightcone::window {
namespace {

const QString shippedLessons = QStringLiteral(LIGHTCONE_SOURCE_DIR "/resources/scenarios");

class Topics : public Opened
{
protected:
    Topics()
    {
        common::run::ProtocolTranslations::setFolder(shippedLessons);
        services.lessonGroups = [](const QString& language) {
            std::vector<panels::library::LessonGroup> shelves;
            for (auto path : session::learningPaths(shippedLessons.toStdString())) {
                path.title = path.title.empty() ? path.id : path.title;
                shelves.push_back(lessonGroupOf(path, shippedLessons, language));
            }
            return shelves;
        };
    }

    ~Topics() override
    {
        common::run::ProtocolTranslations::setFolder({});
        QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));
    }

    std::vector<session::LibraryEntry> entries = session::loadLibrary(shippedLessons.toStdString());
};

TEST_F(Topics, EachTermOfTheTextbooksFindsItsLessonFirst)
{
    // By the folders in which the lesson may be.
    const std::vector<std::pair<QString, QStringList>> terms{
        {"raft|replication", {"CAP"}},
        {"paxos", {"Paxos", "FLP"}},
        {"time",
         {"two generals", "两将军问题", "clock skew", "时钟偏差", "happens-before", "light cone",
          "光锥", "Lamport clocks", "linearizable", "线性一致", "fencing token", "分布式锁"}},
        {"time", {"vector clocks", "向量时钟"}},
        {"incidents", {"Cloudflare", "GitHub", "Kafka", "Omni-Paxos", "partial partition"}},
        {"raft", {"Raft", "log replication", "日志复制"}},
        {"two_phase_commit", {"two-phase commit", "两阶段提交", "2阶段提交"}},
        {"saga", {"Saga"}},
        {"saga|two_phase_commit", {"rollback", "回滚"}},
        {"partitioning",
         {"range partitioning", "范围分区", "hash partitioning", "哈希分区", "consistent hashing",
          "一致性哈希", "column store", "列式存储"}},
        {"replication",
         {"primary and backup", "主备复制", "synchronous replication", "同步复制",
          "asynchronous replication", "异步复制"}},
        {"load_balancer",
         {"random", "随机", "round robin", "轮询", "weights", "权重", "performance", "性能", "load",
          "负载", "geography", "地理位置"}}};
    for (const auto* language : {"en_US", "zh_CN"}) {
        QLocale::setDefault(QLocale(language));
        MainWindow window({theme, cursor, run, transport, settings, services});
        window.startPage().refresh();
        auto& page = window.startPage().page();
        CommandModel palette(window.commands());
        for (const auto& [folders, words] : terms) {
            for (const auto& term : words) {
                SCOPED_TRACE(term.toStdString() + " in " + language);
                page.search().setText(term);
                const auto* first = page.lessons().topLevelItem(0);
                if (first == nullptr) {
                    ADD_FAILURE() << "finds nothing";
                    continue;
                }
                const auto file = first->data(0, Qt::UserRole).toString().toStdString();
                const auto entry = std::ranges::find(entries, std::filesystem::path(file),
                                                     &session::LibraryEntry::file);
                const auto item = itemOf(*entry, language);
                EXPECT_TRUE(folders.split(u'|').contains(entry->folder.c_str())) << file;
                const common::run::SearchableLesson named{.topics = item.topics};
                EXPECT_GE(common::run::searchRank(term, named, {}), 60)
                    << file << " lacks the topic";
                const common::run::SearchableLesson titled{itemOf(*entry, "zh_CN").title,
                                                           item.englishTitle};
                EXPECT_TRUE(item.core || common::run::searchRank(term, titled, {}) > 0)
                    << file << " is no core lesson, and its title lacks the term";
                palette.setFilterText(term);
                int row = 0;
                while (row + 1 < palette.rowCount() && !palette.at(row).rank) {
                    ++row; // commands come before lessons
                }
                EXPECT_EQ(palette.at(row).text, item.title) << "Ctrl+K finds the same";
            }
        }
    }
}

TEST_F(Topics, SomeOfTheWordsOrTheNarrationFindALessonToo)
{
    MainWindow window({theme, cursor, run, transport, settings, services});
    window.startPage().refresh();
    auto& page = window.startPage().page();
    const auto firstFor = [&](const char* typed) {
        page.search().setText(typed);
        const auto* first = page.lessons().topLevelItem(0);
        return first != nullptr ? first->data(0, Qt::UserRole).toString() : QString();
    };
    EXPECT_EQ(firstFor("CAP theorem"), firstFor("CAP"));
    EXPECT_EQ(firstFor("saga pattern"), firstFor("Saga"));
    EXPECT_EQ(firstFor("state machine replication"), firstFor("log replication"));
    EXPECT_TRUE(firstFor("Garcia-Molina").contains("/saga/"));
}

TEST_F(Topics, ChineseAndMixedPhrasesFindTheLessonOfTheirTopic)
{
    const std::vector<std::pair<QString, QString>> topicOfPhrase{
        {"Paxos算法", "Paxos"},
        {"Raft算法", "Raft"},
        {"Raft协议", "Raft"},
        {"Saga模式", "Saga"},
        {"CAP理论", "CAP"},
        {"两阶段提交协议", "两阶段提交"},
        {"2阶段提交协议", "两阶段提交"},
        {"2PC协议", "两阶段提交"},
        {"分布式事务", "两阶段提交"},
        {"事务回滚", "回滚"},
        {"轮询分发", "轮询"},
        {"随机分发", "随机"},
        {"基于性能的负载均衡", "基于性能"},
        {"基于地理位置的负载均衡", "基于地理位置"},
        {"一致性哈希算法", "一致性哈希"},
        {"主备复制机制", "主备复制"},
        {"日志复制过程", "日志复制"},
        {"脑裂问题", "脑裂"},
        {"向量时钟算法", "向量时钟"},
        {"Lamport时钟", "Lamport clocks"}};
    for (const auto* language : {"en_US", "zh_CN"}) {
        QLocale::setDefault(QLocale(language));
        MainWindow window({theme, cursor, run, transport, settings, services});
        window.startPage().refresh();
        auto& page = window.startPage().page();
        const auto firstFor = [&](const QString& typed) {
            page.search().setText(typed);
            const auto* first = page.lessons().topLevelItem(0);
            return first != nullptr ? first->data(0, Qt::UserRole).toString().toStdString() : "";
        };
        for (const auto& [phrase, topic] : topicOfPhrase) {
            SCOPED_TRACE(phrase.toStdString() + " in " + language);
            EXPECT_NE(firstFor(topic), "");
            EXPECT_EQ(firstFor(phrase), firstFor(topic));
        }
        EXPECT_EQ(firstFor("红烧肉的做法"), "");
    }
}

TEST_F(Topics, ALessonOfTwoPathsLeadsOnInThePathThatWasChosen)
{
    const auto shelves = services.lessonGroups("en");
    const auto file = shippedLessons + "/replication/who_takes_over.scenario";
    const auto cardIn = [&](QString followed) {
        return lessonCard(shelves, file, {}, ScenarioTranslation(file, "en"), followed);
    };
    EXPECT_EQ(cardIn("incidents").protocol, "It really happened");
    EXPECT_TRUE(cardIn("incidents").nextPath.endsWith("load_balancer/a_retry_storm.scenario"));
    for (const auto* other : {"", "replication", "time"}) {
        EXPECT_TRUE(cardIn(other).nextPath.contains("/replication/")) << other;
    }

    MainWindow window({theme, cursor, run, transport, settings, services});
    window.startPage().refresh();
    auto& page = window.startPage().page();
    page.search().setText("A retry storm");
    EXPECT_EQ(page.lessons().findItems("A retry storm", Qt::MatchExactly, 1).size(), 1);
    page.search().clear();
    const auto path = std::ranges::find(shelves, "incidents", &panels::library::LessonGroup::id);
    page.selectPath(static_cast<int>(path - shelves.begin()));
    const auto listed = page.lessons().findItems("A retry storm", Qt::MatchExactly, 1);
    ASSERT_EQ(listed.size(), 1);
    emit page.lessons().itemClicked(listed.front(), 1);
    EXPECT_EQ(settings.followedPath, "incidents");
}

TEST_F(Topics, ThePaletteSaysWhenItFindsNothing)
{
    MainWindow window({theme, cursor, run, transport, settings, services});
    window.show();
    window.actions()["palette"]->trigger();
    auto* palette = window.findChild<CommandPalette*>();
    const auto* nothing = palette->findChild<QLabel*>("nothing");
    palette->findChild<QLineEdit*>()->setText("zzxq");
    EXPECT_TRUE(nothing->isVisible() && nothing->text().contains("zzxq"));
    palette->findChild<QLineEdit*>()->setText("fork");
    EXPECT_FALSE(nothing->isVisible());
}

TEST_F(Topics, ANewRunExplainsItsSettingsInChinese)
{
    QLocale::setDefault(QLocale("zh_CN"));
    const auto plan = preparePlan(scenario::parser::parseScenario("cluster saga").value()).value();
    const auto& card = plan->about.card;
    const auto text = [](const std::string& each) { return QString::fromStdString(each); };
    pages::start::NewRunDialog dialog(
        {{"saga",
          text(card.title),
          {{"x", text(card.parameters.front().text), "1", "from 1 to 9"}},
          {{"y", text(card.mistakes.front().text)}}}});
    const auto meaning = dialog.settingsTable().item(0, 2)->text();
    EXPECT_TRUE(meaning.endsWith("(1 到 9)") && common::run::hasIdeographs(meaning.chopped(7)))
        << meaning.toStdString();
    EXPECT_TRUE(common::run::hasIdeographs(dialog.bugComboBox().itemText(1)));
}

TEST_F(Topics, TheRangeOfEverySettingIsChinese)
{
    QLocale::setDefault(QLocale("zh_CN"));
    const QRegularExpression english("^(from|at least|at most) |a day");
    for (const auto* id : {"raft", "paxos", "two_phase_commit", "saga", "replication",
                           "partitioning", "load_balancer"}) {
        for (const auto& parameter : node::findProtocol(id)->card().parameters) {
            const auto range =
                common::run::ProtocolTranslations::text(id, node::valuesText(parameter));
            EXPECT_FALSE(range.contains(english)) << id << ": " << range.toStdString();
        }
    }
}

TEST_F(Topics, AFoundRunIsToldInChinese)
{
    QLocale::setDefault(QLocale("zh_CN"));
    const auto failing =
        session::loadPlan(shippedLessons.toStdString() + "/raft/a_vote_is_kept.scenario",
                          {{"mistake", "forgetsVote"}})
            .value();
    const auto found = modules::loaded<search::find::Module>().shrink(failing, {});
    ASSERT_TRUE(found) << found.error().text();
    const auto reported = scenario::parser::parseScenario(found->scenario).value();
    std::vector<std::string> texts{
        reported.title,
        "n3 is leader now, with term 2 and commitIndex 1. n1 is follower now. n3 crashes.",
        "The next Vote from n1 to n2 is late by 5 ms.",
        "From now on each message to n2 may be lost.",
        "Each of the next 3 Vote from n1 is held back.",
        "The clock of n1 is set wrongly and runs at a wrong speed.",
        "The clock of n1 is set 9 ms behind and runs at 1.1 times the right speed.",
        "From now on each message to n2 is lost, with a chance of 50%.",
        "The disk of n1 is replaced by an empty one.",
        "Vote from n1 to n2 cannot reach its receiver.",
        "The link between n1 and n2 is healed. Other links are still cut."};
    const auto given = texts.size();
    for (const auto& line : reported.lines) {
        if (const auto* say = std::get_if<scenario::parser::Say>(&line.statement)) {
            texts.push_back(say->text);
        }
    }
    EXPECT_GT(texts.size(), given + 2);
    // "late" is the name of a rule.
    const QRegularExpression english("(?<![A-Za-z])(?!ms|late )[a-z]{2,}");
    for (const auto& text : texts) {
        const auto message = common::run::EventFormatter::narration(failing->about, text);
        EXPECT_FALSE(message.contains(english)) << text << " becomes " << message.toStdString();
    }
}

} // namespace
} // namespace lightcone::window

#include "engine/node/effects.h"
#include "views/common/run/event_formatter.h"
#include "views/common/run/protocol_translations.h"

#include <QDir>
#include <QFile>
#include <QLocale>
#include <QTemporaryDir>

#include <gtest/gtest.h>

namespace lightcone::common::run {
namespace {

using trace::Kind;

/// Speaks Chinese, with the shipped translations, until the test has ended.
class ProtocolTranslationsTest : public testing::Test
{
protected:
    ProtocolTranslationsTest()
    {
        QLocale::setDefault(QLocale(QStringLiteral("zh_CN")));
        ProtocolTranslations::setFolder(
            QStringLiteral(LIGHTCONE_SOURCE_DIR "/resources/scenarios"));
    }
    ~ProtocolTranslationsTest() override
    {
        QLocale::setDefault(QLocale::c());
        ProtocolTranslations::setFolder({});
    }

    static trace::RunInfo raft()
    {
        trace::RunInfo about;
        about.card.id = "raft";
        about.card.timers = {"election"};
        about.card.invariants.push_back({"election safety", "At most one leader.", "", false});
        about.members.push_back({NodeId(1), "n1", "", 0, true, false});
        return about;
    }

    static EventId add(trace::Trace& trace, Kind kind, const std::string& text)
    {
        trace::Event event{{}, Instant{}, NodeId(1), {}, kind};
        event.payload = node::makePayload(node::Text{text});
        const EventId id(trace.size() + 1);
        trace.record(id, std::move(event));
        return id;
    }
};

TEST_F(ProtocolTranslationsTest, TranslatesNotesAndKeepsTheTrace)
{
    trace::Trace trace(raft());
    const auto note = add(trace, Kind::Note, "becomes leader of term 3");
    const auto other = add(trace, Kind::Note, "n2 does not answer");
    const auto broken = add(trace, Kind::Violation, "n1 leads term 2, and so did n3");
    const auto act = add(trace, Kind::Act, "crash leader");
    EXPECT_EQ(EventFormatter::sentence(trace, note), QStringLiteral("n1 成为任期 3 的领导者"));
    EXPECT_EQ(EventFormatter::sentence(trace, other), QStringLiteral("n1 · n2 没有响应"));
    EXPECT_TRUE(EventFormatter::sentence(trace, broken).contains(QStringLiteral("选举安全性")));
    EXPECT_TRUE(EventFormatter::sentence(trace, broken).contains(QStringLiteral("n3 也是")));
    EXPECT_EQ(EventFormatter::payloadText(trace.about(), trace[act]),
              QStringLiteral("crash leader"))
        << "a line of a scenario is code";
    EXPECT_EQ(textOf(trace[note]), "becomes leader of term 3") << "queries match this text";
}

TEST_F(ProtocolTranslationsTest, TranslatesReasonsAndPictures)
{
    const auto about = raft();
    trace::Event reply{{}, Instant{}, NodeId(1), {}, Kind::Reply};
    reply.payload = node::makePayload(node::Refusal{"leads already"});
    EXPECT_TRUE(EventFormatter::payloadText(about, reply).contains(QStringLiteral("已经是领导者")));
    trace::Event timer{{}, Instant{}, NodeId(1), {}, Kind::Timer};
    EXPECT_EQ(EventFormatter::payloadText(about, timer), QStringLiteral("选举"));
    render::Vocabulary vocabulary;
    EventFormatter::translateVocabulary(vocabulary, "raft");
    EXPECT_EQ(vocabulary.displayName("preCandidate"), "预候选者");
    EXPECT_EQ(vocabulary.displayName("ownField"), "own-field");
    EXPECT_EQ(vocabulary.translate("something new"), "something new");
    EXPECT_EQ(ProtocolTranslations::fieldLabel("load_balancer", "queue"), QStringLiteral("队列"));
    EXPECT_EQ(ProtocolTranslations::fieldLabel("load_balancer", "queue.ownField"),
              QStringLiteral("queue.ownField"));
}

TEST_F(ProtocolTranslationsTest, LeavesEnglishWhereThereIsNoTranslation)
{
    EXPECT_EQ(ProtocolTranslations::text("newcomer", "turns the token"),
              QStringLiteral("turns the token"));
    QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));
    EXPECT_EQ(ProtocolTranslations::forProtocol("raft"), nullptr);
    EXPECT_EQ(ProtocolTranslations::text("raft", "leader"), QStringLiteral("leader"));
}

// A protocol's id comes from a file, which may be untrusted.
TEST_F(ProtocolTranslationsTest, ReadsOnlyBelowItsFolder)
{
    const QTemporaryDir folder;
    ASSERT_TRUE(QDir(folder.path()).mkpath(QStringLiteral("scenarios")));
    QFile outside(folder.filePath(QStringLiteral("words.zh_CN.txt")));
    ASSERT_TRUE(outside.open(QIODevice::WriteOnly));
    outside.write("secret\n= 泄露\n");
    outside.close();
    ProtocolTranslations::setFolder(folder.filePath(QStringLiteral("scenarios")));
    EXPECT_EQ(ProtocolTranslations::text("..", "secret"), QStringLiteral("secret"));
    EXPECT_EQ(ProtocolTranslations::text("../", "secret"), QStringLiteral("secret"));
}

} // namespace
} // namespace lightcone::common::run

#include "tests/engine/lessons/drawn_run.h"

namespace lightcone::render {
namespace {

using testing::Contains;
using testing::IsSupersetOf;
using testing::Not;

std::vector<std::string> cardOf(const Stops& stops, std::size_t stop, NodeId node)
{
    auto drawing = stops.nodes(stop);
    std::erase_if(drawing.items, [node](const DrawingItem& item) {
        return item.hitTarget.kind != HitTarget::Kind::Node || item.hitTarget.node != node;
    });
    return allTexts(drawing);
}

/// All that the member's card says at any stop of the lesson.
std::set<std::string> everShown(const std::string& lesson, const std::string& member)
{
    const Stops stops(lesson);
    const auto& members = stops.trace().about().members;
    const auto found = std::ranges::find(members, member, &node::Member::name);
    std::set<std::string> text;
    for (std::size_t stop = 0; found != members.end() && stop < stops.size(); ++stop) {
        const auto texts = cardOf(stops, stop, found->id);
        text.insert(texts.begin(), texts.end());
    }
    return text;
}

TEST(LessonCards, NameRolesAsThePapersDo)
{
    EXPECT_THAT(everShown("paxos/one_proposer", "n3"), IsSupersetOf({"acceptor", "ballot 1"}));
    EXPECT_THAT(everShown("paxos/one_proposer", "n3"), Not(Contains("proposer")));
    EXPECT_THAT(everShown("paxos/one_proposer", "n1"), Contains("proposer"));
    EXPECT_THAT(everShown("two_phase_commit/in_doubt", "p2"),
                IsSupersetOf({"participant", "in doubt"}));
    EXPECT_THAT(everShown("saga/the_card_is_declined", "flights"),
                IsSupersetOf({"service", "provisional"}));
}

TEST(LessonCards, HideAnEpochThatMeansNothing)
{
    EXPECT_THAT(everShown("partitioning/a_stale_map", "r1"), Contains("version 1"));
    EXPECT_THAT(everShown("partitioning/a_stale_map", "s1"),
                Not(Contains(testing::StartsWith("version"))));
    EXPECT_THAT(everShown("replication/quorums_that_meet", "n1"),
                testing::AllOf(Contains("replica"), Not(Contains(testing::StartsWith("epoch")))));
}

/// Also those that no stop of a lesson shows.
TEST(LessonCards, HaveChineseForEveryRoleAndFact)
{
    std::set<std::string> seen;
    for (const auto& lesson : session::lessonNames()) {
        if (!seen.insert(lesson.substr(0, lesson.find('/'))).second) {
            continue;
        }
        const auto recording = session::performScenario(lesson, {});
        const auto& protocol = recording.trace->about().card.id;
        const auto& pictures = recording.trace->about().card.pictures;
        const auto phrases = session::chinese(protocol);
        EXPECT_FALSE(pictures.facts.empty() || pictures.lines.empty()) << protocol;
        for (const auto* cards : {&pictures.roles, &pictures.facts}) {
            for (const auto& card : *cards) {
                const auto text = std::regex_replace(card.words, std::regex("\\{[^}]*\\}"), "2");
                if (text != "2") { // A value alone has no words to translate.
                    session::expectTranslated(phrases, text, protocol);
                }
            }
        }
    }
}

TEST(LessonTimelines, SayWhatAFaultDoesAndWhatAReadFound)
{
    const Stops dies("replication/the_primary_dies_async");
    EXPECT_THAT(allTexts(dies.timeline(dies.saying("From now on"))),
                testing::Contains("some messages are lost: n1→any"));
    EXPECT_THAT(allTexts(dies.timeline(dies.saying("says that x is 1"))),
                testing::Contains("value 1"));
    const Stops alone("replication/one_copy");
    const auto texts = allTexts(alone.timeline(alone.saying("buys a box")));
    EXPECT_THAT(texts, testing::Contains("disk loses writes in a crash"));
    EXPECT_THAT(texts, testing::Not(testing::Contains(testing::StartsWith("fenced"))));
}

TEST(LessonNodes, DoNotShowAnAbortAsGoodNews)
{
    const Stops stops("two_phase_commit/a_no_vote");
    const auto drawing = stops.nodes(stops.saying("Nothing has changed"));
    EXPECT_EQ(std::get<TextItem>(itemSaying(drawing, "aborted: voted-no").shape).color,
              ColorRole::Text);
}

} // namespace
} // namespace lightcone::render

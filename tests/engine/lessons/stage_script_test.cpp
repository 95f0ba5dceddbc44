#include "engine/lessons/variation.h"
#include "engine/scenario/parser/stage_steps.h"
#include "tests/engine/lessons/staged_stops.h"
#include "tests/support/sample.h"

#include <cstdlib>
#include <fstream>

namespace lightcone::render {
namespace {

std::vector<std::string> stagedLessonNames()
{
    auto names = session::lessonNames();
    std::erase_if(names, [](const auto& name) { return !session::scenarioNamed(name).stage; });
    return names;
}

/// With LIGHTCONE_FILM=FOLDER it also writes the pictures there, to be looked at.
class StagedPictures : public testing::TestWithParam<std::string>
{
protected:
    static void expectReadable(const Drawing& drawing, bool inChinese, const std::string& where)
    {
        EXPECT_THAT(diagnosticsOf(drawing, SvgMeasure()), testing::IsEmpty()) << where;
        for (const auto& text : allTexts(drawing)) {
            EXPECT_FALSE(inChinese && session::hasEnglish(text)) << where << ": " << text;
        }
        if (const char* folder = std::getenv("LIGHTCONE_FILM")) {
            const auto tokens = readFile(LIGHTCONE_SOURCE_DIR "/resources/theme/tokens.json");
            std::ofstream(fmt::format("{}/{}-{}.svg", folder, session::testName(GetParam()), where))
                << toSvg(drawing,
                         Palette::read(tokens, inChinese ? ColorScheme::Dark : ColorScheme::Light)
                             .value());
        }
    }
};

TEST_P(StagedPictures, AreReadableAtEveryStop)
{
    for (const auto& [screen, inChinese] :
         {std::pair(laptop, false), {laptop, true}, {desk, false}}) {
        StagedLesson lesson(GetParam(), inChinese);
        ASSERT_FALSE(lesson.director.empty());
        int stop = 0;
        for (const auto& text : lesson.texts) {
            auto where =
                fmt::format("staged-{}-{}-{:02}", inChinese ? "zh" : "en", screen.name, ++stop);
            for (const auto& drawing : lesson.picturesAt(text.at, screen, &text)) {
                expectReadable(drawing, inChinese, where);
                where += "-timeline";
            }
        }
    }
}

/// A run with other settings has no texts, at which stage lines could take effect.
TEST_P(StagedPictures, KeepTheirLastStageUnderEachSettingOfAControl)
{
    const auto lastStageOf = [](const std::string& text) {
        const auto plan =
            scenario::parser::preparePlan(scenario::parser::parseScenario(text).value()).value();
        const auto last =
            scenario::parser::stageStepsOf(*plan->scenario.stage, plan->about, std::identity())
                .value()
                .back();
        const auto& shown = *last.staging;
        return std::tuple(shown.nodesPicture, shown.boardPicture, shown.timelinePicture,
                          shown.messages, shown.roleNames, shown.parts, last.gauges.size());
    };
    const auto lesson = session::scenarioNamed(GetParam());
    for (const auto& control : lesson.exercises.controls) {
        for (const auto& choice : control.choices) {
            const lessons::LessonVariation chosen{{{control.setting, choice.value}}};
            EXPECT_TRUE(control.setting.empty()
                        || lastStageOf(lessons::scenarioOf(lesson, {}, chosen))
                            == lastStageOf(lesson.text))
                << control.setting << "=" << choice.value;
        }
    }
}

INSTANTIATE_TEST_SUITE_P(Shipped, StagedPictures,
                         testing::ValuesIn(test::sampleOf(stagedLessonNames())),
                         [](const auto& each) { return session::testName(each.param); });

TEST(StagedLessons, DrawTheirPoints)
{
    struct Point
    {
        const char* lesson;
        const char* saying;
        const char* drawn;
        ColorRole color;
    };
    for (const auto& [name, saying, drawn, colorRole] : {
             Point{"raft/one_server", "in three places", "x = 1", ColorRole::Calm},
             {"raft/an_election", "This timer ran out", "1 of 5 votes", ColorRole::Calm},
             {"raft/a_split_vote", "very same moment", "1 of 4 votes", ColorRole::Calm},
             {"raft/log_replication", "are a majority", "x=1 is in 3 of 5 logs", ColorRole::Good},
             {"raft/the_leader_crashes", "n2 and n3 refuse", "n5 has 2 of 5 votes", ColorRole::Bad},
             {"raft/a_split_vote", "This is a split vote", "2 of 4 votes", ColorRole::Calm},
             {"raft/a_follower_catches_up", "cable back", "n3 has 2 of 14 entries", ColorRole::Bad},
             {"raft/a_minority_partition", "both have x=2", "x=2 is not committed", ColorRole::Bad},
             {"raft/cap", "c1 still waits", "x = 3", ColorRole::Calm},
             {"raft/cap", "done at last", "read before the write of c1", ColorRole::Good},
             {"raft/pre_vote", "has run out", "1 of 5 would vote", ColorRole::Calm},
             {"two_phase_commit/a_commit", "All votes are yes", "decision: commit",
              ColorRole::Good},
             {"paxos/one_proposer", "Nobody told n1", "promises that n1 has: 3", ColorRole::Good},
             {"replication/one_copy", "It says 9", "tea = 9", ColorRole::Bad},
             {"replication/the_primary_dies_sync", "answers only when", "x=2 was never promised",
              ColorRole::Good},
             {"replication/the_primary_dies_async", "one lost write", "Lost writes: 1",
              ColorRole::Bad},
             {"replication/who_takes_over", "has only one", "has 1 of 3 writes", ColorRole::Bad},
             {"replication/a_slow_backup", "still waiting", "The client has waited 89 ms",
              ColorRole::Bad},
             {"replication/split_brain", "It is fenced", "lease: 0 ms", ColorRole::Bad},
             {"replication/a_dead_middle", "keeps each write", "keeps a write for the tail",
              ColorRole::Good},
             {"replication/quorums_that_meet", "stays silent", "x = 1", ColorRole::Bad},
             {"replication/a_shopping_cart", "gets both versions", "2 versions", ColorRole::Bad},
         }) {
        StagedLesson lesson(name, false);
        const auto text = std::ranges::find_if(lesson.texts, [part = saying](const auto& each) {
            return each.text.find(part) != std::string::npos;
        });
        ASSERT_NE(text, lesson.texts.end()) << name;
        const auto state = lesson.recording.states->at(text->at);
        EXPECT_THAT(lesson.director.gaugesAt(state, state.now),
                    testing::Contains(testing::AllOf(testing::Field(&Gauge::text, drawn),
                                                     testing::Field(&Gauge::color, colorRole))))
            << name;
        EXPECT_THAT(allTexts(lesson.picturesAt(text->at, laptop, &*text).front()),
                    testing::Contains(drawn))
            << name;
    }
}

TEST(StagedLessons, TheCapLessonShowsWhatItsTextsSay)
{
    using testing::Contains;
    StagedLesson lesson("raft/cap", false);
    const auto textSaying = [&](std::string_view part) -> const lessons::ScheduledText& {
        return lesson.texts.at(static_cast<std::size_t>(
            std::ranges::find_if(
                lesson.texts, [&](const auto& each) { return each.text.find(part) != part.npos; })
            - lesson.texts.begin()));
    };
    const auto drawnAt = [&](std::string_view part) {
        const auto& text = textSaying(part);
        return allTexts(lesson.picturesAt(text.at, laptop, &text).front());
    };
    EXPECT_THAT(drawnAt("all three have x=3"),
                testing::AllOf(Contains("x = 3").Times(3), Contains("done").Times(1)));
    EXPECT_THAT(drawnAt("In fact"), Contains("x = 3").Times(3));
    EXPECT_THAT(drawnAt("done at last"),
                testing::AllOf(Contains("x = 2").Times(5), Contains("done").Times(1),
                               Contains("read before the write of c1")));
    EXPECT_THAT(drawnAt("Both clients read"),
                testing::AllOf(Contains("value 2").Times(2), testing::Not(Contains("value 3"))));

    const auto& seen = textSaying("could have told n1");
    for (const auto& text : lesson.texts) {
        EXPECT_EQ(lesson.director.stagingAt(text.at)->seenBy, &text == &seen ? "n1" : "");
    }
    // Walks backwards along the messages, to the newest step of each node that has reached n1.
    const auto& trace = *lesson.recording.trace;
    std::map<NodeId, EventId> reached{{NodeId(1), seen.at}};
    for (auto id = seen.at; id; --id.value) {
        const auto& event = trace[id];
        if (event.kind == trace::Kind::Deliver && id <= reached[event.node]) {
            auto& sender = reached[trace[event.cause].node];
            sender = std::max(sender, event.cause);
        }
    }
    for (const auto node : {NodeId(3), NodeId(4), NodeId(5)}) {
        const auto state = lesson.recording.states->at(reached.at(node));
        EXPECT_EQ(state.node(node)->state.findPath("store.x")->asText(), "1");
    }
}

} // namespace
} // namespace lightcone::render

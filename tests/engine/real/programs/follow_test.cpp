#include "engine/language/phrases.h"
#include "engine/real/programs/follow/value_tree.h"
#include "engine/render/drawing/svg.h"
#include "tests/engine/real/programs/faulty.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

namespace lightcone::real::programs {

namespace {

class Following : public testing::Test
{
protected:
    /// The lines wait for what they need, so the wait before the last reads can be short.
    void perform(const std::string& mode, const std::string& text)
    {
        ended = runToTheEnd(faultySettings(mode, "rate=0 time=1ms settle=200ms " + text));
        ASSERT_EQ(ended.problem, "");
        for (const auto& line : ended.lines) {
            ASSERT_NE(line.status, scenario::interpreter::LineReport::Status::Failed)
                << line.text << ": " << line.verdict.sentence();
        }
        story = followValue(*ended.trace, EventId(ended.trace->size())).value();
        expectChinese();
    }

    void expectChinese() const
    {
        std::vector<Error> errors;
        const auto chinese = language::phrasesOf(LIGHTCONE_SOURCE_DIR "/resources/scenarios",
                                                 "program", "zh_CN", errors);
        std::vector<std::string> texts{story.headline, story.evidence};
        for (const auto& step : story.steps) {
            texts.push_back(step.text);
        }
        for (const auto& text : texts) {
            EXPECT_THAT(chinese(text), testing::Not(testing::ContainsRegex("[a-z]{2} [a-z]{2}")));
        }
    }

    void broadcast(const std::string& mode, const std::string& text)
    {
        perform(mode, "workload=broadcast " + text);
    }

    /// Each step after its parent: > for a message, x for a lost one, . for none; ? for a guess.
    [[nodiscard]] std::string tree() const
    {
        std::string text;
        for (std::size_t i = 1; i < story.steps.size(); ++i) {
            const auto& step = story.steps[i];
            text += (i > 1 ? ", " : "") + story.steps[step.parent].label
                + ">x."[static_cast<std::size_t>(step.delivery)] + step.label
                + (step.guess ? "?" : "");
        }
        return text;
    }

    [[nodiscard]] const ValueStep& cause() const { return story.steps.at(story.cause.value_or(0)); }
    [[nodiscard]] trace::Kind kindOf(EventId id) const { return (*ended.trace)[id].kind; }

    ProgramRunResult ended;
    ValueTree story;
};

TEST_F(Following, ShowsWhoGotAValueFromWhomAndWhereItStopped)
{
    broadcast("once",
              "nodes=4 topology=line\ncut n2 n3\nrequest broadcast 70 to n1\nuntil kind == drop");
    EXPECT_EQ(tree(), "client>n1, n1>n2, n2xn3, n3.n4");
    EXPECT_EQ(story.headline, "70 is missing on 2 of 4 nodes; it stopped between n2 and n3");
    EXPECT_EQ(kindOf(cause().event), trace::Kind::Drop);
    EXPECT_THAT(story.evidence, testing::EndsWith("tell.values."));
    ASSERT_EQ(ended.verdict.violations.size(), 1U);
    EXPECT_EQ(ended.verdict.violations[0].event, cause().event);
    EXPECT_THAT(ended.verdict.violations[0].text,
                testing::EndsWith("it stopped between n2 and n3"));

    std::vector<trace::Kind> about;
    trace::forEach(*ended.trace, EventId(1), EventId(ended.trace->size()),
                   [&](EventId id, const trace::Event& event) {
                       if (valueAt(*ended.trace, id) == 70) {
                           about.push_back(event.kind);
                       }
                   });
    EXPECT_THAT(about, testing::IsSupersetOf({trace::Kind::Request, trace::Kind::Violation}));
    EXPECT_THAT(followValue(*ended.trace, EventId(ended.trace->size()), 5).error().message,
                testing::StartsWith("no client has sent 5"));
}

TEST_F(Following, NeverBlamesALinkWhoseEndsBothHaveTheValue)
{
    // The first message that is lost goes to n2, which gets the value from n3. Five are lost in
    // all.
    broadcast("once",
              "nodes=4 topology=total\ncut n1 n2\nisolate n4\nrequest broadcast 70 to n1\n"
              "until kind == drop\nuntil kind == drop\nuntil kind == drop\nuntil kind == "
              "drop\nuntil kind == drop");
    EXPECT_THAT(tree(), testing::HasSubstr("n1>n3, n3>n2"));
    EXPECT_EQ(cause().label, "n4");
    EXPECT_THAT(ended.verdict.violations.at(0).text, testing::EndsWith(" and n4"));
}

TEST_F(Following, DoesNotTakeAnotherNumberForTheValue)
{
    // The message with 70 arrives, and its round is 2: the value that was lost before.
    broadcast("once",
              "nodes=2\ncut n1 n2\nrequest broadcast 2 to n1\nuntil kind == drop\nheal\n"
              "request broadcast 70 to n1\nuntil kind == deliver and node == n2");
    EXPECT_EQ(story.lost, std::vector<std::int64_t>{2});
    EXPECT_EQ(tree(), "client>n1, n1xn2");
}

TEST_F(Following, MarksWhatNoMessageShowsAsAGuess)
{
    broadcast("coded", "nodes=2\nrequest broadcast 70 to n1\nuntil kind == deliver and node == n2");
    EXPECT_EQ(tree(), "client>n1, n1>n2?");
    EXPECT_EQ(story.headline, "70 has reached all nodes");
    EXPECT_FALSE(story.cause);
}

TEST_F(Following, NamesANodeThatDoesNotKeepAValue)
{
    broadcast("deaf",
              "nodes=3 topology=line\nrequest broadcast 70 to n1\n"
              "until kind == deliver and node == n3");
    EXPECT_THAT(story.headline, testing::EndsWith("it reached n3, which did not keep it"));
}

TEST_F(Following, NamesANodeToWhichNobodySendsAValue)
{
    broadcast("mute",
              "nodes=3 topology=line\nrequest broadcast 70 to n1\n"
              "until kind == deliver and node == n2");
    EXPECT_THAT(story.headline, testing::EndsWith("no message to n3 shows it"));
    EXPECT_EQ(tree(), "client>n1, n1>n2, n2.n3");
}

TEST_F(Following, NamesTheCrashInWhichAValueWasLost)
{
    broadcast(
        "once",
        "nodes=2\nrequest broadcast 70 to n1\nuntil kind == deliver and node == n2\ncrash n2");
    EXPECT_THAT(story.headline, testing::EndsWith("n2 lost it in a crash"));
    EXPECT_EQ(kindOf(cause().event), trace::Kind::Crash);
}

TEST_F(Following, ALostAdditionLeadsToTheTwoWritesThatCollided)
{
    // The write of n1 waits in the network while n2 reads and writes.
    perform("counter",
            "workload=g-counter nodes=2\nrequest add 5 to n1\nuntil replied\n"
            "rule delay 2s write from n1\nrequest add 1 to n1\n"
            "until kind == send and msg is write\nrequest add 2 to n2");
    EXPECT_EQ(tree(),
              "sum = 5>n2 reads 5, n2 reads 5>n2 writes 7, sum = 5>n1 reads 5, "
              "n1 reads 5>n1 writes 6");
    EXPECT_EQ(cause().text,
              "n1 adds 1 and writes 6. It has not seen the 7 that n2 wrote, so that increment is "
              "lost.");
    EXPECT_EQ(ended.verdict.violations.at(0).event, cause().event);
    EXPECT_THAT(ended.verdict.violations.at(0).text, testing::HasSubstr("two writes collided: n2"));
}

TEST_F(Following, AWrongSumWithoutACollisionLeadsToTheOldRead)
{
    perform("stale",
            "workload=g-counter nodes=5\nrequest add 1 to n1\nuntil replied\n"
            "request add 2 to n1\nuntil replied\nrequest add 4 to n1\nuntil replied");
    EXPECT_THAT(story.headline, testing::StartsWith("The last read is stale; seq-kv gave n"));
    EXPECT_THAT(story.headline, testing::EndsWith("when sum was 7"));
}

TEST(ValueTreePicture, TwentyFiveNodesFitThePanelOfASmallWindow)
{
    for (const std::size_t fan : {2, 3, 5}) {
        ValueTree tree;
        const auto add = [&](const auto& self, std::size_t node, std::size_t parent) -> void {
            const auto place = tree.steps.size();
            tree.steps.push_back(
                {parent, tree.steps[parent].depth + 1, "n" + std::to_string(node)});
            for (auto child = node * fan + 1; child <= node * fan + fan && child < 25; ++child) {
                self(self, child, place);
            }
        };
        tree.steps.push_back({0, 0, "client"});
        add(add, 0, 0);
        const auto drawing = drawValueTree(tree, {640, 240}, render::SvgMeasure());
        EXPECT_LE(drawing.width, 640) << fan;
        EXPECT_LE(drawing.height, 240) << fan;
        std::set<std::size_t> seen;
        for (int x = 0; x < 640; x += 4) {
            for (int y = 0; y < 240; y += 4) {
                if (const auto subject = drawing.hitTest({x * 1.0, y * 1.0});
                    subject.kind == render::HitTarget::Kind::Event) {
                    seen.insert(subject.count);
                }
            }
        }
        EXPECT_EQ(seen.size(), 26U) << fan;
    }
}

} // namespace

} // namespace lightcone::real::programs

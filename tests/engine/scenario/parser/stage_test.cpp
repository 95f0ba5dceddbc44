#include "engine/render/drawing/legend.h"
#include "engine/render/drawing/svg.h"
#include "engine/render/stage.h"
#include "engine/render/timeline/timeline_frame.h"
#include "engine/scenario/parser/plan.h"
#include "engine/scenario/parser/stage_director.h"
#include "engine/session/runner/recording.h"
#include "engine/trace/hash.h"
#include "tests/support/layout_defects.h"

#include <gmock/gmock.h>

/// The lines that say what a lesson's pictures show.
namespace lightcone::scenario::parser {
namespace {

using render::ColorRole;
using render::Gauge;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

constexpr auto stagedCluster = "cluster raft nodes=3 seed=3 preVote=false latency=2ms\n";

/// Raft elects n1 and writes x=1. Each {} takes stage lines.
std::string stagedStory(const std::string& first, const std::string& after = {},
                        const std::string& with = {}, const std::string& last = {})
{
    return stagedCluster
        + render::fillPlaceholders(
               "{}\nrun 10ms\nfire n1 election\nuntil all(leader == n1) within 1s\n"
               "say \"One.\"\n{}\nrequest put x 1\nuntil kind == send and size(msg.entries)"
               " > 0 and anyKey == x within 1s\nsay \"Two.\"\nuntil all(store.x == 1) "
               "within 1s\n{}\nexpect n1.up\nsay \"Three.\"\n{}\n",
               {first, after, with, last});
}

class StagedStory
{
public:
    explicit StagedStory(const std::string& text, StageDirector::Translate translate = {})
        : recording(
              session::recordScenario(preparePlan(parseScenario(text).value()).value()).value())
        , director(recording.trace, std::move(translate))
    {
        trace::forEach(*recording.trace, EventId(1), EventId(recording.trace->size()),
                       [this](EventId id, const trace::Event& event) {
                           if (event.kind == trace::Kind::Say) {
                               texts.push_back(id);
                           }
                       });
    }

    std::vector<Gauge> gaugesAt(std::size_t text, Duration later = {})
    {
        const auto state = recording.states->at(texts.at(text));
        return director.gaugesAt(state, state.now + later);
    }

    std::vector<std::string> drawnAt(std::size_t text)
    {
        const auto state = recording.states->at(texts.at(text));
        render::TopologyOptions options{.width = 940, .height = 690, .now = state.now, .scale = 0};
        options.vocabulary = options.vocabulary.withStaging(director.stagingAt(state.event));
        options.gauges = gaugesAt(text);
        return render::allTexts(render::drawStage(
            recording.trace->about(), state, recording.trace.get(), options, render::SvgMeasure()));
    }

    session::Recording recording;
    StageDirector director;
    std::vector<EventId> texts;
};

std::vector<std::string> gaugeTexts(const std::vector<Gauge>& gauges)
{
    std::vector<std::string> texts;
    std::ranges::transform(gauges, std::back_inserter(texts), &Gauge::text);
    return texts;
}

std::string stageError(const std::string& line)
{
    auto scenario = parseScenario(stagedCluster + line);
    if (!scenario) {
        return scenario.error().text();
    }
    const auto plan = preparePlan(std::move(*scenario));
    return plan ? "fine" : plan.error().text();
}

TEST(StageLines, AreNoEvents)
{
    StagedStory plain(stagedStory(""));
    StagedStory staged(stagedStory("stage nodes", "hide messages", "draw value \"a\"", "erase"));
    EXPECT_EQ(trace::traceHash(*staged.recording.trace), trace::traceHash(*plain.recording.trace));
    EXPECT_TRUE(plain.director.empty());
    EXPECT_EQ(plain.director.stagingAt(plain.texts[0]), nullptr);
}

TEST(StageLines, TakeEffectWithTheTextBelowOrAfterTheTextAbove)
{
    StagedStory story(stagedStory("stage nodes", "hide timers", "stage board", "stage timeline"));
    const auto at = [&](std::size_t text, std::int64_t more = 0) {
        const auto event = static_cast<std::int64_t>(story.texts[text].value) + more;
        return story.director.stagingAt(EventId(static_cast<std::uint64_t>(event)));
    };
    EXPECT_TRUE(story.director.stagingAt({})->hasSinglePicture());
    EXPECT_TRUE(at(0)->shows("timers"));
    EXPECT_FALSE(at(0, 1)->shows("timers"));
    EXPECT_EQ(at(0, 1), at(2, -1)) << "the pointer changes only with the staging";
    EXPECT_TRUE(at(2, -1)->nodesPicture);
    EXPECT_TRUE(at(2)->boardPicture);
    story.director.setFinished(true);
    EXPECT_TRUE(at(2)->timelinePicture);
    EXPECT_TRUE(at(0)->shows("timers")) << "going back restores a step";
}

TEST(StageLines, KeepACountAtTheEndUntilTheRunGoesOn)
{
    const std::string counter = "draw value \"{value}\" events (kind == request) as asked";
    StagedStory story(stagedStory(counter, {}, {}, counter + "\nrun 100ms"));
    story.director.setFinished(true);
    EXPECT_THAT(gaugeTexts(story.gaugesAt(2)), ElementsAre("1"));
    const auto later = story.recording.states->at(EventId(story.recording.trace->size()));
    EXPECT_THAT(gaugeTexts(story.director.gaugesAt(later, later.now)), ElementsAre("0"));
}

TEST(StageLines, HideWhatTheyName)
{
    StagedStory all(stagedStory("stage nodes"));
    EXPECT_THAT(all.drawnAt(1), testing::IsSupersetOf({"n3", "c1", "leader", "term 1"}));
    EXPECT_THAT(all.drawnAt(1), Contains(HasSubstr("AppendEntries")));
    for (const auto& [line, gone] : {std::pair("hide nodes n3", "n3"),
                                     {"hide clients", "c1"},
                                     {"hide roles leader", "leader"},
                                     {"hide fields", "term"},
                                     {"hide messages AppendEntries", "AppendEntries"},
                                     {"hide labels", "AppendEntries"},
                                     {"hide messages put", "put"}}) {
        const auto drawn = StagedStory(stagedStory(std::string("stage nodes\n") + line)).drawnAt(1);
        EXPECT_THAT(drawn, Not(Contains(HasSubstr(gone)))) << line;
        EXPECT_THAT(drawn, Contains("follower")) << line;
    }
    StagedStory back(stagedStory("stage nodes\nhide messages\nshow messages AppendEntries"));
    EXPECT_EQ(back.drawnAt(1), all.drawnAt(1));
    StagedStory reset(stagedStory("stage nodes\nhide roles", "stage everything"));
    EXPECT_EQ(reset.drawnAt(1), StagedStory(stagedStory("")).drawnAt(1));
}

TEST(StageLines, RenameFixedRolesAndTypesThatOnlyRefuse)
{
    const auto refusedTransfer = [](const std::string& stage) {
        return "cluster two_phase_commit participants=2 data=\"p1: a=1; p2: b=1\"\nstage nodes\n"
            + stage + "\nrun 10ms\nrequest transfer a b 5\n"
            + "until kind == send and msg is VoteNo within 1s\nsay \"No.\"\n";
    };
    StagedStory renamed(
        refusedTransfer("rename role participant \"bank\"\nrename message VoteNo \"never\""));
    EXPECT_THAT(renamed.drawnAt(0), testing::IsSupersetOf({"bank", "coordinator", "never"}));
    EXPECT_THAT(renamed.drawnAt(0), Not(Contains("participant")));
    const auto& about = renamed.recording.trace->about();
    EXPECT_EQ(render::roleLabel(about, {.node = about.members.back().id},
                                render::Vocabulary().withStaging(renamed.director.stagingAt({}))),
              "bank");
    EXPECT_THAT(StagedStory(refusedTransfer("hide roles participant")).drawnAt(0),
                testing::AllOf(Contains("coordinator"), Not(Contains("participant"))));
}

TEST(StageLines, RenameAndTranslate)
{
    const auto text = stagedStory(R"(stage nodes
hide roles
rename node n* "server {}"
rename role leader "boss"
rename field term "round"
rename word "waits for {}" "needs {}"
rename message AppendEntries "take {entries} in {term}")");
    EXPECT_THAT(
        StagedStory(text).drawnAt(1),
        testing::IsSupersetOf({"server 2", "boss", "round 1", "take x=1 in 1", "needs server 1"}));
    StagedStory german(text, [](const std::string& english) {
        return english == "server {}"    ? "Rechner {}"
            : english == "take {} in {}" ? "{2} nimm {1}"
                                         : english;
    });
    EXPECT_THAT(german.drawnAt(1), testing::IsSupersetOf({"Rechner 2", "1 nimm x=1"}));
    EXPECT_THAT(stageTexts(parseScenario(text).value()),
                ElementsAre("server {}", "boss", "round", "needs {}", "take {} in {}"));
    const auto words = render::Vocabulary().withStaging(german.director.stagingAt({}));
    EXPECT_EQ(words.translate("n1 follows n2, not n21"), "Rechner 1 follows Rechner 2, not n21");
}

TEST(StageLines, RenameAWordOnlyOnce)
{
    StagedStory story(stagedStory(R"(rename word "copy {}" "copy of {}")"));
    const auto words = render::Vocabulary().withStaging(story.director.stagingAt({}));
    EXPECT_EQ(words.translate(words.translate("copy x=1")), "copy of x=1");
}

TEST(StageLines, RenameAWordUntilItIsRestored)
{
    StagedStory story(stagedStory(R"(rename word "{} is unresponsive" "{} is away")",
                                  R"(rename word "{} is unresponsive")"));
    const auto drawnAt = [&](EventId event) {
        return render::Vocabulary()
            .withStaging(story.director.stagingAt(event))
            .translate("n2 is unresponsive");
    };
    EXPECT_EQ(drawnAt(story.texts.front()), "n2 is away");
    EXPECT_EQ(drawnAt(story.texts.back()), "n2 is unresponsive");
}

TEST(StageLines, KeepHiddenTermsOutOfTheLegend)
{
    StagedStory story(stagedStory("hide roles\nhide fields\nhide timers heartbeats"));
    const auto legendWith = [&](const render::StagingPtr& staging) {
        std::string all;
        for (const auto& entry :
             render::legendEntries(story.recording.trace->about(),
                                   {.terms = render::Vocabulary().withStaging(staging)})) {
            all += entry.text + "\n";
        }
        return all;
    };
    for (const auto* term : {"leader", "term", "timer", "heartbeat"}) {
        EXPECT_THAT(legendWith(nullptr), HasSubstr(term));
        EXPECT_THAT(legendWith(story.director.stagingAt({})), Not(HasSubstr(term)));
    }
}

TEST(StageGauges, ShowValuesOnTheNodesThatHaveThem)
{
    StagedStory story(stagedStory(R"(stage nodes
draw value "x = {store.x}" on all as data
draw value "led by {leader}" on follower as data
draw value "sum {sum(store.x)}" bad (sum(store.x) != 3))"));
    EXPECT_THAT(gaugeTexts(story.gaugesAt(0)), ElementsAre("led by n1", "led by n1", "sum 0"));
    EXPECT_EQ(story.gaugesAt(0).back().color, ColorRole::Bad);
    EXPECT_THAT(gaugeTexts(story.gaugesAt(2)), ElementsAre("x = 1", "x = 1", "x = 1", "sum 3"));
    EXPECT_EQ(story.gaugesAt(2).back().color, ColorRole::Calm);
    EXPECT_THAT(story.drawnAt(2), testing::IsSupersetOf({"x = 1", "x = 1", "x = 1", "sum 3"}));
    EXPECT_EQ(story.director.stagingAt({})->gaugesOnCards, 1U);
}

TEST(StageGauges, CountAndRunOut)
{
    StagedStory story(stagedStory(
        R"(draw tally "{value} of {of}" value (count(store.x == 1)) of 3 needs 2
draw bar "{value} left" value (100ms - now) of 100ms)",
        R"(draw value "{value} asked" events (kind == request)
draw value "{value} ago" since (kind == request))"));
    const auto before = story.gaugesAt(0);
    EXPECT_EQ(before[0].text, "0 of 3");
    EXPECT_EQ(before[0].color, ColorRole::Calm);
    EXPECT_DOUBLE_EQ(story.gaugesAt(0, std::chrono::milliseconds(10))[1].value,
                     before[1].value - 1e7);
    EXPECT_EQ(story.gaugesAt(0, std::chrono::seconds(1))[1].text, "0 ms left");
    EXPECT_EQ(story.gaugesAt(2)[0].color, ColorRole::Good);
    EXPECT_EQ(story.gaugesAt(1)[2].text, "1 asked");
    EXPECT_EQ(story.gaugesAt(1)[3].text, "2 ms ago");
}

TEST(StageGauges, AGroupHasOneTagAndNeedsNoRoomOnCards)
{
    StagedStory story(stagedStory("stage nodes\ndraw group \"followers\" on follower"));
    EXPECT_THAT(gaugeTexts(story.gaugesAt(0)), ElementsAre("followers", "followers"));
    EXPECT_THAT(story.drawnAt(0), Contains("followers").Times(1));
    EXPECT_EQ(story.director.stagingAt({})->gaugesOnCards, 0U);
}

TEST(StageGauges, StandBelowAPictureWithoutNodes)
{
    StagedStory story(stagedStory("stage nodes\ndraw mark \"leads\" on leader as mark",
                                  "stage board", "erase mark"));
    EXPECT_THAT(story.drawnAt(0), Contains("leads"));
    EXPECT_THAT(story.drawnAt(1), Contains("n1: leads"));
    EXPECT_THAT(story.gaugesAt(2), IsEmpty());
}

TEST(StageLines, NameTheirMistakes)
{
    for (const auto& [line, error] : {
             std::pair("stage node",
                       "line 2, column 7: 'node' is not a picture: did you mean 'nodes'?"),
             {"stage board=ballots", "line 2, column 13: 'ballots' is not a board of this run"},
             {"hide timer", "did you mean 'timers'?"},
             {"hide messages Votes",
              "line 2, column 15: 'Votes' is not a message: did you mean 'Vote'?"},
             {"hide fields trem", "did you mean 'term'?"},
             {"hide nodes", "expected the names of nodes"},
             {"hide nodes m1", "unknown node 'm1'"},
             {"hide nodes n7", "fine"},
             {"rename role boss \"a\"", "'boss' is not a role"},
             {"rename message Vote \"{grnted}\"", "no message has a field 'grnted'"},
             {"draw value \"{n1.term\"", "line 2, column 13: expected a '}'"},
             {"draw value \"{n1.trem}\"", "trem"},
             {"draw tally \"a\" value 1", "needs 'of'"},
             {"draw value \"a\" bad (max(term))", "expected a comparison"},
             {"draw value \"a\" on n1 on n2", "'on' appears twice"},
             {"draw value \"a\" on c1", "only have a mark"},
             {"erase votes", "'votes' is not the name of a drawn item"},
             {"at 1s hide roles", "without 'at'"},
         }) {
        EXPECT_THAT(stageError(line), HasSubstr(error)) << line;
    }
}

TEST(StageLines, ShowTheClusterAsSeenByOneNodeUntilTheyHideIt)
{
    StagedStory story(stagedStory("rename node n* \"server {}\"\nshow as-seen-by n2",
                                  "show as-seen-by c1", "hide as-seen-by"));
    const auto seenBy = [](StagedStory& staged, std::size_t text) {
        return staged.director.stagingAt(staged.texts.at(text))->seenBy;
    };
    EXPECT_EQ(seenBy(story, 0), "n2") << "the original name";
    EXPECT_EQ(seenBy(story, 1), "c1");
    EXPECT_EQ(seenBy(story, 2), "");
    StagedStory reset(stagedStory("show as-seen-by n1", "stage everything", "show as-seen-by n7"));
    EXPECT_EQ(seenBy(reset, 1), "");
    EXPECT_EQ(seenBy(reset, 2), "") << "a control may have removed the node";

    EXPECT_THAT(stageError("show as-seen-by"), HasSubstr("6: expected the name of one node"));
    EXPECT_THAT(stageError("show as-seen-by n*"), HasSubstr("17: expected the name of one node"));
    EXPECT_THAT(stageError("show as-seen-by leader"), HasSubstr("unknown node 'leader'"));
    EXPECT_THAT(stageError("show as-seen-by n1 n2"), HasSubstr("end of the line, found 'n2'"));
    EXPECT_THAT(stageError("hide as-seen-by n1"), HasSubstr("end of the line, found 'n1'"));
    EXPECT_THAT(stageError("show as-seen-bx n1"), HasSubstr("as-seen-by"));
}

} // namespace
} // namespace lightcone::scenario::parser

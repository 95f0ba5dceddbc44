#include "engine/render/algorithm/step_facts.h"
#include "engine/render/diagram/step_labels.h"
#include "engine/trace/formats/about_block.h"
#include "engine/trace/marks.h"
#include "tests/engine/render/free_run.h"

#include <gmock/gmock.h>

namespace lightcone::render {
namespace {

using node::Decision;
using node::Rank;
using testing::ElementsAre;

/// n1 leads, and replaces the entries a=1 to d=4 that only n3 has.
class RepairedLog : public testing::Test
{
protected:
    /// Fills a template for the step in which n3 discards its entries.
    [[nodiscard]] std::string filled(const std::string& pattern, bool hasStates = true) const
    {
        const auto step = run.trace->marks().rules().nthStepOf("dropsConflict", 0);
        const std::array marks{node::RuleValue(3), node::RuleValue(NodeId(2))};
        auto bound = bindTemplate(pattern, *run.trace, step, marks, {});
        if (hasStates && bound.lacksStates) {
            const std::array steps{StepFields{step, fieldsReadBy(pattern, run.trace->about())}};
            visitStepStates(*run.trace, *run.recording.states, steps,
                            [&](std::size_t, StepStates states) {
                                bound = bindTemplate(pattern, *run.trace, step, marks, states);
                            });
        }
        return proseOf(bound, run.trace->about(), {});
    }

    FreeRun run{
        R"(cluster raft nodes=3 clients=5 preVote=false checkQuorum=false clientTimeout=9s clientPatience=9s
request campaign from c5 to n3
run 100ms
isolate n3
request put a 1 from c1 to n3
run 20ms
request put b 2 from c2 to n3
run 20ms
request put c 3 from c3 to n3
run 20ms
request put d 4 from c4 to n3
run 20ms
request campaign from c5 to n1
run 100ms
heal
run 200ms
)"};
};

TEST_F(RepairedLog, TemplatesReadTheLogsChanges)
{
    EXPECT_EQ(filled("{discarded}"), "a=1, b=2 and 2 more");
    EXPECT_EQ(filled("{discarded.size}: {discarded.from}-{discarded.to}"), "4: 2-5");
    EXPECT_EQ(filled("{discarded.0.term} {discarded.last}"), "1 d=4");
    EXPECT_EQ(filled("{discarded.term}"), "1 and 3 more");
    EXPECT_EQ(filled("{appended.term} {message.entries.term}"), "2 2");
}

TEST_F(RepairedLog, TemplatesIndexLogsByTheirOwnIndexes)
{
    EXPECT_EQ(filled("{before.log[1]}"), "b=2");
    EXPECT_EQ(filled("{before.log[message.prevLogIndex].term} {after.log[1]}"), "1 ?");
    EXPECT_EQ(filled("{node} {from} {2} {sent.success}"), "n3 n1 n2 true");
}

TEST_F(RepairedLog, TheFirstAlternativeThatFitsIsUsed)
{
    EXPECT_EQ(filled("{after.log[1]} | {?3}a | {?discarded.size=1|2}b | {?1=3}{?!3}c | d"), "c");
    EXPECT_EQ(filled("{?from=[2]}same | {?from!=[2]}other | unknown"), "other");
    EXPECT_EQ(filled("{?!discarded}nothing | {discarded.0} | unknown"), "a=1");
    EXPECT_EQ(filled("{?!discarded}nothing | {discarded.0} | unknown", false), "unknown");
}

TEST_F(RepairedLog, AMalformedTemplateHasUnknownValues)
{
    for (const auto* pattern : {"{before.log[}", "{before.log[[[[[[1]]]]]]}", "{.}", "{]}", "{=}",
                                "{step[1]}", "{message..}", "{before.log[from]}"}) {
        EXPECT_EQ(filled(pattern), "?") << pattern;
    }
}

TEST_F(RepairedLog, TheBoxNamesTheLossAlsoUnderLoad)
{
    const std::array steps{run.trace->marks().rules().nthStepOf("dropsConflict", 0)};
    LogChangeCache changes;
    changes.read(*run.trace, *run.recording.states, steps);
    const auto label = labelOfStep(*run.trace, steps[0], {.changes = &changes}, {});
    ASSERT_EQ(label.texts.size(), 2U) << "n3 also steps down, but the loss comes first";
    EXPECT_THAT(label.texts[0].text, testing::ContainsRegex("a=1.*no-op"));
    EXPECT_EQ(label.color, ColorRole::Bad);
    EXPECT_FALSE(labelOfStep(*run.trace, steps[0], {.isBackground = true}, {}).texts.empty());
}

/// A trace of timer steps that mark the given rules, each with the value of its position.
class RankedSteps : public testing::Test
{
protected:
    RankedSteps()
    {
        const auto rule = [](const char* name, Rank rank, Decision decision = Decision::Usual) {
            return node::RuleCard{.name = name,
                                  .text = name,
                                  .purpose = "",
                                  .source = "",
                                  .told = std::string(name) + " {1}. More.",
                                  .rank = rank,
                                  .decision = decision};
        };
        about.members = {{.id = NodeId(1), .name = "n1", .role = ""}};
        about.card.pictures.algorithm = {
            {"open",
             {rule("ticks", Rank::Routine), rule("votes", Rank::Notable),
              rule("stores", Rank::Notable), rule("commits", Rank::Decisive),
              rule("ends", Rank::Decisive), rule("leads", Rank::Decisive, Decision::Unusual),
              rule("drops", Rank::Decisive, Decision::Loss)}},
            {"folded", {rule("tidies", Rank::Decisive)}, "", true}};
    }

    [[nodiscard]] std::string titleOf(const std::vector<std::vector<const char*>>& steps) const
    {
        trace::Trace trace(about);
        int position = 0;
        for (const auto& rules : steps) {
            const EventId step(trace.size() + 1);
            trace.record(step, {.node = NodeId(1), .kind = trace::Kind::Timer});
            for (const auto* name : rules) {
                const std::array values{node::RuleValue(++position)};
                trace.marks().forStep(step).addRule(name, values);
            }
        }
        return titleOfFacts(trace, nullptr,
                            mainFactsBetween(trace, EventId(1), EventId(trace.size()), {}), {});
    }

    trace::RunInfo about;
};

TEST_F(RankedSteps, TheHighestRuleNamesAStep)
{
    EXPECT_EQ(titleOf({{"votes", "commits", "ticks"}}), "commits 2");
    EXPECT_EQ(titleOf({{"votes", "stores", "stores", "ticks"}}), "stores 2");
    EXPECT_EQ(titleOf({{"ticks", "tidies"}}), "ticks 1");
    EXPECT_EQ(titleOf({{"tidies"}}), "tidies 1");
}

TEST_F(RankedSteps, DecisiveFactsAreAllNamedWithALossFirst)
{
    EXPECT_EQ(titleOf({{"commits", "drops"}}), "drops 2. commits 1");
    EXPECT_EQ(titleOf({{"commits", "commits"}}), "commits 1. commits 2");
    EXPECT_EQ(titleOf({{"commits", "commits", "commits"}}), "commits 1 (and 2 similar)");
    EXPECT_EQ(titleOf({{"commits", "ends", "leads", "drops"}}), "drops 4. commits 1. leads 3");
}

TEST_F(RankedSteps, TheHighestAndEarliestStepNamesAChoice)
{
    EXPECT_EQ(titleOf({{"votes"}, {"leads"}, {"ticks"}}), "leads 2");
    EXPECT_EQ(titleOf({{"ticks"}, {"votes"}, {"stores"}, {"votes"}}), "votes 2 (and 1 similar)");
}

TEST_F(RankedSteps, AFileKeepsRanksAndCaptions)
{
    about.card.pictures.rounds = {{.name = "r",
                                   .request = "R",
                                   .number = "n",
                                   .title = "t",
                                   .tally = "",
                                   .needs = "a",
                                   .won = "b"}};
    describe::ShapeTable shapes;
    const auto read =
        trace::formats::decodeAbout(trace::formats::encodeAbout(about, shapes)).value().about;
    const auto ranksOf = [](const trace::RunInfo& run) {
        std::vector<std::pair<Rank, Decision>> ranks;
        for (const auto& rule : run.card.pictures.algorithm.at(0).rules) {
            ranks.emplace_back(rule.rank, rule.decision);
        }
        return ranks;
    };
    EXPECT_EQ(ranksOf(read), ranksOf(about));
    const auto& round = read.card.pictures.rounds.at(0);
    EXPECT_THAT((std::array{round.needs, round.won}), ElementsAre("a", "b"));
}

} // namespace
} // namespace lightcone::render

#include "engine/core/dice.h"
#include "engine/scenario/parser/plan.h"
#include "engine/scenario/parser/reading/typing.h"
#include "engine/scenario/parser/respelling.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::scenario::parser {
namespace {

const std::vector<std::string> typingSamples{"at 1 s crash leader for 2s # größer",
                                             "at #12 +3ms partition n1,n2 | n3",
                                             "request put x 1 to n2",
                                             "load loop=open rate=5/s distribution=uniform",
                                             "link n1->n2 # one\n  latency=5ms for 1 s",
                                             "rule drop AppendEntries from follower",
                                             "until count(role == leader) == 1 within 2s",
                                             "expect always n1.commitIndex < 9",
                                             "fire n1 election",
                                             "say “a \\\" b” about candidate",
                                             "  electionTimeoutHigh=2s clients=3",
                                             "until kind == send and msg is RequestVote"};

Result<PlanPtr> raftPlanWith(const std::string& line)
{
    const auto parsed = parseScenario("cluster raft\n" + line);
    return parsed ? preparePlan(*parsed) : parsed.error();
}

TEST(Typing, TokensHaveTheKindOfTheirPlace)
{
    using enum Token::Kind;
    bool inText = false;
    const auto kindsOf = [&](std::string_view line) {
        std::vector<Token::Kind> kinds;
        std::ranges::transform(tokensOf(line, inText), std::back_inserter(kinds), &Token::kind);
        return kinds;
    };
    EXPECT_THAT(kindsOf("at #3 crash stop for 1s # run"),
                testing::ElementsAre(Keyword, Number, Act, Word, Keyword, Number, Comment));
    EXPECT_THAT(kindsOf("say \"a # \\\" b"), testing::ElementsAre(Keyword, Text));
    EXPECT_THAT(kindsOf("  crash\" about n1"), testing::ElementsAre(Text, Word, Word));
}

TEST(Typing, CompletesFromTheTablesOfTheEngine)
{
    const auto plan = raftPlanWith("").value();
    for (const auto& [text, word] : std::vector<std::pair<std::string, std::string>>{
             {"two", "two_phase_commit"},
             {"load_balancer algo", "algorithm="},
             {"load_balancer\n  algorithm=rou", "roundRobin"},
             {"raft\nat 1s cr", "crash"},
             {"raft\ncrash lead", "leader"},
             {"raft\ncrash n1 f", "for"},
             {"raft\nload ra", "rate="},
             {"raft\nlet old = n1\npause o", "old"},
             {"raft\nrequest ge", "get"},
             {"raft\ndisk n1 sl", "slow="},
             {"raft\nuntil n1.commitI", "commitIndex"}}) {
        EXPECT_THAT(completionsAfter("cluster " + text, plan->about).candidates,
                    testing::ElementsAre(word))
            << text;
    }
    for (const auto* text : {"cluster raft\n# cr", "cluster raft\nsay \"le"}) {
        EXPECT_THAT(completionsAfter(text, plan->about).candidates, testing::IsEmpty());
    }
}

TEST(Typing, AnyLineCanBeCompletedAndRespelled)
{
    const auto plan = raftPlanWith("").value();
    Dice dice(1);
    for (int round = 0; round < 3000; ++round) {
        auto text = typingSamples[dice.below(typingSamples.size())];
        const auto& other = typingSamples[dice.below(typingSamples.size())];
        const auto at = dice.below(text.size());
        text.erase(at, dice.below(3));
        text.insert(at, other.substr(dice.below(other.size()), 2));
        EXPECT_TRUE(text.ends_with(completionsAfter("cluster raft\n" + text, plan->about).prefix));
        if (auto line = parseLine(text)) {
            line->when = LineTiming{LineTiming::Kind::At, Duration(7)};
            EXPECT_EQ(parseLine(rewriteStatement(text + "\n", *line)).value(), *line) << text;
            EXPECT_TRUE(
                faults::actions::splitLogicalLines(commentsOf(text + "\n")).value().lines.empty())
                << text;
        }
    }
}

/// Each letter of each sample is left out once.
TEST(Typing, EachSuggestionForATypoIsUnderstood)
{
    int suggestions = 0;
    for (const auto& sample : typingSamples) {
        ASSERT_TRUE(raftPlanWith(sample)) << sample;
        for (std::size_t i = 0; i < sample.size(); ++i) {
            auto text = std::string(sample).erase(i, 1);
            const auto plan = raftPlanWith(text);
            const auto message = plan ? "" : plan.error().message;
            const auto hint = message.find("id you mean '");
            if (hint == std::string::npos || sample[i] < 'a' || sample[i] > 'z') {
                continue;
            }
            const auto meant = message.substr(hint + 13, message.find("'?", hint) - hint - 13);
            const auto begin = sample.find_last_of(" =().,>", i) + 1;
            text = std::string(sample).replace(begin, sample.find_first_of(" =().,-", i) - begin,
                                               meant);
            EXPECT_TRUE(raftPlanWith(text)) << text << ": " << message;
            ++suggestions;
        }
    }
    EXPECT_GT(suggestions, 100);
    EXPECT_THAT(preparePlan(parseScenario("cluster partitioning shards=4").value()).error().message,
                testing::HasSubstr("expected one of: strategy, nodes"));
}

} // namespace
} // namespace lightcone::scenario::parser

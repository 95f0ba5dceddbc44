#include "engine/faults/actions/ledger.h"
#include "engine/faults/actions/stored_act.h"
#include "engine/faults/actions/verbs.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::faults::actions {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

/// A ledger for n1 to n4 and c1, in the regions eu {n1 n2} and us {n3 n4 c1}. Line k is event k.
struct LedgerOfLines
{
    explicit LedgerOfLines(const std::vector<std::string>& lines)
    {
        for (const auto& line : lines) {
            apply(line);
        }
    }

    static trace::RunInfo about()
    {
        trace::RunInfo info;
        for (std::uint32_t number = 1; number <= 4; ++number) {
            info.members.push_back({NodeId(number), "n" + std::to_string(number), {}});
        }
        info.clients = {"c1"};
        info.regions = {{"eu", {NodeId(1), NodeId(2)}},
                        {"us", {NodeId(3), NodeId(4), clientId(1)}}};
        return info;
    }

    /// Returns the lines that started the faults which the line ends.
    std::vector<std::string> apply(const std::string& line)
    {
        acts.push_back(parseAct(line).value());
        std::vector<std::string> ended;
        for (const auto start : ledger.apply(acts.back(), EventId(acts.size()))) {
            ended.push_back(toText(acts[start.value - 1]));
        }
        return ended;
    }

    [[nodiscard]] std::string endingOf(std::uint64_t line) const
    {
        const auto act = ledger.endingOf(acts[line - 1], EventId(line));
        return act ? toText(*act) : "nothing";
    }

    FaultLedger ledger{about()};
    std::vector<Act> acts;
};

TEST(FaultLedger, EndsAFaultWhenAllItsResourcesAreRepaired)
{
    LedgerOfLines run({"isolate n1", "cut n1 -> n2", "clock n1 skew=+1s drift=2", "crash eu"});
    EXPECT_THAT(run.apply("heal n2"), ElementsAre("cut n1 -> n2"));
    EXPECT_THAT(run.apply("heal eu"), ElementsAre("isolate n1"));
    EXPECT_THAT(run.apply("clock n1 drift=1"), IsEmpty());
    EXPECT_THAT(run.apply("clock n1 skew=+0s"), ElementsAre("clock n1 skew=+1s drift=2"));
    EXPECT_THAT(run.apply("restart n1"), IsEmpty());
    EXPECT_THAT(run.apply("restart n2"), ElementsAre("crash eu"));
    EXPECT_THAT(run.ledger.active(), IsEmpty());
}

TEST(FaultLedger, KnowsWhatOtherActionsEnd)
{
    for (const auto& [fault, action] : std::vector<std::pair<std::string, std::string>>{
             {"link n1 n2 loss=5%", "network reset"},
             {"link n1 loss=5%", "link n1 reset"},
             {"link c1 n1 loss=5%", "link n1 reset"},
             {"cut n1 n2", "partition {n1 n2}"},
             {"cut n1 n2", "end cut n2 n1"},
             {"network loss=0.3", "end network loss=30%"},
             {"pause n1", "crash eu"},
             {"disk n1 full", "disk n1 replace"},
             {"rule drop any", "unrule 1"},
             {"rule drop any as a", "unrule"}}) {
        EXPECT_THAT(LedgerOfLines({fault}).apply(action), ElementsAre(fault)) << action;
    }
    EXPECT_THAT(LedgerOfLines({"network loss=5%"}).apply("link n1 reset"), IsEmpty());
    EXPECT_THAT(LedgerOfLines({"cut n1 n2"}).apply("heal leader"), IsEmpty());
}

TEST(FaultLedger, ChoosesThePlainInverseUnlessItAffectsAnotherFault)
{
    EXPECT_EQ(LedgerOfLines({"isolate n1", "cut n2 n3"}).endingOf(1), "heal n1");
    EXPECT_EQ(LedgerOfLines({"isolate n1", "cut n1 c1"}).endingOf(1), "end isolate n1");
    EXPECT_EQ(LedgerOfLines({"isolate n1", "isolate n1"}).endingOf(2), "end isolate n1 number 2");
    EXPECT_EQ(LedgerOfLines({"isolate n1", "heal"}).endingOf(1), "heal n1");
    EXPECT_EQ(LedgerOfLines({"isolate n1", "heal", "isolate n1"}).endingOf(1), "nothing");
}

TEST(ScriptedActs, IgnoreDurationsAndRepetitions)
{
    const std::string text = "cluster raft\nat 1 s cut n1->n2 for 300ms every 1s times 12\n"
                             "crash n1 for 1s\nat #5 crash n2\nclose n1 every 0s times 2\n";
    EXPECT_THAT(scriptedActsOf(text),
                ElementsAre(parseAct("cut n1 -> n2").value(), parseAct("crash n1").value()));
    const auto repeated = repeatedActsOf(text);
    ASSERT_EQ(repeated.size(), 1U);
    EXPECT_EQ(toText(repeated[0].act), "cut n1 -> n2");
    EXPECT_EQ(toText(repeated[0].repetition), "every 1s times 12");
}

TEST(VerbTable, SaysWhyADriverRefusesAnAction)
{
    const auto why = [](const char* line, Driver driver) {
        const auto* reason = whyUnsupported(parseAct(line).value(), driver);
        return std::string(reason != nullptr ? reason : "supported");
    };
    for (const auto driver : {Driver::RealNodes, Driver::Programs, Driver::Systems}) {
        EXPECT_EQ(why("cpu n1 ok", driver), "only a simulation can slow down a CPU");
        EXPECT_EQ(why("link n1 latency=5ms", driver), "supported");
    }
    EXPECT_EQ(why("end cpu n1 slow=1ms", Driver::Systems), "only a simulation can slow down a CPU");
    EXPECT_EQ(why("end cut n1 n2", Driver::Programs), "supported");
    EXPECT_THAT(why("end cut n1 n2", Driver::RealNodes), testing::HasSubstr("expected its repair"));
    EXPECT_EQ(why("disk n1 full", Driver::RealNodes), "supported");
    EXPECT_NE(why("disk n1 save", Driver::Programs), "supported");
}

} // namespace
} // namespace lightcone::faults::actions

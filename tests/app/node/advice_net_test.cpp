#include "engine/real/cluster/storage/log_format.h"
#include "tests/app/node/bad_day.h"
#include "tests/support/sample.h"

#include <gmock/gmock.h>

/// Follows the advice of `status`, `inspect` and the log, and looks for each acknowledged write.
namespace lightcone::node_program {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

class FollowedAdvice : public BadDay
{
protected:
    /// Returns the text between `from` and `to`.
    static std::string clauseOf(const std::string& text, const std::string& from,
                                const std::string& to = "\n")
    {
        const auto begin = text.find(from);
        EXPECT_NE(begin, text.npos) << from << " is not in " << text;
        const auto rest = begin == text.npos ? "" : text.substr(begin + from.size());
        return rest.substr(0, rest.find(to));
    }

    /// Waits until the node is refused. Its log and `inspect` must then agree.
    std::string adviceOnRefused(std::uint32_t node)
    {
        EXPECT_EQ(exitStatusOf(node), 2);
        auto advice = clauseOf(succeed(commandFor("inspect", node)), "  advice   ");
        EXPECT_THAT(nodes->node(node).output(), HasSubstr(advice));
        EXPECT_THAT(type(commandFor("", node)).output, HasSubstr(advice));
        return advice;
    }

    /// Runs the clause's commands on a stopped node, and starts the node. A snapshot of "both
    /// sides" includes n2.
    void obey(const std::string& clause, std::uint32_t node)
    {
        const std::regex command(R"('lightcone-node (\w+)')");
        for (std::sregex_iterator each(clause.begin(), clause.end(), command), end; each != end;
             ++each) {
            if ((*each)[1] == "snapshot") {
                saveKeys(node);
                saveKeys(clause.find("both sides") != clause.npos ? 2 : node);
            } else if ((*each)[1] == "replace") {
                replace(node);
            } else {
                succeed(commandFor((*each)[1], node));
            }
        }
        nodes->start(node);
    }

    void saveKeys(std::uint32_t node)
    {
        succeed(commandFor("snapshot -o keys", node));
        savedKeys.merge(
            real::cluster::decodeSnapshot(testing::contentsOf(at("keys"))).value().entries);
    }

    /// Recovers from n1, and follows the advice that n1 then gives.
    void obeyAndRebuild(const std::string& clause)
    {
        killAll();
        obey(clause, 1);
        untilStatus("starts again from its data");
        const auto next = clauseOf(status().output, "starts again from its data");
        for (std::uint32_t node = 2; node <= nodes->addresses.size(); ++node) {
            obey(next, node);
        }
        untilHealthy();
    }

    /// Copies all data directories, and then writes `paid`.
    void backUpAndPay()
    {
        killAll();
        for (std::uint32_t node = 1; node <= nodes->addresses.size(); ++node) {
            std::filesystem::copy(dataOf(node), dataOf(node) + ".copy");
        }
        nodes->startAll();
        untilHealthy();
        ask("put paid yes");
        untilLevel();
    }

    /// Stops all nodes, and starts all but n1 on their copies.
    void writeAnotherHistory()
    {
        killAll();
        for (std::uint32_t node = 2; node <= nodes->addresses.size(); ++node) {
            putBack(node);
            nodes->start(node);
        }
        ask("put later yes");
    }

    void expectPaid() { EXPECT_THAT(ask("get paid"), HasSubstr("value yes")); }

    std::map<std::string, std::string> savedKeys;
};

class FollowedAdviceOnALog : public FollowedAdvice,
                             public ::testing::WithParamInterface<std::string>
{
protected:
    void beginAndPay()
    {
        beginWithData("--protocol " + GetParam());
        backUpAndPay();
    }
};

INSTANTIATE_TEST_SUITE_P(All, FollowedAdviceOnALog,
                         ::testing::ValuesIn(test::sampleOf({"raft", "paxos", "replication"})),
                         [](const auto& each) { return each.param; });

TEST_P(FollowedAdviceOnALog, KeepsTheWritesOfBothHistories)
{
    beginAndPay();
    writeAnotherHistory();
    nodes->start(1);
    untilStatus("it refuses n2.*two histories.*lightcone-node inspect");
    EXPECT_THAT(status().output + nodes->node(1).output(), Not(HasSubstr("replace")));
    obeyAndRebuild(clauseOf(adviceOnRefused(2), "otherwise"));
    expectPaid();
    EXPECT_EQ(savedKeys["later"], "yes");
}

TEST_P(FollowedAdviceOnALog, ReplacesAnOlderCopyWhileTheOthersServe)
{
    beginAndPay();
    nodes->kill(2);
    putBack(2);
    nodes->start(2);
    obey(clauseOf(adviceOnRefused(2), "if the other members serve", ";"), 2);
    untilHealthy();
    expectPaid();
}

TEST_P(FollowedAdviceOnALog, KeepsOlderCopiesWhileNobodyServes)
{
    beginAndPay();
    killAll();
    nodes->start(1);
    std::string advice;
    for (const auto node : {2U, 3U}) {
        putBack(node);
        nodes->start(node);
        advice = clauseOf(adviceOnRefused(node), "otherwise");
    }
    obey(advice, 2);
    obey(advice, 3);
    if (nodes->addresses.size() == 4) {
        nodes->start(4);
    }
    untilHealthy();
    expectPaid();
}

TEST_P(FollowedAdviceOnALog, RecoversFromTheLastMemberWithData)
{
    beginAndPay();
    killAll();
    for (std::uint32_t node = 2; node <= nodes->addresses.size(); ++node) {
        replace(node);
    }
    nodes->startAll();
    untilStatus("if that data is lost");
    obeyAndRebuild(clauseOf(status().output, "if that data is lost"));
    expectPaid();
}

TEST_F(FollowedAdvice, KeepsTheWritesOfMembersThatIgnoreEachOther)
{
    beginWithData("");
    nodes->kill(2);
    nodes->kill(3);
    std::filesystem::copy(dataOf(3), dataOf(3) + ".copy");
    nodes->start(3);
    ask("put paid yes");
    killAll();
    putBack(3);
    nodes->start(2);
    nodes->start(3);
    ask("put later yes");
    nodes->kill(3);
    nodes->start(1);
    untilStatus("it ignores n2");
    obeyAndRebuild(clauseOf(status().output, "it ignores n2"));
    expectPaid();
    EXPECT_EQ(savedKeys["later"], "yes");
}

TEST_F(FollowedAdvice, SavesTheKeysOfAMemberThatReturnsAfterARecovery)
{
    beginWithData("");
    backUpAndPay();
    killAll();
    putBack(1);
    succeed(commandFor("recover", 1));
    replace(3);
    nodes->start(1);
    nodes->start(3);
    ask("put later yes");
    nodes->start(2);
    obey(clauseOf(adviceOnRefused(2), "if the other members serve", ";"), 2);
    untilHealthy();
    EXPECT_THAT(ask("get later"), HasSubstr("value yes"));
    EXPECT_EQ(savedKeys["paid"], "yes");
}

TEST_F(FollowedAdvice, NeverReplacesTheOnlyCopyOfAShard)
{
    begin("--protocol partitioning --set routers=1", 1);
    nodes->startAll();
    ask("put paid yes");
    backUp(3);
    ask("put later yes");
    nodes->kill(3);
    std::filesystem::rename(dataOf(3), dataOf(3) + ".current");
    EXPECT_THAT(type(commandFor("inspect", 3)).output, Not(HasSubstr("replace")));
    putBack(3);
    nodes->start(3);
    EXPECT_THAT(adviceOnRefused(3),
                ::testing::StartsWith("put the member's current data directory back"));
    EXPECT_THAT(status().output + nodes->node(3).output(), Not(HasSubstr("replace")));
    std::filesystem::rename(dataOf(3) + ".current", dataOf(3) + ".copy");
    putBack(3);
    nodes->start(3);
    expectPaid();
    EXPECT_THAT(ask("get later"), HasSubstr("value yes"));
}

} // namespace
} // namespace lightcone::node_program

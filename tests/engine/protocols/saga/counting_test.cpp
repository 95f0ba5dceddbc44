#include "engine/describe/text.h"
#include "tests/engine/protocols/saga/cluster.h"
#include "tests/support/watched_nodes.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

// With a version file or commutative updates, each change of a number counts once.
namespace lightcone::protocols::saga {
namespace {

using namespace std::chrono_literals;

constexpr std::array countermeasures{&Parameters::versionFile, &Parameters::commutative};

Parameters unguarded(const std::string& sagas)
{
    return scripted("service bank x=1000 service door y=0 " + sagas);
}

Parameters guardedBy(bool Parameters::* countermeasure, const std::string& sagas)
{
    auto parameters = unguarded(sagas);
    parameters.*countermeasure = true;
    return parameters;
}

/// The bank, whose orchestrator is the test. Steps are named a, b, c.
class Bank
{
public:
    explicit Bank(const Parameters& parameters)
        : m_process(2, parameters)
    {
    }

    /// Executes the saga's next step, and returns x.
    Amount next(SagaId saga, const std::string& type)
    {
        auto& run = m_runs[saga];
        run.type = type;
        m_process.receive(orchestrator, Execute{saga, nameOf(run.at++), type, 1, run.values, 1});
        run.values = m_process.sentTo<Done>(orchestrator).value().values;
        return x();
    }

    /// Undoes its last step after a restart, and returns x.
    Amount back(SagaId saga)
    {
        auto& run = m_runs[saga];
        m_process.start();
        m_process.receive(orchestrator,
                          Compensate{saga, nameOf(--run.at), run.type, 1, run.values, false, 1});
        return x();
    }

    [[nodiscard]] const Saga& service() const { return m_process.machine(); }

private:
    static std::string nameOf(std::uint32_t step) { return {static_cast<char>('a' + step)}; }
    [[nodiscard]] Amount x() const { return m_process.machine().data().at("x"); }

    Process m_process;
    std::map<SagaId, Run> m_runs;
};

Parameters withAnOvertakingDeposit()
{
    return guardedBy(&Parameters::versionFile,
                     "saga slow step a on door: nothing step b on bank: set x x - 7 pivot "
                     "saga quick step a on bank: add x 20 pivot");
}

TEST(Counting, ADepositThatOvertakesAnEarlierSagaCountsOnce)
{
    Cluster cluster(withAnOvertakingDeposit());
    cluster.start("slow", {}, 1);
    cluster.start("quick", {}, 2);
    cluster.run(1s);
    EXPECT_EQ(cluster.amount("bank", "x"), 1013);
    EXPECT_EQ(cluster.problem(), "");
}

TEST(Counting, TheInvariantSeesADepositThatCountsTwice)
{
    constexpr std::uint32_t bank = 2;
    const auto problemIfLeft = [](Amount x) {
        test::Watched<Saga> nodes(sagaProtocol(), setupOf(withAnOvertakingDeposit()),
                                  "changes count once");
        nodes.receive(bank, orchestrator, Execute{2, "a", "quick", 1, {}, 1});
        Commit withdrawal;
        withdrawal.effect = Effect::Action;
        withdrawal.entry.saga = 1;
        withdrawal.entry.type = "slow";
        withdrawal.entry.step = 1;
        withdrawal.changes = {{"x", x, {}}};
        nodes.claimWritten(bank, withdrawal);
        return nodes.problem();
    };
    EXPECT_EQ(problemIfLeft(1013), "");
    EXPECT_THAT(problemIfLeft(1033),
                testing::AllOf(testing::HasSubstr("1033"), testing::HasSubstr("1013")));
}

// §4.3.2: differences give the same sum in whatever order they come.
TEST(Counting, ACommutativeUpdateAddsTheDifference)
{
    const std::string sagas =
        "saga t step a on bank: read x as v step b on bank: set x v + 10 undo set x v "
        "saga pay step a on bank: add x 50 pivot";
    const auto balancesWith = [](const Parameters& parameters) {
        Bank bank(parameters);
        return std::array{bank.next(1, "t"), bank.next(2, "pay"), bank.next(1, "t"),
                          bank.next(3, "pay"), bank.back(1)};
    };
    EXPECT_THAT(balancesWith(guardedBy(&Parameters::commutative, sagas)),
                testing::ElementsAre(1000, 1050, 1060, 1110, 1100));
    EXPECT_THAT(balancesWith(unguarded(sagas)), testing::ElementsAre(1000, 1050, 1010, 1060, 1000));
}

// §4.3.2: with a list of all changes, a late one can still take its proper place.
TEST(Counting, AVersionFileReordersUpdates)
{
    Bank bank(guardedBy(&Parameters::versionFile,
                        "saga reset step a on bank: set x 70 undo set x 1000 "
                        "saga pay step a on bank: add x 50 pivot"));
    bank.next(2, "pay");
    EXPECT_EQ(bank.next(1, "reset"), 120) << "saga 1 comes before saga 2, whenever it arrives";
    EXPECT_EQ(bank.back(1), 1050);
    EXPECT_EQ(bank.service().records().at("x").file.size(), 1U) << "saga 1's entry is removed";
}

TEST(Counting, DifferencesAddUpInAnyOrder)
{
    const std::string sagas =
        "saga t0 step a on bank: add x 1 undo take x 1 step b on bank: take x 2 undo set x x + 2 "
        "saga t1 step a on bank: read x as v step b on bank: set x v + 4 undo set x v "
        "saga t2 step a on bank: read x as v, take x 8 undo set x v "
        "  step b on bank: read x as w, set x w - 16 undo set x w - 3 "
        "saga t3 step a on bank: add x 5, read x as v, add x 27 undo set x v - 5 "
        "  step b on bank: set x v + 91 undo take x 64";
    // of a, b, the undoing of b, and that of a
    const Amount differences[4][4] = {
        {1, -2, 2, -1}, {0, 4, -4, 0}, {-8, -16, 13, 11}, {32, 64, -64, -32}};
    for (std::uint64_t seed = 0; seed < 300; ++seed) {
        Dice dice(seed);
        Bank bank(guardedBy(countermeasures[seed % 2], sagas));
        std::map<SagaId, std::pair<std::uint64_t, int>> open;
        Amount expected = 1000;
        for (int i = 0; i < 24; ++i) {
            const SagaId saga = 1 + dice.below(5);
            auto& [type, turn] = open.try_emplace(saga, dice.below(4), 0).first->second;
            if (turn < 4) {
                const auto x =
                    turn < 2 ? bank.next(saga, fmt::format("t{}", type)) : bank.back(saga);
                expected += differences[type][turn++];
                ASSERT_EQ(x, expected) << "seed " << seed << ", t" << type << ", turn " << turn;
            }
        }
    }
}

TEST(Counting, ASagaAloneDoesWhatItsScriptSays)
{
    const std::array operations{"add x 3",     "set x 1000",  "set x 7",     "set x v",
                                "set x v - 5", "set x x + 1", "set x x + x", "set x x + v",
                                "read x as v", "add x 0 - 3"};
    for (std::uint64_t seed = 0; seed < 1000; ++seed) {
        Dice dice(seed);
        std::string saga = "saga t step a on bank: read x as v";
        for (const auto* words : {", ", " undo ", " step b on bank: ", ", ", " undo ", ", ",
                                  " step c on bank: ", " undo "}) {
            saga += std::string(words) + operations[dice.below(operations.size())];
        }
        Bank plain(unguarded(saga));
        Bank guarded(guardedBy(countermeasures[seed % 4 / 3], saga));
        for (int i = 0; i < 3; ++i) {
            ASSERT_EQ(guarded.next(1, "t"), plain.next(1, "t")) << saga;
        }
        for (int i = 0; i < 3; ++i) {
            ASSERT_EQ(guarded.back(1), plain.back(1)) << saga;
        }
    }
}

Parameters withReplacements()
{
    return guardedBy(&Parameters::versionFile,
                     "saga pay step a on bank: add x 20 undo take x 20 "
                     "saga draw step a on bank: take x 900 pivot "
                     "saga reset step a on bank: set x 50 undo set x 1000 "
                     "saga twice step a on bank: set x x + x pivot "
                     "saga far step a on door: nothing step b on bank: set x 5 pivot");
}

TEST(Counting, AReplacementKeepsItsOrderWithWhatItHasRead)
{
    Bank bank(withReplacements());
    bank.next(3, "pay");
    EXPECT_EQ(bank.next(2, "twice"), 2040);
    EXPECT_EQ(bank.next(1, "pay"), 2060);
}

TEST(Counting, ABlindReplacementIsSortedByItsSaga)
{
    Bank bank(withReplacements());
    bank.next(1, "pay");
    bank.next(3, "pay");
    EXPECT_EQ(bank.next(2, "reset"), 70);
    EXPECT_EQ(bank.back(1), 70);
    EXPECT_EQ(bank.back(2), 1020);
}

TEST(Counting, SortingOverdrawsNothing)
{
    Bank bank(withReplacements());
    bank.next(2, "draw");
    EXPECT_EQ(bank.next(1, "reset"), 50);
}

TEST(Counting, ALowNumberOfAnotherOriginIsNotEarlier)
{
    auto parameters = withReplacements();
    parameters.mode = Mode::Choreographed;
    Cluster cluster(parameters);
    for (const auto* type : {"far", "pay"}) {
        cluster.start(type);
        ASSERT_EQ(cluster.ended(), SagaState::Completed);
    }
    EXPECT_EQ(cluster.amount("bank", "x"), 25);
}

TEST(Counting, NoMoneyVanishesInAFullAccount)
{
    const std::string script = "service bank x=10 service vault y=999999999999995 "
                               "saga store(n) step a on bank: take x n undo add x n "
                               "  step b on vault: add y n pivot "
                               "saga force(n) step a on bank: take x n pivot "
                               "  step b on vault: add y n retriable "
                               "saga draw step a on vault: take y 100 pivot";
    for (const auto mode : {Mode::Orchestrated, Mode::Choreographed}) {
        for (const auto countermeasure :
             {&Parameters::semanticLock, &Parameters::versionFile, &Parameters::commutative}) {
            auto parameters = scripted(script, mode);
            parameters.*countermeasure = true;
            SCOPED_TRACE(describe::toText(describe::toValue(parameters)));
            Cluster cluster(parameters);
            const auto balances = [&] {
                return std::pair(cluster.amount("bank", "x"), cluster.amount("vault", "y"));
            };
            cluster.start("store", {{"n", "6"}});
            EXPECT_EQ(cluster.ended(), SagaState::Compensated);
            cluster.start("store", {{"n", "5"}});
            EXPECT_EQ(cluster.ended(), SagaState::Completed);
            EXPECT_EQ(balances(), std::pair(Amount{5}, maxAmount));

            // After the pivot, the deposit waits until there is room.
            cluster.start("force", {{"n", "5"}});
            cluster.run(1s);
            EXPECT_EQ(balances(), std::pair(Amount{0}, maxAmount));
            cluster.start("draw", {}, 2);
            cluster.run(2s);
            EXPECT_EQ(balances(), std::pair(Amount{0}, maxAmount - 95));
            EXPECT_EQ(cluster.problem(), "");
        }
    }
}

TEST(Counting, ARetryOfSettleAfterACrashSkipsNoCompensation)
{
    for (const auto mode : {Mode::Orchestrated, Mode::Choreographed}) {
        auto parameters =
            scripted("service bank x=0 saga t "
                     "step a on bank: add x 1 undo take x 9 step b on bank: add x 1 undo take x 9 "
                     "step c on bank: take x 9 pivot",
                     mode);
        parameters.retries = 0;
        Process node(1, parameters);
        const auto hear = [&](std::initializer_list<Message> messages) {
            for (const auto& message : messages) {
                if (mode == Mode::Orchestrated) {
                    node.receive(2, message);
                }
            }
        };
        node.ask(Start{}, 1);
        hear({Done{1, "a", "t", {}, 0, 0}, Done{1, "b", "t", {}, 0, 0},
              Failed{1, "c", "t", Verdict::Declined, "no", 1, 0, 0},
              CompensationFailed{1, "b", "no", 1}});
        const auto id = node.ask(Settle{1}, 2);
        hear({Undone{1, "b", "t", true, 0, 0}, CompensationFailed{1, "a", "no", 1}});
        node.start();
        ASSERT_THAT(node.machine().alarm(), testing::HasSubstr("undo a"));
        node.askAgain(id, Settle{1});
        EXPECT_TRUE(node.answer<Accepted>(id));
        EXPECT_EQ(node.machine().role(), Role::Parked);
        node.ask(Settle{1}, 2); // A new request does skip the compensation.
        EXPECT_EQ(node.machine().alarm(), "");
    }
}

} // namespace
} // namespace lightcone::protocols::saga

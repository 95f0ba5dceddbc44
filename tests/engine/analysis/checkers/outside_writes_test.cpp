#include "engine/session/runner/linearizability.h"
#include "tests/engine/analysis/checkers/store_run.h"

#include <gmock/gmock.h>

#include <thread>

namespace lightcone::analysis::checkers {
namespace {

std::string verdictOnStore(const StoreRun& run)
{
    const auto verdict = session::linearizabilityOf(run.trace, run.last()).verdict;
    return std::string(nameOf(verdict.status())) + ": " + verdict.text;
}

StoreRun storeThatLosesX()
{
    StoreRun run;
    run.ask(kv::Put{"x", "1"});
    run.read("x", {});
    return run;
}

TEST(OutsideWrites, ExcuseOnlyTheirKeyAndOnlyLaterAnswers)
{
    auto run = storeThatLosesX();
    const std::string violation = "get x gave nothing, where x could only have held 1";
    EXPECT_EQ(verdictOnStore(run), "broken: " + violation);
    run.otherWrites("y", EventId(2));
    run.otherWrites({}, EventId(4));
    EXPECT_EQ(verdictOnStore(run), "broken: " + violation);
    run.otherWrites("x", EventId(3));
    EXPECT_EQ(verdictOnStore(run),
              "suspect: " + violation + ", but another client may have changed the key before");
}

TEST(OutsideWrites, OfAnyKeyExcuseEach)
{
    auto run = storeThatLosesX();
    run.otherWrites({}, EventId(2));
    EXPECT_THAT(verdictOnStore(run), testing::StartsWith("suspect"));
}

TEST(OutsideWrites, HideNoBreachOfAnotherKey)
{
    auto run = storeThatLosesX();
    run.otherWrites("x", EventId(2));
    run.ask(kv::Put{"y", "1"});
    run.ask(kv::Put{"y", "2"});
    run.read("y", "1");
    EXPECT_EQ(verdictOnStore(run), "broken: get y gave 1, where y could only have held 2");
}

TEST(OutsideWrites, LeaveAHistoryAloneThatNeedsNone)
{
    StoreRun run;
    run.otherWrites({}, {});
    run.ask(kv::Put{"x", "1"});
    run.read("x", "1");
    EXPECT_EQ(verdictOnStore(run), "holds: ");
}

TEST(OutsideWrites, AValueWithoutAWriterDependsOnWhoMayWrite)
{
    const auto reading = [](StoreRun run) {
        run.read("x", "7");
        return verdictOnStore(run);
    };
    const std::string text = ": get x gave 7, but no known client wrote that value";
    EXPECT_EQ(reading(StoreRun()), "suspect" + text);
    EXPECT_EQ(reading(StoreRun("simulated")), "broken" + text);
    EXPECT_EQ(reading(StoreRun("simulated", "n1: 1:x=7")), "holds: ");
    EXPECT_EQ(reading(StoreRun(trace::realNodesOrigin)), "holds: ");
    StoreRun counting("simulated");
    counting.ask(StoreRunIncrement{"x"});
    EXPECT_EQ(reading(counting), "suspect" + text);
}

TEST(OutsideWrites, AValueWithoutAWriterExcusesNoEarlierBreach)
{
    auto run = storeThatLosesX();
    run.ask(kv::Cas{"x", "1", "2"}, {kv::Outcome::Mismatch, "7"});
    EXPECT_THAT(verdictOnStore(run), testing::StartsWith("broken: get x gave nothing"));
}

TEST(OutsideWrites, ThatAreFoundLateCorrectTheVerdictOfAGrowingRun)
{
    auto run = storeThatLosesX();
    session::LinearizabilityChecker checker({.minPause = {}, .pauseFactor = 0});
    const auto status = [&] {
        checker.setTrace(run.trace, run.last().value);
        while (!checker.isUpToDate()) {
            std::this_thread::yield();
        }
        return checker.latestResult()->verdict.status();
    };
    EXPECT_EQ(status(), VerdictStatus::Violated);
    run.otherWrites({}, EventId(2));
    EXPECT_EQ(status(), VerdictStatus::Suspect);
}

} // namespace
} // namespace lightcone::analysis::checkers

#include "engine/session/runner/recording.h"
#include "engine/session/runner/traced_simulation.h"
#include "engine/trace/event_text.h"
#include "engine/trace/hash.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

/// The lines `disk N save`, `disk N restore` and `expect no write erased`.
namespace lightcone::session {
namespace {

using testing::Contains;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

struct RestoredRun
{
    std::vector<std::string> failures{};
    std::vector<std::string> notes{};
};

RestoredRun runRestoring(const std::string& text)
{
    const auto plan = preparePlan(scenario::parser::parseScenario(text).value()).value();
    const auto recorded = recordScenario(plan).value();
    RestoredRun run;
    for (const auto& failure : recorded.run->failures()) {
        run.failures.push_back(failure.text);
    }
    const auto& trace = *recorded.trace;
    for (EventId id(1); id.value <= trace.size(); ++id.value) {
        if (trace[id].kind == trace::Kind::Note) {
            run.notes.push_back(trace.about().nameOf(trace[id].node) + " "
                                + std::string(trace::textOf(trace[id])));
        }
    }
    return run;
}

std::string ledByTheFirst()
{
    return R"(cluster raft nodes=3 latency=1ms
fire n1 election
run 50ms
request put x 1 to n1
until replied
run 100ms
)";
}

const std::string olderMajority = R"(disk n2 save
disk n3 save
request put order 1 to n1
until replied
crash n1
disk n2 restore
disk n3 restore
request put y 1
request put y 2
request put y 3
until replied
run 100ms
crash n2
crash n3
restart n2
restart n3
run 1s
restart n1
run 1s
expect no write erased
)";

TEST(RestoredDisk, IsRefusedBeforeItBootsAndCanBeReplaced)
{
    const auto run = runRestoring(ledByTheFirst() + R"(disk n2 save
request put x 2
until replied
run 100ms
disk n2 restore
expect not n2.up
request put x 3
until replied within 1s
disk n2 replace
restart n2
until n2.store.x == 3 within 2s
expect no write erased
)");
    EXPECT_THAT(run.failures, IsEmpty());
    EXPECT_THAT(run.notes,
                Contains(HasSubstr("n2 marks its disk, and stops: n1 does not accept it: n2 has "
                                   "lost writes")));
}

TEST(RestoredDisk, AWriteThatWentWithReplacedDisksBeforeTheFirstBackupIsNotErased)
{
    const auto run = runRestoring(R"(cluster raft nodes=3
partition {n3} {n1 n2}
request put x 15
at 1s disk n1 replace
disk n2 replace
disk n3 save
run 100ms
expect no write erased
)");
    EXPECT_THAT(run.failures, Not(Contains(HasSubstr("erased its last copy"))));
}

TEST(RestoredDisk, ThatLacksNothingTakesPart)
{
    EXPECT_THAT(runRestoring(ledByTheFirst() + R"(crash n2
disk n2 save
request put x 2
until replied
disk n2 restore
expect not n2.up
restart n2
until n2.store.x == 2 within 1s
)")
                    .failures,
                IsEmpty());
}

TEST(RestoredDisk, NeedsACopyAndStaysMarked)
{
    EXPECT_THAT(runRestoring(ledByTheFirst() + "disk n1 save\ndisk n2 restore\n").failures,
                Contains(HasSubstr("the disk of n2 has not been saved")));
    EXPECT_THAT(runRestoring(ledByTheFirst() + R"(disk n2 save
crash n2
restart n2
disk n2 restore
crash n1
crash n3
restart n2
)")
                    .failures,
                Contains(HasSubstr("n2 has marked its disk as unusable and cannot start on it")));
}

TEST(RestoredDisk, TheCheckFindsAWriteThatTheNodesHaveErased)
{
    EXPECT_THAT(
        runRestoring(R"(cluster raft nodes=3 latency=1ms sync=50ms mistake=acknowledgesBeforeDurable
fire n1 election
run 500ms
disk n1 save
request put order 1 to n1
until replied
crash n1
crash n2
crash n3
expect no write erased
)")
            .failures,
        Contains(HasSubstr(" was acknowledged at ")));
}

TEST(RestoredDisk, AMajorityErasesNoWrite)
{
    const auto erased = Contains(HasSubstr(" was acknowledged at "));
    const auto run = runRestoring(ledByTheFirst() + olderMajority
                                  + "expect n1.up and not n2.up and not n3.up\n");
    EXPECT_THAT(run.failures, Not(Contains(HasSubstr("expect"))));
    EXPECT_THAT(run.failures, Not(erased));
}

TEST(RestoredDisk, AMemberThatItHasElectedIsIgnored)
{
    const auto lines = std::string(R"(crash n3
disk n2 save
request put order 1 to n1
until replied
crash n1
disk n2 restore
restart n3
request put y 1
until replied
crash n2
restart n1
run 2s
expect no write erased
)");
    const auto erased = Contains(HasSubstr(" was acknowledged at "));
    const auto run = runRestoring(ledByTheFirst() + lines);
    EXPECT_THAT(run.failures, Not(erased));
    EXPECT_THAT(run.notes,
                Contains("n1 ignores n3, which has worked with another copy of the disk of n2"));
}

TEST(RestoredDisk, AMemberThatWasCutOffLearnsToRefuseIt)
{
    const auto run = runRestoring(ledByTheFirst() + R"(cut n2 n3
disk n2 save
request put x 2 to n1
until replied
crash n2
heal
crash n1
disk n2 restore
restart n2
)");
    EXPECT_THAT(run.notes, Contains(HasSubstr("n3 does not accept it")));
}

/// Until n3 reports to n2, the copy of n3 looks as if the write had never reached it.
TEST(RestoredDisk, ABackupKeepsWhatItDiscardsBeforeItCanKnow)
{
    const auto failuresIfCrashedAt = [](const std::string& time) {
        return runRestoring(R"(cluster replication
at 1.3s crash monitor
disk n1 save
disk n3 save
request put y 14
at )" + time + R"( crash n2
at 2s disk n1 restore
disk n3 restore
restart monitor
at 3s restart n2
at 4s expect no write erased
)")
            .failures;
    };
    const auto erased = Contains(HasSubstr(" was acknowledged at "));
    EXPECT_THAT(failuresIfCrashedAt("1.4s"), Not(erased));
    EXPECT_THAT(failuresIfCrashedAt("1.7s"), Not(erased));
}

TEST(RestoredDisk, AWriteThatWentWithTheDisksIsNotErased)
{
    const auto run = runRestoring(ledByTheFirst() + R"(disk n1 save
disk n2 save
disk n3 save
request put order 1 to n1
until replied
crash n1
crash n2
crash n3
disk n1 restore
disk n2 restore
disk n3 restore
expect no write erased
)");
    EXPECT_THAT(run.failures, IsEmpty());
}

} // namespace
} // namespace lightcone::session

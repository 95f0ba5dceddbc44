#include "engine/describe/text.h"
#include "engine/node/parameters.h"
#include "engine/node/releases.h"
#include "engine/session/runner/recording.h"
#include "engine/session/runner/traced_simulation.h"
#include "engine/session/saving/old_steps.h"
#include "engine/session/saving/realign.h"
#include "engine/session/saving/saved_branches.h"
#include "engine/session/saving/session_metadata.h"
#include "engine/session/sources/recorded/recorded_source.h"
#include "engine/trace/hash.h"

#include <boost/algorithm/string/replace.hpp>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <sstream>

/// The setting `release`, and the runs that were wrong with the steps of earlier releases.
namespace lightcone::session {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

Result<scenario::parser::PlanPtr> planInRelease(const std::string& text,
                                                const std::string& release = {})
{
    std::vector<scenario::parser::Setting> settings;
    if (!release.empty()) {
        settings.push_back({"release", release});
    }
    return preparePlan(scenario::parser::parseScenario(text).value(), settings);
}

Recording runInRelease(const std::string& text, const std::string& release = {})
{
    return recordScenario(planInRelease(text, release).value()).value();
}

std::vector<std::string> failuresInRelease(const std::string& text, const std::string& release = {})
{
    std::vector<std::string> texts;
    const auto recording = runInRelease(text, release);
    for (const auto& failure : recording.run->failures()) {
        texts.push_back(failure.text);
    }
    return texts;
}

const std::string anAbortAndACommit = R"(cluster two_phase_commit data="p1: a=5"
request transfer a b 10
until replied
request transfer a b 1
until replied
run 100ms
)";

/// As that release saved it: without the setting, and with this line on its release.
std::string sessionOfRelease(const std::string& release, const std::string& mark)
{
    const auto plan = planInRelease(anAbortAndACommit, release).value();
    TracedSimulation simulation(plan);
    while (!simulation.run().isOver() && simulation.advance()) { }
    auto text = scenarioOf(*plan, simulation.view());
    boost::replace_all(text, " release=" + release, "");
    auto marks = readMetadata(text);
    marks.release = mark;
    return withMetadata(text, marks);
}

TEST(ReleaseSetting, GivesTheRunsThatTheReleasesGave)
{
    std::ifstream file(LIGHTCONE_SOURCE_DIR "/tests/data/old_steps.txt");
    std::size_t runs = 0;
    std::string text;
    for (std::string line; std::getline(file, line);) {
        if (line.starts_with("cluster ")) {
            text = boost::replace_all_copy(line, "; ", "\n") + "\n";
        } else if (!line.empty() && !line.starts_with('#')) {
            std::string release;
            std::string hash;
            std::istringstream(line) >> release >> hash;
            EXPECT_EQ(fmt::format("{:016x}", trace::traceHash(*runInRelease(text, release).trace)),
                      hash)
                << release << ": " << text;
            ++runs;
        }
    }
    EXPECT_GE(runs, 7U);
}

TEST(ReleaseSetting, SetsDefaultsThatTheOldSettingsOverride)
{
    for (const auto* settings : {"release=0.3 dropsDeaf=true", "dropsDeaf=true release=0.3"}) {
        const auto plan = planInRelease(fmt::format("cluster replication {}\n", settings)).value();
        const auto& parameters = plan->setup->parameters;
        EXPECT_EQ(describe::toText(*parameters.find("dropsDeaf")), "true");
        EXPECT_EQ(describe::toText(*parameters.find("avoidsDeadViews")), "false");
        EXPECT_EQ(describe::toText(*parameters.find("admitsUnderLoad")), "false");
        EXPECT_EQ(describe::toText(*parameters.find("fallBack")), "false");
        using Setting = std::pair<std::string, std::string>;
        EXPECT_THAT(node::changedParameters(plan->about.card, parameters),
                    ElementsAre(Setting("dropsDeaf", "true"), Setting("release", "0.3")));
    }
}

TEST(ReleaseSetting, RefusesAnUnknownRelease)
{
    const auto error = planInRelease("cluster raft release=0.7x\n").error();
    EXPECT_THAT(error.message, HasSubstr("release: expected one of 0.2, 0.3, 0.4, 0.5"));
    EXPECT_EQ(error.column, 22U);
}

TEST(ReleaseSetting, KnowsTheVersionOfTheProject)
{
    std::ostringstream build;
    build << std::ifstream(LIGHTCONE_SOURCE_DIR "/CMakeLists.txt").rdbuf();
    EXPECT_THAT(build.str(),
                HasSubstr(fmt::format("lightcone VERSION {}.", node::knownReleases().back())));
}

TEST(ReleaseSetting, CoversEachOldSettingOfEachProtocol)
{
    for (const auto* protocol : node::catalog()) {
        const auto& card = protocol->card();
        for (const auto& change : node::stepChangesOf(card)) {
            EXPECT_THAT(node::knownReleases(), testing::Contains(change.release));
        }
        for (const auto& parameter : card.parameters) {
            if (parameter.forOldSteps && parameter.name != node::releaseParameter) {
                EXPECT_TRUE(node::defaultIn(card, parameter, "0.2") != parameter.byDefault)
                    << parameter.name;
            }
        }
    }
}

TEST(OldSession, IsSavedWithItsRelease)
{
    const auto plan = planInRelease(anAbortAndACommit).value();
    TracedSimulation simulation(plan);
    simulation.advance();
    EXPECT_EQ(readMetadata(scenarioOf(*plan, simulation.view())).release,
              node::knownReleases().back());
}

TEST(OldSession, RunsWithTheStepsOfItsRelease)
{
    const auto hash = trace::traceHash(*runInRelease(anAbortAndACommit, "0.5").trace);
    ASSERT_NE(hash, trace::traceHash(*runInRelease(anAbortAndACommit).trace));
    for (const auto* mark : {"", "0.5"}) {
        const auto text = sessionOfRelease("0.5", mark);
        const auto branches = restoreBranches(text, {}).value();
        const auto& branch = branches.at(0);
        EXPECT_EQ(branch.notice, "");
        EXPECT_EQ(trace::traceHash(*branch.simulation->trace()), hash);
        EXPECT_EQ(releaseOf(realigned(planInRelease(text)).value()->about), "0.5");

        const auto again = scenarioOf(*branch.plan, branch.simulation->view());
        EXPECT_THAT(again, HasSubstr(" release=0.5"));
        EXPECT_EQ(restoreBranches(again, {}).value().at(0).notice, "");
    }
}

TEST(OldSession, TriesNoOtherReleaseIfItOrTheUserNamesOne)
{
    const std::string today(node::knownReleases().back());
    for (const auto& plan : {realigned(planInRelease(sessionOfRelease("0.5", today))),
                             realigned(planInRelease(sessionOfRelease("0.5", ""), today))}) {
        EXPECT_THAT(plan.value()->notice, HasSubstr("diverges from the saved run"));
        EXPECT_EQ(describe::toText(*plan.value()->setup->parameters.find("logsAborts")), "true");
    }
}

TEST(OldSession, KeepsTodaysStepsIfTheyRepeatIt)
{
    const auto text = sessionOfRelease(std::string(node::knownReleases().back()), "");
    EXPECT_EQ(releaseOf(restoreBranches(text, {}).value().at(0).plan->about), "");
}

TEST(OldSession, SharesNoPastBetweenBranchesWithOtherSteps)
{
    const auto old = sessionOfRelease("0.5", "");
    const auto today = sessionOfRelease(std::string(node::knownReleases().back()), "");
    const auto text = sessionText({{"main", 0, {}, true, old},
                                   {"same", 1, EventId(5), false, old},
                                   {"new", 1, EventId(5), false, today}});
    const auto branches = restoreBranches(text, {}).value();
    for (const auto& branch : branches) {
        const bool isNew = branch.saved.name == "new";
        EXPECT_EQ(branch.notice, "");
        EXPECT_EQ(branch.hasOwnScenario, isNew);
        EXPECT_EQ(releaseOf(branch.plan->about), isNew ? "" : "0.5");
    }
}

TEST(OldRecording, IsRepeatedWithTheStepsOfItsRelease)
{
    const auto run = runInRelease(anAbortAndACommit, "0.5");
    auto about = run.trace->about();
    about.scenario = anAbortAndACommit;
    auto stored = std::make_shared<trace::Trace>(about);
    for (EventId id(1); id.value <= run.trace->size(); ++id.value) {
        stored->record(id, (*run.trace)[id]);
    }
    Recording recording;
    recording.trace = stored;
    const auto replayed = replay(recording).value();
    EXPECT_FALSE(replayed.firstDifference);
    EXPECT_EQ(releaseOf(replayed.replayedTrace->about()), "0.5");
    EXPECT_EQ(trace::traceHash(*repeatRecording(*stored, {}).value()->trace()),
              trace::traceHash(*stored));
}

TEST(RepliesWithoutEffect, NameAReplyAndAnInvariant)
{
    for (const auto* protocol : node::catalog()) {
        const auto& card = protocol->card();
        // A backend may have executed a request that its client sees fail.
        EXPECT_TRUE(!node::hasReleases(card)
                    || card.withoutEffect.empty() == (card.id == "load_balancer"));
        for (const auto& answer : card.withoutEffect) {
            const auto reply = card.reply->fieldIndex(answer.reply);
            ASSERT_TRUE(reply) << card.id;
            const auto field = answer.when.substr(0, answer.when.find('='));
            EXPECT_TRUE(field.empty() || card.reply->fields[*reply].shape->fieldIndex(field));
            EXPECT_TRUE(
                answer.heldBy == "linearizable"
                || std::ranges::count(card.invariants, answer.heldBy, &node::InvariantCard::name))
                << card.id;
        }
    }
}

TEST(FixedProtocolBugs, AnAbortedTransferMovesNoMoney)
{
    const std::string afterANoVote = R"(
cluster two_phase_commit data="p1: a=5; p2: b=100" participants=2 clients=2 latency=1ms
rule hold Transfer from c1 times 1 as late
request transfer a b 10 from c1
until replied
request transfer b a 50 from c2
until replied
run 100ms
crash tm1
restart tm1
run 50ms
unrule
run 1s
expect p1.store.a == 55
)";
    const std::string afterATimeout = R"(
cluster two_phase_commit participants=2 data="p1: a=100; p2: b=0" latency=2ms
run 10ms
rule drop VoteYes as votes
request transfer a b 10
duplicate Transfer from c1 to tm1
delay Transfer from c1 to tm1 number 2 1s
until replied within 1s
unrule votes
run 100ms
crash tm1
restart tm1
run 3s
expect p1.store.a == 100
)";
    for (const auto& text : {afterANoVote, afterATimeout}) {
        EXPECT_THAT(failuresInRelease(text), IsEmpty());
        EXPECT_THAT(failuresInRelease(text, "0.5"),
                    testing::Contains(HasSubstr("has answered it with the abort")));
    }
}

TEST(FixedProtocolBugs, ASlowCoordinatorForgetsTheCopyOnAReplacedDisk)
{
    const std::string text = R"(
cluster replication strategy=quorum nodes=7 latency=2ms clients=2 antiEntropy=100ms clientTimeout=5s
clock n1 drift=0.1
rule drop StoreVersions to n6
rule hold StoreVersions to n5 as late
request put x 1 from c1 to n1
run 20ms
disk n4 replace
run 3s
unrule late
run 10ms
cut n1 n5
request get x from c2 to n1
run 100ms
)";
    EXPECT_THAT(failuresInRelease(text), IsEmpty());
    EXPECT_THAT(failuresInRelease(text, "0.5"), testing::SizeIs(1));
}

TEST(FixedProtocolBugs, ATimeoutOnAFastClockIsAReasonToAbort)
{
    EXPECT_THAT(failuresInRelease(R"(
cluster two_phase_commit seed=4 clients=30
load loop=open rate=20/s keys=300
at 1s clock tm1 drift=5
at 2s link tm1 p2 latency=12ms
until kind == reply and msg.reason == silence within 5s
run 2s
)"),
                IsEmpty());
}

} // namespace
} // namespace lightcone::session

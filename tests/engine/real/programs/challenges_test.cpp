#include "engine/language/phrases.h"
#include "engine/real/programs/challenges/program_change_detector.h"
#include "engine/real/programs/challenges/result.h"
#include "engine/real/programs/challenges/targets.h"
#include "tests/engine/real/programs/faulty.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <unistd.h>

namespace lightcone::real::programs {

namespace {

/// A letter for each target of a challenge whose run had these figures: met, missed, measured
/// or not judged.
std::string outcomesOfChallenge(const std::string& id, std::uint64_t messages, std::int64_t median,
                                std::int64_t maximum, std::uint64_t succeeded = 100)
{
    const auto& challenge = *findChallenge(id).value();
    ProgramRunResult ended;
    ended.metrics = {100, succeeded, messages, 0, StableLatencies{0, median, 0, 0, maximum}};
    Journal journal({});
    EXPECT_FALSE(allMet(targetOutcomesOf(challenge, *journal.trace(), journal.last())));
    recordTargets(challenge, {}, ended, journal);
    std::string letters;
    for (const auto& each : targetOutcomesOf(challenge, *journal.trace(), journal.last())) {
        letters += "?+-=."[static_cast<std::size_t>(each.status)];
    }
    return letters;
}

TEST(Challenges, AllFourteenBringTheSettingsOfTheirCommands)
{
    std::string all;
    for (const auto& each : challenges()) {
        const auto settings = settingsOf(
            scenario::parser::parseScenario("cluster program command=true challenge=" + each.id)
                .value());
        ASSERT_TRUE(settings) << each.id << ": " << settings.error().text();
        EXPECT_EQ(settings->workloadSettings.names.nameOf(NodeId(1)), "n0");
        EXPECT_EQ(settings->load.timeout, std::chrono::seconds(5));
        EXPECT_TRUE(settings->load.asMaelstrom);
        all += each.id + " " + std::string(settings->workload->name) + " "
            + std::to_string(settings->nodes) + (settings->nemesis.empty() ? "; " : " split; ");
    }
    EXPECT_EQ(all,
              "1 echo 1; 2 unique-ids 3 split; 3a broadcast 1; 3b broadcast 5; "
              "3c broadcast 5 split; 3d broadcast 25; 3e broadcast 25; 4 g-counter 3 split; "
              "5a kafka 1; 5b kafka 2; 5c kafka 2; 6a txn-rw-register 1; "
              "6b txn-rw-register 2 split; 6c txn-rw-register 2 split; ");
    EXPECT_EQ(findChallenge("3d").value()->flags,
              "-w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100");
    EXPECT_THAT(findChallenge("7").error().message, testing::EndsWith("6b, 6c), found '7'"));
}

TEST(Challenges, ATargetIsMetBelowItsLimitAndMissedAtIt)
{
    EXPECT_EQ(outcomesOfChallenge("3d", 2999, 399, 599), "++++.");
    EXPECT_EQ(outcomesOfChallenge("3d", 3000, 400, 600), "+---.");
    EXPECT_EQ(outcomesOfChallenge("3e", 1999, 999, 1999), "++++.");
    EXPECT_EQ(outcomesOfChallenge("3e", 2000, 1000, 2000), "+---.");
    EXPECT_EQ(outcomesOfChallenge("2", 0, 0, 0, 99), "+-");
    EXPECT_EQ(outcomesOfChallenge("5c", 9000, 0, 0), "+=..");
}

TEST(Challenges, ARecordingOfRelease03HasItsOwnTargetsAndNamesItsBrokenRule)
{
    Journal journal({});
    journal.addTextEvent(trace::Kind::Expect, {}, {},
                         "keep every rule: broken: no aborted read (G1a)", 1, 0);
    journal.addTextEvent(trace::Kind::Expect, {}, {}, "answer every request: 100%", 2, 1);
    const auto targets =
        targetOutcomesOf(*findChallenge("6c").value(), *journal.trace(), journal.last());
    ASSERT_EQ(targets.size(), 2U);
    EXPECT_EQ(targets[0].violatedRule, "no aborted read (G1a)");
    EXPECT_EQ(targets[1].status, TargetOutcome::Status::Met);
}

TEST(Challenges, AMissedFigureFailsTheRunWhichRecordsItsResult)
{
    const auto ended = runToTheEnd(
        faultySettings("once",
                       "challenge=3d nodes=2 rate=0 time=1ms settle=1ms latency=2s\n"
                       "request broadcast 7 to n0\nuntil replied\nat +650ms request read to n1\n"
                       "until replied\nuntil kind == deliver and node == n1"));
    const auto result = recordedResultOf(*ended.trace, EventId(ended.trace->size()));
    ASSERT_EQ(result.challenge, findChallenge("3d").value());
    EXPECT_TRUE(result.otherSettings);
    EXPECT_THAT(result.figures, testing::ElementsAre("availability: 100%"));
    EXPECT_TRUE(ended.verdict.violations.empty());
    EXPECT_FALSE(ended.passed());
}

TEST(Challenges, EveryRunOfProgramsRecordsItsFigures)
{
    const auto ended = runToTheEnd(
        faultySettings("once",
                       "workload=broadcast nodes=2 rate=0 time=1ms settle=1ms\n"
                       "request broadcast 7 to n1\nuntil kind == deliver and node == n2"));
    const auto result = recordedResultOf(*ended.trace, EventId(ended.trace->size()));
    EXPECT_EQ(result.challenge, nullptr);
    EXPECT_THAT(result.figures,
                testing::ElementsAre("messages per operation: 0.3",
                                     "stable latency: median 0 ms, longest 0 ms",
                                     "availability: 100%"));
}

TEST(Challenges, SpeakChinese)
{
    std::vector<Error> errors;
    const auto chinese = language::phrasesOf(LIGHTCONE_SOURCE_DIR "/resources/scenarios", "program",
                                             "zh_CN", errors);
    EXPECT_TRUE(errors.empty());
    for (const auto& each : challenges()) {
        EXPECT_TRUE(chinese.find(each.title) && chinese.find(each.text)) << each.id;
        for (const auto& target : each.targets) {
            EXPECT_TRUE(chinese.find(targetDisplayText(target.text))
                        && chinese.find(target.text + ": 1"))
                << target.text;
        }
    }
}

TEST(WatchingAProgram, NoticesSourcesOnceTheyRestButNotWhatTheProgramWrites)
{
    const auto folder =
        std::filesystem::temp_directory_path() / ("lightcone_watched_" + std::to_string(getpid()));
    std::filesystem::create_directories(folder);
    const auto add = [&](const char* name) { std::ofstream(folder / name, std::ios::app) << "x"; };
    add("node.py");
    const ProgramPlan plan{"/bin/sh", {"node.py"}, folder.string(), 1, nullptr};
    ProgramChangeDetector watch(programFingerprint(plan));
    const auto looks = [&] {
        std::string seen;
        for (int i = 0; i < 3; ++i) {
            seen += watch.changed(programFingerprint(plan)) ? '!' : '.';
        }
        return seen;
    };
    add("node.log");
    EXPECT_EQ(looks(), "...");
    add("node.py");
    EXPECT_EQ(looks(), ".!.");
    add("library.py");
    EXPECT_EQ(looks(), ".!.");
    std::filesystem::remove_all(folder);
}

} // namespace

} // namespace lightcone::real::programs

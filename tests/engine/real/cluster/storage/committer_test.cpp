#include "engine/real/cluster/storage/committer.h"
#include "tests/engine/real/cluster/gate.h"
#include "tests/engine/real/cluster/notebook.h"
#include "tests/support/waiting.h"

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <filesystem>
#include <fstream>
#include <ios>
#include <iterator>
#include <memory>
#include <optional>
#include <stdlib.h>
#include <string>
#include <sys/resource.h>
#include <vector>

namespace lightcone::real::cluster {
namespace {

using node::Sync;
using test::Gate;
using test::line;
using test::linesOn;
using test::notebook;
using ::testing::ElementsAre;
using ::testing::HasSubstr;

/// Damages a record with that text in a directory.
void flip(const std::string& directory, const std::string& text)
{
    for (const auto& entry : std::filesystem::directory_iterator(directory)) {
        std::fstream file(entry.path(), std::ios::in | std::ios::out | std::ios::binary);
        const std::string bytes(std::istreambuf_iterator<char>(file), {});
        if (const auto at = bytes.find(text); at != std::string::npos) {
            file.clear();
            file.seekp(static_cast<std::streamoff>(at));
            file.put('?');
        }
    }
}

/// Runs in two modes: the committer never waits for the disk, or always waits.
class CommitterTest : public ::testing::TestWithParam<Duration>
{
public:
    CommitterTest()
    {
        std::string pattern = (std::filesystem::temp_directory_path() / "committerXXXXXX").string();
        directory = ::mkdtemp(pattern.data());
    }
    ~CommitterTest() override
    {
        committer.reset();
        std::filesystem::remove_all(directory);
    }
    CommitterTest(const CommitterTest&) = delete;
    CommitterTest& operator=(const CommitterTest&) = delete;

protected:
    std::unique_ptr<Storage> openStorage()
    {
        auto storage = Storage::open(directory, notebook(), {"library", NodeId(1)}, limits, gate);
        EXPECT_TRUE(storage) << storage.error().text();
        return std::move(*storage);
    }

    void start()
    {
        auto storage = openStorage();
        syncsAtStart = gate.logSyncs();
        committer = std::make_unique<Committer>(
            std::move(storage), context.get_executor(),
            [this](std::uint64_t upTo) {
                EXPECT_FALSE(failure) << "nothing is durable after a failure";
                reported.push_back(upTo);
                EXPECT_EQ(committer->synced(), upTo);
                EXPECT_EQ(linesOn(committer->disk()).size(), upTo + linesBefore);
            },
            [this](const Error& error) {
                EXPECT_FALSE(failure) << "told twice";
                failure = error;
            },
            GetParam());
    }

    /// Runs the executor's tasks until the condition holds.
    template <class Condition>
    void until(Condition condition)
    {
        const auto deadline = std::chrono::steady_clock::now() + test::longestWait;
        while (!condition()) {
            ASSERT_LT(std::chrono::steady_clock::now(), deadline) << "it did not come about";
            context.restart();
            context.run_one_for(std::chrono::milliseconds(50));
        }
    }

    void untilSynced(std::uint64_t number)
    {
        until([&] { return committer->synced() >= number || failure; });
    }

    void untilSpareIsPrepared()
    {
        const auto isPrepared = [&] {
            for (const auto& entry : std::filesystem::directory_iterator(directory)) {
                const auto name = entry.path().filename().string();
                if (name.starts_with("spare-") && !name.ends_with(".new")) {
                    return true;
                }
            }
            return false;
        };
        until(isPrepared);
    }

    /// Whether a copy of the log with a flipped bit in that text is rejected.
    bool isWitnessed(const std::string& text)
    {
        const auto copy = directory + "-copy";
        std::filesystem::remove_all(copy);
        std::error_code renamed; // the other thread may just be finishing a spare file
        std::filesystem::copy(directory, copy, renamed);
        if (renamed) {
            return false;
        }
        flip(copy, text);
        const auto opened = Storage::open(copy, notebook(), {"library", NodeId(1)}, limits);
        std::filesystem::remove_all(copy);
        return !opened;
    }

    Gate gate;
    StorageLimits limits{64 << 10, 32 << 10, 128 << 10};
    std::string directory;
    boost::asio::io_context context;
    boost::asio::executor_work_guard<boost::asio::io_context::executor_type> alive{
        context.get_executor()};
    std::unique_ptr<Committer> committer;
    std::vector<std::uint64_t> reported;
    std::optional<Error> failure;
    std::size_t linesBefore = 0;
    int syncsAtStart = 0;
};

TEST_P(CommitterTest, OneSyncCoversAllQueuedWrites)
{
    start();
    gate.shut();
    EXPECT_EQ(committer->write(line("first"), Sync::Forced), 1U);
    until([&] { return gate.logSyncs() == syncsAtStart + 1; });
    for (int i = 0; i < 100; ++i) {
        committer->write(line("more"), Sync::Forced);
    }
    EXPECT_EQ(committer->written(), 101U);
    EXPECT_EQ(committer->forced(), 101U);
    EXPECT_EQ(committer->synced(), 0U);
    gate.open();
    untilSynced(101);
    EXPECT_EQ(reported.back(), 101U);
    EXPECT_EQ(gate.logSyncs(), syncsAtStart + 2);
}

TEST_P(CommitterTest, LazyWriteDoesNotWaitForever)
{
    start();
    committer->write(line("lazy"), Sync::Lazy);
    EXPECT_EQ(committer->forced(), 0U);
    untilSynced(1);
    EXPECT_EQ(linesOn(committer->disk()).size(), 1U);
}

TEST_P(CommitterTest, LazyWriteJoinsAForcedOne)
{
    start();
    gate.shut();
    committer->write(line("first"), Sync::Forced);
    until([&] { return gate.logSyncs() == syncsAtStart + 1; });
    committer->write(line("lazy"), Sync::Lazy);
    committer->write(line("forced"), Sync::Forced);
    EXPECT_EQ(committer->forced(), 3U);
    gate.open();
    untilSynced(3);
    EXPECT_EQ(gate.logSyncs(), syncsAtStart + 2);
}

TEST_P(CommitterTest, AfterAFailureNothingIsAcknowledged)
{
    start();
    committer->write(line("good"), Sync::Forced);
    untilSynced(1);
    gate.failSyncs();
    committer->write(line("bad"), Sync::Forced);
    until([&] { return failure.has_value(); });
    EXPECT_EQ(failure->message, "refused");
    committer->write(line("later"), Sync::Forced);
    committer.reset();
    context.restart();
    context.poll();
    EXPECT_THAT(reported, ElementsAre(1));
}

TEST_P(CommitterTest, InjectedFullDiskStopsIt)
{
    start();
    committer->setFault({1, {}, true});
    committer->write(line("x"), Sync::Forced);
    until([&] { return failure.has_value(); });
    EXPECT_THAT(failure->message, HasSubstr("the disk is full (an injected fault)"));
    EXPECT_TRUE(reported.empty());
}

/// A limit of the operating system: the file cannot grow, but the process must survive.
TEST_P(CommitterTest, FileSizeLimitStopsIt)
{
    limits.segmentBytes = 1 << 20; // prepared before the limit comes
    start();
    committer->write(line("good"), Sync::Forced);
    untilSynced(1);
    untilSpareIsPrepared();
    rlimit before{};
    ASSERT_EQ(::getrlimit(RLIMIT_FSIZE, &before), 0);
    auto limited = before;
    limited.rlim_cur = 16 << 10;
    ASSERT_EQ(::setrlimit(RLIMIT_FSIZE, &limited), 0);
    for (int i = 0; i < 100; ++i) {
        committer->write(line(std::string(1000, 'x')), Sync::Forced);
    }
    until([&] { return failure.has_value(); });
    ASSERT_EQ(::setrlimit(RLIMIT_FSIZE, &before), 0);
    EXPECT_THAT(failure->message, HasSubstr("File too large"));
    const auto acknowledged = reported.back();
    EXPECT_LT(acknowledged, 101U);
    committer.reset();
    EXPECT_GE(linesOn(openStorage()->disk()).size(), acknowledged);
}

/// The log has room, but the next segment does not fit. Writes go on, and so does the preparation
/// once there is room.
TEST_P(CommitterTest, ASegmentThatDoesNotFitIsTriedAgain)
{
    rlimit before{};
    ASSERT_EQ(::getrlimit(RLIMIT_FSIZE, &before), 0);
    auto limited = before;
    limited.rlim_cur = 48 << 10;
    ASSERT_EQ(::setrlimit(RLIMIT_FSIZE, &limited), 0);
    start();
    std::vector<std::string> reasons;
    committer->watchDiskSpace([&](const std::string& why) { reasons.push_back(why); });
    untilSynced(committer->write(line("good"), Sync::Forced));
    until([&] { return reasons.size() == 1; });
    untilSynced(committer->write(line("also good"), Sync::Forced));
    ASSERT_EQ(::setrlimit(RLIMIT_FSIZE, &before), 0);
    until([&] { return reasons.size() == 2; });
    EXPECT_THAT(reasons[0], HasSubstr("File too large"));
    EXPECT_EQ(reasons[1], "");
    EXPECT_FALSE(failure);
}

TEST_P(CommitterTest, OnANearlyFullDiskCommitsWaitForTheNextSegment)
{
    gate.capacity = 280 << 10;
    start();
    untilSpareIsPrepared();
    gate.holdsMaintenance = true;
    while (committer->reservedBytes() > 0 && !HasFailure()) {
        untilSynced(committer->write(line(std::string(1000, 'x')), Sync::Forced));
    }
    const auto waiting = committer->write(line("waits"), Sync::Forced);
    context.restart();
    context.run_for(std::chrono::milliseconds(200));
    EXPECT_LT(committer->synced(), waiting);

    gate.holdsMaintenance = false;
    gate.holdsMaintenance.notify_all();
    untilSynced(waiting);
    EXPECT_FALSE(failure);
}

TEST_P(CommitterTest, ASlowDiskIsSlow)
{
    start();
    constexpr auto latency = std::chrono::milliseconds(60);
    committer->setFault({1, latency, false});
    const auto begin = std::chrono::steady_clock::now();
    committer->write(line("x"), Sync::Forced);
    untilSynced(1);
    EXPECT_GE(std::chrono::steady_clock::now() - begin, latency);
}

TEST_P(CommitterTest, QueuedWritesAreDurableAtTheEnd)
{
    start();
    for (int i = 0; i < 50; ++i) {
        committer->write(line(std::to_string(i)), i % 2 == 0 ? Sync::Forced : Sync::Lazy);
    }
    committer.reset();
    context.restart();
    context.poll();
    const auto heard = reported.size();
    EXPECT_EQ(heard, 0U) << "no callback comes after the end";
    EXPECT_EQ(linesOn(openStorage()->disk()).size(), 50U);
}

TEST_P(CommitterTest, WritesCheckpointsAndSegmentsUnderLoad)
{
    std::vector<std::string> expected;
    for (int boot = 0; boot < 3; ++boot) {
        linesBefore = expected.size();
        start();
        EXPECT_EQ(linesOn(committer->disk()), expected);
        for (int i = 0; i < 1500; ++i) {
            expected.push_back(std::to_string(i) + std::string(400, 'x'));
            const auto number = committer->write(line(expected.back()), Sync::Forced);
            if (i % 16 == 15) {
                untilSynced(number);
            }
        }
        ASSERT_FALSE(failure) << failure->text();
        committer.reset();
    }
    const auto storage = openStorage();
    EXPECT_EQ(linesOn(storage->disk()), expected);
    EXPECT_EQ(storage->incarnation(), 4U);
    std::uint64_t bytes = 0;
    for (const auto& entry : std::filesystem::directory_iterator(directory)) {
        bytes += entry.file_size();
    }
    EXPECT_LT(bytes, 6U << 20) << "old segments and checkpoints stay";
}

TEST_P(CommitterTest, SyncsAQuickDiskOnTheExecutor)
{
    start();
    committer->write(line("nobody knows the disk yet"), Sync::Forced);
    untilSynced(1);
    committer->write(line("a"), Sync::Forced);
    committer->write(line("b"), Sync::Lazy);
    if (GetParam() == Duration::zero()) {
        gate.shut();
    }
    context.restart();
    context.poll();
    EXPECT_EQ(committer->synced(), GetParam() == Duration::zero() ? 1U : 3U);
    gate.open();
    untilSynced(3);
    EXPECT_EQ(gate.logSyncs(), syncsAtStart + 2);
}

TEST_P(CommitterTest, TheWitnessFollowsEachCommit)
{
    start();
    for (int i = 0; i < 5; ++i) {
        untilSynced(committer->write(line("x"), Sync::Forced));
        context.restart();
        context.poll();
        EXPECT_GE(gate.witnessed(directory), committer->durable());
    }
}

TEST_P(CommitterTest, SyncsASlowDiskOnItsThread)
{
    start();
    committer->write(line("quick"), Sync::Forced);
    untilSynced(1);
    committer->setFault({1, std::chrono::milliseconds(100), false});
    committer->write(line("slow"), Sync::Forced);
    context.restart();
    context.poll();
    EXPECT_EQ(committer->synced(), 1U);
    untilSynced(2);
}

/// If an acknowledged record has a flipped bit, reading the log after the mark detects it.
TEST_P(CommitterTest, IdleTimeWritesAMark)
{
    start();
    for (const auto* text : {"first", "second", "third"}) {
        untilSynced(committer->write(line(text), Sync::Forced));
        until([&] { return isWitnessed(text); });
    }
}

INSTANTIATE_TEST_SUITE_P(Disks, CommitterTest,
                         ::testing::Values(Duration::zero(), std::chrono::hours(1)),
                         [](const auto& quick) {
                             return quick.param == Duration::zero() ? "Slow" : "Quick";
                         });

} // namespace
} // namespace lightcone::real::cluster

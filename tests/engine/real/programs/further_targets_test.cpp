#include "engine/real/programs/challenges/result.h"
#include "tests/engine/real/programs/rehearsal.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::real::programs {
namespace {

namespace json = boost::json;
using namespace std::chrono_literals;

/// The further targets that are not met, in a run that Maelstrom would accept.
std::string unmetTargetsOf(const std::string& challenge, const std::string& settings,
                           const Rehearsal::Part& nodes)
{
    static const auto chinese = [] {
        std::vector<Error> errors;
        return language::phrasesOf(LIGHTCONE_SOURCE_DIR "/resources/scenarios", "program", "zh_CN",
                                   errors);
    }();
    Rehearsal run("challenge=" + challenge + " " + settings);
    const auto& result = run.run(nodes);
    EXPECT_TRUE(result.verdict.violations.empty() && result.problem.empty()) << run.findings();
    std::string unmet;
    bool isMissed = false;
    for (const auto& each : targetOutcomesOf(*findChallenge(challenge).value(), *result.trace,
                                             EventId(result.trace->size()))) {
        if (!each.isExtra) {
            continue;
        }
        EXPECT_TRUE(chinese.find(each.measured)) << each.measured;
        isMissed = isMissed || each.status == TargetOutcome::Status::Missed;
        if (each.status != TargetOutcome::Status::Met) {
            unmet += each.target + (each.status == TargetOutcome::Status::Missed ? "; " : "?; ");
        }
    }
    EXPECT_EQ(result.passed(), !isMissed) << unmet;
    return unmet;
}

/// Two nodes with registers.
struct PlayedRegisters
{
    bool stores = true;
    bool readsOwnWrites = true;
    bool omitsReads = false;
    json::value missing{};
    std::optional<Duration> tellsAfter = Duration::zero(); ///< once, and without an acknowledgement
    std::map<std::string, json::object> registers{};

    void operator()(Rehearsal& run, const Message& message)
    {
        auto& own = registers[message.to];
        json::object writes;
        if (message.type() == "tell") {
            writes = message.body.at("writes").as_object();
        } else {
            run.answer(message, ",\"txn\":" + jsonText(execute(message, own, writes)));
            if (tellsAfter && registers.size() > 1) {
                run.write(message.to, message.to == "n0" ? "n1" : "n0",
                          R"({"type":"tell","writes":)" + jsonText(writes) + "}", *tellsAfter);
            }
        }
        for (const auto& each : stores ? writes : json::object()) {
            own[each.key()] = each.value();
        }
    }

    json::value execute(const Message& message, const json::object& own, json::object& writes) const
    {
        json::array steps;
        for (auto step : message.body.at("txn").as_array()) {
            const auto key = jsonText(step.at(1));
            if (step.at(0) == "w") {
                writes[key] = step.at(2);
            } else if (omitsReads) {
                continue;
            } else {
                step.at(2) = readsOwnWrites && writes.contains(key) ? writes.at(key)
                    : own.contains(key)                             ? own.at(key)
                                                                    : missing;
            }
            steps.push_back(step);
        }
        return steps;
    }
};

TEST(FurtherTargets, OfTransactionsAreEachMissedByTheirOwnMistake)
{
    const auto unmet = [](const char* challenge, const PlayedRegisters& nodes) {
        return unmetTargetsOf(challenge, "rate=100 time=4s nemesisInterval=1s", nodes);
    };
    for (const auto* challenge : {"6a", "6b", "6c"}) {
        EXPECT_EQ(unmet(challenge, {}), "");
    }
    EXPECT_EQ(unmet("6c", {.stores = false, .readsOwnWrites = false}),
              "read its own writes; keep writes; replicate writes; ");
    EXPECT_EQ(unmet("6a", {.stores = false}), "keep writes; ");
    EXPECT_EQ(unmet("6a", {.readsOwnWrites = false}), "read its own writes; ");
    EXPECT_EQ(unmet("6a", {.missing = json::value(0)}), "invent no value; ");
    EXPECT_THAT(unmet("6a", {.omitsReads = true}), testing::StartsWith("answer each step; "));
    EXPECT_EQ(unmet("6b", {.tellsAfter = std::nullopt}), "replicate writes; ");
}

TEST(FurtherTargets, SlowReplicationAndAPartitionForTheWholeRunMissNothing)
{
    EXPECT_EQ(unmetTargetsOf("6c", "rate=100 time=2s nemesisInterval=99m",
                             PlayedRegisters{.tellsAfter = 8s}),
              "");
}

TEST(FurtherTargets, WhatWasNotExaminedIsNotMetAndFailsNothing)
{
    EXPECT_EQ(unmetTargetsOf("6a", "rate=0 time=1s\nrequest txn w 1 1\n", PlayedRegisters()),
              "read its own writes?; ");
}

/// Nodes with logs, which they share unless each counts its offsets from another million.
struct PlayedLogs
{
    enum class Lists : std::uint8_t { Last, Highest, Next, OfEachClient, Nothing, Zero, EndOfLog };

    Lists lists = Lists::Last;
    bool shares = true;
    std::map<std::string, std::map<std::int64_t, json::value>> logs{};
    std::map<std::string, std::int64_t> commits{};

    void operator()(Rehearsal& run, const Message& message)
    {
        const auto logOf = [&](std::string_view key) -> auto& {
            return logs[(shares ? "" : message.to + " ") + std::string(key)];
        };
        const auto commitOf = [&](std::string_view key) -> auto& {
            return commits[(lists == Lists::OfEachClient ? message.from : message.to) + " "
                           + std::string(key)];
        };
        json::object result;
        if (message.type() == "send") {
            auto& log = logOf(message.body.at("key").as_string());
            const auto offset = std::ssize(log) + (shares || message.to == "n0" ? 0 : 1'000'000);
            log[offset] = message.body.at("msg");
            run.answer(message, ",\"offset\":" + std::to_string(offset));
        } else if (message.type() == "poll") {
            for (const auto& each : message.body.at("offsets").as_object()) {
                auto& entries = result[each.key()].emplace_array();
                for (const auto& [offset, value] : logOf(each.key())) {
                    if (offset >= each.value().as_int64()) {
                        entries.emplace_back(json::array{offset, value});
                    }
                }
            }
            run.answer(message, ",\"msgs\":" + jsonText(result));
        } else if (message.type() == "commit_offsets") {
            for (const auto& each : message.body.at("offsets").as_object()) {
                auto& known = commitOf(each.key());
                known = std::max(lists == Lists::Highest ? known : 0,
                                 each.value().as_int64() + (lists == Lists::Next ? 1 : 0));
            }
            run.answer(message);
        } else {
            for (const auto& each :
                 lists == Lists::Nothing ? json::array() : message.body.at("keys").as_array()) {
                const auto& key = each.as_string();
                result[key] = lists == Lists::Zero ? 0
                    : lists == Lists::EndOfLog     ? std::ssize(logOf(key)) - 1
                                                   : commitOf(key);
            }
            run.answer(message, ",\"offsets\":" + jsonText(result));
        }
    }
};

TEST(FurtherTargets, OfLogsAllowEveryWayToKeepCommitsButNoWayToIgnoreThem)
{
    using Lists = PlayedLogs::Lists;
    const std::string settings = "time=3s";
    for (const auto lists : {Lists::Last, Lists::Highest, Lists::Next, Lists::OfEachClient}) {
        EXPECT_EQ(unmetTargetsOf("5c", settings, PlayedLogs{lists}), "");
    }
    for (const auto lists : {Lists::Nothing, Lists::Zero, Lists::EndOfLog}) {
        EXPECT_EQ(unmetTargetsOf("5a", settings, PlayedLogs{lists}), "list what was committed; ");
    }
    EXPECT_EQ(unmetTargetsOf("5b", settings, PlayedLogs{Lists::Last, false}),
              "replicate messages; ");
}

/// Nodes that keep their values in lin-kv, which they ask for each read. With `copies`, they do
/// not.
struct PlayedBroadcast
{
    bool copies = false;
    json::array values{};
    std::map<std::int64_t, Message> reads{};

    void operator()(Rehearsal& run, const Message& message)
    {
        if (message.type() == "broadcast") {
            values.push_back(message.body.at("message"));
            run.answer(message);
        } else if (message.type() == "read" && !copies) {
            const auto id = std::ssize(reads);
            reads.emplace(id, message);
            run.write(message.to, "lin-kv",
                      R"({"type":"read","key":0,"msg_id":)" + std::to_string(id) + "}");
        } else {
            run.answer(copies ? message : reads.at(*message.number("in_reply_to")),
                       ",\"messages\":" + jsonText(values));
        }
    }
};

TEST(FurtherTargets, ABroadcastIsReadFromTheNodesOwnCopy)
{
    EXPECT_EQ(unmetTargetsOf("3c", "", PlayedBroadcast{true}), "");
    EXPECT_EQ(unmetTargetsOf("3c", "", PlayedBroadcast{false}), "read its own copy; ");
    EXPECT_EQ(unmetTargetsOf("3d", "nodes=3 time=2s", PlayedBroadcast{false}),
              "read its own copy; ");
}

TEST(FurtherTargets, ProbesAreNoOperations)
{
    Rehearsal run("challenge=3b rate=0 time=1s\nrequest broadcast 7\n");
    const auto& result = run.run(PlayedBroadcast{true});
    EXPECT_EQ(run.all("read").size(), 10U);
    EXPECT_EQ(result.metrics.operations, 6U);
    EXPECT_EQ(result.counts.sent, 6U);
}

} // namespace
} // namespace lightcone::real::programs

#include "engine/real/logs/live/follower.h"
#include "engine/trace/hash.h"
#include "tests/engine/real/logs/etcd_lines.h"
#include "tests/engine/real/logs/foreign_run.h"
#include "tests/support/seeds.h"

#include <gmock/gmock.h>

#include <array>
#include <sstream>

namespace lightcone::real::logs {
namespace {

/// They have the time, the node, the role and the term. "~" is a place where JSON may have blanks.
constexpr std::array<std::string_view, 8> formsOfSameFacts{
    "2026/03/01 {0} became {2} for term {3}",
    "2026-03-01T{0}Z INFO role={2} term={3}",
    "[{0}] [info] n{1} is now {2}, term: {3}",
    R"({{~"time"~:~"2026-03-01T{0}Z",~"node":~"n{1}",~"role"~:~"{2}",~"term"~:~{3}~}})",
    R"({{~"ts":~"2026-03-01T{0}Z",~"msg":~"became {2}",~"id":~{1},~"vars":~{{~"term"~:~{3}}}}})",
    R"({{~"level"~:~"info",~"ts":~"2026-03-01T{0}Z",~"msg":~"aaaaaaaaaaa{1} became {2} at term {3}"}})",
    R"({{~"log"~:~"2026-03-01 {0} I | raft: aaaaaaaaaaa{1} became {2} at term {3}\n",~"stream":~"stderr"}})",
    "2026-03-01T{0}Z [INFO]  raft: entering {2} state: node=\"Node at a:{1} [{2}]\" term={3}"};

struct RoleChange
{
    std::uint64_t second;
    std::uint64_t node;
    std::string_view role;
    std::uint64_t term;
};

/// Several elections often share a second.
std::vector<RoleChange> randomElections(Dice& dice)
{
    std::vector<RoleChange> all;
    std::uint64_t second = 0;
    for (std::uint64_t term = 1, last = 3 + dice.below(4); term <= last; ++term) {
        second += dice.below(2) * dice.below(9);
        const auto winner = dice.below(3);
        if (!all.empty() && all.back().node == winner + 1) {
            all.push_back({second, winner + 1, "follower", term - 1});
        }
        all.push_back({second, winner + 1, "candidate", term});
        all.push_back({second, (winner + 1) % 3 + 1, "follower", term});
        all.push_back({second, (winner + 2) % 3 + 1, "follower", term});
        all.push_back({second, winner + 1, "leader", term});
    }
    return all;
}

/// With dice the files get banners, and another hour, order and spacing.
ForeignFiles filesOfElections(const std::vector<RoleChange>& changes, std::string_view form,
                              Dice* dice)
{
    const auto below = [&](std::uint64_t bound) {
        return dice != nullptr ? dice->below(bound) : 0;
    };
    constexpr std::array<std::string_view, 4> banner{
        "==========\n", "Starting the store, version 2.1\n", "  |_| \\_\\\n", "port: 7001\n"};
    ForeignFiles files{{"n1.log", ""}, {"n2.log", ""}, {"n3.log", ""}};
    for (auto& file : files) {
        for (auto lines = below(2) * below(30); lines > 0; --lines) {
            file.second += banner.at(below(banner.size()));
        }
    }
    const auto hour = below(24);
    for (const auto& each : changes) {
        const auto time = fmt::format("{:02}:00:{:02}", hour, each.second);
        for (const char letter :
             fmt::format(fmt::runtime(form), time, each.node, each.role, each.term) + "\n") {
            files[each.node - 1].second.append(letter == '~' ? below(3) : 1,
                                               letter == '~' ? ' ' : letter);
        }
    }
    std::swap(files[0], files[below(3)]);
    std::swap(files[1], files[1 + below(2)]);
    return files;
}

/// The summaries without their times of day and line numbers, the last states and the verdict.
Text factsOfElections(const ForeignRun& run)
{
    auto facts = run.each(trace::Kind::Say, [](EventId, const trace::Event& event) {
        std::istringstream lines(ForeignRun::textOf(event));
        std::string reported;
        for (std::string line; std::getline(lines, line);) {
            reported +=
                line.find("“") == line.npos ? line.substr(0, line.find(" ends at")) + "\n" : "";
        }
        return reported + std::to_string(event.at.time_since_epoch() / std::chrono::seconds(1));
    });
    for (const auto& member : run.run.trace->about().members) {
        facts.push_back(fmt::format("{} {} {}", member.name, run.last(member.name, "role"),
                                    run.last(member.name, "term")));
    }
    facts.push_back(fmt::format("{} {} {}", run.run.report.format, run.runs.size(), run.accuses()));
    return facts;
}

TEST(SameFacts, NoBannerHourOrderOrSpacingChangesThem)
{
    const auto* only = std::getenv("LIGHTCONE_SEED");
    const std::uint64_t first = only != nullptr ? std::strtoull(only, nullptr, 10) : 1;
    for (auto seed = first; seed < first + (only != nullptr ? 1 : test::scaledSeeds(32)); ++seed) {
        Dice dice(seed);
        const auto changes = randomElections(dice);
        for (const auto form : formsOfSameFacts) {
            SCOPED_TRACE(test::replayCommand(seed) + "\n" + std::string(form));
            const auto facts =
                factsOfElections(ForeignRun(filesOfElections(changes, form, nullptr)));
            for (const auto& each : changes) {
                if (each.role == "leader") {
                    ASSERT_THAT(
                        facts.at(each.term - 1),
                        testing::HasSubstr(fmt::format("{} won term {}\n", each.node, each.term)));
                }
            }
            ASSERT_EQ(factsOfElections(ForeignRun(filesOfElections(changes, form, &dice))), facts);
        }
    }
}

/// Takes a few lines from the front of one file, so that the others are late.
LineBatches takeRandomPiece(ForeignFiles& files, Dice& dice)
{
    auto& [name, text] = files[dice.below(files.size())];
    const auto length = text.find('\n', dice.below(text.size())) + 1;
    LineBatches piece{{name, {text.substr(0, length)}}};
    text.erase(0, length);
    std::erase_if(files, [](const auto& file) { return file.second.empty(); });
    return piece;
}

TEST(SameFacts, FollowingInRandomPiecesEndsAsAWholeImport)
{
    const auto* only = std::getenv("LIGHTCONE_SEED");
    const std::uint64_t first = only != nullptr ? std::strtoull(only, nullptr, 10) : 1;
    for (auto seed = first; seed < first + (only != nullptr ? 1 : test::scaledSeeds(8)); ++seed) {
        Dice dice(seed);
        const auto changes = randomElections(dice);
        for (const auto form : formsOfSameFacts) {
            SCOPED_TRACE(test::replayCommand(seed) + "\n" + std::string(form));
            auto files = filesOfElections(changes, form, &dice);
            std::ranges::sort(files);
            const ForeignRun whole(files);
            auto revision = LogRevision::empty();
            while (!files.empty()) {
                revision = revision.next({}, takeRandomPiece(files, dice), {});
            }
            ASSERT_EQ(trace::traceHash(*revision.run->trace), trace::traceHash(*whole.run.trace));
        }
    }
}

TEST(SameFacts, DroppingRoutineLinesOfFollowedLogsChangesNone)
{
    const auto* only = std::getenv("LIGHTCONE_SEED");
    const std::uint64_t first = only != nullptr ? std::strtoull(only, nullptr, 10) : 1;
    for (auto seed = first; seed < first + (only != nullptr ? 1 : test::scaledSeeds(8)); ++seed) {
        SCOPED_TRACE(test::replayCommand(seed));
        Dice dice(seed);
        ForeignFiles files{{"n1.log", ""}, {"n2.log", ""}, {"n3.log", ""}};
        double time = 1;
        for (const auto& each : randomElections(dice)) {
            files[each.node - 1].second +=
                etcdLog({fmt::format("{} {} became {} at term {}", time += 0.001,
                                     "ABC"[each.node - 1], each.role, each.term)});
            for (int i = 0; each.role == "leader" && i < 1'500; ++i) {
                files[dice.below(3)].second += etcdLog({fmt::format("{} idle", time += 0.001)});
            }
        }
        ForeignRun run(files);
        const auto facts = factsOfElections(run);
        auto revision = LogRevision::empty();
        while (!files.empty()) {
            revision =
                revision.next(RetainedLines::Selection{1'500}, takeRandomPiece(files, dice), {});
        }
        ASSERT_LT(revision.run->trace->size(), run.run.trace->size());
        run.run.trace = revision.run->trace;
        run.run.states = revision.run->states;
        ASSERT_EQ(factsOfElections(run), facts);
    }
}

} // namespace
} // namespace lightcone::real::logs

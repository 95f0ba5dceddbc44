#include "engine/real/logs/live/follower.h"
#include "engine/real/logs/readers/log_reader.h"
#include "engine/real/logs/readers/replay_filter.h"
#include "engine/trace/hash.h"
#include "tests/engine/real/logs/etcd_lines.h"
#include "tests/engine/real/logs/foreign_run.h"
#include "tests/support/seeds.h"

#include <gmock/gmock.h>

#include <array>
#include <fstream>
#include <sstream>
#include <unistd.h>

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

/// Writes the logs of pods as the kubelet does, and follows them.
class FollowedPods final : public LineSink
{
public:
    explicit FollowedPods(Dice& dice)
        : m_dice(dice)
    {
    }
    ~FollowedPods() override { std::filesystem::remove_all(folder); }

    void append(const std::string& log, std::string_view lines) override
    {
        m_arrivals[log].lines += lines;
    }
    void setState(const std::string&, session::LiveNode::State, std::string) override { }
    void remark(const std::string&, std::string sentence) override { ADD_FAILURE() << sentence; }

    /// The container may restart before the line, and the runtime may split the line anywhere.
    void write(const RoleChange& change, std::string_view line)
    {
        const auto restarts = m_restarts[change.node] += m_dice.chance(0.3) ? 1 : 0;
        const auto path =
            folder / fmt::format("default_n{0}_3f2a{0}/raft/{1}.log", change.node, restarts);
        if (!std::filesystem::exists(path)) {
            std::filesystem::create_directories(path.parent_path());
            m_readers.push_back(fileReader(path.string(), false, m_known, *this));
        }
        while (!line.empty()) {
            const auto piece = line.substr(0, 1 + m_dice.below(2 * line.size()));
            line.remove_prefix(piece.size());
            const auto record = fmt::format("2026-03-01T00:00:{:02}Z stderr {} {}\n", change.second,
                                            line.empty() ? 'F' : 'P', piece);
            const auto cut = m_dice.below(record.size());
            for (const auto& bytes : {record.substr(0, cut), record.substr(cut)}) {
                std::ofstream(path, std::ios::app) << bytes;
                m_readers[m_dice.below(m_readers.size())]->poll();
            }
        }
        if (m_dice.chance(0.2)) {
            import();
        }
    }

    const LogRevision& readToEnd()
    {
        for (const auto& reader : m_readers) {
            while (reader->poll() == LogReader::Activity::Busy) { }
        }
        import();
        return m_revision;
    }

    const std::filesystem::path folder =
        std::filesystem::temp_directory_path() / fmt::format("lightcone_pods_{}", getpid());

private:
    void import() { m_revision = m_revision.next({}, std::exchange(m_arrivals, {}), {}); }

    Dice& m_dice;
    std::map<std::uint64_t, int> m_restarts; ///< by node
    FileFingerprints m_known;
    std::vector<std::unique_ptr<LogReader>> m_readers;
    LineBatches m_arrivals;
    LogRevision m_revision = LogRevision::empty();
};

TEST(SameFacts, FollowingContainersThatRestartAndSplitLinesChangesNone)
{
    const auto* only = std::getenv("LIGHTCONE_SEED");
    const std::uint64_t first = only != nullptr ? std::strtoull(only, nullptr, 10) : 1;
    for (auto seed = first; seed < first + (only != nullptr ? 1 : test::scaledSeeds(8)); ++seed) {
        Dice dice(seed);
        auto changes = randomElections(dice);
        // The order of equal timestamps depends on the files, and these differ from the plain logs.
        for (std::size_t i = 0; i < changes.size(); ++i) {
            changes[i].second = i;
        }
        for (const auto form : formsOfSameFacts) {
            SCOPED_TRACE(test::replayCommand(seed) + "\n" + std::string(form));
            FollowedPods pods(dice);
            for (const auto& each : changes) {
                const auto line = filesOfElections({each}, form, nullptr)[each.node - 1].second;
                pods.write(each, std::string_view(line).substr(0, line.size() - 1));
            }
            const auto followed = pods.readToEnd().run;
            const auto imported = importRuns(readInputs({pods.folder.string()}).value()).value();
            ASSERT_EQ(trace::traceHash(*followed->trace), trace::traceHash(*imported[0].trace));
            ForeignRun run(filesOfElections(changes, form, nullptr));
            const auto facts = factsOfElections(run);
            run.run = imported[0];
            ASSERT_EQ(factsOfElections(run), facts);
        }
    }
}

/// A container whose log begins anew with each restart.
struct RestartingContainer
{
    Text written{};
    std::size_t logBegin = 0; ///< in `written`
    std::size_t printed = 0; ///< the position of the command's output in `written`
    Text passed{};
};

TEST(SameFacts, ACommandThatReplaysRestartingContainersPassesEachLineAsOftenAsItWasWritten)
{
    const auto* only = std::getenv("LIGHTCONE_SEED");
    const std::uint64_t first = only != nullptr ? std::strtoull(only, nullptr, 10) : 1;
    for (auto seed = first; seed < first + (only != nullptr ? 1 : test::scaledSeeds(200)); ++seed) {
        SCOPED_TRACE(test::replayCommand(seed));
        Dice dice(seed);
        std::array<RestartingContainer, 3> containers;
        ReplayFilter filter({[&](std::string_view line) {
                                 containers.at(static_cast<std::size_t>(line[1] - '0'))
                                     .passed.emplace_back(line.substr(line.find('|') + 2));
                             },
                             [] { }});
        const bool hasTimes = dice.chance(0.5);
        int number = 0;
        const auto uniqueLine = [&] {
            return fmt::format("{}job {}", hasTimes ? "2026/03/01 14:00:01 " : "", ++number);
        };
        for (int start = 0; start < 12; ++start) {
            for (auto& each : containers) {
                if (each.passed == each.written && (start == 0 || dice.chance(0.3))) {
                    each.logBegin = each.written.size();
                    each.written.insert(each.written.end(), {"starting", uniqueLine()});
                }
                for (auto lines = dice.below(5); lines > 0; --lines) {
                    const auto kind = dice.below(3);
                    each.written.push_back(kind == 0       ? uniqueLine()
                                               : kind == 1 ? each.written.back()
                                                           : "idle");
                }
                each.printed = each.logBegin;
            }
            filter.restart();
            const bool fails = start < 11 && dice.chance(0.5);
            const std::string padding(2 + dice.below(3), ' ');
            const auto isPrinted = [](const auto& each) {
                return each.printed == each.written.size();
            };
            while (!std::ranges::all_of(containers, isPrinted) && !(fails && dice.chance(0.05))) {
                const auto index = dice.below(containers.size());
                if (auto& each = containers.at(index); !isPrinted(each)) {
                    filter.add(
                        fmt::format("n{}{}| {}", index, padding, each.written[each.printed++]));
                }
            }
            if (!fails) {
                filter.flush();
            }
        }
        for (const auto& each : containers) {
            ASSERT_EQ(each.passed, each.written);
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

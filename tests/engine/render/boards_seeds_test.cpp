// The boards of free runs, in the panes of a window of 1366×768.

#include "tests/engine/render/free_run.h"
#include "tests/support/random_runs.h"
#include "tests/support/seeds.h"

#include <gmock/gmock.h>

#include <cstdlib>
#include <fstream>

namespace lightcone::render::boards_seeds_test {
namespace {

std::vector<test::SizedCluster> boardClusters()
{
    std::vector<test::SizedCluster> all;
    for (const int size : {3, 7}) {
        const auto add = [&](const char* name, const std::string& line, const char* load = "") {
            all.push_back({fmt::format("{}{}", name, size), line, load});
        };
        add("raft", fmt::format("raft nodes={}", size));
        add("paxos", fmt::format("paxos nodes={}", size));
        add("decree", fmt::format("paxos mode=single nodes={}", size), R"(mix="propose:1")");
        add("commit", fmt::format("two_phase_commit participants={}", size - 1),
            R"(mix="{transact [write a 1, write b 1]}:1" values=unique)");
        for (const auto* strategy : {"primaryBackup", "chain", "quorum"}) {
            add(strategy, fmt::format("replication strategy={} nodes={}", strategy, size));
        }
        add("shards", fmt::format("partitioning nodes={}", size), "keys=64");
        add("balancer", fmt::format("load_balancer backends={}", size));
        std::string services;
        std::string steps;
        for (int i = 1; i < size; ++i) {
            services += fmt::format("service s{} stock=90 ", i);
            steps += fmt::format(" step t{0} on s{0}: take stock 1 undo add stock 1", i);
        }
        add("saga", fmt::format(R"(saga script="{}saga trip(price=1){}")", services, steps));
    }
    return all;
}

/// Returns where each node's row has its name. The steps of a saga name their services too, so the
/// last name counts.
std::map<NodeId, std::pair<double, double>> namesOn(const Drawing& board,
                                                    const trace::RunInfo& about)
{
    std::map<NodeId, std::pair<double, double>> places;
    for (const auto& item : board.items) {
        const auto* text = std::get_if<TextItem>(&item.shape);
        if (text != nullptr && item.hitTarget.kind == HitTarget::Kind::Node
            && text->text == about.nameOf(item.hitTarget.node)) {
            places[item.hitTarget.node] = {text->at.x, text->at.y};
        }
    }
    return places;
}

std::size_t rowCountOf(const test::SizedCluster& cluster)
{
    const std::size_t size = cluster.name.ends_with('7') ? 7 : 3;
    return cluster.name.starts_with("saga") ? size - 1 : size;
}

class BoardInItsPane : public testing::TestWithParam<test::SizedCluster>
{
};

TEST_P(BoardInItsPane, KeepsEachRowInPlaceAndReadable)
{
    constexpr std::uint64_t moments = 8;
    for (std::uint64_t seed = 1; seed <= test::scaledSeeds(2); ++seed) {
        auto busy = GetParam();
        busy.load += busy.load.contains("keys") ? "" : " keys=12";
        const auto opening = fmt::format("cluster {} seed={} clients=3\n", busy.line, seed);
        const auto members = test::recordText(opening + "run 1ms\n").trace->about().members;
        const auto run = test::recordText(
            opening
            + fmt::format("run 400ms\nload loop=open rate=25/s {0}\nrun 400ms\ncrash {1}\n"
                          "run 600ms\nrestart {1}\nisolate {2}\nrun 500ms\nheal\nrun 300ms\n",
                          busy.load, members[(seed - 1) % members.size()].name,
                          members[(seed + 1) % members.size()].name));
        const auto& about = run.trace->about();
        for (const auto& [width, height] : {std::pair(360.0, 390.0), std::pair(440.0, 295.0)}) {
            for (std::size_t which = 0; which < boardsOf(about).size(); ++which) {
                std::optional<std::map<NodeId, std::pair<double, double>>> first;
                for (std::uint64_t moment = 1; moment <= moments; ++moment) {
                    const auto name = fmt::format("{}_{}_{}_{}_{}", busy.name, seed, width,
                                                  boardsOf(about)[which].kind, moment);
                    SCOPED_TRACE(name);
                    const auto state =
                        run.states->at(EventId(run.trace->size() * moment / moments));
                    TopologyOptions options;
                    options.width = width;
                    options.height = height;
                    options.now = state.now;
                    const auto board =
                        drawBoard(about, state, run.trace.get(), options, SvgMeasure(), which)
                            .drawing;
                    EXPECT_THAT(diagnosticsOf(board, SvgMeasure()), testing::IsEmpty());
                    const auto names = namesOn(board, about);
                    EXPECT_EQ(names.size(), rowCountOf(busy));
                    first = first.value_or(names);
                    EXPECT_EQ(names, *first);
                }
            }
        }
    }
}

INSTANTIATE_TEST_SUITE_P(Sizes, BoardInItsPane, testing::ValuesIn(boardClusters()),
                         testing::PrintToStringParamName());

TEST(BallotsBoard, ShowsTheValueThatEachAcceptorHolds)
{
    FreeRun run("cluster paxos mode=single nodes=5 clients=5 clientTimeout=10s clientPatience=20s "
                "backOff=60m mostBackOff=60m\n"
                "rule drop Accept\n"
                "partition {n1 n2 n3} {n4 n5}\n"
                "request propose apple from c1 to n1\n"
                "until n1.role == proposing\n"
                "partition {n2 n3 n4} {n1} {n5}\n"
                "request propose plum from c2 to n2\n"
                "until n2.role == proposing\n"
                "partition {n3 n4 n5} {n1} {n2}\n"
                "request propose pear from c3 to n3\n"
                "until n3.role == proposing\n"
                "partition {n1 n4 n5} {n2} {n3}\n"
                "request propose fig from c4 to n4\n"
                "until n4.role == proposing\n"
                "request propose lime from c5 to n5\n"
                "until n5.role == proposing\n"
                "run 1ms\n");
    const std::vector<std::string> held{"apple", "plum", "pear", "apple", "apple"};
    for (const double width : {340.0, 360.0, 455.0, 640.0, 1000.0}) {
        run.options.width = width;
        std::vector<std::vector<std::string>> rows(held.size());
        for (const auto& item : run.board().items) {
            const auto* text = std::get_if<TextItem>(&item.shape);
            if (text != nullptr && item.hitTarget.kind == HitTarget::Kind::Cell) {
                rows.at(item.hitTarget.node.value - 1).push_back(text->text);
            }
        }
        for (std::size_t row = 0; row < held.size(); ++row) {
            EXPECT_THAT(rows[row], testing::Contains(held[row])) << width << ", n" << row + 1;
        }
        EXPECT_THAT(diagnosticsOf(run.board(), SvgMeasure()), testing::IsEmpty()) << width;
    }
}

TEST(BallotsBoard, HasTheQuorumOfTheRoundEvenIfABugChangesIt)
{
    const FreeRun run("cluster paxos mode=single nodes=5 mistake=disjointQuorums\nrun 1ms\n"
                      "request propose blue from c1 to n1\ndeliver Propose from c1 to n1\nstop\n");
    EXPECT_THAT(allTexts(run.board()), testing::Contains(testing::EndsWith("needs 2")));
}

} // namespace
} // namespace lightcone::render::boards_seeds_test

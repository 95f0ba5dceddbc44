#include "engine/explain/episodes/figure/figure.h"
#include "tests/support/random_runs.h"

#include <gmock/gmock.h>

namespace lightcone::explain::episodes::needed_rounds_test {
namespace {

TEST(FigureOfARequest, HasTheRoundThatCarriesAnAdoptedValue)
{
    const auto run = test::recordText(
        "cluster paxos mode=single nodes=5 clients=2 clientTimeout=10s clientPatience=20s\n"
        "run 1ms\n"
        "request propose fig from c1 to n1\n"
        "deliver Propose from c1 to n1\n"
        "fire n1 disk\n"
        "deliver Prepare from n1 to n3\n"
        "fire n3 disk\n"
        "deliver Promise from n3 to n1\n"
        "deliver Prepare from n1 to n5\n"
        "fire n5 disk\n"
        "deliver Promise from n5 to n1\n"
        "fire n1 disk\n"
        "deliver Accept from n1 to n3\n"
        "fire n3 disk\n"
        "crash n1\n"
        "request propose lime from c2 to n4\n"
        "deliver Propose from c2 to n4\n"
        "fire n4 disk\n"
        "deliver Prepare from n4 to n3\n"
        "fire n3 disk\n"
        "deliver Promise from n3 to n4\n"
        "deliver Prepare from n4 to n5\n"
        "fire n5 disk\n"
        "deliver Promise from n5 to n4\n"
        "fire n4 disk\n"
        "deliver Accept from n4 to n3\n"
        "fire n3 disk\n"
        "deliver Accepted from n3 to n4\n"
        "deliver Accept from n4 to n5\n"
        "fire n5 disk\n"
        "deliver Accepted from n5 to n4\n"
        "until kind == reply and node == c2 within 1s\n");
    const EventId last(run.trace->size());
    const auto figures = FigureBuilder(run.trace, run.states, last, (*run.trace)[last].at, {})
                             .figuresByName("c2#1", {})
                             .value();
    const auto& diagram = figures.front().diagram;
    const auto titled = [](const char* title) {
        return testing::Field(&render::DiagramRound::title, title);
    };
    EXPECT_THAT(diagram.picture.rounds,
                testing::IsSupersetOf({titled("Prepare 4"), titled("Accept 4: fig")}));
    // Mermaid has the rows, so they need each reply that made a quorum.
    std::set<std::string> replies;
    for (const auto& row : diagram.rows) {
        if (row.kind == render::SequenceDiagram::Row::Kind::Message) {
            replies.insert(fmt::format("{} {}", (*run.trace)[row.event].payload->name(),
                                       run.trace->about().nameOf(row.node)));
        }
    }
    EXPECT_THAT(replies,
                testing::IsSupersetOf({"Promise n3", "Promise n5", "Accepted n3", "Accepted n5"}));
    EXPECT_THAT(mermaidOf(figures, {}), testing::ContainsRegex("p4->>p2: Prepare 4[^\n]*late"));
}

} // namespace
} // namespace lightcone::explain::episodes::needed_rounds_test

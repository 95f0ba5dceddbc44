// The Mermaid diagram of a whole run, with the labels of the pictures.

#include "engine/render/sequence_diagram/sequence_diagram.h"
#include "engine/trace/formats/writers.h"
#include "tests/support/random_runs.h"

#include <gmock/gmock.h>

#include <sstream>

namespace lightcone::render::mermaid_test {
namespace {

using testing::AllOf;
using testing::HasSubstr;

std::vector<std::string> mermaidLinesOf(const trace::Trace& trace,
                                        trace::formats::ExportRange range = {})
{
    range.trace = &trace;
    range.labelOf = [&](EventId id) { return sequenceLabelOf(trace, id); };
    range.titleOf = [&](EventId id) { return sequenceTitleOf(trace, range.states, id); };
    std::stringstream text;
    EXPECT_TRUE(trace::formats::writeMermaid(range, text));
    std::vector<std::string> lines;
    for (std::string line; std::getline(text, line);) {
        lines.push_back(line);
    }
    return lines;
}

std::size_t arrowCountIn(const std::vector<std::string>& lines)
{
    return static_cast<std::size_t>(std::ranges::count_if(lines, [](const std::string& line) {
        return line.contains(": ") && line.substr(0, line.find(':')).contains('-');
    }));
}

TEST(MermaidOfARun, ShowsWhenALateMessageLeft)
{
    const auto lines = mermaidLinesOf(
        *test::recordText("cluster paxos mode=single nodes=3 clients=2 clientTimeout=10s "
                          "latency=2ms backOff=60m mostBackOff=60m\n"
                          "rule hold Accept from n1 as late\n"
                          "request propose plum from c1 to n1\n"
                          "until n1.role == proposing\n"
                          "cut n1 n3\n"
                          "request propose pear from c2 to n3\n"
                          "until n3.chosenIndex == 1\n"
                          "unrule late\n"
                          "run 10ms\n")
             .trace);
    const auto firstLine = [&](const testing::Matcher<std::string>& matcher) {
        return std::ranges::find_if(lines, testing::Matches(matcher)) - lines.begin();
    };
    const auto leaves =
        firstLine(AllOf(HasSubstr("Note over n1:"), HasSubstr("late"), HasSubstr("plum")));
    const auto rivalBegins = firstLine(HasSubstr("Prepare 3"));
    const auto arrives =
        firstLine(AllOf(HasSubstr("n1->>n2"), HasSubstr("plum"), HasSubstr("late")));
    EXPECT_LT(leaves, rivalBegins);
    EXPECT_LT(rivalBegins, arrives);
    EXPECT_LT(arrives, std::ssize(lines));
    EXPECT_THAT(lines,
                testing::Each(testing::Not(
                    testing::AnyOf(HasSubstr("unrule"), HasSubstr("rule hold"), HasSubstr("decree"),
                                   AllOf(HasSubstr("Prepare"), HasSubstr("late"))))));
}

TEST(MermaidOfARun, MarksAMessageThatLeftBeforeItsReceiverRestarted)
{
    const auto run = test::recordText("cluster raft nodes=3 preVote=false\nrun 1ms\ncrash n2\n"
                                      "fire n1 election\nfire n1 disk\nrestart n2\n"
                                      "deliver RequestVote from n1 to n3\n"
                                      "deliver RequestVote from n1 to n2\nstop\n");
    const auto lines = mermaidLinesOf(*run.trace);
    EXPECT_THAT(lines, testing::Contains(AllOf(HasSubstr("n1->>n2"), HasSubstr("late"))));
    EXPECT_THAT(lines,
                testing::Contains(AllOf(HasSubstr("n1->>n3"), testing::Not(HasSubstr("late")))));
}

TEST(MermaidOfARun, HasTheTitlesOfTheStepsInsteadOfTheirNotes)
{
    const auto run = test::recordText(
        "cluster paxos mode=single nodes=3 clients=2 clientTimeout=10s\nrun 1ms\ncut n1 n3\n"
        "rule drop Accepted to n1\nrequest propose red from c1 to n1\n"
        "until n2.log.0.ballot == 1\nrun 1ms\ncrash n1\nrequest propose tea from c2 to n3\n"
        "until n3.chosenIndex == 1\n");
    const auto lines = mermaidLinesOf(*run.trace, {.states = run.states.get()});
    EXPECT_THAT(lines,
                testing::Contains(AllOf(HasSubstr("Note over n2"), HasSubstr("red is chosen"))));
    EXPECT_THAT(lines, testing::Contains(HasSubstr("must propose")).Times(1));
    EXPECT_THAT(lines, testing::Contains(AllOf(HasSubstr("propose red"), HasSubstr("not tea"))));
}

TEST(MermaidOfARun, HasAnArrowForACopyInFlight)
{
    const auto run = test::recordText("cluster raft nodes=3 preVote=false\nrun 1ms\n"
                                      "fire n1 election\nfire n1 disk\n"
                                      "duplicate RequestVote from n1 to n2\nstop\n");
    EXPECT_THAT(mermaidLinesOf(*run.trace), testing::Contains(HasSubstr("n1-)n2")).Times(2));
}

TEST(MermaidOfARun, HasOneArrowForEachMessage)
{
    const auto beginsMessage = [](EventId, const trace::Event& event) {
        return event.kind == trace::Kind::Send || event.kind == trace::Kind::Duplicate;
    };
    for (const auto& cluster : test::sizedClusters()) {
        const auto trace = test::randomManualRun(cluster, 1, 30).back().trace;
        std::size_t messages = 0;
        trace::forEach(*trace, EventId(1), EventId(trace->size()),
                       [&](EventId id, const trace::Event& event) {
                           messages += beginsMessage(id, event) ? 1 : 0;
                       });
        EXPECT_EQ(arrowCountIn(mermaidLinesOf(*trace)), messages) << cluster.name;
        EXPECT_EQ(arrowCountIn(mermaidLinesOf(*trace, {.filter = beginsMessage})), messages)
            << cluster.name;
    }
}

} // namespace
} // namespace lightcone::render::mermaid_test

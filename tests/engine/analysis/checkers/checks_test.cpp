#include "engine/analysis/checkers/checks.h"
#include "engine/trace/origins.h"

#include <gtest/gtest.h>

namespace lightcone::analysis::checkers {
namespace {

Check checkAfter(std::string_view origin, const std::vector<trace::Event>& events)
{
    trace::RunInfo about;
    about.origin = origin;
    about.card.invariants = {{"one leader", "", ""}};
    trace::Trace trace(std::move(about));
    for (auto event : events) {
        trace.record(EventId(trace.size() + 1), std::move(event));
    }
    return checksOf(trace).front();
}

const trace::Event aStart{.node = NodeId(1), .kind = trace::Kind::Start};

TEST(Verdict, HoldsOnlyWithEvidence)
{
    EXPECT_EQ(Verdict().status(), VerdictStatus::NotChecked);
    EXPECT_EQ(Verdict::holds(0, "no vote").status(), VerdictStatus::NotChecked);
    EXPECT_EQ(Verdict::holds(0, "no vote").text, "no vote");
    EXPECT_TRUE(Verdict::holds(0).isVacuous());
    EXPECT_FALSE(Verdict::notChecked("it gave up").isVacuous());
    EXPECT_EQ(Verdict::holds(3).status(), VerdictStatus::Holds);
    EXPECT_EQ(Verdict::holds(3).examined(), 3U);
}

TEST(RecordedChecks, NeedSomethingThatWasExamined)
{
    EXPECT_EQ(checkAfter("simulated", {}).verdict.status(), VerdictStatus::NotChecked);
    EXPECT_EQ(checkAfter("simulated", {aStart}).verdict.examined(), 1U);
    EXPECT_EQ(checkAfter(trace::programsOrigin, {aStart}).verdict.status(),
              VerdictStatus::NotChecked)
        << "a workload needs answers";
}

/// The rule "fresh reads" after one request of that kind has ended so.
Verdict freshReadsAfter(std::uint16_t request, node::Answer answer, const std::string& when = {})
{
    trace::RunInfo about;
    about.card.invariants = {{"fresh reads", "", ""}};
    about.card.requests = {{"put"}, {"get"}};
    about.card.pictures.evidence = {{"fresh reads", when, {"get"}}};
    about.parameters = describe::toValue(node::Text{"lease"});
    trace::Trace trace(std::move(about));
    trace.record(EventId(1), aStart);
    trace.record(EventId(2), {.kind = trace::Kind::Request, .tag = request});
    trace.record(EventId(3),
                 {.cause = EventId(2),
                  .kind = trace::Kind::Reply,
                  .detail = static_cast<std::uint8_t>(answer)});
    return checksOf(trace).front().verdict;
}

TEST(Evidence, CountsOnlyWhatTestsTheRule)
{
    EXPECT_EQ(freshReadsAfter(1, node::Answer::Done).examined(), 1U);
    EXPECT_EQ(freshReadsAfter(0, node::Answer::Done).status(), VerdictStatus::NotChecked);
    EXPECT_EQ(freshReadsAfter(0, node::Answer::Done).text,
              "the run contains none of these events: get");
    EXPECT_EQ(freshReadsAfter(1, node::Answer::Refused).status(), VerdictStatus::NotChecked);
}

TEST(Evidence, FollowsTheSettings)
{
    EXPECT_EQ(freshReadsAfter(1, node::Answer::Done, "text=log|lease and text!=log").examined(),
              1U);
    EXPECT_EQ(freshReadsAfter(1, node::Answer::Done, "text!=lease").text,
              "the invariant does not apply with these settings");
    EXPECT_EQ(freshReadsAfter(1, node::Answer::Done, "text=leas").status(),
              VerdictStatus::NotChecked);
}

TEST(RecordedChecks, KeepTheFirstOfTheWorstRecords)
{
    const auto gap = verdictEvent(Verdict::notChecked("a gap"), 0);
    const auto doubt = verdictEvent(Verdict::suspect("two leaders", EventId(1)), 0);
    const auto suspect = checkAfter("live", {aStart, gap, doubt, gap});
    EXPECT_EQ(suspect.verdict.status(), VerdictStatus::Suspect);
    EXPECT_EQ(suspect.verdict.text, "two leaders");
    EXPECT_EQ(suspect.verdict.event, EventId(1));
    EXPECT_EQ(suspect.recorded, EventId(3));
    const auto broken = checkAfter("live",
                                   {verdictEvent(Verdict::violated("first"), 0), doubt,
                                    verdictEvent(Verdict::violated("second"), 0),
                                    verdictEvent(Verdict::violated("of no rule"), 7)});
    EXPECT_TRUE(broken.verdict.isViolated());
    EXPECT_EQ(broken.verdict.text, "first");
}

} // namespace
} // namespace lightcone::analysis::checkers

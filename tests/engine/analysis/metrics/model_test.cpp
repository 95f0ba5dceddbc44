#include "engine/analysis/metrics/measures.h"
#include "engine/analysis/metrics/outcome_counts.h"
#include "engine/scenario/parser/binding.h"
#include "engine/session/runner/recording.h"
#include "tests/engine/analysis/metrics/hand_made.h"
#include "tests/resources/words.h"

#include <thread>

namespace lightcone::analysis::metrics {
namespace {

using requests::RequestModel;

session::Recording recordingOf(const std::string& text)
{
    return session::recordScenario(
               preparePlan(scenario::parser::parseScenario(text).value()).value())
        .value();
}

/// With aborts, requests that are given up or wait in line, and an outage that stays open.
session::Recording troubledRun()
{
    return recordingOf("cluster two_phase_commit seed=3 clients=4 clientPatience=400ms\n"
                       "load loop=open rate=100/s\nat 500ms crash p1\nat 1s restart p1\n"
                       "at 1500ms isolate tm1\nrun 1500ms\n");
}

TEST(RequestModel, IsReadOnceForAllItsUsersAndAgainForAFork)
{
    HandMade run;
    run.operation(1ms, 2ms, 1);
    const auto act = run.text(3ms, trace::Kind::Act, "crash n2");
    const RequestModel one(*run.trace());
    EXPECT_EQ(RequestModel(*run.trace()).ended().data(), one.ended().data());
    EXPECT_EQ(one.actAt(act).nodes, std::vector{n2});
    EXPECT_EQ(one.actAt(EventId(1)).verb, faults::actions::Verb::Other);
    const auto fork = run.trace()->fork(EventId(1), "fork");
    EXPECT_TRUE(RequestModel(*fork).ended().empty());
    EXPECT_EQ(RequestModel(*fork).open().size(), 1U);
}

TEST(RequestModel, KnowsNoRequestBeyondItsEvent)
{
    const auto run = troubledRun();
    const RequestModel whole(*run.trace);
    requests::RequestTracker expected(*run.trace);
    for (EventId last(1); last <= whole.size(); last.value += 37) {
        expected.readEvents(last);
        const RequestModel part(*run.trace, last);
        ASSERT_EQ(part.submitted().size(), expected.all().size());
        ASSERT_EQ(part.ended().size(), expected.ended().size());
        ASSERT_EQ(part.begun().size(), expected.all().size() - expected.queuedRequests().size());
        for (const auto& request : part.open()) {
            const auto& known = expected.all().at(request.number);
            ASSERT_TRUE(known.isOpen() && request.isOpen() && !request.end);
            ASSERT_EQ(request.begin, known.begin);
        }
    }
}

TEST(RequestModel, IsReadOnSeveralThreadsWhileItsTraceGrows)
{
    constexpr std::uint32_t count = 20'000;
    HandMade run;
    const auto read = [&] {
        for (RequestModel model(*run.trace()); model.ended().size() < count; model.readEvents()) {
            const auto ended = model.ended();
            // Another thread may replace the array meanwhile.
            std::this_thread::yield();
            ASSERT_EQ(ended.size(), model.size().value / 2);
            ASSERT_TRUE(ended.empty() || ended.back().id.sequence == ended.size());
            ASSERT_EQ(model.open().size(), model.size().value % 2);
        }
    };
    const std::jthread one(read);
    const std::jthread other(read);
    for (std::uint32_t i = 1; i <= count; ++i) {
        run.operation(2ms * i, 2ms * i + 1ms, i);
    }
}

TEST(MetricDefinitions, AgreeWithTheOutcomeCountsOfAnyRange)
{
    const auto run = troubledRun();
    const auto end = run.run->now();
    requests::RequestTracker requests(*run.trace);
    requests.readEvents(run.run->last());
    const auto whole = countOutcomes(requests, {}, end, end);
    ASSERT_GT(std::min({whole.succeeded, whole.failed, whole.timedOut}), 0U);
    ASSERT_TRUE(requests.currentOutage(end));
    // Bounds at which requests end, and others.
    std::vector<Instant> bounds{Instant{}, at(1550ms), end};
    for (std::size_t i = 0; i < requests.ended().size(); i += 11) {
        bounds.push_back(requests.all()[requests.ended()[i]].ended);
    }
    for (const auto from : bounds) {
        for (const auto to : bounds) {
            if (from > to) {
                continue;
            }
            const auto totals =
                totalsBetween(run.trace, trace::eventAt(*run.trace, from - 1ns), from, to, {}, end);
            const OutcomeCounts counted{totals.succeeded(), totals.failed, totals.refused,
                                        totals.unknown, totals.outageTime};
            ASSERT_TRUE(counted == countOutcomes(requests, from, to, end))
                << toText(from) << " to " << toText(to);
        }
    }
}

TEST(MetricDefinitions, TheThreeKindsOfFailureKeepTheirMeanings)
{
    HandMade run({{"Total", "", "aborted"}});
    run.operation(0ms, 1ms, 1);
    run.operation(2ms, 3ms, 2, node::Answer::Refused);
    run.request(4ms, {c2, 1});
    run.event(1s, trace::Kind::Crash, n1);
    run.request(1s, {c1, 3});
    const auto totals = totalsOf(run.meter());
    const auto read = [&](Measure measure) { return definitionOf(measure).read(totals).value(); };
    EXPECT_EQ(totals.failures.at("aborted"), 1U);
    EXPECT_EQ(read(Measure::Unsuccessful), 2);
    EXPECT_EQ(totals.decided(), 3U) << "one hangs, and one has only just begun";
    EXPECT_EQ(read(Measure::FailedShare), 1);
    EXPECT_EQ(read(Measure::P99), 1e6);
    EXPECT_EQ(read(Measure::WaitP50), 996e6);
    EXPECT_TRUE(std::isinf(read(Measure::WaitP99)));
}

TEST(MetricDefinitions, EachHasOneRowAndItsOwnTranslatedLabel)
{
    const auto chinese = session::chinese("raft");
    const auto table = measureDefinitions();
    ASSERT_EQ(table.size(),
              boost::mp11::mp_size<boost::describe::describe_enumerators<Measure>>::value);
    for (const auto& row : table) {
        EXPECT_EQ(&definitionOf(row.measure), &row) << row.label;
        EXPECT_EQ(std::ranges::count(table, row.label, &MeasureDefinition::label), 1) << row.label;
        // Only experiments show the others, and their test asks for the translations.
        if (row.measure <= Measure::Unsuccessful) {
            session::expectTranslated(chinese, std::string(row.label), "the table of measures");
        }
    }
}

} // namespace
} // namespace lightcone::analysis::metrics

/// Counts each request's outcome and time again from the events, with none of the analysis' code.

#include "engine/analysis/requests/request_analysis.h"
#include "tests/engine/analysis/requests/trials.h"
#include "tests/support/client_history.h"
#include "tests/support/seeds.h"

namespace lightcone::test {
namespace {

void recountRequest(const analysis::requests::RequestAnalysis& facts,
                    const analysis::requests::Request& request, const Asked& asked,
                    const Trial& trial)
{
    SCOPED_TRACE(fmt::format("the request of event {}", asked.first));
    const auto harm = facts.impactOf(request, Trial::end);
    EXPECT_EQ(toText(request.outcome), asked.outcome);
    EXPECT_EQ(request.tries, asked.tries);
    EXPECT_EQ(request.latency(Trial::end), asked.latency());
    EXPECT_EQ(harm.isStale, asked.isStale);
    auto reached = asked.wanted;
    for (const auto& segment : facts.pathOf(request, Trial::end).segments) {
        EXPECT_EQ(segment.from, reached);
        reached += std::chrono::abs(segment.length());
    }
    EXPECT_EQ(reached, asked.ended);
    // It can have met only the trial's faults, and only those that began before its end.
    for (const auto fault : harm.faults()) {
        const auto& act = facts.trace()[fault];
        EXPECT_EQ(act.kind, trace::Kind::Act);
        EXPECT_LT(fault.value, asked.end);
        EXPECT_TRUE(std::ranges::any_of(trial.faults, [&](const auto& lines) {
            return lines.begin()->first == act.at;
        })) << fault.value;
    }
}

void recountTrial(const Trial& trial)
{
    const auto recording = recorded(trial.text(trial.all()));
    analysis::requests::RequestAnalysis facts(*recording.trace);
    facts.readEvents(EventId(recording.trace->size()));
    const auto all = askedIn(*recording.trace, Trial::end);
    ASSERT_EQ(all.size(), facts.requests().all().size());
    for (const auto& request : facts.requests().all()) {
        recountRequest(facts, request, all[request.number], trial);
    }
    const auto spansOf = [](const auto& outages) {
        std::string text;
        for (const auto& each : outages) {
            text += fmt::format("[{} {}]", toText(each.from), toText(each.to));
        }
        return text;
    };
    EXPECT_EQ(spansOf(facts.requests().outages(Trial::end)), spansOf(outagesOf(all)));
    // The check does not judge a quorum store.
    if (facts.staleReads() > 0 && trial.opening.find("strategy=quorum") == std::string::npos) {
        analysis::history::TraceHistory history(recording.trace);
        history.readEvents(facts.size());
        EXPECT_TRUE(whyNotLinearizable(history.history()).value_or("").starts_with("not linear"));
    }
}

using RecountedRequests = testing::TestWithParam<std::string>;

TEST_P(RecountedRequests, HaveTheOutcomesAndTimesOfTheEvents)
{
    for (const auto seed : trialSeeds(20)) {
        const auto trial = TrialMaker(GetParam(), seed).nextWhole();
        SCOPED_TRACE(replayCommand(seed) + "\n" + trial.text(trial.all()));
        recountTrial(trial);
    }
}

INSTANTIATE_TEST_SUITE_P(Protocols, RecountedRequests, testing::ValuesIn(trialProtocols),
                         [](const auto& each) { return each.param; });

} // namespace
} // namespace lightcone::test

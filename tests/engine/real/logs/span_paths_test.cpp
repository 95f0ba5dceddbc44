#include "engine/analysis/requests/request_analysis.h"
#include "engine/explain/episodes/episode_finder.h"
#include "engine/explain/episodes/episode_text.h"
#include "engine/explain/episodes/request/request_explanation.h"
#include "engine/trace/formats/lightcone_file.h"
#include "tests/engine/real/logs/foreign_run.h"

#include <gmock/gmock.h>

#include <random>
#include <sstream>

namespace lightcone::real::logs {
namespace {

/// Spans are numbered from 1. Times are in milliseconds.
struct GivenSpan
{
    int parent = 0;
    std::string service;
    std::string name;
    int from = 0;
    int to = 0; ///< before `from`: it has no length
    std::string kind{};
    bool failed = false;
};

std::string zipkinTextOf(const std::vector<GivenSpan>& spans)
{
    std::string text;
    int id = 0;
    for (const auto& each : spans) {
        text += text.empty() ? "[" : ",\n";
        text += fmt::format(
            R"({{"traceId":"a","id":"{}","parentId":"{}","name":"{}","kind":"{}",)"
            R"("localEndpoint":{{"serviceName":"{}"}},"timestamp":{}{}{}{}}})",
            ++id, each.parent, each.name, each.kind, each.service,
            (1'778'054'400'000 + each.from) * 1000,
            each.to < each.from ? ""
                                : fmt::format(R"(,"duration":{})", (each.to - each.from) * 1000),
            each.name == "select" ? R"(,"remoteEndpoint":{"serviceName":"db"})" : "",
            each.failed ? R"(,"tags":{"error":""})" : "");
    }
    return text + "]";
}

/// The path of a trace in words. A leg of a failed try has a "!".
struct SpanPath
{
    explicit SpanPath(const std::vector<GivenSpan>& spans)
        : run(ForeignRun(zipkinTextOf(spans)).run)
    {
        read(*run.trace);
    }

    void read(const trace::Trace& trace)
    {
        const auto& about = trace.about();
        analysis::requests::RequestAnalysis facts(trace);
        facts.readEvents(EventId(trace.size()));
        const auto& request = facts.requests().all().at(0);
        const auto path = facts.pathOf(request, {});
        auto reached = request.submittedAt;
        segments.clear();
        for (const auto& segment : path.segments) {
            EXPECT_EQ(segment.from, std::exchange(reached, segment.to));
            EXPECT_LT(segment.from, segment.to);
            if (segment.kind == analysis::requests::PathSegment::Kind::Unknown
                && segment.length() < std::chrono::microseconds(10)) {
                continue; // Correcting a clock moves the reply a little.
            }
            const bool isPlain = segment.kind == analysis::requests::PathSegment::Kind::Work
                || segment.kind == analysis::requests::PathSegment::Kind::Travel;
            segments += fmt::format(
                "{}{}{}{} {}{}", segments.empty() ? "" : ", ",
                isPlain ? "" : fmt::format("{} ", toText(segment.kind)), about.nameOf(segment.node),
                segment.peer ? ">" + about.nameOf(segment.peer) : "",
                segment.length() / std::chrono::milliseconds(1), segment.isOfFailedTry ? "!" : "");
            known += segment.kind != analysis::requests::PathSegment::Kind::Unknown
                ? segment.length()
                : Duration::zero();
        }
        EXPECT_EQ(reached, request.ended);
        EXPECT_EQ(request.outcome == analysis::requests::Outcome::Succeeded, !path.failure);
        failure = path.failure ? explain::episodes::causeText(*path.failure, about, {}) : "";
    }

    ImportedRun run;
    std::string segments;
    std::string failure;
    Duration known{};
};

trace::TracePtr savedAndOpened(const trace::Trace& trace)
{
    std::ostringstream file;
    EXPECT_TRUE(trace::formats::saveLightcone(file, trace, EventId(trace.size())));
    return trace::formats::readLightcone(file.str(), "saved").value().trace;
}

SpanPath declinedOrder()
{
    return SpanPath({{0, "orders", "order", 0, 62, "SERVER", true},
                     {1, "orders", "reserve", 1, 19, "CLIENT"},
                     {2, "stock", "reserve", 2, 18, "SERVER"},
                     {1, "orders", "charge", 21, 39, "CLIENT", true},
                     {4, "payment", "charge", 22, 38, "SERVER", true},
                     {1, "orders", "release", 41, 59, "CLIENT", true},
                     {6, "stock", "release", 42, 58, "SERVER", true}});
}

TEST(SpanExplanation, SaysWhichServiceTookTheTime)
{
    const SpanPath path({{0, "shop", "buy", 0, 500, "SERVER"},
                         {1, "shop", "pay", 20, 480, "CLIENT"},
                         {2, "bank", "pay", 50, 450, "SERVER"}});
    const auto& trace = *path.run.trace;
    explain::episodes::EpisodeFinder finder(path.run.trace, nullptr);
    finder.grow(EventId(trace.size()));
    const auto story = finder.explainRequest({.to = Instant::max()}, {});
    EXPECT_THAT(formatRequest(*story, trace, {}).lines(),
                testing::Contains("   400 ms  bank processed the request."));
    EXPECT_EQ(sequenceDiagramOf(trace, story->diagramEvents, {}).lanes.size(), 3U);
}

TEST(SpanPaths, TheExplanationNamesTheFailedCallAndTheTimeAtEachService)
{
    const auto run = declinedOrder().run;
    const EventId last(run.trace->size());
    const auto story =
        explain::episodes::episodeLogOf(run.trace, run.states, last, (*run.trace)[last].at);
    const auto reported =
        explain::episodes::formatEpisode(story.episodes.back(), run.trace->about(), {});
    EXPECT_EQ(reported.title, "The request “order” failed");
    EXPECT_THAT(
        reported.lines,
        testing::ElementsAre(
            "The cause: the call “charge” from orders to payment failed.",
            "Time spent: stock (32 ms), payment (16 ms), orders (8 ms) and network (6 ms)."));
}

TEST(SpanPaths, TheReplyQuotesItsSpan)
{
    const auto run = declinedOrder().run;
    EXPECT_EQ(trace::logSourceOf((*run.trace)[EventId(run.trace->size())])->text,
              "order, 62 ms, failed");
}

TEST(SpanPaths, ARecordingKeepsThem)
{
    const auto imported = declinedOrder();
    auto opened = imported;
    opened.read(*savedAndOpened(*imported.run.trace));
    EXPECT_EQ(opened.segments, imported.segments);
    EXPECT_EQ(opened.failure, imported.failure);
}

TEST(SpanPaths, AnOpenedCardWithoutFailuresTakesThemFromItsEpisodes)
{
    const auto opened = savedAndOpened(*declinedOrder().run.trace);
    const auto& failures = opened->about().card.pictures.failures;
    ASSERT_EQ(failures.size(), 1U);
    EXPECT_EQ(failures.front().name, "Return");
    EXPECT_EQ(failures.front().when, "failed");
}

TEST(SpanPaths, OfParallelChildrenTheLastToEndCounts)
{
    EXPECT_EQ(SpanPath({{0, "a", "r", 0, 100},
                        {1, "b", "x", 5, 20},
                        {1, "c", "y", 25, 60},
                        {1, "d", "z", 30, 90}})
                  .segments,
              "a 5, b 15, a 10, d 60, a 10");
}

TEST(SpanPaths, ChildrenThatBarelyOverlapFollowEachOther)
{
    EXPECT_EQ(
        SpanPath({{0, "a", "r", 0, 200}, {1, "b", "x", 0, 101}, {1, "c", "y", 100, 200}}).segments,
        "b 100, c 100");
}

TEST(SpanPaths, WhatACalleeDoesAfterATimeoutDoesNotCount)
{
    const SpanPath path({{0, "a", "r", 0, 60, "", true},
                         {1, "a", "x", 5, 55, "CLIENT", true},
                         {2, "b", "y", 7, 300, "SERVER", true},
                         {3, "c", "z", 100, 290, "", true}});
    EXPECT_EQ(path.segments, "a 5, a>b 2, b 48, a 5");
    EXPECT_EQ(path.failure, "the call “x” from a to b failed");
}

TEST(SpanPaths, NobodyWaitsForAConsumer)
{
    const SpanPath path({{0, "a", "r", 0, 50, "", true}, {1, "b", "x", 5, 40, "CONSUMER", true}});
    EXPECT_EQ(path.segments, "a 50");
    EXPECT_EQ(path.failure, "“r” failed in a");
}

TEST(SpanPaths, ARetriedAttemptCostsTimeButIsNotACause)
{
    const SpanPath path({{0, "a", "r", 0, 60, "", true},
                         {1, "a", "select", 0, 10, "CLIENT", true},
                         {1, "a", "select", 40, 55, "CLIENT"}});
    EXPECT_EQ(path.segments, "silence a>db 10!, retry a 30, db 15, a 5");
    EXPECT_EQ(path.failure, "“r” failed in a");
}

TEST(SpanPaths, TheClockOfACalleeDoesNotMatter)
{
    for (const int skew : {-5000, -4, 0, 4, 5000}) {
        EXPECT_EQ(SpanPath({{0, "a", "r", 0, 40},
                            {1, "a", "x", 5, 35, "CLIENT"},
                            {2, "b", "x", 7 + skew, 33 + skew, "SERVER"},
                            {3, "b", "select", 10 + skew, 30 + skew, "CLIENT"}})
                      .segments,
                  "a 5, a>b 2, b 3, db 20, b 3, b>a 2, a 5")
            << skew;
    }
}

TEST(SpanPaths, TheCauseIsTheDeepestFailureThatNobodyHandled)
{
    for (const bool passesItOn : {false, true}) {
        EXPECT_EQ(SpanPath({{0, "a", "r", 0, 90, "", true},
                            {1, "b", "x", 5, 20, "", true},
                            {1, "c", "y", 30, 80, "", passesItOn},
                            {3, "c", "select", 40, 70, "CLIENT", true}})
                      .failure,
                  passesItOn ? "the call “select” from c to db failed"
                             : "the call “x” from a to b failed");
    }
}

TEST(SpanPaths, ASpanWithoutALengthLeavesItsChildrenToItsParent)
{
    EXPECT_EQ(SpanPath({{0, "a", "r", 0, 50}, {1, "a", "x", 5, 0}, {2, "b", "y", 10, 40}}).segments,
              "a 10, b 30, a 10");
}

TEST(SpanPaths, TheSegmentsOfAnyTreeCoverItsRoot)
{
    const std::array<std::string, 5> kinds{"", "CLIENT", "SERVER", "PRODUCER", "CONSUMER"};
    for (unsigned seed = 0; seed < 200; ++seed) {
        std::mt19937 dice(seed);
        const auto below = [&](int end) {
            return static_cast<int>(dice() % static_cast<unsigned>(end));
        };
        std::vector<GivenSpan> spans{{0, "s0", "r", 0, 100, "", seed % 2 == 0}};
        for (int i = 1; i < 12; ++i) {
            const auto from = below(120) - 10;
            spans.push_back({1 + below(i), fmt::format("s{}", below(3)),
                             below(2) == 0 ? "x" : "select", from, from + below(70) - 5,
                             kinds.at(dice() % kinds.size()), below(3) == 0});
        }
        const SpanPath path(spans);
        EXPECT_EQ(path.known, std::chrono::milliseconds(100)) << seed << ": " << path.segments;
    }
}

} // namespace
} // namespace lightcone::real::logs

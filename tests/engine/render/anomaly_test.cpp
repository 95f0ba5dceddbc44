#include "engine/render/timeline/anomaly.h"
#include "engine/render/timeline/timeline.h"
#include "engine/trace/explanation.h"
#include "tests/engine/render/sample.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cmath>
#include <map>

namespace lightcone::render {
namespace {

using namespace std::chrono_literals;

/// Two transactions on n1 and n2, other requests, and much later a verdict on the two.
class AnomalyPicture : public testing::Test
{
protected:
    AnomalyPicture()
    {
        author.put(0ns, NodeId(1), trace::Kind::Start);
        author.put(0ns, NodeId(2), trace::Kind::Start);
        first = operation("T1", 100ms, NodeId(1));
        other = operation("", 105ms, NodeId(1));
        second = operation("T2", 110ms, NodeId(2));
        violation = check({"G2: a circle", "G2", {first, second}, {{0, 1, "up"}, {1, 0, "down"}}});
    }

    trace::ExplainedOperation operation(const std::string& label, Duration at, NodeId node)
    {
        const auto body = node::makePayload(sample::Request(sample::Put{}));
        const auto asked = author.put(at, clientId(1), trace::Kind::Request, {}, node, 0, body);
        const auto reply =
            author.put(at + 2ms, clientId(1), trace::Kind::Reply, asked, node, 0, body);
        return {label, "r 1 nil", asked.value, reply.value};
    }

    EventId check(trace::Explanation explanation)
    {
        return author.put(9s, clientId(1), trace::Kind::Violation, EventId(second.reply), {}, 0,
                          node::makePayload(std::move(explanation)));
    }

    /// Draws the time of the anomaly, and returns where each text stands.
    std::map<std::string, Point> draw(EventId selected)
    {
        TimelineIndex index(author.trace());
        index.grow();
        options.lanes = allLanes(index);
        options.selected = selected;
        const auto view = anomalyTimeRange(*author.trace(), violation).value();
        scale.height = 190;
        scale = scale.fitted(view.first, view.second);
        drawing = drawTimeline(index, scale, options, sample::FixedMeasure());
        std::map<std::string, Point> places;
        for (const auto& item : drawing.items) {
            if (const auto* text = std::get_if<TextItem>(&item.shape)) {
                places[text->text] = text->at;
            }
        }
        return places;
    }

    sample::Author author{2};
    trace::ExplainedOperation first;
    trace::ExplainedOperation other;
    trace::ExplainedOperation second;
    EventId violation;
    TimelineOptions options;
    TimeScale scale;
    Drawing drawing;
};

TEST_F(AnomalyPicture, IsACycleOnTheLanesBesideItsSentences)
{
    const auto texts = draw(violation);
    const auto lanes = layOutLanes(author.trace()->about(), options, scale.height);
    EXPECT_NEAR(texts.at("T1").x, scale.x(Instant(101ms)), 1);
    EXPECT_NEAR(texts.at("T1").y, lanes.y(0, 0), 5);
    EXPECT_NEAR(texts.at("T2").x, scale.x(Instant(111ms)), 1);
    EXPECT_NEAR(texts.at("T2").y, lanes.y(1, 0), 5);
    for (const auto* line : {"G2: a circle", "1. up", "2. down", "T1: r 1 nil", "T2: r 1 nil"}) {
        EXPECT_GT(texts.at(line).x, texts.at("T2").x + 20) << line;
    }
    std::vector<std::string> heads;
    for (const auto& item : drawing.items) {
        const auto* line = std::get_if<LineItem>(&item.shape);
        for (const auto* label : {"T1", "T2"}) {
            if (line != nullptr && line->stroke.color == ColorRole::Bad
                && std::hypot(line->to.x - texts.at(label).x, line->to.y - texts.at(label).y)
                    < 22) {
                heads.emplace_back(label);
            }
        }
    }
    EXPECT_THAT(heads, testing::ElementsAre("T2", "T1"));
}

TEST_F(AnomalyPicture, AppearsForItsOperationsAndMovesTheViewOnlyForItsViolation)
{
    EXPECT_TRUE(draw(EventId(first.request)).contains("1. up"));
    EXPECT_FALSE(draw(EventId(other.request)).contains("1. up"));
    EXPECT_FALSE(anomalyTimeRange(*author.trace(), EventId(second.reply)));
}

TEST_F(AnomalyPicture, KeepsALongCycleInsideTheTimeline)
{
    const std::string sentence(150, 'x');
    const auto texts = draw(check(
        {"G2", "G2", {first, second}, std::vector(40, trace::ExplainedStep{0, 1, sentence})}));
    ASSERT_TRUE(texts.contains("G2"));
    for (const auto& [text, at] : texts) {
        EXPECT_LE(at.y, scale.height) << text;
        EXPECT_LT(text.size(), 80U);
    }
}

TEST_F(AnomalyPicture, IsLeftOutIfAFileNamesWhatIsNotThere)
{
    const auto trace = author.trace();
    EXPECT_FALSE(anomalyTimeRange(*trace, check({"a", "G2", {first}, {{0, 1, "b"}}})));
    EXPECT_FALSE(
        anomalyTimeRange(*trace, check({"a", "G2", {{"T1", "", 1, 1'000}}, {{0, 0, "b"}}})));
    EXPECT_FALSE(anomalyTimeRange(*trace, check({"a", "G2", {{"T1", "", 0, 1}}, {{0, 0, "b"}}})));
}

} // namespace
} // namespace lightcone::render

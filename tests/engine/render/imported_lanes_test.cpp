// The timeline shows no more than a log says, and gives its room to what the log has.

#include "engine/render/timeline/timeline.h"
#include "engine/render/timeline/timeline_svg.h"
#include "engine/trace/logged.h"
#include "engine/trace/origins.h"
#include "tests/engine/render/sample.h"

#include <gtest/gtest.h>

namespace lightcone::render {
namespace {

using namespace std::chrono_literals;
using trace::Kind;

sample::Author authorOfOrigin(std::string_view origin)
{
    auto about = sample::about(3);
    about.origin = origin;
    about.clients = {"p0", "p1", "p2", "p3", "p4", "p5"};
    return sample::Author(std::move(about));
}

double widthOfUnendedArrow(std::string_view origin)
{
    auto author = authorOfOrigin(origin);
    const auto send = author.put(0ms, NodeId(1), Kind::Send, {}, NodeId(2));
    author.put(5s, NodeId(3), Kind::Note);
    const auto drawing =
        timelinePicture(author.trace(), {.axis = FigureAxis::Time}, sample::FixedMeasure()).value();
    double width = 0;
    for (const auto& item : drawing.items) {
        if (const auto* line = std::get_if<LineItem>(&item.shape); line != nullptr
            && item.hitTarget.kind == HitTarget::Kind::Message && item.hitTarget.event == send) {
            width = std::max(width, line->to.x - line->from.x);
        }
    }
    return width;
}

TEST(ImportedLanes, ASendWithoutALoggedArrivalIsAStub)
{
    EXPECT_NEAR(widthOfUnendedArrow(trace::importedOrigin), 24, 1);
    EXPECT_GT(widthOfUnendedArrow("simulated"), 200);
}

TEST(ImportedLanes, TheClientsOfAHistoryTakeTheRoomOfItsSilentNodes)
{
    auto author = authorOfOrigin(trace::importedOrigin);
    std::vector<NodeId> clients;
    for (std::uint32_t number = 1; number <= 6; ++number) {
        clients.push_back(clientId(number));
        author.put(1ms, clients.back(), Kind::Note);
    }
    const auto lanes = [&] {
        TimelineIndex index(author.trace());
        index.grow(EventId(author.trace()->size()));
        TimelineOptions options;
        options.steps = true;
        return allLanes(index, options);
    };
    EXPECT_EQ(lanes(), clients);
    author.put(2ms, NodeId(2), Kind::Crash);
    EXPECT_EQ(lanes().front(), NodeId(1));
}

} // namespace
} // namespace lightcone::render

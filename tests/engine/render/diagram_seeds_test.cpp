// The message diagram of random runs, judged by its drawing alone.

#include "engine/render/drawing/svg.h"
#include "engine/render/timeline/steps.h"
#include "tests/engine/render/diagram_defects.h"
#include "tests/resources/words.h"
#include "tests/support/random_runs.h"
#include "tests/support/seeds.h"

#include <gmock/gmock.h>

#include <iostream>

namespace lightcone::render::diagram_test {
namespace {

/// A whole run in one wide picture, as the window draws it.
struct WholeDiagram
{
    WholeDiagram(const session::BranchPoint& point, const Vocabulary& vocabulary, bool isManual)
        : trace(point.trace)
        , index(point.trace)
    {
        index.grow(point.event);
        TimelineOptions options{
            .showCursor = false, .vocabulary = vocabulary, .steps = true, .states = point.states};
        for (const auto& member : trace->about().members) {
            options.lanes.push_back(member.id);
        }
        options.lanes.insert(options.lanes.end(), {clientId(1), clientId(2)});
        StepAxisView view{.anchor = EventId(1), .x = 120};
        if (isManual) {
            view.pending.emplace();
            for (const auto& choice : choicesAt(point)) {
                view.pending->push_back({.index = view.pending->size(),
                                         .node = choice.node,
                                         .message = choice.message,
                                         .label = "choice",
                                         .isSelected = view.pending->empty()});
            }
        }
        picture = drawStepTimeline(index, {.width = 60'000, .height = 420, .gutter = 110}, view,
                                   options, SvgMeasure());
    }

    [[nodiscard]] double laneY(NodeId node) const
    {
        for (const auto& item : picture.drawing.items) {
            const auto* rect = std::get_if<RectItem>(&item.shape);
            if (rect != nullptr && item.hitTarget == HitTarget{HitTarget::Kind::Lane, {}, node}
                && rect->rect.x == 0) {
                return rect->rect.centre().y;
            }
        }
        return -1;
    }

    trace::TracePtr trace;
    TimelineIndex index;
    StepAxisPicture picture;
};

void expectTrueArrows(const WholeDiagram& whole)
{
    const auto& trace = *whole.trace;
    const auto arrows = arrowsOf(whole.picture.drawing);
    std::uint64_t messages = 0;
    trace::forEach(
        trace, EventId(1), EventId(whole.index.size()), [&](EventId id, const trace::Event& event) {
            messages +=
                event.kind == trace::Kind::Send || event.kind == trace::Kind::Duplicate ? 1 : 0;
            const auto arrow = arrows.find(event.kind == trace::Kind::Deliver ? event.cause : id);
            if (arrow == arrows.end()) {
                return;
            }
            const auto& segments = arrow->second;
            if (event.kind == trace::Kind::Deliver) {
                EXPECT_TRUE(segments.back().arrow) << "#" << id.value;
                EXPECT_NEAR(segments.back().to.y, whole.laneY(event.node), 0.01) << "#" << id.value;
                EXPECT_NEAR(segments.back().to.x, whole.picture.scale.x(id, event.at), 0.01)
                    << "#" << id.value;
            } else {
                EXPECT_NEAR(segments.front().from.y, whole.laneY(event.node), 0.01)
                    << "#" << id.value;
            }
        });
    std::uint64_t folded = 0;
    for (const auto& item : whole.picture.drawing.items) {
        const auto* text = std::get_if<TextItem>(&item.shape);
        if (text != nullptr && item.hitTarget.kind == HitTarget::Kind::Fold
            && text->text.starts_with('+')) {
            auto digits = text->text;
            std::erase(digits, ',');
            folded += std::stoull(digits);
        }
    }
    EXPECT_EQ(arrows.size() + folded, messages) << folded << " are folded";
}

void expectReadable(const WholeDiagram& whole, bool isChinese, Crossings& total)
{
    const auto& drawing = whole.picture.drawing;
    ASSERT_TRUE(whole.picture.scale.steps->showsBegin && whole.picture.scale.steps->showsEnd);
    EXPECT_THAT(diagnosticsOf(drawing, SvgMeasure()), testing::IsEmpty());
    EXPECT_THAT(arrowsOnOneLine(drawing), testing::IsEmpty());
    const auto crossings = crossingsOf(drawing, SvgMeasure());
    EXPECT_THAT(crossings.overArrowheads, testing::IsEmpty());
    total.texts += crossings.texts;
    total.crossed.insert(total.crossed.end(), crossings.crossed.begin(), crossings.crossed.end());
    for (const auto& text : isChinese ? allTexts(drawing) : std::vector<std::string>()) {
        EXPECT_FALSE(session::hasEnglish(text)) << text;
    }
    EXPECT_TRUE(std::ranges::is_sorted(whole.picture.scale.steps->positions, {},
                                       &StepAxis::EventPosition::x));
    expectTrueArrows(whole);
}

/// If a folded exchange is unfolded, the steps from there on may move.
void expectNothingMoves(const WholeDiagram& before, const WholeDiagram& after)
{
    const auto& earlier = before.picture.scale.steps->boxes;
    const auto& later = after.picture.scale.steps->boxes;
    for (std::size_t i = 0;
         i < earlier.size() && i < later.size() && earlier[i].event == later[i].event; ++i) {
        ASSERT_NEAR(earlier[i].rect.x, later[i].rect.x, 0.01)
            << "#" << earlier[i].event.value << " of " << after.index.size();
        ASSERT_EQ(earlier[i].rect.centre().y, later[i].rect.centre().y);
    }
}

class DiagramOfEachProtocol : public testing::TestWithParam<test::SizedCluster>
{
};

TEST_P(DiagramOfEachProtocol, IsReadableAndTrue)
{
    Crossings total;
    for (std::uint64_t seed = 1; seed <= test::scaledSeeds(8); ++seed) {
        SCOPED_TRACE(seed);
        const auto timed = test::randomTimedRun(GetParam(), seed);
        const auto manual = test::randomManualRun(GetParam(), seed, 40);
        const auto chinese = Vocabulary::forLanguage(std::make_shared<const language::Phrases>(
            session::chinese(timed.trace->about().card.id)));
        for (const bool isChinese : {false, true}) {
            const auto words = isChinese ? chinese : Vocabulary();
            expectReadable(
                {{timed.trace, timed.states, EventId(timed.trace->size())}, words, false},
                isChinese, total);
            expectReadable({manual.back(), words, true}, isChinese, total);
        }
        for (std::size_t i = 1; i < manual.size(); ++i) {
            expectNothingMoves({manual[i - 1], {}, true}, {manual[i], {}, true});
        }
    }
    std::cout << "A line crosses " << total.crossed.size() << " of " << total.texts << " texts.\n";
    EXPECT_LE(total.crossed.size() * 20, total.texts) << testing::PrintToString(total.crossed);
}

INSTANTIATE_TEST_SUITE_P(Sizes, DiagramOfEachProtocol, testing::ValuesIn(test::sizedClusters()),
                         testing::PrintToStringParamName());

} // namespace
} // namespace lightcone::render::diagram_test

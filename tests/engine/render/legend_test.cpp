#include "engine/render/drawing/legend.h"
#include "tests/engine/render/sample.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

namespace lightcone::render {
namespace {

using sample::FixedMeasure;

std::vector<std::string> textsOf(const std::vector<LegendEntry>& entries)
{
    std::vector<std::string> texts;
    for (const auto& entry : entries) {
        texts.push_back(entry.text);
    }
    return texts;
}

TEST(Legend, ExplainsWhatThisProtocolShowsInItsOwnTerms)
{
    auto about = sample::about(5);
    about.card.timers = {"election"};
    const LegendTexts words;
    const auto texts = textsOf(legendEntries(about, words));
    const auto has = [&](const std::string& text) { return std::ranges::count(texts, text) == 1; };
    EXPECT_TRUE(has("Filled, or with a thick border: candidate, leader"));
    EXPECT_TRUE(has("The node's term"));
    EXPECT_TRUE(has(words.partition));
    EXPECT_TRUE(has(words.timer));
    EXPECT_TRUE(has(words.cut));
    EXPECT_FALSE(has(words.stream)) << "it has no queues";
    EXPECT_FALSE(has(words.heartbeat));
}

TEST(Legend, SamplesStayInTheirBoxes)
{
    auto about = sample::about(5);
    about.card.timers = {"election"};
    for (const auto& entry : legendEntries(about, {})) {
        EXPECT_FALSE(entry.sample.items.empty()) << entry.text;
        for (const auto& item : entry.sample.items) {
            if (const auto* rect = std::get_if<RectItem>(&item.shape)) {
                EXPECT_GE(rect->rect.x, 0) << entry.text;
                EXPECT_LE(rect->rect.x + rect->rect.width, legendSampleWidth) << entry.text;
                EXPECT_GE(rect->rect.y, 0) << entry.text;
                EXPECT_LE(rect->rect.y + rect->rect.height, legendSampleHeight) << entry.text;
            }
        }
    }
}

TEST(Legend, UsesColumnsWhereThereIsRoom)
{
    const FixedMeasure measure;
    const auto entries = legendEntries(sample::about(5), {});
    const auto narrow = drawLegend(entries, 320, 1, measure);
    const auto wide = drawLegend(entries, 960, 1, measure);
    const auto large = drawLegend(entries, 960, 2, measure);
    EXPECT_LT(wide.height, narrow.height * 0.6);
    EXPECT_GT(large.height, wide.height);
    for (const auto* drawing : {&narrow, &wide, &large}) {
        for (const auto& item : drawing->items) {
            if (const auto* text = std::get_if<TextItem>(&item.shape);
                text != nullptr && text->align == Align::Left) {
                EXPECT_LE(text->at.x + measure.width(text->text, text->face, text->size),
                          drawing->width)
                    << text->text;
                EXPECT_LE(text->at.y, drawing->height);
            }
        }
    }
}

TEST(Legend, TextsBreakAtSpacesAndBetweenChineseCharacters)
{
    const FixedMeasure measure; // a letter is 6 wide at size 10
    EXPECT_EQ(wrapText(measure, "a queue fills up", Typeface::Ui, 10, 50),
              (std::vector<std::string>{"a queue", "fills up"}));
    EXPECT_EQ(wrapText(measure, "排队的请求。", Typeface::Ui, 10, 30),
              (std::vector<std::string>{"排队的请", "求。"}))
        << "a full stop begins no line";
    EXPECT_TRUE(wrapText(measure, "", Typeface::Ui, 10, 30).empty());
}

} // namespace
} // namespace lightcone::render

#include "engine/render/drawing/palette.h"
#include "engine/render/topology/topology.h"
#include "tests/engine/render/cluster.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <fstream>
#include <iterator>
#include <string>
#include <vector>

/// What lights up while a text is read, and what is covered while a question is open.
namespace lightcone::render {
namespace {

using namespace std::chrono_literals;
using sample::FixedMeasure;

TopologyOptions shown()
{
    TopologyOptions options;
    options.width = 1000;
    options.height = 420;
    options.now = Instant(437ms);
    return options;
}

Drawing drawn(const TopologyOptions& options, const trace::ClusterState& state = sample::cluster())
{
    return drawTopology(sample::about(5), state, nullptr, options, FixedMeasure());
}

std::vector<TextItem> textsOf(const Drawing& drawing, NodeId node)
{
    std::vector<TextItem> texts;
    for (const auto& item : drawing.items) {
        const auto* text = std::get_if<TextItem>(&item.shape);
        if (text != nullptr && item.hitTarget.kind == HitTarget::Kind::Node
            && item.hitTarget.node == node) {
            texts.push_back(*text);
        }
    }
    return texts;
}

bool has(const std::vector<TextItem>& texts, const std::string& expected)
{
    return std::ranges::count(texts, expected, &TextItem::text) > 0;
}

bool glows(const Drawing& drawing, NodeId node)
{
    return std::ranges::any_of(drawing.items, [&](const DrawingItem& item) {
        const auto* rect = std::get_if<RectItem>(&item.shape);
        return rect != nullptr && item.hitTarget.kind == HitTarget::Kind::Node
            && item.hitTarget.node == node && rect->stroked
            && rect->stroke.color == ColorRole::Cursor && rect->stroke.width > 2;
    });
}

double brightness(double channel)
{
    const double share = channel / 255;
    return share <= 0.03928 ? share / 12.92 : std::pow((share + 0.055) / 1.055, 2.4);
}

/// WCAG 2.1: the contrast of a text of that opacity on its background.
double contrast(Rgb text, Rgb ground, double opacity)
{
    const auto mixed = [&](std::uint8_t over, std::uint8_t under) {
        return brightness(under + (over - under) * opacity);
    };
    const double one = 0.2126 * mixed(text.red, ground.red)
        + 0.7152 * mixed(text.green, ground.green) + 0.0722 * mixed(text.blue, ground.blue);
    const double other = 0.2126 * brightness(ground.red) + 0.7152 * brightness(ground.green)
        + 0.0722 * brightness(ground.blue);
    return (std::max(one, other) + 0.05) / (std::min(one, other) + 0.05);
}

TEST(TopologyHighlight, AHighlightedNodeGlowsAndTheOthersStayReadable)
{
    auto options = shown();
    options.highlight.nodes = {NodeId(3)};
    const auto drawing = drawn(options);
    EXPECT_TRUE(glows(drawing, NodeId(3)));
    EXPECT_FALSE(glows(drawing, NodeId(5)));
    std::ifstream in(LIGHTCONE_SOURCE_DIR "/resources/theme/tokens.json");
    const std::string tokens{std::istreambuf_iterator<char>(in), std::istreambuf_iterator<char>()};
    for (const auto shade : {ColorScheme::Dark, ColorScheme::Light}) {
        const auto palette = Palette::read(tokens, shade);
        ASSERT_TRUE(palette.has_value());
        for (const auto& text : textsOf(drawing, NodeId(5))) {
            EXPECT_GE(contrast(palette->rgbOf(text.color), palette->rgbOf(ColorRole::Raised),
                               text.opacity),
                      4.5)
                << text.text;
        }
    }
}

TEST(TopologyHighlight, WithoutFocusNothingIsDimmed)
{
    for (const auto& text : textsOf(drawn(shown()), NodeId(5))) {
        EXPECT_EQ(text.opacity, 1) << text.text;
    }
}

TEST(TopologyHighlight, AHighlightedMessageIsBrightAndHighlightsItsLink)
{
    auto options = shown();
    options.highlight.messages = {EventId(3)};
    const auto drawing = drawn(options);
    std::size_t bright = 0;
    std::size_t quiet = 0;
    bool link = false;
    for (const auto& item : drawing.items) {
        if (const auto* text = std::get_if<TextItem>(&item.shape);
            text != nullptr && item.hitTarget.kind == HitTarget::Kind::Flight) {
            const bool highlighted = item.hitTarget.event == EventId(3);
            bright += highlighted && text->color == ColorRole::Panel ? 1 : 0;
        }
        const auto* dot = std::get_if<EllipseItem>(&item.shape);
        quiet +=
            dot != nullptr && item.hitTarget.event != EventId(3) && dot->fill.opacity < 1 ? 1 : 0;
        const auto* line = std::get_if<LineItem>(&item.shape);
        link = link
            || (line != nullptr && item.hitTarget.kind == HitTarget::Kind::Link
                && item.hitTarget.node == NodeId(3) && item.hitTarget.peer == NodeId(4)
                && line->stroke.color == ColorRole::Cursor);
    }
    EXPECT_EQ(bright, 1U);
    EXPECT_EQ(quiet, 2U) << "the other dots are pale";
    EXPECT_TRUE(link);
}

TEST(TopologyHighlight, AHighlightedMessageStaysWhenItHasArrivedOrIsLost)
{
    using trace::Kind;
    sample::Author author(5);
    const auto ask = node::makePayload(sample::Message(sample::Ask{3}));
    const auto one = author.put(1ms, NodeId(4), Kind::Send, {}, NodeId(2), 0, ask);
    const auto other = author.put(1ms, NodeId(4), Kind::Send, {}, NodeId(5), 0, ask);
    author.put(2ms, NodeId(2), Kind::Deliver, one, NodeId(4), 0, ask);
    auto state = sample::cluster();
    state.flights.clear();
    state.event = author.put(3ms, NodeId(4), Kind::Drop, other, NodeId(5), 0, ask);
    auto options = shown();
    options.highlight.messages = {one, other, EventId(99)};
    std::vector<std::string> message;
    for (const auto& item :
         drawTopology(sample::about(5), state, author.trace().get(), options, FixedMeasure())
             .items) {
        const auto* text = std::get_if<TextItem>(&item.shape);
        if (text != nullptr && item.hitTarget.kind == HitTarget::Kind::Message) {
            message.push_back(text->text);
        }
    }
    EXPECT_EQ(message, (std::vector<std::string>{"Ask 3", "× Ask 3"}));
}

TEST(TopologyHighlight, ALinkIsHighlightedInEitherDirection)
{
    auto options = shown();
    options.highlight.links = {{NodeId(5), NodeId(3)}};
    const auto drawing = drawn(options);
    const bool highlighted = std::ranges::any_of(drawing.items, [](const DrawingItem& item) {
        const auto* line = std::get_if<LineItem>(&item.shape);
        return line != nullptr && item.hitTarget.kind == HitTarget::Kind::Link
            && item.hitTarget.node == NodeId(3) && item.hitTarget.peer == NodeId(5)
            && line->stroke.color == ColorRole::Cursor;
    });
    EXPECT_TRUE(highlighted);
}

TEST(Topology, NoArrowheadOfAMessageStandsOnACard)
{
    int arrows = 0;
    for (const double width : {450, 600, 1000}) {
        auto options = shown();
        options.width = width;
        options.now = Instant(460ms); // All messages are about to arrive.
        const auto drawing = drawn(options);
        for (const auto& item : drawing.items) {
            const auto* head = std::get_if<LineItem>(&item.shape);
            if (head == nullptr || !head->arrow || item.hitTarget.kind != HitTarget::Kind::Flight) {
                continue;
            }
            ++arrows;
            EXPECT_TRUE(std::ranges::none_of(drawing.items, [&](const DrawingItem& other) {
                const auto* card = std::get_if<RectItem>(&other.shape);
                return card != nullptr && other.hitTarget.kind == HitTarget::Kind::Node
                    && std::hypot(head->to.x - card->rect.centre().x,
                                  head->to.y - card->rect.centre().y)
                    < std::min(card->rect.width, card->rect.height) / 2;
            })) << width;
        }
    }
    EXPECT_GT(arrows, 0);
}

TEST(TopologyCover, ARoleIsAQuestionMarkAndItsBorderDoesNotRevealIt)
{
    auto options = shown();
    options.coveredFields = {"role"};
    const auto drawing = drawn(options);
    for (const std::uint32_t node : {2, 3, 4, 5}) {
        const auto texts = textsOf(drawing, NodeId(node));
        EXPECT_TRUE(has(texts, "?")) << node;
        EXPECT_FALSE(has(texts, "follower"));
        EXPECT_FALSE(has(texts, "candidate"));
    }
    EXPECT_TRUE(has(textsOf(drawing, NodeId(1)), "crashed")) << "everybody sees that";
    for (const auto& item : drawing.items) {
        const auto* rect = std::get_if<RectItem>(&item.shape);
        if (rect != nullptr && rect->stroked && item.hitTarget.kind == HitTarget::Kind::Node) {
            EXPECT_LT(rect->stroke.width, 2);
            EXPECT_TRUE(rect->fill.color != ColorRole::Strong || rect->fill.opacity < 1);
        }
    }
    // The "?" has the same size on all cards.
    std::vector<double> widths;
    for (const auto& item : drawing.items) {
        const auto* rect = std::get_if<RectItem>(&item.shape);
        if (rect != nullptr && rect->fill.color == ColorRole::Line && rect->filled) {
            widths.push_back(rect->rect.width);
        }
    }
    ASSERT_EQ(widths.size(), 4U);
    EXPECT_EQ(std::ranges::count(widths, widths.front()), 4);
}

TEST(TopologyCover, AnEpochIsAQuestionMarkAndOtherFieldsStayVisible)
{
    auto options = shown();
    options.coveredFields = {"term", "noSuchField"};
    const auto texts = textsOf(drawn(options), NodeId(4));
    EXPECT_TRUE(has(texts, "term ?"));
    EXPECT_FALSE(has(texts, "term 3"));
    EXPECT_TRUE(has(texts, "candidate"));
}

} // namespace
} // namespace lightcone::render

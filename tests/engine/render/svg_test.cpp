#include "engine/render/drawing/svg.h"
#include "engine/render/timeline/timeline_svg.h"
#include "tests/engine/render/sample.h"

#include <gtest/gtest.h>

#include <fstream>
#include <sstream>

namespace lightcone::render {
namespace {

using namespace std::chrono_literals;

std::string fileText(const std::string& path)
{
    const std::ifstream file(std::string(LIGHTCONE_SOURCE_DIR) + "/" + path);
    std::ostringstream text;
    text << file.rdbuf();
    return text.str();
}

Palette palette(ColorScheme shade = ColorScheme::Dark)
{
    return Palette::read(fileText("resources/theme/tokens.json"), shade).value();
}

/// Checks that elements are closed in order, attributes are quoted and every & is an entity.
/// Returns an empty text if so.
std::string wrongWith(const std::string& xml)
{
    std::vector<std::string> open;
    for (std::size_t i = 0; i < xml.size();) {
        if (xml[i] == '&') {
            const auto end = xml.find(';', i);
            const auto entity = end == std::string::npos ? "" : xml.substr(i, end - i + 1);
            if (entity != "&amp;" && entity != "&lt;" && entity != "&gt;" && entity != "&quot;") {
                return "a bare & at " + std::to_string(i);
            }
        }
        if (xml[i] != '<') {
            ++i;
            continue;
        }
        const auto end = xml.find('>', i);
        if (end == std::string::npos) {
            return "an element without end";
        }
        const auto tag = xml.substr(i + 1, end - i - 1);
        if (std::ranges::count(tag, '"') % 2 != 0 || tag.find('<') != std::string::npos) {
            return "a broken element: " + tag;
        }
        if (tag[0] == '/') {
            if (open.empty() || open.back() != tag.substr(1)) {
                return "closed in the wrong order: " + tag;
            }
            open.pop_back();
        } else if (tag.back() != '/') {
            open.push_back(tag.substr(0, tag.find(' ')));
        }
        i = end + 1;
    }
    return open.empty() ? "" : "not closed: " + open.back();
}

std::shared_ptr<trace::Trace> smallRun()
{
    sample::Author author(2);
    const auto start1 = author.put(0ms, NodeId(1), trace::Kind::Start);
    author.is(start1, NodeId(1), sample::Role::Leader, 1);
    author.put(0ms, NodeId(2), trace::Kind::Start);
    const auto payload = node::makePayload(sample::Message(sample::Copy{1}));
    const auto send = author.put(2ms, NodeId(1), trace::Kind::Send, start1, NodeId(2), 0, payload);
    author.put(6ms, NodeId(2), trace::Kind::Deliver, send, NodeId(1), 0, payload);
    author.note(6ms, NodeId(2), EventId(4), "copies <x> & \"y\"");
    author.put(8ms, NodeId(1), trace::Kind::Crash);
    return author.trace();
}

TEST(Svg, SmallRunIsUnchanged)
{
    const auto svg =
        toSvg(timelinePicture(smallRun(), {.width = 600}, SvgMeasure()).value(), palette());
    const std::string path = "tests/engine/render/small_run.svg";
    if (std::getenv("LIGHTCONE_REWRITE") != nullptr) {
        std::ofstream(std::string(LIGHTCONE_SOURCE_DIR) + "/" + path) << svg;
    }
    EXPECT_EQ(svg, fileText(path)) << "LIGHTCONE_REWRITE=1 writes it anew";
}

TEST(Svg, IsWellFormedAndSaysItsColours)
{
    const auto drawing = timelinePicture(sample::longRun(5, 3000), {}, SvgMeasure()).value();
    for (const auto& [shade, background] :
         {std::pair(ColorScheme::Dark, "#0F131A"), std::pair(ColorScheme::Light, "#F7F8FA"),
          std::pair(ColorScheme::Paper, "#FFFFFF")}) {
        const auto svg = toSvg(drawing, palette(shade));
        EXPECT_EQ(wrongWith(svg), "");
        EXPECT_TRUE(svg.contains(std::string("height=\"100%\" fill=\"") + background));
        EXPECT_NE(svg.find("n1 crashed"), std::string::npos);
    }
}

TEST(Svg, TextsAreEscaped)
{
    Drawing drawing;
    drawing.add(TextItem{{0, 0}, "a<b & \"c\"\x01"});
    const auto svg = toSvg(drawing, palette(), "<title>");
    EXPECT_EQ(wrongWith(svg), "");
    EXPECT_NE(svg.find("a&lt;b &amp; &quot;c&quot;\xEF\xBF\xBD"), std::string::npos);
    EXPECT_NE(svg.find("<title>&lt;title&gt;</title>"), std::string::npos);
}

TEST(Svg, HasOnlyWhatXmlAllows)
{
    const std::string text = "a\uFFFFz\uFFFEz\xFFz\xED\xA0\x80z\xC2\x9Bz\U0001F600";
    Drawing drawing;
    drawing.add(TextItem{{0, 0}, text});
    const auto svg = toSvg(drawing, palette(), text);
    const std::string shown = ">a\uFFFDz\uFFFDz\uFFFDz\uFFFD\uFFFD\uFFFDz\uFFFDz\U0001F600</";
    EXPECT_NE(svg.find(shown + "text>"), std::string::npos);
    EXPECT_NE(svg.find(shown + "title>"), std::string::npos);
}

TEST(Svg, EverySignCanBeWritten)
{
    Drawing drawing;
    for (std::size_t i = 0; i < iconCount; ++i) {
        drawing.add(IconItem{static_cast<IconKind>(i), {20.0 * static_cast<double>(i), 20}});
    }
    EXPECT_EQ(wrongWith(toSvg(drawing, palette())), "");
}

TEST(Svg, RejectsEmptyRanges)
{
    const auto nothing =
        timelinePicture(std::make_shared<trace::Trace>(sample::about(2)), {}, SvgMeasure());
    ASSERT_TRUE(nothing.has_error());
    EXPECT_EQ(nothing.error().message, "there is nothing to draw: the run has no events");
    ASSERT_TRUE(timelinePicture(smallRun(), {.first = EventId(900)}, SvgMeasure()).has_error());
}

TEST(Palette, NamesTheTokenThatIsMissing)
{
    auto tokens = fileText("resources/theme/tokens.json");
    const auto at = tokens.find("\"busy\"");
    tokens.replace(at, 6, "\"buzy\"");
    const auto wrong = Palette::read(tokens, ColorScheme::Dark);
    ASSERT_TRUE(wrong.has_error());
    EXPECT_NE(wrong.error().message.find("dark.busy"), std::string::npos);
    auto fewer = fileText("resources/theme/tokens.json");
    fewer.replace(fewer.find("\"#B0B7C3\""), 9, "7");
    EXPECT_NE(Palette::read(fewer, ColorScheme::Dark).error().message.find("dark.owners[7]"),
              std::string::npos);
    EXPECT_TRUE(Palette::read("{", ColorScheme::Dark).has_error());
    EXPECT_TRUE(Palette::read("[]", ColorScheme::Light).has_error());
}

} // namespace
} // namespace lightcone::render

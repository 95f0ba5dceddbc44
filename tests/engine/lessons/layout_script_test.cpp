#include "engine/render/drawing/label.h"
#include "tests/engine/lessons/stops.h"
#include "tests/support/sample.h"

#include <cstdlib>
#include <fstream>

namespace lightcone::render {
namespace {

using testing::IsEmpty;

/// Every stop of every lesson, on both screens and in both languages. With LIGHTCONE_FILM=FOLDER it
/// also writes the pictures there, to be looked at.
class LessonPictures : public testing::TestWithParam<std::string>
{
protected:
    template <class Check>
    void atEveryStop(Check check)
    {
        const auto& protocol = stops.trace().about().card.id;
        const auto chinese = std::make_shared<const language::Phrases>(session::chinese(protocol));
        for (const bool inChinese : {false, true}) {
            stops.words = Vocabulary::forLanguage(inChinese ? chinese : nullptr);
            for (const auto& screen : {laptop, desk}) {
                stops.screen = screen;
                for (std::size_t stop = 0; stop < stops.size(); ++stop) {
                    where =
                        fmt::format("{}-{}-{:02}", inChinese ? "zh" : "en", screen.name, stop + 1);
                    check(stop);
                }
            }
        }
    }

    void expectReadable(const Drawing& drawing, const std::string& part)
    {
        EXPECT_THAT(diagnosticsOf(drawing, SvgMeasure()), IsEmpty()) << where << " " << part;
        for (const auto& text : allTexts(drawing)) {
            EXPECT_FALSE(stops.words.phrases && session::hasEnglish(text))
                << where << " " << part << ": " << text;
        }
        if (const char* folder = std::getenv("LIGHTCONE_FILM")) {
            const auto tokens = readFile(LIGHTCONE_SOURCE_DIR "/resources/theme/tokens.json");
            const auto shade = stops.words.phrases ? ColorScheme::Dark : ColorScheme::Light;
            std::ofstream(
                fmt::format("{}/{}-{}-{}.svg", folder, session::testName(GetParam()), where, part))
                << toSvg(drawing, Palette::read(tokens, shade).value());
        }
    }

    Stops stops{GetParam()};
    std::string where;
};

bool shows(const Drawing& drawing, NodeId node)
{
    return std::ranges::any_of(drawing.items, [node](const DrawingItem& item) {
        return item.hitTarget.node == node
            || (isClient(node) && item.hitTarget.kind == HitTarget::Kind::Bundle);
    });
}

TEST_P(LessonPictures, HaveReadableBoards)
{
    const auto boards = boardsOf(stops.trace().about());
    ASSERT_FALSE(boards.empty());
    atEveryStop([&](std::size_t stop) {
        for (std::size_t which = 0; which < boards.size(); ++which) {
            const auto drawing = stops.board(stop, which).drawing;
            EXPECT_GT(allTexts(drawing).size(), 2U) << where;
            expectReadable(drawing, which == 0 ? "board" : "board" + std::to_string(which + 1));
        }
    });
}

TEST_P(LessonPictures, HaveReadableNodesThatStandStill)
{
    std::map<NodeId, Rect> before;
    atEveryStop([&](std::size_t stop) {
        const auto drawing = stops.nodes(stop);
        expectReadable(drawing, "nodes");
        for (const auto node : stops.text(stop).focus.nodes) {
            EXPECT_TRUE(shows(drawing, node))
                << where << " lacks " << stops.trace().about().nameOf(node);
        }
        const auto layout = layOutNodes(stops.trace().about(), stops.state(stop),
                                        stops.options(stop, stops.places().nodes));
        for (const auto& [node, rect] : layout.nodes) {
            const auto old = before.find(node);
            EXPECT_TRUE(stop == 0 || old == before.end()
                        || (rect.x == old->second.x && rect.y == old->second.y
                            && rect.width == old->second.width
                            && rect.height == old->second.height))
                << where << " moves " << stops.trace().about().nameOf(node);
        }
        before = layout.nodes;
    });
}

TEST_P(LessonPictures, HaveReadableTimelines)
{
    atEveryStop([&](std::size_t stop) {
        const auto drawing = stops.timeline(stop);
        expectReadable(drawing, "timeline");
        for (const auto message : stops.text(stop).focus.messages) {
            EXPECT_TRUE(std::ranges::any_of(
                drawing.items,
                [message](const DrawingItem& item) { return item.hitTarget.event == message; }))
                << where << " lacks the message " << message.value;
        }
        std::map<NodeId, std::map<EventId, double>> labels;
        for (const auto& [shape, subject, dimmed, key] : drawing.items) {
            const auto* text = std::get_if<TextItem>(&shape);
            if (text != nullptr && subject.kind == HitTarget::Kind::Message) {
                labels[subject.node][subject.event] = text->at.x;
            }
        }
        for (const auto& [node, lane] : labels) {
            EXPECT_TRUE(std::ranges::is_sorted(lane, {}, [](auto& each) { return each.second; }))
                << where << " has labels out of order";
        }
    });
}

TEST(LessonTimelines, NameWhatATimerOfARealSystemSends)
{
    const Stops cut("etcd/a_cut_link");
    EXPECT_THAT(allTexts(cut.timeline(cut.saying("It gets no answer"))),
                testing::Contains(testing::StartsWith("asks for votes")));
}

TEST(LessonTimelines, DoNotRepeatWhatAPollHasFound)
{
    const Stops lost("redis/a_lost_write");
    const auto texts = allTexts(lost.timeline(lost.saying("These are real Redis")));
    EXPECT_THAT(texts, testing::Contains("copy x=1"));
    EXPECT_THAT(texts, testing::Not(testing::Contains(testing::StartsWith("polled"))));
}

TEST(LessonLabels, DoNotCallARequestWithoutAnAnswerRefused)
{
    const Stops stale("etcd/a_stale_read");
    std::vector<std::string> labels;
    trace::forEach(stale.trace(), EventId(1), EventId(stale.trace().size()),
                   [&](EventId id, const trace::Event& event) {
                       if (event.kind == trace::Kind::Reply
                           && static_cast<node::Answer>(event.detail) == node::Answer::Unknown) {
                           labels.push_back(labelOf(stale.trace(), id, {}).text);
                       }
                   });
    EXPECT_THAT(labels, testing::ElementsAre("timed out"));
}

TEST(LessonNodes, NameTheWriteAmongHeartbeatsThatACutHoldsBack)
{
    const Stops lost("redis/a_lost_write");
    const auto texts = allTexts(lost.nodes(lost.saying("For two seconds")));
    EXPECT_THAT(texts, testing::Contains("copy x=2"));
    EXPECT_THAT(texts, testing::Not(testing::Contains("ping")));
}

/// The window starts the nodes for a first text, but cannot pass a second one to do so.
TEST_P(LessonPictures, HaveRunningNodesFromTheSecondTextOn)
{
    std::size_t texts = 0;
    const auto& trace = stops.trace();
    for (EventId id(1); trace[id].kind != trace::Kind::Start; id = EventId(id.value + 1)) {
        texts += trace[id].kind == trace::Kind::Say || trace[id].kind == trace::Kind::Ask ? 1 : 0;
    }
    EXPECT_LE(texts, 1U);
}

INSTANTIATE_TEST_SUITE_P(Shipped, LessonPictures,
                         testing::ValuesIn(test::sampleOf(session::lessonNames())),
                         [](const auto& each) { return session::testName(each.param); });

} // namespace
} // namespace lightcone::render

// What is inferred or guessed never looks like a fact: in pictures, their keys, and exports.

#include "engine/render/drawing/legend.h"
#include "engine/render/timeline/guesses.h"
#include "engine/render/timeline/timeline_svg.h"
#include "engine/trace/formats/format.h"
#include "engine/trace/guessed_causes.h"
#include "engine/trace/logged.h"
#include "engine/trace/origins.h"
#include "tests/engine/render/sample.h"

#include <gmock/gmock.h>

#include <sstream>

namespace lightcone::render {
namespace {

using namespace std::chrono_literals;
using testing::Contains;
using testing::HasSubstr;
using testing::Not;
using trace::Kind;

struct LoggedVote
{
    trace::Logged logged{};
};
BOOST_DESCRIBE_STRUCT(LoggedVote, (), (logged))

node::PayloadPtr voteOfALog(bool inferred)
{
    auto shape = *describe::shapeOf<LoggedVote>();
    auto place = *shape.fields.back().shape;
    place.tone = inferred ? trace::inferredTone : place.tone;
    shape.fields.back().shape = std::make_shared<const describe::Shape>(std::move(place));
    Bytes bytes;
    ByteWriter writer(bytes);
    describe::encode(trace::Logged{.file = "a.log", .line = 1, .inferred = inferred}, writer);
    return node::recordedPayload(std::make_shared<const describe::Shape>(std::move(shape)),
                                 std::move(bytes))
        .value();
}

class Guesses : public testing::Test
{
protected:
    void begin(std::string_view origin)
    {
        auto about = sample::about(3);
        about.origin = origin;
        author = sample::Author(std::move(about));
    }

    /// Returns the Send. The Deliver is the next event.
    EventId message(Duration at, std::uint32_t from, std::uint32_t to, EventId cause,
                    const node::PayloadPtr& payload)
    {
        const auto send = author.put(at, NodeId(from), Kind::Send, cause, NodeId(to), 0, payload);
        author.put(at + 5ms, NodeId(to), Kind::Deliver, send, NodeId(from), 0, payload);
        return send;
    }

    [[nodiscard]] Drawing drawn(bool steps) const
    {
        auto expected = options;
        expected.axis = steps ? FigureAxis::Steps : FigureAxis::Time;
        return timelinePicture(author.trace(), expected, sample::FixedMeasure()).value();
    }

    static std::optional<Dash> dashOf(const Drawing& drawing, EventId send)
    {
        std::optional<Dash> dash;
        for (const auto& item : drawing.items) {
            const auto* line = std::get_if<LineItem>(&item.shape);
            dash = line != nullptr && item.hitTarget.event == send ? line->stroke.dash : dash;
        }
        return dash;
    }

    static bool hasDiamond(const Drawing& drawing, EventId send)
    {
        return std::ranges::any_of(drawing.items, [&](const DrawingItem& item) {
            return item.hitTarget.event == send && std::holds_alternative<PathItem>(item.shape);
        });
    }

    static std::string wordsOf(const Drawing& drawing)
    {
        std::string words;
        for (const auto& item : drawing.items) {
            const auto* text = std::get_if<TextItem>(&item.shape);
            words += text != nullptr ? text->text + "\n" : "";
        }
        return words;
    }

    [[nodiscard]] std::vector<std::string> legendTexts() const
    {
        std::vector<std::string> texts;
        for (const auto& entry : legendEntries(author.trace()->about(), {})) {
            texts.push_back(entry.text);
        }
        return texts;
    }

    /// The lines of an export that have the word.
    [[nodiscard]] int linesWith(std::string_view format, std::string_view word) const
    {
        std::stringstream out;
        EXPECT_TRUE(trace::formats::findFormat(format)->write({author.trace().get()}, out));
        int count = 0;
        for (std::string line; std::getline(out, line);) {
            count += line.find(word) != std::string::npos ? 1 : 0;
        }
        return count;
    }

    sample::Author author{1};
    SvgOptions options;
};

TEST_F(Guesses, AnInferredArrowIsDottedAndThePictureSaysWhy)
{
    begin(trace::importedOrigin);
    const auto logged = message(10ms, 1, 2, {}, voteOfALog(false));
    EXPECT_THAT(wordsOf(drawn(false)), Not(HasSubstr("inferred")));
    const auto inferred = message(20ms, 1, 3, {}, voteOfALog(true));
    for (const bool steps : {false, true}) {
        const auto drawing = drawn(steps);
        EXPECT_EQ(dashOf(drawing, logged), Dash::Solid);
        EXPECT_EQ(dashOf(drawing, inferred), Dash::Dotted);
        EXPECT_THAT(wordsOf(drawing), HasSubstr("dotted: inferred, not logged"));
    }
    EXPECT_THAT(legendTexts(), Contains(LegendTexts().inferred));
    EXPECT_EQ(linesWith("mermaid", "n1-->>n3"), 1);
    EXPECT_EQ(linesWith("mermaid", "n1->>n2"), 1);
    EXPECT_EQ(linesWith("json", R"("inferred":true)"), 2);
    EXPECT_EQ(linesWith("chrome", R"(,"inferred":true)"), 2);
}

TEST_F(Guesses, ALogWithoutTimesShowsNone)
{
    for (const auto origin : {trace::importedOrigin, trace::importedWithoutTimes}) {
        begin(origin);
        message(10ms, 1, 2, {}, voteOfALog(false));
        message(400ms, 2, 1, {}, voteOfALog(false));
        for (const bool steps : {false, true}) {
            EXPECT_EQ(wordsOf(drawn(steps)).find("ms\n") != std::string::npos,
                      origin == trace::importedOrigin);
        }
    }
    EXPECT_THAT(wordsOf(drawn(false)), HasSubstr("step 100\n"));
}

struct ProgramGossip
{
    std::uint64_t msg_id = 0; // NOLINT(readability-identifier-naming): Maelstrom's name
    std::uint64_t in_reply_to = 0; // NOLINT(readability-identifier-naming)
};
BOOST_DESCRIBE_STRUCT(ProgramGossip, (), (msg_id, in_reply_to))

/// n2 gets a message from n1, answers it, and then tells n3 something.
class GuessedCauses : public Guesses
{
protected:
    void play(std::string_view origin)
    {
        begin(origin);
        first = message(10ms, 1, 2, {}, node::makePayload(ProgramGossip{7, 0}));
        const EventId got(first.value + 1);
        answer = message(20ms, 2, 1, got, node::makePayload(ProgramGossip{1, 7}));
        other = message(30ms, 2, 3, got, node::makePayload(ProgramGossip{2, 0}));
    }

    EventId first{};
    EventId answer{};
    EventId other{};
};

TEST_F(GuessedCauses, OnlyAnAnswerOfAProgramNamesItsCause)
{
    play("foreign");
    EXPECT_FALSE(trace::isCauseGuessed(*author.trace(), answer));
    EXPECT_TRUE(trace::isCauseGuessed(*author.trace(), other));
    EXPECT_FALSE(trace::isCauseGuessed(*author.trace(), EventId(other.value + 1)));
    EXPECT_TRUE(trace::restsOnGuess(*author.trace(), EventId(other.value + 1)));
    for (const bool steps : {false, true}) {
        const auto drawing = drawn(steps);
        EXPECT_FALSE(hasDiamond(drawing, answer));
        EXPECT_TRUE(hasDiamond(drawing, other));
        EXPECT_EQ(dashOf(drawing, other), Dash::Solid) << "the message itself is a fact";
        EXPECT_THAT(wordsOf(drawing), HasSubstr("cause is a guess"));
    }
    EXPECT_THAT(legendTexts(), Contains(LegendTexts().guessed));
    EXPECT_EQ(linesWith("json", "causeIsGuess"), 1);
    EXPECT_EQ(linesWith("chrome", "causeIsGuess"), 1);
}

TEST_F(GuessedCauses, TheConeDotsWhatAGuessLinksToIt)
{
    play("foreign");
    options.timelineOptions.lightCone = true;
    options.timelineOptions.selected = first;
    const auto drawing = drawn(false);
    EXPECT_EQ(dashOf(drawing, answer), Dash::Solid);
    EXPECT_EQ(dashOf(drawing, other), Dash::Dotted);
}

TEST_F(GuessedCauses, ASimulationKnowsItsCauses)
{
    play("simulated");
    EXPECT_FALSE(hasDiamond(drawn(false), other));
    EXPECT_THAT(legendTexts(), Not(Contains(LegendTexts().guessed)));
    EXPECT_EQ(linesWith("json", "causeIsGuess") + linesWith("csv", "causeIsGuess"), 0);
}

} // namespace
} // namespace lightcone::render

#include "engine/describe/described.h"
#include "engine/describe/json.h"
#include "engine/describe/text.h"
#include "engine/real/programs/maelstrom/bodies.h"
#include "engine/real/programs/maelstrom/message.h"
#include "engine/real/support/process/line_splitter.h"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

namespace lightcone::real::programs {
namespace {

using testing::HasSubstr;
using trace::Channel;

boost::json::object bodyOf(const std::string& text)
{
    return boost::json::parse(text).as_object();
}

/// The body as a view shows it.
std::string shownBody(BodyRegistry& bodies, const std::string& text)
{
    return describe::toText(bodies.add(bodyOf(text), Channel::Message).payload->describe());
}

TEST(Lines, ComeWholeWhateverThePieces)
{
    support::process::LineSplitter lines(10);
    lines.add("one\ntw");
    EXPECT_EQ(lines.next(), "one");
    EXPECT_EQ(lines.next(), std::nullopt);
    lines.add("o\r\n\nrest");
    EXPECT_EQ(lines.next(), "two");
    EXPECT_EQ(lines.next(), "");
    EXPECT_EQ(lines.next(), std::nullopt);
    EXPECT_FALSE(lines.tooLong());
    lines.add(" and more");
    EXPECT_EQ(lines.next(), std::nullopt);
    EXPECT_TRUE(lines.tooLong());
    EXPECT_EQ(lines.takeRest(), "rest and more");
    EXPECT_FALSE(lines.tooLong());
}

TEST(Messages, SayWhatIsWrongWithALine)
{
    const auto whyNot = [](const std::string& line) {
        const auto message = readMessage(line);
        return message ? "" : message.error().message;
    };
    EXPECT_THAT(whyNot("hello"), HasSubstr("it is not JSON"));
    EXPECT_THAT(whyNot(""), HasSubstr("it is not JSON"));
    EXPECT_THAT(whyNot(std::string(100'000, '[')), HasSubstr("it is not JSON"));
    EXPECT_EQ(whyNot("[1]"), "it is JSON, but no object");
    EXPECT_EQ(whyNot(R"({"dest":"n1","body":{}})"), "its \"src\" is missing or no text");
    EXPECT_EQ(whyNot(R"({"src":"n1","dest":3,"body":{}})"), "its \"dest\" is missing or no text");
    EXPECT_EQ(whyNot(R"({"src":"n1","dest":"n2"})"), "its \"body\" is missing or not an object");
    const std::string line = R"({"src":"n1","dest":"n2","body":{"type":"x","in_reply_to":7}})";
    const auto message = readMessage(line);
    ASSERT_TRUE(message);
    EXPECT_EQ(message->number("in_reply_to"), 7);
    EXPECT_EQ(message->type(), "x");
}

TEST(Messages, AreQuotedOnOneShortLine)
{
    EXPECT_EQ(quoteLine("a\tb\n"), R"("a\tb")");
    EXPECT_LT(quoteLine(std::string(5000, 'x')).size(), 320U);
}

TEST(Bodies, HaveTheFieldsThatTheMessageHas)
{
    BodyRegistry bodies;
    EXPECT_EQ(shownBody(bodies, R"({"type":"tell","value":5,"who":"n 1","no":null,"ok":true})"),
              "tell{value 5, who \"n 1\", no none, ok}");
    EXPECT_EQ(shownBody(bodies, R"({"type":"log","entries":[{"term":1,"op":null},{"term":2}]})"),
              "log{entries [{term 1, op none}, {term 2, op none}]}");
    EXPECT_EQ(shownBody(bodies, R"({"type":"topology","topology":{"n1":["n2"],"n2":[]}})"),
              "topology{topology {n1: [n2], n2: []}}");
    EXPECT_EQ(shownBody(bodies, R"({"type":"mixed","list":[1,"a",[2]]})"),
              R"(mixed{list [1, "\"a\"", "[2]"]})");
    EXPECT_EQ(shownBody(bodies, R"({"type":"real","list":[1,2.5]})"), "real{list [1, 2.5]}");
    EXPECT_EQ(shownBody(bodies, R"({"value":1})"), "message{value 1}");
}

TEST(Bodies, JoinTheFormsOfOneType)
{
    BodyRegistry bodies;
    (void)bodies.add(bodyOf(R"({"type":"a","x":1})"), Channel::Message);
    (void)bodies.add(bodyOf(R"({"type":"a","x":1,"y":"b"})"), Channel::Message);
    const auto second = bodies.add(bodyOf(R"({"type":"b"})"), Channel::Message);
    EXPECT_EQ(second.tag, 1);
    EXPECT_EQ(second.payload->name(), "b");
    const auto types = bodies.typesOf(Channel::Message);
    ASSERT_EQ(types->fields.size(), 2U);
    EXPECT_TRUE(types->fields[0].shape->fieldIndex("y"));
    EXPECT_EQ(bodies.typesOf(Channel::Reply), nullptr);
}

// Whatever a program sends, a file can hold the types.
TEST(Bodies, LimitTheirTypes)
{
    BodyRegistry bodies;
    for (int i = 0; i < 2000; ++i) {
        boost::json::object body{{"type", "t" + std::to_string(i % 400)}};
        for (int field = 0; field < i % 80; ++field) {
            body["field" + std::to_string(i) + "_" + std::to_string(field) + "x"] = field;
        }
        const auto added = bodies.add(body, Channel::Message);
        ASSERT_TRUE(added.payload->describe().exists());
    }
    const auto types = bodies.typesOf(Channel::Message);
    EXPECT_LE(types->fields.size(), 201U);
    describe::ShapeTable table;
    table.add(types);
    EXPECT_TRUE(describe::ShapeTable::decode(table.encode()));
}

} // namespace
} // namespace lightcone::real::programs

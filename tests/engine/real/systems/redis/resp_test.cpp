#include "engine/real/systems/redis/resp.h"

#include <gtest/gtest.h>

namespace lightcone::real::systems::redis {
namespace {

TEST(RedisResp, ReadsAValueThatArrivesByteByByte)
{
    const Bytes all = "*5\r\n+OK\r\n:-7\r\n$4\r\na\r\nb\r\n$-1\r\n*2\r\n$0\r\n\r\n*0\r\n";
    RespReader reader;
    std::optional<RespValue> value;
    for (const char& each : all) {
        ASSERT_FALSE(value);
        BytesView byte(&each, 1);
        value = reader.read(byte);
    }
    ASSERT_TRUE(value);
    EXPECT_TRUE((*value)[0].is("ok"));
    EXPECT_EQ((*value)[1].number, -7);
    EXPECT_EQ((*value)[2].text, "a\r\nb");
    EXPECT_EQ((*value)[3].kind, RespValue::Kind::Null);
    EXPECT_EQ((*value)[4][1].kind, RespValue::Kind::List);
    EXPECT_FALSE(reader.hasPartialValue());
}

TEST(RedisResp, KeepsLittleOfALargeValueAndStillFindsTheNext)
{
    const auto all = commandOf({Bytes(100'000, 'x'), "abcdef", "c", "d"}) + ":1\r\n";
    RespReader reader({.text = 4, .texts = 6, .elements = 2});
    BytesView rest = all;
    const auto value = reader.read(rest).value();
    EXPECT_EQ(value.number, 4);
    ASSERT_EQ(value.elements.size(), 2U);
    EXPECT_EQ(value[0].text, "xxxx");
    EXPECT_EQ(value[0].number, 100'000);
    EXPECT_EQ(value[1].text, "ab");
    EXPECT_EQ(reader.read(rest).value().number, 1);
}

TEST(RedisResp, GivesUpOnWhatIsNoResp)
{
    Bytes deep;
    for (int i = 0; i < 17; ++i) {
        deep += "*1\r\n";
    }
    for (const auto& all :
         std::vector<Bytes>{"HTTP/1.1 400", "$-2\r\n", ":1x\r\n", "+OK\n", "$1\r\nab\r\n",
                            "*99999999999999999999\r\n", deep, "+" + Bytes(70'000, 'x')}) {
        RespReader reader;
        BytesView rest = all;
        EXPECT_FALSE(reader.read(rest));
        EXPECT_TRUE(reader.hasFailed()) << all.substr(0, 30);
    }
}

} // namespace
} // namespace lightcone::real::systems::redis

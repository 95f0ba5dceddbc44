#include "engine/real/systems/redis/messages.h"
#include "engine/real/systems/redis/resp.h"
#include "tests/engine/real/systems/redis/sample.h"

#include <gmock/gmock.h>

namespace lightcone::real::systems::redis {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

/// One connection, whose bytes arrive in pieces of the parameter's size.
class RedisDecoder : public testing::TestWithParam<std::size_t>
{
protected:
    void dial(std::uint32_t dialler, std::uint32_t listener, const Parameters& parameters = {})
    {
        m_layout = sampleLayout(parameters);
        m_decoder = redisSystem().decoder(m_layout, NodeId(dialler), NodeId(listener));
    }

    std::vector<std::string> pass(StreamDirection direction, BytesView bytes)
    {
        std::vector<Frame> frames;
        for (std::size_t at = 0; at < bytes.size(); at += GetParam()) {
            m_decoder->read(direction, bytes.substr(at, GetParam()), frames);
        }
        std::vector<std::string> messages;
        Bytes passed;
        for (const auto& frame : frames) {
            passed += m_decoder->write(direction, frame, false).value();
            unknown += frame.understood ? 0 : frame.bytes.size();
            if (frame.message) {
                messages.push_back(describe::toText(frame.message->describe()));
            }
        }
        EXPECT_EQ(passed, bytes);
        return messages;
    }

    std::vector<std::string> ask(const std::vector<std::string_view>& words)
    {
        return pass(StreamDirection::FromDialler, commandOf(words));
    }

    std::vector<std::string> answer(BytesView bytes)
    {
        return pass(StreamDirection::ToDialler, bytes);
    }

    void continueAt(std::string_view next)
    {
        dial(2, 1);
        ask({"PSYNC", id, next});
        answer("+CONTINUE " + id + "\r\n");
    }

    const std::string id = "abcdef01" + std::string(32, '2');
    std::size_t unknown = 0;

private:
    ClusterLayout m_layout;
    std::unique_ptr<Decoder> m_decoder;
};

TEST_P(RedisDecoder, FollowsAHandshakeAFullSyncAndTheStream)
{
    dial(2, 1);
    EXPECT_THAT(ask({"PING"}), ElementsAre("Ping"));
    EXPECT_THAT(answer("+PONG\r\n"), ElementsAre("Pong"));
    EXPECT_THAT(ask({"REPLCONF", "capa", "eof"}), ElementsAre("Handshake{option capa}"));
    EXPECT_THAT(ask({"PSYNC", "?", "-1"}), ElementsAre("AskSync{history \"\", offset 0}"));
    EXPECT_THAT(
        answer("+OK\r\n\n+FULLRESYNC " + id + " 100\r\n\n\n$5\r\n*1\r\n$"
               + commandOf({"SELECT", "0"})),
        ElementsAre("FullSync{history abcdef01, offset 100}", "Snapshot{offset 100, bytes 5}"));
    EXPECT_THAT(answer(commandOf({"set", "x", "1"})),
                ElementsAre("Ship{entries [Put{key x, value 1}], after 123, offset 150}"));
    EXPECT_THAT(pass(StreamDirection::FromDialler, "\n"), IsEmpty());
    EXPECT_THAT(ask({"REPLCONF", "ACK", "150"}), ElementsAre("Ack{offset 150, news}"));
    EXPECT_THAT(answer(commandOf({"ping"})),
                ElementsAre("Ship{entries [], after 150, offset 164}"));
    EXPECT_THAT(ask({"REPLCONF", "ACK", "164"}), ElementsAre("Ack{offset 164, not news}"));
    EXPECT_EQ(unknown, 0U);
}

TEST_P(RedisDecoder, FindsTheEndOfASnapshotOfUnknownSize)
{
    const std::string mark(40, 'm');
    dial(2, 1);
    ask({"PSYNC", "?", "-1"});
    EXPECT_THAT(answer("+FULLRESYNC " + id + " 0\r\n$EOF:" + mark + "\r\n" + mark.substr(1) + "!"
                       + mark + commandOf({"DEL", "x"})),
                ElementsAre(HasSubstr("FullSync"), "Snapshot{offset 0, bytes 40}",
                            "Ship{entries [Delete{key x}], after 0, offset 20}"));
}

TEST_P(RedisDecoder, CountsOnFromAPartialSyncAlsoOverWhatItHides)
{
    continueAt("1001");
    const auto hello = commandOf({"PUBLISH", "__sentinel__:hello", "a,b"});
    const auto large = commandOf({"SET", "x", std::string(100'000, 'v')});
    EXPECT_THAT(answer(hello), IsEmpty());
    const auto ships = answer(large);
    EXPECT_THAT(ships,
                ElementsAre(HasSubstr(fmt::format("after {}, offset {}", 1000 + hello.size(),
                                                  1000 + hello.size() + large.size()))));
    EXPECT_LT(ships.at(0).size(), 400U);
}

TEST_P(RedisDecoder, ShowsOpinionsAndVotes)
{
    const auto runId = [](char digit) {
        return std::string("0000000") + digit + std::string(32, '0');
    };
    dial(4, 5);
    EXPECT_THAT(ask({"SENTINEL", "is-master-down-by-addr", "127.0.0.1", "201", "0", "*"}),
                ElementsAre("AskDown{primary n1, epoch 0}"));
    for (int i = 0; i < 2; ++i) {
        EXPECT_THAT(
            ask({"SENTINEL", "is-master-down-by-addr", "127.0.0.1", "201", "1", runId('4')}),
            ElementsAre("RequestVote{primary n1, epoch 1}"));
    }
    EXPECT_THAT(answer("*3\r\n:1\r\n$1\r\n*\r\n:0\r\n*3\r\n:1\r\n$40\r\n" + runId('4')
                       + "\r\n:1\r\n*3\r\n:0\r\n$40\r\n" + runId('6') + "\r\n:1\r\n"),
                ElementsAre("Opinion{primary n1, down}",
                            "Vote{epoch 1, granted, votedFor n4, down}",
                            "Vote{epoch 1, not granted, votedFor n6, not down}"));
}

TEST_P(RedisDecoder, ShowsASentinelsTransactionAsOneOrder)
{
    dial(4, 2);
    const auto order = [&](std::string_view host, std::string_view port) {
        return pass(StreamDirection::FromDialler,
                    commandOf({"MULTI"}) + commandOf({"SLAVEOF", host, port})
                        + commandOf({"CONFIG", "REWRITE"}) + commandOf({"EXEC"}));
    };
    EXPECT_THAT(order("NO", "ONE"), ElementsAre("Promote"));
    EXPECT_THAT(answer("+OK\r\n+QUEUED\r\n+QUEUED\r\n*2\r\n+OK\r\n-ERR no file\r\n"),
                ElementsAre("Obeyed{isPrimary}"));
    EXPECT_THAT(order("127.0.0.1", "203"), ElementsAre("Follow{primary n3}"));
    EXPECT_THAT(answer("+OK\r\n+QUEUED\r\n+QUEUED\r\n-EXECABORT discarded\r\n"),
                ElementsAre("Refused{code EXECABORT}"));
}

TEST_P(RedisDecoder, HidesChatterUnlessItIsWanted)
{
    const auto hello = [](int epoch) { return fmt::format("ip,205,id,{0},g,ip,202,{0}", epoch); };
    const auto relayed = [&](int epoch) {
        return answer(commandOf({"message", "__sentinel__:hello", hello(epoch)}));
    };
    dial(4, 1);
    EXPECT_THAT(relayed(0), IsEmpty());
    EXPECT_THAT(relayed(1),
                ElementsAre("Hello{sentinel n5, epoch 1, primary n2, primaryEpoch 1, not news}"));
    EXPECT_THAT(relayed(1), IsEmpty());
    dial(5, 4);
    EXPECT_THAT(ask({"PING"}), IsEmpty());
    EXPECT_THAT(answer("+PONG\r\n"), IsEmpty());
    EXPECT_THAT(ask({"PUBLISH", "__sentinel__:hello", hello(1)}),
                ElementsAre(HasSubstr("1, news")));
    EXPECT_THAT(ask({"PUBLISH", "__sentinel__:hello", hello(1)}),
                ElementsAre(HasSubstr("not news")));
    dial(4, 1, {.chatter = true});
    EXPECT_THAT(relayed(0), ElementsAre(HasSubstr("Hello")));
    dial(5, 4, {.chatter = true});
    EXPECT_THAT(ask({"PING"}), ElementsAre("Ping"));
}

TEST_P(RedisDecoder, KeepsPasswordsOutOfMessages)
{
    dial(4, 1, {.chatter = true});
    for (const auto& words :
         std::vector<std::vector<std::string_view>>{{"AUTH", "sesame"},
                                                    {"auth", "sesame", "sesame"},
                                                    {"HELLO", "2", "AUTH", "me", "sesame"},
                                                    {"CONFIG", "SET", "masterauth", "sesame"},
                                                    {"SENTINEL", "SET", "g", "auth-pass", "sesame"},
                                                    {"REPLCONF", "sesame"}}) {
        EXPECT_THAT(ask(words), ElementsAre(Not(HasSubstr("sesame"))));
        EXPECT_THAT(answer("-ERR unknown command, with args beginning with: 'sesame'\r\n"),
                    ElementsAre("Refused{code ERR}"));
    }
    continueAt("1");
    EXPECT_THAT(answer(commandOf({"ACL", "SETUSER", "me", ">sesame"})),
                ElementsAre(HasSubstr("[Command{name ACL}]")));
}

TEST_P(RedisDecoder, PassesAndCountsWhatItCannotRead)
{
    dial(4, 1);
    EXPECT_THAT(pass(StreamDirection::FromDialler, commandOf({"PING"}) + "AUTH sesame\r\n"),
                ElementsAre("Ping"));
    EXPECT_EQ(unknown, 13U);
    EXPECT_THAT(ask({"PING"}), IsEmpty());
    EXPECT_EQ(unknown, 27U);
    continueAt("1");
    EXPECT_THAT(answer(commandOf({"DEL", "x"}) + "junk"), ElementsAre(HasSubstr("Delete")));
    EXPECT_EQ(unknown, 31U);
}

INSTANTIATE_TEST_SUITE_P(Pieces, RedisDecoder, testing::Values(1, 7, 1'000'000));

} // namespace
} // namespace lightcone::real::systems::redis

#include "engine/real/support/hosting/stderr_tail.h"
#include "engine/render/drawing/svg.h"
#include "engine/render/topology/topology.h"
#include "tests/engine/real/programs/rehearsal.h"

#include <boost/json/parse.hpp>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <set>

namespace lightcone::real::programs {
namespace {

namespace json = boost::json;
using namespace std::chrono_literals;
using testing::ElementsAre;
using testing::HasSubstr;

void echoes(Rehearsal& run, const Message& message, Duration after = {})
{
    run.answer(message, ",\"echo\":" + jsonText(message.body.at("echo")), after);
}

void echoesAtOnce(Rehearsal& run, const Message& message)
{
    echoes(run, message);
}

/// Nodes of a broadcast that tell all others of each value, once.
struct Tellers
{
    std::vector<std::string> nodes{"n1", "n2", "n3"};
    bool repairsOnRead = false;
    std::map<std::string, json::array> values{};

    void tell(Rehearsal& run, const std::string& from, const json::array& reported) const
    {
        for (const auto& node : nodes) {
            if (node != from) {
                run.write(from, node, R"({"type":"tell","values":)" + jsonText(reported) + "}");
            }
        }
    }

    void operator()(Rehearsal& run, const Message& message)
    {
        auto& own = values[message.to];
        if (message.type() == "tell") {
            for (const auto& value : message.body.at("values").as_array()) {
                if (std::ranges::count(own, value) == 0) {
                    own.push_back(value);
                }
            }
        } else if (message.type() == "broadcast") {
            own.push_back(message.body.at("message"));
            tell(run, message.to, json::array(1, own.back()));
            run.answer(message);
        } else {
            run.answer(message, ",\"messages\":" + (own.empty() ? "null" : jsonText(own)));
            if (repairsOnRead) {
                tell(run, message.to, own);
            }
        }
    }
};

TEST(AsMaelstrom, NoTopologyComesBeforeAllNodesHaveAnsweredInit)
{
    Rehearsal run("workload=broadcast time=1s");
    run.startsAfter["n3"] = 2s;
    EXPECT_TRUE(run.run(Tellers()).passed()) << run.findings();
    ASSERT_EQ(run.all("topology").size(), 3U);
    EXPECT_EQ(run.all("topology").front().at, 2s);
}

TEST(AsMaelstrom, EveryMessageHasItsOwnId)
{
    Rehearsal run("workload=broadcast time=1s");
    run.run(Tellers());
    std::set<std::int64_t> ids;
    for (const auto* type : {"init", "tell", "read"}) {
        ASSERT_FALSE(run.all(type).empty());
        for (const auto& heard : run.all(type)) {
            EXPECT_TRUE(ids.insert(json::parse(heard.message.line).at("id").as_int64()).second);
        }
    }
}

TEST(AsMaelstrom, TheLastReadComesOnceAfterTheQuietWait)
{
    Rehearsal run("workload=broadcast rate=0 time=2s settle=7s latency=1ms\n"
                  "partition {n1} {n2 n3}\nrequest broadcast 5 to n1\n");
    EXPECT_FALSE(run.run(Tellers{.repairsOnRead = true}).passed());
    EXPECT_THAT(run.findings(), HasSubstr("5 is missing in the last read of n2 and n3"));
    ASSERT_EQ(run.all("read").size(), 3U);
    EXPECT_EQ(run.all("read").front().at, 9s);
}

TEST(AsMaelstrom, NullIsAnEmptyListAndAValueMayComeTwice)
{
    Rehearsal run("workload=broadcast nodes=1 rate=0 time=2s\n"
                  "request read\nat 1s request broadcast 5\n");
    const auto& result = run.run([has = false](Rehearsal& played, const Message& message) mutable {
        const bool read = message.type() == "read";
        played.answer(message, !read ? "" : has ? R"(,"messages":[5,5])" : R"(,"messages":null)");
        has = has || !read;
    });
    EXPECT_TRUE(result.passed());
    EXPECT_EQ(run.findings(), "remark: n1 returned 5 twice in one read, which Maelstrom allows\n");
}

TEST(AsMaelstrom, RequestsHaveRandomGapsAndReachTheirRate)
{
    Rehearsal run("workload=echo rate=100 time=20s");
    const auto& figures = run.run(&echoesAtOnce).metrics;
    EXPECT_EQ(run.findings(), "");
    EXPECT_NEAR(figures.achievedRate, 100, 5);
    const auto heard = run.all("echo");
    std::array<int, 4> gaps{}; // of 5 ms each
    for (std::size_t i = 1; i < heard.size(); ++i) {
        ++gaps.at(static_cast<std::size_t>((heard[i].at - heard[i - 1].at) / 5ms));
    }
    EXPECT_THAT(gaps, testing::Each(testing::Gt(400)));
}

TEST(AsMaelstrom, SaysWhenTheRateWasNotReached)
{
    Rehearsal run("workload=echo concurrency=2 rate=100 time=10s");
    const auto& result =
        run.run([](Rehearsal& played, const Message& message) { echoes(played, message, 500ms); });
    EXPECT_TRUE(result.passed());
    EXPECT_NEAR(result.metrics.achievedRate, 4, 0.25);
    EXPECT_THAT(run.findings(), HasSubstr("/s instead of 100/s"));
}

TEST(AsMaelstrom, ANodeThatNeverAnswersFails)
{
    Rehearsal run("workload=unique-ids time=5s");
    const auto& result = run.run([id = 0](Rehearsal& played, const Message& message) mutable {
        if (message.to != "n2") {
            played.answer(message, ",\"id\":" + std::to_string(++id));
        }
    });
    EXPECT_FALSE(result.passed());
    EXPECT_THAT(run.findings(), HasSubstr("n2 has never answered a request within 1 s"));
}

TEST(AsMaelstrom, AnAnswerWithoutInReplyToIsNamedFirst)
{
    Rehearsal run("workload=echo nodes=1 time=2s");
    run.run([](Rehearsal& played, const Message& message) {
        played.write(message.to, message.from, R"({"type":"echo_ok"})");
    });
    EXPECT_THAT(run.findings(),
                testing::StartsWith("every kind of request is answered: n1 sent echo_ok without "
                                    "in_reply_to: expected \"in_reply_to\": 1"));
}

TEST(AsMaelstrom, TheFiguresFollowItsDefinitions)
{
    // 1 is acknowledged at 0 s and last missed at 250 ms; no read misses 2.
    Rehearsal run("workload=broadcast rate=0 time=2s latency=300ms\n"
                  "request broadcast 1 to n1\nat 100ms request read to n2\n"
                  "at 250ms request read to n3\nat 400ms request read to n3\n"
                  "at 1s request broadcast 2 to n2\n");
    const auto& figures = run.run(Tellers()).metrics;
    EXPECT_EQ(figures.operations, 8U) << "with the three last reads";
    EXPECT_DOUBLE_EQ(figures.messagesPerOperation(), 4.0 / 8);
    EXPECT_DOUBLE_EQ(figures.allMessagesPerOperation(), (4.0 + 2 * 8 + 2 * 6) / 8);
    ASSERT_TRUE(figures.stable);
    EXPECT_EQ(figures.stable->min, 0);
    EXPECT_EQ(figures.stable->median, 250);
    EXPECT_EQ(figures.stable->max, 250);
}

TEST(AsMaelstrom, AvailabilityIsTheShareOfOperationsThatSucceed)
{
    for (const auto& [expected, good] :
         {std::pair{"0.75", true}, {"0.76", false}, {"total", false}}) {
        Rehearsal run("workload=echo nodes=2 rate=0 time=5s availability=" + std::string(expected)
                      + "\nrequest echo a to n2\nat 1s request echo b to n1\n"
                        "at 2s request echo c to n1\ncrash n2\nrequest echo d to n2\n");
        const auto& result = run.run(&echoesAtOnce);
        EXPECT_DOUBLE_EQ(result.metrics.availability(), 0.75);
        EXPECT_EQ(result.passed(), good) << expected << ": " << run.findings();
    }
    EXPECT_EQ(percentageText(0.999999), "99.99%");
}

TEST(AsMaelstrom, NodesCountFromN0OnlyWhenAsked)
{
    const Tellers fromZero{{"n0", "n1", "n2"}};
    Rehearsal asked("workload=broadcast firstNode=n0 time=1s\nrequest broadcast 900 to n0\n"
                    "expect eventually msg is tell and to == n0 within 1s\n");
    EXPECT_TRUE(asked.run(fromZero).passed()) << asked.findings();
    EXPECT_EQ(jsonText(asked.all("init").front().message.body.at("node_ids")),
              R"(["n0","n1","n2"])");
    Rehearsal usual("workload=broadcast time=1s");
    EXPECT_THAT(usual.run(fromZero).problem, HasSubstr("firstNode=n0"));
    Rehearsal other("workload=broadcast firstNode=n0 time=1s");
    EXPECT_THAT(other.run(Tellers()).problem, HasSubstr("the nodes are n0 to n2"));
}

TEST(AsMaelstrom, NumbersStayExact)
{
    Rehearsal run("workload=unique-ids time=1s");
    run.run([id = 1000](Rehearsal& played, const Message& message) mutable {
        played.answer(message,
                      ",\"id\":34028236692093846346337460743176821" + std::to_string(++id));
    });
    EXPECT_EQ(run.findings(), "");

    MaelstromServices services{Dice(1)};
    Dice dice(2);
    const auto bodyOf = [](const std::string& body) {
        return readMessage(R"({"src":"n1","dest":"lin-kv","body":)" + body + "}").value().body;
    };
    for (int i = 0; i < 1000; ++i) {
        const auto number = dice.unit();
        const auto value = "[" + jsonText(json::value(number)) + ",-18446744073709551617,1.0]";
        services.handleRequest(0, "n1",
                               bodyOf(R"({"type":"write","key":1,"value":)" + value + "}"));
        const auto read =
            services.handleRequest(0, "n1", bodyOf(R"({"type":"read","key":1})")).at("value");
        ASSERT_EQ(read.at(0).as_double(), number);
        ASSERT_EQ(jsonText(read), value);
    }
}

TEST(AsMaelstrom, ACardShowsTheLastRead)
{
    Rehearsal run("workload=broadcast rate=0 time=1s\npartition {n1} {n2 n3}\n"
                  "request broadcast 1 to n2\nat 1ms request broadcast 2 to n2\n"
                  "at 2ms request broadcast 3 to n1\nat 3ms request broadcast 4 to n2\n");
    const auto& result = run.run(Tellers());
    const auto state = result.states->at(EventId(result.trace->size()));
    EXPECT_EQ(state.nodes[0].state.find("lastRead")->asText(), "3");
    EXPECT_EQ(state.nodes[2].state.find("lastRead")->asText(), "1-2, 4");

    render::TopologyOptions options;
    options.width = 900;
    options.height = 600;
    std::string written;
    const auto drawn = render::drawTopology(result.trace->about(), state, result.trace.get(),
                                            options, render::SvgMeasure());
    for (const auto& item : drawn.items) {
        const auto* text = std::get_if<render::TextItem>(&item.shape);
        written += text != nullptr ? text->text + " " : "";
    }
    EXPECT_THAT(written, HasSubstr("last read 1-2, 4"));
    EXPECT_THAT(written, testing::Not(HasSubstr("waits for")));
}

/// How many nodes each node hears, from the fewest to the most.
std::vector<int> hearingAfter(const std::vector<sim::Action>& faults, std::uint32_t count)
{
    std::vector<int> hears(count, static_cast<int>(count));
    for (const auto& fault : faults) {
        if (const auto* cut = std::get_if<faults::network::Cut>(&fault)) {
            --hears[cut->to.value - 1];
            hears[cut->from.value - 1] -= cut->direction == trace::Direction::Both ? 1 : 0;
            continue;
        }
        for (const auto& group : std::get<faults::network::Partition>(fault).groups) {
            for (const auto node : group) {
                hears[node.value - 1] = static_cast<int>(group.size());
            }
        }
    }
    std::ranges::sort(hears);
    return hears;
}

TEST(AsMaelstrom, TheNemesisHasItsFourShapes)
{
    Dice dice(1);
    const auto fewestHeard = [&](std::uint32_t count) {
        std::vector<NodeId> nodes;
        for (std::uint32_t i = 1; i <= count; ++i) {
            nodes.emplace_back(i);
        }
        std::set<int> fewest;
        for (int i = 0; i < 100; ++i) {
            fewest.insert(
                hearingAfter(support::hosting::drawPartition(nodes, dice), count).front());
        }
        return fewest;
    };
    // One node, less than a third, the smaller half, and a majority for each.
    EXPECT_THAT(fewestHeard(25), ElementsAre(1, 8, 12, 13));
    EXPECT_THAT(fewestHeard(5), ElementsAre(1, 2, 3));
    EXPECT_THAT(fewestHeard(2), ElementsAre(1));
}

TEST(AsMaelstrom, TheNemesisHasRandomTimesAndSparesClientsAndServices)
{
    Rehearsal run("workload=echo nodes=2 rate=1 time=1000s nemesis=partition nemesisInterval=5s");
    const auto& result = run.run([](Rehearsal& played, const Message& message) {
        if (message.type() == "echo") {
            played.write(message.to, "lin-tso", R"({"type":"ts"})");
            echoes(played, message);
        }
    });
    EXPECT_EQ(result.metrics.availability(), 1);
    EXPECT_EQ(run.all("ts_ok").size(), run.all("echo").size());
    std::vector<Instant> times;
    trace::forEach(*result.trace, EventId(1), EventId(result.trace->size()),
                   [&](EventId, const trace::Event& event) {
                       if (event.kind == trace::Kind::Act) {
                           times.push_back(event.at);
                       }
                   });
    EXPECT_NEAR(static_cast<double>(times.size()), 200, 30);
    std::set<std::int64_t> seconds;
    for (std::size_t i = 1; i < times.size(); ++i) {
        seconds.insert((times[i] - times[i - 1]) / 1s);
    }
    EXPECT_THAT(seconds, ElementsAre(0, 1, 2, 3, 4, 5, 6, 7, 8, 9));
}

TEST(AsMaelstrom, WhatItsSchemasRefuseBreaksARuleAndIsOtherwiseARemark)
{
    struct Case
    {
        const char* request;
        const char* fields;
        const char* refusal; ///< nullptr: it fits
    };
    const auto* const list = "list_committed_offsets 1";
    for (const auto& each : {
             Case{"poll 1 0", R"(,"msgs":{"1":null},"msg_id":18446744073709551616)", nullptr},
             Case{"poll 1 0", R"(,"msgs":null)", "with null as msgs"},
             Case{"poll 1 0", R"(,"msgs":{},"msg_id":null)", "with null as msg_id"},
             Case{"poll 1 0", R"(,"msgs":{},"msg_id":1.0)", "with 1.0 as msg_id"},
             Case{"poll 1 0", R"(,"msgs":{},"offsets":{})", "with the field \"offsets\""},
             Case{"commit_offsets 1 0", R"(,"":1)", "with the field \"\""},
             Case{"commit_offsets 1 0", R"(},"at":{)", "the field \"at\" beside its body"},
             Case{list, R"(,"offsets":{"1":-1})", nullptr},
             Case{list, "", "without offsets"},
             Case{list, R"(,"offsets":null)", "with null as offsets"},
             Case{list, R"(,"offsets":{"1":null})", "expected an object of whole numbers"},
         }) {
        for (const bool strict : {false, true}) {
            Rehearsal run(std::string("workload=kafka nodes=1 rate=0 time=1s asMaelstrom=")
                          + (strict ? "true" : "false") + "\nrequest " + each.request + "\n");
            const auto& result = run.run([&](Rehearsal& played, const Message& message) {
                played.answer(message, each.fields);
            });
            EXPECT_EQ(result.passed(), !strict || each.refusal == nullptr)
                << each.fields << run.findings();
            EXPECT_EQ(run.findings().empty(), each.refusal == nullptr) << run.findings();
            EXPECT_THAT(run.findings(), HasSubstr(each.refusal != nullptr ? each.refusal : ""));
        }
    }
}

TEST(AsMaelstrom, TheAnswerToTopologyHasASchemaAndFiveSeconds)
{
    Rehearsal wordy("workload=broadcast time=1s asMaelstrom=true");
    wordy.topologyFields = R"(,"topology":{})";
    EXPECT_FALSE(wordy.run(Tellers()).passed());
    EXPECT_THAT(wordy.findings(), HasSubstr("answered topology_ok with the field"));
    Rehearsal slow("workload=broadcast time=1s asMaelstrom=true");
    slow.topologyTakes = 6s;
    EXPECT_THAT(slow.run(Tellers()).problem, HasSubstr("did not answer topology within 5 s"));
}

TEST(AsMaelstrom, OnlyTheClientsOfLinKvWaitLessThanFiveSeconds)
{
    EXPECT_EQ(maelstromTimeoutOf(*findWorkload("lin-kv"), 99ms), 1s);
    EXPECT_EQ(maelstromTimeoutOf(*findWorkload("lin-kv"), 700ms), 7s);
    EXPECT_EQ(maelstromTimeoutOf(*findWorkload("kafka"), 700ms), 5s);
}

TEST(AsMaelstrom, NoPartitionExcusesAnEchoWithoutAnswer)
{
    for (const bool strict : {false, true}) {
        Rehearsal run(std::string("workload=echo nodes=2 rate=0 time=1s timeout=5s asMaelstrom=")
                      + (strict ? "true" : "false")
                      + "\nrequest echo a\nat 1ms cut n1 n2\nrequest echo b\n");
        const auto& result = run.run([](Rehearsal& played, const Message& message) {
            if (message.body.at("echo") == "a") {
                echoes(played, message);
            }
        });
        EXPECT_EQ(result.passed(), !strict) << run.findings();
    }
}

TEST(AsMaelstrom, ItsServicesAreNoMoreHelpfulThanItsOwn)
{
    MaelstromServices services(Dice(1), true);
    const auto ask = [&](std::size_t service, const char* request) {
        return services.handleRequest(service, "n1", json::parse(request).as_object());
    };
    EXPECT_TRUE(ask(0, R"({"type":"delete","key":1})").empty());
    EXPECT_TRUE(ask(3, R"({"type":"read","key":1})").empty());
    const auto* const create =
        R"({"type":"cas","key":1,"to":[1,{"a":null}],"create_if_not_exists":1})";
    EXPECT_EQ(jsonText(ask(0, create)), R"({"type":"cas_ok","in_reply_to":null})");
    EXPECT_EQ(ask(0, create).at("text"), R"(current value [1 {"a" nil}] is not nil)");
    EXPECT_EQ(ask(2, create).at("code"), 20);
    ask(2, R"({"type":"write","key":1,"value":1})");
    int missing = 0;
    for (int i = 0; i < 1000; ++i) {
        missing += ask(2, R"({"type":"read","key":1})").contains("code") ? 1 : 0;
    }
    EXPECT_NEAR(missing, 500, 100) << "one replica of lww-kv never learns of the write";
}

TEST(AsMaelstrom, TheNemesisKillsAndPausesNodesAndGreetsThemAgain)
{
    Rehearsal run("workload=echo nodes=3 rate=5 time=200s asMaelstrom=true startTimeout=2s "
                  "nemesis=\"kill, pause\" nemesisInterval=3s");
    run.startsAfter["n1"] = 1s; // so that some pauses meet a node that is starting
    const auto& result = run.run(&echoesAtOnce);
    EXPECT_TRUE(result.passed()) << run.findings();
    std::map<trace::Kind, std::size_t> counts;
    trace::forEach(*result.trace, EventId(1), EventId(result.trace->size()),
                   [&](EventId, const trace::Event& event) { ++counts[event.kind]; });
    EXPECT_GT(counts[trace::Kind::Crash], 20U);
    EXPECT_GT(counts[trace::Kind::Pause], 10U);
    EXPECT_EQ(counts[trace::Kind::Restart], counts[trace::Kind::Crash]);
    EXPECT_EQ(run.all("init").size(), 3 + counts[trace::Kind::Restart]);
    EXPECT_LT(result.metrics.availability(), 1);
}

TEST(StderrTail, KeepTheReasonAboveALongStack)
{
    for (const auto* reason :
         {"panic: no tea", "thread 'main' panicked at src/main.rs:3:5:", "TypeError: no tea"}) {
        support::hosting::StderrTail words;
        words.add("Received a message", {});
        words.add(reason, {});
        for (int i = 0; i < 40; ++i) {
            words.add("    at frame " + std::to_string(i), {});
        }
        const auto lines = words.lines({});
        EXPECT_EQ(lines.front(), reason);
        EXPECT_EQ(lines.back(), "    at frame 39");
        EXPECT_LT(lines.size(), 12U);
    }
}

TEST(StderrTail, KeepThePlaceOfAPanicInGo)
{
    support::hosting::StderrTail words;
    for (const auto* line :
         {"panic: runtime error: invalid memory address", "[signal SIGSEGV]", "",
          "goroutine 6 [running]:", "main.main.func4()", "\t/src/main.go:117 +0x8a"}) {
        words.add(line, {});
    }
    for (int i = 0; i < 8; ++i) {
        words.add("\t/library/node.go:" + std::to_string(i), {});
    }
    EXPECT_THAT(words.lines({}), testing::Contains("\t/src/main.go:117 +0x8a"));
}

} // namespace
} // namespace lightcone::real::programs

#include "tests/app/cli/program.h"
#include "tests/engine/real/cluster/loopback.h"

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>
#include <boost/json/parse.hpp>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <future>
#include <memory>
#include <string>
#include <thread>

namespace lightcone::cli {
namespace {

using testing::HasSubstr;
using testing::StartsWith;

/// The program with a cluster in this process: by default, three nodes of Raft.
class LiveCliTest : public CliTest
{
protected:
    using ClusterPlan = real::cluster::testing::Loopback::Plan;

    explicit LiveCliTest(const ClusterPlan& plan = {"raft", {{"nodes", "3"}}, true, {}})
        : cluster(std::make_unique<real::cluster::testing::Loopback>(io, plan))
        , alive(io.get_executor())
        , runner([this] { io.run(); })
    {
        std::string file = "cluster = \"test\"\nprotocol = \"" + plan.protocol + "\"\n";
        for (const auto& member : cluster->members) {
            addresses += (addresses.empty() ? "" : ",") + member.peer;
            file += "[[member]]\nname = \"" + member.name + "\"\npeer = \"" + member.peer + "\"\n";
        }
        put("cluster.toml", file);
    }
    ~LiveCliTest() override
    {
        io.stop();
        runner.join();
    }

    /// Returns the exit status of a request.
    [[nodiscard]] int ask(const std::string& words) const
    {
        return cli("request " + addresses + " '" + words + "' --timeout 30s").status;
    }

    [[nodiscard]] boost::json::value replyTo(const std::string& words) const
    {
        return boost::json::parse(
                   cli("request " + addresses + " '" + words + "' --timeout 30s --json").out)
            .at("reply");
    }

    [[nodiscard]] Outcome load(const std::string& options) const
    {
        return cli("load " + addresses + " --clients 1 --operations 20 --timeout 30s " + options);
    }

    boost::asio::io_context io;
    std::unique_ptr<real::cluster::testing::Loopback> cluster;
    boost::asio::executor_work_guard<boost::asio::io_context::executor_type> alive;
    std::thread runner;
    std::string addresses;
};

TEST_F(LiveCliTest, AsksACluster)
{
    const auto put = cli("request " + addresses + " put x 1");
    EXPECT_EQ(put.status, 0) << put.err;
    EXPECT_THAT(put.out, StartsWith("done by n"));
    const auto get = cli("request " + at("cluster.toml") + " get x --json");
    EXPECT_EQ(get.status, 0) << get.err;
    const auto parsed = boost::json::parse(get.out);
    EXPECT_EQ(parsed.at("answer"), "done");
    EXPECT_EQ(parsed.at("reply").at("value"), "1");
    EXPECT_GE(parsed.at("tries").to_number<int>(), 1);
    const auto words = cli("request " + addresses + " put 'a key' 'two words'");
    EXPECT_EQ(words.status, 0) << words.err;
    EXPECT_THAT(cli("request " + addresses + " get 'key=a key'").out, HasSubstr("\"two words\""));
}

TEST_F(LiveCliTest, TakesTheCommonForms)
{
    for (const std::string value : {"-", "'\"db://me:secret@here\"'"}) {
        EXPECT_EQ(cli("request - put x " + value + " <" + at("cluster.toml")).status, 0) << value;
    }
    EXPECT_THAT(cli("request " + addresses + " get x").out, HasSubstr("db://me:secret@here"));
    const auto& control = cluster->members.front().control;
    put("saved", cli("snapshot " + control + " -").out);
    EXPECT_THAT(cli("restore " + control + " - <" + at("saved")).out,
                StartsWith("restored 1 key "));
    put("seen.edn", cli("load " + addresses + " --duration 1m --operations 20 --history -").out);
    EXPECT_EQ(cli("check " + at("seen.edn")).status, 0);
    EXPECT_EQ(cli("watch " + control + " --duration 100ms").status, 0);
}

TEST_F(LiveCliTest, ASubcommandReplacesItsOwnEarlierOutput)
{
    const auto& control = cluster->members.front().control;
    for (int turn = 1; turn <= 2; ++turn) {
        for (const auto& words :
             {"snapshot " + control + " " + at("saved.log"),
              "load " + addresses + " --operations 20 --history " + at("own.edn"),
              "load " + addresses + " --operations 20 --key-prefix k --history " + at("kept.edn"),
              "watch " + control + " --duration 100ms --record " + at("watched.lightcone")}) {
            const auto outcome = cli(words);
            EXPECT_EQ(outcome.status, 0) << words << "\n" << outcome.err;
        }
    }
    expectComplaint("run raft --record " + at("watched.lightcone"), "'run' did not record");
}

TEST_F(LiveCliTest, FilesOfARealClusterArePrivateAndThoseOfASimulationAreNot)
{
    const auto modeAfter = [&](const std::string& words, const std::string& name) {
        const auto outcome = cli(words + " " + at(name), "umask 022; ");
        EXPECT_EQ(outcome.status, 0) << words << "\n" << outcome.err;
        return static_cast<int>(std::filesystem::status(at(name)).permissions());
    };
    const auto& control = cluster->members.front().control;
    put("all.snapshot", "");
    std::filesystem::permissions(at("all.snapshot"), std::filesystem::perms(0644));
    EXPECT_EQ(modeAfter("snapshot " + control, "all.snapshot"), 0600);
    EXPECT_EQ(modeAfter("load " + addresses + " --operations 20 --history", "seen.edn"), 0600);
    EXPECT_EQ(modeAfter("watch " + control + " --for 1s --record", "real.lightcone"), 0600);
    EXPECT_EQ(modeAfter("run " + at("election.scenario") + " --record", "own.lightcone"), 0644);
    for (const auto& [run, mode] : {std::pair("real", 0600), std::pair("own", 0644)}) {
        const auto trace = " " + at(run + std::string(".lightcone"));
        for (const auto* extension : {".json", ".html", ".svg"}) {
            EXPECT_EQ(modeAfter("export" + trace + " -o", run + std::string(extension)), mode);
        }
        for (const std::string verb : {"explain", "show", "operations", "stats"}) {
            EXPECT_EQ(modeAfter(verb + trace + " -o", verb + "-" + run), mode) << verb;
        }
    }
}

TEST_F(LiveCliTest, WatchTellsEachEpisodeOnce)
{
    const auto answered = boost::json::parse(cli("request " + addresses + " put x 1 --json").out);
    const std::string leader(answered.at("by").as_string());
    const std::string next = leader == "n1" ? "n2" : "n1";
    ASSERT_EQ(cli("request " + addresses + " transferLeadership " + next).status, 0);
    const auto watch = "watch " + cluster->members.front().control + " --for 3s";
    const auto reported = cli(watch);
    EXPECT_EQ(reported.status, 0) << reported.err;
    EXPECT_THAT(reported.out, HasSubstr("Z  " + next + " is elected\n"));
    EXPECT_THAT(reported.out, HasSubstr("Now: " + next + " leads."));
    const auto line = leader + " transferred leadership.";
    EXPECT_THAT(reported.out, HasSubstr(line));
    EXPECT_EQ(reported.out.find(line), reported.out.rfind(line)) << reported.out;

    const auto json = cli(watch + " --json").out;
    EXPECT_EQ(boost::json::parse(json.substr(0, json.find('\n'))).at("episode").at("kind"),
              "start");
}

TEST_F(LiveCliTest, WatchOfALargeStoreBeginsOnce)
{
    cli("load " + addresses
        + " --mix put:1 --clients 1 --operations 150 --keys 999999 --length 40000");
    const auto watch = "watch " + cluster->members.front().control + " --for ";
    auto reported = cli(watch + "3s");
    for (int time = 9; time < 100 && reported.err.find("up to date") == std::string::npos;
         time *= 3) {
        reported = cli(watch + std::to_string(time) + "s");
    }
    EXPECT_THAT(reported.err, HasSubstr("up to date"));
    EXPECT_THAT(reported.out, HasSubstr("is the initial leader\n"));
    EXPECT_EQ(reported.out.find("is the initial leader\n"),
              reported.out.rfind("is the initial leader\n"))
        << reported.out;
}

TEST_F(LiveCliTest, HealEndsOneFaultOrAll)
{
    boost::asio::post(io, [&host = cluster->daemons.at(NodeId(2))->host()] {
        host.injectFault(faults::network::Pause{NodeId(2)}, "ann", "pause n2").value();
        host.injectFault(faults::network::AddRule{}, "ann", "rule hold any").value();
    });
    const auto& control = cluster->members.front().control;
    EXPECT_THAT(cli("status " + control + " --json").out, HasSubstr("resume n2"));
    expectComplaint("heal " + control + " pause n1", "'rule hold any' or 'pause n2'");
    EXPECT_EQ(cli("heal " + control + " pause n2").out,
              "still active: rule hold any\nremoved: pause n2\n");
    const auto rest = cli("heal " + control);
    EXPECT_EQ(rest.out, "removed: rule hold any\n");
    EXPECT_EQ(rest.status, 0);

    boost::asio::post(io, [this] {
        cluster->daemons.at(NodeId(2))
            ->host()
            .injectFault(faults::network::AddRule{}, "ann", "rule hold any")
            .value();
        cluster->stop(NodeId(3));
    });
    const auto part = cli("heal " + control);
    EXPECT_THAT(part.out,
                StartsWith("removed on the checked members: rule hold any\nnot checked: n3"));
    EXPECT_EQ(part.status, 1);
}

TEST_F(LiveCliTest, WatchSaysWhatIsWrongWithItsAddresses)
{
    expectComplaint("watch http://" + cluster->members.front().peer + "/stats",
                    "no member reports its status");
    expectComplaint("watch", "expected an observer's cluster.toml");
    expectComplaint("watch 127.0.0.1:1 --system consul", "or redis for --system");
    expectComplaint("watch 127.0.0.1:1 --user root", "--user needs --system");
    expectComplaint("watch redis://127.0.0.1:1", "no member reports its status");
    expectComplaint("watch 'postgresql://127.0.0.1:1/db?foo=1'", "after the ?");
    EXPECT_THAT(cli("watch ftp://me:secret@127.0.0.1:1").err, testing::Not(HasSubstr("secret")));
}

TEST_F(LiveCliTest, SaysWhatIsWrongWithARequest)
{
    expectComplaint("request " + addresses, "expected a cluster and a request");
    expectComplaint("request " + addresses + " putt x 1", "put");
    expectComplaint("request " + addresses + " put x 1 --node n9", "there is no member named 'n9'");
    expectComplaint("request " + addresses + " put x 1 --cluster other", "other");
    expectComplaint("request " + addresses + " put x 1 --key k.pem",
                    "expected --authority, --certificate and --key together");
    expectComplaint("request 127.0.0.1:1 put x 1", "127.0.0.1:1: no process listens there");
    expectComplaint("request nowhere put x 1", "nowhere");
    expectComplaint("request " + at("none.toml") + " put x 1", "none.toml");
}

TEST_F(LiveCliTest, RedirectIsAnAnswerIfOnlyOneNodeIsAsked)
{
    ASSERT_EQ(cli("request " + addresses + " put x 1").status, 0);
    int redirected = 0;
    for (const auto* node : {"n1", "n2", "n3"}) {
        const auto outcome = cli("request " + addresses + " put x 2 --node " + std::string(node));
        redirected += outcome.status == 1 ? 1 : 0;
        EXPECT_THAT(outcome.out, HasSubstr("by " + std::string(node)));
    }
    EXPECT_EQ(redirected, 2);
}

TEST_F(LiveCliTest, LoadMeasuresAndItsHistoryIsLinearizable)
{
    const auto measured = cli("load " + at("cluster.toml")
                              + " --clients 8 --operations 600 --mix 'put:3 get:3 cas:2 delete:1'"
                                " --keys 5 --distribution 'zipf 0.9' --length 32 --json --history "
                              + at("history.edn"));
    EXPECT_EQ(measured.status, 0) << measured.err;
    const auto parsed = boost::json::parse(measured.out);
    EXPECT_EQ(parsed.at("done").to_number<int>(), 600);
    EXPECT_EQ(parsed.at("loop"), "closed");
    const auto& latency = parsed.at("latency");
    EXPECT_GT(latency.at("p50").to_number<int>(), 0);
    EXPECT_GE(latency.at("p99").to_number<int>(), latency.at("p50").to_number<int>());
    EXPECT_GE(latency.at("most").to_number<int>(), latency.at("p9999").to_number<int>());
    EXPECT_EQ(parsed.at("kinds").as_object().size(), 4U);
    EXPECT_FALSE(parsed.at("buckets").as_array().empty());
    const auto check = cli("check " + at("history.edn"));
    EXPECT_EQ(check.status, 0) << check.out << check.err;
    EXPECT_THAT(check.out, StartsWith("linearizable: 600 operations"));
}

TEST_F(LiveCliTest, ALoadLeavesTheUsersKeysAloneUnlessItIsToldToUseThem)
{
    ASSERT_EQ(ask("put k1 precious"), 0);
    for (const auto* options : {"--keys 1", "--keys 1 --mix put", "--mix '{put k1 lost} delete'"}) {
        EXPECT_EQ(load(options).status, 0) << options;
        EXPECT_EQ(replyTo("get k1").at("value"), "precious") << options;
    }
    EXPECT_EQ(load("--keys 1 --mix put").status, 0);
    EXPECT_EQ(replyTo("get lightcone-traffic-1").at("value"), "20");
    expectComplaint("load " + addresses + " --keys written", "--mix \"{put x 1}\"");
    expectComplaint("load " + addresses + " --mix put --keys written --history " + at("h.edn"),
                    "--keys");
    EXPECT_EQ(load("--keys 1 --mix put --key-prefix k").status, 0);
    EXPECT_EQ(replyTo("get k1").at("value"), "20");
}

TEST_F(LiveCliTest, AFailedComparisonIsNoSuccess)
{
    EXPECT_EQ(ask("get x"), 0) << "a missing key is a result";
    EXPECT_EQ(ask("delete x"), 0);
    EXPECT_EQ(ask("cas x 1 2"), 1) << "the key is missing";
    EXPECT_EQ(ask("cas x none 2"), 0);
    EXPECT_EQ(ask("cas x 1 3"), 1) << "the key has another value";
    EXPECT_EQ(ask("cas x 2 3"), 0);
    const auto never = load("--mix cas --json");
    EXPECT_EQ(never.status, 1);
    EXPECT_EQ(boost::json::parse(never.out).at("done"), 20);
    EXPECT_EQ(boost::json::parse(never.out).at("succeeded"), 0);
    const auto once = load("--mix '{cas y none 1}' --keys 1 --json");
    EXPECT_EQ(once.status, 0);
    EXPECT_EQ(boost::json::parse(once.out).at("succeeded"), 1);
}

TEST_F(LiveCliTest, ARequestWithAnUnknownOutcomeIsUndecided)
{
    const auto answered = boost::json::parse(cli("request " + addresses + " put x 1 --json").out);
    const std::string leader(answered.at("by").as_string());
    std::promise<void> held;
    boost::asio::post(io, [&] {
        for (auto& [id, daemon] : cluster->daemons) {
            daemon->host().injectFault(faults::network::Pause{id}, "ann", "pause").value();
        }
        held.set_value();
    });
    held.get_future().wait();
    EXPECT_EQ(cli("request " + addresses + " put x 2 --timeout 1s --node " + leader).status, 3);
}

class LiveSessionReadsTest : public LiveCliTest
{
protected:
    LiveSessionReadsTest()
        : LiveCliTest({"replication", {{"reads", "any"}}})
    {
    }
};

TEST_F(LiveSessionReadsTest, AFailedComparisonIsNoSuccessEither)
{
    EXPECT_EQ(ask("cas x none 1"), 0);
    EXPECT_EQ(ask("cas x none 2"), 1);
}

class LiveSagaTest : public LiveCliTest
{
protected:
    LiveSagaTest()
        : LiveCliTest({"saga"})
    {
    }
};

TEST_F(LiveSagaTest, ALoadSpendsTheBalanceOnlyOnRequest)
{
    const auto before = replyTo("get balance").at("value").as_int64();
    expectComplaint("load " + addresses, "--mix \"{start trip {price=120}}\"");
    EXPECT_EQ(ask("start trip {price=9000000}"), 1) << "it is compensated";
    EXPECT_EQ(replyTo("get balance").at("value"), before);
    EXPECT_EQ(load("--mix '{start trip {price=1}}'").status, 0);
    EXPECT_LT(replyTo("get balance").at("value").as_int64(), before);
}

class LiveCommitTest : public LiveCliTest
{
protected:
    LiveCommitTest()
        : LiveCliTest({"two_phase_commit", {{"data", "p1: a=100; p2: b=0"}}})
    {
    }
};

TEST_F(LiveCommitTest, AnAbortIsNoSuccess)
{
    EXPECT_EQ(ask("transfer a b 1000000"), 1);
    EXPECT_EQ(load("--mix '{transfer a b 5}'").status, 1) << "the load's own keys hold nothing";
    EXPECT_EQ(load("").status, 0);
    EXPECT_EQ(ask("transfer a b 100"), 0) << "a still has its whole balance";
    EXPECT_EQ(load("--mix '{transfer b a 5}' --keys written").status, 0);
    EXPECT_EQ(ask("transfer b a 1"), 1) << "20 transfers of 5 have emptied b";
}

TEST_F(LiveCliTest, LoadPrintsATable)
{
    const auto measured =
        cli("load " + addresses + " --clients 2 --loop open --rate 300/s --duration 300ms");
    EXPECT_EQ(measured.status, 0) << measured.err;
    EXPECT_THAT(measured.out,
                StartsWith("raft on 3 nodes, cluster test: 2 clients in an open loop "
                           "at 300/s"));
    EXPECT_THAT(measured.out, HasSubstr("p99.9"));
}

TEST_F(LiveCliTest, SaysWhatIsWrongWithALoad)
{
    expectComplaint("load", "expected one cluster");
    expectComplaint("load " + addresses + " --mix put=x", "expected a share such as put:0.5");
    expectComplaint("load " + addresses + " --mix putt",
                    "'putt' is not a request of raft: did you mean 'put'?");
    expectComplaint("load " + addresses + " --clients 0", "expected a number of clients from 1 to");
    expectComplaint("load " + addresses + " --duration fast", "expected a duration such as 2s");
    expectComplaint("load " + addresses + " --rate fast",
                    "expected a rate above 0.001/s and up to 1000000000/s, such as 200/s, or max");
    expectComplaint("load " + addresses + " --loop open", "an open loop needs a rate");
    expectComplaint("load " + addresses + " --distribution zipf,11", "expected uniform, ");
    expectComplaint("load " + addresses + " --history h.edn --mix 'put transferLeadership'",
                    "this raft workload contains transferLeadership");
    expectComplaint("load " + addresses + " --history /nowhere/h.edn",
                    "/nowhere/h.edn: cannot be written");
}

} // namespace
} // namespace lightcone::cli

#include "app/cli/json_text.h"
#include "app/cli/nodes/cluster.h"
#include "app/cli/numbers.h"
#include "engine/analysis/history/jepsen/jepsen.h"
#include "engine/analysis/history/trace_history.h"
#include "engine/core/output_file.h"
#include "engine/describe/generated_keys.h"
#include "engine/describe/naming.h"
#include "engine/describe/words.h"
#include "engine/language/plural.h"
#include "engine/real/cluster/client/load.h"
#include "engine/real/cluster/clocks.h"
#include "engine/real/cluster/source/load_history.h"
#include "engine/scenario/parser/load.h"
#include "engine/scenario/parser/workload.h"
#include "engine/trace/duration_text.h"

#include <boost/asio/signal_set.hpp>
#include <boost/json/value_from.hpp>

#include <algorithm>
#include <array>
#include <csignal>
#include <fmt/format.h>
#include <iostream>
#include <optional>
#include <random>
#include <string>
#include <vector>

namespace lightcone::cli {

namespace {

using real::cluster::LoadPlan;
using real::cluster::LoadResult;

/// Options with the same meaning as in a scenario's load line.
constexpr std::array loadOptionNames{"clients", "loop",     "rate",  "arrivals",
                                     "think",   "duration", "mix",   "distribution",
                                     "keys",    "values",   "length"};

/// Only requests about keys and values can be written to a history.
void checkHasHistory(const node::Workload& workload, const std::string& protocol)
{
    for (const auto& share : workload.mix()) {
        if (!analysis::history::operationOf(share.sample)) {
            refuse(fmt::format("--history: only put, get, delete and cas of a key-value store can "
                               "be recorded, but this {} workload contains {}",
                               protocol, describe::enumeratorName(share.sample.name())));
        }
    }
}

/// Returns the request rate per second, or 0 if requests are sent as fast as responses arrive.
double rateOf(const Options& given)
{
    const auto rate = scenario::parser::parseRate(given.find("rate").value_or("max"));
    return rate ? *rate : 0;
}

LoadPlan planOf(const Options& given, const real::cluster::ClusterClient& cluster,
                const std::string& seed)
{
    std::vector<scenario::parser::Setting> settings;
    for (const auto* word : loadOptionNames) {
        if (given.has(word)) {
            settings.push_back({word, given.get<std::string>(word)});
        }
    }
    const auto operations = given.get<std::uint64_t>("operations");
    if (!given.has("duration") && operations == 0) {
        settings.push_back({"duration", "10s"});
    }
    settings.push_back({"seed", seed});
    const auto names = namesOf(cluster.welcome());
    scenario::parser::LoadTarget target{.protocol = cluster.protocol(),
                                        .names = names,
                                        .keyPrefix = given.find("key-prefix"),
                                        .mixSyntax = "--mix "};
    // Add reads to the default mix, because a history with only writes is always linearizable.
    const auto& requests = cluster.protocol().card().requests;
    const auto read = std::ranges::find(requests, true, &node::RequestCard::readOnly);
    if (read != requests.end() && requests.front().name == "put") {
        target.defaultMix = "put " + read->name;
    }
    if (given.has("history") && given.find("keys") == "written") {
        refuse("--history: expected a number for --keys, found written");
    }
    if (given.has("history") && !target.keyPrefix) {
        // Use new keys, because values from an earlier load would look like writes that no client
        // made.
        target.keyPrefix =
            fmt::format("{}{:08x}-", describe::generatedKeyPrefix, std::random_device{}());
    }
    auto plan = required(scenario::parser::liveLoadOf(settings, target));
    plan.operations = operations;
    plan.warmUp = durationOf(given, "warm-up");
    if (given.has("history")) {
        checkHasHistory(*plan.workload, cluster.protocol().card().id);
    }
    return plan;
}

/// The settings as the user gave them, for the report.
struct LoadSettings
{
    std::uint32_t clients = 0;
    node::Loop loop = node::Loop::Closed;
    double rate = 0; ///< operations per second; 0 means as fast as responses arrive
    std::uint64_t seed = 0;
};

boost::json::object toJson(const LoadSettings& settings, const LoadResult& result,
                           const real::cluster::Welcome& cluster)
{
    boost::json::object kinds;
    for (const auto& kind : result.kinds) {
        if (kind.submitted != 0) {
            kinds[kind.name] = latencyJson(kind.latency);
        }
    }
    return {{"protocol", cluster.protocol},
            {"cluster", cluster.cluster},
            {"nodes", cluster.members.size()},
            {"clients", settings.clients},
            {"loop", settings.loop == node::Loop::Closed ? "closed" : "open"},
            {"rate", settings.rate},
            {"seed", settings.seed},
            {"nanoseconds", result.elapsed.count()},
            {"done", result.done},
            {"succeeded", result.done - result.failed},
            {"failed", result.failed},
            {"failures", boost::json::value_from(result.failures)},
            {"perSecond", result.perSecond()},
            {"refused", result.refused},
            {"unknown", result.unknown},
            {"silences", result.timedOutAttempts},
            {"longestGap", result.longestGap.count()},
            {"unavailable", boost::json::object{{"nanoseconds", result.unavailable.count()}}},
            {"latency", latencyJson(result.latency)},
            {"kinds", std::move(kinds)},
            {"buckets", bucketsOf(result.latency)}};
}

void print(const LoadSettings& settings, const LoadResult& result,
           const real::cluster::Welcome& cluster)
{
    const auto loop = settings.loop == node::Loop::Closed ? "a closed loop" : "an open loop";
    const auto rate = settings.rate > 0 ? fmt::format(" at {:g}/s", settings.rate) : std::string();
    std::cout << fmt::format("{} on {}, cluster {}: {} in {}{}\n", cluster.protocol,
                             language::counted(cluster.members.size(), "node"), cluster.cluster,
                             language::counted(settings.clients, "client"), loop, rate);
    const auto parts = result.failed == 0
        ? std::string()
        : fmt::format("{} succeeded, {}", result.done - result.failed,
                      failuresText(result.failures));
    std::cout << fmt::format(
        "  {} {} in {}: {:.0f}/s; {}{} refused, {} with unknown outcome; {} timed out\n",
        result.done, result.failed == 0 ? "succeeded" : "completed",
        trace::durationText(result.elapsed), result.perSecond(), parts, result.refused,
        result.unknown, language::counted(result.timedOutAttempts, "attempt"));
    if (!result.firstRefusal.empty()) {
        std::cout << "  first refusal: " << result.firstRefusal << '\n';
    }
    std::cout << fmt::format("  longest gap between responses: {}\n",
                             trace::durationText(result.longestGap));
    if (result.unavailable > Duration::zero()) {
        std::cout << fmt::format("  outage: {}\n", trace::durationText(result.unavailable));
    }
    std::cout << latencyHeading();
    for (const auto& kind : result.kinds) {
        if (kind.submitted != 0) {
            std::cout << latencyRow(kind.name, kind.latency);
        }
    }
    std::cout << latencyRow("all", result.latency);
}

/// Reads each key and records its value as an initial write in the history. Keys that the user has
/// chosen may already have values.
void recordInitialValues(boost::asio::io_context& context, const real::cluster::ClientPlan& where,
                         const node::Workload& workload, real::cluster::LoadHistory& history)
{
    const auto cluster = required(openCluster(context, where));
    for (const auto& key : workload.keys()) {
        const auto read = required(execute(context, *cluster, "get key=" + describe::quoted(key)));
        history.recordInitialValue(key, read.body->describe(), real::cluster::steadyNow());
    }
}

/// Runs the load. An interrupt ends it early, and the results so far are reported.
LoadResult perform(boost::asio::io_context& context, real::cluster::ClusterClient& cluster,
                   const LoadPlan& plan, real::cluster::LoadHistory* history)
{
    const auto load =
        required(real::cluster::LoadGenerator::prepare(context.get_executor(), cluster, plan));
    if (history != nullptr) {
        load->onBegun = [&](const real::cluster::LoadOperation& each) {
            history->recordInvocation(each);
        };
        load->onEnded = [&](const real::cluster::LoadOperation& each) {
            history->recordCompletion(each);
        };
    }
    boost::asio::signal_set interrupts(context, SIGINT, SIGTERM);
    interrupts.async_wait([&](const boost::system::error_code& error, int) {
        if (!error) {
            load->stop();
        }
    });
    std::optional<LoadResult> result;
    load->start([&](const LoadResult& whole) { result = whole; });
    while (!result) {
        context.run_one();
    }
    return *result;
}

void addLoadOptions(Options& given)
{
    const auto text = [] { return options::value<std::string>(); };
    given.add()("clients", text(), "number of clients, each with one operation at a time (16)")(
        "loop", text(),
        "closed: each client sends its next request after a response; open: requests are sent at a "
        "fixed rate (closed)")("rate", text(),
                               "total requests per second: 200/s, or max for no limit (max)")(
        "arrivals", text(), "for an open loop: poisson or even (poisson)")(
        "think", text(), "for a closed loop: think time after each response, such as \"exp 50ms\"")(
        "duration", text(), "how long to run (10s)")(
        "operations", options::value<std::uint64_t>()->default_value(0),
        "maximum number of operations; without --duration, run until all are complete")(
        "warm-up", text()->default_value("0s"), "the time before the measurement starts")(
        "mix", text(),
        "the protocol's requests and their weights: \"put:1 get:3\", \"{cas x 1 2}:1\" (put and "
        "get; otherwise its first request, if that changes only the load's keys)")(
        "keys", text(), "number of keys, or written for those of the mix (5)")(
        "key-prefix", text(),
        "the beginning of the keys (lightcone-traffic-; with --history, followed by a random "
        "part)")("distribution", text(),
                 "how keys are chosen: uniform, \"zipf 0.99\", \"hot 10% 90%\"")(
        "values", text(),
        "unique: new values and amounts; written: those of the mix (new, except amounts in "
        "braces)")("length", text(), "minimum length of a value, in characters")(
        "seed", text(), "the seed for requests, keys and think times; random by default")(
        "history", text(), "write the clients' operations as a Jepsen history, for `check`")(
        "json", "print a JSON object");
    addClusterOptions(given);
    given.addPositional("where");
}

} // namespace

int loadCluster(const Arguments& arguments)
{
    Options given("load");
    addLoadOptions(given);
    given.parse(arguments);
    const auto named =
        given.requireSingle("where", "expected one cluster: HOST:PORT[,HOST:PORT…], or its file");
    const auto path = given.find("history");
    if (path) {
        refuseIfOutputIsInput(*path, "--history", filesOfCluster(given, named));
    }
    const auto where = clientPlanOf(given, named);

    boost::asio::io_context context(1);
    const auto cluster = required(openCluster(context, where));
    const auto seed = given.find("seed").value_or(std::to_string(std::random_device{}()));
    const auto plan = planOf(given, *cluster, seed);
    auto file =
        path ? std::optional(required(OutputFile::open(*path, FileAccess::Private))) : std::nullopt;

    real::cluster::LoadHistory history;
    if (file && given.has("key-prefix")) {
        recordInitialValues(context, where, *plan.workload, history);
    }
    const auto result = perform(context, *cluster, plan, file ? &history : nullptr);
    if (file) {
        analysis::history::writeJepsen(file->stream(), history.history());
        required(file->finish());
    }

    const LoadSettings settings{plan.clients, plan.loop, rateOf(given), std::stoull(seed)};
    const auto& welcome = cluster->welcome();
    if (given.has("json")) {
        std::cout << prettyJson(toJson(settings, result, welcome));
    } else {
        print(settings, result, welcome);
    }
    return result.done > result.failed ? exitSuccess : exitFailed;
}

} // namespace lightcone::cli

// Compares a Raft cluster of three real nodes on loopback with etcd: in the same run, on the same
// disk, with fsync, the same closed-loop clients and the same values. Also measures the time
// without a leader after the leader was killed, and the nodes' cost of being watched. etcd is used
// through a minimal gRPC client, at its leader, so that it forwards nothing.
//
//     bench_live [--clients 1,16,64,256] [--seconds 5] [--value-size 100] [--kills 10]
//                [--watched 3] [--only lightcone|etcd] [--set KEY=VALUE] [--tls]
//                [--keys 250000,1000000] [--rounds 1]
//
// All data is in TMPDIR, which should be on the disk that nodes use. Prints Markdown.

#include "engine/core/dice.h"
#include "engine/core/histogram.h"
#include "engine/node/catalog.h"
#include "engine/real/cluster/client/client.h"
#include "engine/real/cluster/client/load.h"
#include "engine/real/cluster/clocks.h"
#include "engine/real/cluster/transport/tls.h"
#include "engine/scenario/parser/workload.h"
#include "tests/app/node/real_cluster.h"
#include "tests/bench/bare_cluster.h"
#include "tests/bench/etcd_client.h"
#include "tests/bench/etcd_cluster.h"
#include "tests/bench/listeners.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/program_options.hpp>

#include <algorithm>
#include <fmt/format.h>
#include <fstream>
#include <iostream>
#include <map>
#include <memory>
#include <optional>
#include <sstream>
#include <string>
#include <unistd.h>
#include <vector>

namespace lightcone::bench {
namespace {

using namespace std::chrono_literals;
using real::cluster::steadyNow;
using real::cluster::testing::runUntil;

constexpr auto afterRestart = 400ms; ///< for the killed member to catch up

struct Plan
{
    std::vector<std::uint32_t> clients;
    Duration lasts{};
    std::size_t valueBytes = 0;
    int rounds = 1;
    int kills = 0;
    int watched = 0; ///< pairs of runs
    std::string only;
    std::string parameters; ///< further options for `lightcone-node init`
    bool tls = false;
    std::uint64_t keys = 1000;
    std::vector<std::uint32_t> stores; ///< numbers of keys

    [[nodiscard]] bool asks(const std::string& which) const
    {
        return only.empty() || only == which;
    }
};

struct Measured
{
    double perSecond = 0;
    Histogram latency{};
};

std::string valueOf(std::uint64_t number, std::size_t bytes)
{
    auto value = std::to_string(number);
    return value.size() < bytes ? std::string(bytes - value.size(), 'v') + value : value;
}

/// Clients that put the next value after each answer.
class EtcdLoad
{
public:
    EtcdLoad(boost::asio::io_context& io, Etcd& etcd, const Plan& plan, std::uint32_t clients)
        : m_io(io)
        , m_plan(plan)
        , m_dice(1)
    {
        const auto leader = etcd.leader(io);
        // As in etcd's own benchmark: several clients share a connection.
        constexpr std::uint32_t clientsEach = 8;
        for (std::uint32_t i = 0; i < (clients + clientsEach - 1) / clientsEach; ++i) {
            m_connections.push_back(etcd.connect(io, leader));
        }
        m_begin = steadyNow() + 1s; // warming up
        m_end = m_begin + plan.lasts;
        for (std::uint32_t i = 0; i < clients; ++i) {
            ++m_open;
            put(i % m_connections.size());
        }
        io.restart();
        io.run_for(60s);
    }
    EtcdLoad(const EtcdLoad&) = delete;
    EtcdLoad& operator=(const EtcdLoad&) = delete;
    ~EtcdLoad()
    {
        for (const auto& connection : m_connections) {
            connection->close();
        }
    }

    [[nodiscard]] Measured measured() const
    {
        return {static_cast<double>(m_latency.count())
                    / std::chrono::duration<double>(m_plan.lasts).count(),
                m_latency};
    }

private:
    void put(std::size_t connection)
    {
        const auto begun = steadyNow();
        if (begun >= m_end) {
            if (--m_open == 0) {
                m_io.stop();
            }
            return;
        }
        const auto message = EtcdConnection::put("key" + std::to_string(m_dice.below(m_plan.keys)),
                                                 valueOf(++m_number, m_plan.valueBytes));
        m_connections[connection]->call("/etcdserverpb.KV/Put", message,
                                        [this, begun, connection](BytesView reply) {
                                            const auto now = steadyNow();
                                            if (reply.empty()) {
                                                throw std::runtime_error("etcd refused a put");
                                            }
                                            if (begun >= m_begin && now <= m_end) {
                                                m_latency.record(now - begun);
                                            }
                                            put(connection);
                                        });
    }

    boost::asio::io_context& m_io;
    Plan m_plan;
    Dice m_dice;
    std::vector<std::shared_ptr<EtcdConnection>> m_connections;
    Histogram m_latency;
    Instant m_begin{};
    Instant m_end{};
    std::uint64_t m_number = 0;
    std::uint32_t m_open = 0;
};

/// Three Lightcone nodes.
class Lightcone
{
public:
    explicit Lightcone(const Plan& plan)
        : m_cluster(3, options(plan))
    {
        m_cluster.startAll();
        m_client.addresses = m_cluster.addresses;
        m_client.findProtocol = [](std::string_view id) { return node::findProtocol(id); };
        m_client.settings.patience = 20s;
        m_client.settings.mostBackOff = 20ms;
        m_client.settings.backOff = 5ms;
        if (plan.tls) {
            const auto file =
                real::cluster::readClusterFile(m_cluster.path("cluster/client/cluster.toml"))
                    .value();
            m_client.tls = real::cluster::openTls(file.tls).value();
        }
        boost::asio::io_context io(1);
        open(io); // they get their ports before others look for free ones
    }

    std::unique_ptr<real::cluster::ClusterClient> open(boost::asio::io_context& io)
    {
        std::unique_ptr<real::cluster::ClusterClient> client;
        std::optional<bool> opened;
        const bool isOpen = runUntil(
            io,
            [&] {
                if (!client || opened == false) {
                    opened.reset();
                    client =
                        std::make_unique<real::cluster::ClusterClient>(io.get_executor(), m_client);
                    client->open([&](const Result<void>& done) { opened = done.has_value(); });
                }
                return opened.value_or(false);
            },
            20s);
        if (!isOpen) {
            throw std::runtime_error("the nodes do not let us in:\n" + m_cluster.shownText());
        }
        return client;
    }

    real::cluster::LoadResult load(boost::asio::io_context& io, const real::cluster::LoadPlan& plan)
    {
        const auto client = open(io);
        const auto load =
            real::cluster::LoadGenerator::prepare(io.get_executor(), *client, plan).value();
        std::optional<real::cluster::LoadResult> result;
        load->start([&](const real::cluster::LoadResult& whole) {
            result = whole;
            io.stop();
        });
        io.restart();
        io.run_for(120s);
        return result.value();
    }

    test::RealCluster& cluster() { return m_cluster; }

private:
    static std::string options(const Plan& plan)
    {
        return fmt::format("{} --set electionTimeoutLow={}ms --set electionTimeoutHigh={}ms --set "
                           "heartbeat={}ms {}",
                           plan.tls ? "" : "--no-tls", electionTimeout.count(),
                           longestTimeout.count(), heartbeat.count(), plan.parameters);
    }

    test::RealCluster m_cluster;
    real::cluster::ClientPlan m_client;
};

real::cluster::LoadPlan loadOf(const Plan& plan, std::uint32_t clients)
{
    real::cluster::LoadPlan load;
    load.clients = clients;
    load.warmUp = 1s;
    load.lasts = plan.lasts;
    const auto& raft = *node::findProtocol("raft");
    node::WorkloadPlan workload;
    workload.mix = scenario::parser::parseMix("put", raft, describe::plainNames()).value();
    workload.keys = plan.keys;
    workload.length = plan.valueBytes;
    load.workload = node::Workload::make(raft, std::move(workload)).value();
    return load;
}

std::string milliseconds(Duration duration)
{
    return fmt::format("{:.2f} ms", std::chrono::duration<double, std::milli>(duration).count());
}

/// The results of one program: for each number of clients, one for each round.
using Rounds = std::map<std::uint32_t, std::vector<Measured>>;

/// The round with the median throughput, as three cells.
std::string medianCells(std::vector<Measured> rounds)
{
    if (rounds.empty()) {
        return "- | - | -";
    }
    std::ranges::sort(rounds, {}, &Measured::perSecond);
    const auto& median = rounds[rounds.size() / 2];
    return fmt::format("{:.0f} | {} | {}", median.perSecond,
                       milliseconds(median.latency.quantile(0.5)),
                       milliseconds(median.latency.quantile(0.99)));
}

std::string ratioCell(const std::vector<Measured>& ours, const std::vector<Measured>& theirs)
{
    std::vector<double> ratios;
    for (std::size_t i = 0; i < std::min(ours.size(), theirs.size()); ++i) {
        ratios.push_back(ours[i].perSecond / theirs[i].perSecond);
    }
    std::ranges::sort(ratios);
    return ratios.empty() ? "-"
                          : fmt::format("{:.1f} ({:.1f} to {:.1f})", ratios[ratios.size() / 2],
                                        ratios.front(), ratios.back());
}

/// How long other guests of this machine's host have kept its processors from running, in total.
Duration stolenTime()
{
    std::ifstream counters("/proc/stat");
    std::string name;
    counters >> name;
    constexpr int stealColumn = 8;
    std::int64_t ticks = 0;
    for (int column = 0; column < stealColumn; ++column) {
        counters >> ticks;
    }
    return Duration(1s) * ticks / ::sysconf(_SC_CLK_TCK);
}

/// One program after the other, because idle members use processor time too. They take turns,
/// because the speed of a shared machine changes from minute to minute.
void measureThroughput(const Plan& plan)
{
    Rounds ours;
    Rounds theirs;
    std::vector<Measured> bare;
    const auto begin = steadyNow();
    const auto stolenBefore = stolenTime();
    for (int round = 0; round < plan.rounds; ++round) {
        if (plan.asks("lightcone")) {
            Lightcone cluster(plan);
            for (const auto clients : plan.clients) {
                boost::asio::io_context io(1);
                const auto result = cluster.load(io, loadOf(plan, clients));
                ours[clients].push_back({result.perSecond(), result.latency});
            }
        }
        if (plan.only.empty() && std::ranges::count(plan.clients, 1) != 0) {
            bare.push_back({BareCluster::putsPerSecond(plan.lasts, plan.valueBytes)});
        }
        if (plan.asks("etcd")) {
            Etcd etcd;
            for (const auto clients : plan.clients) {
                boost::asio::io_context io(1);
                theirs[clients].push_back(EtcdLoad(io, etcd, plan, clients).measured());
            }
        }
    }
    std::cout << fmt::format(
        "Puts of {} bytes, the median of {} rounds of {}:\n\n"
        "| clients | Lightcone: puts/s | median | 99 % | etcd: puts/s | median | 99 % | ratio |\n"
        "|---|---|---|---|---|---|---|---|\n",
        plan.valueBytes, plan.rounds, toText(plan.lasts));
    for (const auto clients : plan.clients) {
        std::cout << fmt::format("| {} | {} | {} | {} |\n", clients, medianCells(ours[clients]),
                                 medianCells(theirs[clients]),
                                 ratioCell(ours[clients], theirs[clients]))
                  << std::flush;
    }
    if (!bare.empty()) {
        std::cout << fmt::format(
            "\nOne client, a leader and a follower that only pass bytes on and "
            "sync them reach {} times etcd.\n",
            ratioCell(bare, theirs[1]));
    }
    std::cout << fmt::format("\nSteal time: {} % of one processor.\n",
                             100 * (stolenTime() - stolenBefore) / (steadyNow() - begin));
}

/// The same load, alternately without and with an explorer that watches all three nodes.
void measureWatching(const Plan& plan)
{
    constexpr std::uint32_t clients = 64;
    Lightcone cluster(plan);
    const auto& controls = cluster.cluster().controls;
    const auto token =
        real::cluster::readClusterFile(cluster.cluster().path("cluster/operator/cluster.toml"))
            .value()
            .token;
    std::cout << fmt::format("\nWith an explorer, {} clients, {} each:\n\n"
                             "| alone | watched | of that | entries told a second |\n"
                             "|---|---|---|---|\n",
                             clients, toText(plan.lasts));
    const auto load = loadOf(plan, clients);
    std::vector<double> shares;
    for (int i = 0; i < plan.watched; ++i) {
        boost::asio::io_context io(1);
        const auto alone = cluster.load(io, load).perSecond();
        const Listeners listeners(controls, token);
        runUntil(io, [&] { return listeners.areOpen(); }, 10s);
        const auto before = listeners.entries();
        const auto watched = cluster.load(io, load).perSecond();
        const auto reported = static_cast<double>(listeners.entries() - before)
            / std::chrono::duration<double>(load.lasts + load.warmUp).count();
        shares.push_back(watched / alone);
        std::cout << fmt::format(
            "| {:.0f} | {:.0f} | {:.0f} % | {:.0f}{} |\n", alone, watched, 100 * shares.back(),
            reported,
            listeners.whyClosed().empty() ? "" : ", and was cut off: " + listeners.whyClosed())
                  << std::flush;
    }
    std::sort(shares.begin(), shares.end());
    std::cout << fmt::format("\nThe median is {:.0f} %.\n", 100 * shares[shares.size() / 2]);
}

/// From the kill to the end of the first later put. Puts begin every few milliseconds, whether or
/// not earlier ones have ended.
constexpr auto probeEvery = 5ms;

Duration ourGap(Lightcone& ours)
{
    boost::asio::io_context io(1);
    const auto client = ours.open(io);
    const auto body = [&] {
        const auto& protocol = client->protocol();
        return protocol
            .payload(node::PayloadRole::Request,
                     describe::parse(protocol.card().request, "put x 1").value())
            .value();
    }();
    std::optional<NodeId> leader;
    std::vector<std::size_t> idle;
    const auto ask = [&](const real::cluster::ClusterClient::OnResult& onAnswered) {
        if (idle.empty()) {
            idle.push_back(client->addClient());
        }
        const auto place = idle.back();
        idle.pop_back();
        client->submit(place, body,
                       [&idle, place, onAnswered](const real::cluster::OperationResult& answered) {
                           idle.push_back(place);
                           onAnswered(answered);
                       });
    };
    ask([&](const real::cluster::OperationResult& answered) { leader = answered.by; });
    runUntil(io, [&] { return leader.has_value(); });
    const auto victim = leader.value().value;
    const auto killed = steadyNow();
    ours.cluster().kill(victim);
    std::optional<Instant> first;
    auto next = killed;
    runUntil(io, [&] {
        if (steadyNow() >= next) {
            next += probeEvery;
            ask([&](const real::cluster::OperationResult& answered) {
                if (!first && answered.answer == node::Answer::Done) {
                    first = steadyNow();
                }
            });
        }
        io.restart();
        io.run_one_for(1ms);
        return first.has_value();
    });
    ours.cluster().start(victim);
    const auto gap = first.value() - killed;
    // All three are back before the next one.
    bool back = false;
    ask([&](const real::cluster::OperationResult&) { back = true; });
    runUntil(io, [&] { return back; });
    runUntil(io, [] { return false; }, afterRestart);
    return gap;
}

Duration etcdGap(Etcd& etcd)
{
    boost::asio::io_context io(1);
    const auto leader = etcd.leader(io);
    std::vector<std::shared_ptr<EtcdConnection>> others;
    for (std::uint32_t i = 0; i < 3; ++i) {
        if (i != leader) {
            others.push_back(etcd.connect(io, i));
        }
    }
    const auto killed = steadyNow();
    etcd.kill(leader);
    std::optional<Instant> first;
    auto next = killed;
    runUntil(io, [&] {
        if (steadyNow() >= next) {
            next += probeEvery;
            for (const auto& connection : others) {
                connection->call("/etcdserverpb.KV/Put", EtcdConnection::put("x", "1"),
                                 [&](BytesView reply) {
                                     if (!first && !reply.empty()) {
                                         first = steadyNow();
                                     }
                                 });
            }
        }
        io.restart();
        io.run_one_for(1ms);
        return first.has_value();
    });
    const auto gap = first.value() - killed;
    for (const auto& connection : others) {
        connection->close();
    }
    etcd.start(leader);
    const auto isBack = [&] {
        const auto connection = etcd.connect(io, leader);
        if (connection) {
            connection->close();
        }
        return connection != nullptr;
    };
    runUntil(io, isBack);
    runUntil(io, [] { return false; }, afterRestart);
    return gap;
}

template <class Kill>
void measureGaps(const std::string& who, int kills, Kill kill)
{
    Histogram gaps;
    for (int i = 0; i < kills; ++i) {
        gaps.record(kill());
    }
    std::cout << fmt::format("| {} | {} | {} | {} | {} |\n", who, milliseconds(gaps.least()),
                             milliseconds(gaps.quantile(0.5)), milliseconds(gaps.quantile(0.95)),
                             milliseconds(gaps.most()))
              << std::flush;
}

void measureFailover(const Plan& plan)
{
    std::cout << fmt::format(
        "\nWithout a leader after `kill -9` of it, election time-outs {} to "
        "{} ms, {} kills:\n\n| | least | median | 95 % | most |\n|---|---|---|---|---|\n",
        electionTimeout.count(), longestTimeout.count(), plan.kills);
    if (plan.asks("lightcone")) {
        Lightcone ours(plan);
        measureGaps("Lightcone", plan.kills, [&] { return ourGap(ours); });
    }
    if (plan.asks("etcd")) {
        Etcd etcd;
        measureGaps("etcd", plan.kills, [&] { return etcdGap(etcd); });
    }
}

/// The most memory that the process has had, in MB.
double peakMemory(const test::Process& process)
{
    std::ifstream status(fmt::format("/proc/{}/status", process.id()));
    for (std::string word; status >> word && word != "VmHWM:";) { }
    double kibibytes = 0;
    status >> kibibytes;
    return kibibytes * 1024 / 1e6;
}

/// Fills a new cluster with new keys. The rate is that of the whole filling, snapshots included.
void measureStores(Plan plan)
{
    plan.valueBytes = 44;
    plan.keys = 1'000'000'000; // so that nearly every put has a new key
    std::cout << "\nNew keys of 54 bytes with their values, 64 clients:\n\n"
                 "| keys | a second | longest gap | most memory of a node | restart of all "
                 "|\n|---|---|---|---|---|\n";
    for (const auto keys : plan.stores) {
        Lightcone ours(plan);
        boost::asio::io_context io(1);
        auto load = loadOf(plan, 64);
        load.warmUp = load.lasts = {};
        load.operations = keys;
        const auto filled = ours.load(io, load);
        double memory = 0;
        for (std::uint32_t node = 1; node <= 3; ++node) {
            memory = std::max(memory, peakMemory(ours.cluster().node(node)));
            ours.cluster().kill(node);
        }
        const auto killed = steadyNow();
        ours.cluster().startAll();
        load.operations = load.clients = 1;
        if (ours.load(io, load).done != 1) {
            throw std::runtime_error("no put succeeds after the restart");
        }
        std::cout << fmt::format("| {} | {:.0f} | {} | {:.0f} MB | {} |\n", keys,
                                 filled.perSecond(), milliseconds(filled.longestGap), memory,
                                 milliseconds(steadyNow() - killed))
                  << std::flush;
    }
}

std::vector<std::uint32_t> numbersIn(const std::string& list)
{
    std::vector<std::uint32_t> numbers;
    std::istringstream in(list);
    for (std::string each; std::getline(in, each, ',');) {
        numbers.push_back(static_cast<std::uint32_t>(std::stoul(each)));
    }
    return numbers;
}

int run(int argc, char** argv)
{
    namespace options = boost::program_options;
    options::options_description known("bench_live");
    known.add_options()("help", "show this help and exit")(
        "clients", options::value<std::string>()->default_value("1,16,64,256"))(
        "seconds", options::value<double>()->default_value(5))(
        "value-size", options::value<std::size_t>()->default_value(100))(
        "kills", options::value<int>()->default_value(10))("watched",
                                                           options::value<int>()->default_value(3))(
        "only", options::value<std::string>()->default_value(""))(
        "set", options::value<std::vector<std::string>>(), "KEY=VALUE: a parameter of our Raft")(
        "rounds", options::value<int>()->default_value(1), "of throughput, each with new clusters")(
        "tls", "ours with TLS")("keys", options::value<std::string>()->default_value(""),
                                "N,N: fills stores of so many keys");
    options::variables_map given;
    options::store(options::parse_command_line(argc, argv, known), given);
    if (given.count("help") != 0) {
        std::cout << known;
        return 0;
    }
    Plan plan;
    plan.clients = numbersIn(given["clients"].as<std::string>());
    plan.stores = numbersIn(given["keys"].as<std::string>());
    plan.lasts = Duration(static_cast<Duration::rep>(given["seconds"].as<double>() * 1e9));
    plan.valueBytes = given["value-size"].as<std::size_t>();
    plan.rounds = given["rounds"].as<int>();
    plan.kills = given["kills"].as<int>();
    plan.watched = given["watched"].as<int>();
    plan.only = given["only"].as<std::string>();
    plan.tls = given.count("tls") != 0;
    if (given.count("set") != 0) {
        for (const auto& each : given["set"].as<std::vector<std::string>>()) {
            plan.parameters += " --set " + each;
        }
    }
    if (!plan.clients.empty() && plan.lasts > Duration::zero()) {
        measureThroughput(plan);
    }
    if (plan.kills > 0) {
        measureFailover(plan);
    }
    if (!plan.stores.empty() && plan.asks("lightcone")) {
        measureStores(plan);
    }
    if (plan.watched > 0 && plan.asks("lightcone") && !plan.tls) {
        measureWatching(plan);
    }
    return 0;
}

} // namespace
} // namespace lightcone::bench

int main(int argc, char** argv)
{
    try {
        return lightcone::bench::run(argc, argv);
    } catch (const std::exception& error) {
        std::cerr << "bench_live: " << error.what() << '\n';
        return 1;
    }
}

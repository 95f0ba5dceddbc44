#pragma once

#include "engine/session/runner/recording.h"
#include "tests/engine/analysis/requests/plain_count.h"
#include "tests/support/seeds.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <numeric>

/// Random scenarios with up to three overlapping faults, any of which can be left out.
namespace lightcone::test {

inline scenario::parser::PlanPtr planOfText(const std::string& text)
{
    auto parsed = scenario::parser::parseScenario(text);
    auto plan = parsed ? scenario::parser::preparePlan(std::move(*parsed)) : parsed.error();
    if (!plan) {
        throw std::runtime_error(plan.error().text() + "\n" + text);
    }
    return *plan;
}

inline session::Recording recorded(const std::string& text)
{
    return session::recordScenario(planOfText(text)).value();
}

/// Returns the number of the first scenario line that the simulator refused, if any.
inline std::optional<std::size_t> refusedLineOf(const session::ScenarioRunner& run)
{
    for (const auto& failure : run.failures()) {
        if (failure.line != 0) {
            return failure.line;
        }
    }
    return std::nullopt;
}

inline const std::vector<std::string> trialProtocols{
    "raft", "paxos", "replication", "partitioning", "two_phase_commit", "saga", "load_balancer"};

/// Returns the seeds to test. LIGHTCONE_SEED selects a single seed, and LIGHTCONE_FIRST_SEED sets
/// where the range of seeds begins.
inline std::vector<std::uint64_t> trialSeeds(std::uint64_t count)
{
    const auto* only = std::getenv("LIGHTCONE_SEED");
    const auto* first = only != nullptr ? only : std::getenv("LIGHTCONE_FIRST_SEED");
    std::vector<std::uint64_t> seeds(only != nullptr ? 1 : scaledSeeds(count));
    std::iota(seeds.begin(), seeds.end(), first != nullptr ? std::strtoull(first, nullptr, 10) : 1);
    return seeds;
}

/// One bit for each fault of a trial.
using Subset = unsigned;

struct Trial
{
    static constexpr Instant end{4500ms};

    /// The scenario lines that begin and repair one fault. No two lines of a trial have the same
    /// instant.
    using Fault = std::map<Instant, std::string>;

    std::string opening;
    std::vector<Fault> faults{}; ///< in the order in which they begin

    [[nodiscard]] Subset all() const { return (1U << faults.size()) - 1; }

    [[nodiscard]] std::string text(Subset subset, Instant until = end) const
    {
        Fault lines{{until, "stop"}};
        for (std::size_t i = 0; i < faults.size(); ++i) {
            if ((subset >> i & 1) != 0) {
                lines.insert(faults[i].begin(), faults[i].end());
            }
        }
        auto text = opening;
        for (const auto& [at, line] : lines) {
            text += fmt::format("at {}ms {}\n", at.time_since_epoch() / 1ms, line);
        }
        return text;
    }
};

/// Returns the protocol's test configurations: pairs of cluster settings and load settings.
inline std::vector<std::pair<std::string, std::string>> modesOf(const std::string& protocol)
{
    const std::string store = R"(keys=12 mix="put:1 get:1")";
    const std::string spread = "keys=900";
    const std::string trips = R"(script="service flights seats=900 service hotels rooms=900 )"
                              "service cards balance=900000 service mail sent=0 "
                              "saga trip(price=120) "
                              "step seat on flights: take seats 1 undo add seats 1 "
                              "step room on hotels: take rooms 1 undo add rooms 1 "
                              "step pay on cards: take balance price pivot "
                              R"(step ticket on mail: add sent 1 retriable")";
    // Some requests of these mixes fail without any fault.
    const std::string dear = R"(mix="start:7 {start trip {price=9000000}}:1")";
    const std::string overdrawn = R"(keys=40 mix="transact:4 read:2 transfer:1")";
    const std::map<std::string, std::vector<std::pair<std::string, std::string>>> modes{
        {"raft",
         {{"nodes=3", store},
          {"nodes=5", store},
          {"nodes=3 readMode=lease", store},
          {"nodes=3 readMode=log preVote=false checkQuorum=false", store},
          {"nodes=3 grouped=true snapshotThreshold=15", store}}},
        {"paxos",
         {{"nodes=3", store},
          {"nodes=5", store},
          {"nodes=3 reads=lease preVote=true", store},
          {"nodes=4 quorums=grid columns=2", store},
          {"nodes=3 learning=everyone snapshotThreshold=15", store},
          {"nodes=3 mode=single", R"(mix="propose:1 inquire:1")"}}},
        {"replication",
         {{"acknowledge=sync", store},
          {"acknowledge=semiSync reads=any", store},
          {"acknowledge=async reads=any guarantees=none", R"(keys=3 mix="put:3 get:4 delete:1")"},
          {"strategy=chain", store},
          {"strategy=chain reads=any", store},
          {"strategy=quorum", store},
          {"strategy=quorum nodes=5 sloppy=true versions=lastWriterWins", store}}},
        {"partitioning",
         {{"strategy=consistent", store},
          {R"(strategy=range bounds="k3 k6")", R"(keys=12 mix="put:3 get:3 scan:1")"},
          {"strategy=rendezvous lease=400ms", store},
          {"strategy=modulo routers=1", store},
          {"strategy=range splitKeys=8 balance=true", R"(keys=60 mix="put:3 get:1")"},
          {"strategy=column", R"(keys=12 mix="put:2 get:2 project:1")"}}},
        {"two_phase_commit",
         {{"variant=presumedAbort", spread},
          {"variant=presumedNothing coordinators=2", spread},
          {"variant=presumedCommit cooperative=true", overdrawn},
          {"variant=threePhase", spread},
          {"deadlocks=timeout coordinators=2", overdrawn}}},
        {"saga",
         {{trips, ""},
          {"mode=choreographed " + trips, ""},
          {trips, dear},
          {"mode=choreographed " + trips, dear},
          {"semanticLock=true " + trips, "rate=8/s arrivals=even"}}},
        {"load_balancer",
         {{"backends=3", spread},
          {"backends=2 algorithm=leastConnections service=constant", spread},
          {"backends=3 agents=2 balancers=2 algorithm=twoChoices strategy=performance", spread},
          {"backends=3 algorithm=maglev tableSize=101 attempts=1", spread},
          {"backends=3 balancers=2 hedgeAfter=120ms", spread}}},
    };
    return modes.at(protocol);
}

class TrialMaker
{
public:
    TrialMaker(const std::string& protocol, std::uint64_t seed,
               std::string_view loop = "loop=open duration=3500ms")
        : m_dice(Dice(seed).fork(protocol.size() * 256 + static_cast<std::size_t>(protocol[0])))
        , m_hasBackends(protocol == "load_balancer")
        , m_clients(m_dice.chance(0.5) ? 6 : 30) // with few clients, requests queue
    {
        const auto modes = modesOf(protocol);
        const auto& [cluster, load] = modes[seed % modes.size()];
        m_opening = fmt::format("cluster {} seed={} clients={} {}\n", protocol, seed, m_clients + 3,
                                cluster);
        if (protocol == "raft" || (protocol == "paxos" && !cluster.ends_with("single"))) {
            m_opening += "at 149ms fire n1 election\n"; // so n1 leads with other seeds too
        }
        m_opening += fmt::format(
            "at 300ms load {} clients={} {}{}\n", loop, m_clients,
            load.starts_with("rate") ? "" : "rate=25/s ",
            loop.starts_with("loop=open") ? load : load.substr(0, load.find(" arrivals")));
        readTraffic(*recorded(Trial{m_opening}.text(0, Instant(1s))).trace);
    }

    /// Returns the next trial in which the simulator refuses no line.
    Trial nextWhole()
    {
        while (true) {
            auto trial = next();
            if (!refusedLineOf(*recorded(trial.text(trial.all())).run)) {
                return trial;
            }
        }
    }

    /// Returns the next trial. The simulator may refuse one of its lines, such as a second crash of
    /// the same node.
    Trial next()
    {
        Trial trial{m_opening};
        const auto count = oneOf<int>({1, 2, 2, 3, 3, 3, 3});
        for (int i = 0; i < count; ++i) {
            auto lines = count > 1 && m_dice.chance(0.25) ? likelyDecoy(i) : fault(i);
            lines.resize(m_dice.chance(0.2) ? 1 : lines.size());
            auto at = Instant(10ms * m_dice.between(120, 190) + 3ms * i);
            auto& made = trial.faults.emplace_back(Trial::Fault{{at, lines[0]}});
            at += 10ms * m_dice.between(40, 150);
            for (std::size_t line = 1; line < lines.size(); ++line, at += 1ms) {
                made[at] = lines[line];
            }
        }
        std::sort(trial.faults.begin(), trial.faults.end());
        return trial;
    }

private:
    using Lines = std::vector<std::string>;

    struct Message
    {
        std::string type;
        std::string from;
        std::string to;
    };

    void readTraffic(const trace::Trace& trace)
    {
        const auto& about = trace.about();
        for (const auto& member : about.members) {
            if (!member.spare) {
                m_nodes.push_back(member.name);
            }
        }
        trace::forEach(trace, EventId(1), EventId(trace.size()), [&](EventId, const auto& event) {
            if (event.kind == trace::Kind::Deliver && event.node != event.peer
                && !isClient(event.node) && !isClient(event.peer)) {
                m_traffic.push_back({std::string(event.payload->name()), about.nameOf(event.peer),
                                     about.nameOf(event.node)});
            }
        });
    }

    template <class T = std::string>
    T oneOf(const std::vector<T>& choices)
    {
        return choices[m_dice.below(choices.size())];
    }

    /// Picks one kind of fault, and fills in its placeholders. {a} sends {type} to {b}, and {c} is
    /// any node other than {a}.
    Lines drawn(const std::vector<Lines>& kinds, int number)
    {
        const auto message = oneOf(m_traffic);
        auto others = m_nodes;
        std::erase(others, message.from);
        const auto other = oneOf(others);
        std::erase(others, other);
        const auto rest = fmt::to_string(fmt::join(others, " "));
        const auto backend = oneOf({"b1", "b2"});
        const auto delay = oneOf({"30ms", "80ms", "200ms", "400ms"});
        const auto chance = oneOf({"20%", "50%", "80%"});
        auto lines = oneOf(kinds);
        for (auto& line : lines) {
            using fmt::arg;
            line = fmt::format(fmt::runtime(line), arg("a", message.from), arg("b", message.to),
                               arg("c", other), arg("type", message.type), arg("delay", delay),
                               arg("chance", chance), arg("rule", fmt::format("rule{}", number)),
                               arg("backend", backend), arg("rest", rest),
                               arg("operator", fmt::format("c{}", m_clients + 1 + number)));
        }
        return lines;
    }

    Lines fault(int number)
    {
        static const std::vector<Lines> ofBackends{
            {"request slow 15 from {operator} to {backend}",
             "request slow 1 from {operator} to {backend}"},
            {"request fail 0.8 from {operator} to {backend}",
             "request fail 0 from {operator} to {backend}"},
        };
        static const std::vector<Lines> ofAll{
            {"crash {a}"},
            {"crash {a}", "restart {a}"},
            {"crash {c}", "restart {c}"},
            {"pause {a}", "resume {a}"},
            {"pause {c}", "resume {c}"},
            {"cut {a} {b}", "heal {a} {b}"},
            {"cut {a} -> {b}", "heal {a} -> {b}"},
            {"isolate {a}", "heal {a}"},
            {"partition {{{a} {c}}} {{{rest}}}", "heal"},
            {"link {a} {b} loss={chance}", "link {a} {b} reset"},
            {"link {a} {b} latency={delay}", "link {a} {b} reset"},
            {"link {a} -> {b} bandwidth=0.3kB/s", "link {a} -> {b} reset"},
            {"network loss=15%", "network reset"},
            {"network latency=20ms..60ms", "network reset"},
            {"rule drop {type} from {a} as {rule}", "unrule {rule}"},
            {"rule drop {type} chance {chance} as {rule}", "unrule {rule}"},
            {"rule delay {delay} {type} to {b} as {rule}", "unrule {rule}"},
            {"rule hold {type} from {a} as {rule}", "unrule {rule}"},
            {"disk {a} slow={delay}", "disk {a} ok"},
            {"disk {a} full", "disk {a} ok", "restart {a}"},
            {"disk {a} replace"},
            {"clock {a} skew=+{delay}"},
            {"clock {a} drift=8", "clock {a} skew=0ms drift=1"},
            {"clock {a} drift=0.15", "clock {a} skew=0ms drift=1"},
            {"close {a}"},
        };
        return drawn(m_hasBackends && m_dice.chance(0.25) ? ofBackends : ofAll, number);
    }

    /// Returns a fault that is unlikely to have any impact.
    Lines likelyDecoy(int number)
    {
        static const std::vector<Lines> kinds{
            {"clock {a} skew=+1ns"},
            {"disk {a} slow=250us", "disk {a} ok"},
            {"link {a} {b} latency=2ms..5ms", "link {a} {b} reset"},
            {"rule delay 100us {type} as {rule}", "unrule {rule}"},
            {"rule duplicate {type} from {a} times 3"},
            {"rule drop {type} from {a} to {b} times 1"},
            {"rule drop {type} from {a} to {b} as {rule}", "unrule {rule}"},
            {"cut {c} -> {a}", "heal {c} -> {a}"},
            {"close {a} {c}"},
        };
        return drawn(kinds, number);
    }

    Dice m_dice;
    bool m_hasBackends;
    int m_clients;
    std::string m_opening;
    std::vector<std::string> m_nodes;
    std::vector<Message> m_traffic;
};

} // namespace lightcone::test

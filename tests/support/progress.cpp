#include "tests/support/progress.h"

#include "engine/describe/text.h"
#include "engine/node/parameters.h"
#include "tests/support/seeds.h"

#include <algorithm>
#include <set>
#include <utility>

namespace lightcone::test {
namespace {

using namespace std::chrono_literals;

constexpr std::uint32_t loadedClientCount = 3;
constexpr NodeId freshClient = clientId(loadedClientCount + 1);

/// Hands on the ends of operations.
class ReplySink final : public trace::EventSink
{
public:
    explicit ReplySink(std::function<void(const trace::Event&)> onReply)
        : m_onReply(std::move(onReply))
    {
    }

    void record(EventId, trace::Event event) override
    {
        if (event.kind == trace::Kind::Reply) {
            m_onReply(event);
        }
    }

private:
    std::function<void(const trace::Event&)> m_onReply;
};

node::PayloadPtr replyIfDone(const trace::Event& end)
{
    return static_cast<node::Answer>(end.detail) == node::Answer::Done ? end.payload : nullptr;
}

/// Asks in a copy of the world, so that the question does not help the run. The client asks twice,
/// because a node may first send it elsewhere.
node::PayloadPtr replyToFreshClient(sim::Simulation world, NodeId to,
                                    const node::PayloadPtr& request)
{
    node::PayloadPtr reply;
    int open = 2;
    ReplySink sink([&](const trace::Event& event) {
        if (event.request.client == freshClient) {
            reply = replyIfDone(event);
            --open;
        }
    });
    const sim::Request ask{freshClient, request, to};
    check(world.apply(sim::Heal{freshClient, to}, "", nullptr) && world.apply(ask, "", &sink)
              && world.apply(ask, "", &sink),
          "a fresh client can ask any member");
    const auto end = world.instant() + 1s;
    while (!reply && open > 0 && world.nextDue() && *world.nextDue() <= end) {
        world.step(&sink);
    }
    return reply;
}

/// The longest waits of some runs.
struct ProgressFigures
{
    Duration answered{};
    Duration servedAgain{};
    std::uint64_t servedUnderFaults = 0; ///< runs in which the first check had something to judge
};

class ProgressRun
{
public:
    ProgressRun(const ProgressPlan& plan, std::uint64_t seed, ProgressFigures& figures)
        : m_plan(plan)
        , m_figures(figures)
        , m_dice(Dice(seed).fork(79))
        , m_world(makeWorld(plan, seed))
        , m_invariants(plan.protocol->invariants(m_world.setup()))
        , m_sink([this](const trace::Event& event) { noteEnd(event); })
    {
        for (const auto& member : m_world.setup()->members) {
            if (!member.spare) {
                m_members.push_back(member.id);
            }
        }
        m_distant = anyMember();
        m_distance = m_dice.between(Duration(5ms), Duration(35ms));
    }

    std::optional<std::string> run()
    {
        startLoad();
        strikeAtRandom();
        leaveFaults();
        advance(m_dice.between(Duration(1s), Duration(3s)));
        expectClientsAreServed();

        expectRejoins(heal());
        const auto victim = m_dice.chance(0.5) ? m_distant : anyMember();
        apply(sim::Crash{victim});
        advance(m_dice.between(Duration(10ms), Duration(1500ms)));
        apply(sim::Restart{victim});
        expectRejoins({victim});
        for (const auto& expected : waitForAllClients()) {
            fail(fmt::format("{} after healing", notServed(expected)));
        }
        return m_problem ? std::optional(*m_problem + "\n  what was done:\n" + m_acts) : m_problem;
    }

private:
    /// A client, and the place of a request in the plan.
    using Wanted = std::pair<NodeId, std::size_t>;

    static sim::Simulation makeWorld(const ProgressPlan& plan, std::uint64_t seed)
    {
        const auto& protocol = *plan.protocol;
        const auto usual = protocol.setup(node::Parameters(protocol.card()).value()).value();
        const auto parameters = describe::parseFields(usual->parameters, plan.parameters).value();
        return {protocol,
                protocol.setup(parameters).value(),
                {.seed = seed, .clients = loadedClientCount + 1}};
    }

    NodeId anyMember() { return m_members[m_dice.below(m_members.size())]; }

    /// Each client sends the requests in turn, so a sequence number tells the request.
    void startLoad()
    {
        sim::Load load{.interval = 20ms};
        for (std::uint32_t number = 1; number <= loadedClientCount; ++number) {
            load.clients.push_back(clientId(number));
        }
        for (const auto& request : m_plan.requests) {
            load.bodies.insert(load.bodies.end(), loadedClientCount, request);
        }
        apply(load);
    }

    void noteEnd(const trace::Event& event)
    {
        if (isSuccess(replyIfDone(event))) {
            m_waiting.erase(
                {event.request.client, (event.request.sequence - 1) % m_plan.requests.size()});
        }
    }

    [[nodiscard]] bool isSuccess(const node::PayloadPtr& reply) const
    {
        return reply && (!m_plan.succeeded || m_plan.succeeded(*reply));
    }

    void strikeAtRandom()
    {
        sim::FaultGenerator chaos(m_plan.chaos, m_dice.fork(1), m_world.instant());
        while (!m_problem && chaos.due() < Instant(1500ms)) {
            advance(chaos.due() - m_world.instant());
            apply(chaos.nextFault(m_world));
        }
    }

    /// Repairs disks, clocks and the quality of links, and leaves or adds cuts and crashes.
    void leaveFaults()
    {
        const bool startsWhole = m_dice.chance(0.7); // What chaos leaves often lets nobody serve.
        for (auto act : sim::FaultGenerator::repairActions(m_world)) {
            if (auto* clock = std::get_if<sim::SetClock>(&act)) {
                clock->offset.reset();
            }
            const bool endsLasting = std::holds_alternative<sim::HealAll>(act)
                || std::holds_alternative<sim::Restart>(act)
                || std::holds_alternative<sim::Resume>(act);
            if (startsWhole || !endsLasting) {
                apply(act);
            }
        }
        for (const auto member : m_members) {
            if (member != m_distant) {
                apply(sim::ChangeLink{
                    .from = m_distant,
                    .to = member,
                    .change = {.latency = sim::LatencyModel::constant(m_distance)}});
            }
        }
        advance(startsWhole ? 700ms : 0ms);
        for (auto left = 1 + m_dice.below(3); left > 0; --left) {
            apply(anyLastingFault());
        }
    }

    sim::Action anyLastingFault()
    {
        const auto one = anyMember();
        const auto direction =
            m_dice.chance(0.3) ? trace::Direction::OneWay : trace::Direction::Both;
        switch (m_dice.below(m_plan.chaos.cuts ? 6 : 2)) {
        case 0:
            return sim::Crash{one};
        case 1: {
            const auto number = static_cast<std::uint32_t>(1 + m_dice.below(loadedClientCount));
            return sim::Cut{clientId(number), one, direction};
        }
        case 2:
            return sim::Cut{one, anyMember(), direction};
        case 3:
            return sim::Isolate{one};
        default:
            const auto other = anyMember();
            return sim::Partition{{one == other ? std::vector{one} : std::vector{one, other}}};
        }
    }

    /// Returns the nodes that it has restarted.
    std::vector<NodeId> heal()
    {
        std::vector<NodeId> restarted;
        apply(sim::HealAll{});
        for (const auto member : m_members) {
            if (m_world.lifeOf(member) == trace::Life::Crashed) {
                apply(sim::Restart{member});
                restarted.push_back(member);
            } else if (m_world.lifeOf(member) == trace::Life::Paused) {
                apply(sim::Resume{member});
            }
        }
        return restarted;
    }

    /// Runs until each client was served with each request, or to the bound. Returns who was not.
    std::set<Wanted> waitForAllClients()
    {
        for (std::uint32_t number = 1; number <= loadedClientCount; ++number) {
            for (std::size_t request = 0; request < m_plan.requests.size(); ++request) {
                m_waiting.emplace(clientId(number), request);
            }
        }
        return waitForClients();
    }

    std::set<Wanted> waitForClients()
    {
        const auto begin = m_world.instant();
        while (!m_problem && !m_waiting.empty()
               && m_world.instant() < begin + m_plan.answeredWithin) {
            advance(50ms);
        }
        m_figures.answered = std::max(m_figures.answered, m_world.instant() - begin);
        return std::exchange(m_waiting, {});
    }

    void expectClientsAreServed()
    {
        std::map<Wanted, NodeId> witnesses;
        const auto& network = m_world.network();
        for (const auto& member : m_world.setup()->members) {
            if (!member.takesRequests || m_world.lifeOf(member.id) != trace::Life::Up) {
                continue;
            }
            for (std::size_t request = 0; request < m_plan.requests.size(); ++request) {
                if (!isSuccess(replyToFreshClient(m_world, member.id, m_plan.requests[request]))) {
                    continue;
                }
                for (std::uint32_t number = 1; number <= loadedClientCount; ++number) {
                    const auto client = clientId(number);
                    if (!network.isCut(client, member.id) && !network.isCut(member.id, client)) {
                        witnesses[{client, request}] = member.id;
                        m_waiting.emplace(client, request);
                    }
                }
            }
        }
        m_figures.servedUnderFaults += witnesses.empty() ? 0 : 1;
        for (const auto& expected : waitForClients()) {
            fail(fmt::format("{}, although it reaches {}, which serves a fresh client",
                             notServed(expected), m_world.nameOf(witnesses.at(expected))));
        }
    }

    void expectRejoins(std::vector<NodeId> nodes)
    {
        const auto then = m_world;
        while (!m_problem && !nodes.empty()
               && m_world.instant() < then.instant() + m_plan.servesWithin) {
            advance(100ms);
            std::erase_if(nodes,
                          [&](NodeId node) { return m_plan.servesAgain({then, m_world, node}); });
        }
        m_figures.servedAgain = std::max(m_figures.servedAgain, m_world.instant() - then.instant());
        for (const auto node : nodes) {
            fail(fmt::format("{} does not serve again within {} of its restart",
                             m_world.nameOf(node), toText(m_plan.servesWithin)));
        }
    }

    [[nodiscard]] std::string notServed(const Wanted& expected) const
    {
        return fmt::format("no {} of {} is served within {}",
                           m_plan.requests[expected.second]->name(), m_world.nameOf(expected.first),
                           toText(m_plan.answeredWithin));
    }

    /// Leaves out what is impossible, such as a second crash.
    void apply(const sim::Action& action)
    {
        if (m_problem || m_world.whyNot(action)) {
            return;
        }
        const describe::NodeNames names{[this](NodeId id) { return m_world.nameOf(id); }, nullptr};
        const auto line = sim::toLine(action, names, m_plan.protocol->card().timers);
        m_acts += fmt::format("    at {} {}\n",
                              toScenarioText(m_world.instant().time_since_epoch()), line);
        check(static_cast<bool>(m_world.apply(action, line, &m_sink)), "an act that is possible");
        observe();
    }

    void advance(Duration by)
    {
        const auto until = m_world.instant() + by;
        while (!m_problem && m_world.nextDue() && *m_world.nextDue() <= until) {
            m_world.step(&m_sink);
            observe();
        }
        m_world.waitUntil(until);
    }

    void observe()
    {
        if (const auto seen = m_world.observation()) {
            for (const auto& invariant : m_invariants) {
                if (const auto broken = invariant->observe(*seen)) {
                    fail(invariant->card().name + ": " + *broken);
                }
            }
        }
    }

    void fail(const std::string& problem)
    {
        if (!m_problem) {
            m_problem = fmt::format("at {}: {}", toText(m_world.instant()), problem);
        }
    }

    const ProgressPlan& m_plan;
    ProgressFigures& m_figures;
    Dice m_dice;
    sim::Simulation m_world;
    std::vector<std::unique_ptr<node::Invariant>> m_invariants;
    ReplySink m_sink;
    std::vector<NodeId> m_members;
    NodeId m_distant;
    Duration m_distance{};
    std::set<Wanted> m_waiting;
    std::optional<std::string> m_problem;
    std::string m_acts;
};

std::optional<std::string> firstStall(const ProgressPlan& plan, std::uint64_t first,
                                      std::uint64_t last, ProgressFigures& figures)
{
    for (auto seed = first; seed <= last; ++seed) {
        if (const auto problem = ProgressRun(plan, seed, figures).run()) {
            return fmt::format("'{}', seed {}, {}  replay it with: {}", plan.parameters, seed,
                               *problem, replayCommand(seed));
        }
    }
    return std::nullopt;
}

} // namespace

node::PayloadPtr Rejoin::replyOf(NodeId to, const node::PayloadPtr& request) const
{
    return replyToFreshClient(now, to, request);
}

bool Rejoin::hasPassedAll(std::string_view field) const
{
    const auto own = now.sights()[node.value - 1].node->field(field).asUInt();
    return std::ranges::all_of(then.sights(), [&](const node::Sight& sight) {
        return sight.node == nullptr || sight.node->field(field).asUInt() < own;
    });
}

std::optional<std::string> findStall(const ProgressPlan& plan, std::uint64_t seeds)
{
    ProgressFigures figures;
    return firstStall(plan, 1, seeds, figures);
}

void checkProgress(const ProgressPlan& plan, std::uint64_t seeds)
{
    std::uint64_t first = 1;
    auto last = scaledSeeds(seeds);
    if (const auto* only = std::getenv("LIGHTCONE_SEED")) {
        first = last = std::strtoull(only, nullptr, 10);
    }
    ProgressFigures figures;
    if (const auto problem = firstStall(plan, first, last, figures)) {
        FAIL() << *problem;
    }
    if (last - first + 1 >= seeds) {
        EXPECT_GT(figures.servedUnderFaults, 0U) << "no node served under any lasting fault";
    }
    testing::Test::RecordProperty(
        "progress",
        fmt::format(
            "{} of {} runs served under faults; longest waits: {} of a client, {} of a node",
            figures.servedUnderFaults, last - first + 1, toText(figures.answered),
            toText(figures.servedAgain)));
}

} // namespace lightcone::test

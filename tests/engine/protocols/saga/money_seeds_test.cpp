#include "engine/protocols/saga/ledger.h"
#include "tests/engine/protocols/saga/cluster.h"
#include "tests/support/seeds.h"
#include "tests/support/watched_protocol.h"

#include <gtest/gtest.h>

#include <memory>

// If steps commute, the final numbers are exactly the sum of the completed sagas, whatever was
// lost, duplicated, late or repeated.
namespace lightcone::protocols::saga {
namespace {

using namespace std::chrono_literals;
using test::SeedPlan;

std::string transfers()
{
    return "service a balance=1000 thanks=0 "
           "service b balance=1000 "
           "service c balance=1000 fee=0 "
           "saga transfer(amount=10) "
           "  step debit on a: take balance amount fails 10% undo add balance amount fails 20% "
           "  step credit on b: add balance amount fails 10% undo add balance 0 - amount fails 10% "
           "  step charge on c: take balance 1 declines 20% undo add balance 1 "
           "  step book on c: add fee 1 pivot fails 10% "
           "  step thank on a: add thanks 1 retriable fails 20%";
}

/// The result of each saga, from the node where it began.
class Books
{
public:
    struct Entry
    {
        SagaState state = SagaState::Running;
        Amount amount = 0;
    };

    std::optional<std::string> observe(const node::Observation& seen)
    {
        const Step step(seen);
        if (step.there()) {
            step.forEachWritten<SagaEnds>([&](const SagaEnds& end) {
                const auto& values = step.machine().run(end.saga)->values;
                m_entries[end.saga] = {end.state, amountOf(values.at("amount")).value_or(0)};
            });
        }
        return std::nullopt;
    }

    [[nodiscard]] std::map<std::string, Amount> expected() const
    {
        std::map<std::string, Amount> sums{{"a.balance", 1000},
                                           {"b.balance", 1000},
                                           {"c.balance", 1000},
                                           {"c.fee", 0},
                                           {"a.thanks", 0}};
        for (const auto& [saga, entry] : m_entries) {
            if (entry.state == SagaState::Completed) {
                sums["a.balance"] -= entry.amount;
                sums["b.balance"] += entry.amount;
                --sums["c.balance"];
                ++sums["c.fee"];
                ++sums["a.thanks"];
            }
        }
        return sums;
    }

private:
    std::map<SagaId, Entry> m_entries;
};

/// Parked sagas, and the node to which an operator must send the request.
std::vector<std::pair<NodeId, SagaId>> parkedIn(const sim::Simulation& world)
{
    std::vector<std::pair<NodeId, SagaId>> parked;
    for (const auto& sight : world.sights()) {
        const auto& machine = node::machineOf<Saga>(*sight.node);
        for (const auto& run : machine.runs()) {
            if (run.state == SagaState::Parked) {
                parked.emplace_back(sight.id, run.saga);
            }
        }
        for (const auto& entry : machine.entries()) {
            if (entry.state == EntryState::Parked) {
                parked.emplace_back(sight.id, entry.saga);
            }
        }
    }
    return parked;
}

bool anyOpen(const sim::Simulation& world)
{
    return std::ranges::any_of(world.sights(), [](const node::Sight& sight) {
        return std::ranges::any_of(node::machineOf<Saga>(*sight.node).runs(), &Run::isOpen);
    });
}

/// Clients stop, and an operator resumes parked sagas until all have ended.
std::optional<std::string> sumsAreRight(sim::Simulation world, Books& books)
{
    const auto run = [&](Duration duration) {
        const auto end = world.instant() + duration;
        while (world.nextDue() && *world.nextDue() <= end) {
            world.step(nullptr);
            if (const auto seen = world.observation()) {
                books.observe(*seen);
            }
        }
        world.waitUntil(end);
    };
    if (const auto done = world.apply(sim::StopLoad{}, "load stop", nullptr); !done) {
        return done.error().message;
    }
    run(2s);
    for (int i = 0; i < 40 && anyOpen(world); ++i) {
        for (const auto& [node, saga] : parkedIn(world)) {
            const sim::Request ask{clientId(1), node::makePayload<Request>(Resume{saga}), node};
            if (!world.apply(ask, "resume", nullptr)) {
                return "nobody can be asked";
            }
        }
        run(500ms);
    }
    if (anyOpen(world)) {
        return "sagas do not come to their ends";
    }
    std::map<std::string, Amount> sums;
    for (const auto& sight : world.sights()) {
        for (const auto& [key, value] : node::machineOf<Saga>(*sight.node).data()) {
            sums[world.nameOf(sight.id) + "." + key] = value;
        }
    }
    for (const auto& [key, value] : books.expected()) {
        if (sums[key] != value) {
            return fmt::format("{} is {}, and {} by what the completed sagas have done", key,
                               sums[key], value);
        }
    }
    return std::nullopt;
}

void checkMoney(Mode mode, std::uint64_t first)
{
    const auto books = std::make_shared<Books>();
    const test::WatchedProtocol watched(sagaProtocol(), [&](const node::SetupPtr& setup) {
        *books = {};
        auto list = sagaProtocol().invariants(setup);
        struct Reader
        {
            std::shared_ptr<Books> books;
            std::optional<std::string> observe(const node::Observation& seen)
            {
                return books->observe(seen);
            }
        };
        list.push_back(std::make_unique<node::HostedInvariant<Reader>>(
            node::InvariantCard{"books", "", ""}, Reader{books}));
        return list;
    });
    SeedPlan plan;
    plan.protocol = &watched;
    plan.setup = setupOf(scripted(transfers(), mode));
    plan.settings.clients = 3;
    plan.settings.clientPatience = 1500ms;
    plan.settings.duplicate = 0.05;
    plan.settings.reorder = 0.2;
    plan.chaosLasts = 3s;
    plan.calm = 4s;
    plan.request = [](Dice& dice, std::uint32_t) {
        return node::makePayload<Request>(
            Start{"transfer", {{"amount", std::to_string(1 + dice.below(60))}}});
    };
    plan.extraGap = 200ms;
    plan.extraAct = [](const sim::Simulation& world, Dice& dice) -> std::optional<sim::Action> {
        const auto parked = parkedIn(world);
        sim::Request ask;
        if (!parked.empty() && dice.chance(0.7)) {
            const auto& [node, saga] = parked[dice.below(parked.size())];
            ask.to = node;
            ask.body = node::makePayload<Request>(Resume{saga});
        } else {
            ask.to = world.setup()->members.front().id;
            ask.body = node::makePayload<Request>(Cancel{1 + dice.below(80)});
        }
        return ask;
    };
    plan.vary = [](SeedPlan& each, Dice& dice) {
        auto parameters = *static_cast<const Parameters*>(each.setup->typed.get());
        parameters.retries = static_cast<std::uint32_t>(dice.below(4));
        parameters.timeout = dice.between(Duration(20ms), Duration(150ms));
        parameters.semanticLock = dice.chance(0.3);
        parameters.versionFile = dice.chance(0.3);
        each.setup = setupOf(parameters);
    };
    plan.checker = [&](const sim::Simulation& world, const test::History&) {
        return sumsAreRight(world, *books);
    };
    test::runSeeds(plan, 100, first);
}

TEST(MoneySeeds, IsNeitherMadeNorLostByAnOrchestrator)
{
    checkMoney(Mode::Orchestrated, 50'001);
}

TEST(MoneySeeds, IsNeitherMadeNorLostByServicesAlone)
{
    checkMoney(Mode::Choreographed, 60'001);
}

} // namespace
} // namespace lightcone::protocols::saga

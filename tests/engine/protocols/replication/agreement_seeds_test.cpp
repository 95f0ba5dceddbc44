#include "engine/describe/text.h"
#include "tests/engine/protocols/replication/cluster.h"
#include "tests/engine/protocols/replication/histories.h"
#include "tests/engine/protocols/replication/overheard.h"
#include "tests/support/seeds.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <string>
#include <vector>

// The invariants see nodes, the linearizability checker sees only the clients' answers. This
// compares them in random runs of the correct protocol and of its mistakes: if they disagree, one
// of them is wrong.
namespace lightcone::protocols::replication {
namespace {

using namespace std::chrono_literals;

node::PayloadPtr anyOperation(Dice& dice, std::uint32_t number)
{
    const std::string key(1, static_cast<char>('a' + dice.below(3)));
    switch (dice.below(8)) {
    case 0:
    case 1:
    case 2:
        return node::makePayload<Request>(kv::Put{key, std::to_string(number)});
    case 3:
        return node::makePayload<Request>(kv::Delete{key});
    default:
        return node::makePayload<Request>(kv::Get{key});
    }
}

/// Reads at any node.
std::optional<sim::Action> readAnywhere(const sim::Simulation& world, Dice& dice)
{
    const std::string key(1, static_cast<char>('a' + dice.below(3)));
    const auto clients = world.clients().ids();
    sim::Request ask;
    ask.client = clients[dice.below(clients.size())];
    ask.body = node::makePayload<Request>(kv::Get{key});
    ask.to = NodeId(static_cast<std::uint32_t>(1 + dice.below(world.sights().size() - 1)));
    return ask;
}

struct Agreement
{
    std::uint64_t broken = 0; ///< histories that are not linearizable
    std::uint64_t accused = 0; ///< those with an answer that "reads are fresh" rejects
};

/// A node cannot know when a client sent its first request, perhaps to another node, or when a
/// writer received its acknowledgement. So the clients are assumed to be as fast as the nodes:
/// answers arrive at once, and the rejected read begins when it is answered.
test::History asNodesSeeIt(test::History history, const Overheard& overheard,
                           const test::Operation& accused)
{
    for (auto& operation : history) {
        const auto answer = overheard.answers.find(operation.reply);
        if (answer != overheard.answers.end() && operation.asked < answer->second) {
            operation.answered = answer->second;
        }
        if (operation.id == accused.id) {
            operation.asked = EventId(operation.answered.value - 1);
        }
    }
    return history;
}

/// Random runs of one setup with one mistake, or none.
class Comparison
{
public:
    Comparison(Parameters parameters, Mistake mistake)
        : m_protocol(replicationProtocol())
    {
        parameters.mistake = mistake;
        parameters.leaseDriftBound = 1.5;
        m_isRight = mistake == Mistake::None;
        m_plan.protocol = &m_protocol;
        m_plan.setup = setupOf(parameters);
        m_plan.settings.clients = 3;
        m_plan.settings.clientTimeout = 200ms;
        m_plan.settings.clientPatience = 1500ms;
        m_plan.request = anyOperation;
        m_plan.interval = 30ms;
        m_plan.chaosLasts = 3s;
        m_plan.calm = 3s;
        m_plan.chaos.mostSkew = 0s;
        m_plan.extraAct = readAnywhere;
        m_plan.extraGap = 30ms;
    }

    Agreement run(std::uint64_t first, std::uint64_t count)
    {
        auto last = first + test::scaledSeeds(count) - 1;
        if (const auto* only = std::getenv("LIGHTCONE_SEED")) {
            first = last = std::strtoull(only, nullptr, 10);
        }
        for (auto seed = first; seed <= last; ++seed) {
            SCOPED_TRACE(
                fmt::format("seed {} with {}", seed, describe::toText(m_plan.setup->parameters)));
            compare(seed);
        }
        return m_agreement;
    }

private:
    void compare(std::uint64_t seed)
    {
        const auto outcome = test::runSeed(m_plan, seed);
        const auto overheard = m_protocol.take();
        const auto problem = whyNotLinearizable(outcome.history);
        m_agreement.broken += problem ? 1 : 0;
        if (m_isRight) {
            EXPECT_EQ(problem.value_or(""), "");
            EXPECT_TRUE(overheard.accusations.empty()) << overheard.accusations.begin()->first;
        }
        EXPECT_TRUE(!problem || !overheard.accusations.empty())
            << "no invariant says why: " << *problem;
        const auto stale = overheard.accusations.find("reads are fresh");
        if (stale != overheard.accusations.end()) {
            checkAccusations(stale->second, overheard, outcome.history);
        }
    }

    /// Only for answers that arrived: others were lost, or the client already had another one.
    void checkAccusations(const std::vector<Accusation>& accusations, const Overheard& overheard,
                          const test::History& history)
    {
        for (const auto& accusation : accusations) {
            const auto accused = std::ranges::find_if(history, [&](const test::Operation& each) {
                return std::ranges::find(accusation.answers, each.reply)
                    != accusation.answers.end();
            });
            if (accused != history.end()) {
                ++m_agreement.accused;
                EXPECT_TRUE(whyNotLinearizable(asNodesSeeIt(history, overheard, *accused)))
                    << "the clients saw nothing wrong, but " << accusation.sentence;
                return;
            }
        }
    }

    OverheardProtocol m_protocol;
    test::SeedPlan m_plan;
    Agreement m_agreement;
    bool m_isRight = true;
};

Parameters chainWithReads(Reads reads)
{
    auto parameters = chainOf(3);
    parameters.reads = reads;
    return parameters;
}

TEST(ReplicationAgreement, CorrectProtocolHasLinearizableHistories)
{
    for (const auto& parameters : {primaryBackup(Acknowledge::Sync), chainWithReads(Reads::Single),
                                   chainWithReads(Reads::Any)}) {
        Comparison(parameters, Mistake::None).run(1, 30);
    }
}

TEST(ReplicationAgreement, InvariantAgreesWithTheCheckerOnMistakes)
{
    Agreement all;
    for (const auto& parameters : {primaryBackup(Acknowledge::Sync), chainWithReads(Reads::Single),
                                   chainWithReads(Reads::Any)}) {
        for (const auto mistake :
             {Mistake::NoFencing, Mistake::AcknowledgesOnReceipt, Mistake::PromotesLaggard}) {
            const auto agreement = Comparison(parameters, mistake).run(1001, 20);
            all.broken += agreement.broken;
            all.accused += agreement.accused;
        }
    }
    const bool few = test::scaledSeeds(20) < 20; // too few to show every mistake
    EXPECT_TRUE(few || all.broken > 0) << "nothing was compared";
    EXPECT_TRUE(few || all.accused > 0);
}

} // namespace
} // namespace lightcone::protocols::replication

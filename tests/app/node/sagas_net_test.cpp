#include "engine/core/dice.h"
#include "engine/describe/text.h"
#include "tests/app/node/asked_cluster.h"
#include "tests/support/seeds.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <cstdlib>
#include <fmt/format.h>
#include <map>
#include <optional>
#include <set>
#include <string>

/// Sagas on real processes and disks, which are killed during the sagas. Each saga is completed or
/// undone, as its client was told, and no money is lost or created.
namespace lightcone::node_program {
namespace {

using namespace std::chrono_literals;
using real::cluster::testing::runUntil;
using test::AskedCluster;

constexpr std::int64_t eachHolds = 1'000'000;
constexpr std::int64_t firstStock = 5; ///< small, so that many sales must be undone

/// A sale moves money and takes an item from the stock. It declines if the stock is empty.
const std::string script =
    fmt::format("service buyers paid={0} ; service sellers got={0} ; service shop stock={1} "
                "saga sell(amount=1) "
                "step pay on buyers: take paid amount undo add paid amount ; "
                "step earn on sellers: add got amount undo take got amount ; "
                "step pack on shop: take stock 1 pivot "
                "saga refill step fill on shop: add stock 1 pivot",
                eachHolds, firstStock);

struct SagaKills
{
    std::string mode;
    std::uint64_t kills;
};

class EverySaga : public ::testing::TestWithParam<SagaKills>
{
protected:
    void start()
    {
        asked.emplace(0,
                      fmt::format("--protocol saga --set mode={} --set 'script={}'",
                                  GetParam().mode, script));
        ASSERT_TRUE(asked->open()) << asked->cluster.shownText();
        for (std::size_t i = 0; i < 6; ++i) {
            beginAgain(asked->client->addClient());
        }
        goOn(20);
    }

    [[nodiscard]] std::uint64_t ended() const { return ends[true] + ends[false]; }

    /// Waits until this many more sagas have ended.
    void goOn(std::uint64_t sagas)
    {
        const auto expected = ended() + sagas;
        ASSERT_TRUE(runUntil(
            asked->io, [&] { return ended() >= expected; }, 60s))
            << "the cluster does not get on: " << ended() << " of " << expected << "\n"
            << asked->cluster.shownText();
    }

    /// All requests are answered, and all numbers agree with the answers.
    void check()
    {
        ASSERT_TRUE(runUntil(
            asked->io, [&] { return ends[true] > 20 && ends[false] > 5; }, 60s))
            << "too few sagas ended to judge by";
        over = true;
        ASSERT_TRUE(runUntil(
            asked->io, [&] { return underWay == 0; }, 60s))
            << asked->cluster.shownText();
        EXPECT_EQ(strange, "");
        EXPECT_EQ(number("paid"), eachHolds - sold) << asked->cluster.shownText();
        EXPECT_EQ(number("got"), eachHolds + sold) << asked->cluster.shownText();
        EXPECT_EQ(number("stock"), firstStock + stocked) << asked->cluster.shownText();
    }

    std::optional<AskedCluster> asked;
    mutable std::map<bool, std::uint64_t> ends; ///< completed, or undone
    std::int64_t sold = 0; ///< money of the sagas that were answered as completed
    std::int64_t stocked = 0; ///< the same for items
    std::uint64_t underWay = 0;
    std::string strange; ///< an answer that no ended saga can have
    bool over = false;

private:
    /// -1 if there is no answer.
    std::int64_t number(const std::string& name)
    {
        const auto reply = asked->answerTo("get " + name);
        const auto* value = reply ? reply->held().find("value") : nullptr;
        return value != nullptr ? std::stoll(describe::toText(*value)) : -1;
    }

    void beginAgain(std::size_t who)
    {
        if (over) {
            return;
        }
        const bool sells = m_dice.chance(0.7);
        const auto amount = static_cast<std::int64_t>(1 + m_dice.below(100));
        ++underWay;
        asked->client->submit(
            who,
            asked->request(sells ? fmt::format("start sell {{amount={}}}", amount)
                                 : std::string("start refill {}")),
            [this, who, sells, amount](const real::cluster::OperationResult& answered) {
                --underWay;
                note(answered, sells, amount);
                beginAgain(who);
            });
    }

    void note(const real::cluster::OperationResult& answered, bool sells, std::int64_t amount)
    {
        const auto reply = answered.body ? answered.body->describe() : describe::Value();
        const auto* state = reply.exists() ? reply.held().find("state") : nullptr;
        const auto word = state != nullptr ? describe::toText(*state) : "no answer";
        if (word != "completed" && word != "compensated") {
            strange = answered.body ? describe::toText(reply) : word;
            return;
        }
        const bool completed = word == "completed";
        ++ends[completed];
        if (completed) {
            sold += sells ? amount : 0;
            stocked += sells ? -1 : 1;
        }
    }

    Dice m_dice{11};
};

INSTANTIATE_TEST_SUITE_P(Saga, EverySaga,
                         ::testing::Values(SagaKills{"orchestrated", 12},
                                           SagaKills{"choreographed", 8}),
                         [](const auto& each) { return each.param.mode; });

/// LIGHTCONE_SEEDS=10 kills ten times as often.
TEST_P(EverySaga, IsDoneOrUndoneDespiteKills)
{
    ASSERT_NO_FATAL_FAILURE(start());
    const auto members = static_cast<std::uint32_t>(asked->cluster.addresses.size());
    const auto kills = test::scaledSeeds(GetParam().kills);
    const auto* seed = std::getenv("LIGHTCONE_SEED");
    Dice dice(seed != nullptr ? std::strtoull(seed, nullptr, 10) : 1);
    std::uint64_t killed = 0;
    // In turn, each at least once, and sometimes two at the same time.
    for (std::uint32_t round = 0; (killed < kills || round < members) && !HasFatalFailure();
         ++round) {
        std::set<std::uint32_t> victims{1 + round % members};
        if (dice.chance(0.3)) {
            victims.insert(1 + static_cast<std::uint32_t>(dice.below(members)));
        }
        for (const auto victim : victims) {
            asked->cluster.kill(victim);
            ++killed;
        }
        for (const auto victim : victims) {
            asked->cluster.start(victim);
        }
        goOn(1 + dice.below(40));
    }
    if (!HasFatalFailure()) {
        check();
    }
}

} // namespace
} // namespace lightcone::node_program

#include "engine/core/dice.h"
#include "engine/node/catalog.h"
#include "tests/resources/words.h"
#include "tests/support/seeds.h"

#include <array>
#include <fmt/format.h>

// All texts that protocols produce in random runs with load and faults must be translated. This
// includes runs with each known mistake.
namespace lightcone::session {
namespace {

/// Some seconds with load, in which nodes crash and links fail.
std::string randomScenario(const node::Card& card, const std::string& mistake, std::uint64_t seed)
{
    static constexpr std::array faults{
        "crash (up)",        "crash (up)",           "restart (crashed)",
        "restart (crashed)", "isolate (up)",         "heal",
        "pause (up)",        "resume (paused)",      "heal",
        "network loss=20%",  "network latency=60ms", "network reset",
    };
    auto text = fmt::format("cluster {} seed={} clients=3", card.id, seed);
    if (!mistake.empty()) {
        text += " mistake=" + mistake;
    }
    text += "\nload clients=3 rate=150/s keys=3\n";
    Dice dice(seed);
    for (int i = 0; i < 12; ++i) {
        text +=
            fmt::format("run {}ms\n{}\n", 50 + dice.below(300), faults[dice.below(faults.size())]);
    }
    return text + "heal\nnetwork reset\nrestart (crashed)\nrun 1s\nload stop\n";
}

class SeededWords : public testing::TestWithParam<std::string>
{
};

INSTANTIATE_TEST_SUITE_P(Chinese, SeededWords, testing::ValuesIn(onlySimulated(taughtProtocols())),
                         [](const auto& each) { return testName(each.param); });

TEST_P(SeededWords, AreTranslated)
{
    const auto& card = node::findProtocol(GetParam())->card();
    const auto phrases = chinese(GetParam());
    std::vector<std::string> mistakes{""};
    for (const auto& mistake : card.mistakes) {
        mistakes.push_back(mistake.name);
    }
    for (std::uint64_t seed = 1; seed <= test::scaledSeeds(20); ++seed) {
        for (const auto& mistake : mistakes) {
            const auto text = randomScenario(card, mistake, seed);
            auto scenario = scenario::parser::parseScenario(text);
            ASSERT_TRUE(scenario) << scenario.error().text() << "\n" << text;
            const auto plan = scenario::parser::preparePlan(std::move(*scenario));
            if (!plan) {
                continue; // A mistake can need other parameters.
            }
            const auto recording = recordScenario(*plan);
            ASSERT_TRUE(recording) << recording.error().text() << "\n" << text;
            expectAllTranslated(phrases, *recording,
                                "seed " + std::to_string(seed) + " " + mistake);
        }
    }
}

} // namespace
} // namespace lightcone::session

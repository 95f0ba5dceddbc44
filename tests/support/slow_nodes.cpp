#include "tests/support/slow_nodes.h"

#include "tests/support/recovery.h"
#include "tests/support/seeds.h"

#include <algorithm>
#include <array>
#include <numeric>

namespace lightcone::test {

namespace {

constexpr Duration slowRunSettled = std::chrono::seconds(12);
constexpr Duration slowRunEnd = std::chrono::seconds(22);

std::vector<std::uint64_t> slowNodeSeeds(std::uint64_t count)
{
    if (const auto* only = std::getenv("LIGHTCONE_SEED")) {
        return {std::strtoull(only, nullptr, 10)};
    }
    std::vector<std::uint64_t> seeds(scaledSeeds(count));
    std::iota(seeds.begin(), seeds.end(), 1);
    return seeds;
}

/// Any 4 consecutive seeds have all resources, and any 28 have all factors for each resource.
std::string slowdownOf(std::uint64_t seed)
{
    constexpr std::array factors{1000, 50, 200, 100, 20, 10, 500};
    const auto factor = factors[seed % factors.size()];
    switch (seed % 4) {
    case 1:
        return fmt::format("cpu sick slow={}", factor);
    case 2:
        return fmt::format("link sick bandwidth={}B/s", 1'000'000 / factor);
    case 3:
        return fmt::format("disk sick slow={}", factor);
    default:
        return fmt::format("link sick latency={}ms", factor);
    }
}

std::string slowNodeScenario(const SlowNodePlan& plan, std::uint64_t seed, const std::string& fault,
                             const std::string& load)
{
    return fmt::format("cluster {} clients=200 seed={} cpuTime=100us sync=400us latency=1ms "
                       "bandwidth=1MB/s\n"
                       "at 1s load {} {}\nat 1500ms let sick = {}\n{}\n{}at {} stop\n",
                       plan.cluster, seed, load, plan.load, plan.slow, fault,
                       plan.crashed.empty() ? "" : "at 3500ms crash " + plan.crashed + "\n",
                       toScenarioText(slowRunEnd));
}

/// Returns true if a queue has grown in the second half of the measurement by over a tenth of that
/// half's length.
bool hasGrowingDelay(const UsefulReplies& replies)
{
    const auto half = (slowRunEnd - slowRunSettled) / 2;
    return replies.maxDelay(slowRunEnd - half, slowRunEnd)
        > replies.maxDelay({}, slowRunEnd - half) + half / 10;
}

bool roundTripFits(const SlowNodePlan& plan, std::uint64_t seed)
{
    const auto replies = usefulRepliesOf(
        slowNodeScenario(plan, seed, slowdownOf(seed), "clients=1 think=500ms"), plan.failure);
    return replies.lastSetback < Instant(slowRunSettled)
        && replies.perSecond(slowRunSettled, slowRunEnd) > 0 && !hasGrowingDelay(replies);
}

std::optional<std::string> collapseOf(const SlowNodePlan& plan, std::uint64_t seed)
{
    double best = 0;
    for (const int offered : {8, 32, 128, 512}) {
        const auto text = slowNodeScenario(plan, seed, slowdownOf(seed),
                                           fmt::format("loop=open rate={}/s", offered));
        const auto replies = usefulRepliesOf(text, plan.failure);
        const auto rate = replies.perSecond(slowRunSettled, slowRunEnd);
        if (!replies.failures.empty()) {
            return fmt::format("{}:\n{}", replies.failures.front(), text);
        }
        if (rate < best / 2) {
            return fmt::format("{} requests a second succeed, but {} at a lower load:\n{}", rate,
                               best, text);
        }
        if (hasGrowingDelay(replies)) {
            return fmt::format("the delay of messages still grows at {}:\n{}",
                               toText(replies.maxDelay({}, slowRunEnd)), text);
        }
        best = std::max(best, rate);
    }
    return std::nullopt;
}

} // namespace

std::vector<std::string> runsWorseThanCrash(const SlowNodePlan& plan, std::uint64_t seeds)
{
    std::vector<std::string> failed;
    for (const auto seed : slowNodeSeeds(seeds)) {
        const std::string load = seed % 3 == 0 ? "clients=8 think=30ms" : "loop=open rate=200/s";
        const auto crashed =
            usefulRepliesOf(slowNodeScenario(plan, seed, "crash sick", load), plan.failure)
                .perSecond(slowRunSettled, slowRunEnd);
        const auto text = slowNodeScenario(plan, seed, slowdownOf(seed), load);
        const auto replies = usefulRepliesOf(text, plan.failure);
        const auto rate = replies.perSecond(slowRunSettled, slowRunEnd);
        if (!replies.failures.empty()) {
            failed.push_back(fmt::format("{}:\n{}", replies.failures.front(), text));
        } else if (crashed == 0 || rate < 0.8 * crashed) {
            failed.push_back(fmt::format("{} requests a second succeed, and {} after a crash:\n{}",
                                         rate, crashed, text));
        }
    }
    return failed;
}

std::vector<std::string> collapsingRuns(const SlowNodePlan& plan, std::uint64_t seeds)
{
    std::vector<std::string> failed;
    int checked = 0;
    for (const auto seed : slowNodeSeeds(seeds)) {
        if (roundTripFits(plan, seed)) {
            ++checked;
            if (auto collapse = collapseOf(plan, seed)) {
                failed.push_back(std::move(*collapse));
            }
        }
    }
    testing::Test::RecordProperty("checked", checked);
    if (checked == 0) {
        failed.push_back("no round trip fits into the timeouts: " + plan.cluster);
    }
    return failed;
}

void expectNoWorseThanCrash(const SlowNodePlan& plan)
{
    for (const auto& failure : runsWorseThanCrash(plan)) {
        ADD_FAILURE() << failure;
    }
}

void expectNoCollapse(const SlowNodePlan& plan)
{
    for (const auto& failure : collapsingRuns(plan)) {
        ADD_FAILURE() << failure;
    }
}

} // namespace lightcone::test

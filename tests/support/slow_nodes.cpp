#include "tests/support/slow_nodes.h"

#include "tests/support/recovery.h"
#include "tests/support/seeds.h"

#include <algorithm>
#include <array>
#include <numeric>

namespace lightcone::test {

namespace {

constexpr Duration slowRunSettled = std::chrono::seconds(8);
constexpr Duration slowRunSample = std::chrono::seconds(8);
constexpr Duration slowRunEnd = slowRunSettled + slowRunSample;
/// A slow node may first have to work off what the cluster had accepted at its former speed.
constexpr Duration slowRunExtendedEnd = std::chrono::seconds(64);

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
        return fmt::format("link sick bandwidth={}B/s", 10'000'000 / factor);
    case 3:
        return fmt::format("disk sick slow={}", factor);
    default:
        return fmt::format("link sick latency={}ms", factor);
    }
}

std::string slowNodeScenario(const SlowNodePlan& plan, std::uint64_t seed, const std::string& fault,
                             const std::string& load, Duration end = slowRunEnd)
{
    return fmt::format("cluster {} clients=200 seed={} cpuTime=100us sync=400us latency=1ms "
                       "bandwidth=10MB/s\n"
                       "at 1s load {} {}\nat 1500ms let sick = {}\n{}\n{}at {} stop\n",
                       plan.cluster, seed, load, plan.load, plan.slow, fault,
                       plan.crashed.empty() ? "" : "at 3500ms crash " + plan.crashed + "\n",
                       toScenarioText(end));
}

/// Returns true if a queue has grown in the second half of the measurement by over a tenth of that
/// half's length.
bool hasGrowingDelay(const UsefulReplies& replies, Duration end)
{
    const auto half = slowRunSample / 2;
    return replies.maxDelay(end - half, end) > replies.maxDelay({}, end - half) + half / 10;
}

bool roundTripFits(const SlowNodePlan& plan, std::uint64_t seed)
{
    const auto replies = usefulRepliesOf(
        slowNodeScenario(plan, seed, slowdownOf(seed), "clients=1 think=500ms"), plan.failure);
    return replies.lastSetback < Instant(slowRunSettled)
        && replies.perSecond(slowRunSettled, slowRunEnd) > 0
        && replies.maxDelay(slowRunSettled, slowRunEnd) < plan.timeout;
}

/// Returns the rate of successes at the end of the run, or describes how the run has collapsed.
Result<double> sustainedRate(const UsefulReplies& replies, Duration end, double best)
{
    const auto rate = replies.perSecond(end - slowRunSample, end);
    if (!replies.failures.empty()) {
        return fail(replies.failures.front());
    }
    if (rate < best / 2) {
        return fail(
            fmt::format("{} requests a second succeed, but {} at a lower load", rate, best));
    }
    if (hasGrowingDelay(replies, end)) {
        return fail("the delay of messages still grows at " + toText(replies.maxDelay({}, end)));
    }
    return rate;
}

std::optional<std::string> collapseOf(const SlowNodePlan& plan, std::uint64_t seed)
{
    double best = 0;
    for (const int offered : {8, 32, 128, 512}) {
        for (const auto end : {slowRunEnd, slowRunExtendedEnd}) {
            const auto text = slowNodeScenario(plan, seed, slowdownOf(seed),
                                               fmt::format("loop=open rate={}/s", offered), end);
            const auto rate = sustainedRate(usefulRepliesOf(text, plan.failure), end, best);
            if (rate) {
                best = std::max(best, *rate);
                break;
            }
            if (end == slowRunExtendedEnd) {
                return fmt::format("{}:\n{}", rate.error().message, text);
            }
        }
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

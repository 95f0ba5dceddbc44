#include "tests/support/recovery.h"

#include "engine/describe/text.h"
#include "engine/scenario/parser/plan.h"
#include "engine/session/runner/runner.h"
#include "tests/support/seeds.h"

#include <algorithm>
#include <map>
#include <stdexcept>

namespace lightcone::test {

namespace {

constexpr Duration recoveryWarmUp = std::chrono::seconds(1);
constexpr Duration recoverySample = std::chrono::seconds(2);

class UsefulReplySink final : public trace::EventSink
{
public:
    UsefulReplySink(std::string failure, std::vector<Instant>& times)
        : m_failure(std::move(failure))
        , m_times(&times)
    {
    }

    void record(EventId, trace::Event event) override
    {
        if (event.kind == trace::Kind::Reply
            && static_cast<node::Answer>(event.detail) == node::Answer::Done
            && (m_failure.empty()
                || describe::toText(event.payload->describe()).find(m_failure)
                    == std::string::npos)) {
            m_times->push_back(event.at);
        }
    }

private:
    std::string m_failure;
    std::vector<Instant>* m_times;
};

scenario::parser::PlanPtr preparedRecovery(const std::string& text)
{
    const auto parsed = scenario::parser::parseScenario(text);
    const auto plan = parsed ? scenario::parser::preparePlan(*parsed, {}) : parsed.error();
    if (!plan) {
        throw std::invalid_argument(plan.error().text() + "\n" + text);
    }
    return *plan;
}

/// The best of several closed loops, because too many clients can lower the throughput.
double measuredCapacity(const RecoveryPlan& plan)
{
    double capacity = 0;
    const auto end = recoveryWarmUp + recoverySample;
    for (auto clients = plan.clients; clients > 0; clients /= 4) {
        const auto text = fmt::format("cluster {} clients={}\nrun 500ms\nload rate=max {}\n"
                                      "at {} stop\n",
                                      plan.cluster, clients, plan.load, toScenarioText(end));
        capacity =
            std::max(capacity, usefulRepliesOf(text, plan.failure).perSecond(recoveryWarmUp, end));
    }
    return capacity;
}

std::string openLoadLine(const RecoveryPlan& plan, double rate)
{
    return fmt::format("load loop=open arrivals=even rate={:.1f}/s {}", rate, plan.load);
}

/// Two disturbances of different nodes, which may overlap, and their repairs.
std::multimap<Duration, std::string> drawDisturbances(const RecoveryPlan& plan, double capacity,
                                                      std::uint64_t seed)
{
    using std::chrono::milliseconds;
    const auto prepared = preparedRecovery("cluster " + plan.cluster + "\n");
    auto members = prepared->setup->members;
    std::erase_if(members, [](const node::Member& each) { return each.spare; });
    const auto bandwidth = prepared->settings.bandwidth;
    const auto narrow = fmt::format("bandwidth={}B/s", bandwidth == 0 ? 1000 : bandwidth / 10);
    Dice dice(seed);
    const auto other = [&](std::size_t index) {
        return (index + 1 + dice.below(members.size() - 1)) % members.size();
    };
    std::multimap<Duration, std::string> lines;
    std::size_t index = dice.below(members.size());
    for (const bool isFirst : {true, false}) {
        index = other(index);
        const auto& name = members[index].name;
        const auto link = fmt::format("{} {}", name, members[other(index)].name);
        std::vector<std::pair<std::string, std::string>> kinds{
            {openLoadLine(plan, 2 * capacity), openLoadLine(plan, capacity / 2)},
            {"network " + narrow, "network reset"},
            {"crash " + name, "restart " + name},
            {"pause " + name, "resume " + name},
            {fmt::format("link {} {}", link, narrow), "link " + link + " reset"},
            {"isolate " + name, "heal " + name},
            {"cut " + link, "heal " + link},
            {"network loss=30%", "network reset"},
            {"disk " + name + " slow=200ms", "disk " + name + " ok"}};
        if (prepared->settings.cpuTime > Duration::zero()) {
            kinds.emplace(kinds.begin() + 1, "cpu " + name + " slow=10", "cpu " + name + " ok");
        }
        // The first kind goes by the seed, so that a few seeds have all of them.
        const auto& [begin, repair] = kinds[(isFirst ? seed - 1 : dice.next()) % kinds.size()];
        const auto at = recoveryWarmUp + milliseconds(dice.below(1000));
        lines.emplace(at, begin);
        lines.emplace(at + milliseconds(500 + dice.below(1500)), repair);
    }
    return lines;
}

} // namespace

double UsefulReplies::perSecond(Duration from, Duration to) const
{
    const auto count = std::ranges::lower_bound(times, Instant(to))
        - std::ranges::lower_bound(times, Instant(from));
    return static_cast<double>(count) / std::chrono::duration<double>(to - from).count();
}

UsefulReplies usefulRepliesOf(const std::string& scenario, const std::string& failure)
{
    UsefulReplies replies;
    UsefulReplySink sink(failure, replies.times);
    session::ScenarioRunner runner(preparedRecovery(scenario));
    while (!runner.isOver() && runner.advance({&sink})) { }
    for (const auto& each : runner.failures()) {
        replies.failures.push_back(each.text);
    }
    return replies;
}

std::vector<std::string> failedRecoveries(const RecoveryPlan& plan, std::uint64_t seeds)
{
    const auto capacity = measuredCapacity(plan);
    testing::Test::RecordProperty("capacity", static_cast<int>(capacity));
    if (capacity == 0) {
        throw std::invalid_argument("no useful replies without faults: " + plan.cluster);
    }
    std::uint64_t first = 1;
    if (const auto* only = std::getenv("LIGHTCONE_SEED")) {
        first = seeds = std::strtoull(only, nullptr, 10);
    }
    std::vector<std::string> failed;
    for (auto seed = first; seed <= seeds; ++seed) {
        auto text = fmt::format("cluster {} clients={} seed={}\nat 500ms {}\n", plan.cluster,
                                plan.clients, seed, openLoadLine(plan, capacity / 2));
        const auto lines = drawDisturbances(plan, capacity, seed);
        for (const auto& [at, line] : lines) {
            text += fmt::format("at {} {}\n", toScenarioText(at), line);
        }
        const auto from = lines.rbegin()->first + plan.within;
        text += fmt::format("at {} stop\n", toScenarioText(from + recoverySample));
        const auto replies = usefulRepliesOf(text, plan.failure);
        const auto rate = replies.perSecond(from, from + recoverySample);
        if (plan.keepsInvariants && !replies.failures.empty()) {
            failed.push_back(fmt::format("{}:\n{}", replies.failures.front(), text));
        } else if (rate < 0.9 * capacity / 2) {
            failed.push_back(fmt::format("{} of {} requests a second succeed from {} on:\n{}", rate,
                                         capacity / 2, toText(from), text));
        }
    }
    return failed;
}

void expectRecovery(const RecoveryPlan& plan, std::uint64_t seeds)
{
    for (const auto& failure : failedRecoveries(plan, scaledSeeds(seeds))) {
        ADD_FAILURE() << failure;
    }
}

} // namespace lightcone::test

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
constexpr Duration recoveryDrain = std::chrono::seconds(20);

std::size_t secondOf(Duration time)
{
    return static_cast<std::size_t>(time / std::chrono::seconds(1));
}

class UsefulReplySink final : public trace::EventSink
{
public:
    UsefulReplySink(std::string failure, UsefulReplies& replies)
        : m_failure(std::move(failure))
        , m_replies(&replies)
    {
    }

    void record(EventId id, trace::Event event) override
    {
        m_eventTimes.resize(id.value + 1, event.at);
        if (event.kind == trace::Kind::Send && !isClient(event.node)) {
            m_eventTimes.back() =
                m_eventTimes[event.cause.value]; // It may have waited for the disk.
        } else if (event.kind == trace::Kind::Deliver) {
            auto& delays = m_replies->delays;
            delays.resize(secondOf(event.at.time_since_epoch()) + 1);
            delays.back() = std::max(delays.back(), event.at - m_eventTimes[event.cause.value]);
        } else if (event.kind == trace::Kind::Reply && isUseful(event)) {
            m_replies->times.push_back(event.at);
        } else if (event.kind == trace::Kind::Reply
                   || (event.kind == trace::Kind::Note && isClient(event.node))) {
            m_replies->lastSetback = event.at;
        }
    }

private:
    [[nodiscard]] bool isUseful(const trace::Event& reply) const
    {
        return static_cast<node::Answer>(reply.detail) == node::Answer::Done
            && (m_failure.empty()
                || describe::toText(reply.payload->describe()).find(m_failure)
                    == std::string::npos);
    }

    std::string m_failure;
    UsefulReplies* m_replies;
    std::vector<Instant> m_eventTimes;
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

Duration UsefulReplies::maxDelay(Duration from, Duration to) const
{
    Duration longest{};
    for (auto second = secondOf(from); second < std::min(secondOf(to), delays.size()); ++second) {
        longest = std::max(longest, delays[second]);
    }
    return longest;
}

UsefulReplies usefulRepliesOf(const std::string& scenario, const std::string& failure,
                              const std::function<bool(Instant, std::size_t)>& isFinished)
{
    UsefulReplies replies;
    UsefulReplySink sink(failure, replies);
    session::ScenarioRunner runner(preparedRecovery(scenario));
    Instant nextSample{};
    while (!runner.isOver() && runner.advance({&sink})) {
        if (const auto now = runner.simulation().instant(); now >= nextSample) {
            nextSample = now + std::chrono::milliseconds(20);
            replies.lastBacklog = runner.simulation().openRequests();
            replies.maxBacklog = std::max(replies.maxBacklog, replies.lastBacklog);
            if (isFinished && isFinished(now, replies.lastBacklog)) {
                break;
            }
        }
    }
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
    const auto undisturbed = [&](std::uint64_t seed) {
        return fmt::format("cluster {} clients={} seed={}\nat 500ms {}\n", plan.cluster,
                           plan.clients, seed, openLoadLine(plan, capacity / 2));
    };
    // Clients stay with the nodes to which they failed over, so some queueing can remain. That must
    // be less than one client timeout.
    const auto perTimeout =
        capacity / 2 * std::chrono::duration<double>(node::ClientSettings{}.timeout).count();
    const auto drainedBacklog = usefulRepliesOf(undisturbed(1) + "at 3s stop\n").maxBacklog
        + static_cast<std::size_t>(perTimeout);
    std::vector<std::string> failed;
    for (auto seed = first; seed <= seeds; ++seed) {
        auto text = undisturbed(seed);
        const auto lines = drawDisturbances(plan, capacity, seed);
        for (const auto& [at, line] : lines) {
            text += fmt::format("at {} {}\n", toScenarioText(at), line);
        }
        const auto from = lines.rbegin()->first + plan.within;
        text += fmt::format("at {} stop\n", toScenarioText(from + recoveryDrain));
        const auto replies =
            usefulRepliesOf(text, plan.failure, [&](Instant now, std::size_t backlog) {
                return now >= Instant(from + recoverySample) && backlog <= drainedBacklog;
            });
        const auto rate = replies.perSecond(from, from + recoverySample);
        if (plan.keepsInvariants && !replies.failures.empty()) {
            failed.push_back(fmt::format("{}:\n{}", replies.failures.front(), text));
        } else if (rate < 0.9 * capacity / 2) {
            failed.push_back(fmt::format("{} of {} requests a second succeed from {} on:\n{}", rate,
                                         capacity / 2, toText(from), text));
        } else if (replies.lastBacklog > drainedBacklog) {
            failed.push_back(
                fmt::format("a backlog of {} operations stays; expected at most {}:\n{}",
                            replies.lastBacklog, drainedBacklog, text));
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

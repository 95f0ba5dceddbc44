#pragma once

#include "engine/scenario/parser/binding.h"
#include "engine/trace/origins.h"
#include "tests/engine/explain/episodes/explained_run.h"
#include "tests/engine/real/cluster/mirror/live_watcher.h"

namespace lightcone::real::cluster::mirror {

/// Three simulated Raft nodes with a client and an explorer, and the ground truth to compare the
/// explorer's trace with.
class KnownTruth
{
public:
    explicit KnownTruth(std::uint64_t seed, const session::WatchSettings& settings = {})
        : cluster(*plan->protocol, plan->setup, seed)
        , record(plan, settings, "demo")
    {
        watcher.record = &record;
        for (auto& each : cluster.nodes) {
            each->setSkew({});
        }
    }

    void bootAll()
    {
        for (auto& each : cluster.nodes) {
            each->boot(false);
        }
    }

    /// Advances the time. Every 100 ms, a new client sends a request to the leader.
    void pass(Duration time)
    {
        constexpr std::chrono::milliseconds step(20);
        for (const auto end = cluster.now + time; cluster.now < end;) {
            if (cluster.now % (5 * step) == Duration::zero() && !leaders.empty()) {
                const RequestId id{clientId(static_cast<std::uint32_t>(asked.size()) + 1), 1};
                Bytes body;
                m_request->encode(body);
                asked[id] = cluster.now;
                cluster.nodes[leader()]->ask(id, body);
            }
            cluster.pass(step);
            for (std::size_t place = 0; place < cluster.nodes.size(); ++place) {
                const auto* node = cluster.nodes[place]->machine();
                if (node != nullptr && describe::toText(node->field("role")) == "leader") {
                    leaders.try_emplace(node->field("term").asUInt(), place, cluster.now);
                }
            }
            watcher.poll();
        }
    }

    [[nodiscard]] std::size_t leader() const { return leaders.rbegin()->second.first; }
    [[nodiscard]] const trace::Trace& shown() const { return *record.mirrored().trace(); }

    /// Converts an instant of the trace to the simulation's clock, by way of its time of day.
    [[nodiscard]] Duration timeOf(Instant at) const
    {
        return trace::timeOfDay(trace::startTimeOf(shown()), at).value().time_since_epoch()
            - (Duration(cluster.wall()) - cluster.now);
    }

    [[nodiscard]] std::vector<EventId> all(trace::Kind kind) const
    {
        std::vector<EventId> found;
        for (EventId id(1); id.value <= shown().size(); ++id.value) {
            if (shown()[id].kind == kind) {
                found.push_back(id);
            }
        }
        return found;
    }

    [[nodiscard]] explain::episodes::EpisodeLog story() const
    {
        return explain::episodes::episodeLogOf(record.mirrored().trace(), nullptr,
                                               EventId(shown().size()), watcher.quietUntil());
    }

    [[nodiscard]] std::string narration() const
    {
        return explain::episodes::textOf(story(), plan->about);
    }

    scenario::parser::PlanPtr plan = [] {
        auto real =
            *preparePlan(scenario::parser::parseScenario("cluster raft nodes=3\n").value()).value();
        real.about.origin = trace::realNodesOrigin;
        return std::make_shared<const scenario::parser::Plan>(std::move(real));
    }();
    LiveCluster cluster;
    cluster::LiveRecord record;
    LiveWatcher watcher{cluster, plan, cluster::WatchFrom::Oldest};
    std::map<RequestId, Duration> asked;
    /// By term: the leader's index, and when it was first seen.
    std::map<std::uint64_t, std::pair<std::size_t, Duration>> leaders;

private:
    node::PayloadPtr m_request = requestOf(scenario::parser::SourceText{"put x 1"}, *plan).value();
};

} // namespace lightcone::real::cluster::mirror

#pragma once

#include "engine/scenario/parser/binding.h"
#include "tests/engine/real/cluster/mirror/live_watcher.h"

namespace lightcone::real::cluster::mirror {

/// Three hosted Raft nodes without clock skew, and an explorer that connects at the first call of
/// watch().
class WatchedRaft : public ::testing::Test
{
protected:
    WatchedRaft()
    {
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

    /// Runs the cluster while the explorer watches. If `busy` is true, a request is sent every 10
    /// ms.
    void watch(Duration time, bool busy = false)
    {
        if (!watcher) {
            watcher = std::make_unique<LiveWatcher>(cluster, plan, cluster::WatchFrom::Oldest);
        }
        for (const auto end = cluster.now + time; cluster.now < end;) {
            if (busy) {
                Bytes body;
                requestOf(scenario::parser::SourceText{request(++sequence)}, *plan)
                    .value()
                    ->encode(body);
                for (auto& each : cluster.nodes) {
                    each->ask({clientId(1), sequence}, body);
                }
            }
            cluster.pass(std::chrono::milliseconds(10));
            watcher->poll();
        }
    }

    static std::vector<trace::Event> eventsOf(const trace::Trace& trace, trace::Kind kind)
    {
        std::vector<trace::Event> found;
        trace::forEach(trace, EventId(1), EventId(trace.size()),
                       [&](EventId, const trace::Event& event) {
                           if (event.kind == kind) {
                               found.push_back(event);
                           }
                       });
        return found;
    }

    static std::string notesOf(const trace::Trace& trace)
    {
        std::string notes;
        for (const auto& note : eventsOf(trace, trace::Kind::Note)) {
            notes += note.payload->describe().find("text")->asText() + "\n";
        }
        return notes;
    }

    scenario::parser::PlanPtr plan =
        preparePlan(scenario::parser::parseScenario("cluster raft nodes=3\n").value()).value();
    LiveCluster cluster{*plan->protocol, plan->setup, 7};
    std::unique_ptr<LiveWatcher> watcher;
    std::uint32_t sequence = 0;
    std::function<std::string(std::uint32_t)> request = [](std::uint32_t number) {
        return "put x " + std::to_string(number);
    };
};

} // namespace lightcone::real::cluster::mirror

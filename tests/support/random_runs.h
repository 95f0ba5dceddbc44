#pragma once

#include "engine/core/dice.h"
#include "engine/session/runner/recording.h"
#include "engine/session/stepping/choices.h"

#include <algorithm>
#include <fmt/format.h>
#include <functional>
#include <ostream>
#include <string>
#include <vector>

/// Short random runs of every protocol, for the tests of rounds and of the message diagram.
namespace lightcone::test {

struct SizedCluster
{
    std::string name;
    std::string line; ///< what follows `cluster`
    std::string load{}; ///< further settings of a `load` line
};

// NOLINTNEXTLINE(readability-identifier-naming): GoogleTest looks for this name
inline void PrintTo(const SizedCluster& cluster, std::ostream* out)
{
    *out << cluster.name;
}

/// Returns every protocol with three and with five nodes, and its main variants.
inline std::vector<SizedCluster> sizedClusters()
{
    std::vector<SizedCluster> all;
    for (const int size : {3, 5}) {
        const auto add = [&](const char* name, const std::string& line, const char* load = "") {
            all.push_back({fmt::format("{}{}", name, size), line, load});
        };
        add("raft", fmt::format("raft nodes={}", size));
        add("paxos", fmt::format("paxos nodes={}", size));
        add("decree", fmt::format("paxos mode=single nodes={}", size),
            R"(mix="propose:1 inquire:1")");
        add("commit", fmt::format("two_phase_commit participants={}", size - 1),
            R"(mix="{transact [write a 1, write b 1]}:1" values=unique)");
        add("primary", fmt::format("replication nodes={}", size));
        add("chain", fmt::format("replication strategy=chain nodes={}", size));
        add("quorum", fmt::format("replication strategy=quorum nodes={}", size));
        add("shards", fmt::format("partitioning nodes={}", size));
        add("balancer", fmt::format("load_balancer backends={}", size));
        std::string services;
        std::string steps;
        for (int i = 1; i < size; ++i) {
            services += fmt::format("service s{} stock=2 ", i);
            steps += fmt::format(" step t{0} on s{0}: take stock 1 undo add stock 1", i);
        }
        add("saga", fmt::format(R"(saga script="{}saga trip(price=1){}")", services, steps));
    }
    all.push_back({"batching3", "raft nodes=3 grouped=true"});
    all.push_back({"threePhase3", "two_phase_commit participants=2 variant=threePhase",
                   R"(mix="{transact [write a 1, write b 1]}:1" values=unique)"});
    return all;
}

inline session::Recording recordText(const std::string& scenario)
{
    return session::recordScenario(
               scenario::parser::preparePlan(scenario::parser::parseScenario(scenario).value())
                   .value())
        .value();
}

/// Returns a run with a light load, a crash and a partition of random nodes.
inline session::Recording randomTimedRun(const SizedCluster& cluster, std::uint64_t seed)
{
    const auto opening = fmt::format("cluster {} seed={} clients=2\n", cluster.line, seed);
    const auto members = recordText(opening + "run 1ms\n").trace->about().members;
    Dice dice(seed);
    const auto anyMember = [&] { return members[dice.below(members.size())].name; };
    const auto crashed = anyMember();
    const auto isolated = anyMember();
    const auto delay = dice.below(20);
    return recordText(
        opening
        + fmt::format("run 400ms\nload loop=open rate=6/s keys=3 {0}\nrun {1}ms\ncrash {2}\n"
                      "run 400ms\nrestart {2}\nisolate {3}\nrun 400ms\nheal\nrun 200ms\n",
                      cluster.load, 300 + delay, crashed, isolated));
}

/// Returns the end of a run after each of some random choices of manual stepping, with lost and
/// duplicated messages and crashes.
inline std::vector<session::BranchPoint> randomManualRun(const SizedCluster& cluster,
                                                         std::uint64_t seed, int choiceCount)
{
    using session::Choice;
    const auto start =
        recordText(fmt::format("cluster {} seed={} clients=2\nrun 1ms\n", cluster.line, seed));
    const auto endOf = [](trace::TracePtr trace, std::shared_ptr<const trace::StateSource> states) {
        const EventId last(trace->size());
        const auto now = (*trace)[last].at;
        return session::BranchPoint{std::move(trace), std::move(states), last, now};
    };
    std::vector points{endOf(start.trace, start.states)};
    Dice dice(seed);
    const auto stepping =
        seed % 2 == 0 ? session::Stepping::ShowsSyncs : session::Stepping::CompletesSyncs;
    for (int i = 0; i < choiceCount; ++i) {
        const auto& point = points.back();
        auto choices = choicesAt(point);
        // As a user does, prefer messages to timers.
        const auto isStepOfExchange = [](const Choice& choice) {
            return choice.kind == Choice::Kind::Message || choice.kind == Choice::Kind::Sync;
        };
        if (dice.below(5) > 0 && std::ranges::any_of(choices, isStepOfExchange)) {
            std::erase_if(choices, std::not_fn(isStepOfExchange));
        }
        const auto& choice = choices[dice.below(choices.size())];
        const auto& members = point.trace->about().members;
        const auto& member = members[dice.below(members.size())];
        const bool isUp = point.states->at(point.event).node(member.id)->life == trace::Life::Up;
        const auto roll = dice.below(30);
        const auto line = roll == 0 ? (isUp ? "crash " : "restart ") + member.name
            : roll < 4 && choice.message
            ? fmt::format("{} #{}", roll == 1 ? "duplicate" : "drop", choice.message.value)
            : choice.line;
        if (const auto next = previewOf(point, {line}, stepping)) {
            points.push_back(endOf(next->trace, next->states));
        }
    }
    return points;
}

} // namespace lightcone::test

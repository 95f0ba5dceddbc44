#pragma once

#include "engine/explain/episodes/episode_finder.h"
#include "engine/explain/episodes/episode_text.h"
#include "engine/session/runner/recording.h"
#include "engine/session/runner/runner.h"

#include <gmock/gmock.h>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace lightcone::explain::episodes {

/// Runs a scenario, and builds its EpisodeLog.
struct ExplainedRun
{
    explicit ExplainedRun(const std::string& text)
    {
        auto parsed = scenario::parser::parseScenario(text);
        auto plan = parsed ? scenario::parser::preparePlan(std::move(*parsed)) : parsed.error();
        if (!plan) {
            throw std::runtime_error(plan.error().text() + "\n" + text);
        }
        recording = session::recordScenario(*plan).value();
        story = episodeLogOf(recording.trace, recording.states, last(), recording.run->now());
    }

    [[nodiscard]] const trace::Trace& trace() const { return *recording.trace; }
    [[nodiscard]] EventId last() const { return EventId(trace().size()); }

    session::Recording recording;
    EpisodeLog story;
};

/// Returns all episodes, including the nested ones.
inline std::vector<Episode> flattened(const std::vector<Episode>& episodes)
{
    std::vector<Episode> all;
    for (const auto& each : episodes) {
        all.push_back(each);
        std::ranges::move(flattened(each.consequences), std::back_inserter(all));
    }
    return all;
}

inline std::vector<std::string> namesOf(const std::vector<Episode>& episodes)
{
    std::vector<std::string> names;
    std::ranges::transform(episodes, std::back_inserter(names), &Episode::name);
    return names;
}

/// Formats the episode log as a user would read it.
inline std::string textOf(const EpisodeLog& episodeLog, const trace::RunInfo& about,
                          const render::Vocabulary& vocabulary = {})
{
    std::string text;
    for (const auto& episode : episodeLog.episodes) {
        const auto formatter = formatEpisode(episode, about, vocabulary);
        text += fmt::format("{} {}\n", instantText(episode.from, about), formatter.title);
        for (const auto& line : formatter.lines) {
            text += "        " + line + "\n";
        }
    }
    return text
        + fmt::format("Now: {}\n",
                      fmt::join(formatClusterStatus(episodeLog, about, vocabulary), " "));
}

inline std::string textOf(const ExplainedRun& run)
{
    return textOf(run.story, run.trace().about());
}

/// A protocol's cluster under light traffic, with two nodes to inject faults into.
struct Subject
{
    std::string name;
    std::string cluster;
    std::string load;
    std::string main; ///< the most important node
    std::string other;
    std::vector<std::string> nodes;

    [[nodiscard]] std::string opening(std::uint64_t seed) const
    {
        return fmt::format("cluster {} seed={} clients=3\nload {}\n", cluster, seed, load);
    }
};

inline void PrintTo(const Subject& subject, std::ostream* out) // NOLINT(*-identifier-naming)
{
    *out << subject.name;
}

inline std::vector<Subject> subjects()
{
    const std::vector<std::string> three{"n1", "n2", "n3"};
    const std::vector<std::string> five{"n1", "n2", "n3", "n4", "n5"};
    const std::vector<std::string> monitored{"n1", "n2", "n3", "monitor"};
    return {
        {"raft", "raft nodes=5", "rate=30/s keys=9", "n3", "n2", five},
        {"paxos", "paxos nodes=3", "rate=30/s keys=9", "n3", "n2", three},
        {"primary_backup", "replication nodes=3", "rate=30/s keys=9", "n1", "n2", monitored},
        {"chain", "replication nodes=3 strategy=chain", "rate=30/s keys=9", "n1", "n2", monitored},
        {"quorum", "replication nodes=3 strategy=quorum", "rate=30/s keys=9", "n1", "n2", three},
        {"two_phase_commit",
         "two_phase_commit participants=3",
         "rate=30/s keys=50",
         "coordinator",
         "p1",
         {"coordinator", "p1", "p2", "p3"}},
        {"saga",
         "saga",
         "rate=6/s",
         "orchestrator",
         "hotels",
         {"orchestrator", "flights", "hotels"}},
        {"partitioning",
         "partitioning nodes=3",
         "rate=30/s keys=50",
         "s1",
         "map",
         {"s1", "s2", "map", "r1"}},
        {"load_balancer",
         "load_balancer backends=3",
         "rate=30/s keys=50",
         "b1",
         "lb1",
         {"b1", "b2", "b3", "lb1"}},
    };
}

} // namespace lightcone::explain::episodes

#pragma once

#include "engine/episodes/finder.h"
#include "tests/engine/analysis/hearing.h"

namespace lightcone::test {

/// Collects the claims of a run's story, and recounts its numbers.
class StoryReader
{
public:
    StoryReader(const Trial& trial, const session::Recording& recording,
                const std::vector<Asked>& all, Claims& claims, Miscounts& miscounts)
        : m_trial(trial)
        , m_recording(recording)
        , m_all(all)
        , m_claims(claims)
        , m_miscounts(miscounts)
    {
    }

    void read()
    {
        const auto story = episodes::storyOf(m_recording.trace, m_recording.states,
                                             EventId(m_recording.trace->size()), Trial::end);
        std::map<std::string_view, std::uint64_t> told;
        Duration unserved{};
        for (const auto& episode : story.episodes) {
            read(episode, nullptr);
            unserved += episode.cost.unserved;
            for (const auto& [name, count] : countsOf(episode)) {
                told[name] += count;
            }
        }
        for (const auto& [name, count] : told) {
            // A few slow requests, and failures that are routine, need not be told.
            if (name == "slow" || name == "failed") {
                m_miscounts.atMost("the story", name, count, counted(name, {}, Trial::end));
            } else {
                m_miscounts.same("the story", name, count, counted(name, {}, Trial::end));
            }
        }
        const auto outages = outagesOf(m_all);
        m_miscounts.same("the story", "outages", spansText(story.outages), spansText(outages));
        Duration sum{};
        for (const auto& outage : outages) {
            sum += outage.to - outage.from;
        }
        m_miscounts.same("the story", "unserved", unserved, sum);
        Duration longest{};
        for (const auto& asked : m_all) {
            longest = classOf(asked) == "slow" ? std::max(longest, asked.latency()) : longest;
        }
        if (longest >= 1s) {
            m_miscounts.same("the story", "slowest", m_slowest, longest);
        }
    }

private:
    using Episode = episodes::Episode;
    using Kind = episodes::Kind;
    using Type = episodes::Type;

    static std::map<std::string_view, std::uint64_t> countsOf(const Episode& episode)
    {
        const auto& cost = episode.cost;
        return {{"refused", cost.refused},
                {"unknown", cost.unanswered},
                {"failed", cost.failed},
                {"slow", cost.slow},
                {"stale", cost.stale}};
    }

    static std::string_view classOf(const Asked& asked)
    {
        const bool isSlow = asked.succeeded() && asked.latency() > costThreshold;
        return asked.isStale ? "stale" : isSlow ? "slow" : asked.outcome;
    }

    [[nodiscard]] std::uint64_t counted(std::string_view name, Instant from, Instant to) const
    {
        return static_cast<std::uint64_t>(std::ranges::count_if(m_all, [&](const Asked& asked) {
            return classOf(asked) == name && asked.ended >= from && asked.ended <= to;
        }));
    }

    [[nodiscard]] std::set<std::size_t> places(const std::vector<EventId>& faults) const
    {
        return placesOf(faults, m_trial, *m_recording.trace, m_miscounts);
    }

    static bool isChange(const Episode& episode)
    {
        return episode.kind == Kind::Fault || episode.kind == Kind::Recovery;
    }

    void read(const Episode& episode, const Episode* parent)
    {
        using episodes::Calm;
        if (episode.calm == Calm::Unnoticed || episode.calm == Calm::Served
            || episode.calm == Calm::NoMessage) {
            m_claims.harmless.merge(places({episode.id()}));
        }
        if (episode.kind == Kind::Outage || episode.kind == Kind::LostWrite
            || (episode.cost.failed > 0 && !isChange(episode))) {
            const auto name =
                fmt::format("the episode {} at {}", episode.name(), toText(episode.from));
            auto faults = episode.faults;
            if (parent != nullptr && isChange(*parent) && !parent->is(Type::Earlier)) {
                faults.push_back(parent->id());
            }
            for (const auto fault : places(faults)) {
                m_claims.blames.push_back({fault, name, worseIn(episode)});
            }
            if (episode.consequences.empty()) {
                recount(name, episode);
            }
        }
        for (const auto& each : episode.consequences) {
            read(each, &episode);
        }
    }

    /// What a fault must make worse, if it is named for this episode.
    [[nodiscard]] Experiment::Worse worseIn(const Episode& episode) const
    {
        if (episode.kind == Kind::LostWrite) {
            return {};
        }
        if (episode.is(Type::Slower)) { // by a tenth, because chance moves a mean less
            return [from = episode.from, to = episode.to](const auto& one, const auto& other) {
                return meanLatency(one, from, to) > meanLatency(other, from, to) / 10 * 11;
            };
        }
        const bool isOfAny = episode.is(Type::Outage, Type::Backlog, Type::Overload, Type::Hanging);
        auto counts = countsOf(episode);
        std::vector<std::size_t> requests;
        std::size_t place = 0;
        for (const auto& asked : m_all) {
            if (asked.isOfLoad() && asked.touches(episode.from, episode.to)
                && (isOfAny || counts[classOf(asked)] > 0)) {
                requests.push_back(place);
            }
            place += asked.isOfLoad() ? 1 : 0;
        }
        return [requests](const auto& one, const auto& other) {
            return std::ranges::any_of(
                requests, [&](auto i) { return Experiment::isWorse(one[i], other[i]); });
        };
    }

    void recount(const std::string& name, const Episode& episode)
    {
        for (const auto& [what, count] : countsOf(episode)) {
            m_miscounts.atMost(name, what, count, counted(what, episode.from, episode.to));
        }
        const auto latency = episode.cost.latency;
        if (episode.is(Type::Slower)) {
            m_miscounts.same(name, "mean", latency, meanLatency(m_all, episode.from, episode.to));
        } else if (episode.is(Type::Hanging)) {
            m_miscounts.atMost(name, "open", episode.amount, counted("underWay", {}, Trial::end));
        } else if (episode.is(Type::Slow, Type::Backlog, Type::Overload)) {
            // A slower request of that time may be told under another fault.
            const bool isSlow = episode.is(Type::Slow);
            const auto tookSoLong = [&](const Asked& asked) {
                const auto end = isSlow || asked.begin == Asked::never ? asked.ended : asked.begun;
                return asked.wanted >= episode.from && end <= episode.to
                    && end - asked.wanted == latency;
            };
            m_miscounts.same(name, "one took so long", true,
                             std::ranges::any_of(m_all, tookSoLong));
            m_slowest = isSlow ? std::max(m_slowest, latency) : m_slowest;
        }
    }

    const Trial& m_trial;
    const session::Recording& m_recording;
    const std::vector<Asked>& m_all;
    Claims& m_claims;
    Miscounts& m_miscounts;
    Duration m_slowest{};
};

} // namespace lightcone::test

#pragma once

#include "tests/engine/analysis/experiment.h"

#include <fmt/chrono.h>
#include <set>

namespace lightcone::test {

/// What an explanation says of a run with all its faults. Faults are places in the trial, and
/// requests are places in the load.
struct Claims
{
    struct Blame
    {
        std::size_t fault = 0;
        std::string what{};
        Experiment::Worse worse{}; ///< none: it has lost writes
        std::optional<std::size_t> request{};
    };

    struct Share
    {
        std::set<std::size_t> faults;
        Duration time{};
    };

    std::vector<Blame> blames;
    std::map<std::size_t, std::vector<Share>> shares; ///< by request
    std::set<std::size_t> harmless;
};

inline Experiment::Worse worseFor(std::size_t request)
{
    return [request](const auto& one, const auto& other) {
        return Experiment::isWorse(one[request], other[request]);
    };
}

/// The numbers of the product that differ from the plain count.
struct Miscounts
{
    std::vector<std::string> lines;

    template <class T>
    void same(std::string_view whose, std::string_view what, const T& told, const T& counted)
    {
        if (told != counted) {
            lines.push_back(fmt::format("{}, {}: told {}, counted {}", whose, what, told, counted));
        }
    }

    template <class T>
    void atMost(std::string_view whose, std::string_view what, const T& told, const T& counted)
    {
        same(whose, what, std::max(told, counted), counted);
    }
};

template <class Outages>
std::string spansText(const Outages& outages)
{
    std::string text;
    for (const auto& each : outages) {
        text += fmt::format("[{} {}]", each.from.time_since_epoch(), each.to.time_since_epoch());
    }
    return text;
}

inline std::set<std::size_t> placesOf(const std::vector<EventId>& faults, const Trial& trial,
                                      const trace::Trace& trace, Miscounts& miscounts)
{
    std::set<std::size_t> places;
    for (const auto id : faults) {
        if (const auto place = trial.faultOf(trace[id])) {
            places.insert(*place);
        } else {
            miscounts.lines.push_back(fmt::format("#{} is named, but is no fault's act", id.value));
        }
    }
    return places;
}

/// How an explanation has done in many runs.
struct Score
{
    int runs = 0;
    int faults = 0;
    int named = 0;
    int wronglyNamed = 0; ///< for at least one cost
    int decoys = 0;
    int droppingDecoys = 0;
    int blamedDecoys = 0;
    int harmless = 0;
    int wronglyHarmless = 0;
    int defused = 0; ///< harmless in this run, though not alone
    int claims = 0; ///< one fault for one request or episode, or as harmless
    int wrongClaims = 0;
    int byChance = 0; ///< claims that fail with the run's seed, but hold with others
    Duration lost{};
    Duration explained{};

    [[nodiscard]] bool isTrue() const { return wrongClaims == 0; }
    [[nodiscard]] bool explainsEnough() const { return explained >= lost / 100 * 95; }
    /// One run on a lossy network can bring eight of them at once.
    [[nodiscard]] bool hasFewExceptions() const { return byChance <= 8 + claims / 100; }

    [[nodiscard]] std::string text() const
    {
        return fmt::format(
            "{} runs, {} faults; {} named, {} wrongly; {} decoys ({} drop messages), "
            "{} blamed; {} called harmless, {} wrongly, {} defused; {} claims, {} wrong, {} "
            "exceptions by chance; {:.1f} % of {} s of lost time explained",
            runs, faults, named, wronglyNamed, decoys, droppingDecoys, blamedDecoys, harmless,
            wronglyHarmless, defused, claims, wrongClaims, byChance,
            100.0 * explained / std::max(lost, Duration(1)), lost / 1s);
    }
};

/// Holds the claims about one run against its experiment, and adds to the score.
class Hearing
{
public:
    Hearing(Experiment& experiment, const Claims& claims, Score& score)
        : m_experiment(experiment)
        , m_score(score)
    {
        ++score.runs;
        for (std::size_t fault = 0; fault < experiment.trial().faults.size(); ++fault) {
            hearBlames(fault, claims);
            if (claims.harmless.contains(fault)) {
                hearHarmless(fault);
            }
        }
        addLostTime(claims);
    }

    std::vector<std::string> wrong;
    std::vector<std::string> exceptions;
    std::vector<std::string> gaps; ///< requests with more than a quarter unexplained
    Duration unexplained{};

private:
    [[nodiscard]] const std::string& lineOf(std::size_t fault) const
    {
        return m_experiment.trial().faults[fault].begin()->second;
    }

    /// How it fared in each subset: "AC" is the first and the third fault.
    std::string tableOf(std::size_t request)
    {
        auto text = fmt::format(" wanted at {}:", toText(m_experiment.run(0)[request].wanted));
        for (Subset subset = 0; subset <= m_experiment.trial().all(); ++subset) {
            constexpr std::array names{"none", "A", "B", "AB", "C", "AC", "BC", "ABC"};
            const auto& asked = m_experiment.run(subset)[request];
            const auto outcome = asked.succeeded() ? "" : "," + std::string(asked.outcome);
            text += fmt::format(" {}={}ms{}", names.at(subset), asked.latency() / 1ms,
                                asked.isStale ? ",stale" : outcome);
        }
        return text;
    }

    void reject(std::string text, bool isChance)
    {
        ++(isChance ? m_score.byChance : m_score.wrongClaims);
        (isChance ? exceptions : wrong).push_back(std::move(text));
    }

    void hearBlames(std::size_t fault, const Claims& claims)
    {
        const auto before = m_score;
        const bool isDecoy = m_experiment.isDecoy(fault);
        for (const auto& blame : claims.blames) {
            if (blame.fault != fault) {
                continue;
            }
            ++m_score.claims;
            const bool adds = blame.worse ? m_experiment.adds(fault, blame.worse)
                                          : m_experiment.losesWrites(fault);
            // A decoy can add to a request that was slow by chance, and stay below the threshold.
            if (adds && !(isDecoy && blame.request)) {
                continue;
            }
            reject(fmt::format("{}'{}' is named for {}{}", isDecoy ? "the decoy " : "",
                               lineOf(fault), blame.what,
                               blame.request ? tableOf(*blame.request) : ""),
                   adds || (blame.worse && m_experiment.addsWithOtherSeeds(fault, blame.worse)));
        }
        const bool isWrong = m_score.wrongClaims > before.wrongClaims;
        ++m_score.faults;
        m_score.named += m_score.claims > before.claims ? 1 : 0;
        m_score.wronglyNamed += isWrong ? 1 : 0;
        m_score.decoys += isDecoy ? 1 : 0;
        m_score.droppingDecoys += isDecoy && m_experiment.dropsAlone(fault) ? 1 : 0;
        m_score.blamedDecoys += isDecoy && isWrong ? 1 : 0;
    }

    void hearHarmless(std::size_t fault)
    {
        ++m_score.harmless;
        ++m_score.claims;
        if (!m_experiment.costsAlone(fault)) {
            return;
        }
        if (m_experiment.isDefused(fault)) {
            ++m_score.defused;
            exceptions.push_back(
                fmt::format("'{}' is harmless only beside the others", lineOf(fault)));
            return;
        }
        std::uint64_t costly = 0;
        for (std::uint64_t repeat = 1; repeat <= repeats; ++repeat) {
            costly += m_experiment.costsAlone(fault, repeat) ? 1 : 0;
        }
        const bool isChance = costly <= repeats / 2;
        m_score.wronglyHarmless += isChance ? 0 : 1;
        reject(fmt::format("'{}' is called harmless, but alone it has a cost, also with {} of {} "
                           "other seeds",
                           lineOf(fault), costly, repeats),
               isChance);
    }

    void addLostTime(Claims claims)
    {
        const auto& run = m_experiment.run(m_experiment.trial().all());
        for (std::size_t i = 0; i < run.size(); ++i) {
            const auto lost = run[i].latency() - m_experiment.run(0)[i].latency();
            if (lost <= costThreshold) {
                continue;
            }
            const auto passes = [&](auto fault) { return m_experiment.adds(fault, worseFor(i)); };
            auto left = lost;
            for (const auto& share : claims.shares[i]) {
                left -= std::ranges::any_of(share.faults, passes) ? std::min(left, share.time) : 0s;
            }
            m_score.lost += lost;
            m_score.explained += lost - left;
            unexplained += left;
            if (left > lost / 4) {
                gaps.push_back(fmt::format("{} ms of the request{}", left / 1ms, tableOf(i)));
            }
        }
    }

    Experiment& m_experiment;
    Score& m_score;
};

} // namespace lightcone::test

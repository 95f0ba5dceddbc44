#pragma once

#include "engine/trace/losses.h"
#include "tests/engine/analysis/trials.h"

#include <functional>

namespace lightcone::test {

/// A request has a *cost* if it goes wrong, or takes this much longer than in the run without
/// faults. People begin to notice a tenth of a second.
constexpr Duration costThreshold = 100ms;

/// A fault *adds* to a request if, beside some subset of the others, it makes the request go wrong
/// or take this much longer. Other dice alone move a dozen hops of 1 to 5 ms by less.
constexpr Duration chanceMargin = 25ms;

/// How often an experiment is repeated with other seeds to tell chance from a wrong claim.
constexpr std::uint64_t repeats = 8;

/// Runs all subsets of the faults of a trial. The load is open and has its own dice, so each run
/// has the same requests at the same instants.
class Experiment
{
public:
    using Run = std::vector<Asked>; ///< the requests of the load

    /// Whether the first run is worse than the second in some respect.
    using Worse = std::function<bool(const Run&, const Run&)>;

    Experiment(const std::string& protocol, std::uint64_t seed)
    {
        TrialMaker maker(protocol, seed);
        do {
            m_trial = maker.next();
            m_plans.clear();
            m_runs.clear();
        } while (!runsWhole());
    }

    [[nodiscard]] const Trial& trial() const { return m_trial; }

    /// Empty if the simulator refuses a line, which only a repeat can make it do.
    const Run& run(Subset subset, std::uint64_t repeat = 0)
    {
        const auto [found, isNew] = m_runs.try_emplace({subset, repeat});
        if (isNew) {
            found->second = simulate(subset, repeat);
        }
        return found->second;
    }

    static bool isWorse(const Asked& one, const Asked& other, Duration by = chanceMargin)
    {
        return (one.wentWrong() && !other.wentWrong()) || one.latency() > other.latency() + by;
    }

    bool adds(std::size_t fault, const Worse& worse)
    {
        return std::ranges::any_of(without(fault), [&](Subset others) {
            return worse(run(others | 1U << fault), run(others));
        });
    }

    /// Beside some subset it does so more than once, and over twice as often as the opposite. A
    /// fault that only shakes the dice does both equally often.
    bool addsWithOtherSeeds(std::size_t fault, const Worse& worse)
    {
        return std::ranges::any_of(without(fault), [&](Subset others) {
            int harms = 0;
            int helps = 0;
            for (std::uint64_t repeat = 1; repeat <= repeats; ++repeat) {
                const auto& with = run(others | 1U << fault, repeat);
                const auto& rest = run(others, repeat);
                if (!with.empty() && !rest.empty()) {
                    harms += worse(with, rest) ? 1 : 0;
                    helps += worse(rest, with) ? 1 : 0;
                }
            }
            return harms > std::max(1, 2 * helps);
        });
    }

    /// It adds to no cost in any subset. One that shakes the dice of another fault, such as which
    /// messages are lost, adds to some, and so is none.
    bool isDecoy(std::size_t fault)
    {
        const auto& healthy = run(0);
        return !adds(fault, [&](const Run& with, const Run& rest) {
            for (std::size_t i = 0; i < with.size(); ++i) {
                if (isWorse(with[i], rest[i]) && isWorse(with[i], healthy[i], costThreshold)) {
                    return true;
                }
            }
            return false;
        });
    }

    bool costsAlone(std::size_t fault, std::uint64_t repeat = 0)
    {
        const auto& alone = run(1U << fault, repeat);
        const auto isFree = [](const Asked& one, const Asked& healthy) {
            return !isWorse(one, healthy, costThreshold);
        };
        return !alone.empty() && !std::ranges::equal(alone, run(0, repeat), isFree);
    }

    [[nodiscard]] bool dropsAlone(std::size_t fault) const
    {
        return m_drops.at(1U << fault) > m_drops.at(0);
    }

    /// Whether the other faults have spared each request that it would have cost alone, as when
    /// the leader has changed before its node is paused.
    bool isDefused(std::size_t fault)
    {
        const auto costs = [&](Subset subset, std::size_t i) {
            return isWorse(run(subset)[i], run(0)[i], costThreshold);
        };
        for (std::size_t i = 0; i < run(0).size(); ++i) {
            if (costs(1U << fault, i) && costs(m_trial.all(), i)) {
                return false;
            }
        }
        return true;
    }

    /// Clients do not see that, so the protocol's invariants count.
    [[nodiscard]] bool losesWrites(std::size_t fault) const
    {
        const auto lost = [&](Subset subset) {
            const auto trace = recorded(m_trial.text(subset)).trace;
            std::size_t count = 0;
            for (const auto& loss : trace->losses().upTo(EventId(trace->size()))) {
                count += std::max<std::size_t>(loss.writes.size(), 1);
            }
            return count;
        };
        return std::ranges::any_of(without(fault), [&](Subset others) {
            return lost(others | 1U << fault) > lost(others);
        });
    }

private:
    [[nodiscard]] std::vector<Subset> without(std::size_t fault) const
    {
        std::vector<Subset> subsets;
        for (Subset subset = 0; subset <= m_trial.all(); ++subset) {
            if ((subset >> fault & 1) == 0) {
                subsets.push_back(subset);
            }
        }
        return subsets;
    }

    bool runsWhole()
    {
        for (auto subset = m_trial.all(); subset > 0; --subset) {
            if (run(subset).empty()) {
                return false;
            }
        }
        return true;
    }

    Run simulate(Subset subset, std::uint64_t repeat)
    {
        auto& known = m_plans[subset];
        known = known ? known : planOfText(m_trial.text(subset));
        // Only the world gets another seed. The load keeps its own.
        const auto plan = std::make_shared<scenario::Plan>(*known);
        plan->settings.seed += repeat << 32;
        session::Runner runner(plan);
        plan->settings.seed = known->settings.seed;
        runner.dropInvariants();
        PlainCount count;
        const session::RunOutput output{&count};
        while (!runner.over() && runner.advance(output)) { }
        if (!runner.failures().empty()) {
            return {};
        }
        if (repeat == 0) {
            m_drops[subset] = count.drops;
        }
        auto all = count.finish(runner.now());
        std::erase_if(all, [](const Asked& asked) { return !asked.isOfLoad(); });
        check((subset == 0 && repeat == 0)
                  || std::ranges::equal(all, run(0), {}, &Asked::wanted, &Asked::wanted),
              "the same requests in each run");
        return all;
    }

    Trial m_trial;
    std::map<Subset, int> m_drops;
    std::map<Subset, scenario::PlanPtr> m_plans;
    std::map<std::pair<Subset, std::uint64_t>, Run> m_runs;
};

} // namespace lightcone::test

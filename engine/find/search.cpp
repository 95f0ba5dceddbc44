#include "engine/find/search.h"

#include "engine/find/exploration.h"
#include "engine/find/shrink.h"
#include "engine/find/thread_pool.h"
#include "engine/find/walk.h"
#include "engine/session/memory_limit.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <fmt/format.h>
#include <utility>

namespace lightcone::find {
namespace {

using Clock = std::chrono::steady_clock;

/// All runs of a round use the same seed and only the results of earlier rounds. So it does not
/// matter which of them run in parallel.
constexpr std::size_t runsInRound = 64;

/// Rounds share a seed, because making its loads takes as long as several runs.
constexpr std::uint64_t roundsOfSeed = 4;

/// The maximum number of snapshots from which later runs can continue.
constexpr std::size_t mostMoments = 256;

/// The automatic search begins its systematic part after so many random steps.
constexpr std::uint64_t randomFirst = 500'000;

/// A systematic search stops when less memory is left. Its table doubles when it grows.
bool lacksMemory(std::uint64_t states)
{
    constexpr std::uint64_t mostStates = 4'000'000'000;
    constexpr std::uint64_t reserve = std::uint64_t{256} << 20;
    const auto left = session::memoryLeft();
    return states > mostStates || (left && *left < reserve + 24 * states);
}

/// Whether the whole space may be small enough.
bool isSmall(const Budget& budget)
{
    std::uint64_t sum = 0;
    for (const auto& card : budgetCards()) {
        sum += budget.*card.amount;
    }
    return sum <= 4;
}

/// Adds clients, because concurrent requests need several. A scenario that sets `clients` or has a
/// load stays unchanged.
scenario::Scenario withClients(scenario::Scenario scenario)
{
    const bool chosen = std::ranges::any_of(
        scenario.cluster.settings, [](const auto& setting) { return setting.key == "clients"; });
    const bool loaded = std::ranges::any_of(scenario.lines, [](const scenario::Line& line) {
        const auto* act = std::get_if<scenario::Act>(&line.doing);
        return act != nullptr && std::holds_alternative<scenario::Load>(*act);
    });
    if (!chosen && !loaded) {
        scenario.cluster.settings.push_back({"clients", "3"});
    }
    return scenario;
}

std::vector<scenario::PlannedLine> loadsFor(const scenario::Plan& plan)
{
    const auto mix = mixFor(plan);
    std::vector<scenario::PlannedLine> loads;
    for (const auto* rate : {"50/s", "300/s"}) {
        if (auto load = readAct(plan, fmt::format("load rate={} keys=2 mix=\"{}\"", rate, mix))) {
            loads.push_back(std::move(*load));
        }
    }
    return loads;
}

/// The scenario that repeats a run.
Draft draftOf(const SearchContext& ground, const WalkResult& run)
{
    Draft draft;
    draft.cluster = ground.plan->scenario.cluster;
    const auto seed = std::to_string(run.seed);
    const auto given = std::ranges::find(draft.cluster.settings, "seed", &scenario::Setting::key);
    if (given != draft.cluster.settings.end()) {
        given->value = seed;
    } else {
        draft.cluster.settings.push_back({"seed", seed});
    }
    if (!run.breach->isInvariant && !run.breach->afterRepairs) {
        draft.add(run.breach->what, std::nullopt);
    }
    for (const auto& act : run.acts) {
        draft.add(act.text, act.at);
    }
    if (run.breach->afterRepairs) {
        draft.add(run.breach->what, run.breach->at - ground.within);
        return draft;
    }
    draft.add("stop",
              std::chrono::floor<std::chrono::milliseconds>(run.breach->at)
                  + std::chrono::milliseconds(1));
    return draft;
}

class Searcher
{
public:
    Searcher(const SearchContext& ground, const Search& wish, const Progress& work,
             const std::function<void(const Finding&)>& found)
        : m_ground(ground)
        , m_wish(wish)
        , m_work(work)
        , m_found(found)
        , m_seed(ground.plan->settings.seed)
        , m_pool(wish.threads)
    {
    }

    Result<Findings> run()
    {
        const bool systematic =
            m_wish.strategy == Strategy::Orders || m_wish.strategy == Strategy::All;
        if (systematic) {
            if (auto begun = beginExploring(); !begun) {
                return begun.error();
            }
        }
        bool mayExplore = m_wish.strategy == Strategy::Automatic;
        for (std::uint64_t round = 0; !isOver() && (m_exploration || !systematic);) {
            if (mayExplore && m_findings.steps >= randomFirst) {
                mayExplore = false;
                (void)beginExploring(); // some scenarios allow only random runs
            }
            // In an automatic search, a sixteenth of the steps is systematic.
            if (m_exploration && (systematic || 16 * m_exploredSteps < m_findings.steps)) {
                explore();
            } else {
                takeRuns(walk(round++));
            }
            m_work.report(share());
            m_work.describe(fmt::format("{} steps, {} states, {} found", m_findings.steps, states(),
                                        m_findings.list.size()));
        }
        if (!m_problem.empty()) {
            return fail("the question cannot be judged: " + m_problem);
        }
        m_findings.states = states();
        return std::move(m_findings);
    }

private:
    [[nodiscard]] std::uint64_t states() const
    {
        return m_known.size() + m_findings.coverage.states;
    }

    void takeRuns(const std::vector<std::optional<WalkResult>>& results)
    {
        for (const auto& result : results) {
            if (!result || isDone()) {
                break;
            }
            ++m_findings.runs;
            m_findings.unfinished += result->steps >= mostStepsOfRun ? 1 : 0;
            m_findings.steps += result->steps;
            m_findings.events += result->events;
            learn(*result);
            keep(*result);
        }
    }

    Result<void> beginExploring()
    {
        auto space = spaceOf(m_ground, m_wish);
        if (!space) {
            return space.error();
        }
        if (space->early) {
            keep(*space->early);
            return {};
        }
        if (m_wish.strategy == Strategy::Orders
            || (m_wish.strategy == Strategy::Automatic && !isSmall(m_wish.budget))) {
            m_deviations = m_wish.deviations.value_or(0);
        }
        m_findings.coverage.until = m_ground.end;
        m_exploration.emplace(m_space.emplace(std::move(*space)), m_deviations, m_pool);
        return {};
    }

    void explore()
    {
        constexpr std::uint64_t betweenLooksAtMemory = 50'000;
        auto& coverage = m_findings.coverage;
        const auto before = m_exploration->steps();
        const auto failed = m_exploration->advance();
        const auto steps = m_exploration->steps();
        m_findings.steps += steps - before;
        m_exploredSteps += steps - before;
        coverage.states = std::max(coverage.states, m_exploration->states());
        for (const auto& run : failed) {
            m_exploredWell = false;
            if (!hasEnough()) {
                keep(run);
            }
        }
        if (m_exploration->isOver()) {
            endExploration();
        } else if (before / betweenLooksAtMemory != steps / betweenLooksAtMemory
                   && lacksMemory(coverage.states)) {
            coverage.lackedMemory = true;
            m_exploration.reset();
        }
    }

    void endExploration()
    {
        auto& coverage = m_findings.coverage;
        for (const auto& invariant : m_space->start.monitor.invariants()) {
            if (!invariant->fingerprint()) {
                coverage.uncompared = invariant->card().name;
            }
        }
        if (m_exploredWell && coverage.uncompared.empty()) {
            coverage.whole = !m_deviations && (!m_wish.reduced || m_ground.question);
            coverage.deviations = m_deviations;
        }
        if (m_exploration->wasBounded() && !m_wish.deviations) {
            m_exploration.emplace(*m_space, ++*m_deviations, m_pool);
        } else {
            m_exploration.reset();
        }
    }

    [[nodiscard]] bool hasEnough() const
    {
        return !m_problem.empty()
            || ((m_wish.endsWithFirst || m_ground.question) && !m_findings.list.empty());
    }

    [[nodiscard]] Duration spent() const { return Clock::now() - m_begin - m_shrinking; }

    [[nodiscard]] double share() const
    {
        const auto part = [](auto done, auto all) {
            return all == 0 ? 0.0
                            : std::min(1.0, static_cast<double>(done) / static_cast<double>(all));
        };
        return std::max(part(m_findings.steps, m_wish.steps),
                        part(spent().count(), m_wish.time.count()));
    }

    /// Whether the runs so far are enough. The answer does not depend on the time.
    [[nodiscard]] bool isDone() const
    {
        return hasEnough() || (m_wish.steps != 0 && m_findings.steps >= m_wish.steps);
    }

    [[nodiscard]] bool isOver() const
    {
        return isDone() || m_work.cancelled()
            || (m_wish.time != Duration::zero() && spent() >= m_wish.time);
    }

    /// The runs of one round, on all threads. If the search ends meanwhile, the last are missing.
    std::vector<std::optional<WalkResult>> walk(std::uint64_t round)
    {
        if (round % roundsOfSeed == 0) {
            const auto seed = m_seed + round / roundsOfSeed;
            m_fresh.emplace(m_ground, std::make_shared<const Origin>(m_ground, seed));
        }
        std::vector<std::optional<WalkResult>> results(runsInRound);
        std::atomic<bool> over{false};
        m_pool.run(runsInRound, [&](std::size_t i, unsigned thread) {
            if (over) {
                return;
            }
            const bool undisturbed = round == 0 && i == 0;
            auto dice = Dice(m_seed).fork(round * runsInRound + i + 1);
            const bool goesOn = !m_moments.empty() && dice.chance(0.5);
            const auto& start = goesOn ? *m_moments[dice.below(m_moments.size())] : *m_fresh;
            results[i] = Walk(m_ground, start, dice, m_known).run(undisturbed);
            // Only the caller's thread may use `m_work`.
            if (thread == 0 && isOver()) {
                over = true;
            }
        });
        return results;
    }

    void learn(const WalkResult& result)
    {
        bool isNew = false;
        for (const auto state : result.states) {
            isNew = m_known.insert(state).second || isNew;
        }
        if (!isNew || !result.kept) {
            return;
        }
        if (m_moments.size() < mostMoments) {
            m_moments.push_back(result.kept);
        } else {
            m_moments[m_replaced++ % mostMoments] = result.kept;
        }
    }

    void keep(const WalkResult& result)
    {
        const auto isKnown = [&](const Finding& each) {
            return each.breach.isLike(*result.breach);
        };
        m_problem = result.problem;
        if (!result.breach || std::ranges::any_of(m_findings.list, isKnown)
            || (!m_wish.invariant.empty() && m_wish.invariant != result.breach->what)) {
            return;
        }
        Finding finding;
        finding.steps = m_findings.steps;
        finding.runs = m_findings.runs;
        finding.after = spent();
        const auto before = Clock::now();
        auto lesson = m_wish.shrinks ? shrink(draftOf(m_ground, result), *result.breach, m_work)
                                     : repeat(draftOf(m_ground, result), *result.breach);
        m_shrinking += Clock::now() - before;
        if (!lesson) {
            ++m_findings.unrepeated;
            return;
        }
        finding.breach = std::move(lesson->breach);
        finding.scenario = std::move(lesson->scenario);
        m_findings.list.push_back(std::move(finding));
        if (m_found) {
            m_found(m_findings.list.back());
        }
    }

    const SearchContext& m_ground;
    const Search& m_wish;
    const Progress& m_work;
    const std::function<void(const Finding&)>& m_found;
    std::uint64_t m_seed;
    ThreadPool m_pool;
    Findings m_findings;
    std::unordered_set<std::uint64_t> m_known;
    std::optional<Moment> m_fresh; ///< the start of a run with the current seed
    std::vector<std::shared_ptr<const Moment>> m_moments;
    std::size_t m_replaced = 0;
    std::string m_problem;
    std::optional<Space> m_space;
    std::optional<Exploration> m_exploration;
    std::optional<std::uint32_t> m_deviations;
    std::uint64_t m_exploredSteps = 0;
    bool m_exploredWell = true;
    Clock::time_point m_begin = Clock::now();
    Clock::duration m_shrinking{};
};

} // namespace

Result<SearchContext> contextOf(const scenario::PlanPtr& given, const Search& wish)
{
    const auto prepared = wish.budget.requests == 0 ? Result<scenario::PlanPtr>(given)
                                                    : prepare(withClients(given->scenario));
    if (!prepared) {
        return prepared.error();
    }
    const auto& plan = *prepared;
    auto past = pastOf(plan);
    if (!past) {
        return past.error();
    }
    auto requests = Requests::make(plan, wish.requests);
    if (!requests) {
        return requests.error();
    }
    if (wish.question.empty() && wish.within != Duration::zero()) {
        return fail("expected a query that is to hold after the repairs");
    }
    if (wish.anyNetwork && wish.strategy != Strategy::All) {
        return fail("a network without bounds needs the search of all states");
    }
    std::optional<query::Query> question;
    if (!wish.question.empty()) {
        auto read =
            query::Query::parse(wish.question, query::Context::of(plan->about, query::Scope::Both));
        if (!read) {
            return read.error();
        }
        question = std::move(*read);
    }
    SearchContext ground{plan,
                         std::move(*past),
                         {},
                         loadsFor(*plan),
                         std::move(question),
                         Picker(std::move(*requests)),
                         StateHash(*plan),
                         wish.budget,
                         Instant(wish.from),
                         {}};
    for (const auto& act : ground.past.acts) {
        auto line = readAct(*plan, act.text);
        if (!line) {
            return line.error();
        }
        ground.own.push_back(std::move(*line));
    }
    ground.end = std::max(ground.past.end, ground.from) + wish.settle;
    ground.within = wish.within;
    return ground;
}

Result<Findings> search(const scenario::PlanPtr& plan, const Search& wish, const Progress& work,
                        const std::function<void(const Finding&)>& found)
{
    const auto ground = contextOf(plan, wish);
    return ground ? Searcher(*ground, wish, work, found).run() : ground.error();
}

} // namespace lightcone::find

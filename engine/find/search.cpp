#include "engine/find/search.h"

#include "engine/find/shrink.h"
#include "engine/find/walk.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <fmt/format.h>
#include <thread>
#include <utility>

namespace lightcone::find {
namespace {

using Clock = std::chrono::steady_clock;

/// All runs of a round use the same seed and only the results of earlier rounds. So it does not
/// matter which of them run in parallel.
constexpr std::size_t runsInRound = 64;

/// The maximum number of snapshots from which later runs can continue.
constexpr std::size_t mostMoments = 256;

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
    std::string mix;
    for (const auto& request : plan.protocol->card().requests) {
        if (mix.empty() || request.readOnly) {
            mix += (mix.empty() ? "" : " ") + request.name + ":1";
        }
    }
    std::vector<scenario::PlannedLine> loads;
    for (const auto* rate : {"50/s", "300/s"}) {
        if (auto load = readAct(plan, fmt::format("load rate={} keys=2 mix=\"{}\"", rate, mix))) {
            loads.push_back(std::move(*load));
        }
    }
    return loads;
}

Result<SearchContext> groundOf(const scenario::PlanPtr& given, const Search& wish)
{
    const auto prepared = prepare(withClients(given->scenario));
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
    const auto add = [&](const std::string& text, std::optional<Instant> at) {
        auto line = scenario::parseLine(text);
        if (line) {
            if (at) {
                line->when = scenario::When{scenario::When::Kind::At, at->time_since_epoch()};
            }
            draft.lines.push_back(std::move(*line));
        }
    };
    if (!run.breach->isInvariant && !run.breach->afterRepairs) {
        add(run.breach->what, std::nullopt);
    }
    for (const auto& act : run.acts) {
        add(act.text, act.at);
    }
    if (run.breach->afterRepairs) {
        add(run.breach->what, run.breach->at - ground.within);
        return draft;
    }
    add("stop",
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
    {
    }

    Result<Findings> run()
    {
        for (std::uint64_t round = 0; !isOver(); ++round) {
            const auto results = walk(round);
            for (const auto& result : results) {
                if (isDone()) {
                    break;
                }
                if (!result.problem.empty()) {
                    return fail("the question cannot be judged: " + result.problem);
                }
                ++m_findings.runs;
                m_findings.steps += result.steps;
                learn(result);
                if (result.breach) {
                    keep(result);
                }
            }
            m_work.report(share());
            m_work.describe(fmt::format("{} runs, {} steps, {} states, {} found", m_findings.runs,
                                        m_findings.steps, m_known.size(), m_findings.list.size()));
        }
        m_findings.states = m_known.size();
        return std::move(m_findings);
    }

private:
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
        const bool one = m_wish.endsWithFirst || m_ground.question;
        return (one && !m_findings.list.empty())
            || (m_wish.steps != 0 && m_findings.steps >= m_wish.steps);
    }

    [[nodiscard]] bool isOver() const
    {
        return isDone() || m_work.cancelled()
            || (m_wish.time != Duration::zero() && spent() >= m_wish.time);
    }

    /// The runs of one round, on all threads.
    std::vector<WalkResult> walk(std::uint64_t round)
    {
        const auto origin = std::make_shared<const Origin>(m_ground, m_seed + round);
        const Moment fresh(m_ground, origin);
        std::vector<WalkResult> results(runsInRound);
        std::atomic<std::size_t> next{0};
        const auto work = [&] {
            for (auto i = next++; i < runsInRound; i = next++) {
                const bool undisturbed = round == 0 && i == 0;
                auto dice = Dice(m_seed).fork(round * runsInRound + i + 1);
                const bool goesOn = !m_moments.empty() && dice.chance(0.5);
                const auto& start = goesOn ? *m_moments[dice.below(m_moments.size())] : fresh;
                results[i] = Walk(m_ground, start, dice, m_known).run(undisturbed);
            }
        };
        const auto threads = m_wish.threads != 0
            ? m_wish.threads
            : std::max(1U, std::thread::hardware_concurrency());
        std::vector<std::jthread> others;
        for (unsigned i = 1; i < threads; ++i) {
            others.emplace_back(work);
        }
        work();
        others.clear(); // joins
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
        if (std::ranges::any_of(m_findings.list, isKnown)) {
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
    Findings m_findings;
    std::unordered_set<std::uint64_t> m_known;
    std::vector<std::shared_ptr<const Moment>> m_moments;
    std::size_t m_replaced = 0;
    Clock::time_point m_begin = Clock::now();
    Clock::duration m_shrinking{};
};

} // namespace

Result<Findings> search(const scenario::PlanPtr& plan, const Search& wish, const Progress& work,
                        const std::function<void(const Finding&)>& found)
{
    const auto ground = groundOf(plan, wish);
    return ground ? Searcher(*ground, wish, work, found).run() : ground.error();
}

} // namespace lightcone::find

#include "engine/search/find/systematic/exploration.h"

#include "engine/search/find/move_replayer.h"

#include <algorithm>
#include <utility>

namespace lightcone::search::find {

namespace {

constexpr std::size_t statesInJob = 64;
constexpr std::size_t statesInBatch = 4096;
constexpr std::size_t recentHashes = std::size_t{1} << 15;

/// The search is breadth-first, which finds the shortest runs, while at most this many states are
/// waiting. Above this limit it is depth-first, which keeps fewer states waiting.
constexpr std::size_t widestFront = 50'000;

constexpr std::size_t partsBetweenSweeps = 100'000;

} // namespace

Exploration::Exploration(const StateSpace& space, std::optional<std::uint32_t> deviations,
                         support::ThreadPool& pool)
    : m_space(space)
    , m_pool(pool)
    , m_deviations(deviations)
    , m_parentEdges(1)
{
    for (unsigned i = 0; i < m_pool.size(); ++i) {
        m_workers.push_back(std::make_unique<Worker>(space, i));
        m_workers.back()->recent.resize(recentHashes);
    }
    m_waiting.push_back(std::make_unique<Visit>(Visit{m_workers.front()->stepper.start()}));
    m_seen.insert(m_waiting.front()->state.fingerprint());
}

std::vector<WalkResult> Exploration::advance()
{
    const auto size = static_cast<std::ptrdiff_t>(std::min(statesInBatch, m_waiting.size()));
    const auto first = m_waiting.size() > widestFront ? m_waiting.end() - size : m_waiting.begin();
    std::vector batch(std::move_iterator{first}, std::move_iterator{first + size});
    m_waiting.erase(first, first + size);
    std::vector<JobResult> yields((batch.size() + statesInJob - 1) / statesInJob);
    m_pool.run(yields.size(), [&](std::size_t job, unsigned thread) {
        auto& worker = *m_workers[thread];
        // Use a local result, because other threads write to the same cache lines of `yields`.
        JobResult yield;
        for (auto i = job * statesInJob; i < std::min(batch.size(), (job + 1) * statesInJob); ++i) {
            expand(*batch[i], worker, yield);
            if (worker.spare.size() < statesInBatch) {
                worker.spare.push_back(std::move(batch[i]));
            }
        }
        yields[job] = std::move(yield);
    });
    for (const auto& worker : m_workers) {
        if (!worker->stepper.problem.empty()) {
            return {WalkResult{.problem = worker->stepper.problem}};
        }
    }
    std::vector<WalkResult> failed;
    for (auto& yield : yields) {
        mergeResult(yield, failed);
    }
    sweep();
    return failed;
}

void Exploration::collectMoves(const SearchState& state, std::vector<Move>& moves) const
{
    listMoves(m_space, state, moves);
    if (m_deviations) {
        reduceMoves(m_space, state, moves);
    }
}

void Exploration::expand(const Visit& visit, Worker& worker, JobResult& yield) const
{
    collectMoves(visit.state, worker.moves);
    const bool lean = !m_deviations && (m_space.goal.reduced || m_space.context.question);
    for (std::uint32_t i = 0; i < worker.moves.size(); ++i) {
        const auto& move = worker.moves[i];
        if (lean && commutesWithLast(visit.state, move, visit.stepped)) {
            continue;
        }
        if (move.deviates && visit.state.deviations == m_deviations) {
            yield.bounded = true;
            continue;
        }
        if (worker.spare.empty()) {
            worker.spare.push_back(std::make_unique<Visit>());
        }
        auto& next = *worker.spare.back();
        next.edge = {visit.number, i};
        next.stepped = move.isStep() ? move.slot : 0;
        ++yield.steps;
        if (!worker.stepper.applyMove(visit.state, move, next.state)) {
            continue;
        }
        if (auto& violation = worker.stepper.violation) {
            yield.violations.emplace_back(next.edge, *std::exchange(violation, std::nullopt));
            continue;
        }
        next.hash = next.state.fingerprint();
        if (std::exchange(worker.recent[next.hash % recentHashes], next.hash) != next.hash
            && !m_seen.contains(next.hash)) {
            yield.visits.push_back(std::move(worker.spare.back()));
            worker.spare.pop_back();
        }
    }
}

void Exploration::mergeResult(JobResult& yield, std::vector<WalkResult>& failed)
{
    m_steps += yield.steps;
    m_bounded = m_bounded || yield.bounded;
    for (auto& visit : yield.visits) {
        if (m_seen.insert(visit->hash).second) {
            visit->number = static_cast<std::uint32_t>(m_parentEdges.size());
            m_parentEdges.push_back(visit->edge);
            m_waiting.push_back(std::move(visit));
        } else if (auto& spare = m_workers[visit->hash % m_workers.size()]->spare;
                   spare.size() < statesInBatch) {
            spare.push_back(std::move(visit));
        }
    }
    for (auto& [way, violation] : yield.violations) {
        if (m_violated.insert(violation.what).second) {
            failed.push_back(replayPath(way));
            failed.back().violation = std::move(violation);
        }
    }
}

WalkResult Exploration::replayPath(ParentEdge last)
{
    std::vector<ParentEdge> edges{last};
    while (edges.back().parent != 0) {
        edges.push_back(m_parentEdges[edges.back().parent]);
    }
    Stepper stepper(m_space, 0);
    MoveReplayer script(m_space);
    auto state = stepper.start();
    std::vector<Move> moves;
    for (; !edges.empty(); edges.pop_back()) {
        collectMoves(state, moves);
        if (edges.back().move >= moves.size()) {
            break; // the replay diverged: the protocol has state that it does not describe
        }
        script.add(state, moves[edges.back().move]);
        stepper.applyMove(SearchState(state), moves[edges.back().move], state);
    }
    return {.acts = script.acts(), .seed = m_space.context.plan->settings.seed};
}

/// Frees the parts that no waiting state needs.
void Exploration::sweep()
{
    const auto parts = [this] {
        std::size_t sum = 0;
        for (const auto& worker : m_workers) {
            sum += worker->stepper.parts.size();
        }
        return sum;
    };
    if (parts() < 2 * m_keptParts + partsBetweenSweeps) {
        return;
    }
    for (const auto& visit : m_waiting) {
        visit->state.markUsed();
    }
    m_pool.run(m_workers.size(),
               [this](std::size_t job, unsigned) { m_workers[job]->stepper.parts.sweep(); });
    m_keptParts = parts();
}

} // namespace lightcone::search::find

#pragma once

#include "engine/search/find/systematic/stepper.h"
#include "engine/search/support/thread_pool.h"

#include <boost/unordered/unordered_flat_set.hpp>

#include <deque>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace lightcone::search::find {

/// Visits each state of a state space once. The result does not depend on the number of threads.
class Exploration
{
public:
    /// If `deviations` is set, reduceMoves() applies, and a run has at most that many deviating
    /// moves.
    Exploration(const StateSpace&, std::optional<std::uint32_t> deviations, support::ThreadPool&);

    /// Visits a few thousand more states. Returns the runs that lead to violations not seen before.
    std::vector<WalkResult> advance();

    [[nodiscard]] bool isOver() const { return m_waiting.empty(); }

    /// Returns true if the bound on deviations has excluded a move.
    [[nodiscard]] bool wasBounded() const { return m_bounded; }
    [[nodiscard]] std::uint64_t states() const { return m_parentEdges.size(); }
    [[nodiscard]] std::uint64_t steps() const { return m_steps; }

private:
    /// How a state was first reached.
    struct ParentEdge
    {
        std::uint32_t parent = 0;
        std::uint32_t move = 0;
    };

    struct Visit
    {
        SearchState state{};
        std::uint32_t number = 0; ///< the index in m_parentEdges
        ParentEdge edge{};
        std::uint64_t hash = 0;
        std::uint8_t stepped = 0; ///< the site whose step led to this state; 0 after other moves
    };

    /// The new states and violations that one job has found.
    struct JobResult
    {
        std::vector<std::unique_ptr<Visit>> visits{};
        std::vector<std::pair<ParentEdge, Symptom>> violations{};
        std::uint64_t steps = 0;
        bool bounded = false;
    };

    struct Worker
    {
        Worker(const StateSpace& space, unsigned number)
            : stepper(space, number)
        {
        }

        Stepper stepper;
        std::vector<std::uint64_t> recent{}; ///< recently seen hashes; most of them recur soon
        std::vector<Move> moves{};
        std::vector<std::unique_ptr<Visit>> spare{}; ///< kept to reuse their memory
    };

    void collectMoves(const SearchState&, std::vector<Move>&) const;
    void expand(const Visit&, Worker&, JobResult&) const;
    void mergeResult(JobResult&, std::vector<WalkResult>& failed);
    WalkResult replayPath(ParentEdge);
    void sweep();

    const StateSpace& m_space;
    support::ThreadPool& m_pool;
    std::optional<std::uint32_t> m_deviations;
    std::vector<std::unique_ptr<Worker>> m_workers;
    std::deque<std::unique_ptr<Visit>> m_waiting;
    boost::unordered_flat_set<std::uint64_t> m_seen;
    std::deque<ParentEdge> m_parentEdges;
    std::set<std::string> m_violated;
    std::size_t m_keptParts = 0;
    std::uint64_t m_steps = 0;
    bool m_bounded = false;
};

} // namespace lightcone::search::find

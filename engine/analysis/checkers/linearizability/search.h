#pragma once

#include "engine/analysis/checkers/linearizability/call_list.h"
#include "engine/analysis/checkers/linearizability/fingerprint.h"
#include "engine/analysis/checkers/linearizability/search_budget.h"
#include "engine/analysis/checkers/linearizability/visited_set.h"

#include <cstddef>
#include <cstdint>
#include <limits>
#include <map>
#include <vector>

namespace lightcone::analysis::checkers {

/// One operation on one object, for the search: the value that it needs for its answer, and the
/// value that it leaves.
struct RegisterMove
{
    enum class Guard : std::uint8_t { Any, Is, IsSomething };
    static constexpr int keeps = -1; ///< the value does not change
    static constexpr int nothing = 0; ///< the object is absent
    static constexpr std::uint64_t never = std::numeric_limits<std::uint64_t>::max();

    std::uint64_t invoked = 0;
    std::uint64_t ended = never; ///< never: it may have happened at any later time, or not at all
    std::uint32_t operation = 0; ///< the operation of this move
    int needs = nothing; ///< for Guard::Is
    int sets = keeps;
    Guard guard = Guard::Any;
};

/// Searches for an order of the moves that respects their times and guards. Uses Wing and Gong's
/// search over the possible next moves (1993) with Lowe's memoisation of configurations (2017). A
/// configuration is a set of moves and the object's value after them. These rules keep the search
/// small and miss no order:
/// - a move that changes nothing and may happen now happens now;
/// - a move without end only happens when the next move needs the value that it sets;
/// - a value is not overwritten if a remaining move needs it and none can write it again;
/// - writes that are never read happen just before another write, or when their time is up.
class RegisterSearch
{
public:
    static constexpr int anything = -2; ///< the value is unknown

    RegisterSearch(std::vector<RegisterMove> moves, int initial, SearchBudget&);

    SearchOutcome run();

    /// The operations in the order that was found.
    [[nodiscard]] std::vector<std::size_t> order() const;

    /// For a search that began with `anything`: the first value that the order needs before a
    /// write; `nothing` if it needs none.
    [[nodiscard]] int requiredInitialValue() const;

private:
    static constexpr int none = -3;
    static constexpr int unseen = -4;

    /// Moves without end that differ only in their times: the earliest goes first.
    struct MoveClass
    {
        RegisterMove move{};
        std::vector<std::uint32_t> moves{}; ///< by time
    };

    /// A move that was made, with the data to take it back.
    struct UndoRecord
    {
        std::uint32_t move;
        std::int32_t ofClass; ///< -1: a move with an end
        int held;
        int owed;
    };

    struct Choice
    {
        std::uint32_t move;
        std::int32_t ofClass;
    };

    struct SearchFrame
    {
        std::size_t made; ///< the number of moves made before
        std::size_t firstChoice; ///< its choices begin there in m_choices
    };

    void classifyMoves(std::vector<RegisterMove>);
    [[nodiscard]] const RegisterMove& moveOf(Choice) const;
    [[nodiscard]] static bool legal(const RegisterMove&, int held);
    [[nodiscard]] bool isNeverRead(int value) const;
    [[nodiscard]] bool isUnreadWrite(const RegisterMove&) const;
    [[nodiscard]] bool isAvailable(std::int32_t ofClass, std::uint64_t before) const;
    std::uint32_t& usedOf(std::int32_t ofClass);
    void fingerprintClass(std::int32_t ofClass);
    void changeReaders(const RegisterMove&, int by);
    bool applyChoice(Choice);
    bool applyMove(Choice);
    bool applyUnreadWrites(Choice but);
    void undoTo(std::size_t made);
    bool applyPureMoves();
    void collectChoices();
    void collectOpenChoices(const RegisterMove& first,
                            const std::vector<std::uint32_t>& candidates);
    bool markVisited();

    CallList m_calls; ///< of closed moves
    std::vector<RegisterMove> m_closed; ///< by time of invocation
    std::vector<RegisterMove> m_open;
    std::vector<MoveClass> m_classes;
    std::multimap<int, std::int32_t> m_classesBySet;
    std::vector<std::uint32_t> m_readers; ///< by value: remaining closed moves that need it
    std::vector<std::uint32_t> m_setters; ///< by value: remaining moves that set it
    std::vector<bool> m_neededByOpen; ///< by value
    bool m_blindMatters = false; ///< some move needs any value, no matter which

    int m_held;
    int m_owed = none; ///< the value before the last open move; none: the last move was closed
    std::size_t m_left; ///< closed moves
    Fingerprint m_configuration; ///< of the closed moves in the order, and of m_minded
    std::vector<UndoRecord> m_made;
    std::vector<std::uint32_t> m_used; ///< by class: how many are in the order
    std::vector<std::uint32_t>
        m_fingerprinted; ///< by class: the same, but 0 if it makes no difference
    std::vector<SearchFrame> m_frames;
    std::vector<Choice> m_choices;
    VisitedSet m_visited;
    bool m_full = false; ///< there is no memory for another configuration
    SearchBudget& m_budget;
};

} // namespace lightcone::analysis::checkers

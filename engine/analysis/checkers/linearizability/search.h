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

/// One operation on a register, as the search sees it: the value that the register must hold to
/// explain the response (the guard), and the value that the operation leaves.
struct RegisterMove
{
    enum class Guard : std::uint8_t { Any, Is, IsSomething };
    static constexpr int keeps = -1; ///< the value does not change
    static constexpr int nothing = 0; ///< the object is absent
    static constexpr std::uint64_t never = std::numeric_limits<std::uint64_t>::max();

    std::uint64_t invoked = 0;
    /// `never` for an open move, which may take effect at any later time, or not at all.
    std::uint64_t ended = never;
    std::uint32_t operation = 0; ///< the index in the history
    int needs = nothing; ///< for Guard::Is
    int sets = keeps;
    Guard guard = Guard::Any;
};

/// Searches for an order of the moves that respects their times and guards. Uses Wing and Gong's
/// search over the possible next moves (1993) with Lowe's memoisation of configurations (2017). A
/// configuration is a set of moves and the object's value after them. A move is open if it has no
/// end, and closed otherwise. These rules prune the search without missing an order:
/// - a move that changes nothing is made as soon as possible;
/// - an open move is made only when the next move needs the value that it sets;
/// - a value is not overwritten if a remaining move needs it and no move can write it again;
/// - a write that is never read is made just before another write, or as late as possible.
class RegisterSearch
{
public:
    static constexpr int anything = -2; ///< the value is unknown

    RegisterSearch(std::vector<RegisterMove> moves, int initial, SearchBudget&);

    SearchOutcome run();

    /// Returns the operations in the order that was found.
    [[nodiscard]] std::vector<std::size_t> order() const;

    /// For a search that began with `anything`: returns the value that the order needs before its
    /// first write, or `nothing` if the order needs no value.
    [[nodiscard]] int requiredInitialValue() const;

private:
    static constexpr int none = -3;
    static constexpr int unseen = -4;

    /// Open moves that differ only in their times. The search uses the earliest move first.
    struct MoveClass
    {
        RegisterMove move{};
        std::vector<std::uint32_t> moves{}; ///< sorted by time
    };

    /// A move that was made, with the data to undo it.
    struct UndoRecord
    {
        std::uint32_t move;
        std::int32_t ofClass; ///< -1 for a closed move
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
        std::size_t made; ///< the number of moves made before this frame
        std::size_t firstChoice; ///< where the frame's choices begin in m_choices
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

    CallList m_calls; ///< the closed moves
    std::vector<RegisterMove> m_closed; ///< by time of invocation
    std::vector<RegisterMove> m_open;
    std::vector<MoveClass> m_classes;
    std::multimap<int, std::int32_t> m_classesBySet;
    std::vector<std::uint32_t> m_readers; ///< by value: remaining closed moves that need it
    std::vector<std::uint32_t> m_setters; ///< by value: remaining moves that set it
    std::vector<bool> m_neededByOpen; ///< by value
    bool m_blindMatters = false; ///< true if a move has Guard::IsSomething

    int m_held;
    int m_owed = none; ///< the value before the last move if that move was open; otherwise `none`
    std::size_t m_left; ///< the number of closed moves left to make
    Fingerprint m_configuration; ///< covers the closed moves made so far, and m_fingerprinted
    std::vector<UndoRecord> m_made;
    std::vector<std::uint32_t> m_used; ///< by class: how many of its moves were made
    std::vector<std::uint32_t>
        m_fingerprinted; ///< like m_used, but 0 if no remaining move needs the value
    std::vector<SearchFrame> m_frames;
    std::vector<Choice> m_choices;
    VisitedSet m_visited;
    bool m_full = false; ///< true if there is no memory for another configuration
    SearchBudget& m_budget;
};

} // namespace lightcone::analysis::checkers

#pragma once

#include "engine/search/find/systematic/space.h"

#include <optional>
#include <vector>

namespace lightcone::search::find {

/// One way from a state to the next.
struct Move
{
    enum class Kind : std::uint8_t {
        Deliver,
        Wake,
        Lose,
        Duplicate, ///< the message arrives, and a copy stays under way
        Offered,
        ScenarioAct,
        Wait, ///< the site makes no step before it gets another message
        Tick, ///< time passes
    };
    Kind kind = Kind::Tick;
    std::uint8_t slot = 0;
    std::uint32_t index = 0; ///< of the flight, the wake or the act
    bool overtakes = false;
    bool deviates = false;

    /// Whether it concerns only the site at `place`, and the messages to and from it.
    [[nodiscard]] bool isStep() const { return kind <= Kind::Duplicate; }
};

/// All that may happen in a state, in a fixed order.
void listMoves(const StateSpace&, const SearchState&, std::vector<Move>&);

/// Keeps the steps of one site only, and lets that site wait instead. So steps of different sites,
/// which commute, are tried in one order. Each move but the most ordinary one deviates.
void reduceMoves(const StateSpace&, const SearchState&, std::vector<Move>&);

/// Whether the move is a step of an earlier site that was possible before the last step. The other
/// order leads to the same state (Bošnački, Elkind, Genest, Peled 2007: edge lean search).
inline bool commutesWithLast(const SearchState& state, const Move& move, std::uint8_t stepped)
{
    return move.isStep() && move.slot < stepped
        && (move.kind == Move::Kind::Wake || state.flights[move.index].from != stepped);
}

/// The time of the next timer, deadline or scenario act. Nothing if the search ends earlier.
std::optional<Instant> nextInstant(const StateSpace&, const SearchState&);

/// Whether the message is late if time passes now.
bool becomesLate(const SearchState&, const InFlightMessage&);

} // namespace lightcone::search::find

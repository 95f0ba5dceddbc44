#pragma once

#include "engine/search/find/systematic/space.h"

#include <optional>
#include <vector>

namespace lightcone::search::find {

/// A transition from one search state to the next. A "site" is a node or a client.
struct Move
{
    enum class Kind : std::uint8_t {
        Deliver,
        Wake,
        Lose,
        Duplicate, ///< the message arrives, and a copy stays in flight
        Offered,
        ScenarioAct,
        Wait, ///< the site takes no step until it receives another message
        Tick, ///< time passes
    };
    Kind kind = Kind::Tick;
    std::uint8_t slot = 0;
    std::uint32_t index = 0; ///< the index of the in-flight message, the wake-up or the act
    bool overtakes = false;
    bool deviates = false;

    /// Returns true if the move affects only the site in `slot` and its incoming and outgoing
    /// messages.
    [[nodiscard]] bool isStep() const { return kind <= Kind::Duplicate; }
};

/// Lists all moves that are possible in a state, in a fixed order.
void listMoves(const StateSpace&, const SearchState&, std::vector<Move>&);

/// Keeps only the steps of one site, plus the option to let that site wait. Steps of different
/// sites commute, so they are tried in only one order. Every move except the default move counts as
/// a deviation.
void reduceMoves(const StateSpace&, const SearchState&, std::vector<Move>&);

/// Returns true if the move is a step of an earlier site that was already possible before the last
/// step. The other order leads to the same state (Bošnački, Elkind, Genest, Peled 2007: edge lean
/// search).
inline bool commutesWithLast(const SearchState& state, const Move& move, std::uint8_t stepped)
{
    return move.isStep() && move.slot < stepped
        && (move.kind == Move::Kind::Wake || state.flights[move.index].from != stepped);
}

/// Returns the time of the next timer, deadline or scenario act, or nullopt if the search ends
/// earlier.
std::optional<Instant> nextInstant(const StateSpace&, const SearchState&);

/// Returns true if the message becomes late when time advances now.
bool becomesLate(const SearchState&, const InFlightMessage&);

} // namespace lightcone::search::find

#include "engine/search/find/systematic/moves.h"

#include <algorithm>

namespace lightcone::search::find {

namespace {

void listDeliveries(const StateSpace& space, const SearchState& state, std::vector<Move>& moves)
{
    for (std::uint32_t i = 0; i < state.flights.size(); ++i) {
        const auto& flight = state.flights[i];
        const auto life = state.sites[flight.to]->life;
        const bool overtakes = !flight.loose && i > 0 && state.flights[i - 1].to == flight.to
            && state.flights[i - 1].from == flight.from;
        const bool mayFail = flight.from != flight.to;
        if (life == trace::Life::Paused
            || (overtakes && (!mayFail || state.remainingBudget.reordered == 0))) {
            continue;
        }
        if (space.goal.anyNetwork && mayFail) {
            moves.emplace_back() = {Move::Kind::Duplicate, flight.to, i};
            continue;
        }
        moves.emplace_back() = {Move::Kind::Deliver, flight.to, i, overtakes};
        if (mayFail && state.remainingBudget.lost > 0 && !overtakes) {
            moves.emplace_back() = {Move::Kind::Lose, flight.to, i};
        }
        if (mayFail && state.remainingBudget.doubled > 0) {
            moves.emplace_back() = {Move::Kind::Duplicate, flight.to, i, overtakes};
        }
    }
}

void listActs(const StateSpace& space, const SearchState& state, std::vector<Move>& moves)
{
    for (std::uint32_t i = 0; i < space.offered.size(); ++i) {
        const auto& act = space.offered[i];
        if (act.cost != nullptr && state.remainingBudget.*act.cost == 0) {
            continue;
        }
        if (act.cost != &FaultBudget::requests || state.sites[*act.slot]->site.isIdleClient()) {
            moves.emplace_back() = {Move::Kind::Offered,
                                    static_cast<std::uint8_t>(act.slot.value_or(0)), i};
        }
    }
}

bool mayTimePass(const SearchState& state)
{
    std::uint32_t late = 0;
    return std::ranges::none_of(state.flights, [&](const InFlightMessage& flight) {
        return becomesLate(state, flight)
            && (flight.from == flight.to || ++late > state.remainingBudget.late);
    });
}

} // namespace

bool becomesLate(const SearchState& state, const InFlightMessage& flight)
{
    return flight.deadline <= state.now && state.sites[flight.to]->life != trace::Life::Paused;
}

std::optional<Instant> nextInstant(const StateSpace& space, const SearchState& state)
{
    auto next = state.ownActs < space.scenarioActs.size() ? space.scenarioActs[state.ownActs].at
                                                          : Instant::max();
    for (const auto* site : state.sites) {
        for (const auto& wake : site->wakes) {
            next = std::min(next, wake.at);
        }
    }
    for (const auto& flight : state.flights) {
        next = flight.deadline > state.now ? std::min(next, flight.deadline) : next;
    }
    return next <= space.context.end ? std::optional(next) : std::nullopt;
}

void listMoves(const StateSpace& space, const SearchState& state, std::vector<Move>& moves)
{
    moves.clear();
    if (state.ownActs < space.scenarioActs.size()
        && space.scenarioActs[state.ownActs].at <= state.now) {
        moves.emplace_back() = {Move::Kind::ScenarioAct, 0, state.ownActs};
        return;
    }
    for (std::size_t place = 0; place < state.sites.size(); ++place) {
        const auto& wakes = state.sites[place]->wakes;
        for (std::uint32_t i = 0; i < wakes.size(); ++i) {
            if (wakes[i].at <= state.now) {
                moves.emplace_back() = {Move::Kind::Wake, static_cast<std::uint8_t>(place), i};
            }
        }
    }
    const bool timersWait = !moves.empty();
    listDeliveries(space, state, moves);
    if (!timersWait && mayTimePass(state) && nextInstant(space, state)) {
        moves.emplace_back() = {Move::Kind::Tick};
    }
    listActs(space, state, moves);
}

void reduceMoves(const StateSpace& space, const SearchState& state, std::vector<Move>& moves)
{
    std::erase_if(moves, [&](const Move& move) {
        return move.isStep() && (state.waiting >> move.slot & 1) != 0;
    });
    if (moves.empty()) {
        return;
    }
    if (moves.front().isStep()) {
        const auto turn = moves.front().slot;
        const bool othersCan = std::ranges::any_of(
            moves, [&](const Move& move) { return move.isStep() && move.slot != turn; });
        // Keep only the moves of the node whose turn it is. This includes crashes, because another
        // node can equally well crash during its own turn.
        std::erase_if(moves, [&](const Move& move) {
            const bool crashes = move.kind == Move::Kind::Offered
                && space.offered[move.index].cost == &FaultBudget::crashes;
            return (move.isStep() || crashes) && move.slot != turn;
        });
        if (othersCan) {
            moves.emplace_back() = {Move::Kind::Wait, turn};
        }
    }
    for (auto& move : moves) {
        move.deviates = &move != &moves.front() || move.kind == Move::Kind::Offered;
    }
}

} // namespace lightcone::search::find

#pragma once

#include "engine/render/topology/topology.h"
#include "engine/trace/state_source.h"

#include <functional>
#include <string>
#include <vector>

/// A board draws a protocol's own data, such as logs or ballots, the way textbooks do.
namespace lightcone::render {

struct AlgorithmViewState;

/// Where the content of a cell comes from.
struct CellSource
{
    NodeId node{};
    /// Reads the cell's content from the state of `node`. The result may have any form that changes
    /// when the cell does. May be called on another thread, after the board is destroyed.
    std::function<std::string(const describe::Value& state)> read{};
    EventId event{}; ///< the event that wrote the cell, if known; replaces `read`
    std::string tip{}; ///< plain text for a tooltip
    std::uint64_t logIndex = 0; ///< the entry's index if the cell is in the log with Facet::Log
};

struct Board
{
    Drawing drawing;
    std::vector<CellSource> cells{}; ///< indexed by HitTarget::count
    bool showsAges = false; ///< true if the board changes with time, not only with the state
};

/// Returns the boards of a run, the main board first. These are the card's boards whose condition
/// holds. A card that lists no boards gets those that its facets can fill. The comment "# board:
/// KIND" in a scenario puts that kind first.
std::vector<node::BoardCard> boardsOf(const trace::RunInfo&);

/// Draws the board at index `which` of boardsOf(), in the size of the options. The trace may be
/// nullptr.
Board drawBoard(const trace::RunInfo&, const trace::ClusterState&, const trace::Trace*,
                const TopologyOptions&, const TextMeasure&, std::size_t which = 0);

/// Returns the boards that a user can choose: boardsOf(), followed by the Algorithm board. A lesson
/// gets the Algorithm board only where its staging asks for it.
std::vector<node::BoardCard> boardTabsOf(const trace::RunInfo&, const Vocabulary&);

/// Draws one of boardTabsOf() for a user who can click. Equals the overload above if the view state
/// is nullptr.
Board drawBoard(const trace::RunInfo&, const trace::ClusterState&, const trace::Trace*,
                const TopologyOptions&, const TextMeasure&, std::size_t which, AlgorithmViewState*);

/// Returns the event at or before `cursor` that gave a cell its content; none if that event is
/// unknown. Computes a few dozen states.
EventId findWritingEvent(const CellSource&, const trace::StateSource&, EventId cursor);

/// The settings that a card can give one kind of board. Each list is separated by spaces.
struct BoardSchema
{
    std::string_view kind;
    std::string_view paths; ///< settings whose values are paths, conditions or events
    std::string_view literals; ///< settings whose values are plain words
    std::string_view views{}; ///< other drawings of the same data, which a lesson can ask for
    std::string_view parts{}; ///< what a lesson can show or hide, in the board or its views
};

std::vector<BoardSchema> boardSchemas();

} // namespace lightcone::render

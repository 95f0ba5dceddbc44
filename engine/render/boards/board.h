#pragma once

#include "engine/render/topology/topology.h"
#include "engine/trace/state_source.h"

#include <functional>
#include <string>
#include <vector>

/// A board draws a protocol's own data, as its books do.
namespace lightcone::render {

struct AlgorithmViewState;

/// Where the content of a cell comes from.
struct CellSource
{
    NodeId node{};
    /// Reads the content from that node's state, in any form that changes when the cell does. It
    /// may be called on another thread, after the board is gone.
    std::function<std::string(const describe::Value& state)> read{};
    EventId event{}; ///< instead of `read`, if the board knows the event that wrote the cell
    std::string tip{}; ///< plain text for a tooltip
};

struct Board
{
    Drawing drawing;
    std::vector<CellSource> cells{}; ///< by Subject::count
    bool showsAges = false; ///< it changes with the instant, not only with the state
};

/// The boards of a run, the main one first. They are those of the card whose condition holds; a
/// card without any gets those that its facets can fill. A scenario's comment "# board: KIND" puts
/// that kind first.
std::vector<node::BoardCard> boardsOf(const trace::RunInfo&);

/// Draws one of boardsOf() in the size of the options. The trace may be nullptr.
Board drawBoard(const trace::RunInfo&, const trace::ClusterState&, const trace::Trace*,
                const TopologyOptions&, const TextMeasure&, std::size_t which = 0);

/// The boards among which a reader chooses: boardsOf(), and last the algorithm. A lesson's stage
/// has that only where it asks for it.
std::vector<node::BoardCard> boardTabsOf(const trace::RunInfo&, const Vocabulary&);

/// Draws one of tabsOf() for a reader who can click. Without a view, it is the function above.
Board drawBoard(const trace::RunInfo&, const trace::ClusterState&, const trace::Trace*,
                const TopologyOptions&, const TextMeasure&, std::size_t which, AlgorithmViewState*);

/// The event at or before `cursor` that gave a cell its content; none if that is unknown. It asks
/// for a few dozen states.
EventId findWritingEvent(const CellSource&, const trace::StateSource&, EventId cursor);

/// What a card can give a board, as words between blanks.
struct BoardSchema
{
    std::string_view kind;
    std::string_view paths; ///< their values are paths, conditions or events
    std::string_view literals; ///< their values are plain words
    std::string_view views{}; ///< other drawings of the same data, which a lesson can ask for
    std::string_view parts{}; ///< what a lesson can show or leave out, in the board or its views
};

std::vector<BoardSchema> boardSchemas();

} // namespace lightcone::render

#pragma once

#include "engine/render/boards/board.h"
#include "engine/render/boards/focused_request.h"
#include "engine/render/causes/perspective.h"
#include "engine/render/drawing/fitting.h"
#include "engine/render/drawing/meaning.h"
#include "engine/render/drawing/staging.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::render {

/// The appearance of a cell. Colour alone never carries the meaning.
struct CellStyle
{
    enum class Variant : std::uint8_t {
        Solid, ///< settled: committed, decided, done
        Dashed, ///< not settled yet
        Empty, ///< nothing is here
        Unknown, ///< the run's source does not report the content
    };
    Variant variant = Variant::Empty;
    std::string text{};
    ColorRole color = ColorRole::Calm;
    std::string number{}; ///< in bold before the text, such as a term
    bool struck = false;
    bool highlighted = false;
};

/// The max distance between two rows in a lesson. Elsewhere the rows spread further.
constexpr double maxRowPitch = 44;

/// The geometry of a table with one row for each node, to the right of the nodes' names.
struct NodeRows
{
    std::vector<const trace::NodeState*> nodes; ///< as many as fit
    double left = 0;
    double right = 0;
    double top = 0;
    double pitch = 0;
    double height = 0; ///< the height of a cell

    [[nodiscard]] double y(std::size_t row) const { return top + pitch * static_cast<double>(row); }
    [[nodiscard]] double bottom() const { return y(nodes.size()) - (pitch - height); }
};

/// The input of a board, and the drawing that the board fills. Sizes are in units in which fonts
/// have their normal size. The body is at least 310 by 130, and usually 420 by 250 or more.
///
/// A "meaning" is a setting of the board, such as "log" or "committed". The protocol's card maps
/// each meaning to a path or a condition.
class BoardContext
{
public:
    BoardContext(const trace::RunInfo&, const trace::ClusterState&, const trace::Trace*,
                 const TopologyOptions&, const TextMeasure&, const node::BoardCard&);

    const trace::RunInfo& about;
    const trace::ClusterState& state;
    const trace::Trace* trace; ///< may be nullptr; read it only up to state.event
    const TopologyOptions& options;
    const TextMeasure& measure;
    const Vocabulary& vocabulary;
    const node::BoardCard& card;
    const Staging& staging;

    AlgorithmViewState* algorithm = nullptr; ///< nullptr in a picture that takes no clicks
    Drawing drawing{};
    std::vector<CellSource> cells{};
    bool showsAges = false;
    Rect body{}; ///< below the title, above the line of captions
    double titleEnd = 0;

    /// Returns the path or condition that the card gives for a meaning; empty if it gives none.
    [[nodiscard]] std::string_view path(std::string_view meaning) const;

    /// Like path(meaning), but falls back to the name of the state's field with that facet.
    [[nodiscard]] std::string_view path(std::string_view meaning, describe::Facet) const;

    /// Returns the node's value at path(), or nullptr if the value is unknown.
    [[nodiscard]] const describe::Value* field(const trace::NodeState&, std::string_view meaning,
                                               describe::Facet = describe::Facet::None) const;

    /// Returns the members that satisfy the card's condition for this meaning, except for spares
    /// that were never started.
    [[nodiscard]] std::vector<const trace::NodeState*> members(std::string_view meaning) const;

    /// Removes the nodes that a lesson hides. Hidden nodes still count in conclusions such as "3 of
    /// 5".
    [[nodiscard]] std::vector<const trace::NodeState*>
        visibleNodes(std::vector<const trace::NodeState*>) const;

    /// Returns the node's original name, which parameters use, even if a lesson has renamed the
    /// node.
    [[nodiscard]] std::string ownNameOf(NodeId) const;

    /// Returns true unless a lesson hides the field that has this meaning.
    [[nodiscard]] bool showsField(std::string_view meaning,
                                  describe::Facet = describe::Facet::None) const;

    /// Shrinks the body to this height around its middle, if the stage has no timeline.
    void centreBody(double height);

    /// Returns all nodes if there are at most `room`. Otherwise selects at most `maximum`, in their
    /// order: the selected node, the leader, the nodes that differ, and a few of the equal nodes.
    /// `more` returns what else this board shows of a node, so that those differences count too.
    [[nodiscard]] std::vector<const trace::NodeState*>
    selectNodesToFit(std::vector<const trace::NodeState*>, std::size_t room, std::size_t maximum,
                     const std::function<std::string(const trace::NodeState&)>& more = {}) const;

    /// Returns true if a lesson stages the board, or has texts that may refer to it. Otherwise the
    /// board shows less, and keeps each node in its place whatever happens in the run.
    [[nodiscard]] bool isInLesson() const { return m_isInLesson; }

    /// Returns true while a lesson's question is open. The board then shows facts, but no
    /// predictions or conclusions.
    [[nodiscard]] bool isQuestionOpen() const { return !options.coveredFields.empty(); }
    [[nodiscard]] bool isHighlighted(NodeId) const;

    /// Calls visit(id, event) from the cursor backwards, until it returns false or has been called
    /// `maximum` times. Skips the events that the options' Perspective does not contain.
    template <class Visit>
    void visitEventsBackwards(std::uint64_t maximum, Visit visit) const
    {
        auto id = trace != nullptr ? std::min(state.event.value, trace->size()) : 0;
        for (; id > 0 && maximum > 0
             && (isOutsidePerspective(EventId(id)) || visit(EventId(id), (*trace)[EventId(id)]));
             --id, --maximum) { }
    }

    /// Draws a text, fitted into the width `room` by fitText().
    void drawText(TextItem, double room, const HitTarget& = {});

    /// Returns a text with the node's role, or with the reason why the node is not running.
    [[nodiscard]] TextItem roleText(const trace::NodeState&) const;

    /// Draws the nodes' names and roles between `top` and `bottom`. Outside lessons, ordinary roles
    /// such as "follower" are left out.
    NodeRows drawNodeRows(std::vector<const trace::NodeState*>, double top, double bottom);

    /// Draws a cell. A cell that keeps its `name` and style glides to its new position. Any other
    /// cell is animated as new.
    void drawCell(const Rect&, const CellStyle&, std::string_view name, CellSource);

    /// Returns a hit target for an item that is not a cell, so that a click on it leads to an
    /// event.
    HitTarget hitTargetOf(CellSource);

    /// Draws a frame around cells that belong together.
    void drawFrame(const Rect& cells, ColorRole);

    /// Draws a short conclusion in the line below the body, as near to x as earlier captions allow.
    /// The caption is left out if no space remains.
    void drawCaption(const std::string& text, ColorRole, double x);

    [[nodiscard]] double captionBaseline() const { return body.y + body.height + 16; }

    /// Draws hints on how to read the board, to the right of the title. Parts that do not fit are
    /// left out.
    void drawLegendText(const std::vector<std::string>& parts);

private:
    [[nodiscard]] bool isOutsidePerspective(EventId id) const
    {
        return options.perspective && !options.perspective->contains(*trace, id);
    }

    bool m_isInLesson;
    std::vector<Rect> m_captions{};
};

// One file for each board.
void drawLogs(BoardContext&);
void drawBallots(BoardContext&);
void drawTransaction(BoardContext&);
void drawSteps(BoardContext&);
void drawKeys(BoardContext&);
void drawReplicas(BoardContext&);
void drawQueues(BoardContext&);
void drawAlgorithm(BoardContext&);
void drawFields(BoardContext&);

} // namespace lightcone::render

#pragma once

#include "engine/render/boards/board.h"
#include "engine/render/boards/focused_request.h"
#include "engine/render/drawing/fitting.h"
#include "engine/render/drawing/meaning.h"
#include "engine/render/drawing/staging.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::render {

/// How a cell looks. Its meaning never rests on colour alone.
struct CellStyle
{
    enum class Variant : std::uint8_t {
        Solid, ///< settled: committed, decided, done
        Dashed, ///< not yet
        Empty, ///< nothing is here
        Unknown, ///< the source does not tell
    };
    Variant variant = Variant::Empty;
    std::string text{};
    ColorRole color = ColorRole::Calm;
    std::string number{}; ///< in bold before the text, such as a term
    bool struck = false;
    bool highlighted = false;
};

/// The most that rows are apart.
constexpr double maxRowPitch = 44;

/// A row for each node, right of their names.
struct NodeRows
{
    std::vector<const trace::NodeState*> nodes; ///< as many as fit
    double left = 0;
    double right = 0;
    double top = 0;
    double pitch = 0;
    double height = 0; ///< of a cell

    [[nodiscard]] double y(std::size_t row) const { return top + pitch * static_cast<double>(row); }
    [[nodiscard]] double bottom() const { return y(nodes.size()) - (pitch - height); }
};

/// What a board reads, and what it draws on. Sizes are in units: type has its normal size, and the
/// body is at least 310 by 130, usually 420 by 250 or more.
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

    /// What the card gives for a meaning; empty if nothing.
    [[nodiscard]] std::string_view path(std::string_view meaning) const;

    /// The same, or else the name of the state's field with that facet.
    [[nodiscard]] std::string_view path(std::string_view meaning, describe::Facet) const;

    /// The node's value at path(); nullptr if it is unknown.
    [[nodiscard]] const describe::Value* field(const trace::NodeState&, std::string_view meaning,
                                               describe::Facet = describe::Facet::None) const;

    /// The members for which the condition holds that the card gives for this meaning, without
    /// spares that were never started.
    [[nodiscard]] std::vector<const trace::NodeState*> members(std::string_view meaning) const;

    /// Without those that a lesson hides. They still count in conclusions, as in "3 of 5".
    [[nodiscard]] std::vector<const trace::NodeState*>
        visibleNodes(std::vector<const trace::NodeState*>) const;

    /// The name by which parameters know the node, whatever a lesson calls it.
    [[nodiscard]] std::string ownNameOf(NodeId) const;

    /// Whether a lesson shows the field that has this meaning.
    [[nodiscard]] bool showsField(std::string_view meaning,
                                  describe::Facet = describe::Facet::None) const;

    /// On a stage without a timeline, shrinks the body to this height around its middle.
    void centreBody(double height);

    /// All nodes if they are at most `room`. Otherwise at most `most` of them, in their order: the
    /// selected one, the leader, those that differ, and a few of the equal ones. `more` tells what
    /// else this board shows of a node.
    [[nodiscard]] std::vector<const trace::NodeState*>
    selectNodesToFit(std::vector<const trace::NodeState*>, std::size_t room, std::size_t maximum,
                     const std::function<std::string(const trace::NodeState&)>& more = {}) const;

    /// Whether a question is open. The board then shows facts, but predicts and concludes nothing.
    [[nodiscard]] bool isQuestionOpen() const { return !options.coveredFields.empty(); }
    [[nodiscard]] bool isHighlighted(NodeId) const;

    /// Calls visit(id, event) from the cursor backwards while it returns true, at most `most`
    /// times.
    template <class Visit>
    void visitEventsBackwards(std::uint64_t maximum, Visit visit) const
    {
        auto id = trace != nullptr ? std::min(state.event.value, trace->size()) : 0;
        for (; id > 0 && maximum > 0 && visit(EventId(id), (*trace)[EventId(id)]);
             --id, --maximum) { }
    }

    /// Adds a text that fit() has made to fit.
    void drawText(TextItem, double room, const HitTarget& = {});

    /// The node's role, or why it does not run.
    [[nodiscard]] TextItem roleText(const trace::NodeState&) const;

    /// Draws the nodes' names and roles between `top` and `bottom`.
    NodeRows drawNodeRows(std::vector<const trace::NodeState*>, double top, double bottom);

    /// Draws a cell. While `name` and the look stay the same, it is the same cell, and it glides
    /// when it moves; otherwise it is animated as a new one.
    void drawCell(const Rect&, const CellStyle&, std::string_view name, CellSource);

    /// The subject of other items on which a click leads to an event.
    HitTarget hitTargetOf(CellSource);

    /// A frame around cells that belong together.
    void drawFrame(const Rect& cells, ColorRole);

    /// A short conclusion in the line below the body, as near to x as earlier ones allow. It is
    /// left out if they leave no room.
    void drawCaption(const std::string& text, ColorRole, double x);

    /// The baseline of the captions.
    [[nodiscard]] double captionBaseline() const { return body.y + body.height + 16; }

    /// How to read the board, right of the title. Parts that do not fit are left out.
    void drawLegendText(const std::vector<std::string>& parts);

private:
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

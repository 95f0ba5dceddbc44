#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/render/drawing/drawing.h"
#include "engine/render/drawing/gauge.h"
#include "engine/render/drawing/highlight.h"
#include "engine/render/drawing/vocabulary.h"
#include "engine/render/topology/replay.h"
#include "engine/trace/state.h"
#include "engine/trace/trace.h"

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::render {

/// How much a node's card shows; small clusters have large cards.
enum class CardSize : std::uint8_t {
    Large, ///< name, epoch, role, timer and a fact
    Medium, ///< the same without the fact
    Small, ///< the name; the border shows the role
};

/// The part of the picture that a user has zoomed to. The sizes are those of the picture.
struct Zoom
{
    static constexpr double maxFactor = 8;

    double factor = 1; ///< from 1, the whole picture, to `most`
    Point centre{0.5, 0.5}; ///< shares of the picture's width and height

    /// Where a point of the whole picture appears, and back.
    [[nodiscard]] Point toViewport(Point whole, double width, double height) const;
    [[nodiscard]] Point toPicture(Point seen, double width, double height) const;

    /// The zoom by another factor at which that visible point stays where it is.
    [[nodiscard]] Zoom zoomedAround(Point seen, double newFactor, double width,
                                    double height) const;
    /// The same factor, with the picture moved by that many pixels.
    [[nodiscard]] Zoom moved(Point by, double width, double height) const;

    friend bool operator==(const Zoom& a, const Zoom& b)
    {
        return a.factor == b.factor && a.centre.x == b.centre.x && a.centre.y == b.centre.y;
    }
};

struct FocusedRequest;

struct TopologyOptions
{
    double width = 800;
    double height = 400;
    std::string title{}; ///< "Raft · 5 nodes · seed 42"
    std::string subtitle{};
    Instant now{}; ///< at or after the state's event; determines the positions of messages
    Duration lostMessageLifetime{}; ///< how long a lost message remains visible; zero: not at all
    NodeId selected{};
    HitTarget hovered{};
    /// Cards that the user has moved: shares of the picture's width and height.
    std::map<NodeId, Point> positions{};
    Highlight highlight{};
    /// The names of state fields that cards hide behind a "?" while a question about them is open.
    std::vector<std::string> coveredFields{};
    /// Real nodes from which nothing is heard. Their states are old, and are drawn so.
    std::vector<NodeId> silentNodes{};

    /// The size of cards and their type, compared with the window's other texts. Zero: as large as
    /// the room allows.
    double scale = 1;
    Zoom zoom{};
    Vocabulary vocabulary{};
    /// Among more members than the room has full cards for, equal ones share a card until the
    /// picture is zoomed.
    bool foldsEqual = true;
    /// What a lesson draws at this instant. What it hides and renames is in `words`.
    std::vector<Gauge> gauges{};
    /// The request that boards show; nullptr: they choose.
    std::shared_ptr<const FocusedRequest> request{};
    std::optional<ReplayMoment> replay{};

    /// The moment whose messages are drawn.
    [[nodiscard]] ReplayMoment momentOfMessages(const trace::ClusterState& state) const
    {
        return replay.value_or(ReplayMoment{state.event, now});
    }
};

/// The positions of all elements, for dragging and for avoiding overlaps.
struct TopologyLayout
{
    CardSize size = CardSize::Large;
    std::map<NodeId, Rect> nodes; ///< members
    std::map<NodeId, Rect> clients;
    Rect sharedClientCard{}; ///< a single card for all clients, if there are too many
    std::uint64_t sharedClientCount = 0;
    double scale = 1; ///< the size of type, including the zoom
    /// For each member that shares a card, the first of them. Only that one is in `nodes`.
    std::map<NodeId, NodeId> folded{};

    [[nodiscard]] const Rect* find(NodeId) const;
};

/// The members' places follow from the plan and the options alone, so they stay while a run plays.
TopologyLayout layOutNodes(const trace::RunInfo&, const trace::ClusterState&,
                           const TopologyOptions&);

/// The cluster at one instant: cards, links and messages under way. The trace has lost messages and
/// what clients asked; it may be nullptr. Exactly the items that move with the instant have keys.
Drawing drawTopology(const trace::RunInfo&, const trace::ClusterState&, const trace::Trace*,
                     const TopologyOptions&, const TextMeasure&);

} // namespace lightcone::render

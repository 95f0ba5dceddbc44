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
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::render {

/// How much a node's card shows; small clusters have large cards.
enum class CardSize : std::uint8_t {
    Large, ///< name, epoch, role and a fact
    Medium, ///< like Large, but without the fact
    Small, ///< the name; a few notable nodes get a badge with their role
};

/// The part of the picture that the user has zoomed to. The functions take the picture's width and
/// height.
struct Zoom
{
    static constexpr double maxFactor = 8;

    double factor = 1; ///< from 1, the whole picture, to maxFactor
    Point centre{0.5, 0.5}; ///< as fractions of the picture's width and height

    /// These convert a point between the whole picture and the zoomed viewport.
    [[nodiscard]] Point toViewport(Point whole, double width, double height) const;
    [[nodiscard]] Point toPicture(Point seen, double width, double height) const;

    /// Returns the zoom with the new factor that keeps the viewport's point `seen` in place.
    [[nodiscard]] Zoom zoomedAround(Point seen, double newFactor, double width,
                                    double height) const;
    /// Returns the zoom with the picture panned by that many pixels.
    [[nodiscard]] Zoom moved(Point by, double width, double height) const;

    friend bool operator==(const Zoom& a, const Zoom& b)
    {
        return a.factor == b.factor && a.centre.x == b.centre.x && a.centre.y == b.centre.y;
    }
};

/// A choice of manual stepping that the picture marks: a message in flight, or an armed timer.
struct ChoiceMark
{
    std::size_t index = 0; ///< in the list of choices
    std::size_t number = 0; ///< the digit that takes the choice; 0 if there is none
    EventId message{}; ///< none for a timer
    NodeId node{}; ///< the timer's node
    std::string timer{};
    bool isSelected = false;
    friend bool operator==(const ChoiceMark&, const ChoiceMark&) = default;
};

struct FocusedRequest;
struct Perspective;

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
    /// The positions of cards that the user has moved, as fractions of the picture's width and
    /// height.
    std::map<NodeId, Point> positions{};
    Highlight highlight{};
    /// The names of state fields that cards hide behind a "?" while a question about them is open.
    std::vector<std::string> coveredFields{};
    /// Real nodes that do not respond. Their states are out of date, and are drawn as such.
    std::vector<NodeId> silentNodes{};

    /// The size of cards and their fonts, relative to the window's other texts. Zero: as large as
    /// fits.
    double scale = 1;
    Zoom zoom{};
    Vocabulary vocabulary{};
    /// If true, equal members share a card when there is no space for even small cards, until the
    /// user zooms in.
    bool foldsEqual = true;
    /// The gauges that a lesson draws at this instant. What the lesson hides and renames is in
    /// `vocabulary`.
    std::vector<Gauge> gauges{};
    /// The request that boards show. If nullptr, each board chooses a request itself.
    std::shared_ptr<const FocusedRequest> request{};
    std::optional<ReplayMoment> replay{};
    /// Set if the drawn state is a Perspective's, so that boards read only the observer's past.
    std::shared_ptr<const Perspective> perspective{};
    /// If true, a run with few clients draws only the clients that have sent a request.
    bool hidesUnusedClients = false;
    /// If false, as in a free run, only a hovered or highlighted message has a label, and a legend
    /// names the kinds of messages.
    bool labelsMessages = true;
    std::vector<ChoiceMark> choices{};
    /// If positive, messages are too fast to follow. The links then show the traffic of this last
    /// span of time.
    Duration trafficSpan{};
    /// The members that get a button to restart or start them.
    std::vector<NodeId> startableNodes{};
    /// The height in pixels that stays free at the top, for the host's toolbar.
    double toolbarHeight = 0;
    std::string hint{}; ///< tells the user what to do next; moves nothing

    /// Returns the moment whose messages are drawn.
    [[nodiscard]] ReplayMoment momentOfMessages(const trace::ClusterState& state) const
    {
        return replay.value_or(ReplayMoment{state.event, now});
    }
};

/// The area beside a disc or a compact client, which holds the node's texts.
struct NodeCaption
{
    enum class Side : std::uint8_t { Above, Below, Left, Right };
    Rect rect{};
    Side side = Side::Below;
    friend bool operator==(const NodeCaption&, const NodeCaption&) = default;
};

/// The positions of all elements, for dragging and for avoiding overlaps.
struct TopologyLayout
{
    CardSize size = CardSize::Large;
    /// If true, members are discs with name and epoch, and their other texts are in `captions`.
    /// Otherwise members are cards, which hold all texts.
    bool hasDiscs = false;
    bool hasColumns = false; ///< true if tiers are columns, and false if they are rows
    /// If true, a client's card has only the name, and its other texts are in `captions`.
    bool hasCompactClients = false;
    std::map<NodeId, Rect> nodes; ///< members
    std::map<NodeId, Rect> clients;
    std::map<NodeId, NodeCaption> captions{};
    Rect sharedClientCard{}; ///< a single card for all clients, if there are too many
    std::uint64_t sharedClientCount = 0;
    /// If the clients are drawn in their regions, maps each client to the first one of its region.
    /// Each region then has a tag instead of sharedClientCard.
    std::map<NodeId, NodeId> clientTags{};
    double scale = 1; ///< the scale of fonts, including the zoom
    /// Maps each member that shares a card to the card's first member. Only the first member is in
    /// `nodes`.
    std::map<NodeId, NodeId> folded{};

    [[nodiscard]] const Rect* find(NodeId) const;
    [[nodiscard]] bool isDisc(NodeId node) const { return hasDiscs && !isClient(node); }
};

/// Lays out the cards. The members' positions depend only on the plan and the options, so they do
/// not move while a run plays.
TopologyLayout layOutNodes(const trace::RunInfo&, const trace::ClusterState&,
                           const TopologyOptions&);

/// Draws the cluster at one instant: cards, links and messages in flight. The trace supplies lost
/// messages and the clients' requests, and may be nullptr. Exactly the items that move with time
/// have keys.
Drawing drawTopology(const trace::RunInfo&, const trace::ClusterState&, const trace::Trace*,
                     const TopologyOptions&, const TextMeasure&);

/// The picture of drawTopology() in two layers, for a host that shows one state at many instants.
/// All arguments except the options must outlive the object.
class TopologyPicture
{
public:
    TopologyPicture(const trace::RunInfo&, const trace::ClusterState&, const trace::Trace*,
                    const TopologyOptions&, const TextMeasure&);
    ~TopologyPicture();

    /// Returns the lower layer, which does not depend on the time.
    [[nodiscard]] const Drawing& background() const { return m_background; }

    /// Draws the upper layer: timers, messages and their legend. `messagesAt` differs from `now`
    /// only in a replay.
    [[nodiscard]] Drawing foregroundAt(Instant now, Instant messagesAt);

    /// Returns the same as layOutNodes().
    [[nodiscard]] TopologyLayout layout() const;

private:
    struct Parts;
    std::unique_ptr<Parts> m_parts;
    Drawing m_background;
};

} // namespace lightcone::render

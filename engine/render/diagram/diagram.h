#pragma once

#include "engine/core/time.h"
#include "engine/render/drawing/drawing.h"

#include <optional>
#include <string>
#include <vector>

/// The content of a message diagram, before layout: steps on lanes, arrows between the steps, and
/// rounds above the lanes. All texts are translated. A diagram does not refer to its trace, so it
/// can be laid out again on any thread.
namespace lightcone::render {

/// A piece of a step's label.
struct StepText
{
    enum class Kind : std::uint8_t {
        Label, ///< loses its last clauses if it is too wide
        Quote, ///< a line of a log or a user's value; cut with … if it is too wide
        Stamp, ///< the reading of a clock
    };
    std::string text{};
    HitTarget hitTarget{};
    Kind kind = Kind::Label;
    std::string messageType{}; ///< replaces a message's label of which no clause fits
    bool isStruck = false;
};

/// How much room a step and its arriving arrow take.
enum class StepDensity : std::uint8_t { Full, Routine, Background };

/// How strongly a step, an arrow or a round is painted.
enum class Prominence : std::uint8_t {
    Normal,
    Faint, ///< a reply after the decision, or anything after the cursor
    Dimmed, ///< outside the causal cone or the filter
};

/// A step or a fault. It is a box if it has a text or an icon, and otherwise a dot.
struct DiagramStep
{
    EventId event{};
    Instant at{};
    std::optional<std::size_t> lane{}; ///< nullopt for a fault of the network, or a violation
    HitTarget hitTarget{};
    std::vector<StepText> texts{};
    std::optional<IconKind> icon{};
    ColorRole color = ColorRole::Muted;
    Dash outline = Dash::Solid; ///< dashed for a log entry that is not committed
    StepDensity density = StepDensity::Full;
    Prominence prominence = Prominence::Normal;
    bool isTimer = false;
    bool hasLostWrite = false; ///< true if the node crashed before the step's write was durable
    bool isInvisible = false; ///< true if the step only reserves the room of its texts
    /// For a fault of one link: the lanes of the link's ends.
    std::optional<std::pair<std::size_t, std::size_t>> link{};
};

enum class ArrowEnd : std::uint8_t {
    Arrives,
    Lost,
    LostAtReceiver, ///< the receiver was down
    InFlight,
    Unknown, ///< a log or a recording does not say whether the message arrived
};

struct DiagramArrow
{
    HitTarget hitTarget{}; ///< `event` is the Send, and `last` the Deliver or Drop
    std::size_t fromLane = 0;
    std::size_t toLane = 0;
    std::optional<std::size_t> source{}; ///< a step; nullopt if the diagram begins after the Send
    std::optional<std::size_t> target{}; ///< a step; nullopt unless the arrival is in the diagram
    ArrowEnd end = ArrowEnd::InFlight;
    Stroke stroke{};
    Prominence prominence = Prominence::Normal;
    std::vector<std::size_t> rounds{}; ///< the rounds that the message serves
    bool isExpanded = false; ///< true if a message in flight is drawn in full, and not as a stub
    bool hasHalo = false; ///< true if a lesson's text is about the message
    bool hasGuessedCause = false;
};

struct DiagramRound
{
    std::optional<std::size_t> step{}; ///< nullopt if the diagram begins after the round
    EventId begin{};
    EventId end{}; ///< where the bracket ends; none while the round is open
    bool isMarked = false; ///< true if `end` is final, because marks report the round's outcome
    std::string title{};
    std::string result{};
    std::string shortResult{}; ///< used if `result` does not fit; may be empty
    ColorRole color = ColorRole::Calm;
    ColorRole resultColor = ColorRole::Muted;
    Prominence prominence = Prominence::Normal;
    HitTarget hitTarget{};
};

/// A shaded interval, such as idle time or a timed wait, or a few folded messages.
struct DiagramInterval
{
    EventId after{}; ///< the interval begins after the steps up to this event
    EventId last{}; ///< and ends after the steps up to this event
    std::string duration{};
    std::uint64_t foldedMessages = 0;
    bool isShaded = true; ///< false if only the folded messages are counted, which takes no room
    Fill fill{ColorRole::Faint, 0.13};
    ColorRole textColor = ColorRole::Muted;
    HitTarget hitTarget{};
};

/// A possible next event of manual stepping.
struct DiagramChoice
{
    std::size_t lane = 0;
    std::string label{};
    std::string shortLabel{}; ///< used if `label` does not fit
    /// A message's number, or else its sender; used if not even the short labels of a lane fit.
    std::string numberLabel{};
    std::optional<IconKind> icon{}; ///< replaces the label
    std::optional<std::size_t> arrow{};
    ColorRole color = ColorRole::Calm;
    bool isFaint = false;
    bool isSelected = false;
    HitTarget hitTarget{};
};

/// Each list is in the order of its events.
struct MessageDiagram
{
    std::vector<DiagramStep> steps{};
    std::vector<DiagramArrow> arrows{};
    std::vector<DiagramRound> rounds{};
    std::vector<DiagramInterval> intervals{};
    std::vector<DiagramChoice> choices{};
    std::string oneFoldedRound = "+{} round";
    std::string foldedRounds = "+{} rounds";
};

} // namespace lightcone::render

#pragma once

#include "engine/analysis/checkers/verdict.h"
#include "engine/analysis/requests/imported_path.h"
#include "engine/core/error.h"
#include "engine/core/progress.h"
#include "engine/explain/episodes/logged_episode.h"
#include "engine/node/card.h"
#include "engine/node/effects.h"
#include "engine/real/logs/input/input.h"
#include "engine/real/logs/input/stamp.h"
#include "engine/real/logs/run/raft_facts.h"
#include "engine/real/logs/run/run.h"

#include <cstdint>
#include <initializer_list>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>

namespace lightcone::real::logs {

/// Refers to an event in a RunBuilder. Events are numbered from 1, in the order in which they were
/// added.
using EventRef = Id<struct MarkTag, std::uint32_t>;

struct LineLocation
{
    std::uint32_t input = 0; ///< the index among the builder's inputs
    std::uint32_t line = 0; ///< from 1
};

/// The data that every imported event has. The builder copies the texts.
struct EventLine
{
    NodeId node{}; ///< none for an event of the whole cluster
    LineLocation location{};
    /// If missing, the event follows the previous event of its lane.
    std::optional<Timestamp> stamp{};
    std::string_view text{};
    std::string_view topic{};
};

using Scalar = std::variant<bool, std::int64_t, std::uint64_t, double, std::string_view, NodeId>;

struct Field
{
    std::string_view name;
    Scalar value;
};

/// The body of a message, request or reply, from RunBuilder::content(). Many events may share one
/// body.
using ContentId = Id<struct ContentTag, std::uint32_t>;

/// One end of a message: its send or its receipt.
struct MessageEnd
{
    /// The node at the other end; optional for a receipt with a key, and for the matching send.
    NodeId peer;
    ContentId content;

    /// Sends and receipts with the same nodes and key are paired in FIFO order. A send without a
    /// peer is paired with every node that receives its key.
    std::string_view key{};

    /// True if the message's arrow is a guess, even if both ends have a log line.
    bool inferred = false;

    /// Applies to a send without a receipt: if true, an inferred receipt is drawn; otherwise the
    /// message never arrives. A receipt without a send always gets an inferred send.
    bool arrives = false;

    trace::Channel channel = trace::Channel::Message;
    RequestId request{};

    /// True if many messages have this key and some are lost. A receipt is then paired with the
    /// newest send before it, not with the first send. If no line receives the key, the send is
    /// treated as if `arrives` were set.
    bool lossy = false;
};

/// An entry of a vector clock.
struct ClockEntry
{
    NodeId node;
    std::uint64_t count = 0;
};

/// Which of Raft's rules are checked.
enum class RaftRuleSet : std::uint8_t { All, OneLeader, None };

struct RaftOptions
{
    RaftRuleSet rules = RaftRuleSet::All;
    bool summarises = true;
    bool mayBeSeveralClusters = false; ///< if true, two leaders in one term are only suspect
    std::string epoch = "term"; ///< the name of the state's term field
    bool restartsNodes = false; ///< true if a test restarts nodes, even if no line shows it
    /// True if nodes of the previous run may still write under the same names; no violation is then
    /// reported.
    bool mayHaveOldNodes = false;

    /// A verdict on "one leader per term" from lines that yield no RaftFacts. Its event holds the
    /// number of an EventRef. The verdict is used where the facts give no evidence. Unless it
    /// holds, it also replaces a verdict of the facts that holds.
    std::optional<analysis::checkers::Verdict> onLeaders{};
    /// The number of lines with unknown wording; any of them could come from a leader.
    std::size_t unreadLines = 0;
    /// True if the importer knows the phrases in which this program states its reasons.
    bool hasClues = true;
};

/// Collects the events that an importer reads, and builds a run from them. Lanes may be filled in
/// any order. The events of one lane keep the order in which they were added; timestamps only order
/// events of different lanes.
///
/// Once a limit is exceeded, all calls do nothing and finish() returns the error.
class RunBuilder
{
public:
    /// `format` is a title such as "a ShiViz log". The inputs must outlive the builder.
    RunBuilder(std::string format, std::span<const InputFile>);
    RunBuilder(RunBuilder&&) noexcept;
    RunBuilder& operator=(RunBuilder&&) noexcept;
    ~RunBuilder();

    /// Returns the run's card. The builder fills in id, title, state, message, request and reply if
    /// the importer leaves them empty.
    [[nodiscard]] node::Card& card();

    /// Returns the report, in which the importer sets the run's name and adds remarks. The builder
    /// fills in the rest.
    [[nodiscard]] trace::ImportReport& report();

    /// Declares that all lanes use the same clock, or have no timestamps and are written in the
    /// true order. No lane is then shifted as a whole.
    void setOneClock();

    /// Records that the lane's timestamps were shifted by this much from another time zone.
    void setZoneShift(NodeId, Duration);

    /// Declares that several files have added events to the same lanes. Each file keeps its order,
    /// and the files are merged by time.
    void mergeFilesByTime();

    // Lanes. A lane is created when its name is first used. Members are shown sorted by name.
    NodeId node(std::string_view name);
    NodeId client(std::string_view name);
    void rename(NodeId, std::string name); ///< node() still finds the lane by its first name
    [[nodiscard]] const std::string& nameOf(NodeId) const;

    ContentId content(std::string_view name, std::span<const Field> = {});
    ContentId content(std::string_view name, std::initializer_list<Field> fields)
    {
        return content(name, std::span(fields.begin(), fields.size()));
    }
    /// For example describe::toValue(kv::Put {…}).
    ContentId content(const describe::Value& record);

    // Events. If one line adds several events to a lane, the first is the cause of the others.
    EventRef addNote(const EventLine&);
    EventRef send(const EventLine&, const MessageEnd&);
    EventRef receive(const EventLine&, const MessageEnd&);
    void pair(EventRef send, EventRef receipt); ///< pairs the ends directly, without a key

    /// Adds a request on the lane of a client or a node. `server` may be none.
    EventRef request(const EventLine&, NodeId server, ContentId);
    EventRef reply(const EventLine&, EventRef request, node::Answer, ContentId = {});
    [[nodiscard]] RequestId requestOf(EventRef request) const;

    /// Adds an event of any other kind: Start, Crash, Restart, Pause, Resume, Act, Gap, Clock …
    EventRef addEvent(const EventLine&, trace::Kind, NodeId peer = {}, std::uint8_t detail = 0);

    /// Adds a cut of the link from `from` to `to`. The event keeps its position on the lane of the
    /// EventLine's node.
    EventRef cut(const EventLine&, NodeId from, NodeId to,
                 trace::Direction = trace::Direction::Both);
    EventRef heal(const EventLine&, NodeId from, NodeId to,
                  trace::Direction = trace::Direction::Both);

    /// Orders `effect` after `cause`, which may be on another lane. Draws no arrow.
    void addCause(EventRef cause, EventRef effect);

    /// Sets the vector clock of a note. The clocks determine the order of each lane, and the
    /// messages.
    void setVectorClock(EventRef, std::span<const ClockEntry>);

    /// Appends a line of a stack trace to the event's text.
    void appendText(EventRef, std::string_view text);

    /// Sets the reason why a received message was refused or ignored.
    void setReason(EventRef, node::Reason);

    /// Sets the path that shows where the time of a request went. The path's events hold the
    /// numbers of EventRefs.
    void setPath(EventRef request, analysis::requests::ImportedPath);

    /// Sets a state field of the event's node, from that event on. A field whose values have
    /// different types becomes a text field.
    void setField(EventRef, std::string_view field, Scalar,
                  describe::Facet = describe::Facet::None);

    /// Sets the Raft fields of the node's state, and stores the facts for checking Raft's rules.
    void addRaftFacts(EventRef, RaftFacts);

    /// Returns the options that control how the facts are used. Change them before finish().
    [[nodiscard]] RaftOptions& raftOptions();
    [[nodiscard]] bool hasClues() const; ///< according to raftOptions()

    // Verdicts. A verdict is placed directly after the given event, or at the end of the run for
    // EventRef {}.
    std::uint16_t addRule(node::InvariantCard); ///< returns the rule's index on the card
    void addViolation(EventRef, std::uint16_t rule, std::string_view how);
    void addNotChecked(EventRef, std::uint16_t rule, std::string_view why);

    /// Calls addViolation() or addNotChecked(), unless the verdict holds.
    void addVerdict(EventRef, std::uint16_t rule, const analysis::checkers::Verdict&);

    /// Adds a Note or Say event that has no log line of its own. A Note is placed on the lane of
    /// the given event.
    void addRemark(EventRef, std::string_view text, trace::Kind = trace::Kind::Note);

    /// Adds a Say event that holds the episode. The episode's evidence holds the numbers of
    /// EventRefs.
    void addSummary(EventRef, explain::episodes::LoggedEpisode);

    /// Call countParsed() or addUnparsed() for each non-empty line.
    void countParsed(std::uint64_t lines = 1);
    void addUnparsed(LineLocation, std::string_view text);

    [[nodiscard]] std::size_t size() const; ///< the number of events so far
    [[nodiscard]] bool failed() const; ///< true if a limit was exceeded

    /// Returns the list of episodes that the importer has found by itself. finish() quotes the log
    /// line of each episode.
    std::vector<std::pair<EventRef, explain::episodes::LoggedEpisode>>& knownEpisodes();

    /// Pairs the messages, orders the events, checks and summarises the facts, and writes the
    /// trace. The builder cannot be used afterwards.
    Result<ImportedRun> finish(const Progress& = {});

    // The rest is for checkRaftRules() and summariseLog(), while finish() runs.
    struct EventFacts
    {
        EventRef event;
        RaftFacts facts;
    };
    struct EventInfo
    {
        NodeId node;
        trace::Kind kind;
        LineLocation location;
        /// The timestamp on the run's clock; without a timestamp, the time of the event's position
        /// in the trace.
        Duration at;
        Duration resolution; ///< zero without a timestamp
        std::uint32_t rank; ///< the event's position in the trace
        std::string_view text; ///< valid until the next call that adds something
    };

    /// Returns all facts in trace order, which preserves the line order of each node. Each Start
    /// and Restart event is included, with `restarted` set.
    [[nodiscard]] std::span<const EventFacts> facts() const;
    [[nodiscard]] EventInfo eventInfo(EventRef) const;
    /// Returns the first and last event of the node's lane; none if the lane is empty.
    [[nodiscard]] std::pair<EventRef, EventRef> endsOf(NodeId) const;
    /// Returns the node's last line before position `rank`; none if that line is far back.
    [[nodiscard]] EventRef lineBefore(NodeId, std::uint32_t rank) const;

    /// Formats the event's timestamp with no more precision than the log has: "2026-03-01
    /// 14:05:09.250". Returns an empty string if the event has no timestamp.
    [[nodiscard]] std::string timeOf(EventRef, bool withDate) const;
    [[nodiscard]] const std::string& fileOf(LineLocation) const;
    [[nodiscard]] bool hasTimes() const;

private:
    std::unique_ptr<struct RunDraft> m_draft;
};

/// Checks Raft's rules on RunBuilder::facts(), and adds the rules and their verdicts to the
/// builder. Every importer and mapping is checked through this function.
void checkRaftRules(RunBuilder&);

/// Finds elections, their reasons, and the stops of members in RunBuilder::facts(). Adds them with
/// RunBuilder::addSummary().
void summariseLog(RunBuilder&);

} // namespace lightcone::real::logs

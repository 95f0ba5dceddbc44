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

/// An event that was added to a builder; numbered from 1 in the order of adding.
using EventRef = Id<struct MarkTag, std::uint32_t>;

struct LineLocation
{
    std::uint32_t input = 0; ///< the index among the builder's inputs
    std::uint32_t line = 0; ///< from 1
};

/// What all events have. The builder copies the texts.
struct EventLine
{
    NodeId node{}; ///< none for what happens to the whole cluster
    LineLocation location{};
    std::optional<Timestamp>
        stamp{}; ///< without one, the event follows the one before it on its lane
    std::string_view text{};
    std::string_view topic{};
};

using Scalar = std::variant<bool, std::int64_t, std::uint64_t, double, std::string_view, NodeId>;

struct Field
{
    std::string_view name;
    Scalar value;
};

/// The body of a message, request or reply, from RunBuilder::content(). It can be used many times.
using ContentId = Id<struct ContentTag, std::uint32_t>;

/// One end of a message.
struct MessageEnd
{
    NodeId peer; ///< the other end. A receipt with a key may leave it out, and so may its send
    ContentId content;

    /// Sends and receipts with the same nodes and key are paired, first in, first out. A send
    /// without a peer reaches all that receive its key.
    std::string_view key{};

    /// The arrow is a guess even if both ends have a line.
    bool inferred = false;

    /// For a send without a receipt: an inferred one is drawn. Otherwise it never arrives. A
    /// receipt without a send always gets an inferred one.
    bool arrives = false;

    trace::Channel channel = trace::Channel::Message;
    RequestId request{};

    /// Many messages have this key, and some are lost. So a receipt is not paired with the first
    /// send, but with the newest one before it. If no line receives the key, the send `arrives`.
    bool lossy = false;
};

/// An entry of a vector clock.
struct ClockEntry
{
    NodeId node;
    std::uint64_t count = 0;
};

/// Which of Raft's rules are judged.
enum class RaftRuleSet : std::uint8_t { All, OneLeader, None };

struct RaftOptions
{
    RaftRuleSet rules = RaftRuleSet::All;
    bool summarises = true;
    bool mayBeSeveralClusters = false; ///< so two leaders of a term are only suspect
    std::string epoch = "term"; ///< the name of that field of the state
    bool restartsNodes = false; ///< a test does, whether or not lines show it
    bool mayHaveOldNodes = false; ///< of the run before, under the same names; so nobody is accused

    /// On one leader a term, by lines that give no facts; its event is a mark. It counts where the
    /// facts say nothing. Unless it holds, it also counts where they hold.
    std::optional<analysis::checkers::Verdict> onLeaders{};
    std::size_t unreadLines = 0; ///< of unknown wording, so any of them could be a leader's
    bool hasClues = true; ///< the reader knows the words with which this program gives reasons
};

/// Collects what an importer reads, in any order of lanes, and makes a run of it. The events of
/// one lane keep the order in which they were added; times only order the lanes among each other.
///
/// Past a limit all calls do nothing, and finish() gives the error.
class RunBuilder
{
public:
    /// format: "a ShiViz log". The inputs must outlive the builder.
    RunBuilder(std::string format, std::span<const InputFile>);
    RunBuilder(RunBuilder&&) noexcept;
    RunBuilder& operator=(RunBuilder&&) noexcept;
    ~RunBuilder();

    /// The builder fills in id, title, state, message, request and reply where they stay empty.
    [[nodiscard]] node::Card& card();

    /// For the run's name, and remarks. The builder fills in the rest.
    [[nodiscard]] trace::ImportReport& report();

    /// All lanes read the same clock, or have no times and are written in the true order. Then no
    /// lane is shifted as a whole.
    void setOneClock();

    /// The stamps of this lane have been moved by that much, from another time zone.
    void setZoneShift(NodeId, Duration);

    /// Several files have added to the same lanes. Each file keeps its order, and times merge them.
    void mergeFilesByTime();

    // Lanes. Each is made when its name is first used. Members are shown in the order of names.
    NodeId node(std::string_view name);
    NodeId client(std::string_view name);
    void rename(NodeId, std::string name); ///< node() still finds it by the first name
    [[nodiscard]] const std::string& nameOf(NodeId) const;

    ContentId content(std::string_view name, std::span<const Field> = {});
    ContentId content(std::string_view name, std::initializer_list<Field> fields)
    {
        return content(name, std::span(fields.begin(), fields.size()));
    }
    ContentId content(const describe::Value& record); ///< describe::toValue(kv::Put {…})

    // Events. Those of one line and lane are caused by the first of them.
    EventRef addNote(const EventLine&);
    EventRef send(const EventLine&, const MessageEnd&);
    EventRef receive(const EventLine&, const MessageEnd&);
    void pair(EventRef send, EventRef receipt); ///< in place of a key

    /// On a client's lane, or a node's. `server` may be none.
    EventRef request(const EventLine&, NodeId server, ContentId);
    EventRef reply(const EventLine&, EventRef request, node::Answer, ContentId = {});
    [[nodiscard]] RequestId requestOf(EventRef request) const;

    /// Any other kind: Start, Crash, Restart, Pause, Resume, Act, Gap, Clock …
    EventRef addEvent(const EventLine&, trace::Kind, NodeId peer = {}, std::uint8_t detail = 0);

    /// The link from `from` to `to`. The event keeps its place on the lane of `line.node`.
    EventRef cut(const EventLine&, NodeId from, NodeId to,
                 trace::Direction = trace::Direction::Both);
    EventRef heal(const EventLine&, NodeId from, NodeId to,
                  trace::Direction = trace::Direction::Both);

    /// Puts the effect after the cause, which may be on another lane. It draws no arrow.
    void addCause(EventRef cause, EventRef effect);

    /// The vector clock of a note. The clocks order each lane, and give the messages.
    void setVectorClock(EventRef, std::span<const ClockEntry>);

    /// Adds a line of a stack trace to the event's text.
    void appendText(EventRef, std::string_view text);

    /// Says why a receipt was refused or ignored.
    void setReason(EventRef, node::Reason);

    /// Says where the time of a request went. The path's events are the numbers of marks.
    void setPath(EventRef request, analysis::requests::ImportedPath);

    /// A field of the state of the event's node, from that event on. A field with values of
    /// several types becomes a text.
    void setField(EventRef, std::string_view field, Scalar,
                  describe::Facet = describe::Facet::None);

    /// Sets Raft's fields of the state, and keeps the facts for Raft's rules.
    void addRaftFacts(EventRef, RaftFacts);

    /// How the facts are used; change it before finish().
    [[nodiscard]] RaftOptions& raftOptions();
    [[nodiscard]] bool hasClues() const; ///< by those options

    // Verdicts. They stand directly after the event; with Mark {}, at the run's end.
    std::uint16_t addRule(node::InvariantCard); ///< its index on the card
    void addViolation(EventRef, std::uint16_t rule, std::string_view how);
    void addNotChecked(EventRef, std::uint16_t rule, std::string_view why);

    /// One of those two, unless the verdict holds.
    void addVerdict(EventRef, std::uint16_t rule, const analysis::checkers::Verdict&);

    /// A Note or a Say that no line has. A Note stands on the event's lane.
    void addRemark(EventRef, std::string_view text, trace::Kind = trace::Kind::Note);

    /// A Say that holds the episode. Its evidence has the numbers of marks.
    void addSummary(EventRef, explain::episodes::LoggedEpisode);

    /// Call one of these for each line that is not empty.
    void countParsed(std::uint64_t lines = 1);
    void addUnparsed(LineLocation, std::string_view text);

    [[nodiscard]] std::size_t size() const; ///< the events so far
    [[nodiscard]] bool failed() const; ///< a limit was passed

    /// Episodes that a reader has found itself. finish() quotes the line of each.
    std::vector<std::pair<EventRef, explain::episodes::LoggedEpisode>>& knownEpisodes();

    /// Pairs the messages, orders the events, judges and summarises the facts, and writes the
    /// trace. The builder is used up.
    Result<ImportedRun> finish(const Progress& = {});

    // For checkRaftRules() and summariseLog(), while finish() runs.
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
        Duration at; ///< its stamp on the run's clock; without one, that of its place in the trace
        Duration resolution; ///< zero without a stamp
        std::uint32_t rank; ///< its place in the trace
        std::string_view text; ///< valid until the next call that adds something
    };

    /// All facts in the order of the trace, which keeps each node's own order of lines. Each
    /// Start and Restart is among them as `restarted`.
    [[nodiscard]] std::span<const EventFacts> facts() const;
    [[nodiscard]] EventInfo eventInfo(EventRef) const;
    [[nodiscard]] std::pair<EventRef, EventRef>
        endsOf(NodeId) const; ///< of its lane; none without lines
    [[nodiscard]] EventRef lineBefore(NodeId, std::uint32_t rank) const; ///< none if it is far back

    /// Its stamp, no more exact than it is written: "2026-03-01 14:05:09.250". Empty without one.
    [[nodiscard]] std::string timeOf(EventRef, bool withDate) const;
    [[nodiscard]] const std::string& fileOf(LineLocation) const;
    [[nodiscard]] bool hasTimes() const;

private:
    std::unique_ptr<struct RunDraft> m_draft;
};

/// The one way from every importer and mapping to Raft's rules. It reads facts(), and calls rule()
/// and record().
void checkRaftRules(RunBuilder&);

/// Finds elections with their reasons, and the ends of members, in facts(). It calls summarise().
void summariseLog(RunBuilder&);

} // namespace lightcone::real::logs

#pragma once

#include "engine/real/logs/run/builder.h"

#include <deque>
#include <functional>
#include <map>
#include <unordered_map>
#include <vector>

/// The internals of RunBuilder, and the steps of RunBuilder::finish().
namespace lightcone::real::logs {

/// Assigns numbers to strings in the order of their first use, from 0.
class NameTable
{
public:
    NameTable() = default;
    NameTable(const NameTable&) = delete;
    NameTable& operator=(const NameTable&) = delete;
    ~NameTable() = default;

    std::uint32_t add(std::string_view);
    [[nodiscard]] std::size_t size() const { return m_names.size(); }
    [[nodiscard]] const std::string& operator[](std::size_t number) const
    {
        return m_names[number];
    }

private:
    std::deque<std::string> m_names;
    std::unordered_map<std::string_view, std::uint32_t> m_numbers;
};

/// Stores copies of strings at stable addresses.
class TextStore
{
public:
    std::string_view keep(std::string_view);

    /// Returns the concatenation of both strings. If `kept` was stored last, it grows in place.
    std::string_view join(std::string_view kept, std::string_view more);

private:
    std::deque<std::string> m_blocks;
};

/// An event that has no EventId yet.
struct DraftEvent
{
    std::string_view text{};
    /// The line's timestamp; after normaliseTimestamps(), relative to the start of the run.
    Duration stamp{};
    Duration at{}; ///< the corrected time
    LineLocation location{};
    NodeId node{};
    NodeId peer{};
    NodeId lane{}; ///< differs from `node` for a cut
    EventRef cause{};
    EventRef previous{}; ///< on the same lane
    EventRef next{};
    ContentId content{};
    std::uint32_t topic = 0;
    std::uint32_t resolution = 0; ///< nanoseconds; 0 if the event has no timestamp
    RequestId request{};
    trace::Kind kind = trace::Kind::Note;
    std::uint8_t detail = 0;
    std::uint16_t tag = 0;
    Timestamp::Origin since = Timestamp::Origin::Anything;
    std::optional<std::int8_t> zone{}; ///< as in Timestamp
    std::int8_t moved = 0; ///< the shift to the time zone of the surrounding lines, in QuarterHours
    bool inferred = false;
    bool arrives = false; ///< true for a send that needs an inferred receipt
    bool received = false; ///< true for a send that has a receipt
};

/// The name and fields of one type of message, request or reply.
struct ContentKind
{
    describe::ShapePtr bare; ///< without the field `logged`
    describe::ShapePtr logged;
    describe::ShapePtr inferred;
};

struct EncodedBody
{
    std::uint32_t kind = 0;
    std::string_view bytes{};
};

/// The data behind the payloads of a run. The payloads share ownership of the store.
struct PayloadStore
{
    std::deque<DraftEvent> entries;
    std::vector<ContentKind> kinds;
    std::vector<EncodedBody> bodies;
    std::vector<std::string> files;
    NameTable topics;
    TextStore texts;
    bool hasTimes = false;
};

struct DraftLane
{
    std::string name{};
    EventRef first{};
    EventRef last{};
    std::uint32_t requests = 0;
    Duration shift{};
    Duration zone{}; ///< the correction for a time zone, which is added to `shift`
};

/// A send or receipt that has not been paired yet.
struct UnpairedEnd
{
    EventRef event;
    std::uint32_t key = 0;
    bool lossy = false;
};

struct FieldSetting
{
    EventRef event;
    std::uint32_t field = 0;
    Scalar value;
};

struct VectorClock
{
    EventRef event;
    /// An index into RunDraft::ticks, where the clock's entries are sorted by node.
    std::size_t begin = 0;
    std::size_t end = 0;
};

struct RunDraft
{
    std::shared_ptr<PayloadStore> archive = std::make_shared<PayloadStore>();
    node::Card card{};
    trace::ImportReport report{};
    std::optional<Error> error{};
    bool oneClock = false;
    bool mergesFiles = false;
    RaftOptions raft{};

    NameTable memberNames;
    NameTable clientNames;
    std::vector<DraftLane> members = std::vector<DraftLane>(1); ///< lane 0 is for the whole cluster
    std::vector<DraftLane> clients{};

    NameTable kindKeys;
    NameTable messageKeys;
    std::vector<UnpairedEnd> unpairedEnds{};
    /// Pairs of effect and cause, in addition to DraftEvent::cause.
    std::vector<std::pair<EventRef, EventRef>> waits{};
    std::vector<VectorClock> clocks{};
    std::vector<ClockEntry> ticks{};
    std::map<EventRef, node::Reason> reasons{};
    /// Each path with its request.
    std::vector<std::pair<EventRef, analysis::requests::ImportedPath>> paths{};

    NameTable fieldNames;
    std::vector<describe::Facet> facets{};
    std::vector<FieldSetting> settings{};
    std::vector<RunBuilder::EventFacts> facts{};

    /// Verdicts and remarks, keyed by the event that they follow. They belong to no lane.
    std::multimap<EventRef, EventRef> trailingEvents{};

    std::map<EventRef, explain::episodes::LoggedEpisode> summaries{}; ///< keyed by their Say event
    std::vector<std::pair<EventRef, explain::episodes::LoggedEpisode>> knownEpisodes{};

    Duration beginning{}; ///< the timestamp that corresponds to time 0 of the run
    /// The origin of the most complete timestamp.
    Timestamp::Origin since = Timestamp::Origin::Anything;

    std::vector<EventRef> order{};
    std::vector<std::uint32_t> ranks{}; ///< for each EventRef, its index in `order`

    DraftEvent& operator[](EventRef eventRef) const { return archive->entries[eventRef.value - 1]; }
    [[nodiscard]] std::uint32_t size() const
    {
        return static_cast<std::uint32_t>(archive->entries.size());
    }

    /// Lanes are numbered with the members first, then the clients.
    [[nodiscard]] std::size_t laneCount() const { return members.size() + clients.size(); }
    [[nodiscard]] std::size_t laneNumber(NodeId id) const
    {
        return isClient(id) ? members.size() + (id.value - firstClient - 1) : id.value;
    }
    DraftLane& lane(std::size_t number)
    {
        return number < members.size() ? members[number] : clients[number - members.size()];
    }
    DraftLane& lane(NodeId id) { return lane(laneNumber(id)); }

    /// Stores the event without linking it into a lane. Returns EventRef {} once a limit is
    /// exceeded.
    EventRef add(const DraftEvent&);

    /// Links the event into its lane after `after`, or at the start of the lane for EventRef {}.
    void link(EventRef, EventRef after);

    ContentId content(std::string_view name, std::span<const Field>);
    void setField(EventRef, std::string_view field, Scalar, describe::Facet);
    void failOnLimit(std::size_t limit, std::string_view what);
};

/// Sorts each lane by the node's own entry in the vector clocks, and adds the messages that the
/// clocks imply.
void applyVectorClocks(RunDraft&);

/// Converts all timestamps to one time axis. Events without a timestamp get the time of their
/// neighbours.
void normaliseTimestamps(RunDraft&);

/// Repairs timestamps that do not fit the surrounding lines, so that those lines are not moved.
void repairOutlierTimestamps(RunDraft&);

/// Uses Raft terms to order events that timestamps cannot order. Without timestamps, adds to
/// RunDraft::waits. With timestamps, returns a tie-breaker for each EventRef: among events of the
/// same time, the lowest comes first. The result is empty if all tie-breakers are zero.
std::vector<std::uint32_t> orderByTerms(RunDraft&);

/// Counts the lines that have a time and a node, and the lines that yielded facts.
void countLines(RunDraft&);

/// Makes each send the cause of its receipts. A send or receipt that is left without a peer becomes
/// a note.
void pairMessages(RunDraft&);

/// Fills `order`, `ranks` and each event's `at`, adds the inferred sends and receipts, and reports
/// the time corrections. Returns false if the import was cancelled.
bool orderEvents(RunDraft&, const Progress&);

/// Sets the Raft fields of the states from the facts, which must be in trace order.
void setRaftFields(RunDraft&);

Result<ImportedRun> writeRun(RunDraft&, const Progress&);

/// Returns the file and line of an event that writeRun() has created, like trace::logSourceOf() but
/// faster. Summaries have no file and line.
std::pair<std::string_view, std::uint32_t> fileAndLineOf(const trace::Event&);

/// Returns the shape of a payload that has the record's fields and a trace::Logged.
describe::ShapePtr withLogged(const describe::Shape& record, bool inferred);

} // namespace lightcone::real::logs

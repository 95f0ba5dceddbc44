#pragma once

#include "engine/real/logs/run/builder.h"

#include <deque>
#include <functional>
#include <map>
#include <unordered_map>
#include <vector>

/// The inside of Builder, and the steps of RunBuilder::finish().
namespace lightcone::real::logs {

/// Numbers texts in the order of their first use, from 0.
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

/// Keeps copies of texts at addresses that stay.
class TextStore
{
public:
    std::string_view keep(std::string_view);

    /// Both texts as one. A text that was kept last grows in place.
    std::string_view join(std::string_view kept, std::string_view more);

private:
    std::deque<std::string> m_blocks;
};

/// An event before it has its number.
struct DraftEvent
{
    std::string_view text{};
    Duration stamp{}; ///< what its line says; after normaliseTimestamps() from the run's beginning
    Duration at{}; ///< corrected
    LineLocation location{};
    NodeId node{};
    NodeId peer{};
    NodeId lane{}; ///< differs from `node` for a cut
    EventRef cause{};
    EventRef previous{}; ///< on its lane
    EventRef next{};
    ContentId content{};
    std::uint32_t topic = 0;
    std::uint32_t resolution = 0; ///< nanoseconds; 0: it has no stamp
    RequestId request{};
    trace::Kind kind = trace::Kind::Note;
    std::uint8_t detail = 0;
    std::uint16_t tag = 0;
    Timestamp::Origin since = Timestamp::Origin::Anything;
    std::optional<std::int8_t> zone{}; ///< as in Stamp
    std::int8_t moved = 0; ///< Quarters, to the time zone of the lines around it
    bool inferred = false;
    bool arrives = false; ///< a send that needs an inferred receipt
    bool received = false; ///< a send that has a receipt
};

/// The name and the fields of messages, requests or replies.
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

/// What the payloads of a run read. They share it, and it lives as long as they do.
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
    Duration zone{}; ///< the part of the shift that is a time zone's
};

/// The end of a message that is still to be paired.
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
    std::size_t begin = 0; ///< in Draft::ticks, where its entries are ordered by node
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
    std::vector<DraftLane> members = std::vector<DraftLane>(1); ///< the first is the cluster's
    std::vector<DraftLane> clients{};

    NameTable kindKeys;
    NameTable messageKeys;
    std::vector<UnpairedEnd> unpairedEnds{};
    std::vector<std::pair<EventRef, EventRef>> waits{}; ///< effect and cause, beside Entry::cause
    std::vector<VectorClock> clocks{};
    std::vector<ClockEntry> ticks{};
    std::map<EventRef, node::Reason> reasons{};
    std::vector<std::pair<EventRef, analysis::requests::ImportedPath>>
        paths{}; ///< with their requests

    NameTable fieldNames;
    std::vector<describe::Facet> facets{};
    std::vector<FieldSetting> settings{};
    std::vector<RunBuilder::EventFacts> facts{};

    /// Verdicts and remarks, by the event that they follow. They are on no lane.
    std::multimap<EventRef, EventRef> trailingEvents{};

    std::map<EventRef, explain::episodes::LoggedEpisode> summaries{}; ///< by their Say
    std::vector<std::pair<EventRef, explain::episodes::LoggedEpisode>> knownEpisodes{};

    Duration beginning{}; ///< the stamp that the run's time 0 would have
    Timestamp::Origin since = Timestamp::Origin::Anything; ///< of the fullest stamp

    std::vector<EventRef> order{};
    std::vector<std::uint32_t> ranks{}; ///< by mark: its index in `order`

    DraftEvent& operator[](EventRef eventRef) const { return archive->entries[eventRef.value - 1]; }
    [[nodiscard]] std::uint32_t size() const
    {
        return static_cast<std::uint32_t>(archive->entries.size());
    }

    /// Members first, then clients.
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

    /// Adds the entry to no lane. None past the limit.
    EventRef add(const DraftEvent&);

    /// Puts it on its lane after that event; after Mark {}, at the beginning.
    void link(EventRef, EventRef after);

    ContentId content(std::string_view name, std::span<const Field>);
    void setField(EventRef, std::string_view field, Scalar, describe::Facet);
    void failOnLimit(std::size_t limit, std::string_view what);
};

/// Puts each lane into the order of its own count, and adds the messages that the clocks imply.
void applyVectorClocks(RunDraft&);

/// Brings all stamps to one axis, and gives events without one the time of their neighbours.
void normaliseTimestamps(RunDraft&);

/// Keeps stamps that do not fit the lines around them from moving those.
void repairOutlierTimestamps(RunDraft&);

/// Lets terms order what stamps cannot. Without stamps it adds `waits`. With them it returns, by
/// mark, what decides between events of one time: the lowest comes first. Empty if all are zero.
std::vector<std::uint32_t> orderByTerms(RunDraft&);

/// Counts the lines that have a time and a node, and those that gave facts.
void countLines(RunDraft&);

/// Gives receipts their sends as causes. An end that has no peer in the end becomes a note.
void pairMessages(RunDraft&);

/// Fills `order`, `ranks` and each `at`, adds the inferred ends of messages, and reports the
/// corrections. False if it was cancelled.
bool orderEvents(RunDraft&, const Progress&);

/// Sets the fields of Raft's state from the facts, which must be in the order of the trace.
void setRaftFields(RunDraft&);

Result<ImportedRun> writeRun(RunDraft&, const Progress&);

/// As trace::logSourceOf(), but fast, for an event that writeRun() has made. Summaries have none.
std::pair<std::string_view, std::uint32_t> fileAndLineOf(const trace::Event&);

/// The shape of the payloads with these fields and a trace::Logged.
describe::ShapePtr withLogged(const describe::Shape& record, bool inferred);

} // namespace lightcone::real::logs

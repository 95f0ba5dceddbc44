#include "engine/trace/formats/file_states.h"

#include "engine/trace/field_finder.h"
#include "engine/trace/formats/event_block.h"
#include "engine/trace/formats/node_part.h"
#include "engine/trace/formats/patch.h"
#include "engine/trace/formats/state_block.h"
#include "engine/trace/formats/value_skipper.h"

#include <algorithm>
#include <iterator>
#include <map>

namespace lightcone::trace::formats {

namespace {

struct PartHead
{
    NodeState node;
    describe::ShapePtr shape;
    std::size_t stateBegin = 0;
};

std::optional<PartHead> headOfPart(const PatchedBytes& part, Bytes& scratch, Instant now,
                                   const Trace& trace,
                                   const std::vector<describe::ShapePtr>& shapes)
{
    DecodedNode read;
    const auto end = decodeFrom(part, 0, scratch, [&](ByteReader& reader) {
        read = decodeNode(reader, now, trace, shapes);
    });
    if (!end) {
        return std::nullopt;
    }
    const auto begin = read.shape ? *end - read.state.size() : part.size();
    return PartHead{std::move(read.node), std::move(read.shape), begin};
}

} // namespace

/// A position in the run that moves forward event by event.
class FileStates::Cursor
{
public:
    struct NodePart
    {
        NodeId node;
        PatchedBytes bytes; ///< empty if the file's states are lost
        Life life = Life::NotStarted; ///< used only if `bytes` is empty
        ValueSkipper skipper{};
    };

    /// If `segment` is nullptr, the cursor starts at the beginning of the run, and derives what it
    /// can from the events alone.
    Cursor(const Trace& trace, const Segment* segment)
        : m_trace(&trace)
        , m_segment(segment)
    {
        if (segment == nullptr) {
            for (const auto& member : trace.about().members) {
                parts.push_back({member.id, {}});
            }
            return;
        }
        reached = EventId(segment->first.value - 1);
        openNextBlock();
        readKeyframe();
        readNext();
    }
    Cursor(const Cursor&) = delete;
    Cursor& operator=(const Cursor&) = delete;

    [[nodiscard]] const Segment* segment() const { return m_segment; }

    /// Moves to event `to`. Calls changed(event, target, message) after each change, where `target`
    /// is a ChangeTarget value.
    template <class Changed>
    void advance(EventId to, Changed changed)
    {
        while (m_hasNext && m_next <= to) {
            pass(m_next);
            applyNext(changed);
            readNext();
        }
        pass(to);
    }

    EventId reached{};
    std::vector<NodePart> parts;
    PatchedBytes links;
    PatchedBytes rules;
    InFlightTracker inFlight;

private:
    void pass(EventId to)
    {
        if (to <= reached) {
            return;
        }
        forEach(*m_trace, EventId(reached.value + 1), to, [this](EventId id, const Event& event) {
            inFlight.observe(id, event);
            if (m_segment == nullptr) {
                live(event);
            }
        });
        reached = to;
    }

    void live(const Event& event)
    {
        const auto part = std::find_if(parts.begin(), parts.end(), [&](const NodePart& each) {
            return each.node == event.node;
        });
        if (part == parts.end()) {
            return;
        }
        switch (event.kind) {
        case Kind::Start:
        case Kind::Restart:
        case Kind::Resume:
            part->life = Life::Up;
            break;
        case Kind::Pause:
            part->life = Life::Paused;
            break;
        case Kind::Crash:
            part->life = Life::Crashed;
            break;
        default:
            break;
        }
    }

    /// Returns the event `distance` events before `from`. Fails the reader if the distance is
    /// invalid.
    EventId earlier(std::uint64_t distance, EventId from)
    {
        if (distance >= from.value) {
            m_reader.fail();
            return {};
        }
        return EventId(from.value - distance);
    }

    Instant due(EventId message)
    {
        const auto after = static_cast<std::uint64_t>(m_reader.zigzag());
        const auto sent = message ? (*m_trace)[message].at : Instant{};
        return Instant(Duration(static_cast<std::int64_t>(
            static_cast<std::uint64_t>(sent.time_since_epoch().count()) + after)));
    }

    void readKeyframe()
    {
        const auto first = m_segment->first;
        for (auto count = m_reader.count(3); count > 0 && m_reader.ok(); --count) {
            const auto node = nodeFromCode(m_reader);
            if (const auto step = m_reader.varint(); step != 0) {
                inFlight.steps[node] = earlier(step, first);
            }
            parts.push_back({node, PatchedBytes(m_reader.text())});
        }
        links = PatchedBytes(m_reader.text());
        rules = PatchedBytes(m_reader.text());
        for (auto count = m_reader.count(2); count > 0 && m_reader.ok(); --count) {
            const auto distance = m_reader.varint();
            const auto message = earlier(distance, first);
            if (distance == 0) {
                m_reader.fail();
            }
            const auto flags = m_reader.byte();
            FlightStatus note;
            note.held = (flags & 1) != 0;
            if ((flags & 2) != 0 && m_reader.ok()) {
                note.due = due(message);
            }
            if (m_reader.ok()) {
                inFlight.flights[message] = note;
            }
        }
    }

    void openNextBlock()
    {
        const auto& block = m_segment->blocks[m_blocks++];
        Bytes().swap(m_raw);
        m_written = 0;
        auto raw = unpack(block);
        m_raw = raw ? std::move(*raw) : Bytes();
        m_reader = ByteReader(m_raw);
        if (!raw || block.header.first <= m_next || block.header.first > m_segment->last) {
            m_reader.fail();
        }
        m_next = EventId(block.header.first.value - 1);
    }

    void readNext()
    {
        while (m_reader.ok() && m_reader.atEnd() && m_blocks < m_segment->blocks.size()) {
            openNextBlock();
        }
        m_hasNext = m_reader.ok() && !m_reader.atEnd();
        if (!m_hasNext) {
            return;
        }
        const auto after = m_reader.varint();
        m_hasNext = m_reader.ok() && after <= m_segment->last.value - m_next.value;
        if (m_hasNext) {
            m_next = EventId(m_next.value + after);
        }
    }

    template <class Changed>
    void applyNext(Changed changed)
    {
        const auto what = m_reader.varint();
        EventId message;
        switch (static_cast<ChangeTarget>(std::min<std::uint64_t>(what, 4))) {
        case ChangeTarget::Links:
            patch(links);
            break;
        case ChangeTarget::Rules:
            patch(rules);
            break;
        case ChangeTarget::Flight: {
            message = earlier(m_reader.varint(), m_next);
            FlightStatus note;
            note.held = m_reader.byte() != 0;
            note.due = due(message);
            const auto found = inFlight.flights.find(message);
            if (m_reader.ok() && found != inFlight.flights.end()) {
                found->second = note;
            }
            break;
        }
        case ChangeTarget::NewNode: {
            const auto node = nodeFromCode(m_reader);
            parts.push_back({node, PatchedBytes(m_reader.text())});
            break;
        }
        default:
            if (what - 4 < parts.size()) {
                patch(parts[static_cast<std::size_t>(what - 4)].bytes);
            } else {
                m_reader.fail();
            }
        }
        if (m_reader.ok()) {
            changed(m_next, what, message);
        }
    }

    void patch(PatchedBytes& known)
    {
        const auto written = known.apply(m_reader);
        // Limit the bytes that patches write, so that a damaged file cannot take too long. A writer
        // ends the first block far below this limit. In later blocks, patches of nodes are not
        // counted, because writers rely on ropes to keep those cheap.
        m_written += m_blocks == 1 || &known == &links || &known == &rules ? written : 0;
        if (m_written > 4 * StateEncoder::maxWrittenBytes(m_raw.size())) {
            m_reader.fail();
        }
    }

    const Trace* m_trace;
    const Segment* m_segment;
    std::size_t m_blocks = 0; ///< the number of blocks opened so far
    Bytes m_raw;
    ByteReader m_reader{{}};
    EventId m_next{};
    bool m_hasNext = false;
    std::uint64_t m_written = 0;
};

/// Decodes the members' states at a cursor on demand, and again only after they change.
class FileStates::LazyFields final : public MemberFields
{
public:
    explicit LazyFields(const FileStates& states)
        : m_states(states)
    {
    }

    void follow(EventId id)
    {
        id = std::min(id, EventId(m_states.m_trace->size()));
        const auto* segment = m_states.segmentAt(id);
        m_changed.clear();
        if (!m_cursor || m_cursor->segment() != segment) {
            m_cursor = std::make_unique<Cursor>(*m_states.m_trace, segment);
            m_known.clear();
        }
        const auto isPart = [&](std::uint64_t what) {
            return what >= static_cast<std::uint64_t>(ChangeTarget::FirstNode);
        };
        m_cursor->advance(id, [&](EventId, std::uint64_t what, EventId) {
            if (isPart(what)) {
                auto& part =
                    m_cursor->parts[what - static_cast<std::uint64_t>(ChangeTarget::FirstNode)];
                part.skipper.applyPatch(part.bytes.pieces());
                m_known.erase(part.node);
            }
        });
        for (const auto& part : m_cursor->parts) {
            if (!isClient(part.node) && !m_known.contains(part.node)) {
                m_changed.push_back(part.node);
                m_known[part.node] = stateOf(part, id);
            }
        }
    }

    [[nodiscard]] std::span<const NodeId> changed() const override { return m_changed; }

    [[nodiscard]] describe::Value field(NodeId member, std::string_view name) const override
    {
        const auto known = m_known.find(member);
        if (known == m_known.end() || !known->second.shape) {
            return {};
        }
        const auto& shape = known->second.shape;
        auto& part = m_cursor->parts[known->second.part];
        const auto& bytes = part.bytes;
        auto& begins = known->second.begins;
        const auto index =
            shape->kind == describe::ShapeKind::Record ? shape->fieldIndex(name) : std::nullopt;
        if (!index && shape->kind == describe::ShapeKind::Record && !shape->contents()) {
            return {};
        }
        if (!index) {
            const auto whole = describe::decodeValue(shape, bytes.read(m_scratch, begins.front()));
            const auto* value = whole ? whole->find(name) : nullptr;
            return value != nullptr ? *value : describe::Value();
        }
        while (begins.size() <= *index) {
            const auto& before = *shape->fields[begins.size() - 1].shape;
            begins.push_back(
                part.skipper.endOf(before, bytes, begins.back()).value_or(bytes.size()));
        }
        describe::Value value;
        const auto end = decodeFrom(bytes, begins[*index], m_scratch, [&](ByteReader& reader) {
            value = describe::decodeValue(shape->fields[*index].shape, reader);
        });
        return end ? std::move(value) : describe::Value();
    }

private:
    /// Locates a member's encoded state. Only the requested fields are decoded, because a state can
    /// contain a long log.
    struct EncodedState
    {
        describe::ShapePtr shape{}; ///< nullptr unless the member is up
        std::size_t part = 0; ///< an index into the cursor's parts
        mutable std::vector<std::size_t> begins{0}; ///< the offsets of the fields located so far
    };

    [[nodiscard]] EncodedState stateOf(const Cursor::NodePart& part, EventId id) const
    {
        const auto head = headOfPart(part.bytes, m_scratch, m_states.instantOf(id),
                                     *m_states.m_trace, *m_states.m_shapes);
        if (!head || (head->node.life != Life::Up && head->node.life != Life::Paused)) {
            return {};
        }
        return {head->shape,
                static_cast<std::size_t>(&part - m_cursor->parts.data()),
                {head->stateBegin}};
    }

    const FileStates& m_states;
    std::unique_ptr<Cursor> m_cursor;
    std::vector<NodeId> m_changed;
    std::map<NodeId, EncodedState> m_known;
    mutable Bytes m_scratch;
};

FileStates::FileStates(FileBytes file, TracePtr trace,
                       std::shared_ptr<const std::vector<describe::ShapePtr>> shapes,
                       std::vector<Segment> segments)
    : m_file(std::move(file))
    , m_trace(std::move(trace))
    , m_shapes(std::move(shapes))
    , m_segments(std::move(segments))
{
}

FileStates::~FileStates() = default;

const FileStates::Segment* FileStates::segmentAt(EventId id) const
{
    // The state before the first event is stored in the block of the first event.
    const auto requested = std::max(id, EventId(1));
    const auto after = std::upper_bound(
        m_segments.begin(), m_segments.end(), requested,
        [](EventId event, const Segment& segment) { return event < segment.first; });
    return after != m_segments.begin() && requested <= std::prev(after)->last ? &*std::prev(after)
                                                                              : nullptr;
}

FileStates::Cursor& FileStates::cursorAt(EventId id) const
{
    const auto* segment = segmentAt(id);
    if (!m_cursor || m_cursor->segment() != segment || id < m_cursor->reached) {
        m_cursor = std::make_unique<Cursor>(*m_trace, segment);
    }
    m_cursor->advance(id, [](EventId, std::uint64_t, EventId) { });
    return *m_cursor;
}

Instant FileStates::instantOf(EventId id) const
{
    return id ? (*m_trace)[id].at : Instant{};
}

Instant FileStates::dueOf(EventId message) const
{
    if (!m_index) {
        m_index = std::make_unique<EventIndex>(m_trace);
        m_index->readEvents();
    }
    const auto end = m_index->endOf(message);
    return end ? (*m_trace)[end].at : Instant::max();
}

ClusterState FileStates::at(EventId id) const
{
    const std::lock_guard lock(m_mutex);
    id = std::min(id, EventId(m_trace->size()));
    return clusterStateAt(cursorAt(id), id);
}

ClusterState FileStates::clusterStateAt(const Cursor& cursor, EventId id) const
{
    ClusterState state;
    state.event = id;
    state.now = instantOf(id);
    Bytes scratch;
    for (const auto& part : cursor.parts) {
        NodeState node;
        node.life = part.life;
        if (part.bytes.size() > 0) {
            ByteReader reader(part.bytes.read(scratch));
            auto read = decodeNode(reader, state.now, *m_trace, *m_shapes);
            node = std::move(read.node);
            if (reader.ok() && read.shape) {
                auto value = describe::decodeValue(read.shape, read.state);
                node.state = value ? std::move(*value) : describe::Value{};
            }
        }
        node.id = part.node;
        const auto step = cursor.inFlight.steps.find(part.node);
        node.lastStep = step != cursor.inFlight.steps.end() ? step->second : EventId{};
        state.nodes.push_back(std::move(node));
    }
    for (const auto& [message, note] : cursor.inFlight.flights) {
        const auto& event = (*m_trace)[message];
        InFlightMessage flight;
        flight.message = message;
        flight.from = event.node;
        flight.to = event.peer;
        const auto last = static_cast<std::uint8_t>(Channel::Reply);
        flight.channel = static_cast<Channel>(std::min(event.detail, last));
        flight.payload = event.payload;
        flight.request = event.request;
        flight.sent = event.at;
        flight.due = note.due ? *note.due : dueOf(message);
        flight.held = note.held;
        state.flights.push_back(std::move(flight));
    }
    std::sort(state.flights.begin(), state.flights.end(),
              [](const InFlightMessage& a, const InFlightMessage& b) {
                  return std::pair(a.due, a.message) < std::pair(b.due, b.message);
              });
    ByteReader links(cursor.links.read(scratch));
    state.links = decodeLinks(links);
    ByteReader rules(cursor.rules.read(scratch));
    state.rules = decodeRules(rules);
    return state;
}

void FileStates::visitFields(std::span<const EventId> events,
                             const std::function<bool(EventId, const MemberFields&)>& see) const
{
    LazyFields fields(*this);
    for (const auto event : events) {
        fields.follow(event);
        if (!see(event, fields)) {
            return;
        }
    }
}

/// Forwards the changes that a cursor reads to a recorder.
class FileStates::ChangeForwarder
{
public:
    ChangeForwarder(const FileStates& states, Cursor& cursor, StateRecorder& recorder)
        : m_states(states)
        , m_cursor(cursor)
        , m_recorder(recorder)
        , m_readsStates(dynamic_cast<StateEncoder*>(&recorder) == nullptr)
        , m_chooser(cursor.segment()->blocks.size() > 1 ? dynamic_cast<FieldFilter*>(&recorder)
                                                        : nullptr)
    {
    }

    void all(EventId id)
    {
        for (std::size_t place = 0; place < m_cursor.parts.size(); ++place) {
            node(id, place);
        }
        for (const auto& [message, note] : m_cursor.inFlight.flights) {
            flight(id, message);
        }
        change(id, static_cast<std::uint64_t>(ChangeTarget::Links), {});
        change(id, static_cast<std::uint64_t>(ChangeTarget::Rules), {});
    }

    void change(EventId id, std::uint64_t what, EventId message)
    {
        constexpr auto firstNode = static_cast<std::uint64_t>(ChangeTarget::FirstNode);
        if (what == static_cast<std::uint64_t>(ChangeTarget::Links)) {
            ByteReader links(m_cursor.links.view());
            m_recorder.recordLinks(id, decodeLinks(links));
        } else if (what == static_cast<std::uint64_t>(ChangeTarget::Rules)) {
            ByteReader rules(m_cursor.rules.view());
            m_recorder.recordRules(id, decodeRules(rules));
        } else if (what == static_cast<std::uint64_t>(ChangeTarget::Flight)) {
            flight(id, message);
        } else {
            node(id, what < firstNode ? m_cursor.parts.size() - 1 : what - firstNode);
        }
    }

private:
    /// Locates the state that was last reported to the recorder for a node. The part's index is
    /// needed because a damaged file can have two parts for one node.
    struct ReportedState
    {
        std::size_t partIndex = 0;
        std::size_t stateBegin = 0;
    };

    void flight(EventId id, EventId message)
    {
        const auto found = m_cursor.inFlight.flights.find(message);
        if (found != m_cursor.inFlight.flights.end() && found->second.due) {
            m_recorder.recordFlight(id, message, *found->second.due, found->second.held);
        }
    }

    void chosenFields(EventId id, const PartHead& head, Cursor::NodePart& part)
    {
        auto& chosen = m_chosen[head.shape];
        if (!chosen && head.shape && head.shape->kind == describe::ShapeKind::Record) {
            describe::Shape shape{describe::ShapeKind::Record, head.shape->name};
            std::ranges::copy_if(head.shape->fields, std::back_inserter(shape.fields),
                                 [&](const auto& each) { return m_chooser->wants(each); });
            chosen = std::make_shared<const describe::Shape>(std::move(shape));
        }
        Bytes state;
        auto at = head.stateBegin;
        for (std::size_t i = 0, left = chosen ? chosen->fields.size() : 0; left > 0; ++i) {
            const auto& field = head.shape->fields[i];
            const auto end = part.skipper.endOf(*field.shape, part.bytes, at);
            if (!end) {
                break;
            }
            if (m_chooser->wants(field)) {
                state += part.bytes.read(m_scratch, at, *end - at);
                --left;
            }
            at = *end;
        }
        m_recorder.recordNode(id, head.node, chosen, state);
    }

    void node(EventId id, std::size_t place)
    {
        auto& part = m_cursor.parts[place];
        part.skipper.applyPatch(part.bytes.pieces());
        auto head = headOfPart(part.bytes, m_scratch, m_states.instantOf(id), *m_states.m_trace,
                               *m_states.m_shapes);
        if (!head) {
            m_reported.erase(part.node);
            return;
        }
        head->node.id = part.node;
        if (m_chooser != nullptr) {
            chosenFields(id, *head, part);
            return;
        }
        const ReportedState now{place, head->stateBegin};
        const auto [reported, isNew] = m_reported.try_emplace(part.node, now);
        if (isNew || reported->second.partIndex != place) {
            m_recorder.recordNode(id, head->node, head->shape,
                                  part.bytes.read(m_scratch, now.stateBegin));
        } else {
            tailOf(part.bytes, reported->second.stateBegin, now.stateBegin, m_scratch, m_pieces);
            m_recorder.recordPatch(
                id, head->node, head->shape,
                m_readsStates ? part.bytes.view().substr(now.stateBegin) : BytesView(), m_pieces);
        }
        reported->second = now;
    }

    const FileStates& m_states;
    Cursor& m_cursor;
    StateRecorder& m_recorder;
    /// False for a StateEncoder, which needs only the pieces of a patch.
    bool m_readsStates;
    /// Set if the states are large and the recorder wants only some fields.
    const FieldFilter* m_chooser;
    std::map<describe::ShapePtr, describe::ShapePtr> m_chosen;
    Bytes m_scratch;
    std::map<NodeId, ReportedState> m_reported;
    std::vector<describe::Piece> m_pieces;
};

void FileStates::replayChanges(EventId first, EventId last, StateRecorder& recorder) const
{
    // Uses its own cursor, so that other readers keep their position.
    last = std::min(last, EventId(m_trace->size()));
    for (auto number = first.value - 1; number <= last.value;) {
        const auto* segment = segmentAt(EventId(number));
        if (segment == nullptr) {
            ++number; // the file has no states for this event
            continue;
        }
        Cursor cursor(*m_trace, segment);
        cursor.advance(EventId(number), [](EventId, std::uint64_t, EventId) { });
        ChangeForwarder relay(*this, cursor, recorder);
        relay.all(EventId(number));
        const auto end = std::min(last, segment->last);
        cursor.advance(end, [&](EventId id, std::uint64_t what, EventId message) {
            relay.change(id, what, message);
        });
        number = std::max(end.value, number) + 1;
    }
}

} // namespace lightcone::trace::formats

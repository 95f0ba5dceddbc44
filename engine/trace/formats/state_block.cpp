#include "engine/trace/formats/state_block.h"

#include "engine/core/check.h"
#include "engine/trace/formats/event_block.h"
#include "engine/trace/formats/node_part.h"
#include "engine/trace/formats/patch.h"

#include <algorithm>
#include <array>

namespace lightcone::trace::formats {

namespace {

/// If all states together exceed this size, most blocks omit the keyframe and continue the previous
/// block.
constexpr std::size_t maxRepeatedBytes = std::size_t{4} << 20;

} // namespace

void InFlightTracker::observe(EventId id, const Event& event)
{
    switch (event.kind) {
    case Kind::Send:
    case Kind::Duplicate:
        flights.emplace(id, FlightStatus{});
        break;
    case Kind::Deliver:
    case Kind::Drop:
        flights.erase(event.cause);
        break;
    default:
        break;
    }
    if (isStep(event)) {
        steps[event.node] = id;
    }
}

StateEncoder::StateEncoder(const Trace& trace, describe::ShapeTable& shapes)
    : m_trace(&trace)
    , m_shapes(&shapes)
{
    writeKeyframe();
}

std::size_t StateEncoder::stateBytes() const
{
    std::size_t bytes = 0;
    for (const auto& part : m_parts) {
        bytes += part.bytes.size();
    }
    return bytes;
}

void StateEncoder::writeKeyframe()
{
    m_sinceKeyframe = 0;
    m_block.reserve(stateBytes() + stateBytes() / 16);
    Bytes scratch;
    ByteWriter writer(m_block);
    writer.varint(m_parts.size());
    for (const auto& part : m_parts) {
        const auto step = m_inFlight.steps[part.node];
        writer.varint(nodeCode(part.node));
        writer.varint(step ? m_first.value - step.value : 0);
        writer.text(part.bytes.read(scratch));
    }
    writer.text(m_links.view());
    writer.text(m_rules.view());
    writer.varint(m_inFlight.flights.size());
    for (const auto& [message, note] : m_inFlight.flights) {
        writer.varint(m_first.value - message.value);
        writer.byte(static_cast<std::uint8_t>((note.held ? 1 : 0) | (note.due ? 2 : 0)));
        if (note.due) {
            writer.zigzag((*note.due - (*m_trace)[message].at).count());
        }
    }
    // A larger keyframe gets a longer block, so that the cost of keyframes per event stays
    // constant.
    m_length = std::max<std::uint64_t>(defaultBlockEvents, m_block.size() / 8);
}

void StateEncoder::begin(EventId id)
{
    check(id >= m_newest && id.value + 1 >= m_first.value && id.value <= m_trace->size(),
          "states told in the order of events");
    m_hasStates = true;
    while (id.value >= m_first.value + m_length) {
        finishBlock(EventId(m_first.value + m_length - 1));
    }
    const bool isFull = (!m_continues && m_written > maxWrittenBytes(m_block.size()))
        || (m_block.size() > maxRepeatedBytes && stateBytes() > maxRepeatedBytes);
    if (isFull && id > m_newest && id > m_first) {
        finishBlock(EventId(id.value - 1));
    }
}

void StateEncoder::finishBlock(EventId last)
{
    // A block whose patched buffers add up to more than this is written as LargeStates.
    constexpr auto maxPatched = std::uint64_t{128} << 20;
    const auto kind = m_continues ? BlockKind::MoreStates
        : m_patched > maxPatched  ? BlockKind::LargeStates
                                  : BlockKind::States;
    m_sinceKeyframe += m_block.size();
    m_ready.push_back({m_first, last, std::move(m_block), kind});
    m_block.clear();
    forEach(*m_trace, m_first, last,
            [this](EventId id, const Event& event) { m_inFlight.observe(id, event); });
    for (const auto& [message, note] : m_notes) {
        const auto found = m_inFlight.flights.find(message);
        if (found != m_inFlight.flights.end()) {
            found->second = note;
        }
    }
    m_notes.clear();
    m_first = EventId(last.value + 1);
    m_newest = last;
    m_patched = 0;
    m_written = 0;
    m_length = defaultBlockEvents;
    m_continues = stateBytes() > maxRepeatedBytes && m_sinceKeyframe < 4 * stateBytes();
    if (!m_continues) {
        writeKeyframe();
    }
}

void StateEncoder::finish(EventId last)
{
    while (m_hasStates && m_first.value + m_length <= last.value) {
        finishBlock(EventId(m_first.value + m_length - 1));
    }
    if (m_hasStates && m_first <= last) {
        finishBlock(last);
    }
}

std::vector<StateEncoder::Segment> StateEncoder::takeReady()
{
    return std::exchange(m_ready, {});
}

void StateEncoder::beginChange(EventId id, std::uint64_t what)
{
    const auto base = std::max(m_newest.value, m_first.value - 1);
    ByteWriter writer(m_block);
    writer.varint(id.value - base);
    writer.varint(what);
    m_newest = id;
}

void StateEncoder::writeChange(EventId id, std::uint64_t what, PatchedBytes& known,
                               describe::Pieces now)
{
    const auto size = m_block.size();
    const auto newest = m_newest;
    beginChange(id, what);
    const auto begin = m_block.size();
    if (!makePatch(known, now, m_block)) {
        m_block.resize(size);
        m_newest = newest;
        return;
    }
    m_patched += known.size();
    ByteReader patch(BytesView(m_block).substr(begin));
    m_written += known.apply(patch);
    check(patch.ok(), "a patch fits the bytes that it was made for");
}

StateEncoder::NodePart& StateEncoder::partOf(EventId id, NodeId node)
{
    begin(id);
    const auto known = std::ranges::find(m_parts, node, &NodePart::node);
    return known != m_parts.end() ? *known : m_parts.emplace_back(NodePart{node});
}

void StateEncoder::recordNode(EventId id, const NodeState& node, const describe::ShapePtr& shape,
                              BytesView state)
{
    recordPatch(id, node, shape, state, std::array{describe::Piece{state}});
}

void StateEncoder::recordPatch(EventId id, const NodeState& node, const describe::ShapePtr& shape,
                               BytesView, describe::Pieces pieces)
{
    auto& part = partOf(id, node.id);
    part.changes.reset();
    write(id, part, node, shape, pieces);
}

void StateEncoder::recordMachine(EventId id, const NodeState& node, const describe::ShapePtr& shape,
                                 describe::Object state)
{
    auto& part = partOf(id, node.id);
    if (!part.changes) {
        part.changes = std::make_unique<describe::ChangeEncoder>();
    }
    const auto before = m_block.size();
    write(id, part, node, shape, part.changes->next(state));
    if (m_block.size() > before + maxRepeatedBytes) {
        // Call next() again with the unchanged state, so that the encoder frees its large previous
        // result.
        part.changes->next(state);
    }
}

void StateEncoder::write(EventId id, NodePart& part, const NodeState& node,
                         const describe::ShapePtr& shape, describe::Pieces state)
{
    m_scratch.clear();
    const auto now = id ? (*m_trace)[id].at : Instant{};
    const bool isNew = part.bytes.size() == 0;
    // A large state stays a separate piece, which avoids copying it into m_scratch.
    const bool isApart = !isNew && state.front().fresh.size() > maxRepeatedBytes;
    const auto fresh = isApart ? BytesView() : state.front().fresh;
    encodeNode(node, now, *m_trace, shape ? m_shapes->add(shape) + 1 : 0, fresh, m_scratch);
    const auto oldBegin = std::exchange(part.stateBegin, m_scratch.size() - fresh.size());
    if (isNew) {
        check(state.size() == 1, "the first state of a node is reported whole");
        beginChange(id, static_cast<std::uint64_t>(ChangeTarget::NewNode));
        ByteWriter writer(m_block);
        writer.varint(nodeCode(node.id));
        writer.text(m_scratch);
        part.bytes = PatchedBytes(m_scratch);
        return;
    }
    m_pieces.assign(state.begin(), state.end());
    if (isApart) {
        m_pieces.emplace(m_pieces.begin());
    }
    m_pieces.front().fresh = m_scratch;
    for (auto& piece : m_pieces) {
        piece.from += oldBegin;
    }
    const auto place = static_cast<std::uint64_t>(&part - m_parts.data());
    writeChange(id, static_cast<std::uint64_t>(ChangeTarget::FirstNode) + place, part.bytes,
                m_pieces);
}

void StateEncoder::recordFlight(EventId id, EventId message, Instant due, bool held)
{
    begin(id);
    check(message && message <= id, "a message that was sent");
    const FlightStatus note{due, held};
    const auto reported = m_notes.find(message);
    const auto old = m_inFlight.flights.find(message);
    const bool same = reported != m_notes.end()
        ? reported->second == note
        : old != m_inFlight.flights.end() && old->second == note;
    if (same) {
        return;
    }
    m_notes[message] = note;
    beginChange(id, static_cast<std::uint64_t>(ChangeTarget::Flight));
    ByteWriter writer(m_block);
    writer.varint(id.value - message.value);
    writer.byte(held ? 1 : 0);
    writer.zigzag((due - (*m_trace)[message].at).count());
}

void StateEncoder::recordLinks(EventId id, const std::vector<LinkState>& links)
{
    begin(id);
    m_scratch.clear();
    encodeLinks(links, m_scratch);
    writeChange(id, static_cast<std::uint64_t>(ChangeTarget::Links), m_links,
                std::array{describe::Piece{m_scratch}});
}

void StateEncoder::recordRules(EventId id, const std::vector<std::string>& rules)
{
    begin(id);
    m_scratch.clear();
    encodeRules(rules, m_scratch);
    writeChange(id, static_cast<std::uint64_t>(ChangeTarget::Rules), m_rules,
                std::array{describe::Piece{m_scratch}});
}

} // namespace lightcone::trace::formats

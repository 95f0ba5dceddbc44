#include "engine/real/systems/proxy/recorder.h"

#include "engine/analysis/checkers/linearizability/outside_writes.h"
#include "engine/describe/text.h"
#include "engine/describe/utf8.h"
#include "engine/trace/capabilities.h"

#include <algorithm>
#include <utility>

namespace lightcone::real::systems {

using describe::Facet;
using trace::Kind;
using trace::Life;

namespace {

/// A member that has not responded for this long gets a note, unless another event occurs that
/// shows its stale state.
constexpr Duration noticedSilence = std::chrono::seconds(1);

/// Lists the fields that differ between two states, such as "role leader, term 3". With
/// `onlyStatus`, only the role, epoch and peer fields count. Gauges and details never count,
/// because a note for each of their changes would bury the messages.
std::string changedFieldsText(const describe::Value& before, const describe::Value& after,
                              bool onlyStatus, const describe::NodeNames& names)
{
    std::string text;
    const auto& fields = after.shape()->fields;
    for (std::size_t i = 0; i < fields.size(); ++i) {
        const auto& value = after.children()[i];
        const auto facet = fields[i].facet;
        const bool counts = onlyStatus
            ? facet == Facet::Role || facet == Facet::Epoch || facet == Facet::Peer
            : facet != Facet::Level && facet != Facet::Applied && facet != Facet::Detail;
        if (counts && (!before.exists() || before.children()[i] != value)) {
            text += (text.empty() ? "" : ", ") + fields[i].name;
            text += value.held().children().empty() ? " " + describe::toText(value, names) : "";
        }
    }
    return text;
}

/// Returns an inconspicuous role, which a member's lane shows until the member reports its own.
describe::Value modestRoleOf(const describe::Shape& state)
{
    const auto index = state.fieldWith(Facet::Role);
    if (!index) {
        return {};
    }
    const auto& shape = state.fields[*index].shape;
    const auto found = std::ranges::find_if(
        shape->enumerators, [](const auto& each) { return each.tone == describe::Tone::Calm; });
    const auto place = static_cast<std::uint64_t>(found - shape->enumerators.begin());
    return found == shape->enumerators.end() ? describe::Value()
                                             : describe::Value::unsignedInteger(shape, place);
}

} // namespace

Duration shownAge(Duration age)
{
    using std::chrono::seconds;
    const Duration step = age < seconds(1) ? pollInterval : seconds(1);
    return age < 3 * pollInterval ? Duration::zero() : age / step * step;
}

Recorder::Recorder(const System& system, trace::RunInfo about, std::function<Instant()> clock)
    : m_system(&system)
    , m_clock(std::move(clock))
    , m_journal(std::move(about))
    , m_members(m_journal.trace()->about().members.size())
    , m_outside(system)
{
}

void Recorder::startChecking(const ClusterLayout& layout)
{
    m_checker = m_system->checker(layout);
    m_observer = m_system->observer(layout);
}

void Recorder::stopChecking()
{
    m_checker.reset();
    m_observer.reset();
}

support::hosting::Journal& Recorder::journal()
{
    const auto time = now();
    m_journal.setTime(time, time);
    return m_journal;
}

/// Records an event. The states that it changes are stored first, because other threads can read
/// the event as soon as it is in the trace.
EventId Recorder::add(trace::Event event)
{
    event.at = journal().now();
    if (event.payload && event.tag == 0) {
        event.tag = event.payload->tag();
    }
    updateLife(event);
    const auto changed = m_observer ? m_observer->onEvent(event) : NodeId{};
    if (changed) {
        m_members[changed.value - 1].state = m_observer->stateOf(changed);
        recordState(changed);
    }
    const auto id = m_journal.add(std::move(event));
    const auto& kept = (*trace())[id];
    if (kept.kind == Kind::Start || kept.kind == Kind::Restart) {
        updateLane(kept.node);
    }
    if (changed) {
        updateLane(changed);
    }
    if (m_observer) {
        m_observer->onRecorded(id, kept);
    }
    if (m_checker) {
        m_checker->onEvent(id, kept);
    }
    for (const auto& found : m_outside.onEvent(id, kept)) {
        recordOutsideWrite(found);
    }
    return id;
}

void Recorder::recordOutsideWrite(const OutsideWriteDetector::OutsideWrite& found)
{
    m_lastOutsideWrite =
        journal().add(analysis::checkers::outsideWriteNote(found.member, found.key, found.after));
    if (m_checker) {
        m_checker->onEvent(m_lastOutsideWrite, (*trace())[m_lastOutsideWrite]);
    }
}

void Recorder::updateLife(const trace::Event& event)
{
    const auto member = [&]() -> Member& { return m_members[event.node.value - 1]; };
    if (event.kind == Kind::Start || event.kind == Kind::Restart) {
        member() = {.life = Life::Up, .answered = event.at};
        recordState(event.node);
    } else if (event.kind == Kind::Resume) {
        member().life = Life::Up;
    } else if (event.kind == Kind::Pause) {
        member().life = Life::Paused;
    } else if (event.kind == Kind::Crash) {
        member().life = Life::Crashed;
    }
}

EventId Recorder::addText(Kind kind, NodeId node, EventId cause, std::string text,
                          std::uint16_t tag, std::uint8_t detail)
{
    return journal().addTextEvent(kind, node, cause, std::move(text), tag, detail);
}

/// Adds a Send or a Write with the cause that the observer knows, or else one that is guessed.
EventId Recorder::addWithCause(trace::Event event)
{
    event.cause = knownCauseOf(event);
    const auto& received = m_members[event.node.value - 1].received;
    for (auto id = received.begin(); !event.cause && id != received.end(); ++id) {
        const auto& earlier = (*trace())[*id];
        if (m_system->mayCause(*earlier.payload, *event.payload, earlier.peer == event.peer)) {
            event.cause = *id;
        }
    }
    return add(std::move(event));
}

EventId Recorder::send(NodeId from, NodeId to, const node::PayloadPtr& message)
{
    return addWithCause({.node = from, .peer = to, .kind = Kind::Send, .payload = message});
}

void Recorder::recordWrite(NodeId id, node::PayloadPtr record, node::Sync sync)
{
    const auto write = addWithCause({.node = id,
                                     .kind = Kind::Write,
                                     .detail = static_cast<std::uint8_t>(sync),
                                     .payload = std::move(record)});
    if (sync == node::Sync::Forced) {
        add({.cause = write, .node = id, .kind = Kind::Sync});
    }
}

EventId Recorder::deliver(EventId sent)
{
    constexpr std::size_t maxRemembered = 32;
    auto event = (*trace())[sent];
    event.cause = sent;
    event.kind = Kind::Deliver;
    std::swap(event.node, event.peer);
    const auto receiver = event.node;
    const auto id = add(std::move(event));
    if (!isClient(receiver)) {
        auto& received = m_members[receiver.value - 1].received;
        received.push_front(id);
        received.resize(std::min(received.size(), maxRemembered));
    }
    return id;
}

void Recorder::drop(EventId sent, trace::DropReason reason)
{
    auto event = (*trace())[sent];
    event.cause = sent;
    event.kind = Kind::Drop;
    event.detail = static_cast<std::uint8_t>(reason);
    add(std::move(event));
}

/// Stores the member's state, which takes effect at the next event.
void Recorder::recordState(NodeId id)
{
    const auto& member = m_members[id.value - 1];
    Bytes bytes;
    if (member.state.exists()) {
        encode(member.state, bytes);
        // Appending the age gives the encoding of System::withAge() without copying the state.
        ByteWriter(bytes).zigzag(member.age.count());
    }
    m_log->recordState(EventId(last().value + 1), id, std::move(bytes));
}

void Recorder::updateLane(NodeId id)
{
    const auto& state = m_members[id.value - 1].state;
    if (!state.exists()) {
        m_journal.recordRole(id, modestRoleOf(*m_system->card().state), {});
        return;
    }
    const auto* role = state.findFacet(Facet::Role);
    const auto* epoch = state.findFacet(Facet::Epoch);
    m_journal.recordRole(id, role != nullptr ? *role : describe::Value(),
                         epoch != nullptr ? *epoch : describe::Value());
}

/// Records the result of a poll. A new role, epoch or peer becomes a note at once. Any other change
/// takes effect at the next event. If no event occurs before the next tick(), the change gets its
/// own note, unless only gauges have changed.
void Recorder::onPoll(NodeId id, describe::Value state, Instant asked,
                      const std::optional<ChangeCount>& changes)
{
    if (const auto found = m_outside.onPoll(id, changes)) {
        recordOutsideWrite(*found);
    }
    auto& member = m_members[id.value - 1];
    member.answered = now();
    if (m_observer) {
        m_observer->onPoll(id, state, asked);
        state = m_observer->stateOf(id);
    } else {
        std::vector<describe::Value> newest;
        for (const auto& each : m_members) {
            newest.push_back(each.life != Life::Crashed ? each.state : describe::Value());
        }
        state = m_system->completeState(state, id, newest);
    }
    if (member.age == Duration::zero() && member.state.exists() && state == member.state) {
        return;
    }
    const auto before = std::exchange(member.state, std::move(state));
    const bool wasSilent = std::exchange(member.age, {}) >= noticedSilence;
    recordState(id);
    const auto names = trace()->about().names();
    if (const auto text = changedFieldsText(before, member.state, true, names); !text.empty()) {
        addText(Kind::Note, id, {}, trace::pollNoteText(text));
        updateLane(id);
    } else if (auto other = changedFieldsText(before, member.state, false, names);
               !other.empty() || wasSilent) {
        member.change = other.empty() ? "answers again" : std::move(other);
        member.waitsFor = EventId(last().value + 1);
    }
}

void Recorder::tick()
{
    for (std::uint32_t i = 0; i < m_members.size(); ++i) {
        auto& member = m_members[i];
        const NodeId id(i + 1);
        if (member.waitsFor > last()) {
            addText(Kind::Note, id, {}, trace::pollNoteText(member.change));
        }
        if (const auto age = shownAge(now() - member.answered); age != member.age) {
            member.age = age;
            recordState(id);
            if (age >= noticedSilence && member.life == Life::Up && member.state.exists()) {
                member.change = "no answer";
                member.waitsFor = EventId(last().value + 1);
            }
        }
    }
}

bool Recorder::isFresh(NodeId id) const
{
    const auto& member = m_members[id.value - 1];
    return member.life == Life::Up && member.state.exists() && member.age == Duration::zero();
}

std::vector<describe::Value> Recorder::freshStates() const
{
    std::vector<describe::Value> states;
    for (NodeId id(1); id.value <= m_members.size(); ++id.value) {
        states.push_back(isFresh(id) ? stateOf(id) : describe::Value());
    }
    return states;
}

std::vector<analysis::checkers::Verdict> Recorder::verdicts() const
{
    auto found = m_checker ? m_checker->verdicts() : std::vector<analysis::checkers::Verdict>();
    found.resize(m_system->card().invariants.size(),
                 analysis::checkers::Verdict::holds(0, "no message bears on it"));
    return found;
}

} // namespace lightcone::real::systems

#include "engine/real/cluster/mirror/mirrored_run.h"

#include "engine/core/check.h"
#include "engine/trace/coverage.h"
#include "engine/trace/symptom_log.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <tuple>
#include <utility>

namespace lightcone::real::cluster::mirror {

using trace::Kind;

namespace {

/// How many events ahead to search for the delivery or drop of a message.
constexpr std::uint64_t longestFlight = 20'000;

constexpr std::uint64_t betweenRecentFrames = 2048;

/// A rewound run uses small arena segments, because each rewind leaves the rest of a segment
/// unused.
constexpr std::size_t rewoundSegmentBytes = std::size_t{2} << 20;

/// The ratio of the memory for nodes, disks and invariants to the size of the encoded states.
constexpr std::size_t memoryPerEncodedByte = 8;

/// Provides the members' fields on demand, without describing their whole states.
class WorldFields final : public trace::MemberFields
{
public:
    explicit WorldFields(const ClusterMirror& world)
        : m_world(&world)
    {
        for (const auto& sight : world.sights()) {
            m_members.push_back(sight.id);
        }
    }

    [[nodiscard]] std::span<const NodeId> changed() const override { return m_members; }

    [[nodiscard]] describe::Value field(NodeId member, std::string_view name) const override
    {
        const auto sights = m_world->sights();
        const auto sight = std::ranges::find(sights, member, &node::Sight::id);
        const bool up = sight != sights.end() && sight->up && sight->node != nullptr;
        return up ? sight->node->field(name) : describe::Value();
    }

private:
    const ClusterMirror* m_world;
    std::vector<NodeId> m_members;
};

std::shared_ptr<const Keyframe> nearestBefore(const MirroredView& view, EventId event)
{
    auto nearest = view.frames->before(event);
    for (const auto& frame : view.recent) {
        if (frame && frame->world.last() <= event && frame->inputs > nearest->inputs) {
            nearest = frame;
        }
    }
    // One checkpoint produces several events. All of them show the state after the checkpoint.
    for (const auto& [first, frame] : view.joins) {
        if (first <= event && frame->inputs > nearest->inputs) {
            nearest = frame;
        }
    }
    return nearest;
}

/// Updates the lanes for the events after `before`, which `input` has produced.
void markLanes(trace::LaneRecorder& lanes, const trace::Trace& trace, const ClusterMirror& world,
               const Input& input, EventId before)
{
    for (auto number = before.value + 1; number <= world.last().value; ++number) {
        const auto& event = trace[EventId(number)];
        lanes.recordLifeChange(EventId(number), event.node, event.kind);
        if (trace::isRemoval(trace.about(), event)) {
            lanes.recordRemoval(EventId(number), event.node);
        }
        const bool joined = std::holds_alternative<NodeJoined>(input.what)
            || (std::holds_alternative<PartBegan>(input.what) && event.kind == Kind::Note);
        const auto* node = joined || trace::isStep(event) ? world.nodeOf(event.node) : nullptr;
        if (node != nullptr) {
            lanes.recordStep(EventId(number), event.node, node->field(lanes.roleField()),
                             node->field(lanes.epochField()));
        }
    }
}

void tellMember(trace::StateRecorder& recorder, const ClusterMirror& world, NodeId node,
                EventId event)
{
    const auto sights = world.sights();
    const auto sight = std::ranges::find(sights, node, &node::Sight::id);
    if (sight != sights.end() && sight->node != nullptr) {
        recorder.recordMachine(event, world.conditionOf(node), world.plan().about.card.state,
                               sight->node->object());
    } else {
        recorder.recordNode(event, world.conditionOf(node), nullptr, {});
    }
}

/// Passes the state changes that `input` has caused to the recorder. The input's events range from
/// `next` to `end`.
void tellChanges(trace::StateRecorder& recorder, const trace::Trace& trace,
                 const ClusterMirror& world, const Input& input, EventId next, EventId end)
{
    bool network = std::holds_alternative<PartBegan>(input.what);
    std::set<NodeId> touched;
    trace::forEach(trace, next, end, [&](EventId, const trace::Event& event) {
        network = network || event.kind == Kind::Act;
        if (event.node && !isClient(event.node)) {
            touched.insert(event.node);
        } else if (const auto reported = trace::symptomNoteOf(trace.about(), event)) {
            network = true;
            if (const auto node = trace::memberNamed(trace.about(), reported->symptom.node)) {
                touched.insert(node);
            }
        }
    });
    for (const auto node : touched) {
        tellMember(recorder, world, node, next);
    }
    if (network) {
        const auto state = world.state(ClusterMirror::Detail::None);
        recorder.recordLinks(next, state.links);
        recorder.recordRules(next, state.rules);
    }
}

} // namespace

std::unique_ptr<Keyframe> MirroredView::frameAt(EventId event,
                                                const std::function<bool()>& stop) const
{
    auto frame = std::make_unique<Keyframe>(*nearestBefore(*this, event));
    return advance(*frame, event, stop) ? std::move(frame) : nullptr;
}

bool MirroredView::advance(Keyframe& frame, EventId event, const std::function<bool()>& stop) const
{
    if (frame.world.last() >= event) {
        return true;
    }
    bool stopped = false;
    log->forEach(frame.inputs, [&](const Input& input) {
        stopped = ++frame.inputs % 64 == 0 && stop();
        frame.world.applyInput(input, nullptr);
        return !stopped && frame.world.last() < event;
    });
    return !stopped;
}

trace::ClusterState MirroredView::stateOf(EventId event, const ClusterMirror& world,
                                          ClusterMirror::Detail detail) const
{
    auto state = world.state(detail);
    state.event = event;
    state.now = event ? (*trace)[event].at : Instant{};
    // `world` has finished the whole step, so remove the messages that are sent after `event`.
    std::erase_if(state.flights, [&](const auto& each) { return each.message > event; });
    std::map<EventId, trace::InFlightMessage*> waiting;
    for (auto& flight : state.flights) {
        waiting.emplace(flight.message, &flight);
    }
    const auto end = std::min(events, event.value + longestFlight);
    for (auto number = event.value + 1; number <= end && !waiting.empty(); ++number) {
        const auto& later = (*trace)[EventId(number)];
        const bool ends = later.kind == Kind::Deliver || later.kind == Kind::Drop;
        if (const auto found = waiting.find(later.cause); ends && found != waiting.end()) {
            found->second->due = later.at;
            waiting.erase(found);
        }
    }
    for (const auto& [message, flight] : waiting) {
        flight->due = std::max(flight->due, state.now + std::chrono::milliseconds(1));
    }
    std::ranges::sort(state.flights, {},
                      [](const auto& each) { return std::tie(each.due, each.message); });
    return state;
}

MirroredRun::MirroredRun(const scenario::parser::PlanPtr& plan)
    : MirroredRun(std::make_shared<const Keyframe>(Keyframe{ClusterMirror(plan), 0}))
{
}

MirroredRun::MirroredRun(const ClusterMirror& before)
    : MirroredRun(std::make_shared<const Keyframe>(
          Keyframe{before.last() ? before.withoutPast() : before, 0}))
{
    if (before.last()) {
        applyInput(before.partStartInput());
        for (const auto& input : before.carriedOverInputs()) {
            applyInput(input);
        }
    }
}

MirroredRun::MirroredRun(const std::shared_ptr<const Keyframe>& first)
    : m_arena(trace::MappedArena::open())
    , m_trace(std::make_shared<trace::Trace>(first->world.plan().about, m_arena))
    , m_lanes(m_trace->lanes(), first->world.plan().protocol->card().state)
    , m_world(first->world)
    , m_losses(m_world)
    , m_log(std::make_shared<InputLog>())
    , m_frames(std::make_shared<session::Keyframes<Keyframe>>(m_world.last(), first))
    , m_recent{first}
{
}

MirroredRun::MirroredRun(const MirroredRun& whole, const Keyframe& end)
    : m_arena(trace::MappedArena::open(whole.m_arena->folder(), rewoundSegmentBytes))
    , m_trace(whole.m_trace->fork(end.world.last(), whole.m_trace->about()))
    , m_lanes(m_trace->lanes(), end.world.plan().protocol->card().state)
    , m_world(end.world)
    , m_losses(whole.m_losses, m_world)
    , m_log(whole.m_log->fork(end.inputs))
    , m_frames(whole.m_frames->fork(m_world.last()))
    , m_recent{m_frames->before(m_world.last())}
    , m_joins(whole.m_joins.begin(), whole.m_joins.upper_bound(m_world.last()))
    , m_laterPart(whole.m_laterPart)
{
    m_trace->setArena(m_arena);
}

std::unique_ptr<MirroredRun> MirroredRun::rewound(Instant time, std::deque<Input>& undone) const
{
    const auto last = std::max(time - Duration(1), origin() - Duration(m_laterPart ? 0 : 1));
    const auto end = view().frameAt(trace::eventAt(*m_trace, Instant(last - origin())));
    m_log->forEach(end->inputs, [&](const Input& input) {
        if (input.at <= last) {
            end->world.applyInput(input, nullptr);
            ++end->inputs;
        } else {
            undone.push_back(input);
        }
        return true;
    });
    return std::unique_ptr<MirroredRun>(new MirroredRun(*this, *end));
}

std::unique_ptr<MirroredRun> MirroredRun::replayedWith(const scenario::parser::PlanPtr& plan) const
{
    auto run = std::make_unique<MirroredRun>(plan);
    m_log->forEach(0, [&](const Input& input) {
        const auto* part = std::get_if<PartBegan>(&input.what);
        if (part == nullptr || !part->members.empty()) {
            run->applyInput(input);
            return true;
        }
        // The new mirror lacks the states with which this part began, so add them to the input.
        auto whole = input;
        std::get<PartBegan>(whole.what).members =
            std::get<PartBegan>(view().frameAt({})->world.partStartWithStates().what).members;
        run->applyInput(whole);
        return true;
    });
    if (!m_laterPart) {
        run->m_trace->annotations().put(m_trace->annotations().upTo(m_world.last()));
    }
    return run;
}

MirroredView MirroredRun::view() const
{
    m_losses.update(m_world, *m_trace);
    return {m_trace, m_frames, m_log, m_world.last().value, m_recent, m_joins};
}

void MirroredRun::applyInput(const Input& input)
{
    const auto before = m_world.last();
    m_laterPart = m_laterPart || std::holds_alternative<PartBegan>(input.what);
    m_log->append(input);
    m_world.applyInput(input, m_trace.get());
    m_losses.observe(m_world, *m_trace, input);
    markLanes(m_lanes, *m_trace, m_world, input, before);
    if (m_world.last() != before) {
        keepFrames();
    }
    if (m_world.last() != before && stateBytesIn(input) > InputLog::blockBytes) {
        if (m_joins.size() == m_world.sights().size()) {
            m_joins.erase(m_joins.begin());
        }
        m_joins.emplace(EventId(before.value + 1),
                        std::make_shared<const Keyframe>(Keyframe{m_world, m_log->size()}));
    }
}

void MirroredRun::keepFrames()
{
    const auto last = m_world.last();
    const bool lasting = m_frames->isDue(last);
    if (!lasting && last.value < m_recent[0]->world.last().value + betweenRecentFrames) {
        return;
    }
    m_recent = {std::make_shared<const Keyframe>(Keyframe{m_world, m_log->size()}), m_recent[0]};
    if (lasting) {
        m_frames->add(last, m_recent[0],
                      memoryPerEncodedByte * m_world.sights().size() * m_world.largestState());
    }
}

Transcript::Transcript(const scenario::parser::PlanPtr& plan)
    : m_trace(plan->about, trace::MappedArena::open())
    , m_lanes(m_trace.lanes(), plan->protocol->card().state)
    , m_world(plan)
{
}

void Transcript::applyInput(const Input& input, trace::StateRecorder& states,
                            const ClusterMirror* lender)
{
    const auto before = m_world.last();
    if (!before) {
        states.recordCluster(m_world.state());
    }
    m_world.applyInput(input, &m_trace, lender);
    m_losses.observe(m_world, m_trace, input);
    markLanes(m_lanes, m_trace, m_world, input, before);
    if (m_world.last() != before) {
        tellChanges(states, m_trace, m_world, input, EventId(before.value + 1), m_world.last());
    }
}

MirroredStates::MirroredStates(MirroredView view)
    : m_view(std::move(view))
{
}

trace::ClusterState MirroredStates::at(EventId event) const
{
    event = std::min(event, EventId(m_view.events));
    const auto frame = m_view.frameAt(event);
    return m_view.stateOf(event, frame->world);
}

void MirroredStates::visit(
    std::span<const EventId> events,
    const std::function<bool(EventId, const trace::ClusterState&)>& see) const
{
    visitWorlds(events, [&](EventId event, const ClusterMirror& world) {
        return see(event, m_view.stateOf(std::min(event, EventId(m_view.events)), world));
    });
}

void MirroredStates::visitFields(
    std::span<const EventId> events,
    const std::function<bool(EventId, const trace::MemberFields&)>& see) const
{
    visitWorlds(events, [&](EventId event, const ClusterMirror& world) {
        return see(event, WorldFields(world));
    });
}

void MirroredStates::visitWorlds(
    std::span<const EventId> events,
    const std::function<bool(EventId, const ClusterMirror&)>& see) const
{
    std::unique_ptr<Keyframe> frame;
    for (const auto event : events) {
        // A simulation that continues the run begins with notes beyond the last real event. These
        // notes show the last real state.
        const auto real = std::min(event, EventId(m_view.events));
        const auto kept = nearestBefore(m_view, real);
        if (!frame || frame->world.last() < kept->world.last()) {
            frame = std::make_unique<Keyframe>(*kept);
        }
        m_view.advance(*frame, real, [] { return false; });
        if (!see(event, frame->world)) {
            return;
        }
    }
}

void MirroredStates::replayChanges(EventId first, EventId last,
                                   trace::StateRecorder& recorder) const
{
    last = std::min(last, EventId(m_view.events));
    const auto before = std::min(EventId(first.value - 1), last);
    auto frame = m_view.frameAt(before);
    auto& world = frame->world;
    for (const auto& sight : world.sights()) {
        tellMember(recorder, world, sight.id, before);
    }
    auto rest = m_view.stateOf(before, world, ClusterMirror::Detail::None);
    std::erase_if(rest.nodes, [](const auto& each) { return !isClient(each.id); });
    recorder.recordCluster(rest);
    m_view.log->forEach(frame->inputs, [&](const Input& input) {
        const EventId next(world.last().value + 1);
        ++frame->inputs;
        if (const auto join = m_view.joins.find(next);
            join != m_view.joins.end() && join->second->inputs == frame->inputs) {
            world = join->second->world;
        } else {
            world.applyInput(input, nullptr);
        }
        if (world.last() < next) {
            return true;
        }
        if (next > last) {
            return false;
        }
        tellChanges(recorder, *m_view.trace, world, input, next, std::min(world.last(), last));
        return world.last() < last;
    });
}

} // namespace lightcone::real::cluster::mirror

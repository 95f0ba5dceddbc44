#include "engine/real/cluster/recorder/live_record.h"

#include "engine/trace/counterpart.h"
#include "engine/trace/formats/lightcone_file.h"

#include <algorithm>
#include <utility>

namespace lightcone::real::cluster {

namespace {

Result<void> saveSimulation(const mirror::MirroredView& view, const std::filesystem::path& file)
{
    const mirror::MirroredStates states(view);
    return trace::formats::saveLightcone(file.string(), *view.trace, EventId(view.events),
                                         {.states = &states});
}

} // namespace

void LiveQueryView::update(const mirror::ClusterMirror& world)
{
    const auto sights = world.sights();
    const auto paused = std::make_unique<bool[]>(sights.size());
    for (std::size_t i = 0; i < sights.size(); ++i) {
        paused[i] = world.life(sights[i].id) == trace::Life::Paused;
    }
    cluster.update(sights, {paused.get(), sights.size()}, world.now(), {});
}

LiveRecord::LiveRecord(const scenario::parser::PlanPtr& plan,
                       const session::WatchSettings& settings, const std::string& cluster)
    : m_maxEvents(settings.maxEvents)
    , m_mirrored(std::make_unique<mirror::MirroredRun>(plan))
    , m_recorder(settings, cluster)
    , m_captures(m_recorder.folder(), [this](const session::CaptureInterval& interval) {
        return [view = m_mirrored->view(), interval](const auto& file) {
            return save(view, interval, file);
        };
    })
{
    armTriggers();
}

LiveRecord::~LiveRecord()
{
    finishRebuild();
    m_captures.write();
}

void LiveRecord::armTriggers()
{
    m_captures.setTrace(m_mirrored->trace());
}

void LiveRecord::applyInput(const mirror::Input& input)
{
    auto& run = m_rebuilt ? *m_rebuilt : *m_mirrored;
    const auto& world = run.world();
    const auto before = world.last();
    m_recorder.prepare(input, world, m_events);
    run.applyInput(input);
    m_recorder.record(input, world);
    if (m_next) {
        m_next->applyInput(input);
    }
    trace::forEach(*run.trace(), EventId(before.value + 1), world.last(),
                   [&](EventId id, const trace::Event& event) {
                       using trace::Kind;
                       ++m_events;
                       const bool routine = event.kind == Kind::Timer || event.kind == Kind::Send
                           || event.kind == Kind::Deliver || event.kind == Kind::Drop;
                       m_notable += routine ? 0 : 1;
                       if (event.kind == Kind::Violation) {
                           m_captures.captureAround(
                               id, world.monitor().checkAt(event.tag).card.name + " is broken");
                       }
                   });
    if (world.last() != before) {
        if (m_captures.needsStates()) {
            m_queryView.update(world);
        }
        m_captures.checkTrigger(&m_queryView.cluster);
    }
}

std::deque<mirror::Input> LiveRecord::rewind(Instant time)
{
    std::deque<mirror::Input> undone;
    m_next = m_next && m_next->origin() < time ? m_next->rewound(time, undone) : nullptr;
    undone.clear();
    m_rebuilt = newest().rewound(time, undone);
    m_recorder.rewind();
    m_captures.rewind(m_rebuilt->trace());
    return undone;
}

void LiveRecord::finishRebuild()
{
    if (m_rebuilt) {
        trace::carryAnnotations(*m_mirrored->trace(), *m_rebuilt->trace());
        m_mirrored = std::move(m_rebuilt);
        m_captures.finishRebuild();
    }
}

bool LiveRecord::dropOldEvents(bool needed)
{
    const auto quarter = m_maxEvents / 4;
    const auto maximum = needed || m_captures.hasPendingCapture() ? 4 * m_maxEvents : m_maxEvents;
    if (m_mirrored->trace()->size() + quarter < maximum) {
        if (m_next && m_next->trace()->size() > 2 * quarter) {
            m_next.reset();
        }
        return false;
    }
    if (!m_next) {
        m_next = std::make_unique<mirror::MirroredRun>(m_mirrored->world());
    }
    if (m_next->trace()->size() < quarter) {
        return false;
    }
    m_captures.write();
    saveUserNotes();
    m_mirrored = std::move(m_next);
    ++m_shortenings;
    armTriggers();
    return true;
}

bool LiveRecord::addMembers(const scenario::parser::PlanPtr& plan)
{
    const bool renumbered = m_mirrored->isLaterPart();
    if (renumbered) {
        m_captures.write();
        saveUserNotes();
    }
    m_next.reset();
    m_mirrored = m_mirrored->replayedWith(plan);
    // The parameters have changed, and they are stored in the head of a part.
    m_recorder.beginAnew();
    armTriggers();
    return renumbered;
}

void LiveRecord::clear()
{
    m_captures.write();
    saveUserNotes();
    m_recorder.beginAnew();
    m_next.reset();
    m_mirrored = std::make_unique<mirror::MirroredRun>(m_mirrored->world().sharedPlan());
    armTriggers();
}

/// Saves the run as a capture if the user has annotated it, because the flight recording does not
/// contain annotations.
void LiveRecord::saveUserNotes()
{
    if (!m_mirrored->trace()->annotations().upTo(m_mirrored->world().last()).empty()) {
        m_captures.writeLater("your notes", [view = m_mirrored->view()](const auto& file) {
            return saveSimulation(view, file);
        });
    }
}

void LiveRecord::flush(Duration now)
{
    m_recorder.flush();
    m_captures.flush(m_mirrored->world().now(), now);
}

Result<void> LiveRecord::save(const mirror::MirroredView& view,
                              const session::CaptureInterval& interval,
                              const std::filesystem::path& file)
{
    const auto last = std::min(trace::eventAt(*view.trace, interval.until), EventId(view.events));
    const auto frame = view.frameAt(trace::eventAt(*view.trace, interval.from - Duration(1)));
    auto& world = frame->world;
    mirror::MirroredRun mirrored(world);
    view.log->forEach(frame->inputs, [&](const mirror::Input& input) {
        const bool before = world.last() < interval.trigger;
        world.applyInput(input, nullptr);
        mirrored.applyInput(input);
        if (before && world.last() >= interval.trigger) {
            mirrored.applyInput(
                {.at = input.at, .what = mirror::Remarked{"kept because: " + interval.why}});
        }
        return world.last() < last;
    });
    return saveSimulation(mirrored.view(), file);
}

session::RecorderStatus LiveRecord::status() const
{
    auto status = m_captures.status();
    status.truncations = m_shortenings;
    if (!m_recorder.problem().empty()) {
        status.problem = m_recorder.problem();
    }
    return status;
}

} // namespace lightcone::real::cluster

#include "engine/web/scenes/scene.h"

#include "engine/render/drawing/gauges.h"
#include "engine/render/stage.h"
#include "engine/render/timeline/recent.h"
#include "engine/scenario/parser/stage_director.h"
#include "engine/session/runner/linearizability.h"
#include "engine/trace/silence.h"

namespace lightcone::web {

Moment Moment::at(const Story& story, const Step& step)
{
    const auto& focus = step.focus;
    return {step.at,      story.instantOf(step.at), {}, {focus.nodes, focus.links, focus.messages},
            step.covered, step.text.empty()};
}

Scene::Scene(trace::TracePtr trace, const Moment& moment, const trace::ClusterState& state,
             const picture::TimelineIndex& index, const picture::TextMeasure& measure,
             const picture::Words& words, std::vector<picture::Gauge> gauges)
    : m_trace(std::move(trace))
    , m_moment(moment)
    , m_state(state)
    , m_index(index)
    , m_measure(measure)
    , m_words(words)
    , m_gauges(std::move(gauges))
{
}

picture::TopologyOptions Scene::optionsFor(const picture::Rect& place) const
{
    picture::TopologyOptions options;
    options.width = place.width;
    options.height = place.height;
    options.now = m_moment.now;
    options.falling = m_moment.falling;
    options.replay = m_moment.replay;
    options.selected = m_moment.selected;
    options.lit = m_moment.lit;
    options.covered = m_moment.covered;
    for (const auto& [node, changes] : m_index.lanes()) {
        const auto next =
            std::ranges::upper_bound(changes, m_state.event, {}, &trace::LaneChange::event);
        if (next != changes.begin() && std::prev(next)->life == trace::Life::Crashed
            && trace::contactOf(m_trace->about(), (*m_trace)[std::prev(next)->event])) {
            options.unheard.push_back(node);
        }
    }
    options.gauges = m_gauges;
    options.scale = 0;
    options.words = m_words;
    return options;
}

picture::Drawing Scene::nodes(const picture::Rect& place) const
{
    const auto& trace = *m_trace;
    return picture::topology(trace.about(), m_state, &trace, optionsFor(place), m_measure);
}

picture::TopologyLayout Scene::cards(const picture::Rect& place) const
{
    return picture::placeNodes(m_trace->about(), m_state, optionsFor(place));
}

picture::Board Scene::board(const picture::Rect& place, std::size_t which,
                            picture::AlgorithmView* view) const
{
    const auto& trace = *m_trace;
    return picture::board(trace.about(), m_state, &trace, optionsFor(place), m_measure, which,
                          view);
}

picture::Drawing Scene::gauges(const picture::Rect& place) const
{
    return picture::gaugeBand(m_gauges, stagingOf(m_words), place.width, m_measure);
}

picture::Drawing Scene::stage(const picture::Rect& place) const
{
    const auto& trace = *m_trace;
    return picture::stage(trace.about(), m_state, &trace, optionsFor(place), m_measure);
}

picture::Drawing Scene::timeline(const picture::Rect& place) const
{
    picture::RecentOptions options;
    options.width = place.width;
    options.height = place.height;
    options.last = m_moment.event;
    options.now = m_moment.now;
    options.lit = m_moment.lit;
    options.words = m_words;
    if (picture::stagingOf(m_words).shows("order")) {
        options.linearization = session::linearizabilityOf(m_trace, m_moment.event).places;
    }
    return picture::recentSteps(m_index, options, m_measure);
}

Result<void> forEachScene(const Story& story, std::span<const Moment> moments,
                          const picture::TextMeasure& measure, const Progress& progress,
                          const std::function<void(std::size_t, const Scene&)>& see)
{
    std::vector<EventId> events;
    for (const auto& moment : moments) {
        if (events.empty() || events.back() != moment.event) {
            events.push_back(moment.event);
        }
    }
    picture::TimelineIndex index(story.recording.trace);
    scenario::StageDirector director(
        story.recording.trace, [&](const std::string& text) { return story.wording.told(text); });
    const bool isStaged = story.isLesson && !director.empty();
    auto words = story.wording.pictures;
    std::size_t next = 0;
    const auto show = [&](EventId event, const trace::ClusterState& state) {
        index.grow(event);
        for (; next < moments.size() && moments[next].event == event; ++next) {
            const auto& moment = moments[next];
            std::vector<picture::Gauge> gauges;
            if (isStaged) {
                director.setFinished(moment.isClosing);
                if (auto staging = director.stagingAt(event); staging != words.staging) {
                    words = story.wording.pictures.staged(std::move(staging));
                }
                gauges = director.gaugesAt(state, moment.now);
            }
            see(next,
                Scene(story.recording.trace, moment, state, index, measure, words,
                      std::move(gauges)));
        }
        progress.report(static_cast<double>(next) / static_cast<double>(moments.size()));
        return !progress.cancelled();
    };
    if (story.recording.states) {
        story.recording.states->visit(events, show);
    } else {
        for (std::size_t i = 0; i < events.size() && show(events[i], {}); ++i) { }
    }
    return next == moments.size() ? Result<void>() : fail("cancelled");
}

} // namespace lightcone::web

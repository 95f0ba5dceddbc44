#include "engine/web/scenes/scene.h"

#include "engine/render/drawing/gauges.h"
#include "engine/render/stage.h"
#include "engine/scenario/parser/stage_director.h"
#include "engine/session/runner/linearizability.h"
#include "engine/trace/silence.h"

namespace lightcone::web {

SceneState SceneState::at(const Storyboard& storyboard, const Step& step)
{
    const auto& focus = step.focus;
    return {step.at,
            storyboard.instantOf(step.at),
            {},
            {focus.nodes, focus.links, focus.messages},
            step.coveredFields,
            step.text.empty()};
}

Scene::Scene(trace::TracePtr trace, const SceneState& moment, const trace::ClusterState& state,
             const render::TimelineIndex& index, const render::TextMeasure& measure,
             const render::Vocabulary& vocabulary, std::vector<render::Gauge> gauges,
             std::shared_ptr<const trace::StateSource> states)
    : m_trace(std::move(trace))
    , m_moment(moment)
    , m_state(state)
    , m_index(index)
    , m_measure(measure)
    , m_vocabulary(vocabulary)
    , m_gauges(std::move(gauges))
    , m_states(std::move(states))
{
}

render::TopologyOptions Scene::optionsFor(const render::Rect& place) const
{
    render::TopologyOptions options;
    options.width = place.width;
    options.height = place.height;
    options.now = m_moment.now;
    options.lostMessageLifetime = m_moment.lostMessageDuration;
    options.replay = m_moment.replay;
    options.selected = m_moment.selected;
    if (m_moment.selectedMessage) {
        options.hovered = {render::HitTarget::Kind::Flight, m_moment.selectedMessage};
    }
    options.choices = m_moment.choices;
    options.labelsMessages = m_moment.labelsMessages;
    options.highlight = m_moment.highlight;
    options.coveredFields = m_moment.covered;
    for (const auto& [node, changes] : m_index.lanes()) {
        const auto next =
            std::ranges::upper_bound(changes, m_state.event, {}, &trace::LaneChange::event);
        if (next != changes.begin() && std::prev(next)->life == trace::Life::Crashed
            && trace::contactOf(m_trace->about(), (*m_trace)[std::prev(next)->event])) {
            options.silentNodes.push_back(node);
        }
    }
    options.gauges = m_gauges;
    options.scale = 0;
    options.vocabulary = m_vocabulary;
    return options;
}

render::Drawing Scene::nodes(const render::Rect& place) const
{
    const auto& trace = *m_trace;
    return render::drawTopology(trace.about(), m_state, &trace, optionsFor(place), m_measure);
}

render::TopologyLayout Scene::cards(const render::Rect& place) const
{
    return render::layOutNodes(m_trace->about(), m_state, optionsFor(place));
}

render::Board Scene::board(const render::Rect& place, std::size_t which,
                           render::AlgorithmViewState* view) const
{
    const auto& trace = *m_trace;
    return render::drawBoard(trace.about(), m_state, &trace, optionsFor(place), m_measure, which,
                             view);
}

render::Drawing Scene::gauges(const render::Rect& place) const
{
    return render::drawGaugeBand(m_gauges, stagingOf(m_vocabulary), place.width, m_measure);
}

render::Drawing Scene::stage(const render::Rect& place) const
{
    const auto& trace = *m_trace;
    return render::drawStage(trace.about(), m_state, &trace, optionsFor(place), m_measure);
}

render::RecentStepsOptions Scene::stepOptionsFor(const render::Rect& place) const
{
    render::RecentStepsOptions options;
    options.width = place.width;
    options.height = place.height;
    options.last = m_moment.event;
    options.now = m_moment.now;
    options.highlight = m_moment.highlight;
    options.vocabulary = m_vocabulary;
    options.states = m_states;
    if (render::stagingOf(m_vocabulary).shows("order")) {
        options.linearization = session::linearizabilityOf(m_trace, m_moment.event).linearization;
    }
    return options;
}

render::Drawing Scene::timeline(const render::Rect& place) const
{
    return render::drawRecentSteps(m_index, stepOptionsFor(place), m_measure);
}

render::StepAxisPicture Scene::timeline(const render::Rect& place,
                                        const render::StepAxisView& view) const
{
    return render::drawStepsInView(m_index, stepOptionsFor(place), view, m_measure);
}

std::optional<render::Drawing> Scene::wholeTimeline() const
{
    return render::drawAllSteps(m_index, stepOptionsFor({}), m_measure);
}

Result<void> forEachScene(const Storyboard& storyboard, std::span<const SceneState> moments,
                          const render::TextMeasure& measure, const Progress& progress,
                          const std::function<void(std::size_t, const Scene&)>& see)
{
    std::vector<EventId> events;
    for (const auto& moment : moments) {
        if (events.empty() || events.back() != moment.event) {
            events.push_back(moment.event);
        }
    }
    render::TimelineIndex index(storyboard.recording.trace);
    scenario::parser::StageDirector director(
        storyboard.recording.trace,
        [&](const std::string& text) { return storyboard.translations.translate(text); });
    const bool isStaged = storyboard.isLesson && !director.empty();
    auto words = storyboard.translations.pictures;
    std::size_t next = 0;
    const auto show = [&](EventId event, const trace::ClusterState& state) {
        index.grow(event);
        for (; next < moments.size() && moments[next].event == event; ++next) {
            const auto& moment = moments[next];
            std::vector<render::Gauge> gauges;
            if (isStaged) {
                director.setFinished(moment.isClosing);
                if (auto staging = director.stagingAt(event); staging != words.staging) {
                    words = storyboard.translations.pictures.withStaging(std::move(staging));
                }
                gauges = director.gaugesAt(state, moment.now);
            }
            see(next,
                Scene(storyboard.recording.trace, moment, state, index, measure, words,
                      std::move(gauges), storyboard.recording.states));
        }
        progress.report(static_cast<double>(next) / static_cast<double>(moments.size()));
        return !progress.cancelled();
    };
    if (storyboard.recording.states) {
        storyboard.recording.states->visit(events, show);
    } else {
        for (std::size_t i = 0; i < events.size() && show(events[i], {}); ++i) { }
    }
    return next == moments.size() ? Result<void>() : fail("cancelled");
}

} // namespace lightcone::web

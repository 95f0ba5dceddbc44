#pragma once

#include "engine/scenario/parser/stage_director.h"
#include "engine/session/runner/linearizability.h"
#include "tests/engine/lessons/stops.h"

namespace lightcone::render {

/// Draws a shipped lesson at any event, as its `stage` lines define.
class StagedLesson
{
public:
    StagedLesson(const std::string& name, bool inChinese)
        : recording(session::performScenario(name))
        , narration(inChinese ? scenario::parser::ScenarioTranslation::loadFor(
                                    session::scenarioFolder() / (name + ".scenario"), "zh_CN")
                                    .value()
                              : scenario::parser::ScenarioTranslation())
        , texts(lessons::scheduleOf(recording, narration).texts)
        , words(Vocabulary::forLanguage(inChinese ? phrasesFor(recording.trace->about().card.id)
                                                  : nullptr))
        , director(recording.trace,
                   [this](const std::string& text) {
                       return narration.hasTranslation(text) ? narration(text)
                                                             : words.translate(text);
                   })
        , m_index(recording.trace)
    {
    }

    [[nodiscard]] Vocabulary wordsAt(EventId event)
    {
        return words.withStaging(director.stagingAt(event));
    }

    /// Returns the drawing of the nodes, the board and the gauges, followed by the timeline's if it
    /// is shown. `event` must not decrease between calls.
    [[nodiscard]] std::vector<Drawing> picturesAt(EventId event, const Screen& screen,
                                                  const lessons::ScheduledText* text = nullptr)
    {
        const auto state = recording.states->at(event);
        TopologyOptions options{.width = screen.width, .now = state.now, .scale = 0};
        options.vocabulary = wordsAt(event);
        options.gauges = director.gaugesAt(state, state.now);
        if (text != nullptr) {
            options.highlight = {text->focus.nodes, text->focus.links, text->focus.messages};
            options.coveredFields = text->coveredFields;
        }
        const auto& staging = stagingOf(options.vocabulary);
        const double whole = screen.stage + screen.timeline + 50;
        options.height = !staging.timelinePicture          ? whole
            : staging.nodesPicture || staging.boardPicture ? screen.stage
                                                           : 120;
        std::vector pictures{drawStage(recording.trace->about(), state, recording.trace.get(),
                                       options, SvgMeasure())};
        if (staging.timelinePicture) {
            m_index.grow(event);
            pictures.push_back(drawRecentSteps(
                m_index,
                {screen.width, staging.hasSinglePicture() ? whole - 50 : screen.timeline, event,
                 state.now, options.highlight, options.vocabulary,
                 staging.shows("order")
                     ? session::linearizabilityOf(recording.trace, event).linearization
                     : nullptr},
                SvgMeasure()));
        }
        return pictures;
    }

    session::Recording recording;
    scenario::parser::ScenarioTranslation narration;
    std::vector<lessons::ScheduledText> texts;
    Vocabulary words;
    scenario::parser::StageDirector director;

private:
    static std::shared_ptr<const language::Phrases> phrasesFor(const std::string& protocol)
    {
        return std::make_shared<const language::Phrases>(session::chinese(protocol));
    }

    TimelineIndex m_index;
};

} // namespace lightcone::render

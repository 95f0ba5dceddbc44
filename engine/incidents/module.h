#pragma once

#include "engine/episodes/figure/figure.h"
#include "engine/episodes/step_ground.h"
#include "engine/incidents/range_summary.h"
#include "engine/incidents/wording.h"
#include "engine/measure/request_table.h"
#include "engine/session/story_reader.h"
#include "engine/session/what_if/run_comparison.h"

namespace lightcone::incidents {

/// The functions of incidents, episodes and paths, for a program that loads them with
/// modules::load(). Such a program holds their objects by pointer, and calls only inline methods.
struct Module
{
    static constexpr const char* name = "incidents";

    decltype(&incidents::outlineOf) outlineOf;
    decltype(&incidents::costTableOf) costTableOf;
    IncidentText (*incidentText)(const Incident&, const trace::About&, const picture::Words&);
    TableText (*tableText)(const Incident&, const CostTable&, const trace::About&,
                           const picture::Words&);

    decltype(&episodes::storyOf) storyOf;
    decltype(&session::compareRuns) compareRuns;

    std::shared_ptr<session::StoryReader> (*makeReader)();
    decltype(&session::StoryReader::read) read;
    decltype(&session::StoryReader::story) story;
    std::shared_ptr<const episodes::RequestStory> (session::StoryReader::*requestStory)(
        const episodes::RequestPick&) const;

    episodes::Figure (*requestFigure)(const episodes::RequestStory&, const trace::Trace&,
                                      const picture::Words&);
    episodes::Figure (*episodeFigure)(const episodes::Episode&, const episodes::Finder&,
                                      const trace::Trace&, Instant now, const picture::Words&);
    std::shared_ptr<const episodes::Figures> (*readFigures)(
        trace::TracePtr, std::shared_ptr<const trace::StateSource>, EventId last, Instant now,
        picture::Words, const Progress&);
    decltype(&episodes::Figures::episodesFrom) episodesFrom;
    decltype(&episodes::Figures::of) figureOf;
    decltype(&episodes::Figures::named) figuresNamed;

    std::shared_ptr<analysis::Analysis> (*makeAnalysis)(const trace::Trace&);
    decltype(&episodes::groundOfStep) groundOfStep;

    std::shared_ptr<measure::RequestTable> (*makeRequestTable)(const trace::Trace&);
    decltype(&measure::RequestTable::grow) grow;
    decltype(&measure::RequestTable::rows) rows;
    decltype(&measure::RequestTable::keepFitting) keepFitting;
    decltype(&measure::keepSlowest) keepSlowest;

    decltype(&incidents::summarizeRange) summarizeRange;
    decltype(&incidents::runCostOf) runCostOf;
    decltype(&incidents::figureText) figureText;
};

} // namespace lightcone::incidents

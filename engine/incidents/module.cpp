#include "engine/incidents/module.h"

namespace lightcone::incidents {

namespace {

template <class Made, class... Arguments>
std::shared_ptr<Made> makeShared(Arguments... arguments)
{
    return std::make_shared<Made>(std::forward<Arguments>(arguments)...);
}

} // namespace

CostTable costTableOf(const session::RunSoFar& run, const Incident& incident,
                      const Progress& progress, const std::function<void(const CostTable&)>& grown)
{
    // A recording is first repeated as a whole.
    if (!session::Resumable::behind(run.recording.states.get())
        && run.last().value > maxRerunEvents) {
        return {CostTable::State::TooLong};
    }
    Measurement measurement(run, session::Resumable::of(run, progress), incident);
    const auto& table = measurement.table();
    while (table.state == CostTable::State::Measuring && !progress.cancelled()) {
        const auto seeds = table.seeds.size();
        measurement.step(progress);
        if (grown && table.seeds.size() > seeds) {
            grown(table);
        }
    }
    return table;
}

} // namespace lightcone::incidents

extern "C" const void* lightconeModule()
{
    using namespace lightcone;
    static constexpr incidents::Module module{incidents::outlineOf,
                                              incidents::costTableOf,
                                              incidents::textOf,
                                              incidents::textOf,
                                              episodes::storyOf,
                                              session::compareRuns,
                                              incidents::makeShared<session::StoryReader>,
                                              &session::StoryReader::read,
                                              &session::StoryReader::story,
                                              &session::StoryReader::requestStory,
                                              episodes::figureOf,
                                              episodes::figureOf,
                                              incidents::makeShared<const episodes::Figures>,
                                              &episodes::Figures::episodesFrom,
                                              &episodes::Figures::of,
                                              &episodes::Figures::named,
                                              incidents::makeShared<analysis::Analysis>,
                                              episodes::groundOfStep,
                                              incidents::makeShared<measure::RequestTable>,
                                              &measure::RequestTable::grow,
                                              &measure::RequestTable::rows,
                                              &measure::RequestTable::keepFitting,
                                              measure::keepSlowest,
                                              incidents::summarizeRange,
                                              incidents::runCostOf,
                                              incidents::figureText};
    return &module;
}

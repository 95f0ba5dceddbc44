#include "engine/incidents/module.h"

namespace lightcone::incidents {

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
    namespace incidents = lightcone::incidents;
    static constexpr incidents::Module module{incidents::outlineOf, incidents::costTableOf,
                                              incidents::textOf, incidents::textOf};
    return &module;
}

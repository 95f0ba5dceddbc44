#include "engine/real/logs/module.h"

extern "C" const void* lightconeModule()
{
    using namespace lightcone::real::logs;
    static constexpr Module module{
        readInputs,     inputOf,      recognise,       importRuns,     presets,      meanings,
        proposeMapping, samples,      markWord,        preview,        parseMapping, mappingText,
        readMapping,    writeMapping, parseFollowPlan, readFollowPlan, followLogs};
    return &module;
}

#include "engine/real/logs/module.h"

extern "C" const void* lightconeModule()
{
    using namespace lightcone::real::logs;
    static constexpr Module module{
        readInputs,     makeInput,    recognise,         importRuns,     presets,      meanings,
        proposeMapping, sampleLines,  assignWordMeaning, preview,        parseMapping, mappingText,
        readMapping,    writeMapping, parseFollowPlan,   readFollowPlan, followLogs};
    return &module;
}

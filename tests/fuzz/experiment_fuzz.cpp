#include "engine/search/experiment/module.h"

/// Any bytes are an experiment, the result of a shard, or an error.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    using namespace lightcone::search::experiment;
    const std::string_view text(reinterpret_cast<const char*>(data),
                                std::min<std::size_t>(size, 8192));
    const auto design = parseDesign(text, "fuzz.scenario");
    if (const auto prepared = design ? prepare(*design) : design.error()) {
        lightcone::check(parseDesign(textOf(prepared->design), {}).has_value(),
                         "a written experiment that can be read");
    }
    if (std::optional<ExperimentResults> results; mergeShard(results, text) && results) {
        results->outcome = outcomeOf(results->experiment, results->samples, CompareCases::Now);
        for (const auto format : fileFormats) {
            exportResults(*results, format, {});
        }
    }
    return 0;
}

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
    if (std::optional<Study> study; mergeInto(study, text) && study) {
        study->outcome = outcomeOf(study->experiment, study->samples, CompareCases::Now);
        for (const auto format : fileFormats) {
            fileOf(*study, format, {});
        }
    }
    return 0;
}

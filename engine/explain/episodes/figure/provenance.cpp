#include "engine/explain/episodes/figure/provenance.h"

#include "engine/scenario/parser/exercises.h"
#include "engine/scenario/parser/plan.h"
#include "engine/session/saving/session_metadata.h"

#include <fmt/ranges.h>

namespace lightcone::explain::episodes {

std::vector<std::string> provenancePartsOf(const trace::RunInfo& about, const std::string& scenario,
                                           const std::string& version,
                                           const render::Vocabulary& vocabulary)
{
    const auto parsed = scenario::parser::parseScenario(scenario);
    const bool repeats = parsed && !scenario.empty();
    std::vector<std::string> parts{
        repeats ? vocabulary.translate(parsed->title) : "", vocabulary.translate(about.card.title),
        repeats ? render::fillPlaceholders(vocabulary.translate("seed {}"),
                                           {std::to_string(about.seed)})
                : "",
        "Lightcone " + version};
    std::erase(parts, "");
    return parts;
}

DiagramSource provenanceOf(const trace::RunInfo& about, const std::string& scenario,
                           const std::string& version, const render::Vocabulary& vocabulary)
{
    // The scenario of programs has their command, which may hold secrets.
    const auto parsed = scenario::parser::parseScenario(scenario);
    const bool repeats =
        !scenario.empty() && parsed && parsed->cluster.protocol != scenario::parser::programCluster;
    const auto parts = provenancePartsOf(about, scenario, version, vocabulary);
    return {fmt::to_string(fmt::join(parts, " · ")),
            repeats ? scenario::parser::withoutSolutions(session::withMetadata(scenario, {})) : ""};
}

} // namespace lightcone::explain::episodes

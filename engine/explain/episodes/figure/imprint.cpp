#include "engine/explain/episodes/figure/imprint.h"

#include "engine/scenario/parser/offers.h"
#include "engine/session/saving/saved_marks.h"

#include <fmt/ranges.h>

namespace lightcone::session {

episodes::Imprint imprintOf(const trace::About& about, const std::string& scenario,
                            const std::string& version, const picture::Words& words)
{
    const auto parsed = scenario::parseScenario(scenario);
    const bool repeats = parsed && !scenario.empty();
    std::vector<std::string> parts{
        repeats ? words.said(parsed->title) : "", words.said(about.card.title),
        repeats ? picture::fill(words.said("seed {}"), {std::to_string(about.seed)}) : "",
        "Lightcone " + version};
    std::erase(parts, "");
    return {fmt::to_string(fmt::join(parts, " · ")),
            repeats ? scenario::withoutSolutions(withMarks(scenario, {})) : ""};
}

} // namespace lightcone::session

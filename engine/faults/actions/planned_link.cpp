#include "engine/faults/actions/planned_link.h"

#include "engine/faults/actions/act.h"
#include "engine/faults/actions/logical_line.h"

namespace lightcone::faults::actions {

std::optional<network::LinkModel> plannedLinkOf(std::string_view scenario)
{
    const auto read = readText(scenario);
    if (!read || read->sentences.empty() || read->sentences.front().word(0) != "cluster") {
        return std::nullopt;
    }
    const auto& line = read->sentences.front();
    network::LinkModel model;
    for (std::size_t i = 2; i < line.words.size(); ++i) {
        // A cluster line writes the settings of its links as a network line does.
        const auto act = parseAct("network " + std::string(line.word(i)));
        const auto* link = act ? std::get_if<Link>(&*act) : nullptr;
        if (const auto change = link != nullptr ? changeOf(*link) : fail({})) {
            model = change->appliedTo(model);
        }
    }
    return model;
}

} // namespace lightcone::faults::actions

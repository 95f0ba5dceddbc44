#include "engine/faults/actions/planned_link.h"

#include "engine/faults/actions/act.h"
#include "engine/faults/actions/logical_line.h"

namespace lightcone::faults::actions {

std::optional<network::LinkModel> initialLinkModel(std::string_view scenario)
{
    const auto read = splitLogicalLines(scenario);
    if (!read || read->lines.empty() || read->lines.front().word(0) != "cluster") {
        return std::nullopt;
    }
    const auto& line = read->lines.front();
    network::LinkModel model;
    for (std::size_t i = 2; i < line.words.size(); ++i) {
        // Link settings have the same syntax on a cluster line as on a `network` line, so parse
        // them as such.
        const auto act = parseAct("network " + std::string(line.word(i)));
        const auto* link = act ? std::get_if<ConfigureLink>(&*act) : nullptr;
        if (const auto change = link != nullptr ? changeOf(*link) : fail({})) {
            model = change->appliedTo(model);
        }
    }
    return model;
}

} // namespace lightcone::faults::actions

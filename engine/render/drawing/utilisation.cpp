#include "engine/render/drawing/utilisation.h"

#include "engine/analysis/requests/request_model.h"

namespace lightcone::render {

std::set<NodeId> slowedNodesAt(const trace::Trace& trace, EventId last)
{
    std::set<NodeId> slowed;
    const auto known = analysis::requests::RequestModel(trace, last).faults();
    for (const auto* fault : known->activeAt(last)) {
        if (verbOf(fault->act) == faults::actions::Verb::SetCpu) {
            slowed.insert(fault->nodes.begin(), fault->nodes.end());
        }
    }
    return slowed;
}

std::string utilisationText(const trace::RunInfo& about, const trace::Utilisation& busy,
                            const Vocabulary& vocabulary)
{
    const auto what = busy.resource == trace::Resource::Cpu ? vocabulary.translate("CPU")
        : busy.resource == trace::Resource::Uplink
        ? vocabulary.translate("all its links")
        : fillPlaceholders(vocabulary.translate("link to {}"), {about.nameOf(busy.peer)});
    return what + " " + std::to_string(busy.percent) + " %";
}

} // namespace lightcone::render

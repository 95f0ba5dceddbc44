#include "engine/render/drawing/utilisation.h"

#include "engine/analysis/requests/request_model.h"
#include "engine/render/drawing/sentence.h"

namespace lightcone::render {

std::set<NodeId> slowedNodesAt(const trace::Trace& trace, EventId last)
{
    std::set<NodeId> slowed;
    const analysis::requests::RequestModel model(trace, last);
    for (const auto& act : model.acts()) {
        if ((act.verb != faults::actions::Verb::SetCpu
             && act.verb != faults::actions::Verb::ResetCpu)
            || act.event >= model.size()) {
            continue;
        }
        const auto& change = trace[EventId(act.event.value + 1)];
        if (change.kind == trace::Kind::Cpu && !restoresCondition(change)) {
            slowed.insert(change.node);
        } else {
            slowed.erase(change.node);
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

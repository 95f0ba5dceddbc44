#include "engine/session/editing/repair_rules.h"

#include "engine/faults/actions/repair.h"
#include "engine/faults/actions/verbs.h"
#include "engine/scenario/parser/request_repairs.h"

#include <algorithm>

namespace lightcone::session {

RepairRules::RepairRules(const trace::RunInfo& about)
    : m_ledger(about)
    , m_repairRequests(scenario::parser::repairRequestsOf(about.card))
{
}

std::optional<faults::actions::Act> RepairRules::repairFor(const faults::actions::Act& fault) const
{
    const auto* request = std::get_if<faults::actions::Request>(&fault);
    if (request == nullptr) {
        return repairOf(fault);
    }
    return scenario::parser::repairOfRequest(*request, m_repairRequests);
}

bool RepairRules::isRepair(const faults::actions::Act& act) const
{
    const auto* request = std::get_if<faults::actions::Request>(&act);
    return request != nullptr ? std::ranges::count(m_repairRequests, request->body.text) > 0
                              : roleOf(verbOf(act)) == faults::actions::VerbRole::EndsFault;
}

bool RepairRules::isLasting(const faults::actions::Act& act) const
{
    return roleOf(verbOf(act)) == faults::actions::VerbRole::StartsFault
        || (std::holds_alternative<faults::actions::Request>(act) && repairFor(act));
}

RepairReach RepairRules::reachOf(const faults::actions::Act& repair,
                                 const faults::actions::Act& fault) const
{
    if (!isRepair(repair) || !isLasting(fault)) {
        return RepairReach::None;
    }
    if (std::holds_alternative<faults::actions::Request>(fault)) {
        const auto expected = std::get<faults::actions::Request>(repairFor(fault).value());
        const auto* request = std::get_if<faults::actions::Request>(&repair);
        return request != nullptr && request->body == expected.body && request->to == expected.to
            ? RepairReach::Whole
            : RepairReach::None;
    }
    auto ledger = m_ledger;
    ledger.apply(fault, EventId(1));
    if (const auto* end = std::get_if<faults::actions::EndFault>(&repair)) {
        return ledger.find(faults::actions::EndFault{end->fault}) != nullptr ? RepairReach::Whole
                                                                             : RepairReach::None;
    }
    if (ledger.affectedBy(repair).empty()) {
        return RepairReach::None;
    }
    return ledger.apply(repair, EventId(2)).empty() ? RepairReach::Part : RepairReach::Whole;
}

} // namespace lightcone::session

#include "engine/scenario/parser/request_repairs.h"

#include "engine/faults/actions/verbs.h"
#include "engine/trace/card_rows.h"

namespace lightcone::scenario::parser {

std::vector<std::string> repairRequestsOf(const node::Card& card)
{
    std::vector<std::string> repairs;
    for (const auto& row : card.pictures.episodes) {
        if (const auto request = trace::fieldPathOf(row, "repair"); !request.empty()) {
            repairs.emplace_back(request);
        }
    }
    return repairs;
}

std::optional<faults::actions::Request> repairOfRequest(const faults::actions::Request& fault,
                                                        std::span<const std::string> repairs)
{
    using faults::actions::splitVerb;
    for (const auto& body : repairs) {
        if (body != fault.body.text && splitVerb(body).word == splitVerb(fault.body.text).word) {
            return faults::actions::Request{{body}, fault.from, fault.to};
        }
    }
    return std::nullopt;
}

} // namespace lightcone::scenario::parser

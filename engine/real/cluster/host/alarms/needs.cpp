#include "engine/real/cluster/host/alarms/needs.h"

#include "engine/trace/card_evaluator.h"
#include "engine/trace/card_rows.h"
#include "engine/trace/parsed_number.h"

#include <boost/json/value.hpp>

namespace lightcone::real::cluster {

std::int64_t sumOf(std::string_view terms, const trace::CardEvaluator& parameters, std::int64_t all)
{
    const auto valueOf = [&](std::string_view term) -> std::int64_t {
        const auto word = parameters.textAt(term).value_or(std::string(term));
        return term == "all"     ? all
            : term == "majority" ? all / 2 + 1
                                 : trace::parsedNumber<int>(word).value_or(0);
    };
    std::int64_t count = 0;
    while (!terms.empty()) {
        auto part = trace::takeUpTo(terms, "+");
        for (int sign = 1; !part.empty(); sign = -1) {
            count += sign * valueOf(trace::takeUpTo(part, "-"));
        }
    }
    return count;
}

boost::json::array quorumRequirementsJson(const node::Card& card, const node::Setup& setup)
{
    trace::RunInfo about;
    about.members = setup.members;
    const trace::CardEvaluator parameters(about, &setup.parameters);
    boost::json::array needs;
    for (const auto& row : card.pictures.episodes) {
        const auto terms = trace::fieldPathOf(row, "needs");
        if (terms.empty() || !parameters.holds(row.when)) {
            continue;
        }
        boost::json::array among;
        for (const auto& member : setup.members) {
            if (trace::CardEvaluator(about, nullptr, member.id)
                    .holds(trace::fieldPathOf(row, "among"))) {
                among.emplace_back(member.name);
            }
        }
        const auto count = sumOf(terms, parameters, std::ssize(among));
        needs.push_back(boost::json::object{{"among", std::move(among)}, {"count", count}});
    }
    return needs;
}

} // namespace lightcone::real::cluster

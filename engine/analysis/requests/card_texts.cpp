#include "engine/analysis/requests/card_texts.h"

#include <algorithm>

namespace lightcone::analysis::requests {
namespace {

std::vector<std::string> splitText(std::string_view text, std::string_view separators)
{
    std::vector<std::string> parts;
    for (auto at = text.find_first_not_of(separators); at != std::string_view::npos;) {
        const auto end = std::min(text.find_first_of(separators, at), text.size());
        parts.emplace_back(text.substr(at, end - at));
        at = text.find_first_not_of(separators, end);
    }
    return parts;
}

} // namespace

std::vector<std::string> namesIn(std::string_view text)
{
    return splitText(text, " \t\r\n,");
}

std::vector<std::vector<std::string>> groupsIn(std::string_view text)
{
    std::vector<std::vector<std::string>> groups;
    for (const auto& group : splitText(text, "|")) {
        groups.push_back(splitText(group, " \t\r\n"));
    }
    return groups;
}

std::vector<RegionDistance> distancesIn(std::string_view text)
{
    std::vector<RegionDistance> distances;
    const auto words = namesIn(text);
    for (std::size_t i = 0; i + 2 < words.size(); i += 3) {
        if (const auto distance = parseDuration(words[i + 2])) {
            distances.push_back({words[i], words[i + 1], *distance});
        }
    }
    return distances;
}

node::StepPlans stepPlansIn(const std::string& text, const node::Pictures& pictures,
                            const node::BoardCard& board)
{
    if (pictures.parseStepPlans != nullptr) {
        return pictures.parseStepPlans(text);
    }
    const auto words = splitText(text, " \t\r\n:,;=()");
    node::StepPlans plans;
    std::string service;
    node::StepPlans::Step* step = nullptr;
    for (std::size_t i = 0; i < words.size(); ++i) {
        const auto is = [&](std::string_view meaning) {
            return std::ranges::any_of(board.fields, [&](const node::FieldCard& field) {
                return field.meaning == meaning && field.path == words[i];
            });
        };
        const auto next = i + 1 < words.size() ? words[i + 1] : std::string();
        if (is("serviceWord") || is("chainWord")) {
            service = is("serviceWord") ? next : "";
            step = nullptr;
            if (is("chainWord")) {
                plans.chains.push_back({next});
            }
            ++i;
        } else if (!service.empty()) {
            plans.values.push_back({service, words[i++], next});
        } else if (is("stepWord") && !plans.chains.empty()) {
            step = &plans.chains.back().steps.emplace_back(node::StepPlans::Step{next});
        } else if (step != nullptr) {
            step->member = is("nodeWord") ? next : step->member;
            step->isUndoable = step->isUndoable || is("undoWord");
            step->isPivot = step->isPivot || is("pivotWord");
        }
    }
    std::erase_if(plans.chains, [](const auto& chain) { return chain.steps.empty(); });
    return plans;
}

} // namespace lightcone::analysis::requests

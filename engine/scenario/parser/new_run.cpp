#include "engine/scenario/parser/new_run.h"

#include "engine/scenario/parser/plan.h"
#include "engine/trace/card_evaluator.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <map>

namespace lightcone::scenario::parser {
namespace {

using namespace std::chrono_literals;

/// Returns a plan for the cluster line without the settings that are not valid yet, such as a
/// strategy that needs one of the proposed parameters.
PlanPtr draftOf(const ClusterLine& cluster)
{
    Scenario draft;
    draft.cluster = cluster;
    auto plan = preparePlan(draft);
    if (!plan) {
        draft.cluster.settings.clear();
        for (const auto& setting : cluster.settings) {
            if (preparePlan(draft, {setting})) {
                draft.cluster.settings.push_back(setting);
            }
        }
        plan = preparePlan(draft);
    }
    return plan ? *plan : nullptr;
}

/// Returns the settings that tell the protocol about its regions. The board that draws the regions
/// specifies which parameters hold them, and which members count.
std::vector<Setting> regionParameters(const trace::RunInfo& about, const node::BoardCard& board)
{
    std::map<std::string, std::string_view> paths;
    for (const auto& field : board.fields) {
        paths[field.meaning] = field.path;
    }
    std::vector<std::string> homes;
    for (const auto& member : about.members) {
        for (const auto& region : about.regions) {
            if (std::ranges::contains(region.nodes, member.id)
                && trace::CardEvaluator(about, nullptr, member.id).holds(paths["rows"])) {
                homes.push_back(region.name);
            }
        }
    }
    std::vector<std::string> distances;
    const auto& regions = about.regions;
    for (std::size_t a = 0; a < regions.size(); ++a) {
        for (auto b = a + 1; b < regions.size(); ++b) {
            if (std::ranges::contains(homes, regions[a].name)
                && std::ranges::contains(homes, regions[b].name)) {
                distances.push_back(fmt::format("{} {} {}", regions[a].name, regions[b].name,
                                                toScenarioText(regions[a].latencies[b])));
            }
        }
    }
    std::vector<Setting> settings;
    const auto add = [&](std::string_view path, std::string value) {
        if (trace::takeUpTo(path, ".") == "parameters" && !value.empty()) {
            settings.push_back({std::string(path), std::move(value)});
        }
    };
    add(paths["regions"], fmt::to_string(fmt::join(homes, " ")));
    add(paths["distances"], fmt::to_string(fmt::join(distances, ", ")));
    return settings;
}

std::vector<Setting> proposedParameters(const trace::RunInfo& about, bool isFar)
{
    const auto& pictures = about.card.pictures;
    std::vector<Setting> settings;
    for (const auto& parameter : about.card.parameters) {
        const auto rowOf = [&](const char* prefix) {
            return std::ranges::find(pictures.fields, prefix + parameter.name,
                                     &node::WordsCard::name);
        };
        auto row = rowOf("newRun.far.");
        row = isFar && row != pictures.fields.end() ? row : rowOf("newRun.");
        if (row != pictures.fields.end()) {
            settings.push_back({parameter.name, row->words});
        }
    }
    if (!pictures.boards.empty()) {
        std::ranges::move(regionParameters(about, pictures.boards.front()),
                          std::back_inserter(settings));
    }
    return settings;
}

} // namespace

std::uint32_t NewRunDefaults::clientsFor(std::uint32_t requestsASecond) const
{
    const double hanging = requestsASecond * std::chrono::duration<double>(timeout).count();
    return static_cast<std::uint32_t>(std::clamp(hanging + 2, 1.0, 1000.0));
}

std::string NewRunDefaults::loadLine(std::uint32_t requestsASecond) const
{
    return fmt::format("load loop=open rate={}/s {}", requestsASecond, load);
}

std::vector<Setting> measuredLimitsFor(const node::Card& card)
{
    if (std::ranges::contains(card.pictures.boards, "queues", &node::BoardCard::kind)) {
        return {};
    }
    std::vector<Setting> limits{{"cpuTime", "10us"}, {"nodeBandwidth", "80MB/s"}};
    // Omit a limit if the protocol has a parameter of the same name, which would receive the value
    // instead.
    std::erase_if(limits, [&](const Setting& each) {
        return std::ranges::contains(card.parameters, each.key, &node::ParameterCard::name);
    });
    return limits;
}

NewRunDefaults newRunDefaultsFor(const ClusterLine& cluster)
{
    const auto plan = draftOf(cluster);
    if (!plan) {
        return {};
    }
    const auto& about = plan->about;
    const bool isFar = std::ranges::any_of(about.regions, [](const trace::Region& region) {
        return std::ranges::max(region.latencies) >= 20ms;
    });
    NewRunDefaults proposal{.parameters = proposedParameters(about, isFar),
                            .timeout = plan->settings.clientPatience};
    const auto& rows = about.card.pictures.traffic;
    const auto row = std::ranges::find_if(rows, [&](const node::TrafficCard& each) {
        return trace::CardEvaluator(about, &about.parameters).holds(each.when);
    });
    if (row != rows.end()) {
        proposal.description = row->words;
        proposal.load = row->load;
        proposal.rate = isFar ? std::max(row->rate / 4, 5U) : row->rate;
        if (const auto parsed = parseScenario("cluster any " + row->settings)) {
            proposal.simulationSettings = parsed->cluster.settings;
        }
    }
    std::ranges::move(measuredLimitsFor(about.card),
                      std::back_inserter(proposal.simulationSettings));
    for (auto* settings : {&proposal.parameters, &proposal.simulationSettings}) {
        std::erase_if(*settings, [&](const Setting& each) {
            return std::ranges::contains(cluster.settings, each.key, &Setting::key);
        });
    }
    for (auto& setting : proposal.simulationSettings) {
        const bool isTimeout = setting.key == "clientPatience";
        if (const auto near = parseDuration(setting.value);
            near && (isTimeout || setting.key == "clientTimeout")) {
            const auto time = *near + (!isFar ? 0ms : isTimeout ? 3000ms : 700ms);
            setting = {setting.key, toScenarioText(time)};
            proposal.timeout = isTimeout ? time : proposal.timeout;
        }
    }
    return proposal;
}

} // namespace lightcone::scenario::parser

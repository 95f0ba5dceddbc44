#include "engine/search/find/bug_requirements.h"

#include "engine/scenario/parser/bug_settings.h"

#include <algorithm>
#include <array>
#include <utility>

namespace lightcone::search::find {
namespace {

using Settings = std::vector<scenario::parser::Setting>;

/// The number of times per run that the search may inject a fault which the injected bug needs.
constexpr std::uint32_t neededAmount = 2;

/// Adds `clients=3` to the settings, because concurrent requests need several clients. A scenario
/// that sets `clients` or has a load keeps its number of clients.
Settings withClients(Settings added, const scenario::parser::Scenario& scenario)
{
    const auto isClients = [](const auto& setting) { return setting.key == "clients"; };
    const bool loaded = std::ranges::any_of(scenario.lines, [](const scenario::parser::Line& line) {
        return std::get_if<scenario::parser::Load>(
                   std::get_if<scenario::parser::Act>(&line.statement))
            != nullptr;
    });
    if (!loaded && std::ranges::none_of(scenario.cluster.settings, isClients)
        && std::ranges::none_of(added, isClients)) {
        added.push_back({"clients", "3"});
    }
    return added;
}

void addFaults(const node::MistakeCard& mistake, SearchGoal& goal, BugRequirements& needs)
{
    for (const auto& card : budgetCards()) {
        const std::string name(card.name);
        if (!std::ranges::contains(mistake.faults, name) || goal.budget.*card.amount > 0) {
            continue;
        }
        if (goal.strategy == Strategy::All || std::ranges::contains(goal.explicitBudgets, name)) {
            needs.missingFaults.push_back(name);
        } else {
            goal.budget.*card.amount = neededAmount;
            needs.faults.push_back(name);
        }
    }
}

/// Returns the search context with the added settings, or nullopt if they break a line or the
/// query.
std::optional<SearchContext> contextWith(const Settings& added, const SearchContext& written,
                                         const SearchGoal& goal)
{
    const std::array known{written.plan->protocol};
    const auto plan = added.empty() ? Result<scenario::parser::PlanPtr>(written.plan)
                                    : preparePlan(written.plan->scenario, added, known);
    auto context = plan ? contextOf(*plan, goal) : plan.error();
    return context && context->past.acts.size() >= written.past.acts.size()
        ? std::optional(std::move(*context))
        : std::nullopt;
}

} // namespace

Result<PreparedSearch> addBugRequirements(const SearchContext& written, SearchGoal goal)
{
    const auto& scenario = written.plan->scenario;
    BugRequirements needs;
    std::vector<Settings> choices;
    if (const auto* mistake = injectedBugOf(*written.plan)) {
        needs.mistake = mistake->name;
        addFaults(*mistake, goal, needs);
        // Only a random or automatic search for a violated invariant may add helpful settings and
        // requests. The result of a query, or a proof of absence, must apply to the cluster as
        // written.
        const bool hunts = goal.question.empty() && goal.anomaly == Anomaly::None
            && (goal.strategy == Strategy::Automatic || goal.strategy == Strategy::Random);
        if (hunts && goal.requests.empty()) {
            goal.requests = needs.requests = mistake->requests;
        }
        const std::array known{written.plan->protocol};
        if (hunts) {
            choices.push_back(
                settingsForBug(scenario.cluster, scenario::parser::BugSettings::Helpful, known));
        }
        choices.push_back(
            settingsForBug(scenario.cluster, scenario::parser::BugSettings::Necessary, known));
    }
    choices.emplace_back();
    for (const auto& added : choices) {
        const auto all = goal.budget.requests == 0 ? added : withClients(added, scenario);
        auto context = contextWith(all, written, goal);
        if (!context && all != added) {
            context = contextWith(added, written, goal);
        }
        if (context) {
            needs.settings = toText(added);
            needs.cannotAct = whyBugCannotTrigger(*context->plan).value_or("");
            return PreparedSearch{std::move(goal), std::move(*context), std::move(needs)};
        }
    }
    return contextOf(written.plan, goal).error();
}

} // namespace lightcone::search::find

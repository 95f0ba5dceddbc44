#include "engine/find/needs.h"

#include "engine/scenario/mistake_needs.h"

#include <algorithm>
#include <array>
#include <utility>

namespace lightcone::find {
namespace {

using Settings = std::vector<scenario::Setting>;

/// How often a fault that the mistake needs may happen in one run.
constexpr std::uint32_t neededAmount = 2;

/// Concurrent requests need several clients. A scenario that sets `clients` or has a load keeps its
/// own.
Settings withClients(Settings added, const scenario::Scenario& scenario)
{
    const auto isClients = [](const auto& setting) { return setting.key == "clients"; };
    const bool loaded = std::ranges::any_of(scenario.lines, [](const scenario::Line& line) {
        return std::get_if<scenario::Load>(std::get_if<scenario::Act>(&line.doing)) != nullptr;
    });
    if (!loaded && std::ranges::none_of(scenario.cluster.settings, isClients)
        && std::ranges::none_of(added, isClients)) {
        added.push_back({"clients", "3"});
    }
    return added;
}

void addFaults(const node::MistakeCard& mistake, Search& wish, MistakeNeeds& needs)
{
    for (const auto& card : budgetCards()) {
        const std::string name(card.name);
        if (std::ranges::count(mistake.faults, name) == 0 || wish.budget.*card.amount > 0) {
            continue;
        }
        if (wish.strategy == Strategy::All || std::ranges::count(wish.chosen, name) > 0) {
            needs.missingFaults.push_back(name);
        } else {
            wish.budget.*card.amount = neededAmount;
            needs.faults.push_back(name);
        }
    }
}

/// Nothing if a line or the question does not work with these settings.
std::optional<SearchContext> contextWith(const Settings& added, const SearchContext& written,
                                         const Search& wish)
{
    const std::array known{written.plan->protocol};
    const auto plan = added.empty() ? Result<scenario::PlanPtr>(written.plan)
                                    : prepare(written.plan->scenario, added, known);
    auto context = plan ? contextOf(*plan, wish) : plan.error();
    return context && context->past.acts.size() >= written.past.acts.size()
        ? std::optional(std::move(*context))
        : std::nullopt;
}

} // namespace

Result<CompletedSearch> completed(const SearchContext& written, Search wish)
{
    const auto& scenario = written.plan->scenario;
    MistakeNeeds needs;
    std::vector<Settings> choices;
    if (const auto* mistake = mistakeOf(*written.plan)) {
        needs.mistake = mistake->name;
        addFaults(*mistake, wish, needs);
        // An answer to a question, and a "there is none", must be about the written cluster.
        const bool hunts = wish.question.empty()
            && (wish.strategy == Strategy::Automatic || wish.strategy == Strategy::Random);
        if (hunts && wish.requests.empty()) {
            wish.requests = needs.requests = mistake->requests;
        }
        const std::array known{written.plan->protocol};
        if (hunts) {
            choices.push_back(
                settingsForMistake(scenario.cluster, scenario::Needs::Helpful, known));
        }
        choices.push_back(settingsForMistake(scenario.cluster, scenario::Needs::Necessary, known));
    }
    choices.emplace_back();
    for (const auto& added : choices) {
        const auto all = wish.budget.requests == 0 ? added : withClients(added, scenario);
        auto context = contextWith(all, written, wish);
        if (!context && all != added) {
            context = contextWith(added, written, wish);
        }
        if (context) {
            needs.settings = toText(added);
            needs.cannotAct = whyMistakeCannotAct(*context->plan).value_or("");
            return CompletedSearch{std::move(wish), std::move(*context), std::move(needs)};
        }
    }
    return contextOf(written.plan, wish).error();
}

} // namespace lightcone::find

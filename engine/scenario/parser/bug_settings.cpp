#include "engine/scenario/parser/bug_settings.h"

#include "engine/describe/text.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::scenario::parser {
namespace {

/// A setting that an injected bug requires, such as "strategy=quorum" or "strategy!=quorum".
struct NeededSetting
{
    Setting setting;
    bool excluded = false; ///< true for "!=", where any other value is acceptable
};

std::vector<NeededSetting> neededSettingsIn(const std::string& written)
{
    auto plain = written;
    for (auto at = plain.find("!="); at != std::string::npos; at = plain.find("!=")) {
        plain.erase(at, 1);
    }
    const auto parsed = parseScenario("cluster any " + plain + "\n").value();
    std::vector<NeededSetting> needs;
    for (const auto& setting : parsed.cluster.settings) {
        const bool excluded = (" " + written).find(" " + setting.key + "!=") != std::string::npos;
        needs.push_back({{setting.key, setting.value}, excluded});
    }
    return needs;
}

/// Returns true if the protocol's parameter has the setting's value.
bool isInForce(const Setting& setting, const Plan& plan)
{
    const auto* value = plan.setup->parameters.find(setting.key);
    if (value == nullptr) {
        return false;
    }
    if (value->kind() == describe::ShapeKind::Text) {
        return value->asText() == setting.value;
    }
    const auto expected = describe::parse(value->shape(), setting.value);
    return expected && *expected == *value;
}

bool isUnmet(const NeededSetting& need, const Plan& plan)
{
    return plan.setup->parameters.find(need.setting.key) != nullptr
        && isInForce(need.setting, plan) == need.excluded;
}

} // namespace

const node::MistakeCard* injectedBugOf(const Plan& plan)
{
    if (plan.protocol == nullptr) {
        return nullptr;
    }
    const auto& cards = plan.protocol->card().mistakes;
    const auto found = std::ranges::find_if(cards, [&](const node::MistakeCard& card) {
        return isInForce({"mistake", card.name}, plan);
    });
    return found == cards.end() ? nullptr : &*found;
}

std::vector<Setting> settingsForBug(const ClusterLine& cluster, BugSettings needs, Protocols known)
{
    const auto planWith = [&](const std::vector<Setting>& settings) {
        Scenario bare;
        bare.cluster = cluster;
        return preparePlan(std::move(bare), settings, known);
    };
    const auto plan = planWith({});
    const auto* mistake = plan ? injectedBugOf(**plan) : nullptr;
    if (mistake == nullptr) {
        return {};
    }
    auto expected = mistake->settings;
    expected += needs == BugSettings::Helpful ? " " + mistake->helpfulSettings : "";
    std::vector<Setting> added;
    for (const auto& [setting, excluded] : neededSettingsIn(expected)) {
        const bool written = std::ranges::contains(cluster.settings, setting.key, &Setting::key);
        if (excluded || written || isInForce(setting, **plan)) {
            continue;
        }
        added.push_back(setting);
        if (!planWith(added)) {
            added.pop_back();
        }
    }
    // If the written settings prevent the bug from triggering, adding more settings is useless.
    return whyBugCannotTrigger(*planWith(added).value()) ? std::vector<Setting>{} : added;
}

std::optional<std::string> whyBugCannotTrigger(const Plan& plan)
{
    const auto* mistake = injectedBugOf(plan);
    if (mistake == nullptr) {
        return std::nullopt;
    }
    for (const auto& need : neededSettingsIn(mistake->settings)) {
        if (isUnmet(need, plan)) {
            const auto& key = need.setting.key;
            const auto actual =
                describe::toText(*plan.setup->parameters.find(key), plan.about.names());
            return fmt::format("the injected bug {} has no effect with {}={}: it needs {}",
                               mistake->name, key, actual,
                               need.excluded ? "another value" : toText(std::vector{need.setting}));
        }
    }
    return std::nullopt;
}

} // namespace lightcone::scenario::parser

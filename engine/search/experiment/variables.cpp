#include "engine/search/experiment/variables.h"

#include "engine/faults/actions/regions.h"
#include "engine/node/parameters.h"
#include "engine/scenario/parser/new_run.h"
#include "engine/scenario/parser/workload.h"
#include "engine/trace/card_evaluator.h"

#include <cmath>
#include <fmt/format.h>
#include <set>

namespace lightcone::search::experiment {
namespace {

using describe::ShapeKind;
using Texts = std::vector<std::string>;

const std::vector<node::VariableCard>& commonVariables()
{
    static const std::vector<node::VariableCard> cards{
        {"geography", "regions", "p90"},
        {"latency", "network latency", "p50"},
        {"loss", "packet loss", "p99"},
        {"sync", "disk latency", "p50"},
        {"load.rate", "requests per second", "p99"},
        {"clientTimeout", "client timeout", "unavailable"},
    };
    return cards;
}

std::string parameterText(const describe::Value& value)
{
    return value.kind() == ShapeKind::Text    ? value.asText()
        : value.kind() == ShapeKind::Duration ? toScenarioText(value.asDuration())
                                              : describe::toText(value);
}

/// Returns a number or a duration as a double, and 0 for any other value.
double magnitudeOf(const describe::Value& value)
{
    const auto kind = value.kind();
    return kind == ShapeKind::Duration ? static_cast<double>(value.asDuration().count())
        : kind == ShapeKind::Int || kind == ShapeKind::UInt || kind == ShapeKind::Real
        ? value.asReal()
        : 0;
}

std::string magnitudeText(ShapeKind kind, double number)
{
    const auto whole = std::llround(std::clamp(number, -1e18, 1e18));
    return kind == ShapeKind::Duration ? toScenarioText(Duration(whole))
        : kind == ShapeKind::Real      ? fmt::format("{:g}", number)
                                       : std::to_string(whole);
}

Texts magnitudesAround(ShapeKind kind, double own)
{
    std::set<double> numbers{own / 2, own, own * 2, own * 4};
    if (kind == ShapeKind::Duration) {
        numbers = own > 0 ? numbers : std::set<double>{0, 1e7, 5e7, 2e8};
    } else if (kind != ShapeKind::Real && own <= 3) {
        numbers = {own, 1, 2, 3, 5};
    } else if (own == 0) {
        numbers = {0, 0.1, 0.5};
    }
    Texts values;
    for (const auto number : numbers) {
        values.push_back(magnitudeText(kind, number));
    }
    return values;
}

Texts candidatesOfParameter(const describe::Value& own)
{
    Texts values;
    for (const auto& each : own.shape()->enumerators) {
        values.push_back(each.name);
    }
    return own.kind() == ShapeKind::Enum || own.kind() == ShapeKind::Text
        ? values
        : magnitudesAround(own.kind(), magnitudeOf(own));
}

Texts candidatesOf(const Variable& variable, const scenario::parser::Plan& cluster)
{
    static const std::map<std::string, Texts> usual{
        {"nodes", {"3", "5", "7"}},
        {"latency", {"100us..500us", "1ms..5ms", "10ms..20ms", "30ms..40ms"}},
        {"sync", {"200us", "2ms", "10ms"}},
        {"loss", {"0", "1%", "5%", "10%"}},
        {"duplicate", {"0", "5%", "20%"}},
        {"reorder", {"0", "5%", "20%"}},
        {"bandwidth", {"10kB/s", "100kB/s", "1MB/s"}},
        {"nodeBandwidth", {"100kB/s", "1MB/s", "80MB/s"}},
        {"cpuTime", {"10us", "100us", "1ms"}},
        {"clients", {"1", "4", "16", "64"}},
        {"load.keys", {"2", "5", "50", "1000"}},
        {"load.distribution", {"uniform", "zipf 0.99", "hot 10% 90%"}},
        {"load.arrivals", {"poisson", "even"}},
        {"load.length", {"10", "1000", "10000"}},
        {"load.seed", {"1", "2", "3"}},
    };
    const auto& name = variable.card.name;
    if (const auto found = usual.find(name); found != usual.end()) {
        return found->second;
    }
    if (variable.baselineValue == "true" || variable.baselineValue == "false") {
        return {"true", "false"};
    }
    if (variable.scope == Variable::Scope::Protocol) {
        return candidatesOfParameter(
            *cluster.about.parameters.find(variable.card.parameters.front()));
    }
    if (const auto time = parseDuration(variable.baselineValue)) {
        return magnitudesAround(ShapeKind::Duration, static_cast<double>(time->count()) / 2);
    }
    if (name == "load.rate") {
        const auto rate = scenario::parser::parseRate(variable.baselineValue);
        return magnitudesAround(ShapeKind::Real, rate ? *rate : 100);
    }
    Texts values;
    if (name == faults::actions::geographySetting) {
        for (const auto& each : faults::actions::geographies) {
            values.emplace_back(each.name);
        }
    }
    return values;
}

std::vector<Variable> singleVariables(const ExperimentDesign& design,
                                      const scenario::parser::Plan& cluster)
{
    std::vector<Variable> all;
    std::set<std::string> known{"seed"};
    const auto add = [&](Variable::Scope of, const std::string& key, const std::string& text,
                         const std::string& own) {
        const auto name = of == Variable::Scope::Load ? "load." + key : key;
        if (known.insert(name).second) {
            all.push_back({of, {name, "", "", {key}}, text, own});
        }
    };
    for (const auto& each : cluster.about.card.parameters) {
        add(Variable::Scope::Protocol, each.name, each.text,
            parameterText(*cluster.about.parameters.find(each.name)));
    }
    for (const auto& each : sim::settingCards()) {
        add(Variable::Scope::World, each.name, each.text,
            sim::settingText(cluster.settings, each.name));
    }
    for (const auto& each : design.lines) {
        if (each.condition) {
            add(Variable::Scope::Lines, each.condition->key, "", "");
        }
        if (const auto* load = actAs<faults::actions::Load>(each.line);
            load != nullptr && !load->stop) {
            const auto rate = rateOf(*load);
            add(Variable::Scope::Load, "rate", "", rate ? fmt::format("{}/s", *rate) : "");
            for (const auto* key : {"keys", "distribution", "mix", "arrivals", "length", "seed"}) {
                add(Variable::Scope::Load, key, "", valueOf(load->settings, key));
            }
        }
    }
    return all;
}

/// Applies the value to all loads. A change of the rate keeps the ratio between the loads' rates,
/// and a higher rate also adds clients.
void applyToLoads(const Variable& variable, const std::string& value, std::uint32_t clients,
                  ExperimentDesign& design)
{
    const auto& key = variable.card.parameters.front();
    const auto own = scenario::parser::parseRate(variable.baselineValue);
    const auto requested = scenario::parser::parseRate(value);
    const auto factor = key == "rate" && own && requested ? *requested / *own : 0;
    for (auto& each : design.lines) {
        if (auto* load = actAs<faults::actions::Load>(each.line); load != nullptr && !load->stop) {
            const auto rate = factor * rateOf(*load).value_or(0);
            assignSetting(load->settings, key, rate > 0 ? fmt::format("{:.10g}/s", rate) : value);
        }
    }
    if (factor > 1 && !std::ranges::contains(design.variations, "clients", &Variation::key)) {
        assignSetting(design.cluster.settings, "clients",
                      magnitudeText(ShapeKind::UInt, std::min(1000.0, clients * factor)));
    }
}

bool hasFaults(const ExperimentDesign& design)
{
    return std::ranges::any_of(design.lines, [&](const RunLine& each) {
        return std::holds_alternative<faults::actions::Act>(each.line.statement)
            && (!each.isProposed || design.takesProposal)
            && actAs<faults::actions::Load>(each.line) == nullptr
            && actAs<faults::actions::Request>(each.line) == nullptr
            && actAs<faults::actions::Reseed>(each.line) == nullptr;
    });
}

bool tellsOfRegions(const std::string& key)
{
    return key == "regions" || key == "distances";
}

/// Returns the cluster line with the protocol's region parameters reset to the values that a new
/// run would get.
scenario::parser::ClusterLine withRegionParameters(scenario::parser::ClusterLine cluster)
{
    const auto tells = [](const Setting& each) { return tellsOfRegions(each.key); };
    std::erase_if(cluster.settings, tells);
    std::ranges::copy_if(scenario::parser::newRunDefaultsFor(cluster).parameters,
                         std::back_inserter(cluster.settings), tells);
    return cluster;
}

/// Returns what 0 stands for in a protocol's parameter. Cards state this only in prose.
std::string zeroMeaningOf(const Variable& variable, const std::vector<Variable>& all)
{
    constexpr std::array offAtZero{"hedgeAfter",   "passOnAfter", "unhealthyAfter",
                                   "forgiveEvery", "silentAfter", "splitKeys",
                                   "splitLoad",    "mergeKeys",   "catchUpLog"};
    constexpr std::array unlimitedAtZero{"lease", "maxStaleness", "dropAfter"};
    const auto& name = variable.card.name;
    if (variable.scope != Variable::Scope::Protocol) {
        return {};
    }
    if (name == "q1" || name == "q2") {
        const bool isOtherSet = std::ranges::any_of(all, [&](const Variable& other) {
            return other.card.name == (name == "q1" ? "q2" : "q1") && other.baselineValue != "0";
        });
        return isOtherSet ? "the minimum" : "a majority";
    }
    const auto isName = [&](const char* each) { return name == each; };
    return std::ranges::any_of(offAtZero, isName)      ? "off"
        : std::ranges::any_of(unlimitedAtZero, isName) ? "unlimited"
                                                       : "";
}

} // namespace

std::optional<double> rateOf(const faults::actions::Load& load)
{
    const auto text = valueOf(load.settings, "rate");
    const auto rate = scenario::parser::parseRate(
        text.empty() && valueOf(load.settings, "think").empty() ? "100/s" : text);
    return rate ? std::optional(*rate) : std::nullopt;
}

std::uint32_t clientsFor(const faults::actions::Load& load)
{
    return static_cast<std::uint32_t>(std::lround(std::min(rateOf(load).value_or(0), 64.0)));
}

Result<scenario::parser::PlanPtr> clusterOf(const ExperimentDesign& design)
{
    scenario::parser::Scenario bare;
    bare.file = design.file;
    bare.cluster = design.cluster;
    return scenario::parser::preparePlan(std::move(bare));
}

std::vector<Variable> variablesOf(const ExperimentDesign& design,
                                  const scenario::parser::Plan& cluster)
{
    auto singles = singleVariables(design, cluster);
    const auto single = [&](const std::string& name) {
        return std::ranges::find(singles, name,
                                 [](const Variable& each) { return each.card.name; });
    };
    auto cards = cluster.about.card.variables;
    cards.insert(cards.end(), commonVariables().begin(), commonVariables().end());
    std::vector<Variable> all;
    for (auto& card : cards) {
        const auto first = single(card.parameters.empty() ? card.name : card.parameters.front());
        if (first == singles.end()
            || !trace::CardEvaluator(cluster.about, nullptr).holds(card.when)) {
            continue;
        }
        card.parameters = card.parameters.empty() ? first->card.parameters : card.parameters;
        // A fault affects too few requests to show in p50 or p90, so use another measure. The
        // outage is only suitable for comparing clusters that are about equally fast.
        if ((card.measure == "p50" || card.measure == "p90") && hasFaults(design)) {
            card.measure = card.name == "nodes" ? "unavailable" : "p99";
        }
        all.push_back({first->scope, card, first->text, first->baselineValue});
        if (first->card.name == card.name) {
            singles.erase(first);
        }
    }
    all.insert(all.end(), singles.begin(), singles.end());
    for (auto& variable : all) {
        variable.zeroMeaning = zeroMeaningOf(variable, all);
    }
    return all;
}

Result<std::string> canonicalValue(const Variable& variable, const std::string& value,
                                   const scenario::parser::Plan& cluster)
{
    const auto& key = variable.card.parameters.front();
    auto text = value;
    if (variable.scope == Variable::Scope::World) {
        auto settings = cluster.settings;
        if (const auto done = sim::assign(settings, key, value); !done) {
            return done.error();
        }
        text = sim::settingText(settings, key);
    } else if (variable.scope == Variable::Scope::Protocol) {
        const auto parsed = node::parseParameter(cluster.about.card, key, value);
        if (!parsed) {
            return parsed.error();
        }
        text = parameterText(*parsed);
    } else if (variable.scope == Variable::Scope::Load && key == "rate" && value != "max") {
        const auto rate = scenario::parser::parseRate(value);
        if (!rate) {
            return rate.error();
        }
        text = fmt::format("{}/s", *rate);
    }
    return {boost::system::in_place_value, std::move(text)};
}

void applyValue(const Variable& variable, const std::string& value,
                const scenario::parser::Plan& cluster, ExperimentDesign& design)
{
    std::erase_if(design.lines, [&](const RunLine& each) {
        return each.condition && each.condition->key == variable.card.name
            && each.condition->value != value;
    });
    const auto& keys = variable.card.parameters;
    if (variable.scope == Variable::Scope::Load) {
        applyToLoads(variable, value, cluster.settings.clients, design);
    } else if (variable.scope != Variable::Scope::Lines) {
        assignSetting(design.cluster.settings, keys.front(), value);
    }
    const auto& written = cluster.scenario.cluster;
    if (!valueOf(written.settings, "regions").empty()
        && std::ranges::is_permutation(written.settings, withRegionParameters(written).settings)
        && std::ranges::none_of(design.variations, tellsOfRegions, &Variation::key)) {
        design.cluster = withRegionParameters(design.cluster);
    }
    if (variable.scope != Variable::Scope::Protocol) {
        return;
    }
    const auto own = magnitudeOf(*cluster.about.parameters.find(keys.front()));
    const auto requested = node::parseParameter(cluster.about.card, keys.front(), value);
    for (const auto& key : std::span(keys).subspan(1)) {
        const auto* other = cluster.about.parameters.find(key);
        if (other != nullptr && requested && own > 0
            && !std::ranges::contains(design.variations, key, &Variation::key)) {
            assignSetting(
                design.cluster.settings, key,
                magnitudeText(other->kind(), magnitudeOf(*other) / own * magnitudeOf(*requested)));
        }
    }
}

Result<scenario::parser::PlanPtr> clusterWith(const Variable& variable, const std::string& value,
                                              const scenario::parser::Plan& cluster)
{
    ExperimentDesign design{.cluster = cluster.scenario.cluster};
    applyValue(variable, value, cluster, design);
    return clusterOf(design);
}

bool isCircumstance(const Variable& variable)
{
    static const std::set<std::string> ofClients{"clientTimeout", "clientBackOff", "clientPatience",
                                                 "retryRefused", "spreadClients"};
    static const std::set<std::string> ofWork{"service",   "serviceTime", "spread",   "slowShare",
                                              "slowTimes", "warmUp",      "coldTimes"};
    return variable.scope == Variable::Scope::Protocol
        ? ofWork.contains(variable.card.name)
        : variable.scope != Variable::Scope::World || !ofClients.contains(variable.card.name);
}

std::vector<WeakenedGuarantee> weakenedGuarantees(const scenario::parser::Plan& before,
                                                  const scenario::parser::Plan& after)
{
    std::vector<WeakenedGuarantee> weakened;
    for (const auto& each : before.about.card.guarantees) {
        if (each.strength(after.about.parameters) < each.strength(before.about.parameters)) {
            weakened.push_back({each.name, each.risk});
        }
    }
    return weakened;
}

std::vector<std::string> proposedValues(const Variable& variable,
                                        const scenario::parser::Plan& cluster)
{
    Texts values;
    for (const auto& candidate : candidatesOf(variable, cluster)) {
        const auto value = canonicalValue(variable, candidate, cluster);
        if (!value || std::ranges::contains(values, *value)) {
            continue;
        }
        if (clusterWith(variable, *value, cluster)) {
            values.push_back(*value);
        }
    }
    if (!variable.baselineValue.empty() && !std::ranges::contains(values, variable.baselineValue)) {
        const auto size = [](const std::string& text) {
            const auto delay = faults::network::parseLatency(text);
            return delay ? delay->typical.count() : std::strtoll(text.c_str(), nullptr, 10);
        };
        values.insert(std::ranges::find_if(values,
                                           [&](const auto& each) {
                                               return size(each) > size(variable.baselineValue);
                                           }),
                      variable.baselineValue);
    }
    return values;
}

} // namespace lightcone::search::experiment

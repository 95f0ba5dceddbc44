#include "engine/real/systems/proxy/plan.h"

#include "engine/faults/actions/verbs.h"
#include "engine/real/support/process/program.h"
#include "engine/scenario/parser/binding.h"
#include "engine/scenario/parser/real_systems.h"

#include <algorithm>
#include <cstring>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <glob.h>
#include <sstream>
#include <utility>

namespace lightcone::real::systems {

namespace {

using RandomKind = RandomFaults::Kind;

/// Returns why the system never supports an action, or "" if the action is supported.
struct UnsupportedActionReason
{
    const System& system;

    [[nodiscard]] std::string ofLoss() const
    {
        return system.traits().cuts == CutBehaviour::Lose ? ""
                                                          : system.card().title
                + " uses a byte stream, from which single messages cannot be dropped: expected cut "
                  "or a delay";
    }

    static std::string ofEnds(NodeId from, NodeId to)
    {
        if (isClient(from) || isClient(to)) {
            return "clients reach a real system without a proxy: expected a node such as n1";
        }
        return from && from == to ? "a link has two ends: expected two different nodes" : "";
    }

    [[nodiscard]] std::string ofChange(const faults::network::LinkChange& change) const
    {
        if (change.duplicate || change.reorder || change.reorderBy || change.bandwidth) {
            return "a real link is a TCP connection: expected latency or loss";
        }
        return change.loss ? ofLoss() : "";
    }

    std::string operator()(const sim::ChangeNetwork& fault) const { return ofChange(fault.change); }

    std::string operator()(const sim::ChangeLink& fault) const
    {
        auto why = ofEnds(fault.from, fault.to);
        return why.empty() ? ofChange(fault.change) : why;
    }

    std::string operator()(const sim::Partition& fault) const
    {
        for (const auto& group : fault.groups) {
            if (const auto client = std::ranges::find_if(group, isClient); client != group.end()) {
                return ofEnds(*client, {});
            }
        }
        return {};
    }

    std::string operator()(const sim::AddRule& fault) const
    {
        const auto& rule = fault.rule;
        if (rule.action == faults::network::RuleAction::Duplicate) {
            return "a real link is a TCP connection: expected drop, delay or hold";
        }
        if (!rule.message.empty() && !system.card().message->fieldIndex(rule.message)) {
            return "clients reach a real system without a proxy: expected a message between nodes";
        }
        auto why = ofEnds(rule.from.value_or(NodeId{}), rule.to.value_or(NodeId{}));
        return why.empty() && rule.action == faults::network::RuleAction::Drop ? ofLoss() : why;
    }

    template <class Other>
    std::string operator()(const Other& fault) const
    {
        if constexpr (requires { fault.from; }) {
            return ofEnds(fault.from, fault.to);
        } else {
            return {};
        }
    }
};

Result<void> readRandomKinds(std::string text, RunPlan& plan)
{
    std::vector<std::string> known{"crash", "pause", "partition", "cut", "delay", "loss"};
    const auto count = known.size() - (plan.system->traits().cuts == CutBehaviour::Lose ? 0 : 1);
    const auto own = plan.system->procedures(plan.bound->setup->parameters);
    known.resize(count);
    known.insert(known.end(), own.begin(), own.end());
    std::ranges::replace(text, ',', ' ');
    plan.faults.kinds.clear();
    plan.faults.procedures.clear();
    std::istringstream words(text);
    for (std::string word; words >> word && word != "none";) {
        if (word != "all" && !std::ranges::contains(known, word)) {
            return fail(fmt::format("expected all, none or some of {}, found '{}'",
                                    fmt::join(known, ", "), word.substr(0, 40)));
        }
        for (std::size_t i = 0; i < known.size(); ++i) {
            if (word != "all" && word != known[i]) {
                continue;
            }
            if (i < count) {
                plan.faults.kinds.push_back(static_cast<RandomKind>(i));
            } else {
                plan.faults.procedures.push_back(known[i]);
            }
        }
    }
    return {};
}

Result<void> readOwnSetting(RunPlan& plan, const scenario::parser::Setting& setting)
{
    if (setting.key == "faults") {
        return readRandomKinds(setting.value, plan);
    }
    if (setting.key == "interval" || setting.key == "faultsFor") {
        const auto time = faults::network::parseBoundedDuration(setting.value);
        if (!time || *time < std::chrono::milliseconds(100)) {
            return time ? fail("expected at least 100ms") : time.error();
        }
        (setting.key == "interval" ? plan.faults.interval : plan.faults.lasts) = *time;
    } else if (setting.key == "loss") {
        if (auto why = UnsupportedActionReason{*plan.system}.ofLoss(); !why.empty()) {
            return fail(std::move(why));
        }
    }
    return {};
}

Result<void> checkRealLines(RunPlan& plan)
{
    const auto& scenario = plan.bound->scenario;
    for (const auto& setting : scenario.cluster.settings) {
        if (const auto done = readOwnSetting(plan, setting); !done) {
            return failAt(setting.valuePosition, setting.key + ": " + done.error().message);
        }
    }
    for (const auto& line : scenario.lines) {
        if (line.when && line.when->kind == scenario::parser::LineTiming::Kind::Event) {
            return failAt(line.position,
                          "the events of a real system are numbered differently in each run: "
                          "expected a time, or until");
        }
        if (const auto* act = std::get_if<scenario::parser::Act>(&line.statement)) {
            if (const auto action = actionOf(*act, plan); !action) {
                return failAt(line.position, action.error().message);
            }
        }
    }
    return {};
}

/// Returns the folders that match a pattern of RequiredProgram::folders, highest version first.
std::vector<std::filesystem::path> foldersLike(const std::string& pattern)
{
    glob_t found{};
    std::vector<std::filesystem::path> folders;
    if (::glob(pattern.c_str(), GLOB_NOSORT, nullptr, &found) == 0) {
        folders.assign(found.gl_pathv, found.gl_pathv + found.gl_pathc);
    }
    ::globfree(&found);
    std::ranges::sort(folders, [](const auto& one, const auto& other) {
        return ::strverscmp(one.c_str(), other.c_str()) > 0;
    });
    return folders;
}

std::optional<std::filesystem::path> fileFor(const RequiredProgram& need, const System& system)
{
    std::vector<std::string> names;
    if (need.besideFirst) {
        const auto first = fileFor(system.traits().programs.front(), system);
        std::error_code ignored;
        if (first) {
            names = {std::filesystem::canonical(*first, ignored).replace_filename(need.program)};
        }
    } else {
        names = {need.program};
        names.insert(names.end(), need.substitutes.begin(), need.substitutes.end());
    }
    for (const auto& pattern : need.folders) {
        for (const auto& folder : foldersLike(pattern)) {
            names.push_back(folder / need.program);
        }
    }
    for (const auto& name : names) {
        if (const auto program = support::process::findProgram({name}, "/")) {
            return program->file;
        }
    }
    return std::nullopt;
}

Error missingProgramError(const RequiredProgram& need, const System& system)
{
    auto where = need.besideFirst ? "beside '" + system.traits().programs.front().program + "'"
                                  : std::string("in PATH");
    if (!need.folders.empty()) {
        where += fmt::format(" or in {}", fmt::join(need.folders, ", "));
    }
    if (!need.substitutes.empty()) {
        where += fmt::format(", nor is '{}'", fmt::join(need.substitutes, "' or '"));
    }
    return fail(
        fmt::format("'{}' is not {}: install the package {}", need.program, where, need.package));
}

} // namespace

std::vector<std::string> missingPackages(const System& system)
{
    std::vector<std::string> packages;
    for (const auto& need : system.traits().programs) {
        if (!fileFor(need, system) && !std::ranges::contains(packages, need.package)) {
            packages.push_back(need.package);
        }
    }
    return packages.empty() ? system.missingLibraries() : packages;
}

Result<PlanPtr> planOf(scenario::parser::Scenario scenario,
                       const std::vector<scenario::parser::Setting>& overrides,
                       const System* system)
{
    auto plan = std::make_shared<RunPlan>();
    plan->system = system != nullptr ? system : findSystem(scenario.cluster.protocol);
    if (plan->system == nullptr) {
        return fail("'" + scenario.cluster.protocol + "' is not a real system of this build");
    }
    auto bound = prepareReal(std::move(scenario), overrides, *plan->system,
                             {"seed", "clients", "latency", "loss", "clientPatience",
                              "clientBackOff", "faults", "interval", "faultsFor"});
    if (!bound) {
        return bound.error();
    }
    plan->bound = std::move(*bound);
    if (auto done = checkRealLines(*plan); !done) {
        auto error = done.error();
        error.file = error.line != 0 ? plan->bound->scenario.file : "";
        return error;
    }
    for (const auto& need : plan->system->traits().programs) {
        const auto file = fileFor(need, *plan->system);
        if (!file) {
            return missingProgramError(need, *plan->system);
        }
        plan->files[need.program] = *file;
    }
    if (const auto missing = plan->system->missingLibraries(); !missing.empty()) {
        return fail("a library cannot be loaded: install the package " + missing.front());
    }
    return PlanPtr(std::move(plan));
}

Result<sim::Action> actionOf(const scenario::parser::Act& act, const RunPlan& plan,
                             const analysis::query::ClusterView* nodes)
{
    if (const auto* why = whyUnsupported(act, faults::actions::Driver::Systems)) {
        return fail(why);
    }
    if (std::holds_alternative<scenario::parser::TimerAction>(act)) {
        // The reason for FireTimer also applies to `pick`.
        return fail(cardOf(faults::actions::Verb::FireTimer).notInSystems);
    }
    if (std::holds_alternative<scenario::parser::MessageAction>(act)) {
        return fail("real systems do not support manual stepping: expected a rule");
    }
    auto action = scenario::parser::actionOf(act, {plan.bound.get(), nodes});
    auto why = action ? std::visit(UnsupportedActionReason{*plan.system}, *action) : std::string();
    if (!why.empty()) {
        return fail(std::move(why));
    }
    return action;
}

} // namespace lightcone::real::systems

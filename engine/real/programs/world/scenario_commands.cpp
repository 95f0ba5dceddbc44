#include "engine/real/programs/world/scenario_commands.h"

#include "engine/faults/actions/verbs.h"
#include "engine/scenario/parser/binding.h"
#include "engine/scenario/parser/suggestion.h"

namespace lightcone::real::programs {

namespace {

using scenario::parser::Expect;

/// Returns a plan that names all nodes and services, including services that were never used.
scenario::parser::Plan namesFor(const ProgramSettings& settings, const trace::RunInfo& about)
{
    scenario::parser::Plan plan;
    plan.about = about;
    auto& members = plan.about.members;
    members.clear();
    for (std::uint32_t i = 0; i < settings.nodes + MaelstromServices::names.size(); ++i) {
        members.push_back({NodeId(i + 1),
                           i < settings.nodes
                               ? settings.workloadSettings.names.nameOf(NodeId(i + 1))
                               : std::string(MaelstromServices::names[i - settings.nodes]),
                           {}});
    }
    return plan;
}

Result<ScenarioCommand> requestOrder(const scenario::parser::Request& request,
                                     const ProgramSettings& settings,
                                     const scenario::parser::BindingContext& context,
                                     std::int64_t fresh)
{
    if (request.from) {
        return fail("each node has its own clients: expected a request without 'from'");
    }
    auto body = readRequest(*settings.workload, request.body.text, fresh);
    if (!body) {
        return failAt(request.body.position(), body.error().message);
    }
    const auto to =
        request.to ? scenario::parser::nodeOf(*request.to, context) : Result<NodeId>(NodeId{});
    if (!to) {
        return to.error();
    }
    if (to->value > settings.nodes) {
        return fail("only a program accepts requests: expected a node such as n1");
    }
    return ScenarioCommand(SendRequest{std::move(*body), *to});
}

Result<ScenarioCommand> loadOrder(const scenario::parser::Load& load)
{
    if (load.stop) {
        return ScenarioCommand(SetRate{});
    }
    if (load.settings.size() != 1 || load.settings.front().key != "rate") {
        return fail("the workload determines the requests to programs: expected load rate=100/s or "
                    "load stop");
    }
    const auto rate = readRate(load.settings.front().value);
    if (!rate) {
        return rate.error();
    }
    return ScenarioCommand(SetRate{*rate});
}

/// Returns why hosted programs never support this fault, or nullptr if the fault is supported.
template <class Fault>
const char* whyNever(const Fault& fault, const ProgramSettings& settings)
{
    Duration time{};
    if constexpr (requires { fault.node; }
                  && !std::is_same_v<Fault, sim::Isolate> && !std::is_same_v<Fault, sim::Rejoin>) {
        if (fault.node.value > settings.nodes) {
            return "a service never fails: expected a node such as n1";
        }
    } else if constexpr (requires { fault.from; }) {
        if (fault.from && fault.from == fault.to) {
            return "a link has two ends: expected two different nodes";
        }
    }
    if constexpr (requires { fault.by; }) {
        time = fault.by;
    } else if constexpr (requires { fault.rule.delay; }) {
        time = fault.rule.delay;
    } else if constexpr (requires { fault.change; }) {
        if (fault.change.bandwidth) {
            return "only a simulated link has a bandwidth: expected latency or loss";
        }
        time = fault.change.reorderBy.value_or(time);
    }
    return time < Duration::zero() || time > longestTime ? "expected a time of at most a day"
                                                         : nullptr;
}

Result<void> checkLine(const scenario::parser::Line& line, const ProgramSettings& settings,
                       const trace::RunInfo& about)
{
    const auto* act = std::get_if<scenario::parser::Act>(&line.statement);
    if ((line.when && line.when->kind == scenario::parser::LineTiming::Kind::Event)
        || (act != nullptr && std::holds_alternative<scenario::parser::MessageAction>(*act))) {
        return fail("the events of programs are numbered differently in each run: expected a time "
                    "or a rule");
    }
    if (std::holds_alternative<scenario::parser::Ask>(line.statement)) {
        return fail("a run of programs cannot pause for a question: expected say instead of ask");
    }
    if (const auto* expect = std::get_if<Expect>(&line.statement); expect != nullptr
        && (expect->kind == Expect::Kind::Linearizable || expect->kind == Expect::Kind::NoWriteLost
            || expect->kind == Expect::Kind::NoWriteErased)) {
        return fail("the workload already checks the history of programs: remove this line");
    }
    // Skip actions with a query, because it may name a field that no program has reported yet.
    if (act != nullptr && toText(*act).find('(') == std::string::npos) {
        if (const auto order = scenarioCommandOf(line.statement, settings, about); !order) {
            return order.error();
        }
    }
    if (const auto* expect = std::get_if<Expect>(&line.statement); expect != nullptr
        && expect->kind == Expect::Kind::Violated && !expect->query.text.empty()) {
        std::vector<std::string> names;
        for (const auto& rule : about.card.invariants) {
            if (rule.name != programRule) {
                names.push_back(rule.name);
            }
        }
        const auto& name = expect->query.text;
        const bool remarked = name == WorkloadChecker::duplicateRule
            && (about.card.id == "broadcast" || about.card.id == "g-set");
        if (!remarked && std::ranges::find(names, name) == names.end()) {
            return fail("'" + name + "' is not an invariant of " + about.card.id + ": "
                        + scenario::parser::suggestion(name, names));
        }
    }
    return {};
}

} // namespace

Result<void> checkLines(const ProgramSettings& settings)
{
    auto about = aboutOf(settings);
    for (std::uint32_t i = 0; i <= settings.load.clientsOf(settings.nodes); ++i) {
        about.clients.push_back("c" + std::to_string(i + 1));
    }
    for (const auto& line : settings.scenario.lines) {
        if (const auto good = checkLine(line, settings, about); !good) {
            return good.error().line != 0 ? good.error()
                                          : failAt(line.position, good.error().message);
        }
    }
    return {};
}

Result<ScenarioCommand> scenarioCommandOf(const scenario::parser::Statement& statement,
                                          const ProgramSettings& settings,
                                          const trace::RunInfo& about,
                                          const analysis::query::ClusterView* nodes,
                                          std::int64_t fresh)
{
    if (std::holds_alternative<scenario::parser::Stop>(statement)) {
        return ScenarioCommand(FinishAndCheck{});
    }
    const auto* act = std::get_if<scenario::parser::Act>(&statement);
    if (act == nullptr) {
        return fail("only actions on the cluster can be performed manually, not '"
                    + toText(statement) + "'");
    }
    if (const auto* why = whyUnsupported(*act, faults::actions::Driver::Programs)) {
        return fail(why);
    }
    if (std::holds_alternative<scenario::parser::TimerAction>(*act)) {
        // The reason for FireTimer also applies to `pick`.
        return fail(cardOf(faults::actions::Verb::FireTimer).notInPrograms);
    }
    if (const auto* load = std::get_if<scenario::parser::Load>(act)) {
        return loadOrder(*load);
    }
    const auto plan = namesFor(settings, about);
    const scenario::parser::BindingContext context{&plan, nodes};
    if (const auto* request = std::get_if<scenario::parser::Request>(act)) {
        return requestOrder(*request, settings, context, fresh);
    }
    auto action = scenario::parser::actionOf(*act, context);
    if (!action) {
        return action.error();
    }
    if (const auto* why =
            std::visit([&](const auto& fault) { return whyNever(fault, settings); }, *action)) {
        return fail(why);
    }
    return ScenarioCommand(std::move(*action));
}

} // namespace lightcone::real::programs

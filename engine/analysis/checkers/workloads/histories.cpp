#include "engine/analysis/checkers/workloads/histories.h"

#include "engine/analysis/checkers/workloads/exact_json.h"
#include "engine/analysis/checkers/workloads/history_file.h"
#include "engine/describe/json.h"
#include "engine/node/effects.h"
#include "engine/trace/capabilities.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <utility>

namespace lightcone::analysis::checkers {

namespace json = boost::json;
using history::OperationStatus;

namespace {

/// Returns whether a final read succeeded. If no read is marked as final, first marks the last read
/// (of each node, with `ofEachNode`), provided that it began after all updates.
bool findLastReads(std::vector<WorkloadOperation>& operations, bool ofEachNode)
{
    if (std::ranges::none_of(operations, &WorkloadOperation::isFinalRead)) {
        std::map<NodeId, WorkloadOperation*> newest;
        EventId added;
        for (auto& each : operations) {
            if (each.requestBody.at("type") == "read") {
                newest[ofEachNode ? each.node : NodeId{}] = &each;
            } else {
                added = std::max({added, each.request, each.reply});
            }
        }
        for (const auto& each : newest) {
            each.second->isFinalRead = each.second->request > added;
        }
    }
    return std::ranges::any_of(operations, [](const WorkloadOperation& each) {
        return each.isFinalRead && each.ending == OperationStatus::Ok;
    });
}

/// Passes the invocations and completions to the checker in event order. Operations that never
/// completed are passed to onCompleted() last.
void showInOrder(WorkloadChecker& checker, const std::vector<WorkloadOperation>& operations)
{
    std::vector<const WorkloadOperation*> ends;
    ends.reserve(operations.size());
    for (const auto& each : operations) {
        ends.push_back(&each);
    }
    std::ranges::stable_sort(ends, {},
                             [](const WorkloadOperation* each) { return each->reply.value - 1; });
    auto next = operations.begin();
    for (const auto* ended : ends) {
        for (; next != operations.end() && (!ended->reply || next->request < ended->reply);
             ++next) {
            checker.onInvoked(*next);
        }
        checker.onCompleted(*ended);
    }
}

Result<CheckedHistory> checkOperations(const WorkloadDefinition& workload,
                                       std::vector<WorkloadOperation>& operations,
                                       ProgramNames names, std::optional<Isolation> isolation)
{
    const auto answered =
        std::ranges::count(operations, OperationStatus::Ok, &WorkloadOperation::ending);
    if (answered == 0) {
        return fail(operations.empty()
                        ? "expected a history with operations, found none"
                        : "expected a history with at least one completed operation, found none");
    }
    CheckedHistory checked{std::string(workload.name)};
    const bool ofNodes = names.custom.empty();
    WorkloadSettings terms{std::move(names)};
    if (workload.name.starts_with("txn-")) {
        checked.isolation = isolation.value_or(Isolation::StrictSerializable);
        checked.assumed = !isolation;
        terms.consistencyModels = {nameOf(*checked.isolation)};
    }
    const bool decidable = !workload.readsAtEnd || findLastReads(operations, ofNodes);
    const auto checker = workload.makeChecker(terms);
    showInOrder(*checker, operations);
    checked.rules = checker->rules();
    checked.rules.push_back(WorkloadChecker::formCard());
    checked.verdict = checker->verdict();
    checked.verdict.examined[checked.rules.back().name] = static_cast<std::uint64_t>(answered);
    checked.operations = operations.size();
    if (!decidable && checked.verdict.violations.empty()) {
        checked.verdict.undecided = "no read was answered after the last addition";
    }
    return checked;
}

void parseTextInPlace(json::value& value)
{
    boost::system::error_code error;
    if (value.is_string()) {
        auto parsed = parseExactly(value.get_string(), error);
        value = error ? std::move(value) : std::move(parsed);
    }
}

/// Returns the JSON body of a recorded request or response. Values without a common type were
/// recorded as JSON text, and are parsed here. Such a value is either the whole body or a part of a
/// transaction's step.
json::object recordedBody(const trace::Event& event)
{
    auto value = event.payload ? describe::toJson(event.payload->describe()) : json::value();
    if (value.is_object() && value.get_object().size() == 1
        && value.get_object().contains("json")) {
        value = json::value(value.get_object().at("json"));
        parseTextInPlace(value);
    } else if (value.is_object() && value.get_object().contains("txn")) {
        auto& steps = value.get_object()["txn"];
        for (std::size_t i = 0; steps.is_array() && i < steps.get_array().size(); ++i) {
            if (auto* step = steps.get_array()[i].if_array()) {
                std::ranges::for_each(*step, &parseTextInPlace);
            }
        }
    }
    auto body = value.is_object() ? std::move(value.get_object()) : json::object();
    body["type"] = event.payload ? event.payload->shape()->name : "";
    return body;
}

/// Returns whether a recorded request has the fields that the checkers use without validation.
bool isSoundRequest(std::string_view workload, const json::object& body)
{
    const auto all = [&](std::string_view name, auto holds) {
        const auto& value = memberOf(body, name);
        return value.is_array() && std::ranges::all_of(value.get_array(), holds);
    };
    const auto& type = body.at("type");
    if (workload.starts_with("txn-")) {
        return all("txn", [](const json::value& step) {
            return step.is_array() && step.get_array().size() == 3;
        });
    }
    if (type == "list_committed_offsets") {
        return all("keys", [](const json::value& key) { return key.is_string(); });
    }
    if (type == "add" && workload.ends_with("-counter")) {
        const auto& delta = memberOf(body, "delta");
        return delta.is_int64() && delta.get_int64() / (std::int64_t{1} << 31) == 0;
    }
    return type != "send" || (memberOf(body, "key").is_string() && body.contains("msg"));
}

/// Returns the isolation models whose rules are all among the run's invariants.
Isolation isolationOfRun(const trace::RunInfo& about)
{
    const auto had = [&](const node::InvariantCard& rule) {
        return std::ranges::any_of(about.card.invariants, [&](const node::InvariantCard& card) {
            return card.name == rule.name && card.source == rule.source;
        });
    };
    auto models = Isolation::ReadUncommitted;
    for (const auto model : allIsolations()) {
        const auto checker = findWorkloadDefinition(about.card.id)
                                 .value()
                                 ->makeChecker({.consistencyModels = {nameOf(model)}});
        models = std::ranges::all_of(checker->rules(), had) ? models | model : models;
    }
    return models;
}

} // namespace

std::vector<Verdict> CheckedHistory::verdicts() const
{
    std::vector<Verdict> all;
    for (const auto& rule : rules) {
        const auto violation = std::ranges::find(verdict.violations, rule.name, &Verdict::rule);
        const auto examined = verdict.examined.find(rule.name);
        auto each = Verdict::notChecked("another anomaly can hide its breach");
        if (violation != verdict.violations.end()) {
            each = *violation;
        } else if (!verdict.undecided.empty()) {
            each = Verdict::notChecked(verdict.undecided);
        } else if (examined != verdict.examined.end()) {
            each = Verdict::holds(examined->second, "nothing in the history bears on it");
        }
        all.push_back(std::move(each).forRule(rule.name));
    }
    return all;
}

VerdictStatus CheckedHistory::status() const
{
    auto worst = VerdictStatus::NotChecked;
    for (const auto& each : verdicts()) {
        worst = each.isViolated() || each.rule != WorkloadChecker::formRule
            ? std::max(worst, each.status())
            : worst;
    }
    return worst;
}

std::vector<std::string> CheckedHistory::describeModels() const
{
    std::vector<std::string> sentences;
    if (assumed) {
        sentences.emplace_back(
            "assuming strict-serializable; choose another model with check --consistency-models");
    }
    if (isolation && verdict.holding == Isolation::None) {
        sentences.emplace_back("no consistency model is known to hold");
    } else if (isolation) {
        const auto names = nameOf(verdict.holding);
        sentences.push_back(fmt::format(
            "the strongest {}{}: {}",
            !names.contains(',') ? "model that holds" : "models that hold",
            workload == "txn-list-append" ? "" : ", as far as a register workload can show",
            names));
    }
    return sentences;
}

Result<void> checkWorkloadName(std::string_view name)
{
    const auto known = findWorkloadDefinition(name);
    return known ? Result<void>() : known.error();
}

Result<CheckedHistory> checkHistoryText(std::string_view text, const HistoryOptions& options)
{
    const auto name = workloadOf(describe::TextSource::of(text), options);
    const auto known = name ? findWorkloadDefinition(*name) : name.error();
    if (!known) {
        return known.error();
    }
    if (*name == linearizableWorkload) {
        return fail("expected a history that needs no linearizability search");
    }
    auto file = readHistoryFile(text, *name);
    auto checked = file ? checkOperations(**known, file->operations, file->names, options.isolation)
                        : file.error();
    if (!checked) {
        return checked;
    }
    const auto note = [&](std::uint64_t event) { checked->lines[event] = 0; };
    for (const auto& violation : checked->verdict.violations) {
        note(violation.event.value);
        for (const auto& each : violation.explanation.operations) {
            note(each.request);
            note(each.reply);
        }
    }
    for (const auto& remark : checked->verdict.remarks) {
        note(remark.event.value);
    }
    for (const auto& each : file->operations) {
        for (const auto& [event, line] :
             {std::pair(each.request, each.line), {each.reply, each.lineEnded}}) {
            if (checked->lines.contains(event.value)) {
                checked->lines[event.value] = line;
            }
        }
    }
    return checked;
}

bool hasRegisterTransactions(std::string_view text)
{
    const auto workload = workloadOf(describe::TextSource::of(text), {"", Isolation::Serializable});
    return workload && *workload == "txn-rw-register";
}

CheckedHistory modelsAfterSearch(std::string_view text, VerdictStatus found)
{
    CheckedHistory models{
        .workload = "txn-rw-register", .isolation = Isolation::StrictSerializable, .assumed = true};
    if (found == VerdictStatus::Holds) {
        models.verdict.holding = Isolation::StrictSerializable;
    } else if (const auto checked =
                   checkHistoryText(text, {models.workload, Isolation::ReadUncommitted})) {
        models.verdict.holding =
            withoutImplying(checked->verdict.holding, Isolation::StrictSerializable);
    }
    return models;
}

bool hasWorkload(const trace::RunInfo& about)
{
    return trace::capabilitiesOf(about).hasWorkload && findWorkloadDefinition(about.card.id);
}

Result<CheckedHistory> checkWorkloadRun(const trace::Trace& trace, const HistoryOptions& options)
{
    const auto& about = trace.about();
    if (!hasWorkload(about) || (!options.workload.empty() && options.workload != about.card.id)) {
        return fail(fmt::format("expected a run of programs with the workload {}, found one of {}",
                                options.workload.empty() ? "named" : options.workload,
                                truncatedText(about.card.id)));
    }
    std::vector<WorkloadOperation> operations;
    std::map<EventId, std::size_t> open;
    for (EventId id(1); id.value <= trace.size(); ++id.value) {
        const auto& event = trace[id];
        if (event.kind == trace::Kind::Request) {
            open[id] = operations.size();
            auto& operation = operations.emplace_back();
            operation.process = id.value; // a placeholder, unique until the reply arrives
            operation.node = event.peer;
            operation.requestBody = recordedBody(event);
            operation.request = id;
            operation.at = event.at;
            if (!isSoundRequest(about.card.id, operation.requestBody)) {
                return fail(fmt::format("expected a request of the workload {} at event #{}",
                                        about.card.id, id.value));
            }
        } else if (const auto asked = open.find(event.cause);
                   event.kind == trace::Kind::Reply && asked != open.end()) {
            auto& operation = operations[asked->second];
            open.erase(asked);
            const auto answer = static_cast<node::Answer>(event.detail);
            operation.process = trace.size() + event.node.value;
            operation.reply = id;
            operation.until = event.at;
            operation.ending = answer == node::Answer::Done ? OperationStatus::Ok
                : answer == node::Answer::Refused           ? OperationStatus::Failed
                                                            : OperationStatus::Unknown;
            operation.responseBody = recordedBody(event);
        }
    }
    return checkOperations(*findWorkloadDefinition(about.card.id).value(), operations,
                           {about.nameOf(NodeId(1)) == "n0" ? 0U : 1U},
                           options.isolation.value_or(isolationOfRun(about)));
}

} // namespace lightcone::analysis::checkers

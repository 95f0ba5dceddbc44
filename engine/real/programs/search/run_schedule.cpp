#include "engine/real/programs/search/run_schedule.h"

#include "engine/describe/json.h"
#include "engine/faults/actions/verbs.h"
#include "engine/real/programs/follow/value_tree.h"
#include "engine/real/programs/world/cluster.h"
#include "engine/trace/event_text.h"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace lightcone::real::programs {

using trace::Kind;

namespace {

/// Returns the time at which all nodes had first responded to `init` and `topology`.
Instant readyAt(const trace::Trace& trace)
{
    Instant ready{};
    for (EventId id(1); id.value <= trace.size(); ++id.value) {
        const auto& event = trace[id];
        if (event.kind == Kind::Request || event.kind == Kind::Act) {
            break;
        }
        ready = event.kind == Kind::Deliver && event.node == setupClient ? event.at : ready;
    }
    return ready;
}

/// Appends the numbers and strings in a value to `words`, in order. A string that contains JSON is
/// expanded, because the trace may store a list as JSON text.
void appendScalars(const boost::json::value& value, std::string& words)
{
    if (const auto* list = value.if_array()) {
        for (const auto& each : *list) {
            appendScalars(each, words);
        }
    } else if (const auto* members = value.if_object()) {
        for (const auto& each : *members) {
            words += " " + std::string(each.key());
            appendScalars(each.value(), words);
        }
    } else if (const auto* text = value.if_string()) {
        const std::string_view plain(text->data(), text->size());
        boost::system::error_code error;
        const auto parsed = boost::json::parse(plain, error);
        if (!error && (!parsed.is_number() || !plain.contains(' '))) {
            appendScalars(parsed, words);
        } else {
            words += plain.find(' ') == std::string_view::npos ? fmt::format(" {}", plain)
                                                               : fmt::format(" \"{}\"", plain);
        }
    } else if (!value.is_null()) {
        words += " " + boost::json::serialize(value);
    }
}

std::string bodyScenarioText(std::string_view type, const boost::json::value& body)
{
    std::string words(type);
    if (const auto* members = body.if_object()) {
        for (const auto& each : *members) {
            if (each.key() != "type" && each.key() != "msg_id") {
                appendScalars(each.value(), words);
            }
        }
    }
    return words;
}

/// Returns the request in scenario syntax, or nullopt if that text would parse to another request.
std::optional<std::string> requestScenarioText(const Workload& workload,
                                               const trace::Event& request)
{
    if (!request.payload) {
        return std::nullopt;
    }
    const auto type = request.payload->name();
    auto words = bodyScenarioText(type, describe::toJson(request.payload->describe()));
    const auto again = readRequest(workload, words, 0);
    return again && bodyScenarioText(type, *again) == words ? std::optional(std::move(words))
                                                            : std::nullopt;
}

/// Returns false for traffic and for actions on single messages. Requests are scheduled from their
/// own events instead, and another run does not have the same messages.
bool belongsInSchedule(const scenario::parser::Act& act)
{
    return roleOf(verbOf(act)) != faults::actions::VerbRole::Traffic
        && !std::holds_alternative<scenario::parser::MessageAction>(act);
}

void addNetworkSettings(const sim::LinkModel& network,
                        std::vector<scenario::parser::Setting>& settings)
{
    if (network.latency != sim::LatencyModel{}) {
        settings.push_back({"latency", toText(network.latency)});
    }
    for (const auto& [key, chance] : {std::pair{"loss", network.loss},
                                      {"duplicate", network.duplicate},
                                      {"reorder", network.reorder}}) {
        if (chance > 0) {
            settings.push_back({key, fmt::format("{}", chance)});
        }
    }
    if (network.reorder > 0) {
        settings.push_back({"reorderBy", toScenarioText(network.reorderBy)});
    }
}

scenario::parser::ClusterLine clusterLineOf(const ProgramSettings& settings,
                                            const RunSchedule& schedule)
{
    const ProgramSettings usual;
    const auto& terms = settings.workloadSettings;
    scenario::parser::ClusterLine cluster{"program"};
    const auto add = [&](bool needed, const char* key, const auto& value) {
        if (needed) {
            cluster.settings.push_back({key, fmt::format("{}", value)});
        }
    };
    add(true, "command", commandOf(settings.program));
    add(true, "folder", settings.program.folder.string());
    add(true, "workload", settings.workload->name);
    add(true, "nodes", schedule.nodes);
    add(terms.names.first == 0, "firstNode", "n0");
    add(true, "seed", settings.seed);
    add(true, "rate", schedule.rate);
    add(true, "time", toScenarioText(schedule.end));
    add(settings.workload->readsAtEnd, "settle", toScenarioText(schedule.settle));
    add(true, "timeout", toScenarioText(settings.load.timeout));
    add(settings.load.asMaelstrom, "asMaelstrom", "true");
    add(settings.startTimeout != usual.startTimeout, "startTimeout",
        toScenarioText(settings.startTimeout));
    addNetworkSettings(schedule.network, cluster.settings);
    add(settings.topology != usual.topology, "topology", settings.topology);
    add(settings.load.availability.has_value(), "availability",
        settings.load.availability.value_or(0));
    add(terms.consistencyModels != usual.workloadSettings.consistencyModels, "consistencyModels",
        fmt::to_string(fmt::join(terms.consistencyModels, ",")));
    add(schedule.repeats > 1, "repeats", schedule.repeats);
    add(schedule.parallelRuns > 0, "atOnce", schedule.parallelRuns);
    if (schedule.rate > 0) {
        add(true, "concurrency",
            std::max(settings.load.clientsOf(settings.nodes) * schedule.nodes / settings.nodes,
                     1U));
        add(terms.keyCount != usual.workloadSettings.keyCount, "keyCount", terms.keyCount);
        add(terms.maxTxnLength != usual.workloadSettings.maxTxnLength, "maxTxnLength",
            terms.maxTxnLength);
        add(terms.maxWritesPerKey != usual.workloadSettings.maxWritesPerKey, "maxWritesPerKey",
            terms.maxWritesPerKey);
    }
    return cluster;
}

Duration inWholeMilliseconds(Duration time)
{
    return std::chrono::floor<std::chrono::milliseconds>(std::max(time, Duration::zero()));
}

/// Adds to `failure` when and at which nodes the violation began: at the request of a lost value,
/// or at the first of two conflicting writes.
void locateFailure(FailureSignature& failure, const ProgramSettings& settings,
                   const trace::Trace& trace, EventId cause)
{
    auto began = cause;
    const auto story = failure.rule == WorkloadChecker::lostValueRule
            || failure.rule == WorkloadChecker::lostAdditionRule
        ? followValue(trace, EventId(trace.size()))
        : fail({});
    if (story && story->cause) {
        began = story->steps.front().event;
        cause = story->steps[*story->cause].event;
        if (!story->ofCounter) {
            failure.request = requestScenarioText(*settings.workload, trace[began]);
        }
    }
    failure.at = trace[began].at - readyAt(trace);
    const auto& event = trace[cause];
    for (const auto node : {event.node, event.peer, trace[began].node, trace[began].peer}) {
        if (node && node.value <= settings.nodes) {
            failure.nodes.push_back(node);
        }
    }
    const auto reason = static_cast<trace::DropReason>(event.detail);
    if (event.kind == Kind::Drop && event.payload
        && (reason == trace::DropReason::Loss || reason == trace::DropReason::Hand)) {
        failure.loss = fmt::format("rule drop {} to {}", event.payload->name(),
                                   trace.about().nameOf(event.peer));
    }
}

} // namespace

std::string quotedWord(const std::string& word)
{
    if (!word.empty() && word.find_first_of(" \t'\"$`;&|<>()*?") == std::string::npos) {
        return word;
    }
    std::string quoted;
    for (const char c : word) {
        quoted += c == '\'' ? std::string(R"('"'"')") : std::string(1, c);
    }
    return "'" + quoted + "'";
}

std::string commandOf(const support::process::Program& program)
{
    auto words = program.arguments;
    const auto name = program.file.filename().string();
    const auto inPath = support::process::findProgram({name}, program.folder);
    const auto relative = program.file.lexically_normal().lexically_relative(program.folder);
    words.insert(words.begin(),
                 inPath && inPath->file == program.file               ? name
                     : !relative.empty() && *relative.begin() != ".." ? "./" + relative.string()
                                                                      : program.file.string());
    std::ranges::transform(words, words.begin(), &quotedWord);
    return fmt::format("{}", fmt::join(words, " "));
}

bool FailureSignature::isLike(const FailureSignature& other) const
{
    const auto kindOf = [](const std::string& whole) {
        constexpr std::size_t telling = 30;
        auto kind = whole.substr(0, whole.find_first_of(":;\n"));
        std::erase_if(kind, [](char c) { return c >= '0' && c <= '9'; });
        return kind.substr(0, telling);
    };
    return rule == other.rule
        && ((rule != WorkloadChecker::responseRule && rule != programRule)
            || kindOf(text) == kindOf(other.text));
}

std::optional<FailureSignature> failureIn(const ProgramSettings& settings,
                                          const trace::Trace& trace, const FailureSignature* like)
{
    const auto& rules = trace.about().card.invariants;
    for (EventId id(1); id.value <= trace.size(); ++id.value) {
        const auto& event = trace[id];
        if (event.kind != Kind::Violation || event.tag >= rules.size()) {
            continue;
        }
        FailureSignature failure{rules[event.tag].name, trace::textOf(event)};
        if (like == nullptr || failure.isLike(*like)) {
            locateFailure(failure, settings, trace, event.cause ? event.cause : id);
            return failure;
        }
    }
    return std::nullopt;
}

std::optional<scenario::parser::Act> RunSchedule::Line::fault() const
{
    return to ? std::nullopt : faults::actions::parseAct(text);
}

bool RunSchedule::Line::endsFault() const
{
    const auto act = fault();
    return act && roleOf(verbOf(*act)) == faults::actions::VerbRole::EndsFault;
}

RunSize RunSchedule::size() const
{
    RunSize size{nodes,
                 static_cast<std::size_t>(rate * std::chrono::duration<double>(end).count())};
    for (const auto& line : lines) {
        size.requests += line.to ? 1 : 0;
        size.faults += line.to || line.endsFault() ? 0 : 1;
    }
    size.faults += (network.loss > 0 ? 1 : 0) + (network.duplicate > 0 ? 1 : 0)
        + (network.reorder > 0 ? 1 : 0);
    return size;
}

RunSchedule scheduleOf(const ProgramSettings& settings, const trace::Trace& trace, bool spelled)
{
    RunSchedule schedule{settings.nodes, {}, settings.time, settings.settle, settings.network};
    schedule.rate = spelled ? 0 : settings.load.rate;
    const auto ready = readyAt(trace);
    for (EventId id(1); id.value <= trace.size(); ++id.value) {
        const auto& event = trace[id];
        const auto at = inWholeMilliseconds(event.at - ready);
        if (event.kind == Kind::Act) {
            RunSchedule::Line line{at, trace::textOf(event)};
            schedule.end =
                line.text == toText(scenario::parser::Statement(scenario::parser::Stop{}))
                ? at
                : std::max(schedule.end, at);
            if (const auto act = line.fault(); act && belongsInSchedule(*act)) {
                schedule.lines.push_back(std::move(line));
            }
        }
        if (event.kind != Kind::Request) {
            continue;
        }
        // Skip the final reads and follow-up requests, because the clients generate them by
        // themselves.
        const bool byHand = event.cause && trace[event.cause].kind == Kind::Act;
        const bool last = settings.workload->readsAtEnd && at >= schedule.end + settings.settle;
        if (byHand || (spelled && !event.cause && !last)) {
            auto words = requestScenarioText(*settings.workload, event);
            if (words) {
                schedule.lines.push_back({at, std::move(*words), event.peer});
            } else {
                ++schedule.leftOut;
            }
        }
    }
    if (!schedule.lines.empty()) {
        schedule.end = std::max(schedule.end, schedule.lines.back().at);
    }
    return schedule;
}

std::string scenarioOf(const ProgramSettings& settings, const RunSchedule& schedule)
{
    auto text = toText(clusterLineOf(settings, schedule)) + "\n";
    for (const auto& line : schedule.lines) {
        const auto at = toScenarioText(inWholeMilliseconds(line.at));
        text += line.to ? fmt::format("at {} request {} to {}\n", at, line.text,
                                      settings.workloadSettings.names.nameOf(line.to))
                        : fmt::format("at {} {}\n", at, line.text);
    }
    return text;
}

} // namespace lightcone::real::programs

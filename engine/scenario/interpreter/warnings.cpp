/// Collects the warnings of a run: rules that never applied, late and unreachable lines, and stray
/// punctuation.
#include "engine/scenario/interpreter/interpreter.h"
#include "engine/scenario/interpreter/late_line.h"

#include <fmt/format.h>

namespace lightcone::scenario::interpreter {
namespace {

using ActiveRule = faults::network::Network::ActiveRule;

/// Lines and acts can cause any number of warnings. Only this many are kept.
constexpr std::size_t maxWarnings = 100;

/// The delay that causes no warning in a real-time run, where every line is slightly late.
constexpr Duration usualDelay = std::chrono::milliseconds(250);

/// Adds the warnings that the text alone predicts: for the lines after `stop`, and for the lines
/// from `firstPending` on that earlier lines are certain to delay. Returns how many were omitted.
std::size_t addPredictedWarnings(std::span<const parser::PlannedLine> lines,
                                 std::size_t firstPending, std::vector<RunWarning>& warnings)
{
    std::size_t omitted = 0;
    Instant earliest{};
    const auto pass = [&](Duration time) { earliest += std::min(time, Instant::max() - earliest); };
    bool isStopped = false;
    for (std::size_t i = 0; i < lines.size(); ++i) {
        const auto& line = lines[i].line;
        const auto& text = lines[i].text;
        const bool hasAt = line.when && line.when->kind == parser::LineTiming::Kind::At;
        const bool isLate = hasAt && Instant(line.when->time) < earliest;
        const bool isStop = statementOf<parser::Stop>(lines[i]) != nullptr;
        // Warn about a second `stop` only if its time is earlier than that of the first `stop`.
        if (isStopped ? !isStop || isLate : isLate && i >= firstPending) {
            if (warnings.size() >= maxWarnings) {
                ++omitted;
            } else {
                auto sentence = isStopped
                    ? fmt::format("'{}' never runs, because it is written after 'stop'", text)
                    : fmt::format("'{}' will run late: it is scheduled for {}, but the lines above "
                                  "it last until {}",
                                  text, toText(Instant(line.when->time)), toText(earliest));
                warnings.push_back({line.position.line, {}, std::move(sentence), hasAt});
            }
        }
        if (isStopped) {
            continue;
        }
        if (line.when) {
            pass(hasAt ? std::max(Instant(line.when->time), earliest) - earliest : line.when->time);
        }
        if (const auto* run = statementOf<parser::RunFor>(lines[i])) {
            pass(run->time);
        }
        isStopped = isStop;
    }
    return omitted;
}

} // namespace

std::string lateLineText(const parser::PlannedLine& line, Instant expected, Instant began)
{
    return fmt::format("'{}' ran late: it was scheduled for {}, but ran at {}", line.text,
                       toText(expected), toText(began));
}

void Interpreter::addWarning(RunWarning added)
{
    if (m_warnings.size() < maxWarnings) {
        m_warnings.push_back(std::move(added));
    } else {
        ++m_omittedWarnings;
    }
}

void Interpreter::warnIfLate(std::size_t line, Instant expected, Instant earliest, Instant began,
                             EventId at)
{
    const auto& planned = m_lines[line];
    const bool late = m_options.realTime ? expected < earliest || began - expected > usualDelay
                                         : began > expected;
    if (planned.line.when && late) {
        addWarning({planned.line.position.line, at, lateLineText(planned, expected, began),
                    planned.line.when->kind == parser::LineTiming::Kind::At});
    }
}

Result<void> Interpreter::performAct(const parser::PlannedLine& line, RunPort& port)
{
    if (const auto* let = statementOf<parser::Let>(line)) {
        return port.nameNode(*let);
    }
    const auto* what = statementOf<parser::Act>(line);
    const auto* network = port.network();
    const bool removes = network != nullptr
        && (std::get_if<parser::RemoveRule>(what) != nullptr
            || std::get_if<faults::actions::EndFault>(what) != nullptr);
    const auto before = removes ? network->rules() : std::vector<ActiveRule>();
    const EventId event(port.last().value + 1);
    if (auto done = port.perform(line); !done) {
        return done;
    }
    const auto number = line.line.position.line;
    if (!line.warning.empty()) {
        addWarning({number, event, line.warning});
    }
    if (const auto* added = std::get_if<parser::AddRule>(what);
        added != nullptr && network != nullptr && !network->rules().empty()) {
        const auto* why = added->chance.value_or(1) < 1
            ? "no message matched the rule, or its probability never triggered it"
            : "no message matched the rule";
        m_rules.push_back({network->rules().back().id,
                           {number, event, fmt::format("'{}' did nothing: {}", line.text, why)}});
    }
    if (removes) {
        onRulesRemoved(before, *network);
    }
    return {};
}

void Interpreter::onRulesRemoved(const std::vector<ActiveRule>& before,
                                 const faults::network::Network& network)
{
    for (const auto& old : before) {
        const auto rule = std::ranges::find(m_rules, old.id, &AddedRule::id);
        if (rule == m_rules.end()
            || std::ranges::contains(network.rules(), old.id, &ActiveRule::id)) {
            continue;
        }
        if (old.timesApplied == 0) {
            addWarning(std::move(rule->ifIdle));
        }
        m_rules.erase(rule);
    }
}

std::vector<RunWarning> Interpreter::warnings(bool over, const faults::network::Network* network,
                                              EventId last) const
{
    auto all = m_warnings;
    for (const auto& rule : m_rules) {
        // Skip rules that the user added manually. Such a rule may have been added just now, so
        // being unused at the scenario's end means nothing.
        if (rule.ifIdle.line == 0 || !over || network == nullptr) {
            continue;
        }
        const auto found = std::ranges::find(network->rules(), rule.id, &ActiveRule::id);
        if (found != network->rules().end() && found->timesApplied == 0) {
            all.push_back(rule.ifIdle);
        }
    }
    const bool hasBegun =
        m_next < m_states.size() && m_states[m_next].status != LineState::Status::NotReached;
    const auto firstPending = over ? m_lines.size() : m_next + (hasBegun ? 1 : 0);
    const auto omitted = m_omittedWarnings + addPredictedWarnings(m_lines, firstPending, all);
    std::ranges::stable_sort(all, {}, &RunWarning::at);
    if (omitted != 0) {
        all.push_back({0, last, fmt::format("further remarks omitted: {}", omitted)});
    }
    return all;
}

} // namespace lightcone::scenario::interpreter

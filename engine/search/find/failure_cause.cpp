#include "engine/search/find/failure_cause.h"

#include <algorithm>
#include <utility>

namespace lightcone::search::find {
namespace {

/// A draft with more lines than this gets no separate control run for each act.
constexpr std::size_t maxSingleControls = 200;

bool isActLine(const scenario::parser::Line& line)
{
    return std::holds_alternative<scenario::parser::Act>(line.statement);
}

bool isFaultLine(const scenario::parser::Line& line)
{
    return isActLine(line) && actOfKind<scenario::parser::Request>(line) == nullptr
        && actOfKind<scenario::parser::Load>(line) == nullptr;
}

/// Returns true if the failure itself proves that something has happened. This is so for an
/// anomaly, and for an `expect never` or `expect always` that watches the run from its start.
bool needsAnEvent(const ScenarioDraft& scenarioDraft, const Symptom& violation)
{
    using When = scenario::parser::Expect::Kind;
    const auto& first = scenarioDraft.lines.front();
    const auto* expect = std::get_if<scenario::parser::Expect>(&first.statement);
    const bool watchesAll = expect != nullptr && !first.when
        && toText(first.statement) == violation.what
        && (expect->kind == When::Never || expect->kind == When::Always);
    return watchesAll || violation.anomaly() != Anomaly::None;
}

} // namespace

FailureCause::FailureCause(const ScenarioDraft& scenarioDraft, const DraftAttempt& attempt,
                           Symptom violation)
    : m_violation(std::move(violation))
{
    if (m_violation.isInvariant) {
        return;
    }
    std::size_t trials = 0;
    const auto tryControl = [&](const ControlRun& control) {
        const bool holds = holdsWithout(scenarioDraft, control, trials);
        if (holds) {
            m_controls.push_back(control);
        }
        return holds;
    };
    if (needsAnEvent(scenarioDraft, m_violation)) {
        tryControl({ControlRun::Omitted::Acts});
        return;
    }
    for (std::size_t i = 0; i < scenarioDraft.lines.size(); ++i) {
        const auto& line = scenarioDraft.lines[i];
        if (isActLine(line) && scenarioDraft.lines.size() <= maxSingleControls) {
            tryControl({ControlRun::Omitted::Line, line.position.line});
        }
        if (actOfKind<scenario::parser::Request>(line) != nullptr
            && !attempt.result.unserved.contains(i)) {
            m_served.push_back(line.position.line);
        }
    }
    const bool needsGroup = m_controls.empty();
    for (const auto& setting : scenarioDraft.cluster.settings) {
        if (setting.key != "seed" && setting.key != "clients") {
            tryControl({ControlRun::Omitted::Setting, 0, setting.key});
        }
    }
    if (needsGroup && !tryControl({ControlRun::Omitted::Faults})) {
        tryControl({ControlRun::Omitted::Acts});
    }
    m_known = !m_controls.empty();
}

bool FailureCause::mayExplain(const ScenarioDraft& scenarioDraft) const
{
    return std::ranges::all_of(m_controls, [&](const ControlRun& control) {
        const auto isIt = [&](const scenario::parser::Line& line) {
            return line.position.line == control.line;
        };
        const auto& settings = scenarioDraft.cluster.settings;
        return control.omitted == ControlRun::Omitted::Setting
            ? std::ranges::count(settings, control.setting, &scenario::parser::Setting::key) > 0
            : control.omitted != ControlRun::Omitted::Line
                || std::ranges::any_of(scenarioDraft.lines, isIt);
    });
}

bool FailureCause::explains(const ScenarioDraft& scenarioDraft, const DraftAttempt& attempt,
                            std::size_t& trials) const
{
    const auto wasServed = [&](std::size_t index) {
        return index < scenarioDraft.lines.size()
            && std::ranges::contains(m_served, scenarioDraft.lines[index].position.line);
    };
    return mayExplain(scenarioDraft) && std::ranges::none_of(attempt.result.unserved, wasServed)
        && std::ranges::all_of(m_controls, [&](const ControlRun& control) {
               return holdsWithout(scenarioDraft, control, trials);
           });
}

bool FailureCause::holdsWithout(ScenarioDraft scenarioDraft, const ControlRun& control,
                                std::size_t& trials) const
{
    switch (control.omitted) {
    case ControlRun::Omitted::Line:
        std::erase_if(scenarioDraft.lines, [&](const scenario::parser::Line& line) {
            return line.position.line == control.line;
        });
        break;
    case ControlRun::Omitted::Setting:
        std::erase_if(scenarioDraft.cluster.settings, [&](const scenario::parser::Setting& each) {
            return each.key == control.setting;
        });
        break;
    case ControlRun::Omitted::Faults:
        std::erase_if(scenarioDraft.lines, isFaultLine);
        break;
    case ControlRun::Omitted::Acts:
        std::erase_if(scenarioDraft.lines, isActLine);
        break;
    }
    const auto attempt = tryPossibleLines(scenarioDraft, m_violation);
    trials += attempt.runCount;
    return attempt.result.held;
}

} // namespace lightcone::search::find

#include "engine/search/find/reason.h"

#include <algorithm>
#include <utility>

namespace lightcone::search::find {
namespace {

/// A draft with more acts gets no control run for each of them.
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

/// Whether the failure shows by itself that something has happened.
bool needsAnEvent(const Draft& draft, const Symptom& violation)
{
    using When = scenario::parser::Expect::Kind;
    const auto& first = draft.lines.front();
    const auto* expect = std::get_if<scenario::parser::Expect>(&first.statement);
    const bool watchesAll = expect != nullptr && !first.when
        && toText(first.statement) == violation.what
        && (expect->kind == When::Never || expect->kind == When::Always);
    return watchesAll || violation.anomaly() != Anomaly::None;
}

} // namespace

Reason::Reason(const Draft& draft, const Attempt& attempt, Symptom violation)
    : m_violation(std::move(violation))
{
    if (m_violation.isInvariant) {
        return;
    }
    std::size_t trials = 0;
    const auto tryControl = [&](const Control& control) {
        const bool holds = holdsWithout(draft, control, trials);
        if (holds) {
            m_controls.push_back(control);
        }
        return holds;
    };
    if (needsAnEvent(draft, m_violation)) {
        tryControl({Control::Of::Acts});
        return;
    }
    for (std::size_t i = 0; i < draft.lines.size(); ++i) {
        const auto& line = draft.lines[i];
        if (isActLine(line) && draft.lines.size() <= maxSingleControls) {
            tryControl({Control::Of::Line, line.position.line});
        }
        if (actOfKind<scenario::parser::Request>(line) != nullptr
            && !attempt.result.unserved.contains(i)) {
            m_served.push_back(line.position.line);
        }
    }
    const bool needsGroup = m_controls.empty();
    for (const auto& setting : draft.cluster.settings) {
        if (setting.key != "seed" && setting.key != "clients") {
            tryControl({Control::Of::Setting, 0, setting.key});
        }
    }
    if (needsGroup && !tryControl({Control::Of::Faults})) {
        tryControl({Control::Of::Acts});
    }
    m_known = !m_controls.empty();
}

bool Reason::mayExplain(const Draft& draft) const
{
    return std::ranges::all_of(m_controls, [&](const Control& control) {
        const auto isIt = [&](const scenario::parser::Line& line) {
            return line.position.line == control.line;
        };
        const auto& settings = draft.cluster.settings;
        return control.of == Control::Of::Setting
            ? std::ranges::count(settings, control.setting, &scenario::parser::Setting::key) > 0
            : control.of != Control::Of::Line || std::ranges::any_of(draft.lines, isIt);
    });
}

bool Reason::explains(const Draft& draft, const Attempt& attempt, std::size_t& trials) const
{
    const auto wasServed = [&](std::size_t index) {
        return index < draft.lines.size()
            && std::ranges::count(m_served, draft.lines[index].position.line) > 0;
    };
    return mayExplain(draft) && std::ranges::none_of(attempt.result.unserved, wasServed)
        && std::ranges::all_of(m_controls, [&](const Control& control) {
               return holdsWithout(draft, control, trials);
           });
}

bool Reason::holdsWithout(Draft draft, const Control& control, std::size_t& trials) const
{
    switch (control.of) {
    case Control::Of::Line:
        std::erase_if(draft.lines, [&](const scenario::parser::Line& line) {
            return line.position.line == control.line;
        });
        break;
    case Control::Of::Setting:
        std::erase_if(draft.cluster.settings, [&](const scenario::parser::Setting& each) {
            return each.key == control.setting;
        });
        break;
    case Control::Of::Faults:
        std::erase_if(draft.lines, isFaultLine);
        break;
    case Control::Of::Acts:
        std::erase_if(draft.lines, isActLine);
        break;
    }
    const auto attempt = tryPossibleLines(draft, m_violation);
    trials += attempt.runCount;
    return attempt.result.held;
}

} // namespace lightcone::search::find

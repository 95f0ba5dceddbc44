#include "views/panels/editor/scenario_diagnostics.h"

#include "engine/session/editing/time_order.h"
#include "views/common/theme/text.h"
#include "views/panels/editor/scenario_pane.h"

#include <QHash>

#include <algorithm>

namespace lightcone::panels::editor {
namespace {

/// Returns, for each line of `from`, the number of the equal line in `to`, or 0. Equal lines are
/// paired in their order.
std::vector<std::size_t> pairEqualLines(const QString& from, const QString& to)
{
    QHash<QString, QList<std::size_t>> numbers;
    std::size_t number = 0;
    for (const auto& line : to.split(u'\n')) {
        numbers[line.trimmed()] << ++number;
    }
    std::vector<std::size_t> paired;
    for (const auto& line : from.split(u'\n')) {
        auto& equal = numbers[line.trimmed()];
        paired.push_back(equal.isEmpty() ? 0 : equal.takeFirst());
    }
    return paired;
}

/// Returns a diagnostic for the lines that a failure has skipped. A failed action, `let` or `until`
/// ends the scenario, whereas a failed expectation does not.
std::optional<Diagnostic> linesSkippedBy(const Diagnostic& failure,
                                         const scenario::parser::Scenario& written)
{
    using namespace scenario::parser;
    const auto isScripted = [](const Line& line) {
        return !line.when || line.when->kind != LineTiming::Kind::Event;
    };
    const auto& lines = written.lines;
    const auto failed =
        std::ranges::find(lines, failure.line, [](const Line& line) { return line.position.line; });
    if (failed == lines.end() || !isScripted(*failed)
        || std::holds_alternative<Expect>(failed->statement)
        || std::holds_alternative<Ask>(failed->statement)) {
        return std::nullopt;
    }
    const auto next = std::find_if(failed + 1, lines.end(), isScripted);
    if (next == lines.end()) {
        return std::nullopt;
    }
    const auto message =
        ScenarioPane::tr("this line and the lines below it never run, because line %1 failed");
    return Diagnostic{.line = next->position.line,
                      .message = message.arg(failure.line).toStdString(),
                      .isWarning = true,
                      .lastLine = std::find_if(lines.rbegin(), lines.rend(), isScripted)->lastLine};
}

} // namespace

std::vector<Diagnostic> diagnosticsOf(const std::vector<Error>& errors)
{
    std::vector<Diagnostic> all;
    all.reserve(errors.size());
    for (const auto& error : errors) {
        all.push_back({error.line, error.column, error.message});
    }
    return all;
}

std::vector<Diagnostic> diagnosticsOf(const session::Snapshot& snapshot)
{
    using session::LineResult;
    std::vector<Diagnostic> all;
    for (const auto& result : snapshot.lineResults) {
        if (result.line != 0 && result.kind == LineResult::Kind::Expect
            && result.state == LineResult::State::Failed) {
            all.push_back({result.line, 0, result.failureReason});
        }
    }
    for (const auto& warning : snapshot.warnings) {
        if (warning.line != 0) {
            all.push_back({warning.line, 0, warning.text, true, warning.isOutOfOrder});
        }
    }
    return all;
}

std::vector<Diagnostic> locatedIn(const QString& text, std::vector<Diagnostic> all,
                                  const std::string& runScenario)
{
    if (all.empty()) {
        return all;
    }
    const auto paired = pairEqualLines(q(runScenario), text);
    const auto written = scenario::parser::parseScenario(text.toStdString());
    std::optional<Diagnostic> skipped;
    for (auto& each : all) {
        each.line = each.line <= paired.size() ? paired[each.line - 1] : 0;
        each.isOutOfOrder = each.isOutOfOrder && written
            && session::moveIntoTimeOrder(*written, each.line).has_value();
        if (written && !each.isWarning && !skipped) {
            skipped = linesSkippedBy(each, *written);
        }
    }
    if (skipped) {
        all.push_back(*skipped);
    }
    std::ranges::stable_sort(all, {}, &Diagnostic::line);
    return all;
}

} // namespace lightcone::panels::editor

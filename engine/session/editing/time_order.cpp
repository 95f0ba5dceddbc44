#include "engine/session/editing/time_order.h"

#include "engine/scenario/parser/named_nodes.h"
#include "engine/session/editing/draft_line.h"

#include <fmt/format.h>

namespace lightcone::session {
namespace {

bool hasAbsoluteTime(const DraftLine& line)
{
    return line.line->when && line.line->when->kind == scenario::parser::LineTiming::Kind::At;
}

bool usesName(const DraftLine& line, const std::string& name)
{
    const auto* act = line.as<faults::actions::Act>();
    if (act == nullptr) {
        return false;
    }
    auto copy = *act;
    return std::ranges::any_of(scenario::parser::referencesIn(copy),
                               [&](const auto* who) { return who->source.text == name; });
}

/// Returns the first line above `moved` that stops the run or finishes after `at`. Without such a
/// line, returns the nearest `until` above `moved`, or else `moved`. Also sets `begin` and `end` of
/// the visited lines, as far as the text determines them.
DraftLines::iterator firstDelayingLine(DraftLines& lines, DraftLines::iterator moved, Instant at)
{
    auto until = moved;
    std::optional<Instant> clock = Instant{};
    for (auto line = lines.begin(); line != moved; ++line) {
        if (!line->isScripted()) {
            continue;
        }
        const auto start = startOfLine(*line->line, clock);
        clock = finishOfLine(*line->line, start);
        line->begin = start.value_or(Instant::max());
        line->end = clock.value_or(Instant::max());
        if (line->as<scenario::parser::Stop>() != nullptr || start > at || clock > at) {
            return line;
        }
        until = line->waits() && !clock ? line : until;
    }
    return until;
}

/// Rewrites a line so that it keeps its times when a line at `at` is inserted before it.
void keepTimesAfterInsertion(DraftLine& line, Instant at)
{
    if (line.begin == Instant::max()) {
        return;
    }
    if (line.begin >= at) {
        if (line.line->when && !hasAbsoluteTime(line)) {
            line.setTime(line.begin);
        }
        return;
    }
    line.setTime(std::nullopt);
    if (const auto* until = line.as<scenario::parser::Until>(); until == nullptr) {
        line.setStatement(scenario::parser::RunFor{line.end - at});
    } else if (until->within > at - line.begin) {
        line.setStatement(scenario::parser::Until{until->query, *until->within - (at - line.begin),
                                                  until->mayTimeOut});
    }
}

} // namespace

Result<ReorderedText> moveIntoTimeOrder(const scenario::parser::Scenario& scenario,
                                        std::size_t number)
{
    auto lines = splitIntoLines(scenario);
    const auto moved = std::ranges::find_if(lines, [&](const DraftLine& each) {
        return each.isScripted() && each.line->position.line <= number
            && number <= each.line->lastLine;
    });
    if (moved == lines.end()) {
        return fail(fmt::format("line {} has no statement that can be moved", number));
    }
    if (moved->waits()) {
        return fail("moving this wait would change the times of other lines");
    }
    const auto isStop = [](const DraftLine& each) {
        return each.isScripted() && each.as<scenario::parser::Stop>() != nullptr;
    };
    const bool followsStop = std::any_of(lines.begin(), moved, isStop);
    const bool isTimed = hasAbsoluteTime(*moved);
    const auto at = isTimed ? Instant(moved->line->when->time) : Instant::max();
    const auto target = firstDelayingLine(lines, moved, at);
    if (target == moved || (!isTimed && !followsStop)) {
        return fail("this line is already in time order");
    }
    if (isStop(*target) && (isTimed ? target->begin < at : moved->line->when.has_value())) {
        return fail(fmt::format("the run stops earlier, in line {}: expected a later 'stop'",
                                target->line->position.line));
    }
    for (auto line = target; line != moved; ++line) {
        if (const auto* let = line->as<scenario::parser::Let>();
            let != nullptr && usesName(*moved, let->name.text)) {
            return fail(fmt::format("this line needs the name '{}', which line {} defines later",
                                    let->name.text, line->line->position.line));
        }
    }
    if (isTimed) {
        keepTimesAfterInsertion(*target, at);
        // If the moved line was below `stop`, a relative time on the next line counted from the
        // moved line. Make that time absolute.
        const auto next = std::find_if(std::next(moved), lines.end(),
                                       [](const DraftLine& each) { return each.isScripted(); });
        if (followsStop && next != lines.end() && next->line->when) {
            next->setTime(startOfLine(*next->line, hasAbsoluteTime(*next) ? Instant{} : at));
        }
    } else { // the line runs just before `stop`
        auto line = *moved->line;
        line.when = target->line->when;
        moved->rewrite(line);
        if (!hasAbsoluteTime(*target)) {
            target->setTime(std::nullopt);
        }
    }
    moved->isEdited = true;
    lines.splice(target, lines, moved);
    return ReorderedText{textOf(lines), editedLineOf(lines)};
}

} // namespace lightcone::session

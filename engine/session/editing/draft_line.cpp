#include "engine/session/editing/draft_line.h"

#include "engine/scenario/parser/respelling.h"

#include <utility>

namespace lightcone::session {

void DraftLine::erase()
{
    if (line) {
        *this = {comment + scenario::parser::commentsOf(text)};
    }
}

void DraftLine::rewrite(const scenario::parser::Line& requested)
{
    if (line != requested) {
        text = scenario::parser::rewriteStatement(text, requested);
        line = requested;
    }
}

void DraftLine::setTime(std::optional<Instant> at)
{
    auto requested = line.value();
    requested.when.reset();
    if (at) {
        requested.when = scenario::parser::LineTiming{scenario::parser::LineTiming::Kind::At,
                                                      at->time_since_epoch()};
    }
    rewrite(requested);
}

void DraftLine::setLength(std::optional<Duration> length)
{
    auto requested = line.value();
    requested.length = length;
    rewrite(requested);
}

void DraftLine::setRepetition(faults::actions::Repetition repetition)
{
    auto requested = line.value();
    requested.repetition = repetition.times > 1 ? std::optional(repetition) : std::nullopt;
    rewrite(requested);
}

void DraftLine::pin(const faults::actions::Act& act)
{
    setStatement(act);
    pinned = act;
}

void DraftLine::setStatement(scenario::parser::Statement statement)
{
    auto requested = line.value();
    requested.statement = std::move(statement);
    rewrite(requested);
}

DraftLines splitIntoLines(const scenario::parser::Scenario& scenario)
{
    DraftLines lines;
    std::string_view rest = scenario.text;
    std::size_t number = 0;
    const auto take = [&] {
        const auto line = rest.substr(0, std::min(rest.find('\n'), rest.size() - 1) + 1);
        rest.remove_prefix(line.size());
        ++number;
        return line;
    };
    for (const auto& line : scenario.lines) {
        auto& between = lines.emplace_back();
        auto& own = lines.emplace_back(DraftLine{.line = line});
        while (number + 1 < line.position.line) {
            const auto text = take();
            own.comment += text;
            if (!text.starts_with('#')) {
                between.text += std::exchange(own.comment, {});
            }
        }
        while (number < line.lastLine) {
            own.text += take();
        }
        own.text += own.text.ends_with('\n') ? "" : "\n";
    }
    lines.push_back({std::string(rest)});
    return lines;
}

std::string textOf(const DraftLines& lines)
{
    std::string text;
    for (const auto& line : lines) {
        text.append(line.comment).append(line.text);
    }
    return text;
}

std::size_t editedLineOf(const DraftLines& lines)
{
    std::size_t number = 1;
    for (const auto& line : lines) {
        number += static_cast<std::size_t>(std::ranges::count(line.comment, '\n'));
        if (line.isEdited) {
            return number;
        }
        number += static_cast<std::size_t>(std::ranges::count(line.text, '\n'));
    }
    return 0;
}

std::optional<Instant> startOfLine(const scenario::parser::Line& line, std::optional<Instant> clock)
{
    if (line.when && line.when->kind == scenario::parser::LineTiming::Kind::At) {
        return std::max(clock.value_or(Instant{}), Instant(line.when->time));
    }
    return clock && line.when ? saturatedSum(*clock, line.when->time) : clock;
}

std::optional<Instant> finishOfLine(const scenario::parser::Line& line,
                                    std::optional<Instant> start)
{
    if (!start || std::holds_alternative<scenario::parser::Until>(line.statement)) {
        return std::nullopt;
    }
    const auto* run = std::get_if<scenario::parser::RunFor>(&line.statement);
    return run != nullptr ? saturatedSum(*start, run->time) : *start;
}

} // namespace lightcone::session

#include "engine/web/play/run_link.h"

#include "engine/scenario/parser/exercises.h"
#include "engine/session/saving/saved_selection.h"
#include "engine/session/saving/session_metadata.h"
#include "engine/web/play/arguments.h"
#include "engine/web/play/stored_work.h"

#include <fmt/format.h>

namespace lightcone::web {
namespace {

/// The start of a link's first line. The line continues with RunLink::afterEvent in microseconds,
/// and then RunLink::isStaged as 1 or 0.
constexpr std::string_view linkHead = "#: link ";

} // namespace

std::string textOfLink(const RunLink& link)
{
    auto marks = session::readMetadata(link.session);
    marks.answers.clear();
    // A link runs only a shipped protocol, whose release determines the defaults.
    marks.defaults.clear();
    const auto mode = session::readSelection(link.session);
    return fmt::format(
        "{}{} {}\n{}{}", linkHead, link.afterEvent / std::chrono::microseconds(1),
        link.isStaged ? 1 : 0, link.attemptLine,
        session::withSelection(
            scenario::parser::withoutSolutions(session::withMetadata(link.session, marks)),
            {.stepsManually = mode.stepsManually, .showsSyncs = mode.showsSyncs}));
}

RunLink readLink(std::string_view text)
{
    const auto head = text.substr(0, text.starts_with(linkHead) ? text.find('\n') + 1 : 0);
    const Arguments numbers{head.substr(std::min(linkHead.size(), head.size()))};
    text.remove_prefix(head.size());
    const auto attemptLine = takeAttemptLine(text);
    return {std::string(text), std::chrono::microseconds(numbers.number(0).value_or(0)),
            numbers.number(1) == 1, std::string(attemptLine)};
}

} // namespace lightcone::web

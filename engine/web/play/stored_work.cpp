#include "engine/web/play/stored_work.h"

#include "engine/session/saving/saved_settings.h"
#include "engine/session/saving/session_metadata.h"
#include "engine/web/play/arguments.h"
#include "engine/web/play/page_session.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <limits>

namespace lightcone::web {
namespace {

constexpr std::string_view attemptHead = "#: attempt ";

} // namespace

Result<scenario::parser::Scenario> withoutActs(const std::string& session)
{
    const auto parsed = scenario::parser::parseScenario(session::migratedSession(session));
    return parsed
        ? scenario::parser::parseScenario(session::withMetadata(textOf(*parsed, false), {}))
        : parsed.error();
}

std::string attemptLineOf(const lessons::AttemptState& attemptState)
{
    if (!attemptState.task || attemptState.mode != lessons::AttemptState::Mode::FreePlay
        || !attemptState.counts) {
        return {};
    }
    return fmt::format("{}{} {} \n", attemptHead, *attemptState.task,
                       fmt::join(attemptState.chosen, " "));
}

std::string_view takeAttemptLine(std::string_view& stored)
{
    const auto line = stored.substr(0, stored.starts_with(attemptHead) ? stored.find('\n') + 1 : 0);
    stored.remove_prefix(line.size());
    return line;
}

std::size_t resumeAttempt(PageSession& session, std::string_view line)
{
    const auto number = [numbers = Arguments{line.substr(attemptHead.size())}](std::size_t i) {
        return static_cast<std::size_t>(numbers.number(i).value_or(-1));
    };
    std::vector<std::size_t> chosen(session.machine().offers().controls.size());
    for (std::size_t i = 0; i < chosen.size(); ++i) {
        chosen[i] = number(i + 1);
    }
    const auto& branches = session.view().snapshot.branches;
    const auto kept = branches.at(branches.size() - 2).id;
    session.jumpTo(std::numeric_limits<std::size_t>::max());
    const auto stops = session.machine().outline().stops().size();
    session.machine().resumeTask(number(0), kept, chosen);
    session.runPendingCommands();
    return stops;
}

std::string progressOf(const lessons::LessonMachine& machine)
{
    const auto tasks = machine.offers().tasks.size();
    bool isSolved = tasks > 0;
    for (std::size_t i = 0; i < tasks; ++i) {
        isSolved = isSolved && machine.isSolved(i);
    }
    return isSolved ? "solved" : machine.hasEnded() ? "read" : "";
}

std::string gradingFingerprintOf(const lessons::LessonMachine& machine)
{
    std::string achieved(machine.firstAnswers().size(), 'a');
    for (std::size_t i = 0; i < machine.offers().tasks.size(); ++i) {
        achieved += machine.isSolved(i) ? "t" : "";
    }
    achieved += machine.attempt().mode == lessons::AttemptState::Mode::Solution ? "s" : "";
    return achieved + std::to_string(machine.attempt().status.step);
}

} // namespace lightcone::web

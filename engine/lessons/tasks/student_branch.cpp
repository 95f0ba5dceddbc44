#include "engine/lessons/tasks/student_branch.h"

#include "engine/node/releases.h"
#include "engine/scenario/interpreter/statement.h"
#include "engine/session/replay/act_targets.h"
#include "engine/session/replay/past_act_reader.h"

#include <algorithm>
#include <map>
#include <span>
#include <utility>

namespace lightcone::lessons {
namespace {

using scenario::parser::Statement;

constexpr Duration longestQuiet = std::chrono::minutes(10);

bool isAnAct(const Statement& statement)
{
    return std::holds_alternative<scenario::parser::Act>(statement);
}

/// Returns true for actions and waits. Texts, questions and expectations do not affect the nodes.
bool movesTheRun(const Statement& statement)
{
    return isAnAct(statement) || std::holds_alternative<scenario::parser::Until>(statement)
        || std::holds_alternative<scenario::parser::RunFor>(statement);
}

/// Removes the time limit of an `until` statement before a comparison, because a run with other
/// settings relaxes those limits.
Statement withoutLimit(Statement statement)
{
    const auto* until = std::get_if<scenario::parser::Until>(&statement);
    return until != nullptr ? Statement(scenario::parser::Until{until->query}) : statement;
}

std::vector<Statement> movesIn(std::span<const scenario::parser::PlannedLine> lines)
{
    std::vector<Statement> moves;
    for (const auto& each : lines) {
        if (movesTheRun(each.line.statement)) {
            moves.push_back(withoutLimit(each.line.statement));
        }
    }
    return moves;
}

std::vector<Statement> movesIn(const std::vector<std::string>& lines)
{
    std::vector<Statement> moves;
    for (const auto& text : lines) {
        if (const auto line = scenario::parser::parseLine(text);
            line && movesTheRun(line->statement)) {
            moves.push_back(withoutLimit(line->statement));
        }
    }
    return moves;
}

/// Returns true if both lists are non-empty and one is a prefix of the other. Either list can be
/// the longer one, because a manual action ends a branch's scenario lines early.
bool beginAlike(const std::vector<Statement>& one, const std::vector<Statement>& other)
{
    const auto [left, right] = std::ranges::mismatch(one, other);
    return !one.empty() && !other.empty() && (left == one.end() || right == other.end());
}

/// Returns how many of the branch's first lines come from the lesson, or nullopt if the branch
/// lacks one of the lesson's actions. Texts and waits may differ, because the teacher may have
/// edited them since the student saved the session.
std::optional<std::size_t> linesOfLesson(const scenario::parser::Plan& branch,
                                         const std::vector<Statement>& lesson)
{
    auto next = lesson.begin();
    std::size_t count = 0;
    for (; count < branch.lines.size(); ++count) {
        const auto statement = withoutLimit(branch.lines[count].line.statement);
        if (!movesTheRun(statement)) {
            continue;
        }
        const auto act = std::find_if(next, lesson.end(), isAnAct);
        if (next == lesson.end()
            || (isAnAct(statement) && (act == lesson.end() || *act != statement))) {
            break;
        }
        next = isAnAct(statement) ? act + 1 : *next == statement ? next + 1 : next;
    }
    return std::none_of(next, lesson.end(), isAnAct) ? std::optional(count) : std::nullopt;
}

/// Runs the first `count` lines of the branch without manual actions. Returns the last event, or
/// `atMost` if that is earlier.
EventId endOfLines(const scenario::parser::Plan& branch, std::size_t count, EventId atMost)
{
    auto plan = std::make_shared<scenario::parser::Plan>(branch);
    plan->lines.resize(count);
    plan->interventions.clear();
    session::TracedSimulation simulation(plan);
    const auto& run = simulation.run();
    while (!run.isOver() && run.last() < atMost && simulation.advance()) { }
    return std::min(run.last(), atMost);
}

void readActs(StudentBranch& read, const session::RestoredBranch& branch, EventId end)
{
    const auto& trace = *branch.simulation->trace();
    const EventId last(trace.size());
    read.lessonEndsAt = end ? trace[end].at : Instant{};
    session::PastActReader reader(branch.simulation->view());
    for (auto& act : actsAfter(trace, {end, read.lessonEndsAt}, last)) {
        const EventId before(end.value + act.events);
        const bool isByHand =
            std::ranges::any_of(branch.plan->interventions,
                                [&](const auto& each) { return each.line.when->event == before; });
        auto line = scenario::parser::parseLine(act.line);
        if (!line || (read.isOtherRun && !isByHand)) {
            continue;
        }
        // Refer to a message by its type, sender and receiver, because its event number is
        // meaningless in another run.
        if (auto* done = std::get_if<scenario::parser::Act>(&line->statement);
            done != nullptr && session::needsMessageName(*done)) {
            *done = session::withMessageName(
                *done, reader.runBefore(EventId(before.value + 1)).simulation());
        }
        act.line = toText(line->statement);
        read.variation.acts.push_back(std::move(act));
    }
    // A saved session ends with an event, and does not record the idle time after that event.
    // Assume that the session lasted until just before the next event.
    const auto lastAt = last ? trace[last].at : Instant{};
    const auto next = branch.simulation->nextAt().value_or(lastAt + longestQuiet);
    read.variation.length = std::max(lastAt, next - Duration(1)) - read.lessonEndsAt;
    read.variation.events = last.value - end.value;
}

/// Returns true if the statements in `added` follow `lines`. If `onlyActs` is true, waits are
/// ignored, because choosing a control's value replaces the waits between actions with timestamps.
bool playsLines(std::vector<Statement> added, bool onlyActs, const std::vector<std::string>& lines)
{
    const auto isLeftOut = [onlyActs](const Statement& each) { return onlyActs && !isAnAct(each); };
    auto moves = movesIn(lines);
    std::erase_if(added, isLeftOut);
    std::erase_if(moves, isLeftOut);
    return beginAlike(added, moves);
}

/// Returns the indexes of the tasks whose solution the statements in `added` follow. Checks the
/// solutions in both the teacher's lesson and the student's copy, because the teacher may have
/// changed them since.
std::set<std::size_t> solutionsIn(const std::vector<Statement>& added, bool onlyActs,
                                  const scenario::parser::Exercises& teachers,
                                  const scenario::parser::Exercises& copy)
{
    const auto plays = [&](const scenario::parser::Task& task) {
        return playsLines(added, onlyActs, task.solution);
    };
    std::set<std::size_t> shown;
    for (std::size_t i = 0; i < teachers.tasks.size(); ++i) {
        auto own =
            std::ranges::find(copy.tasks, teachers.tasks[i].text, &scenario::parser::Task::text);
        if (own == copy.tasks.end() && copy.tasks.size() == teachers.tasks.size()) {
            own = copy.tasks.begin() + static_cast<std::ptrdiff_t>(i);
        }
        if (plays(teachers.tasks[i]) || (own != copy.tasks.end() && plays(*own))) {
            shown.insert(i);
        }
    }
    return shown;
}

/// Returns true if key=value was the protocol's default in an earlier release. A lesson spells out
/// such a setting, but a session that was saved by that release does not.
bool wasDefault(const std::string& protocolId, const std::string& key, const std::string& value)
{
    const auto* protocol = node::findProtocol(protocolId);
    const auto setting = fmt::format(" {}={} ", key, value);
    return protocol != nullptr
        && std::ranges::any_of(node::stepChangesOf(protocol->card()), [&](const auto& change) {
               return change.keepsBehaviour
                   && fmt::format(" {} ", change.old).find(setting) != std::string::npos;
           });
}

} // namespace

std::optional<std::vector<scenario::parser::Setting>>
choicesIn(const scenario::parser::ClusterLine& cluster, const scenario::parser::Scenario& lesson)
{
    // Maps each setting to its value in the lesson and its value in `cluster`.
    std::map<std::string, std::pair<std::string, std::string>> values;
    for (const auto& setting : lesson.cluster.settings) {
        values[setting.key].first = setting.value;
    }
    for (const auto& setting : cluster.settings) {
        values[setting.key].second = setting.value;
    }
    std::vector<scenario::parser::Setting> choices;
    for (const auto& each : values) {
        const auto& key = each.first;
        const auto& value = each.second.second;
        const auto offersIt = [&](const scenario::parser::LessonControl& control) {
            return control.setting == key
                && std::ranges::contains(control.choices, value,
                                         &scenario::parser::ControlChoice::value);
        };
        if (value == each.second.first || key == node::releaseParameter
            || key == sim::oldRepairsSetting
            || (value.empty() && wasDefault(cluster.protocol, key, each.second.first))) {
            continue;
        }
        if (std::ranges::none_of(lesson.exercises.controls, offersIt)) {
            return std::nullopt;
        }
        choices.push_back({key, value});
    }
    return cluster.protocol == lesson.cluster.protocol ? std::optional(choices) : std::nullopt;
}

std::optional<StudentBranch> studentBranchOf(const session::RestoredBranch& branch,
                                             const scenario::parser::Plan& lesson,
                                             std::vector<scenario::parser::Setting> choices)
{
    const auto& plan = *branch.plan;
    const auto course = movesIn(lesson.lines);
    const auto own = movesIn(plan.lines);
    // The branch has fewer lines if a manual action ended them early. The lesson still counts as
    // finished if only its final waits are missing.
    const bool isCutShort = own.size() < course.size() && (own.empty() || beginAlike(own, course));
    if (isCutShort && branch.saved.parent != 0
        && !std::all_of(course.begin() + std::ssize(own), course.end(), [](const auto& each) {
               return std::holds_alternative<scenario::parser::RunFor>(each);
           })) {
        return std::nullopt;
    }
    const auto count = linesOfLesson(plan, course);
    const auto rest = std::span(plan.lines).subspan(count.value_or(plan.lines.size()));
    const auto added = movesIn(rest);
    const auto byHand = std::ranges::find_if(
        plan.interventions, [](const auto& each) { return isAnAct(each.line.statement); });
    const bool hasActed = byHand != plan.interventions.end();
    // When the reader uses a control, the window saves that choice and the preceding actions as
    // lines with timestamps.
    const bool isChoice = !rest.empty() && rest.back().line.when.has_value();
    StudentBranch read{branch.saved.name, {std::move(choices)}};
    read.isOtherRun = !count && !isCutShort && std::ranges::any_of(own, isAnAct);
    if (!isChoice
        || variationIn(lesson.scenario, {}, *branch.simulation->trace(), {}, {})
               .continuesTryOrSolution) {
        read.solutionsShown =
            solutionsIn(added, isChoice, lesson.scenario.exercises, plan.scenario.exercises);
        const auto plays = [&](const scenario::parser::TrySuggestion& each) {
            return playsLines(added, isChoice, each.lines);
        };
        read.continuesTry = std::ranges::any_of(lesson.scenario.exercises.tries, plays)
            || std::ranges::any_of(plan.scenario.exercises.tries, plays);
    }
    if (!hasActed && !isChoice && !read.isOtherRun && read.variation.settings.empty()
        && read.solutionsShown.empty()) {
        return std::nullopt;
    }
    const auto last = branch.simulation->run().last();
    const auto firstAct = hasActed ? std::min(byHand->line.when->event, last) : last;
    readActs(read, branch, count && !isCutShort ? endOfLines(plan, *count, firstAct) : firstAct);
    return read;
}

} // namespace lightcone::lessons

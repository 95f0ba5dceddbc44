/// The part of the player that handles input for manual stepping and for the review of a solved
/// puzzle.
#include "engine/core/ascii.h"
#include "engine/web/play/player_page.h"

namespace lightcone::web {

using session::StepCommand;

void Player::Page::updateStepper()
{
    stage.syncWithSession(*session, choices);
    stepper.update(*session, stage.vocabulary());
}

/// Executes a stepping command. If the cursor is in the past and the reader takes the recorded
/// choice, only the cursor moves, and no branch is created.
void Player::Page::execute(StepCommand command)
{
    if (command == StepCommand::Take && stepper.state.list().recorded == stepper.state.selected()) {
        session->stepForward();
    } else if (!hasSolvedPuzzle()) {
        act(stepper.state.linesOf(command));
    }
}

/// Returns the entry that an item of a picture stands for.
std::optional<std::size_t> Player::Page::choiceOf(const render::HitTarget& target) const
{
    using Kind = render::HitTarget::Kind;
    return target.kind == Kind::Choice ? std::optional(static_cast<std::size_t>(target.count))
        : target.kind == Kind::Flight  ? stepper.state.entryOfMessage(target.event)
                                       : std::nullopt;
}

/// Previews the choice under the mouse, which is on a row ("hover") or on the stage ("point").
/// Returns true if the page must be shown again.
bool Player::Page::hover(std::string_view verb, const Arguments& arguments)
{
    return stepper.state.hover(verb == "point"
                                   ? choiceOf(stage.subjectAt(arguments.point(0)))
                                   : arguments.index(stepper.state.list().entries.size()));
}

/// Takes a choice at a click, or at its second tap.
void Player::Page::clickChoice(std::size_t index, bool isTouch)
{
    if (index < stepper.state.list().entries.size() && (!isTouch || stepper.state.tap(index))) {
        stepper.state.select(index);
        select({});
        execute(StepCommand::Take);
    }
}

void Player::Page::toggle(bool session::SteppingOptions::* option)
{
    auto options = stepper.state.options();
    options.*option = !(options.*option);
    stepper.state.setOptions(options);
}

bool Player::Page::handleSteppingInput(std::string_view verb, const Arguments& arguments)
{
    using session::Stepping;
    if (verb == "manual" && isFreePlay()) {
        session->setStepping(isStepping() ? Stepping::Off : Stepping::CompletesSyncs);
        choices.tab.reset();
        return true;
    }
    if (!isStepping()) {
        return false;
    }
    updateStepper(); // Several inputs can arrive between two frames.
    const auto& groups = stepper.state.list().groups;
    const auto group = arguments.index(groups.size());
    const auto command = arguments.index(static_cast<std::size_t>(StepCommand::DeliverAll) + 1);
    const auto entry = arguments.index(stepper.state.list().entries.size());
    if ((verb == "row" || verb == "take") && entry) {
        select({});
        clickChoice(*entry, verb == "row");
    } else if (verb == "take" && arguments.text.empty()) {
        execute(StepCommand::Take);
    } else if (verb == "keep") {
        stepper.state.select(stepper.state.selected());
    } else if (verb == "command" && command) {
        execute(static_cast<StepCommand>(*command));
    } else if ((verb == "deliverGroup" || verb == "dropGroup") && group) {
        act(verb == "dropGroup" ? groups[*group].dropLines : groups[*group].deliverLines);
    } else if (verb == "bundle") {
        toggle(&session::SteppingOptions::showsRoutineMessages);
    } else if (verb == "timers") {
        toggle(&session::SteppingOptions::showsRoutineTimers);
    } else if (verb == "future") {
        toggle(&session::SteppingOptions::hidesFuture);
    } else if (verb == "moreRows") {
        stepper.maxRowsOfGroup += PageStepper::rowsAtOnce;
    } else if (verb == "syncs") {
        session->setStepping(session->stopRules().stepping == Stepping::ShowsSyncs
                                 ? Stepping::CompletesSyncs
                                 : Stepping::ShowsSyncs);
    } else {
        return false;
    }
    return true;
}

bool Player::Page::pressWhileStepping(std::string_view key)
{
    constexpr std::string_view shift = "Shift+";
    const bool hasShift = key.starts_with(shift);
    key.remove_prefix(hasShift ? shift.size() : 0);
    const char letter = key == "Enter" ? '\n' : key.size() == 1 ? ascii::toUpper(key[0]) : '\0';
    updateStepper();
    auto& state = stepper.state;
    const bool isAtEnd = session->cursor().event == session->end().event;
    if (ascii::isDigit(letter)) {
        if (const auto index = state.entryWithNumber(static_cast<std::size_t>(letter - '0'))) {
            state.select(*index);
            execute(StepCommand::Take);
        }
    } else if (const auto command = session::stepCommandOfKey(letter, hasShift)) {
        execute(*command);
    } else if (key == "Enter" && hasSolvedPuzzle()) {
        beginReview();
    } else if (key == "Enter" || key == "Space" || key == "PageDown"
               || (key == "ArrowRight" && isAtEnd)) {
        execute(StepCommand::Take);
    } else if (key == "ArrowUp" || key == "ArrowDown") {
        state.select(state.neighbour(key == "ArrowDown").value_or(state.selected()));
    } else if (letter == 'S' || letter == 'P') {
        handleSteppingInput(letter == 'S' ? "syncs" : "future", {});
    } else if (key == "Home" || key == "End") {
        session->seek(key == "Home" ? session->firstStop() : session->end().event);
    } else {
        return false;
    }
    return true;
}

void Player::Page::beginReview()
{
    const auto& task = lesson.exercises.tasks.at(machine().attempt().task.value());
    const auto comparison = lessons::compareWithCorrectProtocol(
        lesson, task, machine().puzzleProgress().value().choices);
    if (!comparison) {
        notice = comparison.error().message;
        return;
    }
    select({});
    auto& shown =
        review.emplace(ShownReview{comparison->runs, reviewOf(*comparison, stage.vocabulary())});
    if (!shown.texts.findings.empty()) {
        showFinding(shown.texts.findings.size() - 1);
    } else if (!shown.texts.choices.empty()) {
        shown.shownChoice = shown.texts.choices.size() - 1;
        shown.moment = shown.texts.choices.back().moment;
    }
}

void Player::Page::showFinding(std::size_t index)
{
    auto& shown = review.value();
    shown.shownChoice = shown.texts.findings.at(index).choice;
    shown.moment = shown.texts.findings.at(index).moment;
}

/// Handles input for a puzzle's review, and returns true if the input was consumed. While a review
/// is shown, the run behind it gets no input, except input that replaces the run.
bool Player::Page::handleReviewInput(std::string_view verb, const Arguments& arguments)
{
    if (!review) {
        if (verb == "review" && hasSolvedPuzzle()) {
            beginReview();
        }
        return verb == "review";
    }
    const auto& texts = review->texts;
    auto choice = verb == "reviewChoice" ? arguments.index(texts.choices.size()) : std::nullopt;
    if (verb == "key" && arguments.text.starts_with("Arrow")) {
        const bool goesBack = arguments.text == "ArrowUp" || arguments.text == "ArrowLeft";
        const auto shown = review->shownChoice;
        choice = !shown ? 0 : goesBack ? std::max<std::size_t>(*shown, 1) - 1 : *shown + 1;
    }
    if (choice) {
        if (*choice < texts.choices.size()) {
            review->shownChoice = choice;
            review->moment = texts.choices[*choice].moment;
        }
    } else if (const auto finding = arguments.index(texts.findings.size());
               verb == "reviewFinding" && finding) {
        showFinding(*finding);
    } else if (verb == "review" || (verb == "key" && arguments.text == "Escape")) {
        review.reset();
    } else if (verb == "link" || verb == "open" || verb == "work" || verb == "step") {
        review.reset();
        return false;
    }
    return verb != "size" && verb != "motion" && verb != "leave";
}

} // namespace lightcone::web

/// The part of the player that starts, stores, saves and opens runs.
#include "engine/core/ascii.h"
#include "engine/render/drawing/page.h"
#include "engine/render/drawing/svg.h"
#include "engine/session/runner/recording.h"
#include "engine/session/saving/saved_selection.h"
#include "engine/session/saving/session_metadata.h"
#include "engine/web/play/player_page.h"
#include "engine/web/play/stored_work.h"

#include <boost/json.hpp>

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::web {

namespace {

std::string_view firstLineOf(std::string_view text)
{
    return text.substr(0, text.find('\n'));
}

} // namespace

/// Replaces the session with a new one, from the text of a scenario or of a saved session.
Result<void> Player::Page::begin(const std::string& text)
{
    auto tree = restoreForPage(text, lesson.cluster.protocol);
    if (!tree) {
        return tree.error();
    }
    session = std::make_unique<PageSession>(std::move(*tree));
    session->setMoves(m_moves);
    session->machine().setTranslations(
        {[this](const std::string& each) { return translations.translate(each); }});
    session->runPendingCommands();
    select({});
    mistake.reset();
    review.reset();
    return {};
}

void Player::Page::restart()
{
    choices.showsEverything = false;
    choices.tab.reset();
    if (m_ownLesson) {
        lesson = *std::exchange(m_ownLesson, {});
    }
    if (isLesson()) {
        session->pause();
        resume(m_isOwn ? session->view().toSessionText({}).value() : m_work);
    } else {
        restartPlayground();
    }
}

/// Restarts the playground, and keeps manual stepping on. With manual stepping, a variant starts
/// without its first request, as in the window's *New run* dialog.
void Player::Page::restartPlayground()
{
    const auto stepping = session->stopRules().stepping;
    const bool isManual = stepping != session::Stepping::Off;
    const bool isVariant = !variants.scenarios.empty();
    if (!begin(isManual && isVariant ? std::string(firstLineOf(lesson.text)) : lesson.text)) {
        return;
    }
    if (isManual) {
        session->setStepping(stepping);
        session->runFor(variants.startUp);
    } else if (m_moves) {
        session->play();
    }
}

void Player::Page::chooseVariant(std::size_t field, std::size_t option)
{
    keepReplacedRun();
    variants.fields.at(field).chosen = option;
    std::size_t index = 0;
    for (const auto& each : variants.fields) {
        index = index * each.options.size() + each.chosen;
    }
    if (auto parsed = scenario::parser::parseScenario(variants.scenarios.at(index))) {
        lesson = std::move(*parsed);
        m_ownLesson.reset();
        restart();
    }
}

/// Starts the lesson, and restores the answers and solved tasks that the grader finds in the
/// student's saved `work`.
void Player::Page::resume(const std::string& work, std::string_view attempt)
{
    const auto plan = scenario::parser::preparePlan(lesson).value();
    const auto grades = work.empty() ? lessons::Grades() : gradeInPage(plan, work);
    const auto begun =
        grades ? begin(restartedSession(*plan, work, *grades, !attempt.empty())) : grades.error();
    if (begun) {
        session->machine().restoreFromGrades(*grades);
        // Ignore the error if an attempt from an older version of the lesson replays differently.
        session->takeProblem();
        m_isOwn = true;
        if (!attempt.empty() && !work.empty()) {
            m_stops = resumeAttempt(*session, attempt);
        } else {
            session->machine().startOrResume();
            session->runPendingCommands();
        }
    } else if (!work.empty()) {
        resume(work != m_work ? m_work : std::string());
        notice = pageText("Your saved progress cannot be loaded: {}", {begun.error().text()});
    }
}

/// Passes the session to the browser's storage whenever the reader's progress or current attempt
/// has changed.
void Player::Page::keepWork()
{
    const bool isOpen = machine().attempt().status.state == lessons::TaskStatus::State::Open;
    const auto attempt = isOpen ? attemptLineOf(machine().attempt()) : "";
    const auto achieved = gradingFingerprintOf(machine()) + attempt;
    if (m_isOwn && machine().isNarrating() && std::exchange(m_kept, achieved) != achieved) {
        m_work = session->view().toSessionText({}).value();
        m_once += R"(,"work":)" + boost::json::serialize(boost::json::string(attempt + m_work));
    }
}

/// Shows the attempt in a link, with its goal and verdict. If the run belongs to the page's lesson,
/// takes the task from that lesson, because a link contains no solutions. Otherwise takes the task
/// from the link.
bool Player::Page::openAttempt(const RunLink& link)
{
    const auto task = Arguments{link.attemptLine}.number(2).value_or(-1);
    const auto own = m_ownLesson.value_or(lesson);
    const auto isOwnRun = [&] {
        const auto grades = gradeInPage(scenario::parser::preparePlan(own).value(), link.session);
        return grades && task >= 0 && task < std::ssize(grades->tasks)
            && grades->tasks[static_cast<std::size_t>(task)].outcome
            != lessons::TaskGrade::Outcome::OtherRun;
    };
    const bool isOwn = firstLineOf(link.session) == firstLineOf(own.text) && isOwnRun();
    const auto owner = isOwn ? Result<scenario::parser::Scenario>(own) : withoutActs(link.session);
    const auto plan = owner ? scenario::parser::preparePlan(*owner) : owner.error();
    if (!plan || !begin(lessons::restartedSession(**plan, link.session, {}, true))) {
        return false;
    }
    resumeAttempt(*session, link.attemptLine);
    if (!machine().attempt().task) {
        return false;
    }
    lesson = *owner;
    m_ownLesson = isOwn ? std::nullopt : std::optional(own);
    if (const auto event = session::readMetadata(link.session).opensAt;
        event >= machine().lessonEnd().event && event < session->end().event) {
        session->seek(event);
    }
    return true;
}

void Player::Page::openRun(std::string_view text, bool isLink)
{
    const auto link = readLink(text);
    const bool isWhole = !isLink || link.session.size() > session::maxScenarioBytes
        || !session::readMetadata(link.session).fingerprints.empty();
    const auto begun =
        isWhole ? begin(link.session) : fail(pageText("it is damaged or incomplete"));
    if (!begun) {
        const auto why = begun.error().text();
        notice = isLink ? pageText("This link cannot be opened: {}", {why})
                        : pageText("This file cannot be opened: {}", {why});
        return;
    }
    m_isOwn = !isLink;
    m_kept = "?";
    choices.showsEverything = !link.isStaged;
    const auto difference = session->takeProblem();
    if (m_ownLesson) {
        lesson = *std::exchange(m_ownLesson, {});
    }
    if (isLink && !link.attemptLine.empty() && difference.empty() && !openAttempt(link)) {
        // This cannot fail, because the same session was opened above.
        std::ignore = begin(link.session);
    }
    session->takeProblem();
    if (const auto mode = session::readSelection(link.session); mode.stepsManually) {
        session->setStepping(mode.showsSyncs ? session::Stepping::ShowsSyncs
                                             : session::Stepping::CompletesSyncs);
    }
    choices.tab = session->isStepping() ? std::nullopt : std::optional(LiveStage::Picture::Nodes);
    if (link.afterEvent > Duration::zero() && !session->isStepping()) {
        // Stop 1 ns early, because an event that is due at that exact instant had not happened yet.
        session->runFor(link.afterEvent - Duration(1));
    }
    notice = difference.empty()
        ? pageText("This is a saved run. The page has replayed it.")
        : pageText("This page replays the run differently: {}", {difference});
}

void Player::Page::openWithSettings(std::string_view settings)
{
    auto line = scenario::parser::parseScenario(fmt::format(
        "cluster {} {}", lesson.cluster.protocol, settings.substr(0, settings.find('\n'))));
    auto other = lesson;
    other.cluster.settings = line ? line->cluster.settings : other.cluster.settings;
    const auto plan = line ? scenario::parser::preparePlan(std::move(other), line->cluster.settings)
                           : line.error();
    auto parsed =
        plan ? scenario::parser::parseScenario(textOf((*plan)->scenario, false)) : plan.error();
    if (parsed) {
        keepReplacedRun();
        lesson = std::move(*parsed);
        restart();
    } else {
        notice = parsed.error().message;
    }
}

std::string Player::Page::sessionText() const
{
    return session::withSelection(
        session->view().toSessionText(session->cursor().event).value(),
        {.stepsManually = session->isStepping(),
         .showsSyncs = session->stopRules().stepping == session::Stepping::ShowsSyncs});
}

void Player::Page::share()
{
    session->pause();
    const auto& trace = *session->branch().trace;
    const auto cursor = session->cursor();
    const auto link = textOfLink(
        {sessionText(), cursor.instant - (cursor.event ? trace[cursor.event].at : Instant{}),
         stage.vocabulary().staging != nullptr, attemptLineOf(machine().attempt())});
    m_once += R"(,"link":)" + boost::json::serialize(boost::json::string(link));
}

void Player::Page::sendFile(const std::string& name, const std::string& text)
{
    m_once +=
        R"(,"file":)" + boost::json::serialize(boost::json::object{{"name", name}, {"text", text}});
}

void Player::Page::saveFigure(LiveStage::Picture picture)
{
    session->pause();
    const auto title = translations.translate(session->runInfo().card.title);
    sendFile(fmt::format("{}-{}.svg", m_name, ascii::lowerCase(stage.nameOf(picture))),
             toSvg(render::withTitle(stage.figureOf(picture, *session), title,
                                     stage.nameOf(picture), render::SvgMeasure()),
                   m_palette, title));
}

void Player::Page::save()
{
    session->pause();
    const auto text = sessionText();
    if (text.size() > session::maxScenarioBytes) {
        notice = pageText("This session exceeds the file size limit of 1 MiB.");
        return;
    }
    // Grade the session before saving it, because free play or an attempt at another task may also
    // have solved a task.
    if (machine().isNarrating() && !machine().offers().tasks.empty()
        && progressOf(machine()) != "solved") {
        if (const auto grades = gradeInPage(scenario::parser::preparePlan(lesson).value(), text)) {
            session->machine().restoreFromGrades({grades->tasks});
        }
    }
    sendFile(m_name + ".scenario", text);
}

void Player::Page::keepReplacedRun()
{
    if (!isLesson() && session->view().canUndo) {
        replacedRun = {sessionText(), lesson, variants.fields};
    }
}

void Player::Page::returnToReplacedRun()
{
    auto replaced = std::exchange(replacedRun, {}).value();
    keepReplacedRun();
    lesson = std::move(replaced.lesson);
    variants.fields = std::move(replaced.fields);
    openRun(replaced.session, false);
}

bool Player::Page::handleStorageInput(std::string_view verb, const Arguments& arguments)
{
    if (verb == "share") {
        share();
    } else if (verb == "copied") {
        notice = arguments.number(0) == 1 ? pageText("The link is copied.")
            : arguments.text.size() > 2   ? std::string(arguments.text.substr(2))
                                          : pageText("Copy the link from the address bar.");
    } else if (verb == "save") {
        save();
    } else if (const auto picture = arguments.index(3); verb == "svg" && picture) {
        saveFigure(static_cast<LiveStage::Picture>(*picture));
    } else if (const auto field = arguments.index(variants.fields.size());
               verb == "variant" && field) {
        chooseVariant(*field,
                      arguments.index(variants.fields[*field].options.size(), 1).value_or(0));
    } else if (verb == "previous" && replacedRun) {
        returnToReplacedRun();
    } else if (verb == "link" || verb == "open") {
        openRun(arguments.text, verb == "link");
    } else if (verb == "work" && (isLesson() || m_ownLesson)) {
        auto stored = arguments.text;
        const auto attempt = takeAttemptLine(stored);
        m_work = stored;
        if (m_isOwn) {
            resume(m_work, attempt);
        }
    } else if (verb == "forget" && arguments.text == "all") {
        m_work.clear();
        m_kept = "?";
        m_isOwn = false;
        restart();
    } else if (verb == "settings" && !isLesson()) {
        openWithSettings(arguments.text);
    } else {
        return false;
    }
    return true;
}

} // namespace lightcone::web

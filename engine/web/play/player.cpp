#include "engine/web/play/player.h"

#include "engine/lessons/sidebar.h"
#include "engine/scenario/parser/load_tracker.h"
#include "engine/session/runner/recording.h"
#include "engine/session/saving/session_metadata.h"
#include "engine/trace/duration_text.h"
#include "engine/web/play/arguments.h"
#include "engine/web/play/page_state.h"
#include "engine/web/play/picture_text.h"
#include "engine/web/play/stored_work.h"

#include <boost/json.hpp>

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::web {

namespace {

using lessons::LessonMachine;
using render::HitTarget;
using std::chrono::milliseconds;

/// While a run moves, the texts and buttons follow it this often.
constexpr Duration betweenColumns = milliseconds(250);
/// A tab in the background gets no frames. The lesson goes on from where it was.
constexpr Duration longestFrame = milliseconds(250);
constexpr double largestStage = 8192;

/// A link begins with this, the cursor's time in microseconds after its event, and 1 if the
/// lesson's stage lines applied.
constexpr std::string_view linkHead = "#: link ";

std::string textAt(const boost::json::object& object, std::string_view key)
{
    const auto* value = object.if_contains(key);
    return value != nullptr && value->is_string() ? std::string(value->get_string())
                                                  : std::string();
}

Result<PageTranslations> readTranslations(const boost::json::object& opening)
{
    PageTranslations translations;
    auto phrases = std::make_shared<language::Phrases>();
    for (const auto* key : {"protocolWords", "commonWords", "narration"}) {
        if (const auto added = phrases->add(textAt(opening, key)); !added) {
            return added.error();
        }
    }
    auto narration = scenario::parser::ScenarioTranslation::parse(textAt(opening, "narration"));
    const auto own =
        narration ? translations.pageTexts.add(textAt(opening, "pageWords")) : narration.error();
    if (!own) {
        return own.error();
    }
    translations.narration = std::move(*narration);
    translations.pictures = phrases->empty() ? render::Vocabulary()
                                             : render::Vocabulary::forLanguage(std::move(phrases));
    return translations;
}

} // namespace

class Player::Page : PageState
{
public:
    Result<void> open(const boost::json::object& opening);
    void handleInput(std::string_view verb, const Arguments&);
    std::string frame(Duration passed);

private:
    // Each returns whether it knows the verb.
    bool handleLessonInput(std::string_view verb, const Arguments&);
    bool handleRunInput(std::string_view verb, const Arguments&);
    bool handleStageInput(std::string_view verb, const Arguments&);
    bool handleStorageInput(std::string_view verb, const Arguments&);
    void press(std::string_view key);

    Result<void> begin(const std::string& text);
    void restart();
    void resume(const std::string& work, std::string_view attempt = {});
    void keepWork();
    void returnToLesson();
    void playFreely();
    void showMistake(std::size_t number);
    void act(std::string_view line);
    void switchTraffic();
    void select(const HitTarget&);
    void openRun(std::string_view text, bool isLink);
    void openWithSettings(std::string_view settings);
    void share();
    void save();

    void readRun();
    [[nodiscard]] bool isMeasuring() const;
    void addColumn(std::string& json);
    [[nodiscard]] std::string clockText() const;

    std::string m_name; ///< of a saved session, without its extension
    std::string m_work; ///< the student's session, as the browser keeps it
    std::string m_kept; ///< what was achieved by then
    bool m_isOwn = true; ///< the session is the student's work, and not that of a link
    bool m_followsWork = false; ///< the last input brought what the browser had kept
    std::size_t m_stops = 0; ///< of the lesson whose attempt was resumed
    bool m_moves = true;
    bool m_hasInput = true; ///< since the last frame
    bool m_isStarting = true; ///< no frame has been drawn
    std::size_t m_lastStopIndex = 0; ///< in the story, at the last frame
    render::Point m_tapped{};
    Duration m_sinceColumn{};
    explain::episodes::EpisodeLogReader m_reader;
    scenario::parser::LoadTracker m_loads;
    trace::TracePtr m_loadsOf;
    std::map<std::string_view, std::string> m_sent; ///< the parts of the column, by their names
    std::string m_once; ///< further members of the next frame
};

Result<void> Player::Page::open(const boost::json::object& opening)
{
    const auto text = textAt(opening, "scenario");
    auto words = readTranslations(opening);
    const auto parsed = words ? scenario::parser::parseScenario(text) : words.error();
    auto own = parsed
        ? scenario::parser::parseScenario(session::withMetadata(textOf(*parsed, false), {}))
        : parsed.error();
    if (!own) {
        return own.error();
    }
    translations = std::move(*words);
    lesson = std::move(*own);
    hasNext = !textAt(opening, "next").empty();
    m_name = textAt(opening, "name");
    const bool isSaved = !session::readMetadata(text).steps.empty();
    if (const auto begun = begin(text); !begun || isSaved) {
        m_isOwn = false;
        choices.showsEverything = true;
        return begun;
    }
    if (isLesson() && lesson.lines.size() == parsed->lines.size()) {
        resume({});
    }
    session->machine().startOrResume();
    session->runPendingCommands();
    return {};
}

/// Replaces the session by that of a scenario or a saved session.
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
    return {};
}

void Player::Page::restart()
{
    choices.showsEverything = false;
    choices.tab.reset();
    if (isLesson()) {
        session->pause();
        resume(m_isOwn ? session->view().toSessionText({}).value() : m_work);
    } else if (begin(lesson.text) && m_moves) {
        session->play();
    }
}

/// Begins the lesson with what the grader finds in the student's work.
void Player::Page::resume(const std::string& work, std::string_view attempt)
{
    const auto plan = scenario::parser::preparePlan(lesson).value();
    const auto grades = work.empty() ? lessons::Grades() : gradeInPage(plan, work);
    const auto begun =
        grades ? begin(restartedSession(*plan, work, *grades, !attempt.empty())) : grades.error();
    if (begun) {
        session->machine().restoreFromGrades(*grades);
        session->takeProblem(); // an attempt from an older lesson replays differently
        session->machine().startOrResume();
        session->runPendingCommands();
        m_isOwn = true;
        if (!attempt.empty() && !work.empty()) {
            m_stops = resumeAttempt(*session, attempt);
        }
    } else if (!work.empty()) {
        resume(work != m_work ? m_work : std::string());
        notice = pageText("Your saved progress cannot be loaded: {}", {begun.error().text()});
    }
}

/// Gives the session to the browser after each achievement, and each input to an attempt.
void Player::Page::keepWork()
{
    const auto attempt = attemptLineOf(machine().attempt());
    const auto achieved = gradingFingerprintOf(machine()) + attempt;
    if (m_isOwn && machine().isNarrating() && std::exchange(m_kept, achieved) != achieved) {
        m_work = session->view().toSessionText({}).value();
        m_once += R"(,"work":)" + boost::json::serialize(boost::json::string(attempt + m_work));
    }
}

/// A run from a link or a file has no place in the lesson, so the lesson begins again.
void Player::Page::returnToLesson()
{
    if (!machine().isNarrating() && isLesson()) {
        restart();
    } else if (!machine().isOnLessonPath()) {
        choices.showsEverything = false;
        choices.tab.reset();
        session->machine().goBack();
    }
    session->runPendingCommands();
}

void Player::Page::playFreely()
{
    returnToLesson();
    choices.showsEverything = true;
    choices.tab = LiveStage::Picture::Nodes;
    session->play();
    if (!m_moves) {
        session->pause();
    }
}

void Player::Page::showMistake(std::size_t number)
{
    const auto name = session->runInfo().card.mistakes.at(number).name;
    const auto plan = scenario::parser::preparePlan(lesson, {{"mistake", name}});
    if (!plan) {
        notice = plan.error().message;
    } else if (machine().hasEnded()) {
        session->machine().showOtherRun(textOf((*plan)->scenario, false), name);
        mistake = number;
    }
}

bool Player::Page::handleLessonInput(std::string_view verb, const Arguments& arguments)
{
    auto& telling = session->machine();
    if (verb == "next") {
        telling.goForward();
    } else if (verb == "back") {
        telling.isOnLessonPath() ? telling.goBack() : returnToLesson();
    } else if (verb == "step" && isLesson()) {
        returnToLesson();
        session->jumpTo(static_cast<std::size_t>(std::max(arguments.number(0).value_or(1), 1) - 1));
    } else if (verb == "automatic") {
        telling.setAutoplay(!telling.isAutoplay());
    } else if (verb == "restart") {
        restart();
    } else if (verb == "free" && telling.hasEnded()) {
        playFreely();
    } else if (verb == "leave") {
        m_once += R"(,"leave":true)";
    } else {
        return false;
    }
    return true;
}

void Player::Page::act(std::string_view line)
{
    if (!machine().isAwaitingAnswer()) {
        session->act(line);
        select({});
    }
}

void Player::Page::switchTraffic()
{
    readRun();
    const auto lines = scenario::parser::trafficSwitchLines(hasTraffic);
    const auto line = std::ranges::find_if(lines, [this](const auto& each) {
        return session->view().current()->normalizeAct(each).has_value();
    });
    act(line != lines.end() ? *line : lines.back());
}

bool Player::Page::handleRunInput(std::string_view verb, const Arguments& arguments)
{
    if (verb == "act") {
        act(arguments.text);
        return true;
    }
    if (!isFreePlay()) {
        return false;
    }
    if (verb == "play") {
        session->play();
    } else if (verb == "pause") {
        session->pause();
    } else if (verb == "stepBack") {
        session->stepBack();
    } else if (verb == "stepOn") {
        session->stepForward();
    } else if (verb == "skip") {
        session->runFor(std::chrono::seconds(1));
    } else if (verb == "seek") {
        const auto share = std::clamp(arguments.number(0).value_or(0), 0, 1000);
        session->pause();
        const auto whole = session->end().instant.time_since_epoch();
        session->seek(Instant(whole - whole / 1000 * (1000 - share)));
    } else if (const auto event = arguments.index(session->end().event.value + 1);
               verb == "show" && event > 0U) {
        session->seek((*session->branch().trace)[EventId(*event)].at);
    } else if (verb == "undo") {
        session->undo();
    } else if (verb == "redo") {
        session->redo();
    } else if (verb == "pace") {
        session->setPace(pagePaces.at(arguments.index(pagePaces.size()).value_or(0)));
    } else if (verb == "traffic") {
        switchTraffic();
    } else {
        return false;
    }
    return true;
}

/// An open question hides what decides it, and a menu would tell that.
void Player::Page::select(const HitTarget& target)
{
    const bool isNode =
        target.kind == HitTarget::Kind::Node || target.kind == HitTarget::Kind::Lane;
    selected = machine().isAwaitingAnswer() ? HitTarget{} : target;
    selected.kind = isNode && selected.node ? HitTarget::Kind::Node : selected.kind;
    choices.selected = isNode ? selected.node : NodeId{};
}

bool Player::Page::handleStageInput(std::string_view verb, const Arguments& arguments)
{
    if (verb == "size") {
        choices.width = std::clamp(arguments.point(0).x, 120.0, largestStage);
        choices.height = std::clamp(arguments.point(0).y, 120.0, largestStage);
    } else if (verb == "motion") {
        m_moves = arguments.number(0) != 0;
        session->setMoves(m_moves);
    } else if (verb == "everything") {
        choices.showsEverything = !choices.showsEverything;
    } else if (verb == "tab") {
        const auto tab = arguments.index(3);
        choices.tab = tab ? std::optional(static_cast<LiveStage::Picture>(*tab)) : std::nullopt;
    } else if (verb == "select") {
        const NodeId node(static_cast<std::uint32_t>(arguments.number(0).value_or(0)));
        m_tapped = {choices.width / 2, choices.height};
        select(node && node != choices.selected
                   ? HitTarget{.kind = HitTarget::Kind::Node, .node = node}
                   : HitTarget{});
    } else if (verb == "tap") {
        m_tapped = arguments.point(0);
        const auto subject = stage.subjectAt(m_tapped);
        choices.board = subject.kind == HitTarget::Kind::Tab
            ? static_cast<std::size_t>(subject.count)
            : choices.board;
        select(subject == selected ? HitTarget{} : subject);
        if (const auto step = stage.tapRule(m_tapped); step && step <= session->end().event) {
            session->seek(step);
        }
    } else if (verb == "drag" && !machine().isAwaitingAnswer()) {
        choices.drag = {arguments.point(0), arguments.point(2)};
    } else if (verb == "drop") {
        choices.drag.reset();
        if (const auto sides = stage.splitAlong(arguments.point(0), arguments.point(2))) {
            act(render::partitionLine(session->runInfo(), *sides));
        }
    } else {
        return false;
    }
    return true;
}

void Player::Page::openRun(std::string_view text, bool isLink)
{
    const auto head = text.substr(0, text.starts_with(linkHead) ? text.find('\n') + 1 : 0);
    const Arguments shown{head.substr(std::min(linkHead.size(), head.size()))};
    text.remove_prefix(head.size());
    const bool isWhole = !isLink || text.size() > session::maxScenarioBytes
        || !session::readMetadata(text).fingerprints.empty();
    const auto begun =
        isWhole ? begin(std::string(text)) : fail(pageText("it is damaged or incomplete"));
    if (!begun) {
        const auto why = begun.error().text();
        notice = isLink ? pageText("This link cannot be opened: {}", {why})
                        : pageText("This file cannot be opened: {}", {why});
        return;
    }
    m_isOwn = !isLink;
    m_kept = "?";
    choices.showsEverything = shown.number(1) != 1;
    choices.tab = LiveStage::Picture::Nodes;
    const auto difference = session->takeProblem();
    if (const auto later = shown.number(0); later > 0) {
        // An event that is due at that very instant had not happened yet.
        session->runFor(std::chrono::microseconds(*later) - Duration(1));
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
        lesson = std::move(*parsed);
        restart();
    } else {
        notice = parsed.error().message;
    }
}

void Player::Page::share()
{
    session->pause();
    const auto text = session->view().current()->scenario().value();
    const auto& trace = *session->branch().trace;
    const auto cursor = session->cursor();
    const auto later = cursor.instant - (cursor.event ? trace[cursor.event].at : Instant{});
    const auto link = fmt::format(
        "{}{} {}\n{}", linkHead, later / std::chrono::microseconds(1),
        stage.vocabulary().staging ? 1 : 0,
        scenario::parser::withoutSolutions(session::withOpeningEvent(text, trace, cursor.event)));
    m_once += R"(,"link":)" + boost::json::serialize(boost::json::string(link));
}

void Player::Page::save()
{
    session->pause();
    const auto text = session->view().toSessionText(session->cursor().event).value();
    if (text.size() > session::maxScenarioBytes) {
        notice = pageText("This session exceeds the file size limit of 1 MiB.");
        return;
    }
    // Free play, or an attempt at another task, may have solved a task too.
    if (machine().isNarrating() && !machine().offers().tasks.empty()
        && progressOf(machine()) != "solved") {
        if (const auto grades = gradeInPage(scenario::parser::preparePlan(lesson).value(), text)) {
            session->machine().restoreFromGrades({grades->tasks});
        }
    }
    m_once += R"(,"file":)"
        + boost::json::serialize(
                  boost::json::object{{"name", m_name + ".scenario"}, {"text", text}});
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
    } else if (verb == "link" || verb == "open") {
        openRun(arguments.text, verb == "link");
    } else if (verb == "work" && isLesson()) {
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

void Player::Page::press(std::string_view key)
{
    const bool isForward = key == "ArrowRight" || key == "PageDown";
    if (key == "Escape") {
        select({});
    } else if (key == "Space" && isFreePlay()) {
        handleInput(session->isPlaying() ? "pause" : "play", {});
    } else if (isForward || key == "Space") {
        handleInput(isFreePlay() ? "stepOn" : "next", {});
    } else if (key == "ArrowLeft" || key == "PageUp") {
        handleInput(isFreePlay() ? "stepBack" : "back", {});
    } else if (key == "Home" || key == "End") {
        handleInput(isFreePlay() ? "seek" : "step", {key == "Home" ? "0" : "1000"});
    } else if (const auto choice =
                   key.size() == 1 ? lessons::choiceOfKey(answers(), key[0]) : std::nullopt) {
        handleInput("answer", {std::to_string(*choice)});
    }
}

void Player::Page::handleInput(std::string_view verb, const Arguments& arguments)
{
    m_hasInput = true;
    // During a task, the address names the lesson's end.
    if (std::exchange(m_followsWork, verb == "work") && verb == "step" && machine().attempt().task
        && std::cmp_greater(arguments.number(0).value_or(0), m_stops)) {
        return;
    }
    if (verb != "size" && verb != "motion" && verb != "drag" && !m_isStarting) {
        notice.clear();
        m_kept += machine().attempt().task ? "?" : "";
    }
    if (verb == "tap" || verb == "drag" || verb == "act") {
        session->machine().stopRepeating();
        session->runPendingCommands();
    }
    session->machine().setShowsEverything(choices.showsEverything);
    const auto trace = session->branch().trace;
    const auto known = session->runInfo().card.mistakes.size();
    if (verb == "key") {
        press(arguments.text);
    } else if (const auto number = arguments.index(known); verb == "mistake" && number) {
        showMistake(*number);
    } else if (!handleStageInput(verb, arguments) && !handleRunInput(verb, arguments)) {
        select({});
        if (!handleLessonInput(verb, arguments) && !handleStorageInput(verb, arguments)) {
            const auto input =
                fmt::format("{}{}{}", verb, arguments.text.empty() ? "" : " ", arguments.text);
            std::ranges::for_each(handleSidebarInput(session->machine(), input),
                                  [this](const auto& line) { act(line); });
        }
    }
    session->runPendingCommands();
    if (machine().isOnLessonPath() || (verb != "mistake" && session->branch().trace != trace)) {
        mistake.reset();
    }
}

/// Follows the run's loads and episodes up to what is shown.
void Player::Page::readRun()
{
    const auto& shown = session->branch();
    if (std::exchange(m_loadsOf, shown.trace) != shown.trace) {
        m_loads = {};
    }
    m_loads.update(*shown.trace, session->end().event);
    hasTraffic = m_loads.end() > session->end().instant;
    if (showsEpisodes()) {
        while (!m_reader.read(shown)) { }
        episodeLog = m_reader.episodeLog();
        outline = explain::incidents::outlineOf(m_reader.finder(), episodeLog);
    }
    updateIncidentCosts(shown, showsEpisodes() && !session->isPlaying());
}

bool Player::Page::isMeasuring() const
{
    return costs && isFreePlay()
        && costs->table().state == explain::incidents::CostTable::State::Measuring;
}

std::string Player::Page::clockText() const
{
    const auto skipped = machine().skippedIdleTime();
    const auto now = session->cursor().instant.time_since_epoch();
    // A step may be a millisecond long.
    const bool isExact = isFreePlay() && now >= std::chrono::seconds(1);
    return skipped ? translations.pageTexts(trace::durationText(*skipped) + " later")
        : isExact  ? trace::secondsText(now, 3)
                   : trace::durationText(now);
}

void Player::Page::addColumn(std::string& json)
{
    m_sinceColumn = {};
    if (isFreePlay()) {
        readRun();
    }
    const auto& telling = machine();
    keepWork();
    const auto [narration, closing] = narrationOf(*this);
    const std::array<std::pair<std::string_view, UiBlocks>, 8> parts{
        {{"notice", {{"notice", notice}}},
         {"narration", narration},
         {"closing", closing},
         {"offers", offersOf(*this)},
         {"tools", toolsOf(*this)},
         {"keys", footerOf(*this)},
         {"menu", menuOf(*this)},
         {"tabs", tabsOf(*this)}}};
    std::string changed;
    for (const auto& [name, blocks] : parts) {
        if (auto text = toJson(blocks); text != m_sent[name]) {
            changed += fmt::format(R"({}"{}":{})", changed.empty() ? "" : ",", name, text);
            m_sent[name] = std::move(text);
        }
    }
    const auto stops = telling.outline().stops().size();
    const auto around =
        stage.cardOf(choices.selected).value_or(render::Rect{m_tapped.x, m_tapped.y - 12, 0, 24});
    json += fmt::format(
        R"(,"parts":{{{}}},"mode":"{}","step":{},"progress":"{}","menuAt":[{},{},{}])", changed,
        isFreePlay()                     ? "free"
            : telling.isAwaitingAnswer() ? "asking"
            : telling.isInTransition()   ? "moving"
                                         : "standing",
        !telling.isOnLessonPath() ? 0
            : telling.phase() == LessonMachine::Phase::Over
            ? stops + 1
            : std::min(telling.stopIndex(), stops) + 1,
        progressOf(machine()), around.centre().x, around.y, around.y + around.height);
}

std::string Player::Page::frame(Duration passed)
{
    passed = std::clamp(passed, Duration{}, longestFrame);
    if (std::exchange(m_isStarting, false) && !isLesson() && session->end().event == EventId{}) {
        choices.tab = LiveStage::Picture::Nodes;
        m_moves ? session->play() : session->runFor(milliseconds(500));
    }
    // What an input has changed is shown before slow work begins.
    if (!m_hasInput || session->isPlaying()) {
        session->advance(passed);
    }
    if (!m_hasInput && !session->isPlaying() && isMeasuring()) {
        costs->step();
    }
    if (auto problem = session->takeProblem(); !problem.empty()) {
        notice = translations.pageTexts.find(problem).value_or(translations.translate(problem));
        m_hasInput = true;
    }
    if (machine().isAwaitingAnswer()) {
        select({});
    }
    // A new text may speak of a picture that the chosen tab hides.
    if (machine().isOnLessonPath()
        && std::exchange(m_lastStopIndex, machine().stopIndex()) != machine().stopIndex()) {
        choices.tab.reset();
    }
    // While a run plays, the machine reports a change at each event.
    const bool isUrgent = (session->takeChanged() && !session->isPlaying()) || m_hasInput;
    m_hasInput = false;
    m_sinceColumn += passed;
    auto json = R"({"pictures":)" + stage.draw(*session, choices, passed, isUrgent);
    const bool needsTime = session->needsTime() || stage.isAnimating();
    if (isUrgent || !needsTime || m_sinceColumn >= betweenColumns) {
        addColumn(json);
    }
    return fmt::format(R"({},"clock":{},"needsTime":{}{}}})", json, jsonText(clockText()),
                       needsTime || isMeasuring(), std::exchange(m_once, {}));
}

Result<Player> Player::open(std::string_view opening)
{
    boost::system::error_code problem;
    const auto read = boost::json::parse(opening, problem);
    auto page = std::make_unique<Page>();
    const auto opened = read.is_object() ? page->open(read.get_object())
                                         : fail("expected the opening of a page as a JSON object");
    return opened ? Result<Player>(Player(std::move(page))) : opened.error();
}

Player::Player(std::unique_ptr<Page> page)
    : m_page(std::move(page))
{
}

Player::Player(Player&&) noexcept = default;
Player& Player::operator=(Player&&) noexcept = default;
Player::~Player() = default;

void Player::handleInput(std::string_view input)
{
    const auto verb = input.substr(0, input.find(' '));
    m_page->handleInput(verb, {input.substr(std::min(verb.size() + 1, input.size()))});
}

std::string Player::frame(Duration passed)
{
    return m_page->frame(passed);
}

} // namespace lightcone::web

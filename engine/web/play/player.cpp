#include "engine/web/play/player.h"

#include "engine/lessons/sidebar.h"
#include "engine/session/saving/session_metadata.h"
#include "engine/trace/duration_text.h"
#include "engine/web/play/picture_text.h"
#include "engine/web/play/player_page.h"
#include "engine/web/play/stored_work.h"

#include <boost/json.hpp>

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::web {

namespace {

using lessons::LessonMachine;
using render::HitTarget;
using std::chrono::milliseconds;

/// The interval at which texts and buttons are updated during playback.
constexpr Duration betweenColumns = milliseconds(250);
/// The max time that one frame may advance. A background tab gets no frames, so this limit lets the
/// lesson continue where it was when the tab becomes visible again.
constexpr Duration longestFrame = milliseconds(250);
constexpr double largestStage = 8192;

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

boost::json::array listAt(const boost::json::object& object, std::string_view key)
{
    const auto* value = object.if_contains(key);
    return value != nullptr && value->is_array() ? value->get_array() : boost::json::array();
}

std::vector<std::string> textsOf(const boost::json::array& list)
{
    std::vector<std::string> texts;
    for (const auto& each : list) {
        texts.emplace_back(each.is_string() ? std::string_view(each.get_string()) : "");
    }
    return texts;
}

/// Reads the playground's variants. Each field is a JSON array of its label, the index of its
/// initial option, and its options.
PlaygroundVariants readVariants(const boost::json::object& opening)
{
    PlaygroundVariants variants{{}, textsOf(listAt(opening, "variants"))};
    std::size_t combinations = 1;
    for (const auto& field : listAt(opening, "fields")) {
        const auto texts = textsOf(field.is_array() ? field.get_array() : boost::json::array());
        if (texts.size() > 2) {
            variants.fields.push_back({texts[0],
                                       {texts.begin() + 2, texts.end()},
                                       Arguments{texts[1]}.index(texts.size() - 2).value_or(0)});
            combinations *= texts.size() - 2;
        }
    }
    const auto startUp = parseDuration(textAt(opening, "startUp"));
    variants.startUp = startUp ? *startUp : Duration::zero();
    return combinations == variants.scenarios.size() ? variants : PlaygroundVariants();
}

} // namespace

Result<void> Player::Page::open(const boost::json::object& opening)
{
    const auto text = textAt(opening, "scenario");
    auto words = readTranslations(opening);
    const auto parsed = words ? scenario::parser::parseScenario(text) : words.error();
    auto own = parsed ? withoutActs(text) : parsed.error();
    if (!own) {
        return own.error();
    }
    translations = std::move(*words);
    lesson = std::move(*own);
    hasNext = !textAt(opening, "next").empty();
    m_name = textAt(opening, "name");
    variants = readVariants(opening);
    if (const auto palette =
            render::Palette::read(textAt(opening, "theme"), render::ColorScheme::Light)) {
        m_palette = *palette;
    }
    const bool isSaved = !session::readMetadata(text).steps.empty();
    if (const auto begun = begin(text); !begun || isSaved) {
        m_isOwn = false;
        choices.showsEverything = true;
        return begun;
    }
    if (isLesson() && lesson.lines.size() == parsed->lines.size()) {
        resume({});
    } else {
        session->machine().startOrResume();
        session->runPendingCommands();
    }
    return {};
}

/// Returns to the lesson. A run from a link or a file has no position in the lesson, so the lesson
/// then restarts.
void Player::Page::returnToLesson()
{
    if ((!machine().isNarrating() && isLesson()) || (!m_isOwn && machine().attempt().task)) {
        restart();
    } else if (!machine().isOnLessonPath()) {
        session->setStepping(session::Stepping::Off);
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
        keepReplacedRun();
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

void Player::Page::act(const std::vector<std::string>& lines)
{
    if (!machine().isAwaitingAnswer() && !lines.empty()) {
        session->act(lines, stage.vocabulary());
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
    act({line != lines.end() ? *line : lines.back()});
}

bool Player::Page::handleRunInput(std::string_view verb, const Arguments& arguments)
{
    if (verb == "act") {
        act({std::string(arguments.text)});
        return true;
    }
    const bool passesTime = verb == "play" || verb == "skip" || verb == "seek";
    if (!isFreePlay() || (passesTime && session->isInPuzzle())) {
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
    } else if (verb == "undo" && session->canUndo()) {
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

/// Selects a node, link or message. Nothing can be selected while a question is open, because the
/// selection's menu would reveal the answer.
void Player::Page::select(const HitTarget& target)
{
    const bool isNode =
        target.kind == HitTarget::Kind::Node || target.kind == HitTarget::Kind::Lane;
    selected = machine().isAwaitingAnswer() ? HitTarget{} : target;
    selected.kind = isNode && selected.node ? HitTarget::Kind::Node : selected.kind;
    choices.selected = isNode ? selected.node : NodeId{};
}

/// Handles a tap or a click on the stage.
void Player::Page::tap(render::Point point, bool isTouch)
{
    m_tapped = point;
    const auto subject = stage.subjectAt(point);
    select(subject == selected ? HitTarget{} : subject);
    if (subject.kind == HitTarget::Kind::Tab) {
        choices.board = static_cast<std::size_t>(subject.count);
    } else if (subject.kind == HitTarget::Kind::Fold && subject.count > 0) {
        stage.unfold(subject);
    } else if (const auto choice = choiceOf(subject); choice && isStepping()) {
        updateStepper(); // Several inputs can arrive between two frames.
        clickChoice(*choice, isTouch);
    }
    if (const auto step = stage.tapRule(point); step && step <= session->end().event) {
        session->seek(step);
    }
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
    } else if (verb == "tap" || verb == "click") {
        tap(arguments.point(0), verb == "tap");
    } else if (verb == "scroll" && stage.isOnDiagram(arguments.point(0))) {
        stage.scrollDiagram(std::clamp(arguments.point(2).x, -largestStage, largestStage));
    } else if (verb == "zoom") {
        stage.zoomDiagram(std::clamp(arguments.number(0).value_or(0), -1, 1));
    } else if (verb == "drag" && stage.isOnDiagram(arguments.point(0))) {
        const double x = std::clamp(arguments.point(2).x, -largestStage, largestStage);
        stage.scrollDiagram(std::exchange(m_draggedTo, x).value_or(arguments.point(0).x) - x);
    } else if (verb == "drag" && !machine().isAwaitingAnswer()) {
        choices.drag = {arguments.point(0), arguments.point(2)};
    } else if (verb == "drop") {
        choices.drag.reset();
        const auto sides = stage.splitAlong(arguments.point(0), arguments.point(2));
        if (!std::exchange(m_draggedTo, {}) && sides) {
            act(render::wallLines(session->runInfo(), *session->state(), *sides));
        }
    } else {
        return false;
    }
    return true;
}

void Player::Page::press(std::string_view key)
{
    const bool isForward = key == "ArrowRight" || key == "PageDown";
    if (isStepping() && pressWhileStepping(key)) {
        return;
    }
    if (key == "Escape") {
        select({});
    } else if (key == "Ctrl+z" || key == "Ctrl+Shift+z" || key == "Ctrl+y") {
        handleInput(key == "Ctrl+z" ? "undo" : "redo", {});
    } else if (key == "+" || key == "Shift++" || key == "-") {
        stage.zoomDiagram(key == "-" ? -1 : 1);
    } else if (key == "Shift+ArrowLeft" || key == "Shift+ArrowRight") {
        stage.scrollDiagram((key == "Shift+ArrowLeft" ? -1 : 1) * choices.width / 4);
    } else if (key == "Space" && isFreePlay()) {
        handleInput(session->isPlaying() ? "pause" : "play", {});
    } else if (isForward || key == "Space") {
        handleInput(isFreePlay() ? "stepOn" : "next", {});
    } else if (key == "ArrowLeft" || key == "PageUp") {
        handleInput(isFreePlay() ? "stepBack" : "back", {});
    } else if (key == "Home" || key == "End") {
        handleInput(isFreePlay() ? "seek" : "step", {key == "Home" ? "0" : "1000"});
    } else if (const auto choice = key.size() == 1 || (key.size() == 7 && key.starts_with("Shift+"))
                   ? lessons::choiceOfKey(answers(), key.back())
                   : std::nullopt) {
        handleInput("answer", {std::to_string(*choice)});
    }
}

void Player::Page::handleInput(std::string_view verb, const Arguments& arguments)
{
    if (verb == "hover" || verb == "point") {
        m_hasInput = hover(verb, arguments) || m_hasInput;
        return;
    }
    m_hasInput = true;
    // Ignore the step from the page's URL when a task has just been restored. During a task, the
    // URL names the lesson's end or a puzzle's last text.
    if (std::exchange(m_followsWork, verb == "work") && verb == "step" && machine().attempt().task
        && (session->isInPuzzle() || std::cmp_greater(arguments.number(0).value_or(0), m_stops))) {
        return;
    }
    if (handleReviewInput(verb, arguments)) {
        return;
    }
    if (verb != "size" && verb != "motion" && verb != "drag" && verb != "scroll" && !m_isStarting) {
        notice.clear();
        m_kept += machine().attempt().task ? "?" : "";
    }
    if (verb == "tap" || verb == "click" || verb == "drag" || verb == "act") {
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
    } else if (!handleStageInput(verb, arguments) && !handleSteppingInput(verb, arguments)
               && !handleRunInput(verb, arguments)) {
        select({});
        if (!handleLessonInput(verb, arguments) && !handleStorageInput(verb, arguments)) {
            const auto input =
                fmt::format("{}{}{}", verb, arguments.text.empty() ? "" : " ", arguments.text);
            // The hint applies to the end of the run.
            if (verb == "takeNextChoice" && isStepping()) {
                session->seek(session->end().event);
            }
            act(handleSidebarInput(session->machine(), input));
        }
    }
    session->runPendingCommands();
    if (machine().isOnLessonPath() || (verb != "mistake" && session->branch().trace != trace)) {
        mistake.reset();
    }
}

/// Updates the loads and episodes up to the last visible event.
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
    // Show milliseconds in free play, because a step may take only one millisecond.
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
    const std::array<std::pair<std::string_view, UiBlocks>, 9> parts{
        {{"notice", {{"notice", notice}}},
         {"narration", narration},
         {"closing", closing},
         {"offers", offersOf(*this)},
         {"choices", choicesOf(*this)},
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
        review                           ? "review"
            : isStepping()               ? "stepping"
            : isFreePlay()               ? "free"
            : telling.isAwaitingAnswer() ? "asking"
            : telling.isInTransition()   ? "moving"
                                         : "standing",
        !telling.isOnLessonPath() ? 0
            : telling.phase() == LessonMachine::Phase::Over
            ? stops + 1
            : std::min(telling.stopIndex(), stops) + 1,
        m_isOwn ? progressOf(machine()) : "", around.centre().x, around.y,
        around.y + around.height);
}

std::string Player::Page::frame(Duration passed)
{
    passed = std::clamp(passed, Duration{}, longestFrame);
    if (std::exchange(m_isStarting, false) && !isLesson() && !session->isStepping()
        && session->end().event == EventId{}) {
        choices.tab = LiveStage::Picture::Nodes;
        m_moves ? session->play() : session->runFor(milliseconds(500));
    }
    // Draw the effect of an input first, and leave slow work for the next frame.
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
    // Reset the tab at each new text, because the text may refer to a picture that the tab hides.
    if (machine().isOnLessonPath()
        && std::exchange(m_lastStopIndex, machine().stopIndex()) != machine().stopIndex()) {
        choices.tab.reset();
    }
    updateStepper();
    const bool hasWarning = !m_hasInput && stepper.previewNextChoice(stage.vocabulary());
    // Changes during playback are not urgent, because the machine then reports a change at every
    // event.
    const bool isUrgent = (session->takeChanged() && !session->isPlaying()) || m_hasInput;
    m_hasInput = false;
    m_sinceColumn += passed;
    auto json = R"({"pictures":)"
        + (review ? stage.drawReview(*review, choices)
                  : stage.draw(*session, stepper.state, choices, passed, isUrgent));
    const bool needsTime = session->needsTime() || stage.isAnimating();
    if (isUrgent || hasWarning || (!needsTime && !stepper.needsTime())
        || m_sinceColumn >= betweenColumns) {
        addColumn(json);
    }
    return fmt::format(R"({},"clock":{},"needsTime":{}{}}})", json, jsonText(clockText()),
                       needsTime || isMeasuring() || stepper.needsTime(),
                       std::exchange(m_once, {}));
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

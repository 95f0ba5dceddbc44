#include "views/lesson/player.h"

#include "engine/lesson/reading_time.h"
#include "engine/lesson/refusal.h"

#include <QScopedValueRollback>

#include <algorithm>
#include <utility>

namespace lightcone::lessons {

using session::LineResult;

namespace {

// In milliseconds.
constexpr int frameInterval = 16;
constexpr int readingInterval = 50;

/// Nodes start within the first events.
constexpr std::uint64_t mostBeforeStart = 1000;

/// A run that is stopped and has not changed for this long has reached its end.
constexpr int quietTime = 150;
constexpr int longestQuiet = 3000;

} // namespace

Player::Player(const theme::Theme& theme, theme::Cursor& cursor, run::RunView& run, QObject* parent)
    : QObject(parent)
    , m_theme(theme)
    , m_cursor(cursor)
    , m_run(run)
    , m_translate([](const std::string& text) { return QString::fromStdString(text); })
{
    m_timer.setTimerType(Qt::PreciseTimer);
    connect(&m_timer, &QTimer::timeout, this, &Player::tick);
    connect(&run, &run::RunView::opened, this, [this] {
        // A variant has a story of its own, but belongs to the lesson.
        const bool same = m_run.isOpen() && &m_run.session() == m_session;
        if (!same || !(m_phase == Phase::Trying || m_return)) {
            startOver();
        }
    });
    connect(&run, &run::RunView::branchChanged, this, &Player::takeBranch);
    connect(&run, &run::RunView::changed, this, &Player::look);
    connect(&run, &run::RunView::acted, this, &Player::takeAct);
    connect(&cursor, &theme::Cursor::changed, this, [this] {
        if (!m_mine && !m_way && !m_starting && !m_return && m_phase != Phase::Trying) {
            settleOnCursor();
        }
    });
    m_session = run.isOpen() ? &run.session() : nullptr;
    look();
}

void Player::startOver()
{
    if (hasLeftScript() && m_run.isOpen()) {
        m_run.session().followScript(true);
    }
    m_session = m_run.isOpen() ? &m_run.session() : nullptr;
    m_way.reset();
    m_left.reset();
    m_return.reset();
    m_asked.reset();
    m_again.clear();
    m_starting = m_plays = m_wantsPlay = m_hides = m_returns = false;
    m_variant = 0;
    *m_story = Story(lines(), m_run.events());
    m_place = 0;
    *m_focus = {};
    m_stepped = *m_put = *m_peeked = *m_refusal = {};
    m_timer.stop();
    setPhase(Phase::Exploring);
}

void Player::setTranslate(Translate translate)
{
    m_translate = std::move(translate);
    startReading();
    emit changed();
}

const Stop* Player::stop() const
{
    return m_place < m_story->stops().size() ? &m_story->stops()[m_place] : nullptr;
}

const LineResult* Player::line() const
{
    const auto* here = stop();
    return here != nullptr && here->line < lines().size() ? &lines()[here->line] : nullptr;
}

EventId Player::here() const
{
    const auto* at = stop();
    return at != nullptr ? at->at : EventId{};
}

std::optional<std::string> Player::given(std::size_t line) const
{
    const auto again = m_again.find(line);
    if (again != m_again.end()) {
        return again->second;
    }
    return line < lines().size() && lines()[line].given != "" ? lines()[line].given : std::nullopt;
}

bool Player::asksNow() const
{
    const auto* at = stop();
    if (at == nullptr || at->kind != Stop::Kind::Question || m_way || m_phase == Phase::Trying) {
        return false;
    }
    const auto& question = m_run.snapshot().question;
    return m_asked == at->line || (question && question->line == lines()[at->line].line);
}

std::vector<std::string> Player::covered() const
{
    // Fields stay hidden while the user browses the run, because earlier moments reveal the answer
    // too.
    const auto& question = m_run.snapshot().question;
    if (m_way || (!question && !m_asked)) {
        return {};
    }
    if (m_asked) {
        return lines()[*m_asked].covered;
    }
    const auto asked = std::ranges::find_if(lines(), [&](const LineResult& line) {
        return line.kind == LineResult::Kind::Ask && line.line == question->line;
    });
    return asked == lines().end() ? std::vector<std::string>() : asked->covered;
}

void Player::tell()
{
    if (isTelling() || !m_run.isOpen() || !hasTexts()) {
        return;
    }
    if (m_left) {
        comeBack();
        return;
    }
    if (m_run.snapshot().running) {
        m_run.session().pause();
        m_run.soon();
    }
    if (m_run.isRecorded()) {
        m_place = 0;
    }
    m_phase = Phase::Standing;
    if (stop() != nullptr) {
        stand(m_place);
    } else {
        goOn();
    }
}

/// Stops the transition at its current position. All events of the run become visible again.
void Player::leaveWay()
{
    if (!m_way) {
        return;
    }
    m_way.reset();
    const QScopedValueRollback<bool> mine(m_mine, true);
    m_run.hideNothing();
    *m_story = Story(lines(), m_run.events());
    m_place = m_story->placeAt(m_cursor.event());
}

void Player::goOn()
{
    if (!isNarrating() || !m_run.isOpen()) {
        return;
    }
    if (m_way) {
        if (m_way->pacing) {
            arrive();
        }
        return;
    }
    if (m_phase == Phase::Over || m_phase == Phase::Trying || m_return || asksNow()) {
        return;
    }
    const auto next = stop() != nullptr ? m_place + 1 : std::size_t{0};
    if (next < m_story->stops().size() && m_story->stops()[next].at <= shownAt(here())) {
        stand(next);
    } else if (next < m_story->stops().size()) {
        move({here(), m_story->stops()[next].at, next});
    } else if (m_run.isRecorded()) {
        move({here(), EventId(m_run.events()), next});
    } else {
        runOn();
    }
}

/// Lets the engine run to the next text. The new events stay hidden from the views until the lesson
/// reaches them.
void Player::runOn()
{
    const EventId end(m_run.events());
    const QScopedValueRollback<bool> mine(m_mine, true);
    m_cursor.setFollowsEnd(true);
    m_run.hideAfter(end, m_run.now());
    m_revision = m_run.snapshot().revision;
    m_run.session().tellOn();
    m_run.soon();
    move({end, {}, std::nullopt, true});
}

void Player::move(Way way)
{
    m_way = std::move(way);
    *m_focus = {};
    m_starting = false;
    *m_peeked = *m_refusal = {};
    m_quiet.start();
    m_timer.start(frameInterval);
    setPhase(m_phase == Phase::Trying ? m_phase : Phase::Moving);
    await();
}

/// Starts to show the transition as soon as its last event is known.
void Player::await()
{
    auto& way = *m_way;
    if (!way.place) {
        const auto& snapshot = m_run.snapshot();
        const auto& branch = snapshot.branch();
        const Story all(snapshot.lessons, branch.events);
        const auto next = std::ranges::upper_bound(all.stops(), way.from, {}, &Stop::at);
        const auto quiet = m_quiet.elapsed();
        const bool stands = !snapshot.running
            && quiet >= (snapshot.revision != m_revision ? quietTime : longestQuiet);
        if (next != all.stops().end()) {
            way.to = next->at;
        } else if (stands) {
            way.to = EventId(branch.events);
        } else {
            return;
        }
        way.place = static_cast<std::size_t>(next - all.stops().begin());
    }
    // What prepares the first text is not shown: nothing would explain it.
    const bool opens = !way.from && m_phase != Phase::Trying;
    if (opens || way.to <= way.from || m_theme.reducedMotion()) {
        arrive();
        return;
    }
    way.pacing.emplace(m_run.trace(), way.from, way.to);
    m_since.start();
}

void Player::tick()
{
    if (!m_way) {
        emit ticked();
        if (m_phase == Phase::Standing && read() >= 1) {
            goOn();
        }
        return;
    }
    if (!m_way->pacing) {
        await();
        return;
    }
    const Duration elapsed(m_since.nsecsElapsed());
    const auto& pacing = *m_way->pacing;
    if (elapsed >= pacing.length()) {
        arrive();
        return;
    }
    const auto event = pacing.eventAt(elapsed);
    const auto instant = pacing.instantAt(elapsed);
    if (m_way->hidden) {
        hideAfter(event, instant);
    } else {
        const QScopedValueRollback<bool> mine(m_mine, true);
        m_cursor.setEvent(event, instant);
    }
    emit ticked();
}

void Player::hideAfter(EventId event, Instant instant)
{
    const QScopedValueRollback<bool> mine(m_mine, true);
    m_run.hideAfter(event, instant);
}

void Player::arrive()
{
    const auto place = *m_way->place;
    m_way.reset();
    {
        const QScopedValueRollback<bool> mine(m_mine, true);
        m_run.hideNothing();
        *m_story = Story(lines(), m_run.events());
    }
    if (m_phase == Phase::Trying) {
        m_timer.stop();
        emit changed();
    } else if (place < m_story->stops().size()) {
        stand(place);
    } else {
        end();
    }
}

void Player::end()
{
    m_place = m_story->stops().empty() ? 0 : m_story->stops().size() - 1;
    *m_focus = {};
    *m_peeked = *m_refusal = {};
    m_timer.stop();
    putCursor(EventId(m_run.events()));
    setPhase(Phase::Over);
}

/// Shows a stop that the lesson has already reached.
void Player::stand(std::size_t place)
{
    m_place = place;
    *m_peeked = {};
    // A recording has no open question, so each is asked like one that is asked again.
    const auto asked = stop()->line;
    if (m_run.isRecorded() && isTelling() && !m_asked && stop()->kind == Stop::Kind::Question
        && lines()[asked].judged && !given(asked)) {
        m_asked = asked;
        hideAfter(here(), m_run.timeOf(here()));
        *m_story = Story(lines(), m_run.events());
    }
    putCursor(shownAt(here()));
    showPlace();
    startNodes();
}

/// A first text often comes before the nodes start, at the same instant. People should see them
/// running.
void Player::startNodes()
{
    const auto& run = m_run.snapshot();
    const auto& trace = *m_run.trace();
    const EventId last(m_run.events());
    const bool atStart = isTelling() && !m_way && m_phase != Phase::Over && m_run.has(last)
        && last.value < mostBeforeStart && trace[last].at == Instant{};
    if (!atStart || m_stepped == last || run.running || run.question || m_run.isRecorded()) {
        return;
    }
    const auto& members = trace.about().members;
    auto missing = std::ranges::count(members, false, &node::Member::spare);
    for (std::uint64_t id = 1; id <= last.value; ++id) {
        missing -= trace[EventId(id)].kind == trace::Kind::Start ? 1 : 0;
    }
    if (missing > 0) {
        m_starting = true;
        m_stepped = last; // do not ask again until there are new events
        m_run.session().step(static_cast<std::uint64_t>(missing));
        m_run.soon();
    }
}

/// The event to show for a text: the text's own event, advanced past any node starts at the same
/// instant. It passes later texts too, but not what is done after them.
EventId Player::shownAt(EventId text) const
{
    const auto& trace = *m_run.trace();
    auto shown = text;
    bool later = false;
    for (auto id = text.value + 1; text && id <= m_run.events(); ++id) {
        const auto& event = trace[EventId(id)];
        later = later || event.kind == trace::Kind::Say || event.kind == trace::Kind::Ask;
        if (event.at != Instant{} || (later && event.kind == trace::Kind::Act)) {
            break;
        }
        shown = event.kind == trace::Kind::Start ? EventId(id) : shown;
    }
    return shown;
}

/// At the end of the run, the cursor follows new events, so that the user's actions continue this
/// branch.
void Player::putCursor(EventId event)
{
    const QScopedValueRollback<bool> mine(m_mine, true);
    const auto& trace = *m_run.trace();
    const EventId end(m_run.events());
    const bool nothingAfter = m_place + 1 >= m_story->stops().size();
    if (!m_run.has(event) || (nothingAfter && trace[end].at == trace[event].at)) {
        m_cursor.setFollowsEnd(true);
        m_cursor.setInstant(end, m_run.now());
    } else {
        m_cursor.setEvent(event, trace[event].at);
    }
    *m_put = m_cursor.event();
}

void Player::peek(EventId event)
{
    if (m_way || !isTelling() || stop() == nullptr || event > here()) {
        return;
    }
    if (!m_run.has(event)) {
        stand(m_place);
        return;
    }
    {
        const QScopedValueRollback<bool> mine(m_mine, true);
        m_cursor.setEvent(event, (*m_run.trace())[event].at);
    }
    m_starting = false;
    *m_put = *m_peeked = event;
    *m_focus = lesson::focusOn(*m_run.trace(), {&event, 1}, event);
    m_timer.stop();
    emit changed();
}

void Player::showPlace()
{
    const auto* told = line();
    *m_focus = {};
    *m_peeked = *m_refusal = {};
    if (told != nullptr && m_run.trace()) {
        const auto before = m_place > 0 ? m_story->stops()[m_place - 1].at : EventId{};
        if (stop()->kind == Stop::Kind::Verdict) {
            const auto at = here();
            *m_focus = lesson::focusOn(*m_run.trace(), {&at, 1}, at);
        } else if (!told->about.empty()) {
            *m_focus = told->about;
        } else {
            *m_focus = lesson::focusOf(*m_run.trace(), before, here());
        }
        *m_refusal = lesson::refusalOf(*m_run.trace(), before, here(), *m_focus);
    }
    m_phase = asksNow() ? Phase::Asking : Phase::Standing;
    startReading();
    emit changed();
}

void Player::setPhase(Phase phase)
{
    m_phase = phase;
    emit changed();
}

void Player::goBack()
{
    if (m_phase == Phase::Trying) {
        tell();
        return;
    }
    if (!isNarrating() || m_return) {
        return;
    }
    leaveQuestion();
    if (m_way) {
        const auto from = m_way->from; // the text that was just left
        leaveWay();
        m_place = m_story->placeAt(from);
    } else if (m_phase != Phase::Over && stop() != nullptr && m_place > 0) {
        --m_place;
    }
    if (stop() != nullptr) {
        stand(m_place);
    }
}

void Player::goTo(std::size_t stop)
{
    if (m_phase == Phase::Trying || m_return) {
        return;
    }
    leaveWay();
    leaveQuestion();
    if (stop >= m_story->stops().size()) {
        return;
    }
    if (isNarrating()) {
        stand(stop);
    } else {
        m_place = stop;
        putCursor(here());
        emit changed();
    }
}

void Player::answer(const std::string& choice)
{
    if (!asksNow()) {
        return;
    }
    const auto asked = stop()->line;
    if (m_asked) {
        // The next part of the run is already recorded, so it is only replayed.
        m_asked.reset();
        m_again[asked] = choice;
        move({here(), {}, std::nullopt, true});
        return;
    }
    m_again.erase(asked);
    m_run.session().answer(choice);
    m_run.soon();
    if (isNarrating()) {
        runOn();
    }
}

void Player::askAgain(std::size_t line)
{
    const auto& stops = m_story->stops();
    const auto question = std::ranges::find_if(stops, [&](const Stop& each) {
        return each.kind == Stop::Kind::Question && each.line == line;
    });
    if (question == stops.end() || !isTelling()) {
        return;
    }
    const auto at = question->at;
    leaveWay();
    leaveQuestion();
    m_asked = line;
    hideAfter(at, m_run.timeOf(at)); // later events would reveal the answer
    *m_story = Story(lines(), m_run.events());
    stand(m_story->placeAt(at));
}

/// Gives up a question that was asked again.
void Player::leaveQuestion()
{
    if (m_asked) {
        m_asked.reset();
        const QScopedValueRollback<bool> mine(m_mine, true);
        m_run.hideNothing();
        *m_story = Story(lines(), m_run.events());
    }
}

void Player::setAutomatic(bool automatic)
{
    if (m_automatic != automatic) {
        m_automatic = automatic;
        startReading();
        emit changed();
    }
}

Duration Player::readingTime() const
{
    const auto* told = line();
    if (told == nullptr) {
        return {};
    }
    const auto text = timeToRead(*told, m_translate);
    return stop()->kind == Stop::Kind::Verdict
        ? text + lesson::readingTime(m_translate(told->because).toStdString())
        : text;
}

void Player::startReading()
{
    if (m_way) {
        return;
    }
    m_reading = readingTime();
    m_since.start();
    if (m_phase == Phase::Standing && m_automatic) {
        m_timer.start(readingInterval);
    } else {
        m_timer.stop();
    }
}

double Player::read() const
{
    if (m_phase != Phase::Standing || !m_automatic || *m_peeked || m_reading <= Duration{}) {
        return 0;
    }
    const auto passed = static_cast<double>(m_since.nsecsElapsed());
    return std::min(1.0, passed / static_cast<double>(m_reading.count()));
}

std::optional<Duration> Player::skipping() const
{
    return m_way && m_way->pacing ? m_way->pacing->skippedAt(Duration(m_since.nsecsElapsed()))
                                  : std::nullopt;
}

/// Follows the run: new texts while the person plays freely, answers, acts.
void Player::look()
{
    m_quiet.start();
    if (m_mine) {
        return;
    }
    if (m_return) {
        land();
        return;
    }
    if (hasLeftScript()) {
        lookAside();
    }
    if (m_way) {
        if (!m_way->pacing) {
            await();
        }
        return;
    }
    if (m_phase == Phase::Trying || m_return) {
        return;
    }
    const auto before = std::exchange(*m_story, Story(lines(), m_run.events()));
    if (m_starting && stop() != nullptr) {
        // The steps that start the nodes may pass further texts. The person stays at this one.
        m_starting = m_run.snapshot().running || m_stepped.value == m_run.events();
        stand(m_place);
        return;
    }
    if (before.stops() != m_story->stops() || (m_phase == Phase::Asking) != asksNow()) {
        settleOnCursor();
    } else if (!m_run.snapshot().running) {
        emit changed();
    }
    if (stop() != nullptr) {
        startNodes();
    }
}

/// Another branch: after an act in the past, an undo, or by choice.
void Player::takeBranch()
{
    if (m_mine) {
        return;
    }
    const bool another = m_trace.lock() != m_run.trace();
    m_trace = m_run.trace();
    if (hasLeftScript() && !another) {
        return; // the same branch, of which less is shown
    }
    const bool moved = m_way.has_value();
    m_way.reset();
    m_asked.reset();
    m_starting = false;
    *m_put = *m_peeked = *m_refusal = {};
    *m_story = Story(lines(), m_run.events());
    if (hasLeftScript()) {
        m_wantsPlay = m_plays;
        m_left->changed = m_left->changed || m_left->branch == m_run.snapshot().current;
        return;
    }
    if (m_return) {
        return;
    }
    m_again.clear();
    if (!isNarrating() || !m_run.trace()) {
        return;
    }
    m_place = m_story->placeAt(m_cursor.event());
    if (moved) {
        runOn();
    } else {
        showPlace();
    }
}

/// Shows the text of the moment that the person looks at.
void Player::settleOnCursor()
{
    // New events move the cursor before this class hears of them.
    *m_story = Story(lines(), m_run.events());
    if (*m_peeked && m_cursor.event() == *m_peeked) {
        return;
    }
    const auto place = m_story->placeAt(m_cursor.event());
    const bool stays = isNarrating() && stop() != nullptr && m_cursor.event() == *m_put;
    const bool same = stop() != nullptr && place < m_story->stops().size()
        && m_story->stops()[place].at == here();
    if (!same && !stays) {
        *m_put = {};
        m_place = place;
    }
    if (isNarrating() && m_phase != Phase::Over) {
        showPlace();
    } else {
        emit changed();
    }
}

} // namespace lightcone::lessons

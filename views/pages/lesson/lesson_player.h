#pragma once

#include "engine/lessons/sidebar.h"
#include "views/common/run/run_view.h"
#include "views/common/theme/cursor.h"
#include "views/common/theme/theme.h"

#include <QElapsedTimer>
#include <QObject>
#include <QThreadPool>
#include <QTimer>

#include <array>
#include <atomic>

namespace lightcone::pages::lesson {

using lessons::LessonOutline;
using lessons::roundedToTwoDigits;
using lessons::StopPoint;

/// Translates a text of the scenario, or returns it unchanged.
using Translate = std::function<QString(const std::string&)>;

/// Hosts a lessons::LessonMachine in the window, and provides it with the run, the cursor, a clock
/// and threads for its jobs. See LessonMachine for the documentation of the functions.
class LessonPlayer final : public QObject, private lessons::LessonMachine
{
    Q_OBJECT
    using Machine = lessons::LessonMachine;

public:
    LessonPlayer(const common::theme::Theme& theme, common::theme::Cursor& cursor,
                 common::run::RunView& run, QObject* parent = nullptr);
    ~LessonPlayer() override;

    void setTranslate(const Translate& translate);
    [[nodiscard]] QString translated(const std::string& text) const;

    /// Continues the lesson where `old`, the player of a replaced window, left off.
    void restoreFrom(const LessonPlayer& old);

    [[nodiscard]] const Machine& machine() const { return *this; }
    /// Returns the vocabulary for drawings, with the lesson's staging applied.
    [[nodiscard]] render::Vocabulary pictureVocabulary() const;
    /// Executes a link of the lesson's column.
    void followLink(const std::string& requested);

    void startOrResume() { sendInput(&Machine::startOrResume); }
    void skipTo(const lessons::Bookmark& to) { sendInput(&Machine::skipTo, to); }
    void goForward() { sendInput(&Machine::goForward); }
    void goBack() { sendInput(&Machine::goBack); }
    void goTo(std::size_t stop) { sendInput(&Machine::goTo, stop); }
    void answer(const std::string& choice) { sendInput(&Machine::answer, choice); }
    void askAgain(std::size_t line) { sendInput(&Machine::askAgain, line); }
    void explore() { sendInput(&Machine::explore); }
    void exploreFreely() { sendInput(&Machine::exploreFreely); }
    void setPlaying(bool plays = true) { sendInput(&Machine::setPlaying, plays); }
    void startOver() { sendInput(&Machine::forgetResumePoint); }
    void setAutomatic(bool automatic) { sendInput(&Machine::setAutoplay, automatic); }

    using Machine::attempt;
    using Machine::bookmark;
    using Machine::coveredFields;
    using Machine::currentLine;
    using Machine::currentStop;
    using Machine::focus;
    using Machine::hasEnded;
    using Machine::hasLeftScript;
    using Machine::hasTexts;
    using Machine::isAutoplay;
    using Machine::isAwaitingAnswer;
    using Machine::isInTransition;
    using Machine::isNarrating;
    using Machine::isOnLessonPath;
    using Machine::isReturning;
    using Machine::latestAnswer;
    using Machine::lessonBranch;
    using Machine::lines;
    using Machine::offers;
    using Machine::outline;
    using Machine::peekedEvent;
    using Machine::Phase;
    using Machine::phase;
    using Machine::readingProgress;
    using Machine::scenario;
    using Machine::score;
    using Machine::setRepeats;
    using Machine::skippedIdleTime;
    using Machine::stopIndex;
    using Machine::translations;
    using Machine::typos;

signals:
    /// The stop, the text, the phase or the user's attempt has changed.
    void changed();
    /// The offered controls or their labels have changed.
    void offersChanged();
    /// skippedIdleTime() or readingProgress() has changed.
    void ticked();
    /// The lesson asks to play the run from the cursor.
    void playRequested();
    void pauseRequested();
    void manualSteppingRequested(bool manually);

private:
    template <class Input, class... Arguments>
    void sendInput(Input what, Arguments&&... arguments)
    {
        setAnimated(!m_theme.reducedMotion());
        (this->*what)(std::forward<Arguments>(arguments)...);
        executeOutput();
    }

    void syncWithRun();
    void executeOutput();
    void execute(const lessons::LessonCommand& command);
    void start(lessons::LessonJob job);

    const common::theme::Theme& m_theme;
    common::theme::Cursor& m_sharedCursor;
    common::run::RunView& m_run;
    const session::Session* m_session = nullptr; ///< only compared, to detect a new session
    const scenario::parser::Exercises* m_offers = nullptr; ///< only compared, to detect new offers
    NodeId m_selected{};
    bool m_isExecuting =
        false; ///< true while signals of the run and the cursor are caused by the machine itself
    QTimer m_timer;
    QElapsedTimer m_sinceTick;
    std::array<std::atomic<std::uint64_t>, 2> m_requestedJobs{};
    QThreadPool m_pool;
};

} // namespace lightcone::pages::lesson

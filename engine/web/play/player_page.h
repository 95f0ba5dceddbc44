#pragma once

#include "engine/render/drawing/palette.h"
#include "engine/scenario/parser/load_tracker.h"
#include "engine/web/play/arguments.h"
#include "engine/web/play/page_state.h"
#include "engine/web/play/player.h"
#include "engine/web/play/run_link.h"

#include <boost/json/fwd.hpp>

namespace lightcone::web {

class Player::Page : PageState
{
public:
    Result<void> open(const boost::json::object& opening);
    void handleInput(std::string_view verb, const Arguments&);
    std::string frame(Duration passed);

private:
    // Each handler of inputs returns false if it does not know the verb.

    // player.cpp
    bool handleLessonInput(std::string_view verb, const Arguments&);
    bool handleRunInput(std::string_view verb, const Arguments&);
    bool handleStageInput(std::string_view verb, const Arguments&);
    void press(std::string_view key);
    void returnToLesson();
    void playFreely();
    void showMistake(std::size_t number);
    void act(const std::vector<std::string>& lines);
    void switchTraffic();
    void select(const render::HitTarget&);
    void tap(render::Point, bool isTouch);

    // player_stepping.cpp
    bool handleSteppingInput(std::string_view verb, const Arguments&);
    bool handleReviewInput(std::string_view verb, const Arguments&);
    bool pressWhileStepping(std::string_view key);
    void updateStepper();
    [[nodiscard]] std::optional<std::size_t> choiceOf(const render::HitTarget&) const;
    bool hover(std::string_view verb, const Arguments&);
    void clickChoice(std::size_t index, bool isTouch);
    void toggle(bool session::SteppingOptions::* option);
    void execute(session::StepCommand);
    void beginReview();
    void showFinding(std::size_t index);

    // player_storage.cpp
    bool handleStorageInput(std::string_view verb, const Arguments&);
    Result<void> begin(const std::string& text);
    void restart();
    void restartPlayground();
    void keepReplacedRun();
    void returnToReplacedRun();
    void resume(const std::string& work, std::string_view attempt = {});
    void keepWork();
    void openRun(std::string_view text, bool isLink);
    bool openAttempt(const RunLink&);
    void openWithSettings(std::string_view settings);
    void chooseVariant(std::size_t field, std::size_t option);
    [[nodiscard]] std::string sessionText() const;
    void share();
    void save();
    void saveFigure(LiveStage::Picture);
    void sendFile(const std::string& name, const std::string& text);

    // player.cpp: frames
    void readRun();
    [[nodiscard]] bool isMeasuring() const;
    void addColumn(std::string& json);
    [[nodiscard]] std::string clockText() const;

    std::string m_name; ///< of a saved session, without its extension
    /// The page's own scenario, while `lesson` is that of a link's task.
    std::optional<scenario::parser::Scenario> m_ownLesson;
    render::Palette m_palette; ///< for figures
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
    std::optional<double> m_draggedTo; ///< the x up to which a drag has scrolled the diagram
    Duration m_sinceColumn{};
    explain::episodes::EpisodeLogReader m_reader;
    scenario::parser::LoadTracker m_loads;
    trace::TracePtr m_loadsOf;
    std::map<std::string_view, std::string> m_sent; ///< the parts of the column, by their names
    std::string m_once; ///< further members of the next frame
};

} // namespace lightcone::web

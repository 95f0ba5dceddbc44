#pragma once

#include "engine/explain/episodes/episode_log_reader.h"
#include "engine/explain/incidents/cost_table.h"
#include "engine/web/play/blocks.h"
#include "engine/web/play/live_stage.h"

#include <memory>

namespace lightcone::web {

/// All that a playable page knows. Player changes it; the functions below only tell it.
struct PageState
{
    PageTranslations translations{};
    scenario::parser::Scenario lesson{}; ///< the page's own scenario, without anybody's acts
    bool hasNext = false; ///< the page links to another lesson
    std::unique_ptr<PageSession> session{};
    LiveStage stage{translations};
    LiveStage::ViewOptions choices{};
    render::HitTarget selected{};
    std::optional<std::size_t> mistake{}; ///< that the current branch shows, of the card's
    bool hasTraffic = false;
    explain::episodes::EpisodeLog episodeLog{}; ///< only while showsEpisodes()
    explain::incidents::RunOutline outline{}; ///< of `story`
    std::optional<explain::incidents::CostTableBuilder>
        costs{}; ///< of the newest incident, while the run stands
    std::pair<trace::TracePtr, explain::incidents::Incident> measured{}; ///< by `costs`
    std::string notice{};

    [[nodiscard]] const lessons::LessonMachine& machine() const { return session->machine(); }
    [[nodiscard]] bool isLesson() const;
    /// Whether the reader drives the run, and not the lesson.
    [[nodiscard]] bool isFreePlay() const
    {
        return !machine().isOnLessonPath() && !machine().isInTransition();
    }
    /// Episodes speak the protocol's language, which a lesson's stage may not have taught yet.
    [[nodiscard]] bool showsEpisodes() const { return isFreePlay() && !stage.vocabulary().staging; }

    /// One of the page's own texts in its language, with a value for each {}.
    [[nodiscard]] std::string pageText(std::string_view pattern,
                                       std::initializer_list<std::string_view> values = {}) const
    {
        return render::fillPlaceholders(translations.pageTexts(pattern), values);
    }
    [[nodiscard]] std::string nameOf(NodeId) const;

    /// nullptr if there is none.
    [[nodiscard]] const explain::incidents::Incident* newestIncident() const;
    /// Begins `costs` anew if the newest incident has changed.
    void updateIncidentCosts(const session::Branch& shown, bool isWanted);
    /// Of the open question, translated.
    [[nodiscard]] std::vector<std::string> answers() const;
};

/// The paces that a reader can choose.
constexpr std::array<session::Pace, 4> pagePaces{session::lessonPace,
                                                 {session::Pace::Kind::Scaled, 0.01},
                                                 {session::Pace::Kind::Scaled, 0.1},
                                                 {session::Pace::Kind::Scaled, 1}};

// lesson_column.cpp
/// What the lesson, a try or a task says now. A screen reader is told of each change.
/// The second part has the lists of the lesson's end, which stand below the offers.
std::pair<UiBlocks, UiBlocks> narrationOf(const PageState&);
/// The tries, tasks, controls and mistakes that can be chosen now.
UiBlocks offersOf(const PageState&);
/// The large buttons.
UiBlocks footerOf(const PageState&);

// free_play.cpp
/// What can be done to the run, what has happened in it, and how it can be kept.
UiBlocks toolsOf(const PageState&);
/// What can be done to the selected node, link or message.
UiBlocks menuOf(const PageState&);
UiBlocks tabsOf(const PageState&);

} // namespace lightcone::web

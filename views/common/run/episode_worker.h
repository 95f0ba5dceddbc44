#pragma once

#include "engine/explain/episodes/episode_log_reader.h"
#include "engine/explain/episodes/figure/figure.h"
#include "engine/explain/incidents/incident.h"
#include "views/common/run/worker.h"

#include <memory>
#include <mutex>
#include <variant>

namespace lightcone::common::run {

/// Finds the episodes of the branch that is shown, and the figure of what is selected, on a thread
/// of its own.
class EpisodeWorker
{
public:
    EpisodeWorker();

    /// The branch has the events and the time that are shown.
    void setBranch(const session::Branch& branch);

    struct EpisodeResults
    {
        std::shared_ptr<const explain::episodes::EpisodeLog> episodeLog{};
        std::shared_ptr<const explain::incidents::RunOutline> outline{};
    };

    /// The newest of the last look()'s trace; nullptr if there is none yet.
    [[nodiscard]] EpisodeResults newest() const;
    [[nodiscard]] bool isUpToDate() const { return m_worker.idle(); }

    using FigureTopic =
        std::variant<explain::episodes::RequestSelector, explain::episodes::Episode>;
    struct FigureResult
    {
        std::shared_ptr<const explain::episodes::RequestExplanation> request{};
        std::shared_ptr<const explain::episodes::Figure> figure{}; ///< nullptr: no request fits
    };

    /// Asks about the last look()'s branch, in the window's language; nothing: ends the question.
    void requestFigure(std::optional<FigureTopic> topic);

    /// Nothing while it is being found. A request is told anew until it ends.
    [[nodiscard]] std::optional<FigureResult> figureResult() const;

private:
    struct FigureQuery
    {
        FigureTopic topic;
        std::uint64_t events = 0; ///< that must be read first
        render::Vocabulary vocabulary{};
        std::optional<FigureResult> answer{}; ///< guarded by m_mutex
    };
    struct EpisodeJob
    {
        session::Branch branch{};
        std::shared_ptr<FigureQuery> question{};
    };

    bool runJob(const EpisodeJob& order);
    void buildFigure(FigureQuery& question, const trace::Trace& trace, Instant now);

    EpisodeJob m_lastJob; ///< for the window's thread
    explain::episodes::EpisodeLogReader m_reader; ///< for the worker's thread
    mutable std::mutex m_mutex; ///< guards the next two members
    trace::TracePtr m_trace;
    EpisodeResults m_results;
    Worker<EpisodeJob> m_worker; ///< last, because it uses the members above
};

} // namespace lightcone::common::run

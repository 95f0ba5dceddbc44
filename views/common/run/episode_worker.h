#pragma once

#include "engine/explain/episodes/episode_log_reader.h"
#include "engine/explain/episodes/figure/figure.h"
#include "engine/explain/incidents/incident.h"
#include "views/common/run/worker.h"

#include <memory>
#include <mutex>
#include <variant>

namespace lightcone::common::run {

/// Finds the episodes of the shown branch, and builds the figure of the selected request or
/// episode, on a separate thread.
class EpisodeWorker
{
public:
    EpisodeWorker();

    /// Sets the branch to read. Its event count and time must be those that the views show.
    void setBranch(const session::Branch& branch);

    struct EpisodeResults
    {
        std::shared_ptr<const explain::episodes::EpisodeLog> episodeLog{};
        std::shared_ptr<const explain::incidents::RunOutline> outline{};
    };

    /// Returns the newest results for the branch that setBranch() received last. Both pointers are
    /// nullptr if there are no results yet.
    [[nodiscard]] EpisodeResults newest() const;
    [[nodiscard]] bool isUpToDate() const { return m_worker.idle(); }

    using FigureTopic =
        std::variant<explain::episodes::RequestSelector, explain::episodes::Episode>;
    struct FigureResult
    {
        std::shared_ptr<const explain::episodes::RequestExplanation> request{};
        /// Nullptr if no request matches.
        std::shared_ptr<const explain::episodes::Figure> figure{};
    };

    /// Requests a figure, in the window's language, for the branch that setBranch() received last.
    /// nullopt cancels the request.
    void requestFigure(std::optional<FigureTopic> topic);

    /// Returns the requested figure, or nullopt while it is being built. The figure of a pending
    /// client request is rebuilt until that request ends.
    [[nodiscard]] std::optional<FigureResult> figureResult() const;

private:
    struct FigureQuery
    {
        FigureTopic topic;
        std::uint64_t events = 0; ///< the number of events to read first
        render::Vocabulary vocabulary{};
        std::optional<FigureResult> answer{}; ///< guarded by m_mutex
    };
    struct EpisodeJob
    {
        session::Branch branch{};
        std::shared_ptr<FigureQuery> question{};
    };

    bool runJob(const EpisodeJob& order);
    void buildFigure(FigureQuery& question, const explain::incidents::RunOutline& outline,
                     const trace::Trace& trace, Instant now);

    EpisodeJob m_lastJob; ///< used only by the GUI thread
    explain::episodes::EpisodeLogReader m_reader; ///< used only by the worker's thread
    mutable std::mutex m_mutex; ///< guards the next two members
    trace::TracePtr m_trace;
    EpisodeResults m_results;
    Worker<EpisodeJob> m_worker; ///< last, because it uses the members above
};

} // namespace lightcone::common::run

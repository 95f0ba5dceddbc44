#include "views/common/run/episode_worker.h"

#include "engine/explain/incidents/figure/outline_figures.h"
#include "views/common/run/event_formatter.h"

namespace lightcone::common::run {

EpisodeWorker::EpisodeWorker()
    : m_worker([this](const EpisodeJob& order) { return runJob(order); })
{
}

void EpisodeWorker::setBranch(const session::Branch& branch)
{
    if (branch.trace
        && (branch.trace != m_lastJob.branch.trace || branch.events != m_lastJob.branch.events
            || branch.now != m_lastJob.branch.now)) {
        m_lastJob.branch = branch;
        m_worker.submit(m_lastJob);
    }
}

void EpisodeWorker::requestFigure(std::optional<FigureTopic> topic)
{
    m_lastJob.question.reset();
    if (topic && m_lastJob.branch.trace) {
        m_lastJob.question =
            std::make_shared<FigureQuery>(FigureQuery{std::move(*topic), m_lastJob.branch.events});
        EventFormatter::translateVocabulary(m_lastJob.question->vocabulary,
                                            m_lastJob.branch.trace->about().card.id);
        m_worker.submit(m_lastJob);
    }
}

std::optional<EpisodeWorker::FigureResult> EpisodeWorker::figureResult() const
{
    const std::scoped_lock lock(m_mutex);
    return m_lastJob.question ? m_lastJob.question->answer : std::nullopt;
}

void EpisodeWorker::buildFigure(FigureQuery& question,
                                const explain::incidents::RunOutline& outline,
                                const trace::Trace& trace, Instant now)
{
    const auto known = question.answer ? question.answer->request : nullptr;
    if (question.answer && !(known && known->request.isOpen())) {
        return;
    }
    FigureResult reported;
    if (const auto* pick = std::get_if<explain::episodes::RequestSelector>(&question.topic)) {
        reported.request = m_reader.explainRequest(
            known ? explain::episodes::RequestSelector{known->request.begin} : *pick);
        if (reported.request) {
            reported.figure =
                std::make_shared<explain::episodes::Figure>(explain::episodes::figureOf(
                    *reported.request, trace, m_reader.finder().states(), question.vocabulary));
        }
    } else {
        const auto& episode = std::get<explain::episodes::Episode>(question.topic);
        auto figure = figureOf(episode, m_reader.finder(), trace, now, question.vocabulary);
        omitReportedImpact(figure, episode, outline, trace.about(), question.vocabulary);
        reported.figure = std::make_shared<explain::episodes::Figure>(std::move(figure));
    }
    const std::scoped_lock lock(m_mutex);
    question.answer = std::move(reported);
}

bool EpisodeWorker::runJob(const EpisodeJob& order)
{
    const auto& branch = order.branch;
    const bool isDone = m_reader.read(branch);
    auto story = std::make_shared<const explain::episodes::EpisodeLog>(m_reader.episodeLog());
    auto outline = std::make_shared<const explain::incidents::RunOutline>(
        explain::incidents::outlineOf(m_reader.finder(), *story));
    if (order.question && story->last.value >= order.question->events) {
        buildFigure(*order.question, *outline, *branch.trace, story->now);
    }
    const std::scoped_lock lock(m_mutex);
    m_trace = branch.trace;
    m_results = {std::move(story), std::move(outline)};
    return !isDone;
}

EpisodeWorker::EpisodeResults EpisodeWorker::newest() const
{
    const std::scoped_lock lock(m_mutex);
    return m_results.episodeLog && m_trace == m_lastJob.branch.trace
            && m_results.episodeLog->last.value <= m_lastJob.branch.events
        ? m_results
        : EpisodeResults{};
}

} // namespace lightcone::common::run

#include "views/common/run/story_worker.h"

#include "views/common/run/wording.h"

namespace lightcone::common::run {

EpisodeWorker::EpisodeWorker()
    : m_worker([this](const Order& order) { return work(order); })
{
}

void EpisodeWorker::setBranch(const session::Branch& branch)
{
    if (branch.trace
        && (branch.trace != m_asked.branch.trace || branch.events != m_asked.branch.events
            || branch.now != m_asked.branch.now)) {
        m_asked.branch = branch;
        m_worker.order(m_asked);
    }
}

void EpisodeWorker::ask(std::optional<Topic> topic)
{
    m_asked.question.reset();
    if (topic && m_asked.branch.trace) {
        m_asked.question =
            std::make_shared<Question>(Question{std::move(*topic), m_asked.branch.events});
        EventFormatter::translate(m_asked.question->vocabulary, m_asked.branch.trace->about().card.id);
        m_worker.order(m_asked);
    }
}

std::optional<EpisodeWorker::Answer> EpisodeWorker::answer() const
{
    const std::scoped_lock lock(m_mutex);
    return m_asked.question ? m_asked.question->answer : std::nullopt;
}

void EpisodeWorker::tell(Question& question, const trace::Trace& trace, Instant now)
{
    const auto known = question.answer ? question.answer->request : nullptr;
    if (question.answer && !(known && known->request.isOpen())) {
        return;
    }
    Answer reported;
    if (const auto* pick = std::get_if<explain::episodes::RequestSelector>(&question.topic)) {
        reported.request = m_reader.explainRequest(
            known ? explain::episodes::RequestSelector{known->request.begin} : *pick);
        if (reported.request) {
            reported.figure = std::make_shared<explain::episodes::Figure>(
                explain::episodes::figureOf(*reported.request, trace, question.vocabulary));
        }
    } else {
        reported.figure = std::make_shared<explain::episodes::Figure>(
            explain::episodes::figureOf(std::get<explain::episodes::Episode>(question.topic),
                                        m_reader.finder(), trace, now, question.vocabulary));
    }
    const std::scoped_lock lock(m_mutex);
    question.answer = std::move(reported);
}

bool EpisodeWorker::work(const Order& order)
{
    const auto& branch = order.branch;
    const bool isDone = m_reader.read(branch);
    auto story = std::make_shared<const explain::episodes::EpisodeLog>(m_reader.episodeLog());
    if (order.question && story->last.value >= order.question->events) {
        tell(*order.question, *branch.trace, story->now);
    }
    auto outline = std::make_shared<const explain::incidents::RunOutline>(
        explain::incidents::outlineOf(m_reader.finder(), *story));
    const std::scoped_lock lock(m_mutex);
    m_trace = branch.trace;
    m_results = {std::move(story), std::move(outline)};
    return !isDone;
}

EpisodeWorker::EpisodeResults EpisodeWorker::newest() const
{
    const std::scoped_lock lock(m_mutex);
    return m_results.episodeLog && m_trace == m_asked.branch.trace
            && m_results.episodeLog->last.value <= m_asked.branch.events
        ? m_results
        : EpisodeResults{};
}

} // namespace lightcone::common::run

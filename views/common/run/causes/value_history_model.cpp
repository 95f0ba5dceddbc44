#include "views/common/run/causes/value_history_model.h"

#include "views/common/run/event_formatter.h"

#include <algorithm>
#include <utility>

namespace lightcone::common::run {

ValueHistoryModel::ValueHistoryModel(RunView& run)
    : m_run(run)
{
    connect(&run, &RunView::branchChanged, this, [this] {
        if (m_search && (m_search->trace != m_run.trace() || !m_run.hasEvent(m_search->last))) {
            clear();
        }
    });
}

void ValueHistoryModel::ask(render::ValueReference reference, const QString& name, EventId at)
{
    const auto states = m_run.states();
    if (!states || !m_run.hasEvent(at)) {
        return;
    }
    render::Vocabulary vocabulary;
    EventFormatter::translateVocabulary(vocabulary, m_run.trace()->about().card.id);
    *m_history = {.node = reference.node, .name = name, .askedAt = at, .remaining = at.value};
    m_search = std::make_shared<Search>(Search{{m_run.trace(), states, std::move(reference), at},
                                               m_run.trace(),
                                               states,
                                               at,
                                               vocabulary.withStaging(m_run.staging())});
    searchEarlier();
    emit selectionChanged();
    emit requested();
}

void ValueHistoryModel::searchEarlier()
{
    constexpr std::size_t changesAtOnce = 10;
    if (!m_search || m_history->isComplete) {
        return;
    }
    if (!m_worker) {
        m_worker = std::make_unique<Worker<Job>>([this](Job& job) { return work(job); });
    }
    m_history->isSearching = true;
    m_worker->submit({m_search, changesAtOnce, ++m_serial});
    emit changed();
}

void ValueHistoryModel::cancel()
{
    ++m_serial;
    if (m_worker) {
        m_worker->submit({});
    }
    m_history->isSearching = false;
    emit changed();
}

void ValueHistoryModel::clear()
{
    m_search.reset();
    *m_history = {};
    cancel();
    emit selectionChanged();
}

void ValueHistoryModel::select(std::size_t index)
{
    if (index < m_history->changes.size()) {
        m_history->selected = index;
        emit changed();
        emit selectionChanged();
    }
}

const ValueHistoryModel::Change* ValueHistoryModel::selectedChange() const
{
    const auto& all = history();
    return all.selected < all.changes.size() ? &all.changes[all.selected] : nullptr;
}

ValueHistoryModel::Change ValueHistoryModel::explain(const Search& search,
                                                     render::ValueChange change)
{
    constexpr std::size_t firstLinks = 8;
    constexpr std::size_t lastLinks = 3;
    const render::ExplanationContext context{*search.trace, search.states.get(), search.last,
                                             search.vocabulary};
    Change explained{.chain = render::triggerChainOf(*search.trace, change.event)};
    explained.change = std::move(change);
    const auto& events = explained.chain.events;
    for (std::size_t i = 0; i < events.size(); ++i) {
        if (i < firstLinks || i + lastLinks >= events.size()) {
            explained.links.push_back(session::headlineOfStep(context, events[i]));
        }
    }
    return explained;
}

/// Runs on the worker's thread. Searches one range of events, or explains one change.
bool ValueHistoryModel::work(Job& job)
{
    if (!job.search) {
        return false;
    }
    auto& search = *job.search;
    if (search.unreported.empty()) {
        search.unreported = search.finder.searchEarlier();
        std::ranges::reverse(search.unreported);
    }
    std::vector<Change> found;
    if (!search.unreported.empty()) {
        found.push_back(explain(search, std::move(search.unreported.back())));
        search.unreported.pop_back();
        --job.wanted;
    }
    const auto remaining = search.finder.remaining();
    const bool isComplete = remaining == 0 && search.unreported.empty();
    const bool goesOn = !isComplete && job.wanted > 0;
    QMetaObject::invokeMethod(this, [this, job, found, remaining, isComplete, goesOn] {
        if (job.search != m_search || m_search->trace != m_run.trace()) {
            return;
        }
        auto& all = *m_history;
        for (const auto& each : found) {
            for (auto& link : all.changes.emplace_back(each).links) {
                if (link.title.empty()) {
                    link.title = EventFormatter::plainSentence(&m_search->vocabulary,
                                                               *m_search->trace, link.event)
                                     .toStdString();
                }
            }
        }
        all.remaining = remaining;
        all.isComplete = isComplete;
        all.isSearching = job.serial == m_serial ? goesOn : all.isSearching;
        emit changed();
        if (!found.empty() && all.changes.size() == 1) {
            emit selectionChanged();
        }
    });
    return goesOn;
}

} // namespace lightcone::common::run

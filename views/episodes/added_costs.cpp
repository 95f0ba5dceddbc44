#include "views/episodes/added_costs.h"

#include "engine/episodes/finder.h"
#include "engine/session/what_if/what_if.h"

namespace lightcone::episodes {

AddedCosts::AddedCosts()
    : m_worker([this](Order& order) { return work(order); })
{
}

void AddedCosts::ask(const session::Branch& branch, std::vector<EventId> acts)
{
    const auto& before = m_asked.branch;
    if (branch.trace != before.trace || branch.events != before.events || branch.now != before.now
        || acts != m_asked.acts) {
        m_asked = {branch, std::move(acts), std::make_shared<std::map<EventId, TotalCost>>()};
        m_worker.order(m_asked);
    }
}

std::optional<TotalCost> AddedCosts::without(EventId act) const
{
    const std::scoped_lock lock(m_mutex);
    return m_asked.results && m_asked.results->contains(act)
        ? std::optional(m_asked.results->at(act))
        : std::nullopt;
}

bool AddedCosts::work(Order& order)
{
    constexpr std::uint64_t portion = 20'000;
    if (order.acts.empty()) {
        return false;
    }
    const auto act = order.acts.back();
    order.acts.pop_back();
    Progress progress;
    progress.cancelled = [this] { return m_worker.isStale(); };
    const auto whatIf = session::runWithout(session::RunSoFar::of(order.branch), act, progress);
    if (!whatIf) {
        return true;
    }
    const auto& other = whatIf->run;
    Finder finder(other.recording.trace, nullptr);
    while (finder.size() < other.last()) {
        if (progress.cancelled()) {
            return false;
        }
        finder.grow(std::min(EventId(finder.size().value + portion), other.last()));
    }
    const auto total = totalCostOf(finder.story(other.end));
    const std::scoped_lock lock(m_mutex);
    order.results->emplace(act, total);
    return true;
}

} // namespace lightcone::episodes

#include "engine/session/runner/linearizability.h"

#include "engine/analysis/checkers/linearizability/outside_writes.h"
#include "engine/analysis/history/trace_history.h"
#include "engine/trace/capabilities.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace lightcone::session {

namespace {

using Clock = std::chrono::steady_clock;

std::shared_ptr<const render::Linearization>
linearizationPointsOf(const analysis::history::History& history,
                      const analysis::checkers::LinearizabilityResult& result)
{
    auto places = std::make_shared<render::Linearization>();
    const auto& operations = history.operations();
    for (const auto& key : result.keys) {
        EventId before;
        for (std::size_t i = 0; i < key.order.size(); ++i) {
            // Initial values have no operation in the picture.
            if (const auto request = operations[key.order[i]].request) {
                places->points.push_back({request, key.linearizationPoints[i], before});
                before = request;
            }
        }
        if (key.status == analysis::checkers::VerdictStatus::Violated) {
            const auto& culprit = operations[*key.culprit];
            places->impossible.push_back({culprit.request, culprit.reply});
        }
    }
    std::ranges::sort(places->points, {}, &render::Linearization::Point::request);
    std::ranges::sort(places->impossible, {}, &render::Linearization::ImpossibleOperation::request);
    return places;
}

LinearizabilityResult checkOperationHistory(const analysis::history::History& history,
                                            const analysis::checkers::SearchLimits& limits,
                                            const trace::Trace& trace, EventId last)
{
    using analysis::checkers::Verdict;
    LinearizabilityResult found{.applies = true, .operations = history.operations().size()};
    auto result = analysis::checkers::checkLinearizability(
        history, analysis::checkers::ObjectModel::Kv, limits);
    if (!result) {
        found.verdict = Verdict::notChecked(result.error().message);
        return found;
    }
    analysis::checkers::adjustForOutsideWrites(*result, history, trace, last);
    if (history.incomplete() && result->status == analysis::checkers::VerdictStatus::NotChecked) {
        found.verdict =
            Verdict::notChecked("events of the run were lost, so operations may be missing");
        return found;
    }
    found.linearization = linearizationPointsOf(history, *result);
    found.verdict = analysis::checkers::verdictOf(history, *result);
    if (result->status == analysis::checkers::VerdictStatus::NotChecked
        && result->whyUncheckable().empty()) {
        found.verdict.text =
            std::ranges::any_of(result->keys, &analysis::checkers::KeyResult::hitMemoryLimit)
            ? "the check needs too much memory for the window; use lightcone-cli check with "
              "--memory"
            : "the check takes too long for the window; use lightcone-cli check with --timeout";
    }
    return found;
}

LinearizabilityPtr initialOf(const trace::TracePtr& trace)
{
    const auto lacks = [](const char* why) {
        return std::make_shared<const LinearizabilityResult>(
            LinearizabilityResult{.verdict = analysis::checkers::Verdict::notChecked(why)});
    };
    if (!trace || !analysis::history::hasHistory(trace->about())) {
        return lacks("the requests of this protocol are not about keys and values");
    }
    if (!trace::capabilitiesOf(trace->about()).seesRequests) {
        return lacks("the client requests of this cluster are not recorded");
    }
    return std::make_shared<const LinearizabilityResult>(LinearizabilityResult{true, true});
}

} // namespace

LinearizabilityResult linearizabilityOf(const trace::TracePtr& trace, EventId last,
                                        std::uint64_t maxSteps)
{
    if (const auto initial = initialOf(trace); !initial->applies) {
        return *initial;
    }
    analysis::history::TraceHistory gathered(trace);
    gathered.readEvents(last);
    analysis::checkers::SearchLimits limits;
    limits.steps = maxSteps;
    limits.memory = LinearizabilityLimits{}.memory;
    return checkOperationHistory(gathered.history(), limits, *trace, last);
}

LinearizabilityChecker::LinearizabilityChecker(LinearizabilityLimits limits)
    : m_limits(limits)
    , m_newest(initialOf({}))
    , m_thread([this] { run(); })
{
}

LinearizabilityChecker::~LinearizabilityChecker()
{
    {
        const std::scoped_lock lock(m_mutex);
        m_stop = true;
        ++m_version;
    }
    m_wake.notify_one();
    m_thread.join();
}

void LinearizabilityChecker::setTrace(const trace::TracePtr& trace, std::uint64_t events)
{
    {
        const std::scoped_lock lock(m_mutex);
        if (trace != m_trace || events < m_events) {
            m_trace = trace;
            m_checkedEvents = 0;
            ++m_version;
            m_newest = initialOf(trace);
        } else if (events == m_events) {
            return;
        }
        m_events = events;
        if (!m_newest->applies) {
            m_checkedEvents = events;
            return;
        }
    }
    m_wake.notify_one();
}

LinearizabilityPtr LinearizabilityChecker::latestResult() const
{
    const std::scoped_lock lock(m_mutex);
    return m_newest;
}

bool LinearizabilityChecker::isUpToDate() const
{
    const std::scoped_lock lock(m_mutex);
    return m_checkedEvents == m_events;
}

void LinearizabilityChecker::run()
{
    std::optional<analysis::history::TraceHistory> gathered;
    std::uint64_t version = 0;
    std::unique_lock lock(m_mutex);
    while (true) {
        m_wake.wait(lock, [&] { return m_stop || m_checkedEvents != m_events; });
        if (m_stop) {
            return;
        }
        if (version != m_version) {
            gathered.emplace(m_trace);
            version = m_version;
        }
        const auto events = m_events;
        const bool isFirst = m_newest->pending;
        const bool wasBroken = m_newest->verdict.isViolated();
        const auto trace = m_trace;
        const auto begun = Clock::now();
        lock.unlock();
        const auto before = gathered->size();
        const bool news = gathered->readEvents(EventId(events))
            || (wasBroken && analysis::checkers::hasOutsideWrite(*trace, before, EventId(events)));
        const auto deadline = begun + m_limits.timeout;
        analysis::checkers::SearchLimits limits;
        limits.memory = m_limits.memory;
        limits.stop = [&] {
            const std::scoped_lock asking(m_mutex);
            return version != m_version || Clock::now() >= deadline;
        };
        LinearizabilityPtr made;
        if (news || isFirst) {
            auto linearizability =
                checkOperationHistory(gathered->history(), limits, *trace, EventId(events));
            linearizability.events = events;
            made = std::make_shared<const LinearizabilityResult>(std::move(linearizability));
        }
        lock.lock();
        if (version != m_version) {
            continue;
        }
        if (made) {
            m_newest = std::move(made);
        }
        m_checkedEvents = events;
        const auto took = Clock::now() - begun;
        const auto rest = std::max<Clock::duration>(m_limits.minPause, took * m_limits.pauseFactor);
        const auto end = Clock::now() + rest;
        const auto replaced = [&] { return m_stop || version != m_version; };
        for (std::uint64_t seen = 0; seen != m_events && !replaced() && Clock::now() < end;) {
            seen = m_events;
            m_wake.wait_until(lock, std::min(end, Clock::now() + m_limits.idleTimeout), replaced);
        }
    }
}

} // namespace lightcone::session

#include "engine/trace/queues.h"

#include "engine/trace/shed_requests.h"
#include "engine/trace/utilisation.h"

#include <algorithm>
#include <array>
#include <map>
#include <tuple>

namespace lightcone::trace {
namespace {

// Files store these subject names. In a mark with such a subject, the subject's number is the start
// time, and `needed` is the Resource.
constexpr std::string_view queueWaitSubject = "machine.wait";
constexpr std::string_view utilisationSubject = "machine.busy";

/// Calls `take` for each of the event's marks with this subject. Skips marks with an invalid time
/// or resource, which only a damaged file has.
template <class Take>
void forEachQueueMark(const MarkLog& marks, EventId event, std::string_view subject, Take take)
{
    for (auto i = firstMarkOfEvent(marks, event); i < marks.size() && marks[i].step == event.value;
         ++i) {
        const auto& mark = marks[i];
        const Instant from{Duration(static_cast<Duration::rep>(mark.subject))};
        if (marks.nameAt(mark.subjectName) == subject && from >= Instant{} && mark.needed > 0
            && mark.needed <= static_cast<std::uint16_t>(Resource::Link)) {
            take(static_cast<Resource>(mark.needed), from, mark);
        }
    }
}

std::uint64_t storedNanoseconds(Duration time)
{
    return static_cast<std::uint64_t>(time.count());
}

/// Returns the utilisation reports of the period that ends at `end`.
std::vector<Utilisation> reportsUpTo(const Trace& trace, Instant end)
{
    const EventId first(eventAt(trace, end - Duration(1)).value + 1);
    std::vector<Utilisation> all;
    forEachQueueMark(trace.marks(), first, utilisationSubject,
                     [&](Resource resource, Instant from, const MarkLog::Entry& mark) {
                         const auto& ends = trace.marks().peersOf(mark);
                         if (ends.size() == 2 && from < end && mark.other <= 100) {
                             all.push_back({resource, ends[0], ends[1], from,
                                            static_cast<std::uint32_t>(mark.other)});
                         }
                     });
    return all;
}

} // namespace

void markQueueWait(node::MarkSink& marks, const QueueWait& wait)
{
    marks.add({.kind = node::MarkKind::Works,
               .subject = {queueWaitSubject, storedNanoseconds(wait.from.time_since_epoch())},
               .other = {"", storedNanoseconds(wait.to - wait.from)},
               .needed = static_cast<std::size_t>(wait.resource)});
}

void markShed(node::MarkSink& marks, Resource resource, Instant now)
{
    markQueueWait(marks, {resource, now, now});
}

std::optional<Resource> shedResourceOf(const Trace& trace, EventId drop)
{
    const auto& marks = trace.marks();
    for (auto i = firstMarkOfEvent(marks, drop); i < marks.size() && marks[i].step == drop.value;
         ++i) {
        if (marks.nameAt(marks[i].subjectName) == queueWaitSubject
            && marks[i].needed <= static_cast<std::uint16_t>(Resource::Link)) {
            return static_cast<Resource>(marks[i].needed);
        }
    }
    return std::nullopt;
}

void markUtilisation(node::MarkSink& marks, const Utilisation& busy)
{
    const std::array ends{busy.node, busy.peer};
    marks.add({.kind = node::MarkKind::Works,
               .subject = {utilisationSubject, storedNanoseconds(busy.from.time_since_epoch())},
               .other = {"", busy.percent},
               .peers = ends,
               .needed = static_cast<std::size_t>(busy.resource)});
}

bool isQueueMark(const MarkLog& marks, const MarkLog::Entry& mark)
{
    return mark.kind == node::MarkKind::Works
        && (marks.nameAt(mark.subjectName) == queueWaitSubject
            || marks.nameAt(mark.subjectName) == utilisationSubject);
}

std::uint64_t firstMarkOfEvent(const MarkLog& marks, EventId event)
{
    std::uint64_t first = 0;
    for (auto end = marks.size(); first < end;) {
        const auto middle = first + (end - first) / 2;
        if (marks[middle].step < event.value) {
            first = middle + 1;
        } else {
            end = middle;
        }
    }
    return first;
}

std::vector<QueueWait> queueWaitsOf(const Trace& trace, EventId event)
{
    std::vector<QueueWait> waits;
    forEachQueueMark(
        trace.marks(), event, queueWaitSubject,
        [&](Resource resource, Instant from, const MarkLog::Entry& mark) {
            const auto length = std::min(mark.other, storedNanoseconds(Instant::max() - from));
            waits.push_back({resource, from, from + Duration(static_cast<Duration::rep>(length))});
        });
    return waits;
}

std::vector<Utilisation> utilisationAt(const Trace& trace, EventId event)
{
    if (!event || event.value > trace.size() || trace[event].at <= Instant{}) {
        return {};
    }
    auto all = reportsUpTo(trace, startOfPeriod(trace[event].at));
    std::erase_if(all, [](const Utilisation& each) { return each.percent < busyPercent; });
    std::ranges::stable_sort(all, std::ranges::greater{}, &Utilisation::percent);
    return all;
}

std::vector<UtilisationTotal> utilisationBetween(const Trace& trace, Instant from, Instant to)
{
    if (trace.size() == 0 || trace.marks().size() == 0) {
        return {};
    }
    const auto last = startOfPeriod(trace[EventId(trace.size())].at);
    from = startOfPeriod(std::max(from, Instant{}));
    to = to < last ? startOfPeriod(to + utilisationPeriod - Duration(1)) : last;
    std::map<std::tuple<Resource, NodeId, NodeId>, UtilisationTotal> totals;
    // A report also covers the preceding periods in which no event happened.
    for (auto end = from; end < to;) {
        const EventId report(eventAt(trace, end + utilisationPeriod - Duration(1)).value + 1);
        end = std::max(startOfPeriod(trace[report].at), end + utilisationPeriod);
        for (const auto& each : reportsUpTo(trace, end)) {
            auto& total = totals
                              .try_emplace({each.resource, each.node, each.peer},
                                           UtilisationTotal{each.resource, each.node, each.peer})
                              .first->second;
            const auto length = std::min(end, to) - std::max(each.from, from);
            total.mean += each.percent * static_cast<double>(length.count())
                / static_cast<double>((to - from).count());
            total.peak = std::max(total.peak, each.percent);
        }
    }
    std::vector<UtilisationTotal> all;
    for (const auto& each : totals) {
        all.push_back(each.second);
    }
    std::ranges::stable_sort(all, std::ranges::greater{}, &UtilisationTotal::mean);
    return all;
}

} // namespace lightcone::trace

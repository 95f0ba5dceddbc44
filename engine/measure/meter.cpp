#include "engine/measure/meter.h"

#include "engine/analysis/analysis.h"
#include "engine/describe/naming.h"
#include "engine/trace/event_text.h"
#include "engine/trace/formats/wording.h"

#include <algorithm>
#include <map>
#include <span>

namespace lightcone::measure {

using trace::Event;
using trace::Kind;

namespace {

int weightOf(Kind kind)
{
    switch (kind) {
    case Kind::Violation:
        return 4;
    case Kind::Crash:
        return 3;
    case Kind::Pause:
    case Kind::Cut:
        return 2;
    case Kind::Restart:
    case Kind::Resume:
    case Kind::Heal:
        return 0;
    default:
        return 1;
    }
}

bool isFault(Kind kind)
{
    switch (kind) {
    case Kind::Crash:
    case Kind::Restart:
    case Kind::Pause:
    case Kind::Resume:
    case Kind::Cut:
    case Kind::Heal:
    case Kind::Rule:
    case Kind::Link:
    case Kind::Clock:
    case Kind::Disk:
    case Kind::Violation:
        return true;
    default:
        return false;
    }
}

std::string requestName(const trace::About& about, std::uint16_t kind)
{
    const auto& shape = about.card.request;
    if (!shape || shape->kind != describe::ShapeKind::Variant || kind >= shape->fields.size()) {
        return shape ? describe::enumeratorName(shape->name) : "request";
    }
    return describe::enumeratorName(shape->fields[kind].name);
}

/// Follows the causes from the answer back to the request, and counts the messages.
std::uint32_t hopsBetween(const trace::Trace& trace, EventId request, EventId answer)
{
    std::uint32_t hops = 0;
    for (auto id = answer; id > request; id = trace[id].cause) {
        hops += trace[id].kind == Kind::Send ? 1 : 0;
    }
    return hops;
}

} // namespace

Meter::Meter(trace::TracePtr trace, std::optional<Duration> patience)
    : m_trace(std::move(trace))
    , m_requests(*m_trace, patience)
{
}

void Meter::grow(EventId last)
{
    if (last <= size()) {
        return;
    }
    if (!size()) {
        m_traffic = Traffic((*m_trace)[EventId(1)].at);
    }
    trace::forEach(*m_trace, EventId(size().value + 1), last, [&](EventId id, const Event& event) {
        const auto* request = m_requests.see(id, event);
        if (request != nullptr && request->begin == id) {
            m_begun.push_back(event.at);
        } else if (request != nullptr && request->end == id) {
            m_hops.push_back(hopsBetween(*m_trace, request->begin, m_requests.answerOf(*request)));
        }
        m_traffic.add(event);
        if (isFault(event.kind)) {
            mark(id, event);
        }
    });
    m_now = (*m_trace)[last].at;
}

std::span<const std::uint32_t> Meter::endedIn(const Window& window) const
{
    const auto firstFrom = [this](Instant at) {
        return std::ranges::partition_point(m_requests.ended(), [&](std::uint32_t number) {
            return m_requests.all()[number].ended < at;
        });
    };
    return {firstFrom(window.from), firstFrom(std::max(window.from, window.to))};
}

/// One mark for everything that an act causes.
void Meter::mark(EventId id, const Event& event)
{
    const auto* act = event.cause ? &(*m_trace)[event.cause] : nullptr;
    if (act != nullptr && act->kind == Kind::Act) {
        if (m_markedAct != event.cause) {
            m_markedAct = event.cause;
            m_marks.push_back({event.cause, act->at, textOf(*act)});
        }
        m_marks.back().weight = std::max(m_marks.back().weight, weightOf(event.kind));
        return;
    }
    auto text = event.kind == Kind::Violation
        ? textOf(event)
        : trace::formats::kindName(event.kind) + " " + m_trace->about().nameOf(event.node);
    m_marks.push_back({id, event.at, std::move(text), weightOf(event.kind)});
}

double Totals::throughput() const
{
    const auto seconds = std::chrono::duration<double>(time).count();
    return seconds > 0 ? static_cast<double>(done) / seconds : 0;
}

double Totals::errors() const
{
    const auto ended = done + refused + unknown;
    return ended > 0 ? static_cast<double>(ended - succeeded()) / static_cast<double>(ended) : 0;
}

std::uint64_t Totals::answeredBy(NodeId node) const
{
    const auto found = std::ranges::find(answers, node, &std::pair<NodeId, std::uint64_t>::first);
    return found == answers.end() ? 0 : found->second;
}

namespace {

/// skipped: how many of the first operations that ended are left out.
void countOperations(const Meter& meter, std::size_t skipped, Totals& totals)
{
    const auto& requests = meter.requests();
    const auto& failures = meter.trace()->about().card.pictures.failures;
    std::map<std::uint16_t, KindTotals> kinds;
    std::map<NodeId, std::uint64_t> answers;
    std::uint64_t hops = 0;
    std::uint64_t answered = 0;
    std::uint64_t tries = 0;
    for (auto i = skipped; i < requests.ended().size(); ++i) {
        const auto& request = requests.all()[requests.ended()[i]];
        auto& kind = kinds[request.kind];
        ++kind.asked;
        tries += request.tries > 1 ? request.tries - 1U : 0;
        hops += meter.hops()[i];
        answered += meter.hops()[i] > 0 ? 1 : 0;
        if (request.isDone()) {
            ++kind.done;
            ++totals.done;
            kind.latency.record(request.latency());
            ++answers[request.by];
        } else {
            ++(request.isAnswered() ? totals.refused : totals.unknown);
        }
        if (request.outcome == analysis::Outcome::Failed) {
            ++kind.failed;
            ++totals.failed;
            ++totals.failures[failures[request.failure].words];
        }
    }
    for (auto& [tag, kind] : kinds) {
        kind.name = requestName(meter.trace()->about(), tag);
        totals.latency.merge(kind.latency);
        totals.kinds.push_back(std::move(kind));
    }
    totals.answers.assign(answers.begin(), answers.end());
    totals.wanted = requests.all().size() - skipped;
    totals.open = requests.all().size() - requests.ended().size();
    totals.retries = tries;
    totals.roundTrips =
        answered > 0 ? static_cast<double>(hops) / 2 / static_cast<double>(answered) : 0;
    totals.patience = requests.availability().patience();
}

void countUnavailable(const Meter& meter, Instant from, Instant to, Totals& totals)
{
    for (const auto& outage : meter.requests().outages(to)) {
        if (outage.to > from) {
            const Window stretch{std::max(outage.from, from), outage.to};
            totals.unavailable.push_back(stretch);
            totals.unavailableTime += stretch.to - stretch.from;
        }
    }
}

void countTraffic(const Traffic& traffic, Totals& totals)
{
    totals.messageKinds = traffic.kinds();
    std::ranges::stable_sort(totals.messageKinds, [](const auto& a, const auto& b) {
        return a.channel != b.channel ? a.channel < b.channel : a.sent.total > b.sent.total;
    });
    totals.nodes = traffic.nodes();
    totals.dropped = traffic.dropped();
    for (const auto& kind : totals.messageKinds) {
        totals.messages += kind.sent.total;
        totals.bytes += kind.bytes.total;
    }
    for (const auto& node : totals.nodes) {
        totals.forced += node.forced.total;
        totals.lazy += node.lazy;
        totals.syncs += node.syncs;
    }
}

void subtractTraffic(const Totals& earlier, Totals& totals)
{
    for (auto& kind : totals.messageKinds) {
        const auto before = std::ranges::find_if(earlier.messageKinds, [&](const auto& each) {
            return each.channel == kind.channel && each.name == kind.name;
        });
        const bool known = before != earlier.messageKinds.end();
        kind.sent = {kind.sent.total - (known ? before->sent.total : 0)};
        kind.bytes = {kind.bytes.total - (known ? before->bytes.total : 0)};
    }
    std::erase_if(totals.messageKinds, [](const auto& kind) { return kind.sent.total == 0; });
    totals.messages -= earlier.messages;
    totals.bytes -= earlier.bytes;
    totals.dropped -= earlier.dropped;
    totals.forced -= earlier.forced;
    totals.lazy -= earlier.lazy;
    totals.syncs -= earlier.syncs;
    totals.nodes.clear();
}

} // namespace

Totals totalsOf(const Meter& meter, Instant end)
{
    Totals totals;
    totals.events = meter.size().value;
    if (totals.events > 0) {
        totals.time = meter.now() - (*meter.trace())[EventId(1)].at;
    }
    countOperations(meter, 0, totals);
    countUnavailable(meter, Instant::min(), std::max(end, meter.now()), totals);
    countTraffic(meter.traffic(), totals);
    return totals;
}

Totals totalsBetween(const trace::TracePtr& trace, EventId after, Instant from, Instant to,
                     std::optional<Duration> patience)
{
    Meter meter(trace, patience);
    meter.grow(after);
    Totals earlier;
    countTraffic(meter.traffic(), earlier);
    const auto ended = meter.requests().ended().size();
    meter.grow(trace::eventAt(*trace, to));
    Totals totals{.time = to - from, .events = meter.size().value - after.value};
    countOperations(meter, ended, totals);
    countUnavailable(meter, from, to, totals);
    countTraffic(meter.traffic(), totals);
    subtractTraffic(earlier, totals);
    return totals;
}

std::uint64_t countStaleReads(const trace::Trace& trace, EventId after, EventId last)
{
    analysis::Analysis analysis(trace);
    analysis.grow(after);
    const auto earlier = analysis.staleReads();
    analysis.grow(last);
    return analysis.staleReads() - earlier;
}

} // namespace lightcone::measure

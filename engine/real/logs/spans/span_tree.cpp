#include "engine/real/logs/spans/span_tree.h"

#include "engine/describe/utf8.h"

#include <algorithm>
#include <tuple>

namespace lightcone::real::logs {
namespace {

/// Returns the child's start relative to its parent's start. Durations are reliable on any clock,
/// but start times are comparable only within one service. If clock skew puts a callee outside its
/// call, the callee is centred in the caller's span.
Duration startInParent(const SpanTree::Span& parent, const SpanTree::Span& child)
{
    const auto start = child.start - parent.start;
    const auto room = std::max(parent.length - child.length, Duration::zero());
    const bool wasAnswered = parent.traced->kind == TracedSpan::Kind::Client
        && (!parent.traced->failed || (child.traced->failed && child.length <= parent.length));
    const bool isSkewed = start < Duration::zero() || (wasAnswered && start > room);
    return child.isCalled && isSkewed ? room / 2 : start;
}

/// Returns how much later a child may appear to end than the span that waited for it.
Duration slackInSpan(const SpanTree::Span& parent, Duration child)
{
    return std::min(parent.length / 100, child / 2);
}

} // namespace

/// The state of one span while segmentsOf() walks backwards through it. Times are relative to the
/// root's start.
struct SpanTree::Visit
{
    std::size_t span = 0;
    std::vector<ChildInterval> children{}; ///< the children that the walk has not reached yet
    Duration start{};
    Duration lowerBound{}; ///< the latest start of the span and its ancestors
    bool isOfFailedTry = false;
    std::optional<std::size_t> later{}; ///< the child that the walk has just left
};

SpanTree::SpanTree(std::vector<Span> spans, std::vector<node::WaitCard>& rows)
    : m_spans(std::move(spans))
    , m_rows(&rows)
{
}

analysis::requests::ImportedPath SpanTree::pathOf(std::size_t root)
{
    return {segmentsOf(root),
            m_spans[root].traced->failed ? std::optional(failureOf(root)) : std::nullopt};
}

NodeId SpanTree::calleeOf(const Span& span) const
{
    const auto called =
        std::ranges::find_if(span.children, [&](std::size_t i) { return m_spans[i].isCalled; });
    return span.traced->kind == TracedSpan::Kind::Client && called != span.children.end()
        ? m_spans[*called].node
        : span.remote;
}

std::vector<SpanTree::ChildInterval> SpanTree::childrenOf(const Span& parent) const
{
    std::vector<ChildInterval> all;
    for (const auto i : parent.children) {
        const auto from = startInParent(parent, m_spans[i]);
        if (from <= parent.length && from >= -m_spans[i].length) {
            all.push_back({i, from, from + m_spans[i].length});
        }
    }
    std::ranges::sort(all, {}, [](const ChildInterval& each) {
        return std::tuple(each.to, -each.from, each.span);
    });
    std::map<std::pair<std::string_view, NodeId>, ChildInterval*> newest;
    for (auto& each : all) {
        const auto& span = m_spans[each.span];
        auto* before = std::exchange(newest[{span.traced->name, span.node}], &each);
        if (before != nullptr && m_spans[before->span].traced->failed && before->to <= each.from) {
            // An attempt that reached no server may not record its callee, so it matches any retry.
            const auto callee = calleeOf(m_spans[before->span]);
            before->nextTry =
                !callee || callee == calleeOf(span) ? std::optional(each.span) : std::nullopt;
        }
    }
    return all;
}

/// Classifies the span's own time between two children on the critical path: `earlier` and
/// `visit.later`. Either child may be missing.
analysis::requests::PathSegment SpanTree::ownSegment(const Visit& visit,
                                                     const ChildInterval* earlier) const
{
    using Is = analysis::requests::PathSegment::Kind;
    const auto& span = m_spans[visit.span];
    const EventId begin(span.begin.value);
    if (earlier != nullptr && visit.later && earlier->nextTry == visit.later) {
        return {Is::Retry, span.node, {}, begin};
    }
    if (span.traced->kind != TracedSpan::Kind::Client && !span.remote) {
        return {Is::Work, span.node, {}, begin};
    }
    if (visit.later && m_spans[*visit.later].isCalled) {
        const auto& callee = m_spans[*visit.later];
        return {Is::Travel, span.node, callee.node, EventId(callee.call.value)};
    }
    if (earlier != nullptr && m_spans[earlier->span].isCalled) {
        const auto& callee = m_spans[earlier->span];
        // If the caller failed but the callee succeeded, the response may never have arrived.
        return span.traced->failed && !callee.traced->failed
            ? analysis::requests::PathSegment{Is::Silence, span.node, callee.node, begin}
            : analysis::requests::PathSegment{Is::Travel, callee.node, span.node,
                                              EventId(callee.end.value)};
    }
    if (span.remote && !span.traced->failed) {
        return {Is::Work, span.remote, {}, begin};
    }
    return {Is::Silence, span.node, span.remote, begin};
}

/// Returns the critical path. The walk goes back from a span's end into the child that ended last,
/// and continues from that child's start. It uses an explicit stack, because a file may nest spans
/// to any depth.
std::vector<analysis::requests::PathSegment> SpanTree::segmentsOf(std::size_t root) const
{
    std::vector<analysis::requests::PathSegment> segments;
    auto reached = m_spans[root].length;
    std::vector<Visit> visits{{root, childrenOf(m_spans[root])}};
    while (!visits.empty()) {
        auto& visit = visits.back();
        const auto now = reached - visit.start;
        const auto ranBeside = [&](const ChildInterval& each) {
            return each.from >= now
                || (visit.later
                    && each.to - now > slackInSpan(m_spans[visit.span], each.to - each.from));
        };
        while (!visit.children.empty() && ranBeside(visit.children.back())) {
            visit.children.pop_back();
        }
        const auto* child = visit.children.empty() ? nullptr : &visit.children.back();
        const auto from = child != nullptr
            ? std::max(visit.lowerBound, visit.start + std::min(child->to, now))
            : visit.lowerBound;
        if (from < reached) {
            auto& segment = segments.emplace_back(ownSegment(visit, child));
            segment.from = Instant(from);
            segment.to = Instant(std::exchange(reached, from));
            segment.isOfFailedTry = visit.isOfFailedTry;
        }
        if (child == nullptr || reached <= visit.lowerBound) {
            visits.pop_back();
            continue;
        }
        const auto start = visit.start + child->from;
        Visit next{child->span, childrenOf(m_spans[child->span]), start,
                   std::max(start, visit.lowerBound), visit.isOfFailedTry || child->nextTry};
        visit.later = child->span;
        visit.children.pop_back();
        visits.push_back(std::move(next));
    }
    std::ranges::reverse(segments);
    return segments;
}

/// Returns the root cause of a failure: the deepest failed span whose ancestors all failed. Among
/// equally deep spans, the first one counts. Later failures may be its effects, such as a cancelled
/// call or a failed compensation.
analysis::requests::Wait SpanTree::failureOf(std::size_t root)
{
    struct FailedSpan
    {
        const Span* span = nullptr;
        NodeId caller{};
        std::size_t calls = 0;
    };
    FailedSpan deepest;
    for (std::vector<FailedSpan> open{{&m_spans[root]}}; !open.empty();) {
        auto each = open.back();
        open.pop_back();
        const auto& span = *each.span;
        const auto others = open.size();
        const auto children = childrenOf(span);
        for (auto placed = children.rbegin(); placed != children.rend(); ++placed) {
            const auto& child = m_spans[placed->span];
            if (child.traced->failed && !placed->nextTry
                && placed->to - span.length <= slackInSpan(span, child.length)) {
                open.push_back({&child, span.node, each.calls + (child.isCalled ? 1 : 0)});
            }
        }
        each.calls += span.traced->kind == TracedSpan::Kind::Client ? 1 : 0;
        if (open.size() == others && (deepest.span == nullptr || each.calls > deepest.calls)) {
            deepest = each;
        }
    }
    const auto& span = deepest.span != nullptr ? *deepest.span : m_spans[root];
    const auto callee = span.isCalled ? span.node : calleeOf(span);
    return {.node = span.isCalled ? deepest.caller : span.node,
            .row = rowOf(span.traced->name, static_cast<bool>(callee)),
            .peers = std::vector<NodeId>(callee ? 1 : 0, callee),
            .step = EventId(span.begin.value)};
}

std::uint32_t SpanTree::rowOf(const std::string& name, bool isCall)
{
    constexpr std::size_t maxNames = 1000;
    constexpr std::size_t longest = 100;
    std::pair key(std::string(describe::utf8Prefix(name, longest)), isCall);
    key.first += key.first.size() < name.size() ? "…" : "";
    if (m_rows->size() >= maxNames && !m_rowNumbers.contains(key)) {
        key.first = "…";
    }
    auto& row = m_rowNumbers[key];
    if (row == 0) {
        m_rows->push_back({key.first,
                           isCall ? "the call “{name}” from {node} to {peers} failed"
                                  : "“{name}” failed in {node}"});
        row = static_cast<std::uint32_t>(m_rows->size());
    }
    return row;
}

} // namespace lightcone::real::logs

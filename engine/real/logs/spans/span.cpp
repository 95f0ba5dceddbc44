#include "engine/real/logs/spans/span.h"

#include "engine/real/logs/spans/span_tree.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <numeric>
#include <set>
#include <tuple>

namespace lightcone::real::logs {

namespace {

using SpanKind = TracedSpan::Kind;

constexpr std::size_t noSpan = ~std::size_t{0};

/// The max number of client lanes. Each concurrent trace needs one; further traces are shown
/// without a client operation.
constexpr std::size_t maxTraceLanes = 200;

auto identityOfSpan(const TracedSpan& span)
{
    return std::tie(span.trace, span.id, span.shared, span.service, span.kind);
}

/// Merges the records of the same span. Zipkin reports a span in pieces, and exporters may send a
/// span twice.
void mergeSpanPieces(std::vector<TracedSpan>& spans)
{
    std::ranges::stable_sort(spans, {}, identityOfSpan);
    std::vector<TracedSpan> merged;
    for (auto& span : spans) {
        auto* last = merged.empty() ? nullptr : &merged.back();
        if (last == nullptr || identityOfSpan(*last) != identityOfSpan(span)
            || (last->start && span.start && last->start->time != span.start->time)) {
            merged.push_back(std::move(span));
            continue;
        }
        last->start = last->start ? last->start : span.start;
        last->length = last->length ? last->length : span.length;
        last->name = last->name.empty() ? span.name : last->name;
        last->parent = last->parent.empty() ? span.parent : last->parent;
        last->remote = last->remote.empty() ? span.remote : last->remote;
        last->failed = last->failed || span.failed;
        last->reason = last->reason.empty() ? span.reason : last->reason;
    }
    spans = std::move(merged);
}

bool callsOut(const TracedSpan& span)
{
    return span.kind == SpanKind::Client || span.kind == SpanKind::Producer;
}

class SpanWriter
{
public:
    SpanWriter(std::vector<TracedSpan> spans, RunBuilder& builder)
        : m_spans(std::move(spans))
        , m_builder(builder)
        , m_links(m_spans.size())
    {
    }

    void write()
    {
        findParents();
        findTimes();
        addOperations();
        for (std::size_t i = 0; i < m_spans.size(); ++i) {
            if (isCalled(i)) {
                m_links[m_links[i].parent].hasCallee = true;
            }
        }
        for (std::size_t i = 0; i < m_spans.size(); ++i) {
            plan(i);
        }
        std::ranges::sort(m_steps, {}, [](const Step& step) {
            return std::tie(step.time, step.rank, step.span, step.what);
        });
        for (const auto& step : m_steps) {
            take(step);
        }
        for (const auto& link : m_links) {
            m_builder.addCause(link.request, link.begin);
            m_builder.addCause(link.end, link.reply);
            if (link.parent != noSpan) {
                m_builder.addCause(m_links[link.parent].begin, link.call ? link.call : link.begin);
            }
        }
        addPaths();
        addHiddenFailures();
    }

private:
    enum class StepKind : std::uint8_t { Call, Begin, End, Return };

    struct Step
    {
        Duration time;
        std::int64_t rank; ///< breaks ties in `time`: outer spans begin first and end last
        std::size_t span;
        StepKind what;
    };

    struct Link
    {
        std::size_t parent = noSpan;
        std::int64_t depth = 0;
        Duration start{};
        bool hasCallee = false;
        EventRef request{};
        EventRef reply{};
        EventRef call{};
        EventRef begin{};
        EventRef end{};
    };

    /// Links each span to its parent. A client span and a server span may share an id. The server
    /// span is then the client span's child, and the parent of the server's further spans.
    void findParents()
    {
        const auto key = [](const TracedSpan& span) { return std::tie(span.trace, span.id); };
        const auto find = [&](const TracedSpan& child, const std::string& id, auto liking) {
            constexpr int searched = 16;
            auto best = noSpan;
            auto each = std::ranges::lower_bound(m_spans, std::tie(child.trace, id), {}, key);
            for (int n = 0;
                 n < searched && each != m_spans.end() && key(*each) == std::tie(child.trace, id);
                 ++n, ++each) {
                if (&*each != &child
                    && liking(*each) > (best == noSpan ? 0 : liking(m_spans[best]))) {
                    best = static_cast<std::size_t>(each - m_spans.begin());
                }
            }
            return best;
        };
        for (std::size_t i = 0; i < m_spans.size(); ++i) {
            const auto& span = m_spans[i];
            auto& parent = m_links[i].parent;
            if (span.shared || span.kind == SpanKind::Server) {
                parent = find(span, span.id, [](const TracedSpan& other) {
                    return other.kind == SpanKind::Client && !other.shared ? 1 : 0;
                });
            }
            if (parent == noSpan && !span.parent.empty() && span.parent != span.id) {
                parent = find(span, span.parent, [&](const TracedSpan& other) {
                    return 1 + (other.service == span.service ? 2 : 0)
                        + (other.kind == SpanKind::Server ? 1 : 0);
                });
            }
        }
    }

    /// Computes the depth and start of each span, parents first. A span without a timestamp gets
    /// its parent's start. A cycle of parents is broken by dropping one link.
    void findTimes()
    {
        constexpr std::int64_t onPath = -1;
        auto first = Duration::max();
        for (const auto& span : m_spans) {
            first = span.start ? std::min(first, span.start->time) : first;
        }
        for (std::size_t i = 0; i < m_spans.size(); ++i) {
            std::vector<std::size_t> path;
            for (auto at = i; at != noSpan && m_links[at].depth == 0; at = m_links[at].parent) {
                path.push_back(at);
                m_links[at].depth = onPath;
            }
            for (; !path.empty(); path.pop_back()) {
                auto& link = m_links[path.back()];
                if (link.parent != noSpan && m_links[link.parent].depth == onPath) {
                    link.parent = noSpan;
                }
                const auto* above = link.parent != noSpan ? &m_links[link.parent] : nullptr;
                const auto& start = m_spans[path.back()].start;
                link.depth = above != nullptr ? above->depth + 1 : 1;
                link.start = start     ? start->time
                    : above != nullptr ? above->start
                                       : std::min(first, latestStamp);
            }
        }
    }

    /// Adds a client operation for each trace. The operation is the trace's earliest span without a
    /// parent.
    void addOperations()
    {
        std::vector<std::size_t> roots;
        for (std::size_t i = 0; i < m_spans.size(); ++i) {
            if (m_links[i].parent == noSpan && m_spans[i].start) {
                roots.push_back(i);
            }
        }
        std::ranges::stable_sort(roots, {}, [&](std::size_t i) { return m_links[i].start; });
        std::vector<Duration> freeFrom;
        for (const auto i : roots) {
            const auto& span = m_spans[i];
            auto& link = m_links[i];
            const auto lane = static_cast<std::size_t>(
                std::ranges::find_if(freeFrom, [&](Duration end) { return end <= link.start; })
                - freeFrom.begin());
            if (lane == maxTraceLanes || m_operations.contains(span.trace)) {
                continue;
            }
            freeFrom.resize(std::max(freeFrom.size(), lane + 1));
            freeFrom[lane] = endOf(i);
            auto line = lineOf(i, link.start);
            const auto service =
                std::exchange(line.node, m_builder.client(fmt::format("t{}", lane + 1)));
            link.request =
                m_builder.request(line, service,
                                  m_builder.content("Trace",
                                                    {{"name", std::string_view(span.name)},
                                                     {"id", std::string_view(span.trace)}}));
            m_operations[span.trace] = m_builder.requestOf(link.request);
            if (span.length) {
                const auto client = line.node;
                line = lineOf(i, endOf(i));
                line.node = client;
                link.reply = m_builder.reply(
                    line, link.request, span.failed ? node::Answer::Refused : node::Answer::Done,
                    returnOf(span));
            }
        }
    }

    [[nodiscard]] Duration endOf(std::size_t i) const
    {
        const auto start = m_links[i].start;
        return start
            + std::clamp(m_spans[i].length.value_or(Duration()), {},
                         std::max(latestStamp - start, Duration()));
    }

    [[nodiscard]] bool isCalled(std::size_t i) const
    {
        const auto parent = m_links[i].parent;
        return parent != noSpan
            && (m_spans[parent].service != m_spans[i].service
                || (callsOut(m_spans[parent])
                    && (m_spans[i].kind == SpanKind::Server
                        || m_spans[i].kind == SpanKind::Consumer)));
    }

    /// Returns true if the span calls a service that records no spans, such as a database.
    [[nodiscard]] bool callsUntraced(std::size_t i) const
    {
        const auto& span = m_spans[i];
        return callsOut(span) && !m_links[i].hasCallee && !span.remote.empty()
            && span.remote != span.service;
    }

    [[nodiscard]] bool isAwaited(std::size_t i) const
    {
        const auto parent = m_links[i].parent;
        const bool isQueued = isCalled(i)
            && (m_spans[i].kind == SpanKind::Consumer
                || m_spans[parent].kind == SpanKind::Producer);
        return parent != noSpan && !m_spans[i].follows && !isQueued;
    }

    /// Returns true if the caller received this span's response. A caller whose span is shorter
    /// must have timed out.
    [[nodiscard]] bool returns(std::size_t i) const
    {
        const auto& length = m_spans[i].length;
        return isCalled(i) && isAwaited(i) && length && m_spans[m_links[i].parent].length >= length;
    }

    /// Computes the critical path of each operation. The children of a span without times count as
    /// children of that span's parent.
    void addPaths()
    {
        std::vector<std::size_t> order(m_spans.size());
        std::iota(order.begin(), order.end(), 0);
        std::ranges::stable_sort(order, {}, [&](std::size_t i) { return m_links[i].depth; });
        std::vector<SpanTree::Span> spans(m_spans.size());
        std::vector<std::size_t> keepers(m_spans.size());
        for (const auto i : order) {
            const auto& span = m_spans[i];
            const auto& link = m_links[i];
            const auto parent = isAwaited(i) ? keepers[link.parent] : noSpan;
            const auto remote =
                !isCalled(i) && callsUntraced(i) ? m_builder.node(span.remote) : NodeId{};
            spans[i] = {&span,       nodeOf(span), remote,     link.start, endOf(i) - link.start,
                        isCalled(i), link.call,    link.begin, link.end};
            keepers[i] = span.start && span.length ? i : parent;
            if (keepers[i] == i && parent != noSpan) {
                spans[parent].children.push_back(i);
            }
        }
        SpanTree tree(std::move(spans), m_builder.card().pictures.waits);
        for (const auto i : order) {
            if (m_links[i].reply) {
                m_builder.setPath(m_links[i].request, tree.pathOf(i));
            }
        }
    }

    /// Adds episodes for failed spans in traces whose operation did not fail; a failed operation
    /// already reports its cause. Only spans without a failed child count, and each pair of service
    /// and span name gets one episode.
    void addHiddenFailures()
    {
        std::set<std::string_view> failedTraces;
        std::set<std::size_t> parentsOfFailed;
        for (std::size_t i = 0; i < m_spans.size(); ++i) {
            if (m_spans[i].failed) {
                parentsOfFailed.insert(m_links[i].parent);
            }
            if (m_spans[i].failed && m_links[i].reply) {
                failedTraces.insert(m_spans[i].trace);
            }
        }
        auto& known = m_builder.knownEpisodes();
        std::map<std::pair<NodeId, std::string_view>, std::size_t> indexes;
        std::vector<std::size_t> order(m_spans.size());
        std::iota(order.begin(), order.end(), 0);
        std::erase_if(order, [&](std::size_t i) {
            return !m_spans[i].failed || !m_links[i].begin || parentsOfFailed.contains(i)
                || failedTraces.contains(m_spans[i].trace);
        });
        std::ranges::stable_sort(order, {}, [&](std::size_t i) { return m_links[i].start; });
        for (const auto i : order) {
            const auto node = nodeOf(m_spans[i]);
            const auto [index, isNew] = indexes.try_emplace({node, m_spans[i].name}, known.size());
            if (isNew) {
                known.push_back({m_links[i].begin,
                                 {.kind = explain::episodes::LoggedKind::FailedSpan,
                                  .node = node,
                                  .span = m_spans[i].name}});
            }
            ++known[index->second].second.failures;
        }
    }

    void plan(std::size_t i)
    {
        const auto& link = m_links[i];
        const auto& span = m_spans[i];
        const auto add = [&](StepKind what, Duration time) {
            const auto rank =
                what <= StepKind::Begin ? link.depth : (std::int64_t{1} << 40) - link.depth;
            m_steps.push_back({time, rank, i, what});
        };
        const bool stated = link.parent != noSpan && callsOut(m_spans[link.parent]);
        if (isCalled(i)) {
            add(StepKind::Call, stated ? m_links[link.parent].start : link.start);
        }
        if (!link.hasCallee || !callsOut(span) || isCalled(i) || link.request) {
            add(StepKind::Begin, link.start);
        }
        if (returns(i) || link.reply
            || (callsUntraced(i) && !isCalled(i) && span.length && span.kind == SpanKind::Client)) {
            add(StepKind::End, endOf(i));
        }
        if (returns(i)) {
            add(StepKind::Return, endOf(stated ? link.parent : i));
        }
    }

    NodeId nodeOf(const TracedSpan& span)
    {
        return m_builder.node(span.service.empty() ? "unknown" : span.service);
    }

    EventLine lineOf(std::size_t i, Duration time)
    {
        const auto& span = m_spans[i];
        m_text = span.name + (span.length ? ", " + toText(*span.length) : "")
            + (span.failed ? ", failed" : "")
            + (span.failed && !span.reason.empty() ? ": " + span.reason : "");
        return {nodeOf(span), span.location,
                time < latestStamp ? std::optional(Timestamp{
                                         time, span.start ? span.start->resolution : Duration(1),
                                         Timestamp::Origin::Epoch})
                                   : std::nullopt,
                m_text, span.failed ? "error" : ""};
    }

    ContentId returnOf(const TracedSpan& span)
    {
        return m_builder.content("Return",
                                 {{"name", std::string_view(span.name)}, {"failed", span.failed}});
    }

    void take(const Step& step)
    {
        const auto i = step.span;
        const auto& span = m_spans[i];
        auto& link = m_links[i];
        const bool forth = step.what <= StepKind::Begin;
        const bool atCaller = step.what == StepKind::Call || step.what == StepKind::Return;
        const bool untraced = !isCalled(i) && callsUntraced(i);
        if (!isCalled(i) && !untraced) {
            auto line = lineOf(i, step.time);
            line.text = forth ? line.text : m_text.insert(0, "end of ");
            (forth ? link.begin : link.end) = m_builder.addNote(line);
            return;
        }
        const auto key = fmt::format("{}{}", forth ? 'c' : 'r', i);
        const auto peer =
            untraced ? m_builder.node(span.remote) : lineOf(atCaller ? i : link.parent, {}).node;
        const auto line = lineOf(atCaller ? link.parent : i, step.time);
        const auto operation = m_operations.find(span.trace);
        const MessageEnd message{
            .peer = peer,
            .content = forth ? m_builder.content("Call", {{"name", std::string_view(span.name)}})
                             : returnOf(span),
            .key = key,
            .inferred = untraced || !callsOut(m_spans[link.parent]) || !span.start,
            .arrives = untraced && !span.failed,
            .request = operation != m_operations.end() ? operation->second : RequestId()};
        const bool sends = forth == (atCaller || untraced);
        const auto mark = sends ? m_builder.send(line, message) : m_builder.receive(line, message);
        if (step.what != StepKind::Return) {
            (step.what == StepKind::Call ? link.call : forth ? link.begin : link.end) = mark;
        }
        if (step.what == StepKind::Call && !m_links[link.parent].begin
            && m_links[link.parent].parent != noSpan && callsOut(m_spans[link.parent])) {
            m_links[link.parent].begin = mark; // A client span begins with its call.
        }
    }

    std::vector<TracedSpan> m_spans; ///< sorted by trace and id
    RunBuilder& m_builder;
    std::vector<Link> m_links;
    std::vector<Step> m_steps;
    std::map<std::string_view, RequestId> m_operations; ///< keyed by trace id
    std::string m_text;
};

} // namespace

void addSpans(std::vector<TracedSpan> spans, RunBuilder& builder)
{
    mergeSpanPieces(spans);
    if (const auto timeless =
            std::ranges::count_if(spans, [](auto& span) { return !span.start; })) {
        builder.report().remarks.push_back(
            fmt::format("Spans without a time stand at that of their parent: {}.", timeless));
    }
    builder.card().pictures.messages = {{"Call", "", "{name}"},
                                        {"Trace", "", "{name}"},
                                        {"Return", "failed", "failed", node::Voice::Refusal},
                                        {"Return", "", "done"}};
    builder.card().pictures.episodes = {{"failedTrace",
                                         "",
                                         {{"reply", "Return failed"},
                                          {"is", "failure"},
                                          {"tone", "bad"},
                                          {"title", "The request “{name}” failed"},
                                          {"many", "{count} traced requests failed"}}}};
    SpanWriter(std::move(spans), builder).write();
}

} // namespace lightcone::real::logs

#include "engine/analysis/requests/imported_path.h"

namespace lightcone::analysis::requests {
namespace {

// An imported path is stored as marks with these subject names, which are part of the file format.
// In such a mark, the subject's number is an event, and the first peer is the node. The `other`
// number is a segment's length in nanoseconds, or a failure's row.
constexpr std::string_view importedSegment = "leg";
constexpr std::string_view statedFailedTry = "failedTry";
constexpr std::string_view statedFailure = "failure";

PathSegment::Kind segmentKindNamed(std::string_view name)
{
    auto kind = PathSegment::Kind::Travel;
    while (kind != PathSegment::Kind::Unknown && toText(kind) != name) {
        kind = static_cast<PathSegment::Kind>(static_cast<int>(kind) + 1);
    }
    return kind;
}

} // namespace

void recordImportedPath(trace::MarkLog& marks, EventId request, const ImportedPath& path)
{
    for (const auto& segment : path.segments) {
        const std::array nodes{segment.node, segment.peer};
        marks.forStep(request).add(
            {node::MarkKind::Works,
             {segment.isOfFailedTry ? statedFailedTry : importedSegment, segment.event.value},
             toText(segment.kind),
             {"", static_cast<std::uint64_t>(segment.length().count())},
             std::span(nodes).first(segment.peer ? 2 : 1)});
    }
    if (const auto& failure = path.failure) {
        auto nodes = failure->peers;
        nodes.insert(nodes.begin(), failure->node);
        marks.forStep(request).add({node::MarkKind::Infers,
                                    {statedFailure, failure->step.value},
                                    "",
                                    {"", failure->row},
                                    nodes});
    }
}

std::optional<CriticalPath> importedPathOf(const trace::Trace& trace, const Request& request)
{
    const auto& marks = trace.marks();
    const auto isOwn = [&](std::uint64_t i) {
        return i < marks.size() && marks[i].step == request.begin.value
            && !isQueueMark(marks, marks[i]);
    };
    const auto first = firstMarkOfEvent(marks, request.begin);
    if (request.isOpen() || !isOwn(first)) {
        return std::nullopt;
    }
    CriticalPath path{.lastTarget = trace[request.begin].peer};
    auto reached = request.begun;
    for (auto i = first; isOwn(i); ++i) {
        const auto& mark = marks[i];
        const auto& nodes = marks.peersOf(mark);
        const auto& name = marks.nameAt(mark.subjectName);
        const auto event = mark.subject <= trace.size() ? EventId(mark.subject) : EventId{};
        if (nodes.empty()) {
            break;
        }
        if (name == statedFailure) {
            path.failure = prependWait({.kind = mark.kind,
                                        .node = nodes.front(),
                                        .row = static_cast<std::uint32_t>(mark.other),
                                        .peers = {nodes.begin() + 1, nodes.end()},
                                        .step = event},
                                       nullptr);
        } else if (reached < request.ended) {
            const auto length = std::clamp(Duration(static_cast<std::int64_t>(mark.other)), {},
                                           request.ended - reached);
            path.segments.push_back({segmentKindNamed(marks.nameAt(mark.what)), nodes.front(),
                                     nodes.size() > 1 ? nodes[1] : NodeId{}, event, nullptr,
                                     reached, reached + length, name == statedFailedTry});
            reached += length;
        }
    }
    // An import postpones an event that would precede its cause, so the request may end after its
    // last segment.
    if (reached < request.ended) {
        path.segments.push_back({.node = request.id.client, .from = reached, .to = request.ended});
    }
    return path;
}

/// Returns the time that the request spent at each service. A wait for a response counts for the
/// service that was called.
std::map<NodeId, Duration> timeAtServices(const trace::Trace& trace, const Request& request)
{
    using Is = PathSegment::Kind;
    std::map<NodeId, Duration> spent;
    const auto path = importedPathOf(trace, request).value_or(CriticalPath{});
    for (const auto& segment : path.segments) {
        if (segment.kind != Is::Unknown) {
            spent[segment.kind == Is::Travel ? NodeId{}
                      : segment.peer         ? segment.peer
                                             : segment.node] += segment.length();
        }
    }
    return spent;
}

} // namespace lightcone::analysis::requests

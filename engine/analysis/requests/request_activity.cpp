#include "engine/analysis/requests/request_activity.h"

#include "engine/analysis/requests/imported_path.h"
#include "engine/trace/request_index.h"

namespace lightcone::analysis::requests {
namespace {

/// Returns whether a board numbers its work, such as transactions, by the message field with this
/// name. Marks use the same name for their subject.
bool numbersWork(const trace::RunInfo& about, std::string_view name)
{
    return std::ranges::any_of(about.card.pictures.boards, [&](const node::BoardCard& board) {
        return std::ranges::any_of(board.fields, [&](const node::FieldCard& field) {
            return field.meaning == "number" && field.path == name;
        });
    });
}

bool numbersRequest(std::uint64_t subject, const Request& request, const trace::RunInfo& about)
{
    return request.id
        == traceRequestId({NodeId(static_cast<std::uint32_t>(subject >> 32)),
                           static_cast<std::uint32_t>(subject)},
                          about);
}

/// Follows the request's marks through the subjects that it continues as, such as a transaction.
/// Returns the name of the field that numbers this work.
std::string readSubjects(const trace::Trace& trace, const Request& request, EventId last,
                         RequestActivity& found)
{
    const auto& marks = trace.marks();
    std::set<std::pair<std::uint8_t, std::uint64_t>> subjects;
    std::string name;
    for (auto i = firstMarkOfEvent(marks, request.begin);
         i < marks.size() && marks[i].step <= last.value; ++i) {
        const auto& mark = marks[i];
        if (mark.subjectName == 0 ? !numbersRequest(mark.subject, request, trace.about())
                                  : !subjects.contains({mark.subjectName, mark.subject})) {
            continue;
        }
        if (mark.kind == node::MarkKind::GivesUp) {
            found.abandonedWaits.emplace_back(mark.step);
        } else if (mark.kind == node::MarkKind::ContinuesAs
                   && subjects.emplace(mark.otherName, mark.other).second
                   && numbersWork(trace.about(), marks.nameAt(mark.otherName))) {
            name = marks.nameAt(mark.otherName);
            found.work.push_back(mark.other);
        }
    }
    return name;
}

/// Returns the number in the record's field with this name. Directly nested records are searched
/// too.
std::optional<std::uint64_t> workNamedBy(const describe::Value& value, const std::string& name,
                                         bool isNested = false)
{
    if (!value.exists() || !value.held().exists()
        || value.held().kind() != describe::ShapeKind::Record) {
        return std::nullopt;
    }
    if (const auto* field = value.find(name);
        field != nullptr && field->exists() && field->kind() == describe::ShapeKind::UInt) {
        return field->asUInt();
    }
    for (const auto& part : value.held().children()) {
        if (const auto number = isNested ? std::nullopt : workNamedBy(part, name, true)) {
            return number;
        }
    }
    return std::nullopt;
}

/// Returns whether the step wrote the request to disk, but the node crashed before the write was
/// durable. The step's messages are sent as soon as the write is durable, so a crash before any
/// Send shows this.
bool isLostByCrash(const RequestAnalysis& analysis, EventId step, const Request& request)
{
    using trace::Kind;
    const auto& trace = analysis.trace();
    bool hasWritten = false;
    for (EventId id(step.value + 1); id <= analysis.size(); ++id.value) {
        const auto& event = trace[id];
        if (event.cause == step ? event.kind == Kind::Send : !hasWritten) {
            return false;
        }
        if (event.kind == Kind::Crash && event.node == trace[step].node) {
            return true;
        }
        hasWritten = hasWritten
            || (event.kind == Kind::Write && trace::belongsToRequest(trace, id, request.id));
    }
    return false;
}

} // namespace

CausePtr crashOrPauseOf(NodeId node, Instant at, const FaultConditions& conditions)
{
    for (const auto& [state, kind] :
         {std::pair(FaultCondition::Kind::Down, RootCause::Kind::Down),
          std::pair(FaultCondition::Kind::Paused, RootCause::Kind::Paused)}) {
        if (const auto stops = conditions.during(at, at, state, node); !stops.empty()) {
            return causeOf({kind, node, {}, stops.back().fault, stops.back().event});
        }
    }
    return nullptr;
}

CausePtr withStoppedPeer(const CausePtr& cause, Instant at, const FaultConditions& conditions)
{
    const bool waitsForOne = hasRootCauses(cause) && !cause->waits.empty()
        && cause->waits.back().peers.size() == 1
        && conditions.isActiveAt(cause->rootCauses.front().fault, at);
    return waitsForOne
        ? withIncidentalFaults(cause,
                               crashOrPauseOf(cause->waits.back().peers.front(), at, conditions))
        : cause;
}

RequestActivity activityOf(const RequestAnalysis& analysis, const Request& request,
                           const CriticalPath& path)
{
    using trace::Kind;
    constexpr std::uint64_t farthest = 100'000; // events read at each end of the request
    constexpr std::ptrdiff_t maximum = 1000; // events kept at each end of the request
    const auto& trace = analysis.trace();
    const auto last = request.isOpen() ? analysis.size() : request.end;
    RequestActivity found;
    const auto name = readSubjects(trace, request, last, found);
    std::set<EventId> onPath;
    for (const auto& segment : path.segments) {
        onPath.insert(segment.event);
    }
    auto& events = found.events;
    trace::RequestMatchCache recent;
    const auto isOwn = [&](EventId id, const trace::Event& event) {
        const bool wasMade = trace::belongsToRequest(trace, id, request.id, &recent);
        if (event.kind != Kind::Send && event.kind != Kind::Write) {
            const bool follows = event.kind == Kind::Deliver || event.kind == Kind::Drop
                || event.kind == Kind::Duplicate;
            return event.request == request.id
                || (follows && std::ranges::binary_search(events, event.cause));
        }
        const auto work = name.empty() || !event.payload || event.request
            ? std::nullopt
            : workNamedBy(event.payload->describe(), name);
        return work ? std::ranges::count(found.work, *work) > 0 : wasMade || onPath.contains(id);
    };
    for (auto id = request.begin; id <= last; id = EventId(id.value + 1)) {
        if (id.value == request.begin.value + farthest && last.value - id.value > farthest) {
            id = EventId(last.value - farthest);
            found.isComplete = false;
        }
        if (isOwn(id, trace[id]) || id == request.begin || id == request.end) {
            events.push_back(id);
        }
    }
    if (std::ssize(events) > 2 * maximum) {
        events.erase(events.begin() + maximum, events.end() - maximum);
        found.isComplete = false;
    }
    return found;
}

LateOutcome lateOutcomeOf(const RequestAnalysis& analysis, const Request& request)
{
    using trace::Kind;
    const auto& trace = analysis.trace();
    LateOutcome sequel;
    std::uint32_t lost = 0;
    bool wasDelivered = false;
    const auto isAllLost = [&] { return !wasDelivered && lost > 0 && lost >= request.tries; };
    auto id = request.begin;
    for (; id <= analysis.size() && !sequel.response && !isAllLost(); ++id.value) {
        const auto& event = trace[id];
        if (event.request != request.id) {
            continue;
        }
        lost += event.kind == Kind::Drop && isClient(event.node) ? 1 : 0;
        wasDelivered = wasDelivered || event.kind == Kind::Deliver || event.kind == Kind::Duplicate;
        if (event.kind == Kind::Send && isClient(event.peer) && event.payload
            && event.payload->name() != "Redirect" && event.payload->name() != "Refusal") {
            sequel.response = id;
        }
    }
    sequel.hasArrived = !isAllLost();
    const auto& marks = trace.marks();
    const auto& rows = trace.about().card.pictures.waits;
    for (auto i = firstMarkOfEvent(marks, request.begin);
         i < marks.size() && marks[i].step < id.value && !sequel.effect; ++i) {
        const auto& mark = marks[i];
        if (mark.kind == node::MarkKind::Infers
            && numbersRequest(mark.subject, request, trace.about())
            && marks.nameAt(mark.subjectName) == "effect"
            && !isLostByCrash(analysis, EventId(mark.step), request)) {
            const auto row =
                std::ranges::find(rows, marks.nameAt(mark.what), &node::WaitCard::name);
            const EventId step(mark.step);
            sequel.effect = {.kind = mark.kind,
                             .node = trace[step].node,
                             .row = static_cast<std::uint32_t>(row - rows.begin() + 1),
                             .step = step};
        }
    }
    return sequel;
}

} // namespace lightcone::analysis::requests

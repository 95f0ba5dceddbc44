#include "engine/real/logs/exported/exported.h"

#include "engine/describe/described.h"
#include "engine/real/logs/json/json_files.h"
#include "engine/real/logs/members/member_log.h"
#include "engine/trace/late_record.h"
#include "engine/trace/queues.h"

#include <algorithm>
#include <charconv>
#include <deque>
#include <fmt/format.h>

namespace lightcone::real::logs {

namespace {

using trace::Kind;

template <class Enum>
std::optional<std::uint8_t> exportedEnumerator(std::string_view name)
{
    const auto& all = describe::shapeOf<Enum>()->enumerators;
    const auto found = std::ranges::find(all, name, &describe::EnumeratorShape::name);
    return found != all.end() ? std::optional(static_cast<std::uint8_t>(found - all.begin()))
                              : std::nullopt;
}

std::uint8_t exportedDetail(Kind kind, std::string_view word)
{
    switch (kind) {
    case Kind::Send:
    case Kind::Deliver:
    case Kind::Duplicate:
        return exportedEnumerator<trace::Channel>(word).value_or(0);
    case Kind::Drop:
        return word == trace::unknownDeliveryWord ? trace::unknownDelivery
            : word == trace::unsentWord           ? trace::droppedUnsent
            : word == trace::overflowWord         ? trace::droppedByOverflow
            : word == trace::shedWord             ? trace::droppedByAdmission
                                      : exportedEnumerator<trace::DropReason>(word).value_or(0);
    case Kind::Crash:
        return exportedEnumerator<trace::CrashReason>(word).value_or(0);
    case Kind::Write:
        return exportedEnumerator<node::Sync>(word).value_or(0);
    case Kind::Reply:
        return exportedEnumerator<node::Answer>(word).value_or(0);
    case Kind::Cut:
    case Kind::Heal:
        return exportedEnumerator<trace::Direction>(word).value_or(0);
    case Kind::Expect:
        return word == "not judged" ? trace::notCheckedDetail : word == "held" ? 1 : 0;
    default:
        return word == "came" ? 1 : 0;
    }
}

/// Reads one JSON export, which may contain only a part of the exported run.
class ExportedReader
{
public:
    ExportedReader(RunBuilder& builder, Json about)
        : m_builder(builder)
    {
        builder.setOneClock();
        builder.card().title = about["title"].text();
        if (about["protocol"].raw() == "raft") {
            describeRaftMessages(builder.card());
        }
        for (const auto member : about["members"]) {
            m_lanes[member["name"].text()] = builder.node(member["name"].text());
        }
        for (const auto client : about["clients"]) {
            m_lanes[client.text()] = builder.client(client.text());
        }
    }

    bool read(Json event, LineLocation place)
    {
        const auto kind = exportedEnumerator<Kind>(event["kind"].raw());
        const auto number = event["event"].number();
        const auto stamp = parseTimestamp(event["at"].raw(), Duration(1));
        if (!event.isComplete() || !kind || !number || !stamp) {
            return false;
        }
        const auto payload = event["payload"];
        const auto text = event["what"].raw() == "Text" || event["invariant"]
            ? payload["text"].text()
            : std::string();
        const EventLine line{laneOf(event["node"]), place, Timestamp{stamp->time}, text};
        const auto cause = m_marks.find(event["cause"].number().value_or(0));
        const auto before = cause != m_marks.end() ? cause->second : EventRef();
        m_marks[*number] = add(static_cast<Kind>(*kind), event, line, before);
        return true;
    }

private:
    NodeId laneOf(Json name)
    {
        if (!name) {
            return {};
        }
        auto& lane = m_lanes[name.text()];
        return lane = lane ? lane : m_builder.client(name.text());
    }

    /// Converts the event's payload to fields. An export has no type information, so a nested value
    /// is kept as JSON text.
    ContentId contentOf(Json event)
    {
        if (!event["what"]) {
            return {};
        }
        std::deque<std::string> texts;
        std::vector<Field> fields;
        for (const auto member : event["payload"].isObject() ? event["payload"] : Json()) {
            const auto name = member.name();
            if (!member || name == "type" || name == trace::loggedField || member.raw() == "[]"
                || std::ranges::contains(fields, name, &Field::name)
                || fields.size() == limits::stateFields) {
                continue;
            }
            Scalar value = std::string_view(texts.emplace_back(member.text()));
            if (member.kind() == Json::Kind::Boolean) {
                value = member.isTrue();
            } else if (member.kind() == Json::Kind::Number && member.number()) {
                value = member.number().value_or(0);
            } else if (member.kind() == Json::Kind::Number) {
                double real = 0;
                std::from_chars(member.raw().begin(), member.raw().end(), real);
                value = real;
            }
            fields.push_back({name, value});
        }
        return m_builder.content(event["what"].text(), fields);
    }

    EventRef addMessageEnd(Kind kind, Json event, const EventLine& line, EventRef cause)
    {
        const auto request = m_requests.find(event["request"].raw());
        const auto key = kind == Kind::Deliver ? event["cause"].raw() : event["event"].raw();
        const MessageEnd message{
            .peer = laneOf(event["peer"]),
            .content = contentOf(event),
            .key = key,
            .inferred = event["payload"][trace::loggedField]["inferred"].isTrue(),
            .channel = static_cast<trace::Channel>(exportedDetail(kind, event["detail"].raw())),
            .request = request != m_requests.end() ? request->second : RequestId()};
        if (kind == Kind::Deliver) {
            return m_builder.receive(line, message);
        }
        const auto mark = m_builder.send(line, message);
        m_builder.addCause(cause, mark);
        return mark;
    }

    /// Adds the event as a plain text note. For example, a timer event cannot keep its kind,
    /// because the imported run's card declares no timers.
    EventRef addAsNote(Kind kind, Json event, EventLine line)
    {
        const auto words = kind == Kind::Timer
            ? fmt::format("timer {} fires", event["timer"].text())
            : fmt::format("{} {} {}", event["kind"].raw(), event["detail"].raw(),
                          event["payload"].raw());
        line.text = std::string_view(words).substr(0, words.find_last_not_of(' ') + 1);
        line.topic = event["kind"].raw();
        return m_builder.addNote(line);
    }

    EventRef add(Kind kind, Json event, const EventLine& line, EventRef cause)
    {
        const auto peer = laneOf(event["peer"]);
        const auto detail = exportedDetail(kind, event["detail"].raw());
        const auto causedBy = [&](Kind requested) {
            return cause && m_builder.eventInfo(cause).kind == requested;
        };
        const bool ofMember = line.node && !isClient(line.node);
        EventRef eventRef;
        if (kind == Kind::Send || kind == Kind::Duplicate || kind == Kind::Deliver) {
            return addMessageEnd(kind, event, line, cause);
        }
        if (kind == Kind::Reply && causedBy(Kind::Request)) {
            return m_builder.reply(line, cause, static_cast<node::Answer>(detail),
                                   contentOf(event));
        }
        if (kind == Kind::Violation || event["detail"].raw() == "not judged") {
            const auto rule = m_builder.addRule({event["invariant"].text(), {}, {}});
            if (kind == Kind::Violation) {
                m_builder.addViolation(cause, rule, line.text);
            } else {
                m_builder.addNotChecked(cause, rule, line.text);
            }
            // A verdict belongs to no lane, so it cannot be the cause of a later event.
            return cause;
        }
        if (kind == Kind::Request && line.node && event["what"]) {
            eventRef = m_builder.request(line, peer, contentOf(event));
            m_requests[event["request"].raw()] = m_builder.requestOf(eventRef);
        } else if (kind == Kind::Note || kind == Kind::Gap
                   || (kind >= Kind::Act && kind <= Kind::Expect)
                   || (kind <= Kind::Resume && ofMember)
                   || ((kind == Kind::Cut || kind == Kind::Heal) && line.node && peer)
                   || (kind == Kind::Drop && causedBy(Kind::Send) && peer)) {
            eventRef = m_builder.addEvent(line, kind, peer, detail);
        } else {
            eventRef = addAsNote(kind, event, line);
        }
        m_builder.addCause(cause, eventRef);
        return eventRef;
    }

    RunBuilder& m_builder;
    std::map<std::string, NodeId> m_lanes;
    std::map<std::uint64_t, EventRef> m_marks; ///< keyed by the event's number in the export
    std::map<std::string_view, RequestId> m_requests;
};

} // namespace

FormatMatch recogniseExported(const InputFile& input)
{
    JsonTree tree;
    const auto document = tree.read(input.head());
    return document && (*document)["format"].raw() == "lightcone" && (*document)["version"]
        ? FormatMatch::Sure
        : FormatMatch::No;
}

Result<std::vector<ImportedRun>> readExported(const ImportJob& job)
{
    std::vector<ImportedRun> runs;
    for (std::size_t i = 0; i < std::min(job.inputs.size(), limits::runs); ++i) {
        const ImportJob one{job.inputs.subspan(i, 1), job.progress};
        RunBuilder builder("a JSON export of Lightcone", one.inputs);
        builder.report().name = job.inputs.size() > 1 ? one.inputs.front().name : "";
        builder.report().remarks.emplace_back(
            "An export has events, but no states. A .lightcone file has both.");
        bool first = true;
        const auto read = readJsonDocuments(
            one, builder, [&](Json document, std::uint32_t, std::vector<Json>& unread) {
                if (!std::exchange(first, false) || !document["events"].isArray()) {
                    unread.push_back(document);
                    return;
                }
                ExportedReader reader(builder, document["about"]);
                for (const auto event : document["events"]) {
                    if (builder.size() % 4096 == 0 && job.progress.cancelled()) {
                        return;
                    }
                    if (!reader.read(event, {0, event.line()})) {
                        unread.push_back(event);
                    }
                }
            });
        if (!read || job.progress.cancelled()) {
            return read ? cancelled() : read.error();
        }
        auto run = builder.finish(job.finishProgress());
        if (!run) {
            return run.error();
        }
        runs.push_back(std::move(*run));
    }
    return runs;
}

} // namespace lightcone::real::logs

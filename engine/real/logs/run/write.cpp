#include "engine/describe/described.h"
#include "engine/explain/episodes/stored/stored_episode.h"
#include "engine/real/logs/run/draft.h"
#include "engine/real/logs/run/states.h"
#include "engine/trace/origins.h"
#include "engine/trace/time_of_day.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::real::logs {
namespace {

using trace::Kind;

/// Limits the size of the card's shapes, because a shape in a trace file may have at most 10,000
/// parts.
constexpr std::size_t maxCardParts = 9'000;

/// The payload of an imported event. It refers to the PayloadStore, and encodes the data only on
/// demand.
class ImportedPayload final : public node::Payload
{
public:
    ImportedPayload(std::shared_ptr<const PayloadStore> archive, std::uint32_t index)
        : Payload(std::in_place)
        , m_index(index)
        , m_archive(std::move(archive))
    {
    }

    [[nodiscard]] const describe::ShapePtr& shape() const override
    {
        static const auto text = withLogged(*describe::shapeOf<node::Text>(), false);
        if (!entry().content) {
            return text;
        }
        const auto& kind = m_archive->kinds[body().kind];
        return entry().inferred ? kind.inferred : kind.logged;
    }

    [[nodiscard]] std::string_view name() const override { return shape()->name; }
    [[nodiscard]] std::uint16_t tag() const override { return 0; }

    [[nodiscard]] describe::Value describe() const override
    {
        Bytes bytes;
        encode(bytes);
        return describe::decodeValue(shape(), bytes).value();
    }

    void encode(Bytes& out) const override
    {
        const auto& own = entry();
        ByteWriter writer(out);
        if (own.content) {
            writer.raw(body().bytes);
        } else {
            writer.text(own.text);
        }
        // Append the members of trace::Logged.
        writer.text(file());
        writer.varint(own.location.line);
        writer.text(m_archive->topics[own.topic]);
        writer.text(own.content ? own.text : "");
        writer.byte(own.inferred ? 1 : 0);
        writer.zigzag(own.resolution != 0 ? (own.at - own.stamp).count() : 0);
    }

    [[nodiscard]] const DraftEvent& entry() const { return m_archive->entries[m_index]; }
    [[nodiscard]] std::string_view file() const
    {
        const auto input = entry().location.input;
        return input < m_archive->files.size() ? std::string_view(m_archive->files[input]) : "";
    }

private:
    [[nodiscard]] const EncodedBody& body() const
    {
        return m_archive->bodies[entry().content.value - 1];
    }

    std::uint32_t m_index;
    std::shared_ptr<const PayloadStore> m_archive;
};

/// Compares names with their trailing numbers as numbers, so n2 comes before n10.
bool precedesByName(std::string_view one, std::string_view other)
{
    const auto parts = [](std::string_view name) {
        const auto digits = name.substr(name.find_last_not_of("0123456789") + 1);
        return std::tuple(name.substr(0, name.size() - digits.size()), digits.size(), digits);
    };
    return parts(one) < parts(other);
}

std::size_t partsOfShape(const describe::Shape& shape)
{
    std::size_t parts = 1;
    for (const auto& field : shape.fields) {
        parts += partsOfShape(*field.shape);
    }
    return parts + (shape.of ? partsOfShape(*shape.of) : 0)
        + (shape.key ? partsOfShape(*shape.key) : 0);
}

trace::Channel channelOfEntry(const DraftEvent& entry)
{
    return entry.kind == Kind::Request ? trace::Channel::Request
        : entry.kind == Kind::Reply    ? trace::Channel::Reply
                                       : static_cast<trace::Channel>(entry.detail);
}

/// Returns a variant with one alternative for each message name. An alternative has all fields that
/// occur in any message of that name.
describe::ShapePtr variantOfKinds(const PayloadStore& archive, const std::vector<bool>& used)
{
    NameTable names;
    std::vector<describe::Shape> records;
    std::size_t parts = 0;
    for (std::size_t kind = 0; kind < used.size(); ++kind) {
        const auto& shape = *archive.kinds[kind].bare;
        if (!used[kind] || parts + partsOfShape(shape) > maxCardParts) {
            continue;
        }
        parts += partsOfShape(shape);
        const auto number = names.add(shape.name);
        if (number == records.size()) {
            records.push_back(shape);
        }
        for (const auto& field : shape.fields) {
            if (!records[number].fieldIndex(field.name)) {
                records[number].fields.push_back(field);
            }
        }
    }
    describe::Shape variant{describe::ShapeKind::Variant};
    for (const auto& record : records) {
        variant.fields.push_back({record.name, std::make_shared<const describe::Shape>(record)});
    }
    return records.empty() ? nullptr : std::make_shared<const describe::Shape>(std::move(variant));
}

/// Fills in the card's variants of messages, requests and replies. Sets each event's tag to the
/// index of its alternative.
void describeContents(RunDraft& runDraft)
{
    auto& archive = *runDraft.archive;
    const std::array shapes{&runDraft.card.message, &runDraft.card.request, &runDraft.card.reply};
    std::vector used(shapes.size(), std::vector<bool>(archive.kinds.size()));
    const auto forEachContent = [&](auto see) {
        for (std::size_t i = 0; !archive.kinds.empty() && i < archive.entries.size(); ++i) {
            auto& entry = archive.entries[i];
            if (entry.content) {
                see(entry, static_cast<std::size_t>(channelOfEntry(entry)) % shapes.size(),
                    archive.bodies[entry.content.value - 1].kind);
            }
        }
    };
    forEachContent(
        [&](DraftEvent&, std::size_t channel, std::size_t kind) { used[channel][kind] = true; });
    std::vector tags(shapes.size(), std::vector<std::uint16_t>(archive.kinds.size()));
    for (std::size_t channel = 0; channel < shapes.size(); ++channel) {
        auto& shape = *shapes[channel];
        shape = shape ? shape : variantOfKinds(archive, used[channel]);
        for (std::size_t kind = 0; shape && kind < archive.kinds.size(); ++kind) {
            tags[channel][kind] = static_cast<std::uint16_t>(
                shape->fieldIndex(archive.kinds[kind].bare->name).value_or(0));
        }
    }
    forEachContent([&](DraftEvent& entry, std::size_t channel, std::size_t kind) {
        entry.tag = tags[channel][kind];
    });
}

trace::RunInfo aboutOfDraft(RunDraft& runDraft, const describe::ShapePtr& state)
{
    describeContents(runDraft);
    trace::RunInfo about;
    about.card = runDraft.card;
    about.card.id = about.card.id.empty() ? "imported" : about.card.id;
    if (about.card.title.empty()) {
        about.card.title = runDraft.report.name.empty() ? "Imported run" : runDraft.report.name;
    }
    about.card.family = trace::importedFamily;
    about.card.state = about.card.state ? about.card.state : state;
    for (std::uint32_t id = 1; id < runDraft.members.size(); ++id) {
        about.members.push_back({NodeId(id), runDraft.members[id].name, {}});
    }
    std::ranges::stable_sort(about.members, precedesByName, &node::Member::name);
    for (const auto& client : runDraft.clients) {
        about.clients.push_back(client.name);
    }
    about.origin = runDraft.archive->hasTimes ? trace::importedOrigin : trace::importedWithoutTimes;
    return about;
}

/// Returns the files that produced an event, or that have an unparsed line in the report.
std::vector<std::string> filesOfDraft(const RunDraft& runDraft)
{
    const auto& all = runDraft.archive->files;
    std::vector<bool> used(all.size() + 1);
    for (const auto mark : runDraft.order) {
        used[std::min<std::size_t>(runDraft[mark].location.input, all.size())] = true;
    }
    NameTable unread;
    for (const auto& line : runDraft.report.unread) {
        unread.add(line.file);
    }
    const auto withUnread = unread.size();
    std::vector<std::string> files;
    for (std::size_t i = 0; i < all.size(); ++i) {
        if (used[i] || unread.add(all[i]) < withUnread) {
            files.push_back(all[i]);
        }
    }
    return files;
}

class DraftWriter
{
public:
    DraftWriter(RunDraft& runDraft, trace::Trace& trace)
        : ids(runDraft.size() + 1)
        , m_draft(runDraft)
        , m_trace(trace)
    {
        const auto& report = runDraft.report;
        const auto text = fmt::format("read as {}: {} of {} lines gave facts", report.format,
                                      report.withFacts.value_or(0), report.lines);
        record({.payload = trace::reportPayload(text, report)});
        if (runDraft.since == Timestamp::Origin::Epoch) {
            const trace::TimeOfDay time(runDraft.beginning);
            record({.payload = node::makePayload(node::Text{trace::startTimeNote(time)})});
        }
    }

    void write(EventRef eventRef)
    {
        const auto& entry = m_draft[eventRef];
        m_now = std::max(m_now, Instant(entry.at));
        ids[eventRef.value] =
            record({EventId(ids[entry.cause.value]), m_now, entry.node, entry.peer, entry.kind,
                    entry.detail, entry.tag, entry.request, payloadOf(eventRef)});
        if (const auto reason = m_draft.reasons.find(eventRef); reason != m_draft.reasons.end()) {
            m_trace.recordReason(EventId(ids[eventRef.value]), reason->second);
        }
        writeAfter(eventRef);
    }

    void writeAfter(EventRef eventRef)
    {
        const auto& all = m_draft.trailingEvents;
        for (auto each = all.lower_bound(eventRef); each != all.end() && each->first == eventRef;
             ++each) {
            write(each->second);
        }
    }

    void writePaths()
    {
        const auto renumber = [&](EventId& mark) { mark = EventId(ids[mark.value]); };
        std::ranges::sort(m_draft.paths, {},
                          [&](const auto& each) { return ids[each.first.value]; });
        for (auto& [request, path] : m_draft.paths) {
            std::ranges::for_each(path.segments, renumber, &analysis::requests::PathSegment::event);
            if (path.failure) {
                renumber(path.failure->step);
            }
            analysis::requests::recordImportedPath(m_trace.marks(), EventId(ids[request.value]),
                                                   path);
        }
    }

    std::vector<std::uint32_t> ids; ///< the EventId of each EventRef

private:
    node::PayloadPtr payloadOf(EventRef eventRef)
    {
        const auto& entry = m_draft[eventRef];
        const auto summary =
            entry.kind == Kind::Say ? m_draft.summaries.find(eventRef) : m_draft.summaries.end();
        if (summary == m_draft.summaries.end()) {
            return {new ImportedPayload(m_draft.archive, eventRef.value - 1), false};
        }
        for (auto& event : summary->second.evidence) {
            event = EventId(ids[event.value]);
        }
        return explain::episodes::payloadOf(summary->second, m_trace.about(),
                                            {.file = m_draft.archive->files[entry.location.input],
                                             .line = entry.location.line,
                                             .inferred = true});
    }

    std::uint32_t record(trace::Event event)
    {
        m_trace.record(EventId(++m_size), std::move(event));
        return m_size;
    }

    RunDraft& m_draft;
    trace::Trace& m_trace;
    std::uint32_t m_size = 0;
    Instant m_now{};
};

} // namespace

std::pair<std::string_view, std::uint32_t> fileAndLineOf(const trace::Event& event)
{
    if (const auto* payload = dynamic_cast<const ImportedPayload*>(event.payload.get())) {
        return {payload->file(), payload->entry().location.line};
    }
    return {};
}

Result<ImportedRun> writeRun(RunDraft& runDraft, const Progress& progress)
{
    runDraft.report.files =
        runDraft.report.files.empty() ? filesOfDraft(runDraft) : runDraft.report.files;
    const auto state = stateShapeOf(runDraft);
    const auto trace = std::make_shared<trace::Trace>(aboutOfDraft(runDraft, state));
    DraftWriter writer(runDraft, *trace);
    for (std::size_t i = 0; i < runDraft.order.size(); ++i) {
        writer.write(runDraft.order[i]);
        if (i % 16384 == 0) {
            progress.report(static_cast<double>(i) / static_cast<double>(runDraft.order.size()));
            if (progress.cancelled()) {
                return fail("cancelled");
            }
        }
    }
    writer.writeAfter({});
    writer.writePaths();
    auto states = statesOf(runDraft, state, writer.ids, trace);
    progress.report(1);
    return ImportedRun{trace, std::move(states), std::move(runDraft.report)};
}

} // namespace lightcone::real::logs

#include "engine/real/logs/run/builder.h"

#include "engine/analysis/checkers/checks.h"
#include "engine/describe/utf8.h"
#include "engine/real/logs/run/draft.h"
#include "engine/real/logs/run/shared_lanes.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::real::logs {
namespace {

using trace::Kind;

constexpr std::size_t longestEventText = 1 << 16;
constexpr std::size_t longestUnreadText = 1000;
constexpr std::size_t longestLaneName = 200;

/// Adds an event at the end of its lane.
EventRef addLine(RunDraft& runDraft, const EventLine& line, DraftEvent entry)
{
    if (runDraft.error) {
        return {};
    }
    entry.text = runDraft.archive->texts.keep(
        line.text.size() > longestEventText ? describe::utf8Prefix(line.text, longestEventText)
                                            : line.text);
    entry.topic = line.topic.empty() ? 0 : runDraft.archive->topics.add(line.topic);
    entry.location = line.location;
    entry.lane = line.node;
    entry.node = entry.node ? entry.node : line.node;
    if (line.stamp) {
        entry.stamp = std::clamp(line.stamp->time, Duration{}, latestStamp - Duration(1));
        entry.since = line.stamp->since;
        entry.zone = line.stamp->zone;
        entry.resolution = static_cast<std::uint32_t>(
            std::clamp<Duration>(line.stamp->resolution, Duration(1), std::chrono::seconds(1))
                .count());
    }
    const auto last = runDraft.lane(line.node).last;
    const auto isOfThisLine = [&](EventRef other) {
        return other && line.location.line != 0 && runDraft[other].lane == line.node
            && runDraft[other].location.line == line.location.line
            && runDraft[other].location.input == line.location.input;
    };
    if (!entry.cause && entry.kind != Kind::Deliver && isOfThisLine(last)) {
        const bool follows =
            runDraft[last].kind != Kind::Deliver && isOfThisLine(runDraft[last].cause);
        entry.cause = follows ? runDraft[last].cause : last;
    }
    const auto mark = runDraft.add(entry);
    if (mark) {
        runDraft.link(mark, last);
    }
    return mark;
}

EventRef addMessageEnd(RunDraft& runDraft, const EventLine& line, const MessageEnd& message,
                       Kind kind)
{
    const auto mark = addLine(runDraft, line,
                              {.peer = message.peer,
                               .content = message.content,
                               .request = message.request,
                               .kind = kind,
                               .detail = static_cast<std::uint8_t>(message.channel),
                               .inferred = message.inferred,
                               .arrives = message.arrives && kind == Kind::Send});
    if (mark) {
        runDraft.unpairedEnds.push_back(
            {mark, runDraft.messageKeys.add(message.key), message.lossy});
    }
    return mark;
}

void addAfterword(RunDraft& runDraft, EventRef after, DraftEvent entry, std::string_view text)
{
    entry.text = runDraft.archive->texts.keep(text);
    entry.cause = after;
    entry.location = after ? runDraft[after].location : LineLocation{};
    if (const auto mark = runDraft.add(entry)) {
        runDraft.trailingEvents.emplace(after, mark);
    }
}

/// Adds facts for the starts and crashes that lines report, and sorts all facts into trace order.
void orderRaftFacts(RunDraft& runDraft)
{
    const auto byRank = [&](const RunBuilder::EventFacts& one,
                            const RunBuilder::EventFacts& other) {
        return runDraft.ranks[one.event.value] < runDraft.ranks[other.event.value];
    };
    const auto starts = [&](EventRef eventRef) {
        return runDraft[eventRef].kind == Kind::Start || runDraft[eventRef].kind == Kind::Restart;
    };
    const auto dies = [&](EventRef ref) {
        const auto& entry = runDraft[ref];
        return entry.kind == Kind::Crash && !entry.text.empty()
            && entry.detail != static_cast<std::uint8_t>(trace::CrashReason::Stopped);
    };
    std::vector<bool> reported(runDraft.size() + 1);
    const auto complete = [&](RunBuilder::EventFacts& each) {
        each.facts.restarted |= !reported[each.event.value] && starts(each.event);
        each.facts.clue = dies(each.event) ? ElectionClue::Fatal : each.facts.clue;
        reported[each.event.value] = true;
    };
    std::ranges::for_each(runDraft.facts, complete);
    for (const auto mark : runDraft.order) {
        if (!reported[mark.value] && (starts(mark) || dies(mark))) {
            complete(runDraft.facts.emplace_back(RunBuilder::EventFacts{mark, {}}));
        }
    }
    if (std::ranges::is_sorted(runDraft.facts, byRank)) {
        return;
    }
    // Facts are large, so sort their indices, and move each fact only once.
    std::vector<std::pair<std::uint32_t, std::uint32_t>> places;
    places.reserve(runDraft.facts.size());
    for (const auto& each : runDraft.facts) {
        places.emplace_back(runDraft.ranks[each.event.value], places.size());
    }
    std::ranges::sort(places);
    std::vector<RunBuilder::EventFacts> ordered;
    ordered.reserve(places.size());
    for (const auto& place : places) {
        ordered.push_back(std::move(runDraft.facts[place.second]));
    }
    runDraft.facts = std::move(ordered);
}

Progress halfOfProgress(const Progress& whole, double from)
{
    auto half = whole;
    half.report = [&whole, from](double share) { whole.report(from + share / 2); };
    return half;
}

} // namespace

void countLines(RunDraft& runDraft)
{
    std::vector<bool> hasFact(runDraft.size() + 1);
    for (const auto& [mark, facts] : runDraft.facts) {
        hasFact[mark.value] = hasFact[mark.value] || facts.role || facts.term || facts.vote
            || facts.leader || facts.commit || facts.refused || facts.timedOut
            || facts.clue != ElectionClue::None
            || facts.action != analysis::checkers::raft::Action::None;
    }
    for (const auto& each : runDraft.settings) {
        hasFact[each.event.value] = true;
    }
    for (const auto& each : runDraft.clocks) {
        hasFact[each.event.value] = true;
    }
    // Counts distinct lines. The events of one line are adjacent, so comparing with the last
    // location suffices.
    struct LineCount
    {
        std::uint64_t lines = 0;
        LineLocation last{};

        void add(LineLocation place)
        {
            if (place.line != 0 && (place.line != last.line || place.input != last.input)) {
                ++lines;
                last = place;
            }
        }
    };
    LineCount withTimeAndNode;
    LineCount withFacts;
    std::size_t mark = 0;
    for (const auto& entry : runDraft.archive->entries) {
        if (entry.node && entry.resolution != 0) {
            withTimeAndNode.add(entry.location);
        }
        // Do not count a violation: it refers to a line that already has its own event.
        if (hasFact[++mark] || (entry.kind != Kind::Note && entry.kind != Kind::Violation)) {
            withFacts.add(entry.location);
        }
    }
    runDraft.report.withTimeAndNode = withTimeAndNode.lines;
    runDraft.report.withFacts = withFacts.lines;
}

RunBuilder::RunBuilder(std::string format, std::span<const InputFile> inputs)
    : m_draft(std::make_unique<RunDraft>())
{
    m_draft->report.format = std::move(format);
    m_draft->archive->topics.add({});
    m_draft->messageKeys.add({});
    for (const auto& input : inputs) {
        m_draft->archive->files.push_back(input.name);
        auto& remarks = m_draft->report.remarks;
        remarks.insert(remarks.end(), input.remarks.begin(), input.remarks.end());
    }
}

RunBuilder::RunBuilder(RunBuilder&&) noexcept = default;
RunBuilder& RunBuilder::operator=(RunBuilder&&) noexcept = default;
RunBuilder::~RunBuilder() = default;

node::Card& RunBuilder::card()
{
    return m_draft->card;
}

trace::ImportReport& RunBuilder::report()
{
    return m_draft->report;
}

void RunBuilder::setOneClock()
{
    m_draft->oneClock = true;
}

void RunBuilder::setZoneShift(NodeId id, Duration shift)
{
    m_draft->lane(id).zone = shift;
}

void RunBuilder::mergeFilesByTime()
{
    m_draft->mergesFiles = true;
}

RaftOptions& RunBuilder::raftOptions()
{
    return m_draft->raft;
}

bool RunBuilder::hasClues() const
{
    return m_draft->raft.hasClues;
}

NodeId RunBuilder::node(std::string_view name)
{
    auto& draft = *m_draft;
    name = name.size() > longestLaneName ? describe::utf8Prefix(name, longestLaneName) : name;
    const auto number = draft.error ? 0 : draft.memberNames.add(name) + 1;
    if (number > limits::lanes) {
        draft.failOnLimit(limits::lanes, "nodes");
    } else if (number == draft.members.size()) {
        draft.members.push_back({std::string(name)});
    }
    return NodeId(draft.error ? 0 : number);
}

NodeId RunBuilder::client(std::string_view name)
{
    auto& draft = *m_draft;
    name = name.size() > longestLaneName ? describe::utf8Prefix(name, longestLaneName) : name;
    const auto number = draft.error ? 0 : draft.clientNames.add(name) + 1;
    if (number > limits::lanes) {
        draft.failOnLimit(limits::lanes, "clients");
    } else if (number > draft.clients.size()) {
        draft.clients.push_back({std::string(name)});
    }
    return draft.error ? NodeId() : clientId(number);
}

void RunBuilder::rename(NodeId id, std::string name)
{
    if (id) {
        m_draft->lane(id).name = std::move(name);
    }
}

const std::string& RunBuilder::nameOf(NodeId id) const
{
    return m_draft->lane(id).name;
}

ContentId RunBuilder::content(std::string_view name, std::span<const Field> fields)
{
    return m_draft->content(name, fields);
}

ContentId RunBuilder::content(const describe::Value& value)
{
    auto& draft = *m_draft;
    const auto& record = value.exists() ? value.held() : value;
    if (draft.error || !record.exists() || record.kind() != describe::ShapeKind::Record) {
        return {};
    }
    const auto& shape = record.shape();
    const auto kind = draft.kindKeys.add(fmt::format("\n{}", describe::fingerprint(*shape)));
    if (kind >= limits::kinds) {
        draft.failOnLimit(limits::kinds, "message types");
        return {};
    }
    auto& archive = *draft.archive;
    if (kind == archive.kinds.size()) {
        archive.kinds.push_back({shape, withLogged(*shape, false), withLogged(*shape, true)});
    }
    Bytes bytes;
    describe::encode(record, bytes);
    archive.bodies.push_back({kind, archive.texts.keep(bytes)});
    return ContentId(static_cast<std::uint32_t>(archive.bodies.size()));
}

EventRef RunBuilder::addNote(const EventLine& line)
{
    return addLine(*m_draft, line, {});
}

EventRef RunBuilder::send(const EventLine& line, const MessageEnd& message)
{
    return addMessageEnd(*m_draft, line, message, Kind::Send);
}

EventRef RunBuilder::receive(const EventLine& line, const MessageEnd& message)
{
    return addMessageEnd(*m_draft, line, message, Kind::Deliver);
}

void RunBuilder::pair(EventRef send, EventRef receipt)
{
    const auto& draft = *m_draft;
    if (send && receipt && draft[send].kind == Kind::Send && !draft[send].received
        && draft[receipt].kind == Kind::Deliver && !draft[receipt].cause) {
        draft[receipt].cause = send;
        draft[send].received = true;
    }
}

EventRef RunBuilder::request(const EventLine& line, NodeId server, ContentId content)
{
    const RequestId id{line.node, ++m_draft->lane(line.node).requests};
    return addLine(*m_draft, line,
                   {.peer = server, .content = content, .request = id, .kind = Kind::Request});
}

EventRef RunBuilder::reply(const EventLine& line, EventRef request, node::Answer answer,
                           ContentId content)
{
    return addLine(*m_draft, line,
                   {.peer = request ? (*m_draft)[request].peer : NodeId(),
                    .cause = request,
                    .content = content,
                    .request = requestOf(request),
                    .kind = Kind::Reply,
                    .detail = static_cast<std::uint8_t>(answer)});
}

RequestId RunBuilder::requestOf(EventRef request) const
{
    return request ? (*m_draft)[request].request : RequestId();
}

EventRef RunBuilder::addEvent(const EventLine& line, Kind kind, NodeId peer, std::uint8_t detail)
{
    return addLine(*m_draft, line, {.peer = peer, .kind = kind, .detail = detail});
}

EventRef RunBuilder::cut(const EventLine& line, NodeId from, NodeId to, trace::Direction direction)
{
    const auto detail = static_cast<std::uint8_t>(direction);
    return addLine(*m_draft, line, {.node = from, .peer = to, .kind = Kind::Cut, .detail = detail});
}

EventRef RunBuilder::heal(const EventLine& line, NodeId from, NodeId to, trace::Direction direction)
{
    const auto detail = static_cast<std::uint8_t>(direction);
    return addLine(*m_draft, line,
                   {.node = from, .peer = to, .kind = Kind::Heal, .detail = detail});
}

void RunBuilder::addCause(EventRef cause, EventRef effect)
{
    if (!cause || !effect || cause == effect) {
        return;
    }
    auto& entry = (*m_draft)[effect];
    if (entry.cause || entry.kind == Kind::Deliver) {
        m_draft->waits.emplace_back(effect, cause);
    } else {
        entry.cause = cause;
    }
}

void RunBuilder::setVectorClock(EventRef eventRef, std::span<const ClockEntry> ticks)
{
    auto& draft = *m_draft;
    if (!eventRef || draft.error) {
        return;
    }
    const auto begin = draft.ticks.size();
    draft.ticks.insert(draft.ticks.end(), ticks.begin(), ticks.end());
    std::ranges::sort(std::span(draft.ticks).subspan(begin), {}, &ClockEntry::node);
    draft.clocks.push_back({eventRef, begin, draft.ticks.size()});
}

void RunBuilder::appendText(EventRef eventRef, std::string_view text)
{
    if (!eventRef) {
        return;
    }
    // join() copies the text unless it was the last one stored. If two nodes write interleaved
    // stack traces, each call copies, and only this size limit prevents quadratic cost.
    auto& own = (*m_draft)[eventRef].text;
    if (own.size() + text.size() < longestEventText / 4) {
        auto& texts = m_draft->archive->texts;
        own = texts.join(texts.join(own, "\n"), text);
    }
}

void RunBuilder::setReason(EventRef eventRef, node::Reason reason)
{
    if (eventRef) {
        m_draft->reasons.emplace(eventRef, std::move(reason));
    }
}

void RunBuilder::setPath(EventRef request, analysis::requests::ImportedPath path)
{
    m_draft->paths.emplace_back(request, std::move(path));
}

void RunBuilder::setField(EventRef eventRef, std::string_view field, Scalar value,
                          describe::Facet facet)
{
    m_draft->setField(eventRef, field, value, facet);
}

void RunBuilder::addRaftFacts(EventRef eventRef, RaftFacts facts)
{
    if (eventRef && (*m_draft)[eventRef].node) {
        m_draft->facts.push_back({eventRef, std::move(facts)});
    }
}

std::uint16_t RunBuilder::addRule(node::InvariantCard card)
{
    auto& rules = m_draft->card.invariants;
    const auto index =
        std::ranges::find(rules, card.name, &node::InvariantCard::name) - rules.begin();
    if (static_cast<std::size_t>(index) == rules.size()) {
        rules.push_back(std::move(card));
    }
    return static_cast<std::uint16_t>(index);
}

void RunBuilder::addViolation(EventRef eventRef, std::uint16_t rule, std::string_view how)
{
    const auto node = eventRef ? (*m_draft)[eventRef].node : NodeId();
    addAfterword(*m_draft, eventRef, {.node = node, .kind = Kind::Violation, .tag = rule}, how);
}

void RunBuilder::addVerdict(EventRef eventRef, std::uint16_t rule,
                            const analysis::checkers::Verdict& verdict)
{
    if (verdict.isViolated()) {
        addViolation(eventRef, rule, verdict.text);
    } else if (verdict.status() != analysis::checkers::VerdictStatus::Holds) {
        addNotChecked(eventRef, rule, analysis::checkers::recordedText(verdict));
    }
}

void RunBuilder::addNotChecked(EventRef eventRef, std::uint16_t rule, std::string_view why)
{
    addAfterword(*m_draft, eventRef, {.detail = trace::notCheckedDetail, .tag = rule}, why);
}

void RunBuilder::addRemark(EventRef eventRef, std::string_view text, Kind kind)
{
    const auto node = eventRef && kind == Kind::Note ? (*m_draft)[eventRef].node : NodeId();
    addAfterword(*m_draft, eventRef, {.node = node, .kind = kind, .inferred = true}, text);
}

void RunBuilder::addSummary(EventRef eventRef, explain::episodes::LoggedEpisode episode)
{
    addRemark(eventRef, {}, Kind::Say);
    if (!failed()) {
        m_draft->summaries.emplace(EventRef(m_draft->size()), std::move(episode));
        m_draft->report.summarised = true;
    }
}

void RunBuilder::countParsed(std::uint64_t lines)
{
    m_draft->report.lines += lines;
}

void RunBuilder::addUnparsed(LineLocation place, std::string_view text)
{
    auto& report = m_draft->report;
    ++report.lines;
    ++report.notUnderstood;
    if (report.unread.size() < trace::ImportReport::maxUnread) {
        report.unread.push_back({fileOf(place), place.line,
                                 std::string(describe::utf8Prefix(text, longestUnreadText))});
    }
}

std::size_t RunBuilder::size() const
{
    return m_draft->size();
}

bool RunBuilder::failed() const
{
    return m_draft->error.has_value();
}

std::vector<std::pair<EventRef, explain::episodes::LoggedEpisode>>& RunBuilder::knownEpisodes()
{
    return m_draft->knownEpisodes;
}

Result<ImportedRun> RunBuilder::finish(const Progress& progress)
{
    auto& draft = *m_draft;
    for (auto* step : {countLines, applyVectorClocks, normaliseTimestamps, pairMessages}) {
        if (!draft.error) {
            step(draft);
        }
    }
    if (!draft.error && !orderEvents(draft, halfOfProgress(progress, 0))) {
        return fail("cancelled");
    }
    if (!draft.error && !draft.facts.empty()) {
        orderRaftFacts(draft);
        setRaftFields(draft);
        if (draft.raft.rules != RaftRuleSet::None && !draft.error) {
            doubtSharedLanes(*this);
            checkRaftRules(*this);
        }
    } else if (!draft.error && draft.raft.onLeaders && draft.raft.rules != RaftRuleSet::None) {
        checkRaftRules(*this);
    }
    if (!draft.error
        && (!draft.knownEpisodes.empty() || (draft.raft.summarises && !draft.facts.empty()))) {
        summariseLog(*this);
    }
    draft.facts = {};
    return draft.error ? *draft.error : writeRun(draft, halfOfProgress(progress, 0.5));
}

std::span<const RunBuilder::EventFacts> RunBuilder::facts() const
{
    return m_draft->facts;
}

RunBuilder::EventInfo RunBuilder::eventInfo(EventRef eventRef) const
{
    const auto& entry = (*m_draft)[eventRef];
    const auto& lane = m_draft->lane(entry.lane);
    return {entry.node,
            entry.kind,
            entry.location,
            entry.resolution != 0 ? entry.stamp + lane.shift + lane.zone : entry.at,
            Duration(entry.resolution),
            eventRef.value < m_draft->ranks.size() ? m_draft->ranks[eventRef.value] : 0,
            entry.text};
}

EventRef RunBuilder::lineBefore(NodeId id, std::uint32_t rank) const
{
    constexpr std::uint32_t maxSearched = 500;
    auto& draft = *m_draft;
    if (const auto last = draft.lane(id).last; !last || draft.ranks[last.value] < rank) {
        return last;
    }
    for (std::uint32_t back = 1; back <= std::min(rank, maxSearched); ++back) {
        if (const auto mark = draft.order[rank - back];
            draft[mark].lane == id && !draft[mark].text.empty()) {
            return mark;
        }
    }
    return {};
}

std::pair<EventRef, EventRef> RunBuilder::endsOf(NodeId id) const
{
    return {m_draft->lane(id).first, m_draft->lane(id).last};
}

const std::string& RunBuilder::fileOf(LineLocation place) const
{
    static const std::string none;
    const auto& files = m_draft->archive->files;
    return place.input < files.size() ? files[place.input] : none;
}

bool RunBuilder::hasTimes() const
{
    return m_draft->archive->hasTimes;
}

} // namespace lightcone::real::logs

#include "engine/real/logs/run/builder.h"

#include "engine/analysis/checkers/checks.h"
#include "engine/describe/utf8.h"
#include "engine/real/logs/run/draft.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::real::logs {
namespace {

using trace::Kind;

constexpr std::size_t longestEventText = 1 << 16;
constexpr std::size_t longestUnreadText = 1000;
constexpr std::size_t longestLaneName = 200;

/// Adds an event at the end of its lane.
Mark addLine(Draft& draft, const Line& line, Entry entry)
{
    if (draft.error) {
        return {};
    }
    entry.text = draft.archive->texts.keep(line.text.size() > longestEventText
                                               ? describe::utf8Prefix(line.text, longestEventText)
                                               : line.text);
    entry.topic = line.topic.empty() ? 0 : draft.archive->topics.add(line.topic);
    entry.location = line.location;
    entry.lane = line.node;
    entry.node = entry.node ? entry.node : line.node;
    if (line.stamp) {
        entry.stamp = std::clamp(line.stamp->time, Duration{}, latestStamp - Duration(1));
        entry.since = line.stamp->since;
        entry.zone = line.stamp->zone;
        entry.grain = static_cast<std::uint32_t>(
            std::clamp<Duration>(line.stamp->grain, Duration(1), std::chrono::seconds(1)).count());
    }
    const auto last = draft.lane(line.node).last;
    const auto isOfThisLine = [&](Mark other) {
        return other && line.location.line != 0 && draft[other].lane == line.node
            && draft[other].location.line == line.location.line
            && draft[other].location.input == line.location.input;
    };
    if (!entry.cause && entry.kind != Kind::Deliver && isOfThisLine(last)) {
        const bool follows = draft[last].kind != Kind::Deliver && isOfThisLine(draft[last].cause);
        entry.cause = follows ? draft[last].cause : last;
    }
    const auto mark = draft.add(entry);
    if (mark) {
        draft.link(mark, last);
    }
    return mark;
}

Mark addMessageEnd(Draft& draft, const Line& line, const Message& message, Kind kind)
{
    const auto mark = addLine(draft, line,
                              {.peer = message.peer,
                               .content = message.content,
                               .request = message.request,
                               .kind = kind,
                               .detail = static_cast<std::uint8_t>(message.channel),
                               .inferred = message.inferred,
                               .arrives = message.arrives && kind == Kind::Send});
    if (mark) {
        draft.looseEnds.push_back({mark, draft.messageKeys.add(message.key), message.lossy});
    }
    return mark;
}

void addAfterword(Draft& draft, Mark after, Entry entry, std::string_view text)
{
    entry.text = draft.archive->texts.keep(text);
    entry.cause = after;
    entry.location = after ? draft[after].location : LineLocation{};
    if (const auto mark = draft.add(entry)) {
        draft.afterwords.emplace(after, mark);
    }
}

/// Adds the starts and the crashes that a line tells, and brings the facts into the order of the
/// trace.
void orderRaftFacts(Draft& draft)
{
    const auto byRank = [&](const Builder::EventFacts& one, const Builder::EventFacts& other) {
        return draft.ranks[one.mark.value] < draft.ranks[other.mark.value];
    };
    const auto starts = [&](Mark mark) {
        return draft[mark].kind == Kind::Start || draft[mark].kind == Kind::Restart;
    };
    const auto dies = [&](Mark mark) {
        const auto& entry = draft[mark];
        return entry.kind == Kind::Crash && !entry.text.empty()
            && entry.detail != static_cast<std::uint8_t>(trace::CrashReason::Stopped);
    };
    std::vector<bool> reported(draft.size() + 1);
    const auto complete = [&](Builder::EventFacts& each) {
        each.facts.restarted |= !reported[each.mark.value] && starts(each.mark);
        each.facts.clue = dies(each.mark) ? Clue::Fatal : each.facts.clue;
        reported[each.mark.value] = true;
    };
    std::ranges::for_each(draft.facts, complete);
    for (const auto mark : draft.order) {
        if (!reported[mark.value] && (starts(mark) || dies(mark))) {
            complete(draft.facts.emplace_back(Builder::EventFacts{mark, {}}));
        }
    }
    if (std::ranges::is_sorted(draft.facts, byRank)) {
        return;
    }
    // Facts are large, so each is moved once.
    std::vector<std::pair<std::uint32_t, std::uint32_t>> places;
    places.reserve(draft.facts.size());
    for (const auto& each : draft.facts) {
        places.emplace_back(draft.ranks[each.mark.value], places.size());
    }
    std::ranges::sort(places);
    std::vector<Builder::EventFacts> ordered;
    ordered.reserve(places.size());
    for (const auto& place : places) {
        ordered.push_back(std::move(draft.facts[place.second]));
    }
    draft.facts = std::move(ordered);
}

Progress halfOfProgress(const Progress& whole, double from)
{
    auto half = whole;
    half.report = [&whole, from](double share) { whole.report(from + share / 2); };
    return half;
}

} // namespace

void countLines(Draft& draft)
{
    std::vector<bool> hasFact(draft.size() + 1);
    for (const auto& [mark, facts] : draft.facts) {
        hasFact[mark.value] = hasFact[mark.value] || facts.role || facts.term || facts.vote
            || facts.leader || facts.commit || facts.refused || facts.timedOut
            || facts.clue != Clue::None || facts.action != analysis::checkers::raft::Action::None;
    }
    for (const auto& each : draft.settings) {
        hasFact[each.mark.value] = true;
    }
    for (const auto& each : draft.clocks) {
        hasFact[each.mark.value] = true;
    }
    // The events of one line follow each other.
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
    for (const auto& entry : draft.archive->entries) {
        if (entry.node && entry.grain != 0) {
            withTimeAndNode.add(entry.location);
        }
        // A violation points at a line that has its own entry.
        if (hasFact[++mark] || (entry.kind != Kind::Note && entry.kind != Kind::Violation)) {
            withFacts.add(entry.location);
        }
    }
    draft.report.withTimeAndNode = withTimeAndNode.lines;
    draft.report.withFacts = withFacts.lines;
}

Builder::Builder(std::string format, std::span<const Input> inputs)
    : m_draft(std::make_unique<Draft>())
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

Builder::Builder(Builder&&) noexcept = default;
Builder& Builder::operator=(Builder&&) noexcept = default;
Builder::~Builder() = default;

node::Card& Builder::card()
{
    return m_draft->card;
}

trace::ImportReport& Builder::report()
{
    return m_draft->report;
}

void Builder::setOneClock()
{
    m_draft->oneClock = true;
}

void Builder::setZoneShift(NodeId id, Duration shift)
{
    m_draft->lane(id).zone = shift;
}

void Builder::mergeFilesByTime()
{
    m_draft->mergesFiles = true;
}

RaftOptions& Builder::raftOptions()
{
    return m_draft->raft;
}

bool Builder::hasClues() const
{
    return m_draft->raft.hasClues;
}

NodeId Builder::node(std::string_view name)
{
    auto& draft = *m_draft;
    name = name.size() > longestLaneName ? describe::utf8Prefix(name, longestLaneName) : name;
    const auto number = draft.error ? 0 : draft.memberNames.add(name) + 1;
    if (number > limits::lanes) {
        draft.passLimit(limits::lanes, "nodes");
    } else if (number == draft.members.size()) {
        draft.members.push_back({std::string(name)});
    }
    return NodeId(draft.error ? 0 : number);
}

NodeId Builder::client(std::string_view name)
{
    auto& draft = *m_draft;
    name = name.size() > longestLaneName ? describe::utf8Prefix(name, longestLaneName) : name;
    const auto number = draft.error ? 0 : draft.clientNames.add(name) + 1;
    if (number > limits::lanes) {
        draft.passLimit(limits::lanes, "clients");
    } else if (number > draft.clients.size()) {
        draft.clients.push_back({std::string(name)});
    }
    return draft.error ? NodeId() : clientId(number);
}

void Builder::rename(NodeId id, std::string name)
{
    if (id) {
        m_draft->lane(id).name = std::move(name);
    }
}

const std::string& Builder::nameOf(NodeId id) const
{
    return m_draft->lane(id).name;
}

Content Builder::content(std::string_view name, std::span<const Field> fields)
{
    return m_draft->content(name, fields);
}

Content Builder::content(const describe::Value& value)
{
    auto& draft = *m_draft;
    const auto& record = value.exists() ? value.held() : value;
    if (draft.error || !record.exists() || record.kind() != describe::ShapeKind::Record) {
        return {};
    }
    const auto& shape = record.shape();
    const auto kind = draft.kindKeys.add(fmt::format("\n{}", describe::fingerprint(*shape)));
    if (kind >= limits::kinds) {
        draft.passLimit(limits::kinds, "message types");
        return {};
    }
    auto& archive = *draft.archive;
    if (kind == archive.kinds.size()) {
        archive.kinds.push_back({shape, withLogged(*shape, false), withLogged(*shape, true)});
    }
    Bytes bytes;
    describe::encode(record, bytes);
    archive.bodies.push_back({kind, archive.texts.keep(bytes)});
    return Content(static_cast<std::uint32_t>(archive.bodies.size()));
}

Mark Builder::note(const Line& line)
{
    return addLine(*m_draft, line, {});
}

Mark Builder::send(const Line& line, const Message& message)
{
    return addMessageEnd(*m_draft, line, message, Kind::Send);
}

Mark Builder::receive(const Line& line, const Message& message)
{
    return addMessageEnd(*m_draft, line, message, Kind::Deliver);
}

void Builder::pair(Mark send, Mark receipt)
{
    const auto& draft = *m_draft;
    if (send && receipt && draft[send].kind == Kind::Send && !draft[send].received
        && draft[receipt].kind == Kind::Deliver && !draft[receipt].cause) {
        draft[receipt].cause = send;
        draft[send].received = true;
    }
}

Mark Builder::request(const Line& line, NodeId server, Content content)
{
    const RequestId id{line.node, ++m_draft->lane(line.node).requests};
    return addLine(*m_draft, line,
                   {.peer = server, .content = content, .request = id, .kind = Kind::Request});
}

Mark Builder::reply(const Line& line, Mark request, node::Answer answer, Content content)
{
    return addLine(*m_draft, line,
                   {.peer = request ? (*m_draft)[request].peer : NodeId(),
                    .cause = request,
                    .content = content,
                    .request = requestOf(request),
                    .kind = Kind::Reply,
                    .detail = static_cast<std::uint8_t>(answer)});
}

RequestId Builder::requestOf(Mark request) const
{
    return request ? (*m_draft)[request].request : RequestId();
}

Mark Builder::event(const Line& line, Kind kind, NodeId peer, std::uint8_t detail)
{
    return addLine(*m_draft, line, {.peer = peer, .kind = kind, .detail = detail});
}

Mark Builder::cut(const Line& line, NodeId from, NodeId to, trace::Direction direction)
{
    const auto detail = static_cast<std::uint8_t>(direction);
    return addLine(*m_draft, line, {.node = from, .peer = to, .kind = Kind::Cut, .detail = detail});
}

Mark Builder::heal(const Line& line, NodeId from, NodeId to, trace::Direction direction)
{
    const auto detail = static_cast<std::uint8_t>(direction);
    return addLine(*m_draft, line,
                   {.node = from, .peer = to, .kind = Kind::Heal, .detail = detail});
}

void Builder::cause(Mark cause, Mark effect)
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

void Builder::clock(Mark mark, std::span<const Tick> ticks)
{
    auto& draft = *m_draft;
    if (!mark || draft.error) {
        return;
    }
    const auto begin = draft.ticks.size();
    draft.ticks.insert(draft.ticks.end(), ticks.begin(), ticks.end());
    std::ranges::sort(std::span(draft.ticks).subspan(begin), {}, &Tick::node);
    draft.clocks.push_back({mark, begin, draft.ticks.size()});
}

void Builder::extend(Mark mark, std::string_view text)
{
    if (!mark) {
        return;
    }
    // The store copies a text unless it was the last. So with two nodes that write stack traces at
    // the same time, only the limit keeps this linear.
    auto& own = (*m_draft)[mark].text;
    if (own.size() + text.size() < longestEventText / 4) {
        auto& texts = m_draft->archive->texts;
        own = texts.join(texts.join(own, "\n"), text);
    }
}

void Builder::explain(Mark mark, node::Reason reason)
{
    if (mark) {
        m_draft->reasons.emplace(mark, std::move(reason));
    }
}

void Builder::setPath(Mark request, analysis::requests::ImportedPath path)
{
    m_draft->paths.emplace_back(request, std::move(path));
}

void Builder::set(Mark mark, std::string_view field, Scalar value, describe::Facet facet)
{
    m_draft->set(mark, field, value, facet);
}

void Builder::raft(Mark mark, RaftFacts facts)
{
    if (mark && (*m_draft)[mark].node) {
        m_draft->facts.push_back({mark, std::move(facts)});
    }
}

std::uint16_t Builder::rule(node::InvariantCard card)
{
    auto& rules = m_draft->card.invariants;
    const auto index =
        std::ranges::find(rules, card.name, &node::InvariantCard::name) - rules.begin();
    if (static_cast<std::size_t>(index) == rules.size()) {
        rules.push_back(std::move(card));
    }
    return static_cast<std::uint16_t>(index);
}

void Builder::violation(Mark mark, std::uint16_t rule, std::string_view how)
{
    const auto node = mark ? (*m_draft)[mark].node : NodeId();
    addAfterword(*m_draft, mark, {.node = node, .kind = Kind::Violation, .tag = rule}, how);
}

void Builder::record(Mark mark, std::uint16_t rule, const analysis::checkers::Verdict& verdict)
{
    if (verdict.isViolated()) {
        violation(mark, rule, verdict.text);
    } else if (verdict.status() != analysis::checkers::VerdictStatus::Holds) {
        addNotChecked(mark, rule, analysis::checkers::recordedText(verdict));
    }
}

void Builder::addNotChecked(Mark mark, std::uint16_t rule, std::string_view why)
{
    addAfterword(*m_draft, mark, {.detail = trace::notCheckedDetail, .tag = rule}, why);
}

void Builder::remark(Mark mark, std::string_view text, Kind kind)
{
    const auto node = mark && kind == Kind::Note ? (*m_draft)[mark].node : NodeId();
    addAfterword(*m_draft, mark, {.node = node, .kind = kind, .inferred = true}, text);
}

void Builder::summarise(Mark mark, explain::episodes::LoggedEpisode episode)
{
    remark(mark, {}, Kind::Say);
    if (!failed()) {
        m_draft->summaries.emplace(Mark(m_draft->size()), std::move(episode));
        m_draft->report.summarised = true;
    }
}

void Builder::understood(std::uint64_t lines)
{
    m_draft->report.lines += lines;
}

void Builder::notUnderstood(LineLocation place, std::string_view text)
{
    auto& report = m_draft->report;
    ++report.lines;
    ++report.notUnderstood;
    if (report.unread.size() < trace::ImportReport::maxUnread) {
        report.unread.push_back({fileOf(place), place.line,
                                 std::string(describe::utf8Prefix(text, longestUnreadText))});
    }
}

std::size_t Builder::size() const
{
    return m_draft->size();
}

bool Builder::failed() const
{
    return m_draft->error.has_value();
}

std::vector<std::pair<Mark, explain::episodes::LoggedEpisode>>& Builder::knownEpisodes()
{
    return m_draft->knownEpisodes;
}

Result<Run> Builder::finish(const Progress& progress)
{
    auto& draft = *m_draft;
    for (auto* step : {countLines, followVectorClocks, normaliseTimestamps, pairMessages}) {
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
        if (draft.raft.rules != Rules::None && !draft.error) {
            checkRaftRules(*this);
        }
    } else if (!draft.error && draft.raft.onLeaders && draft.raft.rules != Rules::None) {
        checkRaftRules(*this);
    }
    if (!draft.error
        && (!draft.knownEpisodes.empty() || (draft.raft.summarises && !draft.facts.empty()))) {
        summariseLog(*this);
    }
    draft.facts = {};
    return draft.error ? *draft.error : writeRun(draft, halfOfProgress(progress, 0.5));
}

std::span<const Builder::EventFacts> Builder::facts() const
{
    return m_draft->facts;
}

Builder::Seen Builder::seen(Mark mark) const
{
    const auto& entry = (*m_draft)[mark];
    const auto& lane = m_draft->lane(entry.lane);
    return {entry.node,
            entry.kind,
            entry.location,
            entry.grain != 0 ? entry.stamp + lane.shift + lane.zone : entry.at,
            Duration(entry.grain),
            mark.value < m_draft->ranks.size() ? m_draft->ranks[mark.value] : 0,
            entry.text};
}

Mark Builder::lineBefore(NodeId id, std::uint32_t rank) const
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

std::pair<Mark, Mark> Builder::endsOf(NodeId id) const
{
    return {m_draft->lane(id).first, m_draft->lane(id).last};
}

const std::string& Builder::fileOf(LineLocation place) const
{
    static const std::string none;
    const auto& files = m_draft->archive->files;
    return place.input < files.size() ? files[place.input] : none;
}

bool Builder::hasTimes() const
{
    return m_draft->archive->hasTimes;
}

} // namespace lightcone::real::logs

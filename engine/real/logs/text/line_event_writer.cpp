#include "engine/real/logs/text/line_event_writer.h"

#include "engine/real/logs/input/json_line.h"
#include "engine/real/logs/run/scalar.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace lightcone::real::logs {
namespace {

constexpr std::uint32_t raftSlots = (1U << static_cast<unsigned>(MeaningSlot::SeenLeader))
    - (1U << static_cast<unsigned>(MeaningSlot::Role));

/// How long a killed node may still write. The tester of MIT's 6.824 lets a call to a dead server
/// wait for up to seven seconds.
constexpr Duration oldNodesWrite = std::chrono::seconds(10);
constexpr Duration longestStart = std::chrono::seconds(1);

std::optional<std::uint64_t> countIn(std::string_view text)
{
    std::uint64_t count = 0;
    const bool isHex = text.starts_with("0x");
    const auto read = std::from_chars(text.data() + (isHex ? 2 : 0), text.data() + text.size(),
                                      count, isHex ? 16 : 10);
    return !text.empty() && read.ec == std::errc{} && read.ptr == text.data() + text.size()
        ? std::optional(count)
        : std::nullopt;
}

/// Returns true if the line's first term has the key `term=` and stands before the role, as in
/// "[term=3] became follower". Such a term is the writer's own, and not that of a message.
bool hasTermPrefix(const ParsedLine& line)
{
    constexpr std::string_view key = "term=";
    const auto role = line[MeaningSlot::Role];
    const auto text = inLowerCase(line.searched);
    const auto at = text.find("term");
    return at != text.npos && text.compare(at, key.size(), key) == 0
        && (at == 0 || text[at - 1] == ' ' || text[at - 1] == '[' || text[at - 1] == '(')
        && line[MeaningSlot::Term].data() == line.searched.data() + at + key.size()
        && text.find(inLowerCase(role)) > at;
}

bool hasCauses(const Mapping& mapping)
{
    return std::ranges::any_of(mapping.rules, [](auto& rule) { return !rule.cause.empty(); });
}

} // namespace

std::string_view laneName(const Mapping& mapping, std::string_view written, std::string& room)
{
    if (written.empty()
        || !std::ranges::all_of(written, [](char each) { return each >= '0' && each <= '9'; })) {
        return written;
    }
    room = mapping.nodePrefix.empty() ? std::string_view("n") : mapping.nodePrefix;
    return room.append(written);
}

std::string_view writerOf(const ParsedLine& line)
{
    if (line.has(MeaningSlot::Node) || !line.has(MeaningSlot::From) || !line.has(MeaningSlot::To)) {
        return line[MeaningSlot::Node];
    }
    return line[line.has(MeaningSlot::Received) ? MeaningSlot::To : MeaningSlot::From];
}

LineEventWriter::LineEventWriter(const Mapping& mapping, const LineReader& reader, RunBuilder made)
    : builder(std::move(made))
    , m_mapping(&mapping)
    , m_logsReceipts(
          reader.canFill(MeaningSlot::Received)
          || (reader.canFill(MeaningSlot::From)
              && (reader.canFill(MeaningSlot::Node) || !reader.canFill(MeaningSlot::To))))
    , m_weighsEvidence(reader.canFill(MeaningSlot::SeenTerm))
    , m_checksTerms(
          m_weighsEvidence
          || (mapping.checksRaft && mapping.epoch.empty() && reader.canFill(MeaningSlot::Term)))
    , m_stops(!hasCauses(mapping))
{
    if (mapping.oneClock) {
        builder.setOneClock();
    }
    auto& options = builder.raftOptions();
    options.rules = !mapping.checksRaft ? RaftRuleSet::None
        : mapping.checksOnlyLeaders     ? RaftRuleSet::OneLeader
                                        : RaftRuleSet::All;
    options.hasClues = hasCauses(mapping);
    options.epoch = mapping.epoch.empty() ? options.epoch : mapping.epoch;
}

NodeId LineEventWriter::nodeOf(std::string_view written)
{
    return written.empty() ? NodeId() : builder.node(laneName(*m_mapping, written, m_buffer));
}

/// Like nodeOf(), but returns no node for words that mean "nobody", such as "-1" or "nil".
NodeId LineEventWriter::peerOf(std::string_view written)
{
    constexpr std::array<std::string_view, 7> nobody{"-1",    "none",   "null", "nil",
                                                     "<nil>", "nobody", "-"};
    return std::ranges::contains(nobody, inLowerCase(written)) ? NodeId() : nodeOf(written);
}

bool LineEventWriter::readClock(std::string_view written)
{
    std::string unescaped;
    if (written.find('"') == written.find("\\\"") + 1) { // the clock is JSON inside a string
        unescaped = written;
        std::erase(unescaped, '\\');
        written = unescaped;
    }
    m_ticks.clear();
    bool counts = true;
    const auto take = [&](std::string_view node, std::string_view value) {
        const auto count = countIn(value);
        counts = counts && count && !node.empty();
        if (counts && *count > 0) {
            m_ticks.push_back({nodeOf(node), *count});
        }
    };
    if (written.starts_with('[')) { // an array with the counters of nodes 0, 1, …
        written = written.substr(1, written.size() - 2);
        for (std::size_t node = 0; !written.empty(); ++node) {
            const auto value = written.substr(0, written.find_first_of(", "));
            take(std::to_string(node), value);
            written.remove_prefix(
                std::min(written.find_first_not_of(", ", value.size()), written.size()));
        }
        return counts;
    }
    return visitJsonObject(written, std::ref(take)) && counts;
}

ContentId LineEventWriter::contentOf(const ParsedLine& line)
{
    m_fields.clear();
    for (const auto& [name, value] : line.others) {
        if (name.starts_with(messageField) && name != "msg_logged" && name != messageField) {
            m_fields.push_back({name.substr(messageField.size()), scalarOfText(value)});
        }
    }
    return builder.content(line[MeaningSlot::Message], m_fields);
}

/// Adds the send and receipt that the line reports. If the line names both a sender and a receiver
/// other than its writer, the writer forwards the message.
EventRef LineEventWriter::addMessages(const ParsedLine& parsedLine, const EventLine& line)
{
    const auto peer = parsedLine[MeaningSlot::Peer];
    const bool sent = parsedLine.has(MeaningSlot::Sent);
    const bool received = parsedLine.has(MeaningSlot::Received);
    const auto to =
        peerOf(parsedLine.has(MeaningSlot::To) || !sent ? parsedLine[MeaningSlot::To] : peer);
    const auto from = peerOf(
        parsedLine.has(MeaningSlot::From) || !received ? parsedLine[MeaningSlot::From] : peer);
    const bool hasId = parsedLine.has(MeaningSlot::Id);
    const bool sends =
        sent || received ? sent && (to || hasId) : to && (to != line.node || from == line.node);
    const bool receives =
        sent || received ? received && (from || hasId) : from && from != line.node;
    if (!sends && !receives) {
        return {};
    }
    const auto key = std::string(parsedLine[MeaningSlot::Message])
                         .append("\n")
                         .append(parsedLine[MeaningSlot::Id]);
    MessageEnd message{.peer = from, .content = contentOf(parsedLine), .key = key, .lossy = !hasId};
    const auto receipt = receives ? builder.receive(line, message) : EventRef();
    message.peer = to;
    message.arrives = !m_logsReceipts;
    const auto send = sends ? builder.send(line, message) : EventRef();
    return receipt ? receipt : send;
}

void LineEventWriter::continueAfter(const LineEventWriter& before)
{
    m_hasCandidates = before.m_hasCandidates;
    m_evidence.followAnotherRun();
    m_unread.continueAfter(before.m_unread, before.m_evidence.leaders());
    m_firstBallot = m_nextBallot = before.m_firstBallot;
    m_oldWriters = before.m_oldWriters;
    m_oldWriters.insert(before.m_writers.begin(), before.m_writers.end());
    m_oldTerms = before.m_oldTerms; // A node can outlive the next test too, if that test is short.
    for (const auto& [node, term] : before.m_terms) {
        m_oldTerms[before.builder.nameOf(node)] = term.value;
    }
}

/// Decides whether the current node or an old node of the same name wrote the line. A tester may
/// start a new node while the old one still writes. After a restart, the old node has a lower term.
/// An old node from the previous run has its last term or a much higher one. An old node is
/// disconnected, so it can campaign, but cannot take another role or vote for another node.
LineEventWriter::Author LineEventWriter::authorOf(const ParsedLine& parsedLine,
                                                  const EventLine& line)
{
    const auto term = countIn(parsedLine[MeaningSlot::Term]);
    if (!term || m_mapping->end.empty() || parsedLine.isGuessed(MeaningSlot::Term)) {
        return Author::Node;
    }
    const auto time = line.stamp.value_or(Timestamp{}).time;
    m_firstTime = m_firstTime.value_or(time);
    auto& own = m_terms[line.node];
    if (*term == own.value && !own.doubted) {
        return Author::Node;
    }
    const auto start = m_restarts.find(line.node);
    const auto old = m_oldTerms.find(builder.nameOf(line.node));
    const bool restarted = start != m_restarts.end() && time - start->second < oldNodesWrite;
    const bool follows = old != m_oldTerms.end() && time - *m_firstTime < oldNodesWrite;
    const bool campaigns = parsedLine.has(MeaningSlot::Role)
        ? raftRoleIn(parsedLine[MeaningSlot::Role]) == RaftRole::Candidate
        : peerOf(parsedLine[MeaningSlot::Vote]) == line.node;
    const bool isPlain = !parsedLine.has(MeaningSlot::Role) && !parsedLine.has(MeaningSlot::Vote);
    if (*term < own.value && own.doubted) {
        own = {*term};
        return Author::NodeAfterOld;
    }
    if ((restarted && *term < own.value && (isPlain || campaigns))
        || (follows && isPlain && *term != own.value
            && (old->second == *term || *term > own.value + 1))) {
        return Author::Old;
    }
    const bool oldCould = restarted
        || (follows && (*term > old->second || (*term == old->second && *term > own.value + 1)));
    own = {*term, *term == own.value ? isPlain || campaigns : campaigns && oldCould};
    return own.doubted ? Author::Either : Author::Node;
}

/// Returns true if the line's term is too high for this run, so that a node of the previous test
/// must have written it. Each new cluster begins with the same term, and each campaign adds at most
/// one.
bool LineEventWriter::isAheadOfRun(const ParsedLine& line)
{
    const auto term =
        countIn(line[line.has(MeaningSlot::Term) ? MeaningSlot::Term : MeaningSlot::SeenTerm]);
    if (!term || m_mapping->end.empty()) {
        return false;
    }
    const auto role = line.has(MeaningSlot::Role)
        ? raftRoleIn(line[MeaningSlot::Role]).value_or(RaftRole::Unknown)
        : RaftRole::Unknown;
    const bool campaigns = role == RaftRole::Candidate;
    m_firstBallot = campaigns && !m_firstBallot ? term : m_firstBallot;
    if (!m_nextBallot) {
        return false;
    }
    // A line that shows a leader is always accepted. It also raises the limit, in case some
    // campaigns were not recognised.
    if (role == RaftRole::Leader || (campaigns && *term <= *m_nextBallot)) {
        m_nextBallot = std::max(*m_nextBallot, *term + 1);
    }
    return *term > *m_nextBallot + (campaigns ? 0 : 1);
}

/// Returns true if the line comes from a leader of an earlier test, whose role column still says
/// "leader". A real new leader has been a candidate first, provided that the log shows candidates
/// at all.
bool LineEventWriter::isOldLeader(const ParsedLine& line, NodeId node)
{
    const auto role = line.has(MeaningSlot::Role) && !m_mapping->end.empty()
        ? raftRoleIn(line[MeaningSlot::Role])
        : std::nullopt;
    if (!role) {
        return false;
    }
    auto& last = m_roles[node];
    if (role == RaftRole::Leader && line.isGuessed(MeaningSlot::Role) && m_hasCandidates
        && last != RaftRole::Candidate && last != RaftRole::Leader) {
        return true;
    }
    last = *role;
    m_hasCandidates = m_hasCandidates || role == RaftRole::Candidate;
    return false;
}

/// Returns true if the slot's number is at the very end of the input and seems to be cut off, such
/// as 1 instead of 12.
bool LineEventWriter::isTruncated(const ParsedLine& line, MeaningSlot slot)
{
    const auto value = line[slot];
    const auto count = countIn(value);
    if (!count) {
        return false;
    }
    auto& highest = m_highest.at(static_cast<std::size_t>(slot));
    const bool isLast = line.isTruncated
        && value.data() + value.size() == line.searched.data() + line.searched.size();
    const bool lacks = isLast && isTruncatedNumber(*count, highest);
    highest = std::max(highest, *count);
    hasCutLine = hasCutLine || lacks;
    return lacks;
}

/// Notes in the report that the mapping is inferred. As an example, cites the first line that the
/// mapping reads as a leader's.
void LineEventWriter::addInferenceRemark(const ParsedLine& parsedLine, const EventLine& line)
{
    auto& remarks = builder.report().remarks;
    if (!std::exchange(m_hasGuesses, true)) {
        remarks.emplace_back(
            "A part of the mapping is inferred from the lines, and gives at most 'suspect'.");
    }
    if (raftRoleIn(parsedLine[MeaningSlot::Role]) == RaftRole::Leader
        && parsedLine.has(MeaningSlot::Term) && !std::exchange(m_hasExample, true)) {
        remarks.push_back(fmt::format("By it, line {} says that {} leads in term {}.",
                                      line.location.line, builder.nameOf(line.node),
                                      parsedLine[MeaningSlot::Term]));
    }
}

void LineEventWriter::addRaft(const ParsedLine& line, EventRef eventRef, Author author)
{
    const auto whole = [&](MeaningSlot slot) {
        return isTruncated(line, slot) ? std::string_view() : line[slot];
    };
    const auto node = [&](MeaningSlot slot) {
        return whole(slot).empty() ? std::nullopt : std::optional(peerOf(whole(slot)));
    };
    RaftFacts facts;
    if (line.has(MeaningSlot::Role)) {
        facts.role = raftRoleIn(line[MeaningSlot::Role]);
    }
    if (line.has(MeaningSlot::Role) && !facts.role) {
        builder.setField(eventRef, "role", std::string_view(inLowerCase(line[MeaningSlot::Role])),
                         describe::Facet::Role);
        if ((line.filledSlots & raftSlots) == 1U << static_cast<unsigned>(MeaningSlot::Role)) {
            return;
        }
    }
    facts.term = countIn(whole(MeaningSlot::Term));
    facts.vote = node(MeaningSlot::Vote);
    facts.leader = node(MeaningSlot::Leader);
    facts.commit = countIn(whole(MeaningSlot::Commit));
    facts.lastIndex = countIn(whole(MeaningSlot::LastIndex));
    facts.lastTerm = countIn(whole(MeaningSlot::LastTerm));
    facts.candidateIndex = countIn(whole(MeaningSlot::CandidateIndex));
    facts.candidateTerm = countIn(whole(MeaningSlot::CandidateTerm));
    facts.refused = node(MeaningSlot::Refused).value_or(NodeId());
    facts.why = facts.refused ? line[MeaningSlot::Text].substr(0, 200) : "";
    facts.timedOut = line.has(MeaningSlot::TimedOut);
    facts.clue = line.clue;
    facts.peer = line.clue != ElectionClue::None ? peerOf(line[MeaningSlot::Peer]) : NodeId();
    facts.isGuess = line.isGuessed(MeaningSlot::Node) || line.isGuessed(MeaningSlot::Role);
    facts.termIsGuess = line.isGuessed(MeaningSlot::Term);
    facts.termIsKey = std::ranges::contains(m_mapping->fields, "term", &MeaningAssignment::meaning);
    // In a test's output, the nodes of an earlier test may still write.
    facts.termIsPrefix =
        facts.termIsGuess && facts.role && m_mapping->end.empty() && hasTermPrefix(line);
    if (author == Author::Either) {
        facts.vote.reset();
    } else if (author == Author::NodeAfterOld) {
        facts.seam = analysis::checkers::raft::Action::Overlap;
    }
    builder.addRaftFacts(eventRef, std::move(facts));
}

void LineEventWriter::addEvidence(const ParsedLine& line, EventRef eventRef, NodeId writer,
                                  Scope scope)
{
    if (scope == Scope::None || !m_checksTerms || isSystemdLine(line.line) || line.line.exitCode) {
        return;
    }
    const auto role =
        line.has(MeaningSlot::Role) ? raftRoleIn(line[MeaningSlot::Role]) : std::nullopt;
    const auto name = writer ? std::string_view(builder.nameOf(writer)) : "";
    m_unread.add(line, eventRef, name, role);
    if (m_weighsEvidence) {
        m_evidence.add(line, eventRef, name, role);
    }
}

RunBuilder LineEventWriter::finish() &&
{
    m_evidence.reportTo(builder);
    m_unread.reportTo(builder, m_evidence.leaders());
    m_stops.reportTo(builder);
    return std::move(builder);
}

/// Tracks a node's first startup, during which a program prints a banner and settings, and may
/// announce its start twice. Returns the event kind for a start in this line: Start, Restart, or
/// Note for a repeated announcement.
trace::Kind LineEventWriter::trackStart(const ParsedLine& parsedLine, const EventLine& line)
{
    using trace::Kind;
    auto& life = m_lives[line.node.value];
    const auto time = line.stamp ? std::optional(line.stamp->time) : std::nullopt;
    life.since = life.since ? life.since : time;
    const bool starts = parsedLine.has(MeaningSlot::Started);
    const bool isLater = (time && *time - life.since.value_or(*time) > longestStart)
        || (starts && life.start == line.text);
    const auto kind = isLater ? Kind::Restart : life.start ? Kind::Note : Kind::Start;
    if (starts && !life.start) {
        life.start = std::string(line.text);
    }
    life.isUp = isLater || parsedLine.has(MeaningSlot::Crashed) || parsedLine.has(MeaningSlot::To)
        || parsedLine.has(MeaningSlot::From) || parsedLine.has(MeaningSlot::Vote)
        || parsedLine.has(MeaningSlot::Commit) || countIn(parsedLine[MeaningSlot::Term]) > 0U
        || (parsedLine.has(MeaningSlot::Role)
            && raftRoleIn(parsedLine[MeaningSlot::Role]) != RaftRole::Follower);
    return kind;
}

EventRef LineEventWriter::add(const ParsedLine& line, std::uint32_t input, std::string_view writer,
                              Scope scope)
{
    const auto named = writerOf(line);
    const auto name = named.empty() ? writer : named;
    const auto winner =
        scope == Scope::Node ? m_reportedWins.otherWinner(line, name) : std::string();
    if (winner.empty()) {
        return addOwn(line, input, name, scope);
    }
    // The line reports another node's win. Record that node as the writer's leader, and mark the
    // term as a guess, because it may not be the writer's own term.
    const auto bit = [](MeaningSlot slot) { return 1U << static_cast<unsigned>(slot); };
    auto heard = line;
    heard.values[static_cast<std::size_t>(MeaningSlot::Leader)] = winner;
    heard.filledSlots = (heard.filledSlots & ~bit(MeaningSlot::Role)) | bit(MeaningSlot::Leader);
    heard.guessedSlots = (heard.guessedSlots | bit(MeaningSlot::Term)) & heard.filledSlots;
    return addOwn(heard, input, name, scope);
}

std::optional<Timestamp> LineEventWriter::stampOf(const ParsedLine& line)
{
    if (!line.has(MeaningSlot::Time)) {
        return isLifecycleLine(line.line) ? m_journalClock.stampOf(line.line) : line.line.stamp;
    }
    const auto stamp = parseTimestamp(line[MeaningSlot::Time], m_mapping->unit);
    if (stamp) {
        m_journalClock.calibrate(line.line, *stamp);
    }
    return stamp;
}

/// Adds the events of a line. A role in the line must be the role of the node `name` itself.
EventRef LineEventWriter::addOwn(const ParsedLine& parsedLine, std::uint32_t input,
                                 std::string_view name, Scope scope)
{
    using trace::Kind;
    const auto stamp = stampOf(parsedLine);
    if ((parsedLine.has(MeaningSlot::Time) && !stamp)
        || (parsedLine.has(MeaningSlot::Clock) && !readClock(parsedLine[MeaningSlot::Clock]))) {
        return {};
    }
    const bool isAhead = isAheadOfRun(parsedLine);
    const bool isOld = isAhead && m_oldWriters.contains(name);
    // Do not create a lane for a node that existed only in an earlier test.
    const EventLine line{isOld && !m_writers.contains(name) ? NodeId() : nodeOf(name),
                         {input, parsedLine.line.number},
                         stamp,
                         parsedLine.has(MeaningSlot::Text) ? parsedLine[MeaningSlot::Text]
                                                           : parsedLine.searched,
                         parsedLine[MeaningSlot::Topic]};
    hasLines = true;

    if (!line.node) {
        const auto mark = builder.addNote(line);
        addEvidence(parsedLine, mark, {}, isOld ? Scope::None : scope);
        return mark;
    }
    EventRef eventRef;
    if (line.node.value >= m_lives.size()) {
        m_lives.resize(line.node.value + 1);
    }
    auto& life = m_lives[line.node.value];
    const auto starts = life.isUp ? Kind::Restart : trackStart(parsedLine, line);
    if (parsedLine.has(MeaningSlot::Started) || parsedLine.has(MeaningSlot::Crashed)) {
        if (starts == Kind::Restart) {
            m_restarts[line.node] = stamp.value_or(Timestamp{}).time;
        }
        eventRef =
            builder.addEvent(line, parsedLine.has(MeaningSlot::Crashed) ? Kind::Crash : starts);
    } else if (parsedLine.has(MeaningSlot::Clock)) {
        eventRef = builder.addNote(line);
        builder.setVectorClock(eventRef, m_ticks);
    } else if (parsedLine.has(MeaningSlot::To) || parsedLine.has(MeaningSlot::From)
               || parsedLine.has(MeaningSlot::Sent) || parsedLine.has(MeaningSlot::Received)) {
        eventRef = addMessages(parsedLine, line);
    }
    eventRef = eventRef ? eventRef : builder.addNote(line);
    if (!life.hasLines) {
        life.hasLines = true;
        m_writers.emplace(name);
    }
    for (const auto& [field, value] : parsedLine.others) {
        if (!field.starts_with(messageField)) {
            builder.setField(eventRef, field, scalarOfText(value));
        }
    }
    if (parsedLine.guessedSlots != 0) {
        addInferenceRemark(parsedLine, line);
    }
    if (scope == Scope::Node) {
        m_stops.add(parsedLine, eventRef, line.node);
    }
    addEvidence(parsedLine, eventRef, scope == Scope::Node ? line.node : NodeId(), scope);
    if (scope == Scope::Node
        && ((parsedLine.filledSlots & raftSlots) != 0 || parsedLine.clue != ElectionClue::None)) {
        const bool isOldCampaign =
            isOld && raftRoleIn(parsedLine[MeaningSlot::Role]) == RaftRole::Candidate;
        if (const auto author = authorOf(parsedLine, line);
            author != Author::Old && !isOldLeader(parsedLine, line.node) && !isOldCampaign) {
            addRaft(parsedLine, eventRef, author);
        }
    }
    return eventRef;
}

} // namespace lightcone::real::logs

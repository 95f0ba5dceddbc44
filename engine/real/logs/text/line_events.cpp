#include "engine/real/logs/text/line_events.h"

#include "engine/real/logs/input/json_line.h"
#include "engine/real/logs/run/scalar.h"
#include "engine/real/logs/run/states.h"
#include "engine/real/logs/summary/plain_words.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace lightcone::real::logs {
namespace {

constexpr std::uint32_t raftSlots =
    (1U << static_cast<unsigned>(Slot::SeenLeader)) - (1U << static_cast<unsigned>(Slot::Role));

/// The tester of 6.824 lets a call to a dead server wait for up to seven seconds.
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

std::string_view writerOf(const Reading& reading)
{
    if (reading.has(Slot::Node) || !reading.has(Slot::From) || !reading.has(Slot::To)) {
        return reading[Slot::Node];
    }
    return reading[reading.has(Slot::Received) ? Slot::To : Slot::From];
}

LineEvents::LineEvents(const Mapping& mapping, const LineReader& reader, Builder made)
    : builder(std::move(made))
    , m_mapping(&mapping)
    , m_logsReceipts(
          reader.knows(Slot::Received)
          || (reader.knows(Slot::From) && (reader.knows(Slot::Node) || !reader.knows(Slot::To))))
    , m_weighsEvidence(reader.knows(Slot::SeenTerm))
    , m_checksTerms(m_weighsEvidence
                    || (mapping.checksRaft && mapping.epoch.empty() && reader.knows(Slot::Term)))
{
    if (mapping.oneClock) {
        builder.setOneClock();
    }
    auto& options = builder.raftOptions();
    options.rules = !mapping.checksRaft ? Rules::None
        : mapping.checksOnlyLeaders ? Rules::OneLeader
                                    : Rules::All;
    options.hasClues =
        std::ranges::any_of(mapping.rules, [](auto& rule) { return !rule.cause.empty(); });
    options.epoch = mapping.epoch.empty() ? options.epoch : mapping.epoch;
}

NodeId LineEvents::nodeOf(std::string_view written)
{
    return written.empty() ? NodeId() : builder.node(laneName(*m_mapping, written, m_buffer));
}

/// Programs have many words for nobody.
NodeId LineEvents::peerOf(std::string_view written)
{
    constexpr std::array<std::string_view, 7> nobody{"-1",    "none",   "null", "nil",
                                                     "<nil>", "nobody", "-"};
    return std::ranges::count(nobody, inLowerCase(written)) > 0 ? NodeId() : nodeOf(written);
}

bool LineEvents::readClock(std::string_view written)
{
    std::string unescaped;
    if (written.find('"') == written.find("\\\"") + 1) { // it is JSON within a string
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
    if (written.starts_with('[')) { // the counts of the nodes 0, 1, …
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

Content LineEvents::contentOf(const Reading& reading)
{
    m_fields.clear();
    for (const auto& [name, value] : reading.others) {
        if (name.starts_with(messageField) && name != "msg_logged" && name != messageField) {
            m_fields.push_back({name.substr(messageField.size()), scalarOfText(value)});
        }
    }
    return builder.content(reading[Slot::Message], m_fields);
}

/// A line that names a sender and a receiver, neither of which is its node, passes a message on.
Mark LineEvents::addMessages(const Reading& reading, const Line& line)
{
    const auto peer = reading[Slot::Peer];
    const bool sent = reading.has(Slot::Sent);
    const bool received = reading.has(Slot::Received);
    const auto to = peerOf(reading.has(Slot::To) || !sent ? reading[Slot::To] : peer);
    const auto from = peerOf(reading.has(Slot::From) || !received ? reading[Slot::From] : peer);
    const bool hasId = reading.has(Slot::Id);
    const bool sends =
        sent || received ? sent && (to || hasId) : to && (to != line.node || from == line.node);
    const bool receives =
        sent || received ? received && (from || hasId) : from && from != line.node;
    if (!sends && !receives) {
        return {};
    }
    const auto key = std::string(reading[Slot::Message]).append("\n").append(reading[Slot::Id]);
    Message message{.peer = from, .content = contentOf(reading), .key = key, .lossy = !hasId};
    const auto receipt = receives ? builder.receive(line, message) : Mark();
    message.peer = to;
    message.arrives = !m_logsReceipts;
    const auto send = sends ? builder.send(line, message) : Mark();
    return receipt ? receipt : send;
}

void LineEvents::follow(const LineEvents& before)
{
    m_hasCandidates = before.m_hasCandidates;
    m_evidence.followAnotherRun();
    m_unread.follow(before.m_unread, before.m_evidence.leaders());
    m_firstBallot = m_nextBallot = before.m_firstBallot;
    m_oldWriters = before.m_oldWriters;
    m_oldWriters.insert(before.m_writers.begin(), before.m_writers.end());
    m_oldTerms = before.m_oldTerms; // Nodes can outlast a short test.
    for (const auto& [node, term] : before.m_terms) {
        m_oldTerms[before.builder.nameOf(node)] = term.value;
    }
}

/// A tester starts a new node while the old one of that name still writes. After a restart the old
/// one has a lower term; from the run before, its last one or a far higher one. It is cut off, so
/// it can campaign, but take no other role and give no vote to another.
LineEvents::Author LineEvents::authorOf(const Reading& reading, const Line& line)
{
    const auto term = countIn(reading[Slot::Term]);
    if (!term || m_mapping->end.empty() || reading.isGuessed(Slot::Term)) {
        return Author::Node;
    }
    const auto time = line.stamp.value_or(Stamp{}).time;
    m_firstTime = m_firstTime.value_or(time);
    auto& own = m_terms[line.node];
    if (*term == own.value && !own.doubted) {
        return Author::Node;
    }
    const auto start = m_restarts.find(line.node);
    const auto old = m_oldTerms.find(builder.nameOf(line.node));
    const bool restarted = start != m_restarts.end() && time - start->second < oldNodesWrite;
    const bool follows = old != m_oldTerms.end() && time - *m_firstTime < oldNodesWrite;
    const bool campaigns = reading.has(Slot::Role)
        ? raftRoleIn(reading[Slot::Role]) == RaftRole::Candidate
        : peerOf(reading[Slot::Vote]) == line.node;
    const bool isPlain = !reading.has(Slot::Role) && !reading.has(Slot::Vote);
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

/// A new cluster begins with the term that the first one began with, and each campaign adds at most
/// one. A higher term is that of a node of the test before.
bool LineEvents::isAheadOfRun(const Reading& reading)
{
    const auto term = countIn(reading[reading.has(Slot::Term) ? Slot::Term : Slot::SeenTerm]);
    if (!term || m_mapping->end.empty()) {
        return false;
    }
    const auto role = reading.has(Slot::Role)
        ? raftRoleIn(reading[Slot::Role]).value_or(RaftRole::Unknown)
        : RaftRole::Unknown;
    const bool campaigns = role == RaftRole::Candidate;
    m_firstBallot = campaigns && !m_firstBallot ? term : m_firstBallot;
    if (!m_nextBallot) {
        return false;
    }
    // No line that shows a leader is left out. It also makes up for campaigns that were not read.
    if (role == RaftRole::Leader || (campaigns && *term <= *m_nextBallot)) {
        m_nextBallot = std::max(*m_nextBallot, *term + 1);
    }
    return *term > *m_nextBallot + (campaigns ? 0 : 1);
}

/// A leader of an earlier test goes on writing its role into an inferred column. A new one has been
/// a candidate, if the log shows candidates at all.
bool LineEvents::isOldLeader(const Reading& reading, NodeId node)
{
    const auto role = reading.has(Slot::Role) && !m_mapping->end.empty()
        ? raftRoleIn(reading[Slot::Role])
        : std::nullopt;
    if (!role) {
        return false;
    }
    auto& last = m_roles[node];
    if (role == RaftRole::Leader && reading.isGuessed(Slot::Role) && m_hasCandidates
        && last != RaftRole::Candidate && last != RaftRole::Leader) {
        return true;
    }
    last = *role;
    m_hasCandidates = m_hasCandidates || role == RaftRole::Candidate;
    return false;
}

/// A count at the very end of the input may be the beginning of another: 1 of 12.
bool LineEvents::isCut(const Reading& reading, Slot slot)
{
    const auto value = reading[slot];
    const auto count = countIn(value);
    if (!count) {
        return false;
    }
    auto& highest = m_highest.at(static_cast<std::size_t>(slot));
    const bool isLast = reading.cut
        && value.data() + value.size() == reading.searched.data() + reading.searched.size();
    const bool lacks = isLast && lacksDigits(*count, highest);
    highest = std::max(highest, *count);
    hasCutLine = hasCutLine || lacks;
    return lacks;
}

/// The report shows an inferred mapping by the first line that it reads as a leader's.
void LineEvents::showGuess(const Reading& reading, const Line& line)
{
    auto& remarks = builder.report().remarks;
    if (!std::exchange(m_hasGuesses, true)) {
        remarks.emplace_back(
            "A part of the mapping is inferred from the lines, and gives at most 'suspect'.");
    }
    if (raftRoleIn(reading[Slot::Role]) == RaftRole::Leader && reading.has(Slot::Term)
        && !std::exchange(m_hasExample, true)) {
        remarks.push_back(fmt::format("By it, line {} says that {} leads in term {}.",
                                      line.location.line, builder.nameOf(line.node),
                                      reading[Slot::Term]));
    }
}

void LineEvents::addRaft(const Reading& reading, Mark mark, Author author)
{
    const auto whole = [&](Slot slot) {
        return isCut(reading, slot) ? std::string_view() : reading[slot];
    };
    const auto node = [&](Slot slot) {
        return whole(slot).empty() ? std::nullopt : std::optional(peerOf(whole(slot)));
    };
    RaftFacts facts;
    if (reading.has(Slot::Role)) {
        facts.role = raftRoleIn(reading[Slot::Role]);
    }
    if (reading.has(Slot::Role) && !facts.role) {
        builder.set(mark, "role", std::string_view(inLowerCase(reading[Slot::Role])),
                    describe::Facet::Role);
        if ((reading.filledSlots & raftSlots) == 1U << static_cast<unsigned>(Slot::Role)) {
            return;
        }
    }
    facts.term = countIn(whole(Slot::Term));
    facts.vote = node(Slot::Vote);
    facts.leader = node(Slot::Leader);
    facts.commit = countIn(whole(Slot::Commit));
    facts.lastIndex = countIn(whole(Slot::LastIndex));
    facts.lastTerm = countIn(whole(Slot::LastTerm));
    facts.candidateIndex = countIn(whole(Slot::CandidateIndex));
    facts.candidateTerm = countIn(whole(Slot::CandidateTerm));
    facts.refused = node(Slot::Refused).value_or(NodeId());
    facts.why = facts.refused ? reading[Slot::Text].substr(0, 200) : "";
    facts.timedOut = reading.has(Slot::TimedOut);
    facts.clue = reading.clue;
    facts.peer = reading.clue != Clue::None ? peerOf(reading[Slot::Peer]) : NodeId();
    facts.isGuess = reading.isGuessed(Slot::Node) || reading.isGuessed(Slot::Role);
    facts.termIsGuess = reading.isGuessed(Slot::Term);
    if (author == Author::Either) {
        facts.vote.reset();
    } else if (author == Author::NodeAfterOld) {
        facts.seam = analysis::checkers::raft::Action::Overlap;
    }
    builder.raft(mark, std::move(facts));
}

void LineEvents::addEvidence(const Reading& reading, Mark mark, NodeId writer, Scope scope)
{
    if (scope == Scope::None || !m_checksTerms) {
        return;
    }
    const auto role = reading.has(Slot::Role) ? raftRoleIn(reading[Slot::Role]) : std::nullopt;
    const auto name = writer ? std::string_view(builder.nameOf(writer)) : "";
    m_unread.add(reading, mark, name, role);
    if (m_weighsEvidence) {
        m_evidence.add(reading, mark, name, role);
    }
}

void LineEvents::followLead(const Reading& reading, Mark mark, NodeId node)
{
    auto& life = m_lives[node.value];
    if (reading.has(Slot::Role)) {
        life.leads = raftRoleIn(reading[Slot::Role]) == RaftRole::Leader;
        life.lastLines = {};
    }
    life.leads = life.leads && !reading.has(Slot::Started) && !reading.has(Slot::Crashed);
    life.lastLines = {life.lastLines[1], life.lastLines[2], mark};
}

/// A leader whose log ends with the usual words for a shutdown leads no longer.
void LineEvents::addShutdowns()
{
    const auto stops = [this](Mark mark) { return mark && mentionsShutdown(builder.seen(mark).text); };
    for (const auto& life : m_lives) {
        const auto lines = std::span(life.lastLines).first(life.leads ? life.lastLines.size() : 0);
        if (const auto line = std::ranges::find_if(lines, stops); line != lines.end()) {
            builder.raft(*line, {.clue = Clue::Shutdown});
            builder.set(*line, "role", raftRoleNames[static_cast<std::size_t>(RaftRole::Unknown)],
                        describe::Facet::Role);
        }
    }
}

Builder LineEvents::finish() &&
{
    if (!builder.hasClues()) {
        addShutdowns();
    }
    m_evidence.tell(builder);
    m_unread.tell(builder, m_evidence.leaders());
    return std::move(builder);
}

/// A program prints a banner and its settings, and may say twice that it starts. Returns what a
/// start in this line would be.
trace::Kind LineEvents::followStart(const Reading& reading, const Line& line)
{
    using trace::Kind;
    auto& life = m_lives[line.node.value];
    const auto time = line.stamp ? std::optional(line.stamp->time) : std::nullopt;
    life.since = life.since ? life.since : time;
    const bool starts = reading.has(Slot::Started);
    const bool isLater = (time && *time - life.since.value_or(*time) > longestStart)
        || (starts && life.start == line.text);
    const auto kind = isLater ? Kind::Restart : life.start ? Kind::Note : Kind::Start;
    if (starts && !life.start) {
        life.start = std::string(line.text);
    }
    life.isUp = isLater || reading.has(Slot::Crashed) || reading.has(Slot::To)
        || reading.has(Slot::From) || reading.has(Slot::Vote) || reading.has(Slot::Commit)
        || countIn(reading[Slot::Term]) > 0U
        || (reading.has(Slot::Role) && raftRoleIn(reading[Slot::Role]) != RaftRole::Follower);
    return kind;
}

Mark LineEvents::add(const Reading& reading, std::uint32_t input, std::string_view writer,
                     Scope scope)
{
    const auto named = writerOf(reading);
    const auto name = named.empty() ? writer : named;
    const auto winner = scope == Scope::Node ? m_hearsay.otherWinner(reading, name) : std::string();
    if (winner.empty()) {
        return addOwn(reading, input, name, scope);
    }
    // The writer knows a leader, and the term need not be its own.
    const auto bit = [](Slot slot) { return 1U << static_cast<unsigned>(slot); };
    auto heard = reading;
    heard.values[static_cast<std::size_t>(Slot::Leader)] = winner;
    heard.filledSlots = (heard.filledSlots & ~bit(Slot::Role)) | bit(Slot::Leader);
    heard.guessed = (heard.guessed | bit(Slot::Term)) & heard.filledSlots;
    return addOwn(heard, input, name, scope);
}

/// Any role in the reading is that of the node with this name.
Mark LineEvents::addOwn(const Reading& reading, std::uint32_t input, std::string_view name,
                        Scope scope)
{
    using trace::Kind;
    const auto stamp = reading.has(Slot::Time) ? readStamp(reading[Slot::Time], m_mapping->unit)
                                               : reading.line.stamp;
    if ((reading.has(Slot::Time) && !stamp)
        || (reading.has(Slot::Clock) && !readClock(reading[Slot::Clock]))) {
        return {};
    }
    const bool isAhead = isAheadOfRun(reading);
    const bool isOld = isAhead && m_oldWriters.contains(name);
    // A node that only the test before has had gets no lane.
    const Line line{isOld && !m_writers.contains(name) ? NodeId() : nodeOf(name),
                    {input, reading.line.number},
                    stamp,
                    reading.has(Slot::Text) ? reading[Slot::Text] : reading.searched,
                    reading[Slot::Topic]};
    hasLines = true;

    if (!line.node) {
        const auto mark = builder.note(line);
        addEvidence(reading, mark, {}, isOld ? Scope::None : scope);
        return mark;
    }
    Mark mark;
    if (line.node.value >= m_lives.size()) {
        m_lives.resize(line.node.value + 1);
    }
    auto& life = m_lives[line.node.value];
    const auto starts = life.isUp ? Kind::Restart : followStart(reading, line);
    if (reading.has(Slot::Started) || reading.has(Slot::Crashed)) {
        if (starts == Kind::Restart) {
            m_restarts[line.node] = stamp.value_or(Stamp{}).time;
        }
        mark = builder.event(line, reading.has(Slot::Crashed) ? Kind::Crash : starts);
    } else if (reading.has(Slot::Clock)) {
        mark = builder.note(line);
        builder.clock(mark, m_ticks);
    } else if (reading.has(Slot::To) || reading.has(Slot::From) || reading.has(Slot::Sent)
               || reading.has(Slot::Received)) {
        mark = addMessages(reading, line);
    }
    mark = mark ? mark : builder.note(line);
    if (!life.hasLines) {
        life.hasLines = true;
        m_writers.emplace(name);
    }
    for (const auto& [field, value] : reading.others) {
        if (!field.starts_with(messageField)) {
            builder.set(mark, field, scalarOfText(value));
        }
    }
    if (reading.guessed != 0) {
        showGuess(reading, line);
    }
    if (scope == Scope::Node) {
        followLead(reading, mark, line.node);
    }
    addEvidence(reading, mark, scope == Scope::Node ? line.node : NodeId(), scope);
    if (scope == Scope::Node && ((reading.filledSlots & raftSlots) != 0 || reading.clue != Clue::None)) {
        const bool isOldCampaign = isOld && raftRoleIn(reading[Slot::Role]) == RaftRole::Candidate;
        if (const auto author = authorOf(reading, line);
            author != Author::Old && !isOldLeader(reading, line.node) && !isOldCampaign) {
            addRaft(reading, mark, author);
        }
    }
    return mark;
}

} // namespace lightcone::real::logs

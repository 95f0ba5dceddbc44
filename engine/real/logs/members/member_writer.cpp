#include "engine/real/logs/members/member_writer.h"

#include <algorithm>
#include <fmt/format.h>
#include <set>

namespace lightcone::real::logs {

namespace {

using Arrow = RaftLineMeaning::MessageEvent;

/// Consecutive lines of one member in a file, with no unrecognised text between them.
struct MemberExcerpt
{
    std::vector<MemberLine*> lines{};
    std::optional<Timestamp> first{};
    std::optional<Timestamp> last{};
    std::size_t number = 0;
};

/// Returns true if the time goes back by more than a second. Smaller steps are normal, because
/// threads write their lines slightly out of order.
bool stepsBack(const Timestamp& before, const Timestamp& after)
{
    return before.since == after.since
        && before.time - after.time > after.resolution + std::chrono::seconds(1);
}

/// Reverses an excerpt that has the newest line first, as `journalctl -r` prints it. Returns true
/// if it did so.
bool turnIfReversed(std::vector<MemberLine*>& lines)
{
    std::size_t rises = 0;
    std::size_t falls = 0;
    for (std::size_t i = 1; i < lines.size(); ++i) {
        const auto& before = lines[i - 1]->stamp;
        const auto& after = lines[i]->stamp;
        if (before && after && before->resolution == after->resolution) {
            rises += after->time > before->time ? 1U : 0U;
            falls += after->time < before->time ? 1U : 0U;
        }
    }
    const bool reversed = falls > 1 + 4 * rises;
    if (reversed) {
        std::ranges::reverse(lines);
    }
    return reversed;
}

/// Marks the last line of each shutdown. A process keeps logging after it has announced its
/// shutdown.
void markStops(const std::vector<MemberLine*>& lines)
{
    constexpr auto longestStop = std::chrono::seconds(30);
    for (std::size_t i = 0; i < lines.size(); ++i) {
        const auto& first = *lines[i];
        if (first.clue() != ElectionClue::Shutdown
            && (first.clue() != ElectionClue::Removed || first.meaning->facts.peer)) {
            continue;
        }
        auto* last = lines[i];
        for (; i + 1 < lines.size() && !lines[i + 1]->starts; ++i) {
            const auto& stamp = lines[i + 1]->stamp;
            if (stamp && first.stamp && stamp->time - first.stamp->time > longestStop) {
                break;
            }
            last = lines[i + 1]->isForeign ? last : lines[i + 1];
        }
        last->stops = true;
    }
}

std::string keyOfVote(char what, bool preVote, std::uint64_t key)
{
    return fmt::format("{}{}{}", what, preVote ? "p" : "", key);
}

} // namespace

MemberWriter::MemberWriter(const MemberLogImporter& log, RunBuilder& builder,
                           std::optional<std::size_t> run)
    : m_log(log)
    , m_builder(builder)
    , m_run(run)
{
    describeRaftMessages(builder.card());
}

void MemberWriter::addRemainingLines()
{
    for (const auto& line : m_log.m_unread) {
        m_builder.addUnparsed(line.location, line.text);
    }
    auto& remarks = m_builder.report().remarks;
    remarks.insert(remarks.end(), m_log.m_remarks.begin(), m_log.m_remarks.end());
}

void MemberWriter::shiftZones(const LinesOfMembers& members)
{
    for (const auto& [member, shift] : zoneShiftsOf(members)) {
        if (shift == Duration::zero()) {
            continue;
        }
        for (auto* line : members.at(member)) {
            if (line->stamp) {
                line->stamp->time += shift;
            }
        }
        m_builder.setZoneShift(laneOf(member), shift);
        m_builder.report().remarks.push_back(
            fmt::format("By its votes, the log of {} is of another time zone.",
                        m_builder.nameOf(laneOf(member))));
    }
}

void MemberWriter::addMembers(LinesOfMembers& members)
{
    for (const auto& member : m_log.m_members) {
        m_names[member.name] += !member.sameAs && member.run == m_run.value_or(0) ? 1 : 0;
    }
    shiftZones(members);
    for (auto& member : members) {
        sortExcerpts(member.second);
        markStops(member.second);
        collectVoteRequests(member.second);
    }
    // Add the members in the order of their file names. This order breaks ties between equal
    // timestamps, so it must not depend on the order of the inputs.
    std::set<std::pair<std::string_view, NodeId>> byFile;
    for (const auto& [member, lines] : members) {
        byFile.emplace(m_builder.fileOf(lines.front()->location), member);
    }
    for (const auto& each : byFile) {
        MemberProgress turn;
        for (const auto* line : members.at(each.second)) {
            if (m_builder.failed()) {
                return;
            }
            addLine(*line, turn);
        }
    }
}

NodeId MemberWriter::laneOf(NodeId member)
{
    member = m_log.resolved(member);
    if (!member) {
        return {};
    }
    auto& lane = m_lanes[member];
    if (!lane) {
        const auto& known = m_log.m_members[member.value - 1];
        lane = m_builder.node(known.id);
        if (!known.name.empty() && !known.hasSeveralNames && m_names[known.name] == 1 && lane) {
            m_builder.rename(lane, known.name);
        }
    }
    return lane;
}

/// Sorts a member's excerpts by time for display. Also marks the seams between excerpts, so that
/// the checks of Raft's rules do not rely on this order.
void MemberWriter::sortExcerpts(std::vector<MemberLine*>& lines)
{
    std::vector<MemberExcerpt> excerpts;
    for (auto* line : lines) {
        if (excerpts.empty() || excerpts.back().lines.back()->block != line->block) {
            excerpts.push_back({.number = excerpts.size()});
        }
        excerpts.back().lines.push_back(line);
    }
    bool reversed = false;
    for (auto& excerpt : excerpts) {
        reversed = turnIfReversed(excerpt.lines) || reversed;
        for (auto* line : excerpt.lines) {
            if (line->stamp && excerpt.last && stepsBack(*excerpt.last, *line->stamp)) {
                line->seam = analysis::checkers::raft::Action::Gap;
            }
            excerpt.first = excerpt.first ? excerpt.first : line->stamp;
            excerpt.last = line->stamp ? line->stamp : excerpt.last;
        }
    }
    if (reversed) {
        m_builder.report().remarks.push_back(
            fmt::format("The lines of {} stand newest first, and were read from the end.",
                        m_builder.nameOf(laneOf(lines.front()->node))));
    }
    auto time = Duration::min();
    std::vector<std::pair<Duration, std::size_t>> byTime;
    for (const auto& excerpt : excerpts) {
        // The order of a file stands unless the timestamps contradict it. For example, "10:00:00"
        // may follow "10:00:00.400".
        const bool mayFollow = excerpt.number > 0 && excerpt.first
            && excerpts[excerpt.number - 1].lines.front()->location.input
                == excerpt.lines.front()->location.input
            && excerpt.first->time + excerpt.first->resolution > time;
        if (excerpt.first) {
            time = mayFollow ? std::max(time, excerpt.first->time) : excerpt.first->time;
        }
        byTime.emplace_back(time, excerpt.number);
    }
    std::ranges::sort(byTime);
    lines.clear();
    const MemberExcerpt* before = nullptr;
    for (const auto& each : byTime) {
        const auto& excerpt = excerpts[each.second];
        if (before != nullptr) {
            const bool follows = before->number < excerpt.number && before->last && excerpt.first
                && before->last->time < excerpt.first->time;
            excerpt.lines.front()->seam = follows ? analysis::checkers::raft::Action::Gap
                                                  : analysis::checkers::raft::Action::Overlap;
        }
        lines.insert(lines.end(), excerpt.lines.begin(), excerpt.lines.end());
        before = &excerpt;
    }
}

/// Collects a candidate's vote requests, and notes which of them got a response. A request's key is
/// its term. Pre-votes repeat the same term, so their key is a sequence number.
void MemberWriter::collectVoteRequests(const std::vector<MemberLine*>& lines)
{
    auto time = Duration::min();
    for (const auto* line : lines) {
        time = std::max(time, line->stamp ? line->stamp->time : time);
        if (line->meaning == nullptr) {
            continue;
        }
        const auto& facts = line->meaning->facts;
        const VoteKey pair{line->node, m_log.resolved(facts.peer), facts.preVote};
        if (line->meaning->arrow == Arrow::SendsVoteRequest) {
            auto& asks = m_voteRequests[pair];
            const auto ballot = facts.ballot.value_or(0);
            asks.push_back({time, ballot, facts.preVote ? asks.size() + 1 : ballot});
        } else if (line->meaning->arrow == Arrow::ReceivesVote) {
            m_answered.emplace(
                pair, facts.preVote ? m_voteRequests[pair].size() : facts.ballot.value_or(0));
        }
    }
}

/// Returns the candidate's last vote request before `line`, for a voter's line that lacks the
/// request's term. Returns null if that request is already paired or has an outdated term.
MemberWriter::SentVoteRequest* MemberWriter::voteRequestBefore(const VoteKey& pair,
                                                               const MemberLine& line)
{
    if (!line.stamp) {
        return nullptr;
    }
    auto& asks = m_voteRequests[pair];
    const auto after = std::ranges::upper_bound(
        asks, line.stamp->time + line.stamp->resolution - Duration(1), {}, &SentVoteRequest::time);
    if (after == asks.begin()) {
        return nullptr;
    }
    auto& ask = *std::prev(after);
    const auto& own = line.meaning->facts.term;
    return ask.received || (own && ask.ballot < *own) ? nullptr : &ask;
}

ContentId MemberWriter::requestOf(const RaftFacts& facts, std::optional<std::uint64_t> index,
                                  std::optional<std::uint64_t> term)
{
    std::vector<Field> fields;
    if (facts.ballot) {
        fields.push_back({"term", *facts.ballot});
    }
    if (index && term) {
        fields.push_back({"lastLogIndex", *index});
        fields.push_back({"lastLogTerm", *term});
    }
    return m_builder.content(facts.preVote ? "RequestPreVote" : "RequestVote", fields);
}

ContentId MemberWriter::voteResponseOf(const RaftFacts& facts, bool granted)
{
    const auto* name = facts.preVote ? "PreVote" : "Vote";
    return facts.ballot ? m_builder.content(name, {{"term", *facts.ballot}, {"granted", granted}})
                        : m_builder.content(name, {{"granted", granted}});
}

/// Adds the receipt of a vote request, unless it was already added. A voter may log one request
/// twice: when it raises its term, and when it responds.
EventRef MemberWriter::addVoteRequest(const MemberLine& given, const EventLine& line,
                                      RaftFacts& facts, MemberProgress& turn)
{
    const VoteKey pair{m_log.resolved(given.meaning->facts.peer), given.node, facts.preVote};
    if (turn.request && turn.requester == pair && facts.ballot == turn.requestKey) {
        return {};
    }
    const bool guessed = facts.preVote || !facts.ballot;
    turn.requester = pair;
    turn.requestKey = guessed ? ~std::uint64_t{0} : *facts.ballot;
    if (auto* ask = guessed ? voteRequestBefore(pair, given) : nullptr) {
        ask->received = true;
        facts.ballot = ask->ballot;
        turn.requestKey = ask->key;
    }
    const auto content = requestOf(facts, facts.candidateIndex, facts.candidateTerm);
    turn.request = m_builder.receive(
        line, {facts.peer, content, keyOfVote('q', facts.preVote, turn.requestKey), guessed});
    return turn.request;
}

/// Adds the sends and receipts that the line reports. Returns the first added event, if any.
EventRef MemberWriter::addMessages(const MemberLine& given, const EventLine& line, RaftFacts& facts,
                                   MemberProgress& turn)
{
    const auto& sentence = *given.meaning;
    if (!facts.peer || facts.peer == line.node || sentence.arrow == Arrow::None) {
        return {};
    }
    const VoteKey pair{given.node, m_log.resolved(sentence.facts.peer), facts.preVote};
    if (sentence.arrow == Arrow::SendsVoteRequest) {
        const auto key = facts.preVote ? ++turn.asks[pair] : facts.ballot.value_or(0);
        return m_builder.send(line,
                              {facts.peer, requestOf(facts, facts.lastIndex, facts.lastTerm),
                               keyOfVote('q', facts.preVote, key), false,
                               m_answered.contains({pair, key})});
    }
    if (sentence.arrow == Arrow::ReceivesVote) {
        const auto key = facts.preVote ? turn.asks[pair] : facts.ballot.value_or(0);
        return m_builder.receive(
            line,
            {facts.peer,
             voteResponseOf(facts, facts.action == analysis::checkers::raft::Action::ReceiveGrant),
             keyOfVote('a', facts.preVote, key)});
    }
    const bool asked = sentence.arrow == Arrow::ReceivesVoteRequest;
    auto first = asked
        ? addVoteRequest(given, line, facts, turn)
        : m_builder.receive(
              line,
              {facts.peer,
               m_builder.content(sentence.message, {{"term", facts.ballot.value_or(0)}})});
    if (sentence.ignored || facts.action == analysis::checkers::raft::Action::Refuse) {
        using enum node::Reason::Kind;
        m_builder.setReason(asked ? turn.request : first,
                            {sentence.ignored ? Ignores : Refuses, facts.why});
    }
    if (asked && sentence.grantsVote) {
        const auto sent = m_builder.send(line,
                                         {facts.peer, voteResponseOf(facts, *sentence.grantsVote),
                                          keyOfVote('a', facts.preVote, turn.requestKey)});
        if (!first) {
            m_builder.addCause(turn.request, first = sent);
        }
    }
    if (asked && facts.action != analysis::checkers::raft::Action::None) {
        turn.request = {};
    }
    return first;
}

/// Adds a Start, Restart or Crash event if the line shows one. Returns that event, if any.
EventRef MemberWriter::addLifeEvent(const MemberLine& given, const EventLine& line,
                                    RaftFacts& facts, MemberProgress& turn)
{
    using trace::Kind;
    const auto time = given.stamp.value_or(Timestamp{}).time;
    // The startup lines may be missing, so activity after a stop also counts as a restart. Ignore
    // the first second, in which other threads of the stopped process may still write.
    const bool isBack = turn.down && given.stamp && time - *turn.down > std::chrono::seconds(1)
        && (facts.role || facts.term
            || (!m_run && !given.isForeign && facts.clue == ElectionClue::None));
    if (given.starts || isBack) {
        turn.request = {};
        facts.restarted = true;
        return std::exchange(turn.down, std::nullopt) || m_run
            ? m_builder.addEvent(line, turn.begun ? Kind::Restart : Kind::Start)
            : EventRef();
    }
    const bool dies = facts.clue == ElectionClue::Fatal;
    if (turn.down || !(dies || (given.stops && m_run && !facts.role))) {
        return {};
    }
    turn.down = given.stamp ? time : turn.newest;
    return m_builder.addEvent(
        line, Kind::Crash, {},
        static_cast<std::uint8_t>(dies ? trace::CrashReason::Hand : trace::CrashReason::Stopped));
}

void MemberWriter::addLine(const MemberLine& given, MemberProgress& turn)
{
    const EventLine line{laneOf(given.node), given.location, given.stamp, given.text, given.topic};
    auto facts = given.meaning != nullptr ? given.meaning->facts : RaftFacts();
    for (auto* node : {&facts.vote, &facts.leader}) {
        *node = *node ? std::optional(laneOf(**node)) : std::nullopt;
    }
    facts.peer = laneOf(facts.peer);
    facts.lostLeader = laneOf(facts.lostLeader);
    facts.seam = given.seam;
    auto mark = addLifeEvent(given, line, facts, turn);
    if (!mark && given.meaning != nullptr) {
        mark = addMessages(given, line, facts, turn);
    }
    // The library logs its configuration before its start line. Such a line must not make the first
    // start count as a restart.
    turn.begun = turn.begun || given.starts || facts.term || facts.role || facts.leader
        || facts.clue != ElectionClue::None
        || facts.action != analysis::checkers::raft::Action::None;
    turn.newest = given.stamp ? given.stamp->time : turn.newest;
    mark = mark ? mark : m_builder.addNote(line);
    if (!given.stackTrace.empty()) {
        m_builder.appendText(mark, given.stackTrace);
    }
    if (given.meaning != nullptr || facts.restarted
        || given.seam != analysis::checkers::raft::Action::None) {
        m_builder.addRaftFacts(mark, std::move(facts));
    }
    m_builder.countParsed(given.lines);
}

} // namespace lightcone::real::logs

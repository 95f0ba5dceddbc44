#include "engine/real/logs/etcd/etcd_sentences.h"

#include "engine/real/logs/members/format_scanner.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::real::logs {

namespace {

using analysis::checkers::raft::Action;

/// Returns true for vote messages such as "MsgVote" and "MsgPreVoteResp". Old versions write
/// "vote".
bool isEtcdVote(std::string_view type)
{
    return type == "vote" || type.starts_with("MsgVote") || type.starts_with("MsgPreVote");
}

std::string whyEtcdRefused(const EtcdRaftLine& read)
{
    const auto& facts = read.meaning.facts;
    if (std::pair(facts.candidateTerm, facts.candidateIndex)
        < std::pair(facts.lastTerm, facts.lastIndex)) {
        return fmt::format("its own log is newer: index {} of term {}, against index {} of term {}",
                           facts.lastIndex.value_or(0), facts.lastTerm.value_or(0),
                           facts.candidateIndex.value_or(0), facts.candidateTerm.value_or(0));
    }
    if (facts.preVote) {
        return "the candidate's term is behind";
    }
    return read.vote == "0"         ? "it already knows a leader of this term"
        : read.vote == read.subject ? "it had voted for itself"
                                    : "it had voted for another";
}

/// Parses a voter's decision, which follows "[logterm: 2, index: 8, vote: 0] " in the line. The
/// logged term is always the voter's own term.
bool readEtcdAnswer(std::string_view text, EtcdRaftLine& read)
{
    FormatScanner scan;
    auto& meaning = read.meaning;
    auto& facts = meaning.facts;
    const bool old = scan(text, "voted for ");
    if (!old && !(scan(text, "%s %s %s ") && isEtcdVote(scan.field(1)))) {
        return false;
    }
    const auto verb = old ? "cast" : scan.field(0);
    facts.preVote = !old && scan.field(1) == "MsgPreVote";
    if (!scan(scan.rest(), "%x [logterm: %d, index: %d] at term %d")) {
        return false;
    }
    read.peer = scan.field(0);
    facts.candidateTerm = scan.number(1);
    facts.candidateIndex = scan.number(2);
    facts.term = scan.number(3);
    meaning.arrow = RaftLineMeaning::MessageEvent::ReceivesVoteRequest;
    facts.action = verb == "cast" ? Action::Grant : Action::Refuse;
    if (verb == "ignored") {
        meaning.ignored = true;
        facts.why = "its leader's lease had not run out";
        return true;
    }
    facts.ballot = facts.preVote ? std::nullopt : facts.term;
    meaning.grantsVote = verb == "cast";
    if (verb != "cast") {
        facts.why = whyEtcdRefused(read);
    } else if (!facts.preVote) {
        read.vote = read.peer;
    }
    return true;
}

/// Parses a line about a received message with a higher or lower term. `text` is the part after
/// "[term: 3] ".
bool readEtcdOtherTerm(std::string_view text, EtcdRaftLine& read)
{
    FormatScanner scan;
    auto& meaning = read.meaning;
    meaning.ignored = scan(text, "ignored a %s message with lower term from %x [term: %d]");
    if (!meaning.ignored
        && !scan(text, "received a %s message with higher term from %x [term: %d]")) {
        return false;
    }
    const auto type = scan.field(0);
    const bool asks = type == "MsgVote" || type == "MsgPreVote";
    read.peer = scan.field(1);
    meaning.facts.ballot = scan.number(2);
    meaning.facts.preVote = type == "MsgPreVote";
    meaning.arrow = asks ? RaftLineMeaning::MessageEvent::ReceivesVoteRequest
                         : RaftLineMeaning::MessageEvent::Receives;
    meaning.message = canonicalEtcdMessageName(type);
    if (meaning.ignored) {
        meaning.facts.action = asks ? Action::Refuse : Action::None;
        meaning.facts.why = "its own term is higher";
    } else {
        meaning.facts.clue = ElectionClue::HigherTerm;
    }
    return true;
}

/// Parses a candidate's line: the start of an election, a sent vote request or a received vote.
bool readEtcdCampaign(std::string_view text, EtcdRaftLine& read)
{
    FormatScanner scan;
    auto& facts = read.meaning.facts;
    if (scan(text, "is starting a new election at term %d")) {
        facts.term = scan.number(0);
        facts.action = Action::Campaign;
        facts.clue = ElectionClue::NoHeartbeat;
        return true;
    }
    if (scan(text, "[term %d] received MsgTimeoutNow from %x")) {
        facts.term = facts.ballot = scan.number(0);
        facts.action = Action::Campaign;
        facts.clue = ElectionClue::TakeOver;
        read.peer = scan.field(1);
        read.meaning.arrow = RaftLineMeaning::MessageEvent::Receives;
        read.meaning.message = "TimeoutNow";
        return true;
    }
    if (scan(text, "[logterm: %d, index: %d] ")) {
        facts.lastTerm = scan.number(0);
        facts.lastIndex = scan.number(1);
        text = scan.rest();
    }
    if (scan(text, "sent %s request to %x at term %d")) {
        facts.action = Action::RequestVote;
    } else if (scan(text, "received %s from %x at term %d")) {
        facts.action = Action::ReceiveGrant;
    } else if (scan(text, "received %s rejection from %x at term %d")) {
        facts.action = Action::ReceiveRefusal;
    }
    if (facts.action == Action::None || !isEtcdVote(scan.field(0))) {
        return false;
    }
    facts.preVote = scan.field(0).starts_with("MsgPreVote");
    read.peer = scan.field(1);
    facts.term = scan.number(2);
    facts.ballot = scan.number(2) + (facts.preVote ? 1 : 0);
    read.meaning.arrow = facts.action == Action::RequestVote
        ? RaftLineMeaning::MessageEvent::SendsVoteRequest
        : RaftLineMeaning::MessageEvent::ReceivesVote;
    return true;
}

bool readEtcdRole(std::string_view text, EtcdRaftLine& read)
{
    FormatScanner scan;
    auto& facts = read.meaning.facts;
    if (!scan(text, "became %s at term %d")) {
        return false;
    }
    const auto role = scan.field(0);
    facts.term = scan.number(1);
    if (role == "leader") {
        facts.role = RaftRole::Leader;
        read.leader = read.subject;
    } else if (role == "candidate") {
        facts.role = RaftRole::Candidate;
        facts.ballot = facts.term;
        read.vote = read.subject;
    } else if (role == "pre-candidate") {
        facts.role = RaftRole::PreCandidate;
        facts.ballot = scan.number(1) + 1;
    } else if (role == "follower") {
        facts.role = RaftRole::Follower;
    }
    return facts.role.has_value();
}

bool readEtcdState(std::string_view text, EtcdRaftLine& read)
{
    FormatScanner scan;
    auto& facts = read.meaning.facts;
    if (scan(text, "elected leader %x at term %d")) {
        read.leader = scan.field(0);
        facts.term = scan.number(1);
    } else if (scan(text, "changed leader from %x to %x at term %d")) {
        read.lostLeader = scan.field(0);
        read.leader = scan.field(1);
        facts.term = scan.number(2);
    } else if (scan(text, "lost leader %x at term %d")) {
        read.lostLeader = scan.field(0);
        read.leader = "0";
        facts.term = scan.number(1);
    } else if (scan(text, "no leader at term %d;")) {
        facts.term = scan.number(0);
    } else if (scan(text, "[commit: %d, lastindex: %d, lastterm: %d]")) {
        facts.commit = scan.number(0);
        facts.lastIndex = scan.number(1);
        facts.lastTerm = scan.number(2);
    } else if (scan(text, "[commit: %d]")) {
        facts.commit = scan.number(0);
    } else if (scan(text, "[term %d] starts to transfer leadership to %x")) {
        facts.term = scan.number(0);
        facts.clue = ElectionClue::LeadershipTransfer;
        read.peer = scan.field(1);
    } else if (text.starts_with("stepped down to follower since quorum")) {
        facts.clue = ElectionClue::LostQuorum;
    } else if (scan(text, "switched to configuration voters=(%s)")) {
        read.voters = scan.field(0);
    } else {
        constexpr std::array<std::string_view, 9> others{"switched to configuration",
                                                         "has received ",
                                                         "[quorum:",
                                                         "[q:",
                                                         "[term ",
                                                         "stepped down to follower",
                                                         "sends MsgTimeoutNow",
                                                         "is unpromotable",
                                                         "cannot campaign"};
        return std::ranges::any_of(others, [&](auto each) { return text.starts_with(each); });
    }
    return true;
}

} // namespace

std::optional<EtcdRaftLine> parseEtcdRaftLine(std::string_view text)
{
    FormatScanner scan;
    if (scan(text,
             "newRaft %x [peers: [%s], term: %d, commit: %d, applied: %d, lastindex: %d, "
             "lastterm: %d]")) {
        return EtcdRaftLine{.subject = scan.field(0),
                            .meaning = {{.term = scan.number(2),
                                         .lastIndex = scan.number(5),
                                         .lastTerm = scan.number(6),
                                         .commit = scan.number(3)}},
                            .boots = true};
    }
    takePrefix(text, "raft.node: ");
    if (!scan(text, "%x ")) {
        return std::nullopt;
    }
    EtcdRaftLine read{scan.field(0)};
    auto& facts = read.meaning.facts;
    text = scan.rest();
    bool known = false;
    if (scan(text, "[logterm: %d, index: %d, vote: %x] ")) {
        facts.lastTerm = scan.number(0);
        facts.lastIndex = scan.number(1);
        read.vote = scan.field(2);
        known = readEtcdAnswer(scan.rest(), read);
    } else if (scan(text, "[term: %d] ")) {
        facts.term = scan.number(0);
        known = readEtcdOtherTerm(scan.rest(), read);
    } else {
        known =
            readEtcdRole(text, read) || readEtcdCampaign(text, read) || readEtcdState(text, read);
    }
    return known ? std::optional(std::move(read)) : std::nullopt;
}

std::string_view canonicalEtcdMessageName(std::string_view type)
{
    using Names = std::pair<std::string_view, std::string_view>;
    constexpr std::array<Names, 10> names{{{"MsgApp", "AppendEntries"},
                                           {"MsgAppResp", "Appended"},
                                           {"MsgHeartbeat", "Heartbeat"},
                                           {"MsgHeartbeatResp", "HeartbeatAnswer"},
                                           {"MsgVote", "RequestVote"},
                                           {"MsgVoteResp", "Vote"},
                                           {"MsgPreVote", "RequestPreVote"},
                                           {"MsgPreVoteResp", "PreVote"},
                                           {"MsgSnap", "InstallSnapshot"},
                                           {"MsgTimeoutNow", "TimeoutNow"}}};
    const auto* known = std::ranges::find(names, type, &Names::first);
    return known != names.end() ? known->second : type;
}

} // namespace lightcone::real::logs

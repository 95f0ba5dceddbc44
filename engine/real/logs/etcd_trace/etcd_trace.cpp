#include "engine/real/logs/etcd_trace/etcd_trace.h"

#include "engine/real/logs/etcd/etcd_sentences.h"
#include "engine/real/logs/json/json_files.h"
#include "engine/real/logs/members/format_scanner.h"

#include <fmt/format.h>

namespace lightcone::real::logs {

namespace {

/// Returns the trace event in a JSON line, or an empty value if the line has no valid event.
Json etcdTraceEventIn(const Result<Json>& line)
{
    const auto event = !line || !line->isComplete() ? Json()
        : (*line)["event"]                          ? (*line)["event"]
                                                    : *line;
    return event["nid"] && event["name"] && event["state"]["term"].number() ? event : Json();
}

class EtcdTraceReader
{
public:
    explicit EtcdTraceReader(RunBuilder& builder)
        : m_builder(builder)
    {
        describeRaftMessages(builder.card());
    }

    void read(Json event, EventLine line)
    {
        const auto name = event["name"].raw();
        line.node = laneOf(event["nid"]);
        line.text = line.topic = name;
        auto& member = m_members[line.node];
        const auto state = event["state"];
        RaftFacts facts{.role = roleOf(event["role"].raw()),
                        .term = state["term"].number(),
                        .vote = laneOf(state["vote"]),
                        .lastIndex = event["log"].number(),
                        .commit = state["commit"].number()};
        if (facts.role == RaftRole::Leader) {
            facts.leader = line.node;
        }
        auto shown = fmt::format("{}{}{}{}", state.raw(), event["role"].raw(), event["log"].raw(),
                                 event["conf"].raw());
        const bool changed = std::exchange(member.state, std::move(shown)) != member.state;
        EventRef eventRef;
        if (event["msg"]) {
            eventRef = readMessage(event["msg"], name.starts_with("Send"), line, facts);
        } else if (name == "InitState") {
            eventRef =
                m_builder.addEvent(line, member.begun ? trace::Kind::Restart : trace::Kind::Start);
        } else if (name != "Ready" || changed) {
            const auto text = fmt::format("{} {}", name, event["prop"]["cc"].raw());
            line.text = event["prop"]["cc"] ? text : name;
            eventRef = m_builder.addNote(line);
        }
        member.begun = true;
        if (eventRef
            && (changed || facts.action != analysis::checkers::raft::Action::None
                || facts.leader != member.leader)) {
            member.leader = facts.leader;
            m_builder.setField(eventRef, "voters", std::string_view(votersOf(event["conf"])));
            m_builder.addRaftFacts(eventRef, std::move(facts));
        }
    }

private:
    struct TracedMember
    {
        std::string state{};
        std::optional<NodeId> leader{};
        bool begun = false;
    };

    NodeId laneOf(Json id)
    {
        return !id || id.raw() == "0" ? NodeId() : m_builder.node(fmt::format("n{}", id.raw()));
    }

    static RaftRole roleOf(std::string_view role)
    {
        return role == "StateLeader"      ? RaftRole::Leader
            : role == "StateCandidate"    ? RaftRole::Candidate
            : role == "StatePreCandidate" ? RaftRole::PreCandidate
            : role == "StateFollower"     ? RaftRole::Follower
                                          : RaftRole::Unknown;
    }

    /// Formats the voters as "n1 n2 n3", or during joint consensus as "n1 n2 n4 and n1 n2 n3".
    static std::string votersOf(Json configuration)
    {
        std::string text;
        for (const auto half : configuration) {
            const auto* gap = text.empty() ? "" : " and ";
            for (const auto voter : half) {
                fmt::format_to(std::back_inserter(text), "{}n{}", std::exchange(gap, " "),
                               voter.raw());
            }
        }
        return text;
    }

    ContentId contentOf(Json message)
    {
        const auto name = canonicalEtcdMessageName(message["type"].raw());
        const auto field = [&](std::string_view ours, std::string_view theirs) {
            return Field{ours, message[theirs].number().value_or(0)};
        };
        const auto term = field("term", "term");
        const bool agrees = !message["reject"].isTrue();
        if (name == "AppendEntries") {
            return m_builder.content(name,
                                     {term, field("prevLogIndex", "index"),
                                      field("prevLogTerm", "logTerm"), field("entries", "entries"),
                                      field("leaderCommit", "commit")});
        }
        if (name == "Appended") {
            return m_builder.content(name, {term, {"success", agrees}, field("index", "index")});
        }
        if (name == "RequestVote") {
            return m_builder.content(
                name, {term, field("lastLogIndex", "index"), field("lastLogTerm", "logTerm")});
        }
        return name == "Vote"     ? m_builder.content(name, {term, {"granted", agrees}})
            : name == "Heartbeat" ? m_builder.content(name, {term, field("leaderCommit", "commit")})
            : name == "InstallSnapshot"
            ? m_builder.content(name, {term, field("lastIndex", "entries")})
            : m_builder.content(name, {term});
    }

    /// Adds the send or receipt of a message. Messages have no id, so identical messages are paired
    /// in FIFO order.
    EventRef readMessage(Json message, bool sends, const EventLine& line, RaftFacts& facts)
    {
        const auto peer = laneOf(message[sends ? "to" : "from"]);
        if (!peer) {
            return m_builder.addNote(line);
        }
        const auto type = message["type"].raw();
        const auto term = message["term"].number();
        if (type == "MsgVote" && sends) {
            facts.action = analysis::checkers::raft::Action::RequestVote;
        } else if (type == "MsgVoteResp" && message["reject"].isTrue()) {
            facts.action = sends ? analysis::checkers::raft::Action::Refuse
                                 : analysis::checkers::raft::Action::ReceiveRefusal;
        } else if (type == "MsgVoteResp") {
            facts.action = sends ? analysis::checkers::raft::Action::Grant
                                 : analysis::checkers::raft::Action::ReceiveGrant;
        } else if (!sends && (type == "MsgApp" || type == "MsgHeartbeat") && term == facts.term) {
            facts.leader = peer;
        }
        facts.peer = peer;
        facts.ballot = term;
        const MessageEnd end{peer, contentOf(message), message.raw()};
        return sends ? m_builder.send(line, end) : m_builder.receive(line, end);
    }

    RunBuilder& m_builder;
    std::map<NodeId, TracedMember> m_members;
};

} // namespace

FormatMatch recogniseEtcdTrace(const InputFile& input)
{
    JsonTree tree;
    LineIterator lines(input.head());
    for (TextLine given; lines.next(given);) {
        if (containsText(given.text, "\"nid\"") && etcdTraceEventIn(tree.read(given.text))) {
            return FormatMatch::Sure;
        }
    }
    return FormatMatch::No;
}

Result<std::vector<ImportedRun>> readEtcdTrace(const ImportJob& job)
{
    RunBuilder builder("a trace of etcd/raft", job.inputs);
    EtcdTraceReader reader(builder);
    JsonTree tree;
    std::size_t count = 0;
    for (std::uint32_t input = 0; input < job.inputs.size(); ++input) {
        LineIterator lines(job.inputs[input].text);
        for (TextLine given; !builder.failed() && lines.next(given);) {
            if (count++ % 4096 == 0 && !job.reportProgress(input, lines.offset())) {
                return cancelled();
            }
            const LineLocation place{input, given.number};
            const auto json = tree.read(given.text);
            if (const auto event = etcdTraceEventIn(json); event && event["nid"].raw() != "0") {
                builder.countParsed();
                reader.read(event,
                            {.location = place, .stamp = parseTimestamp((*json)["ts"].raw())});
            } else {
                builder.addUnparsed(place, given.whole);
            }
        }
    }
    return finishSingleRun(builder, job);
}

} // namespace lightcone::real::logs

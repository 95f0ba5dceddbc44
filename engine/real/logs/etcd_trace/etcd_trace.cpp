#include "engine/real/logs/etcd_trace/etcd_trace.h"

#include "engine/real/logs/etcd/etcd_sentences.h"
#include "engine/real/logs/json/json_files.h"
#include "engine/real/logs/members/sentence.h"

#include <fmt/format.h>

namespace lightcone::real::logs {

namespace {

/// The event of a line; none if it has none.
Json etcdTraceEventIn(const Result<Json>& line)
{
    const auto event = !line || !line->isWhole() ? Json()
        : (*line)["event"]                       ? (*line)["event"]
                                                 : *line;
    return event["nid"] && event["name"] && event["state"]["term"].number() ? event : Json();
}

class EtcdTraceReader
{
public:
    explicit EtcdTraceReader(Builder& builder)
        : m_builder(builder)
    {
        describeRaftMessages(builder.card());
    }

    void read(Json event, Line line)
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
        Mark mark;
        if (event["msg"]) {
            mark = readMessage(event["msg"], name.starts_with("Send"), line, facts);
        } else if (name == "InitState") {
            mark = m_builder.event(line, member.begun ? trace::Kind::Restart : trace::Kind::Start);
        } else if (name != "Ready" || changed) {
            const auto text = fmt::format("{} {}", name, event["prop"]["cc"].raw());
            line.text = event["prop"]["cc"] ? text : name;
            mark = m_builder.note(line);
        }
        member.begun = true;
        if (mark
            && (changed || facts.action != analysis::checkers::raft::Action::None
                || facts.leader != member.leader)) {
            member.leader = facts.leader;
            m_builder.set(mark, "voters", std::string_view(votersOf(event["conf"])));
            m_builder.raft(mark, std::move(facts));
        }
    }

private:
    struct Traced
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

    /// "n1 n2 n3", and during joint consensus "n1 n2 n4 and n1 n2 n3".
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

    Content contentOf(Json message)
    {
        const auto name = ourNameOfEtcdMessage(message["type"].raw());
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

    /// Messages have no id, so equal ones are paired in their order.
    Mark readMessage(Json message, bool sends, const Line& line, RaftFacts& facts)
    {
        const auto peer = laneOf(message[sends ? "to" : "from"]);
        if (!peer) {
            return m_builder.note(line);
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
        const Message end{peer, contentOf(message), message.raw()};
        return sends ? m_builder.send(line, end) : m_builder.receive(line, end);
    }

    Builder& m_builder;
    std::map<NodeId, Traced> m_members;
};

} // namespace

Fit recogniseEtcdTrace(const Input& input)
{
    JsonTree tree;
    Lines lines(input.head());
    for (TextLine given; lines.next(given);) {
        if (hasPart(given.text, "\"nid\"") && etcdTraceEventIn(tree.read(given.text))) {
            return Fit::Sure;
        }
    }
    return Fit::No;
}

Result<std::vector<Run>> readEtcdTrace(const Job& job)
{
    Builder builder("a trace of etcd/raft", job.inputs);
    EtcdTraceReader reader(builder);
    JsonTree tree;
    std::size_t count = 0;
    for (std::uint32_t input = 0; input < job.inputs.size(); ++input) {
        Lines lines(job.inputs[input].text);
        for (TextLine given; !builder.failed() && lines.next(given);) {
            if (count++ % 4096 == 0 && !job.goesOn(input, lines.offset())) {
                return cancelled();
            }
            const LineLocation place{input, given.number};
            const auto json = tree.read(given.text);
            if (const auto event = etcdTraceEventIn(json); event && event["nid"].raw() != "0") {
                builder.understood();
                reader.read(event, {.location = place, .stamp = readStamp((*json)["ts"].raw())});
            } else {
                builder.notUnderstood(place, given.whole);
            }
        }
    }
    return finishedAlone(builder, job);
}

} // namespace lightcone::real::logs

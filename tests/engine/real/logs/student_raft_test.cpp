#include "engine/core/dice.h"
#include "tests/engine/real/logs/text_run.h"

#include <array>
#include <map>
#include <set>

namespace lightcone::real::logs {
namespace {

enum class StudentsBug : std::uint8_t {
    None,
    HeartbeatClearsVote, ///< stepping down clears the vote, also within a term
    CountsOldVotes, ///< a vote of an earlier term is counted
    TakesOlderTerm, ///< a heartbeat's term is copied without a comparison
};

/// Raft's election among five servers on a slow network that loses messages. It logs as the course
/// advises, and knows by itself at which line it first breaks each rule.
class StudentsRaft
{
public:
    StudentsRaft(StudentsBug bug, std::uint64_t seed)
        : m_bug(bug)
        , m_dice(seed)
    {
        for (int me = 0; me < count; ++me) {
            print(me, "INFO", "is made");
            resetTimer(me);
        }
        log += "Test (2A): election after network failure ...\n";
        ++m_lines;
        for (; m_now < 60'000; m_now += 10) {
            for (int me = 0; me < count; ++me) {
                tick(me);
            }
            while (!m_network.empty() && m_network.begin()->first <= m_now) {
                handle(m_network.extract(m_network.begin()).mapped());
            }
        }
    }

    std::string log;
    std::map<std::string, int> firstViolation; ///< by a word of the rule's name

private:
    static constexpr int count = 5;
    enum class Role : std::uint8_t { Follower, Candidate, Leader };
    enum class Call : std::uint8_t { RequestVote, Vote, Heartbeat };

    struct Server
    {
        int term = 0;
        int votedFor = -1;
        Role role = Role::Follower;
        std::set<int> votes{};
        std::uint64_t due = 0;
        int printedTerm = 0;
    };

    struct Rpc
    {
        Call call;
        int from;
        int to;
        int term;
    };

    Server& server(int me) { return m_servers.at(static_cast<std::size_t>(me)); }
    void resetTimer(int me) { server(me).due = m_now + 1500 + m_dice.below(600); }

    void print(int me, std::string_view topic, const std::string& text)
    {
        auto& own = server(me);
        log += fmt::format("{:06} {} S{}|T{} {}\n", m_now, topic, me, own.term, text);
        ++m_lines;
        if (own.term < std::exchange(own.printedTerm, own.term)) {
            firstViolation.emplace("falls", m_lines);
        }
    }

    void vote(int me, int candidate)
    {
        server(me).votedFor = candidate;
        print(me, "VOTE", fmt::format("votes for S{}", candidate));
        if (m_votes.try_emplace({me, server(me).term}, candidate).first->second != candidate) {
            firstViolation.emplace("vote", m_lines);
        }
    }

    void send(Call call, int from, int to)
    {
        if (m_dice.below(10) >= 3) {
            m_network.emplace(m_now + m_dice.below(m_dice.below(3) == 0 ? 4000 : 400),
                              Rpc{call, from, to, server(from).term});
        }
    }

    void tick(int me)
    {
        auto& own = server(me);
        if (own.due > m_now) {
            return;
        }
        if (own.role == Role::Leader) {
            own.due = m_now + 1000;
        } else {
            ++own.term;
            own.role = Role::Candidate;
            own.votes = {me};
            print(me, "TIMR", "timeout, starts a new election");
            vote(me, me);
            resetTimer(me);
        }
        for (int peer = 0; peer < count; ++peer) {
            if (peer != me) {
                send(own.role == Role::Leader ? Call::Heartbeat : Call::RequestVote, me, peer);
            }
        }
    }

    void handle(const Rpc& rpc)
    {
        const int me = rpc.to;
        auto& own = server(me);
        const bool follows = rpc.call == Call::Heartbeat
            && (rpc.term >= own.term || m_bug == StudentsBug::TakesOlderTerm);
        if (rpc.term > own.term || follows) {
            own.votedFor = rpc.term > own.term || m_bug == StudentsBug::HeartbeatClearsVote
                ? -1
                : own.votedFor;
            own.term = rpc.term;
            own.role = Role::Follower;
            print(me, "TERM", "converting to follower");
            resetTimer(me);
        }
        if (rpc.call == Call::RequestVote && rpc.term == own.term && own.votedFor == -1) {
            vote(me, rpc.from);
            send(Call::Vote, me, rpc.from);
        } else if (rpc.call == Call::RequestVote) {
            print(me, "VOTE", fmt::format("refuses to vote for S{} in T{}", rpc.from, rpc.term));
        } else if (rpc.call == Call::Vote && own.role == Role::Candidate
                   && (rpc.term == own.term || m_bug == StudentsBug::CountsOldVotes)) {
            own.votes.insert(rpc.from);
            winIfElected(me);
        }
    }

    void winIfElected(int me)
    {
        auto& own = server(me);
        if (own.votes.size() > count / 2) {
            own.role = Role::Leader;
            own.due = m_now;
            print(me, "LEAD", "achieved a majority, converting to leader");
            if (m_leaders.try_emplace(own.term, me).first->second != me) {
                firstViolation.emplace("leader", m_lines);
            }
        }
    }

    StudentsBug m_bug;
    Dice m_dice;
    std::array<Server, count> m_servers{};
    std::multimap<std::uint64_t, Rpc> m_network;
    std::uint64_t m_now = 0;
    int m_lines = 0;
    std::map<std::pair<int, int>, int> m_votes;
    std::map<int, int> m_leaders;
};

/// In how many of the runs the rule is broken. Each time the import must say so at that line.
int studentsViolationsFound(StudentsBug bug, const std::string& rule, std::uint64_t seeds)
{
    using testing::AllOf;
    int found = 0;
    for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
        const StudentsRaft raft(bug, seed);
        const auto accusations = accusationsOf(runOfText(raft.log));
        if (raft.firstViolation.empty()) {
            EXPECT_THAT(accusations, testing::IsEmpty()) << "seed " << seed;
        } else if (const auto violation = raft.firstViolation.find(rule);
                   violation != raft.firstViolation.end()) {
            ++found;
            EXPECT_THAT(accusations,
                        testing::Contains(
                            AllOf(testing::StartsWith(fmt::format("broken {} ", violation->second)),
                                  testing::HasSubstr(rule))))
                << "seed " << seed;
        }
    }
    return found;
}

TEST(StudentsRaft, ACorrectOneIsNeverAccused)
{
    EXPECT_EQ(studentsViolationsFound(StudentsBug::None, "", 100), 0);
}

TEST(StudentsRaft, ASecondVoteIsCaughtAtItsLine)
{
    EXPECT_GE(studentsViolationsFound(StudentsBug::HeartbeatClearsVote, "vote", 40), 3);
}

TEST(StudentsRaft, ASecondLeaderIsCaughtAtItsLine)
{
    EXPECT_GE(studentsViolationsFound(StudentsBug::CountsOldVotes, "leader", 300), 3);
}

TEST(StudentsRaft, AFallingTermIsCaughtAtItsLine)
{
    EXPECT_GE(studentsViolationsFound(StudentsBug::TakesOlderTerm, "falls", 20), 3);
}

} // namespace
} // namespace lightcone::real::logs

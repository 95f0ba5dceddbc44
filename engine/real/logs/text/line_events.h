#pragma once

#include "engine/real/logs/run/builder.h"
#include "engine/real/logs/text/hearsay.h"
#include "engine/real/logs/text/leader_evidence.h"
#include "engine/real/logs/text/line_reader.h"

#include <map>

namespace lightcone::real::logs {

/// The lane's name for what a line calls a node: "2" is "S2". `room` may hold it.
std::string_view laneName(const Mapping&, std::string_view written, std::string& room);

/// The node that a line says it is from; empty if it says none.
std::string_view writerOf(const Reading&);

/// Turns what a mapping reads into the events of one run.
class LineEvents
{
public:
    LineEvents(const Mapping&, const LineReader&, Builder);

    /// What the rules may learn from a line.
    enum class Scope : std::uint8_t {
        None,
        Others, ///< only about the nodes that it names, because its writer is not known
        Node,
    };

    /// writer: the node, if the line names none; may be empty. The first event of the line; none if
    /// its time or its clock cannot be read.
    Mark add(const Reading&, std::uint32_t input, std::string_view writer, Scope);

    /// add() calls this. A line that fits no form can still show a leader.
    void addEvidence(const Reading&, Mark, NodeId writer, Scope);

    Builder finish() &&;

    /// The nodes of that run may still write for a while, under the same names.
    void follow(const LineEvents& before);

    Builder builder;
    bool hasLines = false; ///< that a form has read
    bool hasCutLine = false;

private:
    /// Who wrote a line: the node, or the one of its name that it has replaced.
    enum class Author : std::uint8_t {
        Node,
        Old,
        Either,
        NodeAfterOld, ///< the node, whose last term has turned out to be the old one's
    };

    struct LastTerm
    {
        std::uint64_t value = 0;
        bool doubted = false; ///< a campaign began it that may be the old node's
    };

    struct Life
    {
        bool hasLines = false;
        bool isUp = false; ///< its first start is over
        std::optional<Duration> since{};
        std::optional<std::string> start{}; ///< the line that has told of it
        bool leads = false;
        std::array<Mark, 3> lastLines{}; ///< from the last one with a role on; the newest is last
    };

    Mark addOwn(const Reading&, std::uint32_t input, std::string_view name, Scope);
    void followLead(const Reading&, Mark, NodeId);
    void addShutdowns();

    trace::Kind followStart(const Reading&, const Line&);
    NodeId nodeOf(std::string_view written);
    NodeId peerOf(std::string_view written);
    bool readClock(std::string_view written);
    Mark addMessages(const Reading&, const Line&);
    Content contentOf(const Reading&);
    Author authorOf(const Reading&, const Line&);
    bool isCut(const Reading&, Slot);
    bool isAheadOfRun(const Reading&);
    bool isOldLeader(const Reading&, NodeId);
    void addRaft(const Reading&, Mark, Author);

    void showGuess(const Reading&, const Line&);

    const Mapping* m_mapping;
    bool m_logsReceipts;
    bool m_weighsEvidence;
    bool m_checksTerms; ///< Raft's, in lines of any wording
    LeaderEvidence m_evidence;
    UnreadClaims m_unread;
    Hearsay m_hearsay;
    std::string m_buffer;
    std::vector<Tick> m_ticks;
    std::vector<Field> m_fields;
    std::array<std::uint64_t, slotCount> m_highest{}; ///< of the counts so far
    bool m_hasGuesses = false;
    bool m_hasExample = false;
    bool m_hasCandidates = false; ///< in this run or the one before
    std::map<NodeId, RaftRole> m_roles;
    std::optional<Duration> m_firstTime;
    std::map<NodeId, LastTerm> m_terms;
    std::map<NodeId, Duration> m_restarts; ///< the last of each node
    std::map<std::string, std::uint64_t> m_oldTerms; ///< at the end of each node's last run
    std::optional<std::uint64_t> m_firstBallot; ///< the term in the first campaign of the input
    std::optional<std::uint64_t> m_nextBallot; ///< the highest that one can have; after a run
    std::set<std::string, std::less<>> m_writers;
    std::set<std::string, std::less<>> m_oldWriters; ///< of the runs before
    std::vector<Life> m_lives; ///< by node
};

} // namespace lightcone::real::logs

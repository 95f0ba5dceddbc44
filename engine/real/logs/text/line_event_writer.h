#pragma once

#include "engine/real/logs/run/builder.h"
#include "engine/real/logs/text/leader_evidence.h"
#include "engine/real/logs/text/line_reader.h"
#include "engine/real/logs/text/reported_win_detector.h"

#include <map>

namespace lightcone::real::logs {

/// The lane's name for what a line calls a node: "2" is "S2". `room` may hold it.
std::string_view laneName(const Mapping&, std::string_view written, std::string& room);

/// The node that a line says it is from; empty if it says none.
std::string_view writerOf(const ParsedLine&);

/// Turns what a mapping reads into the events of one run.
class LineEventWriter
{
public:
    LineEventWriter(const Mapping&, const LineReader&, RunBuilder);

    /// What the rules may learn from a line.
    enum class Scope : std::uint8_t {
        None,
        Others, ///< only about the nodes that it names, because its writer is not known
        Node,
    };

    /// writer: the node, if the line names none; may be empty. The first event of the line; none if
    /// its time or its clock cannot be read.
    EventRef add(const ParsedLine&, std::uint32_t input, std::string_view writer, Scope);

    /// add() calls this. A line that fits no form can still show a leader.
    void addEvidence(const ParsedLine&, EventRef, NodeId writer, Scope);

    RunBuilder finish() &&;

    /// The nodes of that run may still write for a while, under the same names.
    void continueAfter(const LineEventWriter& before);

    RunBuilder builder;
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

    struct NodeLifecycle
    {
        bool hasLines = false;
        bool isUp = false; ///< its first start is over
        std::optional<Duration> since{};
        std::optional<std::string> start{}; ///< the line that has told of it
        bool leads = false;
        std::array<EventRef, 3>
            lastLines{}; ///< from the last one with a role on; the newest is last
    };

    EventRef addOwn(const ParsedLine&, std::uint32_t input, std::string_view name, Scope);
    void trackLeadership(const ParsedLine&, EventRef, NodeId);
    void addShutdowns();

    trace::Kind trackStart(const ParsedLine&, const EventLine&);
    NodeId nodeOf(std::string_view written);
    NodeId peerOf(std::string_view written);
    bool readClock(std::string_view written);
    EventRef addMessages(const ParsedLine&, const EventLine&);
    ContentId contentOf(const ParsedLine&);
    Author authorOf(const ParsedLine&, const EventLine&);
    bool isTruncated(const ParsedLine&, MeaningSlot);
    bool isAheadOfRun(const ParsedLine&);
    bool isOldLeader(const ParsedLine&, NodeId);
    void addRaft(const ParsedLine&, EventRef, Author);

    void addInferenceRemark(const ParsedLine&, const EventLine&);

    const Mapping* m_mapping;
    bool m_logsReceipts;
    bool m_weighsEvidence;
    bool m_checksTerms; ///< Raft's, in lines of any wording
    LeaderEvidence m_evidence;
    UnparsedLeaderDetector m_unread;
    ReportedWinDetector m_reportedWins;
    std::string m_buffer;
    std::vector<ClockEntry> m_ticks;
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
    std::vector<NodeLifecycle> m_lives; ///< by node
};

} // namespace lightcone::real::logs

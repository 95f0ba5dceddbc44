#pragma once

#include "engine/real/logs/run/builder.h"
#include "engine/real/logs/text/leader_evidence.h"
#include "engine/real/logs/text/line_reader.h"
#include "engine/real/logs/text/reported_win_detector.h"
#include "engine/real/logs/text/stop_detector.h"

#include <map>

namespace lightcone::real::logs {

/// Returns the lane name for a node as written in a line: "S2" for "2". The result may point into
/// the buffer `room`.
std::string_view laneName(const Mapping&, std::string_view written, std::string& room);

/// Returns the node that the line names as its writer, or an empty view if it names none.
std::string_view writerOf(const ParsedLine&);

/// Converts the lines that a mapping has parsed to the events of one run.
class LineEventWriter
{
public:
    LineEventWriter(const Mapping&, const LineReader&, RunBuilder);

    /// Which nodes the rule checks may learn about from a line.
    enum class Scope : std::uint8_t {
        None,
        Others, ///< only the nodes that the line names, because its writer is unknown
        Node,
    };

    /// Adds the events of a line, and returns the first. Returns EventRef {} if the line's time or
    /// vector clock cannot be parsed. `writer` is the node to use if the line names none, and may
    /// be empty.
    EventRef add(const ParsedLine&, std::uint32_t input, std::string_view writer, Scope);

    /// Collects the line's evidence about leaders. add() calls this function, but a line that
    /// matches no line format can also reveal a leader.
    void addEvidence(const ParsedLine&, EventRef, NodeId writer, Scope);

    RunBuilder finish() &&;

    /// Declares that this run follows the run of `before`, whose nodes may still write for a while
    /// under the same names.
    void continueAfter(const LineEventWriter& before);

    RunBuilder builder;
    bool hasLines = false; ///< true if any line has matched a line format
    bool hasCutLine = false;

private:
    /// Who wrote a line: the current node, or the old node of the same name that it replaced.
    enum class Author : std::uint8_t {
        Node,
        Old,
        Either,
        NodeAfterOld, ///< the current node, whose last term turned out to be the old node's
    };

    struct LastTerm
    {
        std::uint64_t value = 0;
        bool doubted = false; ///< true if the term began with a campaign that may be the old node's
    };

    struct NodeLifecycle
    {
        bool hasLines = false;
        bool isUp = false; ///< true once the node's first start is complete
        std::optional<Duration> since{};
        std::optional<std::string> start{}; ///< the line that reported the node's first start
    };

    EventRef addOwn(const ParsedLine&, std::uint32_t input, std::string_view name, Scope);
    std::optional<Timestamp> stampOf(const ParsedLine&);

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
    bool m_checksTerms; ///< true if Raft's terms are checked in lines of any wording
    LeaderEvidence m_evidence;
    UnparsedLeaderDetector m_unread;
    ReportedWinDetector m_reportedWins;
    StopDetector m_stops;
    JournalClock m_journalClock;
    std::string m_buffer;
    std::vector<ClockEntry> m_ticks;
    std::vector<Field> m_fields;
    /// The highest value so far of each slot that isCount().
    std::array<std::uint64_t, slotCount> m_highest{};
    bool m_hasGuesses = false;
    bool m_hasExample = false;
    bool m_hasCandidates = false; ///< in this run or the previous one
    std::map<NodeId, RaftRole> m_roles;
    std::optional<Duration> m_firstTime;
    std::map<NodeId, LastTerm> m_terms;
    std::map<NodeId, Duration> m_restarts; ///< the time of each node's last restart
    /// Each node's term at the end of its last run.
    std::map<std::string, std::uint64_t> m_oldTerms;
    std::optional<std::uint64_t> m_firstBallot; ///< the term of the first campaign in the input
    /// The max term that a new campaign can have; set only if this run follows another.
    std::optional<std::uint64_t> m_nextBallot;
    std::set<std::string, std::less<>> m_writers;
    std::set<std::string, std::less<>> m_oldWriters; ///< the writers of the previous runs
    std::vector<NodeLifecycle> m_lives; ///< by node
};

} // namespace lightcone::real::logs

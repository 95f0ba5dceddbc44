#pragma once

#include "engine/real/logs/run/builder.h"
#include "engine/real/logs/text/line_reader.h"
#include "engine/real/logs/text/unparsed_leader_detector.h"

#include <map>
#include <set>

namespace lightcone::real::logs {

/// Guesses for lines that show a leader or a candidate in passing, often another node's: "heartbeat
/// from 2, term 5". The first rule that matches a line gives its term.
std::vector<MappingRule> indirectPhrases();

/// Judges "one leader a term" by such lines, for logs in which no winner states its term. A leader
/// without a term gets that of its last campaign.
class LeaderEvidence
{
public:
    /// writer: the name of the line's node; may be empty. role: the one that the line gives it.
    void add(const ParsedLine&, EventRef, std::string_view writer, std::optional<RaftRole> role);

    /// Nodes of the run before may still write.
    void followAnotherRun() { m_followsRun = true; }

    [[nodiscard]] LeadersByTerm leaders() const;

    /// Sets the builder's RaftOptions::onLeaders, and adds a remark with an example.
    void reportTo(RunBuilder&) const;

private:
    struct LeaderSighting
    {
        std::string node; ///< its number, or else its name
        EventRef mark{};
        std::uint32_t line = 0;
        bool hasOwnTerm = false; ///< the term stands in the same line
        bool isWin = false; ///< the line says that the node takes the lead
    };

    void addLeader(LeaderSighting, std::optional<std::uint64_t> term);
    [[nodiscard]] std::optional<analysis::checkers::Verdict> contradiction() const;

    std::map<std::string, std::set<std::uint64_t>> m_campaigns; ///< the terms, by node
    std::set<std::string> m_unclaimed; ///< they have campaigned since they last led
    std::map<std::string, std::string> m_names; ///< of the nodes that write, by Claim::node
    std::set<std::string> m_leaders;
    std::map<std::uint64_t, std::vector<LeaderSighting>>
        m_claims; ///< at most two nodes for each term
    std::map<std::uint64_t, std::vector<LeaderSighting>>
        m_stated; ///< by the node itself, with its term
    bool m_hasRole = false; ///< a line has given a node the leader's role, and a term
    bool m_hasLeaderRole = false; ///< also without a term
    bool m_followsRun = false;
};

} // namespace lightcone::real::logs

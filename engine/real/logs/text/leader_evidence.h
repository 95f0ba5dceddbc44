#pragma once

#include "engine/real/logs/run/builder.h"
#include "engine/real/logs/text/line_reader.h"
#include "engine/real/logs/text/unparsed_leader_detector.h"

#include <map>
#include <set>

namespace lightcone::real::logs {

/// Returns guessed rules for lines that mention a leader or a candidate indirectly, often in
/// another node's log: "heartbeat from 2, term 5". The first rule that matches a line provides the
/// term.
std::vector<MappingRule> indirectPhrases();

/// Checks "one leader per term" from lines that mention a leader indirectly (see
/// indirectPhrases()). It is for logs in which no winner states its term. A leader without a term
/// gets the term of its last campaign.
class LeaderEvidence
{
public:
    /// Adds a line. `writer` is the name of the line's node, and may be empty. `role` is the role
    /// that the line gives that node.
    void add(const ParsedLine&, EventRef, std::string_view writer, std::optional<RaftRole> role);

    /// Declares that nodes of the previous run may still write.
    void followAnotherRun() { m_followsRun = true; }

    [[nodiscard]] LeadersByTerm leaders() const;

    /// Sets the builder's RaftOptions::onLeaders, and adds a remark with an example.
    void reportTo(RunBuilder&) const;

private:
    struct LeaderSighting
    {
        std::string node; ///< the node's number, or else its name
        EventRef mark{};
        std::uint32_t line = 0;
        bool hasOwnTerm = false; ///< true if the same line states the term
        bool isWin = false; ///< true if the line says that the node becomes leader
    };

    void addLeader(LeaderSighting, std::optional<std::uint64_t> term);
    [[nodiscard]] std::optional<analysis::checkers::Verdict> contradiction() const;

    /// The terms that each node campaigned for.
    std::map<std::string, std::set<std::uint64_t>> m_campaigns;
    std::set<std::string> m_unclaimed; ///< nodes that have campaigned since they last led
    /// The names of the writing nodes, keyed by LeaderSighting::node.
    std::map<std::string, std::string> m_names;
    std::set<std::string> m_leaders;
    /// At most two nodes for each term.
    std::map<std::uint64_t, std::vector<LeaderSighting>> m_claims;
    /// The claims in which the node itself states its leadership and its term.
    std::map<std::uint64_t, std::vector<LeaderSighting>> m_stated;
    bool m_hasRole = false; ///< true if a line has given a node the leader role and a term
    /// True if a line has given a node the leader role, with or without a term.
    bool m_hasLeaderRole = false;
    bool m_followsRun = false;
};

} // namespace lightcone::real::logs

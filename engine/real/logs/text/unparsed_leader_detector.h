#pragma once

#include "engine/real/logs/run/builder.h"
#include "engine/real/logs/text/line_reader.h"

#include <map>
#include <set>

namespace lightcone::real::logs {

/// The value of `seenLeader` or `seenCandidate` for the line's own node.
constexpr std::string_view ownNode = "self";

/// The nodes that lead in each term, by identityOf(), with the first line that shows it.
using LeadersByTerm = std::map<std::uint64_t, std::map<std::string, std::uint32_t>>;

/// "S3", "node-3" and "3" are one node.
std::string identityOf(std::string_view name);

/// Finds a line in which a node may claim, in words that no rule reads, a term that another leads.
/// It knows no words. It weighs where a line stands, and who else writes lines of its shape: the
/// same letters with other numbers.
class UnparsedLeaderDetector
{
public:
    UnparsedLeaderDetector();

    /// writer: the name of the line's node; may be empty. role: the one that the line gives it.
    void add(const ParsedLine&, EventRef, std::string_view writer, std::optional<RaftRole> role);

    /// The same program has written that run, so what it shows of shapes still counts.
    void continueAfter(const UnparsedLeaderDetector& before, const LeadersByTerm& inferred)
    {
        m_harmless = before.assess(inferred).harmless;
    }

    /// Sets RaftOptions::unreadLines, and with such a line onLeaders. `inferred` has the leaders
    /// that no role shows.
    void reportTo(RunBuilder&, const LeadersByTerm& inferred) const;

private:
    using LineShape = std::uint64_t;

    struct Member
    {
        std::optional<RaftRole> role{};
        std::uint64_t term = 0; ///< the last that it has stated
        std::uint64_t campaign = 0; ///< the term of its last one; 0 until a line has it
    };

    /// The first line of a shape that a node writes with a term.
    struct UnparsedLine
    {
        EventRef mark{};
        std::uint32_t line = 0;
        bool campaigns = false; ///< the node does, for this term
        bool hasRole = false; ///< an earlier line has given the node one
        std::size_t numbers = 0; ///< other than the node and the term
    };

    struct Assessment
    {
        std::set<LineShape> harmless;
        std::optional<analysis::checkers::Verdict> doubt{};
    };

    [[nodiscard]] bool couldClaim(const UnparsedLine&, std::size_t leadersOfShape) const;
    [[nodiscard]] Assessment assess(const LeadersByTerm& inferred) const;

    Pattern m_term;
    std::map<std::string, Member> m_members;
    LeadersByTerm m_leaders; ///< by their role
    std::map<LineShape, std::map<std::pair<std::uint64_t, std::string>, UnparsedLine>> m_unread;
    std::set<LineShape> m_harmless; ///< by earlier runs
    std::size_t m_unreadLines = 0;
    bool m_showsCampaigns = false;
};

} // namespace lightcone::real::logs

#pragma once

#include "engine/real/logs/run/builder.h"
#include "engine/real/logs/text/line_reader.h"

#include <map>
#include <set>

namespace lightcone::real::logs {

/// The value of `seenLeader` or `seenCandidate` that stands for the line's own node.
constexpr std::string_view ownNode = "self";

/// The leaders of each term, keyed by identityOf(), each with the first line that shows the
/// leadership.
using LeadersByTerm = std::map<std::uint64_t, std::map<std::string, std::uint32_t>>;

/// Returns a key that is the same for all spellings of a node, such as "S3", "node-3" and "3".
std::string identityOf(std::string_view name);

/// Finds an unparsed line in which a node may be claiming leadership of a term that another node
/// leads. The detector knows no keywords. It considers the line's position, and which other nodes
/// write lines of the same shape, that is, the same letters with different numbers.
class UnparsedLeaderDetector
{
public:
    UnparsedLeaderDetector();

    /// Adds a line. `writer` is the name of the line's node, and may be empty. `role` is the role
    /// that the line gives that node.
    void add(const ParsedLine&, EventRef, std::string_view writer, std::optional<RaftRole> role);

    /// Takes over the line shapes that were harmless in the previous run, because the same program
    /// wrote both runs.
    void continueAfter(const UnparsedLeaderDetector& before, const LeadersByTerm& inferred)
    {
        m_harmless = before.assess(inferred).harmless;
    }

    /// Sets RaftOptions::unreadLines, and RaftOptions::onLeaders if an unparsed line may be a
    /// second leader's claim. `inferred` holds the leaders that no logged role shows.
    void reportTo(RunBuilder&, const LeadersByTerm& inferred) const;

private:
    using LineShape = std::uint64_t;

    struct Member
    {
        std::optional<RaftRole> role{};
        std::uint64_t term = 0; ///< the last term that the node has stated
        /// The term of the node's last campaign; 0 until a line states it.
        std::uint64_t campaign = 0;
    };

    /// The first line of a given shape that a node writes with a given term.
    struct UnparsedLine
    {
        EventRef mark{};
        std::uint32_t line = 0;
        bool campaigns = false; ///< true if the node campaigns for this term
        bool hasRole = false; ///< true if an earlier line has given the node a role
        std::size_t numbers = 0; ///< how many numbers the line has besides the node and the term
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
    LeadersByTerm m_leaders; ///< the leaders that logged roles show
    std::map<LineShape, std::map<std::pair<std::uint64_t, std::string>, UnparsedLine>> m_unread;
    std::set<LineShape> m_harmless; ///< shapes that earlier runs showed to be harmless
    std::size_t m_unreadLines = 0;
    bool m_showsCampaigns = false;
};

} // namespace lightcone::real::logs

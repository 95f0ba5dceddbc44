#include "engine/real/logs/run/shared_lanes.h"

#include <fmt/format.h>
#include <map>
#include <set>
#include <utility>

namespace lightcone::real::logs {
namespace {

/// Returns true if the line begins another excerpt of the same member's log.
bool beginsExcerpt(const RaftFacts& facts)
{
    return facts.seam != analysis::checkers::raft::Action::None;
}

/// Searches the facts of one lane for two files that were written at the same time.
class OverlapDetector
{
public:
    /// Adds a line. Returns a description of the overlap that it reveals, or an empty string.
    std::string add(const RunBuilder& builder, const RunBuilder::EventInfo& line,
                    const RaftFacts& facts)
    {
        if (beginsExcerpt(facts)) {
            m_last.reset();
        }
        if (const auto before =
                line.resolution > Duration{} ? std::exchange(m_last, line) : std::nullopt;
            before && before->location.input != line.location.input
            && line.at + line.resolution <= before->at) {
            return fmt::format("{} and {} overlap in time", builder.fileOf(before->location),
                               builder.fileOf(line.location));
        }
        return {};
    }

private:
    std::optional<RunBuilder::EventInfo> m_last; ///< the last line with a timestamp
};

/// Detects a lane that campaigns for and wins the same term twice, which one node cannot do.
class DoubleWinDetector
{
public:
    /// Adds a line's facts. Returns a description of the double win, or an empty string.
    std::string add(const RaftFacts& facts)
    {
        if (beginsExcerpt(facts)) {
            *this = {};
        }
        if (facts.role == RaftRole::Candidate) {
            m_campaigns = true;
            m_campaignTerm = facts.term;
        } else if (facts.role == RaftRole::Leader) {
            const bool wins = std::exchange(m_campaigns, false);
            const auto term = facts.term || !wins ? facts.term : m_campaignTerm;
            if (term && !m_ledTerms.insert(*term).second && wins) {
                return fmt::format("it wins term {} twice", *term);
            }
        }
        return {};
    }

private:
    bool m_campaigns = false;
    std::optional<std::uint64_t> m_campaignTerm;
    std::set<std::uint64_t> m_ledTerms;
};

/// Returns an empty string if `evidence` is empty.
std::string describeSharedLane(const RunBuilder& builder, NodeId lane, const std::string& evidence)
{
    return evidence.empty() ? evidence
                            : fmt::format("lane {} may hold the lines of several nodes: {}",
                                          builder.nameOf(lane), evidence);
}

/// Returns true if a node other than `node` has written a line.
bool hasOtherWriter(const RunBuilder& builder, NodeId node)
{
    for (EventRef event(1); event.value <= builder.size(); ++event.value) {
        if (const auto line = builder.eventInfo(event);
            line.node && line.node != node && !line.text.empty()) {
            return true;
        }
    }
    return false;
}

/// Returns the reason why one lane may hold the lines of several nodes. Returns an empty string if
/// the nodes can be told apart, or if no node reports that it leads.
std::string whyLanesAreShared(const RunBuilder& builder)
{
    std::map<NodeId, std::pair<OverlapDetector, DoubleWinDetector>> lanes;
    std::string why;
    NodeId leader;
    for (const auto& [event, facts] : builder.facts()) {
        const auto line = builder.eventInfo(event);
        leader = facts.role == RaftRole::Leader ? line.node : leader;
        if (why.empty()) {
            auto& [overlaps, wins] = lanes[line.node];
            const auto overlap = overlaps.add(builder, line, facts);
            why =
                describeSharedLane(builder, line.node, overlap.empty() ? wins.add(facts) : overlap);
        }
    }
    if (leader && !hasOtherWriter(builder, leader)) {
        return fmt::format("all lines are in lane {}, so there is no second node to compare",
                           builder.nameOf(leader));
    }
    return leader ? why : "";
}

} // namespace

void doubtSharedLanes(RunBuilder& builder)
{
    auto& verdict = builder.raftOptions().onLeaders;
    const bool mayHold = !verdict || verdict->status() == analysis::checkers::VerdictStatus::Holds;
    if (auto why = mayHold ? whyLanesAreShared(builder) : ""; !why.empty()) {
        verdict = analysis::checkers::Verdict::notChecked(std::move(why));
    }
}

std::string whyFilesAreOfSeveralNodes(const RunBuilder& builder, NodeId lane)
{
    OverlapDetector overlaps;
    for (const auto& [event, facts] : builder.facts()) {
        const auto line = builder.eventInfo(event);
        if (const auto overlap = line.node == lane ? overlaps.add(builder, line, facts) : "";
            !overlap.empty()) {
            return describeSharedLane(builder, lane, overlap);
        }
    }
    return {};
}

} // namespace lightcone::real::logs

#include "engine/real/logs/summary/reasons.h"

#include "engine/real/logs/members/format_scanner.h"
#include "engine/real/logs/summary/reason_phrases.h"

#include <algorithm>

namespace lightcone::real::logs {
namespace {

using namespace std::chrono_literals;
using explain::episodes::LogGap;
using explain::episodes::LoggedReason;

/// The max time by which a clue can precede the election that it explains. The line that ends the
/// former leader's leadership has no such limit.
constexpr Duration reachOfClues = 60s;
/// The min delay that can explain an election, given the usual election timeout of one second.
constexpr Duration minDelay = 500ms;
constexpr Duration slackOfDelays = 2s;
constexpr std::size_t delaysSearched = 64;
constexpr std::size_t lastLinesSearched = 3;
constexpr std::size_t contextLinesSearched = 40;
constexpr std::size_t contextLinesOfNode = 2;

/// Returns the duration that a line about a slow disk or a late heartbeat states, or zero.
Duration delayIn(std::string_view text)
{
    for (const std::string_view cue : {"exceeded-duration", "timeout for", "duration of", "took"}) {
        auto word = textAfter(text, cue);
        word.remove_prefix(std::min(word.find_first_not_of(" =:\""), word.size()));
        word = word.substr(0, word.find_first_of(" ,)\""));
        if (const auto delay = parseDuration(word)) {
            return *delay;
        }
        if (FormatScanner scan; scan(word, "%dm%d")) { // Go writes "1m2.5s"
            return std::chrono::minutes(std::min<std::uint64_t>(scan.number(0), 1'000) + 1);
        }
    }
    return {};
}

/// Finds the reason for one election. Tries the possible reasons in order, from the most direct
/// evidence to the least direct.
class ReasonFinder
{
public:
    ReasonFinder(const Election& election, const LeadershipHistory& found,
                 const RunBuilder& builder)
        : m_found(found)
        , m_builder(builder)
        , m_former(election.former ? &found.all[*election.former] : nullptr)
        , m_winner(election.winner ? &found.all[*election.winner] : nullptr)
    {
        for (const auto place : election.campaigns) {
            const auto& campaign = found.campaigns[place];
            if (m_winner == nullptr || mayPrecede(campaign.line, m_winner->begin)) {
                m_campaigns.push_back(&campaign);
            }
        }
        // Prefer a campaign with the candidate's own lines, and then the winner's campaign. A
        // losing candidate may have been the only node that lost contact with the leader.
        const auto weight = [this](const Campaign* each) {
            return (each->isFirstHand() ? 2 : 0)
                + (m_winner != nullptr && each->node == m_winner->node ? 1 : 0);
        };
        const auto best = std::ranges::max_element(m_campaigns, {}, weight);
        m_campaign = best != m_campaigns.end() ? *best : nullptr;
        m_end = m_winner != nullptr ? m_winner->begin : m_campaigns.back()->line;
        m_begin = m_campaign != nullptr ? m_campaign->line : m_end;
        if (m_former != nullptr && m_former->end && mayPrecede(m_former->end, m_end)) {
            m_ending = m_former->end;
        }
    }

    ElectionExplanation find() &&
    {
        const bool isKnown = removal() || handOver()
            || (m_ending.clue != ElectionClue::LostQuorum && ending()) || delay() || ending()
            || request() || higherTerm() || lastLeaderLines();
        if (!isKnown) {
            const bool isOfCandidate =
                !isDeposedEarlier() && (start() || unreachable() || silence() || timer());
            if (!isOfCandidate && !stepDown() && !statedByCandidate()) {
                give(LoggedReason::Unknown, {m_begin});
            }
            if (m_result.namesFormer) {
                addGap();
            }
        }
        addContext();
        return std::move(m_result);
    }

private:
    bool give(LoggedReason reason, std::vector<CitedLine> lines, NodeId witness = {})
    {
        std::erase_if(lines, [](const CitedLine& line) { return !line; });
        m_result = {reason, witness, std::move(lines)};
        return true;
    }

    [[nodiscard]] bool isOfFormer(const CitedLine& line) const
    {
        return m_former == nullptr || m_former->isImplied || line.rank > m_former->begin.rank;
    }

    /// Returns the newest of these lines before the election's end, unless that line is too old to
    /// explain the election.
    [[nodiscard]] CitedLine recentOf(const std::vector<CitedLine>& lines) const
    {
        const auto after = std::ranges::upper_bound(lines, m_end.rank, {}, &CitedLine::rank);
        const auto line = after != lines.begin() ? *std::prev(after) : CitedLine();
        return line && isOfFormer(line) && m_begin.at - line.at < reachOfClues ? line : CitedLine();
    }

    bool removal()
    {
        const auto lines =
            m_former != nullptr ? m_found.removals.find(m_former->node) : m_found.removals.end();
        const auto line = lines != m_found.removals.end() ? recentOf(lines->second) : CitedLine();
        const bool endedBefore =
            m_ending && m_ending.clue != ElectionClue::Removed && m_ending.rank < line.rank;
        return line && !endedBefore && give(LoggedReason::Removed, {line});
    }

    bool handOver()
    {
        const auto reported =
            std::ranges::find(m_campaigns, ElectionClue::TakeOver,
                              [](const Campaign* each) { return each->trigger.clue; });
        const auto received = reported != m_campaigns.end() ? (*reported)->trigger : CitedLine();
        auto sent = m_former != nullptr ? m_former->transfer : CitedLine();
        const bool reachesWinner =
            received || !sent.peer || m_winner == nullptr || sent.peer == m_winner->node;
        const bool failed = !received && m_ending.clue == ElectionClue::LostQuorum;
        if (!mayPrecede(sent, m_end) || m_begin.at - sent.at > reachOfClues || !reachesWinner
            || failed) {
            sent = {};
        }
        if (!sent && !received) {
            return false;
        }
        const bool stops = m_ending.clue == ElectionClue::Shutdown;
        give(stops ? LoggedReason::ShutdownAndHandOver : LoggedReason::HandOver,
             {stops ? m_ending : CitedLine(), sent ? sent : received});
        if (!sent && !stops) {
            addGap();
        }
        return true;
    }

    bool ending()
    {
        if (m_ending.clue == ElectionClue::OtherReason && m_former->recovery) {
            return give(LoggedReason::Fatal, {m_ending, m_former->recovery});
        }
        return m_ending && give(reasonOfEnd(m_ending.clue), {m_ending});
    }

    [[nodiscard]] std::string_view textOf(const CitedLine& line) const
    {
        return line ? m_builder.eventInfo(line.event).text : std::string_view();
    }

    [[nodiscard]] CitedLine lineBefore(NodeId node, const CitedLine& line) const
    {
        return logs::lineBefore(m_builder, node, line);
    }

    /// Searches the former leader's last lines for common phrases about a shutdown or a lost
    /// quorum. This is the fallback for programs whose messages no importer knows.
    bool lastLeaderLines()
    {
        if (m_former == nullptr || m_builder.hasClues()) {
            return false;
        }
        if (const auto& down = m_former->stepDown; down && down.rank < m_begin.rank) {
            return mentionsLostQuorum(textOf(down)) && give(LoggedReason::LostQuorum, {down});
        }
        auto line = lineBefore(m_former->node, m_begin);
        if (line && line.event == m_former->fatalError.event) {
            return give(LoggedReason::Fatal, {line});
        }
        for (std::size_t i = 0; i < lastLinesSearched && line && isOfFormer(line); ++i) {
            if (mentionsShutdown(textOf(line))) {
                return give(LoggedReason::Shutdown, {line});
            }
            line = lineBefore(line.node, line);
        }
        return false;
    }

    /// Looks for a slow disk or late heartbeats on the former leader. A leader logs a delay when
    /// the delay ends, which may be after the election.
    bool delay()
    {
        const auto lines =
            m_former != nullptr ? m_found.delays.find(m_former->node) : m_found.delays.end();
        if (lines == m_found.delays.end()) {
            return false;
        }
        const auto begin = m_ending ? std::min(m_ending.at, m_begin.at) : m_begin.at;
        const std::span all(lines->second);
        const auto first = std::partition_point(all.begin(), all.end(), [&](const CitedLine& line) {
            return line.at < begin - slackOfDelays;
        });
        CitedLine best;
        const auto later = all.subspan(static_cast<std::size_t>(first - all.begin()));
        for (const auto& line : later.first(std::min(later.size(), delaysSearched))) {
            const auto length = delayIn(m_builder.eventInfo(line.event).text);
            const bool covers = length >= minDelay && line.resolution != Duration::zero()
                && line.at - length < begin + m_begin.resolution && isOfFormer(line);
            best = covers && (!best || line.clue < best.clue) ? line : best;
        }
        return best
            && give(best.clue == ElectionClue::SlowDisk ? LoggedReason::SlowDisk
                                                        : LoggedReason::LateHeartbeats,
                    {best, m_ending});
    }

    bool request()
    {
        const auto line = recentOf(m_found.requests);
        return line && give(LoggedReason::Request, {line});
    }

    /// Detects a disruptive node: a node that has campaigned repeatedly without winning deposes a
    /// healthy leader with its higher term.
    bool higherTerm()
    {
        if (m_former == nullptr || !m_former->deposedBy || m_campaigns.empty()
            || !mayPrecede(m_former->stepDown, m_end)) {
            return false;
        }
        const auto& deposed = m_former->deposedBy;
        // The first candidate need not be the sender of the higher term, because another node may
        // have passed the term on.
        const auto& first = *m_campaigns.front();
        std::size_t campaigns = 0;
        for (const auto* each : m_campaigns) {
            const bool isBefore = each->line.at + each->line.resolution < deposed.at;
            if (isBefore && each->node != first.node) {
                return false;
            }
            campaigns += each->node == first.node && each->isFirstHand()
                    && each->line.at < deposed.at + deposed.resolution
                ? 1
                : 0;
        }
        return campaigns > 1 && give(LoggedReason::HigherTerm, {first.line, deposed}, first.node);
    }

    /// Returns true if a higher term deposed the former leader before this campaign. The
    /// candidate's timeout is then only a consequence, not the reason.
    [[nodiscard]] bool isDeposedEarlier() const
    {
        return m_former != nullptr && m_former->deposedBy
            && m_former->deposedBy.at + m_begin.resolution + minDelay < m_begin.at
            && m_campaigns.size() > 1;
    }

    bool start()
    {
        const auto* campaign = m_campaign;
        if (campaign == nullptr || !campaign->boot
            || campaign->line.at - campaign->boot.at >= reachOfClues) {
            return false;
        }
        // Without known messages, the log does not show whether the node had a leader in earlier
        // terms. Only a campaign up to term 1 then counts as the first.
        const bool isFirst = campaign->ballot.value_or(campaign->term.value_or(0)) <= 1
            || (m_builder.hasClues() && (!campaign->ballot || timerLine()));
        return (campaign->trigger || (m_former == nullptr && isFirst))
            && (m_winner == nullptr || m_winner->isFirstHand)
            && give(LoggedReason::Start, {campaign->line}, campaign->node);
    }

    bool unreachable()
    {
        CitedLine best;
        const auto search = [&](const std::vector<UnreachablePeer>& all) {
            for (const auto& [first, last] : all) {
                const auto& line = isOfFormer(first) ? first : last;
                const bool isLeader = m_former != nullptr
                    ? line.node != m_former->node && (!line.peer || line.peer == m_former->node)
                    : !line.peer;
                best =
                    isLeader && isOfFormer(line) && (!best || line.rank < best.rank) ? line : best;
            }
        };
        if (m_campaign != nullptr) {
            search(m_campaign->unreached);
        } else {
            search(m_winner->unreached);
        }
        return best && give(LoggedReason::Unreachable, {best}, best.node);
    }

    bool silence()
    {
        return m_campaign != nullptr && m_campaign->trigger.clue == ElectionClue::NoHeartbeat
            && (m_former != nullptr ? m_former->node != m_campaign->node : !m_campaign->boot)
            && give(LoggedReason::HeartbeatsStopped, {m_campaign->trigger}, m_campaign->node);
    }

    /// Returns the candidate's line that reports an expired election timer: the campaign's first
    /// line, or the line before it.
    [[nodiscard]] CitedLine timerLine() const
    {
        if (m_campaign != nullptr ? !m_campaign->isFirstHand() : m_begin.node != m_winner->node) {
            return {};
        }
        if (m_begin.clue == ElectionClue::NoHeartbeat
            || mentionsTimerExpiry(textOf(m_begin), m_campaign != nullptr)) {
            return m_begin;
        }
        const auto before = m_builder.hasClues() ? CitedLine() : lineBefore(m_begin.node, m_begin);
        return before && m_begin.at - before.at <= minDelay + before.resolution
                && mentionsTimerExpiry(textOf(before), false)
            ? before
            : CitedLine();
    }

    bool timer()
    {
        const auto line = timerLine();
        if (!line) {
            return false;
        }
        give(LoggedReason::HeartbeatsStopped, {line}, line.node);
        // Name the former leader only if it led the directly preceding term, and for long enough.
        // Otherwise, the candidate may never have heard of that leader.
        const auto own = m_campaign != nullptr ? m_campaign->term : std::nullopt;
        const auto term = own || m_winner == nullptr ? own : m_winner->term;
        m_result.namesFormer = m_former != nullptr && m_former->node != line.node
            && !m_builder.hasClues() && m_former->term && term == *m_former->term + 1
            && line.at - m_former->begin.at > line.resolution + minDelay;
        return true;
    }

    /// Uses the reason that the former leader states for stepping down. If the leader only learns
    /// of a higher term from the winner, its line does not explain the election.
    bool stepDown()
    {
        if (m_former == nullptr) {
            return false;
        }
        if (const auto& deposed = m_former->deposedBy; deposed && mayPrecede(deposed, m_end)) {
            return (m_campaign != nullptr || deposed.peer != m_winner->node)
                && give(LoggedReason::Stated, {deposed});
        }
        const auto& down = m_former->stepDown;
        return down && down.rank <= m_begin.rank && mentionsReason(textOf(down))
            && give(LoggedReason::Stated, {down});
    }

    bool statedByCandidate()
    {
        const auto* campaign = m_campaign;
        const bool isOwnLine =
            campaign != nullptr ? campaign->isFirstHand() : m_begin.node == m_winner->node;
        return isOwnLine && mentionsReason(textOf(m_begin))
            && give(LoggedReason::StatedByCandidate, {m_begin}, m_begin.node);
    }

    /// Adds the node's last lines before `end` that report a problem. Without such lines, adds its
    /// last line if `wantsLastLine` is true.
    void addContextOf(NodeId node, const CitedLine& end, bool wantsLastLine)
    {
        const auto last = lineBefore(node, end);
        // A crashed leader may have written its last lines long before the election, so measure
        // their age from its last line.
        const bool isFormer = m_former != nullptr && node == m_former->node;
        const auto isRelevant = [&](const CitedLine& line) {
            return line && isOfFormer(line) && (isFormer ? last : end).at - line.at < reachOfClues;
        };
        std::size_t found = 0;
        auto line = last;
        for (std::size_t i = 0;
             i < contextLinesSearched && found < contextLinesOfNode && isRelevant(line); ++i) {
            if (mentionsProblem(textOf(line))) {
                m_result.context.push_back(line);
                ++found;
            }
            line = lineBefore(node, line);
        }
        if (found == 0 && wantsLastLine && isRelevant(last)) {
            m_result.context.push_back(last);
        }
    }

    /// Adds earlier lines as context if the reason is unknown or incomplete. The log may state the
    /// cause in a wording that was not recognised.
    void addContext()
    {
        const auto reason = m_result.reason;
        if (reason == LoggedReason::Restart) {
            return addContextOf(m_former->node, m_ending, true);
        }
        const bool isUnknown = reason == LoggedReason::Unknown;
        const bool isTimeout = reason == LoggedReason::HeartbeatsStopped;
        const bool lacksLeadersSide = isUnknown || isTimeout || reason == LoggedReason::Unreachable
            || reason == LoggedReason::StatedByCandidate;
        const bool hasFormer = m_former != nullptr && m_result.namesFormer;
        if (lacksLeadersSide && hasFormer) {
            const auto& down = m_former->stepDown;
            const bool hasSteppedDown = down && down.rank < m_begin.rank;
            addContextOf(m_former->node, hasSteppedDown ? down : m_begin, isUnknown);
            if (hasSteppedDown && isUnknown) {
                m_result.context.push_back(down);
            }
        }
        if ((isUnknown || isTimeout) && (!hasFormer || m_former->node != m_begin.node)) {
            addContextOf(m_begin.node, m_begin, isUnknown);
        }
    }

    [[nodiscard]] bool lacksLines(NodeId node) const
    {
        const auto first = m_builder.endsOf(node).first;
        return !first || m_builder.eventInfo(first).rank > m_end.rank;
    }

    /// Records which node's log is missing, ends early or is silent, and could otherwise explain
    /// the election.
    void addGap()
    {
        auto& result = m_result;
        const bool isUnknown =
            result.reason == LoggedReason::Unknown || result.reason == LoggedReason::Stated;
        const auto set = [&](LogGap gap, NodeId node, EventRef line = {}) {
            result.gap = gap;
            result.gapOf = node;
            result.gapLine = line;
        };
        const auto candidate = m_campaign != nullptr ? m_campaign->node
            : m_winner != nullptr                    ? m_winner->node
                                                     : NodeId();
        if (m_former != nullptr && lacksLines(m_former->node)) {
            set(LogGap::Missing, m_former->node);
        } else if (isUnknown && lacksLines(candidate)) {
            set(LogGap::Missing, candidate);
        } else if (m_former == nullptr || m_winner == nullptr
                   || result.reason == LoggedReason::Start
                   || result.reason == LoggedReason::Stated) {
            return;
        } else if (m_former->end && m_former->end.clue == ElectionClue::None
                   && m_former->beforeEnd.rank < m_begin.rank) {
            set(LogGap::Restarts, m_former->node, m_former->end.event);
        } else if (const auto last = m_builder.endsOf(m_former->node).second;
                   m_builder.eventInfo(last).rank < m_begin.rank) {
            set(LogGap::Ends, m_former->node, last);
        } else if (!isUnknown && m_builder.hasClues()) {
            set(LogGap::Silent, m_former->node);
        }
    }

    const LeadershipHistory& m_found;
    const RunBuilder& m_builder;
    const Leadership* m_former;
    const Leadership* m_winner;
    std::vector<const Campaign*> m_campaigns;
    const Campaign* m_campaign = nullptr; ///< the campaign whose reason is searched
    CitedLine m_begin;
    CitedLine m_end;
    /// The line that ended the former leadership, if that line precedes the election's end.
    CitedLine m_ending;
    ElectionExplanation m_result;
};

} // namespace

LoggedReason reasonOfEnd(ElectionClue clue)
{
    switch (clue) {
    case ElectionClue::None:
        return LoggedReason::Restart;
    case ElectionClue::Shutdown:
        return LoggedReason::Shutdown;
    case ElectionClue::Fatal:
    case ElectionClue::Recovery:
        return LoggedReason::Fatal;
    case ElectionClue::LostQuorum:
        return LoggedReason::LostQuorum;
    case ElectionClue::LostLock:
        return LoggedReason::LostLock;
    case ElectionClue::Removed:
        return LoggedReason::Removed;
    default:
        return LoggedReason::Stated;
    }
}

ElectionExplanation explanationOf(const Election& election, const LeadershipHistory& found,
                                  const RunBuilder& builder)
{
    return ReasonFinder(election, found, builder).find();
}

} // namespace lightcone::real::logs

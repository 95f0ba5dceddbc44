#include "engine/real/logs/summary/leaderships.h"

#include <algorithm>
#include <utility>

namespace lightcone::real::logs {
namespace {

using namespace std::chrono_literals;
using analysis::checkers::raft::Action;

/// Election timeouts are at most ten seconds, so campaigns that are further apart than this belong
/// to different elections.
constexpr Duration gapOfCampaigns = 30s;
constexpr Duration gapOfPreVotes = 15s;
/// The max time between the lines in which two nodes report the same event.
constexpr Duration sameMoment = 3s;
constexpr Duration longestStop = 60s;
constexpr Duration calmAfterFull = 1h;
constexpr Duration gapOfClusters = 5min;

// These limits bound the work for a hostile log.
constexpr std::size_t maxPeers = 8;
constexpr std::size_t leadershipsSearched = 4;
constexpr std::size_t maxWaitingCampaigns = 1'000;

/// Finds leaderships, campaigns and elections by reading the Raft facts in trace order.
class LeadershipFinder
{
public:
    explicit LeadershipFinder(const RunBuilder& builder)
        : m_builder(builder)
    {
    }

    LeadershipHistory find() &&
    {
        for (const auto& [mark, facts] : m_builder.facts()) {
            const auto seen = m_builder.eventInfo(mark);
            if (!isClient(seen.node)) {
                add({mark, seen.node, facts.peer, facts.clue, seen.rank, seen.at, seen.resolution,
                     facts.isGuess},
                    facts);
            }
        }
        addUnwon(splitIntoSeries(m_pending));
        return std::move(m_found);
    }

private:
    struct Member
    {
        std::optional<RaftRole> role{};
        std::optional<std::uint64_t> term{};
        bool hasOtherRoles = false; ///< true if the node has logged a role other than leader
        bool isDeposed = false; ///< true if a role column still says "leader" after a step-down
        std::optional<std::size_t> leads{};
        std::optional<std::size_t> campaign{};
        bool announced = false; ///< true if the node has announced a campaign, but no role since
        NodeId follows{};
        bool knowsLeader = false; ///< true if the node has known a leader since `boot`
        CitedLine last{};
        CitedLine boot{};
        CitedLine stop{};
        CitedLine fatalError{};
        CitedLine higherTerm{};
        std::vector<UnreachablePeer> unreached{};
    };

    using Series = std::vector<std::vector<std::size_t>>;

    void add(const CitedLine& line, const RaftFacts& facts)
    {
        auto& member = m_members[line.node];
        if (facts.restarted) {
            boot(line, member);
        }
        if (facts.lostLeader) {
            imply(facts.lostLeader, {}, line);
            member.knowsLeader = true;
            if (member.campaign && member.role != RaftRole::Follower) {
                m_found.campaigns[*member.campaign].boot = {};
                m_found.campaigns[*member.campaign].leadership = newest();
            }
        }
        // If the node still has the same role well after a shutdown, it has not stopped. A
        // supervisor such as Patroni has only restarted its database.
        if (member.stop.clue == ElectionClue::Shutdown && facts.role && facts.role == member.role
            && !facts.term && line.at - member.stop.at > sameMoment) {
            member.stop = {};
        }
        addClue(line, facts, member);
        addRole(line, facts, member);
        addVote(line, facts, member);
        if (facts.leader.value_or(NodeId()) && facts.role != RaftRole::Leader) {
            const auto leader = facts.leader.value_or(NodeId());
            if (std::exchange(member.follows, leader) != leader || facts.term) {
                claim(leader, facts.term, line, false);
            }
            member.knowsLeader = true;
        }
        member.last = line;
    }

    [[nodiscard]] std::optional<std::size_t> newest() const
    {
        return m_found.all.empty() || m_isOutdated ? std::nullopt
                                                   : std::optional(m_found.all.size() - 1);
    }

    void boot(CitedLine line, Member& member)
    {
        line.clue = ElectionClue::None;
        endLeadership(line, member);
        member = {.hasOtherRoles = member.hasOtherRoles, .boot = line};
    }

    static bool isStopping(const Member& member, const CitedLine& line)
    {
        return member.stop && line.at - member.stop.at < longestStop;
    }

    void endLeadership(const CitedLine& line, const Member& member)
    {
        if (member.leads && !m_found.all[*member.leads].end) {
            m_found.all[*member.leads].end = line;
            m_found.all[*member.leads].beforeEnd = member.last;
        }
    }

    void addClue(CitedLine line, const RaftFacts& facts, Member& member)
    {
        switch (line.clue) {
        case ElectionClue::Shutdown:
        case ElectionClue::Fatal:
            if (!isStopping(member, line) || member.stop.clue < line.clue) {
                m_found.notices.push_back(member.stop = line);
            }
            endLeadership(line, member);
            break;
        case ElectionClue::FatalError:
            addFatalError(line, member);
            break;
        case ElectionClue::LeadershipTransfer:
        case ElectionClue::LostQuorum:
            if (!member.leads && member.role.value_or(RaftRole::Leader) == RaftRole::Leader) {
                imply(line.node, facts.term, line);
            }
            if (line.clue == ElectionClue::LostQuorum) {
                endLeadership(line, member);
            } else if (member.leads) {
                auto& handOver = m_found.all[*member.leads].transfer;
                handOver = handOver && line.at - handOver.at < sameMoment ? handOver : line;
            }
            break;
        case ElectionClue::LostLock:
        case ElectionClue::OtherReason:
            endLeadership(line, member);
            break;
        case ElectionClue::Recovery:
            endLeadership(line, member);
            if (member.leads) {
                m_found.all[*member.leads].recovery = line;
            }
            break;
        case ElectionClue::Request:
            m_found.requests.push_back(line);
            break;
        case ElectionClue::SlowDisk:
        case ElectionClue::LateHeartbeats:
            m_found.delays[line.node].push_back(line);
            break;
        case ElectionClue::ProbeFailed:
            m_found.contacts[line.node].push_back(line);
            break;
        case ElectionClue::Unreachable:
        case ElectionClue::Reached:
            m_found.contacts[line.node].push_back(line);
            addReach(line, member);
            break;
        case ElectionClue::Added:
        case ElectionClue::Removed:
            line.peer = line.peer ? line.peer : line.node;
            addMembership(line, member);
            break;
        case ElectionClue::Full:
            if (!m_full || line.at - m_full.at > calmAfterFull) {
                m_found.notices.push_back(line);
            }
            m_full = line;
            break;
        case ElectionClue::TakeOver:
            imply(line.peer, facts.term, line);
            break;
        case ElectionClue::HigherTerm:
            member.higherTerm = line;
            break;
        case ElectionClue::NoHeartbeat:
        case ElectionClue::None:
            break;
        }
    }

    /// Records a fatal error. Errors in quick succession are reported only once.
    void addFatalError(const CitedLine& line, Member& member)
    {
        if (!member.fatalError || line.at - member.fatalError.at > longestStop) {
            m_found.notices.push_back(member.fatalError = line);
        }
        if (member.leads) {
            m_found.all[*member.leads].fatalError = line;
        }
    }

    void addReach(const CitedLine& line, Member& member)
    {
        auto& all = member.unreached;
        const auto known = std::ranges::find(
            all, line.peer, [](const UnreachablePeer& each) { return each.last.peer; });
        if (line.clue == ElectionClue::Reached) {
            all.erase(known, known == all.end() ? known : std::next(known));
        } else if (isStopping(member, line)) { // a stopping node closes its own connections
            return;
        } else if (known != all.end()) {
            *known = {line.at - known->last.at > longestStop ? line : known->first, line};
        } else if (all.size() < maxPeers) {
            all.push_back({line, line});
            // A candidate notices an unreachable peer only when it requests votes, so add the peer
            // to the running campaign.
            if (member.campaign
                && (member.role == RaftRole::Candidate || member.role == RaftRole::PreCandidate)) {
                auto& own = m_found.campaigns[*member.campaign].unreached;
                own.resize(std::min(own.size() + 1, maxPeers), all.back());
            }
        }
    }

    static std::vector<UnreachablePeer> recentlyUnreached(const Member& member,
                                                          const CitedLine& line)
    {
        auto recent = member.unreached;
        std::erase_if(recent, [&](const UnreachablePeer& each) {
            return line.at - each.last.at > longestStop;
        });
        return recent;
    }

    /// Records a membership change. Every member logs the change, but it is reported only once.
    void addMembership(const CitedLine& line, Member& member)
    {
        if (std::exchange(m_memberships[line.peer], line.clue) != line.clue) {
            m_found.notices.push_back(line);
            if (line.clue == ElectionClue::Removed) {
                m_found.removals[line.peer].push_back(line);
            }
        }
        if (line.clue == ElectionClue::Removed && line.peer == line.node) {
            endLeadership(line, member);
            member.stop = member.stop ? member.stop : line;
        }
    }

    void stepDown(const CitedLine& line, Member& member)
    {
        if (const auto leads = std::exchange(member.leads, std::nullopt)) {
            auto& leadership = m_found.all[*leads];
            leadership.stepDown = line;
            if (line.at - member.higherTerm.at < sameMoment) {
                leadership.deposedBy = member.higherTerm;
            }
        }
    }

    /// Returns true if the line shows that its writer no longer leads.
    [[nodiscard]] static bool deposes(const CitedLine& line, const RaftFacts& facts,
                                      const Leadership& leadership)
    {
        if (facts.term && leadership.term && *facts.term > *leadership.term) {
            return facts.role || !facts.termIsGuess;
        }
        // Another node may name the winner shortly before the winner's own last lines as a
        // candidate. Such lines do not end the leadership.
        return facts.role.value_or(RaftRole::Leader) != RaftRole::Leader
            && (leadership.isFirstHand || leadership.isImplied
                || line.at - leadership.begin.at > sameMoment);
    }

    void addRole(const CitedLine& line, const RaftFacts& facts, Member& member)
    {
        if (member.leads && deposes(line, facts, m_found.all[*member.leads])) {
            stepDown(line, member);
            member.isDeposed = facts.termIsGuess && member.hasOtherRoles;
        }
        const bool announces = facts.action == Action::Campaign || facts.timedOut;
        const bool campaigns =
            facts.role == RaftRole::Candidate || facts.role == RaftRole::PreCandidate;
        if (announces || campaigns) {
            addCampaign(line, facts, member);
        } else if (facts.role == RaftRole::Leader && !member.isDeposed) {
            lead(line, facts, member);
        } else if (facts.role && member.campaign && member.role != facts.role) {
            auto& yielded = m_found.campaigns[*member.campaign].yielded;
            yielded = yielded ? yielded : line;
        }
        if (facts.role) {
            member.announced = false;
            member.role = facts.role;
            member.hasOtherRoles = member.hasOtherRoles || facts.role != RaftRole::Leader;
            member.isDeposed = member.isDeposed && facts.role == RaftRole::Leader;
        }
        member.term = facts.term ? facts.term : member.term;
    }

    /// Handles a node that campaigns again after it has been a follower for a while. The node must
    /// have had a leader in that time. If no line has named that leader, the newest known
    /// leadership may be outdated.
    void noteEarlierCampaign(const CitedLine& line, Member& member)
    {
        const auto* last = member.campaign ? &m_found.campaigns[*member.campaign] : nullptr;
        member.follows = {};
        if (last != nullptr && last->yielded && line.at - last->yielded.at > sameMoment) {
            member.knowsLeader = true;
            m_isOutdated = !m_found.all.empty() && !m_found.all.back().isFirstHand
                && m_confirmed.rank < last->line.rank;
        }
    }

    void confirm(const CitedLine& line)
    {
        m_confirmed = line;
        m_isOutdated = false;
    }

    void addCampaign(const CitedLine& line, const RaftFacts& facts, Member& member)
    {
        const bool announces = facts.action == Action::Campaign || facts.timedOut;
        // A role column says "candidate" in every line of a campaign, which is not a new campaign.
        const bool repeats = !announces && member.role == facts.role && !facts.ballot
            && (!facts.term || facts.term == member.term);
        const bool goesOn = member.announced || repeats
            || (!announces && member.role == RaftRole::PreCandidate
                && facts.role == RaftRole::Candidate);
        if (!goesOn || !member.campaign) {
            noteEarlierCampaign(line, member);
            const bool isTrigger =
                line.clue == ElectionClue::NoHeartbeat || line.clue == ElectionClue::TakeOver;
            member.campaign = m_found.campaigns.size();
            m_found.campaigns.push_back({.node = line.node,
                                         .line = line,
                                         .leadership = newest(),
                                         .trigger = isTrigger ? line : CitedLine(),
                                         .boot = member.knowsLeader ? CitedLine() : member.boot,
                                         .unreached = recentlyUnreached(member, line)});
            m_pending.push_back(*member.campaign);
        }
        member.announced = !facts.role;
        if (facts.role) {
            auto& campaign = m_found.campaigns[*member.campaign];
            campaign.preVote = facts.role == RaftRole::PreCandidate;
            campaign.ballot = facts.ballot ? facts.ballot : campaign.ballot;
            campaign.term = facts.term && !repeats ? facts.term : campaign.term;
            joinIfLate(*member.campaign);
        }
    }

    /// If the campaign is for a term that has already been won, adds it to that election.
    void joinIfLate(std::size_t place)
    {
        const auto& campaign = m_found.campaigns[place];
        const auto* leadership = m_found.all.empty() ? nullptr : &m_found.all.back();
        if (leadership == nullptr || !leadership->election || !leadership->term || !campaign.ballot
            || *campaign.ballot > *leadership->term || m_pending.empty()
            || m_pending.back() != place) {
            return;
        }
        auto& joined = m_found.elections[*leadership->election].campaigns;
        const auto last =
            joined.empty() ? leadership->begin : m_found.campaigns[joined.back()].line;
        if (campaign.line.at - std::max(last.at, leadership->begin.at) < gapOfPreVotes) {
            joined.push_back(place);
            m_pending.pop_back();
        }
    }

    void lead(const CitedLine& line, const RaftFacts& facts, Member& member)
    {
        member.knowsLeader = true;
        if (member.leads && m_found.all[*member.leads].isFirstHand) {
            m_confirmed = *member.leads + 1 == m_found.all.size() ? line : m_confirmed;
            // The node still leads, so an earlier line that seemed to end its leadership did not,
            // unless that line was a crash.
            auto& leadership = m_found.all[*member.leads];
            leadership.end =
                leadership.end.clue == ElectionClue::Fatal ? leadership.end : CitedLine();
            leadership.term = leadership.term ? leadership.term : facts.term;
            return;
        }
        const bool wins =
            member.role == RaftRole::Candidate || member.role == RaftRole::PreCandidate;
        const auto ballot =
            wins && member.campaign ? m_found.campaigns[*member.campaign].ballot : std::nullopt;
        claim(line.node, facts.term ? facts.term : ballot, line, true);
    }

    /// Records a vote or a refusal. If the candidate's own lines are missing, infers its campaign
    /// from the voter's line.
    void addVote(const CitedLine& line, const RaftFacts& facts, const Member& member)
    {
        const bool hears =
            facts.action == Action::ReceiveGrant || facts.action == Action::ReceiveRefusal;
        const bool answers = facts.action == Action::Grant || facts.action == Action::Refuse;
        const auto other = hears || answers ? facts.peer
            : facts.refused                 ? facts.refused
                                            : facts.vote.value_or(NodeId());
        if (!other || other == line.node) {
            return;
        }
        const auto candidate = hears ? line.node : other;
        const auto voter = hears ? other : line.node;
        auto& place = m_members[candidate].campaign;
        const auto* known = place ? &m_found.campaigns[*place] : nullptr;
        const bool fits = known != nullptr && line.at - known->line.at < gapOfPreVotes
            && (!facts.ballot || !known->ballot || facts.ballot <= known->ballot);
        if (!fits && !answers) {
            return;
        }
        if (!fits) {
            place = m_found.campaigns.size();
            m_found.campaigns.push_back({.node = candidate,
                                         .line = line,
                                         .ballot = facts.ballot,
                                         .preVote = facts.preVote,
                                         .leadership = newest(),
                                         .unreached = recentlyUnreached(member, line)});
            m_pending.push_back(*place);
            joinIfLate(*place);
        }
        auto& campaign = m_found.campaigns[place.value_or(0)];
        if (facts.refused || facts.action == Action::Refuse
            || facts.action == Action::ReceiveRefusal) {
            if (campaign.refusals.size() < maxPeers) {
                campaign.refusals.push_back({voter, candidate, facts.why});
            }
        } else if (!facts.preVote && (hears || answers)
                   && (!campaign.ballot || facts.ballot == campaign.ballot
                       || !campaign.isFirstHand())
                   && campaign.voters.size() < maxPeers * maxPeers) {
            campaign.ballot = campaign.isFirstHand() ? campaign.ballot : facts.ballot;
            campaign.preVote = campaign.preVote && campaign.isFirstHand();
            campaign.voters.push_back(voter);
        }
    }

    /// Records a leadership that a line only implies. For example, a node that reports a lost
    /// quorum must have been the leader.
    void imply(NodeId node, std::optional<std::uint64_t> term, const CitedLine& line)
    {
        const auto recent =
            std::span(m_found.all).last(std::min(m_found.all.size(), leadershipsSearched));
        if (!recent.empty() && recent.back().node == node) {
            confirm(line);
        }
        if (!node || std::ranges::contains(recent, node, &Leadership::node)
            || (!recent.empty() && line.at - recent.back().begin.at < sameMoment)) {
            return;
        }
        confirm(line);
        auto& member = m_members[node];
        const bool hasSteppedDown = member.role.value_or(RaftRole::Leader) != RaftRole::Leader;
        member.leads = hasSteppedDown ? std::nullopt : std::optional(m_found.all.size());
        m_found.all.push_back({.node = node,
                               .term = term,
                               .begin = line,
                               .isImplied = true,
                               .end = isStopping(member, line) ? member.stop : CitedLine()});
        if (term) {
            m_byTerm[*term] = m_found.all.size() - 1;
        }
    }

    /// Returns the index of the known leadership that matches a line's leader and term, if any.
    [[nodiscard]] std::optional<std::size_t>
    leadershipOf(NodeId node, std::optional<std::uint64_t> term, bool isFirstHand)
    {
        if (const auto known = term ? m_byTerm.find(*term) : m_byTerm.end();
            known != m_byTerm.end()) {
            // If the node wins the same term again after a restart or a new campaign, the win
            // belongs to another cluster.
            const auto& leadership = m_found.all[known->second];
            const auto& member = m_members[node];
            const bool isAnew = isFirstHand
                && (member.boot.rank > leadership.begin.rank
                    || (leadership.stepDown && member.role == RaftRole::Candidate));
            if (leadership.node == node && !isAnew) {
                return known->second;
            }
        }
        const auto* last = m_found.all.empty() ? nullptr : &m_found.all.back();
        const bool isLast = last != nullptr && last->node == node && (!term || !last->term)
            && (isFirstHand ? !last->isFirstHand && m_members[node].leads == m_found.all.size() - 1
                            : !last->isImplied || !term);
        return isLast ? std::optional(m_found.all.size() - 1) : std::nullopt;
    }

    /// Returns true if another node's statement that `node` leads is outdated, because a newer
    /// leader is already known.
    [[nodiscard]] bool isStale(NodeId node, std::optional<std::uint64_t> term,
                               const CitedLine& line) const
    {
        const auto& all = m_found.all;
        if (term) {
            return !all.empty() && all.back().term >= term;
        }
        return all.size() > 1 && all[all.size() - 2].node == node
            && line.at - all.back().begin.at < sameMoment;
    }

    void claim(NodeId node, std::optional<std::uint64_t> term, const CitedLine& line,
               bool isFirstHand)
    {
        auto place = leadershipOf(node, term, isFirstHand);
        if (!place && !isFirstHand && isStale(node, term, line)) {
            return;
        }
        const bool isNew = !place;
        if (!place) {
            place = m_found.all.size();
            m_found.elections.push_back({.former = formerOf(term, node, line), .winner = place});
            m_found.all.push_back({.node = node,
                                   .begin = line,
                                   .election = m_found.elections.size() - 1,
                                   .unreached = recentlyUnreached(m_members[line.node], line)});
        }
        if (*place + 1 == m_found.all.size()) {
            confirm(line);
        }
        auto& leadership = m_found.all[*place];
        leadership.term = leadership.term ? leadership.term : term;
        if (leadership.term) {
            m_byTerm[*leadership.term] = *place;
        }
        const bool confirms = isFirstHand && !leadership.isFirstHand;
        if (confirms && line.at - leadership.begin.at < sameMoment) {
            leadership.begin = line;
        }
        leadership.isFirstHand = leadership.isFirstHand || isFirstHand;
        if (isNew || confirms) {
            m_members[node].leads = place;
        }
        if (leadership.election && (isNew || (confirms && leadership.begin.event == line.event))) {
            takeCampaigns(leadership, m_found.elections[*leadership.election]);
        }
    }

    /// Returns true if the new leader and the line's writer may belong to another cluster than the
    /// last leader, because their logs begin much later. This is used only if the line has no term.
    [[nodiscard]] bool areStrangers(NodeId node, const CitedLine& line) const
    {
        const auto isLate = [this](NodeId each) {
            const auto first = m_builder.endsOf(each).first;
            return !first || m_builder.eventInfo(first).at - m_confirmed.at > gapOfClusters;
        };
        const auto last = m_builder.endsOf(m_found.all.back().node).second;
        return isLate(node) && isLate(line.node) && m_found.all.back().node != node
            && (!last || line.node != node
                || line.at - m_builder.eventInfo(last).at > gapOfClusters);
    }

    [[nodiscard]] std::optional<std::size_t> formerOf(std::optional<std::uint64_t> term,
                                                      NodeId node, const CitedLine& line) const
    {
        const auto& all = m_found.all;
        if (!newest() || (!term && areStrangers(node, line))) {
            return std::nullopt;
        }
        for (auto i = all.size(); i > 0 && all.size() - i < leadershipsSearched; --i) {
            if (!term || all[i - 1].term < term) {
                return i - 1;
            }
        }
        return std::nullopt;
    }

    [[nodiscard]] static bool isCalmAfter(const Campaign& campaign, Duration next)
    {
        return campaign.yielded
            ? next - campaign.yielded.at > sameMoment
            : next - campaign.line.at > (campaign.preVote ? gapOfPreVotes : gapOfCampaigns);
    }

    [[nodiscard]] Series splitIntoSeries(const std::vector<std::size_t>& campaigns) const
    {
        Series series;
        for (const auto place : campaigns) {
            const auto& campaign = m_found.campaigns[place];
            const auto* last = series.empty() ? nullptr : &m_found.campaigns[series.back().back()];
            // A candidate that became a follower and soon campaigns again, with no new leader in
            // between, is still in the same election.
            const bool waits = last != nullptr && last->node == campaign.node && last->yielded
                && !campaign.boot && campaign.line.at - last->line.at < gapOfPreVotes
                && campaign.leadership == last->leadership && last->ballot && !last->preVote;
            if (last == nullptr || (!waits && isCalmAfter(*last, campaign.line.at))) {
                series.emplace_back();
            }
            series.back().push_back(place);
        }
        return series;
    }

    void addUnwon(const Series& series)
    {
        for (const auto& each : series) {
            m_found.elections.push_back({each, m_found.campaigns[each.front()].leadership});
        }
    }

    /// Returns true if the campaign cannot be ordered relative to the win: the campaign is in
    /// another node's file, and has neither a timestamp nor a term.
    [[nodiscard]] bool isUnplaced(const Campaign& campaign, const Leadership& leadership) const
    {
        return !m_builder.hasTimes() && !campaign.ballot && !campaign.term
            && campaign.node != leadership.node
            && m_builder.eventInfo(campaign.line.event).location.input
            != m_builder.eventInfo(leadership.begin.event).location.input;
    }

    void takeCampaigns(const Leadership& leadership, Election& election)
    {
        std::vector<std::size_t> taken;
        std::vector<std::size_t> later;
        for (const auto place : m_pending) {
            const auto& campaign = m_found.campaigns[place];
            const bool isLater = leadership.term
                && (campaign.ballot ? campaign.ballot : campaign.term) > leadership.term;
            ((isLater || isUnplaced(campaign, leadership)) && later.size() < maxWaitingCampaigns
                 ? later
                 : taken)
                .push_back(place);
        }
        m_pending = std::move(later);
        auto series = splitIntoSeries(taken);
        if (!series.empty()) {
            const auto& last = m_found.campaigns[series.back().back()];
            const bool isOwn = last.node == leadership.node && !last.yielded && !last.preVote;
            if (isOwn || !isCalmAfter(last, leadership.begin.at)) {
                election.campaigns.insert(election.campaigns.end(), series.back().begin(),
                                          series.back().end());
                series.pop_back();
            }
        }
        addUnwon(series);
    }

    const RunBuilder& m_builder;
    LeadershipHistory m_found;
    std::map<NodeId, Member> m_members;
    std::map<std::uint64_t, std::size_t> m_byTerm; ///< the newest leadership of each term
    std::vector<std::size_t> m_pending; ///< the campaigns that belong to no election yet
    /// the last change of each member: added or removed
    std::map<NodeId, ElectionClue> m_memberships;
    CitedLine m_full;
    CitedLine m_confirmed; ///< the newest line that names the newest leader
    bool m_isOutdated = false; ///< true if an election with an unknown winner followed m_confirmed
};

} // namespace

bool mayPrecede(const CitedLine& one, const CitedLine& other)
{
    return one.node == other.node || other.resolution == Duration::zero()
        ? one.rank < other.rank
        : one.at < other.at + other.resolution;
}

CitedLine lineBefore(const RunBuilder& builder, NodeId node, const CitedLine& line)
{
    const auto event = builder.lineBefore(node, line.rank);
    if (!event) {
        return {};
    }
    const auto seen = builder.eventInfo(event);
    return {.event = event,
            .node = node,
            .rank = seen.rank,
            .at = seen.at,
            .resolution = seen.resolution};
}

LeadershipHistory leadershipsOf(const RunBuilder& builder)
{
    return LeadershipFinder(builder).find();
}

} // namespace lightcone::real::logs

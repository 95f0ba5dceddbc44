#include "engine/describe/utf8.h"
#include "engine/real/logs/input/pattern.h"
#include "engine/real/logs/summary/reason_phrases.h"
#include "engine/real/logs/summary/reasons.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <set>

namespace lightcone::real::logs {
namespace {

using explain::episodes::LoggedEpisode;
using explain::episodes::LoggedKind;

constexpr std::size_t longestQuoteWithPrefix = 110;
constexpr std::size_t longestQuote = 200;
constexpr std::size_t maxRefusals = 4;

void addOnce(std::vector<NodeId>& nodes, NodeId node, const RunBuilder& builder)
{
    const auto nameOf = [&](NodeId each) { return std::string_view(builder.nameOf(each)); };
    const auto place = std::ranges::lower_bound(nodes, nameOf(node), {}, nameOf);
    if (place == nodes.end() || *place != node) {
        nodes.insert(place, node);
    }
}

/// Returns the text without the columns that a logger puts before the message: bracketed fields,
/// levels, times, names of classes and source files, and the `key=value` pairs before `msg=`.
std::string_view withoutLoggerPrefix(std::string_view text)
{
    thread_local auto prefix =
        Pattern::compile(
            R"(^(?:\w+=(?:"[^"]*"|\S*) )+(?=(?:msg|message)=)|^(?:(?:\[[^\]"]*\]\s*|(?:[-|]+|[IWED]|)"
            R"((?i:trace|debug|info|warn|warning)|[\dTZ+-]*\d:\d\d:[\d.,:Z+-]+|\d{4}-\d\d-\d\d|)"
            R"([A-Za-z]\w*(?:(?:\.|::)[A-Za-z_][\w$]*){2,}|\S+\.[a-z]{1,4}:\d+\]?):?\s+):?\s*)+)"
            R"((?=\S))",
            Pattern::Anchors::Text)
            .value();
    return text.substr(prefix.search(text) ? prefix.group(0U).size() : 0);
}

/// Shortens a line for a quotation by omitting its middle. The end is kept, because it holds the
/// message after an unknown prefix, or the root cause after a chain of errors.
std::string quotedText(std::string_view line)
{
    const auto message = line.size() > longestQuoteWithPrefix ? withoutLoggerPrefix(line) : line;
    std::string text = message.size() < line.size() ? "…" : "";
    if (message.size() <= longestQuote) {
        return text.append(message);
    }
    const auto omitted = describe::utf8Prefix(message, message.size() - longestQuote / 2).size();
    return text.append(describe::utf8Prefix(message, longestQuote / 2))
        .append("…")
        .append(message.substr(omitted));
}

/// Returns the time between two lines, rounded to the coarser resolution of their timestamps.
/// Stores that resolution, but at least 1 ms, in `grain`.
std::optional<Duration> timeBetween(const CitedLine& from, const CitedLine& to, Duration& grain)
{
    if (from.resolution == Duration::zero() || to.resolution == Duration::zero()) {
        return std::nullopt;
    }
    const auto coarser = std::max(from.resolution, to.resolution);
    const auto time =
        to.at - from.at + (to.resolution > from.resolution ? coarser - Duration(1) : Duration());
    if (time < Duration::zero()) {
        return std::nullopt;
    }
    grain = std::max<Duration>(coarser, std::chrono::milliseconds(1));
    return time - time % coarser;
}

class SummaryWriter
{
public:
    explicit SummaryWriter(RunBuilder& builder)
        : m_builder(builder)
        , m_found(leadershipsOf(builder))
    {
    }

    void write()
    {
        for (const auto& [mark, episode] : m_builder.knownEpisodes()) {
            const CitedLine line{mark, m_builder.eventInfo(mark).node};
            addSummary(episode, {line}, line);
        }
        if (m_builder.raftOptions().summarises) {
            for (const auto& election : m_found.elections) {
                addElection(election);
            }
            addStepDowns();
        }
        addNotices();
    }

private:
    void addStepDowns()
    {
        if (!m_found.all.empty()) {
            addLastStepDown(m_found.all.back());
        }
        for (const auto& leadership : m_found.all) {
            const auto clue = leadership.end.clue;
            if ((clue == ElectionClue::LostQuorum || clue == ElectionClue::LostLock
                 || clue == ElectionClue::OtherReason)
                && !m_quoted.contains(leadership.end.event)) {
                addSummary({.kind = LoggedKind::StepDown,
                            .node = leadership.node,
                            .former = leadership.node,
                            .formerTerm = leadership.term,
                            .reason = reasonOfEnd(clue)},
                           {leadership.end}, leadership.end);
            }
        }
    }

    /// Adds an episode if the last leader steps down. No later election exists that would report
    /// this.
    void addLastStepDown(const Leadership& leadership)
    {
        using explain::episodes::LoggedReason;
        const auto& line = leadership.stepDown;
        const auto isLater = [&](const Campaign& each) {
            return each.line.rank > leadership.begin.rank;
        };
        if (!line || !leadership.isFirstHand || leadership.end || m_quoted.contains(line.event)
            || std::ranges::any_of(m_found.campaigns, isLater)) {
            return;
        }
        const auto text = m_builder.eventInfo(line.event).text;
        const auto reason = mentionsLostQuorum(text)       ? LoggedReason::LostQuorum
            : leadership.deposedBy || mentionsReason(text) ? LoggedReason::Stated
                                                           : LoggedReason::Unknown;
        auto context = problemsJustBefore(line);
        if (leadership.deposedBy) {
            context = {leadership.deposedBy};
        } else if (const auto before = lineBefore(m_builder, line.node, line);
                   reason == LoggedReason::Unknown && context.empty()
                   && before.rank > leadership.begin.rank) {
            context = {before};
        }
        addSummary({.kind = LoggedKind::StepDown,
                    .node = leadership.node,
                    .former = leadership.node,
                    .formerTerm = leadership.term,
                    .reason = reason},
                   {line}, line, context);
    }

    /// Returns the newest of the node's few lines before `last` that reports a problem, if any.
    [[nodiscard]] std::vector<CitedLine> problemsJustBefore(const CitedLine& last) const
    {
        constexpr std::size_t linesSearched = 3;
        constexpr Duration reach = std::chrono::minutes(1);
        auto line = lineBefore(m_builder, last.node, last);
        for (std::size_t i = 0; i < linesSearched && line && last.at - line.at < reach
             && !m_quoted.contains(line.event);
             ++i, line = lineBefore(m_builder, line.node, line)) {
            if (mentionsProblem(m_builder.eventInfo(line.event).text)) {
                return {line};
            }
        }
        return {};
    }

    void addNotices()
    {
        for (const auto& line : m_found.notices) {
            const auto kind = line.clue == ElectionClue::Shutdown ? LoggedKind::Stop
                : line.clue == ElectionClue::Fatal                ? LoggedKind::Crash
                : line.clue == ElectionClue::FatalError           ? LoggedKind::FatalError
                : line.clue == ElectionClue::Added                ? LoggedKind::Added
                : line.clue == ElectionClue::Removed              ? LoggedKind::Removed
                                                                  : LoggedKind::Full;
            const bool isOfPeer = kind == LoggedKind::Added || kind == LoggedKind::Removed;
            const bool isEnd = kind == LoggedKind::Stop || kind == LoggedKind::Crash;
            if (!m_quoted.contains(line.event)) {
                addSummary({.kind = kind, .node = isOfPeer ? line.peer : line.node}, {line}, line,
                           isEnd ? problemsJustBefore(line) : std::vector<CitedLine>());
            }
        }
    }

    [[nodiscard]] explain::episodes::Quote quoteOf(const CitedLine& line, bool withDate) const
    {
        const auto seen = m_builder.eventInfo(line.event);
        auto text = seen.text.substr(0, seen.text.find('\n'));
        text = text.substr(0, text.find_last_not_of(" \t") + 1);
        text.remove_prefix(std::min(text.find_first_not_of(" \t"), text.size()));
        const std::string_view file = m_builder.fileOf(seen.location);
        return {line.node, m_builder.timeOf(line.event, withDate), quotedText(text),
                fmt::format("{}:{}", file.substr(file.rfind('/') + 1), seen.location.line)};
    }

    /// Adds the episode after the event `last`, and quotes `lines` and `context`. Context lines are
    /// not evidence, so they can still get episodes of their own.
    void addSummary(LoggedEpisode episode, std::vector<CitedLine> lines, const CitedLine& last,
                    const std::vector<CitedLine>& context = {})
    {
        for (const auto& line : lines) {
            m_quoted.insert(line.event);
        }
        if (!context.empty()) {
            lines.insert(lines.end(), context.begin(), context.end());
            std::ranges::stable_sort(lines, {}, &CitedLine::rank);
        }
        std::string day;
        for (std::size_t i = 0; i < lines.size(); ++i) {
            if (!std::ranges::contains(std::span(lines).first(i), lines[i].event,
                                       &CitedLine::event)) {
                const auto time = m_builder.timeOf(lines[i].event, true);
                const auto own = time.empty() ? day : time.substr(0, time.find(' '));
                episode.quotes.push_back(quoteOf(lines[i], std::exchange(day, own) != own));
            }
        }
        episode.evidence.emplace_back(last.event.value);
        m_builder.addSummary(last.event, std::move(episode));
    }

    void addCampaigns(const Election& election, LoggedEpisode& episode) const
    {
        const Campaign* won = nullptr;
        bool isCounted = true;
        for (const auto place : election.campaigns) {
            const auto& campaign = m_found.campaigns[place];

            isCounted = isCounted && campaign.ballot && campaign.isFirstHand();
            addOnce(episode.candidates, campaign.node, m_builder);
            std::ranges::for_each(campaign.refusals,
                                  [&](auto& each) { addRefusal(each, episode); });
            const bool isOfTerm = !campaign.ballot || campaign.ballot == episode.term;
            won = election.winner && campaign.node == episode.node && isOfTerm ? &campaign : won;
        }
        for (const auto voter : won != nullptr ? won->voters : std::vector<NodeId>()) {
            addOnce(episode.voters, voter, m_builder);
        }
        if (!election.campaigns.empty()) {
            episode.campaigns = isCounted ? election.campaigns.size() : 1;
            episode.evidence.emplace_back(
                m_found.campaigns[election.campaigns.front()].line.event.value);
        }
    }

    static void addRefusal(const explain::episodes::RefusedVote& refusal, LoggedEpisode& episode)
    {
        const auto known = std::ranges::find_if(episode.refusals, [&](const auto& each) {
            return each.voter == refusal.voter && each.candidate == refusal.candidate;
        });
        if (known != episode.refusals.end()) {
            known->why = known->why.empty() ? refusal.why : known->why;
        } else if (episode.refusals.size() < maxRefusals) {
            episode.refusals.push_back(refusal);
        }
    }

    void addDurations(const Election& election, const Leadership& winner,
                      LoggedEpisode& episode) const
    {
        if (winner.begin.node != winner.node || winner.begin.isGuess) {
            return;
        }
        if (election.former && *election.former + 1 == election.winner && episode.formerTerm
            && episode.term
            && (*episode.term == *episode.formerTerm + 1
                || (episode.campaigns > 1 && !episode.skipsTerms))) {
            const auto& former = m_found.all[*election.former];
            const auto& end = former.end.clue == ElectionClue::Fatal ? former.end : former.stepDown;
            // If the former leader's first line after its leadership is a campaign, it stepped down
            // at an unknown earlier time.
            const bool isCampaign = std::ranges::any_of(election.campaigns, [&](std::size_t place) {
                return m_found.campaigns[place].line.event == end.event;
            });
            // If only the recovery reveals a crash, the time of the crash is unknown.
            if (end && !former.recovery && !isCampaign && mayPrecede(end, winner.begin)) {
                episode.leaderless = timeBetween(end, winner.begin, episode.grain);
            }
        }
        const auto isOwn = [&](std::size_t place) {
            return m_found.campaigns[place].line.node == winner.node
                && m_found.campaigns[place].isFirstHand();
        };
        // Measure only a single campaign, because the winner may have followed another leader
        // between two campaigns.
        if (!episode.leaderless && std::ranges::count_if(election.campaigns, isOwn) == 1) {
            const auto first = std::ranges::find_if(election.campaigns, isOwn);
            episode.campaigned =
                timeBetween(m_found.campaigns[*first].line, winner.begin, episode.grain);
        }
    }

    /// Adds the peers that the candidate failed to reach during its campaigns, and did not reach
    /// again.
    void addUnreached(const Election& election, LoggedEpisode& episode,
                      std::vector<CitedLine>& lines) const
    {
        const auto contacts = m_found.contacts.find(episode.node);
        if (contacts == m_found.contacts.end()) {
            return;
        }
        const auto& all = contacts->second;
        const auto first = m_found.campaigns[election.campaigns.front()].line.rank;
        const auto last = m_found.campaigns[election.campaigns.back()].line.rank;
        std::map<std::string, CitedLine> newest;
        for (auto line = std::ranges::upper_bound(all, first, {}, &CitedLine::rank);
             line != all.end() && line->rank < last; ++line) {
            if (line->peer) {
                newest[m_builder.nameOf(line->peer)] = *line;
            }
        }
        for (const auto& [name, line] : newest) {
            if (line.clue != ElectionClue::Reached) {
                const auto text = m_builder.eventInfo(line.event).text;
                (mentionsRefusedConnection(text) ? episode.refusedConnections : episode.unreached)
                    .push_back(line.peer);
                lines.push_back(line);
            }
        }
    }

    /// Returns true if the log shows no campaign for the term after the former leader's, although
    /// the new leader has a later term.
    [[nodiscard]] bool skipsTerms(const Election& election, const LoggedEpisode& episode) const
    {
        const auto next = episode.formerTerm.value_or(0) + 1;
        return episode.formerTerm && episode.term > next
            && std::ranges::none_of(election.campaigns, [&](std::size_t place) {
                   const auto& campaign = m_found.campaigns[place];
                   return campaign.ballot.value_or(campaign.term.value_or(next)) <= next;
               });
    }

    /// Returns true if all campaigns come from nodes that have just started. Such a node requests
    /// votes until it finds the leader, which is not worth reporting.
    [[nodiscard]] bool isRoutine(const Election& election) const
    {
        return std::ranges::all_of(election.campaigns, [&](std::size_t place) {
            const auto& campaign = m_found.campaigns[place];
            return campaign.boot && campaign.isFirstHand() && (campaign.yielded || election.winner)
                && (campaign.preVote || !campaign.ballot);
        });
    }

    /// Returns the problems that were logged before the first known leader's own line. That line
    /// may be the win of an election whose campaign was not recognised.
    [[nodiscard]] std::vector<CitedLine> problemsBefore(const Election& election) const
    {
        auto lines = m_found.all[election.winner.value_or(0)].isFirstHand
            ? explanationOf(election, m_found, m_builder).context
            : std::vector<CitedLine>();
        std::erase_if(lines, [this](const CitedLine& line) {
            return !mentionsProblem(m_builder.eventInfo(line.event).text);
        });
        return lines;
    }

    void addElection(const Election& election)
    {
        LoggedEpisode episode;
        const auto* winner = election.winner ? &m_found.all[*election.winner] : nullptr;
        if (winner != nullptr) {
            episode.node = winner->node;
            episode.term = winner->term;
        } else if (isRoutine(election)) {
            return;
        } else {
            const auto own = std::find_if(
                election.campaigns.rbegin(), election.campaigns.rend(),
                [this](std::size_t place) { return m_found.campaigns[place].isFirstHand(); });
            const auto& last =
                m_found
                    .campaigns[own != election.campaigns.rend() ? *own : election.campaigns.back()];
            episode = {LoggedKind::Unwon, last.node, last.preVote ? std::nullopt : last.ballot};
        }
        if (winner != nullptr && !election.former
            && (election.campaigns.empty() || (!winner->isFirstHand && isRoutine(election)))) {
            episode.kind = LoggedKind::Leads;
            return addSummary(std::move(episode), {winner->begin}, winner->begin,
                              problemsBefore(election));
        }
        if (election.former) {
            episode.former = m_found.all[*election.former].node;
            episode.formerTerm = m_found.all[*election.former].term;
        }
        addCampaigns(election, episode);
        auto explanation = explanationOf(election, m_found, m_builder);
        const auto hasYielded = [this](std::size_t place) {
            return m_found.campaigns[place].yielded && !m_found.campaigns[place].ballot;
        };
        if (winner == nullptr
            && (explanation.reason == explain::episodes::LoggedReason::Unknown
                || !explanation.namesFormer)
            && election.former && std::ranges::all_of(election.campaigns, hasYielded)) {
            return; // The candidates have found the existing leader again.
        }
        episode.reason = explanation.reason;
        episode.witness = explanation.witness;
        episode.gap = explanation.gap;
        episode.gapOf = explanation.gapOf;
        episode.gapTime = explanation.gapLine ? m_builder.timeOf(explanation.gapLine, false) : "";
        const auto last =
            winner != nullptr ? winner->begin : m_found.campaigns[election.campaigns.back()].line;
        if (winner != nullptr) {
            episode.skipsTerms = skipsTerms(election, episode);
            addDurations(election, *winner, episode);
        } else {
            addUnreached(election, episode, explanation.lines);
        }
        if (!explanation.namesFormer) {
            episode.former = {};
            episode.formerTerm.reset();
        }
        explanation.lines.push_back(last);
        addSummary(std::move(episode), std::move(explanation.lines), last, explanation.context);
    }

    RunBuilder& m_builder;
    LeadershipHistory m_found;
    std::set<EventRef> m_quoted;
};

} // namespace

void summariseLog(RunBuilder& builder)
{
    SummaryWriter(builder).write();
}

} // namespace lightcone::real::logs

/// Formats the episodes that an import has found in logs.

#include "engine/explain/episodes/formatter/episode_formatter.h"
#include "engine/trace/capabilities.h"

namespace lightcone::explain::episodes {

std::string EpisodeFormatter::loggedTitle() const
{
    const auto& logged = *m_episode.logged;
    const bool hasTerm = logged.term.has_value();
    switch (logged.kind) {
    case LoggedKind::Elected:
        return formatPattern(!hasTerm                   ? "{node} became the leader"
                                 : logged.campaigns > 0 ? "{node} won {epoch}"
                                                        : "{node} leads in {epoch}");
    case LoggedKind::Leads:
        return formatPattern(hasTerm ? "{node} leads in {epoch}" : "{node} leads");
    case LoggedKind::Unwon:
        return formatPattern(hasTerm ? "{node} campaigned for {epoch}, with no known winner"
                                     : "{node} campaigned, with no known winner");
    case LoggedKind::StepDown:
        return formatPattern("{node} stepped down");
    case LoggedKind::Stop:
        return formatPattern("{node} was shut down");
    case LoggedKind::Crash:
        return formatPattern("{node} crashed");
    case LoggedKind::Added:
        return formatPattern("{node} was added to the cluster");
    case LoggedKind::Removed:
        return formatPattern("{node} was removed from the cluster");
    case LoggedKind::FailedSpan:
        return formatPattern(logged.failures > 1
                                 ? "The span “{span}” of {node} failed {times} times"
                                 : "The span “{span}” of {node} failed",
                             {{"span", logged.span}, {"times", std::to_string(logged.failures)}});
    case LoggedKind::FatalError:
        return formatPattern("{node} logged a fatal error");
    case LoggedKind::UnitFailed:
        return formatPattern("The service {unit} failed on {node}", {{"unit", logged.unit}});
    case LoggedKind::Full:
        break;
    }
    return formatPattern("{node} reports a full database or disk");
}

std::string EpisodeFormatter::loggedReason() const
{
    const auto& logged = *m_episode.logged;
    // The patterns are indexed by LoggedReason.
    constexpr std::array<std::string_view, 18> patterns{
        "Lightcone recognised no reason.",
        "{witness} had just started, and did not know of a leader.",
        "{who} was shut down.",
        "{who} was shut down, and transferred leadership.",
        "{who} transferred leadership.",
        "A leader change was requested.",
        "{who} was removed from the cluster.",
        "{who} crashed.",
        "{who} restarted. Lightcone recognised no reason for that.",
        "{who} lost its quorum, and stepped down.",
        "{who} could not keep its lock, and stepped down.",
        "{who} waited for a slow disk.",
        "{who} sent its heartbeats late.",
        "{who} could not be reached by {witness}.",
        "The heartbeats of {who} stopped reaching {witness}.",
        "{who} was deposed by the higher term of {witness}, which had campaigned alone.",
        "{who} stepped down, and logged the reason.",
        "{witness} logged the reason."};
    if (!logged.former && logged.reason == LoggedReason::HeartbeatsStopped) {
        return formatPattern("{witness} timed out waiting for a leader.",
                             {{"witness", m_about.nameOf(logged.witness)}});
    }
    const auto term = epochText(logged.formerTerm.value_or(0));
    const auto who = formatPattern(!logged.former          ? "The previous leader"
                                       : logged.formerTerm ? "{former}, the leader of {term},"
                                                           : "{former}, the previous leader,",
                                   {{"term", term}});
    return formatPattern(patterns.at(static_cast<std::size_t>(logged.reason)),
                         {{"who", who}, {"witness", m_about.nameOf(logged.witness)}});
}

/// Appends the lines about an election's campaigns, votes, refused votes and duration.
void EpisodeFormatter::addLoggedMetrics(std::vector<std::string>& lines) const
{
    const auto& logged = *m_episode.logged;
    if (logged.campaigns > 1) {
        lines.push_back(formatPattern("There were {amount} campaigns, by {names}.",
                                      {{"names", joinNodeNames(logged.candidates)}}));
    } else if (logged.candidates.size() > 1) {
        lines.push_back(
            formatPattern("{names} campaigned.", {{"names", joinNodeNames(logged.candidates)}}));
    }
    if (!logged.voters.empty()) {
        lines.push_back(
            formatPattern("{names} voted for {node}.", {{"names", joinNodeNames(logged.voters)}}));
    }
    for (const auto& refusal : logged.refusals) {
        lines.push_back(
            asSentence(formatPattern(refusal.why.empty() ? "{voter} refused {candidate}"
                                                         : "{voter} refused {candidate}: {why}",
                                     {{"voter", m_about.nameOf(refusal.voter)},
                                      {"candidate", m_about.nameOf(refusal.candidate)},
                                      {"why", m_vocabulary.translate(refusal.why)}})));
    }
    if (logged.leaderless) {
        lines.push_back(formatPattern("There was no leader for {time}.",
                                      {{"time", formatDuration(*logged.leaderless)}}));
    } else if (logged.campaigned) {
        lines.push_back(formatPattern("{node} campaigned for {time}.",
                                      {{"time", formatDuration(*logged.campaigned)}}));
    }
}

EpisodeText EpisodeFormatter::formatLoggedEpisode() const
{
    using describe::Tone;
    const auto& logged = *m_episode.logged;
    const bool leads = logged.kind == LoggedKind::Elected || logged.kind == LoggedKind::Leads;
    EpisodeText text{loggedTitle(),
                     {},
                     leads                                      ? Tone::Strong
                         : m_episode.kind == EpisodeKind::Fault ? Tone::Bad
                                                                : Tone::Busy};
    auto& lines = text.lines;
    if (m_episode.kind == EpisodeKind::Election && logged.kind != LoggedKind::Leads) {
        lines.push_back(loggedReason());
    }
    if (!logged.refusedConnections.empty()) {
        lines.push_back(formatPattern("{names} refused the connections of {node}.",
                                      {{"names", joinNodeNames(logged.refusedConnections)}}));
    }
    if (!logged.unreached.empty()) {
        lines.push_back(formatPattern("{node} failed to reach {names}.",
                                      {{"names", joinNodeNames(logged.unreached)}}));
    }
    if (logged.gap != LogGap::None) {
        lines.push_back(formatPattern(
            logged.gap == LogGap::Missing
                ? "No line of {who} from that time was read; its log may show the cause."
                : logged.gap == LogGap::Silent || logged.gapTime.empty()
                ? "Lightcone recognised no cause in the log of {who}."
                : logged.gap == LogGap::Ends
                ? "The log of {who}, as far as it was read, ends at {time}."
                : "The log of {who} continues with a restart at {time}.",
            {{"who", m_about.nameOf(logged.gapOf)}, {"time", logged.gapTime}}));
    }
    if ((logged.kind == LoggedKind::Stop || logged.kind == LoggedKind::Crash)
        && !logged.quotes.empty() && logged.quotes.back().time.empty()
        && trace::capabilitiesOf(m_about).seesTimes) {
        lines.push_back(
            formatPattern("Its line has no timestamp, so this may have happened later."));
    }
    if (logged.skipsTerms) {
        lines.push_back(formatPattern("Lightcone recognised no leader for the terms in between."));
    }
    for (const auto& quote : logged.quotes) {
        lines.push_back((quote.time.empty() ? "" : quote.time + " ") + m_about.nameOf(quote.node)
                        + ": “" + quote.text + "” (" + quote.place + ")");
    }
    addLoggedMetrics(lines);
    return text;
}

} // namespace lightcone::explain::episodes

/// Formats the reactions of a cluster, and the impact on its clients.

#include "engine/analysis/requests/failure_label.h"
#include "engine/explain/episodes/card_episode_tracker.h"
#include "engine/explain/episodes/formatter/episode_formatter.h"
#include "engine/language/plural.h"
#include "engine/trace/capabilities.h"

namespace lightcone::explain::episodes {

using describe::Tone;

EpisodeText EpisodeFormatter::formatStart() const
{
    const auto source = trace::capabilitiesOf(m_about);
    if (m_episode.isWon) {
        return {formatPattern("{node} is elected"), {}, Tone::Strong};
    }
    if (!m_episode.nodes.empty()) {
        return {formatPattern(hasOneNode() ? "{node} is the initial leader"
                                           : "{node} are the initial leaders"),
                {},
                Tone::Strong};
    }
    return {formatPattern(source.readsLines           ? "The trace begins"
                              : !source.seesStart     ? "Monitoring begins"
                              : m_episode.amount == 1 ? "The node starts"
                                                      : "{amount} nodes start")};
}

/// Returns the sentence that describes the episode's trigger. It is empty if the trigger is
/// unknown, or if the title already states it.
std::string EpisodeFormatter::triggerText() const
{
    using Why = Trigger::Kind;
    const auto& cause = m_episode.trigger;
    const auto* why = cause.kind == Why::Down ? "{who} had gone down"
        : cause.kind == Why::Paused           ? "{who} was paused"
        : cause.kind == Why::Cut              ? "the link was cut"
        : cause.kind == Why::Late             ? "its messages were delayed"
        : cause.kind == Why::Lost             ? "messages were lost"
                                              : nullptr;
    Placeholders places{{"who", m_about.nameOf(cause.node)}};
    if (why != nullptr) {
        places = {{"why", formatPattern(why, places)},
                  {"receiver", m_about.nameOf(cause.receiver)},
                  {"sender", m_about.nameOf(cause.sender)},
                  {"time", formatDuration(cause.to - cause.from)}};
        const auto line = formatPattern(
            "{receiver} received nothing from {sender} for {time}, because {why}.", places);
        return m_episode.count > 1 && m_episode.kind == EpisodeKind::Election
                && !is(EpisodeType::Unwon)
            ? formatPattern("The first time: {sentence}", {{"sentence", line}})
            : line;
    }
    switch (cause.kind) {
    case Why::SteppedDown:
        return formatPattern("{who} had stepped down.", places);
    case Why::HandOver:
        return formatPattern("{who} transferred leadership.", places);
    case Why::Request:
        return formatPattern("A client asked {who} to campaign.", places);
    case Why::Timer:
        return formatPattern("The timer of {who} was fired manually.", places);
    default:
        return {};
    }
}

std::string EpisodeFormatter::winTitle(bool isNested) const
{
    const bool hasEpoch = m_episode.epoch != 0;
    if (m_episode.count > 1) {
        return formatPattern(hasDuration() ? "{count} leader changes in {duration}"
                                           : "{count} leader changes");
    }
    if (!isNested) {
        return formatPattern(is(EpisodeType::Failover) ? "{node} takes over" : "{node} is elected");
    }
    if (!m_episode.formerLeader || m_episode.nodes == std::vector{m_episode.formerLeader}) {
        return formatPattern(!hasEpoch                       ? "{node} became the leader"
                                 : is(EpisodeType::Failover) ? "{node} leads in {epoch}"
                                                             : "{node} won {epoch}");
    }
    return formatPattern(hasEpoch ? "{node} took over in {epoch}" : "{node} took over");
}

EpisodeText EpisodeFormatter::formatElection(bool isNested) const
{
    const auto& episode = m_episode;
    EpisodeText text{{}, {}, Tone::Busy};
    if (is(EpisodeType::Rival)) {
        return {formatPattern("{node} leads in {epoch}, and so does {former}"), {}, Tone::Bad};
    }
    if (is(EpisodeType::StepDown)) {
        text.title = formatPattern(episode.count > 1 ? "{node} stepped down {count} times"
                                                     : "{node} stepped down");
    } else if (is(EpisodeType::Unwon)) {
        // Give the number of campaigns only if the source records timers. Other sources miss a
        // repeated pre-vote.
        const auto source = trace::capabilitiesOf(m_about);
        const bool isCounted = episode.amount > 1 && source.seesEachState && source.seesCauses;
        text.title = formatPattern(
            isCounted && episode.isAggregate ? "{node} lost {amount} elections"
                : isCounted && hasDuration()
                ? "{node} campaigned {amount} times in {duration}, and never won"
                : episode.open && hasDuration() ? "{node} campaigned for {duration} without winning"
                                                : "{node} campaigned without winning");
    } else {
        text = {winTitle(isNested), {}, Tone::Strong};
        if (episode.count > 1) {
            text.lines.push_back(formatPattern("The winners: {node}."));
        } else if (!isNested && episode.formerLeader
                   && episode.nodes != std::vector{episode.formerLeader}) {
            text.lines.push_back(formatPattern(
                episode.epoch != 0 ? "{node} leads in {epoch}. The previous leader was {former}."
                                   : "The previous leader was {former}."));
        } else if (!isNested && episode.epoch != 0) {
            text.lines.push_back(formatPattern("{node} leads in {epoch}."));
        }
    }
    return text;
}

EpisodeText EpisodeFormatter::formatOutage() const
{
    using Why = Trigger::Kind;
    const auto& episode = m_episode;
    const bool hasAnswers = episode.amount > 0; // `amount` counts the error responses
    const auto* pattern = episode.count > 1 ? "Outage of {time} in total, in {count} intervals"
        : episode.open                      ? "Outage of {time} so far"
                                            : "Outage of {time}";
    if (!hasAnswers && !trace::capabilitiesOf(m_about).seesStart) {
        pattern = episode.count > 1
            ? "No responses were seen for a total of {time}, in {count} intervals"
            : episode.open ? "No responses were seen for {time} so far"
                           : "No responses were seen for {time}";
    }
    EpisodeText text{
        formatPattern(pattern, {{"time", formatDuration(episode.impact.outage)}}), {}, Tone::Bad};
    const auto why = episode.trigger.kind;
    if (why == Why::NoQuorum || why == Why::NoLeader) {
        text.title =
            formatPattern("{what}: {why}",
                          {{"what", text.title},
                           {"why",
                            formatPattern(why == Why::NoQuorum
                                              ? "too few nodes were up and connected for a quorum"
                                              : "there was no leader")}});
    }
    return text;
}

EpisodeText EpisodeFormatter::formatRequests() const
{
    const auto& episode = m_episode;
    const bool isSingle = episode.count == 1;
    const Placeholders times{
        {"time", formatDuration(episode.impact.latency)},
        {"failure", m_vocabulary.translate(analysis::requests::failureLabel(episode.label))}};
    const auto* pattern = is(EpisodeType::Stale)
        ? (isSingle ? "A client read a stale value from {node}"
                    : "{count} reads from {node} returned a stale value")
        : is(EpisodeType::Failed)
        ? (isSingle ? "A request was {failure}" : "{count} requests were {failure}")
        : is(EpisodeType::Slow)
        ? (isSingle ? "A request took {time}" : "{count} requests were slow, up to {time}")
        : is(EpisodeType::Refused)
        ? (isSingle ? "A request was refused" : "{count} requests were refused")
        : is(EpisodeType::Unanswered)
        ? (isSingle ? "A request timed out" : "{count} requests timed out")
        : is(EpisodeType::Hanging)
        ? (episode.amount == 1 ? "A request has waited for {duration}"
                               : "{amount} requests are pending, the oldest for {duration}")
        : is(EpisodeType::Overload) ? "Requests arrive faster than they are served"
        : episode.amount == 1       ? "A request was queued for {time}"
                                    : "Up to {amount} requests were queued, for up to {time}";
    EpisodeText text{formatPattern(pattern, times), {}, Tone::Bad};
    if (is(EpisodeType::Overload)) {
        text.lines.push_back(formatPattern(
            episode.amount == 1 ? "A request was queued for {time}"
                                : "Up to {amount} requests were queued, for up to {time}",
            times));
        text.lines.back() = asSentence(text.lines.back());
    } else if (is(EpisodeType::Refused) && !episode.text.empty()) {
        text.lines.push_back(asSentence(
            formatPattern(isSingle ? "The reason: {text}" : "The first reason: {text}")));
    }
    return text;
}

EpisodeText EpisodeFormatter::formatReplica(bool isNested) const
{
    const auto& episode = m_episode;
    const auto amount = episode.amount;
    const auto entries = formatPattern(language::plural(amount, "1 entry", "{amount} entries"));
    // If the episode merges several nodes, the amount is the largest lag among them.
    const Placeholders places{
        {"entries",
         episode.isAggregate ? formatPattern("up to {entries}", {{"entries", entries}}) : entries}};
    if (is(EpisodeType::Divergence)) {
        const auto* pattern = episode.open ? "The new leader is missing {entries} from {node}"
                                           : "The new leader replaced {entries} on {node}";
        return {formatPattern(pattern, places), {}, Tone::Busy};
    }
    if (is(EpisodeType::Lag) && !episode.open) {
        return {formatPattern(amount > 0 ? "{node} fell {entries} behind" : "{node} fell behind",
                              places),
                {},
                Tone::Busy};
    }
    if (episode.open) {
        return {formatPattern(amount > 0         ? (hasOneNode() ? "{node} is {entries} behind"
                                                                 : "{node} are {entries} behind")
                                  : hasOneNode() ? "{node} has not caught up yet"
                                                 : "{node} have not caught up yet",
                              places),
                {},
                Tone::Busy};
    }
    // States are sampled, so the duration is an upper bound. Repeated catch-ups of one node get no
    // duration, because only their combined span is known.
    const bool isTimed = isNested && hasDuration() && episode.count <= episode.nodes.size()
        && episode.to - episode.from >= episode.timeResolution;
    return {formatPattern(
                amount == 0 ? (isTimed ? "{node} caught up within {duration}" : "{node} caught up")
                    : isTimed ? "{node} caught up {entries} within {duration}"
                              : "{node} caught up {entries}",
                places),
            {},
            Tone::Good};
}

EpisodeText EpisodeFormatter::formatLostWrite() const
{
    const Placeholders first{{"text", m_episode.text}};
    EpisodeText text{
        formatPattern(m_episode.text.empty() ? "Acknowledged writes are lost"
                          : m_episode.amount == 1
                          ? "An acknowledged write is lost: {text}"
                          : "{amount} acknowledged writes are lost, starting with {text}",
                      first),
        {},
        Tone::Bad};
    if ((m_episode.text.empty() || m_episode.reasons.empty()) && !valueOf("remark").empty()) {
        text.lines.push_back(asSentence(formatPattern("The check reports: {remark}")));
    }
    return text;
}

EpisodeText EpisodeFormatter::formatProtocolEpisode() const
{
    const auto& episode = m_episode;
    const auto* row = findEpisodeCard(m_about, episode.name());
    if (row == nullptr && is(EpisodeType::SilentAddress)) {
        return {formatPattern("No member responds at {address}"),
                {asSentence(formatPattern("The reason: {text}"))},
                Tone::Bad};
    }
    if (is(EpisodeType::MissedWrite)) {
        return {formatPattern(episode.count == 1
                                  ? "A read from {node} missed an acknowledged write"
                                  : "{count} reads from {node} missed an acknowledged write"),
                {formatPattern(
                    "This is a stale read, unless the key was overwritten while a node was not "
                    "observed.")},
                Tone::Busy};
    }
    if (is(EpisodeType::Silence)) {
        return {formatPattern("Lightcone loses contact with {node}"),
                {asSentence(formatPattern("{text}"))}};
    }
    if (is(EpisodeType::HeardLate)) {
        return {formatPattern("Lightcone had no contact with {node} for {duration}"),
                {formatPattern("Contact is restored, and the gap in the trace is filled in.")}};
    }
    if (row == nullptr && is(EpisodeType::Unasked)) {
        return {formatPattern(hasOneNode() ? "{node} is not polled" : "{node} are not polled")};
    }
    if (row == nullptr) {
        return {m_vocabulary.displayName(episode.name())};
    }
    const auto tone = fieldPathOf(*row, "tone");
    const auto many = fieldPathOf(*row, "many");
    const bool isMany = episode.count > 1 && !many.empty();
    EpisodeText text{formatPattern(isMany ? many : fieldPathOf(*row, "title")),
                     {},
                     episode.kind == EpisodeKind::Recovery || tone == "good"   ? Tone::Good
                         : episode.kind == EpisodeKind::Fault || tone == "bad" ? Tone::Bad
                                                                               : Tone::Busy};
    if (const auto line = formatPattern(fieldPathOf(*row, "reason")); !line.empty()) {
        text.lines.push_back(asSentence(formatPattern(
            isMany ? "The first reason: {text}" : "The reason: {text}", {{"text", line}})));
    }
    if (!episode.keys.empty() && !fieldPathOf(*row, "locks").empty()) {
        text.lines.push_back(formatPattern("Meanwhile, {keys} stayed locked.",
                                           {{"keys", joinAsList(episode.keys)}}));
    }
    return text;
}

std::string EpisodeFormatter::overviewLabel() const
{
    if (m_episode.is(EpisodeType::Lag, EpisodeType::CatchUp)) {
        return formatPattern(m_episode.amount > 0 ? "behind by {amount}" : "lags behind");
    }
    const auto* row = findEpisodeCard(m_about, m_episode.label);
    auto words = row != nullptr ? formatPattern(fieldPathOf(*row, "band")) : "";
    return words.empty() || m_episode.keys.empty()
        ? words
        : formatPattern("{what}, locks {keys}",
                        {{"what", words}, {"keys", joinAsList(m_episode.keys)}});
}

} // namespace lightcone::explain::episodes

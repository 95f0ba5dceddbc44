/// Formats faults and recoveries. A title says "You" only for an act of the user or of a scenario
/// line.

#include "engine/explain/episodes/degradations.h"
#include "engine/explain/episodes/episode_collector.h"
#include "engine/explain/episodes/formatter/episode_formatter.h"
#include "engine/faults/actions/verbs.h"
#include "engine/language/plural.h"
#include "engine/render/drawing/sentence.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/silence.h"

#include <algorithm>

namespace lightcone::explain::episodes {

EpisodeText EpisodeFormatter::formatFault() const
{
    if (is(EpisodeType::Request)) {
        return {formatPattern("{actor} requested: {text}", {{"text", m_episode.text}}),
                {},
                describe::Tone::Busy};
    }
    if (m_episode.is(EpisodeType::Message, EpisodeType::Close, EpisodeType::DiskReplaced)) {
        const auto& titles = faults::actions::cardOf(m_episode.verb).titles;
        const auto title = titles[std::min(m_episode.nodes.size(), titles.size() - 1)];
        return {formatPattern(title.empty() ? titles.front() : title), {}, describe::Tone::Bad};
    }
    if (!valueOf("region").empty()) {
        return {formatPattern(is(EpisodeType::Crash) ? "{actor} crashed the region {region}: {node}"
                                  : is(EpisodeType::Pause)
                                  ? "{actor} paused the region {region}: {node}"
                                  : valueOf("other").empty()
                                  ? "{actor} isolated the region {region}"
                                  : "{actor} cut links between {region} and {other}"),
                {},
                describe::Tone::Bad};
    }
    auto description = is(EpisodeType::Partition) || is(EpisodeType::Cut) ? formatCut()
        : findDegradation(m_episode.type) != nullptr ? formatCondition()
                                                     : EpisodeText{lifecycleTitle()};
    if (!m_episode.text.empty() && m_episode.text != trace::silentNote
        && (is(EpisodeType::Silence) || is(EpisodeType::Crash) || is(EpisodeType::Pause))) {
        description.lines.push_back(
            is(EpisodeType::Silence)
                ? asSentence(render::noteWithNodeName(
                      m_about, hasOneNode() ? m_episode.nodes.front() : NodeId{}, m_episode.text,
                      formatPattern("{text}")))
                : formatPattern("From its log: {text}"));
    }
    if (!valueOf("within").empty()) {
        description.lines.push_back(formatPattern("The actual time may be up to {within} later."));
    }
    if (is(EpisodeType::Stop) && !m_episode.text.empty()
        && !trace::capabilitiesOf(m_about).readsLines) {
        description.lines.push_back(asSentence(formatPattern("The reason: {text}")));
    }
    if (const auto& healed = m_episode.healed; !healed.empty()) {
        description.lines.push_back(formatPattern(
            healed.size() == 1 ? "This also healed the link between {who}."
                               : "This also healed {number} cut links.",
            {{"who", joinNodeNames(std::array{healed.front().first, healed.front().second})},
             {"number", render::withThousandsSeparators(healed.size())}}));
    }
    description.tone = describe::Tone::Bad;
    return description;
}

std::string EpisodeFormatter::lifecycleTitle() const
{
    if (is(EpisodeType::Silence) && valueOf("answered") == "never") {
        return formatPattern(hasOneNode() ? "{node} does not respond" : "{node} do not respond");
    }
    if (is(EpisodeType::Silence) && !valueOf("measured").empty()) {
        return formatPattern(m_episode.count > 1
                                 ? "No message from the other nodes reached {node}"
                                 : "No message from the other nodes reached {node} for {duration}");
    }
    if (is(EpisodeType::Silence)) {
        return formatPattern(hasOneNode() ? "{node} stops responding" : "{node} stop responding");
    }
    if (is(EpisodeType::DiskFull)) {
        return formatPattern("{node} stops: its disk is full");
    }
    if (is(EpisodeType::Pause) && !valueOf("measured").empty()) {
        return formatPattern(m_episode.open || m_episode.count > 1
                                 ? "Process pause on {node}"
                                 : "Process pause of {duration} on {node}");
    }
    if (is(EpisodeType::Pause)) {
        return formatPattern(m_episode.isOfNemesis ? "The nemesis paused {node}"
                                 : m_episode.act   ? "{actor} paused {node}"
                                 : hasOneNode()    ? "{node} is paused"
                                                   : "{node} are paused");
    }
    return formatPattern(m_episode.isOfNemesis       ? "The nemesis crashed {node}"
                             : m_episode.isKilled    ? "{actor} killed the process of {node}"
                             : m_episode.act         ? "{actor} crashed {node}"
                             : is(EpisodeType::Stop) ? "{node} stopped"
                                                     : "{node} went down");
}

EpisodeText EpisodeFormatter::formatCut() const
{
    const auto& groups = m_episode.groups;
    const bool byHand = m_episode.act && !m_episode.isOfNemesis;
    if (is(EpisodeType::Partition)) {
        if (groups.size() == 2) {
            return {formatPattern(hasOneNode()
                                      ? (byHand ? "{actor} isolated {node}" : "{node} is cut off")
                                      : byHand ? "{actor} cut {node} off from the rest"
                                               : "{node} are cut off")};
        }
        std::string sides;
        for (const auto& group : std::span(groups).first(std::min<std::size_t>(groups.size(), 6))) {
            sides += (sides.empty() ? "" : " | ") + joinNodeNames(group);
        }
        return {formatPattern(byHand ? "{actor} split the nodes into {sides} groups"
                                     : "The nodes are split into {sides} groups",
                              {{"sides", std::to_string(groups.size())}}),
                {sides + (groups.size() > 6 ? " | …" : "")}};
    }
    if (groups.size() == 2) {
        return {formatPattern(
            byHand ? "{actor} cut the link from {from} to {to}"
                   : "The link from {from} to {to} is cut",
            {{"from", joinNodeNames(groups.front())}, {"to", joinNodeNames(groups.back())}})};
    }
    if (m_episode.amount == 1) {
        return {formatPattern(byHand ? "{actor} cut the link between {node}"
                                     : "The link between {node} is cut")};
    }
    return {formatPattern(byHand ? "{actor} cut {amount} links" : "{amount} links are cut"),
            {formatPattern("The links are between {node}.")}};
}

std::string EpisodeFormatter::ruleTitle() const
{
    const auto action = valueOf("action");
    auto what =
        valueOf("message").empty() ? formatPattern("messages") : std::string(valueOf("message"));
    if (!valueOf("from").empty()) {
        what = formatPattern("{what} from {from}", {{"what", what}});
    }
    if (!valueOf("to").empty()) {
        what = formatPattern("{what} to {to}", {{"what", what}});
    }
    return formatPattern(action == "drop"        ? "A message rule drops {what}"
                             : action == "delay" ? "A message rule delays {what} by {delay}"
                             : action == "hold"  ? "A message rule holds back {what}"
                                                 : "A message rule duplicates {what}",
                         {{"what", what}});
}

EpisodeText EpisodeFormatter::formatCondition() const
{
    const auto& text = m_episode.text;
    const auto& groups = m_episode.groups;
    const Placeholders settings{{"text", text}};
    if (is(EpisodeType::Rule)) {
        EpisodeText episodeText{ruleTitle()};
        if (valueOf("limit") != "0") {
            episodeText.lines.push_back(
                formatPattern("The rule applies to at most {limit} of these messages."));
        }
        if (valueOf("chance") != "1") {
            episodeText.lines.push_back(
                formatPattern("The rule applies with probability {chance}."));
        }
        return episodeText;
    }
    if (is(EpisodeType::Disk)) {
        return {
            formatPattern(valueOf("kind") == "full" ? "{actor} filled the disk of {node}"
                              : valueOf("kind") == "slow"
                              ? "{actor} slowed the disk of {node}: {text}"
                              : "{actor} made the disk of {node} lose writes in a crash: {text}",
                          settings)};
    }
    if (!valueOf("remainder").empty()) {
        return {formatPattern("The drift of {node} ended, but left a clock skew")};
    }
    if (is(EpisodeType::Link) && m_episode.count > 1) {
        return {formatPattern("{actor} changed {count} links")};
    }
    if (is(EpisodeType::Link) && hasOneNode()) {
        return {formatPattern("{actor} changed all links of {node}: {text}", settings)};
    }
    if (is(EpisodeType::Link) && groups.size() == 2) {
        return {formatPattern("{actor} changed the link from {from} to {to}: {text}",
                              {{"from", joinNodeNames(groups.front())},
                               {"to", joinNodeNames(groups.back())},
                               {"text", text}})};
    }
    return {formatPattern(findDegradation(m_episode.type)->title, settings)};
}

EpisodeText EpisodeFormatter::formatRecovery() const
{
    if (m_episode.verb == faults::actions::Verb::End && !valueOf("fault").empty()) {
        return {formatPattern("One fault ends: {fault}"), {}, describe::Tone::Good};
    }
    if (!valueOf("region").empty()) {
        return {formatPattern(is(EpisodeType::Heal) ? "The region {region} is connected again"
                                                    : "The region {region} is back: {node}"),
                {},
                describe::Tone::Good};
    }
    if (is(EpisodeType::Removed)) {
        EpisodeText text{formatPattern(hasOneNode() ? "{node} was removed from the cluster"
                                                    : "{node} were removed from the cluster")};
        if (valueOf("past") == "unknown") {
            text.lines.push_back(formatPattern(
                "The removal itself was not observed, so it may have happened earlier."));
        }
        return text;
    }
    const auto* degradation = findDegradation(m_episode.type);
    const bool isWhole = m_episode.isFullyHealed;
    const auto* pattern = is(EpisodeType::Restart)
        ? (hasOneNode() ? "{node} is back" : "{node} are back")
        : is(EpisodeType::Resume) ? (hasOneNode() ? "{node} resumes" : "{node} resume")
        : is(EpisodeType::Answer)
        ? (hasOneNode() ? "{node} responds again" : "{node} respond again")
        : is(EpisodeType::Join) ? "{actor} started {node}"
        : is(EpisodeType::Heal) && isWhole
        ? (m_episode.act && !m_episode.isOfNemesis ? "{actor} healed all links"
                                                   : "All links are healed")
        : is(EpisodeType::Heal) && m_episode.amount == 1 ? "The link between {node} is healed"
        : is(EpisodeType::Heal)                          ? "{amount} links are healed"
        : is(EpisodeType::Link) && hasOneNode()          ? "The links of {node} are back to normal"
        : degradation != nullptr && (!is(EpisodeType::Rule) || m_episode.amount == 1)
        ? degradation->recovery
        : "{amount} message rules end";
    // For logs, say "restarted" instead of "is back", because a log can show a start without the
    // crash or shutdown before it.
    const bool isBoot = is(EpisodeType::Restart) && trace::capabilitiesOf(m_about).readsLines;
    EpisodeText episodeText{
        formatPattern(isBoot ? "{node} restarted" : pattern), {}, describe::Tone::Good};
    if (valueOf("past") == "unknown") {
        episodeText.lines.push_back(
            formatPattern("What {node} did before is not recorded, so earlier outages "
                          "and leaders may be missing."));
    }
    return episodeText;
}

EpisodeText EpisodeFormatter::formatDigest() const
{
    std::uint64_t faults = 0;
    std::uint64_t recoveries = 0;
    for (const auto& each : m_episode.consequences) {
        faults += each.kind == EpisodeKind::Fault ? each.count : 0;
        recoveries += each.kind == EpisodeKind::Recovery ? each.count : 0;
    }
    EpisodeText text{formatPattern(
        hasDuration()
            ? language::plural(m_episode.count, "1 earlier episode, over {duration}",
                               "{count} earlier episodes, over {duration}")
            : language::plural(m_episode.count, "1 earlier episode", "{count} earlier episodes"))};
    if (faults + recoveries > 0) {
        text.lines.push_back(
            formatPattern("Faults: {faults}. Recoveries: {recoveries}.",
                          {{"faults", render::withThousandsSeparators(faults)},
                           {"recoveries", render::withThousandsSeparators(recoveries)}}));
    }
    return text;
}

} // namespace lightcone::explain::episodes

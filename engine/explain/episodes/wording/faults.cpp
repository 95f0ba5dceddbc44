/// The words of faults and recoveries. Only the act of a person or a line is told with "You".

#include "engine/explain/episodes/findings.h"
#include "engine/explain/episodes/wording/narrator.h"
#include "engine/faults/actions/verbs.h"
#include "engine/language/plural.h"
#include "engine/render/drawing/sentence.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/silence.h"

#include <algorithm>

namespace lightcone::explain::episodes {

EpisodeText Narrator::fault() const
{
    if (is(Type::Request)) {
        return {
            say("{actor} requested: {text}", {{"text", m_episode.text}}), {}, describe::Tone::Busy};
    }
    if (m_episode.is(Type::Message, Type::Close, Type::DiskReplaced)) {
        const auto& titles = faults::actions::cardOf(m_episode.verb).titles;
        const auto title = titles[std::min(m_episode.nodes.size(), titles.size() - 1)];
        return {say(title.empty() ? titles.front() : title), {}, describe::Tone::Bad};
    }
    if (!valueOf("region").empty()) {
        return {say(is(Type::Crash)       ? "{actor} crashed the region {region}: {node}"
                        : is(Type::Pause) ? "{actor} paused the region {region}: {node}"
                        : valueOf("other").empty()
                        ? "{actor} isolated the region {region}"
                        : "{actor} cut links between {region} and {other}"),
                {},
                describe::Tone::Bad};
    }
    auto formatter = is(Type::Partition) || is(Type::Cut) ? cut()
        : m_episode.is(Type::Link, Type::Network, Type::Clock, Type::Disk, Type::Cpu, Type::Rule)
        ? condition()
        : EpisodeText{lifeTitle()};
    if (!m_episode.text.empty() && m_episode.text != trace::silentNote
        && (is(Type::Silence) || is(Type::Crash) || is(Type::Pause))) {
        formatter.lines.push_back(is(Type::Silence) ? sentence(render::noteOf(
                                    m_about, isOne() ? m_episode.nodes.front() : NodeId{},
                                    m_episode.text, say("{text}")))
                                                  : say("From its log: {text}"));
    }
    if (!valueOf("within").empty()) {
        formatter.lines.push_back(say("The actual time may be up to {within} later."));
    }
    if (is(Type::Stop) && !m_episode.text.empty() && !trace::capabilitiesOf(m_about).readsLines) {
        formatter.lines.push_back(sentence(say("The reason: {text}")));
    }
    if (const auto& healed = m_episode.healed; !healed.empty()) {
        formatter.lines.push_back(
            say(healed.size() == 1 ? "This also healed the link between {who}."
                                   : "This also healed {number} cut links.",
                {{"who", names(std::array{healed.front().first, healed.front().second})},
                 {"number", render::grouped(healed.size())}}));
    }
    formatter.tone = describe::Tone::Bad;
    return formatter;
}

std::string Narrator::lifeTitle() const
{
    if (is(Type::Silence) && valueOf("answered") == "never") {
        return say(isOne() ? "{node} does not respond" : "{node} do not respond");
    }
    if (is(Type::Silence) && !valueOf("measured").empty()) {
        return say(m_episode.count > 1
                       ? "No message from the other nodes reached {node}"
                       : "No message from the other nodes reached {node} for {duration}");
    }
    if (is(Type::Silence)) {
        return say(isOne() ? "{node} stops responding" : "{node} stop responding");
    }
    if (is(Type::DiskFull)) {
        return say("{node} stops: its disk is full");
    }
    if (is(Type::Pause) && !valueOf("measured").empty()) {
        return say(m_episode.open || m_episode.count > 1 ? "Process pause on {node}"
                                                         : "Process pause of {duration} on {node}");
    }
    if (is(Type::Pause)) {
        return say(m_episode.isOfNemesis ? "The nemesis paused {node}"
                       : m_episode.act   ? "{actor} paused {node}"
                       : isOne()         ? "{node} is paused"
                                         : "{node} are paused");
    }
    return say(m_episode.isOfNemesis ? "The nemesis crashed {node}"
                   : m_episode.act   ? "{actor} crashed {node}"
                   : is(Type::Stop)  ? "{node} stopped"
                                     : "{node} went down");
}

EpisodeText Narrator::cut() const
{
    const auto& groups = m_episode.groups;
    const bool byHand = m_episode.act && !m_episode.isOfNemesis;
    if (is(Type::Partition)) {
        if (groups.size() == 2) {
            return {say(byHand        ? "{actor} isolated {node}"
                            : isOne() ? "{node} is cut off"
                                      : "{node} are cut off")};
        }
        std::string sides;
        for (const auto& group : std::span(groups).first(std::min<std::size_t>(groups.size(), 6))) {
            sides += (sides.empty() ? "" : " | ") + names(group);
        }
        return {say(byHand ? "{actor} split the nodes into {sides} groups"
                           : "The nodes are split into {sides} groups",
                    {{"sides", std::to_string(groups.size())}}),
                {sides + (groups.size() > 6 ? " | …" : "")}};
    }
    if (groups.size() == 2) {
        return {say(byHand ? "{actor} cut the link from {from} to {to}"
                           : "The link from {from} to {to} is cut",
                    {{"from", names(groups.front())}, {"to", names(groups.back())}})};
    }
    if (m_episode.amount == 1) {
        return {
            say(byHand ? "{actor} cut the link between {node}" : "The link between {node} is cut")};
    }
    return {say(byHand ? "{actor} cut {amount} links" : "{amount} links are cut"),
            {say("The links are between {node}.")}};
}

std::string Narrator::ruleTitle() const
{
    const auto action = valueOf("action");
    auto what = valueOf("message").empty() ? say("messages") : std::string(valueOf("message"));
    if (!valueOf("from").empty()) {
        what = say("{what} from {from}", {{"what", what}});
    }
    if (!valueOf("to").empty()) {
        what = say("{what} to {to}", {{"what", what}});
    }
    return say(action == "drop"        ? "A message rule drops {what}"
                   : action == "delay" ? "A message rule delays {what} by {delay}"
                   : action == "hold"  ? "A message rule holds back {what}"
                                       : "A message rule duplicates {what}",
               {{"what", what}});
}

EpisodeText Narrator::condition() const
{
    const auto& text = m_episode.text;
    const auto& groups = m_episode.groups;
    const Placeholders settings{{"text", text}};
    if (is(Type::Rule)) {
        EpisodeText episodeText{ruleTitle()};
        if (valueOf("limit") != "0") {
            episodeText.lines.push_back(say("The rule applies to at most {limit} of these messages."));
        }
        if (valueOf("chance") != "1") {
            episodeText.lines.push_back(say("The rule applies with probability {chance}."));
        }
        return episodeText;
    }
    if (is(Type::Cpu)) {
        return {say("{actor} slowed the CPU of {node}: {text}", settings)};
    }
    if (is(Type::Disk)) {
        return {say(valueOf("kind") == "full" ? "{actor} filled the disk of {node}"
                        : valueOf("kind") == "slow"
                        ? "{actor} slowed the disk of {node}: {text}"
                        : "{actor} made the disk of {node} lose writes in a crash: {text}",
                    settings)};
    }
    if (is(Type::Link) && m_episode.count > 1) {
        return {say("{actor} changed {count} links")};
    }
    if (is(Type::Link) && groups.size() == 2) {
        return {
            say("{actor} changed the link from {from} to {to}: {text}",
                {{"from", names(groups.front())}, {"to", names(groups.back())}, {"text", text}})};
    }
    return {say(is(Type::Clock)      ? "{actor} changed the clock of {node}: {text}"
                    : is(Type::Link) ? "{actor} changed the link between {node}: {text}"
                                     : "{actor} changed the network: {text}",
                settings)};
}

EpisodeText Narrator::recovery() const
{
    if (!valueOf("region").empty()) {
        return {say(is(Type::Heal) ? "The region {region} is connected again"
                                   : "The region {region} is back: {node}"),
                {},
                describe::Tone::Good};
    }
    if (is(Type::Removed)) {
        EpisodeText text{say(isOne() ? "{node} was removed from the cluster"
                                    : "{node} were removed from the cluster")};
        if (valueOf("past") == "unknown") {
            text.lines.push_back(
                say("The removal itself was not observed, so it may have happened earlier."));
        }
        return text;
    }
    const bool isWhole = m_episode.isWhole;
    const auto* pattern = is(Type::Restart) ? (isOne() ? "{node} is back" : "{node} are back")
        : is(Type::Resume)                  ? (isOne() ? "{node} resumes" : "{node} resume")
        : is(Type::Answer) ? (isOne() ? "{node} responds again" : "{node} respond again")
        : is(Type::Join)   ? "{actor} started {node}"
        : is(Type::Heal) && isWhole
        ? (m_episode.act && !m_episode.isOfNemesis ? "{actor} healed all links"
                                                   : "All links are healed")
        : is(Type::Heal) && m_episode.amount == 1 ? "The link between {node} is healed"
        : is(Type::Heal)                          ? "{amount} links are healed"
        : is(Type::Link)                          ? "The link between {node} is back to normal"
        : is(Type::Network)                       ? "The network is back to normal"
        : is(Type::Clock)                         ? "The clock of {node} is back to normal"
        : is(Type::Cpu)                           ? "The CPU of {node} is back to normal"
        : is(Type::Disk)                          ? "The disk of {node} is back to normal"
        : m_episode.amount == 1                   ? "A message rule ends"
                                                  : "{amount} message rules end";
    // A log can show a start without the end before it.
    const bool isBoot = is(Type::Restart) && trace::capabilitiesOf(m_about).readsLines;
    EpisodeText episodeText{say(isBoot ? "{node} restarted" : pattern), {}, describe::Tone::Good};
    if (valueOf("past") == "unknown") {
        episodeText.lines.push_back(say("What {node} did before is not recorded, so earlier outages "
                                    "and leaders may be missing."));
    }
    return episodeText;
}

EpisodeText Narrator::digest() const
{
    std::uint64_t faults = 0;
    std::uint64_t recoveries = 0;
    for (const auto& each : m_episode.consequences) {
        faults += each.kind == Kind::Fault ? each.count : 0;
        recoveries += each.kind == Kind::Recovery ? each.count : 0;
    }
    EpisodeText text{say(
        hasDuration()
            ? language::plural(m_episode.count, "1 earlier episode, over {duration}",
                               "{count} earlier episodes, over {duration}")
            : language::plural(m_episode.count, "1 earlier episode", "{count} earlier episodes"))};
    if (faults + recoveries > 0) {
        text.lines.push_back(say(
            "Faults: {faults}. Recoveries: {recoveries}.",
            {{"faults", render::grouped(faults)}, {"recoveries", render::grouped(recoveries)}}));
    }
    return text;
}

} // namespace lightcone::explain::episodes

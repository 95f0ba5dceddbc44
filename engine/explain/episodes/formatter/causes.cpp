/// Formats the waits and root causes of a cause chain.

#include "engine/explain/episodes/episode_collector.h"
#include "engine/explain/episodes/formatter/episode_formatter.h"
#include "engine/trace/capabilities.h"

#include <algorithm>
#include <functional>

namespace lightcone::explain::episodes {

using analysis::requests::RootCause;

namespace {

/// Returns the waits that are worth naming, which are at most the first and the last of the chain.
/// Leading waits in which a node only waits for the next node are skipped.
std::vector<analysis::requests::Wait> tellingWaitsOf(const analysis::requests::CauseChain& cause)
{
    using node::MarkKind;
    auto waits = cause.waits;
    std::erase_if(waits, [&](const analysis::requests::Wait& wait) {
        const bool isMoot = wait.kind == MarkKind::Waits && cause.rootCauses.size() == 1
            && cause.rootCauses.front().kind == RootCause::Kind::Down
            && cause.rootCauses.front().node == wait.node;
        return isMoot || cause.isOperatorAction(wait) || (wait.row == 0 && wait.peers.empty());
    });
    while (
        waits.size() > 1 && waits[0].kind == MarkKind::Waits
        && (waits[0].peers.size() == 1 || (waits.size() > 2 && waits[1].kind != MarkKind::Waits))) {
        waits.erase(waits.begin());
    }
    const bool hasBeliefs =
        std::ranges::any_of(cause.beliefs, [](const auto& each) { return !each.peers.empty(); });
    if (waits.size() > 1) {
        waits.erase(waits.begin() + 1, waits.end() - (hasBeliefs ? 0 : 1));
    }
    return waits;
}

} // namespace

std::string EpisodeFormatter::causeClause(const analysis::requests::Wait& wait) const
{
    const auto& rows = m_about.card.pictures.waits;
    auto peers = wait.peers;
    std::ranges::sort(peers);
    Placeholders places{{"node", m_about.nameOf(wait.node)},
                        {"peers", joinNodeNames(peers)},
                        {"subject", std::to_string(wait.subject)},
                        {"other", std::to_string(wait.other)}};
    if (wait.row > 0 && wait.row <= rows.size()) {
        places.emplace_back("name", rows[wait.row - 1].name);
        return formatPattern(rows[wait.row - 1].words, places);
    }
    return peers.empty() ? ""
                         : formatPattern(wait.kind == node::MarkKind::Misses
                                             ? "{node} waited for a message from {peers}"
                                             : "{node} waited for {peers}",
                                         places);
}

/// Returns a clause for root causes that affect links. All of them must have the same kind.
std::string EpisodeFormatter::clauseOfLinks(std::span<const RootCause> all) const
{
    const auto& first = all.front();
    const auto touchesAll = [&](NodeId node) {
        return std::ranges::all_of(
            all, [&](const RootCause& each) { return each.node == node || each.peer == node; });
    };
    const auto hub = touchesAll(first.node) ? first.node
        : touchesAll(first.peer)            ? first.peer
                                            : NodeId{};
    std::vector<NodeId> senders;
    std::vector<NodeId> receivers;
    for (const auto& each : all) {
        addNode(senders, each.node);
        addNode(receivers, each.peer);
    }
    const bool isDirected = senders.size() == 1 || receivers.size() == 1;
    Placeholders places{{"from", joinNodeNames(senders)},
                        {"to", joinNodeNames(receivers)},
                        {"hub", m_about.nameOf(hub)}};
    places = {{"where",
               isDirected ? formatPattern("from {from} to {to}", places)
                   : hub  ? formatPattern("to and from {hub}", places)
                          : formatPattern("between several nodes")}};
    // On real nodes the loss is not certain: a paused peer, or a drop in the other direction, looks
    // the same from outside.
    if (first.kind == RootCause::Kind::Lost && !trace::capabilitiesOf(m_about).seesStart) {
        return formatPattern("messages {where} did not arrive", places);
    }
    return formatPattern(first.kind == RootCause::Kind::Lost       ? "messages {where} were lost"
                             : first.kind == RootCause::Kind::Late ? "messages {where} were delayed"
                             : senders.size() + receivers.size() == 2 ? "the link {where} was cut"
                                                                      : "links {where} were cut",
                         places);
}

std::string EpisodeFormatter::causeClause(std::span<const RootCause> rootCauses) const
{
    // The singular and plural patterns, indexed by RootCause::Kind. The kinds that apply to links
    // have empty entries, and use clauseOfLinks().
    constexpr std::array<std::pair<const char*, const char*>, 13> patterns{
        {{"{who} had gone down", "{who} had gone down"},
         {"{who} was paused", "{who} were paused"},
         {"{who} had lost its disk", "{who} had lost their disks"},
         {"the disk of {who} was slow", "the disks of {who} were slow"},
         {"the clock of {who} was skewed", "the clocks of {who} were skewed"},
         {"an operator had intervened at {who}", "an operator had intervened at {who}"},
         {"a connection of {who} was closed", "connections of {who} were closed"},
         {},
         {},
         {},
         {"the CPU of {who} was slow", "the CPUs of {who} were slow"},
         {"the queue of {who} was full", "the queues of {who} were full"},
         {"admission control at {who} shed requests", "admission control at {who} shed requests"}}};
    std::map<RootCause::Kind, std::vector<RootCause>> byKind;
    for (auto each : rootCauses) {
        if (each.kind == RootCause::Kind::Cut && !trace::capabilitiesOf(m_about).seesStart) {
            each.kind = RootCause::Kind::Lost;
        }
        byKind[each.kind].push_back(each);
    }
    std::string text;
    for (const auto& [kind, all] : byKind) {
        std::vector<NodeId> nodes;
        for (const auto& each : all) {
            addNode(nodes, each.node);
        }
        const auto index = static_cast<std::size_t>(kind);
        const auto part = patterns.at(index).first == nullptr
            ? clauseOfLinks(all)
            : formatPattern(nodes.size() == 1 ? patterns[index].first : patterns[index].second,
                            {{"who", joinNodeNames(nodes)}});
        text = text.empty() ? part
                            : formatPattern("{one}, and {other}", {{"one", text}, {"other", part}});
    }
    return text;
}

/// Formats a cause chain: first the waits, then the nodes' beliefs about other nodes, then the root
/// causes.
std::string EpisodeFormatter::causeClause(const analysis::requests::CauseChain& cause) const
{
    const auto extend = [this](std::string& text, const char* pattern, const std::string& more) {
        text = text.empty() || more.empty() || text == more
            ? std::max(text, more)
            : formatPattern(pattern, {{"one", text}, {"other", more}});
    };
    const auto waits = tellingWaitsOf(cause);
    std::string text;
    for (const auto& wait : waits) {
        extend(text, "{one}; {other}", causeClause(wait));
    }
    auto rootCauses = cause.rootCauses;
    std::string beliefs;
    std::string lastBelief;
    std::string why;
    for (const auto* list : {&cause.waits, &cause.beliefs}) {
        for (auto each : *list) {
            std::erase(each.peers, waits.empty() ? NodeId{} : waits.back().node);
            const auto isOfStep = [&](const RootCause& one) { return one.evidence == each.step; };
            if (cause.isOperatorAction(each) && std::erase_if(rootCauses, isOfStep) > 0) {
                extend(why, "{one}, and {other}", causeClause(each));
            } else if (list == &cause.beliefs && !each.peers.empty()) {
                extend(beliefs, "{one}, {other}", std::exchange(lastBelief, causeClause(each)));
            }
        }
    }
    extend(beliefs, "{one}, and {other}", lastBelief);
    const auto aside = std::stable_partition(rootCauses.begin(), rootCauses.end(),
                                             std::not_fn(&RootCause::isIncidental));
    extend(why, "{one}, and {other}",
           causeClause(std::span<const RootCause>(rootCauses.begin(), aside)));
    extend(why, "{one}; in addition, {other}",
           causeClause(std::span<const RootCause>(aside, rootCauses.end())));
    if (!beliefs.empty() && !text.empty()) {
        extend(text, "{one}, while {other}", beliefs);
        extend(text, "{one}. This happened because {other}", why);
        return text;
    }
    text += beliefs;
    if (text.empty() || why.empty()) {
        return text + why;
    }
    return formatPattern(
        !waits.empty() && (waits.back().kind == node::MarkKind::Waits || waits.back().row == 0)
            ? "{what}, but {why}"
            : "{what}, because {why}",
        {{"what", text}, {"why", why}});
}

std::string EpisodeFormatter::reasonSentence() const
{
    const auto& all = m_episode.reasons;
    const auto text = all.empty() ? "" : causeClause(all.front().cause);
    // If the episode covers several requests or causes, the text is only an example. The other
    // requests may have met the same faults in other ways.
    const bool isExample = all.size() > 1 || m_episode.count > 1;
    return text.empty() ? text
                        : formatPattern(isExample ? "For example, {text}." : "The cause: {text}.",
                                        {{"text", text}});
}

std::string EpisodeFormatter::waitClause(const analysis::requests::CauseChain& cause) const
{
    const auto waits = tellingWaitsOf(cause);
    return waits.empty() ? "" : causeClause(waits.front());
}

std::string EpisodeFormatter::timeByNodeText() const
{
    std::vector<std::pair<NodeId, Duration>> all(m_episode.timeByNode.begin(),
                                                 m_episode.timeByNode.end());
    std::ranges::stable_sort(all, {}, [](const auto& each) { return -each.second; });
    std::vector<std::string> shares;
    shares.reserve(all.size());
    for (const auto& [node, length] : all) {
        shares.push_back(
            formatPattern(node ? "{who} ({time})" : "network ({time})",
                          {{"who", m_about.nameOf(node)}, {"time", formatDuration(length)}}));
    }
    return formatPattern(m_episode.count == 1 ? "Time spent: {list}." : "Total time spent: {list}.",
                         {{"list", joinAsList(shares)}});
}

std::string causeText(const analysis::requests::CauseChain& cause, const trace::RunInfo& about,
                      const render::Vocabulary& vocabulary)
{
    const Episode none;
    return EpisodeFormatter(none, about, vocabulary).causeClause(cause);
}

} // namespace lightcone::explain::episodes

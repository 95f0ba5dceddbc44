#include "engine/render/topology/topology_fold.h"

#include "engine/render/drawing/meaning.h"
#include "engine/render/drawing/staging.h"

#include <algorithm>
#include <fmt/format.h>
#include <set>
#include <tuple>

namespace lightcone::render {

namespace {

constexpr std::size_t maxUnfoldedCards = 12;
constexpr double areaPerCard = 7000; ///< in square pixels, for a small card and its gaps

/// Returns the node's epoch, or nullopt if it has none or the protocol's card currently hides it.
std::optional<std::uint64_t> shownEpochOf(const trace::RunInfo& about, const trace::NodeState& node)
{
    const auto field =
        node.state.exists() ? node.state.shape()->fieldWith(describe::Facet::Epoch) : std::nullopt;
    if (!field) {
        return std::nullopt;
    }
    const auto* card =
        ValueFormatter(about, node)
            .firstMatching(about.card.pictures.fields, node.state.shape()->fields[*field].name);
    return card != nullptr && card->words.empty()
        ? std::nullopt
        : numberIn(node.state.findFacet(describe::Facet::Epoch));
}

} // namespace

std::map<NodeId, std::string> appearanceKeysOf(const trace::RunInfo& about,
                                               const trace::ClusterState& state,
                                               const TopologyOptions& options)
{
    std::map<NodeId, std::string> likeness;
    for (const auto& member : about.members) {
        const trace::NodeState unknown{member.id};
        const auto* known = state.node(member.id);
        const auto& node = known != nullptr ? *known : unknown;
        likeness[member.id] =
            fmt::format("{} {} {} {} {} {} {} {} {}", member.tier, member.role,
                        static_cast<int>(node.life), roleOf(about, node, {}).name,
                        shownEpochOf(about, node).value_or(0), node.disk, node.clockOffset.count(),
                        node.clockRate, std::ranges::count(options.silentNodes, node.id));
    }
    for (const auto& region : about.regions) {
        for (const auto node : region.nodes) {
            if (const auto found = likeness.find(node); found != likeness.end()) {
                found->second += region.name;
            }
        }
    }
    // Add each node's links to its key. The nodes on one side of a partition get equal keys,
    // because they are cut off from the same nodes.
    std::set<std::pair<NodeId, std::string>> links;
    for (const auto& link : state.links) {
        links.emplace(link.from, link.cut ? fmt::format(">{}", link.to.value) : link.model);
        links.emplace(link.to, link.cut ? fmt::format("<{}", link.from.value) : link.model);
    }
    for (const auto& [node, link] : links) {
        if (const auto found = likeness.find(node); found != likeness.end()) {
            found->second += link;
        }
    }
    return likeness;
}

bool isAlwaysDrawn(const trace::RunInfo& about, const trace::NodeState& node,
                   const TopologyOptions& options)
{
    return node.id == options.selected || std::ranges::contains(options.highlight.nodes, node.id)
        || (node.life == trace::Life::Up && roleOf(about, node, {}).tone == describe::Tone::Strong);
}

ShownCluster::ShownCluster(const trace::RunInfo& about, const trace::ClusterState& state,
                           const TopologyOptions& options, const trace::Trace* trace)
    : m_about(about)
    , m_state(state)
    , m_ownAbout(withDisplayNames(about, options.vocabulary))
{
    if (options.replay && trace != nullptr) {
        m_ownState.emplace(state).flights = flightsAt(*options.replay, state, *trace);
    }
    if (options.vocabulary.staging) {
        removeHidden(*options.vocabulary.staging, trace);
    }
    const auto count = this->about().members.size();
    if (!options.foldsEqual || options.zoom.factor > 1 || count <= maxUnfoldedCards
        || static_cast<double>(count) * areaPerCard
            <= options.width * (options.height - options.toolbarHeight)) {
        return;
    }
    std::map<std::string, std::vector<NodeId>> groups;
    for (const auto& [id, likeness] : appearanceKeysOf(this->about(), state, options)) {
        const auto* node = state.node(id);
        if (node == nullptr || !isAlwaysDrawn(about, *node, options)) {
            groups[likeness].push_back(id);
        }
    }
    for (const auto& [likeness, group] : groups) {
        if (group.size() > 2) {
            foldMembers(group, options.vocabulary);
        }
    }
    if (!m_folded.empty()) {
        foldState();
    }
}

void ShownCluster::removeHidden(const Staging& staging, const trace::Trace* trace)
{
    const auto isHidden = [&staging](NodeId node) { return !staging.shows(node); };
    if (!staging.hiddenNodes.empty()) {
        if (!m_ownAbout) {
            m_ownAbout = m_about;
        }
        std::erase_if(m_ownAbout->members, [&](const auto& each) { return isHidden(each.id); });
    }
    auto& state = m_ownState ? *m_ownState : m_ownState.emplace(m_state);
    std::erase_if(state.nodes, [&](const auto& node) { return isHidden(node.id); });
    std::erase_if(state.links, [&](const trace::LinkState& link) {
        return isHidden(link.from) || isHidden(link.to);
    });
    std::erase_if(state.flights, [&](const trace::InFlightMessage& flight) {
        return trace != nullptr && flight.message && flight.message.value <= trace->size()
            && !staging.showsMessage(*trace, flight.message);
    });
}

void ShownCluster::foldMembers(const std::vector<NodeId>& group, const Vocabulary& vocabulary)
{
    if (!m_ownAbout) {
        m_ownAbout = m_about;
    }
    for (const auto node : group) {
        m_folded[node] = group.front();
    }
    auto& members = m_ownAbout->members;
    std::erase_if(members, [&](const node::Member& member) {
        return member.id != group.front() && std::ranges::binary_search(group, member.id);
    });
    std::ranges::find(members, group.front(), &node::Member::id)->name +=
        " " + fillPlaceholders(vocabulary.more, {withThousandsSeparators(group.size() - 1)});
}

void ShownCluster::foldState()
{
    const auto cardOf = [this](NodeId node) {
        const auto found = m_folded.find(node);
        return found != m_folded.end() ? found->second : node;
    };
    const auto& all = this->state();
    trace::ClusterState state{all.event, all.now};
    state.rules = all.rules;
    for (const auto& node : all.nodes) {
        if (cardOf(node.id) == node.id) {
            state.nodes.push_back(node);
        }
    }
    for (const auto& link : all.links) {
        if (cardOf(link.from) == link.from && cardOf(link.to) == link.to) {
            state.links.push_back(link);
        }
    }
    // Messages of one type between the same two cards are drawn once if a card stands for several
    // nodes.
    std::set<std::tuple<NodeId, NodeId, std::uint16_t>> drawn;
    for (auto flight : all.flights) {
        const bool isFolded = m_folded.contains(flight.from) || m_folded.contains(flight.to);
        flight.from = cardOf(flight.from);
        flight.to = cardOf(flight.to);
        const auto type = flight.payload ? flight.payload->tag() : std::uint16_t{0};
        if (!isFolded
            || (flight.from != flight.to && drawn.emplace(flight.from, flight.to, type).second)) {
            state.flights.push_back(std::move(flight));
        }
    }
    m_ownState = std::move(state);
}

} // namespace lightcone::render

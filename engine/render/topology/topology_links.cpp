#include "engine/render/topology/topology_canvas.h"

#include <algorithm>
#include <array>
#include <set>
#include <vector>

namespace lightcone::render {

namespace {

constexpr std::size_t maxMeshNodes = 9; ///< up to this number of nodes, all links are drawn
constexpr std::size_t maxLinedNodes = 40; ///< up to this number, data paths are drawn
constexpr std::size_t manyLinks = 16; ///< with more links than this, they are drawn fainter
/// If more links than this are changed, only the link under the mouse pointer gets a label.
constexpr std::size_t maxLabelledLinks = 5;

/// The state of the link between two nodes. Index 0 is the direction from the first node of the
/// NodePair to the second.
struct LinkStatus
{
    std::array<const trace::LinkState*, 2> states{};
    std::array<bool, 2> carries{}; ///< true if data flows in this direction
    bool isUsual = false; ///< true if the link is also drawn while it has no fault
    bool hasBadge = false; ///< true if the badge of one of its nodes names the link's change

    [[nodiscard]] bool isCut(std::size_t way) const
    {
        return states[way] != nullptr && states[way]->cut;
    }
    [[nodiscard]] bool isChanged() const
    {
        return std::ranges::any_of(
            states, [](const auto* state) { return state != nullptr && !state->model.empty(); });
    }
};

/// Collects the links that are drawn.
class LinkFinder
{
public:
    explicit LinkFinder(const LinkCanvas& wiring)
        : m_canvas(wiring)
        , m_context(wiring.context)
        , m_members(wiring.context.about.members)
        , m_inTiers(layoutOf(wiring.context.about) == node::Layout::Tiers)
    {
    }

    std::map<NodePair, LinkStatus> find(const ClientOperations& exchanges)
    {
        const bool showsLinks = stagingOf(m_context.options.vocabulary).shows("links");
        if (showsLinks && m_members.size() <= maxLinedNodes && !byCard() && m_inTiers
            && !byOrder()) {
            byTiers();
        }
        if (showsLinks && m_members.size() <= maxMeshNodes) {
            quietLinks();
        }
        for (auto& [pair, link] : m_links) {
            link.isUsual = true;
        }
        // At real-time speed, a client's newest request changes with every frame.
        if (m_context.options.trafficSpan <= Duration{}) {
            ofClients(exchanges);
        }
        for (const auto& pair : linksWithTraffic(m_canvas)) {
            if (!isClient(pair.first)) {
                m_links[pair];
            }
        }
        addFaults();
        for (const auto& [a, b] : m_context.highlights.links()) {
            m_links[pairOf(m_canvas.representativeOf(a), m_canvas.representativeOf(b))];
        }
        return std::move(m_links);
    }

private:
    void addFaults()
    {
        const auto models = linkModelsByNode(m_context);
        for (const auto& link : m_context.state.links) {
            const auto pair = pairOf(link.from, link.to);
            const bool hasBadge =
                std::ranges::any_of(std::array{link.from, link.to}, [&](NodeId end) {
                    return models.contains(end) && models.at(end) == link.model;
                });
            // If a node's badge names the change, a link that is normally hidden stays hidden.
            if (isClient(pair.first) || m_canvas.representativeOf(pair.second) != pair.second
                || (hasBadge && !link.cut && !m_links.contains(pair))) {
                continue;
            }
            m_links[pair].states[link.from == pair.first ? 0 : 1] = &link;
            m_links[pair].hasBadge = hasBadge;
        }
    }

    void addDataPath(NodeId from, NodeId to)
    {
        if (from != to && hasStarted(from) && hasStarted(to)) {
            m_links[pairOf(from, to)].carries[from < to ? 0 : 1] = true;
        }
    }

    [[nodiscard]] bool hasStarted(NodeId id) const
    {
        const auto member = std::ranges::find(m_members, id, &node::Member::id);
        const auto* node =
            member != m_members.end() && member->spare ? m_context.state.node(id) : nullptr;
        return member == m_members.end() || !member->spare
            || (node != nullptr && node->life != trace::Life::NotStarted);
    }

    [[nodiscard]] std::vector<NodeId> membersWhere(const std::string& condition,
                                                   NodeId other = {}) const
    {
        std::vector<NodeId> nodes;
        for (const auto& member : m_members) {
            const auto* node = m_context.state.node(member.id);
            if (ValueFormatter(m_context.about, node != nullptr ? &node->state : nullptr, member.id)
                    .holdsForNode(condition, other)) {
                nodes.push_back(member.id);
            }
        }
        return nodes;
    }

    /// Adds the data paths that the protocol's card defines. Returns true if it defines any for the
    /// run's parameters.
    bool byCard()
    {
        const ValueFormatter parameters(m_context.about, &m_context.about.parameters);
        bool named = false;
        for (const auto& line : m_context.about.card.pictures.lines) {
            if (!parameters.holds(line.when)) {
                continue;
            }
            named = true;
            if (m_context.isHiddenByQuestion(line.from) || m_context.isHiddenByQuestion(line.to)) {
                continue;
            }
            for (const auto from : membersWhere(line.from)) {
                for (const auto to : membersWhere(line.to, from)) {
                    addDataPath(from, to);
                }
            }
        }
        return named;
    }

    /// Adds the replication chain as known by the node with the highest epoch. Returns true if any
    /// node knows a chain.
    bool byOrder()
    {
        using describe::Facet;
        const describe::Value* newest = nullptr;
        std::uint64_t newestEpoch = 0;
        for (const auto& node : m_context.state.nodes) {
            if (!node.state.exists() || elementsOf(node.state.findFacet(Facet::Order)).empty()) {
                continue;
            }
            const auto epoch = numberIn(node.state.findFacet(Facet::Epoch)).value_or(0);
            if (newest == nullptr || epoch > newestEpoch) {
                newest = &node.state;
                newestEpoch = epoch;
            }
        }
        if (newest == nullptr || m_context.isHiddenByQuestion(*newest, Facet::Order)
            || m_context.isHiddenByQuestion(*newest, Facet::Role)) {
            return newest != nullptr;
        }
        NodeId before{};
        for (const auto& each : elementsOf(newest->findFacet(Facet::Order))) {
            if (each.exists() && each.kind() == describe::ShapeKind::Node) {
                addDataPath(before ? before : each.asNode(), each.asNode());
                before = each.asNode();
            }
        }
        return true;
    }

    void byTiers()
    {
        for (const auto& from : m_members) {
            for (const auto& to : m_members) {
                if (from.tier + 1 == to.tier) {
                    addDataPath(from.id, to.id);
                }
            }
        }
    }

    /// Adds the links that are not data paths. A ring gets all links. In tiers, a node that is on
    /// no data path, such as a coordinator, is linked to all nodes with other roles.
    void quietLinks()
    {
        std::set<NodeId> onAWay;
        for (const auto& [pair, facts] : m_links) {
            onAWay.insert({pair.first, pair.second});
        }
        for (const auto& a : m_members) {
            for (const auto& b : m_members) {
                const bool requested =
                    m_inTiers ? !onAWay.contains(a.id) && a.role != b.role : a.id < b.id;
                if (requested && hasStarted(a.id) && hasStarted(b.id)) {
                    m_links[pairOf(a.id, b.id)];
                }
            }
        }
    }

    void ofClients(const ClientOperations& exchanges)
    {
        if (!m_canvas.layout.clientTags.empty()) {
            return; // lines from each region's clients would hide the links between the members
        }
        for (const auto& [client, exchange] : exchanges) {
            if (exchange.asked) {
                addDataPath(client, exchange.asked);
            }
            if (exchange.answered) {
                addDataPath(exchange.answered, client);
            }
        }
        if (m_canvas.layout.sharedClientCount == 0 || m_members.size() > maxLinedNodes) {
            return;
        }
        std::set<NodeId> asked;
        for (const auto& flight : m_context.state.flights) {
            if (isClient(flight.from)) {
                asked.insert(flight.to);
            }
        }
        for (const auto& member : m_members) {
            if (asked.contains(member.id)
                || (m_inTiers && member.tier == 0 && member.takesRequests)) {
                addDataPath(m_canvas.layout.clients.begin()->first, member.id);
            }
        }
    }

    const LinkCanvas& m_canvas;
    const CardContext& m_context;
    const std::vector<node::Member>& m_members;
    bool m_inTiers;
    std::map<NodePair, LinkStatus> m_links{};
};

/// Draws the link between two nodes.
class LinkPainter
{
public:
    LinkPainter(LinkCanvas& wiring, const NodePair& pair, const LinkStatus& facts, LinkPath wire)
        : m_canvas(wiring)
        , m_facts(facts)
        , m_wire(std::move(wire))
        , m_hitTarget{HitTarget::Kind::Link, {}, pair.first, pair.second}
        , m_isDead(isDown(pair.first) || isDown(pair.second))
    {
    }

    void draw(bool amongMany)
    {
        const auto& hovered = m_canvas.context.options.hovered;
        const bool highlighted =
            m_canvas.context.highlights.hasLink(m_hitTarget.node, m_hitTarget.peer);
        if (highlighted || hovered == m_hitTarget) {
            line(m_wire, {ColorRole::Cursor, 5, Dash::Solid, 0.3});
        }
        const Stroke cut{ColorRole::Bad, 1.5, Dash::Dashed, m_isDead ? 0.5 : 1.0};
        const Stroke way{ColorRole::Faint, amongMany ? 1.1 : 1.3, Dash::Solid,
                         amongMany ? 0.45 : 0.55};
        if (m_facts.isCut(0) && m_facts.isCut(1)) {
            line(m_wire, cut);
            scissors();
        } else if (m_facts.isCut(0) || m_facts.isCut(1)) {
            line(shifted(3.5), m_facts.isCut(0) ? cut : way, {true, false});
            line(shifted(-3.5), m_facts.isCut(1) ? cut : way, {false, true});
            scissors();
        } else if (m_isDead) {
            line(m_wire, {ColorRole::Faint, 1, Dash::Dashed, 0.3});
        } else if (m_facts.isChanged()) {
            line(m_wire, {ColorRole::Strong, 1.1, Dash::Dotted, amongMany ? 0.5 : 1.0},
                 amongMany ? std::array<bool, 2>{} : arrowheads());
        } else if (m_facts.carries[0] || m_facts.carries[1]) {
            line(m_wire, way, arrowheads());
        } else {
            line(m_wire, {ColorRole::Faint, 1, Dash::Solid, amongMany ? 0.16 : 0.25});
        }
    }

    /// Labels a changed link if there is room; otherwise only marks it.
    void label(bool amongMany)
    {
        const auto& options = m_canvas.context.options;
        if (((amongMany || m_facts.hasBadge) && options.hovered != m_hitTarget)
            || !stagingOf(options.vocabulary).shows("faults")) {
            return;
        }
        std::string text;
        for (const auto* state : m_facts.states) {
            const auto model = state != nullptr
                ? m_canvas.context.options.vocabulary.translate(state->model)
                : std::string();
            if (!model.empty() && model != text) {
                text += (text.empty() ? "" : " / ") + model;
            }
        }
        if (text.empty()) {
            return;
        }
        const double width = m_canvas.context.measure.width(text, Typeface::Ui, 10);
        if (m_facts.isCut(0) && m_facts.isCut(1)) { // the scissors icon already marks the link
            if (const auto plate = reserveRect(width + 14, 16)) {
                add(RectItem{*plate, 8, {ColorRole::Panel}, true, {ColorRole::Bad, 1}, true});
                add(TextItem{{plate->x + 7, plate->y + 11.5}, text, ColorRole::Bad, 10});
            }
        } else if (const auto plate = reserveRect(width + 27, 16)) {
            add(RectItem{*plate, 8, {ColorRole::Panel}, true, {ColorRole::Strong, 1}, true});
            add(IconItem{IconKind::Link, {plate->x + 10, plate->y + 8}, 12, ColorRole::Strong});
            add(TextItem{{plate->x + 20, plate->y + 11.5}, text, ColorRole::Strong, 10});
        } else if (const auto spot = reserveRect(14, 14)) {
            add(IconItem{IconKind::Link, spot->centre(), 13, ColorRole::Strong});
        }
    }

private:
    void add(Shape shape) { m_canvas.drawing.add(std::move(shape), m_hitTarget); }

    /// Returns the directions that get an arrowhead. A one-way data path loses its arrowhead while
    /// a message travels in the opposite direction.
    [[nodiscard]] std::array<bool, 2> arrowheads() const
    {
        auto heads = m_facts.carries;
        if ((heads[0] && heads[1]) || m_canvas.context.options.trafficSpan > Duration{}) {
            return heads;
        }
        for (const auto& flight : m_canvas.context.state.flights) {
            const auto from = m_canvas.representativeOf(flight.from);
            const auto to = m_canvas.representativeOf(flight.to);
            heads[0] = heads[0] && !(from == m_hitTarget.peer && to == m_hitTarget.node);
            heads[1] = heads[1] && !(from == m_hitTarget.node && to == m_hitTarget.peer);
        }
        return heads;
    }

    /// Draws the path. `arrows[0]` adds an arrowhead at its end, and `arrows[1]` at its start.
    void line(const LinkPath& wire, const Stroke& stroke, std::array<bool, 2> arrows = {})
    {
        auto points = wire.points;
        if (points.size() == 2 && !(arrows[0] && arrows[1])) {
            return add(LineItem{points[arrows[1] ? 1 : 0], points[arrows[1] ? 0 : 1], stroke,
                                arrows[0] || arrows[1]});
        }
        if (points.size() == 2) {
            add(LineItem{wire.at(0.5), points[1], stroke, true});
            return add(LineItem{wire.at(0.5), points[0], stroke, true});
        }
        if (arrows[0]) {
            add(LineItem{points[points.size() - 3], points.back(), stroke, true});
            points.resize(points.size() - 2);
        }
        if (arrows[1]) {
            add(LineItem{points[2], points[0], stroke, true});
            points.erase(points.begin(), points.begin() + 2);
        }
        add(PathItem{std::move(points), stroke});
    }

    [[nodiscard]] LinkPath shifted(double aside) const
    {
        auto wire = m_wire;
        const auto ahead = wire.direction();
        for (auto& point : wire.points) {
            point = {point.x - ahead.y * aside, point.y + ahead.x * aside};
        }
        return wire;
    }

    [[nodiscard]] bool isDown(NodeId id) const
    {
        const auto* node = m_canvas.context.state.node(id);
        return node != nullptr && node->life == trace::Life::Crashed;
    }

    /// Reserves a free rectangle along the link, so that the icons of crossing links do not
    /// overlap.
    std::optional<Rect> reserveRect(double width, double height)
    {
        for (const double share : {0.5, 0.38, 0.62, 0.26, 0.74}) {
            const auto at = m_wire.at(share);
            const Rect rect{at.x - width / 2, at.y - height / 2, width, height};
            if (m_canvas.tryReserve(rect)) {
                return rect;
            }
        }
        return std::nullopt;
    }

    void scissors()
    {
        const auto place = reserveRect(18, 18);
        add(IconItem{IconKind::Cut, place ? place->centre() : m_wire.at(0.5), 18, ColorRole::Bad});
    }

    LinkCanvas& m_canvas;
    LinkStatus m_facts;
    LinkPath m_wire;
    HitTarget m_hitTarget;
    bool m_isDead;
};

} // namespace

std::map<NodeId, std::string> linkModelsByNode(const CardContext& context)
{
    std::map<std::pair<NodeId, std::string>, std::size_t> directions;
    for (const auto& link : context.state.links) {
        if (!link.model.empty() && !isClient(link.from) && !isClient(link.to)) {
            ++directions[{link.from, link.model}];
            ++directions[{link.to, link.model}];
        }
    }
    const auto members = context.about.members.size();
    std::map<NodeId, std::string> models;
    for (const auto& [key, count] : directions) {
        if (count == 2 * (members - 1)) {
            models.insert(key);
        }
    }
    // If all links have changed, no node is the cause.
    return models.size() < members ? models : std::map<NodeId, std::string>();
}

void drawLinks(LinkCanvas& wiring, const ClientOperations& exchanges)
{
    const auto& sides = wiring.sides;
    std::vector<LinkPainter> links;
    std::size_t changed = 0;
    for (const auto& [pair, facts] : LinkFinder(wiring).find(exchanges)) {
        changed += facts.isChanged() && !facts.hasBadge ? 1 : 0;
        // The wall stands for the links that cross it, so they get no scissors and take no click.
        const auto one = sides.find(pair.first);
        const auto other = sides.find(pair.second);
        const bool walled = !sides.empty() && facts.isCut(0) && facts.isCut(1)
            && (one == sides.end() || other == sides.end() || one->second != other->second);
        auto wire =
            walled && !facts.isUsual ? std::nullopt : wiring.pathBetween(pair.first, pair.second);
        if (wire && walled) {
            wiring.drawing.add(PathItem{wire->points, {ColorRole::Faint, 1, Dash::Dashed, 0.3}});
        } else if (wire) {
            links.emplace_back(wiring, pair, facts, std::move(*wire));
        }
    }
    for (auto& link : links) {
        link.draw(links.size() > manyLinks);
    }
    for (auto& link : links) {
        link.label(changed > maxLabelledLinks);
    }
}

} // namespace lightcone::render

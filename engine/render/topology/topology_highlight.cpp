#include "engine/render/topology/topology_highlight.h"

#include "engine/render/drawing/vocabulary.h"

#include <algorithm>

namespace lightcone::render {

using describe::Facet;
using describe::ShapeKind;
using describe::Value;

namespace {

constexpr std::size_t maxCarried = 64; ///< the max number of entries highlighted at once

bool isCommand(const Value& value)
{
    return value.findFacet(Facet::Key) != nullptr || value.findFacet(Facet::Content) != nullptr;
}

struct DimVisitor
{
    /// Dims a fill. Background colours stay opaque, because they hide the links behind the cards.
    static void fill(Fill& fill)
    {
        const bool ground = fill.color == ColorRole::Background || fill.color == ColorRole::Panel
            || fill.color == ColorRole::Raised;
        fill.opacity *= ground ? 1 : 0.5;
    }
    static void stroke(Stroke& stroke) { stroke.opacity *= 0.55; }

    void operator()(LineItem& line) const { stroke(line.stroke); }
    void operator()(PathItem& path) const
    {
        stroke(path.stroke);
        fill(path.fill);
    }
    void operator()(RectItem& rect) const
    {
        if (rect.filled && rect.fill.color == ColorRole::Cursor) {
            return; // keep a highlighted log entry bright on a dimmed card
        }
        stroke(rect.stroke);
        fill(rect.fill);
    }
    void operator()(EllipseItem& ellipse) const
    {
        stroke(ellipse.stroke);
        fill(ellipse.fill);
    }
    void operator()(ArcItem& arc) const { stroke(arc.stroke); }
    void operator()(TextItem& text) const
    {
        text.opacity *= text.color == ColorRole::Text ? 0.8 : 1;
    }
    void operator()(IconItem&) const { }
};

} // namespace

NodePair pairOf(NodeId a, NodeId b)
{
    return a < b ? NodePair{a, b} : NodePair{b, a};
}

HighlightSet::HighlightSet(const Highlight& highlight, const trace::ClusterState& state,
                           const trace::Trace* trace, const describe::NodeNames& names)
    : m_on(!highlight.empty())
    , m_nodes(highlight.nodes.begin(), highlight.nodes.end())
    , m_messages(highlight.messages.begin(), highlight.messages.end())
{
    for (const auto& [a, b] : highlight.links) {
        m_links.insert(pairOf(a, b));
    }
    const auto shine = [&](NodeId from, NodeId to, const node::PayloadPtr& payload) {
        m_links.insert(pairOf(from, to));
        if (payload) {
            collectEntries(payload->describe(), names, 4);
        }
    };
    for (const auto id : highlight.messages) {
        const auto flight = std::ranges::find(state.flights, id, &trace::InFlightMessage::message);
        if (flight != state.flights.end()) {
            shine(flight->from, flight->to, flight->payload);
        } else if (trace != nullptr && id && id.value <= trace->size()) {
            const auto& sent = (*trace)[id];
            shine(sent.node, sent.peer, sent.payload);
        }
    }
}

void HighlightSet::collectEntries(const Value& value, const describe::NodeNames& names, int depth)
{
    const auto& held = value.held();
    if (!held.exists() || depth == 0 || m_entries.size() >= maxCarried) {
        return;
    }
    if (held.kind() == ShapeKind::Record && isCommand(held)) {
        m_entries.emplace_back(entryText(held, names), 0);
        return;
    }
    const bool list = held.kind() == ShapeKind::List;
    if (!list && held.kind() != ShapeKind::Record) {
        return;
    }
    for (const auto& child : held.children()) {
        const auto& part = child.held();
        const bool entry = list && part.exists() && part.kind() == ShapeKind::Record
            && (part.findFacet(Facet::Epoch) != nullptr || findDeep(part, Facet::Content) != nullptr
                || findDeep(part, Facet::Key) != nullptr);
        if (entry) {
            m_entries.emplace_back(entryText(part, names), entryEpoch(part));
        } else {
            collectEntries(child, names, depth - 1);
        }
    }
}

bool HighlightSet::hasEntry(const std::string& text, std::uint64_t epoch) const
{
    return std::ranges::any_of(m_entries, [&](const auto& each) {
        return each.first == text && (each.second == 0 || each.second == epoch);
    });
}

void dimFrom(Drawing& drawing, std::size_t first)
{
    for (auto i = first; i < drawing.items.size(); ++i) {
        std::visit(DimVisitor{}, drawing.items[i].shape);
    }
}

} // namespace lightcone::render

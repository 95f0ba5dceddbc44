#pragma once

#include "engine/describe/text.h"
#include "engine/describe/value.h"
#include "engine/render/drawing/highlight.h"
#include "engine/render/drawing/meaning.h"

#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::render {

/// A link without its direction.
using NodePair = std::pair<NodeId, NodeId>;
NodePair pairOf(NodeId a, NodeId b);

/// The highlighted elements of a picture: those that the options name, and related elements. A
/// message also highlights its link and the log entries that it carries.
class HighlightSet
{
public:
    HighlightSet() = default;
    HighlightSet(const Highlight&, const trace::ClusterState&, const trace::Trace*,
                 const describe::NodeNames&);

    /// Returns true if anything is highlighted, so that the rest is dimmed.
    [[nodiscard]] bool isActive() const { return m_on; }
    [[nodiscard]] bool hasNode(NodeId node) const { return m_nodes.contains(node); }
    [[nodiscard]] bool hasLink(NodeId a, NodeId b) const { return m_links.contains(pairOf(a, b)); }
    [[nodiscard]] const std::set<NodePair>& links() const { return m_links; }
    [[nodiscard]] bool hasMessage(EventId send) const { return m_messages.contains(send); }
    [[nodiscard]] bool hasEntry(const std::string& text, std::uint64_t epoch) const;

private:
    void collectEntries(const describe::Value&, const describe::NodeNames&, int depth);

    bool m_on = false;
    std::set<NodeId> m_nodes;
    std::set<NodePair> m_links;
    std::set<EventId> m_messages;
    /// The text and epoch of each log entry in a highlighted message. Epoch 0 matches any epoch.
    std::vector<std::pair<std::string, std::uint64_t>> m_entries;
};

/// Dims the items from index `first` on, slightly enough that their texts stay readable.
void dimFrom(Drawing&, std::size_t first);

} // namespace lightcone::render

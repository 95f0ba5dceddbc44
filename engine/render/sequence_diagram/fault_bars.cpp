#include "engine/render/sequence_diagram/fault_bars.h"

#include "engine/render/drawing/absence.h"
#include "engine/render/drawing/fitting.h"
#include "engine/render/drawing/staging.h"
#include "engine/trace/silence.h"

#include <algorithm>
#include <set>

namespace lightcone::render {
namespace {

class FaultBarBuilder
{
public:
    FaultBarBuilder(SequenceDiagram& diagram, const trace::Trace& trace,
                    const Vocabulary& vocabulary)
        : m_diagram(diagram)
        , m_trace(trace)
        , m_vocabulary(vocabulary)
        , m_renamed(withDisplayNames(trace.about(), vocabulary))
    {
        for (const auto& lane : diagram.lanes) {
            m_lanes[lane.node];
        }
    }

    std::vector<std::vector<EventId>> read(EventId since, EventId until)
    {
        const EventId before(std::max<std::uint64_t>(since.value, 1) - 1);
        trace::forEach(m_trace, EventId(1), before, [this](EventId id, const trace::Event& event) {
            if (isOfLink(event) || (event.kind == EventKind::Note && !event.cause)) {
                takeLives(id);
                take(id, event);
            }
        });
        takeLives(before);
        renewBars(before);
        std::vector<EventId> change;
        std::vector<std::vector<EventId>> shown;
        const auto settle = [&] {
            if (renewBars(change.front())) {
                shown.push_back(change);
            }
            change.clear();
        };
        trace::forEach(m_trace, EventId(before.value + 1), until,
                       [&](EventId id, const trace::Event& event) {
                           if (!change.empty() && !goesOn(m_trace[change.front()], event)) {
                               settle();
                           }
                           if (take(id, event)) {
                               change.push_back(id);
                           }
                       });
        if (!change.empty()) {
            settle();
        }
        return shown;
    }

private:
    using EventKind = trace::Kind;
    using Peers = std::map<NodeId, std::set<NodeId>>;

    struct Lane
    {
        trace::LaneChange life{};
        std::optional<std::size_t> bar{}; ///< the index of the lane's open bar
    };

    static bool isOfLink(const trace::Event& event)
    {
        return event.kind == EventKind::Cut || event.kind == EventKind::Heal;
    }

    /// Returns true if `next` belongs to the same partition or repair as `first`. Dropped messages
    /// may appear between the link cuts of one partition.
    static bool goesOn(const trace::Event& first, const trace::Event& next)
    {
        return isOfLink(first) && next.at == first.at
            && (next.kind == first.kind || next.kind == EventKind::Drop);
    }

    /// Applies an event. Returns true if it changed a link or the up/down state of a lane's node.
    bool take(EventId id, const trace::Event& event)
    {
        bool changes = isOfLink(event);
        if (changes) {
            setLink(event.node, event.peer, event.kind);
            if (event.detail != static_cast<std::uint8_t>(trace::Direction::OneWay)) {
                setLink(event.peer, event.node, event.kind);
            }
        } else if (event.kind == EventKind::Note) {
            const auto heard = trace::laneAtContact(m_trace, id);
            changes = heard && takeLife(*heard);
        }
        return takeLives(id) || changes;
    }

    bool takeLives(EventId last)
    {
        bool changes = false;
        const auto& track = m_trace.lanes();
        for (; m_read < track.size() && track[m_read].event <= last; ++m_read) {
            changes = takeLife(track[m_read]) || changes;
        }
        return changes;
    }

    bool takeLife(const trace::LaneChange& change)
    {
        const auto lane = m_lanes.find(change.node);
        return lane != m_lanes.end()
            && (std::exchange(lane->second.life, change).life != change.life
                || change.life == trace::Life::Crashed);
    }

    void setLink(NodeId from, NodeId to, EventKind kind)
    {
        const auto counts = [&](NodeId node) { return !isClient(node) || m_lanes.contains(node); };
        if (kind == EventKind::Cut && counts(from) && counts(to)) {
            m_cuts.emplace(from, to);
        } else {
            m_cuts.erase({from, to});
        }
    }

    /// Chooses the nodes whose bars report the cut links, and returns each with its unreachable
    /// peers. Nodes with the most cut links are chosen first, so a partition is reported on its
    /// smaller side.
    [[nodiscard]] Peers cutOff() const
    {
        Peers left;
        for (const auto& [from, to] : m_cuts) {
            left[from].insert(to);
            left[to].insert(from);
        }
        Peers reported;
        for (const auto all = left; !left.empty();) {
            const auto maximum =
                left.extract(std::ranges::max_element(left, {}, [](const auto& each) {
                    return std::tuple(each.second.size(), !isClient(each.first), each.first);
                }));
            for (const auto peer : maximum.mapped()) {
                left[peer].erase(maximum.key());
                reported.try_emplace(maximum.key(), all.at(maximum.key()));
            }
        }
        return reported;
    }

    [[nodiscard]] std::string textOfCuts(NodeId node, const std::set<NodeId>& peers) const
    {
        constexpr std::size_t maxNamed = 5;
        const auto& about = m_renamed ? *m_renamed : m_trace.about();
        std::map<std::string_view, std::pair<std::string, std::size_t>> ways;
        for (const auto peer : peers) {
            auto& [names, count] = ways[!m_cuts.contains({peer, node})       ? "cannot reach {}"
                                            : !m_cuts.contains({node, peer}) ? "no messages from {}"
                                                                             : "cut off from {}"];
            names += (count++ == 0 ? "" : " ") + about.nameOf(peer);
        }
        std::string text;
        for (const auto& [pattern, way] : ways) {
            const auto whom = way.second <= maxNamed
                ? way.first
                : fillPlaceholders(m_vocabulary.translate("{} nodes"),
                                   {withThousandsSeparators(way.second)});
            text += (text.empty() ? "" : " · ")
                + fillPlaceholders(m_vocabulary.translate(pattern), {whom});
        }
        return text;
    }

    /// Returns the bar for the node's current fault. The bar's text is empty if the node is
    /// healthy.
    [[nodiscard]] SequenceDiagram::StateBar barOf(NodeId node, const trace::LaneChange& life,
                                                  const Peers& cut, EventId now) const
    {
        if (life.life == trace::Life::Crashed) {
            const auto begin = life.event ? m_trace[life.event] : trace::Event{};
            return {node, downNodeLabels(m_trace.about(), begin, m_vocabulary).state,
                    ColorRole::Bad, life.event};
        }
        if (life.life == trace::Life::Paused && cut.contains(node)) {
            return {node,
                    m_vocabulary.isPaused + " · " + textOfCuts(node, cut.at(node)),
                    ColorRole::Bad,
                    now,
                    {},
                    m_vocabulary.isPaused};
        }
        if (life.life == trace::Life::Paused) {
            return {node, m_vocabulary.isPaused, ColorRole::Muted, life.event};
        }
        return cut.contains(node)
            ? SequenceDiagram::StateBar{node, textOfCuts(node, cut.at(node)),   ColorRole::Bad, now,
                                        {},   m_vocabulary.translate("cut off")}
            : SequenceDiagram::StateBar{};
    }

    /// Ends and starts bars to match the current faults. Returns true if any bar changed.
    bool renewBars(EventId now)
    {
        auto& bars = m_diagram.bars;
        const auto cut = cutOff();
        bool changes = false;
        for (auto& [node, lane] : m_lanes) {
            auto bar = barOf(node, lane.life, cut, now);
            if (bar.text == (lane.bar ? bars[*lane.bar].text : "")) {
                continue;
            }
            changes = true;
            if (const auto ended = std::exchange(lane.bar, {})) {
                bars[*ended].to = bar.from = now;
            }
            if (!bar.text.empty()) {
                lane.bar = bars.size();
                bars.push_back(std::move(bar));
            }
        }
        return changes;
    }

    SequenceDiagram& m_diagram;
    const trace::Trace& m_trace;
    const Vocabulary& m_vocabulary;
    std::optional<trace::RunInfo> m_renamed;
    std::map<NodeId, Lane> m_lanes{};
    std::set<std::pair<NodeId, NodeId>> m_cuts{}; ///< each pair is (from, to)
    std::uint64_t m_read = 0; ///< the number of lane changes read so far
};

} // namespace

std::vector<std::vector<EventId>> addFaultBars(SequenceDiagram& diagram, const trace::Trace& trace,
                                               EventId since, EventId until,
                                               const Vocabulary& vocabulary)
{
    return FaultBarBuilder(diagram, trace, vocabulary).read(since, until);
}

} // namespace lightcone::render

#include "engine/analysis/rounds/round_messages.h"
#include "engine/render/diagram/diagram_builder.h"
#include "engine/render/sequence_diagram/sequence_diagram.h"
#include "engine/render/timeline/timeline_frame.h"

#include <algorithm>
#include <set>

/// Turns the rows and bars of a sequence diagram into a message diagram.
namespace lightcone::render {
namespace {

/// Removes the rounds that have no arrow in the diagram. A step in the figure may start a round
/// that belongs to a different exchange.
void removeRoundsWithoutArrows(MessageDiagram& picture)
{
    std::map<std::size_t, std::size_t> newIndexes;
    for (const auto& arrow : picture.arrows) {
        for (const auto round : arrow.rounds) {
            newIndexes.emplace(round, 0);
        }
    }
    std::vector<DiagramRound> kept;
    for (auto& [round, newIndex] : newIndexes) {
        newIndex = kept.size();
        kept.push_back(std::move(picture.rounds[round]));
    }
    picture.rounds = std::move(kept);
    for (auto& arrow : picture.arrows) {
        for (auto& round : arrow.rounds) {
            round = newIndexes.at(round);
        }
    }
}

class SequencePictureBuilder
{
public:
    SequencePictureBuilder(const SequenceDiagram& diagram, const trace::Trace& trace, EventId last)
        : m_diagram(diagram)
        , m_trace(trace)
        , m_last(std::min(last, EventId(trace.size())))
    {
    }

    MessageDiagram build(const trace::StateSource* states, const Vocabulary& vocabulary)
    {
        for (const auto& row : m_diagram.rows) {
            addRow(row);
        }
        if (!m_events.empty()) {
            completeBroadcasts();
        }
        addBars();
        std::ranges::stable_sort(m_selection.extraSteps, {}, &DiagramStep::event);

        const std::vector events(m_events.begin(), m_events.end());
        LogChangeCache changes;
        if (states != nullptr && stagingOf(vocabulary) == Staging{}) {
            std::vector<EventId> steps;
            std::ranges::copy_if(events, std::back_inserter(steps),
                                 [this](EventId id) { return trace::isStep(m_trace[id]); });
            changes.read(m_trace, *states, steps);
        }
        m_selection.events = events;
        m_selection.last = m_last;
        m_selection.laneOf = [this](NodeId node) { return laneOf(node); };
        m_selection.logChanges = &changes;
        auto picture = buildDiagram(m_trace, m_selection, vocabulary);
        removeRoundsWithoutArrows(picture);
        addWaits(picture);
        return picture;
    }

private:
    using Row = SequenceDiagram::Row;
    using EventKind = trace::Kind;

    [[nodiscard]] std::optional<std::size_t> laneOf(NodeId node) const
    {
        const auto& lanes = m_diagram.lanes;
        const auto lane = std::ranges::find(lanes, node, &SequenceDiagram::Lane::node);
        return lane != lanes.end() ? std::optional<std::size_t>(lane - lanes.begin())
                                   : std::nullopt;
    }

    /// Adds a Send or a Note, and the step or request that it belongs to.
    void addWithStep(EventId id)
    {
        m_events.insert(id);
        const auto cause = m_trace[id].cause;
        if (cause && m_trace[cause].node == m_trace[id].node
            && (trace::isStep(m_trace[cause]) || m_trace[cause].kind == EventKind::Request
                || m_trace[cause].kind == EventKind::Deliver)) {
            m_events.insert(cause);
        }
    }

    void addRow(const Row& row)
    {
        if (row.kind == Row::Kind::Wait || !row.event) {
            return;
        }
        const auto& event = m_trace[row.event];
        const bool isOperation = event.kind == EventKind::Request || event.kind == EventKind::Reply;
        if (row.kind == Row::Kind::Message) {
            addWithStep(row.event);
            m_events.insert(row.end ? row.end : row.event);
            m_selection.drawsOperationsAsArrows =
                m_selection.drawsOperationsAsArrows || isOperation;
            if (row.count > 1) {
                m_selection.repeats[row.event] = row.count;
            }
            return;
        }
        // A row for a step reports a role change. The step's own box already shows the new role.
        if (row.node && (trace::isStep(event) || isOperation)) {
            m_events.insert(row.event);
            return;
        }
        if (row.node && event.kind == EventKind::Note) {
            return addWithStep(row.event);
        }
        const auto style = landmarkStyleOf(event);
        const bool isLandmark = style.weight > 1;
        const HitTarget target{isLandmark ? HitTarget::Kind::Fault : HitTarget::Kind::Event,
                               row.event, row.node};
        m_selection.extraSteps.push_back(
            {.event = row.event,
             .at = event.at,
             .lane = laneOf(row.node),
             .hitTarget = target,
             .texts = {{textOf(row), target, StepText::Kind::Quote}},
             .icon = isLandmark ? std::optional(style.icon) : std::nullopt,
             .color = row.color});
    }

    /// Returns true if the message is part of a broadcast, whose Send events are consecutive.
    [[nodiscard]] bool isBroadcast(EventId send) const
    {
        const auto isSibling = [&](std::uint64_t number) {
            if (number < 1 || number > m_last.value) {
                return false;
            }
            const auto& other = m_trace[EventId(number)];
            return other.kind == EventKind::Send && other.cause == m_trace[send].cause
                && other.tag == m_trace[send].tag && !isClient(other.peer);
        };
        return isSibling(send.value - 1) || isSibling(send.value + 1);
    }

    /// Adds the other messages of each drawn broadcast, and the replies to them. Otherwise the
    /// quorum would look smaller than it is.
    void completeBroadcasts()
    {
        constexpr Duration grace = std::chrono::milliseconds(100);
        std::set<std::pair<EventId, std::uint16_t>> broadcasts;
        for (const auto id : m_events) {
            const auto& event = m_trace[id];
            if (event.kind == EventKind::Send && event.cause && !isClient(event.node)
                && !isClient(event.peer)) {
                broadcasts.emplace(event.cause, event.tag);
            }
        }
        std::set<EventId> requests;
        std::set<EventId> added;
        const auto end =
            std::min(trace::eventAt(m_trace, m_trace[*m_events.rbegin()].at + grace), m_last);
        trace::forEach(m_trace, *m_events.begin(), end, [&](EventId id, const trace::Event& event) {
            if (event.kind == EventKind::Send && laneOf(event.peer) && !isClient(event.peer)) {
                const bool isRequest = broadcasts.contains({event.cause, event.tag});
                if (isRequest || requests.contains(analysis::rounds::requestOfReply(m_trace, id))) {
                    added.insert(id);
                    m_events.insert(id);
                }
                if (isRequest && isBroadcast(id)) {
                    requests.insert(id);
                }
            } else if ((event.kind == EventKind::Deliver || event.kind == EventKind::Drop)
                       && added.contains(event.cause)) {
                m_events.insert(id);
            }
        });
    }

    /// Adds a box with each bar's label at the start of the bar. The box replaces the fault's own
    /// step.
    void addBars()
    {
        auto& steps = m_selection.extraSteps;
        for (const auto& bar : m_diagram.bars) {
            const auto lane = laneOf(bar.node);
            if (bar.text.empty() || !lane) {
                continue;
            }
            const auto event = std::max(bar.from, EventId(1));
            std::erase_if(steps, [&](const DiagramStep& each) {
                return each.event == event && each.lane == lane;
            });
            const HitTarget target{HitTarget::Kind::Event, bar.from, bar.node};
            steps.push_back({.event = event,
                             .at = m_trace[event].at,
                             .lane = lane,
                             .hitTarget = target,
                             .texts = {{bar.text, target, StepText::Kind::Quote}},
                             .color = bar.color,
                             .outline = Dash::Dashed});
        }
    }

    void addWaits(MessageDiagram& picture) const
    {
        for (const auto& row : m_diagram.rows) {
            if (row.kind == Row::Kind::Wait) {
                const auto after = picture.intervals.empty()
                    ? row.event
                    : std::max(row.event, picture.intervals.back().last);
                picture.intervals.push_back({.after = after,
                                             .last = std::max(after, row.lastInside),
                                             .duration = row.text,
                                             .fill = {row.color, 0.08},
                                             .textColor = row.color});
            }
        }
    }

    const SequenceDiagram& m_diagram;
    const trace::Trace& m_trace;
    EventId m_last;
    std::set<EventId> m_events;
    DiagramSelection m_selection;
};

} // namespace

void addPicture(SequenceDiagram& diagram, const trace::Trace& trace, EventId last,
                const trace::StateSource* states, const Vocabulary& vocabulary)
{
    diagram.picture = SequencePictureBuilder(diagram, trace, last).build(states, vocabulary);
}

} // namespace lightcone::render

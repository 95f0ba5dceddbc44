#include "engine/render/sequence_diagram/sequence_diagram.h"

#include "engine/analysis/requests/disruptions.h"
#include "engine/render/algorithm/step_facts.h"
#include "engine/render/drawing/fitting.h"
#include "engine/render/drawing/label.h"
#include "engine/render/drawing/staging.h"
#include "engine/render/sequence_diagram/fault_bars.h"
#include "engine/render/timeline/timeline_frame.h"
#include "engine/trace/duration_text.h"
#include "engine/trace/event_text.h"
#include "engine/trace/formats/late_messages.h"
#include "engine/trace/guessed_causes.h"
#include "engine/trace/logged.h"

#include <boost/algorithm/string/predicate.hpp>

#include <algorithm>

namespace lightcone::render {
namespace {

class SequenceDiagramBuilder
{
public:
    SequenceDiagramBuilder(const trace::Trace& trace, const SequenceEvents& requested,
                           const Vocabulary& vocabulary)
        : m_trace(trace)
        , m_requested(requested)
        , m_vocabulary(vocabulary)
        , m_last(std::min(requested.last, EventId(trace.size())))
    {
    }

    SequenceDiagram read()
    {
        collect();
        if (m_events.empty()) {
            return {};
        }
        findEnds();
        for (const auto& [id, end] : m_events) {
            add(id, end);
        }
        markLateMessages();
        leaveOutTheMiddle();
        addLanes();
        addFaults();
        std::ranges::stable_sort(m_diagram.rows, {}, &Row::event);
        addWaits();
        return std::move(m_diagram);
    }

private:
    using EventKind = trace::Kind;
    using Row = SequenceDiagram::Row;

    [[nodiscard]] EventId first() const { return m_events.begin()->first; }

    void collect()
    {
        for (const auto id : m_requested.events) {
            if (!id || id > m_last) {
                continue;
            }
            const auto& event = m_trace[id];
            const bool ends = event.kind == EventKind::Deliver || event.kind == EventKind::Drop;
            if (const auto send = ends ? analysis::requests::sendOf(m_trace, id) : EventId{}) {
                m_events[send];
            }
            m_events[id];
            m_seesClients =
                m_seesClients || (event.kind == EventKind::Send && isClient(event.node));
            m_until = std::max(m_until, id);
        }
        // A wait that is still open extends the diagram beyond its last event.
        if (!m_requested.waits.empty()) {
            m_until = std::max(m_until, lastBefore(m_requested.waits.back().to));
        }
    }

    /// Finds the delivery or loss of each message. A message that arrives long after the diagram's
    /// last event is shown as in flight.
    void findEnds()
    {
        static constexpr Duration grace = std::chrono::milliseconds(100);
        const auto limit = m_trace[m_until].at + grace;
        trace::forEach(m_trace, first(), std::min(trace::eventAt(m_trace, limit), m_last),
                       [this](EventId id, const trace::Event& event) {
                           if (event.kind != EventKind::Deliver && event.kind != EventKind::Drop) {
                               return;
                           }
                           const auto send = m_events.find(event.cause);
                           if (send != m_events.end() && !send->second
                               && (id <= m_until || event.at - m_trace[send->first].at <= grace)) {
                               send->second = id;
                           }
                       });
    }

    void add(EventId id, EventId end)
    {
        const auto& event = m_trace[id];
        const bool isOfClient = event.kind == EventKind::Request || event.kind == EventKind::Reply;
        if (isOfClient) {
            addToClient(id, event);
        }
        if (std::ranges::binary_search(m_requested.idleTries, id)) {
            addNote(id, event.node, m_vocabulary.translate("retries"), ColorRole::Muted);
        } else if (event.kind == EventKind::Send && event.node && event.peer) {
            addMessage(id, end, event.node, event.peer);
        } else if (event.kind == EventKind::Reply && isUnlabelledTimeout(m_trace, id)) {
            addNote(id, event.node, m_vocabulary.translate("times out"), ColorRole::Bad);
        } else if (isOfClient && !m_seesClients && event.node && event.peer) {
            const bool asks = event.kind == EventKind::Request;
            addMessage(id, id, asks ? event.node : event.peer, asks ? event.peer : event.node);
        } else if (isOfClient && !m_seesClients) {
            addNote(id, event.node, labelOf(m_trace, id, m_vocabulary).text, ColorRole::Text);
        } else if (event.kind == EventKind::Note) {
            addNote(id, event.node, m_vocabulary.translate(trace::textOf(event)), ColorRole::Muted);
        } else if (event.kind >= EventKind::Cut) {
            addLandmark(id, event);
        } else if (event.kind <= EventKind::Resume) {
            m_nodes.insert(event.node);
        } else {
            addRole(id);
        }
    }

    void addToClient(EventId id, const trace::Event& event)
    {
        auto& bars = m_diagram.bars;
        m_nodes.insert(event.node);
        if (event.kind == EventKind::Request) {
            bars.push_back({event.node, {}, ColorRole::Busy, id});
        } else if (const auto own = std::find_if(bars.rbegin(), bars.rend(),
                                                 [&](auto& bar) { return bar.node == event.node; });
                   own != bars.rend() && !own->to) {
            own->to = id;
        }
    }

    /// Adds a row for a message, or counts the message as a repeat of an earlier row. During a
    /// wait, messages of one type are repeats if their labels have the same first word. Outside a
    /// wait, their short labels must be equal, and so must those of the messages that they answer.
    void addMessage(EventId id, EventId end, NodeId from, NodeId to)
    {
        const auto& event = m_trace[id];
        auto label = labelOf(m_trace, id, m_vocabulary);
        const auto outcome = !end                  ? Row::DeliveryOutcome::InFlight
            : m_trace[end].kind == EventKind::Drop ? Row::DeliveryOutcome::Lost
                                                   : Row::DeliveryOutcome::Arrived;
        const auto color = outcome == Row::DeliveryOutcome::Lost ? ColorRole::Bad
            : label.color == ColorRole::Faint                    ? ColorRole::Muted
                                                                 : label.color;
        auto likeness = shortForm(label.text);
        if (periodOf(event.at) % 2 == 1) {
            likeness = likeness.substr(0, likeness.find(' '));
        } else if (!isClient(to) && event.cause
                   && m_trace[event.cause].kind == EventKind::Deliver) {
            likeness += " " + shortForm(labelOf(m_trace, event.cause, m_vocabulary).text);
        }
        fold({Row::Kind::Message, from, to, std::move(label.text), color, outcome, 1, id, end,
              trace::isInferred(m_trace, id) || trace::restsOnGuess(m_trace, id)},
             std::to_string(event.tag) + " " + likeness);
    }

    void addNote(EventId id, NodeId node, std::string text, ColorRole color)
    {
        if (!text.empty()) {
            fold({.kind = Row::Kind::Note, .node = node, .text = text, .color = color, .event = id},
                 text);
        }
    }

    /// Adds a note for a fault or another landmark. The link cuts of a partition share one note.
    void addLandmark(EventId id, const trace::Event& event)
    {
        auto& rows = m_diagram.rows;
        const bool goesOn = (event.kind == EventKind::Cut || event.kind == EventKind::Heal)
            && !rows.empty() && m_trace[rows.back().event].kind == event.kind
            && m_trace[rows.back().event].at == event.at;
        m_atOnce = goesOn ? m_atOnce + 1 : 1;
        auto text = landmarkLabel(m_trace.about(), event, m_atOnce, m_vocabulary);
        if (goesOn) {
            rows.back().text = std::move(text);
        } else if (!text.empty()) {
            m_folds.clear();
            addNote(id, isOfOneNode(event) ? event.node : NodeId{}, std::move(text),
                    landmarkStyleOf(event).color);
        }
    }

    /// Adds a note if the event gives a node a leading role, or if a timer starts a new role, as
    /// when a follower becomes a candidate.
    void addRole(EventId id)
    {
        const auto& changes = m_trace.lanes();
        const auto after = changes.firstIndexAfter(id);
        if (after > 0 && changes[after - 1].event == id && changes[after - 1].epoch > 0
            && isNotableRole(changes[after - 1])
            && (changes[after - 1].tone == describe::Tone::Strong
                || m_trace[id].kind == EventKind::Timer)) {
            const auto& change = changes[after - 1];
            addNote(id, change.node, roleLabel(m_trace.about(), change, m_vocabulary),
                    roleColor(m_trace.about(), change, m_vocabulary));
        }
    }

    /// Returns the number of wait boundaries up to the instant. The number is odd during a wait.
    [[nodiscard]] std::size_t periodOf(Instant at) const
    {
        std::size_t period = 0;
        for (const auto& wait : m_requested.waits) {
            period += (at >= wait.from ? 1U : 0U) + (at >= wait.to ? 1U : 0U);
        }
        return period;
    }

    /// Appends the row, or merges it into an earlier row with the same `likeness`. A merged row
    /// keeps only the leading words that all its texts share.
    void fold(Row row, std::string likeness)
    {
        auto& rows = m_diagram.rows;
        const auto [known, isNew] = m_folds.try_emplace(
            {periodOf(m_trace[row.event].at), row.node, row.peer, row.outcome, std::move(likeness)},
            rows.size());
        if (isNew) {
            rows.push_back(std::move(row));
            return;
        }
        auto& earlier = rows[known->second];
        ++earlier.count;
        if (earlier.text != row.text) {
            const auto one = shortForm(earlier.text) + " ";
            const auto other = shortForm(row.text) + " ";
            const std::string same(one.begin(), std::ranges::mismatch(one, other).in1);
            earlier.text = same.substr(0, same.rfind(' '));
        }
    }

    void markLateMessages()
    {
        std::map<EventId, Row*> arrivals;
        for (auto& row : m_diagram.rows) {
            if (row.kind == Row::Kind::Message && row.outcome == Row::DeliveryOutcome::Arrived) {
                arrivals.emplace(row.end, &row);
            }
        }
        trace::formats::LateMessageFinder finder(m_trace);
        for (const auto& [end, row] : arrivals) {
            if (finder.read(end) && row->count == 1) {
                row->lateRemark = m_vocabulary.translate("arrives late");
            }
        }
    }

    void leaveOutTheMiddle()
    {
        const auto kept =
            std::clamp<std::ptrdiff_t>(3 * std::ssize(m_trace.about().members), 30, 90);
        auto& rows = m_diagram.rows;
        if (std::ssize(rows) <= 2 * kept + 1) {
            return;
        }
        const auto middle = rows.begin() + kept;
        std::uint64_t count = 0;
        std::for_each(middle, rows.end() - kept, [&](const Row& row) { count += row.count; });
        *middle = {.kind = Row::Kind::Note,
                   .text = fillPlaceholders(m_vocabulary.translate("{} more not shown"),
                                            {withThousandsSeparators(count)}),
                   .color = ColorRole::Muted,
                   .event = middle->event};
        rows.erase(middle + 1, rows.end() - kept);
    }

    void addLanes()
    {
        m_nodes.insert(m_requested.nodes.begin(), m_requested.nodes.end());
        for (const auto& row : m_diagram.rows) {
            m_nodes.insert({row.node, row.peer});
        }
        m_nodes.erase(NodeId{});
        const auto renamed = withDisplayNames(m_trace.about(), m_vocabulary);
        const auto& about = renamed ? *renamed : m_trace.about();
        for (const auto node : m_nodes) {
            m_diagram.lanes.push_back({node, about.nameOf(node)});
        }
        std::ranges::stable_sort(m_diagram.lanes, {}, [&](const SequenceDiagram::Lane& lane) {
            const auto member = std::ranges::find(about.members, lane.node, &node::Member::id);
            return member != about.members.end() ? std::int64_t{member->tier} : -1;
        });
    }

    void addFaults()
    {
        const auto since = m_requested.waits.empty()
            ? first()
            : std::min(first(), lastBefore(m_requested.waits.front().from));
        for (const auto& change : addFaultBars(m_diagram, m_trace, since, m_until, m_vocabulary)) {
            const auto& event = m_trace[change.front()];
            const bool isOfLife = event.kind <= EventKind::Resume;
            if (isOfLife
                || ((event.kind == EventKind::Cut || event.kind == EventKind::Heal)
                    && !m_events.contains(change.front()))) {
                addNote(change.front(), isOfLife ? event.node : NodeId{},
                        landmarkLabel(m_trace.about(), event, change.size(), m_vocabulary),
                        landmarkStyleOf(event).color);
            }
        }
    }

    /// Returns the last event that counts as before the instant. Messages that arrive exactly at
    /// the instant count as before it, but the sends and replies that they trigger do not.
    [[nodiscard]] EventId lastBefore(Instant at) const
    {
        const auto last = std::min(trace::eventAt(m_trace, at), m_last);
        for (auto each = m_events.upper_bound(trace::eventAt(m_trace, at - Duration(1)));
             each != m_events.end() && each->first <= last; ++each) {
            const auto kind = m_trace[each->first].kind;
            if (kind == EventKind::Send || kind == EventKind::Reply) {
                return EventId(each->first.value - 1);
            }
            if (kind == EventKind::Request) {
                return each->first;
            }
        }
        return last;
    }

    /// Returns the intervals without any row that are long compared with the whole diagram.
    [[nodiscard]] std::vector<SequenceEvents::WaitInterval> gaps() const
    {
        std::set<Instant> instants{m_trace[m_until].at};
        for (const auto& row : m_diagram.rows) {
            instants.insert({m_trace[row.event].at, m_trace[std::max(row.event, row.end)].at});
        }
        const auto minimum = std::max<Duration>((*instants.rbegin() - *instants.begin()) / 12,
                                                std::chrono::milliseconds(20));
        std::vector<SequenceEvents::WaitInterval> found;
        for (auto at = instants.begin(); std::next(at) != instants.end(); ++at) {
            if (*std::next(at) - *at >= minimum) {
                found.push_back({*at + Duration(1), *std::next(at) - Duration(1)});
            }
        }
        return found;
    }

    void addWaits()
    {
        if (!trace::capabilitiesOf(m_trace.about()).seesTimes) {
            return;
        }
        auto& rows = m_diagram.rows;
        for (const auto& wait : m_requested.waits.empty() ? gaps() : m_requested.waits) {
            const auto end = lastBefore(wait.to);
            rows.insert(std::ranges::find_if(rows, [&](const Row& row) { return row.event > end; }),
                        Row{.kind = Row::Kind::Wait,
                            .text = trace::durationText(wait.to - wait.from),
                            .color = wait.color,
                            .event = lastBefore(wait.from),
                            .end = end,
                            .lastInside = lastBefore(wait.to - Duration(1))});
        }
    }

    const trace::Trace& m_trace;
    const SequenceEvents& m_requested;
    const Vocabulary& m_vocabulary;
    EventId m_last;
    EventId m_until{}; ///< the diagram's last event
    /// The selected events. A Send maps to its Deliver or Drop event.
    std::map<EventId, EventId> m_events{};
    /// True if the trace has the clients' messages. Otherwise Request and Reply events are drawn
    /// instead.
    bool m_seesClients = false;
    std::set<NodeId> m_nodes{};
    std::size_t m_atOnce = 0;
    /// For each group of repeated rows, the index of the row that represents the group.
    std::map<std::tuple<std::size_t, NodeId, NodeId, Row::DeliveryOutcome, std::string>,
             std::size_t>
        m_folds{};
    SequenceDiagram m_diagram{};
};

} // namespace

SequenceDiagram sequenceDiagramOf(const trace::Trace& trace, const SequenceEvents& requested,
                                  const Vocabulary& vocabulary)
{
    return SequenceDiagramBuilder(trace, requested, vocabulary).read();
}

std::string sequenceLabelOf(const trace::Trace& trace, EventId id)
{
    using trace::Kind;
    static const Vocabulary english;
    const auto& about = trace.about();
    const auto& event = trace[id];
    if (trace::capabilitiesOf(about).readsLines) {
        return {};
    }
    switch (event.kind) {
    case Kind::Send:
    case Kind::Duplicate:
    case Kind::Deliver:
    case Kind::Drop: {
        // A label such as "yes" needs its type, because no round or colour explains the arrow.
        auto label = labelOf(trace, id, english).text;
        const bool lacksType = event.payload && !isClient(event.node) && !isClient(event.peer)
            && !boost::icontains(label, event.payload->name());
        if (!lacksType) {
            return label;
        }
        const std::string type(event.payload->name());
        return boost::icontains(type, label) ? type : type + ": " + label;
    }
    case Kind::Request:
        return "requests: " + labelOf(trace, id, english).text;
    case Kind::Reply:
        return "result: " + labelOf(trace, id, english).text;
    case Kind::Timer:
        return event.tag < about.card.timers.size()
            ? "the " + hyphenatedName(about.card.timers[event.tag]) + " timer fires"
            : "a timer fires";
    case Kind::Rule: {
        // Name the rule also when it ends, because the reader may have passed several.
        auto added = event;
        added.detail = 1;
        return (event.detail == 0 ? "no longer: " : "") + landmarkLabel(about, added, 1, english);
    }
    case Kind::Crash:
    case Kind::Link:
    case Kind::Clock:
    case Kind::Disk:
    case Kind::Cpu:
        return landmarkLabel(about, event, 1, english);
    default:
        return {};
    }
}

std::string sequenceTitleOf(const trace::Trace& trace, const trace::StateSource* states, EventId id)
{
    const Vocabulary english;
    const auto facts = mainFactsBetween(trace, id, id, english);
    const bool isRoutine = std::ranges::all_of(facts, [](const StepFact& fact) {
        return fact.rule.row != nullptr && fact.rule.rank == node::Rank::Routine;
    });
    return isRoutine ? std::string() : titleOfFacts(trace, states, facts, english);
}

std::string textOf(const SequenceDiagram::Row& row)
{
    return row.count > 1 ? row.text + " ×" + withThousandsSeparators(row.count) : row.text;
}

} // namespace lightcone::render

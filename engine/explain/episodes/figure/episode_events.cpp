/// Chooses the events of an episode's figure.

#include "engine/analysis/requests/disruptions.h"
#include "engine/explain/episodes/figure/figure.h"
#include "engine/render/drawing/meaning.h"

#include <algorithm>
#include <set>

namespace lightcone::explain::episodes {
namespace {

class FigureEventSelector
{
public:
    FigureEventSelector(const trace::Trace& trace, const Episode& episode,
                        const RequestExplanation* witness, EventId last)
        : m_trace(trace)
        , m_episode(episode)
        , m_witness(witness)
        , m_last(last)
    {
    }

    render::SequenceEvents choose()
    {
        if (m_episode.kind == EpisodeKind::Fault || m_episode.kind == EpisodeKind::Recovery) {
            addChanges();
        } else {
            addResult(m_episode);
        }
        std::set<std::string> reported;
        for (const auto& each : m_episode.consequences) {
            if (!each.dropped && reported.insert(each.name()).second) {
                addResult(each);
            }
        }
        auto diagram = m_witness != nullptr ? m_witness->diagramEvents : render::SequenceEvents{};
        m_events.insert(diagram.events.begin(), diagram.events.end());
        if (std::ranges::none_of(m_events,
                                 [&](EventId id) { return m_trace[id].kind == EventKind::Send; })) {
            addFirstMessage();
        }
        diagram.events.assign(m_events.begin(), m_events.end());
        diagram.last = m_last;
        if (m_episode.nodes.size() <= maxPeers) {
            diagram.nodes.insert(diagram.nodes.end(), m_episode.nodes.begin(),
                                 m_episode.nodes.end());
        }
        if (m_witness != nullptr && !diagram.waits.empty()) {
            addGapsAround(*m_witness, diagram);
        }
        return diagram;
    }

private:
    using EventKind = trace::Kind;

    static constexpr std::size_t maxPeers = 8;
    static constexpr int maxHops = 4;
    /// The max number of events that one search reads.
    static constexpr std::uint64_t maxRead = 20'000;

    template <class Fits>
    [[nodiscard]] std::vector<EventId> after(EventId first, Fits fits) const
    {
        std::vector<EventId> found;
        trace::forEach(m_trace, EventId(first.value + 1),
                       std::min(EventId(first.value + maxRead), m_last),
                       [&](EventId id, const trace::Event& event) {
                           if (fits(event)) {
                               found.push_back(id);
                           }
                       });
        return found;
    }

    [[nodiscard]] std::vector<EventId> effectsOf(EventId step, EventKind kind) const
    {
        return after(step, [&](const trace::Event& event) {
            return event.cause == step && event.kind == kind;
        });
    }

    /// Adds the events in which the episode's act changed nodes and links.
    void addChanges()
    {
        const auto& begin = m_trace[m_episode.event];
        auto changes = after(m_episode.id(), [&](const trace::Event& event) {
            return (event.kind <= EventKind::Resume
                    || (event.kind >= EventKind::Cut && event.kind <= EventKind::Disk))
                && (event.cause == m_episode.id()
                    || (event.at == begin.at && event.kind == begin.kind
                        && event.cause == begin.cause));
        });
        changes.push_back(m_episode.event);
        for (const auto id : changes) {
            m_events.insert(id);
            m_touched.insert(std::minmax(m_trace[id].node, m_trace[id].peer));
        }
    }

    /// Returns true if `result` is a disk write that the episode's operator request caused, such as
    /// the write that moves a shard.
    [[nodiscard]] bool isOperatorsWrite(EventId result) const
    {
        return m_episode.is(EpisodeType::Request) && m_trace[result].kind == EventKind::Write;
    }

    /// Returns true if `result` is about client requests. The figure leaves such a result out,
    /// because the example request (the witness) represents all requests.
    [[nodiscard]] bool isOfRequests(const Episode& result) const
    {
        if (result.kind != EpisodeKind::OfProtocol || !result.event) {
            return result.kind == EpisodeKind::Outage;
        }
        const auto& event = m_trace[result.event];
        if (isOperatorsWrite(result.event)) {
            return false;
        }
        const auto& own = m_witness->diagramEvents.events;
        return result.count > 1 || result.impact.failed > 0 || event.request
            || std::ranges::binary_search(
                   own, event.kind == EventKind::Note ? event.cause : result.event);
    }

    void addResult(const Episode& result)
    {
        const bool isElection = result.kind == EpisodeKind::Election || result.isWon;
        if (m_witness != nullptr && isOfRequests(result)) {
            return;
        }
        auto evidence = result.evidence;
        std::erase_if(evidence, [&](EventId id) { return !id || id > m_last; });
        if (result.is(EpisodeType::CatchUp) && evidence.size() > 1 && !result.nodes.empty()) {
            addCatchingUp(result.nodes.front(), evidence.front(), evidence.back());
        }
        if (!isElection && result.kind != EpisodeKind::BrokenCheck
            && (result.count > 1 || m_witness != nullptr)) {
            evidence.resize(std::min<std::size_t>(evidence.size(), 1));
        }
        // The evidence can be a state sample, which is taken at an arbitrary event. Drop such an
        // event if it happened on an unrelated node.
        if (result.kind == EpisodeKind::OfProtocol || result.kind == EpisodeKind::CatchUp) {
            std::erase_if(evidence, [&](EventId id) {
                return m_trace[id].kind != EventKind::Note
                    && !std::ranges::contains(result.nodes, m_trace[id].node);
            });
        }
        for (const auto id : evidence) {
            m_events.insert(id);
            if (!isElection && trace::isStep(m_trace[id])) {
                const auto notes = effectsOf(id, EventKind::Note);
                m_events.insert(notes.empty() ? id : notes.back());
            }
        }
        if (!evidence.empty()) {
            addPathTo(evidence.back(), isElection);
        }
    }

    /// Adds the messages of a catch-up: the node's first few exchanges and its last exchange with
    /// the member that it heard from last.
    void addCatchingUp(NodeId node, EventId begin, EventId end)
    {
        const auto steps = after(begin, [&](const trace::Event& event) {
            return event.kind == EventKind::Deliver && event.node == node && !isClient(event.peer)
                && event.at <= m_trace[end].at;
        });
        int taken = 0;
        for (const auto step : steps) {
            if (m_trace[step].peer == m_trace[steps.back()].peer
                && (++taken <= maxHops || step == steps.back())) {
                m_events.insert(step);
                addRound(step, {});
            }
        }
    }

    /// Adds the last few messages that led to `result`. For an election, also adds the vote
    /// requests to the other nodes and their responses.
    void addPathTo(EventId result, bool isVote)
    {
        auto step = result;
        if (const auto kind = m_trace[result].kind;
            kind == EventKind::Note || kind == EventKind::Send || kind == EventKind::Write) {
            step = m_trace[result].cause;
        }
        if (isVote && step && m_trace[step].kind == EventKind::Timer) {
            addRound(step, result);
        }
        auto decided = result;
        const auto goesOn = [&](int hop) {
            return isOperatorsWrite(result) ? step >= m_episode.id() : hop < maxHops;
        };
        for (int hop = 0; goesOn(hop) && step && m_trace[step].kind == EventKind::Deliver; ++hop) {
            const auto send = analysis::requests::sendOf(m_trace, step);
            if (!send) {
                return;
            }
            m_events.insert({step, send});
            step = m_trace[send].cause;
            if (isVote && step && m_trace[send].node == m_trace[result].node) {
                addRound(step, std::exchange(decided, step));
            }
        }
    }

    /// Adds the messages that a step sent, and the responses that arrived up to `until`.
    void addRound(EventId step, EventId until)
    {
        auto sends = effectsOf(step, EventKind::Send);
        // Omit the responses to clients. A leader that steps down responds to all its clients, and
        // each client would get a lane.
        if (sends.size() > 1) {
            std::erase_if(sends, [&](EventId id) { return isClient(m_trace[id].peer); });
        }
        m_events.insert(sends.begin(), sends.end());
        const auto answers = [&](const trace::Event& event) {
            if (event.kind != EventKind::Deliver || event.node != m_trace[step].node
                || !event.cause) {
                return false;
            }
            const auto asked = m_trace[event.cause].cause;
            return asked && std::ranges::binary_search(sends, m_trace[asked].cause);
        };
        for (const auto id : after(step, answers)) {
            if (id <= until) {
                m_events.insert(id);
            }
        }
    }

    /// Returns true if the episode's message rule matches the dropped message. Another rule may
    /// have caused the drop.
    [[nodiscard]] bool fitsTheRule(const trace::Event& drop) const
    {
        const auto& payload = m_trace[m_episode.event].payload;
        const auto rule = payload ? payload->describe() : describe::Value{};
        const auto& about = m_trace.about();
        const render::ValueFormatter scope(about, &rule);
        const auto fits = [&](const char* field, std::string_view value) {
            return !scope.holds(field) || scope.formatPath(field, {}) == value;
        };
        const auto sent = drop.cause ? m_trace[drop.cause].payload : nullptr;
        return scope.holds("action=drop") && fits("from", about.nameOf(drop.node))
            && fits("to", about.nameOf(drop.peer)) && sent && fits("message", sent->name());
    }

    /// Adds the first message that the fault or recovery affected, and the response. This is the
    /// fallback for a figure that would have no message.
    void addFirstMessage()
    {
        const bool hasEnd = m_episode.kind == EpisodeKind::Fault && !m_episode.open;
        const auto met = after(m_episode.event, [&](const trace::Event& event) {
            const bool isByRule = event.kind == EventKind::Drop
                && m_trace[m_episode.event].kind == EventKind::Rule
                && event.detail == static_cast<std::uint8_t>(trace::DropReason::Rule)
                && fitsTheRule(event);
            return (event.kind == EventKind::Deliver || event.kind == EventKind::Drop)
                && (!hasEnd || event.at <= m_episode.to)
                && (isByRule || m_touched.contains(std::minmax(event.node, event.peer))
                    || m_touched.contains(
                        {NodeId{}, event.kind == EventKind::Drop ? event.peer : event.node}));
        });
        if (!met.empty()) {
            m_events.insert(met.front());
            addRound(met.front(), {});
        }
    }

    /// Adds the idle intervals before and after the example request to the diagram's waits. The
    /// request's own waits cover only the time in which it was pending.
    void addGapsAround(const RequestExplanation& witness, render::SequenceEvents& diagram) const
    {
        const auto begin = witness.request.submittedAt;
        std::set<Instant> instants{begin, begin + witness.latency};
        for (const auto id : diagram.events) {
            instants.insert(m_trace[id].at);
        }
        // Also split the intervals where a fault begins or ends, so that no such event lies inside
        // an interval.
        const auto first = *instants.begin();
        const auto& changes = m_trace.lanes();
        std::set<NodeId> shown(diagram.nodes.begin(), diagram.nodes.end());
        for (const auto id : diagram.events) {
            shown.insert({m_trace[id].node, m_trace[id].peer});
        }
        for (auto i = changes.firstIndexAfter(diagram.events.front());
             i < changes.size() && changes[i].event < witness.request.first; ++i) {
            if (const auto& event = m_trace[changes[i].event];
                event.kind <= EventKind::Resume && shown.contains(event.node)) {
                instants.insert(event.at);
            }
        }
        for (const auto& [id, fault] : witness.faults) {
            if (m_trace[id].at > first && m_trace[id].at < begin) {
                instants.insert(m_trace[id].at);
            }
        }
        const auto minimum =
            std::max<Duration>(witness.latency / 12, std::chrono::milliseconds(20));
        for (auto from = instants.begin(), to = std::next(from); to != instants.end();
             from = to++) {
            if (*to - *from >= minimum && (*to <= begin || *from >= begin + witness.latency)) {
                diagram.waits.push_back({*from + Duration(1), *to - Duration(1)});
            }
        }
        std::ranges::sort(diagram.waits, {}, &render::SequenceEvents::WaitInterval::from);
    }

    const trace::Trace& m_trace;
    const Episode& m_episode;
    const RequestExplanation* m_witness;
    EventId m_last;
    std::set<EventId> m_events{};
    /// The links and nodes that the act changed. A node is stored as the pair (no node, node).
    std::set<std::pair<NodeId, NodeId>> m_touched{};
};

} // namespace

render::SequenceEvents sequenceEventsOf(const Episode& episode, const RequestExplanation* witness,
                                        const trace::Trace& trace, EventId last)
{
    if (episode.dropped || !episode.event || episode.event > last) {
        return {};
    }
    return FigureEventSelector(trace, episode, witness, last).choose();
}

} // namespace lightcone::explain::episodes

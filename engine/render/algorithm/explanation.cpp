#include "engine/render/algorithm/explanation.h"

#include "engine/render/algorithm/step_facts.h"
#include "engine/render/algorithm/unusual_steps.h"
#include "engine/render/drawing/label.h"
#include "engine/render/drawing/meaning.h"
#include "engine/render/drawing/sentence.h"
#include "engine/render/timeline/timeline_frame.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/duration_text.h"
#include "engine/trace/event_text.h"
#include "engine/trace/marks.h"

#include <algorithm>
#include <map>
#include <set>

namespace lightcone::render {
namespace {

class ExplanationBuilder
{
public:
    explicit ExplanationBuilder(const ExplanationContext& source)
        : m_source(source)
        , m_trace(source.trace)
        , m_about(source.trace.about())
        , m_vocabulary(source.vocabulary)
        , m_sees(trace::capabilitiesOf(m_about))
    {
    }

    ExplanationText ofStep(EventId step) &&
    {
        const auto rules = rulesOfStep(m_trace, step);
        const auto* main = mainRuleOf(rules);
        auto reported = deedOf(Part::Summary, step, main);
        const auto facts = mainFactsBetween(m_trace, step, step, m_vocabulary);
        m_made.title = facts.empty() ? std::move(reported.head)
                                     : titleOfFacts(m_trace, m_source.states, facts, m_vocabulary);
        const bool leads = main == nullptr || main == rules.data();
        add({Part::Summary, {}, leads ? std::move(reported.text) : ""});
        const auto ground = rootCauseOf(step);
        add(ground);
        for (auto& text : sentencesOf(step, rules, leads ? main : nullptr)) {
            add({Part::Summary, {}, std::move(text)});
        }
        if (main != nullptr) {
            const auto& row = *main->row;
            add({Part::Rule,
                 m_vocabulary.translate(row.text),
                 joinedSentences(
                     isViolatedByInjectedBug(m_about, row) ? say("This run breaks the rule.") : "",
                     m_vocabulary.translate(row.purpose)),
                 Link::Rule,
                 {},
                 row.name});
        }
        addTrigger(step, !ground.head.empty());
        readStatesAround(step);
        for (auto& line : changesBetween(m_before, m_after, m_about, m_vocabulary)) {
            nameRoles(line, m_trace[step].node);
            add(std::move(line));
        }
        addEffects(Part::Then, step);
        addContent(step);
        return std::move(m_made);
    }

    Narration ofTrigger(EventId step) &&
    {
        auto line = deedOf(Part::Summary, step, nullptr);
        return {std::move(line.head), std::move(line.text)};
    }

    ExplanationText ofMessage(EventId message) &&
    {
        const auto send = originalOf(message);
        m_made.title = messageText(message);
        add({Part::Summary, {}, meaningOf(send)});
        addDeliveryOutcome(message);
        if (const auto step = enclosingStep(m_trace, send); step && m_sees.seesCauses) {
            addWholeDeed(Part::Sent, step);
        }
        addContent(send);
        return std::move(m_made);
    }

    ExplanationText ofNode(NodeId id, EventId lastStep, EventId now) &&
    {
        const auto role = roleStepOf(id, now);
        if (role) {
            addWholeDeed(Part::Role, role);
        }
        if (lastStep && lastStep != role && lastStep <= now) {
            addDeed(Part::Last, lastStep);
        }
        auto earlier = stopsOf(Part::Earlier, id, {}, now);
        for (const auto& [step, row] : unusualStepsOf(m_trace, id, now, {role, lastStep})) {
            const auto rules = rulesOfStep(m_trace, step);
            const auto rule = std::ranges::find(rules, row, &StepRule::row);
            earlier.push_back(
                withRootCause(deedOf(Part::Earlier, step, rule != rules.end() ? &*rule : nullptr)));
        }
        std::ranges::sort(earlier, std::greater(), &ExplanationText::Line::event);
        for (auto& line : earlier) {
            add(std::move(line));
        }
        return std::move(m_made);
    }

private:
    using Part = ExplanationText::Section;
    using Link = ExplanationText::LinkKind;
    using EventKind = trace::Kind;

    /// Translates a text and fills in its placeholders, such as "{node}". The placeholders are
    /// named, because translate() would treat a text with "{}" as a pattern that unrelated texts
    /// could match.
    [[nodiscard]] std::string say(std::string_view text,
                                  const std::map<std::string_view, std::string>& values = {}) const
    {
        const auto pattern = m_vocabulary.translate(text);
        std::string message;
        for (std::string_view rest = pattern; !rest.empty();) {
            message += trace::takeUpTo(rest, "{");
            const auto value = values.find(trace::takeUpTo(rest, "}"));
            message += value != values.end() ? value->second : "";
        }
        return message;
    }

    [[nodiscard]] std::string name(NodeId id) const
    {
        return displayNameOf(m_about, id, m_vocabulary);
    }
    [[nodiscard]] std::string label(EventId id) const
    {
        return labelOf(m_trace, id, m_vocabulary).text;
    }

    [[nodiscard]] std::string timeBetween(EventId first, EventId last) const
    {
        return trace::durationText(m_trace[last].at - m_trace[first].at);
    }

    [[nodiscard]] std::string messageText(EventId message) const
    {
        const auto& event = m_trace[message];
        return name(event.node) + " → " + name(event.peer) + ": " + label(message);
    }

    void add(ExplanationText::Line line)
    {
        if (!line.head.empty() || !line.text.empty()) {
            m_made.lines.push_back(std::move(line));
        }
    }

    [[nodiscard]] EventId originalOf(EventId message) const
    {
        while (m_trace[message].kind == EventKind::Duplicate && m_trace[message].cause) {
            message = m_trace[message].cause;
        }
        return message;
    }

    [[nodiscard]] std::vector<EventId> effectsOf(EventId cause) const
    {
        std::vector<EventId> effects;
        trace::forEach(m_trace, EventId(cause.value + 1), m_source.last,
                       [&](EventId id, const trace::Event& event) {
                           if (event.cause == cause) {
                               effects.push_back(id);
                           }
                       });
        return effects;
    }

    void readStatesAround(EventId step)
    {
        if (m_source.states != nullptr) {
            const std::array events{EventId(step.value - 1), step};
            m_source.states->visit(events, [&](EventId at, const trace::ClusterState& state) {
                const auto* own = state.node(m_trace[step].node);
                (at == step ? m_after : m_before) = own != nullptr ? own->state : describe::Value();
                return true;
            });
        }
    }

    /// If the changed field is the node's role, rewrites the change with the role names that the
    /// pictures show. The text stays as it is if the old and the new role have the same name there.
    void nameRoles(ExplanationText::Line& change, NodeId id) const
    {
        const auto nameIn = [&](const describe::Value& state) {
            trace::NodeState node;
            node.id = id;
            node.state = state;
            return roleOf(m_about, node, m_vocabulary).name;
        };
        const auto field = m_after.shape()->fieldWith(describe::Facet::Role);
        if (field && m_after.shape()->fields[*field].name == change.head) {
            const auto before = nameIn(m_before);
            const auto after = nameIn(m_after);
            if (!before.empty() && !after.empty() && before != after) {
                change.text = before + " → " + after;
            }
        }
    }

    [[nodiscard]] Narration narrationOfRule(EventId step, const StepRule& rule) const
    {
        const std::array facts{StepFact{step, rule}};
        return narrationOfFacts(m_trace, m_source.states, facts, m_vocabulary);
    }

    /// Returns a line that describes what the step did under the given rule. If `rule` is nullptr,
    /// the line shows the step's trigger, with its reason or else its first note.
    ExplanationText::Line deedOf(Part part, EventId step, const StepRule* rule)
    {
        if (rule != nullptr) {
            auto [title, rest] = narrationOfRule(step, *rule);
            return {part, std::move(title), std::move(rest), Link::Event, step};
        }
        ExplanationText::Line line{part, triggerOf(step), {}, Link::Event, step};
        if (const auto reason = reasonOf(m_trace, step)) {
            line.text = textOf(*reason, m_vocabulary);
        }
        for (EventId id(step.value + 1);
             line.text.empty() && id <= m_source.last && m_trace[id].cause == step; ++id.value) {
            if (m_trace[id].kind == EventKind::Note) {
                const auto note = trace::textOf(m_trace[id]);
                line.text =
                    noteWithNodeName(m_about, m_trace[id].node, note, m_vocabulary.translate(note));
            }
        }
        return line;
    }

    [[nodiscard]] ExplanationText::Line rootCauseOf(EventId step) const
    {
        const auto ground = m_source.rootCauseOf ? m_source.rootCauseOf(step) : StepRootCause();
        if (ground.clause.empty()) {
            return {};
        }
        return {Part::Summary,
                say(ground.isPast ? "Background: earlier, {cause}." : "Background: {cause}.",
                    {{"cause", ground.clause}}),
                {},
                ground.evidence ? Link::Event : Link::None,
                ground.evidence};
    }

    /// Appends the root cause of the line's step, unless this explanation already mentions that
    /// cause.
    ExplanationText::Line withRootCause(ExplanationText::Line deed)
    {
        if (const auto ground = rootCauseOf(deed.event).head; m_rootCauses.insert(ground).second) {
            deed.text = joinedSentences(deed.text, ground);
        }
        return deed;
    }

    /// Returns lines for the node's latest pauses and crashes that overlap the interval from
    /// `since` to `now`.
    [[nodiscard]] std::vector<ExplanationText::Line> stopsOf(Part part, NodeId id, EventId since,
                                                             EventId now) const
    {
        constexpr std::size_t maxReported = 2;
        const auto& lanes = m_trace.lanes();
        std::vector<ExplanationText::Line> lines;
        auto end = now;
        for (auto i = lanes.firstIndexAfter(now);
             i > 0 && end > since && lines.size() < maxReported; --i) {
            const auto& change = lanes[i - 1];
            if (change.node != id || !change.event || change.event > now) {
                continue;
            }
            const auto kind = m_trace[change.event].kind;
            if ((kind == EventKind::Pause || kind == EventKind::Crash) && m_sees.seesTimes
                && m_trace[change.event].at < m_trace[end].at) {
                lines.push_back(
                    {part,
                     say(kind == EventKind::Pause ? "{node} itself was paused for {time}"
                                                  : "{node} itself was down for {time}",
                         {{"node", name(id)}, {"time", timeBetween(change.event, end)}}),
                     {},
                     Link::Event,
                     change.event});
            }
            end = change.event;
        }
        return lines;
    }

    /// Adds the pauses and crashes that the step's node had while the step's timer was running or
    /// its message was in flight.
    void addStops(Part part, EventId step)
    {
        const auto& event = m_trace[step];
        for (auto& line : stopsOf(part, event.node, event.cause ? event.cause : step, step)) {
            add(std::move(line));
        }
    }

    void addDeed(Part part, EventId step)
    {
        const auto rules = rulesOfStep(m_trace, step);
        add(withRootCause(deedOf(part, step, mainRuleOf(rules))));
    }

    /// Describes all rules of the step, the core rules first. The trace does not record which of
    /// the rules changed the role or sent a message, so no rule can be left out.
    void addWholeDeed(Part part, EventId step)
    {
        auto rules = rulesOfStep(m_trace, step);
        std::stable_partition(rules.begin(), rules.end(), std::mem_fn(&StepRule::isCore));
        auto line = deedOf(part, step, rules.empty() ? nullptr : rules.data());
        for (const auto& text : sentencesOf(step, rules, rules.data())) {
            line.text = joinedSentences(line.text, text);
        }
        add(withRootCause(std::move(line)));
    }

    /// Returns a text for each distinct rule of the step, with its number of repetitions. Lower
    /// rules after the main rule are housekeeping, and get only their first sentence.
    std::vector<std::string> sentencesOf(EventId step, const std::vector<StepRule>& rules,
                                         const StepRule* except)
    {
        const auto* main = mainRuleOf(rules);
        std::vector<std::string> texts;
        std::set<const node::RuleCard*> reported;
        for (const auto& rule : rules) {
            if (&rule == except || !reported.insert(rule.row).second) {
                continue;
            }
            const auto more = std::ranges::count_if(rules, [&](const StepRule& other) {
                return other.row == rule.row && &other != &rule && &other != except;
            });
            const auto [title, rest] = narrationOfRule(step, rule);
            const auto counted =
                titleWithSimilar(title, static_cast<std::uint64_t>(more), m_vocabulary);
            texts.push_back(joinedSentences(sentenceOfTitle(counted, m_vocabulary),
                                            &rule <= main || !main->outranks(rule) ? rest : ""));
        }
        return texts;
    }

    [[nodiscard]] std::string triggerOf(EventId step) const
    {
        const auto& event = m_trace[step];
        const auto& timers = m_about.card.timers;
        if (event.kind == EventKind::Deliver) {
            return say(
                "{node} receives “{message}” from {peer}",
                {{"node", name(event.node)}, {"message", label(step)}, {"peer", name(event.peer)}});
        }
        return say(
            event.kind == EventKind::Timer       ? "The “{timer}” timer of {node} expires"
                : event.kind == EventKind::Start ? "{node} starts for the first time"
                                                 : "{node} restarts from its disk",
            {{"node", name(event.node)},
             {"timer",
              event.tag < timers.size() ? m_vocabulary.displayName(timers[event.tag]) : "?"}});
    }

    void addTrigger(EventId step, bool hasGround)
    {
        const auto& event = m_trace[step];
        addStops(Part::Trigger, step);
        if (const auto message = sendEventOf(m_trace, step)) {
            add({Part::Trigger, messageText(message), meaningOf(originalOf(message)), Link::Message,
                 message});
        } else if (event.kind == EventKind::Timer && event.cause) {
            add({Part::Trigger, triggerOf(step),
                 say("The timer was set {time} earlier.",
                     {{"time", timeBetween(event.cause, step)}})});
            addDisruptions(event.cause, step, hasGround);
        } else {
            add({Part::Trigger, triggerOf(step)});
        }
    }

    /// Adds the crashes, pauses and message losses that happened while a timer was running. Only
    /// the peers of the step that set the timer are considered. These faults are not claimed to be
    /// the cause of the timeout. If the step has a root cause (`hasGround`), that cause already
    /// names the relevant losses, so no losses are listed here.
    void addDisruptions(EventId set, EventId fired, bool hasGround)
    {
        constexpr std::size_t maxReported = 3;
        const auto own = m_trace[fired].node;
        std::set<NodeId> partners{m_trace[set].peer};
        std::set<NodeId> reported;
        trace::forEach(m_trace, set, fired, [&](EventId id, const trace::Event& event) {
            if (event.kind == EventKind::Send && event.cause == set) {
                partners.insert(event.peer);
            }
            const bool isLost = !hasGround && event.kind == EventKind::Drop
                && sendEventOf(m_trace, id)
                && (event.peer == own || m_trace[event.cause].cause == set);
            const auto other = event.node == own ? event.peer : event.node;
            if ((!isLost && event.kind != EventKind::Crash && event.kind != EventKind::Pause)
                || !other || !partners.contains(other) || reported.size() == maxReported
                || !reported.insert(other).second) {
                return;
            }
            if (isLost) {
                add({Part::Trigger, messageText(event.cause), lossOf(event), Link::Message,
                     event.cause});
            } else {
                add({Part::Trigger,
                     say(event.kind == EventKind::Crash ? "Meanwhile {node} crashed"
                                                        : "Meanwhile {node} was paused",
                         {{"node", name(other)}}),
                     {},
                     Link::Event,
                     id});
            }
        });
        // A peer may have been paused before the timer was set. A pause drops no messages, so the
        // loop above finds no event for that peer.
        const auto& lanes = m_trace.lanes();
        partners.erase(own);
        for (auto i = lanes.firstIndexAfter(fired); !hasGround && i > 0 && !partners.empty(); --i) {
            const auto& change = lanes[i - 1];
            if (change.event <= fired && partners.erase(change.node) > 0
                && change.life == trace::Life::Paused && reported.size() < maxReported
                && reported.insert(change.node).second) {
                add({Part::Trigger,
                     say("Meanwhile {node} was paused", {{"node", name(change.node)}}),
                     {},
                     Link::Event,
                     change.event});
            }
        }
    }

    /// Adds the step's disk writes and sent messages. Messages with the same label share one line.
    void addEffects(Part part, EventId step)
    {
        constexpr std::size_t maxReported = 4;
        struct SimilarSends
        {
            std::string text;
            EventId first;
            std::string receivers;
        };
        std::vector<SimilarSends> sent;
        std::size_t untold = 0;
        bool writes = false;
        for (const auto id : effectsOf(step)) {
            writes = writes || m_trace[id].kind == EventKind::Write;
            if (m_trace[id].kind != EventKind::Send) {
                continue;
            }
            auto words = label(id);
            if (const auto same = std::ranges::find(sent, words, &SimilarSends::text);
                same != sent.end()) {
                same->receivers += ", " + name(m_trace[id].peer);
            } else if (sent.size() < maxReported) {
                sent.push_back({std::move(words), id, name(m_trace[id].peer)});
            } else {
                ++untold;
            }
        }
        if (writes && part == Part::Then) {
            add({part, {}, say("The node writes to its disk.")});
        }
        for (const auto& each : sent) {
            add({part,
                 name(m_trace[step].node) + " → " + each.receivers + ": " + each.text,
                 {},
                 Link::Message,
                 each.first});
        }
        if (untold > 0) {
            add({part,
                 {},
                 say("The node sends {more} more.", {{"more", withThousandsSeparators(untold)}})});
        }
    }

    void addContent(EventId id)
    {
        if (const auto& payload = m_trace[id].payload) {
            add({Part::Content, {}, describe::toText(payload->describe(), m_about.names())});
        }
    }

    [[nodiscard]] std::string meaningOf(EventId send) const
    {
        const auto& event = m_trace[send];
        if (!event.payload) {
            return {};
        }
        const auto type = event.payload->name();
        const auto value = event.payload->describe();
        const auto channel = static_cast<trace::Channel>(event.detail);
        std::string_view text;
        if (const auto* row = ValueFormatter(m_about, &value)
                                  .firstMatching(m_about.card.pictures.meanings, type)) {
            text = row->words;
        } else if (channel == trace::Channel::Request) {
            text = "Client {from} sends this request to {to}.";
        } else if (channel == trace::Channel::Reply) {
            text = type == "Redirect"
                ? "{from} does not handle this request, and redirects client {to}."
                : type == "Refusal"
                ? "{from} responds to client {to} that it cannot confirm the request."
                : "{from} sends the result of the request to client {to}.";
        }
        const auto bound = bindTemplate(text, m_trace, send, {}, {});
        return proseOf(bound, m_about, m_vocabulary);
    }

    [[nodiscard]] std::string lossOf(const trace::Event& drop) const
    {
        constexpr std::array byReason{"The network dropped the message.",
                                      "The message was lost: the link from {from} to {to} was cut.",
                                      "The message was lost: {to} was down.",
                                      "A message rule dropped the message.",
                                      "The message was dropped manually."};
        return say(byReason.at(drop.detail < byReason.size() ? drop.detail : 0),
                   {{"from", name(drop.node)}, {"to", name(drop.peer)}});
    }

    void addDeliveryOutcome(EventId message)
    {
        bool hasEnded = false;
        for (const auto id : effectsOf(message)) {
            const auto& event = m_trace[id];
            if (event.kind == EventKind::Duplicate) {
                add({Part::DeliveryOutcome,
                     say("The message was duplicated."),
                     {},
                     Link::Message,
                     id});
            } else if (event.kind == EventKind::Drop && !std::exchange(hasEnded, true)) {
                add({Part::DeliveryOutcome, lossOf(event), {}, Link::Event, id});
            } else if (event.kind == EventKind::Deliver && !std::exchange(hasEnded, true)) {
                add({Part::DeliveryOutcome,
                     {},
                     say(m_sees.seesTimes ? "The message reached {to} after {time}."
                                          : "The message reached {to}.",
                         {{"to", name(event.node)}, {"time", timeBetween(message, id)}})});
                addStops(Part::DeliveryOutcome, id);
                if (trace::isStep(event) && m_sees.seesCauses) {
                    addDeed(Part::DeliveryOutcome, id);
                    addEffects(Part::DeliveryOutcome, id);
                }
            }
        }
        if (!hasEnded) {
            add({Part::DeliveryOutcome,
                 {},
                 say(whereIs(message), {{"to", name(m_trace[message].peer)}})});
        }
    }

    [[nodiscard]] std::string_view whereIs(EventId message) const
    {
        const auto state = m_source.states != nullptr && !m_sees.readsLines
            ? m_source.states->at(m_source.last)
            : trace::ClusterState();
        const auto flight =
            std::ranges::find(state.flights, message, &trace::InFlightMessage::message);
        if (flight == state.flights.end()) {
            return "The trace does not show whether the message arrived.";
        }
        const auto* receiver = state.node(flight->to);
        const auto life = receiver != nullptr ? receiver->life : trace::Life::Up;
        return flight->held                ? "The message is being held back."
            : life == trace::Life::Paused  ? "The message has not arrived: {to} is paused."
            : life == trace::Life::Crashed ? "The message is still in flight, but {to} is down."
                                           : "The message is still in flight.";
    }

    /// Returns the step in which the node took its current role. Returns no event if the node still
    /// has the role with which it first started.
    [[nodiscard]] EventId roleStepOf(NodeId id, EventId now) const
    {
        const auto& lanes = m_trace.lanes();
        const trace::LaneChange* first = nullptr;
        for (auto index = lanes.firstIndexAfter(now); index > 0; --index) {
            const auto& change = lanes[index - 1];
            if (change.node != id || !change.event || change.event > now) {
                continue;
            }
            if (change.life == trace::Life::Crashed
                || (first != nullptr && change.role != first->role)) {
                break;
            }
            first = &change;
        }
        const bool isReported = first != nullptr && trace::isStep(m_trace[first->event])
            && m_trace[first->event].kind != EventKind::Start;
        if (!isReported) {
            return {};
        }
        // A fixed role, such as backend or service, comes from the configuration and not from a
        // step.
        auto look = *first;
        look.epoch = 0;
        const auto member = std::ranges::find(m_about.members, id, &node::Member::id);
        return member != m_about.members.end() && member->role == roleLabel(m_about, look, {})
                && look.tone != describe::Tone::Strong
            ? EventId()
            : first->event;
    }

    const ExplanationContext& m_source;
    const trace::Trace& m_trace;
    const trace::RunInfo& m_about;
    const Vocabulary& m_vocabulary;
    trace::Capabilities m_sees;
    ExplanationText m_made;
    std::set<std::string> m_rootCauses;
    describe::Value m_before;
    describe::Value m_after;
};

} // namespace

ExplanationText explainStep(const ExplanationContext& source, EventId step)
{
    return ExplanationBuilder(source).ofStep(step);
}

Narration narrationOfTrigger(const ExplanationContext& source, EventId step)
{
    return ExplanationBuilder(source).ofTrigger(step);
}

ExplanationText explainMessage(const ExplanationContext& source, EventId message)
{
    return ExplanationBuilder(source).ofMessage(message);
}

ExplanationText explainNode(const ExplanationContext& source, NodeId id, EventId lastStep,
                            EventId now)
{
    return ExplanationBuilder(source).ofNode(id, lastStep, now);
}

} // namespace lightcone::render

#include "engine/explain/episodes/decision_tracker.h"

#include "engine/faults/actions/stored_act.h"
#include "engine/faults/actions/verbs.h"
#include "engine/trace/capabilities.h"

#include <algorithm>
#include <iterator>

namespace lightcone::explain::episodes {
namespace {

/// Under load, a use of a rule within this time after the previous use is a repeat.
constexpr Duration maxGapOfRepeats = std::chrono::seconds(2);

/// Returns a field of the event's payload; no value if the field is missing or empty.
std::optional<render::TemplateValue> payloadFieldOf(const trace::Event& event,
                                                    std::string_view name)
{
    const auto body = event.payload ? event.payload->describe() : describe::Value();
    const auto* field = body.exists() ? body.find(name) : nullptr;
    return field != nullptr && !field->isEmptyOptional()
        ? std::optional(render::TemplateValue{{*field}})
        : std::nullopt;
}

/// Says that a majority had the first entry that the step discards, which no node can know. Returns
/// no pattern if that is not so, or if the protocol does not decide by majorities.
render::BoundTemplate remarkOnLostMajority(const trace::Trace& trace,
                                           const trace::StateSource& states, EventId step)
{
    const auto& about = trace.about();
    // With ballots, it takes a quorum to choose a value, and that is a fact of its own.
    if (!about.card.state || !about.card.state->fieldWith(describe::Facet::Quorum)
        || render::ballotsCardOf(about) != nullptr) {
        return {};
    }
    std::vector<render::LogChange> changes;
    const std::array steps{render::StepFields{step, render::logFieldsOf(about)}};
    render::visitStepStates(trace, states, steps, [&](std::size_t, render::StepStates around) {
        changes = render::logChangesOf(trace, step, around);
    });
    if (changes.empty() || changes.front().kind != render::LogChange::Kind::Overwritten) {
        return {};
    }
    // Only a whole state includes the logs of the nodes that are down.
    const auto cluster = states.at(EventId(step.value - 1));
    const auto entryAt = [&](NodeId id) {
        const auto* node = cluster.node(id);
        return render::LogView(node != nullptr ? &node->state : nullptr).at(changes.front().first);
    };
    const auto* lost = entryAt(trace[step].node);
    std::uint64_t copies = 0;
    std::uint64_t logs = 0;
    for (const auto& member : about.members) {
        const auto* node = cluster.node(member.id);
        const auto* entry = entryAt(member.id);
        logs += node != nullptr && node->life != trace::Life::NotStarted ? 1 : 0;
        copies += entry != nullptr && lost != nullptr && *entry == *lost ? 1 : 0;
    }
    if (2 * copies <= logs) {
        return {};
    }
    return {"A majority had held entry {index}: it was in {copies} of {logs} logs.",
            {{"index", render::TemplateValue::ofNumber(changes.front().first)},
             {"copies", render::TemplateValue::ofNumber(copies)},
             {"logs", render::TemplateValue::ofNumber(logs)}}};
}

} // namespace

DecisionTracker::DecisionTracker(const analysis::requests::RequestAnalysis& analysis)
    : m_analysis(&analysis)
    , m_trace(&analysis.trace())
    , m_chosen(m_trace->about())
    // A cluster that ran before the trace began can have clients of any number.
    , m_isUnderLoad(!trace::capabilitiesOf(m_trace->about()).seesStart)
{
}

void DecisionTracker::handleEvent(EventId id, const trace::Event& event)
{
    if (event.kind == trace::Kind::Act) {
        collectUpTo(id);
        handleAct(event);
    } else if (event.kind == trace::Kind::Request && !event.cause && !m_isUnderLoad) {
        // No action has sent this request, so it comes from a client of real nodes.
        collectUpTo(id);
        m_isUnderLoad = true;
    } else if (!m_isUnderLoad) {
        for (const auto& chosen : m_chosen.read(*m_trace, id)) {
            m_pending.push_back(
                entryOf(render::factOfChosenValue(m_trace->about(), chosen), "chosen", event.node));
        }
    }
}

/// The requests of a load outlast the load. So the time under load ends only when the user sends a
/// request of their own.
void DecisionTracker::handleAct(const trace::Event& event)
{
    const auto act = faults::actions::parseActEvent(event);
    // What follows a repair still belongs to the fault. Any other action starts new lines.
    if (!act || roleOf(verbOf(*act)) != faults::actions::VerbRole::EndsFault) {
        m_repeated.clear();
    }
    if (const auto* load = act ? std::get_if<faults::actions::Load>(&*act) : nullptr) {
        const auto setting =
            std::ranges::find(load->settings, "duration", &faults::actions::Setting::key);
        const auto duration = parseDuration(setting != load->settings.end() ? setting->value : "");
        m_loadEnds = load->stop
            ? event.at
            : std::max(m_loadEnds, duration ? event.at + *duration : Instant::max());
        m_isUnderLoad = m_isUnderLoad || !load->stop;
    } else if (act && std::holds_alternative<faults::actions::Request>(*act)
               && event.at >= m_loadEnds && trace::capabilitiesOf(m_trace->about()).seesStart) {
        m_isUnderLoad = false;
    }
}

void DecisionTracker::collectUpTo(EventId last)
{
    if (last <= m_collected) {
        return;
    }
    auto entries = std::exchange(m_pending, {});
    for (auto& fact : render::decisiveRulesBetween(*m_trace, EventId(m_collected.value + 1), last,
                                                   m_isUnderLoad ? node::Decision::Unusual
                                                                 : node::Decision::Usual)) {
        const std::string_view name = fact.rule.row->name;
        const auto node = (*m_trace)[fact.event].node;
        entries.push_back(entryOf(std::move(fact), name, node));
    }
    for (const auto& reads = m_analysis->regressedReads(); m_regressedReads < reads.size();
         ++m_regressedReads) {
        entries.push_back(entryOf(reads[m_regressedReads]));
    }
    std::ranges::stable_sort(entries, {}, [](const Entry& each) {
        return std::pair(each.fact.event, each.fact.rule.decision != node::Decision::Loss);
    });
    for (auto& entry : entries) {
        add(std::move(entry));
    }
    m_collected = last;
}

DecisionTracker::Entry DecisionTracker::entryOf(render::StepFact fact, std::string_view name,
                                                NodeId node) const
{
    const auto at = (*m_trace)[fact.event].at;
    return {std::move(fact), name, node, at, at};
}

DecisionTracker::Entry DecisionTracker::entryOf(const analysis::requests::RegressedRead& read) const
{
    using render::TemplateValue;
    const auto& earlier = m_analysis->requests().all()[read.earlier];
    const auto& later = m_analysis->requests().all()[read.later];
    render::BoundTemplate sentence{
        "A read goes back: {first} reads {key}={new}, and then the older {key}={old} again. | "
        "A read goes back: {first} reads {key}={new}, and then {second} reads the older "
        "{key}={old}. | "
        "A read goes back: {first} reads {key}={new}, and then {second} finds no value.",
        {{"first", TemplateValue::ofNodes({earlier.id.client})},
         {"second", TemplateValue::ofNodes({later.id.client})}}};
    const auto bind = [&](const char* placeholder, EventId event, std::string_view field) {
        const auto value = payloadFieldOf((*m_trace)[event], field);
        return value && sentence.values.emplace(placeholder, *value).second;
    };
    bind("key", later.begin, "key");
    bind("new", earlier.end, "value");
    const bool hasOld = bind("old", later.end, "value");
    sentence.alternative = !hasOld ? 2 : earlier.id.client != later.id.client ? 1 : 0;
    return entryOf({later.end,
                    {.rank = node::Rank::Decisive, .decision = node::Decision::Unusual},
                    {std::move(sentence), {"read goes back"}}},
                   "readGoesBack", later.responder);
}

void DecisionTracker::add(Entry entry)
{
    const auto first = m_repeated.find(entry.name);
    if (m_isUnderLoad && first != m_repeated.end()
        && entry.at - m_entries[first->second].lastAt <= maxGapOfRepeats) {
        ++m_entries[first->second].fact.similar;
        m_entries[first->second].lastAt = entry.at;
        return;
    }
    m_repeated[entry.name] = m_entries.size();
    m_entries.push_back(std::move(entry));
}

void DecisionTracker::bindTexts(const std::vector<std::size_t>& indices,
                                const trace::StateSource* states) const
{
    std::vector<std::size_t> unbound;
    std::vector<render::StepFact> facts;
    for (const auto index : indices) {
        const auto known = m_texts.find(index);
        if (known == m_texts.end() || known->second.texts.sentence.awaitsSends) {
            unbound.push_back(index);
            facts.push_back(m_entries[index].fact);
        }
    }
    auto texts = render::textsOfFacts(*m_trace, states, facts);
    for (std::size_t i = 0; i < facts.size(); ++i) {
        auto& bound = m_texts[unbound[i]] = {std::move(texts[i])};
        if (facts[i].rule.decision == node::Decision::Loss && states != nullptr) {
            bound.remark = remarkOnLostMajority(*m_trace, *states, facts[i].event);
        }
    }
}

void DecisionTracker::addLostWrites(DecisiveSteps& steps, Instant from, Instant to) const
{
    if (auto losses = m_trace->losses().upTo(m_collected); losses != m_losses) {
        const auto changed = std::ranges::mismatch(m_losses, losses);
        const auto atOf = [this](auto each, const auto& all) {
            return each != all.end() ? each->at : EventId(m_collected.value + 1);
        };
        const auto first = std::min(atOf(changed.in1, m_losses), atOf(changed.in2, losses));
        std::erase_if(m_lostWrites, [first](const auto& fact) { return fact.event >= first; });
        std::ranges::move(render::lostWritesBetween(*m_trace, first, m_collected),
                          std::back_inserter(m_lostWrites));
        m_losses = std::move(losses);
    }
    auto& listed = steps.listed;
    for (const auto& fact : m_lostWrites) {
        const auto& event = (*m_trace)[fact.event];
        if (event.at < from || event.at > to) {
            continue;
        }
        listed.insert(std::ranges::upper_bound(listed, fact.event, {}, &DecisiveStep::event),
                      {fact.event, fact.event, event.at, event.at, event.node, "lostWrite",
                       node::Decision::Loss, 1, fact.texts.sentence, fact.texts.label});
        if (listed.size() > DecisiveSteps::maxListed) {
            const auto usual =
                std::ranges::find(listed, node::Decision::Usual, &DecisiveStep::decision);
            listed.erase(usual != listed.end() ? usual : listed.begin());
            ++steps.omitted;
        }
    }
}

DecisiveSteps DecisionTracker::stepsBetween(Instant from, Instant to,
                                            const trace::StateSource* states) const
{
    std::vector<std::size_t> indices;
    for (std::size_t i = 0; i < m_entries.size(); ++i) {
        if (m_entries[i].at <= to && m_entries[i].lastAt >= from) {
            indices.push_back(i);
        }
    }
    DecisiveSteps steps;
    if (indices.size() > DecisiveSteps::maxListed) {
        steps.omitted = indices.size() - DecisiveSteps::maxListed;
        std::ranges::stable_partition(indices, [this](std::size_t index) {
            return m_entries[index].fact.rule.decision == node::Decision::Usual;
        });
        indices.erase(indices.begin(),
                      indices.begin() + static_cast<std::ptrdiff_t>(steps.omitted));
        std::ranges::sort(indices);
    }
    bindTexts(indices, states);
    for (const auto index : indices) {
        const auto& [fact, name, node, at, lastAt] = m_entries[index];
        const auto& [texts, remark] = m_texts.at(index);
        auto lastEffect = fact.event;
        while (lastEffect < m_collected
               && (*m_trace)[EventId(lastEffect.value + 1)].cause == fact.event) {
            ++lastEffect.value;
        }
        steps.listed.push_back({fact.event, lastEffect, at, lastAt, node, std::string(name),
                                fact.rule.decision, fact.similar + 1, texts.sentence, texts.label,
                                remark});
    }
    addLostWrites(steps, from, to);
    return steps;
}

} // namespace lightcone::explain::episodes

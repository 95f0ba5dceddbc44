#include "engine/analysis/requests/conditions.h"

#include "engine/describe/described.h"
#include "engine/faults/actions/planned_link.h"
#include "engine/faults/actions/stored_act.h"
#include "engine/faults/network/network.h"
#include "engine/trace/card_evaluator.h"
#include "engine/trace/card_rows.h"
#include "engine/trace/coverage.h"
#include "engine/trace/rejoining.h"
#include "engine/trace/symptom_log.h"

#include <algorithm>

namespace lightcone::analysis::requests {
namespace {

using ConditionKind = FaultCondition::Kind;

/// Older rules are no longer searched.
constexpr std::size_t maxRules = 256;

template <class T>
std::optional<T> settingOf(const trace::Event& event)
{
    if (!event.payload) {
        return std::nullopt;
    }
    auto setting = describe::fromValue<T>(event.payload->describe());
    return setting ? std::optional(std::move(*setting)) : std::nullopt;
}

std::optional<faults::network::LinkModel> linkModelOf(const trace::Event& event)
{
    const auto body = event.payload ? event.payload->describe() : describe::Value();
    if (!body.exists() || body.find("bandwidth") == nullptr) {
        return settingOf<faults::network::LinkModel>(event);
    }
    const auto narrow = settingOf<faults::network::NarrowLinkModel>(event);
    const auto bandwidth = faults::network::parseBandwidth(narrow ? narrow->bandwidth : "");
    return narrow && bandwidth
        ? std::optional(faults::network::LinkModel{narrow->latency, narrow->loss, narrow->duplicate,
                                                   narrow->reorder, narrow->reorderBy, *bandwidth})
        : std::nullopt;
}

std::vector<std::pair<NodeId, NodeId>> directionsOf(const trace::Event& event)
{
    if (event.node != event.peer && event.detail == static_cast<int>(trace::Direction::Both)) {
        return {{event.node, event.peer}, {event.peer, event.node}};
    }
    return {{event.node, event.peer}};
}

} // namespace

FaultConditions::FaultConditions(const trace::Trace& trace)
    : m_trace(&trace)
    , m_source(trace::capabilitiesOf(trace.about()))
{
    for (const auto& row : trace.about().card.pictures.episodes) {
        auto reply = trace::fieldPathOf(row, "reply");
        const auto is = trace::fieldPathOf(row, "is");
        if (!reply.empty() && (is == "fault" || is == "recovery")) {
            const auto type = trace::takeUpTo(reply, " ");
            m_replies.push_back({type, reply, is == "fault"});
        }
    }
}

EventId FaultConditions::faultOf(EventId id) const
{
    const auto& trace = *m_trace;
    auto act = trace[id].cause;
    if (act && trace[id].kind == trace::Kind::Reply) {
        act = trace[act].cause;
    }
    return act && !m_source.readsLines && trace[act].kind == trace::Kind::Act ? act : id;
}

void FaultConditions::begin(FaultCondition condition)
{
    end(condition.from, condition.kind, condition.node, condition.peer);
    m_kinds |= 1U << static_cast<unsigned>(condition.kind);
    m_present.emplace(condition.kind, condition.node, condition.peer);
    ++m_lasting[condition.fault];
    auto& list = m_all[{condition.kind, condition.node, condition.peer}];
    list.push_back(std::move(condition));
}

void FaultConditions::begin(ConditionKind kind, EventId id, NodeId node, NodeId peer)
{
    begin({kind, node, peer, faultOf(id), id, (*m_trace)[id].at});
}

void FaultConditions::end(Instant at, ConditionKind kind, NodeId node, NodeId peer)
{
    const auto found = m_all.find({kind, node, peer});
    if (found != m_all.end() && found->second.back().isActive()) {
        auto& condition = found->second.back();
        m_present.erase(found->first);
        m_endedAt = condition.to = at;
        if (--m_lasting[condition.fault] == 0) {
            m_lasting.erase(condition.fault);
            m_ends[condition.fault] = at;
        }
    }
}

void FaultConditions::observe(EventId id, const trace::Event& event)
{
    using trace::Kind;
    if (m_replacement && event.cause == std::exchange(m_replacement, {})) {
        begin(ConditionKind::Rejoining, id, event.node);
    }
    switch (event.kind) {
    case Kind::Act:
        return observeAct(id, event);
    case Kind::Crash:
        return observeCrash(id, event);
    case Kind::Restart:
        end(event.at, ConditionKind::Paused, event.node);
        return end(event.at, ConditionKind::Down, event.node);
    case Kind::Pause:
        return begin(ConditionKind::Paused, id, event.node);
    case Kind::Resume:
        return end(event.at, ConditionKind::Paused, event.node);
    case Kind::Cut:
    case Kind::Heal:
        return observeCut(id, event);
    case Kind::Link:
        return observeLink(id, event);
    case Kind::Rule:
        return observeRule(id, event);
    case Kind::Disk:
        return observeDisk(id, event);
    case Kind::Cpu:
        return settingOf<faults::network::CpuCondition>(event) == faults::network::CpuCondition{}
            ? end(event.at, ConditionKind::SlowCpu, event.node)
            : begin(ConditionKind::SlowCpu, id, event.node);
    case Kind::Clock:
        return observeClock(id, event);
    case Kind::Reply:
        return observeReply(id, event);
    case Kind::Note:
        if (find(ConditionKind::Rejoining, event.node) != nullptr && trace::isCaughtUp(event)) {
            end(event.at, ConditionKind::Rejoining, event.node);
        }
        if (!m_source.seesStart && trace::isRemoval(m_trace->about(), event)) {
            for (const auto& each : activeConditions()) {
                if (each.kind != ConditionKind::Rule
                    && (each.node == event.node || each.peer == event.node)) {
                    end(event.at, each.kind, each.node, each.peer);
                }
            }
        }
        return m_source.seesStart ? void() : observeSymptom(id, event);
    default:
        return;
    }
}

/// Acts that leave no event of their own.
void FaultConditions::observeAct(EventId id, const trace::Event& event)
{
    const auto act = faults::actions::actOf(m_trace->about(), event);
    if (act.verb == faults::actions::Verb::Close) {
        const auto node = act.nodes.empty() ? NodeId{} : act.nodes.front();
        begin(ConditionKind::Closed, id, node);
        end(event.at + faults::network::Network::reconnectDelay, ConditionKind::Closed, node);
    } else if (act.verb == faults::actions::Verb::ReplaceDisk && m_source.seesCauses) {
        // A line can name its node by a query. The next event is always that node's.
        m_replacement = id;
    }
}

void FaultConditions::observeCrash(EventId id, const trace::Event& event)
{
    for (const auto kind :
         {ConditionKind::Paused, ConditionKind::Silent, ConditionKind::ProtocolDefined}) {
        end(event.at, kind, event.node);
    }
    const auto* full = event.detail == static_cast<int>(trace::CrashReason::DiskFull)
        ? find(ConditionKind::BadDisk, event.node)
        : nullptr;
    begin({ConditionKind::Down,
           event.node,
           {},
           full != nullptr ? full->fault : faultOf(id),
           id,
           event.at});
}

void FaultConditions::observeCut(EventId id, const trace::Event& event)
{
    for (const auto& [from, to] : directionsOf(event)) {
        if (event.kind == trace::Kind::Heal) {
            end(event.at, ConditionKind::Cut, from, to);
        } else if (find(ConditionKind::Cut, from, to) == nullptr) {
            begin(ConditionKind::Cut, id, from, to);
        }
    }
}

bool FaultConditions::restoresLinks(const trace::Event& event) const
{
    const auto model = linkModelOf(event);
    return model
        && model
        == (event.node && m_network ? m_network
                                    : faults::actions::initialLinkModel(m_trace->about().scenario));
}

/// The event has all settings of the link. Only the act says which of them it has changed.
void FaultConditions::observeLink(EventId id, const trace::Event& event)
{
    const auto act = faults::actions::actOf(m_trace->about(), (*m_trace)[faultOf(id)]);
    const auto links = directionsOf(event);
    const bool resets = act.verb == faults::actions::Verb::ResetLink
        || act.verb == faults::actions::Verb::ResetNetwork
        || act.verb == faults::actions::Verb::Heal;
    if (!event.node) {
        m_network = linkModelOf(event);
    }
    if (resets || restoresLinks(event)) {
        for (const auto& each : activeConditions()) {
            if (each.kind >= ConditionKind::LossyLink && each.kind <= ConditionKind::AlteredLink
                && ((resets && !event.node)
                    || std::ranges::count(links, std::pair(each.node, each.peer)) > 0)) {
                end(event.at, each.kind, each.node, each.peer);
            }
        }
        return;
    }
    const auto& set = act.link;
    for (const auto& [from, to] : links) {
        const auto isSame = [&, link = std::pair(from, to)](ConditionKind kind) {
            const auto* known = find(kind, link.first, link.second);
            return known != nullptr && !set.empty()
                && faults::actions::actOf(m_trace->about(), (*m_trace)[known->fault]).link == set;
        };
        if (isSame(ConditionKind::LossyLink) || isSame(ConditionKind::SlowLink)) {
            continue;
        }
        if (set.loss == 0.0) {
            end(event.at, ConditionKind::LossyLink, from, to);
        } else if (set.loss || set.empty()) {
            begin(ConditionKind::LossyLink, id, from, to);
        }
        if (set.latency || set.bandwidth || set.reorder || set.reorderBy || set.empty()) {
            begin(ConditionKind::SlowLink, id, from, to);
        }
        if (set.duplicate) {
            begin(ConditionKind::AlteredLink, id, from, to);
        }
    }
}

void FaultConditions::observeRule(EventId id, const trace::Event& event)
{
    const auto rule = settingOf<faults::network::Rule>(event);
    if (rule && event.detail != 0) {
        begin(ConditionKind::Rule, id, NodeId(static_cast<std::uint32_t>(m_rules.size())));
        m_rules.push_back(*rule);
        return;
    }
    for (const auto& [kind, place, none] : m_present) {
        if (kind == ConditionKind::Rule && m_rules[place.value] == rule) {
            return end(event.at, ConditionKind::Rule, place);
        }
    }
}

void FaultConditions::observeDisk(EventId id, const trace::Event& event)
{
    end(event.at, ConditionKind::SlowDisk, event.node);
    end(event.at, ConditionKind::BadDisk, event.node);
    const auto disk = settingOf<faults::network::DiskCondition>(event);
    if (disk && disk->kind != faults::network::DiskKind::Healthy) {
        begin(disk->kind == faults::network::DiskKind::Slow ? ConditionKind::SlowDisk
                                                            : ConditionKind::BadDisk,
              id, event.node);
    }
}

void FaultConditions::observeClock(EventId id, const trace::Event& event)
{
    end(event.at, ConditionKind::Clock, event.node);
    const auto clock = settingOf<faults::network::ClockCondition>(event);
    if (clock && *clock != faults::network::ClockCondition{}) {
        begin({ConditionKind::Clock,
               event.node,
               {},
               faultOf(id),
               id,
               event.at,
               Instant::max(),
               *clock});
    }
}

void FaultConditions::observeReply(EventId id, const trace::Event& event)
{
    for (const auto& reply : m_replies) {
        if (!event.payload || event.payload->name() != reply.type) {
            continue;
        }
        const auto value = event.payload->describe();
        if (trace::CardEvaluator(m_trace->about(), &value, event.peer).holds(reply.condition)) {
            return reply.isFault ? begin(ConditionKind::ProtocolDefined, id, event.peer)
                                 : end(event.at, ConditionKind::ProtocolDefined, event.peer);
        }
    }
}

/// A lost connection is a cut, unless an operator has made one there.
void FaultConditions::observeSymptom(EventId id, const trace::Event& event)
{
    const auto note = trace::symptomNoteOf(m_trace->about(), event);
    if (!note) {
        return;
    }
    const auto& symptom = note->symptom;
    const auto known = std::ranges::find_if(
        m_symptoms, [&](const auto& each) { return each.second.isSame(symptom); });
    const auto from = trace::memberNamed(m_trace->about(), symptom.node);
    const auto to = trace::memberNamed(m_trace->about(), symptom.peer);
    const auto* cut = find(ConditionKind::Cut, from, to);
    const bool lasts = note->status == trace::SymptomNote::Status::Active;
    if (known != m_symptoms.end() && lasts) {
        known->second = symptom;
    } else if (known != m_symptoms.end()) {
        if (cut != nullptr && cut->event == known->first) {
            end(event.at, ConditionKind::Cut, from, to);
        }
        m_symptoms.erase(known);
    } else if (lasts && m_symptoms.size() < 2 * trace::maxSymptoms) {
        m_symptoms.emplace(id, symptom);
        if (symptom.name == trace::disconnectedSymptom && from && to && cut == nullptr) {
            begin(ConditionKind::Cut, id, from, to);
        }
    }
}

std::vector<FaultCondition> FaultConditions::activeConditions() const
{
    std::vector<FaultCondition> found;
    for (const auto& key : m_present) {
        found.push_back(m_all.at(key).back());
    }
    return found;
}

const FaultCondition* FaultConditions::find(ConditionKind kind, NodeId node, NodeId peer) const
{
    const auto found = hasHad(kind) ? m_all.find({kind, node, peer}) : m_all.end();
    return found != m_all.end() && found->second.back().isActive() ? &found->second.back()
                                                                   : nullptr;
}

std::span<const FaultCondition> FaultConditions::during(Instant from, Instant to,
                                                        ConditionKind kind, NodeId node,
                                                        NodeId peer) const
{
    const auto found = hasHad(kind) ? m_all.find({kind, node, peer}) : m_all.end();
    if (found == m_all.end()) {
        return {};
    }
    const auto& list = found->second;
    const auto first = std::ranges::lower_bound(list, from, {}, &FaultCondition::to);
    return {first, std::max(first, std::ranges::upper_bound(list, to, {}, &FaultCondition::from))};
}

const FaultCondition* FaultConditions::linkConditionAt(Instant at, ConditionKind kind, NodeId from,
                                                       NodeId to) const
{
    auto found = during(at, at, kind, from, to);
    found = found.empty() ? during(at, at, kind, {}) : found;
    return found.empty() ? nullptr : &found.back();
}

const FaultCondition* FaultConditions::ruleFor(
    const trace::Event& send,
    const std::function<bool(const faults::network::Rule&, const FaultCondition&)>& takes) const
{
    for (auto i = m_rules.size() - std::min(m_rules.size(), maxRules); i < m_rules.size(); ++i) {
        const auto& rule = m_rules[i];
        if (rule.from.value_or(send.node) != send.node || rule.to.value_or(send.peer) != send.peer
            || (!rule.message.empty() && (!send.payload || send.payload->name() != rule.message))) {
            continue;
        }
        const auto found =
            during(send.at, send.at, ConditionKind::Rule, NodeId(static_cast<std::uint32_t>(i)));
        if (!found.empty() && takes(rule, found.front())) {
            return &found.front();
        }
    }
    return nullptr;
}

} // namespace lightcone::analysis::requests

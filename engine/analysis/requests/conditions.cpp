#include "engine/analysis/requests/conditions.h"

#include "engine/describe/described.h"
#include "engine/faults/actions/planned_link.h"
#include "engine/faults/actions/stored_act.h"
#include "engine/faults/network/network.h"
#include "engine/trace/card_rows.h"
#include "engine/trace/card_scope.h"
#include "engine/trace/coverage.h"
#include "engine/trace/rejoining.h"
#include "engine/trace/symptom_log.h"

#include <algorithm>

namespace lightcone::analysis::requests {
namespace {

using Wrong = Condition::Kind;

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

Conditions::Conditions(const trace::Trace& trace)
    : m_trace(&trace)
    , m_source(trace::capabilitiesOf(trace.about()))
{
    for (const auto& row : trace.about().card.pictures.episodes) {
        auto reply = trace::meaningOf(row, "reply");
        const auto is = trace::meaningOf(row, "is");
        if (!reply.empty() && (is == "fault" || is == "recovery")) {
            const auto type = trace::takeUpTo(reply, " ");
            m_replies.push_back({type, reply, is == "fault"});
        }
    }
}

EventId Conditions::faultOf(EventId id) const
{
    const auto& trace = *m_trace;
    auto act = trace[id].cause;
    if (act && trace[id].kind == trace::Kind::Reply) {
        act = trace[act].cause;
    }
    return act && !m_source.readsLines && trace[act].kind == trace::Kind::Act ? act : id;
}

void Conditions::begin(Condition condition)
{
    end(condition.from, condition.kind, condition.node, condition.peer);
    m_kinds |= 1U << static_cast<unsigned>(condition.kind);
    m_present.emplace(condition.kind, condition.node, condition.peer);
    ++m_lasting[condition.fault];
    auto& list = m_all[{condition.kind, condition.node, condition.peer}];
    list.push_back(std::move(condition));
}

void Conditions::begin(Wrong kind, EventId id, NodeId node, NodeId peer)
{
    begin({kind, node, peer, faultOf(id), id, (*m_trace)[id].at});
}

void Conditions::end(Instant at, Wrong kind, NodeId node, NodeId peer)
{
    const auto found = m_all.find({kind, node, peer});
    if (found != m_all.end() && found->second.back().lasts()) {
        auto& condition = found->second.back();
        m_present.erase(found->first);
        m_endedAt = condition.to = at;
        if (--m_lasting[condition.fault] == 0) {
            m_lasting.erase(condition.fault);
            m_ends[condition.fault] = at;
        }
    }
}

void Conditions::see(EventId id, const trace::Event& event)
{
    using trace::Kind;
    if (m_replacement && event.cause == std::exchange(m_replacement, {})) {
        begin(Wrong::Rejoining, id, event.node);
    }
    switch (event.kind) {
    case Kind::Act:
        return seeAct(id, event);
    case Kind::Crash:
        return seeCrash(id, event);
    case Kind::Restart:
        end(event.at, Wrong::Paused, event.node);
        return end(event.at, Wrong::Down, event.node);
    case Kind::Pause:
        return begin(Wrong::Paused, id, event.node);
    case Kind::Resume:
        return end(event.at, Wrong::Paused, event.node);
    case Kind::Cut:
    case Kind::Heal:
        return seeCut(id, event);
    case Kind::Link:
        return seeLink(id, event);
    case Kind::Rule:
        return seeRule(id, event);
    case Kind::Disk:
        return seeDisk(id, event);
    case Kind::Cpu:
        return settingOf<faults::network::CpuCondition>(event) == faults::network::CpuCondition{}
            ? end(event.at, Wrong::SlowCpu, event.node)
            : begin(Wrong::SlowCpu, id, event.node);
    case Kind::Clock:
        return seeClock(id, event);
    case Kind::Reply:
        return seeReply(id, event);
    case Kind::Note:
        if (find(Wrong::Rejoining, event.node) != nullptr && trace::isCaughtUp(event)) {
            end(event.at, Wrong::Rejoining, event.node);
        }
        if (!m_source.seesStart && trace::isRemoval(m_trace->about(), event)) {
            for (const auto& each : present()) {
                if (each.kind != Wrong::Rule
                    && (each.node == event.node || each.peer == event.node)) {
                    end(event.at, each.kind, each.node, each.peer);
                }
            }
        }
        return m_source.seesStart ? void() : seeSymptom(id, event);
    default:
        return;
    }
}

/// Acts that leave no event of their own.
void Conditions::seeAct(EventId id, const trace::Event& event)
{
    const auto act = faults::actions::actOf(m_trace->about(), event);
    if (act.verb == faults::actions::Verb::Close) {
        const auto node = act.nodes.empty() ? NodeId{} : act.nodes.front();
        begin(Wrong::Closed, id, node);
        end(event.at + faults::network::Network::reconnect, Wrong::Closed, node);
    } else if (act.verb == faults::actions::Verb::ReplaceDisk && m_source.seesCauses) {
        // A line can name its node by a query. The next event is always that node's.
        m_replacement = id;
    }
}

void Conditions::seeCrash(EventId id, const trace::Event& event)
{
    for (const auto kind : {Wrong::Paused, Wrong::Silent, Wrong::OfCard}) {
        end(event.at, kind, event.node);
    }
    const auto* full = event.detail == static_cast<int>(trace::CrashReason::DiskFull)
        ? find(Wrong::BadDisk, event.node)
        : nullptr;
    begin({Wrong::Down, event.node, {}, full != nullptr ? full->fault : faultOf(id), id, event.at});
}

void Conditions::seeCut(EventId id, const trace::Event& event)
{
    for (const auto& [from, to] : directionsOf(event)) {
        if (event.kind == trace::Kind::Heal) {
            end(event.at, Wrong::Cut, from, to);
        } else if (find(Wrong::Cut, from, to) == nullptr) {
            begin(Wrong::Cut, id, from, to);
        }
    }
}

bool Conditions::restores(const trace::Event& event) const
{
    const auto model = linkModelOf(event);
    return model
        && model
        == (event.node && m_network ? m_network
                                    : faults::actions::plannedLinkOf(m_trace->about().scenario));
}

/// The event has all settings of the link. Only the act says which of them it has changed.
void Conditions::seeLink(EventId id, const trace::Event& event)
{
    const auto act = faults::actions::actOf(m_trace->about(), (*m_trace)[faultOf(id)]);
    const auto links = directionsOf(event);
    const bool resets = act.verb == faults::actions::Verb::ResetLink
        || act.verb == faults::actions::Verb::ResetNetwork
        || act.verb == faults::actions::Verb::Heal;
    if (!event.node) {
        m_network = linkModelOf(event);
    }
    if (resets || restores(event)) {
        for (const auto& each : present()) {
            if (each.kind >= Wrong::LossyLink && each.kind <= Wrong::OddLink
                && ((resets && !event.node)
                    || std::ranges::count(links, std::pair(each.node, each.peer)) > 0)) {
                end(event.at, each.kind, each.node, each.peer);
            }
        }
        return;
    }
    const auto& set = act.link;
    for (const auto& [from, to] : links) {
        const auto isSame = [&, link = std::pair(from, to)](Wrong kind) {
            const auto* known = find(kind, link.first, link.second);
            return known != nullptr && !set.empty()
                && faults::actions::actOf(m_trace->about(), (*m_trace)[known->fault]).link == set;
        };
        if (isSame(Wrong::LossyLink) || isSame(Wrong::SlowLink)) {
            continue;
        }
        if (set.loss == 0.0) {
            end(event.at, Wrong::LossyLink, from, to);
        } else if (set.loss || set.empty()) {
            begin(Wrong::LossyLink, id, from, to);
        }
        if (set.latency || set.bandwidth || set.reorder || set.reorderBy || set.empty()) {
            begin(Wrong::SlowLink, id, from, to);
        }
        if (set.duplicate) {
            begin(Wrong::OddLink, id, from, to);
        }
    }
}

void Conditions::seeRule(EventId id, const trace::Event& event)
{
    const auto rule = settingOf<faults::network::Rule>(event);
    if (rule && event.detail != 0) {
        begin(Wrong::Rule, id, NodeId(static_cast<std::uint32_t>(m_rules.size())));
        m_rules.push_back(*rule);
        return;
    }
    for (const auto& [kind, place, none] : m_present) {
        if (kind == Wrong::Rule && m_rules[place.value] == rule) {
            return end(event.at, Wrong::Rule, place);
        }
    }
}

void Conditions::seeDisk(EventId id, const trace::Event& event)
{
    end(event.at, Wrong::SlowDisk, event.node);
    end(event.at, Wrong::BadDisk, event.node);
    const auto disk = settingOf<faults::network::DiskCondition>(event);
    if (disk && disk->kind != faults::network::DiskKind::Healthy) {
        begin(disk->kind == faults::network::DiskKind::Slow ? Wrong::SlowDisk : Wrong::BadDisk, id,
              event.node);
    }
}

void Conditions::seeClock(EventId id, const trace::Event& event)
{
    end(event.at, Wrong::Clock, event.node);
    const auto clock = settingOf<faults::network::ClockCondition>(event);
    if (clock && *clock != faults::network::ClockCondition{}) {
        begin({Wrong::Clock, event.node, {}, faultOf(id), id, event.at, Instant::max(), *clock});
    }
}

void Conditions::seeReply(EventId id, const trace::Event& event)
{
    for (const auto& reply : m_replies) {
        if (!event.payload || event.payload->name() != reply.type) {
            continue;
        }
        const auto value = event.payload->describe();
        if (trace::CardScope(m_trace->about(), &value, event.peer).holds(reply.condition)) {
            return reply.isFault ? begin(Wrong::OfCard, id, event.peer)
                                 : end(event.at, Wrong::OfCard, event.peer);
        }
    }
}

/// A lost connection is a cut, unless an operator has made one there.
void Conditions::seeSymptom(EventId id, const trace::Event& event)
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
    const auto* cut = find(Wrong::Cut, from, to);
    const bool lasts = note->status == trace::SymptomNote::Status::Lasts;
    if (known != m_symptoms.end() && lasts) {
        known->second = symptom;
    } else if (known != m_symptoms.end()) {
        if (cut != nullptr && cut->event == known->first) {
            end(event.at, Wrong::Cut, from, to);
        }
        m_symptoms.erase(known);
    } else if (lasts && m_symptoms.size() < 2 * trace::maxSymptoms) {
        m_symptoms.emplace(id, symptom);
        if (symptom.name == trace::disconnectedSymptom && from && to && cut == nullptr) {
            begin(Wrong::Cut, id, from, to);
        }
    }
}

std::vector<Condition> Conditions::present() const
{
    std::vector<Condition> found;
    for (const auto& key : m_present) {
        found.push_back(m_all.at(key).back());
    }
    return found;
}

const Condition* Conditions::find(Wrong kind, NodeId node, NodeId peer) const
{
    const auto found = hasHad(kind) ? m_all.find({kind, node, peer}) : m_all.end();
    return found != m_all.end() && found->second.back().lasts() ? &found->second.back() : nullptr;
}

std::span<const Condition> Conditions::during(Instant from, Instant to, Wrong kind, NodeId node,
                                              NodeId peer) const
{
    const auto found = hasHad(kind) ? m_all.find({kind, node, peer}) : m_all.end();
    if (found == m_all.end()) {
        return {};
    }
    const auto& list = found->second;
    const auto first = std::ranges::lower_bound(list, from, {}, &Condition::to);
    return {first, std::max(first, std::ranges::upper_bound(list, to, {}, &Condition::from))};
}

const Condition* Conditions::ofLink(Instant at, Wrong kind, NodeId from, NodeId to) const
{
    auto found = during(at, at, kind, from, to);
    found = found.empty() ? during(at, at, kind, {}) : found;
    return found.empty() ? nullptr : &found.back();
}

const Condition* Conditions::ruleFor(
    const trace::Event& send,
    const std::function<bool(const faults::network::Rule&, const Condition&)>& takes) const
{
    for (auto i = m_rules.size() - std::min(m_rules.size(), maxRules); i < m_rules.size(); ++i) {
        const auto& rule = m_rules[i];
        if (rule.from.value_or(send.node) != send.node || rule.to.value_or(send.peer) != send.peer
            || (!rule.message.empty() && (!send.payload || send.payload->name() != rule.message))) {
            continue;
        }
        const auto found =
            during(send.at, send.at, Wrong::Rule, NodeId(static_cast<std::uint32_t>(i)));
        if (!found.empty() && takes(rule, found.front())) {
            return &found.front();
        }
    }
    return nullptr;
}

} // namespace lightcone::analysis::requests

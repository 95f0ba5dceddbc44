#include "engine/analysis/requests/conditions.h"

#include "engine/faults/actions/stored_act.h"
#include "engine/faults/network/network.h"
#include "engine/trace/coverage.h"
#include "engine/trace/rejoining.h"

#include <algorithm>

namespace lightcone::analysis::requests {
namespace {

using ConditionKind = FaultCondition::Kind;

/// Only this many of the most recent rules are searched.
constexpr std::size_t maxRules = 256;

} // namespace

FaultConditions::FaultConditions(const trace::Trace& trace)
    : m_trace(&trace)
    , m_faults(trace)
{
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
    if (m_replacement && event.cause == std::exchange(m_replacement, {})) {
        begin({ConditionKind::Rejoining, event.node, {}, faultOf(id), id, event.at});
    }
    for (const auto& change : m_faults.observe(id, event)) {
        if (change.isActive()) {
            begin(change);
        } else {
            end(change.to, change.kind, change.node, change.peer);
        }
    }
    if (event.kind == trace::Kind::Act) {
        observeAct(id, event);
    } else if (event.kind == trace::Kind::Note) {
        observeNote(event);
    } else if (event.kind == trace::Kind::Crash) {
        end(event.at, ConditionKind::Silent, event.node);
    }
}

/// Begins the conditions that follow a momentary fault, such as closed connections or a replaced
/// disk.
void FaultConditions::observeAct(EventId id, const trace::Event& event)
{
    const auto* fault = m_faults.find(id);
    const auto verb = fault != nullptr ? verbOf(fault->act) : faults::actions::Verb::Other;
    if (verb == faults::actions::Verb::Close) {
        const auto nodes = faults::actions::actOf(m_trace->about(), event).nodes;
        const auto node = nodes.empty() ? NodeId{} : nodes.front();
        // The connections of a killed process close as a part of its crash.
        const auto* down = find(ConditionKind::Down, node);
        const bool isKilled = down != nullptr && down->from == event.at
            && (*m_trace)[down->event].cause == down->fault;
        begin({ConditionKind::Closed, node, {}, isKilled ? down->fault : id, id, event.at});
        end(event.at + faults::network::Network::reconnectDelay, ConditionKind::Closed, node);
    } else if (verb == faults::actions::Verb::ReplaceDisk && m_faults.source().seesCauses) {
        // The line may select its node by a query, so the node is taken from the next event, which
        // always belongs to it.
        m_replacement = id;
    }
}

void FaultConditions::observeNote(const trace::Event& event)
{
    if (find(ConditionKind::Rejoining, event.node) != nullptr && trace::isCaughtUp(event)) {
        end(event.at, ConditionKind::Rejoining, event.node);
    }
    if (!m_faults.source().seesStart && trace::isRemoval(m_trace->about(), event)) {
        end(event.at, ConditionKind::Silent, event.node);
        end(event.at, ConditionKind::Rejoining, event.node);
    }
}

Instant FaultConditions::endOf(EventId fault) const
{
    const auto* listed = m_faults.find(fault);
    auto end = listed != nullptr && listed->repair ? listed->to : std::nullopt;
    if (const auto found = m_ends.find(fault); found != m_ends.end()) {
        end = std::max(end.value_or(found->second), found->second);
    }
    return isActive(fault) ? Instant::max() : end.value_or(Instant::max());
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
    const auto rules = m_faults.rules();
    for (auto i = rules.size() - std::min(rules.size(), maxRules); i < rules.size(); ++i) {
        const auto& rule = rules[i];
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

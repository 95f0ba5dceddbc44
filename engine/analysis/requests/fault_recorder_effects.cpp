/// This file updates the claims of faults for each kind of effect event.

#include "engine/analysis/requests/fault_effects.h"
#include "engine/analysis/requests/fault_recorder.h"
#include "engine/faults/actions/planned_link.h"
#include "engine/faults/actions/verbs.h"
#include "engine/trace/card_evaluator.h"
#include "engine/trace/card_rows.h"
#include "engine/trace/coverage.h"
#include "engine/trace/parsed_number.h"
#include "engine/trace/silence.h"
#include "engine/trace/symptom_log.h"

#include <algorithm>
#include <array>

namespace lightcone::analysis::requests {
namespace {

std::vector<DirectedLink> directionsOf(const trace::Event& event)
{
    if (event.node != event.peer && event.detail == static_cast<int>(trace::Direction::Both)) {
        return {{event.node, event.peer}, {event.peer, event.node}};
    }
    return {{event.node, event.peer}};
}

/// Returns the link settings that the act changes. The result is empty for any other kind of act.
faults::network::LinkChange linkChangeIn(const std::optional<faults::actions::Act>& act)
{
    const auto* link = act ? std::get_if<faults::actions::ConfigureLink>(&*act) : nullptr;
    const auto change = link != nullptr ? changeOf(*link) : fail({});
    return change ? *change : faults::network::LinkChange{};
}

constexpr std::array linkSettingKinds{FaultCondition::Kind::LossyLink,
                                      FaultCondition::Kind::SlowLink,
                                      FaultCondition::Kind::AlteredLink};

} // namespace

void FaultRecorder::observeEffect(const trace::Event& event)
{
    using Is = trace::Kind;
    switch (event.kind) {
    case Is::Crash:
    case Is::Pause:
        return observeStop(event);
    case Is::Start:
    case Is::Restart:
        setSilent(event.node, false);
        clear({Kind::Down, event.node, {}});
        [[fallthrough]];
    case Is::Resume:
        return clear({Kind::Paused, event.node, {}});
    case Is::Cut:
    case Is::Heal:
        return observeCut(event);
    case Is::Link:
        return observeLink(event);
    case Is::Rule:
        return observeRule(event);
    case Is::Clock:
        return observeClock(event);
    case Is::Reply:
        return observeReply(event);
    case Is::Note:
        return observeNote(event);
    case Is::Gap: // a poll without a response
    case Is::Timer:
        return setSilent(event.node, event.kind == Is::Gap && !trace::isUnpolledGap(event));
    default:
        return observeComponent(event);
    }
}

void FaultRecorder::observeStop(const trace::Event& event)
{
    const bool crashes = event.kind == trace::Kind::Crash;
    const auto kind = crashes ? Kind::Down : Kind::Paused;
    const Slot slot{kind, event.node, {}};
    clear({Kind::Paused, event.node, {}});
    if (crashes) {
        // If contact was lost only just before, that was the first sign of this crash, and not a
        // separate fault.
        if (const auto* silence = ownerOf({Kind::Silent, event.node, {}})) {
            auto& record = m_records[silence->record];
            record.withdrawnAt =
                event.at - record.occurrence.from < trace::silentAfter ? m_event : EventId{};
        }
        for (const auto ended : {Kind::Silent, Kind::ProtocolDefined, Kind::Down}) {
            clear({ended, event.node, {}});
        }
        const auto* disk = ownerOf({Kind::SlowDisk, event.node, {}});
        if (event.detail == static_cast<int>(trace::CrashReason::DiskFull) && disk != nullptr
            && disk->condition == Kind::BadDisk) {
            return addClaim(slot, {disk->record, disk->fault, m_event, kind}, Precedence::Owner);
        }
        if (roleOf(verbAt(actOf(m_event))) == faults::actions::VerbRole::MomentaryFault) {
            return claim(slot, noRecord, kind);
        }
    }
    const auto known = m_records.size();
    const auto record =
        recordFor(faults::actions::NodeAction{crashes ? Verb::Crash : Verb::Pause,
                                              referenceTo(event.node, m_trace->about())},
                  event.node);
    claim(slot, record, kind);
    addMember(record, event.node);
    if (record < known) {
        return;
    }
    // A fault of a whole region also claims the members that were already stopped.
    for (const auto node : m_targets.membersOf(m_records[record].occurrence.act)) {
        if (m_claims.contains({kind, node, {}})) {
            share({kind, node, {}}, record);
            addMember(record, node);
        }
    }
}

void FaultRecorder::observeCut(const trace::Event& event)
{
    auto links = directionsOf(event);
    if (event.kind == trace::Kind::Heal) {
        for (const auto& [from, to] : links) {
            clear({Kind::Cut, from, to});
        }
        return;
    }
    auto record = m_incomplete ? activeRecordOf(m_incomplete->start) : noRecord;
    if (record == noRecord) {
        const auto& about = m_trace->about();
        record = recordFor(faults::actions::LinkAction{Verb::Cut, referenceTo(event.node, about),
                                                       referenceTo(event.peer, about),
                                                       links.size() == 1},
                           event.node, event.peer);
    }
    if (!m_records[record].written) {
        if (!m_incomplete) {
            m_incomplete = {m_records[record].occurrence.start};
        }
        addMember(record, event.node);
        addMember(record, event.peer);
    }
    if (m_incomplete) {
        m_incomplete->firstCut = m_incomplete->firstCut ? m_incomplete->firstCut : m_event;
        markChange();
    }
    for (const auto& [from, to] : links) {
        // An observer may already have reported the link as disconnected. The earlier claim then
        // remains the owner.
        addClaim({Kind::Cut, from, to}, {record, faultOf(m_event), m_event, Kind::Cut},
                 Precedence::AfterAll);
    }
}

const std::optional<faults::network::LinkModel>& FaultRecorder::plannedLink() const
{
    if (!m_plannedLink) {
        m_plannedLink.emplace(faults::actions::initialLinkModel(m_trace->about().scenario));
    }
    return *m_plannedLink;
}

bool FaultRecorder::isRepair(EventId id) const
{
    const auto& event = (*m_trace)[id];
    if (event.kind == trace::Kind::Rule) {
        return event.detail == 0;
    }
    if (event.kind == trace::Kind::Clock) {
        const faults::network::ClockCondition correct;
        return settingOf<faults::network::ClockCondition>(event).value_or(correct) == correct;
    }
    for (const auto& component : nodeComponents()) {
        if (component.event == event.kind) {
            return !component.read(event, {});
        }
    }
    const auto act = actOf(id);
    if (const auto verb = verbAt(act);
        verb == Verb::ResetLink || verb == Verb::ResetNetwork || verb == Verb::Heal) {
        return true;
    }
    // A line is also a repair if it sets the link back to its planned values.
    const auto model = linkModelOf(event);
    const auto& plan = plannedLink();
    return model && model == (event.node && m_network ? m_network : plan)
        && (!plan || linkChangeIn(lineOf(act)).appliedTo(*plan) == *plan);
}

/// Handles a Link event. The event contains all settings of the link, so only its act shows which
/// settings were changed.
void FaultRecorder::observeLink(const trace::Event& event)
{
    const auto act = actOf(m_event);
    const auto verb = verbAt(act);
    const bool repairs = isRepair(m_event);
    const auto base = (event.node && m_network ? m_network : plannedLink())
                          .value_or(faults::network::LinkModel{});
    if (!event.node) {
        m_network = linkModelOf(event);
    }
    std::vector<Slot> claimed;
    const bool resetsAll = !event.node && (verb == Verb::ResetNetwork || verb == Verb::Heal);
    for (const auto kind : linkSettingKinds) {
        for (auto each = m_claims.lower_bound({kind, {}, {}});
             resetsAll && each != m_claims.end() && std::get<Kind>(each->first) == kind; ++each) {
            claimed.push_back(each->first);
        }
        for (const auto& [from, to] : directionsOf(event)) {
            if (m_claims.contains({kind, from, to})) {
                claimed.emplace_back(kind, from, to);
            }
        }
    }
    // After an `end`, the event normally just applies the settings of the remaining faults. The
    // exception is the end of a line that counted as a repair, such as `network loss=0 for 1s`.
    // That brings back a fault which has no record.
    if (verb == Verb::End && (act == m_matchedEnd || repairs || !claimed.empty())) {
        return;
    }
    if (repairs) {
        for (const auto& slot : claimed) {
            clear(slot);
        }
        return;
    }
    const auto set = linkChangeIn(lineOf(act));
    const auto isSetBy = [&](const Slot& slot) {
        const auto* owner = ownerOf(slot);
        return owner != nullptr && !set.empty()
            && linkChangeIn(m_records[owner->record].written) == set;
    };
    // Ignore duplicates: each real node reports the faults that it had before the watch began.
    if (!m_source.seesStart && std::ranges::any_of(claimed, isSetBy)) {
        return;
    }
    const auto record =
        recordFor(actOfLinkEvent(event, base, m_trace->about()), event.node, event.peer);
    for (const auto& link : directionsOf(event)) {
        const auto claimIf = [&](bool isSet, Kind kind, bool hasCondition = true) {
            const Slot slot{kind, link.first, link.second};
            if (isSet) {
                addClaim(slot,
                         {record, faultOf(m_event), m_event,
                          hasCondition ? std::optional(kind) : std::nullopt},
                         isSetBy(slot) ? Precedence::AfterOwner : Precedence::Owner);
            }
        };
        claimIf(set.loss || set.empty(), Kind::LossyLink, set.loss != 0.0);
        claimIf(set.latency || set.bandwidth || set.reorder || set.reorderBy || set.empty(),
                Kind::SlowLink);
        claimIf(set.duplicate.has_value(), Kind::AlteredLink);
    }
}

void FaultRecorder::observeRule(const trace::Event& event)
{
    const auto rule = settingOf<faults::network::Rule>(event);
    if (!rule) {
        return;
    }
    if (event.detail != 0) {
        const auto to = rule->to.value_or(NodeId{});
        const auto record =
            recordFor(actOfRule(*rule, m_trace->about()), rule->from.value_or(to), to);
        claim({Kind::Rule, NodeId(static_cast<std::uint32_t>(m_rules.size())), {}}, record,
              Kind::Rule);
        m_rules.push_back(*rule);
        return;
    }
    const auto& line = lineOf(actOf(m_event));
    if (line && actOf(m_event) == m_matchedEnd) {
        return; // observeEnd() has already released the rule
    }
    // Several rules can be equal, so use the name or number in the act to pick the removed rule.
    const auto* remove = line ? std::get_if<faults::actions::RemoveRule>(&*line) : nullptr;
    const auto name = remove != nullptr ? remove->name : std::string();
    std::optional<Slot> removed;
    std::size_t number = 0;
    for (auto each = m_claims.lower_bound({Kind::Rule, {}, {}});
         each != m_claims.end() && std::get<Kind>(each->first) == Kind::Rule; ++each) {
        ++number;
        if (m_rules[std::get<1>(each->first).value] != *rule) {
            continue;
        }
        const auto* added = std::get_if<faults::actions::AddRule>(
            &m_records[each->second.back().record].occurrence.act);
        const bool isMeant = name.empty() || (added != nullptr && added->name == name)
            || trace::parsedNumber<std::size_t>(name) == number;
        removed = isMeant || !removed ? each->first : *removed;
        if (isMeant) {
            break;
        }
    }
    if (removed) {
        clear(*removed);
    }
}

/// Publishes a clock's condition. The condition combines the skew and drift of all faults on the
/// clock, so their claims have no conditions of their own. If `fault` is unset, the condition is
/// attributed to the latest remaining fault.
void FaultRecorder::publishClock(NodeId node, EventId fault)
{
    auto event = m_event;
    if (!fault) {
        event = {};
        for (const auto peer : {NodeId{}, node}) {
            const auto* owner = ownerOf({Kind::Clock, node, peer});
            if (owner != nullptr && owner->event > event) {
                fault = owner->fault;
                event = owner->event;
            }
        }
    }
    if (fault) {
        m_changes.push_back({Kind::Clock,
                             node,
                             {},
                             fault,
                             event,
                             (*m_trace)[m_event].at,
                             Instant::max(),
                             m_clocks[node]});
    }
}

void FaultRecorder::observeClock(const trace::Event& event)
{
    const auto node = event.node;
    const Slot skew{Kind::Clock, node, {}};
    const Slot drift{Kind::Clock, node, node};
    const faults::network::ClockCondition correct;
    const auto clock = m_clocks[node] =
        settingOf<faults::network::ClockCondition>(event).value_or(correct);
    const auto line = lineOf(actOf(m_event));
    const auto verb = line ? verbOf(*line) : Verb::Other;
    const auto effect = actOfClock(clock, referenceTo(node, m_trace->about()));
    const auto& set = std::get<faults::actions::SetClock>(
        verb == Verb::SetClock || verb == Verb::ResetClock ? *line : effect);
    if (verb != Verb::End && verb != Verb::SetClock) {
        if (clock.offset == Duration::zero() && (set.skew || verb == Verb::Other)) {
            clear(skew);
        }
        if (clock.rate == 1) {
            clear(drift);
        }
    }
    // When a drift ends, the skew that it has accumulated remains. That skew is a new fault without
    // an act.
    const bool isUnclaimed = !m_claims.contains(skew) && !m_claims.contains(drift);
    if (verb == Verb::SetClock || (clock != correct && (verb == Verb::Other || isUnclaimed))) {
        const auto record = recordFor(verb == Verb::SetClock ? *line : effect, node);
        const auto& act = std::get<faults::actions::SetClock>(m_records[record].occurrence.act);
        if (act.skew) {
            claim(skew, record, std::nullopt);
        }
        if (act.drift) {
            claim(drift, record, std::nullopt);
        }
    }
    if (clock == correct) {
        m_changes.push_back({Kind::Clock, node, {}, {}, m_event, event.at, event.at});
    } else {
        publishClock(node, verb == Verb::End ? EventId{} : faultOf(m_event));
    }
}

void FaultRecorder::observeComponent(const trace::Event& event)
{
    const auto components = nodeComponents();
    const auto& component = *std::ranges::find(components, event.kind, &NodeComponent::event);
    const Slot slot{component.slot, event.node, {}};
    auto fault = component.read(event, referenceTo(event.node, m_trace->about()));
    if (!fault) {
        clear(slot);
    } else if (verbAt(actOf(m_event)) != Verb::End || !m_claims.contains(slot)) {
        claim(slot, recordFor(std::move(fault->act), event.node), fault->condition);
    }
}

void FaultRecorder::observeReply(const trace::Event& event)
{
    for (const auto& reply : m_replies) {
        if (!event.payload || event.payload->name() != reply.type) {
            continue;
        }
        const auto value = event.payload->describe();
        if (trace::CardEvaluator(m_trace->about(), &value, event.peer).holds(reply.condition)) {
            return reply.meaning == FaultReply::Meaning::Recovery
                ? clear({Kind::ProtocolDefined, event.peer, {}})
                : observeProtocolFault(event, reply.meaning);
        }
    }
}

void FaultRecorder::observeProtocolFault(const trace::Event& event, FaultReply::Meaning meaning)
{
    using faults::actions::Request;
    const auto& about = m_trace->about();
    const auto act = actOf(m_event);
    auto line = m_recordsByStart.contains(act) ? std::nullopt : lineOf(act);
    if (line && !std::holds_alternative<Request>(*line)) {
        line.reset();
    }
    const auto& asked = event.cause ? (*m_trace)[event.cause] : event;
    auto request = line
        ? std::get<Request>(m_targets.withTargets(*line, event.node, {}))
        : Request{{asked.payload ? describe::toText(asked.payload->describe()) : std::string()}};
    request.to = referenceTo(event.peer, about);

    // A request replaces the node's earlier faults that were made by a request of the same name.
    // The node's other faults remain.
    const Slot slot{Kind::ProtocolDefined, event.peer, {}};
    if (const auto found = m_claims.find(slot);
        found != m_claims.end() && meaning == FaultReply::Meaning::Lasting) {
        const auto name = faults::actions::splitVerb(request.body.text).word;
        for (const auto& each : std::vector(found->second)) {
            const auto& earlier = std::get<Request>(m_records[each.record].occurrence.act);
            if (!line || faults::actions::splitVerb(earlier.body.text).word == name) {
                release(slot, each.record);
            }
        }
        const auto isItsRepair = [&](const node::EpisodeCard& row) {
            return trace::fieldPathOf(row, "repair") == request.body.text;
        };
        if (m_claims.contains(slot)
            && std::ranges::any_of(about.card.pictures.episodes, isItsRepair)) {
            return;
        }
    }
    const auto start = line ? act : m_event;
    const auto record = addRecord(start, std::move(request), std::move(line));
    if (meaning == FaultReply::Meaning::Lasting) {
        claim(slot, record, Kind::ProtocolDefined);
    }
}

/// Records that contact with a member was lost or regained. A silent member is listed as an
/// observed crash. The episode analysis decides when such a silence becomes a condition.
void FaultRecorder::setSilent(NodeId node, bool isSilent)
{
    const Slot slot{Kind::Silent, node, {}};
    if (!isSilent) {
        clear(slot);
    } else if (node && !m_claims.contains(slot) && !m_claims.contains({Kind::Down, node, {}})) {
        const auto record = addRecord(
            m_event, faults::actions::NodeAction{Verb::Crash, referenceTo(node, m_trace->about())},
            {});
        claim(slot, record, std::nullopt);
        addMember(record, node);
    }
}

void FaultRecorder::observeNote(const trace::Event& event)
{
    const auto& about = m_trace->about();
    if (const auto contact = trace::contactOf(about, event)) {
        return setSilent(event.node, contact != trace::ContactState::Connected);
    }
    if (!trace::isRemoval(about, event)) {
        return observeSymptom(event);
    }
    std::vector<Slot> claimed;
    for (const auto& [slot, claims] : m_claims) {
        const auto& [kind, node, peer] = slot;
        if (kind != Kind::Rule && (node == event.node || peer == event.node)) {
            claimed.push_back(slot);
        }
    }
    for (const auto& slot : claimed) {
        clear(slot);
    }
    m_changes.push_back({Kind::Clock, event.node, {}, {}, m_event, event.at, event.at});
}

/// Tracks the symptoms that real nodes report. A lost connection is recorded as a cut, unless the
/// link is already cut.
void FaultRecorder::observeSymptom(const trace::Event& event)
{
    const auto& about = m_trace->about();
    const auto note = trace::symptomNoteOf(about, event);
    if (!note) {
        return;
    }
    const auto& symptom = note->symptom;
    const auto known = std::ranges::find_if(
        m_symptoms, [&](const auto& each) { return each.second.isSame(symptom); });
    const auto from = trace::memberNamed(about, symptom.node);
    const auto to = trace::memberNamed(about, symptom.peer);
    const Slot slot{Kind::Cut, from, to};
    const bool lasts = note->status == trace::SymptomNote::Status::Active;
    if (known != m_symptoms.end() && lasts) {
        known->second = symptom;
    } else if (known != m_symptoms.end()) {
        if (const auto record = activeRecordOf(known->first); record != noRecord) {
            release(slot, record);
            if (!m_claims.contains(slot)) {
                clear(slot);
            }
        }
        m_symptoms.erase(known);
    } else if (lasts && m_symptoms.size() < 2 * trace::maxSymptoms) {
        m_symptoms.emplace(m_event, symptom);
        if (symptom.name == trace::disconnectedSymptom && from && to && !m_claims.contains(slot)) {
            const faults::actions::LinkAction cut{Verb::Cut, referenceTo(from, about),
                                                  referenceTo(to, about), true};
            claim(slot, addRecord(m_event, cut, {}), Kind::Cut);
        }
    }
}

} // namespace lightcone::analysis::requests

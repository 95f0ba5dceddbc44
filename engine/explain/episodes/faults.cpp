#include "engine/explain/episodes/faults.h"

#include "engine/faults/actions/stored_act.h"
#include "engine/render/drawing/sentence.h"
#include "engine/trace/card_scope.h"
#include "engine/trace/coverage.h"
#include "engine/trace/duration_text.h"
#include "engine/trace/event_text.h"
#include "engine/trace/logged.h"
#include "engine/trace/measured.h"
#include "engine/trace/silence.h"

#include <algorithm>

namespace lightcone::explain::episodes {
namespace {

/// Rules that are never removed would otherwise pile up.
constexpr std::size_t maxOpenFaults = 256;

using Wrong = analysis::requests::FaultCondition::Kind;

std::vector<std::pair<std::string, std::string>> valuesOfRule(const trace::Event& event,
                                                              const trace::About& about)
{
    std::vector<std::pair<std::string, std::string>> values;
    const auto rule = event.payload ? event.payload->describe() : describe::Value();
    for (const auto* name : {"action", "message", "from", "to", "chance", "delay", "limit"}) {
        const auto* value = rule.exists() ? rule.find(name) : nullptr;
        if (value != nullptr && !value->isEmptyOptional()) {
            const auto& held = value->held();
            values.emplace_back(name,
                                held.kind() == describe::ShapeKind::Text
                                    ? held.asText()
                                    : describe::toText(held, about.names()));
        }
    }
    return values;
}

} // namespace

bool isDisturbance(const Episode& episode)
{
    return episode.kind == Kind::Fault
        && episode.is(Type::Link, Type::Network, Type::Rule, Type::Clock, Type::Disk, Type::Cpu,
                      Type::Labelled);
}

FaultTracker::FaultTracker(Cluster& cluster, analysis::requests::FaultConditions& conditions,
                           Findings& findings, std::function<void(const Episode&)> changed)
    : m_cluster(&cluster)
    , m_conditions(&conditions)
    , m_findings(&findings)
    , m_changed(std::move(changed))
{
}

void FaultTracker::see(EventId id, const trace::Event& event)
{
    using trace::Kind;
    if (!m_cluster->source().seesStart && trace::isRemoval(m_cluster->about(), event)) {
        return seeRemoval(id, event);
    }
    if (m_cluster->seesSilenceLate()) {
        seeStopping(event);
        seeContact(id, event);
        tellSilences(id, event);
    } else if (event.kind == Kind::Note) {
        seeAddress(id, event);
    }
    switch (event.kind) {
    case Kind::Act:
        if (!joinsCuts(event)) {
            finish();
        }
        seeAct(id, event);
        break;
    case Kind::Start:
    case Kind::Crash:
    case Kind::Restart:
    case Kind::Pause:
    case Kind::Resume:
        seeLife(id, event);
        break;
    case Kind::Cut:
    case Kind::Heal:
        seeCut(id, event);
        break;
    case Kind::Rule:
    case Kind::Link:
    case Kind::Clock:
    case Kind::Disk:
    case Kind::Cpu:
        seeCondition(id, event);
        break;
    case Kind::Drop:
    case Kind::Note:
        if (m_current && m_current->type == Type::Close && event.at == m_current->from) {
            m_current->amount += event.kind == Kind::Drop ? 1 : 0;
        }
        if (m_current && event.at > m_current->from && m_cluster->source().seesStart
            && m_cluster->source().seesCauses) {
            finish();
        }
        break;
    default:
        if (m_current) {
            finish();
        }
    }
}

/// The nemesis of a workload makes some partitions link by link, with an act for each.
bool FaultTracker::joinsCuts(const trace::Event& event) const
{
    return m_cluster->source().hasWorkload && m_current && m_current->type == Type::Cut
        && m_current->from == event.at;
}

/// Acts that leave no event of their own.
void FaultTracker::seeAct(EventId id, const trace::Event& event)
{
    if (m_cluster->source().readsLines) {
        return;
    }
    using faults::actions::Verb;
    const auto act = faults::actions::actOf(m_cluster->about(), event);
    const bool isOfMessage = act.verb == Verb::DropMessage || act.verb == Verb::DelayMessage
        || act.verb == Verb::DuplicateMessage;
    if (!isOfMessage && act.verb != Verb::ReplaceDisk && act.verb != Verb::RestoreDisk
        && act.verb != Verb::Close) {
        return;
    }
    finish();
    m_current = episodeAt(Kind::Fault,
                          isOfMessage                   ? Type::Message
                              : act.verb == Verb::Close ? Type::Close
                                                        : Type::DiskReplaced,
                          id, event.at, event.at);
    m_current->act = id;
    m_current->verb = act.verb;
    for (const auto node : act.nodes) {
        addNode(m_current->nodes, node);
    }
}

Episode& FaultTracker::current(Kind kind, Type type, EventId id, const trace::Event& event)
{
    const auto& trace = m_cluster->trace();
    const auto fault = m_conditions->faultOf(id);
    const auto act = fault != id ? fault : EventId{};
    const bool continues = m_current && m_current->act == act
        && (act
            || (m_current->type == type && m_current->from == event.at && type != Type::DiskFull));
    if (!continues && !(type == Type::Cut && joinsCuts(event))) {
        finish();
        m_current = episodeAt(kind, type, id, event.at, event.at);
        m_current->act = act;
        const auto stored = faults::actions::actOf(trace.about(), trace[fault]);
        m_current->verb = stored.verb;
        if (stored.regions.size() == 1 && stored.verb != faults::actions::Verb::Partition) {
            m_current->values = {{"region", stored.regions.front()}};
        } else if (stored.regions.size() == 2 && stored.verb == faults::actions::Verb::Cut) {
            m_current->values = {{"region", stored.regions.front()},
                                 {"other", stored.regions.back()}};
        }
        m_current->isOfNemesis = act && trace[act].detail == trace::actOfNemesis;
    }
    analysis::requests::addFaults(m_current->parts, {fault});
    return *m_current;
}

void FaultTracker::seeStopping(const trace::Event& event)
{
    if (event.kind != trace::Kind::Note || event.cause) {
        return;
    }
    if (const auto text = trace::textOf(event); text.starts_with(trace::stoppingPrefix)) {
        // Advice may follow the reason.
        m_whyStopping[event.node] =
            text.substr(0, text.find("; ")).substr(trace::stoppingPrefix.size());
    }
}

void FaultTracker::seeLife(EventId id, const trace::Event& event)
{
    auto* member = m_cluster->find(event.node);
    const bool isSpare = event.cause && event.cause < id && m_cluster->source().seesCauses
        && m_cluster->trace()[event.cause].kind == trace::Kind::Act;
    if (member == nullptr || (event.kind == trace::Kind::Start && !isSpare)) {
        return;
    }
    const auto reason = static_cast<trace::CrashReason>(event.detail);
    const auto type = event.kind == trace::Kind::Pause ? Type::Pause
        : event.kind == trace::Kind::Resume            ? Type::Resume
        : event.kind == trace::Kind::Start             ? Type::Join
        : event.kind == trace::Kind::Restart           ? Type::Restart
        : reason == trace::CrashReason::DiskFull       ? Type::DiskFull
        : reason == trace::CrashReason::Stopped        ? Type::Stop
                                                       : Type::Crash;
    const bool harms = event.kind == trace::Kind::Crash || event.kind == trace::Kind::Pause;
    auto& episode = current(harms ? Kind::Fault : Kind::Recovery, type, id, event);
    addNode(episode.nodes, event.node);
    if (const auto logged =
            m_cluster->source().readsLines ? trace::loggedOf(event) : std::nullopt) {
        episode.text = logged->inferred ? "" : logged->text.substr(0, logged->text.find('\n'));
    }
    if (trace::isStandstill(event)) {
        episode.values = {{"measured", "true"}};
    }
    if (type == Type::Crash && id.value > 1 && m_cluster->seesSilenceLate()) {
        const auto note = trace::textOf(m_cluster->trace()[EventId(id.value - 1)]);
        if (const auto interval = trace::crashIntervalIn(note)) {
            episode.values = {{"within", trace::durationText(*interval)}};
        }
    }
    if (type == Type::Restart && member->isUnrecorded) {
        episode.values = {{"past", "unknown"}};
    }
    if (auto why = m_whyStopping.extract(event.node); why && type == Type::Stop) {
        const bool isOfAll = episode.nodes.size() == 1 || episode.text == why.mapped();
        episode.text = isOfAll ? std::move(why.mapped()) : "";
    }
    if (const auto* full =
            type == Type::DiskFull ? m_conditions->find(Wrong::BadDisk, event.node) : nullptr) {
        episode.follows = full->fault;
    }
}

/// A removal is no fault, and ends those of its member. If the run has no sign of the member, only
/// the present names it.
void FaultTracker::seeRemoval(EventId id, const trace::Event& event)
{
    auto* member = m_cluster->find(event.node);
    if (member == nullptr) {
        return;
    }
    finish();
    if (member->lane.event || member->isUnrecorded || member->contactLostNote) {
        auto& episode = current(Kind::Recovery, Type::Removed, id, event);
        addNode(episode.nodes, event.node);
        if (member->isUnrecorded) {
            episode.values = {{"past", "unknown"}};
        }
    }
    *member = {.id = member->id, .lane = member->lane, .isRemoved = true};
}

void FaultTracker::seeCut(EventId id, const trace::Event& event)
{
    const bool cuts = event.kind == trace::Kind::Cut;
    auto& episode =
        current(cuts ? Kind::Fault : Kind::Recovery, cuts ? Type::Cut : Type::Heal, id, event);
    if (cuts && episode.kind == Kind::Recovery) { // a new partition first heals the old one's links
        episode.kind = Kind::Fault;
        episode.type = Type::Cut;
        episode.amount = 0;
        episode.nodes.clear();
    }
    const bool both = event.detail == static_cast<std::uint8_t>(trace::Direction::Both);
    if (!cuts && episode.verb == faults::actions::Verb::Partition) {
        episode.healed.emplace_back(event.node, event.peer);
    }
    if (cuts == (episode.kind == Kind::Fault)) {
        ++episode.amount;
        addNode(episode.nodes, event.node);
        addNode(episode.nodes, event.peer);
        episode.groups.clear();
        if (!both && episode.amount == 1) {
            episode.groups = {{event.node}, {event.peer}};
        }
    }
}

void FaultTracker::seeCondition(EventId id, const trace::Event& event)
{
    const auto& trace = m_cluster->trace();
    const auto act = faults::actions::actOf(trace.about(), trace[m_conditions->faultOf(id)]);
    auto text = render::conditionOf(event);
    auto type = Type::Rule;
    bool repairs = event.detail == 0;
    if (event.kind == trace::Kind::Link) {
        type = event.node ? Type::Link : Type::Network;
        repairs = act.verb == faults::actions::Verb::ResetLink
            || act.verb == faults::actions::Verb::ResetNetwork
            || act.verb == faults::actions::Verb::Heal || m_conditions->restoresLinks(event);
        text = act.settings.empty() ? text : act.settings;
    } else if (event.kind != trace::Kind::Rule) {
        type = event.kind == trace::Kind::Clock ? Type::Clock
            : event.kind == trace::Kind::Cpu    ? Type::Cpu
                                                : Type::Disk;
        repairs = render::restoresCondition(event);
        text = event.kind == trace::Kind::Clock && !act.settings.empty() ? act.settings : text;
    }
    auto& episode = current(repairs ? Kind::Recovery : Kind::Fault, type, id, event);
    if (episode.type != type) {
        return;
    }
    ++episode.amount;
    addNode(episode.nodes, event.node);
    addNode(episode.nodes, event.peer);
    episode.text = std::move(text);
    if (event.kind == trace::Kind::Rule) {
        episode.values = valuesOfRule(event, m_cluster->about());
    } else if (type == Type::Disk && event.payload) {
        const auto disk = event.payload->describe();
        episode.values = {
            {"kind", trace::CardScope(trace.about(), &disk).word("kind").value_or("")}};
    } else if (type == Type::Link && event.detail == static_cast<int>(trace::Direction::OneWay)) {
        episode.groups = {{event.node}, {event.peer}};
    }
}

void FaultTracker::seeContact(EventId id, const trace::Event& event)
{
    const bool isCrash = event.kind == trace::Kind::Crash;
    const auto contact = trace::contactOf(m_cluster->about(), event);
    auto* member = contact || isCrash ? m_cluster->find(event.node) : nullptr;
    if (member == nullptr || m_cluster->has(Wrong::Down, member->id)) {
        return;
    }
    if (!isCrash && contact != trace::Contact::Heard) {
        member->contactLostNote = member->contactLostNote ? member->contactLostNote : id;
        return;
    }
    const bool wasSilent = m_cluster->has(Wrong::Silent, member->id);
    if (wasSilent) {
        finish();
        setSilent(member->id, id, false);
    }
    member->contactLostNote = {};
    if (wasSilent && !isCrash) {
        addNode(current(Kind::Recovery, Type::Answer, id, event).nodes, member->id);
        finish();
    }
    m_cluster->review(event.at);
}

/// A closed connection is a fault of its own only if neither a crash nor a new one follows soon.
void FaultTracker::tellSilences(EventId id, const trace::Event& event)
{
    for (const auto& member : m_cluster->members()) {
        if (!member.contactLostNote || m_cluster->has(Wrong::Silent, member.id)) {
            continue;
        }
        const auto& note = m_cluster->trace()[member.contactLostNote];
        if (event.at - note.at >= trace::silentAfter
            || (member.contactLostNote == id
                && trace::contactOf(m_cluster->about(), note) == trace::Contact::Silent)) {
            finish();
            setSilent(member.id, id, true);
            m_current = Episode{Kind::Fault, Type::Silence, event.at, event.at};
            m_current->event = id;
            m_current->nodes = {member.id};
            m_current->text = trace::textOf(note);
            m_current->evidence = member.step ? std::vector{member.step, member.contactLostNote}
                                              : std::vector{member.contactLostNote};
            finish();
            return; // an event identifies one episode
        }
    }
}

void FaultTracker::seeAddress(EventId id, const trace::Event& event)
{
    if (const auto silent = trace::silentAddressOf(m_cluster->about(), event)) {
        seeUnseen(Type::SilentAddress, id, silent->address, !silent->why.empty());
    }
}

/// What a watch does not see is no fault of the cluster, so nothing is told under it.
void FaultTracker::seeUnseen(Type type, EventId id, const std::string& what, bool lasts)
{
    const auto& event = m_cluster->trace()[id];
    if (lasts && m_unseen.size() < maxOpenFaults) {
        Episode episode{Kind::OfProtocol, type, event.at, event.at, true};
        episode.event = id;
        episode.evidence = {id};
        addNode(episode.nodes, event.node);
        episode.isCondition = true;
        if (const auto silent = trace::silentAddressOf(m_cluster->about(), event)) {
            episode.values.emplace_back("address", what);
            episode.text = silent->why;
        }
        m_unseen.try_emplace(what, std::move(episode));
    } else if (auto ended = m_unseen.extract(what)) {
        ended.mapped().open = false;
        ended.mapped().to = event.at;
        m_findings->add(std::move(ended.mapped()));
    }
}

void FaultTracker::seePoll(const trace::LaneChange& before, const trace::LaneChange& after)
{
    const auto& event = m_cluster->trace()[after.event];
    const auto name = m_cluster->about().nameOf(after.node);
    const bool isAsked = !trace::isNotAsked(event);
    const bool failed = before.life == trace::Life::Crashed && !m_unseen.contains(name);
    const bool fails = after.life == trace::Life::Crashed && isAsked;
    seeUnseen(Type::Unasked, after.event, name, !isAsked);
    if (fails == failed || m_cluster->find(after.node)->isRemoved) {
        return;
    }
    auto& episode = current(fails ? Kind::Fault : Kind::Recovery,
                            fails ? Type::Silence : Type::Answer, after.event, event);
    addNode(episode.nodes, after.node);
    setSilent(after.node, after.event, fails);
    episode.text = fails ? trace::textOf(event) : "";
    if (fails && before.life != trace::Life::Up) {
        episode.values = {{"answered", "never"}};
    }
    finish();
}

void FaultTracker::addOfProtocol(Episode episode)
{
    finish();
    m_current = std::move(episode);
    finish();
}

/// Names a partition, which only all its cuts together show.
Episode FaultTracker::completed(Episode episode) const
{
    if (episode.type == Type::Cut
        && (episode.amount > 1 || episode.verb == faults::actions::Verb::Isolate)) {
        if (auto sides = m_cluster->sides(); !sides.empty()) {
            episode.type = Type::Partition;
            episode.nodes.clear();
            for (const auto& side : std::span(sides).first(sides.size() - 1)) {
                std::ranges::for_each(side, [&](NodeId node) { addNode(episode.nodes, node); });
            }
            episode.groups = std::move(sides);
        }
    } else if (episode.type == Type::Heal && m_cluster->cutLinks() == 0) {
        episode.isWhole = true;
    }
    // The trace does not say when a rule with a limit is used up.
    const bool isLimited = episode.type == Type::Rule
        && std::ranges::any_of(episode.values,
                               [](const auto& each) {
                                   return each.first == "limit" && each.second != "0";
                               })
        && std::ranges::count(episode.values, "hold", [](const auto& each) { return each.second; })
            == 0;
    analysis::requests::addFaults(episode.parts, {episode.id()});
    episode.open = episode.kind == Kind::Fault && !isLimited && !episode.is(Type::DiskReplaced)
        && lasts(episode);
    return episode;
}

void FaultTracker::setSilent(NodeId node, EventId id, bool isSilent)
{
    const auto at = m_cluster->trace()[id].at;
    if (isSilent) {
        m_conditions->begin({Wrong::Silent, node, {}, id, id, at});
    } else {
        m_conditions->end(at, Wrong::Silent, node);
    }
}

bool FaultTracker::lasts(const Episode& fault) const
{
    // The crash at a full disk counts as part of the disk's fault, but each is mended by itself.
    if (fault.is(Type::DiskFull, Type::Disk)) {
        return std::ranges::count(m_conditions->activeConditions(), fault.event,
                                  &analysis::requests::FaultCondition::event)
            > 0;
    }
    return std::ranges::any_of(fault.parts, [&](EventId id) { return m_conditions->isActive(id); });
}

void FaultTracker::closeRepairedFaults(Episode& change)
{
    std::vector<Episode> left;
    for (auto& fault : m_open) {
        if (!lasts(fault) || (&fault == m_open.data() && m_open.size() > maxOpenFaults)) {
            fault.open = false;
            fault.to = change.from;
            analysis::requests::addFaults(change.faults,
                                          fault.follows ? analysis::requests::FaultIds{fault.follows}
                                                        : fault.parts);
            m_findings->add(std::move(fault));
        } else {
            // Healing one link of a partition can be enough.
            const bool isEased = change.is(Type::Heal) && fault.is(Type::Partition)
                && std::ranges::find_first_of(fault.nodes, change.nodes) != fault.nodes.end();
            analysis::requests::addFaults(change.faults,
                                          isEased ? fault.parts : analysis::requests::FaultIds{});
            left.push_back(std::move(fault));
        }
    }
    m_open = std::move(left);
}

void FaultTracker::finish()
{
    if (!m_current) {
        return;
    }
    auto episode = completed(std::move(*m_current));
    m_current.reset();
    closeRepairedFaults(episode);
    m_cluster->review(episode.from);
    const bool repairsNothing = episode.kind == Kind::Recovery && episode.faults.empty()
        && episode.is(Type::Link, Type::Network, Type::Clock, Type::Disk, Type::Cpu);
    if (repairsNothing) {
        return;
    }
    m_findings->noteChange();
    m_changed(episode);
    if (episode.open) {
        m_open.push_back(std::move(episode));
    } else {
        m_findings->add(std::move(episode));
    }
}

void FaultTracker::report(Instant now, std::vector<Episode>& episodes) const
{
    const auto newest = m_current ? std::optional(completed(*m_current)) : std::nullopt;
    for (const auto& fault : m_open) {
        auto& reported = episodes.emplace_back(fault);
        reported.open = !newest || lasts(fault);
        reported.to = reported.open ? now : newest->from;
    }
    for (const auto& [what, episode] : m_unseen) {
        episodes.emplace_back(episode).to = now;
    }
    if (newest) {
        episodes.push_back(*newest);
        episodes.back().to = newest->open ? now : newest->to;
    }
}

void FaultTracker::describe(Present& present) const
{
    for (const auto& member : m_cluster->members()) {
        if (member.isRemoved) {
            present.removed.push_back(member.id);
        } else if (m_cluster->has(Wrong::Down, member.id)) {
            present.down.push_back(member.id);
        } else if (member.contactLostNote || m_cluster->has(Wrong::Silent, member.id)) {
            present.silent.push_back(member.id);
        } else if (m_cluster->has(Wrong::Paused, member.id)) {
            present.paused.push_back(member.id);
        } else if (m_cluster->seesSilenceLate() && member.isUnrecorded && !member.lane.event) {
            present.unseen.push_back(member.id);
        }
    }
    const auto sides = m_cluster->sides();
    for (std::size_t i = 0; i + 1 < sides.size(); ++i) {
        std::ranges::for_each(sides[i], [&](NodeId node) { addNode(present.cutOff, node); });
    }
    present.cutLinks = sides.empty() ? m_cluster->cutLinks() : 0;
    std::vector<Episode> faults;
    report({}, faults);
    present.disturbances = static_cast<std::uint64_t>(std::ranges::count_if(
        faults, [](const Episode& each) { return each.open && isDisturbance(each); }));
}

} // namespace lightcone::explain::episodes

#include "engine/explain/episodes/symptoms.h"

#include "engine/trace/duration_text.h"
#include "engine/trace/silence.h"
#include "engine/trace/symptom_log.h"

#include <algorithm>
#include <utility>

namespace lightcone::explain::episodes {
namespace {

using namespace std::chrono_literals;

constexpr Duration symptomsTogether = 5s;
constexpr std::string_view heardByPeers =
    "Still heard by other nodes; whether clients waited is not known";
constexpr std::string_view nobodyHeard =
    "The explorer has lost all nodes; whether clients waited is not known";

/// Returns true if the effect has a wait that could not end without the fault's nodes.
bool waitsForNodesOf(const Episode& effect, const Episode& fault)
{
    const auto isSpared = [&](NodeId node) { return !std::ranges::contains(fault.nodes, node); };
    const auto isBlocked = [&](const analysis::requests::Wait& wait) {
        const auto free = std::ranges::count_if(wait.peers, isSpared);
        return free < std::ssize(wait.peers) && std::cmp_less(free, std::max(wait.needed, 1U))
            && (fault.label != trace::disconnectedSymptom || !isSpared(wait.node));
    };
    return std::ranges::any_of(effect.reasons, [&](const WeightedCause& each) {
        return std::ranges::any_of(each.cause.waits, isBlocked);
    });
}

/// Returns true if one of the fault's nodes is a node of the effect, waits in its cause, or is
/// needed by one of its waits.
bool involves(const Episode& effect, const Episode& fault)
{
    const auto isHit = [&](NodeId node) { return std::ranges::contains(fault.nodes, node); };
    const auto waitsThere = [&](const WeightedCause& each) {
        return std::ranges::any_of(each.cause.waits, isHit, &analysis::requests::Wait::node);
    };
    return std::ranges::any_of(effect.nodes, isHit) || waitsForNodesOf(effect, fault)
        || std::ranges::any_of(effect.reasons, waitsThere);
}

/// Returns true if the silence cannot have caused the effect: the effect began before the silent
/// node's last step, and it either consists of failure responses or ended before the silence.
bool precedes(const Episode& effect, const Episode& silence)
{
    if (!silence.is(EpisodeType::Silence) || silence.evidence.size() < 2
        || effect.event > silence.evidence.front()) {
        return false;
    }
    return effect.impact.failed > 0
        || (effect.kind == EpisodeKind::OfProtocol && !effect.open && effect.to <= silence.from);
}

/// Returns the findings of the given type, sorted by their start.
std::vector<Episode*> silencesIn(std::vector<Episode>& findings,
                                 EpisodeType type = EpisodeType::Silence)
{
    std::vector<Episode*> silences;
    for (auto& each : findings) {
        if (each.is(type)) {
            silences.push_back(&each);
        }
    }
    std::ranges::stable_sort(silences, {}, &Episode::from);
    return silences;
}

/// Merges the silences that begin and end together into one fault. For example, all nodes on one
/// host fall silent together and return together.
void joinSilences(std::vector<Episode>& findings, EpisodeType type)
{
    Episode* first = nullptr;
    for (auto* each : silencesIn(findings, type)) {
        if (first == nullptr || each->from - first->from > 1s || each->text != first->text
            || std::chrono::abs(each->to - first->to) > symptomsTogether
            || involves(*each, *first)) {
            first = each;
            continue;
        }
        first->to = std::max(first->to, each->to);
        first->open = first->open || each->open;
        analysis::requests::addFaults(first->parts, each->parts);
        for (const auto node : std::exchange(each->nodes, {})) {
            addNode(first->nodes, node);
        }
    }
    std::erase_if(findings,
                  [type](const Episode& each) { return each.is(type) && each.nodes.empty(); });
}

bool isEffectOf(const Episode& effect, const Episode& fault)
{
    const Duration lateBy = fault.is(EpisodeType::Condition) ? trace::disconnectedAfter
        : fault.is(EpisodeType::Silence)                     ? trace::silentAfter
                                                             : 0s;
    const auto onset = fault.from - lateBy;
    // Allow a long wait to begin somewhat before the fault, because the onset of a silence is only
    // an estimate.
    const auto wait =
        effect.is(EpisodeType::Outage) ? effect.to - effect.from : effect.impact.latency;
    const auto lead = std::clamp<Duration>(wait / 2, 1s, fault.is(EpisodeType::Silence) ? 2s : 1s);
    if (effect.from < onset - lead || effect.to < onset || effect.from > fault.to
        || precedes(effect, fault)) {
        return false;
    }
    const bool beginsWithIt = effect.from < std::max(fault.from, onset + 5s);
    const bool isOfItsNodes = effect.is(EpisodeType::Elected, EpisodeType::Failover)
        ? beginsWithIt && std::ranges::count(fault.nodes, effect.formerLeader) > 0
        : std::ranges::find_first_of(effect.nodes, fault.nodes) != effect.nodes.end();
    return ((effect.is(EpisodeType::Outage)
             || (effect.is(EpisodeType::Slow, EpisodeType::Hanging) && !isRoutineStall(effect)))
            && beginsWithIt)
        || (lateBy > 0s && (isOfItsNodes || waitsForNodesOf(effect, fault)));
}

/// Returns true if the leader is up, or if only the observer has lost contact with it. Such a
/// leader may still serve clients.
bool mayStillLead(ClusterTracker& cluster)
{
    const auto* leader = cluster.find(cluster.leader);
    return cluster.isLeader(cluster.leader)
        || (cluster.detectsSilenceLate() && leader != nullptr && leader->contactLostNote);
}

/// Returns how long the node was neither paused nor down in [from, to].
Duration runningTimeOf(const ClusterTracker& cluster, NodeId node, Instant from, Instant to)
{
    using Condition = analysis::requests::FaultCondition::Kind;
    auto ran = to - from;
    for (const auto kind : {Condition::Paused, Condition::Down}) {
        for (const auto& each :
             cluster.requestAnalysis().conditions().during(from, to, kind, node)) {
            ran -= std::min(each.to, to) - std::max(each.from, from);
        }
    }
    return ran;
}

/// Searches a node's late events for intervals in which its peers had lost contact with it too:
/// they sent to the node, but no message passed in either direction. Peers whose events were also
/// `late` may share the node's host, and are ignored.
std::vector<Episode> isolationsBetween(const ClusterTracker& cluster, EventId begin, EventId end,
                                       std::map<NodeId, EventId> late)
{
    const auto& trace = cluster.trace();
    const auto node = trace[begin].node;
    trace::forEach(trace, begin, end, [&](EventId id, const trace::Event& event) {
        if (trace::contactOf(cluster.about(), event)) {
            late.emplace(event.node, id);
        }
    });
    std::vector<Episode> found;
    EventId firstSent;
    auto peerSentAt = Instant::max();
    const auto endAt = [&](Instant at) {
        if (peerSentAt < at && runningTimeOf(cluster, node, peerSentAt, at) >= trace::silentAfter) {
            auto& episode = found.emplace_back(episodeAt(EpisodeKind::Fault, EpisodeType::Silence,
                                                         firstSent, trace[firstSent].at, at));
            episode.nodes = {node};
            episode.evidence = episode.parts = {firstSent};
            episode.values = {{"measured", "true"}};
        }
        firstSent = {};
        peerSentAt = Instant::max();
    };
    trace::forEach(trace, begin, end, [&](EventId id, const trace::Event& event) {
        const auto peer = event.node == node ? event.peer : event.node;
        if ((event.node != node && event.peer != node) || isClient(peer) || late.contains(peer)) {
            return;
        }
        const auto reason = static_cast<trace::DropReason>(event.detail);
        const bool isInjected = event.kind == trace::Kind::Drop
            && (reason == trace::DropReason::Cut || reason == trace::DropReason::Rule);
        if (event.kind == trace::Kind::Send) {
            firstSent = firstSent ? firstSent : id;
            peerSentAt = event.node == node ? peerSentAt : std::min(peerSentAt, event.at);
        } else if (event.kind == trace::Kind::Deliver || isInjected) {
            endAt(event.at);
        }
    });
    endAt(trace[end].at);
    return found;
}

void replaceFault(std::vector<Episode>& episodes, EventId before, EventId after)
{
    for (auto& each : episodes) {
        each.follows = each.follows == before ? after : each.follows;
        if (std::erase(each.faults, before) != 0) {
            analysis::requests::addFaults(each.faults, {after});
        }
    }
}

} // namespace

SymptomTracker::SymptomTracker(ClusterTracker& cluster, EpisodeCollector& findings)
    : m_cluster(&cluster)
    , m_findings(&findings)
{
}

/// Returns true if the symptom only repeats that its node is down or silent, or that the observer
/// had no contact with it. A node that has restarted in the meantime has no note about the lost
/// contact.
bool SymptomTracker::isAbsent(const trace::Symptom& symptom) const
{
    const auto* member = m_cluster->find(trace::memberNamed(m_cluster->about(), symptom.node));
    return symptom.name == trace::unreachedSymptom && member != nullptr
        && (member->contactLostNote || (!m_heardLate.empty() && member->lane.event)
            || member->lane.life == trace::Life::Crashed);
}

/// Reports an interval whose events reached the observer late. Time in which the node itself was
/// paused or down does not count towards the min length of such an interval.
void SymptomTracker::handleContactChange(EventId id, const trace::Event& event)
{
    if (const auto note = m_heardLate.extract(event.node)) {
        const auto from = m_cluster->trace()[note.mapped()].at;
        for (auto& each : isolationsBetween(*m_cluster, note.mapped(), id, m_heardLate)) {
            m_findings->add(std::move(each));
        }
        if (trace::contactOf(m_cluster->about(), event) == trace::ContactState::Connected
            && runningTimeOf(*m_cluster, event.node, from, event.at) >= trace::silentAfter) {
            auto episode = episodeAt(EpisodeKind::OfProtocol, EpisodeType::HeardLate, note.mapped(),
                                     from, event.at);
            episode.nodes = {event.node};
            m_findings->add(std::move(episode));
        }
    }
    if (trace::textOf(event).starts_with(trace::heardLatePrefix)) {
        m_heardLate[event.node] = id;
    }
}

void SymptomTracker::handleDelivery(EventId id, const trace::Event& event)
{
    const auto* sender = m_cluster->find(event.peer);
    if (sender == nullptr || !sender->contactLostNote) {
        return;
    }
    auto& times = m_heard[event.peer];
    const bool goesOn = !times.empty()
        && event.at - m_cluster->trace()[times.rbegin()->second].at < trace::silentAfter;
    times[goesOn ? times.rbegin()->first : event.at] = id;
}

void SymptomTracker::handleDrop(const trace::Event& event)
{
    const auto* receiver = m_cluster->find(event.peer);
    if (receiver == nullptr || !receiver->contactLostNote
        || event.detail != static_cast<std::uint8_t>(trace::DropReason::Down)) {
        return;
    }
    const auto& heard = m_heard[event.peer];
    const auto lastSign =
        std::max(receiver->contactLostNote, heard.empty() ? EventId{} : heard.rbegin()->second);
    auto& times = m_lostByPeers[event.peer];
    if (times.empty() || *times.rbegin() < m_cluster->trace()[lastSign].at) {
        times.insert(event.at);
    }
}

/// Corrects the start of silences. A node can fail long after the observer's connection has
/// stalled. The fault then begins between the node's last message to a peer and the moment at which
/// a peer lost its connection to the node.
void SymptomTracker::dateSilences(std::vector<Episode>& episodes) const
{
    const auto& trace = m_cluster->trace();
    const auto stalls = silencesIn(episodes, EpisodeType::HeardLate);
    std::vector<Episode> lostContacts;
    for (auto* silence : silencesIn(episodes)) {
        const auto heard =
            silence->nodes.empty() ? m_heard.end() : m_heard.find(silence->nodes.front());
        if (silence->kind != EpisodeKind::Fault || !silence->values.empty()
            || heard == m_heard.end()) {
            continue;
        }
        const auto later = heard->second.lower_bound(silence->to);
        const auto last = later == heard->second.begin() ? EventId{} : std::prev(later)->second;
        const auto beganWithIt = [&](const Episode* stall) {
            return std::chrono::abs(stall->from - silence->from) <= 1s;
        };
        if (last && trace[last].at - silence->from > 1s && trace[last].at < silence->to) {
            auto& contact = lostContacts.emplace_back(*silence);
            contact.kind = EpisodeKind::OfProtocol;
            contact.text = heardByPeers;
            contact.open = false;
            contact.to = silence->from = trace[last].at;
            silence->text.clear();
            silence->evidence = {last};
            analysis::requests::addFaults(silence->parts, {last});
            replaceFault(episodes, std::exchange(silence->event, last), last);
        } else if (std::ranges::none_of(stalls, beganWithIt)) {
            continue;
        }
        auto latest = silence->to;
        if (const auto lost = m_lostByPeers.find(heard->first); lost != m_lostByPeers.end()) {
            const auto first = lost->second.lower_bound(silence->from);
            latest = first != lost->second.end() ? std::min(*first, latest) : latest;
        }
        silence->values = {{"within", trace::durationText(latest - silence->from)}};
    }
    std::ranges::move(lostContacts, std::back_inserter(episodes));
}

bool SymptomTracker::wasHeardIn(const Episode& silence) const
{
    const auto known = silence.nodes.empty() ? m_heard.end() : m_heard.find(silence.nodes.front());
    if (known == m_heard.end()) {
        return false;
    }
    const auto later = known->second.upper_bound(silence.from + trace::silentAfter);
    if (later == known->second.begin()) {
        return false;
    }
    const auto [from, last] = *std::prev(later);
    const auto to = m_cluster->trace()[last].at;
    return to - std::max(from, silence.from) > 1s && silence.to - to < trace::silentAfter;
}

void SymptomTracker::handleEvent(EventId id, const trace::Event& event)
{
    if (event.kind == trace::Kind::Deliver && m_cluster->detectsSilenceLate()) {
        return handleDelivery(id, event);
    }
    if (event.kind == trace::Kind::Drop && m_cluster->detectsSilenceLate()) {
        return handleDrop(event);
    }
    if (trace::contactOf(m_cluster->about(), event)) {
        return handleContactChange(id, event);
    }
    const auto note = trace::symptomNoteOf(m_cluster->about(), event);
    if (!note) {
        return;
    }
    const auto& symptom = note->symptom;
    m_cluster->updateStalls(event.at);
    std::erase_if(m_recent, [&](const Episode& each) {
        const bool isDone = !each.open && event.at - each.from > symptomsTogether;
        if (isDone) {
            m_findings->add(each);
        }
        return isDone;
    });
    if (note->status != trace::SymptomNote::Status::Active) {
        endSymptom(id, symptom, note->status == trace::SymptomNote::Status::Resolved);
    } else if (m_cluster->requestAnalysis().conditions().symptoms().contains(id)
               && !isAbsent(symptom) && symptom.name != trace::injectedSymptom
               && (symptom.name != trace::leaderlessSymptom || !mayStillLead(*m_cluster))) {
        const bool isFault =
            symptom.name == trace::disconnectedSymptom || symptom.name == trace::asideSymptom;
        auto episode = episodeAt(isFault ? EpisodeKind::Fault : EpisodeKind::OfProtocol,
                                 EpisodeType::Condition, id, event.at, event.at);
        episode.open = true;
        episode.label = symptom.name;
        add(std::move(episode), symptom).parts.push_back(id);
        m_reported.insert(id);
    }
}

Episode& SymptomTracker::add(Episode episode, const trace::Symptom& symptom)
{
    auto same = std::ranges::find_if(m_recent, [&](const Episode& each) {
        const auto& first = each.symptoms.front();
        return isRepeatOf(each, episode) && each.open == episode.open && first.name == symptom.name
            && first.level == symptom.level && episode.from - each.from <= symptomsTogether
            && !std::ranges::contains(each.symptoms, symptom);
    });
    if (same == m_recent.end()) {
        if (m_recent.size() > 4 * trace::maxSymptoms) {
            // Only a malformed file has this many symptoms.
            m_recent.erase(m_recent.begin());
        }
        same = m_recent.insert(m_recent.end(), std::move(episode));
    }
    same->symptoms.push_back(symptom);
    for (const auto& name : {symptom.node, symptom.peer}) {
        addNode(same->nodes, trace::memberNamed(m_cluster->about(), name));
    }
    return *same;
}

void SymptomTracker::endSymptom(EventId id, const trace::Symptom& symptom, bool isSeen)
{
    const auto lasts = [&](EventId note) {
        return m_cluster->requestAnalysis().conditions().symptoms().contains(note);
    };
    const auto reported = std::ranges::find_if_not(m_reported, lasts);
    if (reported == m_reported.end()) {
        return;
    }
    const auto at = m_cluster->trace()[id].at;
    // Report the text with which the symptom began, because the text may have changed since.
    auto begun = symptom;
    for (auto& each : m_recent) {
        if (const auto part = std::ranges::find(each.parts, *reported); part != each.parts.end()) {
            begun = each.symptoms.at(static_cast<std::size_t>(part - each.parts.begin()));
        }
        if (each.open && std::ranges::none_of(each.parts, lasts)) {
            each.open = false;
            each.to = at;
        }
    }
    auto episode = episodeAt(isSeen ? EpisodeKind::Recovery : EpisodeKind::OfProtocol,
                             EpisodeType::Condition, id, at, at);
    episode.label = isSeen ? "over" : "unseen";
    add(std::move(episode), begun);
    m_reported.erase(reported);
}

void SymptomTracker::appendOpenEpisodes(Instant now, std::vector<Episode>& episodes) const
{
    // A closed connection is reported as a silence only after a delay. Date the silence back to the
    // note about the lost connection.
    for (auto& each : episodes) {
        if (each.is(EpisodeType::Silence) && m_cluster->detectsSilenceLate()) {
            each.from = m_cluster->trace()[each.evidence.back()].at;
        }
    }
    const auto silences = silencesIn(episodes);
    const auto members = m_cluster->members().size();
    for (std::size_t i = 0; i < silences.size(); ++i) {
        if (wasHeardIn(*silences[i])) {
            silences[i]->text = heardByPeers;
            silences[i]->kind = EpisodeKind::OfProtocol;
        }
        // All nodes fell silent together. Either a shared tunnel has stalled or all nodes have
        // stopped, and the trace cannot tell which.
        if (m_cluster->detectsSilenceLate() && members > 1 && i + 1 >= members
            && silences[i]->from - silences[i + 1 - members]->from <= 1s) {
            for (auto* each : std::span(silences).subspan(i + 1 - members, members)) {
                each->text = nobodyHeard;
                each->kind = EpisodeKind::OfProtocol;
            }
        }
    }
    dateSilences(episodes);
    for (const auto& each : m_recent) {
        episodes.emplace_back(each).to = each.open ? now : each.to;
    }
}

/// Adds the active symptoms to the status. A node that reports that it has withdrawn from the
/// cluster is removed from the leaders: its steps are newer than the polls, but they do not show
/// the withdrawal.
void SymptomTracker::updateStatus(ClusterStatus& present) const
{
    for (const auto& [note, symptom] : m_cluster->requestAnalysis().conditions().symptoms()) {
        if (symptom.name == trace::asideSymptom) {
            const auto node = trace::memberNamed(m_cluster->about(), symptom.node);
            std::erase(present.leaders, node);
            std::erase(present.staleLeaders, node);
        }
        if (symptom.name == trace::disconnectedSymptom) {
            present.cutLinks = 0; // the symptoms already name each lost connection
        }
        if (symptom.name != trace::unreachedSymptom || m_reported.contains(note)
            || isAbsent(symptom)) {
            present.symptoms.push_back(symptom);
        }
    }
    std::ranges::stable_sort(present.symptoms, {}, &trace::Symptom::level);
}

bool isRoutineStall(const Episode& episode)
{
    return episode.faults.empty()
        && episode.is(EpisodeType::Outage, EpisodeType::Slow, EpisodeType::Hanging,
                      EpisodeType::Lag)
        && (episode.is(EpisodeType::Slow) ? episode.impact.latency : episode.to - episode.from)
        < maxRoutineStall;
}

void dropRoutineStalls(std::vector<Episode>& episodes)
{
    std::vector<std::pair<Instant, Instant>> elections;
    for (const auto& each : episodes) {
        if (each.kind == EpisodeKind::Election) {
            elections.emplace_back(each.from, each.to);
        }
    }
    std::erase_if(episodes, [&](const Episode& each) {
        const auto overlaps = [&](const auto& election) {
            return election.first <= each.to && each.from <= election.second;
        };
        return isRoutineStall(each)
            && (each.is(EpisodeType::Lag) || std::ranges::none_of(elections, overlaps));
    });
}

void explainByLateFaults(std::vector<Episode>& findings, Instant now)
{
    joinSilences(findings, EpisodeType::Silence);
    joinSilences(findings, EpisodeType::HeardLate);
    std::vector<const Episode*> faults;
    // The episodes with more failed requests than a routine conflict explains.
    std::vector<const Episode*> failures;
    for (const auto& each : findings) {
        if (each.impact.failed > 2 && !each.follows) {
            failures.push_back(&each);
        }
        if (each.kind == EpisodeKind::Fault
            && each.is(EpisodeType::Crash, EpisodeType::Stop, EpisodeType::Pause,
                       EpisodeType::Silence, EpisodeType::Condition)) {
            faults.push_back(&each);
        }
    }
    std::ranges::stable_sort(faults, {}, &Episode::from);
    for (auto& each : findings) {
        if (isFaultOrRecovery(each) || each.follows
            || each.is(EpisodeType::Start, EpisodeType::Condition, EpisodeType::LostWrite,
                       EpisodeType::Silence, EpisodeType::HeardLate)
            || each.kind == EpisodeKind::BrokenCheck
            || (each.kind == EpisodeKind::Election
                && each.trigger.kind >= Trigger::Kind::HandOver)) {
            continue;
        }
        constexpr std::ptrdiff_t maxSearched = 64;
        const auto last = std::ranges::upper_bound(
            faults, each.from + trace::disconnectedAfter + 1s, {}, &Episode::from);
        // If several faults fit the time, prefer a fault whose nodes the episode involves.
        const Episode* fault = nullptr;
        for (auto one = last - std::min(last - faults.begin(), maxSearched); one != last; ++one) {
            if (isEffectOf(each, **one)
                && (fault == nullptr || (involves(each, **one) && !involves(each, *fault)))) {
                fault = *one;
            }
        }
        const auto beganIt = [&](const Episode* failure) {
            return failure->from >= each.from && precedes(*failure, *fault);
        };
        if (fault != nullptr
            && !(each.is(EpisodeType::Outage) && std::ranges::any_of(failures, beganIt))) {
            each.follows = fault->id();
            analysis::requests::addFaults(each.faults, {each.follows});
        } else if (now - each.from < trace::disconnectedAfter && !each.isCondition) {
            each.values.emplace_back("cause", "awaited");
        }
    }
}

} // namespace lightcone::explain::episodes

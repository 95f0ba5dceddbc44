#include "engine/explain/episodes/card_episode_tracker.h"

#include "engine/render/drawing/meaning.h"
#include "engine/trace/queues.h"

#include <algorithm>
#include <set>
#include <utility>

namespace lightcone::explain::episodes {
namespace {

using describe::Value;
using render::ValueFormatter;

constexpr std::size_t maxRows = 64;

std::vector<std::string> splitAt(std::string_view text, std::string_view separator)
{
    std::vector<std::string> parts;
    while (!text.empty()) {
        const auto end = std::min(text.find(separator), text.size());
        parts.emplace_back(text.substr(0, end));
        text.remove_prefix(std::min(end + separator.size(), text.size()));
    }
    return parts;
}

/// Returns a record with only the state fields that the terms refer to. For example, the term
/// "view.epoch!=1" selects the field `view`.
Value partOfState(const trace::MemberFields& fields, NodeId node,
                  const std::vector<std::string>& terms)
{
    describe::Shape shape{describe::ShapeKind::Record, "State"};
    Value::List values;
    for (const std::string_view term : terms) {
        const std::size_t first = term.starts_with('!') ? 1 : 0;
        const auto name = term.substr(first, term.find_first_of(".!=", first) - first);
        if (auto value = fields.field(node, name); value.exists()) {
            shape.fields.push_back({std::string(name), value.shape()});
            values.push_back(std::move(value));
        }
    }
    return values.empty()
        ? Value()
        : Value::list(std::make_shared<const describe::Shape>(std::move(shape)), std::move(values));
}

/// Formats the value at `path`. A string is written without quotes, and a short list with all its
/// elements.
std::string valueText(const ValueFormatter& scope, const std::string& path)
{
    constexpr std::size_t longestList = 9;
    const auto* found = scope.find(path);
    if (found == nullptr || !found->held().exists()) {
        return scope.formatPath(path, {});
    }
    const auto& value = found->held();
    const bool isList =
        value.kind() == describe::ShapeKind::List || value.kind() == describe::ShapeKind::Set;
    if (!isList || value.children().empty() || value.children().size() > longestList) {
        return value.kind() == describe::ShapeKind::Text ? value.asText()
                                                         : scope.formatPath(path, {});
    }
    std::string text;
    for (const auto& each : value.children()) {
        text += (text.empty() ? "" : ", ") + scope.formatValue(each, {});
    }
    return text;
}

/// The wait-for graph: maps each transaction that waits for a lock to the transactions that hold a
/// conflicting lock on the same key.
using WaitsFor = std::map<std::uint64_t, std::set<std::uint64_t>>;

void addWaits(WaitsFor& graph, const trace::RunInfo& about, const Value::List& locks)
{
    const auto ownerOf = [](const Value& lock) { return render::entryEpoch(lock); };
    for (const auto& waiter : locks) {
        const auto* key = waiter.findFacet(describe::Facet::Key);
        if (key == nullptr || !ValueFormatter(about, &waiter).holds("waits")) {
            continue;
        }
        for (const auto& holder : locks) {
            const auto* held = holder.findFacet(describe::Facet::Key);
            const bool conflicts = ValueFormatter(about, &waiter).holds("exclusive")
                || ValueFormatter(about, &holder).holds("exclusive");
            if (held != nullptr && *held == *key && conflicts && ownerOf(holder) != ownerOf(waiter)
                && ValueFormatter(about, &holder).holds("!waits")) {
                graph[ownerOf(waiter)].insert(ownerOf(holder));
            }
        }
    }
}

std::vector<std::string> keysLockedBy(const std::set<std::uint64_t>& owners, const Value& locks,
                                      const trace::RunInfo& about)
{
    std::set<std::string> keys;
    for (const auto& lock : render::elementsOf(locks.exists() ? &locks : nullptr)) {
        const auto* key = lock.findFacet(describe::Facet::Key);
        if (key != nullptr && owners.contains(render::entryEpoch(lock))
            && !ValueFormatter(about, &lock).holds("waits")) {
            keys.insert(render::valueDisplayText(*key, about, {}));
        }
    }
    return {keys.begin(), keys.end()};
}

bool waitsForItself(WaitsFor graph, std::uint64_t owner)
{
    std::vector<std::uint64_t> next{owner};
    while (!next.empty()) {
        const auto edges = graph.extract(next.back());
        next.pop_back();
        if (!edges.empty()) {
            if (edges.mapped().contains(owner)) {
                return true;
            }
            next.insert(next.end(), edges.mapped().begin(), edges.mapped().end());
        }
    }
    return false;
}

/// Moves the start of a sampled episode back to the step that marked its reason, if the node took
/// such a step shortly before. A sample sees a state only some time after the state began.
void dateByMark(Episode& episode, NodeId node, node::Subject subject, const trace::Trace& trace)
{
    constexpr Duration betweenSamples = std::chrono::milliseconds(250);
    const auto& marks = trace.marks();
    for (auto i = trace::firstMarkOfEvent(marks, episode.event); i > 0 && !subject.name.empty();
         --i) {
        const auto& mark = marks[i - 1];
        const EventId step(mark.step);
        if (trace[step].at < episode.from - betweenSamples) {
            return;
        }
        if (analysis::requests::isReason(mark.kind) && trace[step].node == node
            && mark.subject == subject.number && marks.nameAt(mark.subjectName) == subject.name) {
            episode.event = step;
            episode.evidence = {step};
            episode.from = trace[step].at;
            return;
        }
    }
}

} // namespace

std::vector<Episode> stuckEpisodesIn(const std::vector<Episode>& findings,
                                     const trace::RunInfo& about)
{
    std::vector<Episode> all;
    for (const auto& each : findings) {
        const auto* row = each.open && each.is(EpisodeType::Labelled)
            ? findEpisodeCard(about, each.label)
            : nullptr;
        if (row == nullptr || fieldPathOf(*row, "now").empty()) {
            continue;
        }
        auto same = std::ranges::find(all, each.label, &Episode::label);
        if (same == all.end()) {
            same = all.insert(same, {.kind = each.kind, .type = each.type, .label = each.label});
            same->groups.resize(1);
        }
        std::ranges::for_each(each.nodes, [&](NodeId node) { addNode(same->nodes, node); });
        for (const auto& peers : each.groups) {
            std::ranges::for_each(peers, [&](NodeId peer) { addNode(same->groups.front(), peer); });
        }
    }
    return all;
}

CardEpisodeTracker::CardEpisodeTracker(const ClusterTracker& cluster, EpisodeCollector& findings,
                                       std::function<void(Episode)> changed)
    : m_cluster(&cluster)
    , m_findings(&findings)
    , m_changed(std::move(changed))
{
    for (const auto& card : cluster.about().card.pictures.episodes) {
        if (m_rows.size() < maxRows && !fieldPathOf(card, "title").empty()
            && ValueFormatter(cluster.about(), &cluster.about().parameters).holds(card.when)) {
            addRow(card);
        }
    }
}

void CardEpisodeTracker::addRow(const node::EpisodeCard& card)
{
    const auto patternOf = [](std::string_view text) {
        const auto end = std::min(text.find(' '), text.size());
        return Pattern{text.substr(0, end), text.substr(std::min(end + 1, text.size()))};
    };
    auto& row = m_rows.emplace_back(CompiledRow{&card});
    for (const auto& [meaning, kind] :
         {std::pair("write", trace::Kind::Write), std::pair("message", trace::Kind::Deliver),
          std::pair("reply", trace::Kind::Reply)}) {
        if (const auto text = fieldPathOf(card, meaning); !text.empty()) {
            row.pattern = patternOf(text);
            row.eventKind = kind;
            m_eventKinds.set(static_cast<std::size_t>(kind));
        }
    }
    row.waits = splitAt(fieldPathOf(card, "wait"), "|");
    m_hasWaitRows = m_hasWaitRows || !row.waits.empty();
    const auto roles = splitAt(fieldPathOf(card, "role"), "|");
    const auto& state = m_cluster->about().card.state;
    const auto field = state ? state->fieldWith(describe::Facet::Role) : std::nullopt;
    if (field && !roles.empty()) {
        for (const auto& each : state->fields[*field].shape->enumerators) {
            row.roles.push_back(std::ranges::contains(roles, each.name));
        }
    }
    for (const auto* meaning : {"title", "reason", "many"}) {
        for (const auto& part : splitAt(fieldPathOf(card, meaning), "}")) {
            if (const auto open = part.find('{'); open != std::string::npos) {
                row.paths.push_back(part.substr(open + 1));
            }
        }
    }
    std::erase_if(row.paths, [&](const std::string& path) {
        return !row.waits.empty() || path == "node" || path == "count" || path == "duration"
            || path == "actor";
    });
}

CardEpisodeTracker CardEpisodeTracker::copyFor(EpisodeCollector& findings) const
{
    auto copy = *this;
    copy.m_findings = &findings;
    return copy;
}

bool CardEpisodeTracker::needsStates() const
{
    return std::ranges::any_of(m_rows, [](const CompiledRow& row) {
        return !fieldPathOf(*row.card, "state").empty()
            || (!row.roles.empty() && !fieldPathOf(*row.card, "locks").empty());
    });
}

Episode CardEpisodeTracker::episodeOf(const CompiledRow& row, EventId id, Instant at, NodeId node,
                                      const Value* value) const
{
    auto episode = episodeAt(EpisodeKind::OfProtocol, EpisodeType::Labelled, id, at, at);
    episode.label = row.card->name;
    addNode(episode.nodes, node);
    const ValueFormatter scope(m_cluster->about(), value, node);
    for (const auto& path : row.paths) {
        episode.values.emplace_back(path, valueText(scope, path));
    }
    episode.isCondition = fieldPathOf(*row.card, "is") == "condition";
    return episode;
}

node::Subject CardEpisodeTracker::subjectOf(const CompiledRow& row, const Value* value,
                                            std::uint64_t number) const
{
    auto path = fieldPathOf(*row.card, "subject");
    const auto name = trace::takeUpTo(path, " ");
    const auto* found =
        path.empty() ? nullptr : ValueFormatter(m_cluster->about(), value).find(path);
    const bool isNode =
        found != nullptr && found->exists() && found->kind() == describe::ShapeKind::Node;
    return {name, isNode ? found->asNode().value : render::numberIn(found).value_or(number)};
}

void CardEpisodeTracker::attributeCause(OpenEpisode& running, NodeId node, Instant now) const
{
    const auto& facts = m_cluster->requestAnalysis();
    if (!facts.hasMarks() && running.awaited == node && running.episode.values.empty()
        && !running.episode.isCondition) {
        addCause(running.episode, m_cluster->causeOfIsolation(node, now));
    } else if (!facts.hasMarks() || (running.subject.name.empty() && running.subject.number == 0)) {
        m_cluster->causeOfSilence(running.awaited, node, now).applyTo(running.episode);
    } else {
        addCause(running.episode, facts.causeAfter(node, running.subject, facts.size(), now));
    }
}

std::optional<Episode> CardEpisodeTracker::handleEvent(EventId id, const trace::Event& event,
                                                       const trace::StateSource* states)
{
    if (m_hasWaitRows) {
        handleMarks(id, event);
    }
    if (!m_eventKinds[static_cast<std::size_t>(event.kind)] || !event.payload) {
        return std::nullopt;
    }
    const auto type = event.payload->name();
    for (const auto& row : m_rows) {
        if (row.eventKind != event.kind || row.pattern.type != type) {
            continue;
        }
        auto episode = match(row, id, event, states);
        if (!episode) {
            continue;
        }
        const auto is = fieldPathOf(*row.card, "is");
        if (is == "failure" && event.kind == trace::Kind::Reply) {
            return episode;
        }
        if (is == "fault" || is == "mishap" || is == "recovery") {
            const auto fault = m_cluster->requestAnalysis().conditions().faultOf(id);
            episode->kind = is == "recovery" ? EpisodeKind::Recovery : EpisodeKind::Fault;
            episode->act = fault != id ? fault : EventId{};
            m_changed(std::move(*episode));
        } else {
            m_findings->addRepeat(std::move(*episode));
        }
        break;
    }
    return std::nullopt;
}

std::optional<Episode> CardEpisodeTracker::match(const CompiledRow& row, EventId id,
                                                 const trace::Event& event,
                                                 const trace::StateSource* states)
{
    const auto& trace = m_cluster->trace();
    const auto node = event.kind == trace::Kind::Reply ? event.peer : event.node;
    const auto value = event.payload->describe();
    const ValueFormatter scope(m_cluster->about(), &value, node);
    if (m_cluster->find(node) == nullptr || !scope.holds(row.pattern.condition)
        || (!fieldPathOf(*row.card, "locks").empty() && !isDeadlocked(row, id, event, states))) {
        return std::nullopt;
    }
    auto episode = episodeOf(row, id, event.at, node, &value);
    const auto made =
        event.kind == trace::Kind::Deliver ? analysis::requests::sendOf(trace, id) : id;
    const auto step = made && event.kind != trace::Kind::Reply ? trace[made].cause : EventId{};
    if (const auto subject = subjectOf(row, &value, 0); step && !subject.name.empty()) {
        addCause(episode,
                 m_cluster->requestAnalysis().causeAfter(trace[step].node, subject, step,
                                                         trace[step].at));
    }
    return episode;
}

/// Handles the marks of all steps before this event. The marks of the event itself must wait,
/// because they are complete only once a later event has been recorded.
void CardEpisodeTracker::handleMarks(EventId id, const trace::Event& event)
{
    const auto& marks = m_cluster->trace().marks();
    for (; m_marks < marks.size() && marks[m_marks].step < id.value; ++m_marks) {
        for (std::size_t i = 0; i < m_rows.size(); ++i) {
            if (!m_rows[i].waits.empty()) {
                handleMark(i, marks[m_marks]);
            }
        }
    }
    if (event.kind != trace::Kind::Crash) {
        return;
    }
    for (auto each = m_openEpisodes.begin(); each != m_openEpisodes.end();) {
        const auto key = (each++)->first;
        if (std::get<1>(key) == event.node && !m_rows[std::get<0>(key)].waits.empty()) {
            endEpisode(key, id, event.at);
        }
    }
}

void CardEpisodeTracker::handleMark(std::size_t row, const trace::MarkLog::Entry& mark)
{
    if (!analysis::requests::beginsWait(mark.kind) && mark.kind != node::MarkKind::Ends
        && mark.kind != node::MarkKind::GivesUp) {
        return;
    }
    const auto& marks = m_cluster->trace().marks();
    const EventId step(mark.step);
    const auto& event = m_cluster->trace()[step];
    const Key key{row, event.node, mark.subject};
    const auto known = m_openEpisodes.find(key);
    const bool fits = std::ranges::contains(m_rows[row].waits, marks.nameAt(mark.what));
    if (known != m_openEpisodes.end()) {
        const auto& peers = marks.peersOf(mark);
        if (known->second.subject.name != marks.nameAt(mark.subjectName)
            || (fits
                && (peers.empty() || std::ranges::contains(known->second.episode.groups, peers)))) {
            return;
        }
        endEpisode(key, step, event.at);
    }
    if (fits) {
        auto& running = m_openEpisodes[key];
        running.episode = episodeOf(m_rows[row], step, event.at, event.node, nullptr);
        running.episode.open = true;
        running.episode.values = {{"subject", std::to_string(mark.subject)}};
        running.episode.groups = {marks.peersOf(mark)};
        running.subject = {marks.nameAt(mark.subjectName), mark.subject};
        running.isReported = false;
    }
}

/// Returns true if the message's transaction was in a cycle of the wait-for graph just before the
/// step that sent the message.
bool CardEpisodeTracker::isDeadlocked(const CompiledRow& row, EventId id, const trace::Event& event,
                                      const trace::StateSource* states)
{
    // Reading the states of all nodes is slow, so the reads have a budget. Past the budget this row
    // does not match, and a later row reports something less specific, such as a lock timeout.
    constexpr std::uint64_t freeReads = 200;
    constexpr std::uint64_t eventsForRead = 5000;
    const auto& trace = m_cluster->trace();
    const auto step = event.cause && event.cause < id ? trace[event.cause].cause : EventId{};
    if (states == nullptr || !step || step >= id
        || m_statesRead > freeReads + id.value / eventsForRead) {
        return false;
    }
    ++m_statesRead;
    WaitsFor graph;
    for (const auto& node : states->at(EventId(step.value - 1)).nodes) {
        if (node.life == trace::Life::Up && !isClient(node.id)) {
            const ValueFormatter scope(m_cluster->about(), node);
            addWaits(graph, m_cluster->about(),
                     render::elementsOf(scope.find(fieldPathOf(*row.card, "locks"))));
        }
    }
    return waitsForItself(std::move(graph), render::entryEpoch(event.payload->describe()));
}

void CardEpisodeTracker::endEpisode(const Key& key, EventId id, Instant at)
{
    auto running = m_openEpisodes.extract(key);
    if (!running.empty() && running.mapped().isReported) {
        auto& episode = running.mapped().episode;
        episode.open = false;
        episode.to = at;
        episode.evidence.push_back(id);
        if (!fieldPathOf(*m_rows[std::get<0>(key)].card, "band").empty()) {
            m_findings->addNodeState(episode);
        }
        if (episode.isCondition) {
            // Conditions with different values must not be merged as repeats.
            m_findings->add(std::move(episode));
        } else {
            m_findings->addRepeat(std::move(episode));
        }
    }
}

void CardEpisodeTracker::handleLaneChange(const trace::LaneChange& before,
                                          const trace::LaneChange& after)
{
    const auto& event = m_cluster->trace()[after.event];
    for (std::size_t i = 0; i < m_rows.size(); ++i) {
        const auto& row = m_rows[i];
        const auto fits = [&](const trace::LaneChange& lane) {
            return lane.event && lane.life != trace::Life::Crashed && lane.role < row.roles.size()
                && row.roles[lane.role];
        };
        const bool goesOn = fits(before) && fits(after) && before.epoch == after.epoch;
        if (fits(before) && !goesOn) {
            endEpisode({i, after.node, {}}, after.event, event.at);
        }
        if (fits(after) && !goesOn) {
            OpenEpisode running{episodeOf(row, after.event, event.at, after.node, nullptr)};
            running.episode.open = true;
            running.isReported = fieldPathOf(*row.card, "is") != "wait";
            running.awaited = event.kind == trace::Kind::Deliver ? event.peer : NodeId{};
            if (!fieldPathOf(*row.card, "subject").empty()) {
                running.subject = subjectOf(row, nullptr, after.epoch);
                if (running.isReported) {
                    attributeCause(running, after.node, event.at);
                }
            }
            m_openEpisodes.insert_or_assign({i, after.node, {}}, std::move(running));
        }
    }
}

void CardEpisodeTracker::tick(Instant now, Duration timeout)
{
    m_timeout = timeout;
    for (auto& [key, running] : m_openEpisodes) {
        if (!running.isReported && now - running.episode.from > timeout) {
            running.isReported = true;
            attributeCause(running, std::get<1>(key), now);
        }
    }
}

/// Updates the keys that an open episode keeps locked. A node's role identifies only one lock
/// owner. A row with the same name and `each` finds the other owners in the same state. Every owner
/// passes through that state briefly, so another owner counts only after it has stayed there for
/// the minimum duration of an episode.
void CardEpisodeTracker::sampleLocks(const Key& key, OpenEpisode& running, EventId id, Instant at,
                                     const trace::MemberFields& fields) const
{
    const auto& about = m_cluster->about();
    const auto& card = *m_rows[std::get<0>(key)].card;
    const auto node = std::get<1>(key);
    std::set<std::uint64_t> owners{running.subject.number};
    const auto earlier = std::exchange(running.ownersSince, {});
    bool listsOwners = false;
    for (const auto& row : about.card.pictures.episodes) {
        if (row.name != card.name || fieldPathOf(row, "each").empty()) {
            continue;
        }
        listsOwners = true;
        const auto map = fields.field(node, fieldPathOf(row, "each"));
        const auto& pairs = render::elementsOf(map.exists() ? &map : nullptr);
        for (std::size_t i = 0; i + 1 < pairs.size(); i += 2) {
            if (ValueFormatter(about, &pairs[i + 1], node).holds(fieldPathOf(row, "state"))) {
                const auto owner = render::numberIn(&pairs[i]).value_or(0);
                const auto known = earlier.find(owner);
                const auto since = known != earlier.end() ? known->second : at;
                running.ownersSince.emplace(owner, since);
                if (at - since > m_timeout) {
                    owners.insert(owner);
                }
            }
        }
    }
    auto keys = keysLockedBy(owners, fields.field(node, fieldPathOf(card, "locks")), about);
    if (keys.size() > running.episode.keys.size()) {
        running.episode.keys = std::move(keys);
        running.episode.sample = listsOwners ? id : EventId{};
    }
}

void CardEpisodeTracker::sample(EventId id, Instant at, const trace::MemberFields& fields)
{
    for (auto& [key, running] : m_openEpisodes) {
        if (!fieldPathOf(*m_rows[std::get<0>(key)].card, "locks").empty()) {
            sampleLocks(key, running, id, at, fields);
        }
    }
    for (std::size_t i = 0; i < m_rows.size(); ++i) {
        if (!fieldPathOf(*m_rows[i].card, "state").empty()) {
            for (const auto& member : m_cluster->members()) {
                // Skip a node that is down: it may restore the same state from its disk, so its
                // episode stays open.
                if (!m_cluster->hasCondition(analysis::requests::FaultCondition::Kind::Down,
                                             member.id)) {
                    sampleRow(i, member.id, id, at, fields);
                }
            }
        }
    }
}

void CardEpisodeTracker::sampleRow(std::size_t number, NodeId node, EventId id, Instant at,
                                   const trace::MemberFields& fields)
{
    const auto& row = m_rows[number];
    const auto condition = fieldPathOf(*row.card, "state");
    std::map<NodeId, Episode> found;
    const auto checkValue = [&](const Value& value, NodeId subject) {
        if (value.exists() && ValueFormatter(m_cluster->about(), &value, node).holds(condition)) {
            found.emplace(subject, episodeOf(row, id, at, subject, &value));
        }
    };
    if (const auto each = fieldPathOf(*row.card, "each"); each.empty()) {
        auto terms = splitAt(condition, " and ");
        terms.insert(terms.end(), row.paths.begin(), row.paths.end());
        checkValue(partOfState(fields, node, terms), node);
    } else {
        const auto map = fields.field(node, each);
        const auto& pairs = render::elementsOf(map.exists() ? &map : nullptr);
        for (std::size_t i = 0; i + 1 < pairs.size(); i += 2) {
            if (pairs[i].exists() && pairs[i].kind() == describe::ShapeKind::Node) {
                checkValue(pairs[i + 1], pairs[i].asNode());
            }
        }
    }
    std::vector<Key> over;
    for (auto each = m_openEpisodes.lower_bound({number, node, {}}); each != m_openEpisodes.end()
         && std::get<0>(each->first) == number && std::get<1>(each->first) == node;
         ++each) {
        const auto same = found.find(NodeId(static_cast<std::uint32_t>(std::get<2>(each->first))));
        const auto& running = each->second.episode;
        if (same == found.end() || (running.isCondition && running.values != same->second.values)) {
            over.push_back(each->first);
        } else {
            found.erase(same);
        }
    }
    std::ranges::for_each(over, [&](const Key& key) { endEpisode(key, id, at); });
    for (auto& [subject, episode] : found) {
        episode.open = true;
        episode.sample = id;
        OpenEpisode running{std::move(episode), subject};
        if (!fieldPathOf(*row.card, "subject").empty()) {
            running.subject = subjectOf(row, nullptr, subject != node ? subject.value : 0);
        }
        attributeCause(running, node, at);
        dateByMark(running.episode, node, running.subject, m_cluster->trace());
        m_openEpisodes.try_emplace({number, node, subject.value}, std::move(running));
    }
}

void CardEpisodeTracker::appendOpenEpisodes(Instant now, std::vector<Episode>& episodes) const
{
    for (const auto& [key, running] : m_openEpisodes) {
        if (running.isReported || now - running.episode.from > m_timeout) {
            auto reported = running;
            if (!reported.isReported) {
                attributeCause(reported, std::get<1>(key), now);
            }
            episodes.emplace_back(std::move(reported.episode)).to = now;
        }
    }
}

} // namespace lightcone::explain::episodes

#include "engine/protocols/partitioning/router.h"

#include "engine/kv/backoff.h"
#include "engine/kv/batch.h"

#include <algorithm>
#include <utility>

namespace lightcone::protocols::partitioning {
namespace {

/// After this many attempts the router gives up, and the client times out.
constexpr std::uint32_t maxTries = 40;

/// A large scan can take longer than `retry`, and each attempt makes the storage nodes read all its
/// data again. So a scan gets fewer attempts than other operations, and the wait between attempts
/// doubles.
constexpr std::uint32_t maxScanTries = 8;
constexpr std::uint32_t maxDoublings = 4;

/// Under overload, other operations back off too, but less than scans, so that they soon reach an
/// owner that has recovered.
constexpr std::uint32_t maxOverloadDoublings = 2;

/// The estimated bytes that each attempt costs in addition to its key and values, for the response
/// and a fetch of the map.
constexpr std::uint64_t tryBytes = 64;

constexpr std::size_t usualShards = 8; ///< typical shards per node in a scan

} // namespace

void Router::start(const Moment& moment, Out& out)
{
    out.applies("startsRouter");
    requestMap(moment, out);
}

/// Returns true if this router has so many or such large requests that their retries could overload
/// a link.
bool Router::isOverloaded() const
{
    return !m_repeats.to.empty() || m_asks.size() * tryBytes > kv::Feed::little;
}

void Router::requestMap(const Moment& moment, Out& out)
{
    if (isOverloaded() && m_mapAskedAt <= moment.now
        && moment.now < m_mapAskedAt + parameters().retry) {
        out.applies("sharesFetch");
        return;
    }
    m_mapAskedAt = moment.now;
    out.send(mapService(), AskMap{m_version});
}

Ask& Router::addPendingRequest(const Moment& moment, RequestId id)
{
    auto& ask = m_asks[id];
    ask.number = ++m_asksBegun;
    ask.begun = moment.now;
    m_load = m_asks.size();
    if (moment.deadline.at) {
        m_deadlines[ask.number] = moment.deadline;
    }
    return ask;
}

void Router::remove(std::map<RequestId, Ask>::iterator ask)
{
    m_deadlines.erase(ask->second.number);
    m_repeats.forget(ask->second.number);
    m_asks.erase(ask);
    m_load = m_asks.size();
}

node::Deadline Router::deadlineOf(const Ask& ask) const
{
    const auto found = m_deadlines.find(ask.number);
    return found == m_deadlines.end() ? node::Deadline{} : found->second;
}

void Router::route(const Moment& moment, RequestId id, kv::Operation operation, Out& out)
{
    const auto& key = kv::keyOf(operation);
    if (!m_placement.pointOf(key)) {
        out.applies("refusesQuery");
        out.refuse(id,
                   fmt::format("no group of columns has '{}': groups are {}", columnOf(key),
                               parameters().groups));
        return;
    }
    if (m_asks.contains(id)) {
        // The client's retry is a duplicate: the response to the pending request answers it too.
        return;
    }
    auto& ask = addPendingRequest(moment, id);
    ask.operation = std::move(operation);
    dispatch(moment, id, ask, out);
}

void Router::startQuery(const Moment& moment, RequestId id, Query query, Spans spans, Out& out)
{
    if (spans.empty()) {
        out.applies("refusesQuery");
        out.refuse(
            id,
            fmt::format("no group has any of these columns: groups are {}", parameters().groups));
        return;
    }
    if (query.to && !query.to->empty() && *query.to <= query.from) {
        out.applies("refusesQuery");
        out.refuse(id, "a scan needs an end behind its beginning");
        return;
    }
    if (m_asks.contains(id)) {
        return;
    }
    auto& ask = addPendingRequest(moment, id);
    ask.query = std::move(query);
    ask.missing = std::move(spans);
    dispatch(moment, id, ask, out);
}

void Router::dispatch(const Moment& moment, RequestId id, Ask& ask, Out& out)
{
    ask.waits = false;
    armRetry(ask, out);
    if (ask.query) {
        sendGathers(moment, id, ask, out);
        return;
    }
    const auto point = *m_placement.pointOf(kv::keyOf(*ask.operation));
    const auto* place = find(m_shardMap, point);
    if (place == nullptr) {
        ask.waits = true;
        out.waits(id, "map", mapService());
        out.applies("waitsForMap");
        requestMap(moment, out);
        return;
    }
    const auto epoch = hasBug(Mistake::NoVersionCheck) ? 0 : place->epoch;
    out.applies(hasBug(Mistake::NoVersionCheck) ? "routesUnversioned" : "routes", place->owner,
                place->shard, epoch);
    send(moment, ask, place->owner, Do{id, self(), place->shard, epoch, *ask.operation}, out);
    out.waits(id, "owner", place->owner);
}

void Router::sendGathers(const Moment& moment, RequestId id, Ask& ask, Out& out)
{
    PerNode<Places> parts;
    auto unknown = ask.missing;
    for (const auto& span : ask.missing) {
        for (const auto& place : m_shardMap) {
            if (place.view().overlaps(span.view())) {
                const auto common = place.view().intersection(span.view());
                auto& part = parts[place.owner];
                if (part.empty()) {
                    part.reserve(usualShards);
                }
                part.push_back({Point(common.begin), Point(common.end), place.shard, place.epoch,
                                place.owner, place.movesTo, place.share});
                unknown = without(std::move(unknown), common);
            }
        }
    }
    if (!parts.empty()) {
        out.applies("scatters", parts.size());
    }
    for (auto& [node, spans] : parts) {
        send(moment, ask, node,
             Gather{id, std::move(spans), ask.query->from, ask.query->to, ask.query->columns}, out);
    }
    if (!unknown.empty()) {
        ask.waits = true;
        out.waits(id, "map", mapService());
        out.applies("waitsForMap");
        requestMap(moment, out);
    } else if (out.isMarking()) {
        std::vector<NodeId> owners;
        for (const auto& [node, spans] : parts) {
            owners.push_back(node);
        }
        out.waits(id, "parts", owners, owners.size());
    }
}

void Router::send(const Moment& moment, const Ask& ask, NodeId owner, Message&& message, Out& out)
{
    const auto bytes = tryBytes + (ask.operation ? kv::bytesOf(*ask.operation) : 0);
    m_repeats.send(ask.number, owner, moment.now, {m_asks.size(), bytes}, ask.tries > 0);
    out.sendWithin(deadlineOf(ask).timeLeft(moment.now), owner, std::move(message));
}

void Router::armRetry(const Ask& ask, Out& out) const
{
    const auto maximum = ask.query ? maxDoublings : isOverloaded() ? maxOverloadDoublings : 0;
    out.arm(Timer::Again, kv::backedOff(parameters().retry, std::min(ask.tries, maximum)),
            ask.number);
}

/// Returns true if the request may be resent now. Retries are limited so that an owner that is
/// merely slow does not get all its requests twice.
bool Router::admitRetry(const Moment& moment, const Ask& ask)
{
    const auto* place =
        ask.operation ? find(m_shardMap, *m_placement.pointOf(kv::keyOf(*ask.operation))) : nullptr;
    if (place != nullptr) {
        const auto sent = m_repeats.to.find(place->owner);
        if (sent == m_repeats.to.end() || !sent->second.open.contains(ask.number)) {
            // The key has a new owner, so the retry need not wait for the former owner's backlog.
            m_repeats.forget(ask.number);
        }
    }
    return m_repeats.admit(ask.number, moment.now, parameters().retry);
}

void Router::retryRequest(const Moment& moment, std::uint64_t number, Out& out)
{
    const auto found = std::ranges::find_if(
        m_asks, [&](const auto& each) { return each.second.number == number; });
    if (found == m_asks.end()) {
        return;
    }
    auto& [id, ask] = *found;
    if (deadlineOf(ask).hasPassed(moment.now)) {
        out.applies("dropsExpired", id.client, id.sequence);
        out.givesUp(id);
        remove(found);
        return;
    }
    if (++ask.tries >= (ask.query ? maxScanTries : maxTries)) {
        out.note("gives up: nobody has answered {} times", ask.tries);
        out.applies("givesUp", ask.tries, id.client, id.sequence);
        out.givesUp(id);
        remove(found);
        return;
    }
    if (!admitRetry(moment, ask)) {
        out.applies("defersRetry", id.client, id.sequence);
        armRetry(ask, out);
        return;
    }
    out.applies("triesAgain", ask.tries);
    requestMap(moment, out);
    dispatch(moment, id, ask, out);
}

void Router::onMessage(const Moment& moment, NodeId, const NewMap& map, Out& out)
{
    const bool newer = map.version > m_version;
    bool learned = false;
    for (const auto& place : map.places) {
        learned = mergeIntoMap(m_shardMap, place) || learned;
    }
    if (newer) {
        out.note("has the map of version {}", map.version);
        m_version = map.version;
    }
    if (!newer && !learned) { // Rule: takesMap
        out.applies("keepsMap");
        out.ignoresBecause("its own map is as new");
        return;
    }
    out.applies("takesMap");
    for (auto& [id, ask] : m_asks) {
        if (ask.waits) {
            dispatch(moment, id, ask, out);
        }
    }
}

void Router::onMessage(const Moment& moment, NodeId from, const Done& done, Out& out)
{
    m_repeats.hear(from, moment.now);
    const auto found = m_asks.find(done.request);
    if (found == m_asks.end() || !found->second.operation) {
        ignoreLate(from, done.result.value ? done.result.value->size() : 0, out);
        return;
    }
    m_repeats.answer(found->second.number, from);
    found->second.nodes = {from};
    recordFanOut(moment, from, found->second);
    out.disarm(Timer::Again, found->second.number);
    out.applies("answersClient", done.request.client);
    out.reply(done.request, done.result);
    remove(found);
}

void Router::onMessage(const Moment& moment, NodeId from, const Gathered& part, Out& out)
{
    m_repeats.hear(from, moment.now);
    const auto found = m_asks.find(part.request);
    if (found == m_asks.end() || !found->second.query) {
        ignoreLate(from, bytesOf(part.cells), out);
        return;
    }
    auto& ask = found->second;
    for (const auto& cell : part.cells) {
        // Accept cells only for spans that are still missing. Two attempts may return the same span
        // as read at different times, and mixing them could give a row columns from different
        // times.
        const auto point = m_placement.pointOf(cell.key);
        const bool isMissing = point && std::ranges::any_of(ask.missing, [&](const Span& span) {
                                   return span.contains(*point);
                               });
        if (isMissing) {
            ask.found.insert_or_assign(ask.found.end(), cell.key, cell.value.value_or(""));
        }
    }
    for (const auto& span : part.covered) {
        ask.missing = without(std::move(ask.missing), span.view());
    }
    m_repeats.answer(ask.number, from);
    ask.nodes.insert(from);
    const bool isTooLarge = part.covered.empty();
    if (!ask.missing.empty() && !isTooLarge) {
        out.applies("keepsPart");
        out.hears(part.request, from);
        return;
    }
    Found whole{{}, ask.nodes};
    whole.cells.reserve(ask.found.size());
    std::size_t bytes = 0;
    for (auto& [key, value] : ask.found) {
        bytes += scanBytesOf(key, value);
        whole.cells.push_back({key, std::move(value)});
    }
    recordFanOut(moment, from, ask);
    if (ask.nodes.size() > 1) {
        out.note("has asked {} nodes; {} was the last to answer, after {}", ask.nodes.size(),
                 nameOf(from), toText(moment.now - ask.begun));
    }
    out.disarm(Timer::Again, ask.number);
    if (isTooLarge || bytes > maxScanBytes) {
        out.infers(part.request, "");
        out.applies("refusesQuery");
        out.refuse(part.request,
                   fmt::format("the result exceeds {} MiB: expected fewer rows or columns",
                               maxScanBytes >> 20));
    } else {
        out.applies("answersClient", part.request.client);
        out.reply(part.request, std::move(whole));
    }
    remove(found);
}

void Router::onMessage(const Moment& moment, NodeId from, const Moved& moved, Out& out)
{
    m_repeats.hear(from, moment.now);
    bool learned = false;
    for (const auto& place : moved.places) {
        learned = mergeIntoMap(m_shardMap, place) || learned;
    }
    if (learned) {
        out.applies("followsHint");
    } else {
        out.applies("keepsMap");
    }
    const auto found = m_asks.find(moved.request);
    if (found == m_asks.end()) {
        return;
    }
    m_repeats.answer(found->second.number, from);
    if (learned) {
        dispatch(moment, found->first, found->second, out);
    } else {
        // The storage node knows no more than this router, so ask the map service.
        found->second.waits = true;
        out.learns(moved.request, "");
        out.backsOff(moved.request, "again");
        out.applies("waitsForMap");
        requestMap(moment, out);
    }
}

void Router::ignoreLate(NodeId from, std::size_t bytes, Out& out)
{
    out.ignoresBecause("the request is over already");
    out.applies("dropsLateAnswer");
    m_repeats.hearDuplicate(from, bytes);
}

void Router::recordFanOut(const Moment& moment, NodeId last, const Ask& ask)
{
    ++(ask.nodes.size() > 1 ? m_touching.several : m_touching.one);
    m_touching.nodes = ask.nodes.size();
    m_touching.last = last;
    m_touching.took = moment.now - ask.begun;
}

} // namespace lightcone::protocols::partitioning

#include "engine/protocols/partitioning/router.h"

#include <algorithm>
#include <utility>

namespace lightcone::protocols::partitioning {
namespace {

/// After this many attempts the router gives up, and the client times out.
constexpr std::uint32_t mostTries = 40;

/// A large scan can take longer than `retry`, and each attempt makes the stores read it again. So
/// a scan gets fewer attempts than other operations, and the wait between them doubles.
constexpr std::uint32_t mostScanTries = 8;
constexpr std::uint32_t mostDoublings = 4;

constexpr std::size_t usualShards = 8; ///< of one node in a scan

} // namespace

void Router::start(Out& out)
{
    out.applies("startsRouter");
    askMap(out);
}

void Router::askMap(Out& out)
{
    out.send(mapService(), AskMap{m_version});
}

Ask& Router::newAsk(const Moment& moment, RequestId id)
{
    auto& ask = m_asks[id];
    ask.number = ++m_asksBegun;
    ask.begun = moment.now;
    m_load = m_asks.size();
    return ask;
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
        return; // A retry waits for the same answer.
    }
    auto& ask = newAsk(moment, id);
    ask.operation = std::move(operation);
    dispatch(id, ask, out);
}

void Router::gather(const Moment& moment, RequestId id, Query query, Spans spans, Out& out)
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
    auto& ask = newAsk(moment, id);
    ask.query = std::move(query);
    ask.missing = std::move(spans);
    dispatch(id, ask, out);
}

void Router::dispatch(RequestId id, Ask& ask, Out& out)
{
    ask.waits = false;
    const auto doublings = ask.query ? std::min(ask.tries, mostDoublings) : 0;
    out.arm(Timer::Again, parameters().retry * (1U << doublings), ask.number);
    if (ask.query) {
        sendGathers(id, ask, out);
        return;
    }
    const auto point = *m_placement.pointOf(kv::keyOf(*ask.operation));
    const auto* place = find(m_places, point);
    if (place == nullptr) {
        ask.waits = true;
        out.waits(id, "map", mapService());
        out.applies("waitsForMap");
        askMap(out);
        return;
    }
    const auto epoch = makes(Mistake::NoVersionCheck) ? 0 : place->epoch;
    if (out.isMarking() && !makes(Mistake::NoVersionCheck)) {
        out.applies("routes", place->owner, place->shard, epoch);
    }
    out.send(place->owner, Do{id, self(), place->shard, epoch, *ask.operation});
    out.waits(id, "owner", place->owner);
}

void Router::sendGathers(RequestId id, Ask& ask, Out& out)
{
    PerNode<Places> parts;
    auto unknown = ask.missing;
    for (const auto& span : ask.missing) {
        for (const auto& place : m_places) {
            if (place.view().overlaps(span.view())) {
                const auto common = place.view().with(span.view());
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
        out.send(node,
                 Gather{id, std::move(spans), ask.query->from, ask.query->to, ask.query->columns});
    }
    if (!unknown.empty()) {
        ask.waits = true;
        out.waits(id, "map", mapService());
        out.applies("waitsForMap");
        askMap(out);
    } else if (out.isMarking()) {
        std::vector<NodeId> owners;
        for (const auto& [node, spans] : parts) {
            owners.push_back(node);
        }
        out.waits(id, "parts", owners, owners.size());
    }
}

void Router::tryAgain(std::uint64_t number, Out& out)
{
    const auto found = std::ranges::find_if(
        m_asks, [&](const auto& each) { return each.second.number == number; });
    if (found == m_asks.end()) {
        return;
    }
    auto& [id, ask] = *found;
    if (++ask.tries >= (ask.query ? mostScanTries : mostTries)) {
        out.note("gives up: nobody has answered {} times", ask.tries);
        out.applies("givesUp", ask.tries, id.client, id.sequence);
        out.givesUp(id);
        m_asks.erase(found);
        m_load = m_asks.size();
        return;
    }
    out.applies("triesAgain", ask.tries);
    askMap(out);
    dispatch(id, ask, out);
}

void Router::onMessage(const Moment&, NodeId, const NewMap& map, Out& out)
{
    const bool newer = map.version > m_version;
    bool learned = false;
    for (const auto& place : map.places) {
        learned = learn(m_places, place) || learned;
    }
    if (newer) {
        out.note("has the map of version {}", map.version);
        m_version = map.version;
    }
    if (!newer && !learned) {
        out.applies("keepsMap");
        out.ignoresBecause("its own map is as new");
        return;
    }
    out.applies("takesMap");
    for (auto& [id, ask] : m_asks) {
        if (ask.waits) {
            dispatch(id, ask, out);
        }
    }
}

void Router::onMessage(const Moment& moment, NodeId from, const Done& done, Out& out)
{
    const auto found = m_asks.find(done.request);
    if (found == m_asks.end() || !found->second.operation) {
        out.ignoresBecause("the request is over already");
        return;
    }
    found->second.nodes = {from};
    count(moment, from, found->second);
    out.disarm(Timer::Again, found->second.number);
    out.applies("answersClient");
    out.reply(done.request, done.result);
    m_asks.erase(found);
    m_load = m_asks.size();
}

void Router::onMessage(const Moment& moment, NodeId from, const Gathered& part, Out& out)
{
    const auto found = m_asks.find(part.request);
    if (found == m_asks.end() || !found->second.query) {
        out.ignoresBecause("the request is over already");
        return;
    }
    auto& ask = found->second;
    for (const auto& cell : part.cells) {
        // Another attempt may return the same span as read at a different time. All columns of a
        // row must be read at the same time.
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
    count(moment, from, ask);
    if (ask.nodes.size() > 1) {
        out.note("has asked {} nodes; {} was the last to answer, after {}", ask.nodes.size(),
                 nameOf(from), toText(moment.now - ask.begun));
    }
    out.disarm(Timer::Again, ask.number);
    if (isTooLarge || bytes > mostScanBytes) {
        out.infers(part.request, "");
        out.applies("refusesQuery");
        out.refuse(part.request,
                   fmt::format("the result exceeds {} MiB: expected fewer rows or columns",
                               mostScanBytes >> 20));
    } else {
        out.applies("answersClient");
        out.reply(part.request, std::move(whole));
    }
    m_asks.erase(found);
    m_load = m_asks.size();
}

void Router::onMessage(const Moment&, NodeId, const Moved& moved, Out& out)
{
    bool learned = false;
    for (const auto& place : moved.places) {
        learned = learn(m_places, place) || learned;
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
    if (learned) {
        dispatch(found->first, found->second, out);
    } else {
        // That node knows no more than this router. The map service may know more.
        found->second.waits = true;
        out.learns(moved.request, "");
        out.backsOff(moved.request, "again");
        out.applies("waitsForMap");
        askMap(out);
    }
}

void Router::count(const Moment& moment, NodeId last, const Ask& ask)
{
    ++(ask.nodes.size() > 1 ? m_touching.several : m_touching.one);
    m_touching.nodes = ask.nodes.size();
    m_touching.last = last;
    m_touching.took = moment.now - ask.begun;
}

} // namespace lightcone::protocols::partitioning

#include "engine/protocols/partitioning/storage_node.h"

#include "engine/protocols/partitioning/migration.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace lightcone::protocols::partitioning {
namespace {

constexpr std::size_t maxRecentPoints = 32; ///< remembered points for each shard
constexpr std::size_t fewestRecent = 8; ///< min recent points needed to split by load
constexpr std::size_t maxHeldRequests = 256; ///< max requests that wait for an incoming shard

/// A report's round number counts in this many low bits. The higher bits grow with each boot, so
/// that a restarted node never reuses a round number.
constexpr unsigned roundBits = 32;

} // namespace

void StorageNode::start(const Moment& moment, Out& out)
{
    initStore(out);
    m_reportedAt = moment.now;
    sendReport(moment, out);
    out.applies("startsStore");
}

void StorageNode::initStore(Out& out)
{
    if (!m_holdings.founded) {
        Places mine;
        for (auto& place : m_placement.initialShardMap()) {
            if (place.owner == self()) {
                mine.push_back(std::move(place));
            }
        }
        commit(FoundStore{std::move(mine)}, out);
        return;
    }
    if (parameters().lease != Duration(0)) {
        // Start a new range of round numbers. A late response to a report from before the crash
        // must not be taken for the response to a new report, because the lease that it granted may
        // have ended long ago.
        commit(BeginAttempt{m_holdings.attempts + 1}, out);
        m_round = m_holdings.attempts << roundBits;
        out.learns(subjects::lease(self()), "newLease");
    }
    if (!m_holdings.incoming.empty()) {
        // Fetch the map, because the incoming moves may have been cancelled while this node was
        // down.
        out.send(mapService(), AskMap{m_version});
    }
    std::vector<ShardId> frozen;
    for (const auto& [id, shard] : m_holdings.shards) {
        if (shard.standing == Standing::Frozen) {
            frozen.push_back(id);
        } else if (shard.standing == Standing::Retired) {
            out.arm(Timer::Discard, parameters().retention, id);
        }
    }
    for (const auto id : frozen) {
        // The new owner may or may not have received the frozen shard, so send the shard again.
        const auto& shard = m_holdings.shards.at(id);
        Migration(m_node).beginAttempt(id, shard.handed, shard.to, out);
    }
}

bool StorageNode::mayServe(const Moment& moment) const
{
    return parameters().lease == Duration(0) || moment.now < m_leaseUntil;
}

bool StorageNode::serves(const Moment& moment, ShardId id, Epoch epoch,
                         std::string_view point) const
{
    const auto found = m_holdings.shards.find(id);
    if (found == m_holdings.shards.end()) {
        return false;
    }
    const auto& shard = found->second;
    if (hasBug(Mistake::NoVersionCheck)) {
        return shard.hasData() && shard.view().contains(point);
    }
    // A former owner would serve stale reads, and accept writes that the new owner never gets.
    return shard.standing == Standing::Owned
        // The router's map may predate a move, a split or a merge (Chang et al. §5.1).
        && shard.epoch == epoch
        && shard.view().contains(point)
        // Without a lease, the map service may have reassigned the shard (§5.2).
        && mayServe(moment);
}

void StorageNode::onMessage(const Moment& moment, NodeId from, const Do& ask, Out& out)
{
    const auto point = m_placement.pointOf(kv::keyOf(ask.operation));
    if (m_role != Role::Storage || !point) {
        out.ignoresBecause("it stores no such keys");
        return;
    }
    if (serves(moment, ask.shard, ask.epoch, *point)) {
        serve(ask.shard, ask, out);
        return;
    }
    const auto found = m_holdings.shards.find(ask.shard);
    if (found != m_holdings.shards.end() && found->second.standing == Standing::Frozen
        && found->second.epoch == ask.epoch) {
        auto forwarded = ask;
        forwarded.epoch = found->second.handed;
        out.applies("forwards", ask.shard, found->second.to);
        out.send(found->second.to, std::move(forwarded));
        out.waits(ask.request, "forwarded", found->second.to);
        return;
    }
    const auto arriving = m_holdings.incoming.find(ask.shard);
    if (arriving != m_holdings.incoming.end() && arriving->second.number == ask.epoch
        && m_held.size() < maxHeldRequests) {
        out.waits(ask.request, "handover", arriving->second.from, subjects::copy(ask.epoch));
        out.applies("holdsRequest", ask.shard, arriving->second.from);
        m_held.push_back(ask);
        return;
    }
    sendMoved(moment, ask.router, ask.request, {{*point, *point + '\0'}}, out);
    if (from != ask.router && from != self() && arriving == m_holdings.incoming.end()
        && mayServe(moment)) {
        // The old owner has forwarded the request, but no piece of the shard has arrived.
        out.misses(ask.request, "handover", from, parameters().retry);
    }
}

void StorageNode::serve(ShardId id, const Do& ask, Out& out)
{
    const auto& key = kv::keyOf(ask.operation);
    countRequest(id, *m_placement.pointOf(key));
    const auto& shard = m_holdings.shards.at(id);
    if (kv::isRead(ask.operation)) {
        if (hasBug(Mistake::NoVersionCheck)) {
            out.applies("servesUnchecked", id, shard.standing == Standing::Owned);
        } else {
            out.applies("reads", id, shard.epoch);
        }
        out.send(ask.router, Done{ask.request, id, shard.epoch, shard.read(key)});
        return;
    }
    if (!shard.cachedResult(ask.request)) {
        if (shard.standing == Standing::Owned) {
            out.applies("writes", id);
        } else {
            out.applies("servesUnchecked", id, false);
        }
        commit(Execute{id, ask.request, ask.operation}, out);
        out.infers({"effect", node::Subject(ask.request).number}, "executed");
        Migration(m_node).recordDirtyKey(id, key);
    } else {
        out.applies("repeatsResult");
        if (out.isMarking() && shard.cachedResult(ask.request)->outcome == kv::Outcome::Stale) {
            out.infers({"effect", node::Subject(ask.request).number}, "overtaken");
        }
    }
    out.send(ask.router, Done{ask.request, id, shard.epoch, *shard.cachedResult(ask.request)});
}

void StorageNode::serveHeldRequests(const Moment& moment, ShardId id, Out& out)
{
    const auto held = std::exchange(m_held, {});
    for (const auto& ask : held) {
        if (ask.shard == id) {
            out.ends(ask.request);
            onMessage(moment, self(), ask, out);
        } else {
            m_held.push_back(ask);
        }
    }
}

/// Appends the requested cells of a span, and adds their size to `bytes`. Stops when `bytes`
/// exceeds maxScanBytes.
void StorageNode::collectCells(const Shard& shard, const Span& span, const Gather& requested,
                               Cells& cells, std::size_t& bytes) const
{
    const auto to = requested.to ? *requested.to : requested.from + '\0';
    const auto bound = keyBoundOf(to);
    for (auto each = shard.entries.from(requested.from);
         each != shard.entries.end() && bytes <= maxScanBytes; ++each) {
        const auto& [key, value] = *each;
        if (!to.empty() && key >= bound) {
            break;
        }
        const auto row = rowOf(key);
        const bool inside = row >= requested.from && (to.empty() || row < to);
        const bool column =
            requested.columns.empty() || requested.columns.contains(std::string(columnOf(key)));
        if (inside && column && span.contains(*m_placement.pointOf(key))) {
            cells.push_back({key, value});
            bytes += scanBytesOf(key, value);
        }
    }
}

void StorageNode::onMessage(const Moment& moment, NodeId from, const Gather& ask, Out& out)
{
    Gathered part{ask.request, {}, {}};
    part.covered.reserve(ask.spans.size());
    Spans elsewhere;
    std::size_t bytes = 0;
    for (const auto& place : ask.spans) {
        if (!serves(moment, place.shard, place.epoch, place.begin)) {
            elsewhere.push_back(place.span());
            continue;
        }
        const auto& shard = m_holdings.shards.at(place.shard);
        const auto common = shard.view().intersection(place.view());
        const auto& span = part.covered.emplace_back(Span{Point(common.begin), Point(common.end)});
        if (hasBug(Mistake::NoVersionCheck)) {
            out.applies("servesUnchecked", place.shard, shard.standing == Standing::Owned);
        } else {
            out.applies("reads", place.shard, shard.epoch);
        }
        collectCells(shard, span, ask, part.cells, bytes);
        countRequest(place.shard, span.begin);
    }
    if (bytes > maxScanBytes) {
        out.refusesBecause("the result is too large");
        out.applies("refusesQuery");
        out.send(from, Gathered{ask.request, {}, {}});
        return;
    }
    if (!part.covered.empty()) {
        out.send(from, std::move(part));
    }
    if (!elsewhere.empty()) {
        sendMoved(moment, from, ask.request, elsewhere, out);
    }
}

std::optional<Place> StorageNode::knownLocationOf(std::string_view point) const
{
    std::optional<Place> best;
    for (const auto& [id, shard] : m_holdings.shards) {
        if (!shard.view().contains(point)) {
            continue;
        }
        const bool owned = shard.standing == Standing::Owned;
        if (!owned && shard.to == self()) {
            continue; // This shard was merged into another shard, which is or was here.
        }
        const auto epoch = owned ? shard.epoch : shard.handed;
        if (!best || epoch > best->epoch) {
            best = Place{shard.begin, shard.end, id, epoch, owned ? self() : shard.to, {}, 0};
        }
    }
    return best;
}

void StorageNode::sendMoved(const Moment& moment, NodeId router, RequestId request,
                            const Spans& spans, Out& out)
{
    Moved moved{request, {}};
    for (const auto& span : spans) {
        if (auto place = knownLocationOf(span.begin)) {
            moved.places.push_back(std::move(*place));
        }
    }
    const auto owner = moved.places.empty() ? NodeId{} : moved.places.front().owner;
    if (!owner) {
        out.applies("refusesOtherVersion");
        out.refusesBecause("it does not have these keys");
    } else if (owner != self()) {
        out.applies("turnsAway", owner);
        out.refusesBecause("the keys have moved to {}", nameOf(owner));
    } else if (mayServe(moment)) {
        out.applies("refusesOtherVersion");
        out.refusesBecause("the router has another version of the map");
    } else { // Rule: refusesWithoutLease
        out.applies("refusesWithoutLease");
        out.refusesBecause("it has no lease");
    }
    if (out.isMarking()) {
        markRejection(moment, request, spans.front().begin, out);
    }
    out.send(router, std::move(moved));
}

/// Marks why a request is rejected: the shard has not arrived yet, the lease has ended, or the
/// router's map is outdated.
void StorageNode::markRejection(const Moment& moment, RequestId request, std::string_view point,
                                Out& out) const
{
    out.ends(request);
    for (const auto& [id, arriving] : m_holdings.incoming) {
        if (SpanView{arriving.begin, arriving.end}.contains(point)) {
            const auto move = subjects::change(arriving.number);
            out.misses(move, "handover", arriving.from, parameters().retry);
            out.infers(request, "", move);
            return;
        }
    }
    if (mayServe(moment)) {
        out.infers(request, "");
        return;
    }
    // Do not mark the lease as overdue before the second report after a start, because the response
    // to the first report may still be in flight.
    const auto lease = subjects::lease(self());
    const bool isFirstRound = m_round % (std::uint64_t{1} << roundBits) == 1;
    if (!isFirstRound) {
        out.misses(lease, "lease", mapService(), parameters().lease);
    }
    out.infers(request, "", lease);
}

void StorageNode::countRequest(ShardId id, const Point& point)
{
    auto& asked = m_asked[id];
    ++asked.requests;
    ++m_load;
    if (parameters().splitLoad == 0) {
        return;
    }
    if (asked.recent.size() == maxRecentPoints) {
        asked.recent.erase(asked.recent.begin());
    }
    asked.recent.push_back(point);
}

void StorageNode::sendReport(const Moment& moment, Out& out)
{
    Report news;
    news.round = ++m_round;
    news.over = moment.now - m_reportedAt;
    news.loads.reserve(m_holdings.shards.size());
    for (const auto& [id, shard] : m_holdings.shards) {
        if (shard.standing == Standing::Owned) {
            news.loads.push_back({id, shard.entries.size(), m_asked[id].requests});
        }
    }
    for (auto& [id, asked] : m_asked) {
        asked.requests = 0;
    }
    m_load = 0;
    m_reportedAt = moment.now;
    if (parameters().lease != Duration(0)) {
        std::erase_if(m_reports, [&](const auto& each) {
            // Forget a report once the lease that its response would grant has ended.
            return each.second + parameters().lease <= moment.now;
        });
        m_reports[m_round] = moment.now;
    }
    out.applies("reports", news.loads.size());
    out.send(mapService(), std::move(news));
    out.arm(Timer::Report, parameters().report);
}

void StorageNode::onMessage(const Moment& moment, NodeId, const Heard& heard, Out& out)
{
    m_version = std::max(m_version, heard.version);
    Migration(m_node).checkIdleMoves(out);
    const auto sent = m_reports.find(heard.round);
    if (sent == m_reports.end()) {
        out.applies("notesVersion");
        return;
    }
    if (!mayServe(moment)) {
        out.ends(subjects::lease(self()));
    }
    out.applies("renewsLease");
    // The lease starts at the time when the report was sent. If it started on receipt, a delayed
    // response would let this node serve after the map service has given its shards away.
    m_leaseUntil = std::max(m_leaseUntil, sent->second + parameters().lease);
    m_reports.erase(m_reports.begin(), std::next(sent));
}

Point StorageNode::splitPointOf(ShardId id) const
{
    const auto& shard = m_holdings.shards.at(id);
    std::vector<Point> points;
    if (const auto asked = m_asked.find(id);
        asked != m_asked.end() && asked->second.recent.size() >= fewestRecent) {
        points = asked->second.recent;
    } else {
        for (const auto& [key, value] : shard.entries) {
            points.push_back(*m_placement.pointOf(key));
        }
        points.erase(std::unique(points.begin(), points.end()), points.end());
    }
    std::erase_if(points, [&](const Point& point) { return !shard.view().contains(point); });
    std::sort(points.begin(), points.end());
    if (points.empty()) {
        return {};
    }
    const auto middle = points.begin() + static_cast<std::ptrdiff_t>(points.size() / 2);
    // Split at the median, or at the next higher point if the median is also the lowest point. A
    // single row cannot be split, no matter how many requests it gets.
    const auto at = *middle > points.front()
        ? middle
        : std::upper_bound(points.begin(), points.end(), points.front());
    return at != points.end() && *at > shard.begin ? *at : Point();
}

void StorageNode::onMessage(const Moment&, NodeId from, const SplitShard& order, Out& out)
{
    const auto found = m_holdings.shards.find(order.shard);
    if (found == m_holdings.shards.end()) {
        out.ignoresBecause("it does not have this shard");
        return;
    }
    const auto& shard = found->second;
    if (shard.asked == order.number) {
        const bool done = shard.epoch == order.number;
        out.applies("reportsChange");
        out.send(from, Reshaped{order.number, done, done ? shard.end : Point()});
        return;
    }
    if (shard.standing != Standing::Owned || order.number <= std::max(shard.epoch, shard.asked)) {
        out.ignoresBecause("the order is outdated");
        return;
    }
    auto at = order.at.empty() ? splitPointOf(order.shard) : order.at;
    if (at <= shard.begin || !shard.view().contains(at)) {
        at.clear();
    }
    CutShard cut{order.shard, order.number, order.into, at, {}};
    for (const auto& [key, value] : shard.entries) {
        if (!at.empty() && *m_placement.pointOf(key) >= at) {
            cut.right.push_back(key);
        }
    }
    m_asked.erase(order.shard);
    out.learns(subjects::change(order.number), "");
    commit(std::move(cut), out); // Rule: splits
    if (at.empty()) {
        out.applies("keepsShape", order.shard);
        out.refusesBecause("the shard has a single row");
        out.note("cannot split shard {}: it has a single row", order.shard);
    } else {
        out.applies("splits");
        out.note("splits shard {} at {}: shard {} begins there", order.shard, at, order.into);
    }
    out.send(from, Reshaped{order.number, !at.empty(), at});
}

void StorageNode::onMessage(const Moment&, NodeId from, const MergeShards& order, Out& out)
{
    const auto left = m_holdings.shards.find(order.left);
    const auto right = m_holdings.shards.find(order.right);
    if (left == m_holdings.shards.end() || right == m_holdings.shards.end()) {
        out.ignoresBecause("it does not have this shard");
        return;
    }
    if (left->second.asked == order.number) {
        out.applies("reportsChange");
        out.send(from, Reshaped{order.number, left->second.epoch == order.number, {}});
        return;
    }
    const auto& a = left->second;
    const auto& b = right->second;
    if (a.standing != Standing::Owned || order.number <= std::max(a.epoch, a.asked)) {
        out.ignoresBecause("the order is outdated");
        return;
    }
    const bool done =
        // A merge is one write on one disk, so this node must own both shards.
        b.standing == Standing::Owned
        // A shard is one range of keys, so the two must be adjacent.
        && a.end == b.begin;
    m_asked.erase(order.right);
    out.learns(subjects::change(order.number), "");
    commit(JoinShards{order.left, order.right, order.number, done, self()}, out);
    if (done) {
        out.applies("merges");
        out.note("merges shard {} into shard {}", order.right, order.left);
    } else {
        out.applies("keepsShape", order.left);
        out.refusesBecause("it does not own two such neighbours");
    }
    out.send(from, Reshaped{order.number, done, {}});
}

} // namespace lightcone::protocols::partitioning

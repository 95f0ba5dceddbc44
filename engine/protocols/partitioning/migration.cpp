#include "engine/protocols/partitioning/migration.h"

#include "engine/kv/batch.h"
#include "engine/kv/feed.h"
#include "engine/protocols/partitioning/storage_node.h"

#include <algorithm>
#include <utility>

namespace lightcone::protocols::partitioning {
namespace {

/// The max number of catch-up rounds. If writes arrive faster than they can be copied, the shard is
/// frozen and handed over after these rounds.
constexpr std::uint32_t maxCatchUpRounds = 4;

/// Estimates the size of the current piece.
std::size_t pieceBytes(const Outgoing& going, const Shard& shard)
{
    constexpr std::size_t sessionBytes = 8;
    return bytesOf(going.cells)
        + (going.phase == Phase::HandingOver ? sessionBytes * shard.sessions.size() : 0);
}

/// Removes from the front of `keys` as many keys as fit into one message, and returns them with
/// their values.
template <class Keys>
Cells takeCells(Keys& keys, const kv::Entries& entries, std::size_t maxKeys)
{
    Cells cells;
    kv::Batch batch(maxKeys);
    auto key = keys.begin();
    for (; key != keys.end(); ++key) {
        const auto* value = entries.find(*key);
        if (!batch.add(key->size() + (value == nullptr ? 0 : value->size()))) {
            break;
        }
        cells.push_back({*key, value == nullptr ? std::nullopt : std::optional(*value)});
    }
    keys.erase(keys.begin(), key);
    return cells;
}

} // namespace

void Migration::onMessage(const Moment&, NodeId from, const Migrate& order, Out& out)
{
    const auto found = m_holdings.shards.find(order.shard);
    if (found == m_holdings.shards.end()) {
        out.ignoresBecause("it does not have this shard");
        return;
    }
    const auto& shard = found->second;
    const bool gone = shard.standing == Standing::Retired || shard.standing == Standing::Gone;
    if (gone) {
        if (shard.handed == order.number) {
            out.applies("reportsChange");
            out.send(from, Handed{order.number, order.shard, shard.entries.size()});
        } else {
            out.ignoresBecause("the order is outdated");
        }
        return;
    }
    if (order.number == shard.asked) {
        out.refusesBecause("the move is cancelled");
        out.applies("reportsChange");
        out.send(from, Reshaped{order.number, false, {}});
        return;
    }
    const auto going = m_outgoing.find(order.shard);
    const bool known = going != m_outgoing.end() && going->second.number >= order.number;
    if (known || order.number <= std::max(shard.epoch, shard.asked)
        || shard.standing == Standing::Frozen) {
        out.ignoresBecause("it knows of this move already");
        return;
    }
    out.note("gives shard {} to {}: copies {} keys", order.shard, nameOf(order.to),
             shard.entries.size());
    out.learns(subjects::change(order.number), "");
    out.applies("beginsCopy", shard.entries.size());
    beginAttempt(order.shard, order.number, order.to, out);
}

void Migration::beginAttempt(ShardId id, Epoch number, NodeId to, Out& out)
{
    // Give each attempt a new number, so that the target discards the pieces of earlier attempts. A
    // crash loses the list of keys that were written after they were sent, so those pieces may be
    // outdated.
    commit(BeginAttempt{m_holdings.attempts + 1}, out);
    Outgoing going;
    going.number = number;
    going.to = to;
    going.attempt = m_holdings.attempts;
    for (const auto& [key, value] : m_holdings.shards.at(id).entries) {
        going.rest.push_back(key);
    }
    m_outgoing[id] = std::move(going);
    m_probes.erase(id);
    nextPiece(id, out);
}

void Migration::nextPiece(ShardId id, Out& out)
{
    auto& going = m_outgoing.at(id);
    const auto& entries = m_holdings.shards.at(id).entries;
    going.cells.clear();
    if (going.phase == Phase::Copying) {
        going.cells = takeCells(going.rest, entries, parameters().chunk);
        // Even an empty shard first sends one piece and waits for the target's response. A handover
        // cannot be cancelled, so it must not begin before the target has responded.
        if (going.cells.empty() && going.piece > 0) {
            going.phase = Phase::CatchingUp;
        }
    }
    const bool handsOver =
        // The bulk of the data moves while the shard is still served (Corbett et al. §2.2).
        going.phase == Phase::CatchingUp
        // Clients then wait only for the few keys that remain, unless writes outpace the copy.
        && (going.dirty.size() <= parameters().chunk || going.rounds >= maxCatchUpRounds);
    if (handsOver) { // Rule: freezes
        going.cells = takeCells(going.dirty, entries, going.dirty.size());
        if (!hasBug(Mistake::OldOwnerServes)
            && m_holdings.shards.at(id).standing == Standing::Owned) {
            out.applies("freezes", id, going.to);
            // The freeze must be on disk before the last piece is sent. Otherwise this node could
            // serve the shard again after a crash, at the same time as the new owner.
            commit(Freeze{id, going.number, going.to}, out);
        }
        // With large values, the remaining keys can need several pieces. The shard stays frozen
        // meanwhile, and only the last piece hands it over.
        if (going.dirty.empty()) {
            going.phase = Phase::HandingOver;
            out.note("hands shard {} over to {}", id, nameOf(going.to));
        }
    } else if (going.phase == Phase::CatchingUp) {
        ++going.rounds;
        going.cells = takeCells(going.dirty, entries, parameters().chunk);
    }
    sendPiece(id, out);
}

void Migration::sendPiece(ShardId id, Out& out)
{
    const auto found = m_outgoing.find(id);
    if (found == m_outgoing.end()) {
        return;
    }
    const auto& going = found->second;
    const auto& shard = m_holdings.shards.at(id);
    Copy piece{going.number, id,          shard.begin, shard.end, going.attempt,
               going.piece,  going.cells, false,       {}};
    if (going.phase == Phase::HandingOver) {
        piece.last = true;
        piece.sessions = shard.sessions;
    }
    out.send(going.to, std::move(piece));
    out.arm(Timer::Resend, parameters().retry, id);
}

/// Resends the unacknowledged piece, or sends a small probe if the piece is large. A large piece
/// may still be in flight, and a second copy would delay all later messages.
void Migration::resendPiece(ShardId id, Out& out)
{
    const auto going = m_outgoing.find(id);
    if (going != m_outgoing.end()
        && pieceBytes(going->second, m_holdings.shards.at(id)) > kv::Feed::little) {
        out.applies("probesTarget", id);
        out.send(going->second.to,
                 Copy{.number = going->second.number, .shard = id, .piece = ++m_probes[id].sent});
        out.arm(Timer::Resend, parameters().retry, id);
        return;
    }
    out.applies("repeatsPiece", id);
    sendPiece(id, out);
}

/// Resends the current piece if the response is to a probe that was sent after that piece. Links
/// keep messages in order, so the piece or its acknowledgement must have been lost.
void Migration::onProbeResponse(const Copied& answer, Out& out)
{
    auto& probes = m_probes[answer.shard];
    out.applies("hearsProbe");
    if (probes.beforePiece < answer.piece && answer.piece <= probes.sent) {
        probes.beforePiece = probes.sent;
        out.applies("repeatsPiece", answer.shard);
        sendPiece(answer.shard, out);
    }
}

void Migration::stopSending(ShardId id, Out& out)
{
    m_outgoing.erase(id);
    m_probes.erase(id);
    out.disarm(Timer::Resend, id);
}

/// Records that a key was written while its shard is being copied, so that the key is sent again.
void Migration::recordDirtyKey(ShardId id, const std::string& key)
{
    const auto going = m_outgoing.find(id);
    if (going == m_outgoing.end()) {
        return;
    }
    const auto& rest = going->second.rest;
    if (!std::binary_search(rest.begin(), rest.end(), key)) {
        going->second.dirty.insert(key);
    }
}

void Migration::onMessage(const Moment& moment, NodeId from, const Copy& piece, Out& out)
{
    const auto held = m_holdings.shards.find(piece.shard);
    // Only repeat Adopted if this move is already complete. Adopting a late piece would replace the
    // shard, and lose the writes since the first adoption.
    if (held != m_holdings.shards.end() && held->second.epoch >= piece.number) {
        out.applies("reportsChange");
        sendAdopted(from, piece.shard, piece.number, out);
        return;
    }
    if (piece.attempt == 0) {
        out.applies("answersProbe");
        out.send(from, Copied{piece.number, piece.shard, 0, piece.piece});
        return;
    }
    const auto arriving = m_holdings.incoming.find(piece.shard);
    const bool known = arriving != m_holdings.incoming.end();
    const auto age = known ? std::pair(arriving->second.number, arriving->second.attempt)
                           : std::pair(Epoch(0), std::uint64_t(0));
    const std::pair newer(piece.number, piece.attempt);
    if (newer < age) {
        out.ignoresBecause("a newer copy has begun");
        return;
    }
    const auto next = newer == age ? arriving->second.pieces : 0;
    if (piece.piece > next) {
        out.ignoresBecause("an earlier piece is missing");
        return;
    }
    const bool completesShard =
        // This node has saved all earlier pieces of the attempt, so no key is missing.
        piece.piece == next
        // The old owner sends the last piece only after it has stopped serving the shard.
        && piece.last;
    if (completesShard) {
        adoptShard(moment, from, piece, out);
        return;
    }
    if (piece.piece == next) {
        commit(KeepPiece{from, piece}, out);
    }
    m_idleReports = 0;
    out.applies("keepsPiece");
    out.send(from, Copied{piece.number, piece.shard, piece.attempt, piece.piece});
}

void Migration::adoptShard(const Moment& moment, NodeId from, const Copy& piece, Out& out)
{
    out.applies("adopts");
    commit(Adopt{piece}, out);
    out.disarm(Timer::Discard, piece.shard);
    out.note("owns shard {} with {} keys from now on", piece.shard,
             m_holdings.shards.at(piece.shard).entries.size());
    sendAdopted(from, piece.shard, piece.number, out);
    StorageNode(m_node).serveHeldRequests(moment, piece.shard, out);
}

void Migration::sendAdopted(NodeId from, ShardId id, Epoch number, Out& out)
{
    const Adopted news{number, id, m_holdings.shards.at(id).entries.size()};
    if (from != mapService()) {
        out.send(from, news);
    }
    out.send(mapService(), news);
}

void Migration::onMessage(const Moment&, NodeId from, const Copied& answer, Out& out)
{
    const auto found = m_outgoing.find(answer.shard);
    if (found == m_outgoing.end()) {
        out.ignoresBecause("the move is over already");
        return;
    }
    auto& going = found->second;
    const bool isOfMove = going.to == from && going.number == answer.number;
    const bool fits = isOfMove && going.attempt == answer.attempt && going.piece == answer.piece;
    if (isOfMove && answer.attempt == 0) {
        onProbeResponse(answer, out);
    } else if (fits && going.phase != Phase::HandingOver) {
        if (const auto probes = m_probes.find(answer.shard); probes != m_probes.end()) {
            probes->second.beforePiece = probes->second.sent;
        }
        out.applies("sendsNextPiece");
        ++going.piece;
        nextPiece(answer.shard, out);
    } else {
        out.ignoresBecause("it waits for this answer no longer");
    }
}

void Migration::onMessage(const Moment&, NodeId from, const Adopted& news, Out& out)
{
    const auto going = m_outgoing.find(news.shard);
    if (going != m_outgoing.end() && going->second.number == news.number) {
        out.send(mapService(), Handed{news.number, news.shard, news.keys});
        retireShard(news.shard, news.number, from, out);
    } else {
        out.ignoresBecause("the move is over already");
    }
}

void Migration::retireShard(ShardId id, Epoch number, NodeId to, Out& out)
{
    stopSending(id, out);
    m_asked.erase(id);
    out.applies("retires", id, to);
    commit(Retire{id, number, to}, out);
    out.arm(Timer::Discard, parameters().retention, id);
}

void Migration::discardShard(ShardId id, Out& out)
{
    const auto shard = m_holdings.shards.find(id);
    if (shard != m_holdings.shards.end() && shard->second.standing == Standing::Retired) {
        out.applies("discardsCopy", id);
        commit(Discard{id}, out);
    }
}

void Migration::onMessage(const Moment&, NodeId from, const Release& order, Out& out)
{
    const auto found = m_holdings.shards.find(order.shard);
    if (found == m_holdings.shards.end()) {
        out.ignoresBecause("it does not have this shard");
        return;
    }
    const auto& shard = found->second;
    const auto going = m_outgoing.find(order.shard);
    if (going != m_outgoing.end() && going->second.number == order.number) {
        retireShard(order.shard, order.number, going->second.to, out);
    }
    // Confirm the release once this move has handed the shard over. That includes a late Release
    // for a shard that has since come back or moved on.
    if (shard.handed >= order.number || shard.epoch > order.number) {
        out.applies("reportsChange");
        out.send(from, Released{order.number, order.shard});
    }
}

void Migration::onMessage(const Moment& moment, NodeId from, const Grant& grant, Out& out)
{
    const auto found = m_holdings.shards.find(grant.shard);
    if (found != m_holdings.shards.end() && found->second.epoch >= grant.number) {
        out.applies("reportsChange");
        sendAdopted(from, grant.shard, grant.number, out);
        return;
    }
    stopSending(grant.shard, out);
    out.disarm(Timer::Discard, grant.shard);
    out.learns(subjects::change(grant.number), "");
    commit(TakeOver{grant}, out); // Rule: takesOver
    out.applies("takesOver", m_holdings.shards.at(grant.shard).entries.size());
    out.note("takes shard {} over with {} keys: its owner is lost", grant.shard,
             m_holdings.shards.at(grant.shard).entries.size());
    sendAdopted(from, grant.shard, grant.number, out);
    StorageNode(m_node).serveHeldRequests(moment, grant.shard, out);
}

/// Cancels a move on the shard's owner, unless the handover has begun. Only the owner can decide
/// this, because only the owner knows how far the move has come. It reports the result in its
/// response to the Migrate that follows this order.
void Migration::cancelMove(const Released& order, Out& out)
{
    const auto found = m_holdings.shards.find(order.shard);
    if (found == m_holdings.shards.end()
        || order.number <= std::max(found->second.epoch, found->second.asked)) {
        out.ignoresBecause("the move is over already");
        return;
    }
    const auto going = m_outgoing.find(order.shard);
    const bool isGoing = going != m_outgoing.end();
    if (isGoing && going->second.number > order.number) {
        out.ignoresBecause("the order is outdated");
        return;
    }
    const bool canCancel =
        // A frozen or retired shard may already be served by its new owner.
        found->second.standing == Standing::Owned
        // Once the last piece is in flight, cancelling could give the shard two owners.
        && !(isGoing && going->second.phase == Phase::HandingOver);
    if (!canCancel) { // Rule: cancelsMove
        out.refusesBecause("the new owner may serve the shard already");
        return;
    }
    out.applies("cancelsMove");
    stopSending(order.shard, out);
    // A CutShard without a split point only records the move's number, so that a late Migrate does
    // not restart the move.
    commit(CutShard{order.shard, order.number, 0, {}, {}}, out);
    out.note("keeps shard {}: its move is cancelled", order.shard);
}

/// Counts an acknowledged report, and fetches the map if this node holds pieces and has received
/// none for `silentAfter` reports. The map service announces a cancelled move only once. That
/// message can be lost, or arrive before a delayed piece of the move.
void Migration::checkIdleMoves(Out& out)
{
    if (m_holdings.incoming.empty()) {
        m_idleReports = 0;
    } else if (++m_idleReports > parameters().silentAfter) {
        m_idleReports = 0;
        out.applies("checksIdleMove");
        out.send(mapService(), AskMap{m_node.version()});
    }
}

/// Discards the pieces that this node has received for cancelled moves. A move was cancelled if the
/// map's version is at least the move's number, but the map does not show the shard as moving here.
void Migration::discardCancelled(const NewMap& map, Out& out)
{
    std::vector<Copy> ended;
    for (const auto& [id, arriving] : m_holdings.incoming) {
        const auto place = std::ranges::find(map.places, id, &Place::shard);
        if (arriving.number <= map.version
            && (place == map.places.end() || place->movesTo != self())) {
            ended.push_back({.number = arriving.number, .shard = id});
        }
    }
    for (const auto& piece : ended) {
        out.applies("discardsPieces", piece.shard);
        commit(KeepPiece{mapService(), piece}, out);
        out.note("discards its part of shard {}: the move is cancelled", piece.shard);
    }
}

} // namespace lightcone::protocols::partitioning

#include "engine/protocols/replication/reader.h"

#include "engine/protocols/replication/committer.h"

#include <algorithm>
#include <utility>

namespace lightcone::protocols::replication {

void Session::hear(const Request& request, const Reply& reply)
{
    const auto* sight = std::get_if<Sight>(&reply);
    if (sight == nullptr) {
        return;
    }
    if (sight->sessionLost) {
        // Start a new session, because a failover has lost writes that the old session had seen.
        *this = {};
    }
    const bool isRead =
        std::holds_alternative<kv::Get>(request) || std::holds_alternative<GetAfter>(request);
    auto& token = isRead ? seen : written;
    token = std::max(token, sight->token);
}

Request Session::ask(const Request& request) const
{
    const auto* get = std::get_if<kv::Get>(&request);
    const bool knows = written != Token{} || seen != Token{};
    return get != nullptr && knows ? Request(GetAfter{get->key, written, seen}) : request;
}

void Reader::handleRead(const Moment& moment, RequestId id, const std::string& key,
                        const GetAfter* session, Out& out)
{
    const auto answers = isChain() ? back() : front();
    if (isMember(self()) && answers == self()) {
        if (isServing(moment)) {
            out.applies("answersRead", m_applied, m_epoch);
            replyToRead(moment, id, key, session, out);
        } else if (holdsLease(moment)) {
            out.refusesBecause("it is still taking over");
            markUnserved(moment, id, out);
            out.applies("waitsAfterTakeover");
            out.redirect(id, NodeId{});
        } else { // Rule: refusesWithoutLease
            out.refusesBecause("it has no lease");
            markUnserved(moment, id, out);
            out.applies("refusesWithoutLease");
            out.redirect(id, NodeId{});
        }
        return;
    }
    if (!isMember(self()) || parameters().reads == Reads::Single) {
        markRedirect(moment, id, out);
        out.applies("redirects", answers, m_epoch);
        out.redirect(id, answers);
    } else if (isChain()) {
        readAtChainNode(moment, id, key, out);
    } else {
        readAtBackup(moment, id, key, session, out);
    }
}

void Reader::replyToRead(const Moment& moment, RequestId id, const std::string& key,
                         const GetAfter* session, Out& out)
{
    auto result = m_store.get(key);
    m_answered = PendingRead{id, key};
    if (parameters().reads == Reads::Single || isChain()) {
        out.reply(id, std::move(result));
        return;
    }
    Sight sight;
    sight.outcome = result.outcome;
    sight.value = std::move(result.value);
    sight.token = {epochAt(m_applied), m_applied};
    sight.behind = front() == self() ? Duration{} : Duration(moment.now - m_freshAsOf);
    sight.sessionLost =
        session != nullptr && !(containsToken(session->written) && containsToken(session->seen));
    if (sight.sessionLost) {
        out.note("c{}'s session had seen writes that are lost", id.client.value - firstClient);
    }
    out.reply(id, std::move(sight));
}

/// Serves a read at a backup, or redirects it to the primary. The backup can bound the age of its
/// copy without synchronised clocks. The primary echoes the backup's newest timestamp together with
/// the current commit index. Once the backup has applied that index, its copy is up to date as of
/// the timestamp.
void Reader::readAtBackup(const Moment& moment, RequestId id, const std::string& key,
                          const GetAfter* session, Out& out)
{
    const auto bound = parameters().maxStaleness;
    if (bound > Duration{} && moment.now - m_freshAsOf > bound) {
        out.note("is too far behind to answer: {}", toText(Duration(moment.now - m_freshAsOf)));
        out.refusesBecause("its copy may be too old");
        out.misses(id, "tooOld", front(), bound);
        out.applies("boundsStaleness", front());
        out.redirect(id, front());
        return;
    }
    const auto guarantees = parameters().guarantees;
    const bool ownWrites =
        guarantees == Guarantees::ReadYourWrites || guarantees == Guarantees::Both;
    const bool monotonic =
        guarantees == Guarantees::MonotonicReads || guarantees == Guarantees::Both;
    const auto lacks = [&](const Token& token) {
        return token.index > m_applied || token.epoch > epochAt(token.index);
    };
    if (session != nullptr
        && ((ownWrites && lacks(session->written)) || (monotonic && lacks(session->seen)))) {
        out.refusesBecause("it lacks a write that the client knows");
        out.misses(id, "session", front(), parameters().heartbeat);
        out.applies("keepsSession", front());
        out.redirect(id, front());
        return;
    }
    constexpr std::size_t maxPastReads = 64;
    if (m_pastReads.size() >= maxPastReads) {
        m_pastReads.erase(m_pastReads.begin());
    }
    const bool asked = session != nullptr;
    m_pastReads.push_back({id.client, key, m_applied, moment.now,
                           asked && ownWrites ? session->written : Token{},
                           asked && monotonic ? session->seen : Token{}});
    out.applies("readsAtBackup", m_applied);
    replyToRead(moment, id, key, guarantees == Guarantees::None ? nullptr : session, out);
}

/// CRAQ §2.3: a chain node responds alone if the key's newest version is clean (committed).
/// Otherwise it asks the tail for the newest committed version. Every write passes through every
/// node before it is committed, so a clean key is up to date.
void Reader::readAtChainNode(const Moment& moment, RequestId id, const std::string& key, Out& out)
{
    if (!holdsLease(moment)) {
        out.refusesBecause("it has no lease");
        markUnserved(moment, id, out);
        out.applies("refusesWithoutLease");
        out.redirect(id, back());
    } else if (!isDirty(key)) {
        out.applies("readsClean");
        replyToRead(moment, id, key, nullptr, out);
    } else {
        m_reads[id.client] = {id, key};
        out.applies("asksTail", back());
        out.send(back(), AskTail{m_epoch, id});
        out.waits(id, "tail", back());
    }
}

bool Reader::isDirty(const std::string& key) const
{
    for (auto index = m_commit + 1; index <= lastIndex(); ++index) {
        if (keyOf(entryAt(index)->command) == key) {
            return true;
        }
    }
    return false;
}

void Reader::onMessage(const Moment& moment, NodeId from, const AskTail& ask, Out& out)
{
    if (ask.epoch == m_epoch && back() == self() && isServing(moment)) {
        out.applies("tellsCommitted", m_commit);
        out.send(from, TailSays{m_epoch, ask.request, m_commit});
        return;
    }
    out.ignoresBecause("it does not serve as the tail of view {}", ask.epoch);
    if (ask.epoch == m_epoch) {
        markUnserved(moment, ask.request, out);
        out.backsOff(ask.request, "unanswered");
    } else {
        out.continuesAs(ask.request, subject::view(std::max(ask.epoch, m_epoch)));
    }
}

void Reader::onMessage(const Moment& moment, NodeId, const TailSays& says, Out& out)
{
    const auto found = m_reads.find(says.request.client);
    if (says.epoch != m_epoch || found == m_reads.end() || found->second.request != says.request
        || says.commit > lastIndex()) {
        out.ignoresBecause("no read waits for this answer");
        return;
    }
    const auto read = found->second;
    m_reads.erase(found);
    Committer(m_node).commitUpTo(moment, says.commit, out);
    if (isMember(self()) && holdsLease(moment)) {
        out.applies("readsAsTailSays");
        replyToRead(moment, read.request, read.key, nullptr, out);
    } else {
        markUnserved(moment, read.request, out);
        out.applies("refusesWithoutLease");
        out.backsOff(read.request, "unanswered");
    }
}

/// Counts the earlier reads at this node that were stale: they missed `entry`, although the primary
/// had accepted that write before the read.
void Reader::countStaleReads(Index index, const Entry& entry, Out& out)
{
    const auto& key = keyOf(entry.command);
    for (auto read = m_pastReads.begin(); read != m_pastReads.end();) {
        const bool missed = read->key == key && read->applied < index && entry.at < read->at;
        if (!missed) {
            ++read;
            continue;
        }
        const auto by = Duration(read->at - entry.at);
        ++m_staleReads;
        m_worstStaleness = std::max(m_worstStaleness, by);
        out.note("c{}'s read of {} was stale: it missed a write accepted {} before",
                 read->client.value - firstClient, key, toText(by));
        read = m_pastReads.erase(read);
    }
}

} // namespace lightcone::protocols::replication

#include "engine/kv/batch.h"
#include "engine/protocols/paxos/paxos.h"

#include <algorithm>
#include <utility>

// How nodes learn which values were chosen (§2.3), and how they execute them in slot order (§3).
namespace lightcone::protocols::paxos {

void Paxos::onMessage(const Moment& moment, NodeId from, const Accepted& message, Out& out)
{
    if (const auto peer = m_peers.find(from); peer != m_peers.end() && message.ballot == m_ballot) {
        if (out.isMarking() && isChosen(message.last)) {
            out.applies("notesAlive");
        }
        peer->second.heardAt = moment.now;
    }
    const bool own = isProposing() && message.ballot == m_ballot;
    if (own || (isLearner() && !message.entries.empty())) {
        countAccepted(moment, from, message, out);
    } else if (isChosen(message.last)) {
        out.ignoresBecause("it knows the chosen value already");
    } else {
        out.ignoresBecause("it has given up ballot {}", message.ballot);
    }
    if (own) {
        confirmBatch(moment, from, message.last, out);
    }
}

void Paxos::countAccepted(const Moment& moment, NodeId acceptor, const Accepted& message, Out& out)
{
    bool news = false;
    const bool own = isProposing() && message.ballot == m_ballot;
    const auto end =
        own ? std::min(message.last + 1, m_nextSlot) : message.first + message.entries.size();
    for (auto slot = message.first; slot < end; ++slot) {
        if (!isChosen(slot) && slot >= m_logStart
            && countAcceptance(slot, acceptor, message, out)) {
            news = true;
        }
    }
    if (news) {
        observeChosenBallot(moment, message.ballot, out);
        applyChosen(moment, out);
    }
}

/// Counts one acceptance, and returns true if it makes the slot's value chosen. A value is chosen
/// when a phase 2 quorum has accepted it in the same ballot (§2.2). Acceptances of different
/// ballots do not add up, even for the same value. For example, if ballots 1 and 3 proposed x and
/// ballot 2 proposed y, a later proposer may still find y as the highest-numbered proposal.
bool Paxos::countAcceptance(Slot slot, NodeId acceptor, const Accepted& message, Out& out)
{
    auto& tally = m_tallies[slot];
    if (tally.ballot > message.ballot) {
        return false;
    }
    if (tally.ballot < message.ballot) {
        if (tally.ballot == m_ballot) {
            out.abandonsRound(rounds::acceptances(slot)); // Its acceptances no longer count.
        }
        tally = Tally{message.ballot, {}, {}};
    }
    tally.acceptors.insert(acceptor);
    const bool own = isProposing() && message.ballot == m_ballot;
    if (own && out.isMarking()) {
        markAcceptance(slot, acceptor, tally, out);
    }
    const auto* mine = entryAt(slot);
    const bool here = mine != nullptr && mine->ballot == message.ballot;
    if (!here && slot - message.first < message.entries.size()) {
        tally.value = message.entries[slot - message.first];
    }
    if (isSingleDecree() && m_role == Role::Proposing && message.ballot == m_ballot) {
        m_votes = tally.acceptors;
    }
    // §2.3: every higher ballot's phase 1 reaches one of these acceptors, and adopts the value.
    const bool hasQuorum = m_topology->quorums.isPhase2Quorum(tally.acceptors);
    const bool knowsValue = here || !tally.value.isGap(); // An Accepted need not carry the value.
    if (hasQuorum && knowsValue) {
        if (!here) {
            const auto value = tally.value;
            markReplacement(slot, value, out);
            logRef().putChosen(slot, value);
            out.write(Lesson{slot, {value}, m_chosenIndex}, node::Sync::Lazy);
        } else if (own) {
            countBacklogs(*mine, tally);
        }
        out.applies("seesChosen", slot, message.ballot);
        recordChosen(slot);
        return true;
    }
    if (out.isMarking() && acceptor != self()) {
        out.applies("countsAcceptance", slot, tally.acceptors.size(), acceptor);
    }
    return false;
}

void Paxos::recordChosen(Slot slot)
{
    if (isChosen(slot)) {
        return;
    }
    m_tallies.erase(slot);
    m_chosenAhead.insert(slot);
    while (m_chosenAhead.contains(m_chosenIndex + 1)) {
        m_chosenAhead.erase(++m_chosenIndex);
    }
}

/// Handles the leader's report that the slots up to `chosen` are chosen. If this node's entry for
/// such a slot has the leader's ballot, the entry is the chosen value, because a leader proposes
/// only one value per slot. The node requests the other values with Learn. During a catch-up, each
/// response triggers the next Learn, and only a heartbeat repeats a Learn that may have been lost.
void Paxos::learnUpTo(const Moment& moment, NodeId leader, Slot chosen, LearnRetry asks, Out& out)
{
    if (chosen <= m_chosenIndex) {
        return;
    }
    const auto before = m_chosenIndex;
    for (auto slot = m_chosenIndex + 1; slot <= chosen; ++slot) {
        const auto* entry = entryAt(slot);
        if (entry == nullptr || (entry->ballot != m_ballot && !isChosen(slot))) {
            break;
        }
        recordChosen(slot);
    }
    if (m_chosenIndex > before) {
        const bool comesWithAccept = asks == LearnRetry::Once;
        out.applies("learnsChosen", m_chosenIndex, comesWithAccept);
        applyChosen(moment, out);
    }
    if (m_chosenIndex < chosen) {
        if (asks == LearnRetry::Again || !isCatchingUp()) {
            out.applies("asksForChosen", m_chosenIndex + 1);
            out.send(leader, makeLearnRequest());
        }
        m_heardChosen = std::max(m_heardChosen, chosen);
    }
}

bool Paxos::isCatchingUp() const
{
    return m_chosenIndex < m_heardChosen && !isSingleDecree() && parameters().catchUpWindow != 0;
}

/// Executes newly chosen values, replies to the waiting clients, and proposes the commands that
/// waited for room in the window.
void Paxos::applyChosen(const Moment& moment, Out& out)
{
    m_tallies.erase(m_tallies.begin(), m_tallies.upper_bound(m_chosenIndex));
    if (out.isMarking() && !isSingleDecree() && m_lastApplied < m_chosenIndex) {
        out.applies("executes", m_chosenIndex);
    }
    while (m_lastApplied < m_chosenIndex) {
        executeSlot(++m_lastApplied, out);
    }
    m_nextSlot = std::max(m_nextSlot, m_chosenIndex + 1);
    if (m_receiving && m_receiving->last <= m_chosenIndex) {
        m_receiving.reset(); // This node has learned all slots that the partial snapshot covers.
    }
    if (isSingleDecree()) {
        if (m_chosenIndex > 0) {
            out.disarm(Timer::CatchUp);
            const bool proposed = m_role == Role::Proposing;
            if (isProposing()) {
                out.disarm(Timer::Retry);
                m_role = idleRole();
            }
            replyWithDecision(out);
            if (proposed && parameters().learning == Learning::Distinguished) {
                notifyLearners(out);
            }
        }
        return;
    }
    considerSnapshot(moment, out);
    if (m_role == Role::Leader) {
        m_pace.confirm(moment.now, m_chosenIndex + 1, parameters().electionTimeoutLow);
        proposePending(moment, out);
    }
}

void Paxos::executeSlot(Slot slot, Out& out)
{
    const auto* entry = entryAt(slot);
    check(entry != nullptr, "what was chosen is here until it has been executed");
    kv::Result result;
    const bool executed = std::visit(
        [&](const auto& command) {
            using Held = std::remove_cvref_t<decltype(command)>;
            if constexpr (std::is_constructible_v<kv::Operation, const Held&>) {
                result = m_store.apply(entry->request, kv::Operation(command));
                return true;
            } else {
                return false;
            }
        },
        entry->command);
    if (!executed || m_role != Role::Leader) {
        return;
    }
    const auto waits = std::find_if(m_wants.begin(), m_wants.end(), [&](const Want& want) {
        return want.request == entry->request;
    });
    if (waits != m_wants.end()) {
        out.reply(entry->request, std::move(result));
        m_wants.erase(waits);
    } else if (result.outcome < kv::Outcome::Stale) {
        out.infers({"effect", node::Subject(entry->request).number}, "executed");
    }
}

/// Replies to the waiting clients with the chosen value. If no value is known, replies "nothing was
/// chosen", but only to the inquiries that arrived before this ballot began. Phase 1 proves nothing
/// about later times: a client that asked later may already know of a value that a higher ballot
/// has chosen since.
void Paxos::replyWithDecision(Out& out)
{
    Decision decision;
    const auto* entry = entryAt(1);
    const bool chosen = m_chosenIndex > 0;
    if (const auto* decree =
            chosen && entry != nullptr ? std::get_if<Decree>(&entry->command) : nullptr) {
        decision.value = decree->value;
    }
    std::vector<Want> rest;
    for (std::size_t i = 0; i < m_wants.size(); ++i) {
        auto& want = m_wants[i];
        if (chosen || (std::holds_alternative<Gap>(want.command) && i < m_wantsAtBallot)) {
            if (chosen) {
                out.applies("answersDecree");
            }
            out.reply(want.request, decision);
        } else {
            rest.push_back(std::move(want));
        }
    }
    m_wants = std::move(rest);
    if (m_wants.empty()) {
        m_refusals = 0;
        out.ends(subjects::decree);
        out.disarm(Timer::BackOff);
    }
}

void Paxos::notifyLearners(Out& out)
{
    out.applies("tellsLearners");
    out.broadcast(otherLearners(), Chosen{1, {*entryAt(1)}, 1});
}

Learn Paxos::makeLearnRequest() const
{
    return m_receiving ? Learn{m_chosenIndex + 1, m_receiving->last, m_receiving->data.size()}
                       : Learn{m_chosenIndex + 1, 0, 0};
}

/// Returns how many chosen slots from `first` on fit into one message.
std::size_t Paxos::chosenBatch(Slot first) const
{
    return kv::batchLength(m_log, first - m_logStart,
                           std::min<Slot>(m_chosenIndex + 1 - first, parameters().maxBatch));
}

void Paxos::onMessage(const Moment& moment, NodeId from, const Learn& message, Out& out)
{
    if (message.from > m_chosenIndex || message.from == 0) {
        out.ignoresBecause("it knows no more than the asker");
        return;
    }
    auto* feed = feedFor(moment, from, message);
    if (feed != nullptr && !feed->admitQuestion(moment.now, feedLimits())) {
        out.applies("holdsAnswer");
        out.ignoresBecause("its answer is on the way");
    } else if (message.from < m_logStart) {
        sendSnapshotPiece(moment, from, message, out);
    } else {
        sendChosen(moment, from, message.from, out);
    }
}

void Paxos::sendChosen(const Moment& moment, NodeId to, Slot first, Out& out)
{
    auto count = chosenBatch(first);
    if (auto* feed = m_feeds.find(to)) {
        feed->turnTo(std::nullopt);
        const auto portion = feed->portion(m_log, first - m_logStart, count, feedLimits());
        count = portion.count;
        const bool isLast = first + count > m_chosenIndex;
        feed->send(moment.now, first + count, portion.bytes, isLast);
        if (isLast) {
            feed->needs.reset();
        }
    }
    out.applies("teaches", first + count - 1);
    out.send(to, Chosen{first, m_log.slice(first - m_logStart, count), m_chosenIndex});
}

void Paxos::onMessage(const Moment& moment, NodeId from, const Chosen& message, Out& out)
{
    if (!isLearner()) {
        out.ignoresBecause("it is no learner");
        return;
    }
    if (message.first > m_chosenIndex + 1) {
        out.ignoresBecause("it lacks slot {} before them", m_chosenIndex + 1);
        return;
    }
    const auto before = m_chosenIndex;
    learnChosen(moment, message.first, message.entries, message.first + message.entries.size() - 1,
                out);
    if (m_chosenIndex == before) {
        out.ignoresBecause("it knows the chosen value already");
        return;
    }
    applyChosen(moment, out);
    if (m_chosenIndex < message.chosen) {
        out.applies("asksForChosen", m_chosenIndex + 1);
        out.send(from, makeLearnRequest());
    }
}

/// Stores the chosen values that another node has reported, for the slots from `first` to `upTo`.
void Paxos::learnChosen(const Moment& moment, Slot first, const Slots& entries, Slot upTo, Out& out)
{
    Slots fresh;
    Ballot newest = 0;
    const auto begin = std::max(first, m_chosenIndex + 1);
    for (auto slot = begin; slot <= upTo && slot - first < entries.size(); ++slot) {
        const auto& entry = entries[slot - first];
        if (!isChosen(slot)) {
            markReplacement(slot, entry, out);
            logRef().putChosen(slot, entry);
        }
        fresh.push_back(entry);
        newest = std::max(newest, entry.ballot);
        recordChosen(slot);
    }
    if (!fresh.empty()) {
        out.applies("learnsChosen", m_chosenIndex);
        out.write(Lesson{begin, std::move(fresh), m_chosenIndex}, node::Sync::Lazy);
    }
    observeChosenBallot(moment, newest, out);
}

/// Asks all other nodes for the single decree. The proposer that announced the value may have
/// crashed, or its messages may have been lost.
void Paxos::broadcastLearn(Out& out)
{
    if (isSingleDecree() && isLearner() && m_chosenIndex == 0) {
        out.applies("asksAround");
        out.broadcast(others(), makeLearnRequest());
        armCatchUp(out);
    }
}

void Paxos::armCatchUp(Out& out)
{
    if (isLearner() && m_chosenIndex == 0) {
        out.arm(Timer::CatchUp, parameters().catchUp);
    }
}

} // namespace lightcone::protocols::paxos

#include "engine/real/systems/etcd/parts.h"
#include "engine/real/systems/etcd/state.h"
#include "engine/real/systems/etcd/wire_message.h"

#include <algorithm>
#include <deque>

namespace lightcone::real::systems::etcd {
namespace {

/// Rate limit for states in which only the log or the commit index has grown: a burst of
/// `growthsInARow` states, and then one per `growthTime`. The next poll records any skipped growth.
constexpr int growthsInARow = 100;
constexpr Duration growthTime = std::chrono::milliseconds(50);

constexpr std::string_view unseenChore = "unseen";

bool isUnseen(const Entry& entry)
{
    const auto* chore = std::get_if<Chore>(&entry.command);
    return chore != nullptr && chore->what == unseenChore;
}

/// The end of a member's log, as far as messages have shown it.
class ObservedLog
{
public:
    [[nodiscard]] Index first() const { return m_first; }
    [[nodiscard]] Index last() const { return m_first + m_entries.size() - 1; }
    [[nodiscard]] const Entry& at(Index index) const { return m_entries[index - m_first]; }

    [[nodiscard]] bool has(Index index, Term term) const
    {
        return index >= m_first && index <= last() && at(index).term == term;
    }

    /// Stores the entry as a follower would, truncating a conflicting suffix. Returns true if the
    /// log has changed.
    bool put(Index index, const Entry& entry)
    {
        if (index < m_first || (has(index, entry.term) && !isUnseen(at(index)))) {
            return false;
        }
        if (has(index, entry.term)) {
            m_entries[index - m_first] = entry;
            return true;
        }
        endAt(index - 1);
        m_entries.push_back(entry);
        if (m_entries.size() > maxKept) {
            m_entries.pop_front();
            ++m_first;
        }
        return true;
    }

    /// Extends the log to `index` with placeholders. They stand for entries that no message has
    /// shown, for example entries that a leader has not sent yet.
    void reach(Index index, Term term)
    {
        while (last() < index && index - last() < maxKept) {
            put(last() + 1, {term, Chore{std::string(unseenChore)}});
        }
    }

    /// Truncates the log after `index`. If `index` is outside the known range, discards all known
    /// entries, because this class cannot represent a gap.
    void endAt(Index index)
    {
        if (index > last() || index < m_first) {
            m_entries.clear();
            m_first = index + 1;
        } else {
            m_entries.resize(index + 1 - m_first);
        }
    }

private:
    static constexpr std::size_t maxKept = 1U << 15U;

    std::deque<Entry> m_entries;
    Index m_first = 1;
};

/// Returns true if the message has a log index so large that adding to it could overflow.
bool hasAbsurdIndex(const Message& message)
{
    const auto* append = std::get_if<AppendEntries>(&message);
    const auto* request = std::get_if<RequestVote>(&message);
    const auto* question = std::get_if<RequestPreVote>(&message);
    return (append != nullptr         ? append->prevLogIndex
                : request != nullptr  ? request->lastLogIndex
                : question != nullptr ? question->lastLogIndex
                                      : 0)
        > Index{1} << 62U;
}

/// Derives each member's state from the messages that it sends and from polls. A poll is trusted
/// unless a message is newer. A received message does not change the receiver's role or term; it
/// only updates bookkeeping, such as the votes received and a leader's match indices.
class WireObserver final : public MessageObserver
{
public:
    explicit WireObserver(const ClusterLayout& layout)
        : m_members(layout.sites.size())
    {
        // Each founding member writes the initial "add member" entries itself, so they appear in no
        // message.
        for (auto& member : m_members) {
            for (Index index = 1; index <= m_members.size(); ++index) {
                member.log.put(index, {1, Chore{"add member"}});
            }
            member.state.term = 1;
            member.state.commitIndex = m_members.size();
        }
    }

    NodeId onEvent(const trace::Event& event) override
    {
        const auto* wire = wireMessageIn(event.payload.get());
        if (!isMember(event.node) || (wire != nullptr && hasAbsurdIndex(wire->message()))) {
            return {};
        }
        auto& member = of(event.node);
        m_change = Change::None;
        m_now = event.at;
        if (event.kind == trace::Kind::Start || event.kind == trace::Kind::Restart) {
            become(member, Role::Follower, member.state.term, {});
            m_change = Change::Role;
        } else if (wire != nullptr && isMember(event.peer) && event.kind == trace::Kind::Send) {
            std::visit([&](const auto& it) { sent(event.node, event.peer, it); }, wire->message());
        } else if (wire != nullptr && event.kind == trace::Kind::Deliver) {
            received(member, event.peer, wire->message());
        }
        return m_change == Change::Role || (m_change == Change::Growth && mayRecordGrowth())
            ? event.node
            : NodeId();
    }

    void onPoll(NodeId id, const describe::Value& value, Instant asked) override
    {
        auto& member = of(id);
        auto& state = member.state;
        auto reported = describe::fromValue<State>(value).value();
        const bool isNewer =
            reported.term > state.term || (reported.term == state.term && asked > member.changedAt);
        if (!isNewer) {
            reported.role = state.role;
            reported.term = state.term;
            reported.votedFor = state.votedFor;
            reported.leader = state.leader;
        }
        if (reported.role == state.role && reported.term == state.term) {
            reported.votes = state.votes;
        } else if (reported.role == Role::Candidate || reported.role == Role::PreCandidate) {
            reported.votes = {id};
        }
        member.led = reported.role == Role::Leader ? reported.term : member.led;
        mergeProgress(reported, state);
        reported.commitIndex = std::max(reported.commitIndex, state.commitIndex);
        state = std::move(reported);
        if (isMember(state.leader) && state.leader != id
            && of(state.leader).state.term == state.term) {
            copyLog(member, of(state.leader), state.commitIndex);
        }
        // A single member sends no messages, so its entries and their terms are never seen.
        if (m_members.size() == 1) {
            member.log.reach(state.commitIndex, 0);
        }
        settle(member);
    }

    [[nodiscard]] describe::Value stateOf(NodeId id) const override
    {
        const auto& member = m_members[id.value - 1];
        auto state = member.state;
        const auto& log = member.log;
        const auto shown = std::min<Index>(log.last() + 1 - log.first(), maxShownEntries);
        state.logStart = log.last() + 1 - shown;
        for (Index i = 0; i < shown; ++i) {
            state.log.push_back(log.at(state.logStart + i));
        }
        state.quorum = static_cast<std::uint32_t>(m_members.size() / 2 + 1);
        return describe::toValue(state);
    }

private:
    enum class Change : std::uint8_t { None, Growth, Role };

    struct ObservedMember
    {
        State state{};
        ObservedLog log{};
        Index settled = 0; ///< no message can change the log up to this index
        Term led = 0; ///< the newest term in which the member was leader
        Instant changedAt{}; ///< when a message last changed its role, term or leader
        Term matchedIn = 0; ///< in this term, the log equals the leader's up to `matched`
        Index matched = 0;
        Index reportedCommit = 0; ///< the commit index in the last AppendEntries received
    };

    [[nodiscard]] bool isMember(NodeId id) const { return id && id.value <= m_members.size(); }
    ObservedMember& of(NodeId id) { return m_members[id.value - 1]; }

    bool mayRecordGrowth()
    {
        m_growthsFrom = std::max(m_growthsFrom, m_now - growthsInARow * growthTime);
        const bool may = m_growthsFrom + growthTime <= m_now;
        m_growthsFrom += may ? growthTime : Duration();
        return may;
    }

    void grew(bool did) { m_change = std::max(m_change, did ? Change::Growth : Change::None); }

    void raiseCommit(ObservedMember& member, Index commit)
    {
        grew(commit > member.state.commitIndex);
        member.state.commitIndex = std::max(member.state.commitIndex, commit);
    }

    void become(ObservedMember& member, Role role, Term term, NodeId leader)
    {
        auto& state = member.state;
        if (term < state.term
            || (term == state.term && role == state.role && leader == state.leader)) {
            return;
        }
        state.votedFor = term == state.term ? state.votedFor : NodeId();
        state.role = role;
        state.term = term;
        state.leader = leader;
        state.votes = {};
        state.nextIndex.clear();
        state.matchIndex.clear();
        member.changedAt = m_now;
        m_change = Change::Role;
    }

    /// Records that the member is the leader of `term`, and returns true if that is its current
    /// term. A leader that has stepped down never leads the same term again, so its late messages
    /// do not change its role.
    bool leads(NodeId id, Term term)
    {
        auto& member = of(id);
        if (term > member.led) {
            member.led = term;
            become(member, Role::Leader, term, id);
        }
        return term == member.state.term;
    }

    template <class Ask>
    void campaigns(NodeId id, Role role, Term term, const Ask& request)
    {
        auto& member = of(id);
        if (term < member.state.term || (role == Role::Candidate && member.led == term)) {
            return;
        }
        become(member, role, term, {});
        member.state.votes.insert(id);
        member.state.votedFor = role == Role::Candidate ? id : member.state.votedFor;
        learnLog(member, request.lastLogIndex, request.lastLogTerm);
        member.log.endAt(request.lastLogIndex);
    }

    void sent(NodeId id, NodeId, const RequestPreVote& request)
    {
        campaigns(id, Role::PreCandidate, request.term - 1, request);
    }
    void sent(NodeId id, NodeId, const RequestVote& request)
    {
        campaigns(id, Role::Candidate, request.term, request);
    }
    void sent(NodeId id, NodeId candidate, const Vote& vote)
    {
        auto& member = of(id);
        if (vote.term > member.state.term) {
            become(member, Role::Follower, vote.term, {});
        }
        if (vote.granted && vote.term == member.state.term) {
            member.state.votedFor = candidate;
            m_change = Change::Role;
        }
    }
    void sent(NodeId id, NodeId follower, const AppendEntries& append)
    {
        auto& member = of(id);
        if (!leads(id, append.term)) {
            return;
        }
        auto index = append.prevLogIndex;
        learnLog(member, index, append.prevLogTerm);
        for (const auto& entry : append.entries) {
            grew(member.log.put(++index, entry));
        }
        if (member.state.role == Role::Leader) {
            member.state.nextIndex[follower] = index + 1;
        }
        raiseCommit(member, append.leaderCommit);
    }
    void sent(NodeId id, NodeId, const Heartbeat& beat) { leads(id, beat.term); }
    void sent(NodeId id, NodeId leader, const HeartbeatReply& answer)
    {
        become(of(id), Role::Follower, answer.term, leader);
    }
    void sent(NodeId id, NodeId leader, const Appended& answer)
    {
        auto& member = of(id);
        if (of(leader).led != answer.term || answer.term < member.state.term) {
            return;
        }
        become(member, Role::Follower, answer.term, leader);
        if (answer.success && of(leader).state.term == answer.term) {
            copyLog(member, of(leader), answer.index);
            raiseCommit(member, std::min(answer.index, member.reportedCommit));
        }
    }
    template <class Other>
    void sent(NodeId, NodeId, const Other&)
    {
    }

    void received(ObservedMember& member, NodeId sender, const Message& message)
    {
        auto& state = member.state;
        const auto* vote = std::get_if<Vote>(&message);
        const auto* preVote = std::get_if<PreVote>(&message);
        const auto* answer = std::get_if<Appended>(&message);
        if ((vote != nullptr && vote->granted && state.role == Role::Candidate
             && vote->term == state.term)
            || (preVote != nullptr && preVote->granted && state.role == Role::PreCandidate
                && preVote->term == state.term + 1)) {
            state.votes.insert(sender);
            m_change = Change::Role;
        } else if (answer != nullptr && answer->success && state.role == Role::Leader
                   && answer->term == state.term) {
            grew(answer->index > state.matchIndex[sender]);
            state.matchIndex[sender] = std::max(state.matchIndex[sender], answer->index);
        } else if (const auto* append = std::get_if<AppendEntries>(&message)) {
            member.reportedCommit = append->leaderCommit;
        }
    }

    /// Records that the member's log has an entry with this index and term. Logs that share an
    /// entry are equal up to that entry, so the prefix is copied from a member known to have it.
    void learnLog(ObservedMember& member, Index index, Term term)
    {
        if (index < member.log.first() || member.log.has(index, term)) {
            return;
        }
        const auto same = std::ranges::find_if(
            m_members, [&](const ObservedMember& other) { return other.log.has(index, term); });
        if (same == m_members.end()) {
            member.log.endAt(std::min(member.log.last(), index - 1));
            member.log.reach(index, term);
        } else {
            copyEntries(member, same->log, member.settled, index);
        }
    }

    /// Copies the entries with indices in (after, end] to the member's log.
    void copyEntries(ObservedMember& member, const ObservedLog& from, Index after, Index end)
    {
        for (auto index = std::max(after, from.first() - 1); index < std::min(end, from.last());) {
            ++index;
            grew(member.log.put(index, from.at(index)));
        }
    }

    /// Records that the member's log equals the leader's log up to index `end`.
    void copyLog(ObservedMember& member, const ObservedMember& leader, Index end)
    {
        if (member.matchedIn != leader.state.term) {
            member.matchedIn = leader.state.term;
            member.matched = member.settled;
        }
        copyEntries(member, leader.log, member.matched, end);
        member.matched = std::max(member.matched, std::min(end, leader.log.last()));
    }

    static void mergeProgress(State& text, const State& known)
    {
        if (text.role != Role::Leader) {
            text.nextIndex.clear();
            text.matchIndex.clear();
            return;
        }
        for (const auto& [node, index] : known.matchIndex) {
            if (known.term == text.term && index > text.matchIndex[node]) {
                text.matchIndex[node] = index;
                text.nextIndex[node] = std::max(text.nextIndex[node], index + 1);
            }
        }
    }

    /// Advances `settled` over the entries that the member has applied, which are final. Stops at
    /// the first entry that no message has shown yet.
    static void settle(ObservedMember& member)
    {
        const auto& log = member.log;
        member.settled = std::max(member.settled, log.first() - 1);
        while (member.settled < std::min(member.state.lastApplied, log.last())
               && !isUnseen(log.at(member.settled + 1))) {
            ++member.settled;
        }
    }

    std::vector<ObservedMember> m_members;
    Change m_change = Change::None; ///< what the current event has changed
    Instant m_now{};
    Instant m_growthsFrom = Instant() - growthsInARow * growthTime;
};

} // namespace

std::unique_ptr<MessageObserver> makeObserver(const ClusterLayout& layout)
{
    return std::make_unique<WireObserver>(layout);
}

} // namespace lightcone::real::systems::etcd

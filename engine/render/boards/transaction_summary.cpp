#include "engine/render/boards/transaction_summary.h"

#include <algorithm>

namespace lightcone::render {

using trace::Kind;

namespace {

class TransactionReader
{
public:
    explicit TransactionReader(const BoardContext& context)
        : m_context(context)
        , m_past(pastEventsOf(context,
                              {"start", "begin", "ask", "yes", "no", "readOnly", "preCommit",
                               "preCommitted", "commit", "abort", "givesUp", "commitByHand",
                               "abortByHand", "other"},
                              {"yes", "readOnly", "preCommitted", "abort"}))
    {
    }

    std::vector<TransactionSummary> read(const std::vector<const trace::NodeState*>& nodes)
    {
        for (const auto* node : nodes) {
            if (coordinatesTransactions(m_context, *node)) {
                m_coordinators.insert(node->id);
            }
        }
        for (const auto& event : m_past.events) {
            replay(event);
        }
        for (const auto* node : nodes) {
            findOpen(*node);
        }
        std::vector<TransactionSummary> shown;
        auto numbers = concurrentAmong(m_context, m_lifetimes);
        if (m_context.options.request && !numbers.empty()) {
            const auto& holders = m_all[numbers.front()].waitsFor;
            numbers.insert(numbers.end(), holders.begin(), holders.end());
        }
        for (const auto number : numbers) {
            auto& facts = m_all[number];
            facts.number = number;
            facts.open = m_lifetimes[number].open;
            for (const auto* node : nodes) {
                if (m_coordinators.contains(node->id)) {
                    readCoordinator(facts, *node);
                } else {
                    readParticipant(facts, *node);
                }
            }
            shown.push_back(std::move(facts));
        }
        return shown;
    }

private:
    using VoteKind = VoteOrDecision::Kind;

    /// Records a vote or decision. A message that only repeats a logged vote or decision is
    /// ignored, so that the cell keeps showing the status of the disk write.
    static void take(VoteOrDecision& position, VoteKind is, const PastEvent& event)
    {
        if (!position.isManual && (position.kind != is || event.kind == Kind::Write)) {
            position = {is, event.id, event.writeStatus, event.forced};
        }
    }

    static void correct(VoteOrDecision& position, VoteKind is, bool byHand = false)
    {
        if (position.kind != is) {
            position = {is};
        }
        position.isManual = byHand;
    }

    static std::optional<Instant> instantIn(const CardValue& value)
    {
        const bool is = value && value.get()->kind() == describe::ShapeKind::Instant;
        return is ? std::optional(value.get()->asInstant()) : std::nullopt;
    }

    void replay(const PastEvent& event)
    {
        const CardValue value(m_context, &event.value);
        if (event.meaning == "start") {
            for (const auto& [key, content] : value["startValues"].pairs()) {
                m_values[{event.node, key.text()}] = content.text();
            }
            return;
        }
        const auto number = value["number"].number();
        if (number == 0) {
            return;
        }
        auto& facts = m_all[number];
        facts.isComplete =
            facts.isComplete || (event.meaning == "begin" && !m_lifetimes.contains(number));
        m_lifetimes[number].include(event.id);
        const bool isWork = event.meaning == "begin" || event.meaning == "givesUp";
        facts.messages += event.kind == Kind::Send && !isWork ? 1 : 0;
        facts.forcedWrites += event.forced ? 1 : 0;
        if (m_coordinators.contains(event.node)) {
            replayCoordinator(facts.parts[event.node], event);
        } else {
            replayParticipant(facts.parts[event.node], event, value);
        }
    }

    static void replayCoordinator(NodeTransactionState& part, const PastEvent& event)
    {
        const auto meaning = event.meaning;
        if (meaning == "ask" && event.kind == Kind::Write) {
            take(part.vote, VoteKind::Yes, event);
        } else if (meaning == "ask") {
            part.asked.insert(event.peer);
            part.vote.event = part.agreed.empty() ? event.id : part.vote.event;
        } else if ((meaning == "yes" || meaning == "readOnly") && event.kind == Kind::Deliver) {
            part.vote.event = part.agreed.insert(event.peer).second ? event.id : part.vote.event;
        } else if (meaning == "preCommit" || meaning == "preCommitted") {
            part.preCommitted = true;
            part.preCommit = event.id;
            if (event.kind == Kind::Deliver) {
                part.ready.insert(event.peer);
            }
        } else if ((meaning == "commit" || meaning == "abort") && event.kind != Kind::Deliver) {
            take(part.decision, meaning == "commit" ? VoteKind::Commit : VoteKind::Abort, event);
        } else if (meaning == "givesUp") {
            take(part.decision, VoteKind::Abort, event);
        }
    }

    void replayParticipant(NodeTransactionState& part, const PastEvent& event,
                           const CardValue& value)
    {
        const auto meaning = event.meaning;
        if (meaning == "yes") {
            take(part.vote, VoteKind::Yes, event);
            if (event.kind == Kind::Write) {
                part.writes.clear();
                for (const auto& [key, content] : value["writes"].pairs()) {
                    part.writes.push_back({key.text(), "?", content.text()});
                }
            }
        } else if (meaning == "readOnly") {
            take(part.vote, VoteKind::ReadOnly, event);
        } else if (meaning == "no") {
            take(part.vote, VoteKind::No, event);
            take(part.decision, VoteKind::Abort, event);
        } else if (meaning == "preCommit" || meaning == "preCommitted") {
            part.preCommit = part.preCommitted ? part.preCommit : event.id;
            part.preCommitted = true;
        } else if (meaning == "abort" || meaning == "givesUp" || meaning == "abortByHand") {
            if (event.kind == Kind::Write || part.decision.kind == VoteKind::Nothing) {
                take(part.decision, VoteKind::Abort, event);
            }
        } else if (meaning == "commit" || meaning == "commitByHand") {
            take(part.decision, VoteKind::Commit, event);
            if (part.decision.kind == VoteKind::Commit && event.writeStatus != WriteStatus::Lost) {
                install(part, event.node);
            }
        }
        part.decision.isManual = part.decision.isManual || meaning.ends_with("ByHand");
    }

    void install(NodeTransactionState& part, NodeId node)
    {
        if (std::exchange(part.installed, true)) {
            return;
        }
        for (auto& write : part.writes) {
            const auto [known, isNew] = m_values.try_emplace({node, write.key});
            write.before = isNew && !m_past.isCompleteFor(node) ? "?" : known->second;
            known->second = write.after;
        }
    }

    void findOpen(const trace::NodeState& node)
    {
        const CardValue state(m_context, &node.state);
        for (const auto* meaning : {"coordinated", "branches"}) {
            for (const auto& each : state[meaning].pairs()) {
                // A crashed node's in-memory state does not keep a transaction open.
                auto& life = m_lifetimes[each.first.number()];
                life.open = life.open || node.life != trace::Life::Crashed;
            }
        }
        if (const auto newest = state["newest"].number(); newest != 0 && m_past.events.empty()) {
            m_lifetimes[newest];
        }
        const auto locks = state["locks"].elements();
        for (const auto& lock : locks) {
            if (!lock.satisfies("waits")) {
                continue;
            }
            const auto waiter = lock["number"].number();
            const auto key = lock["key"].text();
            for (const auto& other : locks) {
                const auto holder = other["number"].number();
                if (holder != waiter && !other.satisfies("waits") && other["key"].text() == key) {
                    m_all[waiter].waitsFor.insert(holder);
                    m_lifetimes[waiter].urgent = m_lifetimes[holder].urgent = true;
                }
            }
        }
    }

    void readCoordinator(TransactionSummary& facts, const trace::NodeState& node) const
    {
        const auto own = CardValue(m_context, &node.state)["coordinated"].at(facts.number);
        if (!own) {
            return;
        }
        auto& part = facts.parts[node.id];
        part.open = true;
        part.preCommitted = part.preCommitted || own.satisfies("isPreCommitted");
        const bool decided = own.satisfies("isCommitted") || own.satisfies("isAborted");
        if (decided) {
            correct(part.decision,
                    own.satisfies("isCommitted") ? VoteKind::Commit : VoteKind::Abort);
        }
        for (const auto& [key, other] : own["parts"].pairs()) {
            if (!key || key.get()->kind() != describe::ShapeKind::Node) {
                continue;
            }
            const auto peer = key.get()->asNode();
            if (own.satisfies("hasAsked")) {
                part.asked.insert(peer);
            }
            if (other.satisfies("hasAgreed")) {
                part.agreed.insert(peer);
            }
            if (decided && !other.satisfies("hasConfirmed")) {
                part.unconfirmed.push_back(peer);
            }
        }
    }

    void readParticipant(TransactionSummary& facts, const trace::NodeState& node) const
    {
        const CardValue state(m_context, &node.state);
        auto& part = facts.parts[node.id];
        for (const auto& lock : state["locks"].elements()) {
            if (lock["number"].number() == facts.number) {
                part.locks.push_back({lock["key"].text(), lock.satisfies("shared"),
                                      lock.satisfies("waits"), instantIn(lock["since"])});
            }
        }
        const auto branch = state["branches"].at(facts.number);
        const auto byHand = branch ? branch["byHand"] : state["overruled"].at(facts.number);
        const auto outcome = byHand ? byHand : state["outcomes"].at(facts.number);
        if (outcome) {
            const auto& held = outcome.get()->held();
            const bool commits = held.exists() && held.name() == m_context.path("committed");
            correct(part.decision, commits ? VoteKind::Commit : VoteKind::Abort,
                    static_cast<bool>(byHand));
        }
        if (!branch) {
            return;
        }
        part.open = true;
        part.preCommitted = part.preCommitted || branch.satisfies("isPreCommitted");
        if (branch.satisfies("hasVotedYes")) {
            correct(part.vote, VoteKind::Yes);
        }
        if (byHand) {
            return;
        }
        const bool doubts =
            part.vote.kind == VoteKind::Yes && part.vote.writeStatus != WriteStatus::Lost;
        part.decision = {doubts ? VoteKind::InDoubt : VoteKind::Nothing, part.vote.event};
        part.doubtsSince = doubts ? instantIn(branch["since"]) : std::nullopt;
        part.installed = false;
        part.writes.clear();
        const auto* store = m_context.field(node, "store", describe::Facet::Store);
        for (const auto& [key, content] : branch["writes"].pairs()) {
            const auto* before =
                store != nullptr && store->exists() ? store->find(key.text()) : nullptr;
            part.writes.push_back(
                {key.text(), CardValue(m_context, before).text(), content.text()});
        }
    }

    const BoardContext& m_context;
    PastEvents m_past;
    std::set<NodeId> m_coordinators{};
    std::map<std::uint64_t, TransactionSummary> m_all{};
    std::map<std::uint64_t, ActivitySpan> m_lifetimes{};
    /// The value of each node's keys after replaying the past events.
    std::map<std::pair<NodeId, std::string>, std::string> m_values{};
};

} // namespace

bool coordinatesTransactions(const BoardContext& context, const trace::NodeState& node)
{
    const auto condition = context.path("coordinators");
    return !condition.empty() && ValueFormatter(context.about, node).holds(condition);
}

std::vector<TransactionSummary> transactionsOf(const BoardContext& context,
                                               const std::vector<const trace::NodeState*>& nodes)
{
    return TransactionReader(context).read(nodes);
}

} // namespace lightcone::render

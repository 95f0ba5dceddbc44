#pragma once

#include "engine/node/gap_tolerant.h"
#include "engine/node/step.h"
#include "engine/protocols/two_phase_commit/two_phase_commit.h"

#include <string>
#include <utility>
#include <vector>

/// Helpers that the invariants share, to read a step and to remember earlier steps.
namespace lightcone::protocols::two_phase_commit {

using node::Verdict;

class Step : public node::Step<TwoPhaseCommit>
{
public:
    using node::Step<TwoPhaseCommit>::Step;

    [[nodiscard]] std::string nameOf(NodeId node) const
    {
        return machine().placement().nameOf(node);
    }
    [[nodiscard]] std::string name() const { return nameOf(node()); }

    /// Calls see(message), see(record) or see(reply) for everything that the step sent, wrote or
    /// replied, in order.
    template <class See>
    void forEachOutput(See see) const
    {
        for (const auto& effect : effects()) {
            if (const auto* send = std::get_if<node::Send>(&effect)) {
                see(node::payloadAs<Message>(*send->message));
            } else if (const auto* write = std::get_if<node::Write>(&effect)) {
                see(node::payloadAs<Record>(*write->record));
            } else if (const auto* reply = std::get_if<node::Reply>(&effect)) {
                const auto* body = node::payloadIf<Reply>(reply->body.get());
                if (body != nullptr) {
                    see(*body);
                }
            }
        }
    }

    /// Calls function(transaction, outcome, isOperators) for each decision that the step wrote.
    template <class Function>
    void forEachDecision(Function function) const
    {
        forEachWritten<CommitRecord>([&](const CommitRecord& record) {
            function(record.transaction, Outcome::Committed, false);
        });
        forEachWritten<AbortRecord>([&](const AbortRecord& record) {
            function(record.transaction, Outcome::Aborted, false);
        });
        forEachWritten<HeuristicRecord>([&](const HeuristicRecord& record) {
            function(record.transaction, record.outcome, true);
        });
        forEachWritten<DecisionRecord>([&](const DecisionRecord& record) {
            function(record.transaction, record.outcome, false);
        });
    }
};

/// Stores one item for each of the newest transactions. Older items are removed, so that an
/// invariant costs no more late in a run. Transaction numbers do not show the age, because each
/// coordinator counts on its own.
template <class T>
class RecentTransactions
{
public:
    T& operator[](TransactionId id)
    {
        const auto [place, isNew] = m_each.try_emplace(id);
        if (isNew && !m_order.empty()) {
            m_order.push_back(id);
        } else if (isNew && m_each.size() == maxSize / 2) {
            for (const auto& each : m_each) {
                m_order.push_back(each.first);
            }
        }
        return place->second;
    }
    [[nodiscard]] T* find(TransactionId id)
    {
        const auto found = m_each.find(id);
        return found != m_each.end() ? &found->second : nullptr;
    }
    [[nodiscard]] auto begin() { return m_each.begin(); }
    [[nodiscard]] auto end() { return m_each.end(); }

    /// Removes the oldest items; call this in each step. A transaction stays while its coordinator
    /// works on it, because an invariant would reach a wrong verdict from the later steps alone.
    void forgetOld(const Step& step)
    {
        constexpr int maxAtOnce = 4;
        for (int i = 0; i < maxAtOnce && m_each.size() > maxSize; ++i) {
            const auto id = m_order.front();
            m_order.erase(m_order.begin());
            const auto* coordinator = step.machineOf(step.machine().placement().coordinatorOf(id));
            if (coordinator != nullptr && coordinator->transactions().contains(id)) {
                m_order.push_back(id);
            } else {
                m_each.erase(id);
            }
        }
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_each, m_order); }

private:
    static constexpr std::size_t maxSize = 512;

    PerTransaction<T> m_each;
    std::vector<TransactionId> m_order; ///< oldest first; empty while there are few items
};

// These functions add the invariants of atomic commitment, durability, isolation and replies.
void addCommitmentInvariants(std::vector<std::unique_ptr<node::Invariant>>& list);
void addDurabilityInvariants(std::vector<std::unique_ptr<node::Invariant>>& list);
void addIsolationInvariants(std::vector<std::unique_ptr<node::Invariant>>& list);
void addAnswerInvariants(std::vector<std::unique_ptr<node::Invariant>>& list);

template <class Checker>
void addInvariant(std::vector<std::unique_ptr<node::Invariant>>& list, std::string name,
                  std::string text, std::string source)
{
    list.push_back(
        node::makeInvariant<Checker>({std::move(name), std::move(text), std::move(source)}));
}

} // namespace lightcone::protocols::two_phase_commit

#include "engine/protocols/saga/ledger.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::protocols::saga {

void Ledger::ServiceHistory::add(ObservedTransaction fact)
{
    factsHash = node::fingerprintOf(factsHash, fact);
    facts.push_back(std::move(fact));
}

template <class Predicate>
void Ledger::ServiceHistory::removeIf(Predicate predicate)
{
    if (std::erase_if(facts, predicate) == 0) {
        return;
    }
    factsHash = 0;
    for (auto& fact : std::exchange(facts, {})) {
        add(std::move(fact));
    }
}

std::vector<std::pair<ObservedTransaction, const Commit*>> Ledger::observe(const Step& step)
{
    auto& book = m_books[step.node()];
    std::vector<std::pair<ObservedTransaction, const Commit*>> news;
    if (!book.durable) {
        std::uint64_t now = 0;
        step.forEachWritten<Commit>([&](const Commit&) { ++now; });
        book.count = step.machine().transactions() - now;
        book.removeIf([&](const ObservedTransaction& fact) { return fact.index >= book.count; });
    }
    book.durable = step.disk().transactions;
    if (step.restarted()) {
        const auto* disk = step.diskOf(step.node());
        book.count = disk != nullptr ? disk->transactions : 0;
        book.removeIf([&](const ObservedTransaction& fact) { return fact.index >= book.count; });
    }
    step.forEachWritten<Commit>([&](const Commit& commit) {
        ObservedTransaction fact{book.count++, commit.entry.saga, commit.entry.type,
                                 commit.entry.step, commit.effect};
        news.emplace_back(fact, &commit);
        if (commit.effect != Effect::None) {
            book.add(std::move(fact));
        }
    });
    if (book.facts.size() > book.trimAt) {
        trim(step.machine(), book);
    }
    return news;
}

void Ledger::afterGap()
{
    for (auto& [node, book] : m_books) {
        if (const auto durable = std::exchange(book.durable, std::nullopt)) {
            book.removeIf([&](const ObservedTransaction& fact) { return fact.index >= *durable; });
        }
    }
}

/// Removes the transactions of sagas that have ended on all nodes. No invariant needs them any
/// more.
void Ledger::trim(const Saga& machine, ServiceHistory& book)
{
    book.removeIf([&](const ObservedTransaction& fact) {
        return fact.saga < machine.finishedBelow(fact.saga);
    });
    book.trimAt = 2 * book.facts.size() + 64;
}

Ledger::StepCounts Ledger::countsOf(const Step& step, SagaId saga, const SagaPlan& plan,
                                    std::size_t index) const
{
    StepCounts counts;
    const auto node = step.plan().nodeOf(plan.steps[index]);
    const auto book = m_books.find(node);
    if (book == m_books.end()) {
        return counts;
    }
    const auto* disk = step.diskOf(node);
    for (const auto& fact : book->second.facts) {
        if (fact.saga != saga || fact.step != index || fact.type != plan.name) {
            continue;
        }
        const bool durable = disk != nullptr && fact.index < disk->transactions;
        // An action of the observed node itself counts as durable, because the node's earlier
        // writes reach its disk before the current write.
        counts.durableActions +=
            fact.effect == Effect::Action && (durable || node == step.node()) ? 1 : 0;
        counts.actions += fact.effect == Effect::Action ? 1 : 0;
        counts.undos += fact.effect == Effect::Undo || fact.effect == Effect::ByHand ? 1 : 0;
    }
    return counts;
}

std::map<SagaId, std::string> Ledger::begunSagas() const
{
    std::map<SagaId, std::string> sagas;
    for (const auto& [node, book] : m_books) {
        for (const auto& fact : book.facts) {
            if (fact.effect == Effect::Action) {
                sagas.emplace(fact.saga, fact.type);
            }
        }
    }
    return sagas;
}

std::string stepLabel(const Plan& plan, SagaId saga, const SagaPlan& type, std::size_t step)
{
    return fmt::format("{} of saga {} on {}", type.steps[step].name, saga,
                       plan.nameOf(plan.nodeOf(type.steps[step])));
}

std::vector<std::unique_ptr<node::Invariant>> Saga::invariants(const node::SetupPtr&)
{
    std::vector<std::unique_ptr<node::Invariant>> list;
    addStepInvariants(list);
    addSagaInvariants(list);
    addNumberInvariants(list);
    return list;
}

} // namespace lightcone::protocols::saga

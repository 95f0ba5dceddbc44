#pragma once

#include "engine/node/each_step_once.h"
#include "engine/node/step.h"
#include "engine/protocols/saga/saga.h"

#include <boost/container/flat_map.hpp>

#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

/// Helpers that the invariants share, to read a step and to remember earlier steps.
namespace lightcone::protocols::saga {

using Finding = node::Verdict; // avoids a conflict with the Verdict of a service that declines

class Step : public node::Step<Saga>
{
public:
    using node::Step<Saga>::Step;
    [[nodiscard]] const Plan& plan() const { return machine().plan(); }
};

/// A local transaction that a service has committed.
struct ObservedTransaction
{
    /// Counted from 0 in each service; durable once the disk's `transactions` is larger.
    std::uint64_t index = 0;
    SagaId saga = 0;
    std::string type{};
    std::uint32_t step = 0;
    Effect effect = Effect::None;
};

/// The local transactions of all services, except those that a crash has undone.
class Ledger
{
public:
    /// Records and returns the local transactions of this step, in order. A start has none. The
    /// step owns the commits.
    std::vector<std::pair<ObservedTransaction, const Commit*>> observe(const Step& step);

    /// How often a saga's step was executed and compensated, as long as its service remembers the
    /// saga.
    struct StepCounts
    {
        std::uint32_t actions = 0;
        std::uint32_t durableActions = 0;
        std::uint32_t undos = 0; ///< compensations, including manual ones
    };
    [[nodiscard]] StepCounts countsOf(const Step& step, SagaId saga, const SagaPlan& plan,
                                      std::size_t index) const;

    /// Returns the sagas with at least one completed step, and their types.
    [[nodiscard]] std::map<SagaId, std::string> begunSagas() const;

    /// Keeps only the transactions that were seen on a disk.
    void afterGap();

    [[nodiscard]] auto remembered() const { return std::tie(m_books); }

private:
    struct ServiceHistory
    {
        std::uint64_t count = 0;
        std::size_t trimAt = 64;
        std::vector<ObservedTransaction> facts{};
        std::uint64_t factsHash = 0; ///< kept up to date, because a search needs it after each step
        /// The number of transactions on the service's disk at its last step. nullopt before the
        /// first step, and after a gap in the observation.
        std::optional<std::uint64_t> durable{};

        void add(ObservedTransaction fact);
        template <class Predicate>
        void removeIf(Predicate predicate);
        void addTo(Hasher& hasher) const { node::addFingerprint(hasher, count, trimAt, factsHash); }
    };

    static void trim(const Saga& machine, ServiceHistory& book);

    boost::container::flat_map<NodeId, ServiceHistory> m_books;
};

/// Returns a text such as "room of saga 3 on hotels", for violation messages.
std::string stepLabel(const Plan& plan, SagaId saga, const SagaPlan& type, std::size_t step);

// These functions add the invariants of steps, of compensations, of whole sagas, and of numbers.
void addStepInvariants(std::vector<std::unique_ptr<node::Invariant>>& list);
void addSagaInvariants(std::vector<std::unique_ptr<node::Invariant>>& list);
void addNumberInvariants(std::vector<std::unique_ptr<node::Invariant>>& list);

template <class Checker>
void addInvariant(std::vector<std::unique_ptr<node::Invariant>>& list, std::string name,
                  std::string text, std::string source)
{
    node::InvariantCard card{std::move(name), std::move(text), std::move(source)};
    using OncePerStep = node::EachStepOnce<Checker>;
    list.push_back(node::makeInvariant<OncePerStep>(std::move(card)));
}

} // namespace lightcone::protocols::saga

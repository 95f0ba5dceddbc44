#include "engine/protocols/saga/ledger.h"
#include "engine/protocols/saga/transaction.h"

#include <algorithm>
#include <cstdlib>
#include <fmt/format.h>
#include <set>

// The invariant that checks the services' numbers (their named values, such as `seats`). It
// calculates the expected values from the script and the order of the commits, independently of the
// version files and Touch records that the services use.
namespace lightcone::protocols::saga {
namespace {

/// Keeps the calculation from overflowing, whatever a service claims to have committed.
Amount clampAmount(Amount value)
{
    return std::clamp(value, -maxAmount, maxAmount);
}

/// A local transaction, and by how much it changed each number.
struct TransactionDeltas
{
    ObservedTransaction fact{};
    Data differences{};
};

/// Tracks the numbers of one service, and checks each commit against their expected values.
class ServiceBalances
{
public:
    /// Resets the numbers to the state on the disk.
    void recover(const ServicePlan& service, const Durable& disk)
    {
        m_data = disk.data;
        m_data.insert(service.data.begin(), service.data.end());
        std::erase_if(m_bookings, [&](const TransactionDeltas& each) {
            return each.fact.index >= disk.transactions;
        });
    }

    Finding book(const Step& step, const ObservedTransaction& fact, const Commit& commit,
                 const SagaPlan& plan)
    {
        const auto& planned = plan.steps[fact.step];
        const auto& deed =
            fact.effect == Effect::Undo && planned.undo ? *planned.undo : planned.action;
        for (const auto& change : commit.changes) {
            if (overwritesNumber(plan, fact.step, deed, change.key, commit.entry.values)
                || std::abs(change.value) > maxAmount / 1000) {
                m_ordered.insert(change.key);
            }
        }
        auto expected = calculate(fact, plan, deed, commit.entry.values).value_or(Data{});
        TransactionDeltas booking{fact, {}};
        for (const auto& change : commit.changes) {
            booking.differences[change.key] =
                change.value - std::exchange(m_data[change.key], change.value);
        }
        Finding finding;
        for (const auto& [key, value] : expected) {
            if (!finding && m_data[key] != value) {
                finding = fmt::format("{} leaves {}={}, expected {}",
                                      stepLabel(step.plan(), fact.saga, plan, fact.step), key,
                                      m_data[key], value);
            }
        }
        const auto open = std::ranges::find_if(m_bookings, [&](const TransactionDeltas& each) {
            return each.fact.saga >= step.machine().finishedBelow(each.fact.saga);
        });
        m_bookings.erase(m_bookings.begin(), open);
        m_bookings.push_back(std::move(booking));
        return finding;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_data, m_bookings, m_ordered); }

private:
    /// Returns the total that other sagas have added to the number since this saga's `step`.
    [[nodiscard]] Amount addedByOthers(SagaId saga, std::uint32_t step,
                                       const std::string& key) const
    {
        Amount sum = 0;
        bool isSince = false;
        for (const auto& [fact, differences] : m_bookings) {
            const auto found = differences.find(key);
            sum += isSince && fact.saga != saga && found != differences.end() ? found->second : 0;
            isSince = isSince || (fact.saga == saga && fact.step == step);
        }
        return sum;
    }

    /// Returns the expected values of the numbers that `deed` uses, after it has run. Returns
    /// nullopt if they cannot be known.
    std::optional<Data> calculate(const ObservedTransaction& fact, const SagaPlan& plan,
                                  const LocalTransaction& deed, Values values)
    {
        Data data;
        std::set<std::string> used;
        bool isKnown = true;
        const auto number = [&](const std::string& key) -> Amount& {
            isKnown = isKnown && !m_ordered.contains(key);
            return data.try_emplace(key, m_data[key]).first->second;
        };
        for (const auto& operation : deed.operations) {
            Amount sum = 0;
            for (const auto& term : operation.sum) {
                auto value = term.kind == SumTerm::Kind::Key ? number(term.name) : term.number;
                if (term.kind == SumTerm::Kind::Value) {
                    used.insert(term.name);
                    value = amountOf(values[term.name]).value_or(0);
                }
                sum += term.minus ? -value : value;
            }
            const auto key = keyOf(operation, values);
            if (operation.verb == OperationKind::Read) {
                // The commit keeps only the last value that was saved under a name. If an earlier
                // operation used the previous value, the result cannot be calculated.
                isKnown = isKnown && !used.contains(operation.into);
                values[operation.into] = std::to_string(number(key));
            } else if (operation.verb == OperationKind::Set) {
                const auto basis =
                    basisOf(plan, fact.step, operation, values).value_or(DifferenceBasis{});
                number(key) = clampAmount(
                    sum + (basis.isFresh ? 0 : addedByOthers(fact.saga, basis.step, key)));
            } else if (operation.verb != OperationKind::Need) {
                number(key) =
                    clampAmount(number(key) + (operation.verb == OperationKind::Add ? sum : -sum));
            }
        }
        return isKnown ? std::optional(std::move(data)) : std::nullopt;
    }

    Data m_data;
    std::vector<TransactionDeltas> m_bookings;
    /// The numbers that are no longer checked, because the order of their changes matters: they
    /// were overwritten, or came near their limit.
    std::set<std::string> m_ordered;
};

class ChangesCountOnce
{
public:
    static constexpr bool needsWholeRun = true;

    Finding observe(const node::Observation& observation)
    {
        const Step step(observation);
        const auto* service = step.there() ? step.plan().serviceOf(step.node()) : nullptr;
        if (service == nullptr
            || !(step.machine().parameters().versionFile
                 || step.machine().parameters().commutative)) {
            return std::nullopt;
        }
        const auto [place, isNew] = m_accounts.try_emplace(step.node());
        auto& account = place->second;
        if (isNew || step.restarted()) {
            account.recover(*service, step.disk());
        }
        Finding finding;
        for (const auto& [fact, commit] : m_ledger.observe(step)) {
            const auto* plan = step.plan().script.find(fact.type);
            if (plan != nullptr && (fact.effect == Effect::Action || fact.effect == Effect::Undo)) {
                const auto found = account.book(step, fact, *commit, *plan);
                finding = finding ? finding : found;
            }
        }
        return finding;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_ledger, m_accounts); }

private:
    Ledger m_ledger;
    std::map<NodeId, ServiceBalances> m_accounts;
};

} // namespace

void addNumberInvariants(std::vector<std::unique_ptr<node::Invariant>>& list)
{
    addInvariant<ChangesCountOnce>(list, "changes count once",
                                   "With versionFile or commutative, a value that no step "
                                   "overwrites reflects each change exactly once.",
                                   "Richardson 2018, §4.3.2");
}

} // namespace lightcone::protocols::saga

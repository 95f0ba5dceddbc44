#include "engine/protocols/saga/transaction.h"

#include "engine/protocols/saga/durable.h"

#include <algorithm>
#include <cstdlib>
#include <fmt/format.h>
#include <utility>

namespace lightcone::protocols::saga {
namespace {

bool holds(Comparison comparison, Amount left, Amount right)
{
    switch (comparison) {
    case Comparison::Less:
        return left < right;
    case Comparison::LessEqual:
        return left <= right;
    case Comparison::Greater:
        return left > right;
    case Comparison::GreaterEqual:
        return left >= right;
    case Comparison::Equal:
        return left == right;
    case Comparison::Unequal:
        return left != right;
    }
    return false;
}

SagaId otherThan(SagaId saga, const SagaSet& pending)
{
    for (const auto each : pending) {
        if (each != saga) {
            return each;
        }
    }
    return 0;
}

} // namespace

SagaId lockHolderOf(const LocalTransaction& deed, const Values& values, const Records& records,
                    SagaId saga)
{
    SagaId holder = 0;
    const auto look = [&](const std::string& key) {
        const auto record = records.find(key);
        if (holder == 0 && record != records.end()) {
            holder = otherThan(saga, record->second.pending);
        }
    };
    for (const auto& operation : deed.operations) {
        if (operation.verb != OperationKind::Need) {
            look(keyOf(operation, values));
        }
        for (const auto* sum : {&operation.sum, &operation.right}) {
            for (const auto& term : *sum) {
                if (term.kind == SumTerm::Kind::Key) {
                    look(term.name);
                }
            }
        }
    }
    return holder;
}

LocalTransactionExecutor::LocalTransactionExecutor(const Data& data, const Records& records,
                                                   const std::vector<Entry>& entries,
                                                   const Countermeasures& rules,
                                                   const ExecutingStep& doer, Values values)
    : m_data(&data)
    , m_records(&records)
    , m_entries(&entries)
    , m_countermeasures(rules)
    , m_step(doer)
    , m_values(std::move(values))
{
}

std::optional<std::string> LocalTransactionExecutor::run(const LocalTransaction& deed)
{
    for (const auto& operation : deed.operations) {
        if (auto declined = perform(operation)) {
            return declined;
        }
        if (const auto& key = keyOf(operation, m_values); isOutOfRange(key)) {
            return fmt::format("{} would be out of range", key);
        }
    }
    return std::nullopt;
}

std::vector<Change> LocalTransactionExecutor::changes() const
{
    std::vector<Change> changes;
    for (const auto& [key, number] : m_numbers) {
        if (number.changed) {
            changes.push_back({key, number.value, number.record});
        }
    }
    return changes;
}

std::optional<std::string> LocalTransactionExecutor::perform(const Operation& operation)
{
    const auto& key = keyOf(operation, m_values);
    switch (operation.verb) {
    case OperationKind::Add:
        recordPriorValue(operation);
        add(key, valueOf(operation.sum));
        return std::nullopt;
    case OperationKind::Take: {
        const auto amount = valueOf(operation.sum);
        const auto there = read(key, false);
        if (there < amount) {
            return fmt::format("{} is {}, and {} are needed", key, there, amount);
        }
        add(key, -amount);
        return std::nullopt;
    }
    case OperationKind::Set:
        recordPriorValue(operation);
        return set(operation, valueOf(operation.sum));
    case OperationKind::Read:
        m_values[operation.into] = std::to_string(read(key, true));
        return std::nullopt;
    case OperationKind::Need: {
        const auto left = valueOf(operation.sum);
        const auto right = valueOf(operation.right);
        if (!holds(operation.comparison, left, right)) {
            return fmt::format("what it needs does not hold: {} and {}", left, right);
        }
        return std::nullopt;
    }
    }
    return std::nullopt;
}

/// Returns true if this transaction has moved the number beyond ±maxAmount. This check after each
/// operation also keeps the arithmetic from overflowing.
bool LocalTransactionExecutor::isOutOfRange(const std::string& key) const
{
    const auto found = m_numbers.find(key);
    if (found == m_numbers.end() || !found->second.changed) {
        return false;
    }
    const auto& number = found->second;
    // A version file may pass the limit in between, because it can sort a deposit before the
    // withdrawal that made room for it. Its values only have to stay far from an overflow.
    auto value = number.record.base;
    const auto nearsOverflow = [&](const Mark& mark) {
        value = applyFileEntry(value, mark);
        return std::abs(value) > 100 * maxAmount;
    };
    return std::abs(number.value) > maxAmount
        || std::ranges::any_of(number.record.file, nearsOverflow);
}

LocalTransactionExecutor::Number& LocalTransactionExecutor::at(const std::string& key)
{
    const auto [found, fresh] = m_numbers.try_emplace(key);
    if (fresh) {
        const auto value = m_data->find(key);
        const auto record = m_records->find(key);
        found->second.value = value == m_data->end() ? 0 : value->second;
        found->second.record = record == m_records->end() ? Record{} : record->second;
    }
    return found->second;
}

void LocalTransactionExecutor::put(const std::string& key, Number& number, Amount value, bool seen)
{
    number.value = value;
    number.changed = true;
    ++number.record.version;
    number.record.writer = m_step.saga;
    // Only a compensatable action leaves a pending change. The changes of the pivot, of later steps
    // and of compensations are permanent at once.
    if (!m_step.undo && m_step.kind == StepKind::Compensatable) {
        number.record.pending.insert(m_step.saga);
    }
    m_touches.push_back({key, number.record.version, value, true, seen, 0});
}

void LocalTransactionExecutor::add(const std::string& key, Amount amount)
{
    auto& number = at(key);
    if (m_countermeasures.versionFile) {
        addFileEntry(key, false, amount);
    }
    put(key, number,
        m_countermeasures.versionFile ? replayVersionFile(number.record) : number.value + amount,
        false);
}

std::optional<std::string> LocalTransactionExecutor::set(const Operation& operation,
                                                         Amount requested)
{
    const auto& key = keyOf(operation, m_values);
    const auto basis = m_countermeasures.versionFile || m_countermeasures.commutative
        ? basisOf(*m_step.plan, m_step.step, operation, m_values)
        : std::nullopt;
    if (m_countermeasures.versionFile && m_step.undo) {
        removeFileEntries(key, requested, basis);
    } else if (!basis) {
        return overwrite(key, requested);
    } else if (m_countermeasures.versionFile) {
        fileDifference(key, requested, *basis);
    } else {
        setCommutatively(key, requested, *basis);
    }
    return std::nullopt;
}

/// Executes a `set`, but keeps the changes that other sagas have made since this saga read the
/// number. For example, this saga reads 100 as `old`, another saga adds 5, and `set cash old - 30`
/// gives 75. The other sagas' changes show as gaps between this saga's Touch records.
void LocalTransactionExecutor::setCommutatively(const std::string& key, Amount requested,
                                                const DifferenceBasis& basis)
{
    auto& number = at(key);
    const Touch* since = nullptr;
    if (const auto* entry = findEntry(*m_entries, m_step.saga, basis.step);
        entry != nullptr && !basis.isFresh) {
        const auto found = std::ranges::find(entry->touches, key, &Touch::key);
        since = found == entry->touches.end() ? nullptr : &*found;
    }
    if (since == nullptr || !changedByOthers(key, *since, number)) {
        put(key, number, requested, true);
        return;
    }
    std::map<std::uint64_t, Amount> versions;
    forEachTouch(key, [&](const Touch& touch) { versions[touch.version] = touch.value; });
    auto alone = since->value;
    forEachTouch(key, [&](const Touch& touch) {
        if (touch.changed && touch.version > since->version) {
            alone += touch.value - std::prev(versions.find(touch.version))->second;
        }
    });
    addDifference(key, alone, requested);
}

/// Records the number's value before this operation changes it, if a later `set` needs that value.
/// setCommutatively() uses it to separate this saga's change from the changes of other sagas.
void LocalTransactionExecutor::recordPriorValue(const Operation& operation)
{
    if (!m_countermeasures.commutative) {
        return;
    }
    const auto& key = keyOf(operation, m_values);
    const auto& number = at(key);
    bool isKnown = lastSeen(key) == nullptr;
    forEachTouch(key, [&](const Touch& touch) {
        isKnown = isKnown || touch.version == number.record.version;
    });
    if (!isKnown && isBuiltOnLater(*m_step.plan, m_step.step, operation, m_values)) {
        m_touches.push_back({key, number.record.version, number.value, false, false, 0});
    }
}

void LocalTransactionExecutor::addDifference(const std::string& key, Amount seen, Amount requested)
{
    auto& number = at(key);
    m_remarks.push_back(fmt::format("{} has become {} since saga {} saw {}: it adds {} to it", key,
                                    number.value, m_step.saga, seen, requested - seen));
    marker().applies("addsDifference", m_step.saga, requested - seen);
    put(key, number, number.value + requested - seen, true);
}

/// Overwrites a number. An update is lost if this saga overwrites another saga's change that it has
/// not read (§4.3.1). If the `reread` countermeasure declines the step to prevent that, returns the
/// reason.
std::optional<std::string> LocalTransactionExecutor::overwrite(const std::string& key,
                                                               Amount requested)
{
    auto& number = at(key);
    const auto* seen = lastSeen(key);
    const bool lost = seen != nullptr ? changedByOthers(key, *seen, number)
                                      : otherThan(m_step.saga, number.record.pending) != 0;
    if (lost && seen != nullptr && m_countermeasures.commutative) {
        addDifference(key, seen->value, requested);
        return std::nullopt;
    }
    const bool checks =
        m_countermeasures.reread && !m_step.undo && m_step.kind != StepKind::Retriable;
    if (lost && checks) {
        marker().applies("rereads", m_step.saga, number.record.writer);
        return fmt::format("{} was changed by saga {} since it was read", key,
                           number.record.writer);
    }
    if (lost) {
        ++m_anomalies.lostUpdates;
        m_remarks.push_back(fmt::format("lost update: saga {} overwrites {}={} of saga {} with {}, "
                                        "and has not read it",
                                        m_step.saga, key, number.value, number.record.writer,
                                        requested));
    }
    if (m_countermeasures.versionFile) {
        addFileEntry(key, true, requested);
    }
    put(key, number, m_countermeasures.versionFile ? replayVersionFile(number.record) : requested,
        true);
    return std::nullopt;
}

/// Reads a number, and counts anomalies. A read is dirty if another saga may still compensate the
/// value. It is fuzzy if this saga has read the number before, and another saga has changed it
/// since (§4.3.1).
Amount LocalTransactionExecutor::read(const std::string& key, bool keeps)
{
    const auto& number = at(key);
    const auto dirty = otherThan(m_step.saga, number.record.pending);
    if (dirty != 0 && !m_step.undo) {
        ++m_anomalies.dirtyReads;
        m_remarks.push_back(fmt::format("dirty read: saga {} reads {}={}, which saga {} has "
                                        "changed and may still undo",
                                        m_step.saga, key, number.value, dirty));
    }
    const auto* seen = keeps ? lastSeen(key) : nullptr;
    if (seen != nullptr && changedByOthers(key, *seen, number)) {
        ++m_anomalies.fuzzyReads;
        m_remarks.push_back(fmt::format("fuzzy read: saga {} has read {}={} before and reads {} "
                                        "now, changed by saga {}",
                                        m_step.saga, key, seen->value, number.value,
                                        number.record.writer));
    }
    m_touches.push_back(
        {key, number.record.version, number.value, false, keeps, m_step.undo ? 0 : dirty});
    return number.value;
}

Amount LocalTransactionExecutor::valueOf(const Sum& sum)
{
    Amount total = 0;
    for (const auto& term : sum) {
        auto value = term.number;
        if (term.kind == SumTerm::Kind::Value) {
            value = savedValue(term.name);
        } else if (term.kind == SumTerm::Kind::Key) {
            value = read(term.name, false);
        }
        total += term.minus ? -value : value;
    }
    return total;
}

Amount LocalTransactionExecutor::savedValue(const std::string& name) const
{
    const auto found = m_values.find(name);
    return found == m_values.end() ? 0 : amountOf(found->second).value_or(0);
}

/// Calls function(touch) for each read and change of the number by this saga, since its first step.
template <class Function>
void LocalTransactionExecutor::forEachTouch(const std::string& key, Function function) const
{
    for (const auto& entry : *m_entries) {
        if (entry.saga == m_step.saga) {
            for (const auto& touch : entry.touches) {
                if (touch.key == key) {
                    function(touch);
                }
            }
        }
    }
    for (const auto& touch : m_touches) {
        if (touch.key == key) {
            function(touch);
        }
    }
}

const Touch* LocalTransactionExecutor::lastSeen(const std::string& key) const
{
    const Touch* newest = nullptr;
    forEachTouch(key, [&](const Touch& touch) {
        if (touch.seen && (newest == nullptr || touch.version >= newest->version)) {
            newest = &touch;
        }
    });
    return newest;
}

bool LocalTransactionExecutor::changedByOthers(const std::string& key, const Touch& since,
                                               const Number& number) const
{
    std::uint64_t own = 0;
    forEachTouch(key, [&](const Touch& touch) {
        own += touch.changed && touch.version > since.version ? 1 : 0;
    });
    return number.record.version > since.version + own;
}

} // namespace lightcone::protocols::saga

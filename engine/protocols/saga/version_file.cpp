#include "engine/protocols/saga/durable.h"
#include "engine/protocols/saga/plan.h"
#include "engine/protocols/saga/transaction.h"

#include <algorithm>
#include <utility>

// A version file (§4.3.2) lists the changes of a number, and replaying them gives the number's
// value. The entries (type Mark) are sorted by saga number, except where that order would make a
// change count twice or not at all.
namespace lightcone::protocols::saga {
namespace {

Amount valueBefore(const Record& record, std::size_t place)
{
    auto value = record.base;
    for (std::size_t i = 0; i < place; ++i) {
        value = applyFileEntry(value, record.file[i]);
    }
    return value;
}

/// Returns by how much the chosen entries change the number. Calls isChosen once for each entry, in
/// order.
template <class Predicate>
Amount effectOfMarks(const Record& record, Predicate isChosen)
{
    Amount effect = 0;
    auto value = record.base;
    for (const auto& mark : record.file) {
        const auto before = std::exchange(value, applyFileEntry(value, mark));
        effect += isChosen(mark) ? value - before : 0;
    }
    return effect;
}

void insertMark(Record& record, std::size_t place, const Mark& mark)
{
    record.file.insert(record.file.begin() + static_cast<std::ptrdiff_t>(place), mark);
}

} // namespace

Amount applyFileEntry(Amount value, const Mark& mark)
{
    return mark.overwrites ? mark.amount : value + mark.amount;
}

Amount replayVersionFile(const Record& record)
{
    return valueBefore(record, record.file.size());
}

Record& LocalTransactionExecutor::openVersionFile(const std::string& key)
{
    auto& number = at(key);
    if (replayVersionFile(number.record) != number.value) {
        number.record.file.clear(); // The number has changed while versionFile was off.
    }
    if (number.record.file.empty()) {
        number.record.base = number.value;
    }
    return number.record;
}

bool LocalTransactionExecutor::isOwnStep(const Mark& mark) const
{
    return mark.saga == m_step.saga && mark.step == m_step.step;
}

/// Returns true if the entry's saga was started by the same node as the executing saga. Saga
/// numbers show which saga began first only if the same node assigned them.
bool LocalTransactionExecutor::hasOwnOrigin(const Mark& mark) const
{
    return m_countermeasures.plan->originIndex(mark.saga)
        == m_countermeasures.plan->originIndex(m_step.saga);
}

/// Returns true if the entry comes from a `set` that ignores the old value, such as `set cash 0`.
/// An entry with `overwrites` can also hold the result of a difference, such as `set cash old -
/// 30`. Only the script distinguishes the two cases.
bool LocalTransactionExecutor::isReplacement(const std::string& key, const Mark& mark) const
{
    const auto* entry = mark.overwrites ? findEntry(*m_entries, mark.saga, mark.step) : nullptr;
    const auto* plan =
        entry != nullptr ? m_countermeasures.plan->script.find(entry->type) : nullptr;
    if (plan == nullptr || mark.step >= plan->steps.size()) {
        return mark.overwrites;
    }
    const auto& step = plan->steps[mark.step];
    return overwritesNumber(*plan, mark.step, step.action, key, entry->values)
        || (entry->state == EntryState::Undone && step.undo
            && overwritesNumber(*plan, mark.step, *step.undo, key, entry->values));
}

/// Converts entries from index `place` on back into relative changes, if they hold the absolute
/// result of a difference. For example, "set to 70" after a value of 100 becomes "add -30". This is
/// needed because these entries are about to be replayed on another value.
void LocalTransactionExecutor::rebase(const std::string& key, std::size_t place)
{
    auto& record = at(key).record;
    auto value = valueBefore(record, place);
    for (; place < record.file.size(); ++place) {
        auto& mark = record.file[place];
        const auto before = std::exchange(value, applyFileEntry(value, mark));
        if (mark.overwrites && !isReplacement(key, mark)) {
            mark = {mark.saga, mark.step, false, value - before};
        }
    }
}

/// Returns true if the saga has read that version of the number, or a later version.
bool LocalTransactionExecutor::hasRead(SagaId saga, const std::string& key,
                                       std::uint64_t version) const
{
    const auto reads = [&](const Touch& touch) {
        return touch.key == key && !touch.changed && touch.version >= version;
    };
    return (saga == m_step.saga && std::ranges::any_of(m_touches, reads))
        || std::ranges::any_of(*m_entries, [&](const Entry& entry) {
               return entry.saga == saga && std::ranges::any_of(entry.touches, reads);
           });
}

/// Returns true if a new change must come after the entry `mark` in the version file. `cancels` is
/// true for a compensation of an earlier entry. Such a change stays next to that entry if possible,
/// so that another saga's overwrite hides both or neither.
bool LocalTransactionExecutor::mustFollow(const std::string& key, const Mark& mark, bool overwrites,
                                          bool cancels) const
{
    if (isOwnStep(mark) || (mark.saga == m_step.saga && !m_step.undo)) {
        return true;
    }
    const bool hides = isReplacement(key, mark);
    if (!overwrites && !hides) {
        return false; // Neither change overwrites the number, so their order does not matter.
    }
    if (mark.saga == m_step.saga || (hides && hasRead(mark.saga, key, 0))) {
        return true;
    }
    if (cancels) {
        return false;
    }
    const auto* entry = findEntry(*m_entries, mark.saga, mark.step);
    return entry == nullptr || !hasOwnOrigin(mark) || mark.saga < m_step.saga
        || std::ranges::any_of(
               entry->touches,
               [&](const Touch& touch) {
                   return touch.key == key && touch.changed
                       && hasRead(m_step.saga, key, touch.version);
               });
}

/// Inserts an entry into the version file, and returns its index.
std::size_t LocalTransactionExecutor::addFileEntry(const std::string& key, bool overwrites,
                                                   Amount amount)
{
    marker().applies("filesChange", m_step.saga);
    auto& record = openVersionFile(key);
    const auto& marks = record.file;
    const auto later = std::ranges::find_if(marks, [&](const Mark& mark) {
        return std::pair(mark.saga, mark.step) > std::pair(m_step.saga, m_step.step);
    });
    auto place = static_cast<std::size_t>(later - marks.begin());
    const bool cancels = m_step.undo
        && std::ranges::any_of(marks, [&](const Mark& mark) { return isOwnStep(mark); });
    for (auto i = place; i < marks.size(); ++i) {
        place = mustFollow(key, marks[i], overwrites, cancels) ? i + 1 : place;
    }
    rebase(key, place);
    // An overwrite must come after any `take` that it would otherwise drive below zero. For
    // example, `set seats 0` cannot come before another saga's `take seats 1`.
    auto value = amount;
    for (auto i = place; overwrites && i < marks.size(); ++i) {
        value = applyFileEntry(value, marks[i]);
        if (value < 0 && marks[i].amount < 0 && hasRead(marks[i].saga, key, 0)) {
            place = i + 1;
            value = amount;
        }
    }
    insertMark(record, place, {m_step.saga, m_step.step, overwrites, amount}); // Rule: filesChange
    return place;
}

/// Returns by how much the `set` would change the number if no other saga had changed the number
/// since this saga read it.
Amount LocalTransactionExecutor::differenceOf(const std::string& key, Amount requested,
                                              const DifferenceBasis& basis)
{
    if (basis.isFresh) {
        return requested - at(key).value;
    }
    std::uint32_t changes = 0;
    const auto own = effectOfMarks(openVersionFile(key), [&](const Mark& mark) {
        return mark.saga == m_step.saga
            && (mark.step > basis.step
                || (mark.step == basis.step && ++changes > basis.changesBefore));
    });
    return requested - savedValue(basis.name) - own;
}

void LocalTransactionExecutor::fileDifference(const std::string& key, Amount requested,
                                              const DifferenceBasis& basis)
{
    const auto place = addFileEntry(key, false, differenceOf(key, requested, basis));
    auto& record = at(key).record;
    // Store the absolute value that the script has set instead of the difference, if both give the
    // same result. That is safe only if rebase() can convert the entry back whenever an earlier
    // change is compensated, for which this step's Entry must still exist.
    bool showsResult = valueBefore(record, place + 1) == requested
        && !overwritesNumber(*m_step.plan, m_step.step, m_step.plan->steps[m_step.step].action, key,
                             m_values);
    for (std::size_t i = 0; i < place && showsResult; ++i) {
        const auto& mark = record.file[i];
        showsResult =
            !record.pending.contains(mark.saga) || (hasOwnOrigin(mark) && mark.saga <= m_step.saga);
    }
    if (showsResult) {
        record.file[place] = {m_step.saga, m_step.step, true, requested};
    }
    put(key, at(key), replayVersionFile(record), true);
}

/// Executes a compensation's `set`. If the `set` restores the old value, removes the step's entries
/// from the version file. Otherwise adds an entry, as for an ordinary change.
void LocalTransactionExecutor::removeFileEntries(const std::string& key, Amount requested,
                                                 const std::optional<DifferenceBasis>& basis)
{
    auto& record = openVersionFile(key);
    const auto isOwn = [&](const Mark& mark) { return isOwnStep(mark); };
    const auto first =
        static_cast<std::size_t>(std::ranges::find_if(record.file, isOwn) - record.file.begin());
    if (!restoresOldValue(key, requested, basis, first)) {
        rebase(key, first);
        addFileEntry(key, !basis, basis ? differenceOf(key, requested, *basis) : requested);
    } else if (first < record.file.size()) {
        rebase(key, first);
        std::erase_if(record.file, isOwn);
    } else {
        return;
    }
    put(key, at(key), replayVersionFile(record), true);
}

/// Returns true if the compensation's `set` restores the old value, so that removing this step's
/// entries from the version file has the same effect. The entries begin at index `first`.
bool LocalTransactionExecutor::restoresOldValue(const std::string& key, Amount requested,
                                                const std::optional<DifferenceBasis>& basis,
                                                std::size_t first)
{
    const auto& record = at(key).record;
    const auto isLaterStep = [&](const Mark& mark) {
        return mark.saga == m_step.saga && mark.step > m_step.step;
    };
    if (std::ranges::any_of(record.file, [&](const Mark& mark) {
            return isLaterStep(mark) && isReplacement(key, mark);
        })) {
        return false;
    }
    if (basis) {
        return differenceOf(key, requested, *basis)
            == -effectOfMarks(record, [&](const Mark& mark) { return isOwnStep(mark); });
    }
    // The `set` may restore any value that the number had between this saga's previous change and
    // this step.
    auto value = record.base;
    bool isOld = value == requested;
    for (std::size_t i = 0; i < first; ++i) {
        value = applyFileEntry(value, record.file[i]);
        isOld = value == requested || (isOld && record.file[i].saga != m_step.saga);
    }
    if (first == record.file.size()) {
        return value == requested;
    }
    return isOld && effectOfMarks(record, isLaterStep) == 0;
}

} // namespace lightcone::protocols::saga

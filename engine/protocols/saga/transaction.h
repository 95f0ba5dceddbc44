#pragma once

#include "engine/node/marks.h"
#include "engine/protocols/saga/difference.h"
#include "engine/protocols/saga/plan.h"

#include <optional>
#include <string>
#include <vector>

namespace lightcone::protocols::saga {

/// Countermeasures against the lack of isolation (Microservices Patterns §4.3.2).
struct Countermeasures
{
    bool commutative = false;
    bool reread = false;
    bool versionFile = false;
    const Plan* plan = nullptr; ///< required for `versionFile`
};

/// Identifies the step whose action or compensation a LocalTransactionExecutor executes.
struct ExecutingStep
{
    SagaId saga = 0;
    std::uint32_t step = 0;
    StepKind kind = StepKind::Compensatable;
    bool undo = false;
    const SagaPlan* plan = nullptr; ///< required for `commutative` and `versionFile`
    node::Marker* marks = nullptr; ///< nullptr if no rules are to be marked
};

struct AnomalyCounts
{
    std::uint32_t lostUpdates = 0;
    std::uint32_t dirtyReads = 0;
    std::uint32_t fuzzyReads = 0;
};

/// Returns the value after one entry of a version file is applied to it.
Amount applyFileEntry(Amount value, const Mark& mark);

/// Returns the number's value after all entries of its version file.
Amount replayVersionFile(const Record& record);

/// Returns another saga with a semantic lock on a number that `deed` reads or changes, or 0 if
/// there is none. A saga holds that lock while it may still compensate its change of the number.
SagaId lockHolderOf(const LocalTransaction& deed, const Values& values, const Records& records,
                    SagaId saga);

/// Executes one local transaction of a service in memory, and collects its changes. It also detects
/// the anomalies that arise because sagas are not isolated from each other.
class LocalTransactionExecutor
{
public:
    LocalTransactionExecutor(const Data& data, const Records& records,
                             const std::vector<Entry>& entries, const Countermeasures& rules,
                             const ExecutingStep& doer, Values values);

    /// Executes the operations. Returns the reason if the transaction is declined, otherwise
    /// nullopt.
    std::optional<std::string> run(const LocalTransaction& deed);

    [[nodiscard]] std::vector<Change> changes() const;
    [[nodiscard]] const std::vector<Touch>& touches() const { return m_touches; }
    [[nodiscard]] const Values& values() const { return m_values; }
    [[nodiscard]] const std::vector<std::string>& remarks() const { return m_remarks; }
    [[nodiscard]] const AnomalyCounts& anomalies() const { return m_anomalies; }

private:
    struct Number
    {
        Amount value = 0;
        Record record{};
        bool changed = false;
    };

    [[nodiscard]] node::Marker marker() const
    {
        return m_step.marks != nullptr ? *m_step.marks : node::Marker(nullptr);
    }
    Number& at(const std::string& key);
    std::optional<std::string> perform(const Operation& operation);
    [[nodiscard]] bool isOutOfRange(const std::string& key) const;
    std::optional<std::string> set(const Operation& operation, Amount requested);
    void setCommutatively(const std::string& key, Amount requested, const DifferenceBasis& basis);
    void recordPriorValue(const Operation& operation);
    void addDifference(const std::string& key, Amount seen, Amount requested);
    std::optional<std::string> overwrite(const std::string& key, Amount requested);
    void add(const std::string& key, Amount amount);
    void put(const std::string& key, Number& number, Amount value, bool seen);
    Amount read(const std::string& key, bool keeps);
    Amount valueOf(const Sum& sum);
    [[nodiscard]] Amount savedValue(const std::string& name) const;
    [[nodiscard]] const Touch* lastSeen(const std::string& key) const;
    [[nodiscard]] bool changedByOthers(const std::string& key, const Touch& since,
                                       const Number& number) const;
    template <class Function>
    void forEachTouch(const std::string& key, Function function) const;

    // version_file.cpp
    Record& openVersionFile(const std::string& key);
    std::size_t addFileEntry(const std::string& key, bool overwrites, Amount amount);
    void fileDifference(const std::string& key, Amount requested, const DifferenceBasis& basis);
    void removeFileEntries(const std::string& key, Amount requested,
                           const std::optional<DifferenceBasis>& basis);
    bool restoresOldValue(const std::string& key, Amount requested,
                          const std::optional<DifferenceBasis>& basis, std::size_t first);
    void rebase(const std::string& key, std::size_t place);
    Amount differenceOf(const std::string& key, Amount requested, const DifferenceBasis& basis);
    [[nodiscard]] bool mustFollow(const std::string& key, const Mark& mark, bool overwrites,
                                  bool cancels) const;
    [[nodiscard]] bool hasRead(SagaId saga, const std::string& key, std::uint64_t version) const;
    [[nodiscard]] bool isReplacement(const std::string& key, const Mark& mark) const;
    [[nodiscard]] bool isOwnStep(const Mark& mark) const;
    [[nodiscard]] bool hasOwnOrigin(const Mark& mark) const;

    const Data* m_data;
    const Records* m_records;
    const std::vector<Entry>* m_entries;
    Countermeasures m_countermeasures;
    ExecutingStep m_step;
    Values m_values;
    std::map<std::string, Number, std::less<>> m_numbers;
    std::vector<Touch> m_touches;
    std::vector<std::string> m_remarks;
    AnomalyCounts m_anomalies;
};

} // namespace lightcone::protocols::saga

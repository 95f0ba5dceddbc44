#include "engine/analysis/checkers/linearizability/linearizability.h"
#include "engine/analysis/checkers/linearizability/machine_search.h"
#include "engine/analysis/checkers/linearizability/object_history.h"
#include "engine/analysis/checkers/linearizability/registers_machine.h"
#include "engine/analysis/history/jepsen/edn.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <optional>
#include <string_view>

namespace lightcone::analysis::checkers {

namespace {

using history::edn::Kind;
using history::edn::Value;

/// One step of a transaction, such as [:read x 1] or [:write x 1].
struct RegisterAccess
{
    bool writes = false;
    std::string reg; ///< the register's name, as EDN text
    Datum value{};
};

Result<std::vector<RegisterAccess>> accessesOf(const Operation& operation)
{
    const auto wrong = [&](const std::string& found) {
        return fail("expected a transaction like [[:read x nil] [:write y 1]], found " + found,
                    operation.line);
    };
    if (!operation.value) {
        return wrong("nil");
    }
    const auto list = history::edn::Reader(*operation.value).next();
    std::vector<RegisterAccess> accesses;
    if (!list || !*list || (*list)->kind != Kind::Vector) {
        return wrong(operation.value->str());
    }
    for (const auto& step : (*list)->children) {
        const bool three = step.kind == Kind::Vector && step.children.size() == 3;
        const auto action = three ? step.children[0].text : std::string();
        const bool writes = action == "write" || action == "w";
        if (!writes && action != "read" && action != "r") {
            return wrong(history::edn::toText(step));
        }
        const auto& value = step.children[2];
        accesses.push_back(
            {writes, history::edn::toText(step.children[1]),
             value.kind == Kind::Nil ? Datum() : Datum(history::edn::toText(value))});
    }
    return accesses;
}

class MultiRegisterHistory final : public ObjectHistory
{
public:
    MultiRegisterHistory(const History& history, const OperationIndices& places,
                         SearchBudget& meter)
        : m_budget(meter)
    {
        for (const auto place : places) {
            const auto& operation = history.operations()[place];
            if (operation.ending == OperationStatus::Failed) {
                continue;
            }
            RegistersStep step;
            step.span = {operation.invoked, operation.ended(), place};
            add(*accessesOf(operation), step);
            m_steps.push_back(std::move(step));
        }
        m_initial.resize(m_registers.size());
        for (const auto& [name, reg] : m_registers) {
            m_initial[reg] = history.hasUnknownStart() ? RegistersMachine::anything
                                                       : factOf(name, history.initialOf(name));
        }
    }

    SearchOutcome findOrder(std::uint64_t place) override { return search(place, m_initial); }

    std::vector<Datum> possibleValuesAt(std::size_t) override { return {}; }

    std::vector<InitialValue> findPossibleStarts() override
    {
        const std::vector<std::uint32_t> unknown(m_registers.size(), RegistersMachine::anything);
        std::vector<InitialValue> starts;
        if (search(everything, unknown) == SearchOutcome::Order) {
            for (const auto fact : m_learnt) {
                if (m_values[fact].second) {
                    starts.push_back(m_values[fact]);
                }
            }
        }
        std::ranges::sort(starts);
        return starts;
    }

private:
    std::uint32_t factOf(const std::string& name, const Datum& value)
    {
        const auto [reg, newRegister] =
            m_registers.try_emplace(name, static_cast<std::uint32_t>(m_registers.size()));
        const auto [fact, newFact] = m_facts.try_emplace(
            std::pair(reg->second, value), static_cast<std::uint32_t>(m_facts.size()));
        if (newFact) {
            m_registerOf.push_back(reg->second);
            m_values.emplace_back(name, value);
        }
        return fact->second;
    }

    /// Adds a transaction's reads and final writes to `step`. Reads of the transaction's own writes
    /// are omitted, because they say nothing about the registers.
    void add(const std::vector<RegisterAccess>& accesses, RegistersStep& step)
    {
        std::map<std::string, Datum> reads;
        std::map<std::string, Datum> writes;
        for (const auto& access : accesses) {
            if (access.writes) {
                writes[access.reg] = access.value;
                continue;
            }
            const auto own = writes.find(access.reg);
            const auto seen =
                own != writes.end() ? own : reads.try_emplace(access.reg, access.value).first;
            step.contradictsItself = step.contradictsItself || seen->second != access.value;
        }
        for (const auto& [name, value] : reads) {
            step.reads.push_back(factOf(name, value));
        }
        for (const auto& [name, value] : writes) {
            step.writes.push_back(factOf(name, value));
        }
    }

    SearchOutcome search(std::uint64_t place, const std::vector<std::uint32_t>& initial)
    {
        std::vector<RegistersStep> steps;
        for (const auto& step : m_steps) {
            const bool isOpen = step.span.ended > place || step.span.isOpen();
            if (step.span.invoked > place || (isOpen && step.writes.empty())) {
                continue;
            }
            steps.push_back(step);
            if (isOpen) {
                steps.back().span.ended = OperationSpan::never;
                steps.back().reads.clear();
                steps.back().contradictsItself = false;
            }
        }
        RegistersMachine machine(std::move(steps), m_registerOf, initial);
        MachineSearch search(machine, m_budget);
        const auto found = runSearch(search);
        m_learnt = machine.learntFacts();
        return found;
    }

    SearchBudget& m_budget;
    std::map<std::string, std::uint32_t> m_registers; ///< the number of each register, by name
    std::map<std::pair<std::uint32_t, Datum>, std::uint32_t> m_facts;
    std::vector<std::uint32_t> m_registerOf; ///< the register of each fact (register and value)
    std::vector<InitialValue> m_values; ///< by fact: the register's name and value
    std::vector<std::uint32_t> m_initial; ///< by register: its initial fact
    std::vector<RegistersStep> m_steps;
    std::vector<std::uint32_t> m_learnt;
};

/// Disjoint sets of numbers. One member represents each set.
class UnionFind
{
public:
    std::size_t of(std::size_t number)
    {
        while (m_next[number] != number) {
            number = m_next[number] = m_next[m_next[number]];
        }
        return number;
    }
    void join(std::size_t one, std::size_t other) { m_next[of(one)] = of(other); }
    std::size_t add()
    {
        m_next.push_back(m_next.size());
        return m_next.size() - 1;
    }

private:
    std::vector<std::size_t> m_next;
};

} // namespace

Result<std::vector<std::pair<std::string, OperationIndices>>>
independentGroupsOf(const History& history, const OperationIndices& places)
{
    constexpr std::size_t maxNamed = 4;
    UnionFind groups;
    std::map<std::string, std::size_t> registers;
    std::vector<std::optional<std::size_t>> numberOf;
    for (const auto place : places) {
        const auto accesses = accessesOf(history.operations()[place]);
        if (!accesses) {
            return accesses.error();
        }
        auto& number = numberOf.emplace_back();
        for (const auto& access : *accesses) {
            const auto [reg, isNew] = registers.try_emplace(access.reg, 0);
            reg->second = isNew ? groups.add() : reg->second;
            groups.join(reg->second, number.value_or(reg->second));
            number = reg->second;
        }
    }
    std::map<std::size_t, std::pair<std::string, OperationIndices>> found;
    std::map<std::size_t, std::size_t> named;
    for (const auto& [name, number] : registers) {
        auto& text = found[groups.of(number)].first;
        const auto count = ++named[groups.of(number)];
        text += count > maxNamed + 1 ? ""
                                     : (count == 1 ? "" : " ")
                + (count > maxNamed ? std::string("…") : history::plainTextOf(name));
    }
    for (std::size_t i = 0; i < places.size(); ++i) {
        if (numberOf[i]) {
            found[groups.of(*numberOf[i])].second.push_back(places[i]);
        }
    }
    std::vector<std::pair<std::string, OperationIndices>> all;
    for (auto& [number, group] : found) {
        all.push_back(std::move(group));
    }
    std::ranges::sort(all);
    return all;
}

std::set<std::string> keysOf(const History& history)
{
    std::set<std::string> keys;
    for (const auto& operation : history.operations()) {
        if (!operation.key.empty()) {
            keys.insert(operation.key.str());
        }
        if (operation.action != Action::Transaction) {
            continue;
        }
        if (const auto accesses = accessesOf(operation)) {
            for (const auto& access : *accesses) {
                keys.insert(access.reg);
            }
        }
    }
    return keys;
}

std::unique_ptr<ObjectHistory> makeMultiRegisterHistory(const History& history,
                                                        const OperationIndices& places,
                                                        SearchBudget& meter)
{
    return std::make_unique<MultiRegisterHistory>(history, places, meter);
}

} // namespace lightcone::analysis::checkers

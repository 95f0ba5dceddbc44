#include "engine/analysis/checkers/linearizability/machine_search.h"
#include "engine/analysis/checkers/linearizability/object_history.h"
#include "engine/analysis/checkers/linearizability/text_machine.h"
#include "engine/analysis/history/jepsen/edn.h"

#include <algorithm>
#include <optional>
#include <string_view>

namespace lightcone::analysis::checkers {

namespace {

bool isListDatum(const Datum& value)
{
    return value && (value->view().starts_with('[') || value->view().starts_with('('));
}

bool isTextDatum(const Datum& value)
{
    return value && value->view().starts_with('"');
}

/// Converts a string or a list to plain text. A missing value becomes the empty text. List elements
/// are concatenated, so one list is a prefix of another if the same holds for their texts.
std::string contentOf(const Datum& value)
{
    if (!isListDatum(value)) {
        return value ? history::plainTextOf(*value) : std::string();
    }
    std::string content;
    const auto list = history::edn::Reader(*value).next();
    for (const auto& element : (*list)->children) {
        content += history::edn::toText(element) + " ";
    }
    return content;
}

class TextHistory final : public ObjectHistory
{
public:
    TextHistory(const History& history, const OperationIndices& places, bool isList,
                SearchBudget& meter)
        : m_history(history)
        , m_budget(meter)
    {
        for (const auto place : places) {
            const auto& operation = history.operations()[place];
            const bool says =
                operation.ending == OperationStatus::Ok || operation.action != Action::Read;
            if (operation.ending == OperationStatus::Failed || !says) {
                continue;
            }
            TextStep step;
            step.span = {operation.invoked, operation.ended(), place};
            step.kind = operation.action == Action::Read ? TextStep::Kind::Read
                : operation.action == Action::Write      ? TextStep::Kind::Write
                                                         : TextStep::Kind::Append;
            step.text = step.kind != TextStep::Kind::Append ? contentOf(operation.value)
                : isList ? (operation.value ? operation.value->str() : "nil") + " "
                         : contentOf(operation.value);
            m_steps.push_back(std::move(step));
        }
        m_key = places.empty() ? SmallText() : history.operations()[places.front()].key;
        m_initial = contentOf(history.initialOf(m_key));
    }

    SearchOutcome findOrder(std::uint64_t place) override { return search(place, m_initial); }

    std::vector<Datum> possibleValuesAt(std::size_t) override { return {}; }

    /// Tries the result of the first read as the initial value, and returns it if the history is
    /// then linearizable.
    std::vector<InitialValue> findPossibleStarts() override
    {
        const TextStep* first = nullptr;
        for (const auto& step : m_steps) {
            if (step.kind == TextStep::Kind::Read
                && (first == nullptr || step.span.ended < first->span.ended)) {
                first = &step;
            }
        }
        if (first == nullptr || search(everything, first->text) != SearchOutcome::Order) {
            return {};
        }
        return {{m_key.str(), m_history.operations()[first->span.operation].value}};
    }

private:
    SearchOutcome search(std::uint64_t place, const std::string& initial)
    {
        std::vector<TextStep> steps;
        for (const auto& step : m_steps) {
            const bool isOpen = step.span.ended > place;
            if (step.span.invoked <= place && !(isOpen && step.kind == TextStep::Kind::Read)) {
                steps.push_back(step);
                steps.back().span.ended = isOpen ? OperationSpan::never : step.span.ended;
            }
        }
        TextMachine machine(std::move(steps), initial);
        MachineSearch search(machine, m_budget);
        return runSearch(search);
    }

    const History& m_history;
    SearchBudget& m_budget;
    SmallText m_key;
    std::string m_initial;
    std::vector<TextStep> m_steps;
};

} // namespace

Result<std::unique_ptr<ObjectHistory>>
makeTextHistory(const History& history, const OperationIndices& places, SearchBudget& meter)
{
    // Infer from the values of reads and writes whether the object is a string or a list. Appended
    // values cannot decide this, because a list may contain strings.
    const Operation* kind = nullptr;
    for (const auto place : places) {
        const auto& operation = history.operations()[place];
        if (operation.action == Action::Append || !operation.value) {
            continue;
        }
        const bool isList = isListDatum(operation.value);
        if (!isList && !isTextDatum(operation.value)) {
            return fail("expected a string or a list in a history with :append, found "
                            + operation.value->str(),
                        operation.line);
        }
        kind = kind == nullptr ? &operation : kind;
        if (isList != isListDatum(kind->value)) {
            return fail("expected a " + std::string(isList ? "string" : "list") + ", as at line "
                            + std::to_string(kind->line) + ", found " + operation.value->str(),
                        operation.line);
        }
    }
    const bool isList = kind != nullptr && isListDatum(kind->value);
    return std::unique_ptr<ObjectHistory>(
        std::make_unique<TextHistory>(history, places, isList, meter));
}

} // namespace lightcone::analysis::checkers

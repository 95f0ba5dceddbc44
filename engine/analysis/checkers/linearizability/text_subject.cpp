#include "engine/analysis/checkers/linearizability/machine_search.h"
#include "engine/analysis/checkers/linearizability/subject.h"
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

/// Absence is the empty text and the empty list. The elements of a list are written one after the
/// other, so a list is a prefix of another if its text is.
std::string contentOf(const Datum& value)
{
    if (!isListDatum(value)) {
        return value ? history::plain(*value) : std::string();
    }
    std::string content;
    const auto list = history::edn::Reader(*value).next();
    for (const auto& element : (*list)->children) {
        content += history::edn::toText(element) + " ";
    }
    return content;
}

class TextSubject final : public Subject
{
public:
    TextSubject(const History& history, const OperationIndices& places, bool isList, Meter& meter)
        : m_history(history)
        , m_meter(meter)
    {
        for (const auto place : places) {
            const auto& operation = history.operations()[place];
            const bool says = operation.ending == Ending::Ok || operation.action != Action::Read;
            if (operation.ending == Ending::Failed || !says) {
                continue;
            }
            TextStep step;
            step.span = {operation.invoked, operation.ended(), place};
            step.what = operation.action == Action::Read ? TextStep::What::Read
                : operation.action == Action::Write      ? TextStep::What::Write
                                                         : TextStep::What::Append;
            step.text = step.what != TextStep::What::Append ? contentOf(operation.value)
                : isList ? (operation.value ? operation.value->str() : "nil") + " "
                         : contentOf(operation.value);
            m_steps.push_back(std::move(step));
        }
        m_key = places.empty() ? SmallText() : history.operations()[places.front()].key;
        m_initial = contentOf(history.initialOf(m_key));
    }

    Found findOrder(std::uint64_t place) override { return search(place, m_initial); }

    std::vector<Datum> couldHold(std::size_t) override { return {}; }

    /// The first read may have seen the initial value.
    std::vector<Start> couldStart() override
    {
        const TextStep* first = nullptr;
        for (const auto& step : m_steps) {
            if (step.what == TextStep::What::Read
                && (first == nullptr || step.span.ended < first->span.ended)) {
                first = &step;
            }
        }
        if (first == nullptr || search(everything, first->text) != Found::Order) {
            return {};
        }
        return {{m_key.str(), m_history.operations()[first->span.operation].value}};
    }

private:
    Found search(std::uint64_t place, const std::string& initial)
    {
        std::vector<TextStep> steps;
        for (const auto& step : m_steps) {
            const bool isOpen = step.span.ended > place;
            if (step.span.invoked <= place && !(isOpen && step.what == TextStep::What::Read)) {
                steps.push_back(step);
                steps.back().span.ended = isOpen ? Span::never : step.span.ended;
            }
        }
        TextMachine machine(std::move(steps), initial);
        MachineSearch search(machine, m_meter);
        return keepOrderOf(search);
    }

    const History& m_history;
    Meter& m_meter;
    SmallText m_key;
    std::string m_initial;
    std::vector<TextStep> m_steps;
};

} // namespace

Result<std::unique_ptr<Subject>> textSubject(const History& history, const OperationIndices& places,
                                             Meter& meter)
{
    // The values that were written and read show whether it is a text or a list. A list may contain
    // texts.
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
    return std::unique_ptr<Subject>(std::make_unique<TextSubject>(history, places, isList, meter));
}

} // namespace lightcone::analysis::checkers

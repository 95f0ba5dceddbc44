#include "engine/analysis/checkers/linearizability/linearizability.h"

#include "engine/analysis/checkers/linearizability/models.h"
#include "engine/analysis/checkers/linearizability/object_history.h"
#include "engine/describe/utf8.h"

#include <algorithm>
#include <array>
#include <map>
#include <memory>
#include <utility>

namespace lightcone::analysis::checkers {

namespace {

/// The operations on one object, such as a key. Each object is checked independently.
struct HistoryPartition
{
    std::string key;
    OperationIndices indices;
};

/// Returns whether the operation's response depends on the object's value, as that of a read does.
bool tells(const Operation& operation)
{
    const bool changesBlindly = operation.action == Action::Write
        || operation.action == Action::Append
        || (operation.action == Action::Delete && !operation.deleted);
    return operation.ending == OperationStatus::Ok && (operation.missed || !changesBlindly);
}

bool isPartialDelete(const Operation& operation)
{
    return operation.name.view() == history::partialDeleteName
        && operation.ending != OperationStatus::Failed;
}

/// Returns why the models have no meaning for the operation, or an empty string.
std::string_view whyOutsideModels(const Operation& operation)
{
    if (operation.error.view() == history::siblingsError) {
        return "a read returned several concurrent values, and linearizability is defined for one";
    }
    return operation.error.view() == history::foreignReplyError
        ? "a response is not the result of a key-value operation"
        : "";
}

/// Checks whether the history of one object is linearizable.
class ObjectChecker
{
public:
    ObjectChecker(const History& history, const HistoryPartition& part,
                  ObjectHistory& objectHistory, Instant end)
        : m_history(history)
        , m_part(part)
        , m_object(objectHistory)
        , m_end(end)
    {
        m_result.key = part.key;
        m_result.operations = part.indices.size();
        m_result.completed =
            static_cast<std::size_t>(std::ranges::count_if(part.indices, [&](std::uint32_t place) {
                return of(place).ending == OperationStatus::Ok;
            }));
        m_result.isObserved = std::ranges::any_of(
            part.indices, [&](std::uint32_t place) { return tells(of(place)); });
    }

    KeyResult run()
    {
        switch (searchUpTo(ObjectHistory::everything)) {
        case SearchOutcome::Order:
            m_result.status = VerdictStatus::Holds;
            break;
        case SearchOutcome::LimitReached:
            m_result.status = VerdictStatus::NotChecked;
            return std::move(m_result);
        case SearchOutcome::None:
            m_result.status = VerdictStatus::Violated;
            narrow();
            break;
        }
        withholdUnfoundedVerdict();
        assignPoints();
        return std::move(m_result);
    }

private:
    [[nodiscard]] const Operation& of(std::size_t place) const
    {
        return m_history.operations()[place];
    }

    /// A response outside the models fits any order. So an order proves nothing, but the lack of
    /// one is a violation among the other responses. A partial delete may also explain a later
    /// violation.
    void withholdUnfoundedVerdict()
    {
        const auto culprit = m_result.culprit;
        for (const auto place : m_part.indices) {
            auto why = culprit ? std::string_view() : whyOutsideModels(of(place));
            if (culprit && of(*culprit).hasVersions && isPartialDelete(of(place))
                && of(place).invoked < of(*culprit).closed) {
                why = "a delete with a context may leave other values of the key";
            }
            if (!why.empty()) {
                m_result.status = VerdictStatus::NotChecked;
                m_result.whyUncheckable = why;
                m_result.culprit.reset();
                m_result.order.clear();
                m_result.possibleValues.clear();
                return;
            }
        }
    }

    SearchOutcome searchUpTo(std::uint64_t place)
    {
        const auto found = m_object.findOrder(place);
        if (found == SearchOutcome::Order) {
            m_result.order = m_object.order();
        }
        return found;
    }

    /// Finds the first completion that makes the history non-linearizable. Bisection works because
    /// every prefix of a linearizable history is linearizable.
    void narrow()
    {
        std::vector<std::uint32_t> ends;
        std::ranges::copy_if(m_part.indices, std::back_inserter(ends), [&](std::uint32_t place) {
            return of(place).ending == OperationStatus::Ok;
        });
        std::ranges::sort(ends, {}, [&](std::uint32_t place) { return of(place).closed; });
        std::size_t possible = 0; // completions in the longest prefix known to be linearizable
        std::size_t impossible = ends.size();
        while (impossible - possible > 1) {
            const auto middle = possible + (impossible - possible) / 2;
            const auto found = searchUpTo(of(ends[middle - 1]).closed);
            if (found == SearchOutcome::LimitReached) {
                break;
            }
            (found == SearchOutcome::Order ? possible : impossible) = middle;
        }
        const auto culprit = ends[impossible - 1];
        m_result.culprit = culprit;
        m_result.order.clear();
        if (impossible - possible == 1) {
            (void)searchUpTo(of(culprit).closed - 1);
        }
        m_result.possibleValues = m_object.possibleValuesAt(culprit);
    }

    /// Assigns a linearization point to each operation of the order. The point lies halfway between
    /// the earliest and the latest time that the operation's interval and the order allow.
    void assignPoints()
    {
        const auto& order = m_result.order;
        std::vector<Instant> earliest(order.size());
        Instant bound = Instant::min();
        for (std::size_t i = 0; i < order.size(); ++i) {
            bound = std::max(bound, of(order[i]).at);
            earliest[i] = bound;
        }
        m_result.linearizationPoints.resize(order.size());
        bound = Instant::max();
        for (std::size_t i = order.size(); i-- > 0;) {
            const auto& operation = of(order[i]);
            const bool open = operation.closed == Operation::never;
            bound = std::min(bound, std::max(open ? m_end : operation.until, operation.at));
            const auto latest = std::max(bound, earliest[i]);
            m_result.linearizationPoints[i] = earliest[i] + (latest - earliest[i]) / 2;
        }
    }

    const History& m_history;
    const HistoryPartition& m_part;
    ObjectHistory& m_object;
    Instant m_end; ///< the end of the history
    KeyResult m_result;
};

Result<std::unique_ptr<ObjectHistory>> subjectOf(const History& history, ObjectModel model,
                                                 const HistoryPartition& part, SearchBudget& meter)
{
    switch (model) {
    case ObjectModel::Append:
        return makeTextHistory(history, part.indices, meter);
    case ObjectModel::MultiRegister:
        return makeMultiRegisterHistory(history, part.indices, meter);
    case ObjectModel::Register:
    case ObjectModel::CasRegister:
    case ObjectModel::Kv:
    case ObjectModel::Mutex:
        break;
    }
    return makeRegisterHistory(history, part.indices, meter);
}

/// Splits the history into objects that can be checked independently. Fails if the model does not
/// support one of the operations.
Result<std::vector<HistoryPartition>> partsOf(const History& history, ObjectModel model)
{
    std::map<std::string, OperationIndices, std::less<>> keys;
    for (std::size_t place = 0; place < history.operations().size(); ++place) {
        const auto& operation = history.operations()[place];
        if (!supportsAction(model, operation.action)) {
            return fail("expected an operation that the model " + std::string(nameOf(model))
                            + " supports (" + std::string(supportedActionsText(model)) + "), found "
                            + operation.name.str(),
                        operation.line);
        }
        const bool saysNothing = operation.ending == OperationStatus::Failed
            || (operation.ending == OperationStatus::Unknown && operation.action == Action::Read);
        if (history.keyed() && operation.key.empty() && saysNothing) {
            continue;
        }
        auto key = keys.find(operation.key.view());
        key = key != keys.end() ? key : keys.try_emplace(operation.key.str()).first;
        key->second.push_back(static_cast<std::uint32_t>(place));
    }
    std::vector<HistoryPartition> parts;
    for (auto& [key, places] : keys) {
        if (model != ObjectModel::MultiRegister) {
            parts.push_back({key, std::move(places)});
            continue;
        }
        auto groups = independentGroupsOf(history, places);
        if (!groups) {
            return groups.error();
        }
        for (auto& [name, group] : *groups) {
            parts.push_back({key.empty() ? name : key, std::move(group)});
        }
    }
    return parts;
}

/// Returns a remark that shows how the observed value differs from a possible value that is
/// displayed identically. For example, a symbol is displayed like a string, and long values are
/// truncated.
std::string hiddenDifference(const Operation& culprit, const std::vector<Datum>& couldHold)
{
    const auto& seen = culprit.missed   ? culprit.found
        : culprit.action == Action::Cas ? culprit.expected
                                        : culprit.value;
    for (const auto& value : couldHold) {
        if (!seen || !value || value == seen
            || history::displayText(value) != history::displayText(seen)) {
            continue;
        }
        const auto one = seen->view();
        const auto same =
            static_cast<std::size_t>(std::ranges::mismatch(one, value->view()).in1 - one.begin());
        const auto from = describe::utf8Prefix(one, same).size();
        const auto rest = [&](std::string_view text) {
            return (from == 0 ? "" : "…")
                + std::string(describe::utf8Prefix(text.substr(from), 20));
        };
        return " (they differ: " + rest(one) + " is not " + rest(value->view()) + ")";
    }
    return {};
}

} // namespace

void LinearizabilityResult::mergeStatus(VerdictStatus other)
{
    constexpr std::array order{VerdictStatus::Holds, VerdictStatus::Suspect,
                               VerdictStatus::NotChecked, VerdictStatus::Violated};
    status = *std::max(std::ranges::find(order, status), std::ranges::find(order, other));
}

std::string_view LinearizabilityResult::whyUncheckable() const
{
    const auto found = std::ranges::find_if(
        keys, [](const KeyResult& key) { return !key.whyUncheckable.empty(); });
    return found != keys.end() ? found->whyUncheckable : std::string_view();
}

const KeyResult* LinearizabilityResult::worstKey(const History& history) const
{
    const KeyResult* worst = nullptr;
    const auto endOf = [&](const KeyResult& key) {
        return history.operations()[*key.culprit].closed;
    };
    for (const auto& key : keys) {
        if (key.culprit
            && (worst == nullptr || key.status > worst->status
                || (key.status == worst->status && endOf(key) < endOf(*worst)))) {
            worst = &key;
        }
    }
    return worst;
}

Verdict verdictOf(const History& history, const LinearizabilityResult& result)
{
    const auto& operations = history.operations();
    if (result.status == VerdictStatus::NotChecked) {
        const auto why = result.whyUncheckable();
        return Verdict::notChecked(why.empty() ? "the search for an order gave up"
                                               : std::string(why));
    }
    const auto* key = result.worstKey(history);
    if (key == nullptr) {
        const auto answered =
            std::ranges::count(operations, OperationStatus::Ok, &Operation::ending);
        if (answered > 0 && !observesAnyValue(history)) {
            return Verdict::holds(0, std::string(nothingWasRead));
        }
        return Verdict::holds(static_cast<std::uint64_t>(answered),
                              "no read or write was answered");
    }
    const auto& culprit = operations[*key->culprit];
    auto verdict = key->status == VerdictStatus::Suspect
        ? Verdict::suspect(violationText(history, *key), culprit.reply)
        : Verdict::violated(violationText(history, *key), culprit.reply);
    verdict.earlier = culprit.request;
    return verdict;
}

std::optional<std::string> whyNothingToCheck(const History& history)
{
    const auto& operations = history.operations();
    if (operations.empty()) {
        const auto others = history.nemesisEvents().size();
        return "expected client operations, found "
            + (others == 0 ? std::string("none")
                           : "only " + std::to_string(others) + " from the nemesis");
    }
    if (std::ranges::any_of(operations, [](const Operation& each) {
            return each.ending == OperationStatus::Ok || !whyOutsideModels(each).empty();
        })) {
        return std::nullopt;
    }
    return "expected at least one completed operation, found " + std::to_string(operations.size())
        + " that failed or have an unknown outcome: there is nothing to check";
}

bool observesAnyValue(const History& history)
{
    return std::ranges::any_of(history.operations(), tells);
}

Result<LinearizabilityResult> checkLinearizability(const History& history, ObjectModel model,
                                                   const SearchLimits& limits)
{
    const auto parts = partsOf(history, model);
    if (!parts) {
        return parts.error();
    }
    Instant end{};
    for (const auto& operation : history.operations()) {
        end = std::max(end, operation.until);
    }
    LinearizabilityResult result;
    SearchBudget meter(limits.steps, limits.memory, limits.stop);
    for (const auto& part : *parts) {
        // Report errors before the search, which can take long.
        if (model != ObjectModel::Append) {
            break;
        }
        if (const auto subject = subjectOf(history, model, part, meter); !subject) {
            return subject.error();
        }
    }
    for (const auto& part : *parts) {
        const auto subject = subjectOf(history, model, part, meter);
        if (!subject) {
            return subject.error();
        }
        result.keys.push_back(ObjectChecker(history, part, **subject, end).run());
        result.keys.back().hitMemoryLimit = meter.takeOutOfMemory();
        result.mergeStatus(result.keys.back().status);
    }
    result.steps = meter.steps();
    return result;
}

void findInitialValues(const History& history, ObjectModel model, const SearchLimits& limits,
                       LinearizabilityResult& result)
{
    const auto parts = partsOf(history, model);
    SearchBudget meter(limits.steps, limits.memory, limits.stop);
    for (std::size_t i = 0; parts && i < parts->size(); ++i) {
        auto& key = result.keys[i];
        if (key.status != VerdictStatus::Violated || key.outside != OutsideWrite::None
            || history.hasUnknownStart()) {
            continue;
        }
        if (const auto subject = subjectOf(history, model, (*parts)[i], meter)) {
            key.possibleInitialValues = (*subject)->findPossibleStarts();
        }
    }
}

std::string violationText(const History& history, const KeyResult& key)
{
    if (!key.culprit) {
        return {};
    }
    const auto& culprit = history.operations()[*key.culprit];
    const bool mutex = culprit.action == Action::Acquire || culprit.action == Action::Release;
    const auto what = history::describe(culprit);
    if (key.outside == OutsideWrite::OfTheValue) {
        return what + ", but no known client wrote that value";
    }
    const auto* doubt = key.outside == OutsideWrite::Before
        ? ", but another client may have changed the key before"
        : "";
    const auto thing = !key.key.empty() ? history::displayText(key.key)
        : mutex                         ? std::string("the mutex")
                                        : std::string("the register");
    std::string could;
    for (std::size_t i = 0; i < key.possibleValues.size(); ++i) {
        const auto& value = key.possibleValues[i];
        could += i == 0 ? "" : i + 1 == key.possibleValues.size() ? " or " : ", ";
        could += mutex ? (value ? "held" : "free") : history::displayText(value);
    }
    if (could.empty()) {
        return what + " has no place in any order of the operations on " + thing + doubt;
    }
    return what + ", where " + thing + " could only have " + (mutex ? "been " : "held ") + could
        + hiddenDifference(culprit, key.possibleValues) + doubt;
}

} // namespace lightcone::analysis::checkers

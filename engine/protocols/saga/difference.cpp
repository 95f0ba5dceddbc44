#include "engine/protocols/saga/difference.h"

#include <algorithm>

namespace lightcone::protocols::saga {
namespace {

bool isPartOf(const LocalTransaction& deed, const Operation& operation)
{
    return std::ranges::any_of(deed.operations,
                               [&](const Operation& each) { return &each == &operation; });
}

/// Returns the last `read` operation before `set` that saved a value under `name`. Returns nullopt
/// if that operation read another number than `set` changes.
std::optional<DifferenceBasis> readInto(const std::string& name, const SagaPlan& plan,
                                        std::uint32_t step, const Operation& set,
                                        const Values& values)
{
    std::optional<DifferenceBasis> basis;
    const auto follow = [&](const LocalTransaction& deed, std::uint32_t at) {
        DifferenceBasis here{isPartOf(deed, set), name, at, 0};
        for (const auto& each : deed.operations) {
            if (&each == &set) {
                break;
            }
            const bool isOwn = plan.steps[at].service == plan.steps[step].service
                && keyOf(each, values) == keyOf(set, values);
            if (each.verb != OperationKind::Read) {
                here.changesBefore += isOwn ? 1 : 0;
            } else if (each.into == name) {
                basis = isOwn ? std::optional(here) : std::nullopt;
            }
        }
    };
    for (std::uint32_t at = 0; at <= step; ++at) {
        follow(plan.steps[at].action, at);
    }
    if (const auto& undo = plan.steps[step].undo; undo && isPartOf(*undo, set)) {
        follow(*undo, step);
    }
    return basis;
}

} // namespace

const std::string& keyOf(const Operation& operation, const Values& values)
{
    const auto given = values.find(operation.key);
    return operation.keyIsParameter && given != values.end() ? given->second : operation.key;
}

std::optional<DifferenceBasis> basisOf(const SagaPlan& plan, std::uint32_t step,
                                       const Operation& set, const Values& values)
{
    int fresh = 0;
    int old = 0;
    std::optional<DifferenceBasis> added;
    for (const auto& term : set.sum) {
        std::optional<DifferenceBasis> basis;
        if (term.kind == SumTerm::Kind::Value) {
            basis = readInto(term.name, plan, step, set, values);
        } else if (term.kind == SumTerm::Kind::Key && term.name == keyOf(set, values)) {
            basis.emplace();
        }
        if (basis) {
            (basis->isFresh ? fresh : old) += term.minus ? -1 : 1;
            added = basis->isFresh || term.minus ? added : basis;
        }
    }
    // If the sum uses the number's current value, as in `set cash cash + 30`, it already includes
    // the changes of all other sagas. In a compensation, this holds for any use of the current
    // value.
    if (fresh == 1 || (fresh != 0 && !isPartOf(plan.steps[step].action, set))) {
        return DifferenceBasis{};
    }
    return fresh == 0 && old == 1 ? added : std::nullopt;
}

bool overwritesNumber(const SagaPlan& plan, std::uint32_t step, const LocalTransaction& deed,
                      const std::string& key, const Values& values)
{
    return std::ranges::any_of(deed.operations, [&](const Operation& each) {
        return each.verb == OperationKind::Set && keyOf(each, values) == key
            && !basisOf(plan, step, each, values);
    });
}

bool isBuiltOnLater(const SagaPlan& plan, std::uint32_t step, const Operation& operation,
                    const Values& values)
{
    bool isLater = false;
    bool isBuiltOn = false;
    const auto follow = [&](const LocalTransaction& deed, std::uint32_t at) {
        for (const auto& each : deed.operations) {
            if (isLater && each.verb == OperationKind::Set
                && plan.steps[at].service == plan.steps[step].service
                && keyOf(each, values) == keyOf(operation, values)) {
                const auto basis = basisOf(plan, at, each, values);
                isBuiltOn = isBuiltOn || (basis && !basis->isFresh);
            }
            isLater = isLater || &each == &operation;
        }
    };
    for (std::uint32_t at = 0; at < plan.steps.size(); ++at) {
        follow(plan.steps[at].action, at);
    }
    for (auto at = static_cast<std::uint32_t>(plan.steps.size()); at-- > 0;) {
        if (const auto& undo = plan.steps[at].undo) {
            follow(*undo, at);
        }
    }
    return isBuiltOn;
}

} // namespace lightcone::protocols::saga

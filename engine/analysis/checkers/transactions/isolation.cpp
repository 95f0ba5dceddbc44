#include "engine/analysis/checkers/transactions/isolation.h"

#include "engine/analysis/checkers/transactions/anomaly.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace lightcone::analysis::checkers {

namespace {

using enum Isolation;

struct IsolationModel
{
    Isolation model;
    std::array<std::string_view, 3> names; ///< the model's name, then its aliases
    Isolation weaker; ///< the models that this model directly implies
    CycleKind cycle; ///< the least severe kind of cycle that this model forbids
    CycleOrder order = CycleOrder::Data;
};

// clang-format off
constexpr std::array<IsolationModel, 14> isolationModels{{
    {ReadUncommitted, {"read-uncommitted", "PL-1"}, None, CycleKind::G0},
    {ReadCommitted, {"read-committed", "PL-2"}, ReadUncommitted, CycleKind::G1c},
    {ReadAtomic, {"read-atomic"}, ReadCommitted, CycleKind::G1c},
    {RepeatableRead, {"repeatable-read", "PL-2.99"}, ReadCommitted, CycleKind::G2},
    {SnapshotIsolation, {"snapshot-isolation", "PL-SI"}, ReadAtomic, CycleKind::Nonadjacent},
    {Serializable, {"serializable", "PL-3", "conflict-serializable"},
     RepeatableRead | SnapshotIsolation, CycleKind::G2},
    {StrongSessionReadUncommitted, {"strong-session-read-uncommitted", "strong-session-PL-1"},
     ReadUncommitted, CycleKind::G0, CycleOrder::Process},
    {StrongSessionReadCommitted, {"strong-session-read-committed", "strong-session-PL-2"},
     ReadCommitted | StrongSessionReadUncommitted, CycleKind::G1c, CycleOrder::Process},
    {StrongSessionSnapshotIsolation, {"strong-session-snapshot-isolation"},
     SnapshotIsolation | StrongSessionReadCommitted, CycleKind::Nonadjacent, CycleOrder::Process},
    {StrongSessionSerializable, {"strong-session-serializable"},
     Serializable | StrongSessionSnapshotIsolation, CycleKind::G2, CycleOrder::Process},
    {StrongReadUncommitted, {"strong-read-uncommitted", "strong-PL-1"},
     StrongSessionReadUncommitted, CycleKind::G0, CycleOrder::RealTime},
    {StrongReadCommitted, {"strong-read-committed", "strong-PL-2"},
     StrongSessionReadCommitted | StrongReadUncommitted, CycleKind::G1c, CycleOrder::RealTime},
    {StrongSnapshotIsolation, {"strong-snapshot-isolation"},
     StrongSessionSnapshotIsolation | StrongReadCommitted, CycleKind::Nonadjacent,
     CycleOrder::RealTime},
    {StrictSerializable, {"strict-serializable", "PL-SS", "strong-serializable"},
     StrongSessionSerializable | StrongSnapshotIsolation, CycleKind::G2, CycleOrder::RealTime},
}};
// clang-format on

bool overlap(Isolation one, Isolation other)
{
    return (static_cast<unsigned>(one) & static_cast<unsigned>(other)) != 0;
}

/// Returns all weaker models that `models` imply, directly or transitively.
Isolation weakerThan(Isolation models)
{
    auto weaker = None;
    for (auto each = isolationModels.rbegin(); each != isolationModels.rend(); ++each) {
        weaker = overlap(models | weaker, each->model) ? weaker | each->weaker : weaker;
    }
    return weaker;
}

template <class Holds>
Isolation modelsWhere(Holds holds)
{
    auto models = None;
    for (const auto& each : isolationModels) {
        models = holds(each) ? models | each.model : models;
    }
    return models;
}

Isolation strongestOf(Isolation models)
{
    return modelsWhere([&, weaker = weakerThan(models)](const IsolationModel& each) {
        return overlap(models, each.model) && !overlap(weaker, each.model);
    });
}

std::string namesOfModels(Isolation models, std::string_view separator)
{
    std::vector<std::string_view> names;
    for (const auto& each : isolationModels) {
        if (overlap(models, each.model)) {
            names.push_back(each.names.front());
        }
    }
    return fmt::to_string(fmt::join(names, separator));
}

} // namespace

std::vector<Isolation> allIsolations()
{
    std::vector<Isolation> models(isolationModels.size());
    std::ranges::transform(isolationModels, models.begin(), &IsolationModel::model);
    return models;
}

bool implies(Isolation models, Isolation others)
{
    return overlap(models | weakerThan(models), others);
}

Isolation withoutImplying(Isolation models, Isolation others)
{
    return modelsWhere([&](const IsolationModel& each) {
        return implies(models, each.model) && !implies(each.model, others);
    });
}

std::string nameOf(Isolation models)
{
    return namesOfModels(strongestOf(models), ",");
}

Result<Isolation> isolationOf(std::string_view names)
{
    auto models = None;
    while (true) {
        const auto comma = names.find(',');
        auto name = names.substr(0, comma);
        name.remove_prefix(std::min(name.find_first_not_of(' '), name.size()));
        name = name.substr(0, name.find_last_not_of(' ') + 1);
        const auto named = modelsWhere([&](const IsolationModel& each) {
            return !name.empty() && std::ranges::contains(each.names, name);
        });
        if (named == None) {
            return fail(fmt::format("expected {}, found '{}'",
                                    namesOfModels(withoutImplying(StrictSerializable, None), ", "),
                                    truncatedText(name)));
        }
        models = models | named;
        if (comma == std::string_view::npos) {
            return strongestOf(models);
        }
        names.remove_prefix(comma + 1);
    }
}

CycleKind forbiddenCycle(Isolation models, CycleOrder order)
{
    auto kind = CycleKind::None;
    for (const auto& each : isolationModels) {
        if (overlap(models, each.model) && each.order >= order) {
            kind = std::max(kind, each.cycle);
        }
    }
    return kind;
}

bool followsOrder(Isolation models, CycleOrder order)
{
    return forbiddenCycle(models, order) > (order == CycleOrder::Process
                                                ? forbiddenCycle(models, CycleOrder::RealTime)
                                                : CycleKind::None);
}

Isolation modelOfOrder(Isolation models, CycleOrder order)
{
    return strongestOf(modelsWhere([&](const IsolationModel& each) {
        return each.order == order && implies(models, each.model);
    }));
}

Isolation modelsForbidding(CycleKind kind, CycleOrder order)
{
    return modelsWhere(
        [&](const IsolationModel& each) { return each.cycle >= kind && each.order >= order; });
}

} // namespace lightcone::analysis::checkers

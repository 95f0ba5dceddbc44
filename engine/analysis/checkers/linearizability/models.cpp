#include "engine/analysis/checkers/linearizability/models.h"

#include <algorithm>
#include <array>

namespace lightcone::analysis::checkers {

namespace {

struct ModelEntry
{
    ObjectModel model;
    std::string_view name;
    std::string_view actions;
};

constexpr std::array modelEntries{
    ModelEntry{ObjectModel::Register, "register", "read and write"},
    ModelEntry{ObjectModel::CasRegister, "cas-register", "read, write and cas"},
    ModelEntry{ObjectModel::Kv, "kv", "read (get), write (put), cas and delete"},
    ModelEntry{ObjectModel::Append, "append", "read (get), write (put) and append"},
    ModelEntry{ObjectModel::Mutex, "mutex", "acquire and release"},
    ModelEntry{ObjectModel::MultiRegister, "multi-register", "txn"},
};

const ModelEntry& entryOf(ObjectModel model)
{
    return *std::ranges::find(modelEntries, model, &ModelEntry::model);
}

} // namespace

std::optional<ObjectModel> modelOf(std::string_view name)
{
    const auto known = std::ranges::find(modelEntries, name, &ModelEntry::name);
    return known == modelEntries.end() ? std::nullopt : std::optional(known->model);
}

std::string_view nameOf(ObjectModel model)
{
    return entryOf(model).name;
}

std::string_view supportedActionsText(ObjectModel model)
{
    return entryOf(model).actions;
}

std::string modelNames()
{
    std::string names;
    for (const auto& entry : modelEntries) {
        const bool isLast = &entry == &modelEntries.back();
        names += (names.empty() ? "" : isLast ? " or " : ", ") + std::string(entry.name);
    }
    return names;
}

bool supportsAction(ObjectModel model, Action action)
{
    switch (action) {
    case Action::Read:
    case Action::Write:
        return model != ObjectModel::Mutex && model != ObjectModel::MultiRegister;
    case Action::Cas:
        return model == ObjectModel::CasRegister || model == ObjectModel::Kv;
    case Action::Delete:
        return model == ObjectModel::Kv;
    case Action::Append:
        return model == ObjectModel::Append;
    case Action::Acquire:
    case Action::Release:
        return model == ObjectModel::Mutex;
    case Action::Transaction:
        return model == ObjectModel::MultiRegister;
    case Action::Other:
        break;
    }
    return false;
}

ObjectModel simplestModelFor(const History& history)
{
    auto model = ObjectModel::Register;
    for (const auto& operation : history.operations()) {
        switch (operation.action) {
        case Action::Append:
            return ObjectModel::Append;
        case Action::Acquire:
        case Action::Release:
            return ObjectModel::Mutex;
        case Action::Transaction:
            return ObjectModel::MultiRegister;
        case Action::Delete:
        case Action::Other:
            model = ObjectModel::Kv;
            break;
        case Action::Cas:
            model = std::max(model, ObjectModel::CasRegister);
            break;
        case Action::Read:
        case Action::Write:
            break;
        }
    }
    return model;
}

} // namespace lightcone::analysis::checkers

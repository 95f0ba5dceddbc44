#include "engine/analysis/checkers/linearizability/models.h"

#include <algorithm>
#include <array>

namespace lightcone::analysis::checkers {

namespace {

struct ModelEntry
{
    Model model;
    std::string_view name;
    std::string_view actions;
};

constexpr std::array modelEntries{
    ModelEntry{Model::Register, "register", "read and write"},
    ModelEntry{Model::CasRegister, "cas-register", "read, write and cas"},
    ModelEntry{Model::Kv, "kv", "read (get), write (put), cas and delete"},
    ModelEntry{Model::Append, "append", "read (get), write (put) and append"},
    ModelEntry{Model::Mutex, "mutex", "acquire and release"},
    ModelEntry{Model::MultiRegister, "multi-register", "txn"},
};

const ModelEntry& entryOf(Model model)
{
    return *std::ranges::find(modelEntries, model, &ModelEntry::model);
}

} // namespace

std::optional<Model> modelOf(std::string_view name)
{
    const auto known = std::ranges::find(modelEntries, name, &ModelEntry::name);
    return known == modelEntries.end() ? std::nullopt : std::optional(known->model);
}

std::string_view nameOf(Model model)
{
    return entryOf(model).name;
}

std::string_view actionsOf(Model model)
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

bool knows(Model model, Action action)
{
    switch (action) {
    case Action::Read:
    case Action::Write:
        return model != Model::Mutex && model != Model::MultiRegister;
    case Action::Cas:
        return model == Model::CasRegister || model == Model::Kv;
    case Action::Delete:
        return model == Model::Kv;
    case Action::Append:
        return model == Model::Append;
    case Action::Acquire:
    case Action::Release:
        return model == Model::Mutex;
    case Action::Transaction:
        return model == Model::MultiRegister;
    case Action::Other:
        break;
    }
    return false;
}

Model modelFor(const History& history)
{
    auto model = Model::Register;
    for (const auto& operation : history.operations()) {
        switch (operation.action) {
        case Action::Append:
            return Model::Append;
        case Action::Acquire:
        case Action::Release:
            return Model::Mutex;
        case Action::Transaction:
            return Model::MultiRegister;
        case Action::Delete:
        case Action::Other:
            model = Model::Kv;
            break;
        case Action::Cas:
            model = std::max(model, Model::CasRegister);
            break;
        case Action::Read:
        case Action::Write:
            break;
        }
    }
    return model;
}

} // namespace lightcone::analysis::checkers

#pragma once

#include "engine/analysis/history/history.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace lightcone::analysis::history {

/// One name of an Action in history files. In `actionNames`, Jepsen's own name for each action
/// comes first.
struct ActionName
{
    std::string_view name;
    Action action;
};

inline constexpr std::array actionNames{
    ActionName{"read", Action::Read},      ActionName{"r", Action::Read},
    ActionName{"get", Action::Read},       ActionName{"write", Action::Write},
    ActionName{"w", Action::Write},        ActionName{"put", Action::Write},
    ActionName{"cas", Action::Cas},        ActionName{"delete", Action::Delete},
    ActionName{"del", Action::Delete},     ActionName{"remove", Action::Delete},
    ActionName{"append", Action::Append},  ActionName{"acquire", Action::Acquire},
    ActionName{"lock", Action::Acquire},   ActionName{"release", Action::Release},
    ActionName{"unlock", Action::Release}, ActionName{"txn", Action::Transaction},
};

inline Action actionOf(std::string_view name)
{
    const auto known = std::ranges::find(actionNames, name, &ActionName::name);
    return known == actionNames.end() ? Action::Other : known->action;
}

} // namespace lightcone::analysis::history

#pragma once

#include "app/node/settings.h"
#include "engine/core/error.h"

#include <string>
#include <string_view>

/// The verbs for a node that does not run: the ways out after its data was lost, damaged or put
/// back from a copy.
namespace lightcone::node_program {

struct RepairOptions
{
    Settings settings{};
    std::string nodeOptions{}; ///< the options that name this node in the next command
    bool yes = false;
    bool alone = false;
    bool dump = false;
    std::string output{};
    std::string config{}; ///< the file that the settings come from, if any
};

struct RepairCommand
{
    std::string_view name;
    std::string_view help;
    void (*work)(const RepairOptions&);
};

/// nullptr if there is none of that name.
const RepairCommand* findRepairCommand(std::string_view name);

/// One line for each verb.
std::string repairHelp();

/// For Repair::again, ready to paste. Each argument may be empty.
std::string nodeOptionsText(const std::string& config, const std::string& data);

} // namespace lightcone::node_program

#pragma once

#include "app/node/settings.h"
#include "engine/core/error.h"

#include <string>
#include <string_view>

/// The options of the subcommands that repair a stopped node whose data was lost, damaged or
/// restored from a backup.
namespace lightcone::node_program {

struct RepairOptions
{
    Settings settings{};
    std::string nodeOptions{}; ///< the options that identify this node, for suggested commands
    bool yes = false;
    bool alone = false;
    bool dump = false;
    std::string output{};
    std::string config{}; ///< the file that the settings come from, if any
    bool force = false;
};

struct RepairCommand
{
    std::string_view name;
    std::string_view help;
    void (*work)(const RepairOptions&);
};

/// Returns nullptr if no command has that name.
const RepairCommand* findRepairCommand(std::string_view name);

/// Returns the help text, with one line for each subcommand.
std::string repairHelp();

/// Returns the text for RepairOptions::nodeOptions, ready to paste. Each argument may be empty.
std::string nodeOptionsText(const std::string& config, const std::string& data);

} // namespace lightcone::node_program

#pragma once

#include <boost/program_options/option.hpp>

#include <string>
#include <string_view>
#include <vector>

/// The argument forms that all subcommands share. Options::parse() applies them, so no subcommand
/// has to.
namespace lightcone::cli {

/// Returns the subcommand's own name for --duration, such as "time"; empty if it has no other name.
std::string otherNameOfDuration(std::string_view verb);

/// Turns `-` and the names of lessons into paths, and removes passwords from the arguments that do
/// not need them.
void applyCommonForms(std::string_view verb, std::vector<boost::program_options::option>&);

} // namespace lightcone::cli

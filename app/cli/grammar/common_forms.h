#pragma once

#include <boost/program_options/option.hpp>
#include <boost/program_options/options_description.hpp>

#include <string>
#include <string_view>
#include <vector>

/// The argument forms that all subcommands share. Options::parse() applies them, so no subcommand
/// has to.
namespace lightcone::cli {

/// Returns true if the word is in the list, whose words are separated by spaces.
bool listsWord(std::string_view list, std::string_view word);

/// Returns the subcommand's own name for --duration, such as "time"; empty if it has no other name.
std::string otherNameOfDuration(std::string_view verb);

/// Returns true if one of the subcommand's options or positional arguments names an output file.
bool takesOutputFile(std::string_view verb, const boost::program_options::options_description&);

/// Returns the output files that the arguments name.
std::vector<std::string> outputFilesOf(std::string_view verb,
                                       const std::vector<boost::program_options::option>&);

/// Turns `-` and the names of lessons into paths, and removes passwords from the arguments that do
/// not need them.
void applyCommonForms(std::string_view verb, std::vector<boost::program_options::option>&);

} // namespace lightcone::cli

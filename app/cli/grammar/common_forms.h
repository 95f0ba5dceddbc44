#pragma once

#include <boost/program_options/option.hpp>

#include <string>
#include <string_view>
#include <vector>

/// The forms that all verbs share. Options::read() applies them, so no verb knows of them.
namespace lightcone::cli {

/// The verb's own name for --duration; empty if it has no other.
std::string otherNameOfDuration(std::string_view verb);

/// Turns `-` and the names of lessons into paths, and takes passwords out of the words that have no
/// use for them.
void applyCommonForms(std::string_view verb, std::vector<boost::program_options::option>&);

} // namespace lightcone::cli

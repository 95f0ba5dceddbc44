#pragma once

#include <boost/program_options/cmdline.hpp>

namespace lightcone {

/// The style of all command lines. It accepts no abbreviation, because a new option could make an
/// abbreviation in a user's script ambiguous, or change its meaning.
inline constexpr int fullOptionNames = boost::program_options::command_line_style::default_style
    & ~boost::program_options::command_line_style::allow_guessing;

} // namespace lightcone

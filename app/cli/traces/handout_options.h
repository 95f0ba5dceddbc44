#pragma once

#include "app/cli/arguments.h"
#include "engine/explain/episodes/figure/handout.h"

/// The options of `export` that make a handout: its title, its range and its board.
namespace lightcone::cli {

void addHandoutOptions(Options&);

/// Refuses the options that would have no effect in the chosen format and picture.
void checkHandoutOptions(const Options&);

/// Adds the options to those of the timeline. --choices and --rounds narrow the timeline's range.
explain::episodes::HandoutOptions handoutOptionsOf(const Options&, const trace::TracePtr&,
                                                   render::SvgOptions timeline);

} // namespace lightcone::cli

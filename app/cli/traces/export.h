#pragma once

#include "app/cli/arguments.h"
#include "engine/session/runner/recording.h"

#include <string>

namespace lightcone::cli {

/// Writes the run as `export` does if the file's extension names a picture or a page. Returns
/// whether it does.
bool exportIfPicture(const session::Recording&, const std::string& file, const Options&);

} // namespace lightcone::cli

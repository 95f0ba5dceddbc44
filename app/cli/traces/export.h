#pragma once

#include "app/cli/arguments.h"
#include "engine/session/runner/recording.h"

#include <string>

namespace lightcone::cli {

/// Writes the run as `export` does, if the file's extension is that of a picture or a page. Returns
/// false for other extensions.
bool exportIfPicture(const session::Recording&, const std::string& file, const Options&);

} // namespace lightcone::cli

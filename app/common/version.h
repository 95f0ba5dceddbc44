#pragma once

namespace lightcone {

/// What --version says: "0.5.0 (1a2b3c4)", or "0.5.0" for a build outside a git checkout. Nodes and
/// their clients tell each other LIGHTCONE_VERSION alone.
const char* versionWithCommit();

} // namespace lightcone

#pragma once

namespace lightcone {

/// Returns the text of --version: "1.2.3 (1a2b3c4)", or "1.2.3" for a build outside a git checkout.
/// Nodes and their clients exchange only LIGHTCONE_VERSION.
const char* versionWithCommit();

} // namespace lightcone

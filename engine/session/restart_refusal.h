#pragma once

#include <string_view>

namespace lightcone::session {

/// Ends the reason with which a source refuses to restart a real node whose process it does not
/// own. The source gives this reason also while the node is up, so a user can be warned of a crash.
constexpr std::string_view foreignProcessReason =
    " was not started by Lightcone: start it on its own machine";

} // namespace lightcone::session

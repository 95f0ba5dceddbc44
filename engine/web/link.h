#pragma once

#include "engine/core/error.h"
#include "engine/lessons/machine.h"

#include <filesystem>
#include <optional>
#include <string>

namespace lightcone::web {

/// A simulated run for which a link is wanted.
struct LinkRequest
{
    std::string site; ///< the address of a playable site: "https://example.org/course"
    std::filesystem::path resources;
    std::string session; ///< with fingerprints, and with the event at which it opens
    Duration afterEvent{}; ///< how long after that event the cursor is
    /// The task that the user works on. If this is unknown, the grader looks for one.
    std::optional<lessons::AttemptState> attempt{};
};

/// Returns the address of a site without "index.html", and with a final slash. Fails if the text is
/// no http, https or file address of a folder.
Result<std::string> siteAddressOf(std::string_view text);

/// Returns the address of the run on the page of its lesson or puzzle, or else on the playground of
/// its protocol. Fails if a page would refuse the run.
Result<std::string> linkTo(const LinkRequest&);

} // namespace lightcone::web

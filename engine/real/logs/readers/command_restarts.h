#pragma once

#include "engine/real/support/process/program.h"

#include <string_view>

namespace lightcone::real::logs {

/// Returns true if the command has the words `logs -f` or `logs --follow`, as for kubectl, docker
/// and podman, also behind ssh or `sh -c`. Such a command succeeds when its container stops, though
/// the container may start again.
bool followsContainer(const support::process::Program&);

/// Returns true if ssh prints this line when a login is refused. Another attempt would fail too,
/// and repeated failures can lock the user out.
bool isRefusedLogin(std::string_view stderrLine);

} // namespace lightcone::real::logs

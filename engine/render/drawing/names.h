#pragma once

#include "engine/trace/trace.h"

#include <optional>
#include <string>
#include <vector>

/// Host names are often too long for a picture, and most of each is the same in all of them.
namespace lightcone::render {

/// The names without what they have in common, as far as they are long: "etcd-0" for
/// "etcd-0.etcd.prod.svc:2379". Different names stay different.
std::vector<std::string> shortNames(std::vector<std::string> names);

/// A copy whose members have their short names; nothing if no name is long.
std::optional<trace::RunInfo> withShortNames(const trace::RunInfo&);

} // namespace lightcone::render

#pragma once

#include "engine/trace/trace.h"

#include <optional>
#include <string>
#include <vector>

/// Shortens host names, which are often too long for a picture and differ only in a small part.
namespace lightcone::render {

/// Removes the common parts from long names: "etcd-0.etcd.prod.svc:2379" becomes "etcd-0".
/// Different names stay different.
std::vector<std::string> shortNames(std::vector<std::string> names);

/// Returns a copy in which the members have their short names, or nullopt if no name is long.
std::optional<trace::RunInfo> withShortNames(const trace::RunInfo&);

} // namespace lightcone::render

#pragma once

#include "engine/faults/network/link_model.h"

namespace lightcone::faults::actions {

/// Returns the link model at the start of a scenario, or nullopt if the text has no `cluster` line.
std::optional<network::LinkModel> initialLinkModel(std::string_view scenario);

} // namespace lightcone::faults::actions

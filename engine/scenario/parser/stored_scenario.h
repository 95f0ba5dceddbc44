#pragma once

#include "engine/scenario/parser/scenario.h"

#include <string>
#include <string_view>

/// Applies the table of trace/formats/stored_settings.h to scenarios.
namespace lightcone::scenario::parser {

/// Removes the retired settings from the cluster line. Returns the notice for the user, or an empty
/// string if the line has none.
std::string dropRetiredSettings(ClusterLine&);

/// Returns the scenario of a run that `release` saved, with the defaults of that release written
/// out where they have changed since. An empty release stands for a file that names none. Retired
/// settings stay, so that preparePlan() reports them. A text with an error is returned unchanged.
std::string withFormerDefaults(std::string_view scenario, std::string_view release);

/// Returns the text of a lesson with the former defaults that a saved run of that lesson has, so
/// that both run alike. Settings that the lesson sets itself, or offers as a control, stay.
std::string withFormerDefaultsOf(const Scenario& lesson, const Scenario& savedRun);

} // namespace lightcone::scenario::parser

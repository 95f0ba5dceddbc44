#pragma once

#include <string_view>

/// The values of RunInfo::origin that capabilitiesOf() recognises. They are stored in files.
namespace lightcone::trace {

constexpr std::string_view realNodesOrigin = "live";
constexpr std::string_view programsOrigin = "foreign";

/// The prefix for a simulation that continues a run of real nodes and contains that run's events. A
/// name follows the prefix.
constexpr std::string_view continuedOrigin = "what if: ";

/// A real system that ran behind our proxies.
constexpr std::string_view realSystemOrigin = "real system";

/// A run that only polls the status of an existing cluster.
constexpr std::string_view watchedOrigin = "watched";

constexpr std::string_view importedOrigin = "imported";
constexpr std::string_view importedWithoutTimes = "imported, without times";

} // namespace lightcone::trace

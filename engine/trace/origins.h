#pragma once

#include <string_view>

/// The values of About::origin from which capabilitiesOf() follows. Files keep them.
namespace lightcone::trace {

constexpr std::string_view realNodesOrigin = "live";
constexpr std::string_view programsOrigin = "foreign";

/// A simulation that goes on from a run of real nodes, and has its events. A name follows.
constexpr std::string_view continuedOrigin = "what if: ";

/// A real system that ran behind our proxies.
constexpr std::string_view realSystemOrigin = "real system";

/// A run that only polls the status of somebody's cluster.
constexpr std::string_view watchedOrigin = "watched";

constexpr std::string_view importedOrigin = "imported";
constexpr std::string_view importedWithoutTimes = "imported, without times";

} // namespace lightcone::trace

#pragma once

#include "engine/core/time.h"
#include "engine/node/card.h"
#include "engine/node/client.h"

#include <string>
#include <utility>
#include <vector>

/// Fits timeouts to a network. All durations of a protocol grow in proportion to the round trip, so
/// they keep the ratios with which the protocol was simulated. The exception is a duration whose
/// card has a `live` value.
namespace lightcone::real::cluster {

/// The round trip that the default timeouts of protocols and clients are tuned for.
constexpr Duration defaultsRoundTrip = std::chrono::milliseconds(25);

/// The max supported round trip. With a longer one, connections could not be opened in time.
constexpr Duration longestRoundTrip = std::chrono::seconds(1);

/// Timeouts still work for a round trip up to this many times as long as the one they are tuned
/// for.
constexpr int roundTripMargin = 2;

/// Returns the parameters that differ from their defaults at this round trip, as the names and
/// values of a configuration file.
std::vector<std::pair<std::string, std::string>> timeoutsFor(const node::Card&, Duration roundTrip);

/// Returns the round trip that most of the timeouts in `parameters` are tuned for. The parameter
/// record must be complete.
Duration roundTripOf(const node::Card&, const describe::Value& parameters);

/// If any timeout is too short for this round trip, returns the settings that fix it, such as
/// `retry = "600ms", inquiry = "2.5s"`. Otherwise returns an empty string.
std::string longerTimeouts(const node::Card&, const describe::Value& parameters,
                           Duration roundTrip);

/// Returns a client's default timing for a cluster whose timeouts are tuned for the round trip
/// `madeFor`. `distance` is the round trip from the client to the cluster.
node::ClientSettings clientSettingsFor(Duration madeFor, Duration distance);

} // namespace lightcone::real::cluster

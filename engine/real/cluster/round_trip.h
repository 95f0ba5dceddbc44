#pragma once

#include "engine/core/time.h"
#include "engine/node/card.h"
#include "engine/node/client.h"

#include <string>
#include <utility>
#include <vector>

/// Time-outs that fit a network. All durations of a protocol grow in proportion to the round trip,
/// so they keep the ratios with which the protocol was simulated. The exception is a duration whose
/// card has a `live` value.
namespace lightcone::real::cluster {

/// The round trip that the defaults of protocols and clients are made for.
constexpr Duration defaultsRoundTrip = std::chrono::milliseconds(25);

/// Beyond this, connections could not be opened in time.
constexpr Duration longestRoundTrip = std::chrono::seconds(1);

/// Time-outs still fit a round trip that is this many times as long as the one they are made for.
constexpr int roundTripMargin = 2;

/// The parameters that differ from their defaults at this round trip, as a configuration has them.
std::vector<std::pair<std::string, std::string>> timeoutsFor(const node::Card&, Duration roundTrip);

/// The round trip that most time-outs of a complete parameter record are made for.
Duration roundTripOf(const node::Card&, const describe::Value& parameters);

/// If a time-out is too short for this round trip, the settings that mend it, such as
/// `retry = "600ms", inquiry = "2.5s"`. Otherwise empty.
std::string longerTimeouts(const node::Card&, const describe::Value& parameters,
                           Duration roundTrip);

/// A client's default times for a cluster whose time-outs are made for `madeFor`, and that is a
/// round trip of `distance` away.
node::ClientSettings clientSettingsFor(Duration madeFor, Duration distance);

} // namespace lightcone::real::cluster

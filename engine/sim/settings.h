#pragma once

#include "engine/core/dice.h"
#include "engine/core/error.h"
#include "engine/core/time.h"
#include "engine/node/card.h"
#include "engine/node/client.h"
#include "engine/sim/faults.h"

#include <boost/describe.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::sim {

/// The settings of a simulated world. Scenarios' cluster lines and the option --set use the
/// members' names.
struct Settings
{
    std::uint64_t seed = 1;
    std::uint32_t clients = 1;
    LatencyModel latency = LinkModel{}.latency;
    double loss = 0;
    double duplicate = 0;
    double reorder = 0;
    Duration reorderBy = LinkModel{}.reorderBy;
    LatencyModel sync = LatencyModel::constant(std::chrono::microseconds(200));
    Duration flush = std::chrono::milliseconds(5);
    Duration clientTimeout = node::ClientSettings{}.timeout;
    Duration clientBackOff = node::ClientSettings{}.backOff;
    Duration clientPatience = node::ClientSettings{}.patience;
    bool retryRefused = node::ClientSettings{}.retryRefused;
    Bandwidth bandwidth = faults::network::unlimited;
    std::string geography{}; ///< as faults::actions::regionsOf() reads it
    Duration cpuTime{};
    std::uint32_t cpuQueue = 1000;
    Bandwidth nodeBandwidth = faults::network::unlimited;

    /// Whether the members are machines with limits. Only those lose unsent bytes in a crash.
    [[nodiscard]] bool hasLimits() const
    {
        return cpuTime > Duration::zero() || nodeBandwidth != faults::network::unlimited;
    }

    [[nodiscard]] LinkModel link() const;
    [[nodiscard]] node::ClientSettings client() const;
    friend bool operator==(const Settings&, const Settings&) = default;
};
BOOST_DESCRIBE_STRUCT(Settings, (),
                      (seed, clients, latency, loss, duplicate, reorder, reorderBy, sync, flush,
                       clientTimeout, clientBackOff, clientPatience, retryRefused, bandwidth,
                       geography, cpuTime, cpuQueue, nodeBandwidth))

/// One card for each member of Settings, in order.
const std::vector<node::ParameterCard>& settingCards();

/// Whether Settings has a member of that name.
bool isSetting(std::string_view name);

/// Sets a member from its text: "latency" "1ms..5ms", "loss" "20%" or "0.2". The error says what
/// was expected, or lists the names if this one is unknown.
Result<void> assign(Settings&, std::string_view name, std::string_view text);

/// The text of a member's value; assign() reads it back.
std::string settingText(const Settings&, std::string_view name);

} // namespace lightcone::sim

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

/// The settings of a simulation. A scenario's `cluster` line and the option --set refer to the
/// settings by the names of these fields.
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
    std::string geography{}; ///< in the syntax of faults::actions::regionsOf()
    Duration cpuTime{};
    std::uint32_t cpuQueue = 1000;
    Bandwidth nodeBandwidth = faults::network::unlimited;
    bool spreadClients = false; ///< see firstContacts()

    /// Only tests turn admission control off, to compare runs with and without it.
    bool hasAdmissionControl = true;

    /// Returns true if the nodes have a CPU or bandwidth limit. Only such nodes lose unsent bytes
    /// in a crash.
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
                       geography, cpuTime, cpuQueue, nodeBandwidth, spreadClients))

/// Returns one card for each described field of Settings, in order.
const std::vector<node::ParameterCard>& settingCards();

/// Returns true if Settings has a field with this name.
bool isSetting(std::string_view name);

/// Sets a field from its text, for example "latency" to "1ms..5ms", or "loss" to "20%" or "0.2".
/// The error describes the expected value, or lists the valid names if `name` is unknown.
Result<void> assign(Settings&, std::string_view name, std::string_view text);

/// Returns a field's value as text, which assign() can read back.
std::string settingText(const Settings&, std::string_view name);

} // namespace lightcone::sim

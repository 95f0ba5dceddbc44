#pragma once

#include "engine/core/error.h"
#include "engine/node/protocol.h"
#include "engine/real/cluster/host/advice/advice.h"
#include "engine/real/cluster/host/daemon.h"
#include "engine/real/cluster/transport/tls.h"
#include "engine/real/cluster/wire/messages.h"
#include "engine/trace/formats/stored_settings.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::node_program {

/// A setting from the configuration file or from an option. The option takes precedence.
struct RawSetting
{
    std::string text{};
    std::string file{}; ///< empty: given as an option
    std::size_t line = 0;
    std::size_t column = 0;

    [[nodiscard]] Error error(std::string message) const;
};

/// The settings as given, before they are interpreted.
struct RawSettings
{
    std::optional<RawSetting> cluster{};
    std::optional<RawSetting> clusterId{};
    std::optional<RawSetting> protocol{};
    std::optional<RawSetting> id{};
    std::optional<RawSetting> data{};
    std::optional<RawSetting> peer{};
    std::optional<RawSetting> control{};
    std::optional<RawSetting> metrics{};
    std::optional<RawSetting> tokenFile{};
    std::optional<RawSetting> logLevel{};
    std::optional<RawSetting> logFormat{};
    std::optional<bool> allowFaults{};
    std::vector<std::pair<std::string, RawSetting>> parameters{};
    std::vector<real::cluster::MemberAddress> members{};
    std::optional<RawSetting> membersAt{}; ///< the position of the members in the file
    real::cluster::TlsFiles tls{};
};

/// Reads a node's configuration file. Relative paths are resolved against the file's folder.
RawSettings readNodeFile(const std::string& path);

enum class LogFormat : unsigned char { Text, Json };

/// The interpreted configuration, checked as far as possible without opening anything. In
/// particular, the plan's `tls` is not yet read from `tlsFiles`.
struct Settings : real::cluster::DaemonPlan
{
    std::string name{};
    std::string stateDirectory{}; ///< holds the marker of the first start; empty: no marker
    /// True if the marker is beside the configuration, without which the node cannot start at all.
    bool keepsStateWithConfig = false;
    std::string notice{}; ///< see dropRetiredParameters()
    real::cluster::TlsFiles tlsFiles{};
    std::string logLevel = "info";
    LogFormat logFormat = LogFormat::Text;
    std::vector<real::cluster::MemberAddress>
        members{}; ///< all members of the setup, with their ids

    [[nodiscard]] real::cluster::RepairAbilities repairAbilities() const
    {
        return real::cluster::repairAbilitiesOf(*protocol, *setup, self);
    }
};

Settings resolveSettings(RawSettings);

/// Removes the parameters that the protocol no longer has. Returns the notice that names them, or
/// an empty string if there are none.
template <class Value>
std::string dropRetiredParameters(const node::Card& card,
                                  std::vector<std::pair<std::string, Value>>& parameters)
{
    std::vector<std::string> dropped;
    std::erase_if(parameters, [&](const auto& each) {
        const bool isRetired = trace::formats::isRetiredSetting(card.id, each.first);
        if (isRetired && !std::ranges::contains(dropped, each.first)) {
            dropped.push_back(each.first);
        }
        return isRetired;
    });
    return trace::formats::retiredSettingsNotice(dropped);
}

/// Looks up a protocol. The error lists the known names.
const node::Protocol& protocolOf(const RawSetting&);

} // namespace lightcone::node_program

#pragma once

#include "engine/core/error.h"
#include "engine/core/progress.h"
#include "engine/session/live_watch.h"
#include "engine/session/session.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Watching a cluster that runs elsewhere. It is only asked for its status.
namespace lightcone::real::systems {

struct Credentials
{
    std::string user{};
    std::string password{};
    friend bool operator==(const Credentials&, const Credentials&) = default;
};

/// An address as a system's own client takes it.
struct Endpoint
{
    std::string host;
    std::uint16_t port = 0;
    std::optional<bool> tls{}; ///< as its scheme says; nothing if it has none
    Credentials credentials{};
    std::string displayText{}; ///< without the credentials, for titles and for the settings
    std::string scheme{};
    std::string resource{}; ///< what follows the address and a slash: a database, a page
    std::map<std::string, std::string> options{}; ///< what follows a '?', without the credentials
};

/// What a person has said about a cluster. It holds secrets, so it is never stored.
struct WatchPlan
{
    std::string system{}; ///< "etcd"
    std::string addresses{}; ///< for readEndpoints()
    std::string caCertificate{}; ///< PEM files
    std::string certificate{};
    std::string key{};
    std::string passphrase{};
    std::string serverName{}; ///< that the certificates must have; empty: each member's host
    Credentials credentials{};
    std::string otherPassword{}; ///< of members that have their own, such as Sentinels
    std::string group{}; ///< that Sentinels watch; empty: their first
    bool findsMembers = true; ///< it also asks those that the members name

    Duration interval = std::chrono::milliseconds(500);
    Duration timeout = std::chrono::seconds(3); ///< for each answer

    /// Each event has a state, so fewer are held than of real nodes.
    session::WatchSettings watch{.maxEvents = 200'000, .eventsPerPart = 20'000};
};

/// A system that can be watched.
struct WatchableSystem
{
    std::string id;
    std::string title;
    std::string example; ///< of an address

    /// What the environment tells the system's own client, and the variables that are set.
    WatchPlan fromEnvironment{};
    std::vector<std::string> variables{};

    /// A field that only some systems have. It has no title if this one has not.
    struct Field
    {
        std::string title{};
        std::string hint{};
    };
    Field otherPassword{};
    Field group{};
    bool namesMembers = true; ///< its members name others, which can be asked too
};

/// The value of an environment variable; empty if it has none.
using Environment = std::function<std::string(const std::string& name)>;

std::vector<WatchableSystem> watchableSystems(const Environment&);

/// Addresses between commas or blanks: "host", "host:port" or "scheme://user:password@host:port".
/// Some systems also take a path, or "/resource?option=value" after that.
/// The error never repeats a part of the text, which may be a password.
Result<std::vector<Endpoint>> readEndpoints(std::string_view system, std::string_view text);

/// Waits for the first member that answers. The error gives the reason for each address. The
/// session is also a LiveWatch.
Result<std::unique_ptr<session::Session>> watchSystem(const WatchPlan&, const Progress&);

} // namespace lightcone::real::systems

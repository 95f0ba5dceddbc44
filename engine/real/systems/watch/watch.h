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

/// Watching a cluster that runs elsewhere. Lightcone only asks the cluster for its status.
namespace lightcone::real::systems {

struct Credentials
{
    std::string user{};
    std::string password{};
    friend bool operator==(const Credentials&, const Credentials&) = default;
};

/// An address in the form that a system's own client accepts.
struct Endpoint
{
    std::string host;
    std::uint16_t port = 0;
    std::optional<bool> tls{}; ///< according to the scheme; nullopt if the address has no scheme
    Credentials credentials{};
    std::string displayText{}; ///< without the credentials, for titles and for the settings
    std::string scheme{};
    std::string resource{}; ///< the part after the address and a slash: a database or a page
    std::map<std::string, std::string> options{}; ///< the part after a '?', without the credentials

    // For a client library that reads its own settings; see ClientConventions::complete.
    bool hasPasswordFile = false; ///< true if the library may find a password by itself
    /// Whether the library accepts only servers that the user's own CA certifies.
    std::optional<bool> verifiesWithOwnCa{};
};

/// The user's settings for watching a cluster. The plan holds secrets, so it is never stored.
struct WatchPlan
{
    std::string system{}; ///< "etcd"
    std::string addresses{}; ///< for readEndpoints()
    std::string caCertificate{}; ///< PEM files
    std::string certificate{};
    std::string key{};
    std::string passphrase{};
    /// The name that the certificates must have; if empty, each member's host.
    std::string serverName{};
    Credentials credentials{};
    std::string otherPassword{}; ///< for members that have their own password, such as Sentinels
    std::string group{}; ///< the group that the Sentinels monitor; if empty, their first group
    /// If true, the members that other members name are polled too. With a password, that needs
    /// the user's own CA to certify them.
    bool findsMembers = true;

    Duration interval = std::chrono::milliseconds(500);
    Duration timeout = std::chrono::seconds(3); ///< for each response

    /// Each event has a state, so fewer events are kept than for real nodes.
    session::WatchSettings watch{.maxEvents = 200'000, .eventsPerPart = 20'000};
};

/// A system that can be watched.
struct WatchableSystem
{
    std::string id;
    std::string title;
    std::string example; ///< an example address

    /// The settings that the system's own client would take from the environment, and the names of
    /// the variables that are set.
    WatchPlan fromEnvironment{};
    std::vector<std::string> variables{};

    /// A form field that only some systems have. The title is empty if this system does not have
    /// the field.
    struct Field
    {
        std::string title{};
        std::string hint{};
    };
    Field otherPassword{};
    Field group{};
    bool namesMembers = true; ///< true if members name other members, which can be polled too
};

/// Returns the value of an environment variable, or an empty string if it is not set.
using Environment = std::function<std::string(const std::string& name)>;

std::vector<WatchableSystem> watchableSystems(const Environment&);

/// Parses addresses separated by commas or blanks: "host", "host:port" or
/// "scheme://user:password@host:port". Some systems also accept a path, or "/resource?option=value"
/// after the address. The error never quotes the text, which may contain a password.
Result<std::vector<Endpoint>> readEndpoints(std::string_view system, std::string_view text);

/// Starts watching, and waits until the first member responds. The error gives the reason for each
/// address. The session is also a LiveWatch.
Result<std::unique_ptr<session::Session>> watchSystem(const WatchPlan&, const Progress&);

} // namespace lightcone::real::systems

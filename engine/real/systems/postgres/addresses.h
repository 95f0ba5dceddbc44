#pragma once

#include "engine/real/systems/postgres/libpq.h"
#include "engine/real/systems/watch/watch.h"

/// Parses connection strings. libpq parses each string, and no error quotes any part of one.
namespace lightcone::real::systems::postgres {

constexpr std::uint16_t usualServerPort = 5432;

/// Parses either one keyword=value string, or a list of URIs, hosts and folders separated by commas
/// or blanks. Each item becomes an endpoint without a host, whose options hold everything that the
/// item specifies. Reads no file and no environment variable.
Result<std::vector<Endpoint>> readConnections(std::string_view text);

/// Returns the URI that the environment variables describe, to fill in the form. The result is
/// empty if they name no server.
std::string connectionInVariables(const Environment&);

/// Splits a keyword's list of hosts or ports. Returns at least one item, which may be empty.
std::vector<std::string> itemsOf(const Keywords&, const std::string& keyword);

/// Rejects values that contain a password by mistake, because errors and titles show these values.
Result<void> rejectMisplacedPasswords(const Keywords&);

} // namespace lightcone::real::systems::postgres

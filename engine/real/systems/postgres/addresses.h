#pragma once

#include "engine/real/systems/postgres/libpq.h"
#include "engine/real/systems/watch/watch.h"

/// The text that names connections. libpq reads each one; no error repeats a part of it.
namespace lightcone::real::systems::postgres {

constexpr std::uint16_t usualServerPort = 5432;

/// One text of keyword=value; or URIs, hosts and folders between commas or blanks. Each gives an
/// endpoint without a host, whose options are all that it says. No file or variable is read.
Result<std::vector<Endpoint>> readConnections(std::string_view text);

/// A URI for the form; empty if the variables name no server.
std::string connectionInVariables(const Environment&);

/// The items of a list of hosts or ports: at least one, which may be empty.
std::vector<std::string> itemsOf(const Keywords&, const std::string& keyword);

/// Refuses values that a slip has filled with a password, because errors and titles show them.
Result<void> rejectMisplacedPasswords(const Keywords&);

} // namespace lightcone::real::systems::postgres

#pragma once

#include "engine/real/systems/postgres/messages.h"

#include <string_view>

/// Returns the SQL for one of the coordinator's messages. The decoder recognises these statements
/// on the wire, and the probe in pg_stat_activity.
namespace lightcone::real::systems::postgres {

std::string sqlOf(const Work&);
std::string sqlOf(Prepare);
std::string sqlOf(Commit);
std::string sqlOf(Abort, bool isPrepared);
std::string sqlOf(AskPrepared);

/// Parses a statement that sqlOf() has written. Any other text becomes a Query.
Message messageOfSql(std::string_view);

/// Returns the id of the prepared transaction named `gid`, or 0 if the transaction is not the
/// coordinator's.
TransactionId transactionNamed(std::string_view gid);

/// Parses an LSN such as "0/1A2B3C4". Returns 0 for any other text.
std::uint64_t parseLsn(std::string_view);

/// Returns true if the name has only letters, digits and '_', and so needs no quoting.
bool isAccountName(std::string_view);

/// Returns a short description of an SQLSTATE that the workloads expect, or an empty string for any
/// other code.
std::string knownReasonOf(std::string_view code);

/// Returns a short description of any SQLSTATE.
std::string reasonOf(std::string_view code);

/// The SQLSTATE for a prepared transaction that does not exist.
constexpr std::string_view undefinedObject = "42704";

} // namespace lightcone::real::systems::postgres

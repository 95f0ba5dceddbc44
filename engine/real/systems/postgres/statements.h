#pragma once

#include "engine/real/systems/postgres/messages.h"

#include <string_view>

/// The coordinator's statements. The decoder reads them on the wire, and the probe in
/// pg_stat_activity.
namespace lightcone::real::systems::postgres {

std::string sqlOf(const Work&);
std::string sqlOf(Prepare);
std::string sqlOf(Commit);
std::string sqlOf(Abort, bool isPrepared);
std::string sqlOf(AskPrepared);

/// Any other text is a Query.
Message messageOfSql(std::string_view);

/// 0 if a prepared transaction with that name is not the coordinator's.
TransactionId transactionNamed(std::string_view gid);

/// Reads "0/1A2B3C4"; 0 for any other text.
std::uint64_t parseLsn(std::string_view);

/// Letters, digits and '_', so it needs no quoting.
bool isAccountName(std::string_view);

/// A few words for an SQLSTATE that the workloads expect; empty for any other.
std::string knownReasonOf(std::string_view code);

/// A few words for any SQLSTATE.
std::string reasonOf(std::string_view code);

/// The SQLSTATE for a prepared transaction that does not exist.
constexpr std::string_view undefinedObject = "42704";

} // namespace lightcone::real::systems::postgres

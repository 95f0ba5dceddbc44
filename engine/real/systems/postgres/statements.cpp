#include "engine/real/systems/postgres/statements.h"

#include "engine/real/systems/postgres/sql_connection.h"

#include <algorithm>
#include <cstdlib>
#include <fmt/format.h>

namespace lightcone::real::systems::postgres {

namespace {

bool isWordLetter(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
}

/// Removes the text up to and including `mark`. If there is no mark, removes all and returns false.
bool skipPast(std::string_view& text, std::string_view mark)
{
    const auto place = text.find(mark);
    text.remove_prefix(place == std::string_view::npos ? text.size() : place + mark.size());
    return place != std::string_view::npos;
}

Work workIn(TransactionId transaction, std::string_view sql)
{
    constexpr std::size_t maxAccounts = 8;
    Work work{transaction};
    while (work.changes.size() < maxAccounts && skipPast(sql, "balance + ")) {
        const auto amount = integerIn(sql);
        skipPast(sql, "name = '");
        if (const auto name = sql.substr(0, sql.find('\'')); isAccountName(name)) {
            work.changes.emplace(name, amount);
        }
    }
    return work;
}

AskStream askStreamIn(std::string_view sql)
{
    const auto slash = std::min(sql.find('/'), sql.size());
    const auto offset = parseLsn(sql.substr(sql.rfind(' ', slash) + 1));
    skipPast(sql, "TIMELINE ");
    return {offset, static_cast<std::uint64_t>(integerIn(sql))};
}

} // namespace

/// Returns the SQL for a shard's part of a transfer. New accounts are committed in a transaction of
/// their own first, so that the probe can see the locks on their rows.
std::string sqlOf(const Work& work)
{
    std::string opens;
    std::string updates;
    for (const auto& [name, amount] : work.changes) {
        opens += fmt::format("SELECT open_account('{}'); ", name);
        updates += fmt::format("UPDATE accounts SET balance = balance + {} WHERE name = '{}'; ",
                               amount, name);
    }
    return fmt::format("/* T{0} */ BEGIN; {1}COMMIT; BEGIN; {2}INSERT INTO ledger VALUES ({0})",
                       work.transaction, opens, updates);
}

std::string sqlOf(Prepare prepare)
{
    return fmt::format("/* T{0} */ PREPARE TRANSACTION 'T{0}'", prepare.transaction);
}

std::string sqlOf(Commit commit)
{
    return fmt::format("/* T{0} */ COMMIT PREPARED 'T{0}'", commit.transaction);
}

std::string sqlOf(Abort abort, bool isPrepared)
{
    return isPrepared ? fmt::format("/* T{0} */ ROLLBACK PREPARED 'T{0}'", abort.transaction)
                      : fmt::format("/* T{} */ ROLLBACK", abort.transaction);
}

std::string sqlOf(AskPrepared)
{
    return "SELECT gid FROM pg_prepared_xacts";
}

Message messageOfSql(std::string_view sql)
{
    if (sql.starts_with("/* T")) {
        const auto transaction = static_cast<TransactionId>(integerIn(sql.substr(4)));
        skipPast(sql, "*/ ");
        if (sql.starts_with("BEGIN")) {
            return workIn(transaction, sql);
        }
        if (sql.starts_with("PREPARE")) {
            return Prepare{transaction};
        }
        return sql.starts_with("COMMIT") ? Message(Commit{transaction}) : Abort{transaction};
    }
    constexpr std::size_t longestCommand = 24;
    const auto word = sql.substr(0, longestCommand);
    std::string command(word.begin(), std::ranges::find_if_not(word, isWordLetter));
    if (command == "START_REPLICATION") {
        return askStreamIn(sql);
    }
    if (command == "BASE_BACKUP") {
        return AskSnapshot{};
    }
    return sql == sqlOf(AskPrepared{}) ? Message(AskPrepared{}) : Query{std::move(command)};
}

TransactionId transactionNamed(std::string_view gid)
{
    const auto number = gid.starts_with('T') ? integerIn(gid.substr(1)) : 0;
    return number > 0 && gid == fmt::format("T{}", number) ? static_cast<TransactionId>(number) : 0;
}

std::uint64_t parseLsn(std::string_view text)
{
    const std::string copy(text.substr(0, 20));
    char* rest = nullptr;
    const auto high = std::strtoull(copy.c_str(), &rest, 16);
    return *rest == '/' ? (high << 32U) + std::strtoull(rest + 1, nullptr, 16) : 0;
}

bool isAccountName(std::string_view name)
{
    constexpr std::size_t longest = 32;
    return !name.empty() && name.size() <= longest && std::ranges::all_of(name, isWordLetter);
}

std::string knownReasonOf(std::string_view code)
{
    return code == "55P03" ? "no lock in time"
        : code == "23514"  ? "too little money"
        : code == "25006"  ? "a standby takes no writes"
                           : "";
}

std::string reasonOf(std::string_view code)
{
    const auto known = knownReasonOf(code);
    return !known.empty() ? known : code.empty() ? "no answer" : fmt::format("error {}", code);
}

} // namespace lightcone::real::systems::postgres

#pragma once

#include "engine/analysis/checkers/transactions/anomaly.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::analysis::checkers {

/// A message at its place in a key's log. Messages are texts that are equal if the values are.
struct LogEntry
{
    std::int64_t offset = 0;
    std::string message;
};

/// What one poll returned for one key.
struct PolledKey
{
    std::string key;
    std::vector<LogEntry> entries{};
    bool continues = true; ///< false: the client did not ask to go on where its last poll ended
};

/// An operation of a client on append-only logs.
struct LogOperation
{
    enum class Kind : std::uint8_t { Send, Poll, Assign };

    OperationInterval interval{};
    Kind kind = Kind::Send;
    std::string key{}; ///< of a send
    LogEntry sent{}; ///< it has an offset if it ended well
    std::vector<PolledKey> polled{};
    std::vector<std::string> assigned{}; ///< the client forgets its place in all other keys
};

/// Judges as Jepsen's Kafka checker does with Maelstrom's options. The operations of one process
/// must stand in their order. No message is sent to a key twice.
AnomalyReport checkKafkaLogs(const std::vector<LogOperation>&);

} // namespace lightcone::analysis::checkers

#pragma once

#include "engine/analysis/checkers/transactions/anomaly.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::analysis::checkers {

/// A message and its offset in a key's log. Messages are canonical texts, so equal values have
/// equal texts.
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
    bool continues = true; ///< false if the client did not ask to resume where its last poll ended
};

/// An operation of a client on append-only logs.
struct LogOperation
{
    enum class Kind : std::uint8_t { Send, Poll, Assign };

    OperationInterval interval{};
    Kind kind = Kind::Send;
    std::string key{}; ///< for Kind::Send
    LogEntry sent{}; ///< has an offset only if the send succeeded
    std::vector<PolledKey> polled{};
    /// The assigned keys; the client forgets its offsets in all other keys.
    std::vector<std::string> assigned{};
};

/// Checks the logs like Jepsen's Kafka checker with Maelstrom's options. The operations of each
/// process must be in order, and no message may be sent to a key twice.
AnomalyReport checkKafkaLogs(const std::vector<LogOperation>&);

} // namespace lightcone::analysis::checkers

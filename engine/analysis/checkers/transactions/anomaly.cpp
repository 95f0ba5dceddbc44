#include "engine/analysis/checkers/transactions/anomaly.h"

#include "engine/core/check.h"
#include "engine/describe/utf8.h"

#include <algorithm>
#include <array>

namespace lightcone::analysis::checkers {

namespace {

using enum Isolation;

constexpr std::array theTransactionAnomalies{
    AnomalyKind{"G0", "no cycle of writes (G0)",
                "Transactions that write the same keys do so in the same order on each key."},
    AnomalyKind{"duplicate-elements", "no element comes twice",
                "Each appended element appears in its list only once."},
    AnomalyKind{"garbage-read", "no element is invented",
                "A list contains only elements that clients have appended."},
    AnomalyKind{"cyclic-versions", "the values of a key have an order",
                "No value of a key both replaces another and is replaced by it."},
    AnomalyKind{"G1a", "no aborted read (G1a)",
                "No transaction reads a write of a failed transaction.", ReadCommitted},
    AnomalyKind{"G1b", "no intermediate read (G1b)",
                "A transaction reads only the final write that another transaction makes to a key.",
                ReadCommitted},
    AnomalyKind{"G1c", "no cycle of writes and reads (G1c)",
                "There is no cycle of transactions that read or overwrite each other's writes.",
                ReadCommitted},
    AnomalyKind{"dirty-update", "no dirty update",
                "No transaction appends to what a failed transaction wrote.", ReadCommitted},
    AnomalyKind{"incompatible-order", "reads agree on the order of a list",
                "For any two reads of a list, one is a prefix of the other.", ReadCommitted},
    AnomalyKind{"future-read", "no read of a later write",
                "A transaction does not read a value that it writes only later.", ReadCommitted},
    AnomalyKind{"internal", "a transaction agrees with itself",
                "A read is consistent with the earlier reads and writes of its own transaction.",
                ReadAtomic},
    AnomalyKind{"lost-update", "no lost update",
                "No two transactions read the same value of a key and then both write the key.",
                SnapshotIsolation | RepeatableRead},
    AnomalyKind{"G-single", "no read skew (G-single)",
                "No transaction misses a write of a transaction on which it depends.",
                SnapshotIsolation | RepeatableRead},
    AnomalyKind{"G-nonadjacent", "no long fork (G-nonadjacent)",
                "Every dependency cycle has two adjacent anti-dependencies (missed writes).",
                SnapshotIsolation | RepeatableRead},
    AnomalyKind{"G2", "no write skew (G2)",
                "There is no dependency cycle with anti-dependencies (missed writes).",
                RepeatableRead},
    AnomalyKind{processSuffix, "transactions keep the order of their process",
                "The transactions of one process take effect in the order in which it ran them.",
                StrongSessionReadUncommitted},
    AnomalyKind{realTimeSuffix, "transactions keep real time",
                "A transaction that ended before another one began takes effect first.",
                StrongReadUncommitted},
};

constexpr std::array theKafkaAnomalies{
    AnomalyKind{"inconsistent-offsets", "an offset has one message",
                "All sends and polls agree on the message at an offset."},
    AnomalyKind{"duplicate", "no write is duplicated", "A message appears at only one offset."},
    AnomalyKind{"lost-write", "no write is lost",
                "If a message is polled, so are the acknowledged messages before it."},
    AnomalyKind{
        "unseen", "every write is polled in the end",
        "Every acknowledged message is eventually polled, at the latest by the final polls."},
    AnomalyKind{"poll-skip", "no offset is skipped between polls",
                "A client's poll continues where its previous poll ended."},
    AnomalyKind{"int-poll-skip", "no offset is skipped within a poll",
                "A poll skips no message between its first and last offset."},
    AnomalyKind{"nonmonotonic-poll", "offsets rise between polls",
                "A client's poll never returns offsets before the end of its previous poll."},
    AnomalyKind{"int-nonmonotonic-poll", "offsets rise within a poll",
                "A poll returns the messages of a key in offset order."},
    AnomalyKind{"nonmonotonic-send", "offsets rise between sends",
                "A client's successive sends to one key get increasing offsets."},
    AnomalyKind{"G1a", "no aborted read (G1a)", "No poll returns a message whose send failed."},
    AnomalyKind{"garbage-read", "no message is invented",
                "A poll returns only messages that clients have sent."},
    AnomalyKind{realTimeSuffix, "no message is polled before it is sent",
                "A poll returns no message whose send began after the poll ended."},
};

} // namespace

bool AnomalyReport::count(std::string_view name)
{
    auto found = counts.find(name);
    if (found == counts.end()) {
        found = counts.emplace(name, 0).first;
    }
    return ++found->second <= maxPerName;
}

std::span<const AnomalyKind> transactionAnomalies()
{
    return theTransactionAnomalies;
}

std::span<const AnomalyKind> kafkaAnomalies()
{
    return theKafkaAnomalies;
}

const AnomalyKind& kindOf(std::span<const AnomalyKind> kinds, std::string_view name)
{
    const auto found = std::ranges::find_if(kinds, [&](const AnomalyKind& kind) {
        return kind.name.starts_with('-') ? name.ends_with(kind.name) : name == kind.name;
    });
    check(found != kinds.end(), "a known anomaly");
    return *found;
}

std::string truncatedText(std::string_view text, std::size_t longest)
{
    return text.size() <= longest ? std::string(text)
                                  : std::string(describe::utf8Prefix(text, longest)) + "…";
}

} // namespace lightcone::analysis::checkers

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
                "A list has each appended element once."},
    AnomalyKind{"garbage-read", "no element is invented",
                "A list has only elements that clients have appended."},
    AnomalyKind{"cyclic-versions", "the values of a key have an order",
                "No value of a key both replaces another and is replaced by it."},
    AnomalyKind{"G1a", "no aborted read (G1a)", "Nobody reads what a failed transaction wrote.",
                ReadCommitted},
    AnomalyKind{"G1b", "no intermediate read (G1b)",
                "Of another transaction's writes to a key, only the last one is read.",
                ReadCommitted},
    AnomalyKind{"G1c", "no cycle of writes and reads (G1c)",
                "Transactions do not read or overwrite each other's writes in a circle.",
                ReadCommitted},
    AnomalyKind{"dirty-update", "no dirty update",
                "No transaction appends to what a failed transaction wrote.", ReadCommitted},
    AnomalyKind{"incompatible-order", "reads agree on the order of a list",
                "Of two reads of a list, one is the beginning of the other.", ReadCommitted},
    AnomalyKind{"future-read", "no read of a later write",
                "A transaction does not read what it only writes afterwards.", ReadCommitted},
    AnomalyKind{"internal", "a transaction agrees with itself",
                "A read shows what the same transaction has read and written before.", ReadAtomic},
    AnomalyKind{"lost-update", "no lost update",
                "No two transactions read the same value of a key and then both write the key.",
                SnapshotIsolation | RepeatableRead},
    AnomalyKind{"G-single", "no read skew (G-single)",
                "No transaction misses a write of a transaction on which it depends.",
                SnapshotIsolation | RepeatableRead},
    AnomalyKind{"G-nonadjacent", "no long fork (G-nonadjacent)",
                "In every cycle of transactions, two steps in a row are missed writes.",
                SnapshotIsolation | RepeatableRead},
    AnomalyKind{"G2", "no write skew (G2)",
                "Transactions do not miss each other's writes in a circle.", RepeatableRead},
    AnomalyKind{processEnding, "transactions keep the order of their process",
                "Of two transactions of one process, the earlier one comes first.",
                StrongSessionReadUncommitted},
    AnomalyKind{realTimeEnding, "transactions keep real time",
                "A transaction that ended before another one began comes first.",
                StrongReadUncommitted},
};

constexpr std::array theKafkaAnomalies{
    AnomalyKind{"inconsistent-offsets", "an offset has one message",
                "All sends and polls agree on the message at an offset."},
    AnomalyKind{"duplicate", "no write is duplicated", "A message stands at one offset only."},
    AnomalyKind{"lost-write", "no write is lost",
                "If a message is polled, so are the acknowledged messages before it."},
    AnomalyKind{"unseen", "every write is polled in the end",
                "Each acknowledged message is in some poll, at the latest in the final ones."},
    AnomalyKind{"poll-skip", "no offset is skipped between polls",
                "A client's poll continues where its last one ended."},
    AnomalyKind{"int-poll-skip", "no offset is skipped within a poll",
                "A poll leaves out no message between its first and its last."},
    AnomalyKind{"nonmonotonic-poll", "offsets rise between polls",
                "A client's poll does not go back behind the end of its last one."},
    AnomalyKind{"int-nonmonotonic-poll", "offsets rise within a poll",
                "A poll has the messages of a key in the order of their offsets."},
    AnomalyKind{"nonmonotonic-send", "offsets rise between sends",
                "Of two sends of one client to one key, the later one gets the higher offset."},
    AnomalyKind{"G1a", "no aborted read (G1a)", "Nobody polls a message whose send failed."},
    AnomalyKind{"garbage-read", "no message is invented",
                "A poll has only messages that clients have sent."},
    AnomalyKind{realTimeEnding, "no message is polled before it is sent",
                "A poll has no message whose send began after the poll had ended."},
};

} // namespace

bool Findings::count(std::string_view name)
{
    auto found = counts.find(name);
    if (found == counts.end()) {
        found = counts.emplace(name, 0).first;
    }
    return ++found->second <= mostOfAName;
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

std::string briefly(std::string_view text, std::size_t longest)
{
    return text.size() <= longest ? std::string(text)
                                  : std::string(describe::utf8Prefix(text, longest)) + "…";
}

} // namespace lightcone::analysis::checkers

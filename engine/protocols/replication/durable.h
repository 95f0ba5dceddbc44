#pragma once

#include "engine/protocols/replication/message_facets.h"

#include <boost/describe/class.hpp>

namespace lightcone::protocols::replication {

/// A log without the entries before logStart. A disk and a node change it by the same rules.
struct LogRef
{
    Log& log;
    Index& logStart;

    [[nodiscard]] Index last() const { return logStart - 1 + log.size(); }

    /// Truncates the log there and appends the entries.
    void append(Index first, const Log& entries) const;
    void truncateFrom(Index first) const;
    void discardUpTo(Index index) const;

    /// Removes everything. Entries up to that index are in a snapshot.
    void restartAfter(Index index) const;
};

/// What survives a crash: the log with its snapshot and the node's last view; in a quorum store the
/// versions and hints; on the monitor its decisions.
struct Durable
{
    View view{}; ///< epoch 0: the first view, which the plan defines
    Epoch promised = 0; ///< rejects everything from earlier views
    Log log{};
    Index logStart = 1;
    SnapshotPtr snapshot{};
    NodeSet required{}; ///< nodes that are being admitted in this view
    LostRanges lost{};
    Versions versions{};
    Hints hints{};
    IssuedNumbers issued{};

    [[nodiscard]] Index last() const { return logStart - 1 + log.size(); }
    [[nodiscard]] const Entry* at(Index index) const
    {
        return index >= logStart && index <= last() ? &log[index - logStart] : nullptr;
    }

    void apply(const Write& write);

    /// See node::Protocol::isLargeCompaction.
    static bool isLargeCompaction(const Write& write);
};
BOOST_DESCRIBE_STRUCT(Durable, (),
                      (view, promised, log, logStart, snapshot, required, lost, versions, hints,
                       issued))
constexpr auto facets(Tag<Durable>)
{
    return std::array{FieldFacet{"promised", Facet::Epoch}, FieldFacet{"log", Facet::Log},
                      FieldFacet{"logStart", Facet::LogStart},
                      FieldFacet{"snapshot", Facet::Detail}};
}

} // namespace lightcone::protocols::replication

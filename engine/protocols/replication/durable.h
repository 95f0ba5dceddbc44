#pragma once

#include "engine/protocols/replication/message_facets.h"

#include <boost/describe/class.hpp>

namespace lightcone::protocols::replication {

/// A reference to a log whose entries before logStart were discarded. The log on disk and the log
/// in memory are both changed through this type, so they follow the same rules.
struct LogRef
{
    Log& log;
    Index& logStart;

    [[nodiscard]] Index last() const { return logStart - 1 + log.size(); }

    /// Removes the entries from `first` on, and appends `entries`.
    void append(Index first, const Log& entries) const;
    void truncateFrom(Index first) const;
    void discardUpTo(Index index) const;

    /// Removes all entries, because a snapshot covers the log up to `index`.
    void restartAfter(Index index) const;
};

/// The state that survives a crash. A replica stores its log, snapshot and last view; a node of a
/// quorum store its versions and hints; the monitor its decisions.
struct Durable
{
    View view{}; ///< epoch 0: the initial view, which follows from the parameters
    Epoch promised = 0; ///< the node rejects messages from views before this one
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

#pragma once

#include "engine/protocols/raft/messages.h"

#include <boost/describe/class.hpp>

#include <cstddef>
#include <optional>

namespace lightcone::protocols::raft {

/// The state that survives a crash: the persistent state of figure 2, the snapshot, and the
/// received part of the next snapshot.
struct Durable
{
    Term term = 0;
    NodeId votedFor{};
    Entries log{};
    Index logStart = 1; ///< the index of the log's first entry
    Term discardedTerm = 0; ///< the term of the entry before logStart
    SnapshotPtr snapshot{};
    std::optional<PartialSnapshot> receiving{};

    [[nodiscard]] Index lastIndex() const { return logStart - 1 + log.size(); }

    /// Returns true if the disk has the entry with this index and term. Discarded entries count,
    /// because they were committed and are in the snapshot.
    [[nodiscard]] bool hasEntry(Index index, Term entryTerm) const;

    void apply(const Write& write);

    /// See node::Protocol::isLargeCompaction.
    static bool isLargeCompaction(const Write& write);
};
BOOST_DESCRIBE_STRUCT(Durable, (),
                      (term, votedFor, log, logStart, discardedTerm, snapshot, receiving))
constexpr auto facets(Tag<Durable>)
{
    return std::array{FieldFacet{"term", Facet::Epoch},
                      FieldFacet{"votedFor", Facet::Peer},
                      FieldFacet{"log", Facet::Log},
                      FieldFacet{"logStart", Facet::LogStart},
                      FieldFacet{"discardedTerm", Facet::Detail},
                      FieldFacet{"snapshot", Facet::Detail},
                      FieldFacet{"receiving", Facet::Detail}};
}

/// References to a log and its start, so that the disk and the node can share the functions below.
struct LogRef
{
    Entries& log;
    Index& logStart;
    Term& discardedTerm;
};

/// Discards the part of the log that a snapshot up to lastIndex replaces. If the log has an entry
/// with the snapshot's index and term, the entries after it stay. Otherwise the whole log is
/// discarded (figure 5.3, rules 6 and 7).
void discardForSnapshot(LogRef place, Index lastIndex, Term lastTerm);

/// Returns the position of the first entry whose term is at least `term`, or size() if there is
/// none. Terms never decrease along a log.
std::size_t lowerBoundOfTerm(const Entries& log, Term term);

/// Discards the entries up to and including `index`.
void discardUpTo(LogRef place, Index index);

} // namespace lightcone::protocols::raft

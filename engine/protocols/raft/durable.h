#pragma once

#include "engine/protocols/raft/messages.h"

#include <boost/describe/class.hpp>

#include <cstddef>
#include <optional>

namespace lightcone::protocols::raft {

/// What survives a crash: the persistent state of figure 2, and the snapshot with the received part
/// of the next one.
struct Durable
{
    Term term = 0;
    NodeId votedFor{};
    Entries log{};
    Index logStart = 1; ///< the index of the log's first entry
    Term discardedTerm = 0; ///< the term of the entry before that
    SnapshotPtr snapshot{};
    std::optional<PartialSnapshot> receiving{};

    [[nodiscard]] Index lastIndex() const { return logStart - 1 + log.size(); }

    /// Whether it has this entry. Discarded entries were committed, so a snapshot has them.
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

/// Discards the start of a log that a snapshot up to lastIndex replaces. Entries after an entry
/// with the snapshot's index and term stay; all others are discarded (figure 5.3, rules 6 and 7).
struct LogRef
{
    Entries& log;
    Index& logStart;
    Term& discardedTerm;
};
void discardForSnapshot(LogRef place, Index lastIndex, Term lastTerm);

/// The position of the first entry of that term or a later one; size() if there is none. Terms
/// never decrease along a log.
std::size_t lowerBoundOfTerm(const Entries& log, Term term);

/// Discards the entries up to an index.
void discardUpTo(LogRef place, Index index);

} // namespace lightcone::protocols::raft

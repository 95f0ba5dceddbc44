#pragma once

#include "engine/protocols/paxos/messages.h"

#include <boost/describe/class.hpp>

namespace lightcone::protocols::paxos {

/// A reference to a log of proposals that begins at the slot logStart. The disk and the node both
/// change their logs through this type, so they follow the same rules.
struct LogRef
{
    Slots& log;
    Slot& logStart;

    [[nodiscard]] Slot last() const { return logStart - 1 + log.size(); }
    [[nodiscard]] const Entry* at(Slot slot) const
    {
        return slot >= logStart && slot <= last() ? &log[slot - logStart] : nullptr;
    }

    /// Replaces the proposal in `slot`, unless the slot was discarded. Skipped slots become gaps.
    void put(Slot slot, const Entry& entry) const;

    /// Records a chosen value. If the slot already has the same value with a higher ballot, that
    /// ballot stays, because it records a vote.
    void putChosen(Slot slot, const Entry& entry) const;

    void discardUpTo(Slot slot) const;
};

/// The state that survives a crash: an acceptor's accepted proposals and highest promise (Paxos
/// Made Simple §2.2), a proposer's newest ballot (§2.5), and a learner's chosen values.
struct Durable
{
    Ballot ballot = 0;
    Slots log{};
    Slot logStart = 1; ///< the slot of the log's first entry
    Slot chosen = 0; ///< all slots up to this one were chosen; later slots may be too
    SnapshotPtr snapshot{};

    [[nodiscard]] Slot last() const { return logStart - 1 + log.size(); }
    [[nodiscard]] const Entry* at(Slot slot) const
    {
        return slot >= logStart && slot <= last() ? &log[slot - logStart] : nullptr;
    }

    void apply(const Write& write);

    /// See node::Protocol::isLargeCompaction.
    static bool isLargeCompaction(const Write& write);
};
BOOST_DESCRIBE_STRUCT(Durable, (), (ballot, log, logStart, chosen, snapshot))
constexpr auto facets(Tag<Durable>)
{
    return std::array{FieldFacet{"ballot", Facet::Epoch}, FieldFacet{"log", Facet::Log},
                      FieldFacet{"logStart", Facet::LogStart},
                      FieldFacet{"chosen", Facet::Committed},
                      FieldFacet{"snapshot", Facet::Detail}};
}

} // namespace lightcone::protocols::paxos

#pragma once

#include "engine/analysis/rounds/round.h"
#include "engine/describe/value.h"
#include "engine/trace/trace.h"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

/// Facts of a protocol with ballots that no single node may know, such as that a value is chosen.
/// The board "ballots", the captions of rounds and the titles of steps all take them from here.
namespace lightcone::render {

/// Returns the card's board "ballots" for the run's parameters; nullptr if the run has none.
const node::BoardCard* ballotsCardOf(const trace::RunInfo&);

/// Returns true if the run's ballots decide a log of slots, and not a single value.
bool hasSlots(const trace::RunInfo&);

/// Returns true if the name is one of the alternatives in `choices`, such as "Pledge|Promise".
bool isBallotWord(std::string_view name, std::string_view choices);

/// The acceptors, and the sets of acceptors that are quorums for phase 1 and phase 2.
struct BallotQuorums
{
    enum class Phase : std::uint8_t { Promise, Accept };

    std::vector<NodeId> acceptors{};
    std::uint64_t promises = 1;
    std::uint64_t acceptances = 1;
    /// The number of columns of a grid quorum system, or 0. In a grid, a whole row must promise and
    /// a whole column must accept.
    std::uint64_t columns = 0;

    [[nodiscard]] bool isAcceptor(NodeId) const;

    /// Returns the subset of `nodes` that forms a quorum for the phase; empty if there is none.
    [[nodiscard]] std::set<NodeId> among(const std::set<NodeId>& nodes, Phase) const;
};

/// Returns the quorums that the protocol's own rounds have marked up to `last`. The parameters
/// supply what no round has marked, as in a trace of an early release. The trace may be nullptr.
BallotQuorums ballotQuorumsOf(const trace::RunInfo&, const node::BoardCard&, const trace::Trace*,
                              EventId last);

/// A value has become chosen: a quorum of acceptors has it on disk, all in the same ballot.
struct ChosenFact
{
    EventId event{}; ///< the Sync that completed the quorum
    EventId step{}; ///< the acceptor's step that wrote the deciding vote
    std::uint64_t slot = 0;
    std::uint64_t ballot = 0;
    describe::Value entry{};
    std::vector<NodeId> acceptors{};
};

/// Finds the chosen values in a trace's events, without any state. Each value is reported once for
/// its slot. A run without ballots has none.
class ChosenReader
{
public:
    explicit ChosenReader(const trace::RunInfo& about)
        : m_card(ballotsCardOf(about))
    {
    }

    /// Returns the values that the event has made chosen. Pass the events in order.
    std::vector<ChosenFact> read(const trace::Trace&, EventId);

private:
    void count(const trace::Trace&, EventId write, EventId sync, std::vector<ChosenFact>& facts);

    const node::BoardCard* m_card;
    std::optional<BallotQuorums> m_quorums;
    std::map<NodeId, std::vector<EventId>> m_unsynced; ///< the votes that are not on disk yet
    /// The acceptors by slot, value and ballot, for the values that are not chosen.
    std::map<std::tuple<std::uint64_t, std::string, std::uint64_t>, std::set<NodeId>> m_votes;
    std::set<std::pair<std::uint64_t, std::string>> m_chosen; ///< by slot and value
};

/// Returns the values that became chosen in [first, last]. Looks back a few thousand events for
/// the earlier votes.
std::vector<ChosenFact> chosenBetween(const trace::Trace&, EventId first, EventId last);

/// Whether a round of phase 2 that its owner has not won has chosen its value nevertheless.
enum class UnseenChoice : std::uint8_t { None, UnknownToOwner, UnknownToAll };
UnseenChoice choiceInLostRound(const trace::Trace&, const analysis::rounds::Round&, EventId last);

/// An accepted proposal that an acceptor has reported with its promise.
struct ReportedProposal
{
    NodeId acceptor{};
    describe::Value entry{};
};

/// Returns the proposal that a won round of phase 1 binds its owner to: the reported one with the
/// highest ballot. Returns nullopt if there is none, for other rounds, and in a log of slots.
std::optional<ReportedProposal> reportedProposalOf(const trace::Trace&,
                                                   const analysis::rounds::Round&);

} // namespace lightcone::render

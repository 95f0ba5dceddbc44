#pragma once

#include "engine/protocols/paxos/parameters.h"

#include <vector>

namespace lightcone::protocols::paxos {

/// Decides which sets of acceptors are quorums. Safety only requires that every phase 1 quorum
/// shares an acceptor with every phase 2 quorum (Howard, Malkhi, Spiegelman 2016, §3).
class Quorums
{
public:
    Quorums() = default;
    Quorums(const Parameters&, const NodeSet& acceptors);

    [[nodiscard]] bool isPhase1Quorum(const NodeSet& nodes) const;
    [[nodiscard]] bool isPhase2Quorum(const NodeSet& nodes) const;

    /// Returns the minimum size of a quorum in that phase.
    [[nodiscard]] std::uint32_t phase1Size() const { return m_phase1; }
    [[nodiscard]] std::uint32_t phase2Size() const { return m_phase2; }

    /// Returns true if a quorum needs particular acceptors, so that its size does not describe it.
    [[nodiscard]] bool isGrid() const { return m_columns > 0; }

    /// Returns the smallest number of failed acceptors that can block every quorum of `size`.
    [[nodiscard]] std::size_t fewestToBlock(std::uint32_t size) const;

private:
    [[nodiscard]] std::uint32_t count(const NodeSet& nodes) const;

    /// Returns the largest number of `nodes` that share a row (or a column) of the grid.
    [[nodiscard]] std::uint32_t maxInRow(const NodeSet& nodes) const;
    [[nodiscard]] std::uint32_t maxInColumn(const NodeSet& nodes) const;

    std::vector<NodeId> m_acceptors; ///< row by row if they form a grid
    std::uint32_t m_columns = 0; ///< 0 if there is no grid
    std::uint32_t m_phase1 = 1;
    std::uint32_t m_phase2 = 1;
};

/// The roles of all nodes, from the parameters.
struct Topology
{
    std::vector<NodeId> proposers; ///< in the order of their ballots
    NodeSet acceptors;
    NodeSet learners;
    Quorums quorums;

    /// The parameters must be valid.
    explicit Topology(const Parameters&);

    [[nodiscard]] bool isProposer(NodeId node) const;
};

} // namespace lightcone::protocols::paxos

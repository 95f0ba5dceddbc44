#pragma once

#include "engine/analysis/checkers/transactions/anomaly.h"

#include <array>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

namespace lightcone::analysis::checkers {

/// Why one transaction comes before another (Adya 1999, section 3.1), from the strongest reason.
enum class Dependency : std::uint8_t {
    WriteWrite, ///< the other replaced its write
    WriteRead, ///< the other read its write
    ReadWrite, ///< it missed the other's write
    Process, ///< its process ran the other one later
    RealTime, ///< it ended before the other began
    Onward, ///< from a junction: continues the edge that led there
};

struct DependencyEdge
{
    std::uint32_t from = 0;
    std::uint32_t to = 0;
    Dependency why = Dependency::WriteWrite;
    std::uint32_t earlier = 0; ///< the version that `from` wrote or read
    std::uint32_t later = 0; ///< the version that `to` wrote
};

struct Cycle
{
    std::string name; ///< "G0", "G-single-realtime"
    std::vector<DependencyEdge> edges; ///< between transactions, each of which comes once
};

/// The dependencies between transactions. Where many lead to many, they meet in junctions, so that
/// the graph's size stays linear.
class DependencyGraph
{
public:
    explicit DependencyGraph(std::size_t transactions);

    /// Ignores an edge from a transaction to itself.
    void add(const DependencyEdge&);

    struct Writer
    {
        std::uint32_t transaction = 0;
        std::uint32_t version = 0;
    };

    /// Each reader of the version missed each of the writes, except its own. The writers are
    /// ordered by transaction, and none comes twice.
    void addAntiDependencies(std::uint32_t version, std::span<const std::uint32_t> readers,
                             std::span<const Writer> writers);

    /// Orders the transactions that ended well before those that began later.
    void addRealTime(std::span<const OperationInterval>);

    /// Orders the transactions of each process that ended well. Call addRealTime() too.
    void addProcessOrder(std::span<const OperationInterval>);

    /// The number of edges of this kind.
    [[nodiscard]] std::uint64_t count(Dependency why) const
    {
        return m_counts[static_cast<std::size_t>(why)];
    }

    struct Cycles
    {
        /// Short cycles that the models forbid: in each strongly connected component those of the
        /// gravest kinds. There is one whenever they forbid any cycle of the graph.
        std::vector<Cycle> forbidden;
        Isolation violated = Isolation::None; ///< all models that forbid some cycle of the graph
    };

    [[nodiscard]] Cycles findCycles(Isolation) &&;

private:
    std::uint32_t m_transactions;
    std::uint32_t m_nodes; ///< the transactions, then the junctions
    std::vector<DependencyEdge> m_edges;
    std::array<std::uint64_t, static_cast<std::size_t>(Dependency::Onward) + 1> m_counts{};
};

} // namespace lightcone::analysis::checkers

#pragma once

#include "engine/analysis/checkers/transactions/anomaly.h"

#include <array>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

namespace lightcone::analysis::checkers {

/// Why transaction `from` precedes transaction `to` (Adya 1999, section 3.1), strongest reason
/// first.
enum class Dependency : std::uint8_t {
    WriteWrite, ///< `to` overwrote a write of `from`
    WriteRead, ///< `to` read a write of `from`
    ReadWrite, ///< `from` missed a write of `to`
    Process, ///< the same process ran `from` and later `to`
    RealTime, ///< `from` ended before `to` began
    Onward, ///< leaves a junction, and continues the edge that entered it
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
    std::vector<DependencyEdge> edges; ///< between transactions; no transaction repeats
};

/// The dependencies between transactions. If many transactions precede many others, their edges
/// meet in an auxiliary node, a junction, so that the size of the graph stays linear.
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

    /// Adds a ReadWrite edge from each reader of the version to each writer other than itself.
    /// `writers` must be sorted by transaction and have no duplicates.
    void addAntiDependencies(std::uint32_t version, std::span<const std::uint32_t> readers,
                             std::span<const Writer> writers);

    /// Orders each successful transaction before the transactions that began after it ended.
    void addRealTime(std::span<const OperationInterval>);

    /// Orders the successful transactions of each process. Call addRealTime() too.
    void addProcessOrder(std::span<const OperationInterval>);

    /// Returns the number of edges of this kind.
    [[nodiscard]] std::uint64_t count(Dependency why) const
    {
        return m_counts[static_cast<std::size_t>(why)];
    }

    struct Cycles
    {
        /// Short cycles that the models forbid: for each strongly connected component, the cycles
        /// of the most severe kinds. Not empty if the models forbid any cycle of the graph.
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

#pragma once

#include "engine/core/dice.h"
#include "engine/hosting/world/cluster.h"
#include "engine/hosting/world/journal.h"

#include <vector>

namespace lightcone::hosting {

/// Two random groups, the first of that size.
std::vector<std::vector<NodeId>> splitAtRandom(std::vector<NodeId>, std::size_t first, Dice&);

/// One of the partitions of Maelstrom's nemesis: one node, less than a third or the smaller half is
/// cut off, or each node hears a majority of its own. A shape that would cut nothing is not drawn.
std::vector<sim::Action> drawPartition(const std::vector<NodeId>&, Dice&);

/// Records the fault as an act, and causes it.
void causeFault(const sim::Action&, Cluster&, Journal&);

/// Maelstrom's --nemesis partition: a partition begins at once, and then ends and begins in turn,
/// each time after anything up to two intervals.
class Nemesis
{
public:
    Nemesis(Duration interval, const Dice&, Cluster&, Journal&);

    void begin();
    [[nodiscard]] Instant due() const { return m_due; }
    void serve();
    void end() { m_due = Instant::max(); } ///< without healing

private:
    Duration m_interval;
    Dice m_dice;
    Cluster* m_cluster;
    Journal* m_journal;
    Instant m_due = Instant::max();
    bool m_split = false;
};

} // namespace lightcone::hosting

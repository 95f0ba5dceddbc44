#pragma once

#include "engine/analysis/history/history.h"
#include "engine/real/cluster/client/load.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

namespace lightcone::real::cluster {

/// Records the history of a load on real nodes, for the linearizability checker and for files. In a
/// history, a process performs one operation at a time, and none after an unknown outcome. So a
/// client is split into several processes when it sends a request before the previous response has
/// arrived, or when an outcome is unknown.
class LoadHistory
{
public:
    /// Call these from LoadGenerator::onBegun and LoadGenerator::onEnded. Requests that are not
    /// key-value operations are ignored.
    void recordInvocation(const LoadOperation&);
    void recordCompletion(const LoadOperation&);

    /// Records the reply to a read as the write that gave the key its initial value. Call this
    /// before the load starts.
    void recordInitialValue(const std::string& key, const describe::Value& reply, Instant);

    /// Records a fault that was injected during the load.
    void recordFault(Instant, const std::string& text);

    [[nodiscard]] const analysis::history::History& history() const { return m_history; }

private:
    struct OpenOperation
    {
        std::size_t index = 0;
        std::uint64_t process = 0;
    };
    using OperationKey =
        std::pair<std::uint32_t, std::uint64_t>; ///< the client, and the operation's number

    analysis::history::History m_history;
    std::map<OperationKey, OpenOperation> m_open;
    std::vector<std::uint64_t> m_idle; ///< processes that may begin another operation
    std::uint64_t m_processes = 0;
};

} // namespace lightcone::real::cluster

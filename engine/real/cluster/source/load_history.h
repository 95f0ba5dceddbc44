#pragma once

#include "engine/analysis/history/history.h"
#include "engine/real/cluster/client/load.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

namespace lightcone::real::cluster {

/// The history of a load on real nodes, for analysis::checkers::judge and for files. A process does
/// one operation at a time and none after an unknown outcome. So a client becomes several processes
/// when it sends before it has an answer, or when an outcome is unknown.
class LoadHistory
{
public:
    /// Call these from Load::onBegun and Load::onEnded. Requests that are not about keys and values
    /// are ignored.
    void recordInvocation(const LoadOperation&);
    void recordCompletion(const LoadOperation&);

    /// Before the load: records the answer to a read as the write that gave the key its value.
    void recordInitialValue(const std::string& key, const describe::Value& reply, Instant);

    /// Records a fault that was injected meanwhile.
    void recordFault(Instant, const std::string& text);

    [[nodiscard]] const analysis::history::History& history() const { return m_history; }

private:
    struct OpenOperation
    {
        std::size_t index = 0;
        std::uint64_t process = 0;
    };
    using OperationKey =
        std::pair<std::uint32_t, std::uint64_t>; ///< client and number of its operation

    analysis::history::History m_history;
    std::map<OperationKey, OpenOperation> m_open;
    std::vector<std::uint64_t> m_idle; ///< processes that may begin another operation
    std::uint64_t m_processes = 0;
};

} // namespace lightcone::real::cluster

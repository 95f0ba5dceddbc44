#pragma once

#include "engine/analysis/requests/request.h"
#include "engine/trace/coverage.h"
#include "engine/trace/trace.h"

#include <boost/unordered/unordered_flat_map.hpp>

#include <map>
#include <optional>

namespace lightcone::analysis::requests {

/// Finds in one pass the reads that return a value which an acknowledged write had replaced before
/// the read began. Each certain one makes a history not linearizable.
class StaleReadDetector
{
public:
    explicit StaleReadDetector(const trace::Trace&);

    /// A read that lacks an acknowledged write.
    struct MissedWrite
    {
        std::uint32_t write = 0; ///< the number of a request that had replaced its value
        bool isCertain = true; ///< otherwise a write that was not seen may have restored the value
    };

    /// Call this for each event, unless the run lacks no step.
    void observe(EventId id, const trace::Event& event) { m_coverage.observe(id, event); }

    void begin(const Request&);
    std::optional<MissedWrite> end(const Request&);

private:
    /// Of the acknowledged writes of a key, the one that began last.
    struct NewestWrite
    {
        EventId begun{};
        std::uint32_t number = 0;
    };

    /// The writes of one value to one key.
    struct ValueWrites
    {
        EventId ended{}; ///< of the newest that was acknowledged
        std::uint32_t undecided = 0; ///< that may take effect at any later time
    };

    struct PendingOperation
    {
        std::uint64_t key = 0;
        std::optional<std::uint64_t> written{}; ///< nothing for a read
        NewestWrite before{};
    };

    const trace::Trace* m_trace;
    bool m_isOn;
    trace::StepCoverage m_coverage;
    std::map<std::uint32_t, PendingOperation> m_running;
    // By hashes, and only for look-ups.
    boost::unordered_flat_map<std::uint64_t, NewestWrite> m_keys;
    boost::unordered_flat_map<std::uint64_t, ValueWrites> m_values;
};

} // namespace lightcone::analysis::requests

#pragma once

#include "engine/analysis/request.h"
#include "engine/trace/trace.h"

#include <boost/unordered/unordered_flat_map.hpp>

#include <map>
#include <optional>

namespace lightcone::analysis {

/// Finds in one pass the reads that return a value which an acknowledged write had replaced before
/// the read began. Each of them makes a history not linearizable.
class StaleReads
{
public:
    explicit StaleReads(const trace::Trace&);

    void begin(const Request&);
    /// For a stale read, the number of a write that had replaced its value.
    std::optional<std::uint32_t> end(const Request&);

    /// Writes may be missing from here on.
    void stop() { m_isOn = false; }

private:
    /// Of the acknowledged writes of a key, the one that began last.
    struct Newest
    {
        EventId begun{};
        std::uint32_t number = 0;
    };

    /// The writes of one value to one key.
    struct Writes
    {
        EventId ended{}; ///< of the newest that was acknowledged
        std::uint32_t undecided = 0; ///< that may take effect at any later time
    };

    struct Running
    {
        std::uint64_t key = 0;
        std::optional<std::uint64_t> written{}; ///< nothing for a read
        Newest before{};
    };

    const trace::Trace* m_trace;
    bool m_isOn;
    std::map<std::uint32_t, Running> m_running;
    // By hashes, and only for look-ups.
    boost::unordered_flat_map<std::uint64_t, Newest> m_keys;
    boost::unordered_flat_map<std::uint64_t, Writes> m_values;
};

} // namespace lightcone::analysis

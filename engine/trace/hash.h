#pragma once

#include "engine/core/hash.h"
#include "engine/trace/trace.h"

#include <array>
#include <cstdint>
#include <optional>

namespace lightcone::trace {

/// The fingerprint of a run. It covers all fields of all events and the bytes of all payloads. The
/// same plan, seed and scenario give the same value on every machine and build.
class TraceHasher
{
public:
    void add(const Event&);
    [[nodiscard]] std::uint64_t value() const { return m_hasher.value(); }

private:
    [[nodiscard]] std::uint64_t hashOf(const node::PayloadPtr&);

    /// A message's payload occurs again when the message is delivered, so the hashes of recent
    /// payloads are cached.
    struct CachedHash
    {
        node::PayloadPtr payload;
        std::uint64_t hash = 0;
    };

    Hasher m_hasher;
    std::array<CachedHash, 256> m_cache;
    Bytes m_bytes;
};

/// Returns the fingerprint of the events 1 … last.
std::uint64_t traceHash(const Trace&, EventId last);
std::uint64_t traceHash(const Trace&);

/// Returns the first event at which two traces differ, comparing them up to `last` and `otherLast`.
/// An event that only one trace has is a difference. Returns nullopt if the traces are identical.
std::optional<EventId> firstDifference(const Trace&, EventId last, const Trace&, EventId otherLast);

} // namespace lightcone::trace

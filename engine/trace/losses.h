#pragma once

#include "engine/core/bytes.h"
#include "engine/core/ids.h"

#include <mutex>
#include <string>
#include <vector>

namespace lightcone::trace {

/// Writes that are gone, although their clients were told that they are done.
struct WriteLoss
{
    EventId at{}; ///< the step that made it final
    std::string text{}; ///< the sentence that `run` reports
    std::vector<RequestId> writes{}; ///< with the ids that the nodes know; empty: not known

    friend bool operator==(const WriteLoss&, const WriteLoss&) = default;
};

/// What the invariants of a run know of lost writes. It stands beside the events, and the trace's
/// hash leaves it out. Thread-safe.
class WriteLosses
{
public:
    /// Replaces all, because a later step can bring a write back.
    void assign(std::vector<WriteLoss>);
    [[nodiscard]] std::vector<WriteLoss> upTo(EventId last) const;

    /// No bytes if there are none.
    [[nodiscard]] Bytes encode(EventId last) const;

    /// False if the bytes are damaged.
    bool decode(BytesView);

private:
    mutable std::mutex m_mutex;
    std::vector<WriteLoss> m_all;
};

} // namespace lightcone::trace

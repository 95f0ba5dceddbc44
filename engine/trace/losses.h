#pragma once

#include "engine/core/bytes.h"
#include "engine/core/ids.h"

#include <mutex>
#include <string>
#include <vector>

namespace lightcone::trace {

/// Writes that were acknowledged to their clients and then lost.
struct WriteLoss
{
    EventId at{}; ///< the step that made the loss final
    std::string text{}; ///< the sentence that `run` reports
    /// The lost writes, by the ids that the nodes use; empty if unknown.
    std::vector<RequestId> writes{};

    friend bool operator==(const WriteLoss&, const WriteLoss&) = default;
};

/// The lost writes that a run's invariants have detected. They are stored separately from the
/// events, and are not part of the trace's hash. Thread-safe.
class WriteLosses
{
public:
    /// Replaces the whole list, because a later step can restore a lost write.
    void assign(std::vector<WriteLoss>);
    [[nodiscard]] std::vector<WriteLoss> upTo(EventId last) const;

    /// Encodes the losses up to `last`. Returns no bytes if there are no losses.
    [[nodiscard]] Bytes encode(EventId last) const;

    /// Reads what encode() wrote. Returns false if the bytes are damaged.
    bool decode(BytesView);

private:
    mutable std::mutex m_mutex;
    std::vector<WriteLoss> m_all;
};

} // namespace lightcone::trace

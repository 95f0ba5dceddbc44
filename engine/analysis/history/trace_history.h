#pragma once

#include "engine/analysis/history/history.h"
#include "engine/describe/value.h"
#include "engine/trace/trace.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

namespace lightcone::analysis::history {

/// Whether the protocol's requests are those of the key-value state machine (engine/kv), so that
/// its runs have a history. Decided by shapes, so it also works for protocols that this build does
/// not know.
bool hasHistory(const trace::RunInfo&);

/// The key-value operation of a request; none for other requests.
std::optional<Operation> operationOf(const describe::Value& request);

/// Ends a key-value operation as the reply says.
void completeFromReply(History&, std::size_t place, Instant, const describe::Value& reply);

/// Builds the history of a growing trace: the clients' key-value requests and their answers. Other
/// requests are ignored.
class TraceHistory
{
public:
    explicit TraceHistory(trace::TracePtr);

    /// Adds the events up to that one. Returns whether the history has changed.
    bool readEvents(EventId last);

    [[nodiscard]] EventId size() const { return m_size; }

    /// Running operations are unknown. If a client read a value that no client of the trace wrote,
    /// the value was there before. The history then begins with unknown writes of these values.
    [[nodiscard]] History history() const;

    /// The process of the writes from before the trace.
    static constexpr std::uint64_t priorWritesProcess = 0;

private:
    struct PendingOperation
    {
        std::size_t index = 0;
        std::uint32_t sent = 0; ///< how often the client sent it
    };

    void handleRequest(EventId, const trace::Event&);
    void handleReply(EventId, const trace::Event&);

    trace::TracePtr m_trace;
    EventId m_size{};
    History m_history;
    std::map<RequestId, PendingOperation> m_open;
};

} // namespace lightcone::analysis::history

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

/// Returns true if the protocol uses the requests of the key-value state machine (engine/kv), so
/// that its runs have a history. The test uses shapes, so it also works for protocols that this
/// build does not know.
bool hasHistory(const trace::RunInfo&);

/// Converts a key-value request to an Operation. Returns nullopt for other requests.
std::optional<Operation> operationOf(const describe::Value& request);

/// Ends a key-value operation with the result in the reply.
void completeFromReply(History&, std::size_t place, Instant, const describe::Value& reply);

/// Builds the history of a growing trace from the clients' key-value requests and their responses.
/// Other requests are ignored.
class TraceHistory
{
public:
    explicit TraceHistory(trace::TracePtr);

    /// Adds the events up to `last`. Returns true if the history has changed.
    bool readEvents(EventId last);

    [[nodiscard]] EventId size() const { return m_size; }

    /// Returns the history so far, in which running operations have the status Unknown. A value
    /// that a client read but no client in the trace wrote is assumed to predate the trace, so the
    /// history begins with an Unknown write of each such value.
    [[nodiscard]] History history() const;

    /// The process of the writes from before the trace.
    static constexpr std::uint64_t priorWritesProcess = 0;

private:
    struct PendingOperation
    {
        std::size_t index = 0;
        std::uint32_t sent = 0; ///< how often the client sent the request
    };

    void handleRequest(EventId, const trace::Event&);
    void handleReply(EventId, const trace::Event&);

    trace::TracePtr m_trace;
    EventId m_size{};
    History m_history;
    std::map<RequestId, PendingOperation> m_open;
};

} // namespace lightcone::analysis::history

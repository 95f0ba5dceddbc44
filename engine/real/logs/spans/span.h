#pragma once

#include "engine/real/logs/importer.h"

#include <string>
#include <vector>

namespace lightcone::real::logs {

/// A span: one unit of work of one service, read from OpenTelemetry, Jaeger or Zipkin.
struct TracedSpan
{
    enum class Kind : std::uint8_t { Internal, Client, Server, Producer, Consumer };

    LineLocation location{};
    std::string trace{};
    std::string id{};
    std::string parent{};
    std::string service{};
    std::string name{};
    std::string remote{}; ///< the service that a client or producer talks to
    Kind kind = Kind::Internal;
    std::optional<Timestamp> start{};
    std::optional<Duration> length{};
    bool failed = false;
    std::string reason{}; ///< why the span failed; may be empty
    bool follows = false; ///< true if the parent does not wait for this span
    bool shared = false; ///< true for the server's half of a span whose id the client created
};

/// Adds the spans to the builder. Each service becomes a lane, each call an arrow, and each
/// distributed trace an operation.
void addSpans(std::vector<TracedSpan>, RunBuilder&);

} // namespace lightcone::real::logs

#pragma once

#include "engine/real/logs/importer.h"

#include <string>
#include <vector>

namespace lightcone::real::logs {

/// A piece of work of one service, in any of the three spellings.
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
    bool follows = false; ///< its parent does not wait for it
    bool shared = false; ///< the server's half of a span whose id a client made
};

/// Services become lanes, calls arrows, and traces operations.
void addSpans(std::vector<TracedSpan>, RunBuilder&);

} // namespace lightcone::real::logs

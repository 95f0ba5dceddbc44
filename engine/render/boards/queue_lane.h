#pragma once

#include "engine/render/boards/board_context.h"

#include <optional>
#include <string>
#include <vector>

/// What the board of queues knows, and what its two shapes share.
namespace lightcone::render {

/// One node's requests, and what others know about it.
struct QueueLane
{
    const trace::NodeState* node = nullptr;
    std::size_t rowIndex = 0; ///< among the rows
    std::optional<std::uint64_t> length{}; ///< nothing: unknown
    std::uint64_t inService = 0; ///< so many of the oldest are being served
    std::vector<Instant> arrivals{}; ///< by the node's clock, the oldest first; empty if unknown
    std::optional<double> share{};
    std::optional<Duration> time{};
    std::string health{}; ///< translated; empty if all is well
    std::string briefHealth{}; ///< the part of it that matters most
    ColorRole healthColor = ColorRole::Muted;
};

struct QueueBoardData
{
    std::vector<QueueLane> lanes{};
    std::vector<const trace::NodeState*> balancers{}; ///< those that run
    std::vector<const trace::Event*> sends{}; ///< of the last requests, the newest first
    std::vector<EventId> sendIds{};
};

QueueBoardData queuesOf(const BoardContext&);

/// Fills `sends` and `sendIds` as they were at that event.
void readLastSends(const BoardContext&, EventId last, QueueBoardData&);

/// The lane's requests as dots that move to the right, in the colours of their ages. Its health
/// stands at the left end.
void drawQueueTrack(BoardContext&, const QueueLane&, const Rect&, bool withHealth);

/// "21 ms", "1.4 s"; "–" before the first answer.
std::string laneLatencyText(const QueueLane&);

/// The lanes in rows of this pitch, right of the choosers, with the requests on their way to them.
void drawQueueFlow(BoardContext&, const QueueBoardData&, const std::vector<QueueLane>&,
                   const Rect& room, double pitch);

/// Returns false, and draws nothing, if the run has no regions.
bool drawQueueRegions(BoardContext&, const QueueBoardData&);

} // namespace lightcone::render

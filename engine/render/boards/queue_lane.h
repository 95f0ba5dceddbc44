#pragma once

#include "engine/render/boards/board_context.h"

#include <optional>
#include <string>
#include <vector>

/// The data of the queues board, and the functions that its two views share.
namespace lightcone::render {

/// One node's queue of requests, and what other nodes know about that node.
struct QueueLane
{
    const trace::NodeState* node = nullptr;
    std::size_t rowIndex = 0;
    std::optional<std::uint64_t> length{}; ///< nullopt if unknown
    std::uint64_t inService = 0; ///< how many of the oldest requests are being served
    std::vector<Instant> arrivals{}; ///< by the node's clock, the oldest first; empty if unknown
    std::optional<double> share{};
    std::optional<Duration> time{};
    std::string health{}; ///< translated; empty if the node is healthy
    std::string briefHealth{}; ///< the most important part of `health`
    ColorRole healthColor = ColorRole::Muted;
};

struct QueueBoardData
{
    std::vector<QueueLane> lanes{};
    std::vector<const trace::NodeState*> balancers{}; ///< only the running balancers
    std::vector<const trace::Event*> sends{}; ///< the Sends of recent requests, the newest first
    std::vector<EventId> sendIds{};
};

QueueBoardData queuesOf(const BoardContext&);

/// Fills `sends` and `sendIds` as of the event `last`.
void readLastSends(const BoardContext&, EventId last, QueueBoardData&);

/// Draws the lane's requests as dots that move to the right, coloured by age. The node's health is
/// drawn at the left end.
void drawQueueTrack(BoardContext&, const QueueLane&, const Rect&, bool withHealth);

/// Formats the lane's latency: "21 ms", "1.4 s", or "–" before the first response.
std::string laneLatencyText(const QueueLane&);

/// Draws the lanes in rows `pitch` apart, to the right of the nodes that choose among them, with
/// the requests in flight to each lane.
void drawQueueFlow(BoardContext&, const QueueBoardData&, const std::vector<QueueLane>&,
                   const Rect& room, double pitch);

/// Returns false, and draws nothing, if the run has no regions.
bool drawQueueRegions(BoardContext&, const QueueBoardData&);

} // namespace lightcone::render

#pragma once

#include "engine/render/timeline/timeline_frame.h"

/// The labels that the "Steps" axis adds wherever the message diagram has left room, both in the
/// window and in figures.
namespace lightcone::render {

/// Reserves the space of the drawing's items from index `first` on, so that later labels avoid
/// them.
void reserveItems(TimelineFrame&, std::size_t first);

/// Writes a text on a lane, at the first position between `text.at` and `right` that has no box and
/// no arrow. Returns false if there is no such position.
bool tryLabelLane(TimelineFrame&, TextItem text, double right, const HitTarget&);

/// Returns true for an alarming role with which a node starts. Such a role is normal until the node
/// has heard from its peers, so it gets no label.
bool isAlarmingInitialRole(const trace::Trace&, const trace::LaneChange&);

/// Draws the times of timers, requests, faults and steps after idle time, where the top row has
/// space. That row begins at `top`. Two times are at least `minGap` apart.
void drawTimesOfSteps(TimelineFrame&, double top, double minGap);

} // namespace lightcone::render

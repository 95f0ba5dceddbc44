#include "engine/render/timeline/timeline.h"

#include <algorithm>
#include <cmath>
#include <iterator>

namespace lightcone::render {

namespace {

double inNanoseconds(Duration time)
{
    return static_cast<double>(time.count());
}

/// Returns a fold's drawn width as a fraction of its unfolded width.
double foldedShare(const TimeScale& scale, const FoldedInterval& fold)
{
    return std::min(1.0,
                    FoldedInterval::width * scale.nanosecondsPerPixel
                        / inNanoseconds(fold.to - fold.from));
}

/// Returns the folded time between two instants, in nanoseconds. It is negative if `to` < `from`.
double foldedTime(const FoldedInterval& fold, Instant from, Instant to)
{
    return inNanoseconds(std::clamp(to, fold.from, fold.to) - std::clamp(from, fold.from, fold.to));
}

using EventPositions = std::vector<StepAxis::EventPosition>;

/// Interpolates the x of an instant between the position `next` and its predecessor. An instant
/// before the first position or after the last one is placed far outside.
double xBeforePosition(const EventPositions& knots, EventPositions::const_iterator next,
                       Instant instant)
{
    constexpr double outside = 400;
    if (next == knots.begin()) {
        return next->x - outside;
    }
    const auto& before = *std::prev(next);
    if (instant <= before.at) {
        return before.x;
    }
    if (next == knots.end()) {
        return before.x + outside;
    }
    const double share =
        inNanoseconds(instant - before.at) / std::max(1.0, inNanoseconds(next->at - before.at));
    return before.x + (next->x - before.x) * std::min(share, 1.0);
}

Instant instantAmong(const EventPositions& knots, double x)
{
    const auto next = std::ranges::upper_bound(knots, x, {}, &StepAxis::EventPosition::x);
    if (next == knots.begin() || next == knots.end()) {
        return next == knots.begin() ? next->at : knots.back().at;
    }
    const auto& before = *std::prev(next);
    const double share = (x - before.x) / (next->x - before.x);
    return before.at + Duration(std::llround(share * inNanoseconds(next->at - before.at)));
}

} // namespace

const StepAxis::EventPosition& StepAxis::positionAt(double x) const
{
    const auto next = std::ranges::upper_bound(positions, x, {}, &EventPosition::x);
    return next == positions.begin() ? *next : *std::prev(next);
}

bool StepAxis::hasOwnPosition(EventId id) const
{
    return std::ranges::binary_search(positions, id, {}, &EventPosition::event);
}

const Rect* StepAxis::boxOf(const trace::Trace& trace, EventId id) const
{
    using trace::Kind;
    while (id) {
        if (const auto box = std::ranges::lower_bound(boxes, id, {}, &StepBox::event);
            box != boxes.end() && box->event == id) {
            return &box->rect;
        }
        const auto& event = trace[id];
        if (event.kind == Kind::Reply) { // use the box of the Deliver event just before the Reply
            const auto& before = trace[EventId(std::max<std::uint64_t>(id.value - 1, 1))];
            id = before.kind == Kind::Deliver && before.node == event.node ? EventId(id.value - 1)
                                                                           : EventId{};
        } else {
            const bool isEffect = event.kind == Kind::Send || event.kind == Kind::Write
                || event.kind == Kind::Sync || event.kind == Kind::Note;
            id = isEffect && event.cause && trace[event.cause].node == event.node ? event.cause
                                                                                  : EventId{};
        }
    }
    return nullptr;
}

double TimeScale::x(EventId id, Instant instant) const
{
    if (!steps) {
        return x(instant);
    }
    const auto& knots = steps->positions;
    const auto next = std::ranges::upper_bound(knots, id, {}, &StepAxis::EventPosition::event);
    return next == knots.begin() && !id && steps->showsBegin
        ? next->x
        : xBeforePosition(knots, next, instant);
}

double TimeScale::x(Instant instant) const
{
    if (steps) {
        const auto& knots = steps->positions;
        return xBeforePosition(
            knots, std::ranges::upper_bound(knots, instant, {}, &StepAxis::EventPosition::at),
            instant);
    }
    double away = inNanoseconds(instant - first);
    for (const auto& fold : folds) {
        away -= foldedTime(fold, first, instant) * (1 - foldedShare(*this, fold));
    }
    return gutter + away / nanosecondsPerPixel;
}

Instant TimeScale::at(double x) const
{
    if (steps) {
        return instantAmong(steps->positions, x);
    }
    const bool forward = x >= gutter;
    const double sign = forward ? 1 : -1;
    double away = std::abs(x - gutter) * nanosecondsPerPixel;
    // Add the time that each fold between the gutter and x hides, starting with the nearest fold.
    for (std::size_t i = 0; i < folds.size(); ++i) {
        const auto& fold = folds[forward ? i : folds.size() - 1 - i];
        const double begin =
            std::max(0.0, sign * inNanoseconds((forward ? fold.from : fold.to) - first));
        const double end = sign * inNanoseconds((forward ? fold.to : fold.from) - first);
        if (end > begin && away > begin) {
            const double share = foldedShare(*this, fold);
            away += std::min(end - begin, (away - begin) / share) * (1 - share);
        }
    }
    const double limit = 4e18;
    if (std::abs(inNanoseconds(first.time_since_epoch()) + sign * away) > limit) {
        return Instant(Duration(static_cast<std::int64_t>(sign * limit)));
    }
    return first + Duration(std::llround(sign * away));
}

TimeScale TimeScale::zoomed(double x, double factor) const
{
    auto result = *this;
    result.nanosecondsPerPixel = std::clamp(nanosecondsPerPixel * factor, finest, coarsest);
    result.first = at(x);
    return result.panned(gutter - x);
}

TimeScale TimeScale::panned(double pixels) const
{
    auto result = *this;
    result.first = at(gutter + pixels);
    return result;
}

TimeScale TimeScale::fitted(Instant from, Instant to) const
{
    const double margin = std::min(24.0, plotWidth() / 10);
    const double room = std::max(1.0, plotWidth() - 2 * margin);
    auto result = *this;
    result.first = from;
    auto& fits = result.nanosecondsPerPixel;
    fits = std::clamp(std::max(1.0, inNanoseconds(to - from)) / room, finest, coarsest);
    // Folds make the range narrower, so adjust the scale iteratively until the range fills the
    // plot.
    for (int round = 0; round < 40 && !folds.empty() && to > from; ++round) {
        fits = std::clamp(fits * (result.x(to) - gutter) / room, finest, coarsest);
    }
    return result.panned(-margin);
}

} // namespace lightcone::render

#include "engine/render/timeline/timeline_frame.h"
#include "engine/trace/duration_text.h"

#include <algorithm>

namespace lightcone::render {

std::vector<FoldedInterval> quietIntervals(const trace::Trace& trace, EventId last)
{
    using trace::Kind;
    // Keep this much time visible on both sides of a notable event, to show its context.
    constexpr Duration margin = std::chrono::milliseconds(15);
    constexpr std::size_t maximum = 100;
    std::vector<FoldedInterval> intervals;
    Instant since{};
    std::uint64_t change = 0;
    const auto& lanes = trace.lanes();
    forEach(trace, EventId(1), last, [&](EventId id, const trace::Event& event) {
        bool routine = id != last
            && (event.kind == Kind::Send || event.kind == Kind::Deliver || event.kind == Kind::Timer
                || event.kind == Kind::Drop || event.kind == Kind::Duplicate
                || event.kind == Kind::Write || event.kind == Kind::Sync);
        for (; change < lanes.size() && lanes[change].event <= id; ++change) {
            routine = false;
        }
        if (routine) {
            return;
        }
        if (event.at - since > 4 * margin) {
            intervals.push_back({since + margin, event.at - margin});
        }
        since = event.at;
    });
    std::ranges::stable_sort(intervals, std::ranges::greater{},
                             [](const FoldedInterval& each) { return each.to - each.from; });
    intervals.resize(std::min(intervals.size(), maximum));
    std::ranges::sort(intervals, {}, &FoldedInterval::from);
    return intervals;
}

void drawFolds(TimelineFrame& frame)
{
    const auto& scale = frame.scale;
    for (std::size_t i = 0; i < scale.folds.size(); ++i) {
        const auto& fold = scale.folds[i];
        const double left = std::max(scale.x(fold.from), scale.gutter);
        const double right = std::min(scale.x(fold.to), scale.width);
        if (left >= right) {
            continue;
        }
        const HitTarget target{HitTarget::Kind::Fold, {}, {}, {}, i};
        frame.drawing.add(RectItem{{left, 20, right - left, scale.height - 38},
                                   3,
                                   {ColorRole::Raised, 0.85},
                                   true,
                                   {ColorRole::Faint, 1, Dash::Dashed},
                                   true},
                          target);
        const auto text = trace::durationText(fold.to - fold.from);
        const double width = frame.measure.width(text, Typeface::Data, 10.5);
        frame.tryDrawLabel({(left + right - width) / 2, scale.height - 5}, text, ColorRole::Muted,
                           10.5, Typeface::Data, target);
    }
}

} // namespace lightcone::render

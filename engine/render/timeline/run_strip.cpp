#include "engine/render/timeline/run_strip.h"

#include "engine/analysis/requests/fault_list.h"
#include "engine/render/timeline/overview_frame.h"

#include <algorithm>
#include <utility>

namespace lightcone::render {

namespace {

void readSimulatedFault(StripBar& bar, const faults::actions::Fault& fault,
                        const analysis::requests::RequestModel& model)
{
    using faults::actions::Verb;
    bar.act = fault.first().act;
    bar.closesConnections = fault.kind() == Verb::Crash
        && std::ranges::any_of(fault.first().joinedActs,
                               [&](auto act) { return model.actAt(act).verb == Verb::Close; });
    if (fault.occurrences.size() > 1) {
        bar.repetition = {fault.period, static_cast<std::uint32_t>(fault.occurrences.size())};
    }
}

void readPlannedFault(StripBar& bar, const ScheduledFault& planned)
{
    if (!bar.fault) {
        bar.act = planned.act;
    }
    bar.to = bar.to ? bar.to : planned.to;
    bar.repetition = planned.repetition ? planned.repetition : bar.repetition;
}

} // namespace

const StripBar* RunStrip::barOf(const trace::Trace& trace, EventId event) const
{
    const auto* fault = faultList->find(event);
    fault = fault != nullptr ? fault : faultList->find(trace[event].cause);
    if (fault == nullptr) {
        return nullptr;
    }
    const auto bar = std::ranges::find(bars, fault->id(), &StripBar::fault);
    return bar != bars.end() ? &*bar : nullptr;
}

RunStrip drawRunStrip(const OverviewIndex& index, const TimeScale& scale,
                      const OverviewOptions& options, const TextMeasure& measure,
                      std::span<const ScheduledFault> schedule)
{
    constexpr std::size_t maxRows = 4;
    const auto& about = index.about();
    OverviewFrame frame{index, about, scale, options, options.vocabulary, measure, options.now};
    RunStrip strip{scale};

    drawRuler(frame.drawing, scale, about, options.vocabulary, measure);
    auto rows = drawEditableFaultRows(frame, RunStrip::faultsTop, maxRows, schedule);
    strip.faults = {scale.width, std::max(rows.bottom - 2, RunStrip::minFaultsHeight),
                    std::exchange(frame.drawing.items, {})};
    strip.members = index.members();
    strip.faultList = index.faults();
    for (auto& drawn : rows.bars) {
        auto& bar = strip.bars.emplace_back(StripBar{std::move(drawn)});
        if (const auto* fault = strip.faultList->find(bar.fault)) {
            readSimulatedFault(bar, *fault, index.model());
        }
        const auto planned =
            std::ranges::lower_bound(schedule, bar.line, {}, &ScheduledFault::line);
        if (planned != schedule.end() && planned->line == bar.line) {
            readPlannedFault(bar, *planned);
        }
    }

    frame.labels = {};
    strip.impactSpans = drawResponseStrip(frame,
                                          {scale.gutter, RunStrip::responsesTop, scale.plotWidth(),
                                           RunStrip::responsesHeight - RunStrip::responsesTop - 4});
    strip.responses = {scale.width, RunStrip::responsesHeight, std::move(frame.drawing.items)};
    strip.tips = std::move(frame.tips);
    return strip;
}

} // namespace lightcone::render

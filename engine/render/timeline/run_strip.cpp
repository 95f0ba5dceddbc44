#include "engine/render/timeline/run_strip.h"

#include "engine/render/timeline/overview_frame.h"

#include <algorithm>
#include <utility>

namespace lightcone::render {

namespace {

TimeSpans impactSpansOf(const Drawing& answers, const TimeScale& scale)
{
    std::vector<Rect> rects;
    for (const auto& item : answers.items) {
        const auto* box = std::get_if<RectItem>(&item.shape);
        if (box != nullptr && item.hitTarget.kind == HitTarget::Kind::Operation) {
            rects.push_back(box->rect);
        }
    }
    std::ranges::sort(rects, {}, &Rect::x);
    TimeSpans spans;
    for (const auto& rect : rects) {
        const auto to = scale.at(rect.x + rect.width);
        if (spans.empty() || scale.at(rect.x - OverviewFrame::shortestBar) > spans.back().to) {
            spans.push_back({scale.at(rect.x), to});
        }
        spans.back().to = std::max(spans.back().to, to);
    }
    return spans;
}

} // namespace

RunStripIndex::RunStripIndex(const trace::TracePtr& trace)
    : m_overview(trace)
    , m_conditions(*trace)
{
}

void RunStripIndex::grow(EventId last)
{
    const auto& trace = m_overview.trace();
    const EventId first(m_overview.size().value + 1);
    m_overview.grow(last);
    forEach(trace, first, m_overview.size(), [&](EventId id, const trace::Event& event) {
        if (event.kind == trace::Kind::Heal) {
            if (const auto* cut = m_conditions.find(analysis::requests::FaultCondition::Kind::Cut,
                                                    event.node, event.peer)) {
                m_firstHeals.try_emplace(cut->fault, event.at);
            }
        }
        m_conditions.observe(id, event);
        if (event.kind != trace::Kind::Cut) {
            return;
        }
        const auto act = m_conditions.faultOf(id);
        if (act == id) {
            m_hasOtherCuts = true;
        } else if (m_conditions.isActive(act) && (m_cutActs.empty() || m_cutActs.back() < act)) {
            m_cutActs.push_back(act);
        }
    });
    // An observer reports lost connections as notes.
    m_hasOtherCuts = m_hasOtherCuts
        || std::ranges::any_of(m_overview.faultsOf(trace::Kind::Cut), [&](const TimeSpan& span) {
                         return trace[span.event].kind == trace::Kind::Note;
                     });
}

std::span<const EventId> RunStripIndex::cutActs() const
{
    return m_hasOtherCuts ? std::span<const EventId>() : m_cutActs;
}

Instant RunStripIndex::endOfCut(EventId act) const
{
    const auto end = m_conditions.endOf(act);
    const auto healed = m_firstHeals.find(act);
    for (auto later = std::ranges::upper_bound(m_cutActs, act); healed != m_firstHeals.end()
         && later != m_cutActs.end() && m_overview.trace()[*later].at <= healed->second;
         ++later) {
        if (m_conditions.endOf(*later) >= end) {
            return healed->second;
        }
    }
    return end;
}

RunStrip drawRunStrip(const RunStripIndex& index, const TimeScale& scale,
                      const OverviewOptions& options, const TextMeasure& measure)
{
    constexpr std::size_t maxRows = 4;
    const auto& about = index.overview().about();
    OverviewFrame frame{index.overview(),   about,   scale,      options,
                        options.vocabulary, measure, options.now};
    frame.stripIndex = &index;
    RunStrip strip{scale};

    drawRuler(frame.drawing, scale, about, options.vocabulary, measure);
    const double bottom = drawFaultRows(frame, RunStrip::faultsTop, maxRows) - 2;
    strip.faults = {scale.width, std::max(bottom, RunStrip::minFaultsHeight),
                    std::exchange(frame.drawing.items, {})};
    strip.members = index.overview().members();
    strip.bars = std::move(frame.actBars);
    std::ranges::stable_sort(strip.bars, {}, &FaultActBar::act);

    frame.labels = {};
    drawResponseStrip(frame,
                      {scale.gutter, RunStrip::responsesTop, scale.plotWidth(),
                       RunStrip::responsesHeight - RunStrip::responsesTop - 4});
    strip.responses = {scale.width, RunStrip::responsesHeight, std::move(frame.drawing.items)};
    strip.impactSpans = impactSpansOf(strip.responses, scale);
    strip.tips = std::move(frame.tips);
    return strip;
}

} // namespace lightcone::render

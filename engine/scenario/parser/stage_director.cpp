#include "engine/scenario/parser/stage_director.h"

#include "engine/core/ascii.h"
#include "engine/scenario/parser/stage_steps.h"

#include <algorithm>
#include <set>
#include <utility>

namespace lightcone::scenario::parser {
namespace {

std::string untranslated(const std::string& text)
{
    return text;
}

/// A view of recorded states with a later current time, so that a countdown bar keeps moving
/// between two events.
class ClusterAtInstant final : public analysis::query::ClusterView
{
public:
    ClusterAtInstant(const trace::ClusterState& state, Instant now)
        : m_nodes(state)
        , m_now(now)
    {
    }

    [[nodiscard]] std::size_t size() const override { return m_nodes.size(); }
    [[nodiscard]] NodeId id(std::size_t index) const override { return m_nodes.id(index); }
    [[nodiscard]] trace::Life life(std::size_t index) const override { return m_nodes.life(index); }
    [[nodiscard]] const describe::Value& field(std::size_t index,
                                               std::string_view name) const override
    {
        return m_nodes.field(index, name);
    }
    [[nodiscard]] Instant now() const override { return m_now; }

private:
    analysis::query::RecordedCluster m_nodes;
    Instant m_now;
};

} // namespace

struct StageDirector::Impl
{
    /// A text's event, and the first event at which the reader has moved on from that text.
    struct TextSpan
    {
        EventId event{};
        EventId left{};
    };

    trace::TracePtr trace;
    std::vector<StageStep> steps{};
    std::size_t texts = 0;
    std::vector<TextSpan> textSpans{};
    std::uint64_t read = 0;
    bool finished = false;

    /// Finds the spans of the texts up to the event `last`. Only an act or the passing of time ends
    /// a span, because the nodes start at the same instant as the first text.
    void readUpTo(EventId last)
    {
        const auto isOver = [this] {
            return textSpans.size() == texts && (texts == 0 || textSpans.back().left);
        };
        while (read < std::min(last.value, trace->size()) && !isOver()) {
            const EventId id(++read);
            const auto& event = (*trace)[id];
            if (!textSpans.empty() && !textSpans.back().left
                && (event.kind == trace::Kind::Act
                    || event.at > (*trace)[textSpans.back().event].at)) {
                textSpans.back().left = id;
            }
            if ((event.kind == trace::Kind::Say || event.kind == trace::Kind::Ask)
                && textSpans.size() < texts) {
                textSpans.push_back({id});
            }
        }
    }

    const StageStep& stepAt(EventId event)
    {
        readUpTo(event);
        const auto count = static_cast<std::size_t>(
            std::ranges::upper_bound(textSpans, event, {}, &TextSpan::event) - textSpans.begin());
        const bool hasLeft = count > 0
            && ((textSpans[count - 1].left && textSpans[count - 1].left <= event)
                || (finished && count == texts));
        return stepOf(2 * count + (hasLeft ? 1 : 0));
    }

    [[nodiscard]] const StageStep& stepOf(std::size_t moment) const
    {
        return *std::prev(std::ranges::upper_bound(steps, moment, {}, &StageStep::moment));
    }

    /// Returns the gauge to show for the slot. A counter that restarts after the last text keeps
    /// showing its previous result until the run continues.
    [[nodiscard]] const GaugeSlot& shownFor(const GaugeSlot& slot, EventId event) const
    {
        const auto& gauge = *slot.choices.front();
        if (slot.name.empty() || !gauge.countsEvents() || gauge.moment() <= 2 * texts
            || textSpans.empty() || (textSpans.back().left && textSpans.back().left <= event)) {
            return slot;
        }
        const auto& before = stepOf(2 * texts).gauges;
        const auto same = std::ranges::find(before, slot.name, &GaugeSlot::name);
        return same != before.end() ? *same : slot;
    }
};

StageDirector::StageDirector(trace::TracePtr trace, Translate translate)
    : m_impl(std::make_unique<Impl>(Impl{std::move(trace)}))
{
    if (!m_impl->trace || m_impl->trace->about().scenario.empty()) {
        return;
    }
    const auto& about = m_impl->trace->about();
    const auto scenario = parseScenario(about.scenario);
    if (!scenario || !scenario->stage) {
        return;
    }
    const Translate translation = translate ? std::move(translate) : untranslated;
    if (auto steps = stageStepsOf(*scenario->stage, about, translation)) {
        m_impl->steps = std::move(*steps);
        m_impl->texts = scenario->stage->texts;
    }
}

StageDirector::StageDirector(StageDirector&&) noexcept = default;
StageDirector& StageDirector::operator=(StageDirector&&) noexcept = default;
StageDirector::~StageDirector() = default;

bool StageDirector::empty() const
{
    return m_impl->steps.empty();
}

void StageDirector::setFinished(bool finished)
{
    m_impl->finished = finished;
}

render::StagingPtr StageDirector::stagingAt(EventId event)
{
    return empty() ? nullptr : m_impl->stepAt(event).staging;
}

std::vector<render::Gauge> StageDirector::gaugesAt(const trace::ClusterState& state, Instant now)
{
    const auto& trace = m_impl->trace;
    if (empty() || state.event.value > trace->size()) {
        return {};
    }
    const auto& step = m_impl->stepAt(state.event);
    if (step.gauges.empty()) {
        return {};
    }
    const auto renamed = render::withDisplayNames(trace->about(), {.staging = step.staging});
    const auto& about = renamed ? *renamed : trace->about();
    const ClusterAtInstant cluster(state, std::max(now, state.now));
    std::vector<render::Gauge> gauges;
    for (const auto& slot : step.gauges) {
        std::set<NodeId> taken;
        for (const auto& choice : m_impl->shownFor(slot, state.event).choices) {
            const auto text = choice->moment() / 2;
            const auto begun = text > 0 ? m_impl->textSpans.at(text - 1).event : EventId();
            for (auto& gauge : choice->read({trace, cluster, state.event, begun, about})) {
                if (gauge.node && !step.staging->nodesPicture) {
                    gauge.text = about.nameOf(gauge.node) + ": " + gauge.text;
                }
                if (step.staging->shows(gauge.node) && taken.insert(gauge.node).second) {
                    gauges.push_back(std::move(gauge));
                }
            }
        }
    }
    return gauges;
}

Result<void> checkStageLines(const Scenario& scenario, const trace::RunInfo& about)
{
    if (scenario.stage) {
        if (const auto steps = stageStepsOf(*scenario.stage, about, untranslated); !steps) {
            return steps.error();
        }
    }
    return {};
}

std::vector<std::string> stageTexts(const Scenario& scenario)
{
    std::vector<std::string> texts;
    const auto add = [&texts](const SourceText& text) {
        auto pattern = TextTemplate::parse(text).pattern;
        const auto areLetters = [](unsigned char a, unsigned char b) {
            return ascii::isAlpha(a) && ascii::isAlpha(b);
        };
        if (std::ranges::adjacent_find(pattern, areLetters) != pattern.end()
            && !std::ranges::contains(texts, pattern)) {
            texts.push_back(std::move(pattern));
        }
    };
    if (!scenario.stage) {
        return texts;
    }
    for (const auto& line : scenario.stage->lines) {
        if (const auto* draw = std::get_if<DrawLine>(&line.statement)) {
            add(draw->text);
        } else if (const auto* rename = std::get_if<RenameLine>(&line.statement);
                   rename != nullptr && rename->text) {
            add(*rename->text);
        }
    }
    return texts;
}

} // namespace lightcone::scenario::parser

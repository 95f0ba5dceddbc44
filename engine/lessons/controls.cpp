#include "engine/lessons/controls.h"

#include "engine/analysis/metrics/measures.h"
#include "engine/session/runner/recording.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <set>

namespace lightcone::lessons {
namespace {

constexpr int claimSeeds = 10;
constexpr Duration usualSpan = std::chrono::seconds(4);
constexpr Duration longestSpan = std::chrono::seconds(60);

/// The names of the built-in metrics, in the order of MetricDefinition::Kind.
constexpr std::array<std::string_view, 5> plainFigures{"p50", "p99", "done", "failed", "broken"};

/// Returns the definition of a request metric, or nullptr for any other kind of metric.
const analysis::metrics::MeasureDefinition* tableRowOf(MetricDefinition::Kind kind)
{
    constexpr std::array rows{analysis::metrics::Measure::P50, analysis::metrics::Measure::P99,
                              analysis::metrics::Measure::Done,
                              analysis::metrics::Measure::Unsuccessful};
    const auto index = static_cast<std::size_t>(kind);
    return index < rows.size() ? &analysis::metrics::definitionOf(rows.at(index)) : nullptr;
}

Result<MetricDefinition> measureOf(const scenario::parser::ComparedMetric& figure)
{
    auto words = scenario::parser::splitOutsideQuotes(figure.measure, ' ');
    const auto take = [&](std::string_view word) {
        const bool isThere = !words.empty() && words.front() == word;
        words.erase(words.begin(), words.begin() + (isThere ? 1 : 0));
        return isThere;
    };
    MetricDefinition measure{MetricDefinition::Kind::State,
                             MetricDefinition::BetterDirection::Neither, figure.label};
    if (take("less")) {
        measure.better = MetricDefinition::BetterDirection::Less;
    } else if (take("more")) {
        measure.better = MetricDefinition::BetterDirection::More;
    }
    const auto plain = std::ranges::find(plainFigures, words.size() == 1 ? words.front() : "");
    if (plain != plainFigures.end()) {
        measure.kind = static_cast<MetricDefinition::Kind>(plain - plainFigures.begin());
        if (measure.better == MetricDefinition::BetterDirection::Neither) {
            const auto* row = tableRowOf(measure.kind);
            const bool isMore =
                row != nullptr && row->better == analysis::metrics::BetterDirection::More;
            measure.better = isMore ? MetricDefinition::BetterDirection::More
                                    : MetricDefinition::BetterDirection::Less;
        }
        return measure;
    }
    measure.kind = take("events") ? MetricDefinition::Kind::Events : measure.kind;
    const auto of = std::ranges::find(words, "of");
    measure.query = fmt::to_string(fmt::join(words.begin(), of, " "));
    measure.whole = of == words.end() ? "" : fmt::to_string(fmt::join(of + 1, words.end(), " "));
    if (measure.label.empty() || measure.query.empty()) {
        return fail(fmt::format("expected {}, or a label in quotes and a query after 'figure:', "
                                "found '{}'",
                                fmt::join(plainFigures, ", "), figure.measure));
    }
    return measure;
}

/// Measures metrics in a finished run, from a given instant on.
class MetricReader
{
public:
    MetricReader(const session::Recording& recording, Instant from)
        : m_recording(recording)
        , m_from(from)
    {
        // Skip requests that were submitted before the choice, because they say nothing about its
        // effect.
        const analysis::requests::RequestModel model(*recording.trace);
        for (const auto& request : model.ended()) {
            if (request.submittedAt >= from) {
                m_totals.add(request);
            }
        }
    }

    [[nodiscard]] Result<MetricValue> read(const MetricDefinition& measure) const
    {
        auto reading = valueOf(measure);
        if (reading && !measure.whole.empty()) {
            const auto whole = amountOf(measure.whole);
            if (!whole) {
                return whole;
            }
            reading->whole = whole->number;
        }
        return reading;
    }

private:
    [[nodiscard]] Result<MetricValue> valueOf(const MetricDefinition& measure) const
    {
        if (const auto* row = tableRowOf(measure.kind)) {
            MetricValue value{row->read(m_totals), row->unit == analysis::metrics::Unit::Time};
            if (measure.kind == MetricDefinition::Kind::Failed && measure.label.empty()) {
                value.whole = static_cast<double>(m_totals.ended());
            }
            return value;
        }
        if (measure.kind == MetricDefinition::Kind::Violations) {
            return MetricValue{static_cast<double>(violatedInvariants())};
        }
        return measure.kind == MetricDefinition::Kind::State ? amountOf(measure.query)
                                                             : eventsOf(measure.query);
    }

    [[nodiscard]] std::size_t violatedInvariants() const
    {
        std::set<std::uint16_t> broken;
        forEach(*m_recording.trace, EventId(1), m_recording.run->last(),
                [&](EventId, const trace::Event& event) {
                    if (event.kind == trace::Kind::Violation && event.at >= m_from) {
                        broken.insert(event.tag);
                    }
                });
        return broken.size();
    }

    [[nodiscard]] Result<MetricValue> amountOf(const std::string& text) const
    {
        const auto amount = analysis::query::Query::evaluateNumber(
            text,
            analysis::query::QueryContext::forRun(m_recording.trace->about(),
                                                  analysis::query::Scope::Cluster),
            m_recording.run->cluster());
        return amount ? Result<MetricValue>(MetricValue{amount->number, amount->isTime})
                      : amount.error();
    }

    [[nodiscard]] Result<MetricValue> eventsOf(const std::string& text) const
    {
        const auto& trace = m_recording.trace;
        auto parsed = analysis::query::Query::parse(
            text,
            analysis::query::QueryContext::forRun(trace->about(), analysis::query::Scope::Events));
        if (!parsed) {
            return parsed.error();
        }
        analysis::query::EventFilter filter(std::move(*parsed), trace);
        double count = 0;
        for (EventId id(1); id <= m_recording.run->last(); ++id.value) {
            count += filter.matchNext() && (*trace)[id].at >= m_from ? 1 : 0;
        }
        return filter.problem() ? Result<MetricValue>(*filter.problem()) : MetricValue{count};
    }

    const session::Recording& m_recording;
    Instant m_from;
    analysis::metrics::RunTotals m_totals;
};

Result<ChoiceMetrics> measureRun(const std::string& text,
                                 const scenario::parser::LessonControl& control,
                                 const Progress& work)
{
    const auto measures = metricDefinitionsOf(control);
    const auto span = measures ? measuringTimeOf(control) : measures.error();
    auto parsed = span
        ? scenario::parser::parseScenario(fmt::format("{}run {}ns\n", text, span->count() + 1))
        : span.error();
    const auto plan = parsed ? preparePlan(std::move(*parsed)) : parsed.error();
    const auto recording = plan ? session::recordScenario(*plan, work) : plan.error();
    if (!recording) {
        return recording.error();
    }
    ChoiceMetrics figures;
    const auto lines = recording->run->report();
    for (std::size_t i = 0; i < lines.size(); ++i) {
        // Ignore expectations and questions. Only a failed action or wait keeps the later lines
        // from running.
        if (lines[i].isExpectation
            || std::holds_alternative<scenario::parser::Ask>((*plan)->lines[i].line.statement)) {
            continue;
        }
        if (lines[i].status == scenario::interpreter::LineReport::Status::Failed) {
            return fail(lines[i].verdict.sentence());
        }
        figures.missesAWait = figures.missesAWait
            || lines[i].status == scenario::interpreter::LineReport::Status::NotChecked;
    }
    // A choice without a setting is measured from its own lines, which ran just before the final
    // `span`. A choice with a setting is measured over the whole run.
    const MetricReader reader(*recording,
                              control.setting.empty() ? recording->run->now() - *span - Duration(2)
                                                      : Instant{});
    for (const auto& measure : *measures) {
        const auto reading = reader.read(measure);
        if (!reading) {
            return fail(
                fmt::format("the figure \"{}\": {}", measure.label, reading.error().message));
        }
        figures.values.push_back(*reading);
    }
    return figures;
}

/// Checks the lesson's claim that one choice is better than another. The claim must hold for the
/// lesson's seed, and for at least nine of ten other seeds.
Result<void> checkClaim(const session::Recording& lesson, scenario::parser::LessonControl control,
                        const scenario::parser::ExpectedRanking& ranking, const Progress& work)
{
    auto name = ranking.metric;
    std::erase(name, '"');
    const auto own =
        std::ranges::find(control.metrics, name, &scenario::parser::ComparedMetric::label);
    control.metrics = {own != control.metrics.end() ? *own
                                                    : scenario::parser::ComparedMetric{{}, name}};
    const auto measure = measureOf(control.metrics.front());
    if (!measure || measure->better == MetricDefinition::BetterDirection::Neither) {
        return fail(fmt::format("expected 'better: A than B in FIGURE' with {}, or the label of a "
                                "figure that has 'less' or 'more'",
                                fmt::join(plainFigures, ", ")));
    }
    const auto readingOf = [&](const std::string& value, int seed) -> Result<MetricValue> {
        const auto choice =
            std::ranges::find(control.choices, value, &scenario::parser::ControlChoice::value);
        if (choice == control.choices.end()) {
            return fail(fmt::format("expected one of its choices, found '{}'", value));
        }
        LessonVariation before;
        if (seed > 0) {
            before.settings.push_back({"seed", std::to_string(seed)});
        }
        const auto figures = measureChoice(
            lesson.run->plan().scenario, {lesson.run->last(), lesson.run->now()}, before, control,
            static_cast<std::size_t>(choice - control.choices.begin()), work);
        return figures.values.empty() ? MetricValue{} : figures.values.front();
    };
    int held = 0;
    for (int seed = 0; seed <= claimSeeds; ++seed) {
        const auto better = readingOf(ranking.better, seed);
        const auto worse = better ? readingOf(ranking.worse, seed) : better;
        if (!worse) {
            return worse.error();
        }
        if (seed == 0 && !better->number) {
            return fail(
                fmt::format("the run with {} has no {}: expected a load or requests to measure",
                            ranking.better, ranking.metric));
        }
        const bool holds = isBetter(*measure, *better, *worse);
        if (seed == 0 && !holds) {
            return fail(fmt::format("{} is not better than {} in {} with the lesson's seed",
                                    ranking.better, ranking.worse, ranking.metric));
        }
        held += seed > 0 && holds ? 1 : 0;
    }
    if (held < claimSeeds - 1) {
        return fail(fmt::format(
            "{} is better than {} in {} for {} of {} seeds, expected at least {}", ranking.better,
            ranking.worse, ranking.metric, held, claimSeeds, claimSeeds - 1));
    }
    return {};
}

} // namespace

Result<std::vector<MetricDefinition>>
metricDefinitionsOf(const scenario::parser::LessonControl& control)
{
    static const std::vector<scenario::parser::ComparedMetric> usual{
        {"", "broken"}, {"", "p50"}, {"", "p99"}, {"", "done"}, {"", "failed"}};
    std::vector<MetricDefinition> measures;
    for (const auto& figure : control.metrics.empty() ? usual : control.metrics) {
        auto measure = measureOf(figure);
        if (!measure) {
            return measure.error();
        }
        measures.push_back(std::move(*measure));
    }
    return measures;
}

std::string_view labelOf(MetricDefinition::Kind kind)
{
    const auto* row = tableRowOf(kind);
    return row != nullptr ? row->label : "Violations";
}

Result<Duration> measuringTimeOf(const scenario::parser::LessonControl& control)
{
    const auto span = control.span.empty() ? usualSpan : parseDuration(control.span);
    if (!span || *span < Duration{} || *span > longestSpan) {
        return fail(
            fmt::format("expected a duration up to 60s after 'span:', found '{}'", control.span));
    }
    return span;
}

bool isBetter(const MetricDefinition& measure, const MetricValue& value, const MetricValue& than)
{
    if (!value.number || measure.better == MetricDefinition::BetterDirection::Neither) {
        return false;
    }
    return !than.number
        || (measure.better == MetricDefinition::BetterDirection::Less
                ? *value.number < *than.number
                : *value.number > *than.number);
}

std::optional<std::size_t> firstTextOf(const scenario::parser::Scenario& lesson,
                                       const scenario::parser::LessonControl& control)
{
    std::optional<std::size_t> newest;
    for (const auto& line : lesson.lines) {
        const auto* say = std::get_if<scenario::parser::Say>(&line.statement);
        if (say == nullptr && !std::holds_alternative<scenario::parser::Ask>(line.statement)) {
            continue;
        }
        newest = newest ? *newest + 1 : 0;
        if (say != nullptr && !control.from.empty() && say->text.contains(control.from)) {
            return newest;
        }
    }
    return control.from.empty() ? newest : std::nullopt;
}

LessonVariation withChoice(LessonVariation variation,
                           const scenario::parser::LessonControl& control, std::size_t choice)
{
    const auto& value = control.choices.at(choice).value;
    std::erase_if(variation.settings,
                  [&](const auto& each) { return each.key == control.setting; });
    if (!control.setting.empty()) {
        variation.settings.push_back({control.setting, value});
    }
    for (auto& line : linesOfChoice(control, value)) {
        variation.acts.push_back({variation.length, std::move(line)});
    }
    return variation;
}

ChoiceMetrics measureChoice(const scenario::parser::Scenario& lesson, const LessonEnd& end,
                            const LessonVariation& before,
                            const scenario::parser::LessonControl& control, std::size_t choice,
                            const Progress& work)
{
    auto figures =
        measureRun(scenarioOf(lesson, end, withChoice(before, control, choice)), control, work);
    return figures ? std::move(*figures) : ChoiceMetrics{.failure = figures.error().message};
}

Result<void> checkMetricSyntax(const scenario::parser::Scenario& lesson,
                               const scenario::parser::LessonControl& control)
{
    if (!control.from.empty() && !firstTextOf(lesson, control)) {
        return fail(fmt::format("expected words of one of the lesson's texts after 'from:', found "
                                "'{}'",
                                control.from));
    }
    const auto measures = metricDefinitionsOf(control);
    const auto span = measures ? measuringTimeOf(control) : measures.error();
    return span ? Result<void>() : span.error();
}

Result<void> checkControl(const session::Recording& lesson,
                          const scenario::parser::LessonControl& control, const Progress& work)
{
    if (control.choices.size() < 2 || (control.setting.empty() && control.lines.empty())) {
        return fail(
            "expected 'set:' or 'do:', and 'switch:' or 'slider:' with two choices or more");
    }
    const auto& text = lesson.run->plan().scenario;
    for (std::size_t choice = 0; choice < control.choices.size(); ++choice) {
        const auto figures =
            measureChoice(text, {lesson.run->last(), lesson.run->now()}, {}, control, choice, work);
        if (!figures.failure.empty()) {
            return fail(fmt::format("with {}: {}", control.choices[choice].value, figures.failure));
        }
    }
    for (const auto& claim : control.rankings) {
        if (auto held = checkClaim(lesson, control, claim, work); !held) {
            return held;
        }
    }
    return {};
}

} // namespace lightcone::lessons

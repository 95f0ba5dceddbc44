#include "engine/scenario/parser/stage_gauge.h"

#include "engine/analysis/query/evaluate.h"
#include "engine/analysis/query/parser.h"
#include "engine/render/drawing/meaning.h"
#include "engine/scenario/parser/suggestion.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>

namespace lightcone::scenario::parser {

using analysis::query::Datum;
using render::ColorRole;
using render::Gauge;
using render::GaugeKind;

namespace {

Error placedIn(const SourceText& source, const Error& error)
{
    return failAt(source.positionAt(error.column == 0 ? 0 : error.column - 1), error.message);
}

/// Returns the datum as a finite number, or nullopt. A text is accepted if it is a decimal number.
std::optional<double> gaugeNumber(const Datum& datum)
{
    const auto number = datum.kind == Datum::Kind::Number ? std::optional(datum.number)
        : datum.kind == Datum::Kind::Word
        ? analysis::query::decimalOf(analysis::query::wordOf(datum))
        : std::nullopt;
    return number && std::isfinite(*number) ? number : std::nullopt;
}

/// Formats a time. From 1 ms on it is rounded to whole milliseconds, because further digits would
/// only flicker.
std::string gaugeTime(double nanoseconds)
{
    constexpr double millisecond = 1e6;
    constexpr double longest = 1e18;
    const double kept = std::abs(nanoseconds) < millisecond
        ? nanoseconds
        : std::round(nanoseconds / millisecond) * millisecond;
    return std::abs(kept) < 1
        ? "0 ms"
        : lightcone::toText(
              Duration(static_cast<std::int64_t>(std::clamp(kept, -longest, longest))));
}

const describe::FieldShape* roleFieldOf(const trace::RunInfo& about)
{
    const auto& state = about.card.state;
    const auto index = state ? state->fieldWith(describe::Facet::Role) : std::nullopt;
    return index ? &state->fields[*index] : nullptr;
}

} // namespace

std::string substituteValues(std::string_view pattern, const std::vector<std::string>& values)
{
    std::string text;
    std::size_t next = 0;
    while (!pattern.empty()) {
        const bool numbered = pattern.size() > 2 && pattern[0] == '{' && pattern[1] >= '1'
            && pattern[1] <= '9' && pattern[2] == '}';
        const auto index = numbered ? static_cast<std::size_t>(pattern[1] - '1') : next;
        if ((numbered || pattern.starts_with("{}")) && index < values.size()) {
            text += values[index];
            next = index + 1;
            pattern.remove_prefix(numbered ? 3 : 2);
        } else {
            text += pattern.front();
            pattern.remove_prefix(1);
        }
    }
    return text;
}

std::vector<std::string> roleNamesOf(const trace::RunInfo& about)
{
    std::vector<std::string> names;
    if (const auto* field = roleFieldOf(about)) {
        for (const auto& each : field->shape->enumerators) {
            names.push_back(each.name);
        }
    }
    for (const auto& member : about.members) {
        if (!member.role.empty() && !std::ranges::contains(names, member.role)) {
            names.push_back(member.role);
        }
    }
    return names;
}

BoundGauge::BoundGauge(const DrawLine& draw, const StageLine& line, const trace::RunInfo& about,
                       StageDirector::Translate translate)
    : m_blank{.kind = draw.kind, .key = draw.key ? draw.key->text : "", .line = line.position.line}
    , m_moment(line.moment)
    , m_translate(std::move(translate))
    , m_context(analysis::query::QueryContext::forRun(about, analysis::query::Scope::Node))
    , m_text(TextTemplate::parse(draw.text))
    , m_translation(m_translate(m_text.pattern))
    , m_measuresTime(draw.since.has_value())
{
    if (draw.on) {
        bindNodes(*draw.on, about);
    }
    m_context.scope = m_onMembers ? analysis::query::Scope::Node : analysis::query::Scope::Cluster;
    m_value = formulaOf(draw.value, false);
    m_of = formulaOf(draw.of, false);
    m_needs = formulaOf(draw.needs, false);
    m_when = formulaOf(draw.when, true);
    m_good = formulaOf(draw.good, true);
    m_bad = formulaOf(draw.bad, true);
    if (const auto& events = draw.since ? draw.since : draw.events) {
        auto parsed = analysis::query::Query::parse(
            events->text,
            analysis::query::QueryContext::forRun(about, analysis::query::Scope::Events));
        if (!parsed) {
            throw placedIn(*events, parsed.error());
        }
        m_events = std::move(*parsed);
    }
    for (const auto& value : m_text.values) {
        const bool isPart = (value.text == "value" && (m_value || m_events))
            || (value.text == "of" && m_of) || (value.text == "needs" && m_needs);
        m_textValues.push_back(isPart ? std::nullopt : formulaOf(value, false));
    }
    m_context.card = nullptr; // the card may move in memory, so keep only the names
}

void BoundGauge::bindNodes(const NodeReference& on, const trace::RunInfo& about)
{
    const auto& word = on.source.text;
    const auto named = on.query ? std::nullopt : about.names().find(word);
    if (named && isClient(*named)) {
        if (!isMark()) {
            throw failAt(on.source.position(),
                         "'" + word + "' is a client: it can only have a mark");
        }
        m_client = *named;
        return;
    }
    m_onMembers = true;
    if (on.query) {
        m_chosen = formulaOf(on.source, true);
        return;
    }
    auto known = roleNamesOf(about);
    const bool isRole = std::ranges::contains(known, word);
    for (const auto& member : about.members) {
        known.push_back(member.name);
        if (member.name == word || member.role == word) {
            m_members.push_back(member.id);
        }
    }
    if (!m_members.empty() || word == "all") {
        return;
    }
    if (!isRole) {
        known.emplace_back("all");
        throw failAt(on.source.position(),
                     "unknown node '" + word + "': " + suggestion(word, known));
    }
    m_chosen = formulaOf(
        SourceText{"up and " + roleFieldOf(about)->name + " == " + word, on.source.segments}, true);
}

BoundGauge::Formula BoundGauge::formulaOf(const std::optional<SourceText>& source,
                                          bool isCondition) const
{
    if (!source) {
        return std::nullopt;
    }
    auto tokens = analysis::query::tokenize(source->text);
    if (!tokens) {
        throw placedIn(*source, tokens.error());
    }
    try {
        analysis::query::Parser parser(std::move(*tokens), m_context);
        return isCondition ? parser.parseQuery() : parser.parseValueQuery();
    } catch (const Error& error) {
        throw placedIn(*source, error);
    }
}

bool BoundGauge::mayBeOn(const node::Member& member) const
{
    return m_onMembers && (m_members.empty() || std::ranges::contains(m_members, member.id));
}

Datum BoundGauge::valueOf(const Formula& formula, const analysis::query::ClusterView& cluster,
                          std::optional<std::size_t> node) const
{
    if (!formula) {
        return {};
    }
    analysis::query::EvaluationProblem problem;
    const auto value = analysis::query::evaluate(
        *formula,
        {.names = &m_context.names, .problem = &problem, .cluster = &cluster, .node = node});
    return problem.first ? Datum{} : value;
}

bool BoundGauge::isOn(const analysis::query::ClusterView& cluster, std::size_t index) const
{
    return (m_members.empty() || std::ranges::contains(m_members, cluster.id(index)))
        && (!m_chosen || valueOf(m_chosen, cluster, index).truth);
}

/// Returns the number of matching events, or the time since the last match. If `node` is set, as on
/// a node's card, only that node's events count.
Datum BoundGauge::fromEvents(const GaugeContext& moment, NodeId node) const
{
    const auto& trace = *moment.trace;
    double count = 0;
    EventId newest{};
    for (const auto id : m_matches) {
        if (id <= moment.event && (m_measuresTime || id > moment.begun)
            && (!node || trace[id].node == node)) {
            ++count;
            newest = id;
        }
    }
    if (!m_measuresTime) {
        return analysis::query::numberDatum(count, Datum::Unit::Number);
    }
    return newest ? analysis::query::numberDatum(
                        static_cast<double>((moment.cluster.now() - trace[newest].at).count()),
                        Datum::Unit::Time)
                  : Datum{};
}

std::optional<std::string> BoundGauge::textOf(const Datum& datum, const GaugeContext& moment) const
{
    switch (datum.kind) {
    case Datum::Kind::Missing:
    case Datum::Kind::None:
        return std::nullopt;
    case Datum::Kind::Number:
        return datum.unit == Datum::Unit::Time
            ? gaugeTime(datum.number)
            : fmt::format("{}", std::round(datum.number * 100) / 100 + 0.0);
    case Datum::Kind::Word: {
        const std::string word(analysis::query::wordOf(datum));
        const bool isStored =
            datum.stored.exists() && datum.stored.kind() == describe::ShapeKind::Text;
        return isStored ? word : m_translate(word);
    }
    case Datum::Kind::Compound:
        return render::valueDisplayText(datum.stored, moment.shown, {});
    default:
        return analysis::query::displayText(datum, moment.shown.names());
    }
}

std::optional<Gauge> BoundGauge::readOne(const GaugeContext& moment,
                                         std::optional<std::size_t> node) const
{
    const auto get = [&](const Formula& formula) { return valueOf(formula, moment.cluster, node); };
    if (m_when && !get(m_when).truth) {
        return std::nullopt;
    }
    auto gauge = m_blank;
    gauge.node = node ? moment.cluster.id(*node) : m_client;
    auto value = m_events ? fromEvents(moment, gauge.node) : get(m_value);
    const auto whole = get(m_of);
    const auto needs = get(m_needs);
    if (gauge.kind == GaugeKind::Tally || gauge.kind == GaugeKind::Bar) {
        if (!gaugeNumber(value) || !gaugeNumber(whole)) {
            return std::nullopt;
        }
        gauge.value = value.number = std::max(0.0, *gaugeNumber(value));
        gauge.maxValue = *gaugeNumber(whole);
        gauge.threshold = gaugeNumber(needs);
    }
    std::vector<std::string> values;
    for (std::size_t i = 0; i < m_textValues.size(); ++i) {
        const auto& name = m_text.values[i].text;
        const auto& part = name == "value" ? value : name == "of" ? whole : needs;
        auto text = textOf(m_textValues[i] ? get(m_textValues[i]) : part, moment);
        if (!text) {
            return std::nullopt;
        }
        values.push_back(std::move(*text));
    }
    gauge.text = substituteValues(m_translation, values);
    const bool reached =
        gauge.kind == GaugeKind::Tally && gauge.threshold && gauge.value >= *gauge.threshold;
    gauge.color = get(m_bad).truth     ? ColorRole::Bad
        : get(m_good).truth || reached ? ColorRole::Good
        : isMark()
        ? ColorRole::Bad
        : render::colorNamedBy(substituteValues(m_text.pattern, values)).value_or(ColorRole::Calm);
    return gauge;
}

std::vector<Gauge> BoundGauge::read(const GaugeContext& moment)
{
    if (m_events && !m_filter) {
        m_filter.emplace(*m_events, moment.trace);
    }
    while (m_filter && m_filter->processedCount() < moment.event.value) {
        if (m_filter->matchNext()) {
            m_matches.emplace_back(m_filter->processedCount());
        }
    }
    std::vector<Gauge> gauges;
    for (std::size_t i = 0; i < (m_onMembers ? moment.cluster.size() : 1); ++i) {
        if (m_onMembers && !isOn(moment.cluster, i)) {
            continue;
        }
        if (auto gauge = readOne(moment, m_onMembers ? std::optional(i) : std::nullopt)) {
            gauges.push_back(std::move(*gauge));
        }
    }
    return gauges;
}

} // namespace lightcone::scenario::parser

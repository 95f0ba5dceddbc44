#pragma once

#include "engine/analysis/query/cluster.h"
#include "engine/analysis/query/datum.h"
#include "engine/analysis/query/expression.h"
#include "engine/analysis/query/query.h"
#include "engine/render/drawing/gauge.h"
#include "engine/scenario/parser/stage_director.h"
#include "engine/scenario/parser/stage_lines.h"

#include <optional>
#include <string>
#include <vector>

namespace lightcone::scenario::parser {

/// Replaces each {} by the next value, and a numbered placeholder such as {2} by that value.
std::string substituteValues(std::string_view pattern, const std::vector<std::string>& values);

/// Returns the enumerators of the state's role field, and the members' fixed roles.
std::vector<std::string> roleNamesOf(const trace::RunInfo&);

/// The moment at which gauges are read.
struct GaugeContext
{
    const trace::TracePtr& trace;
    const analysis::query::ClusterView& cluster;
    EventId event;
    EventId begun; ///< the text with or after which the line took effect
    const trace::RunInfo& shown; ///< the run's description with the lesson's names
};

/// A `draw` line whose expressions are bound to a run.
class BoundGauge
{
public:
    /// Throws an Error with a source position if the line does not fit the run.
    BoundGauge(const DrawLine&, const StageLine&, const trace::RunInfo&, StageDirector::Translate);

    [[nodiscard]] std::size_t moment() const { return m_moment; }
    [[nodiscard]] bool isMark() const { return m_blank.kind == render::GaugeKind::Mark; }
    [[nodiscard]] bool surroundsCards() const { return render::surroundsCards(m_blank.kind); }
    [[nodiscard]] bool countsEvents() const { return m_events && !m_measuresTime; }
    [[nodiscard]] bool isOnNodes() const { return m_onMembers || m_client; }
    /// Returns true if the gauge can ever appear on this member's card.
    [[nodiscard]] bool mayBeOn(const node::Member&) const;

    /// Returns the gauge for each node, or a single gauge for the cluster.
    [[nodiscard]] std::vector<render::Gauge> read(const GaugeContext&);

private:
    using Formula = std::optional<analysis::query::Expression>;

    void bindNodes(const NodeReference&, const trace::RunInfo&);
    [[nodiscard]] Formula formulaOf(const std::optional<SourceText>&, bool isCondition) const;
    [[nodiscard]] bool isOn(const analysis::query::ClusterView&, std::size_t index) const;
    [[nodiscard]] analysis::query::Datum valueOf(const Formula&,
                                                 const analysis::query::ClusterView&,
                                                 std::optional<std::size_t> node) const;
    [[nodiscard]] analysis::query::Datum fromEvents(const GaugeContext&, NodeId) const;
    [[nodiscard]] std::optional<std::string> textOf(const analysis::query::Datum&,
                                                    const GaugeContext&) const;
    [[nodiscard]] std::optional<render::Gauge> readOne(const GaugeContext&,
                                                       std::optional<std::size_t> node) const;

    render::Gauge m_blank;
    std::size_t m_moment;
    StageDirector::Translate m_translate;
    analysis::query::QueryContext m_context;
    TextTemplate m_text;
    std::string m_translation;
    std::vector<Formula> m_textValues; ///< nullopt for {value}, {of} and {needs}
    Formula m_value, m_of, m_needs, m_when, m_good, m_bad;

    bool m_onMembers = false;
    NodeId m_client{};
    std::vector<NodeId> m_members; ///< the members with the given name or fixed role; empty for all
    Formula m_chosen;

    std::optional<analysis::query::Query> m_events;
    /// True if the gauge shows the time since the latest match of m_events, instead of the count.
    bool m_measuresTime = false;
    std::optional<analysis::query::EventFilter> m_filter;
    std::vector<EventId> m_matches;
};

} // namespace lightcone::scenario::parser

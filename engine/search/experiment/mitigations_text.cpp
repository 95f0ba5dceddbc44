#include "engine/search/experiment/mitigations.h"

namespace lightcone::search::experiment {
namespace {

using explain::incidents::ImpactMetric;

std::string impactLabel(ImpactMetric column, const TextTranslator& say)
{
    const std::array labels{say("lost writes"), say("outage"),        say("errors"),
                            say("stale reads"), say("slow requests"), say("waiting requests")};
    return labels.at(static_cast<std::size_t>(column));
}

std::string impactText(double figure, ImpactMetric column, const TextTranslator& say)
{
    return metricText(figure,
                      column == ImpactMetric::Outage ? analysis::metrics::Unit::Time
                                                     : analysis::metrics::Unit::Count,
                      say);
}

std::string impactText(const Mitigation& mitigation, ImpactMetric column, const TextTranslator& say)
{
    const auto figure = mitigation.impact.valueOf(column);
    return column == ImpactMetric::Outage ? impactText(static_cast<double>(figure), column, say)
                                          : std::to_string(figure);
}

std::string variableLabel(const Variable& variable, const TextTranslator& say)
{
    return variable.card.words.empty() ? variable.card.name : say(variable.card.words);
}

std::string variableValueText(const Variable& variable, const std::string& value,
                              const TextTranslator& say)
{
    const auto time = parseDuration(value);
    const bool isZero = value == "0" || (time && *time == Duration::zero());
    return isZero && !variable.zeroMeaning.empty() ? say(variable.zeroMeaning)
                                                   : valueText(value, say);
}

std::string mitigationLabel(const Mitigation& mitigation, const TextTranslator& say)
{
    return say("{a} = {b} (was {c})",
               {variableLabel(mitigation.variable, say),
                variableValueText(mitigation.variable, mitigation.value, say),
                variableValueText(mitigation.variable, mitigation.variable.baselineValue, say)});
}

std::string mitigationsConclusion(const MitigationResults& found, const TextTranslator& say)
{
    if (!found.isDone) {
        return found.ranked.empty() ? say("Trying other settings…")
                                    : say("Confirming the best settings on fresh seeds…");
    }
    if (const auto* winner = found.winner()) {
        const std::vector figures{mitigationLabel(*winner, say),
                                  impactLabel(found.impactMetric, say),
                                  impactText(found.baseline, found.impactMetric, say),
                                  impactText(*winner, found.impactMetric, say)};
        return 2 * winner->impact.valueOf(found.impactMetric)
                > found.baseline.impact.valueOf(found.impactMetric)
            ? say("With {a}: {b} down from {c} to {d}. Fresh seeds confirm a gain, but most of the "
                  "impact remains.",
                  figures)
            : say("With {a}: {b} down from {c} to {d}. Fresh seeds confirm that it helps.",
                  figures);
    }
    if (found.baseline.impact.valueOf(found.impactMetric) == 0) {
        return say("The rerun shows no such impact, so no setting was tried.");
    }
    return !found.ranked.empty()
        ? say("No setting is shown to help: the gains may be due to chance.")
        : found.rejected.empty() ? say("None of these settings helps.")
                                 : say("None of these settings helps without side effects.");
}

MitigationsText::Row mitigationRow(const MitigationResults& found, const Mitigation& mitigation,
                                   const TextTranslator& say)
{
    const bool isBaseline = &mitigation == &found.baseline;
    MitigationsText::Row row{isBaseline ? say("unchanged") : mitigationLabel(mitigation, say),
                             say(mitigation.variable.text)};
    std::vector<std::string> worse;
    for (const auto column : explain::incidents::allImpactMetrics) {
        if (column != ImpactMetric::Successes
            && mitigation.impact.valueOf(column) > found.baseline.impact.valueOf(column)) {
            worse.push_back(say("{a} up from {b} to {c}",
                                {impactLabel(column, say), impactText(found.baseline, column, say),
                                 impactText(mitigation, column, say)}));
        }
    }
    row.caveat = worse.empty() ? "" : say("But in this run: {a}.", {listText(worse, say)});
    const std::vector counts{std::to_string(mitigation.wins), std::to_string(mitigation.losses)};
    row.cells = {
        impactText(mitigation, found.impactMetric, say),
        found.freshSeeds == 0 ? "" : impactText(mitigation.meanImpact, found.impactMetric, say),
        found.freshSeeds == 0 || isBaseline ? ""
            : mitigation.isConfirmed        ? say("{a} better, {b} worse", counts)
                                     : say("{a} better, {b} worse: too few to be sure", counts)};
    for (std::size_t i = 0; i < costMeasures.size(); ++i) {
        const auto& cost = mitigation.costs[i];
        row.cells.push_back(
            cost ? metricText(*cost, analysis::metrics::definitionOf(costMeasures[i]).unit, say)
                 : "");
    }
    return row;
}

std::vector<std::string> mitigationsRemarks(const MitigationResults& found,
                                            const TextTranslator& say)
{
    using Drawback = Mitigation::Drawback;
    std::vector<std::string> remarks;
    for (const auto& [drawback, reason] :
         {std::pair(Drawback::BrokenChecks, say("Ruled out for violating an invariant")),
          std::pair(Drawback::LostWrites, say("Ruled out for losing writes")),
          std::pair(Drawback::StaleReads, say("Ruled out for stale reads")),
          std::pair(Drawback::Unserved, say("Ruled out for serving fewer requests"))}) {
        std::vector<std::string> labels;
        for (const auto& each : found.rejected) {
            if (each.drawback == drawback) {
                labels.push_back(variableLabel(each.variable, say) + " = "
                                 + valueText(each.value, say));
            }
        }
        if (!labels.empty()) {
            remarks.push_back(say("{a}: {b}.", {reason, listText(labels, say)}));
        }
    }
    const auto namesOf = [&](const std::vector<Variable>& variables) {
        std::string names;
        for (const auto& each : variables) {
            names += (names.empty() ? "" : " · ") + variableLabel(each, say);
        }
        return names;
    };
    if (!found.tried.empty()) {
        remarks.push_back(say("Tried, one at a time: {a}.", {namesOf(found.tried)}));
    }
    if (found.withoutEffect > 0) {
        remarks.push_back(say("Settings that made no difference to this run: {a}.",
                              {std::to_string(found.withoutEffect)}));
    }
    if (!found.untried.empty()) {
        remarks.push_back(
            say("The run cannot be repeated with other values of: {a}.", {namesOf(found.untried)}));
    }
    if (!found.leftOut.empty()) {
        remarks.push_back(say("Not transferable to other runs, and left out: {a}.",
                              {listText(found.leftOut, say)}));
    }
    if (found.isShortened) {
        remarks.push_back(say("The incident is long, so only its beginning is measured."));
    }
    remarks.push_back(say(
        "Each fault occurs at its original time, on the same node or on one with the same role."));
    return remarks;
}

} // namespace

MitigationsText mitigationsText(const MitigationResults& found, const TextTranslator& say)
{
    const auto timeText = [&](Instant at) {
        return metricText(static_cast<double>((at - Instant()).count()),
                          analysis::metrics::Unit::Time, say);
    };
    MitigationsText text{
        mitigationsConclusion(found, say),
        say("{a} between {b} and {c}",
            {impactLabel(found.impactMetric, say), timeText(found.range.from),
             timeText(found.range.to)}),
        say("without faults"),
        {say("this run"), say("mean of fresh seeds"),
         found.freshSeeds == 0 ? "" : say("of {a} fresh seeds", {std::to_string(found.freshSeeds)}),
         say("median latency"), say("p99 latency"), say("errors"), say("messages per request")},
        {mitigationRow(found, found.baseline, say)},
        mitigationsRemarks(found, say)};
    for (const auto& mitigation : found.ranked) {
        text.rows.push_back(mitigationRow(found, mitigation, say));
    }
    return text;
}

} // namespace lightcone::search::experiment

#include "engine/search/experiment/verdict_text.h"

#include "engine/faults/actions/word_reader.h"

#include <cmath>
#include <fmt/format.h>
#include <set>

namespace lightcone::search::experiment {
namespace {

using render::withThousandsSeparators;

/// Returns the neighbouring value in `direction`: a count changes by one, and any other value by
/// 10 %.
std::string neighbourOfValue(const std::string& value, double size, int direction)
{
    if (faults::actions::isNumber(value)) {
        return fmt::format("{:.0f}", size + direction);
    }
    const auto next = size * (1 + 0.1 * direction);
    return parseDuration(value) ? toScenarioText(Duration(std::llround(next)))
                                : fmt::format("{:g}", next);
}

class VerdictWriter
{
public:
    VerdictWriter(const ExperimentResults& results, const TextTranslator& words,
                  SummaryText& summary)
        : m_results(results)
        , m_experiment(results.experiment)
        , m_outcome(results.outcome)
        , m_cases(results.outcome.cases)
        , m_translate(words)
        , m_summary(summary)
        , m_workload(workloadVariationOf(results.experiment))
    {
    }

    void write()
    {
        const auto& groups = m_outcome.comparisons;
        if (std::ranges::none_of(groups, [](const auto& each) { return each.best.has_value(); })) {
            m_summary.result = m_outcome.failedRuns > 0
                ? m_translate("Every value that could be measured violates an invariant.")
                : m_translate("Too few runs could be measured for a result.");
        } else if (!m_outcome.loadSweeps.empty()) {
            writeHighestLoads();
        } else if (variesOnlyLoad(m_experiment) && measuredCases().size() > 1) {
            writeLoadRange();
        } else if (groups.size() == 1) {
            m_summary.result = verdictOf(groups.front());
            addWeakeningToResult(groups.front());
            addIncidence();
        } else {
            writeWorkloads();
        }
        if (m_experiment.bound && m_outcome.loadSweeps.empty()) {
            addCasesWithinBound();
        }
    }

private:
    [[nodiscard]] std::string figure(double number) const
    {
        return metricText(number, m_experiment.measure.unit, m_translate);
    }

    [[nodiscard]] std::string name(std::size_t index) const
    {
        return caseText(m_experiment, m_experiment.cases[index], m_translate);
    }

    [[nodiscard]] std::string fullName(std::size_t index) const
    {
        return fullCaseText(m_experiment, m_experiment.cases[index], m_translate);
    }

    /// Returns the label of the case's value in one variation, without its other values.
    [[nodiscard]] std::string valueName(std::size_t index, std::size_t variation) const
    {
        return settingText(m_experiment, variation,
                           m_experiment.cases[index].values[variation].value, m_translate);
    }

    [[nodiscard]] std::string prefix(std::size_t index, std::size_t variation) const
    {
        return settingPrefix(m_experiment, variation,
                             m_experiment.cases[index].values[variation].value, m_translate);
    }

    [[nodiscard]] std::string yours(std::size_t index, const std::string& text) const
    {
        return m_experiment.cases[index].isBaseline ? m_translate("{a} (yours)", {text}) : text;
    }

    [[nodiscard]] std::string centre(const std::string& figures) const
    {
        return m_experiment.takesMean() ? m_translate("a mean of {a}", {figures})
                                        : m_translate("a median of {a}", {figures});
    }

    [[nodiscard]] std::string centresOf(const std::vector<std::size_t>& indices) const
    {
        const auto [low, high] = std::ranges::minmax(
            indices, {}, [&](std::size_t each) { return m_cases[each].centre; });
        return rangeText({m_cases[low].centre, m_cases[high].centre}, m_experiment.measure.unit,
                         m_translate);
    }

    /// Returns true if the measure is a query. It is then unknown whether a higher value is better
    /// or worse.
    [[nodiscard]] bool isNeutral() const
    {
        return m_experiment.measure.needs == MeasureCard::Needs::Query;
    }

    /// Returns the measure's label, without the time at which the measurement starts.
    [[nodiscard]] std::string measure() const
    {
        const auto words = m_translate(m_experiment.measure.label);
        return isNeutral()
            ? m_translate("{a} ({b})", {words, m_experiment.design.measure.query.text})
            : words;
    }

    [[nodiscard]] std::vector<std::size_t> measuredCases() const
    {
        auto all = casesWith(m_experiment, {});
        std::erase_if(all, [&](std::size_t index) { return !m_cases[index].isComparable(); });
        return all;
    }

    void addRemark(std::string text)
    {
        if (!std::ranges::contains(m_summary.remarks, text)) {
            m_summary.remarks.push_back(std::move(text));
        }
    }

    void addMethod(const std::string& text)
    {
        m_summary.method =
            m_summary.method.empty() ? text : m_translate("{a} {b}", {m_summary.method, text});
    }

    [[nodiscard]] std::string boundedMeasure() const
    {
        return m_translate("{a} {b}", {measure(), boundText(m_experiment, m_translate)});
    }

    /// Adds a sentence on how often the metric is above zero and how large it is then. A median of
    /// zero would hide both.
    void addIncidence()
    {
        std::vector<std::string> clauses;
        bool isMostlyZero = false;
        for (const auto index : measuredCases()) {
            const auto& own = m_cases[index];
            std::vector<double> values;
            for (const auto run : std::span(own.ranked).last(own.aboveZero)) {
                values.push_back(m_results.samples[run].value);
            }
            isMostlyZero = isMostlyZero || (own.median == 0 && !values.empty());
            clauses.push_back(values.empty()
                                  ? m_translate("in no run with {a}", {name(index)})
                                  : m_translate("in {a} of {b} runs with {c}, with a median of {d}",
                                                {withThousandsSeparators(values.size()),
                                                 withThousandsSeparators(own.ranked.size()),
                                                 name(index), figure(medianOf(values))}));
        }
        if (!isMostlyZero || m_experiment.measure.name == "ever") {
            return;
        }
        const auto text = m_translate("The metric is above zero {a}.", {joined(clauses)});
        // Move the sentence to the remarks if the result is a mean, which already reflects rare
        // runs, or if many cases would make the result too long.
        if (m_experiment.takesMean() || clauses.size() > 3) {
            addRemark(text);
        } else {
            m_summary.result = m_translate("{a} {b}", {m_summary.result, text});
        }
    }

    void addCasesWithinBound()
    {
        std::vector<std::string> names;
        for (const auto index : measuredCases()) {
            if (m_cases[index].meetsBound) {
                names.push_back(name(index));
            }
        }
        m_summary.remarks.insert(
            m_summary.remarks.begin(),
            names.empty() ? m_translate("No value has {a}.", {boundedMeasure()})
                          : m_translate("These values have {a}: {b}.",
                                        {boundedMeasure(), listText(names, m_translate)}));
    }

    void writeHighestLoads()
    {
        const auto load = *loadVariationOf(m_experiment);
        std::vector<std::string> parts;
        for (auto sweep : m_outcome.loadSweeps) {
            std::erase_if(sweep, [&](std::size_t index) { return !m_cases[index].isComparable(); });
            if (sweep.empty()) {
                continue;
            }
            const auto highest = m_outcome.highestLoadIn(sweep);
            addRemarksOnSweep(sweep, highest);
            if (m_experiment.variables.size() == 1) {
                m_summary.result = highestLoadText(sweep, highest);
                return;
            }
            const auto text = !highest    ? m_translate("none")
                : highest == sweep.back() ? m_translate("at least {a}", {valueName(*highest, load)})
                                          : valueName(*highest, load);
            parts.push_back(m_translate(
                "{a} with {b}",
                {text, prefix(sweep.front(), 1 - load) + valueName(sweep.front(), 1 - load)}));
        }
        m_summary.result = m_translate("The highest load tried with {a} is: {b}.",
                                       {boundedMeasure(), joined(parts)});
    }

    [[nodiscard]] std::string highestLoadText(const std::vector<std::size_t>& sweep,
                                              std::optional<std::size_t> highest) const
    {
        const auto shown =
            highest.value_or(m_experiment.measure.moreIsBetter ? sweep.back() : sweep.front());
        std::vector parts{boundedMeasure(), name(shown), centre(figure(m_cases[shown].centre))};
        if (!highest) {
            return m_translate("No load that was tried has {a}: {b} has {c}.", parts);
        }
        if (highest == sweep.back()) {
            return m_translate("Even the highest load tried, {b}, has {a}: {c}. Try higher loads "
                               "to find the limit.",
                               parts);
        }
        const auto next = *(std::ranges::find(sweep, shown) + 1);
        parts.insert(parts.end(), {figure(m_cases[next].centre), name(next)});
        return m_translate("The highest load tried with {a} is {b}: {c}, against {d} with {e}.",
                           parts);
    }

    void addRemarksOnSweep(const std::vector<std::size_t>& sweep,
                           std::optional<std::size_t> highest)
    {
        const auto& bound = *m_experiment.bound;
        bool isBelowHighest = highest.has_value();
        for (const auto index : sweep) {
            const auto& own = m_cases[index];
            isBelowHighest = isBelowHighest && index != highest;
            if (own.interval
                && isWithin(bound, own.interval->low) != isWithin(bound, own.interval->high)) {
                addRemark(m_translate(
                    "{a} is too close to the bound to be sure: its 95 % interval is {b}.",
                    {name(index),
                     rangeText(*own.interval, m_experiment.measure.unit, m_translate)}));
            } else if (isBelowHighest && !own.meetsBound && !m_experiment.measure.moreIsBetter) {
                addRemark(m_translate("But a lower load, {a}, misses the bound.", {name(index)}));
            }
        }
    }

    void writeLoadRange()
    {
        const auto [low, high] = std::ranges::minmax(
            measuredCases(), {}, [&](std::size_t index) { return m_cases[index].centre; });
        m_summary.result = figure(m_cases[low].centre) == figure(m_cases[high].centre)
            ? m_translate("For {a}, each load has {b}.",
                          {measure(), centre(figure(m_cases[low].centre))})
            : m_translate("For {a}, the loads range from {b} with {c} to {d} with {e}.",
                          {measure(), centre(figure(m_cases[low].centre)), name(low),
                           figure(m_cases[high].centre), name(high)});
        if (loadVariationOf(m_experiment) && !isNeutral()) {
            addRemark(m_translate(
                "To find the highest load that meets a bound, state the bound, as in “{a}”.",
                {"measure p99 < 50ms"}));
        }
    }

    [[nodiscard]] std::string joined(const std::vector<std::string>& clauses) const
    {
        std::string text;
        for (const auto& each : clauses) {
            text = text.empty() ? each : m_translate("{a}; {b}", {text, each});
        }
        return text;
    }

    /// Returns the verdict of a comparison as a clause, without the workload and the measured
    /// values.
    [[nodiscard]] std::string clauseOf(const Comparison& group) const
    {
        if (!group.best) {
            return m_translate("there is no result");
        }
        const auto setting = 1 - *m_workload;
        std::vector<std::string> names;
        for (const auto index : group.top) {
            names.push_back((names.empty() ? prefix(index, setting) : "")
                            + valueName(index, setting));
        }
        if (lacksSeeds(group)) {
            return m_translate("a verdict needs at least {a} seeds",
                               {withThousandsSeparators(minSeedsFor(m_outcome.pairs))});
        }
        if (names.size() > 1) {
            return names.size() > 2 && names.size() == group.cases.size()
                ? m_translate("all values tie")
                : m_translate("{a} tie", {listText(names, m_translate)});
        }
        if (group.runnerUp) {
            return isNeutral() ? m_translate("{a} gives less", names)
                               : m_translate("{a} is better", names);
        }
        return std::ranges::any_of(group.cases,
                                   [&](std::size_t index) { return m_cases[index].isTradeOff(); })
            ? m_translate("no value is better in every respect")
            : m_translate("only {a} has a result", names);
    }

    /// Writes the result for each workload. Workloads with the same verdict share a clause in the
    /// result, and each workload gets its own sentence in the method text.
    void writeWorkloads()
    {
        std::vector<std::pair<std::string, std::vector<const Comparison*>>> verdicts;
        for (const auto& group : m_outcome.comparisons) {
            const auto clause = clauseOf(group);
            const auto same =
                std::ranges::find(verdicts, clause, [](const auto& each) { return each.first; });
            (same != verdicts.end() ? *same : verdicts.emplace_back(clause, 0))
                .second.push_back(&group);
            if (group.best) {
                const auto before = std::exchange(m_summary.method, {});
                const auto sentence = verdictOf(group);
                const auto test = std::exchange(m_summary.method, before);
                addMethod(test.empty() ? sentence : m_translate("{a} {b}", {sentence, test}));
            }
        }
        std::vector<std::string> clauses;
        for (const auto& [clause, groups] : verdicts) {
            std::vector<std::string> workloads;
            for (const auto* group : groups) {
                const auto index = group->cases.front();
                workloads.push_back((workloads.empty() ? prefix(index, *m_workload) : "")
                                    + valueName(index, *m_workload));
            }
            auto text = m_translate("with {a}, {b}", {listText(workloads, m_translate), clause});
            if (const auto& group = *groups.front(); groups.size() == 1 && group.best) {
                const auto figures = centresOf(group.top);
                text = m_translate(
                    "{a} ({b})",
                    {text,
                     group.runnerUp
                         ? m_translate("{a} against {b}",
                                       {figures, figure(m_cases[*group.runnerUp].centre)})
                         : figures});
            }
            clauses.push_back(text);
        }
        m_summary.result = m_translate("For {a}: {b}.", {measure(), joined(clauses)});
    }

    [[nodiscard]] bool lacksSeeds(const Comparison& group) const
    {
        return group.top.size() > 1
            && m_cases[*group.best].ranked.size() < minSeedsFor(m_outcome.pairs);
    }

    /// Returns the sentence for a comparison that has a best case, and adds its remarks and method.
    std::string verdictOf(const Comparison& group)
    {
        const auto best = *group.best;
        const auto figures = centre(centresOf(group.top));
        const auto seeds = withThousandsSeparators(m_cases[best].ranked.size());
        if (lacksSeeds(group)) {
            return m_translate(
                "For {a}, a verdict needs at least {b} seeds, not {c}: so far {d}.",
                {measure(), withThousandsSeparators(minSeedsFor(m_outcome.pairs)), seeds, figures});
        }
        auto result = withAndWithout();
        if (group.runnerUp) {
            if (result.empty()) {
                result = group.top.size() == 1
                    ? victory(best, *group.runnerUp)
                    : m_translate("For {a}, {b} tie in {c} seeds: {d}, against {e} with {f}.",
                                  {measure(), tiedText(group), seeds, figures,
                                   figure(m_cases[*group.runnerUp].centre),
                                   yours(*group.runnerUp, name(*group.runnerUp))});
            }
            addMethod(method(best, *group.runnerUp));
            addRemarksOnVictory(group);
        }
        bool hasTradeOff = false;
        for (const auto index : group.cases) {
            if (m_cases[index].isTradeOff()) {
                (result.empty() ? result : m_summary.remarks.emplace_back()) =
                    tradeOff(best, index);
                if (!std::exchange(hasTradeOff, true)) {
                    addMethod(method(best, index));
                }
            }
        }
        if (group.top.size() > 1) {
            addMethod(method(best, group.top[group.top.front() == best ? 1 : 0]));
            const auto tie = m_translate("For {a}, {b} tie in {c} seeds: {d}.",
                                         {measure(), tiedText(group), seeds, figures});
            if (result.empty()) {
                return tie;
            }
            if (!group.runnerUp) {
                addRemark(tie);
            }
        }
        return !result.empty()
            ? result
            : m_translate("With {a}: {b}.",
                          {fullName(best), m_translate("{a} for {b}", {figures, measure()})});
    }

    /// Returns the names of the tied cases. If one of two varied settings does not matter, names
    /// only the values of the other setting.
    [[nodiscard]] std::string tiedText(const Comparison& group) const
    {
        const auto count = withThousandsSeparators(group.top.size());
        if (group.top.size() > 2 && group.top.size() == m_cases.size()) {
            return m_translate("all {a} cases", {count});
        }
        const auto& variations = m_experiment.design.variations;
        for (std::size_t i = 0; variations.size() == 2 && group.top.size() > 2 && i < 2; ++i) {
            std::vector<std::string> values;
            for (const auto index : group.top) {
                if (!std::ranges::contains(values, valueName(index, i))) {
                    values.push_back(valueName(index, i));
                }
            }
            if (values.size() * variations[1 - i].values.size() == group.top.size()) {
                return m_translate(
                    "all {a} cases with {b}",
                    {count, prefix(group.top.front(), i) + listText(values, m_translate)});
            }
        }
        std::vector<std::string> names;
        for (const auto index : group.top) {
            names.push_back(yours(index, names.empty() ? fullName(index) : name(index)));
        }
        return listText(names, m_translate);
    }

    /// Returns the result sentence of an experiment that compares runs with and without one act.
    /// The result is empty for other experiments.
    [[nodiscard]] std::string withAndWithout() const
    {
        const auto* act = comparedLine(m_experiment.design);
        if (act == nullptr || !std::ranges::all_of(m_cases, &CaseOutcome::isComparable)) {
            return {};
        }
        const auto& with = m_cases[0];
        const auto& without = m_cases[1];
        const auto& incidence = m_experiment.measure.incidence;
        const bool counts = !incidence.empty() && without.aboveZero < without.ranked.size();
        return m_translate(
            "With “{a}”, {b}; without it, {c}.",
            {scenario::parser::toText(act->line.statement),
             counts ? m_translate(incidence,
                                  {withThousandsSeparators(with.aboveZero),
                                   withThousandsSeparators(with.ranked.size())})
                    : m_translate("{a} for {b}", {centre(figure(with.centre)), measure()}),
             !counts ? figure(without.centre)
                 : without.aboveZero == 0
                 ? m_translate("none")
                 : m_translate("{a} of {b}",
                               {withThousandsSeparators(without.aboveZero),
                                withThousandsSeparators(without.ranked.size())})});
    }

    [[nodiscard]] std::string victory(std::size_t best, std::size_t other) const
    {
        const auto won = m_cases[best].centre;
        const auto lost = m_cases[other].centre;
        const std::vector parts{measure(), yours(best, fullName(best)), centre(figure(won)),
                                figure(lost), yours(other, name(other))};
        if (won == lost || std::abs(won - lost) < 0.05 * lost) {
            return isNeutral()
                ? m_translate(
                      "For {a}, {b} gives less, but by under 5 %: {c}, against {d} with {e}.",
                      parts)
                : m_translate(
                      "For {a}, {b} is better, but by under 5 %: {c}, against {d} with {e}.",
                      parts);
        }
        return isNeutral()
            ? m_translate("For {a}, {b} gives less: {c}, against {d} with {e}.", parts)
            : m_translate("For {a}, {b} is better: {c}, against {d} with {e}.", parts);
    }

    /// Returns the guarantees that the case weakens, compared with the case that it beats.
    [[nodiscard]] std::vector<WeakenedGuarantee> weakenedBy(std::size_t index,
                                                            const Comparison& group) const
    {
        return !group.runnerUp || isNeutral()
            ? std::vector<WeakenedGuarantee>()
            : weakenedGuarantees(*m_experiment.cases[*group.runnerUp].plan,
                                 *m_experiment.cases[index].plan);
    }

    void addWeakeningToResult(const Comparison& group)
    {
        if (const auto weakened = weakenedBy(*group.best, group);
            group.top.size() == 1 && !weakened.empty()) {
            m_summary.result =
                m_translate("{a} But it weakens {b}.",
                            {m_summary.result, guaranteesText(weakened, m_translate)});
        }
    }

    void addRemarksOnVictory(const Comparison& group)
    {
        if (isNeutral()) {
            return;
        }
        const auto best = *group.best;
        const auto other = *group.runnerUp;
        const auto setting = [&](std::size_t index) {
            return m_workload ? valueName(index, 1 - *m_workload) : name(index);
        };
        std::set<std::string> risks;
        for (const auto index : group.top) {
            if (const auto weakened = weakenedBy(index, group);
                !weakened.empty() && risks.insert(weakened.front().risk).second) {
                addRemark(m_translate("Compared with {a}, {b} weakens {c}. {d}",
                                      {setting(other), setting(index),
                                       guaranteesText(weakened, m_translate),
                                       m_translate(weakened.front().risk)}));
            }
        }
        if (group.top.size() == 1 && isWorse(tail(best), tail(other))) {
            addRemark(
                m_translate("But {a} is worse in the worst runs: the range of 9 in 10 ends at {b}, "
                            "against {c} with {d}.",
                            {name(best), figure(tail(best)), figure(tail(other)), name(other)}));
        }
        for (std::size_t i = 0; i < m_experiment.variables.size(); ++i) {
            suggestWiderRange(group, i);
        }
        std::vector<std::string> better;
        for (const auto index : group.cases) {
            if (m_cases[index].beatsBaseline && !std::ranges::contains(group.top, index)) {
                better.push_back(name(index));
            }
        }
        if (!better.empty()) {
            addRemark(m_translate("Also better than yours: {a}.", {listText(better, m_translate)}));
        }
    }

    /// Returns false if the measure has reached its limit: zero, or the whole offered load.
    [[nodiscard]] bool canImprove(std::size_t index) const
    {
        if (!m_experiment.measure.moreIsBetter) {
            return m_cases[index].centre > 0;
        }
        double offered = 0;
        for (const auto& line : m_experiment.cases[index].plan->scenario.lines) {
            if (const auto* load = actAs<faults::actions::Load>(line);
                load != nullptr && !load->stop) {
                offered = std::max(offered, rateOf(*load).value_or(never));
            }
        }
        return m_cases[index].band.high < offered;
    }

    /// Suggests a wider range if the best value is the lowest or highest value tried. The
    /// suggestion also requires that the measure can still improve and that the cluster accepts a
    /// value beyond the range.
    void suggestWiderRange(const Comparison& group, std::size_t variation)
    {
        const auto& variable = m_experiment.variables[variation];
        const auto& best = m_experiment.cases[*group.best];
        const auto& value = best.values[variation].value;
        std::set<std::optional<double>> sizes;
        for (const auto& each : m_experiment.design.variations[variation].values) {
            sizes.insert(sizeOfValue(each));
        }
        const auto own = sizeOfValue(value);
        const auto hasValue = [&](std::size_t index) {
            return m_experiment.cases[index].values[variation].value == value;
        };
        if (isCircumstance(variable) || sizes.size() < 3 || sizes.contains(std::nullopt)
            || own == 0.0 || (own != *sizes.begin() && own != *sizes.rbegin())
            || !std::ranges::all_of(group.top, hasValue) || !canImprove(*group.best)) {
            return;
        }
        const bool isLowest = own == *sizes.begin();
        if (!clusterWith(variable, neighbourOfValue(value, *own, isLowest ? -1 : 1), *best.plan)) {
            return;
        }
        const auto text = valueName(*group.best, variation);
        addRemark(isLowest
                      ? m_translate("{a} is the lowest value tried, so the best may lie below it.",
                                    {text})
                      : m_translate("{a} is the highest value tried, so the best may lie above it.",
                                    {text}));
    }

    [[nodiscard]] bool isWorse(double one, double other) const
    {
        return m_experiment.measure.moreIsBetter ? one < other : one > other;
    }

    /// Returns the worse end of the band that contains 9 of 10 runs.
    [[nodiscard]] double tail(std::size_t index) const
    {
        const auto band = m_cases[index].band;
        return m_experiment.measure.moreIsBetter ? band.low : band.high;
    }

    [[nodiscard]] std::string tradeOff(std::size_t best, std::size_t other) const
    {
        const auto& test = m_cases[other].againstBest;
        const auto usual = test.showsGain() ? best : other;
        const auto steady = test.showsGain() ? other : best;
        const auto worst = [&](std::size_t index) {
            return m_results.samples[m_cases[index].worst].value;
        };
        const auto evidence = m_translate(
            "It is ahead of {a} in {b} of {c} seeds, but has {d} against {e}, and at worst {f} "
            "against {g}.",
            {yours(steady, name(steady)), withThousandsSeparators(std::max(test.wins, test.losses)),
             withThousandsSeparators(test.pairs), centre(figure(m_cases[usual].centre)),
             figure(m_cases[steady].centre), figure(worst(usual)), figure(worst(steady))});
        const std::vector parts{measure(), yours(usual, fullName(usual)), evidence};
        if (isNeutral()) {
            return m_translate("For {a}, {b} usually gives less, but more on the whole. {c}",
                               parts);
        }
        return isWorse(tail(usual), tail(steady)) || isWorse(worst(usual), worst(steady))
            ? m_translate("For {a}, {b} is usually better, but worse in the worst runs. {c}", parts)
            : m_translate("For {a}, {b} is usually better, but worse on the whole. {c}", parts);
    }

    [[nodiscard]] std::string method(std::size_t best, std::size_t other) const
    {
        const auto& test = m_cases[other].againstBest;
        auto text = m_translate(
            "Sign test on {a} paired seeds: {b} is ahead in {c}, and {d} in {e}.",
            {withThousandsSeparators(test.pairs), name(best), withThousandsSeparators(test.wins),
             name(other), withThousandsSeparators(test.losses)});
        if (!test.gain) {
            return text;
        }
        const auto level = m_outcome.pairs == 1
            ? m_translate("95 % interval")
            : m_translate("95 % for all {a} pairs together",
                          {withThousandsSeparators(m_outcome.pairs)});
        if (!m_experiment.takesMean()) {
            return m_translate(
                "{a} Where they differ, the median lead is {b} ({c}).",
                {text, leadText(test, m_experiment.measure.unit, m_translate), level});
        }
        // The result reports means, so a median lead would say little. Report the share of seeds
        // won instead.
        const auto share =
            sequentialIntervalOfShare(test.wins, test.wins + test.losses,
                                      significanceLevel / static_cast<double>(m_outcome.pairs));
        return m_translate(
            "{a} Where they differ, the first is ahead in {b} to {c} % of seeds ({d}).",
            {text, threeDigits(100 * share.low), threeDigits(100 * share.high), level});
    }

    const ExperimentResults& m_results;
    const Experiment& m_experiment;
    const ExperimentOutcome& m_outcome;
    const std::vector<CaseOutcome>& m_cases;
    const TextTranslator& m_translate;
    SummaryText& m_summary;
    std::optional<std::size_t> m_workload; ///< see workloadVariationOf()
};

} // namespace

void addVerdict(const ExperimentResults& results, const TextTranslator& say, SummaryText& summary)
{
    VerdictWriter(results, say, summary).write();
}

bool variesOnlyLoad(const Experiment& experiment)
{
    return !experiment.variables.empty()
        && std::ranges::all_of(experiment.variables, [](const Variable& each) {
               return each.scope == Variable::Scope::Load || each.card.name == "clients";
           });
}

} // namespace lightcone::search::experiment

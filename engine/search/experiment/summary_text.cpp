#include "engine/search/experiment/summary_text.h"

#include "engine/core/ascii.h"
#include "engine/faults/actions/regions.h"
#include "engine/faults/actions/word_reader.h"
#include "engine/search/experiment/remarks.h"

#include <cmath>
#include <fmt/format.h>
#include <set>
#include <sstream>

namespace lightcone::search::experiment {
namespace {

using render::withThousandsSeparators;

std::string threeDigits(double number)
{
    return std::abs(number) >= 100 ? fmt::format("{:.0f}", number) : fmt::format("{:.3g}", number);
}

/// Nothing for a value that has no place in an order.
std::optional<double> sizeOfValue(const std::string& value)
{
    if (const auto time =
            parseMetricValue(value.substr(0, value.find("..")), analysis::metrics::Unit::Time)) {
        return *time;
    }
    const auto number = parseMetricValue(value,
                                         value.ends_with("/s") ? analysis::metrics::Unit::PerSecond
                                                               : analysis::metrics::Unit::Share);
    return number ? std::optional(*number) : std::nullopt;
}

/// "eu-us 40 ms"; empty for one site.
std::string distancesText(const std::string& geography, const TextTranslator& say)
{
    const auto* known = std::ranges::find(faults::actions::geographies, geography,
                                          &faults::actions::Geography::name);
    std::istringstream words(
        known == faults::actions::geographies.end() ? geography : std::string(known->regions));
    std::vector<std::string> pairs;
    for (std::string word; words >> word;) {
        if (const auto sign = word.find('='); sign != std::string::npos) {
            const auto pair =
                pairs.empty() && word.starts_with("others=") ? "" : word.substr(0, sign) + " ";
            pairs.push_back(pair + valueText(word.substr(sign + 1), say));
        }
    }
    return listText(pairs, say);
}

/// Without the time from which it is taken.
std::string measureName(const Experiment& experiment, const TextTranslator& say)
{
    const auto& query = experiment.design.measure.query.text;
    const auto words = say(experiment.measure.label);
    return query.empty() ? words : say("{a} ({b})", {words, query});
}

/// Also names the setting where the value does not: "election time-out 150 ms".
std::string fullCaseText(const Experiment& experiment, const ExperimentCase& which,
                         const TextTranslator& say)
{
    auto text = caseText(experiment, which, say);
    if (which.values.empty()) {
        return text;
    }
    const auto& card = experiment.variables.front().card;
    const auto& value = which.values.front().value;
    const bool isBare = card.name != faults::actions::geographySetting
        && settingText(experiment, 0, value, say) == valueText(value, say);
    return isBare ? (card.words.empty() ? card.name : say(card.words)) + " " + text : text;
}

class SummaryWriter
{
public:
    SummaryWriter(const ExperimentResults& results, const TextTranslator& words)
        : m_results(results)
        , m_experiment(results.experiment)
        , m_outcome(results.outcome)
        , m_translate(words)
    {
    }

    [[nodiscard]] SummaryText summaryText() const
    {
        const auto& about = m_experiment.cluster->about;
        SummaryText reported{.cluster =
                                 m_translate("{a} · nodes: {b} · clients: {c}",
                                             {m_translate(about.card.title),
                                              withThousandsSeparators(about.members.size()),
                                              withThousandsSeparators(about.clients.size())}),
                             .checks = checks(),
                             .assumptions = assumptions(),
                             .table = table()};
        if (m_outcome.best) {
            addVerdict(*m_outcome.best, reported);
        } else if (m_outcome.hasVerdict) {
            reported.result = m_outcome.failedRuns > 0
                ? m_translate("Every value that could be measured violates an invariant.")
                : m_translate("Too few runs could be measured for a result.");
        }
        std::ranges::move(remarksBesideVerdict(m_results, m_translate),
                          std::back_inserter(reported.remarks));
        return reported;
    }

private:
    [[nodiscard]] std::string figure(double number) const
    {
        return metricText(number, m_experiment.measure.unit, m_translate);
    }

    [[nodiscard]] std::string range(Interval interval) const
    {
        const auto low = figure(interval.low);
        const auto high = figure(interval.high);
        return low == high ? low : m_translate("{a} to {b}", {low, high});
    }

    [[nodiscard]] std::string name(std::size_t place) const
    {
        return caseText(m_experiment, m_experiment.cases[place], m_translate);
    }

    [[nodiscard]] std::string names(bool CaseOutcome::*member) const
    {
        std::vector<std::string> all;
        for (std::size_t i = 0; i < m_outcome.cases.size(); ++i) {
            if (m_outcome.cases[i].*member) {
                all.push_back(name(i));
            }
        }
        return listText(all, m_translate);
    }

    [[nodiscard]] std::string centre(const std::string& figures) const
    {
        return m_experiment.takesMean() ? m_translate("a mean of {a}", {figures})
                                        : m_translate("a median of {a}", {figures});
    }

    /// Nobody knows whether a query asks for something good.
    [[nodiscard]] bool isNeutral() const
    {
        return m_experiment.measure.needs == MeasureCard::Needs::Query;
    }

    [[nodiscard]] std::string checks() const
    {
        if (!m_outcome.firstFailedRun) {
            return m_outcome.done == 0 || m_experiment.cluster->about.card.invariants.empty() ? ""
                : m_outcome.done == 1 ? m_translate("No invariant is violated in this run.")
                                      : m_translate("No invariant is violated in {a} runs.",
                                                    {withThousandsSeparators(m_outcome.done)});
        }
        const auto run = *m_outcome.firstFailedRun;
        return m_translate(
            "An invariant is violated in {a} of {b} runs, first “{c}” with {d} and seed {e}.",
            {withThousandsSeparators(m_outcome.failedRuns), withThousandsSeparators(m_outcome.done),
             m_translate(m_results.samples[run].trouble->failedCheck),
             name(run % m_outcome.cases.size()), std::to_string(m_experiment.seedOf(run))});
    }

    /// For an experiment on one act; otherwise empty.
    [[nodiscard]] std::string withAndWithout() const
    {
        const auto* act = comparedLine(m_experiment.design);
        if (act == nullptr || !std::ranges::all_of(m_outcome.cases, &CaseOutcome::isComparable)) {
            return {};
        }
        const auto& with = m_outcome.cases[0];
        const auto& without = m_outcome.cases[1];
        const auto& incidence = m_experiment.measure.incidence;
        const bool counts = !incidence.empty() && without.aboveZero < without.ranked.size();
        return m_translate("With “{a}”, {b}; without it, {c}.",
                           {scenario::parser::toText(act->line.statement),
                            counts ? m_translate(incidence,
                                                 {withThousandsSeparators(with.aboveZero),
                                                  withThousandsSeparators(with.ranked.size())})
                                   : m_translate("{a} for {b}",
                                                 {centre(figure(with.centre)),
                                                  measureName(m_experiment, m_translate)}),
                            !counts ? figure(without.centre)
                                : without.aboveZero == 0
                                ? m_translate("none")
                                : m_translate("{a} of {b}",
                                              {withThousandsSeparators(without.aboveZero),
                                               withThousandsSeparators(without.ranked.size())})});
    }

    [[nodiscard]] std::string yours(std::size_t place, const std::string& text) const
    {
        return m_experiment.cases[place].isBaseline ? m_translate("{a} (yours)", {text}) : text;
    }

    [[nodiscard]] std::string victory(std::size_t best, std::size_t other) const
    {
        const auto won = m_outcome.cases[best].centre;
        const auto lost = m_outcome.cases[other].centre;
        const std::vector parts{
            measureName(m_experiment, m_translate),
            yours(best, fullCaseText(m_experiment, m_experiment.cases[best], m_translate)),
            centre(figure(won)), figure(lost), yours(other, name(other))};
        if (won == lost || std::abs(won - lost) < 0.05 * lost) {
            return isNeutral()
                ? m_translate(
                    "For {a}, {b} gives less, but by under 5 %: {c}, against {d} with {e}.", parts)
                : m_translate(
                    "For {a}, {b} is better, but by under 5 %: {c}, against {d} with {e}.", parts);
        }
        return isNeutral()
            ? m_translate("For {a}, {b} gives less: {c}, against {d} with {e}.", parts)
            : m_translate("For {a}, {b} is better: {c}, against {d} with {e}.", parts);
    }

    /// Of the cases that the best one beats: people's own, or else the nearest.
    [[nodiscard]] std::optional<std::size_t> runnerUp() const
    {
        const auto rank = [&](std::size_t place) {
            const auto own = m_outcome.cases[place].centre;
            return std::pair(!m_experiment.cases[place].isBaseline,
                             m_experiment.measure.moreIsBetter ? -own : own);
        };
        std::optional<std::size_t> found;
        for (std::size_t i = 0; i < m_outcome.cases.size(); ++i) {
            if (m_outcome.cases[i].isWorse && (!found || rank(i) < rank(*found))) {
                found = i;
            }
        }
        return found;
    }

    void addEdges(std::size_t best, std::vector<std::string>& remarks) const
    {
        for (std::size_t i = 0; i < m_experiment.variables.size(); ++i) {
            std::set<std::optional<double>> sizes;
            for (const auto& each : m_experiment.design.variations[i].values) {
                sizes.insert(sizeOfValue(each));
            }
            const auto& value = m_experiment.cases[best].values[i].value;
            const auto own = sizeOfValue(value);
            if (sizes.size() < 3 || sizes.contains(std::nullopt) || own == 0.0) {
                continue;
            }
            const auto text = settingText(m_experiment, i, value, m_translate);
            if (own == *sizes.begin()) {
                remarks.push_back(m_translate(
                    "{a} is the lowest value tried, so the best may lie below it.", {text}));
            } else if (own == *sizes.rbegin()) {
                remarks.push_back(m_translate(
                    "{a} is the highest value tried, so the best may lie above it.", {text}));
            }
        }
    }

    [[nodiscard]] bool isWorse(double one, double other) const
    {
        return m_experiment.measure.moreIsBetter ? one < other : one > other;
    }

    /// The bad end of "9 of 10 runs".
    [[nodiscard]] double tail(std::size_t place) const
    {
        const auto band = m_outcome.cases[place].band;
        return m_experiment.measure.moreIsBetter ? band.low : band.high;
    }

    /// Whether the seeds tell a case from the best one, although neither is better: the one that
    /// wins most seeds has the worse centre.
    [[nodiscard]] bool isTradeOff(std::size_t place) const
    {
        const auto& own = m_outcome.cases[place];
        return !own.isWorse && own.isComparable() && own.failedRuns == 0
            && (own.againstBest.showsGain() || own.againstBest.showsLoss());
    }

    [[nodiscard]] std::string tradeOff(std::size_t best, std::size_t other) const
    {
        const auto& cases = m_outcome.cases;
        const auto& test = cases[other].againstBest;
        const auto usual = test.showsGain() ? best : other;
        const auto steady = test.showsGain() ? other : best;
        const auto worst = [&](std::size_t place) {
            return m_results.samples[cases[place].worst].value;
        };
        const auto evidence = m_translate(
            "It is ahead of {a} in {b} of {c} seeds, but has {d} against {e}, and at worst {f} "
            "against {g}.",
            {yours(steady, name(steady)), withThousandsSeparators(std::max(test.wins, test.losses)),
             withThousandsSeparators(test.pairs), centre(figure(cases[usual].centre)),
             figure(cases[steady].centre), figure(worst(usual)), figure(worst(steady))});
        const std::vector parts{
            measureName(m_experiment, m_translate),
            yours(usual, fullCaseText(m_experiment, m_experiment.cases[usual], m_translate)),
            evidence};
        if (isNeutral()) {
            return m_translate("For {a}, {b} usually gives less, but more on the whole. {c}",
                               parts);
        }
        return isWorse(tail(usual), tail(steady)) || isWorse(worst(usual), worst(steady))
            ? m_translate("For {a}, {b} is usually better, but worse in the worst runs. {c}", parts)
            : m_translate("For {a}, {b} is usually better, but worse on the whole. {c}", parts);
    }

    /// The first one is the result, unless there is one already.
    void addTradeOffs(std::size_t best, SummaryText& reported) const
    {
        for (std::size_t i = 0; i < m_outcome.cases.size(); ++i) {
            if (isTradeOff(i)) {
                (reported.result.empty() ? reported.result : reported.remarks.emplace_back()) =
                    tradeOff(best, i);
                reported.method = reported.method.empty() ? method(best, i) : reported.method;
            }
        }
    }

    void addVictory(std::size_t best, std::size_t other, SummaryText& reported) const
    {
        reported.result = reported.result.empty() ? victory(best, other) : reported.result;
        reported.method = method(best, other);
        if (isNeutral()) {
            return;
        }
        if (isWorse(tail(best), tail(other))) {
            reported.remarks.push_back(
                m_translate("But {a} is worse in the worst runs: the range of 9 in 10 ends at {b}, "
                            "against {c} with {d}.",
                            {name(best), figure(tail(best)), figure(tail(other)), name(other)}));
        }
        addEdges(best, reported.remarks);
        if (const auto better = names(&CaseOutcome::beatsBaseline);
            !better.empty() && better != name(best)) {
            reported.remarks.push_back(m_translate("Better than yours: {a}.", {better}));
        }
    }

    void addVerdict(std::size_t best, SummaryText& reported) const
    {
        const auto& cases = m_outcome.cases;
        std::vector<std::string> tied;
        std::optional<std::size_t> rival;
        Interval centres{cases[best].centre, cases[best].centre};
        for (std::size_t i = 0; i < cases.size(); ++i) {
            if (i != best && !cases[i].isWorse && cases[i].isComparable()
                && cases[i].failedRuns == 0 && !isTradeOff(i)) {
                tied.push_back(name(i));
                rival = rival.value_or(i);
                centres = {std::min(centres.low, cases[i].centre),
                           std::max(centres.high, cases[i].centre)};
            }
        }
        const auto what = measureName(m_experiment, m_translate);
        const auto figures = centre(range(centres));
        const auto seeds = withThousandsSeparators(cases[best].ranked.size());
        if (const auto needed = minSeedsFor(m_outcome.pairs);
            rival && cases[best].ranked.size() < needed) {
            reported.result =
                m_translate("For {a}, a verdict needs at least {b} seeds, not {c}: so far {d}.",
                            {what, withThousandsSeparators(needed), seeds, figures});
            return;
        }
        reported.result = withAndWithout();
        if (const auto other = runnerUp()) {
            addVictory(best, *other, reported);
        }
        addTradeOffs(best, reported);
        if (rival && reported.method.empty()) {
            reported.method = method(best, *rival);
        }
        if (reported.result.empty()) {
            reported.result = rival
                ? m_translate("For {a}, the values cannot be told apart with {b} seeds: {c}.",
                              {what, seeds, figures})
                : m_translate("With {a}: {b}.",
                              {fullCaseText(m_experiment, m_experiment.cases[best], m_translate),
                               m_translate("{a} for {b}", {figures, what})});
        } else if (rival) {
            reported.remarks.push_back(
                m_translate("With {a} seeds, {b} cannot be told apart from {c}.",
                            {seeds, name(best), listText(tied, m_translate)}));
        }
    }

    [[nodiscard]] std::string gain(const SignTest& test) const
    {
        if (!test.gain) {
            return {};
        }
        const auto end = [&](double number) {
            return !std::isinf(number) ? figure(number) : number > 0 ? "∞" : "-∞";
        };
        return end(test.gain->low) == end(test.gain->high)
            ? end(test.gain->low)
            : m_translate("{a} to {b}", {end(test.gain->low), end(test.gain->high)});
    }

    [[nodiscard]] std::string method(std::size_t best, std::size_t other) const
    {
        const auto& test = m_outcome.cases[other].againstBest;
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
            return m_translate("{a} Where they differ, the median lead is {b} ({c}).",
                               {text, gain(test), level});
        }
        // A median lead would say little beside means.
        const auto share =
            sequentialIntervalOfShare(test.wins, test.wins + test.losses,
                                      significanceLevel / static_cast<double>(m_outcome.pairs));
        return m_translate(
            "{a} Where they differ, the first is ahead in {b} to {c} % of seeds ({d}).",
            {text, threeDigits(100 * share.low), threeDigits(100 * share.high), level});
    }

    [[nodiscard]] std::string withDistances(std::string text) const
    {
        std::set<std::string> seen;
        for (const auto& each : m_experiment.cases) {
            if (!each.plan) {
                continue;
            }
            const auto geography = sim::settingText(each.plan->settings, "geography");
            if (const auto distances = distancesText(geography, m_translate);
                seen.insert(geography).second && !distances.empty()) {
                text = m_translate("{a} Between {b}, each way: {c}.",
                                   {text, valueText(geography, m_translate), distances});
            }
        }
        return seen.size() < 2
            ? text
            : m_translate(
                "{a} Timeouts do not scale with distance: they keep their values for {b}.",
                {text,
                 valueText(sim::settingText(m_experiment.cluster->settings, "geography"),
                           m_translate)});
    }

    [[nodiscard]] std::string assumptions() const
    {
        const auto& design = m_experiment.design;
        const auto setting = [&](const std::string& key) {
            return std::ranges::count(design.variations, key, &Variation::key) > 0
                ? m_translate("as varied")
                : valueText(sim::settingText(m_experiment.cluster->settings, key), m_translate);
        };
        const bool changes = std::ranges::any_of(design.lines, [](const RunLine& each) {
            return actAs<faults::actions::ConfigureLink>(each.line) != nullptr
                || actAs<faults::actions::SetDisk>(each.line) != nullptr;
        });
        auto text =
            withDistances(m_translate("Simulated: network latency {a}, loss {b}, bandwidth {c}, "
                                      "regions: {d}, disk latency {e}.",
                                      {setting("latency"), setting("loss"), setting("bandwidth"),
                                       setting("geography"), setting("sync")}));
        if (std::ranges::any_of(m_experiment.cases, [](const auto& each) {
                return each.plan && each.plan->settings.hasLimits();
            })) {
            text = m_translate("{a} Each node: CPU time per step {b}, bandwidth {c}.",
                               {text, setting("cpuTime"), setting("nodeBandwidth")});
        }
        return changes ? m_translate("{a} The scenario changes links or disks later.", {text})
                       : text;
    }

    [[nodiscard]] std::string statusText(std::size_t place) const
    {
        const auto& own = m_outcome.cases[place];
        if (!m_experiment.cases[place].plan) {
            return m_translate("cannot run");
        }
        if (isTradeOff(place) && own.againstBest.showsLoss()) {
            return m_translate("usually ahead");
        }
        if (!m_outcome.hasWinner || !own.isComparable() || (own.failedRuns > 0 && !own.isWorse)) {
            return {};
        }
        return own.isWinner            ? m_translate("ahead")
            : isTradeOff(place)        ? m_translate("usually behind")
            : !own.isWorse             ? m_translate("inconclusive")
            : m_experiment.takesMean() ? m_translate("behind")
                                       : m_translate("behind by {a}", {gain(own.againstBest)});
    }

    /// Without the columns that are empty.
    [[nodiscard]] std::vector<std::vector<std::string>> table() const
    {
        std::vector<std::vector<std::string>> rows{
            {m_translate("value"), m_translate("runs"), m_translate("violated"),
             m_experiment.takesMean() ? m_translate("mean") : m_translate("median"),
             m_translate("95 % interval"), m_translate("published"), m_translate("9 of 10 runs"),
             m_translate("worst"), m_translate("never"), m_translate("excluded"),
             m_translate("verdict")}};
        const auto some = [](std::size_t count) {
            return count > 0 ? withThousandsSeparators(count) : "";
        };
        for (std::size_t i = 0; i < m_outcome.cases.size(); ++i) {
            const auto& own = m_outcome.cases[i];
            const auto& published = m_experiment.cases[i].published;
            const bool any = !own.ranked.empty();
            rows.push_back({name(i), withThousandsSeparators(own.ranked.size()),
                            some(own.failedRuns), any ? figure(own.centre) : "",
                            own.interval ? range(*own.interval) : "",
                            published ? figure(*published) : "", any ? range(own.band) : "",
                            any ? figure(m_results.samples[own.worst].value) : "", some(own.nevers),
                            some(own.notApplied + own.withoutValue), statusText(i)});
        }
        for (auto column = std::ssize(rows.front()) - 1; column > 0; --column) {
            if (std::all_of(rows.begin() + 1, rows.end(),
                            [&](const auto& row) { return row.begin()[column].empty(); })) {
                for (auto& row : rows) {
                    row.erase(row.begin() + column);
                }
            }
        }
        return rows;
    }

    const ExperimentResults& m_results;
    const Experiment& m_experiment;
    const ExperimentOutcome& m_outcome;
    const TextTranslator& m_translate;
};

} // namespace

std::string listText(std::vector<std::string> items, const TextTranslator& say)
{
    if (const auto count = items.size(); count > 4) {
        items.resize(3);
        items.push_back(say("{a} more", {withThousandsSeparators(count - 3)}));
    }
    std::string text;
    for (std::size_t i = 0; i < items.size(); ++i) {
        text = i == 0              ? items[i]
            : i + 1 < items.size() ? say("{a}, {b}", {text, items[i]})
                                   : say("{a} and {b}", {text, items[i]});
    }
    return text;
}

std::string metricText(double figure, analysis::metrics::Unit unit, const TextTranslator& say)
{
    if (figure == never) {
        return say("never");
    }
    if (const auto size = std::abs(figure); unit == analysis::metrics::Unit::Time) {
        return size >= 999.5e6 || size == 0 ? threeDigits(figure / 1e9) + " s"
            : size >= 999.5e3               ? threeDigits(figure / 1e6) + " ms"
                                            : threeDigits(figure / 1e3) + " µs";
    }
    return unit == analysis::metrics::Unit::Share
        ? threeDigits(figure * 100) + " %"
        : threeDigits(figure) + (unit == analysis::metrics::Unit::PerSecond ? "/s" : "");
}

std::string valueText(const std::string& value, const TextTranslator& say)
{
    if (value == "true" || value == "false") {
        return value == "true" ? say("on") : say("off");
    }
    if (const auto time = parseDuration(value)) {
        return toText(*time);
    }
    auto words = value;
    if (const auto* known = std::ranges::find(faults::actions::geographies, value,
                                              &faults::actions::Geography::name);
        known != faults::actions::geographies.end()) {
        words = known->title;
        words[0] = ascii::toLower(words[0]);
    }
    return say.phrases(words);
}

std::string settingText(const Experiment& experiment, std::size_t variation,
                        const std::string& value, const TextTranslator& say)
{
    if (const auto* act = comparedLine(experiment.design)) {
        const auto line = scenario::parser::toText(act->line.statement);
        return value == "with" ? "“" + line + "”" : say("no “{a}”", {line});
    }
    const auto& variable = experiment.variables[variation];
    const auto& card = variable.card;
    const auto text = valueText(value, say);
    if (value == "true" || value == "false" || (variation > 0 && parseDuration(value))) {
        return (card.words.empty() ? card.name : say(card.words)) + " " + text;
    }
    return faults::actions::isNumber(value) || value == "none" ? card.name + "=" + value
        : variable.scope == Variable::Scope::Lines && faults::actions::isName(value)
        ? "“" + text + "”"
        : text;
}

std::string caseText(const Experiment& experiment, const ExperimentCase& which,
                     const TextTranslator& say)
{
    std::string text;
    for (std::size_t i = 0; i < which.values.size(); ++i) {
        text += (i == 0 ? "" : " · ") + settingText(experiment, i, which.values[i].value, say);
    }
    return text.empty() ? say("these settings") : text;
}

std::string measureText(const Experiment& experiment, const TextTranslator& say)
{
    const auto& design = experiment.design;
    auto text = say(experiment.measure.label);
    text = design.measure.query.text.empty() ? text
                                             : say("{a}: {b}", {text, design.measure.query.text});
    return design.from == Duration::zero() ? text
                                           : say("{a}, from {b} on", {text, toText(design.from)});
}

std::string runText(const ExperimentResults& results, std::size_t run, const TextTranslator& say)
{
    const auto& experiment = results.experiment;
    const auto& sample = results.samples[run];
    auto text = sample.isMeasured() ? metricText(sample.value, experiment.measure.unit, say)
                                    : say("excluded");
    if (sample.value == never && experiment.measure.needs != MeasureCard::Needs::Query) {
        text = say("too many requests are never served");
    }
    text = say("{a}: {b}", {say(experiment.measure.label), text});
    if (sample.hasFailedCheck()) {
        text = say("{a}, and “{b}” is violated", {text, say(sample.trouble->failedCheck)});
    }
    return say("Seed {a} with {b} · {c}",
               {std::to_string(experiment.seedOf(run)),
                fullCaseText(experiment, experiment.caseOf(run), say), text});
}

std::string measuredValueText(const ExperimentResults& results, const Expectation& expected,
                              const TextTranslator& say)
{
    const auto& experiment = results.experiment;
    auto places = casesWith(experiment, expected.with);
    if (expected.than.empty()) {
        std::erase_if(places, [&](std::size_t place) {
            return meetsExpectation(experiment, results.samples, results.outcome.cases[place],
                                    expected);
        });
    } else {
        places.push_back(casesWith(experiment, expected.than).front());
    }
    std::vector<std::string> parts;
    for (const auto place : places) {
        const auto& own = results.outcome.cases[place];
        const auto name = caseText(experiment, experiment.cases[place], say);
        parts.push_back(!experiment.cases[place].plan ? say("{a} cannot run", {name})
                            : !own.isComparable()
                            ? say("too few runs with {a} could be measured", {name})
                            : say("{a} with {b}",
                                  {metricText(measuredValueFor(results.samples, own, expected),
                                              experiment.measure.unit, say),
                                   name}));
    }
    const auto text = listText(parts, say);
    return expected.than.empty() ? text : say("the seeds do not show it ({a})", {text});
}

SummaryText summaryTextOf(const ExperimentResults& results, const TextTranslator& say)
{
    return SummaryWriter(results, say).summaryText();
}

} // namespace lightcone::search::experiment

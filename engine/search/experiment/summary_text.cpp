#include "engine/search/experiment/summary_text.h"

#include "engine/core/ascii.h"
#include "engine/faults/actions/regions.h"
#include "engine/faults/actions/word_reader.h"
#include "engine/search/experiment/remarks.h"
#include "engine/search/experiment/verdict_text.h"
#include "engine/sim/client_contacts.h"

#include <cmath>
#include <fmt/format.h>
#include <set>
#include <sstream>

namespace lightcone::search::experiment {
namespace {

using render::withThousandsSeparators;

/// Returns the latencies between regions as text, such as "eu-us 40 ms"; empty for a single site.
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
        SummaryText reported{.cluster = m_translate("{a} · nodes: {b} · clients: {c}",
                                                    {m_translate(about.card.title),
                                                     withThousandsSeparators(about.members.size()),
                                                     clientCountText(m_experiment, m_translate)}),
                             .checks = checks(),
                             .clients = clients(),
                             .assumptions = assumptions(),
                             .table = table()};
        reported.briefTable = withoutEmptyColumns(reported.table, false);
        reported.table = withoutEmptyColumns(reported.table, true);
        if (m_outcome.hasVerdict) {
            addVerdict(m_results, m_translate, reported);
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
        return rangeText(interval, m_experiment.measure.unit, m_translate);
    }

    [[nodiscard]] std::string name(std::size_t place) const
    {
        return caseText(m_experiment, m_experiment.cases[place], m_translate);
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

    /// Returns a sentence that names the nodes which the clients contact. It also says how to
    /// spread the clients, if that would reach more nodes.
    [[nodiscard]] std::string clients() const
    {
        std::vector<std::string> lists;
        bool canSpread = false;
        bool isSpread = false;
        for (const auto& each : m_experiment.cases) {
            if (!each.plan) {
                continue;
            }
            auto settings = each.plan->settings;
            const auto& about = each.plan->about;
            const auto contactsOf = [&] {
                auto contacts = sim::firstContacts(about.members, settings);
                contacts.resize(std::min<std::size_t>(contacts.size(), settings.clients));
                return contacts;
            };
            const auto contacts = contactsOf();
            std::vector<std::string> names;
            for (const auto id : contacts) {
                names.push_back(about.nameOf(id));
            }
            if (const auto list = listText(names, m_translate);
                std::ranges::count(lists, list) == 0) {
                lists.push_back(list);
            }
            isSpread = isSpread || contacts.size() > 1;
            settings.spreadClients = true;
            canSpread = canSpread || contactsOf().size() > contacts.size();
        }
        auto nodes = lists.front();
        for (const auto& list : std::span(lists).subspan(1)) {
            nodes = m_translate("{a}, or {b}", {nodes, list});
        }
        auto text = lists.size() > 1
            ? m_translate("Depending on the case, the clients first ask {a}.", {nodes})
            : isSpread ? m_translate("The clients are spread over {a}.", {nodes})
            : canSpread
            ? m_translate(
                  "All clients ask {a} first; spreadClients=true spreads them over the nodes.",
                  {nodes})
            : m_translate("All clients ask {a} first.", {nodes});
        const bool namesNodes =
            std::ranges::any_of(m_experiment.design.lines, [](const RunLine& each) {
                const auto* request = actAs<faults::actions::Request>(each.line);
                return request != nullptr && request->to;
            });
        return namesNodes
            ? m_translate("{a} A request with “to” goes to the node that it names.", {text})
            : text;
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
            return std::ranges::contains(design.variations, key, &Variation::key)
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
        const auto* group = m_outcome.comparisonOf(place);
        if (own.isTradeOff() && own.againstBest.showsLoss()) {
            return m_translate("usually ahead");
        }
        if (group == nullptr || !own.isComparable() || (own.failedRuns > 0 && !own.isWorse)
            || variesOnlyLoad(m_experiment) || !m_outcome.loadSweeps.empty()
            || own.ranked.size() < minSeedsFor(m_outcome.pairs)) {
            return {};
        }
        if (own.isWorse) {
            return m_experiment.takesMean()
                ? m_translate("behind")
                : m_translate("behind by {a}",
                              {leadText(own.againstBest, m_experiment.measure.unit, m_translate)});
        }
        return own.isTradeOff()     ? m_translate("usually behind")
            : group->top.size() > 1 ? m_translate("tied")
            : group->runnerUp       ? m_translate("ahead")
                                    : "";
    }

    /// Removes the empty columns. Unless `keepsStatistics` is true, also removes the columns in
    /// which table() puts the statistics.
    [[nodiscard]] static std::vector<std::vector<std::string>>
    withoutEmptyColumns(std::vector<std::vector<std::string>> rows, bool keepsStatistics)
    {
        constexpr std::array<std::ptrdiff_t, 3> statistics{1, 4, 6};
        for (auto column = std::ssize(rows.front()) - 1; column > 0; --column) {
            if ((!keepsStatistics && std::ranges::contains(statistics, column))
                || std::all_of(rows.begin() + 1, rows.end(),
                               [&](const auto& row) { return row.begin()[column].empty(); })) {
                for (auto& row : rows) {
                    row.erase(row.begin() + column);
                }
            }
        }
        return rows;
    }

    [[nodiscard]] std::vector<std::vector<std::string>> table() const
    {
        std::vector<std::vector<std::string>> rows{
            {m_translate("value"), m_translate("runs"), m_translate("violated"),
             m_experiment.takesMean() ? m_translate("mean") : m_translate("median"),
             m_translate("95 % interval"), m_translate("published"), m_translate("9 of 10 runs"),
             m_translate("worst"), m_translate("never"), m_translate("excluded"),
             boundText(m_experiment, m_translate), m_translate("verdict")}};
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
                            some(own.notApplied + own.withoutValue),
                            !m_experiment.bound || !own.isComparable() ? ""
                                : own.meetsBound                       ? m_translate("met")
                                                                       : m_translate("missed"),
                            statusText(i)});
        }
        return rows;
    }

    const ExperimentResults& m_results;
    const Experiment& m_experiment;
    const ExperimentOutcome& m_outcome;
    const TextTranslator& m_translate;
};

} // namespace

std::string threeDigits(double number)
{
    return std::abs(number) >= 100 ? fmt::format("{:.0f}", number) : fmt::format("{:.3g}", number);
}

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

std::string rangeText(Interval interval, analysis::metrics::Unit unit, const TextTranslator& say)
{
    const auto low = metricText(interval.low, unit, say);
    const auto high = metricText(interval.high, unit, say);
    return low == high ? low : say("{a} to {b}", {low, high});
}

std::string boundText(const Experiment& experiment, const TextTranslator& say)
{
    const auto& bound = experiment.bound;
    return bound ? bound->relation + " " + metricText(bound->value, experiment.measure.unit, say)
                 : "";
}

std::string leadText(const SignTest& test, analysis::metrics::Unit unit, const TextTranslator& say)
{
    if (!test.gain) {
        return {};
    }
    const auto end = [&](double number) {
        return !std::isinf(number) ? metricText(number, unit, say) : number > 0 ? "∞" : "-∞";
    };
    return end(test.gain->low) == end(test.gain->high)
        ? end(test.gain->low)
        : say("{a} to {b}", {end(test.gain->low), end(test.gain->high)});
}

std::string guaranteesText(const std::vector<WeakenedGuarantee>& weakened,
                           const TextTranslator& say)
{
    std::vector<std::string> names;
    names.reserve(weakened.size());
    for (const auto& each : weakened) {
        names.push_back(say(each.name));
    }
    return listText(names, say);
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

std::string fullCaseText(const Experiment& experiment, const ExperimentCase& which,
                         const TextTranslator& say)
{
    auto text = caseText(experiment, which, say);
    return which.values.empty()
        ? text
        : settingPrefix(experiment, 0, which.values.front().value, say) + text;
}

std::string settingPrefix(const Experiment& experiment, std::size_t variation,
                          const std::string& value, const TextTranslator& say)
{
    const auto& card = experiment.variables[variation].card;
    const bool isBare = card.name != faults::actions::geographySetting
        && settingText(experiment, variation, value, say) == valueText(value, say);
    return isBare ? (card.words.empty() ? card.name : say(card.words)) + " " : "";
}

std::string measureText(const Experiment& experiment, const TextTranslator& say)
{
    const auto& design = experiment.design;
    auto text = say(experiment.measure.label);
    text = experiment.measure.needs != MeasureCard::Needs::Query
        ? text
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

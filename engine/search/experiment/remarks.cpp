#include "engine/search/experiment/remarks.h"

#include "engine/scenario/parser/new_run.h"

#include <fmt/format.h>
#include <map>
#include <set>

namespace lightcone::search::experiment {
namespace {

using render::withThousandsSeparators;

class RemarkWriter
{
public:
    RemarkWriter(const ExperimentResults& results, const TextTranslator& words)
        : m_results(results)
        , m_experiment(results.experiment)
        , m_outcome(results.outcome)
        , m_translate(words)
    {
    }

    [[nodiscard]] std::vector<std::string> all() const
    {
        std::vector<std::string> remarks;
        addFailures(remarks);
        addRunsApart(remarks);
        addRemarksOfRuns(remarks);
        addRemarksOnPreparing(remarks);
        addWhatTheModelOmits(remarks);
        addRemarksOnDesign(remarks);
        return remarks;
    }

private:
    [[nodiscard]] std::string figure(double number) const
    {
        return metricText(number, m_experiment.measure.unit, m_translate);
    }

    [[nodiscard]] std::string name(std::size_t place) const
    {
        return caseText(m_experiment, m_experiment.cases[place], m_translate);
    }

    /// Formats a count for each case, as in "3 with 75 ms and 1 with 100 ms". The result is empty
    /// if all counts are zero.
    [[nodiscard]] std::string counts(std::size_t CaseOutcome::* member) const
    {
        std::vector<std::string> parts;
        for (std::size_t i = 0; i < m_outcome.cases.size(); ++i) {
            if (const auto count = m_outcome.cases[i].*member; count > 0) {
                parts.push_back(
                    m_translate("{a} with {b}", {withThousandsSeparators(count), name(i)}));
            }
        }
        return listText(parts, m_translate);
    }

    void addFailures(std::vector<std::string>& remarks) const
    {
        std::map<double, std::string> shares;
        for (std::size_t i = 0; i < m_outcome.cases.size(); ++i) {
            if (const auto& own = m_outcome.cases[i]; own.isComparable()) {
                shares[own.failedShare] = m_translate(
                    "{a} with {b}", {fmt::format("{:.0f} %", 100 * own.failedShare), name(i)});
            }
        }
        if (!shares.empty() && shares.rbegin()->first - shares.begin()->first > 0.05) {
            remarks.push_back(m_translate(
                "Note that the share of failed requests differs: {a}.",
                {listText({shares.rbegin()->second, shares.begin()->second}, m_translate)}));
        }
    }

    void addRunsApart(std::vector<std::string>& remarks) const
    {
        if (m_outcome.hasVerdict && m_outcome.done < m_outcome.requested) {
            remarks.push_back(m_translate("Stopped after {a} of {b} runs.",
                                          {withThousandsSeparators(m_outcome.done),
                                           withThousandsSeparators(m_outcome.requested)}));
        }
        if (const auto list = counts(&CaseOutcome::nevers); !list.empty()) {
            remarks.push_back(
                m_experiment.measure.needs == MeasureCard::Needs::Query
                    ? m_translate("Runs in which the query never holds count as the longest: {a}.",
                                  {list})
                    : m_translate("Runs in which too many requests are never served count as the "
                                  "worst: {a}.",
                                  {list}));
        }
        if (const auto run = m_outcome.firstNotApplied) {
            remarks.push_back(m_translate(
                "Runs in which a fault could not be applied are excluded: {a}. The first: {b}.",
                {counts(&CaseOutcome::notApplied),
                 m_translate(m_results.samples[*run].trouble->notApplied)}));
        }
        if (const auto list = counts(&CaseOutcome::withoutValue); !list.empty()) {
            remarks.push_back(
                m_translate("Runs with nothing to measure are excluded: {a}.", {list}));
            if (m_experiment.measure.needs == MeasureCard::Needs::Keys) {
                remarks.push_back(m_translate(
                    "No read completed in those runs. To send reads, give the load {a}.",
                    {"mix=\"put:1 get:1\""}));
            }
        }
    }

    /// Adds a remark for each scenario line that caused warnings in runs. The remark quotes the
    /// warning of the first such run.
    void addRemarksOfRuns(std::vector<std::string>& remarks) const
    {
        struct CountedRemark
        {
            std::size_t run = 0;
            std::string text{};
            std::size_t count = 0;
        };
        std::map<std::size_t, CountedRemark> byLine;
        const auto& samples = m_results.samples;
        for (std::size_t run = 0; run < samples.size(); ++run) {
            if (!samples[run].remarks) {
                continue;
            }
            for (const auto& each : *samples[run].remarks) {
                ++byLine.try_emplace(each.line, CountedRemark{run, each.text}).first->second.count;
            }
        }
        for (const auto& [line, seen] : byLine) {
            remarks.push_back(m_translate(
                "In {a} of {b} runs, first with {c} and seed {d}: {e}.",
                {withThousandsSeparators(seen.count), withThousandsSeparators(m_outcome.done),
                 name(seen.run % m_outcome.cases.size()),
                 std::to_string(m_experiment.seedOf(seen.run)), m_translate(seen.text)}));
        }
    }

    void addRemarksOnPreparing(std::vector<std::string>& remarks) const
    {
        if (m_experiment.originalClients != 0) {
            remarks.push_back(
                m_translate("The cluster has {a} clients here, so that requests need not wait "
                            "for a free one. The setting “clients” changes that.",
                            {clientCountText(m_experiment, m_translate)}));
        }
    }

    /// Adds remarks on what the simulation does not model, but only if that decides the result:
    /// capacity without resource limits, and writes that are lost in a crash.
    void addWhatTheModelOmits(std::vector<std::string>& remarks) const
    {
        const auto limits = scenario::parser::measuredLimitsFor(m_experiment.cluster->about.card);
        if (limits.empty()) {
            return;
        }
        const auto& design = m_experiment.design;
        const auto& measure = m_experiment.measure;
        const auto anyCase = [&](auto holds) {
            return std::ranges::any_of(m_experiment.cases, [&](const auto& each) {
                return each.plan && holds(each.plan->settings);
            });
        };
        if (measuresCapacity(m_experiment) && !anyCase([](const sim::Settings& each) {
                return each.cpuTime > Duration::zero();
            })) {
            remarks.push_back(
                m_translate("Steps take no CPU time here, so the result does not show a "
                            "node's capacity. Lightcone's real nodes have about {a}.",
                            {faults::actions::toText(limits)}));
        } else if (measure.name == "throughput") {
            const auto& members = m_experiment.cluster->about.members;
            const auto front = std::ranges::find(members, true, &node::Member::takesRequests);
            if (front != members.end() && !front->role.empty()) {
                remarks.push_back(m_translate(
                    "Every request passes through {a} or a node of the same role. Once those "
                    "nodes are saturated, adding other nodes does not raise throughput.",
                    {front->name}));
            }
        }
        if (measuresCapacity(m_experiment) && std::ranges::all_of(limits, [&](const auto& each) {
                return valueOf(design.cluster.settings, each.key) == each.value;
            })) {
            remarks.push_back(
                m_translate("Each node is as fast as Lightcone's real nodes here: {a}.",
                            {faults::actions::toText(limits)}));
        }
        const bool crashes = std::ranges::any_of(design.lines, [](const RunLine& each) {
            const auto* act = actAs<faults::actions::NodeAction>(each.line);
            return act != nullptr && act->verb == faults::actions::Verb::Crash;
        });
        if (crashes && measure.needs == MeasureCard::Needs::LossWitness) {
            remarks.push_back(
                anyCase([](const sim::Settings& each) { return !each.hasLimits(); })
                    ? m_translate(
                          "Here, everything that a node has sent survives its crash. With {a} "
                          "and a low-bandwidth link, its unsent bytes are lost.",
                          {faults::actions::toText(limits)})
                    : m_translate("A crash loses only the bytes that wait for bandwidth "
                                  "here. Real connections also hold bytes back after a "
                                  "lost packet, and while their window is full."));
        }
    }

    void addRemarksOnDesign(std::vector<std::string>& remarks) const
    {
        const auto& design = m_experiment.design;
        std::vector<std::string> published;
        for (std::size_t i = 0; i < m_experiment.cases.size(); ++i) {
            const auto& each = m_experiment.cases[i];
            if (!each.plan) {
                remarks.push_back(m_translate("{a} cannot run: {b}.",
                                              {name(i), m_translate(each.whyNot.message)}));
            } else if (each.published && !m_outcome.cases[i].ranked.empty()) {
                published.push_back(
                    m_translate("{a} (here {b})",
                                {figure(*each.published), figure(m_outcome.cases[i].centre)}));
            }
        }
        if (!published.empty()) {
            std::set<std::string> sources;
            for (const auto& each : design.published) {
                sources.insert(m_translate(each.source));
            }
            remarks.push_back(
                m_translate("Published: {a}. Source: {b}.",
                            {listText(published, m_translate),
                             listText({sources.begin(), sources.end()}, m_translate)}));
        }
        if (!design.retiredSettings.empty()) {
            remarks.push_back(m_translate("Settings that no longer exist are ignored: {a}.",
                                          {listText(design.retiredSettings, m_translate)}));
        }
        if (!design.leftOut.empty()) {
            remarks.push_back(m_translate("Not transferable to other runs, and left out: {a}.",
                                          {listText(design.leftOut, m_translate)}));
        }
        if (m_experiment.measure.name == "unavailable"
            && std::ranges::any_of(m_outcome.cases, [](const CaseOutcome& each) {
                   return each.aboveZero < each.ranked.size();
               })) {
            remarks.push_back(m_translate(
                "An outage counts as 0 s unless it exceeds both 100 ms and four times the "
                "baseline latency, so a slow cluster hides longer outages."));
        }
        if (hasFork(design)) {
            remarks.push_back(
                m_translate("All runs share the same events up to the fork, including the "
                            "pending timers, so they may differ little."));
        }
        if (design.isDelayed) {
            remarks.push_back(
                m_translate("Your faults are delayed by 2 s here, so that clusters with "
                            "slower settings have time to start."));
        }
        if (m_experiment.opensLoad) {
            remarks.push_back(m_translate(
                "The load is open-loop here, because a closed loop hides outages from latencies."));
        }
        for (std::size_t i = 0; i < m_outcome.expectationsMet.size(); ++i) {
            if (const auto& expected = design.expectations[i]; !m_outcome.expectationsMet[i]) {
                remarks.push_back(m_translate(
                    "“{a}” does not hold: {b}.",
                    {expected.text, measuredValueText(m_results, expected, m_translate)}));
            }
        }
    }

    const ExperimentResults& m_results;
    const Experiment& m_experiment;
    const ExperimentOutcome& m_outcome;
    const TextTranslator& m_translate;
};

} // namespace

std::string clientCountText(const Experiment& experiment, const TextTranslator& say)
{
    std::set<std::size_t> counts;
    for (const auto& each : experiment.cases) {
        counts.insert((each.plan ? each.plan : experiment.cluster)->about.clients.size());
    }
    const auto min = withThousandsSeparators(*counts.begin());
    return counts.size() == 1 ? min
                              : say("{a} to {b}", {min, withThousandsSeparators(*counts.rbegin())});
}

std::vector<std::string> remarksBesideVerdict(const ExperimentResults& results,
                                              const TextTranslator& say)
{
    return RemarkWriter(results, say).all();
}

} // namespace lightcone::search::experiment

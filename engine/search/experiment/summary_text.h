#pragma once

#include "engine/render/drawing/vocabulary.h"
#include "engine/search/experiment/outcome.h"

namespace lightcone::search::experiment {

/// Translates the texts of experiments. The default language is English.
struct TextTranslator
{
    language::Phrases phrases{}; ///< from resources/experiments/words.LANGUAGE.txt
    render::Vocabulary protocol{};
    std::string code = "en";

    /// Translates a text, and fills its placeholders {a}, {b}, … with `parts` in that order.
    [[nodiscard]] std::string operator()(std::string_view text,
                                         const std::vector<std::string>& parts = {}) const
    {
        const auto found = phrases.find(text);
        const auto pattern = found ? *found : protocol.translate(text);
        std::string filled;
        for (std::size_t i = 0; i < pattern.size(); ++i) {
            const bool isPlace =
                pattern[i] == '{' && i + 2 < pattern.size() && pattern[i + 2] == '}';
            if (const auto part = static_cast<std::size_t>(pattern[i + 1] - 'a');
                isPlace && part < parts.size()) {
                filled += parts[part];
                i += 2;
            } else {
                filled += pattern[i];
            }
        }
        return filled;
    }
};

/// Formats a number with three significant digits, or as a whole number from 100 on.
std::string threeDigits(double);

/// Joins the items: "a, b and c". Names only the first three items of a long list.
std::string listText(std::vector<std::string> items, const TextTranslator&);

/// Formats a metric with three significant digits: "350 ms", "5.2 %", "never".
std::string metricText(double, analysis::metrics::Unit, const TextTranslator&);

/// Formats an interval: "350 ms to 420 ms", or one value if both ends look the same.
std::string rangeText(Interval, analysis::metrics::Unit, const TextTranslator&);

/// Joins the names of the guarantees.
std::string guaranteesText(const std::vector<WeakenedGuarantee>&, const TextTranslator&);

/// Formats the value of a setting: "150 ms", "on", "two regions".
std::string valueText(const std::string& value, const TextTranslator&);

/// Like valueText(), for places where no axis names the setting: "150 ms", "pre-vote on",
/// "nodes=3".
std::string settingText(const Experiment&, std::size_t variation, const std::string& value,
                        const TextTranslator&);
std::string caseText(const Experiment&, const ExperimentCase&, const TextTranslator&);

/// Returns the setting's name and a space, unless settingText() already names the setting.
std::string settingPrefix(const Experiment&, std::size_t variation, const std::string& value,
                          const TextTranslator&);

/// Like caseText(), but always names the first setting: "election timeout 150 ms".
std::string fullCaseText(const Experiment&, const ExperimentCase&, const TextTranslator&);
std::string measureText(const Experiment&, const TextTranslator&);

/// Returns the measured value that fails an expectation: "612 ms with nodes=3".
std::string measuredValueText(const ExperimentResults&, const Expectation&, const TextTranslator&);

/// Describes one run by its seed, its case and its measured value.
std::string runText(const ExperimentResults&, std::size_t run, const TextTranslator&);

/// The summary that the window, the terminal and the report show. Parts that do not apply are
/// empty.
struct SummaryText
{
    std::string cluster{}; ///< "Raft · 5 nodes · 20 clients"
    std::string checks{}; ///< shown first if a check has failed
    std::string result{}; ///< the conclusion, in one or two sentences
    /// Caveats, runs that are counted separately, published values.
    std::vector<std::string> remarks{};
    std::string clients{}; ///< says which nodes the clients ask
    std::vector<std::vector<std::string>> briefTable{}; ///< `table` without the statistics

    // The details, which are shown on request:
    std::string method{};
    std::string assumptions{};
    std::vector<std::vector<std::string>> table{}; ///< the headings, and a row for each case
};

SummaryText summaryTextOf(const ExperimentResults&, const TextTranslator&);

/// Formats the experiment's bound, such as "< 50 ms"; empty if there is none.
std::string boundText(const Experiment&, const TextTranslator&);

/// Formats the confidence interval of the test's median gain; empty if there is none.
std::string leadText(const SignTest&, analysis::metrics::Unit, const TextTranslator&);

} // namespace lightcone::search::experiment

#pragma once

#include "engine/render/drawing/vocabulary.h"
#include "engine/search/experiment/outcome.h"

namespace lightcone::search::experiment {

/// English by default.
struct TextTranslator
{
    language::Phrases phrases{}; ///< resources/experiments/words.LANGUAGE.txt
    render::Vocabulary protocol{};
    std::string code = "en";

    /// Translates a text, and fills its places {a}, {b}, … in that order.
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

/// "a, b and c". Of many it names the first three.
std::string listText(std::vector<std::string> items, const TextTranslator&);

/// Three significant digits: "350 ms", "5.2 %", "never".
std::string metricText(double, analysis::metrics::Unit, const TextTranslator&);

/// "150 ms", "on", "two regions"
std::string valueText(const std::string& value, const TextTranslator&);

/// The same where no axis says what it is: "150 ms", "pre-vote on", "nodes=3".
std::string settingText(const Experiment&, std::size_t variation, const std::string& value,
                        const TextTranslator&);
std::string caseText(const Experiment&, const ExperimentCase&, const TextTranslator&);
std::string measureText(const Experiment&, const TextTranslator&);

/// What was measured where an expectation fails: "612 ms with nodes=3".
std::string measuredValueText(const ExperimentResults&, const Expectation&, const TextTranslator&);

/// "Seed 87 with nodes=3 · time without answers: 1.15 s"
std::string runText(const ExperimentResults&, std::size_t run, const TextTranslator&);

/// What window, terminal and report say. A part that does not apply is empty.
struct SummaryText
{
    std::string cluster{}; ///< "Raft · 5 nodes · 20 clients"
    std::string checks{}; ///< comes first if one is broken
    std::string result{};
    std::vector<std::string> remarks{}; ///< ties, runs that are counted apart, published figures
    std::string method{};
    std::string assumptions{};
    std::vector<std::vector<std::string>> table{}; ///< the headings, and a row for each case
};

SummaryText summaryTextOf(const ExperimentResults&, const TextTranslator&);

} // namespace lightcone::search::experiment

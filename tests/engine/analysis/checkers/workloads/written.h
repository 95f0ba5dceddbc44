#pragma once

#include "engine/analysis/checkers/workloads/histories.h"
#include "engine/language/phrases.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>
#include <string>
#include <vector>

/// Helpers for checking histories that a test writes as text.
namespace lightcone::analysis::checkers {

/// Expects a Chinese translation for every text of the verdict that the window would show.
inline void expectChinese(const CheckedHistory& checked)
{
    static const auto phrases = [] {
        std::vector<Error> errors;
        auto read =
            language::phrasesOf(LIGHTCONE_SOURCE_DIR "/resources/scenarios", "", "zh_CN", errors);
        EXPECT_TRUE(errors.empty()) << errors.front().text();
        return read;
    }();
    std::vector<std::string> texts{checked.verdict.summary, checked.verdict.undecided};
    std::ranges::copy(checked.describeModels(), std::back_inserter(texts));
    for (const auto& each : checked.verdicts()) {
        texts.push_back(each.text);
    }
    for (const auto& rule : checked.rules) {
        texts.insert(texts.end(), {rule.name, rule.text});
    }
    for (const auto& violation : checked.verdict.violations) {
        texts.push_back(violation.text);
        for (const auto& step : violation.explanation.steps) {
            texts.push_back(step.text);
        }
    }
    for (const auto& remark : checked.verdict.remarks) {
        texts.push_back(remark.text);
    }
    for (const auto& text : texts) {
        const auto translation = phrases.find(text);
        EXPECT_TRUE(text.empty() || translation) << "words.zh_CN.txt lacks: " << text;
        EXPECT_THAT(translation.value_or(""),
                    testing::Not(testing::ContainsRegex(" (and|before|which|after|with|whole) ")));
    }
}

/// Checks the history. Also expects that every anomaly violates a rule that the checker lists, and
/// has explanation steps.
inline CheckedHistory checkedAs(const std::string& text, const HistoryOptions& options)
{
    auto checked = checkHistoryText(text, options);
    if (!checked) {
        ADD_FAILURE() << checked.error().text() << "\n" << text;
        return {};
    }
    for (const auto& violation : checked->verdict.violations) {
        EXPECT_THAT(checked->rules,
                    testing::Contains(testing::Field(&node::InvariantCard::name, violation.rule)));
        EXPECT_TRUE(violation.rule == WorkloadChecker::formRule
                    || !violation.explanation.steps.empty());
    }
    expectChinese(*checked);
    return std::move(*checked);
}

/// Returns the names of the anomalies, sorted and separated by spaces.
inline std::string anomaliesOf(const CheckedHistory& checked)
{
    std::set<std::string> names;
    for (const auto& violation : checked.verdict.violations) {
        names.insert(violation.rule == WorkloadChecker::formRule ? "form"
                                                                 : violation.explanation.anomaly);
    }
    std::string text;
    for (const auto& name : names) {
        text += (text.empty() ? "" : " ") + name;
    }
    return text;
}

/// Returns the explanation steps of the first anomaly with this name.
inline std::vector<std::string> stepsOf(const CheckedHistory& checked, const std::string& name)
{
    std::vector<std::string> sentences;
    for (const auto& violation : checked.verdict.violations) {
        if (violation.explanation.anomaly == name && sentences.empty()) {
            for (const auto& step : violation.explanation.steps) {
                sentences.push_back(step.text);
            }
        }
    }
    return sentences;
}

} // namespace lightcone::analysis::checkers

#pragma once

#include "engine/analysis/checkers/workloads/histories.h"
#include "engine/language/phrases.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>
#include <string>
#include <vector>

/// Judges histories that a test writes down.
namespace lightcone::analysis::checkers {

/// What the window would show of the verdict must have a translation.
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

/// Every anomaly must also break a rule that the judge lists, and have its steps.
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

/// The names of the anomalies, in order and with blanks between them.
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

/// The sentences of the first anomaly of that name.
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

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
inline void expectChinese(const JudgedHistory& judged)
{
    static const auto phrases = [] {
        std::vector<Error> errors;
        auto read =
            language::phrasesOf(LIGHTCONE_SOURCE_DIR "/resources/scenarios", "", "zh_CN", errors);
        EXPECT_TRUE(errors.empty()) << errors.front().text();
        return read;
    }();
    std::vector<std::string> texts{judged.verdict.summary, judged.verdict.undecided};
    std::ranges::copy(judged.sentencesOnModels(), std::back_inserter(texts));
    for (const auto& each : judged.verdicts()) {
        texts.push_back(each.text);
    }
    for (const auto& rule : judged.rules) {
        texts.insert(texts.end(), {rule.name, rule.text});
    }
    for (const auto& violation : judged.verdict.violations) {
        texts.push_back(violation.text);
        for (const auto& step : violation.explanation.steps) {
            texts.push_back(step.text);
        }
    }
    for (const auto& remark : judged.verdict.remarks) {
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
inline JudgedHistory judgedAs(const std::string& text, const HistoryOptions& options)
{
    auto judged = judgeHistory(text, options);
    if (!judged) {
        ADD_FAILURE() << judged.error().text() << "\n" << text;
        return {};
    }
    for (const auto& violation : judged->verdict.violations) {
        EXPECT_THAT(judged->rules,
                    testing::Contains(testing::Field(&node::InvariantCard::name, violation.rule)));
        EXPECT_TRUE(violation.rule == WorkloadJudge::formRule || !violation.explanation.steps.empty());
    }
    expectChinese(*judged);
    return std::move(*judged);
}

/// The names of the anomalies, in order and with blanks between them.
inline std::string anomaliesOf(const JudgedHistory& judged)
{
    std::set<std::string> names;
    for (const auto& violation : judged.verdict.violations) {
        names.insert(violation.rule == WorkloadJudge::formRule ? "form" : violation.explanation.anomaly);
    }
    std::string text;
    for (const auto& name : names) {
        text += (text.empty() ? "" : " ") + name;
    }
    return text;
}

/// The sentences of the first anomaly of that name.
inline std::vector<std::string> stepsOf(const JudgedHistory& judged, const std::string& name)
{
    std::vector<std::string> sentences;
    for (const auto& violation : judged.verdict.violations) {
        if (violation.explanation.anomaly == name && sentences.empty()) {
            for (const auto& step : violation.explanation.steps) {
                sentences.push_back(step.text);
            }
        }
    }
    return sentences;
}

} // namespace lightcone::analysis::checkers

#pragma once

#include "engine/analysis/checkers/workloads/workload_checker.h"
#include "engine/language/phrases.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace lightcone::real::programs {

/// Expects a Chinese translation for each violation and remark of a verdict, because the window
/// shows them.
inline void expectFindingsInChinese(const analysis::checkers::WorkloadResult& verdict)
{
    static const auto phrases = [] {
        std::vector<Error> errors;
        return language::phrasesOf(LIGHTCONE_SOURCE_DIR "/resources/scenarios", "program", "zh_CN",
                                   errors);
    }();
    std::vector<std::string> texts;
    for (const auto& violation : verdict.violations) {
        texts.insert(texts.end(), {violation.rule, violation.text});
    }
    for (const auto& remark : verdict.remarks) {
        texts.push_back(remark.text);
    }
    for (const auto& text : texts) {
        EXPECT_TRUE(phrases.find(text)) << "words.zh_CN.txt lacks: " << text;
    }
}

} // namespace lightcone::real::programs

#include "tests/tidy/retired_words.h"

#include <gtest/gtest.h>

namespace lightcone::tidy {
namespace {

std::size_t retiredWordCount(const std::string& path, std::string_view text)
{
    StableNames stable;
    addStableNames(parseSource("engine/core/histogram.h", "Duration most() const;\n"), stable);
    addStableNames(parseSource("engine/protocols/raft/parameters.h",
                               "BOOST_DESCRIBE_STRUCT(Parameters, (),\n (nodes, mostBackOff))\n"
                               "constexpr int mostNodes = 9;\n"),
                   stable);
    return checkRetiredWords(parseSource(path, text), stable).size();
}

TEST(RetiredWords, AreRejectedInEachPartOfAnIdentifier)
{
    for (const auto* text : {"int mostNodes;", "Color m_textInk;", "struct LeaderBreaches;",
                             "bool isJudged();", "auto most = 3;", "int stretches;"}) {
        EXPECT_EQ(retiredWordCount("engine/sim/a.cpp", text), 1U) << text;
    }
}

TEST(RetiredWords, AreAllowedInStableNamesProseAndStandardTerms)
{
    for (const auto* text :
         {"wait(parameters.mostBackOff);", "print(histogram.most());", "// the most recent",
          "print(\"most\");", "bool atMostOnce;", "Link link; int literal, legend, almost;",
          "TEST(Checks, AreJudgedOnce)"}) {
        EXPECT_EQ(retiredWordCount("engine/sim/a.cpp", text), 0U) << text;
    }
    EXPECT_EQ(retiredWordCount("views/window/a.cpp", "row->addStretch(); setStyleSheet({});"), 0U);
}

} // namespace
} // namespace lightcone::tidy

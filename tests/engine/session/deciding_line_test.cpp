#include "engine/language/pairs.h"
#include "engine/session/library/deciding_line.h"
#include "engine/session/library/rule_code.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <sstream>

namespace lightcone::session {
namespace {

constexpr std::string_view codeWithRules = R"(void lead()
{
    m_role = Leader; // Rule: leads, leadsAgain
    out.applies("leads");
    out.applies("lead");
    armHeartbeat();
}
void leadAgain()
{
    if (isElected()) {
        out.applies("leads");
    }
    out.applies("counts");
    log();
    // Rule: counts
    ++m_count;
}
)";

TEST(DecidingLine, IsTheConditionOrElseTheNextAction)
{
    EXPECT_EQ(decidingLineOf(codeWithRules, 5, "lead"), 6U);
    EXPECT_EQ(decidingLineOf(codeWithRules, 11, "leads"), 10U);
}

TEST(DecidingLine, IsSelectedByACommentInTheSameFunction)
{
    EXPECT_EQ(decidingLineOf(codeWithRules, 4, "leads"), 3U);
    EXPECT_EQ(decidingLineOf(codeWithRules, 4, "leadsAgain"), 3U);
    EXPECT_EQ(decidingLineOf(codeWithRules, 13, "counts"), 16U);
}

TEST(DecidingLine, EachCommentOfOurProtocolsNamesARuleOfItsFunction)
{
    constexpr std::string_view prefix = "// Rule: ";
    int comments = 0;
    for (const auto& entry :
         std::filesystem::recursive_directory_iterator(LIGHTCONE_SOURCE_DIR "/engine/protocols")) {
        const auto& file = entry.path();
        std::istringstream text(file.extension() == ".cpp" ? language::readText(file) : "");
        std::size_t number = 1;
        for (std::string line; std::getline(text, line); ++number) {
            const auto at = line.find(prefix);
            const auto selected = number + (line.find_first_not_of(' ') == at ? 1 : 0);
            const auto isSelected = [&](const RuleSourceLocation& each) {
                return each.file == file.filename() && each.line == selected;
            };
            std::istringstream rules(at == std::string::npos ? ""
                                                             : line.substr(at + prefix.size()));
            for (std::string rule; std::getline(rules >> std::ws, rule, ','); ++comments) {
                EXPECT_TRUE(std::ranges::any_of(codeOfRule(file.parent_path(), rule), isSelected))
                    << file << ":" << number;
            }
        }
    }
    EXPECT_GT(comments, 0);
}

} // namespace
} // namespace lightcone::session

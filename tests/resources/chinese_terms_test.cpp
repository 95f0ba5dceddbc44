// The Chinese texts use one translation for each term.

#include "engine/language/pairs.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::language {
namespace {

struct TranslatedText
{
    std::string location; ///< file:line
    std::string english; ///< in lower case
    std::string chinese;
};

struct RejectedSynonym
{
    std::string_view synonym;
    std::string_view term;
};

constexpr RejectedSynonym rejectedSynonyms[] = {
    {"宕机", "崩溃"},         {"停机", "崩溃"},         {"应答", "响应"},
    {"回应", "响应"},         {"答复", "响应"},         {"计时器", "定时器"},
    {"总览", "概览"},         {"看板", "数据板"},       {"图板", "数据板"},
    {"地区", "区域"},         {"可线性化", "线性一致"}, {"不变量", "不变式"},
    {"备库", "备节点"},       {"从库", "备节点"},       {"主库", "主节点"},
    {"我有了", "已写入"},     {"操作员", "运维人员"},   {"追随者", "跟随者"},
    {"候选人", "候选者"},     {"领导人", "领导者"},     {"强制写入", "强制写盘"},
    {"提交位置", "提交索引"},
};

bool containsText(std::string_view text, std::string_view part)
{
    return text.find(part) != std::string_view::npos;
}

std::string toLowerAscii(std::string text)
{
    std::ranges::transform(text, text.begin(), [](char c) {
        return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    });
    return text;
}

/// Reads a Qt translation file. Each line of a translation becomes one text, with its XML tags.
void readQtTranslations(const std::filesystem::path& path, std::vector<TranslatedText>& texts)
{
    std::ifstream in(path);
    std::string source;
    bool isInSource = false;
    std::size_t number = 0;
    for (std::string line; std::getline(in, line);) {
        ++number;
        if (containsText(line, "<source>")) {
            source.clear();
            isInSource = true;
        }
        if (isInSource) {
            source += toLowerAscii(line);
            isInSource = !containsText(line, "</source>");
        } else if (std::ranges::any_of(line, [](unsigned char c) { return c >= 0x80; })) {
            texts.push_back({path.string() + ":" + std::to_string(number), source, line});
        }
    }
}

void readPairTranslations(const std::filesystem::path& path, std::vector<TranslatedText>& texts)
{
    const auto pairs = parsePairs(readText(path), path.string());
    ASSERT_TRUE(pairs) << pairs.error().text();
    for (const auto& pair : *pairs) {
        texts.push_back({path.string() + ":" + std::to_string(pair.line), toLowerAscii(pair.text),
                         pair.translation});
    }
}

std::vector<TranslatedText> allChineseTexts()
{
    std::vector<TranslatedText> texts;
    for (const auto& entry :
         std::filesystem::recursive_directory_iterator(LIGHTCONE_SOURCE_DIR "/resources")) {
        const auto name = entry.path().filename().string();
        if (name.ends_with("zh_CN.ts")) {
            readQtTranslations(entry.path(), texts);
        } else if (name.ends_with("zh_CN.txt")) {
            readPairTranslations(entry.path(), texts);
        }
    }
    EXPECT_FALSE(texts.empty());
    return texts;
}

TEST(ChineseTerms, NoTranslationUsesARejectedSynonym)
{
    for (const auto& text : allChineseTexts()) {
        for (const auto& [synonym, term] : rejectedSynonyms) {
            EXPECT_FALSE(containsText(text.chinese, synonym))
                << text.location << ": use " << term << " instead of " << synonym << ": "
                << text.chinese;
        }
    }
}

TEST(ChineseTerms, AResponseIsNotTranslatedAsAnAnswer)
{
    for (const auto& text : allChineseTexts()) {
        if (containsText(text.chinese, "回答")) {
            EXPECT_TRUE(containsText(text.english, "answer")
                        || containsText(text.english, "question"))
                << text.location << ": use 响应; 回答 is only for a quiz: " << text.chinese;
        }
    }
}

/// "backup" is the role when it is a label of its own or appears with "primary". The exception is
/// a base backup (基础备份), which is a copy of data.
TEST(ChineseTerms, TheBackupRoleIsNotTranslatedAsACopyOfData)
{
    for (const auto& text : allChineseTexts()) {
        const bool isRole = text.english == "backup" || text.english == "backups"
            || containsText(text.english, ">backup<")
            || (containsText(text.english, "primary") && !containsText(text.chinese, "基础备份"));
        EXPECT_FALSE(isRole && containsText(text.chinese, "备份"))
            << text.location << ": use 备节点; 备份 is a copy of data: " << text.chinese;
    }
}

} // namespace
} // namespace lightcone::language

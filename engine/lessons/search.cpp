#include "engine/lessons/search.h"

#include "engine/core/ascii.h"
#include "engine/language/pairs.h"
#include "engine/scenario/parser/scenario.h"
#include "engine/scenario/parser/scenario_translation.h"

#include <algorithm>
#include <array>
#include <fmt/ranges.h>

namespace lightcone::lessons {
namespace {

/// The length of a Chinese character in UTF-8.
constexpr std::size_t hanBytes = 3;

/// Whether the text begins with a Chinese character, from U+4000 to U+9FFF.
bool startsWithHan(std::string_view text)
{
    const auto first = text.size() >= hanBytes ? static_cast<unsigned char>(text.front()) : 0;
    return first >= 0xE4 && first <= 0xE9;
}

/// Splits a text into normalised search words. For example, "Primary-and-backups" becomes "primary"
/// and "backup", and "Paxos算法" becomes "paxos" and "算法".
std::vector<std::string> searchTokensIn(std::string_view text)
{
    constexpr std::array<std::string_view, 6> idle{"a", "an", "and", "by", "of", "the"};
    // These byte sequences separate words: the UTF-8 prefixes of general, Chinese and full-width
    // punctuation, and the Chinese word for "of".
    constexpr std::array<std::string_view, 4> marks{"\xE2\x80", "\xE3\x80", "\xEF\xBC", "的"};
    std::vector<std::string> words(1);
    for (std::size_t i = 0; i < text.size(); ++i) {
        const auto c = static_cast<unsigned char>(text[i]);
        const auto isNext = [&](std::string_view mark) { return text.substr(i).starts_with(mark); };
        if (c < 0x80 ? !ascii::isAlnum(c) : std::ranges::any_of(marks, isNext)) {
            words.emplace_back();
            i += c < 0x80 ? 0 : 2;
            continue;
        }
        const bool isHan = startsWithHan(text.substr(i));
        if (isHan != startsWithHan(words.back())) {
            words.emplace_back();
        }
        if (isHan) {
            words.back() += text.substr(i, hanBytes);
            i += hanBytes - 1;
        } else {
            words.back() += ascii::toLower(text[i]);
        }
    }
    std::erase(words, "");
    if (words.size() > 1) {
        std::erase_if(words, [&](const auto& word) { return std::ranges::contains(idle, word); });
    }
    for (auto& word : words) {
        if (word.size() > 3 && word.back() == 's') {
            word.pop_back();
        }
    }
    return words;
}

/// Returns the best rank that the phrase gets among the terms. A match must start at the beginning
/// of a word, so "cap" does not match "escape". A Chinese phrase may match anywhere, because
/// Chinese has no spaces between words.
int rankOfPhrase(const std::string& phrase, const std::vector<SearchTerm>& terms)
{
    const auto joined = [](std::string text) {
        std::erase(text, ' ');
        return text;
    };
    const auto requested = static_cast<unsigned char>(phrase[0]) < 0x80 ? " " + phrase : phrase;
    int rank = 0;
    for (const auto& [text, whole, part] : terms) {
        rank = std::max(rank,
                        whole > part && joined(text) == joined(phrase)          ? whole
                            : (" " + text).find(requested) != std::string::npos ? part
                                                                                : 0);
    }
    return rank;
}

/// How much of a query matches a lesson. A Chinese character has weight 1 and any other word has
/// weight 2, because most Chinese words have two characters.
struct QueryCoverage
{
    int weightedRank = 0; ///< the sum of rank times weight
    int foundWeight = 0;
    int totalWeight = 0;
};

/// Splits Chinese text into the phrases that rank best, and returns their coverage. For example,
/// "轮询分发" contains the phrase "轮询". A phrase has at least two characters, unless the whole
/// text is one character.
QueryCoverage coverageOfHanText(const std::string& text, const std::vector<SearchTerm>& terms)
{
    const auto count = text.size() / hanBytes;
    // Best[i] holds the weighted rank and the found weight of the text from character i on.
    std::vector<std::pair<int, int>> best(count + 1);
    for (auto start = count; start-- > 0;) {
        best[start] = best[start + 1];
        for (auto length = std::min<std::size_t>(count, 2); start + length <= count; ++length) {
            const int rank = rankOfPhrase(text.substr(start * hanBytes, length * hanBytes), terms);
            if (rank == 0) {
                break;
            }
            const auto weight = static_cast<int>(length);
            const auto [restRank, restWeight] = best[start + length];
            best[start] = std::max(best[start], {restRank + rank * weight, restWeight + weight});
        }
    }
    return {best.front().first, best.front().second, static_cast<int>(count)};
}

QueryCoverage coverageOfWord(const std::string& word, const std::vector<SearchTerm>& terms)
{
    if (startsWithHan(word)) {
        return coverageOfHanText(word, terms);
    }
    const int rank = rankOfPhrase(word, terms);
    return {2 * rank, rank > 0 ? 2 : 0, 2};
}

} // namespace

std::string narrationIn(const std::filesystem::path& file, std::string_view language)
{
    const auto lesson = scenario::parser::parseScenario(language::readText(file));
    if (!lesson) {
        return {};
    }
    auto texts = lesson->learned;
    for (const auto& line : lesson->lines) {
        if (const auto* say = std::get_if<scenario::parser::Say>(&line.statement)) {
            texts.push_back(say->text);
        } else if (const auto* ask = std::get_if<scenario::parser::Ask>(&line.statement)) {
            texts.insert(texts.end(), {ask->text, ask->because.value_or("")});
        }
    }
    const auto reported = scenario::parser::ScenarioTranslation::loadFor(file, language);
    std::string all;
    for (const auto& text : texts) {
        all += text + " "
            + (reported && reported->hasTranslation(text) ? (*reported)(text) + " " : "");
    }
    return all;
}

std::vector<SearchTerm> termsOf(const SearchableLesson& lesson)
{
    std::vector<SearchTerm> terms;
    const auto add = [&, more = lesson.core ? 5 : 0](const std::string& text, int whole, int part) {
        terms.push_back(
            {fmt::to_string(fmt::join(searchTokensIn(text), " ")), whole + more, part + more});
    };
    for (const auto& topic : lesson.topics) {
        add(topic, exactRank + 20, 60);
    }
    for (const auto& title : lesson.titles) {
        add(title, exactRank + 10, 50);
    }
    add(lesson.path, exactRank, 40);
    add(lesson.summary, relevantRank, relevantRank);
    add(lesson.narration, 12, 12);
    return terms;
}

int rankOf(std::string_view typed, const std::vector<SearchTerm>& terms)
{
    const auto words = searchTokensIn(typed);
    QueryCoverage sum;
    for (const auto& word : words) {
        const auto coverage = coverageOfWord(word, terms);
        sum.weightedRank += coverage.weightedRank;
        sum.foundWeight += coverage.foundWeight;
        sum.totalWeight += coverage.totalWeight;
    }
    if (sum.totalWeight == 0) {
        return 0;
    }
    // Words that match separately, and not as one phrase, get half of their rank.
    return std::max(rankOfPhrase(fmt::to_string(fmt::join(words, " ")), terms),
                    2 * sum.foundWeight < sum.totalWeight ? 0
                                                          : sum.weightedRank / sum.totalWeight / 2);
}

} // namespace lightcone::lessons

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

/// "Primary-and-backups" becomes "primary" and "backup".
std::vector<std::string> searchTokensIn(std::string_view text)
{
    constexpr std::array<std::string_view, 6> idle{"a", "an", "and", "by", "of", "the"};
    // The blocks of UTF-8 with general, Chinese and full-width punctuation.
    constexpr std::array<std::string_view, 3> marks{"\xE2\x80", "\xE3\x80", "\xEF\xBC"};
    std::vector<std::string> words(1);
    for (std::size_t i = 0; i < text.size(); ++i) {
        const auto c = static_cast<unsigned char>(text[i]);
        if (c < 0x80 ? !ascii::isAlnum(c) : std::ranges::count(marks, text.substr(i, 2)) > 0) {
            words.emplace_back();
            i += c < 0x80 ? 0 : 2;
        } else {
            words.back() += ascii::toLower(text[i]);
        }
    }
    std::erase(words, "");
    if (words.size() > 1) {
        std::erase_if(words, [&](const auto& word) { return std::ranges::count(idle, word) > 0; });
    }
    for (auto& word : words) {
        if (word.size() > 3 && word.back() == 's') {
            word.pop_back();
        }
    }
    return words;
}

/// At the beginning of a word: "cap" is not in "escape". Chinese has no blanks between its words.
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
    const auto count = static_cast<int>(words.size());
    if (count == 0) {
        return 0;
    }
    int sum = 0;
    int found = 0;
    for (const auto& word : words) {
        const int rank = rankOfPhrase(word, terms);
        sum += rank;
        found += rank > 0 ? 1 : 0;
    }
    // Scattered words count half.
    return std::max(rankOfPhrase(fmt::to_string(fmt::join(words, " ")), terms),
                    2 * found < count ? 0 : sum / count / 2);
}

} // namespace lightcone::lessons
